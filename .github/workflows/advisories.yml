# Looks for known vulnerabilities in the dependencies. New advisories appear without a commit, so this also runs once a week.
name: advisories
on:
  schedule:
    - cron: "17 5 * * 1"
  workflow_dispatch:
  workflow_call:
permissions:
  contents: read
jobs:
  advisories:
    runs-on: ubuntu-24.04
    steps:
      - uses: actions/checkout@3d3c42e5aac5ba805825da76410c181273ba90b1 # v7.0.1
      - run: rustup toolchain install --profile minimal 1.100 && rustup default 1.100
      - run: scripts/deny --for-release
