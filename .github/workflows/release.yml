# Tests a tagged version, builds and tests its packages, attests their origin, and publishes them as a release.
# CONTRIBUTING.md has the checklist.
name: release
on:
  push:
    tags: ["v*"]
permissions:
  contents: read
jobs:
  # Finds a wrong tag at once, instead of after the hours that the other jobs take.
  tag:
    runs-on: ubuntu-24.04
    steps:
      - uses: actions/checkout@3d3c42e5aac5ba805825da76410c181273ba90b1 # v7.0.1
      - run: scripts/release --check "$GITHUB_REF_NAME"
  checks:
    needs: tag
    uses: ./.github/workflows/checks.yml
    with:
      target: test-full
  advisories:
    uses: ./.github/workflows/advisories.yml
  packages:
    needs: [checks, advisories]
    runs-on: ubuntu-24.04
    timeout-minutes: 300
    permissions:
      contents: read
      # Both are for the attestation.
      id-token: write
      attestations: write
    steps:
      - uses: actions/checkout@3d3c42e5aac5ba805825da76410c181273ba90b1 # v7.0.1
      - run: rustup toolchain install --profile minimal 1.100 && rustup default 1.100
      - run: make test-packages
        env:
          RELEASE_URL: ${{ github.server_url }}/${{ github.repository }}/releases/download/${{ github.ref_name }}
      - uses: actions/attest-build-provenance@4d101475d8b20a2381f78447822ac1eab6504dd8 # v4.2.2
        # Most private repositories cannot have attestations.
        if: ${{ !github.event.repository.private }}
        with:
          subject-path: target/packages/*
      - uses: actions/upload-artifact@cf430e030ddbb5b0abf93d22962f4752f3646cd9 # v7.0.2
        with:
          name: packages
          path: target/packages/
          if-no-files-found: error
  # The only place where the programs for macOS run. Rosetta runs the one for Intel processors.
  macos:
    needs: packages
    strategy:
      matrix:
        platform: [aarch64-darwin, x86_64-darwin]
    runs-on: macos-15
    timeout-minutes: 30
    steps:
      - uses: actions/download-artifact@9000827ccba6bdab643e8b6fd33ac0654aef8333 # v8.0.2
        with:
          name: packages
      - run: |
          brew install etcd
          tar -xzf etcdtool-*-${{ matrix.platform }}.tar.gz
          cd etcdtool-*-${{ matrix.platform }}
          ./etcdtool playground -- sh -ec '
              ./etcdtool put k v
              ./etcdtool get k
              ./etcdtool watch k --rev 2 -o jsonl | head -n 1
              ./etcdtool member list
              ./etcdtool snapshot save backup.db
              ./etcdtool snapshot status backup.db'
  publish:
    needs: [packages, macos]
    runs-on: ubuntu-24.04
    permissions:
      contents: write
    env:
      IMAGE_REGISTRY: ${{ vars.IMAGE_REGISTRY }}
    steps:
      - uses: actions/checkout@3d3c42e5aac5ba805825da76410c181273ba90b1 # v7.0.1
      - uses: actions/download-artifact@9000827ccba6bdab643e8b6fd33ac0654aef8333 # v8.0.2
        with:
          name: packages
          path: target/packages/
      - name: Log in to the registry
        if: env.IMAGE_REGISTRY != ''
        env:
          REGISTRY_USER: ${{ secrets.REGISTRY_USER }}
          REGISTRY_PASSWORD: ${{ secrets.REGISTRY_PASSWORD }}
        run: skopeo login --username "$REGISTRY_USER" --password-stdin "${IMAGE_REGISTRY%%/*}" <<<"$REGISTRY_PASSWORD"
      - run: scripts/release "$GITHUB_REF_NAME"
        env:
          GH_TOKEN: ${{ github.token }}
