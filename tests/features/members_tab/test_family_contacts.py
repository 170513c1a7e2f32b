"""Test that lists and exports say how a child is reached, and can be imported again."""

from datetime import date
from pathlib import Path

import pytest

from secretariat.application import Application
from secretariat.features.events.commands.events import RegisterParticipant
from secretariat.features.events.ui.participant_lists import build_organiser_list
from secretariat.features.members.commands import EditMember
from secretariat.formats.table_writer import write_table
from tests.helpers import member_imports
from tests.helpers.club import create_club
from tests.helpers.families import Families, add_families, add_person
from tests.helpers.services.events import draft
from tests.helpers.services.import_files import counts


@pytest.fixture
def families(app: Application) -> Families:
    create_club(app)
    families = add_families(app)
    mother = app.members.member(families.mother)
    app.members.edit_member(EditMember(party_id=mother.id, version=mother.version, phone="0639981000"))
    return families


@pytest.mark.both_databases
def test_the_list_shows_the_address_that_mail_uses(app: Application, families: Families) -> None:
    rows = {row.id: row for row in app.overview.rows()}
    readers = app.member_letters.build_letters(list(rows), "letter").addressees
    assert {id_: row.email for id_, row in rows.items()} == {reader.party_id: reader.email for reader in readers}
    assert rows[families.hugo].phone_or_mobile == "+33639981000"


@pytest.mark.parametrize("name", ["list.csv", "list.vcf"])
def test_an_export_holds_the_parents_details_and_changes_nothing_when_imported(
    app: Application, families: Families, tmp_path: Path, name: str
) -> None:
    app.overview.export_members(tmp_path / name)
    text = "".join((tmp_path / name).read_text("utf-8").split())
    assert "sophie@example.org" in text
    assert "639981000" in text

    mother = app.members.member(families.mother)
    app.members.edit_member(EditMember(party_id=mother.id, version=mother.version, email="new@example.org", phone=""))
    assert counts(member_imports.import_file(app, tmp_path / name)) == {"unchanged": 4}


@pytest.mark.usefixtures("families")
def test_importing_the_list_as_shown_gives_nobody_a_relatives_details(app: Application, tmp_path: Path) -> None:
    cells = [[row.last_name, row.first_name, row.phone_or_mobile, row.email] for row in app.overview.rows()]
    write_table(tmp_path / "list.csv", ["Nom", "Prénom", "Téléphone", "E-mail"], cells)
    assert counts(member_imports.import_file(app, tmp_path / "list.csv")) == {"unchanged": 4}


@pytest.mark.parametrize(("email", "is_mother"), [("sophie@example.org", True), ("other@example.org", False)])
def test_a_guardians_name_alone_does_not_make_a_new_member_that_guardian(
    app: Application, families: Families, email: str, is_mother: bool
) -> None:
    assert (add_person(app, "Sophie Martin", email=email) == families.mother) is is_mother


def test_an_added_sibling_has_the_email_and_phone_of_a_brother_without_guardian(
    app: Application, families: Families
) -> None:
    tom = add_person(app, "Tom Petit", born_on=date(2018, 1, 1), email="petit@example.org", phone="0639981002")
    zoe = add_person(app, "Zoé Petit", born_on=date(2020, 1, 1), housemate_id=tom)

    (row,) = (row for row in app.overview.rows() if row.id == zoe)
    assert (row.email, row.phone_or_mobile) == ("petit@example.org", "+33639981002")


def test_an_organisers_list_says_how_a_childs_parent_is_reached(app: Application, families: Families) -> None:
    event_id = app.events.create_event(draft())
    app.events.register(RegisterParticipant(event_id=event_id, person_id=families.hugo))

    table = build_organiser_list(app.events.detail(event_id))
    (row,) = table.rows
    cells = [" ".join(column.text(row).split()) for column in table.columns[1:]]
    assert cells == ["06 39 98 10 00", "sophie@example.org"]
