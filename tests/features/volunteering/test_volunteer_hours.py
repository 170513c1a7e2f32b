"""Test volunteer hours: their value at the rate of their day, hours from attendance, the sheets and the annex."""

from __future__ import annotations

from datetime import UTC, date, datetime, time, timedelta
from decimal import Decimal
from pathlib import Path
from typing import Any

import pytest
from hypothesis import given
from hypothesis import strategies as st

from secretariat.application import Application
from secretariat.core.errors import ValidationError
from secretariat.core.money import EUR
from secretariat.features.association.commands import CreateAssociation
from secretariat.features.association.models import Association
from secretariat.features.association.rules import MeetingKind, MembershipYearKind
from secretariat.features.closing.commands import SetClosingDate
from secretariat.features.closing.documents.export_tables import build_accounting_tables
from secretariat.features.closing.rows import AccountingDocumentKind
from secretariat.features.committees.commands import SaveCommittee, SaveMandate
from secretariat.features.committees.rules import CommitteeKind, MandateFunction
from secretariat.features.events.commands.events import CreateEvent
from secretariat.features.events.models import Registration
from secretariat.features.events.rules.events import RegistrationState
from secretariat.features.ledger.rules.periods import AccountingPeriod
from secretariat.features.meetings.commands import SaveMeeting
from secretariat.features.meetings.models.live_meeting import LiveMeeting
from secretariat.features.meetings.models.meetings import Attendance, Meeting
from secretariat.features.meetings.rules.states import AttendanceStatus, MeetingState
from secretariat.features.volunteering.commands import SaveHours, SetHourRate
from secretariat.features.volunteering.rules import (
    VolunteerRate,
    compute_time_value,
    round_to_quarter_hour,
    sum_volunteer_hours,
)
from secretariat.features.volunteering.service import NoHoursError, NoHoursToRecordError, VolunteeringService
from secretariat.features.volunteering.text import format_hours_summary, format_rate_warning
from tests.helpers.proofreading import extract_pdf_text
from tests.helpers.services.committee_terms import company, create_board, person
from tests.helpers.tables import assert_undoable

pytestmark = pytest.mark.both_databases


def add_hours(app: Application, person_id: int, *lines: tuple[date, float]) -> None:
    for on, hours in lines:
        app.service(VolunteeringService).save_hours(
            SaveHours(person_id=person_id, given_on=on, minutes=int(hours * 60), task="Salon")
        )


def read_pdf_text(file: Path) -> str:
    return " ".join(extract_pdf_text(file.read_bytes()).split())


def build_hours_table(app: Application) -> Any:
    """Return the table of volunteer hours in the accounts of 2026."""
    accounts = app.closing.accounts(AccountingPeriod(date(2026, 1, 1), date(2026, 12, 31)))
    return build_accounting_tables(accounts)[AccountingDocumentKind.HOURS]


def create_board_meeting(app: Application, present: int, *, ends: time | None = time(14)) -> None:
    """Create a closed board meeting with ``present`` attendees, one excused member and one guest."""
    board = create_board(app)
    firm = company(app, "Abeille")
    people = [person(app, f"Anne Nom{rank}") for rank in range(present + 1)]
    app.committees.save_mandate(
        SaveMandate(body_id=board, person_id=people[1], organisation_id=firm, starts_on=date(2026, 6, 1))
    )

    meeting = app.meetings.save_meeting(
        SaveMeeting(kind=MeetingKind.BOARD, held_on=date(2027, 3, 9), starts=time(12), ends=ends, body_id=board)
    )
    with app.store.write("Held") as unit:
        unit.get(Meeting, meeting).state = MeetingState.CLOSED
        status_by_rank = {0: AttendanceStatus.EXCUSED, 2: AttendanceStatus.REMOTE}
        for rank, party_id in enumerate([*people, None]):
            presence = status_by_rank.get(rank, AttendanceStatus.PRESENT)
            unit.add(Attendance(meeting_id=meeting, party_id=party_id, name="N", presence=presence))


