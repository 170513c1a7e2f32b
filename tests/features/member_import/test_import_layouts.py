"""Test importing members from each file format and from the exports of other programs."""

from __future__ import annotations

from collections.abc import Callable
from datetime import date
from pathlib import Path

import pytest

from secretariat.application import Application
from secretariat.features.members.commands import EditMember
from secretariat.features.members.rows import MemberDetail
from secretariat.features.members.rules.members import ContactRoleKind, PartyKind, State
from tests.helpers import member_imports
from tests.helpers.services.import_files import (
    Rows,
    counts,
    create_association,
    csv_file,
    names,
    ods_file,
    spreadsheetml_file,
    xlsx_file,
)

USUAL: Rows = (
    ("Raison sociale", "CP", "Commune", "Courriel", "Effectif", "Tél.", "Date d'adhésion"),
    ("Menuiserie Océane", "17000", "La Rochelle", "contact@menuiserie-oceane.fr", "12", "05 46 00 00 01", "03/02/2021"),
    ("Garage de l'Étoile", "79000", "Niort", "garage@etoile.fr", "4", "", "1er mars 2024"),
    ("Écurie du Château", "86000", "Poitiers", "", "", "05 49 00 00 03", ""),
)


def _load_member(app: Application, name: str) -> MemberDetail:
    row = next(row for row in app.overview.rows() if row.name == name)
    return app.members.member(row.id)


@pytest.mark.parametrize("encoding", ["utf-8", "utf-8-sig", "cp1252", "utf-16"])
def test_a_file_in_any_encoding_keeps_its_accents(app: Application, tmp_path: Path, encoding: str) -> None:
    report = member_imports.import_file(
        create_association(app), csv_file(tmp_path / "liste.csv", USUAL, encoding=encoding)
    )
    assert counts(report) == {"new": 3}
    assert names(app) == ["Écurie du Château", "Garage de l'Étoile", "Menuiserie Océane"]


@pytest.mark.parametrize("write", [xlsx_file, ods_file, spreadsheetml_file])
def test_a_workbook_of_any_format_gives_its_members(
    app: Application, tmp_path: Path, write: Callable[[Path, Rows], Path]
) -> None:
    suffix = {xlsx_file: ".xlsx", ods_file: ".ods", spreadsheetml_file: ".xls"}[write]
    report = member_imports.import_file(create_association(app), write(tmp_path / f"liste{suffix}", USUAL))
    assert counts(report) == {"new": 3}

    detail = _load_member(app, "Menuiserie Océane")
    assert (detail.postcode, detail.phone, detail.headcounts[0].count) == ("17000", "+33546000001", 12)
    assert detail.membership is not None
    assert detail.membership.joined_on == date(2021, 2, 3)


@pytest.mark.parametrize("write", [csv_file, xlsx_file])
def test_a_year_alone_in_a_date_column_becomes_the_first_or_last_day_of_that_year(
    app: Application, tmp_path: Path, write: Callable[[Path, Rows], Path]
) -> None:
    rows = [
        ("Raison sociale", "CP", "Commune", "Adhérent depuis", "Départ", "Créée le", "Effectif", "Effectif au"),
        ("Les Genêts", "16000", "Angoulême", "2011", "", "1998", "12", "2025"),
        ("Les Ajoncs", "17000", "La Rochelle", "2004", "2019", "", "", ""),
    ]

    report = member_imports.import_file(
        create_association(app), write(tmp_path / f"liste{'.csv' if write is csv_file else '.xlsx'}", rows)
    )
    assert counts(report) == {"new": 2}

    first = _load_member(app, "Les Genêts")
    second = _load_member(app, "Les Ajoncs")
    assert first.membership is not None
    assert first.membership.joined_on == date(2011, 1, 1)
    assert first.founded_on is None
    assert "1998" in first.notes
    assert [(headcount.count, headcount.counted_on) for headcount in first.headcounts] == [(12, date(2025, 12, 31))]

    assert second.membership is not None
    assert (second.membership.joined_on, second.membership.left_on) == (date(2004, 1, 1), date(2019, 12, 31))

    notes = " ".join(report.notes)
    assert "01/01/2011" in notes
    assert "31/12/2019" in notes


