"""Add members for the tests of those who join shortly before a meeting."""

from __future__ import annotations

from datetime import date

from secretariat.application import Application
from secretariat.features.members.commands import AddMember
from tests.helpers.services.meetings_sample import HONORARY


def join(app: Application, name: str, on: date) -> int:
    """Add an honorary member who joins on a day, and return its party id."""
    return app.members.add_member(AddMember(name=name, category_id=HONORARY, joined_on=on))
