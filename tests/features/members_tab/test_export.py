"""Test that exports of members show what the screen shows, and are imported again without loss."""

from __future__ import annotations

from collections.abc import Iterator
from dataclasses import replace
from datetime import date
from pathlib import Path

import pytest

from secretariat.application import Application
from secretariat.core.clock import FixedClock
from secretariat.core.errors import UserError
from secretariat.db.store import Store
from secretariat.features.association.commands import CreateAssociation
from secretariat.features.members.commands import (
    AddMember,
    EditMember,
    NewAddress,
    NewContact,
    SaveCategory,
    SaveCollege,
)
from secretariat.features.members.models import Consent
from secretariat.features.members.rules.members import AddressKind, Channel, ContactRoleKind, PartyKind, State
from secretariat.formats.table_reader import read_table
from secretariat.formats.vcards import read_vcards
from tests.helpers import member_imports
from tests.helpers.services.import_files import counts, create_association, csv_file
from tests.helpers.tables import dump_tables

pytestmark = pytest.mark.gate


@pytest.fixture
def other(tmp_path: Path, clock: FixedClock) -> Iterator[Application]:
    """Create a second, empty association."""
    application = Application(Store.create(tmp_path / "other.secretariat", clock=clock, actor="A", workstation="s"))
    application.association.create_association(CreateAssociation(name="L'autre"))
    yield application
    application.close_without_backup()


def add_sample_members(app: Application) -> None:
    category = create_association(app).members.save_category(SaveCategory(name="Entreprises"))
    honorary = app.members.save_category(SaveCategory(name="Honneur", is_honorary=True))
    college = app.members.save_college(SaveCollege(name="Fondateurs"))

    parent = app.members.add_member(
        AddMember(
            name="Tonnelier",
            short_name="TNL",
            legal_form="SAS",
            siret="12345678200010",
            vat_number="FR11123456782",
            ape="6201Z",
            founded_on=date(1998, 4, 2),
            email="contact@tonnelier.fr",
            phone="05 45 00 00 01",
            website="tonnelier.fr",
            building="Bâtiment B",
            street="5 bis, rue de l'Église",
            locality="BP 12",
            postcode="16000",
            city="Angoulême",
            iban="FR7630006000011234567890189",
            headcount=42,
            headcount_on=date(2026, 12, 31),
            number="0012",
            category_id=category,
            college_id=college,
            joined_on=date(2020, 1, 15),
            admitted_by="CA du 12/01/2020",
            admitted_on=date(2020, 1, 12),
            born_on=date(1970, 5, 1),
            nationality="Française",
            channel=Channel.PAPER,
            domains=("Bois", "Conseil, formation"),
            notes="Première ligne\nDeuxième ligne",
            extra={"Taille": "M"},
            contacts=(
                NewContact(
                    civility="Mme",
                    first_name="Claire",
                    last_name="Aubert",
                    function="Gérante",
                    email="claire@tonnelier.fr",
                    phone="05 45 00 00 02",
                    mobile="06 12 34 56 78",
                    roles=(ContactRoleKind.REPRESENTATIVE, ContactRoleKind.CONVOCATIONS),
                    since=date(2021, 3, 1),
                    born_on=date(1970, 5, 1),
                    profession="Tonnelière",
                    nationality="Française",
                ),
                NewContact(first_name="Max", last_name="Roux"),
            ),
            addresses=(
                NewAddress(
                    kind=AddressKind.BILLING,
                    name="Comptabilité",
                    street="1 quai Nord",
                    postcode="17000",
                    city="La Rochelle",
                ),
            ),
        )
    )

    app.members.add_member(AddMember(name="Filiale", category_id=category, parent_id=parent, departement="79"))
    app.members.add_member(
        AddMember(
            kind=PartyKind.PERSON,
            first_name="Jean",
            last_name="Le Goff",
            category_id=honorary,
            joined_on=date(2010, 1, 1),
            left_on=date(2024, 6, 30),
            state=State.RESIGNED,
            phone="+687 26 12 34",
            born_on=date(1951, 8, 30),
            profession="Marin-pêcheur",
            nationality="Française",
        )
    )
    app.members.add_member(AddMember(name="=Formule & Cie", category_id=category, postcode="01000", city="Bourg"))


