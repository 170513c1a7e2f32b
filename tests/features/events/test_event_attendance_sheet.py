"""Test the attendance sheet that people sign at an event."""

from __future__ import annotations

from datetime import date, datetime, time, timedelta
from decimal import Decimal
from pathlib import Path
from typing import Any

import pytest

from secretariat.application import Application
from secretariat.core.clock import FixedClock
from secretariat.features.association.commands import CreateAssociation
from secretariat.features.events.commands.events import RegisterParticipant
from secretariat.features.events.documents.attendance_sheet import build_event_attendance_sheet
from secretariat.features.events.queries.half_days import load_half_days_to_sign
from secretariat.features.events.rules.events import EventKind
from secretariat.pdf.attendance_sheet import AttendanceSheetContent
from tests.helpers.pdf.pdf_samples import texts
from tests.helpers.services.events import draft, person, register

__all__ = ["person"]  # fixtures


@pytest.fixture(autouse=True)
def association(app: Application) -> None:
    app.association.create_association(CreateAssociation(name="Arvenne Numérique"))


def load_attendance(app: Application, event_id: int) -> AttendanceSheetContent:
    detail = app.events.detail(event_id)
    with app.store.read() as unit:
        return build_event_attendance_sheet(
            app.association.detail(), None, detail, load_half_days_to_sign(unit.session, detail.row)
        )


def test_the_sheet_sorts_contacts_and_guests_by_last_name(app: Application, person: tuple[int, int]) -> None:
    event_id = app.events.create_event(draft())
    for name in ("Amélie Zola", "Zoé Aubert", "Jean de La Fontaine", "Marc LEROY"):
        register(app, event_id, name)
    app.events.register(RegisterParticipant(event_id=event_id, person_id=person[0], organisation_id=person[1]))

    names = [row.name for row in load_attendance(app, event_id).rows]
    assert names == ["Zoé Aubert", "Jean de La Fontaine", "Marc LEROY", "Yasmine Toumi", "Amélie Zola"]


def test_the_sheet_shows_who_arrived_and_the_price_of_each_participant(app: Application, clock: FixedClock) -> None:
    event_id = app.events.create_event(draft(guest_price=Decimal(15)))
    register(app, event_id, "Zoé Aubert")
    clock.instant = app.events.detail(event_id).row.starts_at
    app.events.add_walk_in(RegisterParticipant(event_id=event_id, name="jean-paul d'arc"))

    sheet = load_attendance(app, event_id)
    assert sorted((row.name, row.detail.replace("\u00a0", " "), bool(row.note)) for row in sheet.rows) == [
        ("Jean-Paul d'Arc", "15,00 € à payer", True),
        ("Zoé Aubert", "15,00 € à payer", False),
    ]
    _registered, (_label, present_count) = sheet.totals
    assert present_count == "1"


@pytest.mark.parametrize(
    ("kind", "hours", "columns"),
    [
        (EventKind.BREAKFAST, 2, 0),
        (EventKind.TRAINING, 3, 0),
        (EventKind.TRAINING, 8, 2),
        (EventKind.TRAINING, 32, 4),
        (EventKind.TRAINING, 56, 6),
        (EventKind.FAIR, 32, 2),
        (EventKind.FAIR, 15, 0),  # until midnight
    ],
)
def test_there_is_a_column_to_sign_for_each_day_and_for_each_half_day_of_a_training(
    app: Application, kind: EventKind, hours: int, columns: int
) -> None:
    end = datetime.combine(date(2027, 6, 15), time(9)) + timedelta(hours=hours)
    changes: dict[str, Any] = {"starts": time(9), "ends_on": end.date(), "ends": end.time()}
    event_id = app.events.create_event(draft(on=date(2027, 6, 15), kind=kind, **changes))

    titles = load_attendance(app, event_id).signing
    assert len(titles) == columns
    assert all(len(title.splitlines()[0]) <= 12 for title in titles), "five columns have room for no more"


def test_the_sheet_of_an_event_without_registrations_has_one_page(app: Application, tmp_path: Path) -> None:
    event_id = app.events.create_event(draft())
    target = tmp_path / "feuille.pdf"
    assert app.events.write_attendance_sheet(event_id, target) == 1
    assert "Petit déjeuner IA" in " ".join(texts(target.read_bytes()))


def test_the_sheet_is_written_when_a_stored_name_has_line_breaks(app: Application, tmp_path: Path) -> None:
    """Test that the sheet is written whatever names the file holds."""
    event_id = app.events.create_event(draft())
    app.events.register(
        RegisterParticipant(event_id=event_id, name="Paul\nMartin", organisation_name="Quai\nLibre\nDioptrix")
    )

    # Registering removes line breaks, so they are written directly.
    with app.store.write("Old") as unit:
        from secretariat.features.events.models import Registration

        row = unit.get(Registration, app.events.registrations(event_id)[0].id)
        assert (row.name, row.organisation_name) == ("Paul Martin", "Quai Libre Dioptrix")
        row.organisation_name = "Quai Libre\nJulie Petit, Atelier\nMarc Fontanel, Dioptrix"

    assert app.events.write_attendance_sheet(event_id, tmp_path / "feuille.pdf") == 1