@pytest.mark.parametrize(("ends", "lasted", "minutes"), [(time(14), 50, 45), (None, 92, 90), (time(14), 1, 0)])
def test_the_length_of_a_live_meeting_is_its_real_duration_to_the_quarter_hour(
    app: Application, ends: time | None, lasted: int, minutes: int
) -> None:
    create_board_meeting(app, 3, ends=ends)
    opened = datetime(2027, 3, 9, 11, 10, tzinfo=UTC)
    with app.store.write("Sat") as unit:
        unit.add(LiveMeeting(meeting_id=1, opened_at=opened, closed_at=opened + timedelta(minutes=lasted)))
    assert [occasion.minutes for occasion in app.service(VolunteeringService).occasions(2027)] == [minutes]


def test_the_annex_and_the_accounts_value_hours_as_both_expense_and_income(app: Application, tmp_path: Path) -> None:
    create_board(app)
    add_hours(app, person(app, "Ali Zeller"), (date(2026, 3, 10), 100))

    app.service(VolunteeringService).print_hours_annex(tmp_path / "a.pdf", 2026)
    text = read_pdf_text(tmp_path / "a.pdf")
    assert "864000 Personnel bénévole 1 202,00 € 875000 Bénévolat 1 202,00 €" in text
    assert "Zeller" not in text

    table = build_hours_table(app)
    assert table.build_totals_row()[-2:] == (Decimal("1202.00"), Decimal("1202.00"))


def test_hours_are_valued_at_the_rate_of_their_day(app: Application) -> None:
    create_board(app)
    add_hours(app, person(app, "Ali Zeller"), (date(2026, 5, 31), 40), (date(2026, 6, 1), 60), (date(2026, 12, 5), 10))
    year = app.service(VolunteeringService).hours_year(2026)
    assert [str(entry.worth) for entry in year.entries] == ["125.10", "738.60", "480.80"]
    totals = sum_volunteer_hours(year.entries)
    assert (totals.worth, totals.fte) == (Decimal("1344.50"), Decimal("0.07"))
    assert "15,7 jours" in " ".join(format_hours_summary(year).split())
    assert format_rate_warning(year) == ""


def test_a_rate_of_the_association_replaces_the_minimum_wage_from_its_day(app: Application) -> None:
    service = app.service(VolunteeringService)
    create_board(app)
    add_hours(app, person(app, "Ali Zeller"), (date(2026, 2, 1), 1), (date(2026, 12, 5), 1), (date(2027, 1, 5), 1))
    assert "Vérifiez" in format_rate_warning(service.hours_year(2027))

    since = date(2026, 3, 1)
    assert_undoable(app, lambda: service.set_hour_rate(SetHourRate(since=since, amount=Decimal("15.76"))))
    assert [str(entry.worth) for entry in service.hours(2026)] == ["15.76", "12.02"]
    assert format_rate_warning(service.hours_year(2027)) == ""

    # Without an amount the rate is removed, which cannot be done twice.
    service.set_hour_rate(SetHourRate(since=since, amount=None))
    assert [str(entry.worth) for entry in service.hours(2026)] == ["12.51", "12.02"]
    with pytest.raises(ValidationError):
        service.set_hour_rate(SetHourRate(since=since, amount=None))


def test_a_rate_needs_a_date_and_a_positive_amount() -> None:
    with pytest.raises(ValidationError) as refused:
        SetHourRate(since=None, amount=Decimal(0))
    assert set(refused.value.errors) == {"since", "amount"}


