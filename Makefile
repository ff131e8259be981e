.NOTPARALLEL:
.PHONY: help tools etcd minio build demo test test-all test-kubernetes test-kine test-incidents packages test-packages test-windows lint bench generated clean

# Most tests spend most of their time waiting for servers.
TEST_THREADS ?= $(shell expr $$(nproc) \* 2)
RUN_TESTS = cargo test --tests --no-fail-fast -- --test-threads=$(TEST_THREADS)

help: ## List the targets
	@awk -F ':.*## ' '/^[a-z-]+:.*## / { printf "%-14s %s\n", $$1, $$2 }' Makefile

tools: ## Install missing packages for the build
	scripts/install-tools

etcd: ## Install etcd in target/etcd: all available versions, or ETCD_VERSIONS
	scripts/get-etcd $(ETCD_VERSIONS)

minio: ## Install MinIO in target/tools, if micromamba is there
	scripts/get-minio

build: tools ## Build the release binary
	cargo build --release

demo: ## Show etcdtool on a local cluster of three members
	scripts/demo

test: tools etcd minio ## Run the test suite; ETCD_VERSIONS="3.7 3.5" selects versions of etcd
	$(RUN_TESTS)

test-all: tools etcd minio ## Run all tests on all installed versions of etcd, and test the packages
	ETCD_VERSIONS=all $(RUN_TESTS)
	$(MAKE) test-packages

test-kubernetes: tools etcd ## Restore and repair the objects of a real API server
	cargo build
	scripts/test-kubernetes
	scripts/test-kubernetes-check

test-kine: tools etcd ## Run the tests that need kine, which is built with Go
	scripts/get-kine
	cargo test --test cli kine:: -- --ignored

test-incidents: tools etcd ## Make incidents on real members, and diagnose them
	scripts/install-tools test-incidents
	# Slowness is measured, so these tests must leave each other some CPU.
	cargo test --test cli diagnose::slow:: -- --ignored --test-threads=2
	cargo test --test cli diagnose::start:: -- --ignored --test-threads=$(TEST_THREADS)

packages: ## Build packages for all platforms in target/packages
	scripts/packages

test-packages: ## Build the packages, and run each on a cluster
	scripts/test-packages

test-windows: tools ## Run the program for Windows with Wine on a cluster
	scripts/test-windows

lint: tools ## Check format, lints and dependencies
	cargo fmt --check
	cargo clippy --quiet --all-targets -- -D warnings
	scripts/deny

bench: tools etcd minio ## Run the benchmarks; BENCH=startup selects one
	# A copy, like an installed program: the kernel needs more page faults for a file that a linker has written.
	install -D $$(scripts/compile $$(uname -m)-linux) target/bench/etcdtool
	BENCH_PROGRAM=$$PWD/target/bench/etcdtool cargo bench -- $(BENCH)

generated: tools ## Update docs/schema/
	UPDATE_GENERATED=1 cargo test --quiet --test cli generated::

clean: ## Remove target/, the etcd versions in it included
	cargo clean