@pytest.mark.parametrize(
    "total",
    [
        "TOTAL",
        "Total général",
        "Sous-total :",
        "3 adhérents",
        "Nombre d’adhérents : 3",
        "Total : 184 adhérents",
        "Nombre total d'adhérents : 3",
        "TOTAL ADHÉRENTS ACTIFS",
        "Somme",
        "Nb adhérents : 3",
        "Total (184)",
        "Total des membres inscrits",
        "Total entreprises",
        "DÉPARTEMENT 79",
        "Saison 2025-2026",
        "(suite)",
        "Page 2",
    ],
)
def test_a_line_of_totals_or_a_title_is_not_a_member(app: Application, tmp_path: Path, total: str) -> None:
    path = csv_file(tmp_path / "liste.csv", [*USUAL, (total, "", "", "", "16", "", "")])
    report = member_imports.import_file(create_association(app), path)
    assert counts(report) == {"new": 3, "refused": 1}
    assert total.strip(" :").split(":")[0].strip() in report.lines[3].reasons[0]


def test_a_company_called_total_is_a_member(app: Application, tmp_path: Path) -> None:
    company_names = (
        "Total Énergies",
        "Somme Industrie",
        "TotalEnergies SE",
        "1001 Listes",
        "Nombre d'Or",
        "NB Conseil",
        "42",
    )
    rows = (*USUAL, ("Total", "92400", "Courbevoie", "", "40", "", ""), *((name, *[""] * 6) for name in company_names))
    report = member_imports.import_file(create_association(app), csv_file(tmp_path / "liste.csv", rows))
    assert counts(report) == {"new": 4 + len(company_names)}


def test_lines_above_the_headers_and_empty_lines_below_are_passed_over(app: Application, tmp_path: Path) -> None:
    path = csv_file(
        tmp_path / "liste.csv", [*USUAL, *([""] * 7 for _line in range(20))], above="Liste des adhérents\r\n\r\n"
    )
    report = member_imports.import_file(create_association(app), path)
    assert counts(report) == {"new": 3}
    assert [line.line for line in report.lines] == [4, 5, 6]


def test_a_file_without_headers_is_mapped_from_its_content(app: Application, tmp_path: Path) -> None:
    rows = (
        ("Menuiserie Océane", "12 rue du Port", "17000", "La Rochelle", "contact@menuiserie.fr", "05 46 00 00 01"),
        ("Garage de l'Étoile", "3 place du Marché", "79000", "Niort", "garage@etoile.fr", "05 49 00 00 02"),
        ("Les Jardins d'Ana", "8 chemin Vert", "1000", "Bourg-en-Bresse", "ana@jardins.fr", "04 74 00 00 03"),
    )

    report = member_imports.import_file(create_association(app), csv_file(tmp_path / "liste.csv", rows))
    assert counts(report) == {"new": 3}
    detail = _load_member(app, "Les Jardins d'Ana")
    assert (detail.street, detail.postcode, detail.city) == ("8 chemin Vert", "01000", "Bourg-en-Bresse")
    assert (detail.email, detail.phone) == ("ana@jardins.fr", "+33474000003")


def test_four_digit_postcodes_get_their_zero_back_silently_if_the_town_agrees(app: Application, tmp_path: Path) -> None:
    rows = (("Société", "CP", "Ville"), ("Les Jardins d'Ana", "1000", "Bourg-en-Bresse"))
    report = member_imports.import_file(create_association(app), csv_file(tmp_path / "liste.csv", rows))
    assert _load_member(app, "Les Jardins d'Ana").postcode == "01000"
    assert report.warnings == 0


@pytest.mark.parametrize("city", ["Niort", ""])
def test_a_completed_postcode_is_to_check_if_no_town_confirms_it(app: Application, tmp_path: Path, city: str) -> None:
    rows = (("Société", "CP", "Ville"), ("Les Jardins d'Ana", "1000", city))
    report = member_imports.import_file(create_association(app), csv_file(tmp_path / "liste.csv", rows))
    assert _load_member(app, "Les Jardins d'Ana").postcode == "01000"
    assert report.warnings == 1
    assert "01000" in report.lines[0].warnings[0]


