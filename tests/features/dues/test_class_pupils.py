"""Test who the pupils of a class are on a day and in a season."""

from datetime import date

import pytest

from secretariat.application import Application
from secretariat.features.dues.queries.class_pupils import load_pupils_on, load_season_pupils
from secretariat.features.dues.rules.classes import NO_PUPILS, Pupils
from secretariat.features.members.commands import ChangeState
from secretariat.features.members.rules.members import State
from tests.helpers.dance_club import DanceClub
from tests.helpers.families import add_person

pytestmark = pytest.mark.quick


@pytest.fixture
def club(app: Application) -> DanceClub:
    return DanceClub(app)


def jazz_on(club: DanceClub, day: date) -> Pupils:
    with club.app.store.read() as unit:
        return load_pupils_on(unit.session, day).get(club.jazz, NO_PUPILS)


def jazz_in(club: DanceClub, year: int) -> Pupils:
    with club.app.store.read() as unit:
        return load_season_pupils(unit.session, club.app.today, year).get(club.jazz, NO_PUPILS)


def test_a_pupil_who_stops_frees_her_place_and_stays_a_pupil_of_earlier_days(club: DanceClub) -> None:
    club.change_bea(stop=club.jazz, changed_on=date(2027, 1, 10))

    assert jazz_on(club, date(2027, 1, 9)).enrolled_ids == {club.bea}
    assert jazz_in(club, 2026) == NO_PUPILS


def test_a_member_who_left_is_no_pupil(club: DanceClub) -> None:
    club.app.members.change_state(ChangeState(party_id=club.bea, state=State.RESIGNED, since=date(2027, 1, 10)))

    assert jazz_on(club, date(2027, 1, 9)).enrolled_ids == {club.bea}
    assert jazz_in(club, 2026) == NO_PUPILS


def test_those_yet_to_renew_are_counted_apart_until_they_do(club: DanceClub) -> None:
    club.open_next_season()
    assert jazz_in(club, 2027) == Pupils(to_renew_ids=frozenset({club.bea}))

    club.app.dues.enrol([club.bea], 2027)
    assert jazz_in(club, 2027) == jazz_in(club, 2026) == Pupils(enrolled_ids=frozenset({club.bea}))


def test_somebody_who_joins_later_in_the_season_holds_a_place_already(club: DanceClub) -> None:
    jade = add_person(club.app, "Jade Abel", joined_on=date(2027, 2, 1), activity_ids=(club.jazz,))

    assert jazz_on(club, club.app.today).enrolled_ids == {club.bea}
    assert jazz_in(club, 2026).enrolled_ids == {club.bea, jade}
