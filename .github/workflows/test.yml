# Runs all checks. See docs/development/testing.md.
name: test
on:
  pull_request:
  push:
    branches: [main]
  workflow_call:
permissions:
  contents: read
jobs:
  test:
    runs-on: ubuntu-24.04
    timeout-minutes: 180
    # As root on Debian, .ci/run installs the databases that it needs. The tests on a real node start containers.
    container:
      image: rust:bookworm
      options: --privileged --init
    steps:
      - uses: actions/checkout@v7
        with:
          # The upgrade tests use the last release.
          fetch-depth: 0
          persist-credentials: false
      - uses: actions/setup-go@v7
        with:
          go-version: stable
          cache: false
      - uses: actions/cache@v6
        with:
          path: ~/.cache/firebreak
          key: test-${{ hashFiles('Cargo.lock', '.ci/tools', 'tests/cluster/controlplane/**') }}
          restore-keys: test-
      - run: git config --global --add safe.directory "$GITHUB_WORKSPACE"
      - run: .ci/run