def test_galette_members_are_persons_or_the_contacts_of_their_company(app: Application, tmp_path: Path) -> None:
    rows = (
        ("nom_adh", "prenom_adh", "adresse_adh", "cp_adh", "ville_adh", "tel_adh", "email_adh", "societe_adh"),
        ("Martin", "Paul", "1 rue Haute", "16000", "Angoulême", "0545000001", "paul@martin.fr", ""),
        ("Aubert", "Claire", "2 rue Basse", "16 100", "Cognac", "+33 5 45 00 00 02", "claire@tonnel.fr", "Tonnelier"),
    )
    assert counts(member_imports.import_file(create_association(app), csv_file(tmp_path / "galette.csv", rows))) == {
        "new": 2
    }

    person = _load_member(app, "Paul Martin")
    assert person.kind is PartyKind.PERSON
    assert (person.first_name, person.last_name, person.postcode) == ("Paul", "Martin", "16000")

    company = _load_member(app, "Tonnelier")
    assert (company.kind, company.postcode) == (PartyKind.ORGANISATION, "16100")
    assert [(contact.name, contact.roles) for contact in company.contacts] == [
        ("Claire Aubert", (ContactRoleKind.REPRESENTATIVE,))
    ]


def test_paheko_members_keep_their_number(app: Application, tmp_path: Path) -> None:
    rows = (
        ("numero", "nom", "adresse", "code_postal", "ville", "email", "telephone", "date_inscription"),
        ("12", "Les Roseaux", "1 rue Haute", "16000", "Angoulême", "roseaux@marais.fr", "0545000001", "2022-09-01"),
    )

    member_imports.import_file(create_association(app), csv_file(tmp_path / "paheko.csv", rows))
    membership = _load_member(app, "Les Roseaux").membership
    assert membership is not None
    assert (membership.number, membership.joined_on) == ("12", date(2022, 9, 1))
    assert app.members.next_number() == "13"


def test_helloasso_subscriptions_name_the_member_not_the_payer(app: Application, tmp_path: Path) -> None:
    rows = (
        (
            "Numéro",
            "Formule",
            "Montant adhésion",
            "Code promo",
            "Statut",
            "Moyen de paiement",
            "Nom",
            "Prénom",
            "Société",
            "Date",
            "Email",
            "Date de naissance",
            "Nom acheteur",
            "Prénom acheteur",
            "Adresse acheteur",
            "Code Postal acheteur",
            "Ville acheteur",
            "Pays acheteur",
            "Champ additionnel: Taille",
        ),
        (
            "701",
            "Adulte",
            "20,00",
            "",
            "Validé",
            "Carte",
            "Petit",
            "Léa",
            "",
            "01/10/2019 20:36:00",
            "lea@petit.fr",
            "",
            "Petit",
            "Jean",
            "4 rue du Four",
            "79000",
            "Niort",
            "FRA",
            "M",
        ),
        (
            "702",
            "Adulte",
            "20,00",
            "",
            "Annulé",
            "Carte",
            "Roux",
            "Max",
            "",
            "02/10/2019 08:00:00",
            "max@roux.fr",
            "",
            "Roux",
            "Max",
            "4 rue du Four",
            "79000",
            "Niort",
            "FRA",
            "",
        ),
    )

    report = member_imports.import_file(create_association(app), csv_file(tmp_path / "helloasso.csv", rows))
    assert counts(report) == {"new": 1, "refused": 1}

    member = _load_member(app, "Léa Petit")
    assert (member.street, member.city, member.country, member.extra) == (
        "4 rue du Four",
        "Niort",
        "FR",
        {"Montant adhésion": "20,00", "Moyen de paiement": "Carte", "Taille": "M"},
    )
    assert member.membership is not None
    assert (member.membership.number, member.membership.joined_on) == ("0001", date(2019, 10, 1))


