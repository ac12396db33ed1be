"""Restore drills with the real database operators. They run only on the real node."""
