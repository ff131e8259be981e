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
      - uses: actions/checkout@3d3c42e5aac5ba805825da76410c181273ba90b1 # v7.0.1
      - uses: actions/setup-go@d8cbb8045d7f43706b9177cceb36c1f91a6644d5 # v7.1.0
        with:
          go-version: "1.27"
          cache: false
      - run: rustup toolchain install --profile minimal 1.100 && rustup default 1.100
      - run: make outdated