def test_outlook_contacts_keep_both_columns_called_nom(app: Application, tmp_path: Path) -> None:
    rows = (
        (
            "Nom",
            "Titre",
            "Prénom",
            "Deuxième prénom",
            "Nom",
            "Suffixe",
            "Surnom",
            "Société ",
            "Service ",
            "Titre",
            "Rue (bureau)",
            "Ville (bureau)",
            "Code postal (bureau)",
            "Pays (bureau)",
            "Tél. mobile",
            "Adresse de messagerie",
        ),
        (
            "Claire Aubert",
            "Mme",
            "Claire",
            "",
            "Aubert",
            "",
            "",
            "Tonnelier SA",
            "",
            "Directrice",
            "2 rue Basse",
            "Cognac",
            "16100",
            "France",
            "06 12 34 56 78",
            "claire@tonnelier.fr",
        ),
    )

    path = csv_file(tmp_path / "contacts.csv", rows, encoding="iso-8859-15", delimiter=",")
    member_imports.import_file(create_association(app), path)

    contact = _load_member(app, "Tonnelier SA").contacts[0]
    assert (contact.civility, contact.first_name, contact.last_name) == ("Mme", "Claire", "Aubert")
    assert contact.function == "Directrice"


def test_google_contacts_with_two_addresses_in_a_cell_give_a_first_and_a_second_email(
    app: Application, tmp_path: Path
) -> None:
    rows = (
        (
            "First Name",
            "Middle Name",
            "Last Name",
            "Organization Name",
            "Organization Title",
            "Notes",
            "Labels",
            "E-mail 1 - Label",
            "E-mail 1 - Value",
            "Phone 1 - Label",
            "Phone 1 - Value",
        ),
        (
            "Ana",
            "",
            "Faure",
            "",
            "",
            "",
            "* myContacts",
            "Work",
            "ana@faure.fr ::: ana@exemple.fr",
            "Mobile",
            "06 12 34 56 78",
        ),
    )

    member_imports.import_file(create_association(app), csv_file(tmp_path / "google.csv", rows, delimiter=","))
    member = _load_member(app, "Ana Faure")
    assert member.email == "ana@faure.fr"
    assert member.extra["second_email"] == "ana@exemple.fr"


def test_the_national_register_of_associations_gives_the_name_and_address(app: Application, tmp_path: Path) -> None:
    rows = (
        (
            "id",
            "siret",
            "date_creat",
            "titre",
            "titre_court",
            "objet",
            "adrs_complement",
            "adrs_numvoie",
            "adrs_repetition",
            "adrs_typevoie",
            "adrs_libvoie",
            "adrs_distrib",
            "adrs_codepostal",
            "adrs_libcommune",
            "dir_civilite",
            "siteweb",
        ),
        (
            "W161000001",
            "",
            "0001-01-01",
            "LES AMIS DE LA TOUVRE",
            "LAT",
            "Promenades",
            "",
            "5",
            "B",
            "RUE",
            "HAUTE",
            "",
            "16600",
            "Ruelle-sur-Touvre",
            "PM",
            "www.touvre.fr",
        ),
    )

    member_imports.import_file(create_association(app), csv_file(tmp_path / "rna.csv", rows))
    member = _load_member(app, "LES AMIS DE LA TOUVRE")
    assert (member.street, member.postcode, member.short_name) == ("5 B RUE HAUTE", "16600", "LAT")
    assert (member.founded_on, member.website) == (None, "www.touvre.fr")


def test_sirene_rows_are_named_by_their_trade_name_and_their_size_class_is_not_a_headcount(
    app: Application, tmp_path: Path
) -> None:
    rows = (
        (
            "siren",
            "nic",
            "trancheEffectifsEtablissement",
            "numeroVoieEtablissement",
            "typeVoieEtablissement",
            "libelleVoieEtablissement",
            "codePostalEtablissement",
            "libelleCommuneEtablissement",
            "enseigne1Etablissement",
            "denominationUsuelleEtablissement",
            "activitePrincipaleEtablissement",
        ),
        ("123456782", "00010", "12", "8", "RUE", "DU PORT", "17000", "LA ROCHELLE", "CHEZ ANA", "", "62.01Z"),
        ("404833048", "00022", "NN", "", "", "", "75009", "PARIS", "", "", ""),
    )

    report = member_imports.import_file(create_association(app), csv_file(tmp_path / "sirene.csv", rows))
    assert counts(report) == {"new": 2}

    member = _load_member(app, "CHEZ ANA")
    assert (member.siret, member.street, member.ape) == ("12345678200010", "8 RUE DU PORT", "6201Z")
    assert not member.headcounts
    assert any("404" in name for name in names(app))


