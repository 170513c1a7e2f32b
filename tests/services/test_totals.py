"""Lists of members, of participants and of expenses agree on what a total is."""

from __future__ import annotations

import pytest

from secretariat.application import Application
from secretariat.association.commands import CreateAssociation
from secretariat.base.totals import is_total
from secretariat.events.rules.lists.lines import is_sum
from secretariat.subsidies.transfer import listed_expenses
from tests.services.test_subsidies import granted, row

TOTALS = ("TOTAL :", "Grand total", "Montant total", "Subtotal", "Sous-total Niort", "Total des achats", "Total TTC",
          "Total membres", "Total charges de personnel", "Total 2027")  # fmt: skip
FIRMS = ("Total Énergies", "TotalEnergies SE", "Total Direct Énergie", "Station Total", "Total SA")


@pytest.mark.parametrize("name", [*TOTALS, *FIRMS])
def test_a_total_is_told_from_a_firm(name: str) -> None:
    assert is_total(name) == is_sum(name) == (name in TOTALS)


def test_a_supplier_stays_among_the_expenses_unless_its_line_sums_others_up(app: Application) -> None:
    app.association.create_association(CreateAssociation(name="Arvenne Numérique"))
    lines = [*zip(FIRMS, (1, 20, 300, 4000, 50_000), strict=True), ("Total carburant", 54_321),
             *((name, 7) for name in TOTALS)]  # fmt: skip
    found = listed_expenses(("Libellé", "Payé"), lines, row(app, granted(app)))
    assert tuple(each.label for each in found) == FIRMS
