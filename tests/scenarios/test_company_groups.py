"""Test that a group of companies needs no membership, and that every feature sees the same group."""

from datetime import date
from pathlib import Path

import pytest

from secretariat.application import Application
from secretariat.core.clock import FixedClock
from secretariat.core.errors import UserError
from secretariat.features.association.rules import MeetingKind
from secretariat.features.bank.queries.matching_context import load_matching_context
from secretariat.features.committees.commands import SaveCommittee, SaveMandate
from secretariat.features.committees.rules import CommitteeKind
from secretariat.features.members.commands import AddMember, EditMember
from secretariat.features.members.queries.company_groups import load_company_groups
from secretariat.features.merge.commands import MergeRecords
from secretariat.features.takeover_guard.service import RelatedMembersService
from tests.helpers import member_imports
from tests.helpers.services.committee_sample import CommitteeSample
from tests.helpers.services.import_files import counts, create_association, csv_file
from tests.helpers.services.meetings_sample import build_assembly
from tests.helpers.services.voting_sample import set_rule
from tests.helpers.tables import assert_undoable

pytestmark = [pytest.mark.gate, pytest.mark.both_databases]

HEADERS = ("Raison sociale", "Groupe")
COMPANIES = (
    HEADERS,
    ("Cagou", "Groupe Niaouli"),
    ("Kaori", "GROUPE NIAOULI SAS"),
    ("Lagon", "Niaouli"),
    ("Sagaie", "Cagou"),
    ("Troca", "Aucun"),
    ("Bénitier", "Aucun"),
)
GROUPS = {"Cagou": "Groupe Niaouli", "Kaori": "Groupe Niaouli", "Lagon": "Groupe Niaouli", "Sagaie": "Cagou"}


@pytest.fixture
def member_ids(app: Application, tmp_path: Path) -> dict[str, int]:
    member_imports.import_file(create_association(app), csv_file(tmp_path / "liste.csv", COMPANIES))
    return read_member_ids(app)


@pytest.fixture
def committee(app: Application, clock: FixedClock) -> CommitteeSample:
    return CommitteeSample.create(app, clock)


def read_member_ids(app: Application) -> dict[str, int]:
    return {row.name: row.id for row in app.overview.rows()}


def read_groups(app: Application) -> dict[str, str]:
    members = map(app.members.member, read_member_ids(app).values())
    return {member.name: member.parent for member in members if member.parent}


def edit_member(app: Application, party_id: int, **values: object) -> None:
    app.members.edit_member(EditMember(party_id=party_id, version=app.members.member(party_id).version, **values))


def set_parents(committee: CommitteeSample, **parents: str) -> None:
    for name, parent in parents.items():
        edit_member(committee.app, committee.firms[name], parent_id=committee.firms[parent])


def test_imported_group_counts_among_related_members_but_is_not_convened(
    app: Application, member_ids: dict[str, int]
) -> None:
    meeting_id = app.meetings.save_meeting(build_assembly())

    (alert,) = app.service(RelatedMembersService).alerts(meeting_id, None)
    letters = app.meetings.convocation_letters(meeting_id, with_candidates=False)

    assert read_groups(app) == GROUPS
    assert "détient 4 voix sur 6" in alert
    assert {row.name for row in letters.addressees} == set(member_ids) == {name for name, _group in COMPANIES[1:]}


def test_an_import_announces_its_new_groups_and_can_be_undone(app: Application, tmp_path: Path) -> None:
    create_association(app)
    file = csv_file(tmp_path / "liste.csv", COMPANIES)
    notes: list[str] = []

    assert_undoable(app, lambda: notes.extend(member_imports.import_file(app, file).notes))

    assert sum("Groupe Niaouli" in note for note in notes) == 1


def test_reimporting_the_list_or_its_export_changes_no_group(
    app: Application, member_ids: dict[str, int], tmp_path: Path
) -> None:
    app.overview.export_members(tmp_path / "export.csv")

    for name in ("liste.csv", "export.csv"):
        assert counts(member_imports.import_file(app, tmp_path / name)) == {"unchanged": 6}
    assert read_groups(app) == GROUPS


