"""Test understanding headers, cells and lines of hand-made lists from their context."""

from __future__ import annotations

from datetime import date
from pathlib import Path

import pytest
import xlsxwriter

from secretariat.application import Application
from secretariat.features.member_import.errors import NotMemberListError
from secretariat.features.member_import.rows import ImportReport
from secretariat.features.members.rows import MemberDetail
from secretariat.features.members.rules.members import PartyKind
from tests.helpers import member_imports
from tests.helpers.services.import_files import Rows, counts, create_association, csv_file, names


def _import_rows(app: Application, folder: Path, *rows: tuple[str, ...]) -> ImportReport:
    return member_imports.import_file(create_association(app), csv_file(folder / "liste.csv", rows))


def _load_member(app: Application, name: str) -> MemberDetail:
    return app.members.member(next(row.id for row in app.overview.rows() if row.name == name))


def test_a_header_in_the_words_of_the_association_is_understood(app: Application, tmp_path: Path) -> None:
    _import_rows(
        app,
        tmp_path,
        ("Nom du garage / Raison sociale", "Adresse (rue et n°)", "Email de contact", "Code postal", "Ville", "Ponts"),
        ("Garage Essai", "1 rue A", "contact@garage.example.org", "59100", "Roubaix", "3"),
    )
    member = _load_member(app, "Garage Essai")
    assert (member.street, member.email, member.extra) == ("1 rue A", "contact@garage.example.org", {"Ponts": "3"})


def test_a_list_of_ticket_buyers_is_refused(app: Application, tmp_path: Path) -> None:
    headers = ("Order #", "First Name", "Last Name", "Email", "Ticket Type", "Attendee Status")
    with pytest.raises(NotMemberListError, match="des billets, pas des adhérents"):
        _import_rows(app, tmp_path, headers, ("1", "Anna", "Berg", "anna@example.org", "VIP", "Not Attending"))
    assert names(app) == []


def test_the_part_of_a_header_after_a_colon_is_recognised(app: Application, tmp_path: Path) -> None:
    _import_rows(
        app,
        tmp_path,
        (
            "Numéro",
            "Formule",
            "Montant adhésion",
            "Statut",
            "Nom",
            "Prénom",
            "Date",
            "Date de naissance",
            "Champ additionnel: Adresse",
            "Champ additionnel: Code Postal",
            "Champ additionnel: Téléphone mobile",
        ),
        (
            "37",
            "Adulte",
            "30,00",
            "Validé",
            "Aubert",
            "Claire",
            "01/10/2026 20:36:00",
            "12/04/1975",
            "12 rue des Tanneurs",
            "16000",
            "0612345678",
        ),
    )

    member = _load_member(app, "Claire Aubert")
    assert (member.street, member.postcode, member.mobile) == ("12 rue des Tanneurs", "16000", "+33612345678")
    assert member.born_on == date(1975, 4, 12)
    assert member.membership is not None
    assert member.membership.category == "Adulte"


def test_with_two_header_rows_the_upper_one_names_the_owner_of_the_columns(app: Application, tmp_path: Path) -> None:
    report = _import_rows(
        app,
        tmp_path,
        ("Société", "", "Adresse", "", "", "Contact", "", "E-mail"),
        ("Nom", "SIRET", "Rue", "Code postal", "Ville", "Nom", "Prénom", ""),
        ("Tannerie du Port", "73282932000074", "12 rue Haute", "16000", "Angoulême", "Aubert", "Claire", "c@a.example"),
        ("Verrerie Noël", "", "3 quai du Port", "16100", "Cognac", "Caron", "Bruno", "b@a.example"),
    )

    assert counts(report) == {"new": 2}
    member = _load_member(app, "Tannerie du Port")
    assert (member.siret, member.city) == ("73282932000074", "Angoulême")
    assert [contact.name for contact in member.contacts] == ["Claire Aubert"]


