"""Scenarios against the real Chaos Mesh, Litmus and Argo Workflows. See docs/development/conformance.md."""

import pytest

pytest.register_assert_rewrite("conformance.checks", "conformance.drills.library.stack", "conformance.scenarios")
