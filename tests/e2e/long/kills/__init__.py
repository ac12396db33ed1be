"""The databases of test_kills.py."""