def test_without_headers_names_towns_and_numbers_are_recognised_from_their_cells(
    app: Application, tmp_path: Path
) -> None:
    _import_rows(
        app,
        tmp_path,
        ("2", "Claire Aubert", "claire@example.org", "Cognac"),
        ("3", "Bruno Caron", "bruno@example.org", "Jarnac"),
        ("5", "Paul Delmas", "paul@example.org", "Cognac"),
        ("8", "Léo Fabre", "leo@example.org", "Cognac"),
    )

    member = _load_member(app, "Claire Aubert")
    assert (member.kind, member.city, member.headcounts) == (PartyKind.PERSON, "Cognac", ())
    assert member.membership is not None
    assert member.membership.number == "2"


def test_one_unambiguously_american_date_sets_the_order_of_its_column(app: Application, tmp_path: Path) -> None:
    rows = (("Nom", "Date d'adhésion"), ("Alpha SARL", "12/31/2020"), ("Beta SARL", "12/01/2020"))
    assert _import_rows(app, tmp_path, *rows).warnings == 0
    membership = _load_member(app, "Beta SARL").membership
    assert membership is not None
    assert membership.joined_on == date(2020, 12, 1)


def test_a_second_line_with_the_same_name_and_another_email_is_doubtful(app: Application, tmp_path: Path) -> None:
    headers = ("Nom", "Prénom", "E-mail")
    _import_rows(app, tmp_path, headers, ("Martin", "Anne", "anne.martin@example.org"))
    rows = (headers, ("MARTIN", "Anne", "anne.martin@example.org"), ("Martin", "Anne", "autre@example.org"))
    report = member_imports.import_file(app, csv_file(tmp_path / "deux.csv", rows), dry_run=True)
    assert counts(report) == {"unchanged": 1, "doubtful": 1}


def test_a_line_without_a_name_is_another_contact_of_the_organisation_above(app: Application, tmp_path: Path) -> None:
    report = _import_rows(
        app,
        tmp_path,
        ("Entreprise", "Ville", "Contact", "E-mail"),
        ("Tannerie du Port", "Angoulême", "Claire Aubert", "claire@example.org"),
        ("", "", "Paul Delmas", "paul@example.org"),
        ("Verrerie Noël", "Jarnac", "Léo Fabre", "leo@example.org"),
    )
    assert report.refused == 0
    assert names(app) == ["Tannerie du Port", "Verrerie Noël"]
    assert [contact.name for contact in _load_member(app, "Tannerie du Port").contacts] == [
        "Claire Aubert",
        "Paul Delmas",
    ]


def _build_workbook(
    path: Path, rows: Rows, *, readme: bool = False
) -> tuple[xlsxwriter.Workbook, xlsxwriter.worksheet.Worksheet]:
    book = xlsxwriter.Workbook(str(path))
    if readme:
        book.add_worksheet("Lisez-moi").write_column(0, 0, ["Ce classeur contient la liste.", "Contact : Claire"])
    worksheet = book.add_worksheet("Adhérents")
    for line, row in enumerate(rows):
        worksheet.write_row(line, 0, row)
    return book, worksheet


LIST: Rows = (
    ("Raison sociale", "Nom", "Prénom", "Mail"),
    ("Menuiserie Fayolle", "Fayolle", "Jean", "jean@example.org"),
    ("", "Dumont", "Claire", "claire@example.org"),
    ("Bois Morel", "Morel", "Luc", "luc@example.org"),
)


def test_a_merged_cell_applies_to_each_of_its_lines(app: Application, tmp_path: Path) -> None:
    book, worksheet = _build_workbook(tmp_path / "liste.xlsx", LIST)
    worksheet.merge_range("A2:A3", LIST[1][0])
    book.close()
    member_imports.import_file(create_association(app), tmp_path / "liste.xlsx")
    assert names(app) == ["Bois Morel", "Menuiserie Fayolle"]
    assert len(_load_member(app, "Menuiserie Fayolle").contacts) == 2


def test_of_several_sheets_the_one_with_the_members_is_read(app: Application, tmp_path: Path) -> None:
    _build_workbook(tmp_path / "liste.xlsx", (LIST[0], LIST[3]), readme=True)[0].close()
    report = member_imports.import_file(create_association(app), tmp_path / "liste.xlsx")
    assert names(app) == ["Bois Morel"]
    assert "Lisez-moi" in " ".join(report.notes)


