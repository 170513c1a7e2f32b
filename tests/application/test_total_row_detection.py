"""Lists of members, of participants and of expenses agree on what a total is."""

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
def test_a_total_is_told_from_a_firm(name: str) -> None:
    assert is_total_label(name) == is_summary_label(name) == (name in TOTALS)


def test_a_supplier_stays_among_the_expenses_unless_its_line_sums_others_up(app: Application) -> None:
    app.association.create_association(CreateAssociation(name="Arvenne Numérique"))
    lines = [
        *zip(FIRMS, (1, 20, 300, 4000, 50_000), strict=True),
        ("Total carburant", 54_321),
        *((name, 7) for name in TOTALS),
    ]
    expenses = parse_expense_table(("Libellé", "Payé"), lines, row(app, granted(app)))
    assert tuple(expense.label for expense in expenses) == FIRMS


def expenses(app: Application, table: str) -> list[str]:
    app.association.create_association(CreateAssociation(name="Arvenne Numérique"))
    lines = [line.split(";") for line in table.split("|")]
    return [
        expense.label for expense in parse_expense_table(("Compte", "Libellé", "Payé"), lines, row(app, granted(app)))
    ]


@pytest.mark.parametrize(
    "foot",
    ["6132;Total compte 6132;300", ";Coût total;300", ";Dépenses totales;300", "74;Région;900|;Total subventions;900"],
)
def test_a_sum_is_no_expense_however_it_is_called(app: Application, foot: str) -> None:
    assert expenses(app, f"6132;Loyer;200|6132;Salle;100|{foot}") == ["Loyer", "Salle"]


@pytest.mark.parametrize("table", [";Total locaux;300|;Loyer;200|;Salle;100", ";Loyer;200|;Salle;99|;Total locaux;300"])
def test_a_total_that_its_figures_do_not_prove_is_not_taken_for_a_supplier(app: Application, table: str) -> None:
    with pytest.raises(UserError, match="Total locaux"):
        expenses(app, table)


def test_the_sum_of_some_participants_is_nobody(app: Application) -> None:
    lines = ("Nom;Payé", "Luc Roy;90", "Total Énergies;90", "Total chèques;180")
    assert [step.money for step in plan_list_import(app, build_list_import(prepare_workshop(app), *lines)).steps] == [
        90,
        90,
    ]
