"""Build a network of companies and its events, for the tests of the activity report."""

from __future__ import annotations

from collections.abc import Sequence
from datetime import UTC, date, datetime, time
from typing import Any

from secretariat.application import Application
from secretariat.features.association.commands import CreateAssociation
from secretariat.features.events.commands.events import BulkEvent, BulkRegistration, EventFields
from secretariat.features.events.rules.events import EventKind, EventState, RegistrationState
from secretariat.features.members.commands import NewMemberData, SaveCategory
from tests.helpers.backdating import on_day

LONG_AGO = date(2020, 3, 1)
START_OF_2025 = datetime(2025, 1, 1, tzinfo=UTC)
PRESENT = RegistrationState.PRESENT


def create_with_members(
    app: Application, *members: dict[str, Any], entered_on: date = LONG_AGO, **settings: Any
) -> list[int]:
    app.association.create_association(
        CreateAssociation(
            name="Arvenne Numérique",
            street="8, place des Ateliers",
            postcode="79000",
            city="Niort",
            departements=("16", "17", "79", "86"),
            **settings,
        )
    )
    category = app.members.save_category(SaveCategory(name="Entreprises"))
    usual = {"category_id": category, "joined_on": LONG_AGO, "street": "1, rue Haute", "postcode": "79000", "city": "X"}
    with on_day(app, entered_on):
        return app.members.add_members_in_bulk(
            [NewMemberData(**{"name": f"Firme {rank}", **usual, **overrides}) for rank, overrides in enumerate(members)]
        )


def build_attendee(
    name: str, firm: int | None = None, state: RegistrationState = PRESENT, **more: Any
) -> BulkRegistration:
    return BulkRegistration(name=name, organisation_id=firm, state=state, registered_at=START_OF_2025, **more)


def add_event(
    app: Application,
    on: date,
    people: Sequence[BulkRegistration],
    kind: EventKind = EventKind.WEBINAR,
    state: EventState = EventState.OPEN,
) -> int:
    details = EventFields(title=f"Le {on}", kind=kind, starts_on=on, starts=time(9), ends_on=on, ends=time(10))
    return app.events.add_events_in_bulk([BulkEvent(details=details, state=state, registrations=tuple(people))])[0]
