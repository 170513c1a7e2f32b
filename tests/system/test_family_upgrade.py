"""Test that the upgrade of a file of 1.2.0 only proposes families."""

from collections.abc import Iterator
from contextlib import closing
from pathlib import Path

import pytest

from secretariat.application import Application
from secretariat.db.store import Store
from secretariat.features.members.commands import NewGuardian
from secretariat.features.members.queries.households import load_guardian_ids, load_household_ids
from tests.helpers.club import create_club
from tests.helpers.families import add_person
from tests.helpers.version_1_2_0 import unpack_file

pytestmark = pytest.mark.upgrade

NO_HOUSEHOLDS = ("DELETE FROM household_member", "DELETE FROM household")


@pytest.fixture
def upgraded(tmp_path: Path) -> Iterator[Application]:
    """Open a club whose relatives only share a guardian or an address."""
    with closing(Application(Store.open(unpack_file("club", tmp_path, *NO_HOUSEHOLDS)))) as app:
        yield app


def test_the_upgrade_makes_no_family_and_children_are_written_to_at_their_guardians(upgraded: Application) -> None:
    with upgraded.store.read() as unit:
        assert load_household_ids(unit.session) == {}
        guardian_ids = load_guardian_ids(unit.session)

    proposed = [set(family.party_ids) for family in upgraded.members.proposed_families()]
    readers = upgraded.members.addressees(list(guardian_ids))
    assert guardian_ids
    for child_id, guardian_id in guardian_ids.items():
        assert [adult.party_id for adult in readers[child_id].family.adults] == [guardian_id]
        assert any({child_id, guardian_id} <= family for family in proposed)


def test_only_accepted_families_are_made_and_the_others_are_not_proposed_again(upgraded: Application) -> None:
    accepted, *refused = upgraded.members.proposed_families()

    upgraded.members.accept_families([accepted.party_ids])

    with upgraded.store.read() as unit:
        assert load_household_ids(unit.session).keys() == set(accepted.party_ids)
    assert refused
    assert upgraded.members.proposed_families() == ()

    upgraded.undo()
    assert upgraded.members.proposed_families() == (accepted, *refused)


def test_the_families_of_separated_parents_are_not_proposed_as_one(upgraded: Application) -> None:
    father = add_person(upgraded, "Paul Roux", street="1 rue Basse")
    add_person(upgraded, "Inès Roux", street="1 rue Basse", housemate_id=father)
    mother = add_person(upgraded, "Anne Weber", street="2 rue Haute")
    child = add_person(
        upgraded, "Tom Roux", street="", housemate_id=mother, guardian=father, joins_guardian_family=False
    )

    assert all(child not in family.party_ids for family in upgraded.members.proposed_families())


def test_a_new_association_proposes_nothing(app: Application) -> None:
    create_club(app)
    add_person(app, "Tom Roux", guardian=NewGuardian(last_name="Roux"), joins_guardian_family=False)

    assert app.members.proposed_families() == ()
