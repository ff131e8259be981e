# A workflow for .github/workflows/: waits until an etcd cluster is healthy, and otherwise fails with the cause.
# Set --members below to the size of your cluster.
#
# Variables of the repository:
#   ETCD_ENDPOINTS   the client URLs of all members, separated by commas
#   RELEASE_URL      the address of a release of etcdtool: the directory with its archives and SHA256SUMS
#   RELEASE_VERSION  the version of that release
# Secrets, in PEM format: ETCD_CA, ETCD_CERT and ETCD_KEY. For a cluster without TLS, delete the line with `export`.
name: etcd health
on:
  workflow_dispatch:
  # Lets a deployment run this job afterwards, with `secrets: inherit`.
  workflow_call:
permissions: {}
jobs:
  health:
    # The runner must be able to reach the members.
    runs-on: self-hosted
    timeout-minutes: 10
    env:
      RELEASE_URL: ${{ vars.RELEASE_URL }}
      RELEASE_VERSION: ${{ vars.RELEASE_VERSION }}
      ETCDTOOL_ENDPOINTS: ${{ vars.ETCD_ENDPOINTS }}
    steps:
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
      - name: Check the cluster
        shell: bash
        env:
          CA_PEM: ${{ secrets.ETCD_CA }}
          CERT_PEM: ${{ secrets.ETCD_CERT }}
          KEY_PEM: ${{ secrets.ETCD_KEY }}
        run: |
          # Without endpoints, etcdtool would check the runner's own machine.
          : "${ETCDTOOL_ENDPOINTS:?set the variable ETCD_ENDPOINTS}"
          # The runner empties this directory after the job.
          cd "$RUNNER_TEMP"
          umask 077
          echo "$CA_PEM" > ca.pem
          echo "$CERT_PEM" > client.pem
          echo "$KEY_PEM" > client-key.pem
          export ETCDTOOL_CACERT=ca.pem ETCDTOOL_CERT=client.pem ETCDTOOL_KEY=client-key.pem
          report=$(etcdtool health --members 3 --wait 5m --exclude versions) || {
            code=$?
            # diagnose exits with code 0 if it has found no cause to add.
            cause=$(etcdtool diagnose 2>&1) || echo "$cause"
            echo "$report" | grep -v '(excluded)'
            exit "$code"
          }
          echo "$report"