def test_in_francs_hours_have_no_value_until_a_rate_in_whole_francs_is_set(app: Application) -> None:
    service = app.service(VolunteeringService)
    app.association.create_association(CreateAssociation(name="Lagon", city="Nouméa", currency="XPF"))
    add_hours(app, person(app, "Ali Zeller"), (date(2026, 3, 1), 0.25))
    assert sum_volunteer_hours(service.hours(2026)) == (15, 0, 15)
    assert "manque un taux" in format_rate_warning(service.hours_year(2026))

    with pytest.raises(ValidationError):
        service.set_hour_rate(SetHourRate(since=date(2026, 1, 1), amount=Decimal("990.5")))
    service.set_hour_rate(SetHourRate(since=date(2026, 1, 1), amount=Decimal(990)))
    assert sum_volunteer_hours(service.hours(2026)) == (15, 248, 0)


@given(st.integers(1, 6000), st.integers(1, 20_000))
def test_the_value_of_a_duration_is_rounded_to_the_cent(minutes: int, cents: int) -> None:
    worth = compute_time_value(minutes, VolunteerRate(date.min, Decimal(cents) / 100), EUR)
    assert worth is not None
    # Both sides are in sixtieths of a cent, so 30 is half a cent.
    assert abs(worth * 6000 - minutes * cents) <= 30


@given(st.integers(1, 6000))
def test_a_duration_is_rounded_to_the_nearest_quarter_hour(minutes: int) -> None:
    rounded = round_to_quarter_hour(minutes)
    assert rounded % 15 == 0
    assert abs(rounded - minutes) <= 7


def test_a_board_of_two_hours_with_eleven_present_gives_22_hours_once(app: Application) -> None:
    service = app.service(VolunteeringService)
    create_board_meeting(app, 11)
    (occasion,) = service.occasions(2027)
    assert assert_undoable(app, lambda: service.record_hours(2027, {occasion.key})) == 22 * 60
    assert ("Abeille", 120) in [(entry.name, entry.minutes) for entry in service.hours_year(2027).sums]

    service.remove_hours(service.hours(2027)[0].id)
    assert service.occasions(2027) == ()
    with pytest.raises(NoHoursToRecordError):
        service.record_hours(2027, {occasion.key})


def test_an_attendee_whose_hours_were_already_entered_is_not_counted_twice(app: Application) -> None:
    service = app.service(VolunteeringService)
    create_board_meeting(app, 3)
    (occasion,) = service.occasions(2027)
    service.save_hours(
        SaveHours(person_id=occasion.people[0][0], given_on=occasion.on, minutes=30, body_id=occasion.body_id)
    )
    assert service.record_hours(2027, {occasion.key}) == 2 * 120


def test_no_length_is_guessed_for_a_meeting_without_an_end(app: Application) -> None:
    service = app.service(VolunteeringService)
    create_board_meeting(app, 2, ends=None)
    (occasion,) = service.occasions(2027)
    with pytest.raises(NoHoursToRecordError):
        service.record_hours(2027, {occasion.key})

    assert service.record_hours(2027, {occasion.key}, 90) == 2 * 90
    assert not service.occasions(2027)


@pytest.mark.parametrize(("kind", "count"), [(CommitteeKind.CLUB, 1), (CommitteeKind.COMMISSION, 2)])
def test_every_attendee_of_a_commission_counts_but_only_the_leader_of_a_club(
    app: Application, kind: CommitteeKind, count: int
) -> None:
    create_board(app)
    body = app.committees.save_committee(SaveCommittee(name="Cyber", kind=kind))
    day = date(2027, 5, 12)
    people = [person(app, name) for name in ("Nadia Nasri", "Luc Morin")]
    app.committees.save_mandate(
        SaveMandate(body_id=body, person_id=people[0], starts_on=day, function=MandateFunction.LEADER)
    )
    event = app.events.create_event(
        CreateEvent(title="Crise", starts_on=day, starts=time(9), ends_on=day, ends=time(10, 25), body_id=body)
    )

    with app.store.write("Came") as unit:
        for person_id in (*people, None):
            unit.add(
                Registration(
                    event_id=event,
                    person_id=person_id,
                    name="N",
                    folded_name="n",
                    registered_at=unit.now,
                    state=RegistrationState.PRESENT,
                )
            )

    (occasion,) = app.service(VolunteeringService).occasions(2027)
    assert occasion.minutes == 90
    assert [person_id for person_id, _firm in occasion.people] == people[:count]


