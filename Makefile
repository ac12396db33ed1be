# Everything that can be done here, one line of help each. `make` alone lists it.
.DEFAULT_GOAL := help
SHELL := bash
.SHELLFLAGS := -euo pipefail -c

TARGET ?= $(basename $(notdir $(wildcard fuzz/fuzz_targets/*.rs)))
SECONDS ?= 60
OUT ?= target/image
ARCH ?= $(shell uname -m)

# Whatever `help` lists is done each time it is asked for.
.PHONY: $(shell sed -nE 's/^([a-z-]+):.*## .*/\1/p' $(firstword $(MAKEFILE_LIST)))

help: ## list what can be done
	@sed -nE 's/^([a-z-]+):.*## (.*)/  \1\t\2/p' $(firstword $(MAKEFILE_LIST)) | expand -t 26

build: ## build the program as it is released
	cargo build --locked --release

# One static file. Neither the paths of this machine nor the time, which the C of the allocator asks for, are in it;
# without musl's own compiler the C of the crypto library is built by the system's, for musl. Its list of
# addresses to mend when it is loaded is packed, and has megabytes otherwise; an older linker says that it cannot.
image: triple := $(ARCH)-unknown-linux-musl
image: ## build the static program that the image holds, into OUT (target/image); ARCH names another processor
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
	cargo build --locked --release --target $(triple) --target-dir target/static
	install -D -m 0755 target/static/$(triple)/release/firebreak $(OUT)/firebreak

demo: ## see the guard at work, without a cluster
	cargo run --locked --release -- demo

# Those that need a control plane mostly wait, and are told when the others have been. They have times to keep: the
# others, which only compute, give way to them.
test: ## run every test
	cargo test --locked --no-run
	told=$$(mktemp); failed=0; \
	cargo test --locked --test cluster >"$$told" 2>&1 & \
	nice -n 5 cargo test --locked --lib --bins --test main || failed=$$?; \
	wait $$! || failed=$$?; \
	cat "$$told"; rm -f "$$told"; exit "$$failed"

test-cluster: ## run the tests on a real control plane, which is built with Go when it is first needed
	cargo test --locked --test cluster

test-cluster-versions: ## run them on the oldest and on the newest Kubernetes that the guard is for
	for version in v1.30.14 v1.36.3; do \
	  FIREBREAK_KUBERNETES=$$version cargo test --locked --test cluster; \
	done

test-image: image ## run them with the static program that the image holds
	FIREBREAK_PROGRAM="$(abspath $(OUT))/firebreak" cargo test --locked --test cluster

playground: ## start a real control plane with the example cluster and firebreak in it, to try things in
	cargo test --locked --test cluster -- playground

dashboard: ## start the same with a Prometheus that reads it and has the alerts, for your Grafana (needs Debian's prometheus)
	cargo test --locked --test cluster -- dashboard

lint: ## check format, lints, documentation, licences and duplicate dependencies (needs shellcheck)
	cargo fmt --check
	shellcheck --severity=warning $$(git grep -lE '^#!/(usr/bin/env bash|bin/sh)' -- ':!*.rs' ':!*.md')
	cargo clippy --locked --all-targets -- -D warnings
	RUSTDOCFLAGS="-D warnings" cargo doc --locked --no-deps
	tools=$$(.ci/tools cargo-deny); PATH="$$tools:$$PATH" cargo deny --locked check bans licenses sources

compat: ## check that what was written against the last release, or stored by it, still works
	cargo test --locked --test main -- compat:: released::
	release/semver

advisories: ## check the dependencies against the advisory database, which is downloaded
	tools=$$(.ci/tools cargo-deny); PATH="$$tools:$$PATH" cargo deny --locked check advisories

soak: ## compare a million random draws, inventories and chaos objects with brute force (FIREBREAK_SEED repeats a run), have a hundred thousand schedules crash, lose none of 100000 reviews, create chaos a hundred times a second for FIREBREAK_MINUTES (10) while everything fails in turn, run every experiment of the library, and run schedules for FIREBREAK_MINUTES (60)
	export FIREBREAK_CASES="$${FIREBREAK_CASES:-1000000}"; \
	export FIREBREAK_SEED="$${FIREBREAK_SEED:-$$(od -An -N4 -tu4 /dev/urandom | tr -d ' ')}"; \
	echo "FIREBREAK_CASES=$$FIREBREAK_CASES FIREBREAK_SEED=$$FIREBREAK_SEED"; \
	cargo test --locked --release --test main -- worst_case:: blast:: adversary:: --nocapture
	FIREBREAK_CASES="$${FIREBREAK_CASES:-100000}" cargo test --locked --test main -- scheduler::random --nocapture
	FIREBREAK_REVIEWS="$${FIREBREAK_REVIEWS:-100000}" cargo test --locked --test cluster -- restarts::
	cargo test --locked --release --test cluster -- endurance
	FIREBREAK_LIBRARY=whole cargo test --locked --test cluster -- playground::
	cargo test --locked --test cluster -- schedules

# What a fuzzer begins with: recordings and examples, or a folder of its own. There is no sanitizer, because there is no
# unsafe code: what is looked for are panics, answers that contradict each other, and what takes too long.
seeds_review := tests/data/reviews
seeds_manifests := examples policies
seeds_readers := examples policies docs/quick-start

fuzz: ## feed every reader whatever a fuzzer makes up, for SECONDS (60) each; TARGET names one; needs a nightly compiler
	if ! cargo +nightly --version >/dev/null 2>&1; then echo "skipped: no nightly compiler"; exit 0; fi; \
	tools=$$(.ci/tools cargo-fuzz); export PATH="$$tools:$$PATH"; \
	$(foreach target,$(TARGET),mkdir -p target/fuzz/$(target); \
	cargo +nightly fuzz run --sanitizer none $(target) target/fuzz/$(target) $(or $(seeds_$(target)),fuzz/corpus/$(target)) -- \
	  -dict=$(firstword $(wildcard fuzz/$(target).dict) fuzz/objects.dict) -max_len=24000 -timeout=10 -max_total_time=$(SECONDS);)

# The code that decides.
PARTS ?= src/backup src/blast src/fault src/policy src/run

mutants: ## change the code that decides one place at a time, and name each change that no quick test notices; PARTS names some of it, such as src/blast (all takes an hour), and AGAIN=1 tries only those that were not noticed the last time
	target="$${CARGO_TARGET_DIR:-target}"; export FIREBREAK_CASES="$${FIREBREAK_CASES:-2000}"; \
	cargo run --locked --manifest-path tests/mutants/Cargo.toml --target-dir "$$target" -- "$$target/mutants" $(PARTS)

# What only tests on a control plane reach is not counted. Some lines of `server` and `cli` need one; those of the core have
# no such excuse.
coverage: ## tell how many of all lines the tests reach, and fail on a line of the core that none does, unless tests/coverage/explained says why
	rustup component add llvm-tools-preview
	tools=$$(.ci/tools cargo-llvm-cov); export PATH="$$tools:$$PATH" FIREBREAK_CASES="$${FIREBREAK_CASES:-10000}"; \
	lcov="$${CARGO_TARGET_DIR:-target}/lcov.info"; \
	cargo llvm-cov --locked --lib --bins --test main --no-fail-fast --lcov --output-path "$$lcov"; \
	tests/coverage/report "$$lcov"

bench: ## measure how long reading, judging and evaluating rules take
	cargo bench --locked --bench judge --bench readers --bench rules

bench-scale: ## measure a verdict as pods, policies and live experiments become many, draw docs/performance anew, and weigh 150,000 pods
	cargo bench --locked --bench scale -- docs/performance
	cargo bench --locked --bench memory
	cargo bench --locked --bench memory -- 150000

bench-webhook: ## measure the webhook against a server that allows everything, its memory, and what it adds on a real control plane
	cargo bench --locked --bench webhook --bench memory
	cargo test --locked --release --test cluster -- startup
	cargo test --locked --release --test cluster -- latency

bench-build: ## build the static program from nothing: tell the processor time that takes, and fail where the program has over 25 MB
	rm -rf target/static
	time $(MAKE) image OUT=target/weighed
	bytes=$$(stat --format %s target/weighed/firebreak); \
	echo "$$((bytes / 1000000)) MB"; [ "$$bytes" -le 25000000 ]

profile: export CARGO_PROFILE_RELEASE_STRIP := none
profile: build ## say in which functions the instructions of one verdict go (needs valgrind)
	built="$${CARGO_TARGET_DIR:-target}"; \
	valgrind --tool=callgrind --callgrind-out-file="$$built/verdict.callgrind" --toggle-collect='firebreak::judge::judge' \
	  "$$built/release/firebreak" check examples/allowed/api-latency.yaml --world examples/world; \
	callgrind_annotate --inclusive=yes "$$built/verdict.callgrind" | grep -F 'firebreak::' | head -n 40 || true

docs: site = $${CARGO_TARGET_DIR:-target}/site
docs: ## build the pages as a site, start with target/site/index.html; fails on a link that leads nowhere
	tools=$$(.ci/tools mdbook hyperlink); PATH="$$tools:$$PATH" .ci/site "$(site)"

ci: ## do all that continuous integration does
	.ci/run

generate: ## rewrite what is generated and what tests expect, to be reviewed as a change
	UPDATE=1 cargo test --locked

# docs/releasing.md says what comes before and after these.
release: OUT := target/release-files
release: ## make the files of a release, into OUT (target/release-files); IMAGE and PROGRAMS say what is there already
	release/files "$(OUT)" $(PROGRAMS)

reproducible: ## build the static program twice, in two places, and fail where the two differ
	release/reproducible

released: ## record what is installed now: later versions have to accept all that this one does
	RELEASED=1 cargo test --locked --test main -- compat:: released::
	git rev-parse HEAD >tests/data/released/commit

clean: ## remove what was built
	cargo clean
