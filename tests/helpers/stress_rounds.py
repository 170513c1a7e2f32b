"""Choose how many rounds stress tests run: a few by default, all on request."""

from __future__ import annotations

import os

import pytest

IS_FULL = os.environ.get("SECRETARIAT_PROOFS") == "full"

# Marks tests that need unlimited time in a full run.
long_timeout = pytest.mark.timeout(0 if IS_FULL else 600)


def rounds(few: int, full: int) -> int:
    """Return ``few``, or ``full`` when ``SECRETARIAT_PROOFS`` is set to « full »."""
    return full if IS_FULL else few