def test_group_corrected_by_hand_survives_a_reimport_of_the_old_list(
    app: Application, member_ids: dict[str, int], tmp_path: Path
) -> None:
    edit_member(app, member_ids["Kaori"], parent_name="Bureau Veritas")

    member_imports.import_file(app, csv_file(tmp_path / "encore.csv", COMPANIES[:-1]))

    assert read_groups(app) == GROUPS | {"Kaori": "Bureau Veritas"}


@pytest.mark.release
def test_an_imported_holding_heads_its_subsidiaries(
    app: Application, member_ids: dict[str, int], tmp_path: Path
) -> None:
    file = csv_file(tmp_path / "suite.csv", (HEADERS, ("Notou", "Niaouli"), ("Groupe Niaouli SA", "Groupe Niaouli")))

    assert_undoable(app, lambda: member_imports.import_file(app, file))

    member_ids = read_member_ids(app)
    assert {app.members.member(member_ids[name]).parent_id for name in ("Notou", "Kaori")} == {
        member_ids["Groupe Niaouli SA"]
    }
    assert "Groupe Niaouli SA" not in read_groups(app)
    assert counts(member_imports.import_file(app, file)) == {"unchanged": 2}


def test_a_group_is_unchanged_after_its_holding_is_added_then_deleted(
    app: Application, member_ids: dict[str, int]
) -> None:
    holding_id = app.members.add_member(AddMember(name="Groupe Niaouli", category_id=app.members.categories()[0].id))
    assert app.members.member(member_ids["Kaori"]).parent_id == holding_id

    assert_undoable(app, lambda: app.members.delete_members([holding_id]))

    assert read_member_ids(app) == member_ids
    assert read_groups(app) == GROUPS


@pytest.mark.parametrize(("kept", "absorbed"), [("Sagaie", "Cagou"), ("Cagou", "Sagaie"), ("Troca", "Kaori")])
def test_a_merged_record_stays_in_the_group(
    app: Application, member_ids: dict[str, int], kept: str, absorbed: str
) -> None:
    app.merge.merge(MergeRecords(kept_id=member_ids[kept], absorbed_id=member_ids[absorbed]))

    assert read_groups(app)[kept] == "Groupe Niaouli"


def test_bank_matching_knows_the_holding_and_all_its_subsidiaries(app: Application, member_ids: dict[str, int]) -> None:
    with app.store.read() as unit:
        payers = {payer.name: payer for payer in load_matching_context(unit.session, app.today).members}

    holding = payers.pop("Groupe Niaouli")
    assert not holding.is_member
    assert {name for name, payer in payers.items() if payer.group_id == holding.id} == set(GROUPS)


def test_companies_that_own_each_other_form_one_group(app: Application, committee: CommitteeSample) -> None:
    set_parents(committee, Joran="Duna", Duna="Joran", Eurus="Duna")

    with app.store.read() as unit:
        groups = load_company_groups(unit.session)

    assert len(groups) == 3
    assert len(set(groups.values())) == 1


def test_the_seat_limit_of_a_group_follows_the_whole_chain(app: Application, committee: CommitteeSample) -> None:
    set_parents(committee, Joran="Duna", Duna="Eurus")
    set_rule(app, "seats_per_group", 1, MeetingKind.BOARD)
    board_id = app.committees.save_committee(SaveCommittee(name="Conseil", kind=CommitteeKind.BOARD))
    first, second = (
        SaveMandate(
            committee_id=board_id,
            person_id=committee.people[name],
            organisation_id=committee.firms[name],
            starts_on=date(2027, 1, 1),
        )
        for name in ("Joran", "Eurus")
    )
    app.committees.save_mandate(first)

    with pytest.raises(UserError, match="Eurus"):
        app.committees.save_mandate(second)


def test_representatives_with_one_name_are_no_link(app: Application, tmp_path: Path) -> None:
    rows = (
        ("Raison sociale", "Prénom contact", "Nom contact", "E-mail"),
        ("Cagou", "Bruno", "Belin", "bruno.belin@cagou.example"),
        ("Troca", "Bruno", "Belin", "bb@troca.example"),
    )
    member_imports.import_file(create_association(app), csv_file(tmp_path / "liste.csv", rows))

    alerts = app.service(RelatedMembersService).alerts(app.meetings.save_meeting(build_assembly()), None)

    assert alerts == []
