"""Test the matching of a table's columns with a list of fields."""

from __future__ import annotations

import pytest

from secretariat.importing import cells
from secretariat.importing.fields import ColumnMatch, ImportField, Subject
from secretariat.importing.matcher import match_columns

FIELDS = (
    ImportField(key="last_name", title="Family name", headers=("nom", "nom de famille")),
    ImportField(key="first_name", title="First name", headers=("prenom",)),
    ImportField(key="email", title="E-mail", headers=("email", "mail"), shape=cells.is_email, proof=cells.is_email),
    ImportField(key="payer.email", title="Payer"),
    ImportField(key="phone", title="Telephone", headers=("telephone",), shape=cells.is_phone),
    ImportField(key="answer", title="Answer", keywords=("presen",), shape=cells.is_yes_no),
    ImportField(key="day", title="Date", headers=("date",), shape=cells.is_date, proof=cells.is_date),
    ImportField(key="amount", title="Amount", headers=("montant", "total"), shape=cells.is_amount),
    ImportField(key="reason", title="Reason", headers=("motif",)),
)


def _match(headers: str, *lines: str) -> tuple[ColumnMatch, ...]:
    return match_columns(headers.split(";"), [line.split(";") for line in lines], FIELDS)


@pytest.mark.parametrize(
    ("headers", "line", "expected"),
    [
        ("Votre nom;Prén.;Quel est votre e-mail ?", "Roux;Eve;e@x.fr", "last_name first_name email"),
        ("Invité - Nom;Invité - Prénom;Invité - Tél.", "Roux;Eve;0612345678", "last_name first_name phone"),
        ("Nom;Serez-vous présent(e) à l'AG du 12 mars ?", "Roux;Oui", "last_name answer"),
        ("Nom;Qui vous a présenté le club ?", "Roux;Un ami", "last_name -"),
        ("Date de la dépense;Motif du déplacement;Montant TTC", "12/03/2026;Salon;12,50 €", "day reason amount"),
        ("Total;Montant", "3;12,50", "- amount"),
        (
            "Nom payeur;Prénom payeur;Email payeur;Nom;Prénom",
            "A;Luc;l@x.fr;B;Eve",
            "- - payer.email last_name first_name",
        ),
        ("Nom;Prénom;Nom du coach;Téléphone du coach", "Roux;Eve;Blanc;0612345678", "last_name first_name - -"),
        ("Nom;Téléphone entraîneur;Mail de la famille", "Roux;0612345678;r@x.fr", "last_name - email"),
        (";;", "Roux;e@x.fr;12/03/2026", "- email day"),
    ],
)
def test_columns_get_their_fields(headers: str, line: str, expected: str) -> None:
    assert [match.key or "-" for match in _match(headers, line)] == expected.split()


def test_column_about_somebody_else_has_a_subject_and_a_topic() -> None:
    match = _match("Nom;Téléphone en cas d'urgence", "Roux;0612345678")[1]
    assert match == ColumnMatch("", Subject.EMERGENCY, topic="phone")


def test_email_column_with_one_address_on_every_row_is_not_matched() -> None:
    assert _match("Nom;Mail suivi", "A;s@x.fr", "B;s@x.fr", "C;s@x.fr")[1].key == ""
    assert _match("Nom;Mail suivi", "A;a@x.fr", "B;b@x.fr", "C;c@x.fr")[1].key == "email"


def test_header_whose_cells_do_not_fit_is_not_sure() -> None:
    assert [match.is_sure for match in _match("Nom;Montant", "Roux;beaucoup")] == [True, False]
