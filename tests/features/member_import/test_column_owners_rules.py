"""Test deciding whom a column describes, from its header and its neighbours, and cleaning exported cells."""

from __future__ import annotations

import pytest

from secretariat.features.member_import.column_detection import detect_column_mapping
from secretariat.formats.table_reader import read_table

pytestmark = pytest.mark.quick

CHILD = "Aubert;Léo;12/03/2015"
FIRM = "73282932000074;12 rue Haute;16000;Angoulême"
LISTS = {
    "the first person who is named is the member": (
        "Nom de l'élève;Prénom de l'élève;Né le;Nom;Prénom;Courriel",
        f"{CHILD};Blanc;Marc;m@example.org",
        "last_name first_name born_on extra extra email",
    ),
    "of two people under the same headers, the first is the member": (
        "Nom;Prénom;Né le;Portable;Nom;Prénom;Portable",
        f"{CHILD};0612345601;Blanc;Marc;0612345602",
        "last_name first_name born_on mobile extra extra extra",
    ),
    "the line above the headers names the owner": (
        "Adhérent;;;Responsable légal;;\nNom;Prénom;Né le;Nom;Prénom;Téléphone",
        f"{CHILD};Blanc;Marc;0612345602",
        "last_name first_name born_on extra extra extra",
    ),
    "the part of a header before a dot names the owner": (
        "Individu.Nom;Individu.Prenom;Individu.Adresse.Ligne1;Tuteur1.Adresse.CodePostal;Tuteur1.Courriel",
        "Aubert;Léo;12 rue Haute;16000;m@example.org",
        "last_name first_name street extra extra",
    ),
    "other people's telephones and towns": (
        "Nom;Prénom;Né le;Tél médecin;Téléphone de l'école;Commune de naissance;Tél responsable légal 1",
        f"{CHILD};0545123401;0545123402;Cognac;0612345602",
        "last_name first_name born_on extra extra extra extra",
    ),
    "a guardian who is named before the child is the member": (
        "Nom responsable;Prénom responsable;CP responsable;Nom enfant;Prénom enfant",
        "Blanc;Marc;16000;Aubert;Léo",
        "last_name first_name postcode extra extra",
    ),
    "a name alone is the organisation's where its contact has both": (
        "Nom;SIRET;Adresse;CP;Ville;Prénom;Nom du contact",
        f"Tannerie;{FIRM};Claire;Aubert",
        "name siret street postcode city contact.1.first_name contact.1.last_name",
    ),
    "a second person of a firm is a contact": (
        "Société;Nom comptable;Prénom comptable;Mail comptable",
        "Tannerie;Aubert;Claire;c@example.org",
        "name contact.1.last_name contact.1.first_name contact.1.email",
    ),
    "columns that share an unknown prefix": (
        "avNom;avPrenom;cbAdresse1;cbAdresse2;cbCp;cbVille",
        "Aubert;Claire;12 rue Haute;BP 28;16000;Angoulême",
        "last_name first_name street building postcode city",
    ),
    "the only address is the member's": (
        "Société;Adresse 1 (facturation);Code postal (facturation);Ville (facturation);E-mail (facturation)",
        "Tannerie;12 rue Haute;16000;Angoulême;t@example.org",
        "name street postcode city email",
    ),
    "a second address keeps its own role": (
        "Société;Ville;Ville (facturation)",
        "Tannerie;Cognac;Angoulême",
        "name city billing.city",
    ),
    "parts of an address by their cells and neighbours": (
        "Société;Lg;Cdp;Ville",
        "Tannerie;12 rue Haute;16000;Angoulême",
        "name street postcode city",
    ),
    "words that are glued together": (
        "surname;firstname;categorycode;borrowernotes",
        "Aubert;Claire;PT;Gros caractères",
        "last_name first_name category notes",
    ),
    "the person of each row is the member, not the named trip": (
        "Nom du séjour;Directeur;Né le",
        "Trappeurs;AUBERT Claire;12/03/1975\nTrappeurs;CARON Paul;02/04/1980",
        "extra full_name born_on",
    ),
    "attendance at a meeting is not a category": (
        "Nom;Prénom;Statut",
        "Aubert;Claire;Présent\nCaron;Paul;Excusé",
        "last_name first_name extra",
    ),
    "a state among words that are not known": (
        "Nom;Prénom;Statut",
        "Aubert;Claire;Expiré\nCaron;Paul;Radié\nRoux;Eve;Pas à jour",
        "last_name first_name state",
    ),
    "the number of a house": (
        "Société;Numéro;Voie",
        "Tannerie;12;rue Haute\nVerrerie;3;quai du Port",
        "name street street",
    ),
    "a prefix shared by every header is ignored": (
        "CT_NUM;CT_INTITULE;CT_ADRESSE;CT_VILLE",
        "C1;Tannerie;12 rue Haute;Niort\nC2;Verrerie;3 quai du Port;Pau",
        "number name street city",
    ),
    "where only a contact is named, the first column is the organisation": (
        "Startup;Nom du contact;Mail",
        "Verdantis;Claire Aubert;c@example.org\nMediplume;Paul Caron;p@example.org",
        "name contact.1.name email",
    ),
    "a ticket's status and QR code URL are not the member's": (
        "Nom;Prénom;Statut du billet;qr_code_url",
        "Aubert;Claire;Valide;https://example.org/1",
        "last_name first_name extra extra",
    ),
    "a card's number is no SIRET": ("Société;Carte", "Tannerie;23529000120051", "name extra"),
}


@pytest.mark.parametrize("name", LISTS)
def test_each_column_is_mapped_to_the_person_or_organisation_that_it_describes(name: str) -> None:
    headers, lines, expected = LISTS[name]
    table = read_table(f"{headers}\n{lines}\n".encode())
    assert [key or "-" for key in detect_column_mapping(table).keys] == expected.split()


def test_a_column_of_a_few_clubs_beside_people_with_birth_dates_is_not_read_as_their_employer() -> None:
    lines = [f"Nom{i};Claire;12/03/{1970 + i};{'Roue Libre' if i % 2 else 'Val Club'}" for i in range(8)]
    table = read_table("\n".join(["Nom;Prénom;Né le;Structure", *lines, ""]).encode())
    assert detect_column_mapping(table).keys[-1] == "extra"


def test_export_quotes_and_null_markers_are_removed_from_cells() -> None:
    assert read_table(b"Nom;CP;Tel\nAlpha;'01000;NULL\n").rows[0].cells == ("Alpha", "01000", "")
    assert read_table(b"'nom','ville'\n'Alpha','Niort'\n").rows[0].cells == ("Alpha", "Niort")
