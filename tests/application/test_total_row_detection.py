"""Test that the imports of members, participants and expenses agree on which rows are totals."""

from __future__ import annotations

import pytest

from secretariat.application import Application
from secretariat.core.errors import UserError
from secretariat.core.total_row_detection import is_total_label
from secretariat.features.association.commands import CreateAssociation
from secretariat.features.events.rules.participant_import.participant_line import is_summary_label
from secretariat.features.grants.expense_import import parse_expense_table
from tests.helpers.services.grants import granted, row
from tests.helpers.services.tickets_sample import build_list_import, plan_list_import, prepare_workshop

pytestmark = pytest.mark.both_databases

TOTALS = (
    "TOTAL :",
    "Grand total",
    "Montant total",
    "Subtotal",
    "Sous-total Niort",
    "Total des achats",
    "Total TTC",
    "Total membres",
    "Total charges de personnel",
    "Total 2027",
)
FIRMS = ("Total Énergies", "TotalEnergies SE", "Total Direct Énergie", "Station Total", "Total SA")


@pytest.mark.parametrize("name", [*TOTALS, *FIRMS])
def test_total_label_is_distinguished_from_a_company_name(name: str) -> None:
    assert is_total_label(name) == is_summary_label(name) == (name in TOTALS)


def test_supplier_named_total_stays_an_expense_unless_its_amount_sums_the_others(app: Application) -> None:
    app.association.create_association(CreateAssociation(name="Arvenne Numérique"))
    lines = [
        *zip(FIRMS, (1, 20, 300, 4000, 50_000), strict=True),
        ("Total carburant", 54_321),
        *((name, 7) for name in TOTALS),
    ]
    expenses = parse_expense_table(("Libellé", "Payé"), lines, row(app, granted(app)))
    assert tuple(expense.label for expense in expenses) == FIRMS


def parse_expense_labels(app: Application, table: str) -> list[str]:
    """Return the labels of the expenses in a table whose rows are separated by ``|`` and cells by ``;``."""
    app.association.create_association(CreateAssociation(name="Arvenne Numérique"))
    lines = [line.split(";") for line in table.split("|")]
    return [
        expense.label for expense in parse_expense_table(("Compte", "Libellé", "Payé"), lines, row(app, granted(app)))
    ]


@pytest.mark.parametrize(
    "footer",
    [
        pytest.param("6132;Total compte 6132;300", id="total of an account"),
        pytest.param(";Coût total;300", id="total as the last word"),
        pytest.param(";Dépenses totales;300", id="total in the plural"),
        pytest.param("74;Région;900|;Total subventions;900", id="an income and its total"),
    ],
)
def test_total_row_is_not_an_expense_whatever_its_label(app: Application, footer: str) -> None:
    assert parse_expense_labels(app, f"6132;Loyer;200|6132;Salle;100|{footer}") == ["Loyer", "Salle"]


@pytest.mark.parametrize(
    "table",
    [";Total locaux;300|;Loyer;200|;Salle;100", ";Loyer;200|;Salle;99|;Total locaux;300"],
    ids=["total above its rows", "wrong sum"],
)
def test_total_that_does_not_sum_the_rows_above_is_refused(app: Application, table: str) -> None:
    with pytest.raises(UserError, match="Total locaux"):
        parse_expense_labels(app, table)


def test_total_row_is_not_imported_as_a_participant(app: Application) -> None:
    lines = ("Nom;Payé", "Luc Roy;90", "Total Énergies;90", "Total chèques;180")
    plan = plan_list_import(app, build_list_import(prepare_workshop(app), *lines))
    assert [step.money for step in plan.steps] == [90, 90]