def test_hidden_rows_are_left_out_with_a_note(app: Application, tmp_path: Path) -> None:
    book, worksheet = _build_workbook(tmp_path / "liste.xlsx", (LIST[0], LIST[1], LIST[3]))
    worksheet.set_row(1, None, None, {"hidden": True})
    book.close()
    report = member_imports.import_file(create_association(app), tmp_path / "liste.xlsx")
    assert names(app) == ["Bois Morel"]
    assert report.notes[0].startswith("1 ligne")


def test_an_unknown_date_column_is_imported_and_exported_as_a_custom_field(app: Application, tmp_path: Path) -> None:
    _import_rows(app, tmp_path, ("Société", "Visite faite le"), ("Alpha", "01/03/2026"))
    assert _load_member(app, "Alpha").extra == {"Visite faite le": "01/03/2026"}

    app.overview.export_members(tmp_path / "fiches.csv")
    headers, line = (tmp_path / "fiches.csv").read_text("utf-8-sig").splitlines()
    assert dict(zip(headers.split(";"), line.split(";"), strict=True))["Champ\u00a0: Visite faite le"] == "01/03/2026"


def test_a_row_named_by_an_uncalculated_formula_creates_no_member(app: Application, tmp_path: Path) -> None:
    book, worksheet = _build_workbook(tmp_path / "liste.xlsx", (LIST[0], LIST[1], LIST[3]))
    worksheet.write_formula(1, 0, "=Z1")
    worksheet.write_row(1, 1, ("", "", "jean@example.org"))
    book.close()
    member_imports.import_file(create_association(app), tmp_path / "liste.xlsx")
    assert names(app) == ["Bois Morel"]


def test_a_partly_understood_cell_fills_its_field_and_is_kept_whole_in_the_notes(
    app: Application, tmp_path: Path
) -> None:
    _import_rows(
        app,
        tmp_path,
        ("Raison sociale", "Email", "Téléphone", "Effectif", "Adhésion", "SIRET"),
        ("Delta", "Marc Petit <marc@example.org>", "0549123456 poste 12", "41 sal.", "mars 2013", "588003400011"),
        ("Gamma", "x@y.example (perso)", "0549123456 (matin)", "", "", ""),
    )

    member = _load_member(app, "Delta")
    assert (member.email, member.phone, member.headcounts[0].count) == ("marc@example.org", "+33549123456", 41)
    assert member.membership is not None
    assert member.membership.joined_on == date(2013, 3, 1)
    for typed in ("Marc Petit <marc@example.org>", "poste 12", "41 sal.", "mars 2013"):
        assert typed in member.notes
    assert member.siret == "00588003400011"
    assert _load_member(app, "Gamma").email == "x@y.example"


def test_a_group_column_that_names_no_member_becomes_a_custom_field(app: Application, tmp_path: Path) -> None:
    rows = (("Nom", "Groupe", "Ville"), ("Aubert SARL", "Commission export", "Cognac"), ("Berger SAS", "Bureau", ""))
    assert not _import_rows(app, tmp_path, *rows).notes
    assert list(_load_member(app, "Berger SAS").extra.values()) == ["Bureau"]
    again = member_imports.import_file(app, csv_file(tmp_path / "encore.csv", rows))
    assert again.to_change == 0


@pytest.mark.parametrize(
    ("rows", "expected"),
    [
        pytest.param(
            (
                ("Nom", "Ville", "E-mail"),
                ("INDUSTRIE", "", ""),
                ("Tannerie", "Cognac", "t@a.example"),
                ("Verrerie", "Jarnac", "v@a.example"),
                ("COMMERCE", "", ""),
                ("Librairie", "Cognac", "l@a.example"),
            ),
            ["Librairie", "Tannerie", "Verrerie"],
            id="titles between full lines",
        ),
        pytest.param(
            (("Nom", "Ville"), ("ACME", "Cognac"), ("BETA", ""), ("GAMMA", "")),
            ["ACME", "BETA", "GAMMA"],
            id="names in capitals are not titles",
        ),
    ],
)
def test_a_section_title_between_the_lines_creates_no_member(
    app: Application, tmp_path: Path, rows: Rows, expected: list[str]
) -> None:
    _import_rows(app, tmp_path, *map(tuple, rows))
    assert names(app) == expected


