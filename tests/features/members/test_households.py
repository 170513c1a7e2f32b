"""Test households and legal guardians."""

from datetime import date

import pytest

from secretariat.application import Application
from secretariat.core.errors import NotFoundError, UserError
from tests.helpers.club import create_club
from tests.helpers.families import Families, add_families, add_person


@pytest.fixture
def families(app: Application) -> Families:
    create_club(app)
    return add_families(app)


@pytest.mark.both_databases
def test_record_lists_household_guardian_and_wards(app: Application, families: Families) -> None:
    assert [row.name for row in app.members.member(families.monique).household] == ["Jean-Pierre Barbier"]
    guardian = app.members.member(families.lea).guardian
    assert guardian is not None
    assert guardian.party_id == families.mother
    assert not guardian.is_member
    assert not guardian.is_minor
    assert [row.party_id for row in app.members.member(families.mother).wards] == [families.hugo, families.lea]


def test_guardianship_ends_on_the_eighteenth_birthday(app: Application, families: Families) -> None:
    birthday = date(2027, 7, 1)
    assert app.members.member(families.lea, birthday).guardian is None
    assert [row.party_id for row in app.members.member(families.mother, birthday).wards] == [families.hugo]


def test_household_of_two_is_dissolved_when_one_leaves(app: Application, families: Families) -> None:
    app.members.remove_from_household(families.monique)
    assert app.members.member(families.jean_pierre).household == ()


def test_minor_is_refused_as_guardian(app: Application, families: Families) -> None:
    with pytest.raises(UserError, match="Léa Chevalier"):
        app.members.set_guardian(add_person(app, "Tom Petit"), families.lea)


def test_guardian_who_is_no_member_is_deleted_with_the_last_link(app: Application, families: Families) -> None:
    app.members.set_guardian(families.hugo, families.monique)
    assert app.members.member(families.mother).name == "Sophie Martin"
    app.members.set_guardian(families.lea, None)
    with pytest.raises(NotFoundError):
        app.members.member(families.mother)
