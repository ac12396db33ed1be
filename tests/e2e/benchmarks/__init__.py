"""Benchmarks of the binary. Each module is a script: `tests/e2e/python -m benchmarks.NAME`."""