FIRMS_WITH_PERSON_COLUMNS: Rows = (
    ("Nom", "Prénom", "Société", "Né(e) le"),
    ("Verrerie", "", "Verrerie", ""),
    ("Aubert", "Claire", "Tannerie", "12/04/1975"),
)


def test_a_firm_repeated_as_last_name_stays_a_firm(app: Application, tmp_path: Path) -> None:
    _import_rows(app, tmp_path, *FIRMS_WITH_PERSON_COLUMNS)
    assert _load_member(app, "Verrerie").kind is PartyKind.ORGANISATION


def test_a_birth_date_on_the_line_of_a_firm_goes_to_its_contact(app: Application, tmp_path: Path) -> None:
    _import_rows(app, tmp_path, *FIRMS_WITH_PERSON_COLUMNS)
    member = _load_member(app, "Tannerie")
    assert member.born_on is None
    assert member.contacts[0].born_on == date(1975, 4, 12)


def test_a_second_address_never_mixes_with_the_first(app: Application, tmp_path: Path) -> None:
    headers = (
        "Nom",
        "Rue (bureau)",
        "Ville (bureau)",
        "Code postal (bureau)",
        "Rue (domicile)",
        "Ville (domicile)",
        "Code postal (domicile)",
    )

    _import_rows(
        app,
        tmp_path,
        headers,
        ("Alpha", "1 rue Haute", "Cognac", "16100", "2 rue Basse", "Jarnac", "16200"),
        ("Beta", "", "", "", "2 rue Basse", "Jarnac", "16200"),
    )

    alpha = _load_member(app, "Alpha")
    beta = _load_member(app, "Beta")
    assert (alpha.street, alpha.postcode, alpha.city) == ("1 rue Haute", "16100", "Cognac")
    assert "2 rue Basse" in alpha.notes
    assert (beta.street, beta.postcode, beta.city) == ("2 rue Basse", "16200", "Jarnac")


def test_a_hand_made_workbook_is_imported_without_a_doubtful_line(app: Application, tmp_path: Path) -> None:
    """Test titles, merged cells, two header rows, sections, a total, two e-mails in a cell and loose values."""
    book = xlsxwriter.Workbook(str(tmp_path / "Adhérents 2026.xlsx"))
    worksheet = book.add_worksheet("Liste")
    worksheet.merge_range("A1:H1", "ADHÉRENTS DU RÉSEAU")
    worksheet.write("A2", "Mise à jour : mars 2026")

    rows: Rows = (
        ("Entreprise", "Contact", "", "Mails", "Tél.", "Effectif", "Adresse", "Entrée"),
        ("", "Nom", "Prénom", "", "", "", "", ""),
        ("INDUSTRIE", "", "", "", "", "", "", ""),
        (
            "Tannerie du Port",
            "AUBERT",
            "Claire",
            "contact@tannerie.example.org ; claire@tannerie.example.org",
            "05 45 12 34 56",
            "41 sal.",
            "12 rue Haute 16000 Angoulême",
            "mars 2013",
        ),
        ("", "Delmas", "Paul", "paul@tannerie.example.org", "", "", "", ""),
        (
            "Verrerie Noël",
            "Caron",
            "Bruno",
            "b.caron@verrerie.example.org",
            "05 45 12 34 57",
            "12",
            "3 quai du Port 16100 Cognac",
            "05/11/2019",
        ),
        ("COMMERCE", "", "", "", "", "", "", ""),
        ("Librairie du Quai", "Fabre", "Léo", "", "06 12 34 56 78", "2", "4 place du Marché 16200 Jarnac", "2020"),
        ("TOTAL", "", "", "", "", "55", "", ""),
    )

    for line, row in enumerate(rows, start=3):
        worksheet.write_row(line, 0, row)
    worksheet.merge_range("A7:A8", "Tannerie du Port")
    book.close()

    report = member_imports.import_file(create_association(app), tmp_path / "Adhérents 2026.xlsx")
    assert report.doubtful == 0
    assert names(app) == ["Librairie du Quai", "Tannerie du Port", "Verrerie Noël"]

    member = _load_member(app, "Tannerie du Port")
    assert [contact.name for contact in member.contacts] == ["Claire AUBERT", "Paul Delmas"]
    assert (member.email, member.postcode, member.headcounts[0].count) == ("contact@tannerie.example.org", "16000", 41)
    assert member.extra["second_email"] == "claire@tannerie.example.org"
    assert member.membership is not None
    assert member.membership.joined_on == date(2013, 3, 1)


