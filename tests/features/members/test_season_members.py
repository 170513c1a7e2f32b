"""Test what a member was on a day and in a season."""

from datetime import date
from decimal import Decimal

import pytest

from secretariat.application import Application
from secretariat.features.members.commands import BulkChange, ChangeState, Readmit
from secretariat.features.members.queries.season_members import load_members_on, load_season_members
from secretariat.features.members.rules.discounts import Discount
from secretariat.features.members.rules.members import State
from secretariat.features.members.season_rows import SeasonMember
from tests.helpers.club import give_discount
from tests.helpers.dance_club import DanceClub
from tests.helpers.tables import assert_undoable

pytestmark = pytest.mark.both_databases


@pytest.fixture
def club(app: Application) -> DanceClub:
    return DanceClub(app)


def read_bea(club: DanceClub, day: date) -> SeasonMember:
    with club.app.store.read() as unit:
        return load_members_on(unit.session, day, [club.bea])[club.bea]


def test_a_planned_departure_counts_from_its_day(club: DanceClub) -> None:
    club.app.members.change_state(ChangeState(party_id=club.bea, state=State.RESIGNED, since=date(2027, 8, 31)))

    assert read_bea(club, date(2027, 8, 30)).is_member
    assert read_bea(club, date(2027, 8, 31)).state is State.RESIGNED
    with club.app.store.read() as unit:
        assert load_season_members(unit.session, 2026)[club.bea].is_member
        assert not load_season_members(unit.session, 2027)[club.bea].is_member


def test_a_readmitted_member_was_no_member_in_between(club: DanceClub) -> None:
    club.app.members.change_state(ChangeState(party_id=club.bea, state=State.RESIGNED, since=club.app.today))
    club.go_to(date(2028, 10, 1))
    club.app.members.readmit(Readmit(party_id=club.bea, category_id=club.rates["Soutien"], joined_on=club.app.today))

    answers = [read_bea(club, date(year, 10, 1)) for year in (2026, 2027, 2028)]
    assert [member.is_member for member in answers] == [True, False, True]
    assert [member.category_id for member in answers] == [club.rates[name] for name in ("Foyer", "Foyer", "Soutien")]


def test_archiving_counts_from_its_day(club: DanceClub) -> None:
    club.app.members.archive_members([club.bea])
    assert read_bea(club, date(2027, 1, 14)).is_member
    assert not read_bea(club, date(2027, 1, 15)).is_member


def test_activities_change_on_their_dates_whatever_the_order_of_entry(club: DanceClub) -> None:
    club.change_bea(stop=club.jazz, seen_amount=Decimal(70))
    club.change_bea(add=club.eveil, changed_on=date(2026, 12, 1), seen_amount=Decimal(270))

    assert read_bea(club, date(2026, 11, 30)).activity_ids == {club.jazz, club.licence}
    assert read_bea(club, date(2026, 12, 1)).activity_ids == {club.jazz, club.licence, club.eveil}
    assert read_bea(club, date(2027, 1, 15)).activity_ids == {club.licence, club.eveil}


def test_the_expected_renewal_amount_on_a_past_day_ignores_later_changes(club: DanceClub) -> None:
    day = date(2027, 9, 10)
    club.go_to(day)
    give_discount(club.app, club.bea, Discount(amount=Decimal(10)))
    before = club.app.dues.dues_status(club.bea, day)

    club.go_to(date(2027, 10, 1))
    assert_undoable(club.app, lambda: club.change_bea(stop=club.jazz, year=2027, is_choice_only=True))
    give_discount(club.app, club.bea, None)
    club.app.members.bulk_change(BulkChange(party_ids=(club.bea,), category_id=club.rates["Soutien"]))
    club.app.members.archive_members([club.bea])

    assert before.renewal == 360
    assert club.app.dues.dues_status(club.bea, day) == before
