# A workflow for .github/workflows/: waits until an etcd cluster is healthy, and otherwise fails with the cause.
#
# Variables of the repository:
#   ETCD_ENDPOINTS   the client URLs of all members, separated by commas
#   ARCHIVE_URL      where you keep etcdtool-VERSION-x86_64-linux.tar.gz from `make packages`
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
      ARCHIVE_URL: ${{ vars.ARCHIVE_URL }}
      ETCDTOOL_ENDPOINTS: ${{ vars.ETCD_ENDPOINTS }}
    steps:
      - name: Install etcdtool
        shell: bash
        run: |
          mkdir -p "$RUNNER_TEMP/etcdtool"
          curl -fsSL "$ARCHIVE_URL" | tar -xz --strip-components=1 -C "$RUNNER_TEMP/etcdtool"
          echo "$RUNNER_TEMP/etcdtool" >> "$GITHUB_PATH"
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
          # Without --exclude, an old etcd version would fail the check until you upgrade.
          report=$(etcdtool health --wait 5m --exclude versions) || {
            code=$?
            # diagnose exits with code 0 if it has found no cause to add.
            cause=$(etcdtool diagnose 2>&1) || echo "$cause"
            echo "$report" | grep -v '(excluded)'
            exit "$code"
          }
          echo "$report"
