"""Read the part of generated minutes that a test is about."""

from __future__ import annotations

from secretariat.application import Application
from tests.helpers.meetings import generate_minutes
from tests.helpers.services.minutes_generation import flat


def written(app: Application, meeting: int, begin: str = "") -> str:
    """Return the generated minutes on one line, from the first occurrence of ``begin``."""
    text = flat(generate_minutes(app, meeting))
    return text[text.index(begin) :]
