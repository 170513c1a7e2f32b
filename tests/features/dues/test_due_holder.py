"""Test who holds a household's due: the first enrolled, then the eldest."""

from datetime import date

import pytest

from secretariat.application import Application
from secretariat.features.ledger.rules.kinds import PaymentMethod
from tests.helpers.dance_club import DanceClub
from tests.helpers.families import add_person

OCTOBER = date(2026, 10, 5)
NOVEMBER = date(2026, 11, 5)
JUNE = date(2027, 6, 20)


@pytest.fixture
def club(app: Application) -> DanceClub:
    return DanceClub(app)


def find_holder(club: DanceClub, party_id: int, year: int = 2026) -> int:
    (due,) = (due for due in club.app.dues.member_dues(party_id) if due.year == year)
    return due.party_id


def test_a_child_who_enrolled_first_keeps_the_due_when_her_mother_joins(club: DanceClub) -> None:
    lou = add_person(club.app, "Lou Marin", joined_on=OCTOBER, born_on=date(2015, 1, 1))
    add_person(club.app, "Mia Marin", joined_on=NOVEMBER, born_on=date(1985, 1, 1), housemate_id=lou)

    assert find_holder(club, lou) == lou


def test_the_first_enrolled_holds_the_due_even_if_she_is_entered_last(club: DanceClub) -> None:
    lou = add_person(club.app, "Lou Marin", joined_on=NOVEMBER)
    mia = add_person(club.app, "Mia Marin", joined_on=OCTOBER, housemate_id=lou)

    assert find_holder(club, lou) == mia


@pytest.mark.parametrize("typed_on", [JUNE, date(2028, 1, 5)], ids=["on time", "late"])
def test_the_eldest_of_those_enrolled_on_one_day_holds_the_due(club: DanceClub, typed_on: date) -> None:
    club.open_next_season()
    club.go_to(typed_on)
    lou = add_person(club.app, "Lou Marin", joined_on=JUNE, season_year=2027, born_on=date(2015, 1, 1))
    mia = add_person(
        club.app, "Mia Marin", joined_on=JUNE, season_year=2027, born_on=date(2012, 1, 1), housemate_id=lou
    )

    assert find_holder(club, lou, 2027) == mia


def test_a_paid_due_keeps_its_holder(club: DanceClub) -> None:
    lou = add_person(club.app, "Lou Marin", joined_on=NOVEMBER)
    club.app.dues.mark_paid([lou], PaymentMethod.CASH, NOVEMBER)
    add_person(club.app, "Mia Marin", joined_on=OCTOBER, housemate_id=lou)

    assert find_holder(club, lou) == lou