def test_a_year_without_hours_has_no_sheet_and_no_annex(app: Application, tmp_path: Path) -> None:
    service = app.service(VolunteeringService)
    create_board(app)
    with pytest.raises(NoHoursError):
        service.print_hours(tmp_path / "a.pdf", 2026)
    with pytest.raises(NoHoursError):
        service.print_hours_annex(tmp_path / "a.pdf", 2026)


def test_each_person_has_one_sheet_to_sign_and_one_attestation(app: Application, tmp_path: Path) -> None:
    service = app.service(VolunteeringService)
    create_board(app)
    file = tmp_path / "a.pdf"
    ali = person(app, "Ali Zeller")

    add_hours(app, ali, *((date(2026, 1 + rank % 12, 1 + rank), 2) for rank in range(23)))
    add_hours(app, person(app, "Zoé Ray"), (date(2026, 3, 2), 2.5))
    assert service.print_hours(file, 2026) == 2
    assert (
        "J’atteste avoir donné gratuitement à l’association 46 heures entre le 1er janvier 2026 et le "
        "31 décembre 2026, selon le détail ci-dessus."
    ) in read_pdf_text(file)
    assert "02/03/2026 Salon 2 h 30" in read_pdf_text(file)

    assert service.print_hours(file, 2026, person_id=ali, is_attestation=True) == 1
    assert "Arvenne atteste que Ali Zeller" not in read_pdf_text(file)  # « que » is elided before a vowel
    assert "Arvenne atteste qu’Ali Zeller a effectué" in read_pdf_text(file)


def test_the_annex_is_that_of_the_financial_year(app: Application, tmp_path: Path) -> None:
    create_board(app)
    with app.store.write("Sample") as unit:
        association = unit.get(Association, 1)
        association.year_kind = MembershipYearKind.FIXED
        association.year_start_month = 9
    add_hours(app, person(app, "Ali Zeller"), (date(2026, 8, 31), 100), (date(2026, 9, 1), 3), (date(2027, 2, 1), 4))
    for year in (2026, 2027):  # the one that begins in 2027 has not begun
        file = tmp_path / "a.pdf"
        app.service(VolunteeringService).print_hours_annex(file, year)
        assert "bénévolat en 2026-2027" in read_pdf_text(file)
        assert "7 heures" in read_pdf_text(file)


def test_the_annex_rounds_once_for_all_the_hours_at_one_rate(app: Application, tmp_path: Path) -> None:
    create_board(app)
    add_hours(app, person(app, "Ali Zeller"), *((date(2026, 6, day), 13.25) for day in range(1, 14)))

    app.service(VolunteeringService).print_hours_annex(tmp_path / "a.pdf", 2026)
    text = read_pdf_text(tmp_path / "a.pdf")
    assert "12,31 € 172 h 15 2 120,40 €" in text
    assert "Total 172 h 15 2 120,40 €" in text

    table = build_hours_table(app)
    assert table.build_totals_row()[-1] == Decimal("2120.40")


def test_the_annex_follows_the_closing_date_and_the_list_the_season(app: Application, tmp_path: Path) -> None:
    create_board(app)
    add_hours(app, person(app, "Ali Zeller"), (date(2026, 8, 31), 100), (date(2026, 9, 1), 3), (date(2027, 2, 1), 4))
    app.closing.set_closing_date(SetClosingDate(month=8, transition=None))

    service = app.service(VolunteeringService)
    service.print_hours_annex(tmp_path / "a.pdf", 2026)

    assert "7 heures" in read_pdf_text(tmp_path / "a.pdf")
    assert sum(row.minutes for row in service.hours_year(2026).entries) == 103 * 60