def test_a_contact_below_a_title_or_in_another_town_is_not_added_to_the_organisation_above(
    app: Application, tmp_path: Path
) -> None:
    rows = (
        ("Entreprise", "Ville", "Contact", "E-mail"),
        ("Tannerie", "Cognac", "Claire Aubert", "c@example.org"),
        ("", "Niort", "Paul Delmas", "p@example.org"),
        ("COMMERCE", "", "", ""),
        ("", "", "Léo Fabre", "l@example.org"),
    )
    report = _import_rows(app, tmp_path, *rows)
    assert counts(report) == {"new": 1, "refused": 3}
    assert names(app) == ["Tannerie"]


def test_a_column_that_is_untitled_or_has_its_first_value_far_down_is_kept(app: Application, tmp_path: Path) -> None:
    empty = [(f"Membre {number}", "16000", "16000", "", "") for number in range(250)]
    headers = ("Société", "CP", "Secteur postal", "Parking", "")
    _import_rows(app, tmp_path, headers, *empty, ("Dernier", "16000", "Ouest", "B12", "parle allemand"))
    assert set(_load_member(app, "Dernier").extra.values()) == {"Ouest", "B12", "parle allemand"}


def test_of_several_phone_columns_the_mobile_field_gets_the_mobile_number(app: Application, tmp_path: Path) -> None:
    _import_rows(
        app,
        tmp_path,
        ("Nom", "Prénom", "Téléphone", "Tél. fixe", "GSM"),
        ("Aubert", "Claire", "0545123456", "0545123457", "0612345678"),
        ("Caron", "Bruno", "0545123458", "0612345679", ""),
    )

    claire = _load_member(app, "Claire Aubert")
    bruno = _load_member(app, "Bruno Caron")
    assert (claire.phone, claire.mobile, bruno.mobile) == ("+33545123456", "+33612345678", "+33612345679")
    assert "0545123457" in claire.notes


def test_one_mistyped_date_does_not_switch_a_column_to_american_order(app: Application, tmp_path: Path) -> None:
    headers = ("Société", "Date d'adhésion")
    french = (("Slip", "05/13/2020"), ("Alpha", "03/04/2020"), ("Beta", "25/12/2019"), ("Gamma", "30/11/2019"))
    assert not _import_rows(app, tmp_path, headers, *french).notes
    membership = _load_member(app, "Alpha").membership
    assert membership is not None
    assert membership.joined_on == date(2020, 4, 3)


def test_a_column_read_in_american_order_gives_a_note(app: Application, tmp_path: Path) -> None:
    rows = (("Société", "Date d'adhésion"), ("Delta", "12/31/2020"), ("Omega", "12/01/2020"))
    (note,) = _import_rows(app, tmp_path, *rows).notes
    assert "Date d'adhésion" in note


def test_firms_with_a_first_name_in_their_name_stay_firms_under_a_company_header(
    app: Application, tmp_path: Path
) -> None:
    _import_rows(app, tmp_path, ("Société", "Ville"), ("Garage Bernard", "Cognac"), ("Chez Paul", "Niort"))
    assert _load_member(app, "Garage Bernard").kind is PartyKind.ORGANISATION