@pytest.mark.parametrize("suffix", [".csv", ".xlsx", ".ods"])
def test_an_export_imported_elsewhere_exports_the_same(
    app: Application, other: Application, tmp_path: Path, suffix: str
) -> None:
    add_sample_members(app)
    first = tmp_path / f"un{suffix}"
    second = tmp_path / f"deux{suffix}"

    assert app.overview.export_members(first).count == 4
    report = member_imports.import_file(other, first)
    assert counts(report) == {"new": 4}
    assert report.warnings == 0
    assert report.notes == ()

    other.overview.export_members(second)
    first_table = read_table(first)
    second_table = read_table(second)
    assert first_table.headers == second_table.headers
    assert [row.cells for row in first_table.rows] == [row.cells for row in second_table.rows]
    assert counts(member_imports.import_file(app, first)) == {"unchanged": 4}


def test_vcards_import_back_as_whole_records(app: Application, other: Application, tmp_path: Path) -> None:
    add_sample_members(app)
    app.overview.export_members(tmp_path / "un.vcf")
    assert counts(member_imports.import_file(other, tmp_path / "un.vcf")) == {"new": 4}
    for application, name in ((app, "un.csv"), (other, "deux.csv")):
        application.overview.export_members(tmp_path / name)
    assert (tmp_path / "un.csv").read_bytes() == (tmp_path / "deux.csv").read_bytes()


@pytest.mark.parametrize("suffix", [".csv", ".xlsx", ".ods", ".vcf"])
def test_all_the_contacts_of_an_organisation_import_back(
    app: Application, other: Application, tmp_path: Path, suffix: str
) -> None:
    add_sample_members(app)
    people = [
        NewContact(first_name=f"Paul{rank}", last_name=f"Nom{rank}", email=f"p{rank}@exemple.fr") for rank in range(12)
    ]
    category = app.members.categories()[0].id
    app.members.add_member(AddMember(name="Équipe nombreuse", category_id=category, contacts=tuple(people)))

    target = tmp_path / f"un{suffix}"
    app.overview.export_members(target, search="equipe nombreuse")
    member_imports.import_file(other, target)
    (row,) = other.overview.rows()
    assert {contact.email for contact in other.members.member(row.id).contacts} == {contact.email for contact in people}


def test_an_excel_export_warns_of_a_text_too_long_for_a_cell(app: Application, tmp_path: Path) -> None:
    add_sample_members(app)
    category = app.members.categories()[0].id
    app.members.add_member(AddMember(name="Roman", category_id=category, notes="x" * 40_000))
    (note,) = app.overview.export_members(tmp_path / "un.xlsx").notes
    assert note.startswith("Le champ «\u00a0Notes\u00a0» de Roman est trop long")
    assert app.overview.export_members(tmp_path / "un.csv").notes == ()


def test_birth_date_profession_and_nationality_import_back_and_can_be_updated(
    app: Application, other: Application, tmp_path: Path
) -> None:
    add_sample_members(app)
    app.overview.export_members(tmp_path / "un.csv")
    member_imports.import_file(other, tmp_path / "un.csv")
    rows = {row.name: row.id for row in other.overview.rows()}
    sailor = other.members.member(rows["Jean Le Goff"])
    assert (sailor.born_on, sailor.profession, sailor.nationality) == (date(1951, 8, 30), "Marin-pêcheur", "Française")
    claire = next(
        contact for contact in other.members.member(rows["Tonnelier"]).contacts if contact.first_name == "Claire"
    )
    assert (claire.born_on, claire.profession, claire.function) == (date(1970, 5, 1), "Tonnelière", "Gérante")
    header = (tmp_path / "un.csv").read_text("utf-8-sig").splitlines()[0]
    assert "Contact 1 – profession" in header

    (tmp_path / "maj.csv").write_text(
        "Nom de l'organisation;Contact 1 – prénom;Contact 1 – nom;Contact 1 – profession\n"
        "Tonnelier;Claire;Aubert;Luthière\n",
        "utf-8",
    )
    member_imports.import_file(other, tmp_path / "maj.csv")
    claire = next(
        contact for contact in other.members.member(rows["Tonnelier"]).contacts if contact.first_name == "Claire"
    )
    assert claire.profession == "Luthière"


def test_a_csv_export_has_a_bom_semicolons_and_escaped_formulas(app: Application, tmp_path: Path) -> None:
    add_sample_members(app)
    app.overview.export_members(tmp_path / "export.csv")
    data = (tmp_path / "export.csv").read_bytes()
    assert data.startswith(b"\xef\xbb\xbf")
    first, *_lines = data.decode("utf-8-sig").split("\r\n")
    assert first.startswith("Numéro d’adhérent;Organisme ou personne;Nom de l’organisme;")
    assert "'=Formule & Cie" in data.decode("utf-8-sig")


