# A job for .gitlab-ci.yml: waits until an etcd cluster is healthy, and otherwise fails with the cause.
#
# CI/CD variables of the project:
#   ETCDTOOL_ENDPOINTS   the client URLs of all members, separated by commas
#   ARCHIVE_URL          where you keep etcdtool-VERSION-x86_64-linux.tar.gz from `make packages`
# For TLS, add these with the type File, in PEM format: ETCDTOOL_CACERT, ETCDTOOL_CERT and ETCDTOOL_KEY.
etcd-health:
  # The runner must be able to reach the members.
  image: buildpack-deps:stable-curl
  timeout: 10m
  before_script:
    - |
      bin=$(mktemp -d)
      curl -fsSL "$ARCHIVE_URL" | tar -xz --strip-components=1 -C "$bin"
      export PATH="$bin:$PATH"
  script:
    - |
      # Without endpoints, etcdtool would check the runner's own machine.
      : "${ETCDTOOL_ENDPOINTS:?set this variable}"
      # Without --exclude, an old etcd version would fail the check until you upgrade.
      report=$(etcdtool health --wait 5m --exclude versions) || {
        code=$?
        # diagnose exits with code 0 if it has found no cause to add.
        cause=$(etcdtool diagnose 2>&1) || echo "$cause"
        echo "$report" | grep -v '(excluded)'
        exit "$code"
      }
      echo "$report"
