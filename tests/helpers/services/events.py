"""Build sample events and their participants."""

from __future__ import annotations

from datetime import date, time, timedelta
from zoneinfo import ZoneInfo

import pytest

from secretariat.application import Application
from secretariat.core.clock import FixedClock
from secretariat.features.events.commands.events import CreateEvent, EditEvent, RegisterParticipant
from secretariat.features.events.rules.events import EventKind, RegistrationState
from secretariat.features.members.models import Category, Contact, Membership, Party
from secretariat.features.members.rules.members import PartyKind

TODAY = date(2027, 6, 1)
PARIS = ZoneInfo("Europe/Paris")


def draft(title: str = "Petit déjeuner IA", on: date = TODAY, **changes: object) -> CreateEvent:
    """Build the command that creates a breakfast from 8:30 to 10:00."""
    values: dict[str, object] = {
        "title": title,
        "kind": EventKind.BREAKFAST,
        "starts_on": on,
        "starts": time(8, 30),
        "ends_on": on,
        "ends": time(10),
    }
    return CreateEvent(**{**values, **changes})  # type: ignore[arg-type]


def edited(app: Application, event_id: int, **changes: object) -> EditEvent:
    """Build the command that edits an event made by ``draft``, keeping its title, day and capacity."""
    row = app.events.detail(event_id).row
    command = draft(row.title, row.starts_on, capacity=row.capacity)
    values = {name: getattr(command, name) for name in EditEvent.__dataclass_fields__ if hasattr(command, name)}
    return EditEvent(**{**values, "event_id": event_id, "version": row.version, **changes})  # type: ignore[arg-type]


def register(app: Application, event_id: int, name: str) -> int:
    app.events.register(RegisterParticipant(event_id=event_id, name=name))
    return next(row.id for row in app.events.registrations(event_id) if row.name == name)


def states(app: Application, event_id: int) -> dict[str, RegistrationState]:
    return {row.name: row.state for row in app.events.registrations(event_id)}


@pytest.fixture
def full(app: Application, clock: FixedClock) -> int:
    """Create a two-place event with Zoé and Yves registered, then Xavier and Wendy on the waiting list."""
    event_id = app.events.create_event(draft(on=TODAY + timedelta(days=7), capacity=2))
    for name in ("Zoé", "Yves", "Xavier", "Wendy"):
        clock.instant += timedelta(minutes=1)
        register(app, event_id, name)
    return event_id


@pytest.fixture
def person(app: Application) -> tuple[int, int]:
    """Add Yasmine Toumi of Quai Libre, a member; return the ids of the person and of the organisation."""
    with app.store.write("Quai Libre") as unit:
        category = unit.add(Category(name="Entreprises"))
        company = unit.add(Party(name="Quai Libre", sort_key="quai libre", folded_name="quai libre"))
        yasmine = unit.add(
            Party(
                kind=PartyKind.PERSON,
                name="Yasmine Toumi",
                civility="Mme",
                sort_key="toumi yasmine",
                folded_name="yasmine toumi",
            )
        )
        unit.add(Membership(party_id=company.id, number="0042", category_id=category.id))
        unit.add(Contact(organisation_id=company.id, person_id=yasmine.id, email="y.toumi@quai-libre.example"))
        return yasmine.id, company.id


@pytest.fixture
def member_without_contacts(app: Application) -> int:
    with app.store.write("Les Niaoulis") as unit:
        category = unit.add(Category(name="Entreprises"))
        company = unit.add(Party(name="Les Niaoulis", sort_key="niaoulis", folded_name="les niaoulis"))
        unit.add(Membership(party_id=company.id, number="0043", category_id=category.id))
        return company.id
