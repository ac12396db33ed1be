"""The fixed set of tests that `make test-release` runs. See docs/development/releasing.md."""