def test_contact_cards_of_one_organisation_become_its_contacts(app: Application, tmp_path: Path) -> None:
    card = "BEGIN:VCARD\r\nVERSION:3.0\r\nFN:{0} {1}\r\nN:{1};{0};;;\r\nORG:{2}\r\nEMAIL:{3}\r\nEND:VCARD\r\n"
    path = tmp_path / "contacts.vcf"
    path.write_text(
        card.format("Ana", "Faure", "Tonnelier", "ana@tonnelier.fr")
        + card.format("Max", "Roux", "Tonnelier", "max@tonnelier.fr")
        + "BEGIN:VCARD\r\nVERSION:3.0\r\nFN:Léa Petit\r\nN:Petit;Léa;;;\r\nEND:VCARD\r\n",
        encoding="utf-8",
    )

    assert counts(member_imports.import_file(create_association(app), path)) == {"new": 2}
    assert [contact.name for contact in _load_member(app, "Tonnelier").contacts] == ["Ana Faure", "Max Roux"]


def test_a_column_of_contacts_gives_civility_name_and_function(app: Application, tmp_path: Path) -> None:
    rows = (
        ("Raison sociale", "Contact", "Ville"),
        ("Alpha", "M. Paul Martin", "Niort"),
        ("Bêta", "Mme Marie DUPONT, gérante", "Niort"),
    )
    member_imports.import_file(create_association(app), csv_file(tmp_path / "liste.csv", rows))
    contacts = [_load_member(app, name).contacts[0] for name in ("Alpha", "Bêta")]
    assert [(contact.civility, contact.first_name, contact.last_name, contact.function) for contact in contacts] == [
        ("M.", "Paul", "Martin", ""),
        ("Mme", "Marie", "DUPONT", "gérante"),
    ]


def test_two_columns_called_nom_make_a_company_and_its_contact(app: Application, tmp_path: Path) -> None:
    rows = (
        ("Structure", "", "", "Contact", "", ""),
        ("Nom", "CP", "Ville", "Nom", "Prénom", "Email"),
        ("Alpha", "16000", "Angoulême", "Dupont", "Marie", "m@a.fr"),
        ("Beta", "17000", "La Rochelle", "Petit", "Paul", "p@a.fr"),
    )
    member_imports.import_file(create_association(app), xlsx_file(tmp_path / "liste.xlsx", rows))
    member = _load_member(app, "Alpha")
    assert member.kind == PartyKind.ORGANISATION
    assert [contact.name for contact in member.contacts] == ["Marie Dupont"]


def test_the_report_names_the_columns_that_are_not_imported(app: Application, tmp_path: Path) -> None:
    rows = (
        ("Société", "Langue", "Vide", "Photo", "CP", "Photo", "Cotisation 2026"),
        ("Alpha", "fr_FR", "", "a.png", "16000", "b.png", "300"),
    )
    report = member_imports.import_file(
        create_association(app), csv_file(tmp_path / "liste.csv", rows), {"7": "payment"}
    )

    assert [(amount.line, amount.amount) for amount in report.left_out] == [(2, 300)]
    (note,) = report.notes
    assert "Langue" in note
    assert "Photo (" in note
    assert "4" in note, "a repeated header is told apart by its column number"
    assert "Vide" not in note
    assert "CP" not in note
    assert _load_member(app, "Alpha").extra == {"Cotisation 2026": "300"}


def test_states_of_former_members_end_their_membership(app: Application, tmp_path: Path) -> None:
    rows = (
        ("Société", "Statut", "Date d'adhésion", "Date de départ"),
        ("Les Roseaux", "Radié", "01/01/2020", "31/12/2024"),
        ("Les Saules", "", "01/01/2020", "31/12/2024"),
        ("Les Frênes", "Actif", "01/01/2020", ""),
    )

    member_imports.import_file(create_association(app), csv_file(tmp_path / "liste.csv", rows))
    states = {row.name: row.state for row in app.overview.rows()}
    assert states == {"Les Roseaux": State.STRUCK_OFF, "Les Saules": State.RESIGNED, "Les Frênes": State.ACTIVE}


