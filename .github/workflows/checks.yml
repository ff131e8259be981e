# The steps of .ci/run as parallel jobs, `make test-plain`, and a check that the program compiles on Windows and macOS. A release
# adds `make test-full`.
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
      - uses: actions/checkout@3d3c42e5aac5ba805825da76410c181273ba90b1 # v7.0.1
      - name: Install the oldest supported Rust, so that a new clippy cannot fail an unchanged commit
        run: rustup toolchain install --profile minimal --component clippy,rustfmt "$RUSTUP_TOOLCHAIN"
      - name: Cache the downloaded crates, the tools and the test servers
        uses: actions/cache@55cc8345863c7cc4c66a329aec7e433d2d1c52a9 # v6.1.0
        with:
          path: |
            ~/.cargo/registry
            target/etcd
            target/kine
            target/tools
          key: ${{ matrix.target }}-${{ hashFiles('Cargo.lock', 'tools/**/go.sum', 'scripts/get-etcd', 'scripts/downloads/*', 'scripts/deny') }}
      - name: Install Go, which builds etcd and kine
        if: matrix.target == 'test-slow' || matrix.target == 'test-full'
        uses: actions/setup-go@d8cbb8045d7f43706b9177cceb36c1f91a6644d5 # v7.1.0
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
      - uses: actions/checkout@3d3c42e5aac5ba805825da76410c181273ba90b1 # v7.0.1
      - run: rustup toolchain install --profile minimal ${{ env.RUSTUP_TOOLCHAIN }}
      - run: cargo check --locked --bin etcdtool
