# The benchmarks. The Makefile includes this file, so paths start at the root of the project.

bench: ## benchmark readers, verdicts and rules
	cargo bench --locked --package firebreak-benches --bench judge --bench readers --bench rules

bench-check: binary ### compare the CPU time of check with conftest's on 10,000 objects (needs conftest)
	tests/benches/conftest/run "$(OUT)/firebreak"

bench-overlays: ### time check on 200 kustomize overlays, with one CPU and with two (needs kustomize or kubectl)
	cargo build --locked --release
	tests/benches/overlays "$${CARGO_TARGET_DIR:-target}/release/firebreak"

bench-scale: ### measure how verdict time scales, draw it into target/performance, and measure memory at 150,000 pods
	cargo bench --locked --package firebreak-benches --bench scale -- $(abspath $(TARGET_DIR))/performance
	cargo bench --locked --package firebreak-benches --bench memory
	cargo bench --locked --package firebreak-benches --bench memory -- 150000

bench-webhook: ### measure webhook throughput, memory, startup time and admission latency
	cargo bench --locked --package firebreak-benches --bench webhook --bench memory
	cargo test --locked --release --test cluster -- startup
	cargo test --locked --release --test cluster -- latency

bench-updates: ### measure the guard on updates, against a verdict on chaos and in ten times the cluster
	cargo bench --locked --package firebreak-benches --profile long --bench updates

bench-updates-released: ### compare an update of no database with the same in the last release
	tests/benches/updates-released

bench-restore: ### measure what restore adds to the operator's own restore (needs CONFORMANCE_TOOLS with CloudNativePG and S3)
	tests/e2e/python -m pytest --capture=no ../conformance/drills/bench_restore.py

bench-rehearse: ### measure what rehearse adds to the operator's own restore and rollout (needs CONFORMANCE_TOOLS with CloudNativePG, Crunchy and S3)
	tests/e2e/python -m pytest --capture=no ../conformance/operators/bench_rehearsal.py

bench-deletions: ### measure the guard on deletions: its memory, its verdicts and the deletion of a namespace
	cargo bench --locked --package firebreak-benches --bench deletions
	cargo test --locked --release --test cluster -- namespace-deletion
	cargo test --locked --release --test cluster -- database-records

bench-drain: ### time the drain of a node with 100 pods, with firebreak and without
	cargo test --locked --release --test cluster -- node-drain

bench-churn: binary ### measure a replica while 200 pods change each second, at 10,000 and 100,000 pods (needs Linux and openssl)
	FIREBREAK_PROGRAM="$(abspath $(OUT))/firebreak" tests/e2e/python -m benchmarks.churn

bench-opa: binary ### compare the throughput and memory of a replica with OPA's, at 10,000 pods (needs opa and wrk)
	FIREBREAK_PROGRAM="$(abspath $(OUT))/firebreak" cargo test --locked --test cluster -- opa

bench-features: binary ### measure each feature through each interface, on a usual input and on ten times that (needs Linux, openssl, and kustomize or kubectl)
	FIREBREAK_PROGRAM="$(abspath $(OUT))/firebreak" tests/e2e/python -m benchmarks.features $(SEED)

bench-released: ### compare the CPU time of verdicts with that of the last release
	cargo build --locked --release
	FIREBREAK_PROGRAM="$(TARGET_DIR)/release/firebreak" tests/e2e/python -m benchmarks.released "$$(.ci/release/released-binary)"

bench-fleet: ### compare 20 clusters whose API servers answer after 200 ms with one
	cargo build --locked --release
	FIREBREAK_PROGRAM="$${CARGO_TARGET_DIR:-target}/release/firebreak" tests/e2e/python -m benchmarks.fleet

bench-build: ### build the static binary from scratch, print the CPU time, and fail if it exceeds 55 MB
	rm -rf target/static
	time $(MAKE) binary OUT=target/measured
	bytes=$$(stat --format %s target/measured/firebreak); \
	echo "$$((bytes / 1000000)) MB"; [ "$$bytes" -le 55000000 ]

profile: ### profile one verdict (needs valgrind)
	cargo build --locked --release --config profile.release.package.firebreak.strip=false
	built="$${CARGO_TARGET_DIR:-target}"; \
	valgrind --tool=callgrind --callgrind-out-file="$$built/verdict.callgrind" --toggle-collect='firebreak::guard::judge::judge' \
	  "$$built/release/firebreak" check examples/allowed/api-latency.yaml --world examples/world; \
	callgrind_annotate --inclusive=yes "$$built/verdict.callgrind" | grep -F 'firebreak::' | head -n 40 || true
