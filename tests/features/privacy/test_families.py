"""Test merging, deleting, exporting and erasing the members of households, children and guardians."""

from collections import Counter
from collections.abc import Callable
from datetime import timedelta
from typing import NamedTuple

import pytest
from sqlalchemy import func, select

from secretariat.application import Application
from secretariat.core.clock import FixedClock
from secretariat.core.errors import NotFoundError, UserError
from secretariat.features.association.commands import CreateAssociation
from secretariat.features.members.commands import ChangeState, SaveCategory
from secretariat.features.members.models import Household
from secretariat.features.members.queries.households import load_guardian_ids, load_household_ids
from secretariat.features.members.rules.members import State
from secretariat.features.merge.commands import MergeRecords
from tests.helpers.families import Families, add_families, add_person, send_emails, write_to


@pytest.fixture
def families(app: Application) -> Families:
    """Return families in an association that asks for no dues by itself, so that nobody is in debt."""
    app.association.create_association(CreateAssociation(name="Chorale"))
    app.members.save_category(SaveCategory(name="Normal"))
    return add_families(app)


class FamilyLinks(NamedTuple):
    """Hold the household and the guardian of each person who has one, by id."""

    households: dict[int, int]
    guardians: dict[int, int]


def load_links(app: Application) -> FamilyLinks:
    """Return the households and guardians, after checking the file and that no household has one person."""
    with app.store.read() as unit:
        households = load_household_ids(unit.session)
        sizes = Counter(households.values())
        assert unit.session.scalar(select(func.count(Household.id))) == len(sizes)
        assert all(size > 1 for size in sizes.values())
        guardians = load_guardian_ids(unit.session)
    assert app.store.check_integrity() == "ok"
    return FamilyLinks(households, guardians)


def merge(app: Application, kept_id: int, absorbed_id: int) -> int:
    return app.merge.merge(MergeRecords(kept_id=kept_id, absorbed_id=absorbed_id))


def resign(app: Application, party_id: int) -> None:
    app.members.change_state(ChangeState(party_id=party_id, state=State.RESIGNED, since=app.today))


def read_stored_mail(app: Application, party_id: int) -> str:
    return repr([(row, app.outbox.message_content(row.id)) for row in app.outbox.party_messages(party_id)])


@pytest.mark.both_databases
def test_merge_joins_two_households_and_unmerge_restores_them(app: Application, families: Families) -> None:
    twin = add_person(app, "Monique Barbié")
    son = add_person(app, "Paul Barbier")
    app.members.group_into_household([twin, son])
    before = load_links(app)

    merge_id = merge(app, families.monique, twin)
    assert {row.party_id for row in app.members.member(son).household} == {families.jean_pierre, families.monique}
    load_links(app)  # checks the households

    app.merge.unmerge(merge_id)
    assert load_links(app) == before


def test_merge_leaves_no_household_of_one_and_no_own_guardian(app: Application, families: Families) -> None:
    before = load_links(app)
    merge_ids = [merge(app, families.monique, families.jean_pierre), merge(app, families.hugo, families.mother)]
    links = load_links(app)
    assert links.households.keys() == {families.hugo, families.lea}
    assert links.guardians == {families.lea: families.hugo}
    for merge_id in merge_ids:
        app.merge.unmerge(merge_id)
    assert load_links(app) == before


def test_merged_children_have_one_guardian(app: Application, families: Families) -> None:
    merge(app, families.hugo, families.lea)
    assert load_links(app).guardians == {families.hugo: families.mother}


def test_deleting_the_last_child_deletes_the_guardian_and_undo_restores(app: Application, families: Families) -> None:
    app.members.delete_members([families.hugo])
    before = load_links(app)

    app.members.delete_members([families.lea, families.monique])
    assert load_links(app) == FamilyLinks(households={}, guardians={})
    with pytest.raises(NotFoundError):
        app.members.member(families.mother)

    app.undo()
    assert load_links(app) == before


def delete(app: Application, party_id: int) -> None:
    app.members.delete_members([party_id])


def turn_into_organisation(app: Application, party_id: int) -> None:
    app.members.toggle_member_kind(party_id)


def record_death(app: Application, party_id: int) -> None:
    app.members.change_state(ChangeState(party_id=party_id, state=State.DECEASED, since=app.today))


@pytest.mark.parametrize("remove", [delete, turn_into_organisation, record_death])
def test_a_person_who_is_gone_is_no_longer_a_guardian_or_a_housemate(
    app: Application, families: Families, remove: Callable[[Application, int], None]
) -> None:
    app.members.set_guardian(families.hugo, families.monique)

    remove(app, families.monique)

    assert load_links(app).guardians == {families.lea: families.mother}
    assert app.members.member(families.hugo).guardian is None
    assert [row.party_id for row in app.members.member(families.jean_pierre).household] == [families.hugo]


def test_the_email_of_an_archived_spouse_is_not_used(app: Application, families: Families) -> None:
    app.members.archive_members([families.jean_pierre])
    assert app.members.addressees([families.monique])[families.monique].email == ""


def test_export_names_household_and_guardian(app: Application, families: Families) -> None:
    rows = {
        (party_id, section.title): section.rows
        for party_id in (families.monique, families.hugo)
        for section in app.privacy.dossier(party_id).parts
    }
    assert rows[families.monique, "Famille"] == (("Jean-Pierre Barbier",),)
    assert rows[families.hugo, "Responsable légal"] == (("Sophie Martin",),)


@pytest.mark.both_databases
def test_erasing_a_spouse_leaves_no_trace_in_the_mail_of_the_other(app: Application, families: Families) -> None:
    add_person(app, "Jean-Pierre Autre")
    write_to(app, [families.jean_pierre, families.monique])
    send_emails(app)

    resign(app, families.jean_pierre)
    app.privacy.anonymise([families.jean_pierre])
    stored = read_stored_mail(app, families.monique)
    assert "Jean-Pierre" not in stored
    assert "barbier@" not in stored
    assert "Monique Barbier" in stored
    assert families.monique not in load_links(app).households


def test_erasing_a_child_leaves_no_trace_in_the_mail_of_the_sister(app: Application, families: Families) -> None:
    write_to(app, [families.hugo, families.lea])
    send_emails(app)
    resign(app, families.hugo)
    app.privacy.anonymise([families.hugo])
    assert "Hugo" not in read_stored_mail(app, families.lea)
    assert load_links(app).guardians == {families.lea: families.mother}


def test_guardian_is_proposed_for_erasure_after_the_last_child(
    app: Application, families: Families, clock: FixedClock
) -> None:
    write_to(app, [families.hugo])
    send_emails(app)

    # A guardian is kept, and cannot be erased, while her child is a member.
    clock.instant += timedelta(days=800)
    assert app.privacy.expired_people() == ()
    with pytest.raises(UserError, match="Hugo Chevalier"):
        app.privacy.anonymise([families.mother])

    resign(app, families.hugo)
    resign(app, families.lea)
    clock.instant += timedelta(days=370)
    assert [person.id for person in app.privacy.expired_people()] == [families.mother]

    app.privacy.anonymise([families.mother])
    assert "sophie" not in read_stored_mail(app, families.hugo).lower()
    assert load_links(app).guardians == {}
