.NOTPARALLEL:
.PHONY: help build-tools tools etcd minio slow-servers servers build demo playground test-docs test-release test-outdated test test-plain test-slow test-full test-all packages test-packages test-windows mutants lint lint-workflows check-platforms outdated bench bench-package bench-cargo-install generated clean

help: ## List the targets
	@awk -F ':.*## ' '/^[a-z-]+:.*## / { printf "%-19s %s\n", $$1, $$2 }' Makefile

build-tools:
	scripts/install-tools build

tools: ## Install missing packages for the build and the tests
	scripts/install-tools

etcd: ## Install etcd in target/etcd: all available versions, or ETCD_VERSIONS
	scripts/get-etcd $(ETCD_VERSIONS)

minio:
	scripts/downloads/get-conda minio minio-server

slow-servers: minio
	scripts/get-etcd $(or $(ETCD_VERSIONS),newest)
	-scripts/get-etcd distribution
	scripts/install-tools test-slow
	scripts/downloads/get-conda kubernetes kubernetes-server kubernetes-client
	scripts/downloads/get-conda rclone rclone
	scripts/downloads/get-conda traefik traefik
	scripts/downloads/get-conda coredns coredns
	scripts/downloads/get-azurite

servers: etcd slow-servers ## Install all servers that tests run: etcd and kine need Go, the others micromamba
	scripts/install-tools test-full
	scripts/downloads/get-kine

build: build-tools ## Build the release binary
	cargo build --release

demo: ## Show etcdtool on a local cluster of three members
	scripts/demo

playground: ## Open a shell with etcdtool and a local cluster of three members
	scripts/demo shell

test-docs: tools
	cargo test --quiet --workspace --doc

test-release: tools ## Test the script that publishes a release
	scripts/test-release

test-outdated:
	scripts/test-outdated

test: test-docs test-outdated ## Run the quick tests, on the newest etcd
	scripts/get-etcd $(or $(ETCD_VERSIONS),newest)
	scripts/test quick

test-plain: tools ## Run the quick tests as an ordinary user, on the distribution's etcd, without Go, TERM or namespaces
	scripts/get-etcd distribution
	scripts/test plain

test-slow: test slow-servers ## After make test: the slow tests that CI runs, on the oldest and the newest etcd
	scripts/test slow

# The tier of scripts/test that test-full runs.
FULL_TIER = full

test-full: demo lint lint-workflows check-platforms test-docs test-release test-outdated servers ## Run all checks for a release
	scripts/test $(FULL_TIER)
	scripts/get-etcd distribution
	scripts/test plain-full

test-all: ## Run test-full on all versions of etcd and with long soak tests, and test the packages
	$(MAKE) test-full FULL_TIER=all
	$(MAKE) test-packages

packages: ## Build packages for all platforms in target/packages
	scripts/packages

test-packages: ## Build the packages, and run each on a cluster
	scripts/test-packages

test-windows: tools ## Run the program for Windows with Wine on a cluster
	scripts/test-windows

mutants: build-tools ## Check that the unit tests catch broken rules; FILES=REGEX selects files, SAMPLE=N every Nth mutant
	scripts/mutants

lint: build-tools ## Check format, lints, documentation and dependencies
	cargo fmt --check
	scripts/lint/comments
	cargo clippy --quiet --all-targets -- -D warnings
	RUSTDOCFLAGS="-D warnings" cargo doc --quiet --workspace --no-deps
	scripts/deny

lint-workflows: ## Check the workflows for GitHub
	scripts/lint/workflows

check-platforms: ## Check that the program compiles for macOS and Windows, without warnings
	scripts/compile --check aarch64-darwin
	scripts/compile --check x86_64-windows

outdated: ## Look for new releases of etcd, kine, Kubernetes, Rust and crates; needs Go and the network
	scripts/outdated

# The builds that `make bench` measures. Only the benchmarks `startup`, `bulk` and `kubernetes` use more than the first one.
BUILDS = package cargo-install
programs = $(BUILDS:%=$(CURDIR)/target/bench/%/etcdtool)

# Copies, like installed programs: the kernel needs more page faults for a file that a linker has written.
bench-package:
	install -D $$(scripts/compile $$(uname -m)-linux) target/bench/package/etcdtool

bench-cargo-install: build
	install -D target/release/etcdtool target/bench/cargo-install/etcdtool

bench: tools etcd minio $(BUILDS:%=bench-%) ## Run the benchmarks; BENCH="startup bulk" selects some, BUILDS=package one build
	scripts/install-tools test-slow
	BENCH_PROGRAM=$(firstword $(programs)) BENCH_BUILDS="$(programs)" cargo bench -- $(BENCH)

generated: tools ## Update the generated parts of docs/
	UPDATE_GENERATED=1 cargo test --quiet --test cli generated::

clean: ## Remove target/, the etcd versions in it included
	cargo clean