def test_a_later_sheet_with_a_few_more_headers_is_not_preferred_to_the_first(app: Application, tmp_path: Path) -> None:
    book, _worksheet = _build_workbook(tmp_path / "liste.xlsx", (LIST[0], LIST[3]))
    other = book.add_worksheet("Anciens")
    other.write_row(0, 0, ("Raison sociale", "Nom", "Prénom", "Mail", "Ville", "Code postal"))
    other.write_row(1, 0, ("Parti", "Petit", "Anne", "anne@example.org", "Niort", "79000"))
    book.close()
    member_imports.import_file(create_association(app), tmp_path / "liste.xlsx")
    assert names(app) == ["Bois Morel"]


@pytest.mark.parametrize("header", ["END_DATE", "End date", "Date fin", "Fin adh."])
def test_an_end_date_column_is_never_read_as_the_joining_date(app: Application, tmp_path: Path, header: str) -> None:
    _import_rows(app, tmp_path, ("FIRST_NAME", "LAST_NAME", header), ("Claire", "Aubert", "30.06.2026"))
    member = _load_member(app, "Claire Aubert")
    assert member.membership is not None
    assert (member.membership.joined_on, member.extra) == (None, {header: "30.06.2026"})


@pytest.mark.parametrize(("cells", "counted"), [(("41 sal.", "120 salariés", "12"), True), (("41", "38", "44"), False)])
def test_cells_that_count_staff_are_headcounts_under_any_header(
    app: Application, tmp_path: Path, cells: tuple[str, ...], counted: bool
) -> None:
    _import_rows(
        app, tmp_path, ("Entreprise", "Taille"), *zip(("Alpha SAS", "Bêta SAS", "Gamma SAS"), cells, strict=True)
    )
    assert [row.headcount for row in app.overview.rows()] == ([41, 120, 12] if counted else [None] * 3)


def test_firms_under_a_header_of_family_names_are_firms(app: Application, tmp_path: Path) -> None:
    rows = (("DOMAINE PICARD", ""), ("SCEV QUÉRÉ ET FILS", ""), ("LES TROIS CLOS", "FR64341463362"), ("LE GOFF", ""))
    _import_rows(app, tmp_path, ("Nom adhérent", "N° TVA"), *rows)
    assert [row.name for row in app.overview.rows() if row.kind is PartyKind.PERSON] == ["LE GOFF"]


def test_of_two_labelled_addresses_in_a_cell_the_first_is_the_members(app: Application, tmp_path: Path) -> None:
    both = "Siège : 3 rue Kepler, 44240 La Chapelle-sur-Erdre\nUsine : 17 route de Vannes, 56130 Nivillac"
    _import_rows(app, tmp_path, ("Entreprise", "Adresse"), ("Optilux", both))
    member = _load_member(app, "Optilux")
    assert (member.street, member.postcode, member.city) == ("3 rue Kepler", "44240", "La Chapelle-sur-Erdre")
    assert "Usine : 17 route de Vannes, 56130 Nivillac" in member.notes


def test_dates_without_a_day_give_one_note_and_only_unreadable_ones_a_warning(app: Application, tmp_path: Path) -> None:
    rows = (("Alpha SAS", "mars 2013"), ("Bêta SAS", "01/2020"), ("Gamma SAS", "2009"), ("Zêta SAS", "avant 2005"))
    report = _import_rows(app, tmp_path, ("Entreprise", "Adhérent depuis"), *rows)
    assert [line.name for line in report.lines if line.warnings] == ["Zêta SAS"]
    (note,) = report.notes
    assert "01/03/2013" in note
    days = [date(2013, 3, 1), date(2020, 1, 1), date(2009, 1, 1), None]
    assert [row.joined_on for row in app.overview.rows()] == days


def test_m_et_mme_in_the_first_name_column_is_read_as_a_civility(app: Application, tmp_path: Path) -> None:
    _import_rows(app, tmp_path, ("Nom", "Prénom"), ("Cailleteau", "M. et Mme"), ("Aubert", "Marie Ange"))
    assert _load_member(app, "Cailleteau").civility == "M. et Mme"
    assert names(app) == ["Marie Ange Aubert", "Cailleteau"]