def test_the_members_of_a_column_nom_et_prenom_are_people(app: Application, tmp_path: Path) -> None:
    rows = (("Numéro de membre", "Nom & prénom", "Adresse E-Mail"), ("12", "Aubert Claire", "claire@example.org"))
    assert counts(member_imports.import_file(create_association(app), csv_file(tmp_path / "paheko.csv", rows))) == {
        "new": 1
    }

    rows = (("Adhérent", "E-mail"), ("Mme Léa CARON", "lea@example.org"))
    assert counts(member_imports.import_file(app, csv_file(tmp_path / "liste.csv", rows))) == {"new": 1}

    people = [app.members.member(row.id) for row in app.overview.rows()]
    assert [(person.kind, person.civility, person.first_name, person.last_name) for person in people] == [
        (PartyKind.PERSON, "", "Claire", "Aubert"),
        (PartyKind.PERSON, "Mme", "Léa", "CARON"),
    ]


def test_a_column_nom_et_prenom_beside_an_organisation_names_its_contact(app: Application, tmp_path: Path) -> None:
    rows = (("Société", "Nom et prénom"), ("Tonnelier", "Aubert Claire"))
    member_imports.import_file(create_association(app), csv_file(tmp_path / "liste.csv", rows))
    assert [contact.name for contact in _load_member(app, "Tonnelier").contacts] == ["Claire Aubert"]


def test_two_digit_years_are_read_in_the_past_and_future_dates_go_to_the_notes(
    app: Application, tmp_path: Path
) -> None:
    rows = (
        ("Nom", "Prénom", "Né le", "Adhésion"),
        ("Un", "A", "05/06/41", "01/09/98"),
        ("Deux", "B", "05/06/2041", "01/09/2037"),
    )

    member_imports.import_file(create_association(app), csv_file(tmp_path / "nés.csv", rows))
    two_digit_years = _load_member(app, "A Un")
    future_dates = _load_member(app, "B Deux")
    assert two_digit_years.born_on == date(1941, 6, 5)
    assert two_digit_years.membership is not None
    assert two_digit_years.membership.joined_on == date(1998, 9, 1)

    assert future_dates.born_on is None
    assert "2041" in future_dates.notes
    assert future_dates.membership is not None
    assert future_dates.membership.joined_on is None
    assert "2037" in future_dates.notes


def test_a_departement_is_derived_only_from_a_postcode_of_france_or_its_territories(
    app: Application, tmp_path: Path
) -> None:
    rows = (
        ("Nom", "Code postal", "Ville", "Pays"),
        ("Acme Inc", "12345", "Albany", "United States of America"),
        ("Berliner GmbH", "10115", "Berlin", "Allemagne"),
        ("Kanaky SARL", "98800", "Nouméa", "Nouvelle-Calédonie"),
        ("Écume", "16000", "Angoulême", "France"),
        ("Marais", "16000", "Angoulême", ""),
    )

    member_imports.import_file(create_association(app), csv_file(tmp_path / "pays.csv", rows))
    locations = {row.name: (row.departement, row.country) for row in map(app.members.member, range(1, 6))}
    assert locations == {
        "Acme Inc": ("", "US"),
        "Berliner GmbH": ("", "DE"),
        "Kanaky SARL": ("Sud", "NC"),
        "Écume": ("16", "FR"),
        "Marais": ("16", "FR"),
    }

    berlin = next(party_id for party_id in range(1, 6) if app.members.member(party_id).country == "DE")
    app.members.edit_member(EditMember(party_id=berlin, version=1, postcode="01067", city="Dresden"))
    assert app.members.member(berlin).departement == ""


def test_a_vcard_gives_phones_and_birth_date_and_its_other_values_go_to_the_notes(
    app: Application, tmp_path: Path
) -> None:
    file = tmp_path / "claire.vcf"
    file.write_text(
        "BEGIN:VCARD\nVERSION:3.0\nN:Aubert;Claire;;;\nFN:Claire Aubert\nTEL;TYPE=CELL:06 12 34 56 78\n"
        "TEL;TYPE=WORK,FAX:05 45 12 34 57\nTEL;TYPE=WORK:05 45 12 34 56\nTEL;TYPE=HOME:05 45 00 00 01\n"
        "EMAIL:claire@example.org\nEMAIL:claire.perso@example.net\nBDAY:1975-04-12\nCATEGORIES:Bureau\nEND:VCARD\n"
    )

    member_imports.import_file(create_association(app), file)
    claire = _load_member(app, "Claire Aubert")
    assert (claire.phone, claire.mobile, claire.born_on) == ("+33545123456", "+33612345678", date(1975, 4, 12))
    for value in ("05 45 12 34 57 (fax)", "05 45 00 00 01", "claire.perso@example.net", "Bureau"):
        assert value in claire.notes


