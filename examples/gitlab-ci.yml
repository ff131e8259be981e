# A job for .gitlab-ci.yml: waits until an etcd cluster is healthy, and otherwise fails with the cause.
# Set --members below to the size of your cluster.
#
# CI/CD variables of the project:
#   ETCDTOOL_ENDPOINTS   the client URLs of all members, separated by commas
#   RELEASE_URL          the address of a release of etcdtool: the directory with its archives and SHA256SUMS
#   RELEASE_VERSION      the version of that release
# For TLS, add these with the type File, in PEM format: ETCDTOOL_CACERT, ETCDTOOL_CERT and ETCDTOOL_KEY.
etcd-health:
  # The runner must be able to reach the members.
  image: buildpack-deps:stable-curl
  timeout: 10m
  before_script:
    - |
      bin=$(mktemp -d)
      : "${RELEASE_URL:?set this variable}" "${RELEASE_VERSION:?set this variable}"
      archive=etcdtool-${RELEASE_VERSION#v}-$(uname -m)-linux.tar.gz
      curl -fsSL -o "$bin/$archive" "${RELEASE_URL%/}/$archive"
      curl -fsSL "${RELEASE_URL%/}/SHA256SUMS" | (cd "$bin" && sha256sum --check --ignore-missing --quiet)
      tar -xzf "$bin/$archive" --strip-components=1 -C "$bin"
      export PATH="$bin:$PATH"
  script:
    - |
      # Without endpoints, etcdtool would check the runner's own machine.
      : "${ETCDTOOL_ENDPOINTS:?set this variable}"
      report=$(etcdtool health --members 3 --wait 5m --exclude versions) || {
        code=$?
        # diagnose exits with code 0 if it has found no cause to add.
        cause=$(etcdtool diagnose 2>&1) || echo "$cause"
        echo "$report" | grep -v '(excluded)'
        exit "$code"
      }
      echo "$report"
