"""Test households and legal guardians."""

from dataclasses import replace
from datetime import date, timedelta
from typing import Any

import pytest

from secretariat.application import Application
from secretariat.core.clock import FixedClock
from secretariat.core.errors import NotFoundError, UserError
from secretariat.core.questions import answering
from secretariat.features.members.commands import (
    ChangeState,
    CorrectDeparture,
    EditMember,
    GuardianDetails,
    NewGuardian,
)
from secretariat.features.members.rules.members import State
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


def list_family(app: Application, party_id: int, on: date | None = None) -> set[str]:
    return {row.first_name for row in app.members.member(party_id, on).household}


def edit(app: Application, party_id: int, **values: Any) -> None:
    app.members.edit_member(EditMember(party_id=party_id, version=None, **values))


def find_email(app: Application, party_id: int) -> str:
    return app.members.addressees([party_id])[party_id].email


PAUL = NewGuardian(first_name="Paul", last_name="Chevalier", email="paul@example.org")


def test_guardian_makes_a_family_that_outlasts_the_eighteenth_birthday(app: Application, families: Families) -> None:
    assert list_family(app, families.lea, date(2030, 1, 1)) == {"Sophie", "Hugo"}


def test_child_stays_out_of_the_family_on_request_and_her_mail_goes_to_the_guardian(
    app: Application, families: Families
) -> None:
    tom = add_person(app, "Tom Petit", guardian=families.mother, joins_guardian_family=False)

    assert list_family(app, tom) == set()
    assert find_email(app, tom) == "sophie@example.org"


def test_guardian_without_a_family_joins_that_of_the_children(app: Application, families: Families) -> None:
    tom = add_person(app, "Tom Petit")
    add_person(app, "Zoé Petit", housemate_id=tom)

    app.members.set_guardian(tom, PAUL)

    assert list_family(app, tom) == {"Paul", "Zoé"}


def test_child_who_goes_to_the_other_parent_moves_alone(app: Application, families: Families) -> None:
    app.members.set_guardian(families.hugo, PAUL)

    assert list_family(app, families.hugo) == {"Paul"}
    assert list_family(app, families.lea) == {"Sophie"}
    assert [find_email(app, families.hugo), find_email(app, families.lea)] == ["paul@example.org", "sophie@example.org"]


def test_half_brother_stays_with_his_sister_and_is_written_to_at_his_fathers(
    app: Application, families: Families
) -> None:
    tom = add_person(app, "Tom Petit", housemate_id=families.lea, guardian=PAUL, joins_guardian_family=False)

    assert list_family(app, tom) == {"Sophie", "Hugo", "Léa"}
    assert [find_email(app, tom), find_email(app, families.hugo)] == ["paul@example.org", "sophie@example.org"]


def test_child_cannot_be_put_in_two_families(app: Application, families: Families) -> None:
    with pytest.raises(UserError, match="autre famille"):
        add_person(app, "Tom Petit", housemate_id=families.monique, guardian=families.mother)


def test_replaced_guardian_of_an_only_child_leaves_no_record(app: Application, families: Families) -> None:
    tom = add_person(app, "Tom Petit")
    paul = app.members.set_guardian(tom, PAUL)

    app.members.set_guardian(tom, NewGuardian(first_name="Anne", last_name="Petit"))

    assert list_family(app, tom) == {"Anne"}
    with pytest.raises(NotFoundError):
        app.members.member(paul)


def test_naming_a_guardian_leaves_no_copy_of_her_details_on_the_child(app: Application, families: Families) -> None:
    guardian = replace(PAUL, phone="0639981000")
    tom = add_person(app, "Tom Petit", email="Paul@example.org", phone="0639981000", guardian=guardian)

    child = app.members.member(tom)
    assert (child.email, child.phone) == ("", "")


@pytest.mark.parametrize("is_from_a_child", [True, False])
def test_guardians_new_email_leaves_no_child_on_the_old_one(
    app: Application, families: Families, is_from_a_child: bool
) -> None:
    edit(app, families.lea, email="sophie@example.org")

    if is_from_a_child:
        edit(app, families.hugo, guardian_details=GuardianDetails(party_id=families.mother, email="new@example.org"))
    else:
        edit(app, families.mother, email="new@example.org")

    assert [find_email(app, families.hugo), find_email(app, families.lea)] == ["new@example.org"] * 2
    assert app.members.member(families.lea).email == ""


def test_only_child_moves_with_a_parent_who_has_no_address(app: Application, families: Families) -> None:
    tom = add_person(app, "Tom Petit", guardian=PAUL)

    with answering(lambda question: pytest.fail(question.title)):
        edit(app, tom, street="9 quai Neuf")

    assert "9 QUAI NEUF" in app.members.addressees([tom])[tom].address_lines


def test_a_guardian_recorded_as_dead_by_mistake_gets_her_children_back(app: Application, families: Families) -> None:
    for child_id in (families.hugo, families.lea):
        app.members.set_guardian(child_id, families.monique)
    app.members.change_state(ChangeState(party_id=families.monique, state=State.DECEASED, since=app.today))
    app.members.set_guardian(families.lea, families.jean_pierre)
    app.store.clock = FixedClock(app.store.clock.now() + timedelta(days=1))
    app.members.correct_departure(CorrectDeparture(party_id=families.monique, left_on=app.today))

    app.members.correct_departure(CorrectDeparture(party_id=families.monique, left_on=None))

    guardians = [app.members.member(child_id).guardian for child_id in (families.hugo, families.lea)]
    assert [guardian and guardian.party_id for guardian in guardians] == [families.monique, families.jean_pierre]
