# A workflow for .github/workflows/: shows the plan for config/ and prod/ in a pull request, and deploys it after the merge.
# It needs the variables and secrets of github-actions.yml. Set the directories, the prefix, --documents and the limit below.
#
# A pull request can read the secrets that its job gets. So give the environment `plan` the certificate of a user who may only read
# the prefix, and limit the environment `production` to the branch main. Its user also needs to read and write the prefix deploy/.
#
# GitHub does not isolate the jobs on a self-hosted runner, so a pull request could leave a program behind that reads the secrets of
# a later deploy. Give the two kinds of jobs separate runners, with the labels below. A pull request can also edit those labels, so
# put the production runners into a runner group that only this workflow on the branch main may use.
name: etcd deploy
on:
  pull_request:
  push:
    branches: [main]
permissions:
  contents: read
jobs:
  apply:
    # The runner must be able to reach the members.
    runs-on:
      - self-hosted
      - ${{ github.event_name == 'push' && 'etcd-production' || 'etcd-plan' }}
    environment: ${{ github.event_name == 'push' && 'production' || 'plan' }}
    timeout-minutes: 10
    env:
      RELEASE_URL: ${{ vars.RELEASE_URL }}
      RELEASE_VERSION: ${{ vars.RELEASE_VERSION }}
      ETCDTOOL_ENDPOINTS: ${{ vars.ETCD_ENDPOINTS }}
    steps:
      - uses: actions/checkout@v7
        with:
          submodules: recursive
          lfs: true
      - name: Install etcdtool
        shell: bash
        run: |
          mkdir -p "$RUNNER_TEMP/etcdtool"
          cd "$RUNNER_TEMP/etcdtool"
          : "${RELEASE_URL:?set this variable}" "${RELEASE_VERSION:?set this variable}"
          archive=etcdtool-${RELEASE_VERSION#v}-$(uname -m)-linux.tar.gz
          curl -fsSL -O "${RELEASE_URL%/}/$archive"
          curl -fsSL "${RELEASE_URL%/}/SHA256SUMS" | sha256sum --check --ignore-missing --quiet
          tar -xzf "$archive" --strip-components=1
          echo "$PWD" >> "$GITHUB_PATH"
      - name: Plan or deploy
        shell: bash
        env:
          CA_PEM: ${{ secrets.ETCD_CA }}
          CERT_PEM: ${{ secrets.ETCD_CERT }}
          KEY_PEM: ${{ secrets.ETCD_KEY }}
        run: |
          : "${ETCDTOOL_ENDPOINTS:?set the variable ETCD_ENDPOINTS}"
          cd "$GITHUB_WORKSPACE"
          umask 077
          export ETCDTOOL_CACERT=$RUNNER_TEMP/ca.pem ETCDTOOL_CERT=$RUNNER_TEMP/client.pem ETCDTOOL_KEY=$RUNNER_TEMP/client-key.pem
          echo "$CA_PEM" > "$ETCDTOOL_CACERT"
          echo "$CERT_PEM" > "$ETCDTOOL_CERT"
          echo "$KEY_PEM" > "$ETCDTOOL_KEY"
          export SOURCES='config prod'
          # shellcheck disable=SC2086  # one word for each directory
          set -- $SOURCES --prefix app/ --documents expand --prune --max-deletes 10
          if [ "$GITHUB_EVENT_NAME" = push ]; then
            # The lock orders the jobs by their arrival, so a slow job could deploy an older commit over a newer one.
            # Only a later change to the deployed files counts, because some commits start no job of their own.
            # shellcheck disable=SC2016  # lock sets ETCD_LOCK_KEY for its command
            etcdtool lock deploy -- sh -ec '
              git fetch --quiet --no-recurse-submodules origin "$GITHUB_REF"
              # If a source is a link or lies in a submodule, add the target of the link or the submodule to these paths.
              changed=$(git diff --name-only "$GITHUB_SHA" FETCH_HEAD -- $SOURCES .github)
              if [ -z "$changed" ]; then
                etcdtool apply "$@" --fence "$ETCD_LOCK_KEY"
              else
                echo "skipping the deploy: a later commit on $GITHUB_REF has changed the sources or the workflows"
              fi' sh "$@"
          else
            etcdtool apply "$@" --dry-run
          fi
