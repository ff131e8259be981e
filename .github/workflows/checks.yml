# The steps of .ci/run as parallel jobs, and a check that the program compiles on Windows and macOS. A release adds
# `make test-full`.
name: checks
on:
  push:
    branches: [main]
  pull_request:
  workflow_call:
    inputs:
      target:
        description: A further target of make
        type: string
        required: true
permissions:
  contents: read
env:
  CARGO_INCREMENTAL: 0
  RUSTUP_TOOLCHAIN: "1.100"
concurrency:
  group: checks-${{ github.ref }}
  cancel-in-progress: ${{ github.event_name == 'pull_request' }}
jobs:
  make:
    name: make ${{ matrix.target }}
    strategy:
      fail-fast: false
      matrix:
        # test-slow runs test first.
        target: [lint, lint-workflows, demo, test-release, test-plain, test-slow]
        # Without an input, this names an existing job, and so adds none.
        include:
          - target: ${{ inputs.target || 'test-slow' }}
    runs-on: ubuntu-24.04
    timeout-minutes: ${{ matrix.target == 'test-full' && 240 || 90 }}
    steps:
      - uses: actions/checkout@de0fac2e4500dabe0009e67214ff5f5447ce83dd # v6.0.2
      - name: Install the oldest supported Rust, so that a new clippy cannot fail an unchanged commit
        run: rustup toolchain install --profile minimal --component clippy,rustfmt "$RUSTUP_TOOLCHAIN"
      - name: Cache the downloaded crates, the tools and the test servers
        uses: actions/cache@0057852bfaa89a56745cba8c7296529d2fc39830 # v4.3.0
        with:
          path: |
            ~/.cargo/registry
            target/etcd
            target/kine
            target/tools
          key: ${{ matrix.target }}-${{ hashFiles('Cargo.lock', 'tools/**/go.sum', 'scripts/get-etcd', 'scripts/downloads/*', 'scripts/deny') }}
      - name: Install Go, which builds etcd and kine
        if: matrix.target == 'test-slow' || matrix.target == 'test-full'
        uses: actions/setup-go@7a3fe6cf4cb3a834922a1244abfce67bcef6a0c5 # v6.2.0
        with:
          go-version: "1.27"
          cache: false
      - name: Allow the tests to trace members and to create namespaces
        if: matrix.target == 'test-slow' || matrix.target == 'test-full'
        run: sudo sysctl kernel.yama.ptrace_scope=0 kernel.apparmor_restrict_unprivileged_userns=0
      - name: Install micromamba, which installs MinIO, Kubernetes and actionlint
        if: matrix.target == 'test-slow' || matrix.target == 'test-full' || matrix.target == 'lint-workflows'
        run: |
          "$CONDA/bin/conda" create --yes --quiet --prefix "$RUNNER_TEMP/mamba" --override-channels --channel conda-forge micromamba
          sudo ln -s "$RUNNER_TEMP/mamba/bin/micromamba" /usr/local/bin/
      - run: make ${{ matrix.target }}
        env:
          # The runs on a plain machine have their own list.
          ALLOWED_SKIPS: needs root
  compile:
    strategy:
      fail-fast: false
      matrix:
        runner: [windows-2025, macos-15]
    runs-on: ${{ matrix.runner }}
    timeout-minutes: 30
    steps:
      - uses: actions/checkout@de0fac2e4500dabe0009e67214ff5f5447ce83dd # v6.0.2
      - run: rustup toolchain install --profile minimal ${{ env.RUSTUP_TOOLCHAIN }}
      - run: cargo check --locked --bin etcdtool
