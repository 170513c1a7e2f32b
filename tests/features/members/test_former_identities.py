"""Test the names, e-mail addresses and member numbers that a member had before an edit or a merge."""

from __future__ import annotations

import pytest

from secretariat.application import Application
from secretariat.features.bank.queries.matching_context import load_matching_context
from secretariat.features.evoting.rules.voter_lookup import VoterLookup
from secretariat.features.members.commands import AddMember, EditMember
from secretariat.features.members.queries.former_identities import load_former_identities
from secretariat.features.members.queries.membership_cards import load_card_holders
from secretariat.features.members.rows import FormerIdentities
from secretariat.features.members.rules.members import PartyKind
from tests.helpers.club import create_club
from tests.helpers.departures import record_departure
from tests.helpers.services.duplicates_sample import merge

pytestmark = pytest.mark.both_databases

NO_IDENTITIES = FormerIdentities(names={}, emails={}, numbers={})


@pytest.fixture(autouse=True)
def _club(app: Application) -> None:
    create_club(app)


def add_person(app: Application, last_name: str, email: str, number: str) -> int:
    category_id = app.members.categories()[0].id
    person = {"first_name": "Anne", "last_name": last_name, "email": email, "number": number}
    return app.members.add_member(AddMember(kind=PartyKind.PERSON, category_id=category_id, **person))


def edit(app: Application, party_id: int, **changes: str) -> None:
    app.members.edit_member(EditMember(party_id=party_id, version=app.members.member(party_id).version, **changes))


def load_identities(app: Application) -> FormerIdentities:
    with app.store.read() as unit:
        return load_former_identities(unit.session)


def test_edits_leave_former_identities_until_they_are_undone(app: Application) -> None:
    anne = add_person(app, "Quillon", "anne@a.example", "7")
    edit(app, anne, last_name="Bertin", email="anne@b.example", number="8")
    assert load_identities(app) == FormerIdentities(
        names={anne: ("Anne Quillon",)}, emails={anne: ("anne@a.example",)}, numbers={anne: ("7",)}
    )

    app.undo()
    assert load_identities(app) == NO_IDENTITIES


def test_an_address_that_another_member_now_has_is_not_a_former_one(app: Application) -> None:
    edit(app, add_person(app, "Quillon", "famille@a.example", "7"), email="anne@b.example")
    add_person(app, "Bertin", "famille@a.example", "8")
    assert load_identities(app) == NO_IDENTITIES


def test_a_merged_record_gives_its_identities_until_it_is_separated(app: Application) -> None:
    kept = add_person(app, "Quillon", "anne@a.example", "7")
    absorbed = add_person(app, "Bertin", "b@b.example", "8")
    merge_id = merge(app, kept, absorbed)

    former = load_identities(app)
    assert former.numbers == {kept: ("8",)}
    assert {*former.names[kept], app.members.member(kept).name} == {"Anne Quillon", "Anne Bertin"}
    assert {*former.emails[kept], app.members.member(kept).email} == {"anne@a.example", "b@b.example"}

    app.merge.unmerge(merge_id)
    assert load_identities(app) == NO_IDENTITIES


def test_anonymising_erases_former_names_and_addresses(app: Application) -> None:
    kept = add_person(app, "Quillon", "anne@a.example", "7")
    absorbed = add_person(app, "Bertin", "b@b.example", "8")
    edit(app, absorbed, last_name="Morel", email="anne@c.example")
    merge(app, kept, absorbed)

    record_departure(app, kept, writes_off=True)
    app.anonymise([kept])
    assert load_identities(app).names == {}
    assert load_identities(app).emails == {}


@pytest.fixture
def anne(app: Application) -> int:
    """Add a member, then change her name, e-mail address and number."""
    party_id = add_person(app, "Quillon", "anne@a.example", "7")
    edit(app, party_id, last_name="Bertin", email="anne@b.example", number="8")
    return party_id


def test_a_card_with_a_former_number_belongs_to_its_member(app: Application, anne: int) -> None:
    with app.store.read() as unit:
        assert load_card_holders(unit.session) == {"7": anne, "8": anne}


@pytest.mark.usefixtures("anne")
def test_a_payer_is_known_by_a_former_name_and_address(app: Application) -> None:
    with app.store.read() as unit:
        (payer,) = load_matching_context(unit.session, app.today).members
    assert payer.former_names == ("Anne Quillon",)
    assert "anne@a.example" in payer.identifiers


def test_a_voter_is_found_by_a_former_name_unless_another_voter_has_it() -> None:
    voters = VoterLookup([(1, "Anne Bertin"), (2, "Anne Morel")], fallback=[(1, "Anne Quillon"), (1, "Anne Morel")])
    assert (voters.find("Anne Quillon"), voters.find("Anne Morel")) == (1, 2)
