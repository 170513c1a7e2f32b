"""Locate the sample files written by other programs, which are not part of the repository."""

from __future__ import annotations

import os
from pathlib import Path

import pytest

from tests.helpers.project_files import ROOT

REAL_FILES = Path(os.environ.get("SECRETARIAT_REAL_FILES", ROOT.parent / "shared" / "real"))


def needs_real_files(description: str, name: str = "") -> pytest.MarkDecorator:
    """Return a mark that skips a test, saying what it needs, if the folder of samples or ``name`` in it is missing."""
    reason = f"needs {description} (not in the repository) in the folder that SECRETARIAT_REAL_FILES names"
    return pytest.mark.skipif(not (REAL_FILES / name).exists(), reason=reason)
