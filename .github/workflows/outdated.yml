# Looks for new releases of etcd, kine, Kubernetes, Rust and our crates once a week. It does not run for a commit or a release,
# because another project's release would then fail ours.
name: outdated
on:
  schedule:
    - cron: "43 5 * * 1"
  workflow_dispatch:
permissions:
  contents: read
jobs:
  outdated:
    runs-on: ubuntu-24.04
    timeout-minutes: 10
    steps:
      - uses: actions/checkout@de0fac2e4500dabe0009e67214ff5f5447ce83dd # v6.0.2
      - uses: actions/setup-go@7a3fe6cf4cb3a834922a1244abfce67bcef6a0c5 # v6.2.0
        with:
          go-version: "1.27"
          cache: false
      - run: rustup toolchain install --profile minimal 1.100 && rustup default 1.100
      - run: make outdated
