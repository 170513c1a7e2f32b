"""Test that the imports of members and participants agree on which rows are totals."""

from __future__ import annotations

import pytest

from secretariat.application import Application
from secretariat.core.total_row_detection import is_total_label
from secretariat.features.events.rules.participant_import.participant_line import is_summary_label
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


def test_total_row_is_not_imported_as_a_participant(app: Application) -> None:
    lines = ("Nom;Payé", "Luc Roy;90", "Total Énergies;90", "Total chèques;180")
    plan = plan_list_import(app, build_list_import(prepare_workshop(app), *lines))
    assert [step.money for step in plan.steps] == [90, 90]
