"""Provide shared test setup: minutes votes."""

from __future__ import annotations

from secretariat.application import Application
from tests.helpers.meetings import generate_minutes
from tests.helpers.services.minutes_generation import flat


def written(app: Application, meeting: int, begin: str = "") -> str:
    text = flat(generate_minutes(app, meeting))
    return text[text.index(begin) :]