def test_the_phone_of_an_unnamed_contact_is_validated_and_goes_to_the_organisation(
    app: Application, tmp_path: Path
) -> None:
    rows = (
        ("Nom", "contact_email", "contact_phone"),
        ("Mairie de Cognac", "mairie@example.org", "05 45 36 55 36"),
        ("Mairie de Jarnac", "", "à demander"),
    )

    member_imports.import_file(create_association(app), csv_file(tmp_path / "mairies.csv", rows))
    assert _load_member(app, "Mairie de Cognac").phone == "+33545365536"
    jarnac = _load_member(app, "Mairie de Jarnac")
    assert jarnac.phone == ""
    assert "à demander" in jarnac.notes


def test_a_cedex_in_the_postcode_cell_moves_after_the_town(app: Application, tmp_path: Path) -> None:
    rows = (("Raison sociale", "Adresse", "Code postal", "Ville"), ("Alpha", "12 rue X", "79027 CEDEX 9", "Niort"))
    member_imports.import_file(create_association(app), csv_file(tmp_path / "cedex.csv", rows))
    alpha = _load_member(app, "Alpha")
    assert (alpha.postcode, alpha.city, alpha.departement) == ("79027", "Niort CEDEX 9", "79")


def test_town_names_take_the_official_spelling_of_their_commune(app: Application, tmp_path: Path) -> None:
    rows = (
        ("Société", "CP", "Ville"),
        ("Un", "79000", "NIORT"),
        ("Deux", "86280", "St benoit"),
        ("Trois", "79000", "NIORT CEDEX"),
        ("Quatre", "79000", "Souché"),
    )

    member_imports.import_file(create_association(app), csv_file(tmp_path / "villes.csv", rows))
    towns = {row.name: row.city for row in app.overview.rows()}
    assert towns == {"Un": "Niort", "Deux": "Saint-Benoît", "Trois": "NIORT CEDEX", "Quatre": "Souché"}


def test_a_whole_address_beside_its_town_gives_the_postcode(app: Application, tmp_path: Path) -> None:
    rows = (("Nom", "Adresse", "Ville"), ("Tannerie du Port", "12 rue des Tanneurs 16000 Angoulême", "Angoulême"))
    member_imports.import_file(create_association(app), csv_file(tmp_path / "adresse.csv", rows))
    tannery = _load_member(app, "Tannerie du Port")
    assert (tannery.street, tannery.postcode, tannery.city) == ("12 rue des Tanneurs", "16000", "Angoulême")


@pytest.mark.parametrize(
    ("cell", "phone", "mobile", "noted"),
    [
        ("05.46.75.13.54 (juin-sept)", "+33546751354", "", "juin-sept"),
        ("bureau : 05 46 75 13 54", "+33546751354", "", "bureau"),
        ("05.49.64.10.10 / 06.12.33.44.55", "+33549641010", "+33612334455", ""),
        ("05 49 64 10 10 ou 05 49 64 10 11", "+33549641010", "", "05 49 64 10 11"),
        ("à demander", "", "", "à demander"),
    ],
)
@pytest.mark.parametrize("header", ["Tél.", "Téléphone du contact"])
def test_a_phone_number_is_extracted_from_a_cell_with_other_text(
    app: Application, tmp_path: Path, header: str, cell: str, phone: str, mobile: str, noted: str
) -> None:
    rows = (("Société", "Contact", header), ("Les Pins", "Anne Simon", cell))
    member_imports.import_file(create_association(app), csv_file(tmp_path / "liste.csv", rows))
    pines = _load_member(app, "Les Pins")
    phone_owner = pines if header == "Tél." else pines.contacts[0]
    assert phone_owner.phone == phone
    assert pines.contacts[0].mobile == mobile
    assert pines.mobile == ""

    assert noted in pines.notes
    assert bool(noted) == bool(pines.notes)