def test_an_export_is_ready_for_a_mail_merge_of_firms_and_people_alike(app: Application, tmp_path: Path) -> None:
    rows = [
        ("Société", "Civilité", "Prénom", "Nom", "Adresse", "CP", "Ville"),
        ("Alpha", "Mme", "Claire", "Aubert", "1 rue Haute", "79000", "Niort"),
        ("", "M.", "Luc", "Roux", "2 rue Basse", "64000", "Pau"),
    ]
    member_imports.import_file(create_association(app), csv_file(tmp_path / "a.csv", rows))
    app.overview.export_members(tmp_path / "un.xlsx")
    table = read_table(tmp_path / "un.xlsx")
    assert table.headers[-2:] == ("Publipostage appel", "Publipostage adresse")
    assert [(row.cells[-2], row.cells[-1].splitlines()) for row in table.rows] == [
        ("Madame", ["Alpha", "Mme Claire AUBERT", "1 RUE HAUTE", "79000 NIORT"]),
        ("Monsieur", ["M. Luc ROUX", "2 RUE BASSE", "64000 PAU"]),
    ]


def test_an_export_is_limited_to_the_search_results(app: Application, tmp_path: Path) -> None:
    add_sample_members(app)
    assert app.overview.export_members(tmp_path / "export.csv", search="angouleme tonn").count == 1


def test_archived_members_are_exported_when_selected(app: Application, tmp_path: Path) -> None:
    add_sample_members(app)
    row = app.overview.rows()[0]
    app.members.archive_members([row.id])
    assert app.overview.export_members(tmp_path / "export.csv", only={row.id}).count == 1


def test_vcards_are_written_for_persons_and_for_the_contacts_of_organisations(app: Application, tmp_path: Path) -> None:
    add_sample_members(app)
    app.overview.export_members(tmp_path / "contacts.vcf")
    cards = read_vcards((tmp_path / "contacts.vcf").read_bytes())
    assert {(card.full_name, card.organization) for card in cards} == {
        ("Claire Aubert", "Tonnelier"),
        ("Max Roux", "Tonnelier"),
        ("Jean Le Goff", ""),
        ("Filiale", "Filiale"),
        ("=Formule & Cie", "=Formule & Cie"),
    }
    # The organisation's own e-mail and phone would come back as this contact's.
    without_details = next(card for card in cards if card.full_name == "Max Roux")
    assert without_details.emails == ()
    assert without_details.telephones == ()

    # Importing the cards back changes nothing.
    report = member_imports.import_file(app, tmp_path / "contacts.vcf")
    assert (report.new, report.changed, report.refused) == (0, 0, 0)


def test_an_unknown_file_extension_is_refused_and_nothing_changes(app: Application, tmp_path: Path) -> None:
    add_sample_members(app)
    before = dump_tables(app.store)
    with pytest.raises(UserError, match=r"export\.doc.*\.vcf"):
        app.overview.export_members(tmp_path / "export.doc")
    assert dump_tables(app.store) == before
    assert not (tmp_path / "export.doc").exists()


@pytest.mark.parametrize("suffix", [".csv", ".xlsx", ".vcf"])
def test_given_and_withdrawn_consents_import_back(
    app: Application, other: Application, tmp_path: Path, suffix: str
) -> None:
    add_sample_members(app)
    row = app.overview.rows()[0]
    with app.store.write("Consents") as unit:
        unit.add(
            Consent(
                party_id=row.id,
                purpose="newsletter",
                wording="Par téléphone : à 9 h",
                given_on=date(2026, 1, 12),
                withdrawn_on=date(2026, 4, 3),
            )
        )
        unit.add(Consent(party_id=row.id, purpose="publication", given_on=date(2026, 1, 12)))
        day = date(2026, 1, 5)
        unit.add(Consent(party_id=row.id, purpose="tenders", given_on=day, withdrawn_on=day, is_undated=True))

    app.overview.export_members(tmp_path / f"un{suffix}")
    member_imports.import_file(other, tmp_path / f"un{suffix}")

    original, reimported = (
        application.members.member(application.overview.rows()[0].id).consents for application in (app, other)
    )
    assert [replace(consent, id=0) for consent in reimported] == [replace(consent, id=0) for consent in original]


@pytest.mark.parametrize("suffix", [".csv", ".xlsx", ".vcf"])
def test_former_names_import_back(app: Application, other: Application, tmp_path: Path, suffix: str) -> None:
    add_sample_members(app)
    record = app.members.member(app.overview.rows()[0].id)
    names = ("Roy, Petit & Fils", "Atelier ; Cie")
    app.members.edit_member(EditMember(party_id=record.id, version=record.version, former_names=names))

    app.overview.export_members(tmp_path / f"un{suffix}")
    # A second import must not add the names again.
    for _attempt in range(2):
        member_imports.import_file(other, tmp_path / f"un{suffix}")
    assert other.members.member(other.overview.rows()[0].id).former_names == names
