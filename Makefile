# `make` lists the targets that are described after `##`. `make help-all` adds those with `###`.
.DEFAULT_GOAL := help
SHELL := bash
.SHELLFLAGS := -euo pipefail -c

TARGET ?= $(basename $(notdir $(wildcard tests/fuzz/fuzz_targets/*.rs)))
SECONDS ?= 60
OUT ?= target/image
ARCH ?= $(shell uname -m)

include tests/benches/targets.mk

# Every target that has a description is phony.
.PHONY: $(shell sed -nE 's/^([a-z0-9-]+):.*## .*/\1/p' $(MAKEFILE_LIST))

help: ### list the main targets
	@sed -nE 's/^([a-z0-9-]+):.* ## (.*)/  \1\t\2/p' $(MAKEFILE_LIST) | expand -t 26

help-all: ## list all targets, such as single benchmarks and the parts of test-long
	@sed -nE 's/^([a-z0-9-]+):.*## (.*)/  \1\t\2/p' $(MAKEFILE_LIST) | expand -t 26

build: ## build the release binary
	cargo build --locked --release

# A reproducible static binary: it contains no build paths, and no timestamp (the allocator's C code embeds one).
# Without musl-gcc, the system compiler builds the C code of the crypto library for musl. Packing the relocations saves
# megabytes; older linkers only warn about that flag. A single codegen unit saves another, but needs 6 GB and uses one core.
binary: triple := $(ARCH)-unknown-linux-musl
binary: ### build the static binary into OUT (target/image); ARCH selects the architecture
	rustup target add $(triple)
	home="$${CARGO_HOME:-$$HOME/.cargo}"; \
	export SOURCE_DATE_EPOCH=0; \
	export RUSTFLAGS="--remap-path-prefix=$(CURDIR)=/firebreak --remap-path-prefix=$$home=/cargo"; \
	RUSTFLAGS+=" -Clink-arg=-Wl,-z,pack-relative-relocs"; \
	export TARGET_CFLAGS="-ffile-prefix-map=$(CURDIR)=/firebreak -ffile-prefix-map=$$home=/cargo"; \
	if [ "$(ARCH)" != "$$(uname -m)" ]; then \
	  export TARGET_CC=$(ARCH)-linux-gnu-gcc; \
	  RUSTFLAGS+=" -Clinker=$$TARGET_CC"; \
	elif ! command -v musl-gcc >/dev/null; then \
	  export TARGET_CC=cc; \
	fi; \
	if [ -n "$${TARGET_CC:-}" ]; then TARGET_CFLAGS+=" -U_FORTIFY_SOURCE -D_FORTIFY_SOURCE=0"; fi; \
	cargo build --locked --release --target $(triple) --target-dir target/static --config profile.release.package.firebreak.codegen-units=1
	install -D -m 0755 target/static/$(triple)/release/firebreak $(OUT)/firebreak

image: binary ## build the static binary and its OCI archive, firebreak.oci.tar, into OUT (needs Go, but not Docker)
	.ci/release/image $(OUT)/firebreak $(ARCH) $(OUT)/firebreak.oci.tar

demo: ## show what firebreak does, without a cluster
	cargo run --locked -- demo

TARGET_DIR := $(or $(CARGO_TARGET_DIR),target)
# The long tests use an optimized build, unless another binary is named. The static one takes longer to build than they run.
TEST_PROGRAM := $(or $(FIREBREAK_PROGRAM),$(TARGET_DIR)/long/firebreak)

# Random cases of each property test in `make test`. Otherwise they have 2,000, and 100,000 in the long tier.
QUICK_CASES := FIREBREAK_CASES="$${FIREBREAK_CASES:-100}"

test: ## test the main job and the core in a few minutes, with the build of `cargo run`
	@$(QUICK_CASES) tests/runner --fast layout quick

test-full: test test-rest ## also run the unit and integration tests, and the cluster tests of the invariants

test-rest: ### run the tests of `make test-full` that `make test` leaves out
	@FIREBREAK_TIER=short tests/runner quick-rest unit integration cluster

test-layout: ## run the tests of the architecture and the documentation's links, without compiling firebreak
	@tests/runner layout

LONG_PARTS := test-long-cases test-long-cluster test-long-node test-long-kills test-long-upgrades rustdoc fuzz

test-long: ## run all parts of the long tier, even after one has failed
	@failed=; for part in $(LONG_PARTS); do $(MAKE) $$part || failed+=" $$part"; done; \
	echo "The long tier has run: $(LONG_PARTS). Failed:$${failed:- none}."; [ -z "$$failed" ]

test-long-cases: ### run the quick and integration tests with their full number of random cases
	@FIREBREAK_TIER=long tests/runner quick integration

test-long-cluster: ### run all cluster tests, at their full load
	@FIREBREAK_TIER=long tests/runner cluster

test-long-node: ### run the end-to-end tests that CI leaves out, except for kills and upgrades
	cargo build --locked --profile long
	FIREBREAK_PROGRAM="$(TEST_PROGRAM)" $(MAKE) e2e TESTS="long -m 'not upgrade' --ignore long/test_kills.py --ignore long/test_updates.py"

test-long-kills: ### kill and update real databases on the real node, and compare what happens with the verdicts
	cargo build --locked --profile long
	FIREBREAK_PROGRAM="$(TEST_PROGRAM)" $(MAKE) e2e TESTS="long/test_kills.py long/test_updates.py"

test-long-upgrades: ### upgrade from and roll back to the previous release on the real node
	cargo build --locked --profile long
	FIREBREAK_PROGRAM="$(TEST_PROGRAM)" $(MAKE) e2e TESTS="-m upgrade"

test-previous-manual: ### run the commands and examples of the previous release's manual against this tree, without a cluster
	$(if $(FIREBREAK_PROGRAM),,cargo build --locked)
	FIREBREAK_PROGRAM="$(or $(FIREBREAK_PROGRAM),$(TARGET_DIR)/debug/firebreak)" $(MAKE) e2e TESTS="long/test_previous_manual.py --capture=no"

test-release: ## run the fixed set of tests on real systems that a release needs; ONLY selects some, and RESUME=1 continues
	tests/e2e/python -m release_set $(ONLY)

conformance: ## run the scenarios with the real tools (see docs/development/conformance.md); TOOL or TESTS selects some, and RESUME=1 continues
	tests/e2e/python -m pytest ../conformance $(TESTS)

test-cluster-versions: ### run the cluster tests on the oldest and newest supported Kubernetes
	for version in v1.30.14 v1.36.3; do \
	  FIREBREAK_KUBERNETES=$$version FIREBREAK_TIER=long cargo test --locked --profile long --test cluster; \
	done

test-image: binary ### run the cluster tests with the static binary
	FIREBREAK_PROGRAM="$(abspath $(OUT))/firebreak" FIREBREAK_TIER=long cargo test --locked --profile long --test cluster

e2e: ## run the end-to-end tests on a real node with real databases (needs root and Linux); TESTS selects some
	tests/e2e/python -m pytest $(TESTS)

playground: ## start a control plane with firebreak and the example cluster, until Ctrl-C; NODE=real shows a real failover
ifeq ($(NODE),real)
	tests/e2e/python playground.py
else
	cargo test --locked --test cluster -- playground
endif

dashboard: ### start the playground with Prometheus and the alerts, for your Grafana (needs Debian's prometheus)
	cargo test --locked --test cluster -- dashboard

# Python's linters run in tests/e2e.
PYTHON_SOURCES := --config ../pyproject.toml . ../cluster ../conformance ../../.ci

# cargo fmt does not find the modules that a macro declares.
OPERATOR_ROOTS := $(wildcard src/operators/*/mod.rs)

format: ## format all Rust code
	cargo fmt --all
	rustfmt $(OPERATOR_ROOTS)

lint: ## check formatting, lints, licenses and duplicate dependencies (needs shellcheck and Python)
	cargo fmt --all --check
	rustfmt --check $(OPERATOR_ROOTS)
	shellcheck --severity=warning $$(git grep --untracked -lE '^#!/(usr/bin/env bash|bin/sh)' -- ':!*.rs' ':!*.md')
	shellcheck --severity=warning --shell=bash src/recover/dumps/*.sh src/operators/*/*.sh
	tests/e2e/python -m ruff format --check --quiet $(PYTHON_SOURCES)
	tests/e2e/python -m ruff check --quiet $(PYTHON_SOURCES)
	tests/e2e/python -m mypy
	cargo clippy --locked --workspace --all-targets -- -D warnings
	tools=$$(.ci/tools cargo-deny); PATH="$$tools:$$PATH" cargo deny --locked check bans licenses sources

rustdoc: ### check the links in the doc comments
	RUSTDOCFLAGS="-D warnings" cargo doc --locked --no-deps --document-private-items

advisories: ### check the dependencies against the RustSec advisory database (needs network access)
	tools=$$(.ci/tools cargo-deny); PATH="$$tools:$$PATH" cargo deny --locked check advisories

soak: ### run the property, restart, endurance and schedule tests at length (see docs/development/testing.md)
	export FIREBREAK_CASES="$${FIREBREAK_CASES:-1000000}"; \
	export FIREBREAK_SEED="$${FIREBREAK_SEED:-$$(od -An -N4 -tu4 /dev/urandom | tr -d ' ')}"; \
	echo "FIREBREAK_CASES=$$FIREBREAK_CASES FIREBREAK_SEED=$$FIREBREAK_SEED"; \
	cargo test --locked --release --test quick -- blast::worst_case:: blast::radius:: adversary:: --include-ignored --nocapture
	FIREBREAK_CASES="$${FIREBREAK_CASES:-100000}" cargo test --locked --profile long --test main -- state_machine::random --nocapture
	FIREBREAK_REVIEWS="$${FIREBREAK_REVIEWS:-100000}" cargo test --locked --profile long --test cluster -- restarts::
	cargo test --locked --release --test cluster -- endurance
	FIREBREAK_LIBRARY=whole cargo test --locked --profile long --test cluster -- playground::
	cargo test --locked --profile long --test cluster -- schedules

# The seeds of a fuzz target are recordings and examples, or its own corpus. No sanitizer is used, because there is no
# unsafe code: the targets look for panics, inconsistent results and timeouts.
seeds_review := tests/data/reviews
seeds_manifests := examples policies tests/fuzz/corpus/manifests
seeds_profile := profiles docs/examples/profiles
seeds_readers := examples policies docs/examples/quick-start

# The instrumentation that libFuzzer needs. With `--target`, cargo keeps it out of build scripts.
FUZZ_FLAGS := --cfg fuzzing -Cpasses=sancov-module -Cllvm-args=-simplifycfg-branch-fold-threshold=0 \
  $(addprefix -Cllvm-args=-sanitizer-coverage-,level=4 inline-8bit-counters pc-table trace-compares)

fuzz: host = $(shell rustc --print host-tuple)
fuzz: ## fuzz each parser for SECONDS (60); TARGET selects one (needs a C++ compiler)
	RUSTFLAGS="$(FUZZ_FLAGS)" cargo build --locked --package firebreak-fuzz --profile fuzz --target $(host) $(addprefix --bin ,$(TARGET))
	$(foreach target,$(TARGET),mkdir -p $(TARGET_DIR)/fuzz-corpus/$(target); \
	$(TARGET_DIR)/$(host)/fuzz/$(target) $(TARGET_DIR)/fuzz-corpus/$(target) $(or $(seeds_$(target)),tests/fuzz/corpus/$(target)) \
	  -artifact_prefix=$(TARGET_DIR)/fuzz-corpus/$(target)- \
	  -dict=$(firstword $(wildcard tests/fuzz/$(target).dict) tests/fuzz/objects.dict) -max_len=72000 -timeout=10 -max_total_time=$(SECONDS);)

docs: site = $${CARGO_TARGET_DIR:-target}/site
docs: ## build the documentation site into target/site, and check its links
	tools=$$(.ci/tools mdbook hyperlink); PATH="$$tools:$$PATH" .ci/site "$(site)"

screenshots: ### regenerate the report of a real failover, and the screenshots of the docs (needs root, Linux and Chromium)
	$(MAKE) e2e TESTS=test_failover.py
	cp "$${CARGO_TARGET_DIR:-target}/failover-report.html" docs/images/
	tests/e2e/python screenshots.py

ci: ## run everything that CI runs
	.ci/run

generate: ## regenerate generated files and expected output; review the diff
	UPDATE=1 $(QUICK_CASES) tests/runner quick
	UPDATE=1 FIREBREAK_TIER=short tests/runner integration

# docs/development/releasing.md describes the release process.
release: OUT := target/release-files
release: ## build the release files into OUT (target/release-files); IMAGE and PROGRAMS name prebuilt inputs
	.ci/release/files "$(OUT)" $(PROGRAMS)

reproducible: ### build the static binary and its image in two directories, and fail if the results differ
	.ci/release/reproducible

released: ### record this commit as the previous release, from which later ones upgrade
	RELEASED=$$(git rev-parse HEAD) cargo test --locked --test main -- releases::released::rollback_check

released-binary: ### build the optimized binary of the last release once, for benchmarks, and print its path
	@.ci/release/released-binary

clean: ## remove build output
	cargo clean
