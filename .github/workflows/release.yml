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
      - uses: actions/checkout@de0fac2e4500dabe0009e67214ff5f5447ce83dd # v6.0.2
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
      - uses: actions/checkout@de0fac2e4500dabe0009e67214ff5f5447ce83dd # v6.0.2
      - run: rustup toolchain install --profile minimal 1.100 && rustup default 1.100
      - run: make test-packages
        env:
          RELEASE_URL: ${{ github.server_url }}/${{ github.repository }}/releases/download/${{ github.ref_name }}
      - uses: actions/attest-build-provenance@977bb373ede98d70efdf65b84cb5f73e068dcc2a # v3.0.0
        # Most private repositories cannot have attestations.
        if: ${{ !github.event.repository.private }}
        with:
          subject-path: target/packages/*
      - uses: actions/upload-artifact@b7c566a772e6b6bfb58ed0dc250532a479d7789f # v6.0.0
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
      - uses: actions/download-artifact@37930b1c2abaa49bbe596cd826c3c89aef350131 # v7.0.0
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
      - uses: actions/checkout@de0fac2e4500dabe0009e67214ff5f5447ce83dd # v6.0.2
      - uses: actions/download-artifact@37930b1c2abaa49bbe596cd826c3c89aef350131 # v7.0.0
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
