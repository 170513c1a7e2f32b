"""Test that a table of expenses is understood or refused: no column, year or line is guessed."""

from __future__ import annotations

from datetime import date
from types import SimpleNamespace
from typing import Any

import pytest

from secretariat.core.errors import UserError
from secretariat.core.money import get_currency
from secretariat.features.association.rules.financial_years import FinancialYears
from secretariat.features.grants.expense_import import parse_expense_table


def parse_table(table: str, year_to: int = 2026, closed_on: date = date(2026, 12, 31)) -> list[tuple[object, ...]]:
    """Return the year and paid amount of each expense in ``table``, whose rows are separated by ``|``."""
    grant: Any = SimpleNamespace(
        year_from=2026,
        year_to=year_to,
        years="2026",
        financial_years=FinancialYears.from_month(closed_on.month % 12 + 1),
        currency=get_currency("EUR"),
        today=date(2027, 6, 1),
    )
    headers, *rows = (line.split(";") for line in table.split("|"))
    return [(expense.year, expense.paid) for expense in parse_expense_table(headers, rows, grant)]


@pytest.mark.parametrize(
    ("table", "message"),
    [
        *(
            (f"Libellé;{header}|Eau;1", header)
            for header in (
                "Montant non payé",
                "Reste à payer (solde)",
                "Montant dû",
                "Réalisé N-1",
                "% réalisé",
                "Solde créditeur",
                "Budget restant",
                "Budget réalisé",
                "Réalisé 2025",
                "Réalisé 2026-2027",
                "Solde au 31/12/2025",
            )
        ),
        ("Libellé;Réalisé 2025;Budget 2026|Eau;1;2", "Réalisé 2025"),
        ("Libellé;Payé;Budget 2027|Eau;1;2", "Budget 2027"),
        ("Libellé;Montant;Reste à payer|Eau;2;1", "Reste à payer"),
        ("Dépense 2025;Payé|Eau;1", "Dépense 2025"),
        ("Date;Libellé;Montant|12/03/2024;Eau;1", "12/03/2024"),
        ("Date;Libellé;Montant|mars;Eau;1", "Eau"),
        ("Compte;Libellé;Payé|6061;Eau;900|6062;;900", "6062"),
        ("Libellé;Payé|Eau;1|;900", "900"),
    ],
)
def test_an_ambiguous_header_or_line_is_refused_and_named_in_the_error(table: str, message: str) -> None:
    with pytest.raises(UserError) as error:
        parse_table(table)
    assert message in str(error.value)


@pytest.mark.parametrize(
    "table",
    [
        "Libellé;Réalisé 2026;Budget 2026|Eau;1;2",
        "Libellé;Montant payé TTC (€);Reste à payer (solde)|Eau;1;2",
        "Libellé;Solde débiteur au 31/12/2026|Eau;1",
        "Libellé;Montant;Payé le|Eau;1;12/03/26",
        "Date;Libellé;Payé;Année|05/01/2027;Eau;1;2026",
        "Compte;Libellé;Payé|6061;Eau;1|6062;;0|;;1|756;;9|;;9",
        "Libellé;Montant de la dépense|Eau;1",
    ],
)
def test_an_unambiguous_table_gives_its_year_and_paid_amount(table: str) -> None:
    assert parse_table(table) == [(2026, 1)]


@pytest.mark.parametrize("table", ["Date;Libellé;Payé|12/03/2027;Eau;1", "Libellé;Réalisé 2026-2027|Eau;1"])
def test_the_financial_year_comes_from_a_date_or_a_header(table: str) -> None:
    assert parse_table(table, year_to=2027, closed_on=date(2028, 8, 31)) == [(2026, 1)]


def test_headers_of_two_different_years_are_refused_for_a_two_year_grant() -> None:
    with pytest.raises(UserError, match="Budget 2027"):
        parse_table("Libellé;Réalisé 2026;Budget 2027|Eau;1;2", year_to=2027)
