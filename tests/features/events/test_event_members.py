"""Test who is a member on the day of an event."""

from datetime import UTC, date, datetime, time
from decimal import Decimal
from functools import partial

import pytest

from secretariat.application import Application
from secretariat.core.clock import FixedClock
from secretariat.features.dues.commands import SaveEnrolment, StartSeason
from secretariat.features.events.commands.events import RegisterParticipant
from secretariat.features.events.queries.registrations import load_registration_rows
from secretariat.features.members.commands import ChangeState
from secretariat.features.members.rules.members import State
from tests.helpers.club import create_club
from tests.helpers.families import add_person
from tests.helpers.renewing_club import RenewingClub
from tests.helpers.services.events import draft
from tests.helpers.sql_statements import count_statements

pytestmark = pytest.mark.both_databases


def register(app: Application, party_id: int, day: date) -> tuple[Decimal, bool]:
    """Register somebody for a dinner, and return her price and whether she is listed as a member."""
    dinner = app.events.create_event(draft("Repas", day, member_price=Decimal(20), guest_price=Decimal(30)))
    app.events.register(RegisterParticipant(event_id=dinner, person_id=party_id))
    (row,) = app.events.registrations(dinner)
    return row.price, bool(row.member_number)


@pytest.mark.parametrize("entered_on", [date(2027, 6, 21), date(2027, 8, 20)], ids=["planned", "late"])
def test_the_member_price_ends_on_the_day_of_a_departure(app: Application, entered_on: date) -> None:
    club = RenewingClub(app)
    club.go_to(entered_on)
    app.members.change_state(ChangeState(party_id=club.anne, state=State.RESIGNED, since=date(2027, 7, 10)))

    assert register(app, club.anne, date(2027, 7, 9)) == (20, True)
    assert register(app, club.anne, date(2027, 7, 10)) == (30, False)


def test_somebody_who_joins_next_season_is_a_guest_until_then(app: Application) -> None:
    RenewingClub(app)
    karim = add_person(app, "Karim Amar", joined_on=date(2027, 9, 1))

    assert register(app, karim, date(2027, 7, 9)) == (30, False)
    assert register(app, karim, date(2027, 9, 1)) == (20, True)


def test_joining_dates_are_ignored_for_an_event_older_than_the_list(app: Application) -> None:
    RenewingClub(app).go_to(date(2026, 9, 10))
    karim = add_person(app, "Karim Amar", joined_on=app.today)

    assert register(app, karim, date(2026, 6, 20)) == (20, True)


@pytest.mark.parametrize("has_dues", [False, True], ids=["before the dues", "after the dues"])
@pytest.mark.parametrize(
    "entered_on", [date(2027, 6, 1), date(2027, 7, 20), date(2027, 10, 5), date(2031, 1, 5)], ids=str
)
def test_a_newcomer_of_a_later_season_is_a_guest_whenever_the_list_and_the_dues_are_entered(
    app: Application, entered_on: date, has_dues: bool
) -> None:
    app.store.clock = FixedClock(datetime.combine(entered_on, time(10), UTC))
    create_club(app)
    if has_dues:
        app.dues.start_season(StartSeason(year=2026, rates=app.dues.rates()))
        anne = add_person(app, "Anne Royer", joined_on=date(2026, 9, 10))
        app.dues.save_enrolment(SaveEnrolment(party_ids=(anne,), year=2026))
    karim = add_person(app, "Karim Amar", joined_on=date(2027, 9, 1))

    assert register(app, karim, date(2027, 7, 9)) == (30, False)


def test_events_older_than_the_dues_are_read_without_a_statement_for_each_day(app: Application) -> None:
    RenewingClub(app).go_to(date(2026, 9, 10))
    karim = add_person(app, "Karim Amar", joined_on=app.today)
    days = [date(2024, 6, day) for day in range(1, 9)]
    assert {register(app, karim, day) for day in days} == {(20, True)}

    read_all = partial(app.store.query, load_registration_rows, None)
    assert max(count_statements(app, read_all).values()) < len(days) / 2
    assert [bool(row.member_number) for row in read_all()] == [True] * len(days)
