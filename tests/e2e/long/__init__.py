"""The end-to-end tests that CI leaves out."""
