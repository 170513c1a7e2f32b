"""Test which sheet of a workbook is read."""

from __future__ import annotations

import pytest

from secretariat.formats.table_types import Row
from secretariat.formats.worksheet_choice import choose_worksheet

pytestmark = pytest.mark.quick

PEOPLE = [Row(1, ("Nom", "Prénom", "E-mail")), Row(2, ("Roy", "Léa", "lea@example.org"))]


@pytest.mark.parametrize(
    ("row_counts", "chosen"),
    [
        ({"Bureau": 1, "Adhérents": 2}, "Adhérents"),
        ({"Membres du bureau": 6, "Liste": 5}, "Liste"),
        ({"Anciens adhérents": 200, "Actifs": 50}, "Actifs"),
        ({"Adhérents": 50, "Contacts": 90}, "Adhérents"),
        ({"Feuil1": 3, "Feuil2": 40}, "Feuil2"),
        ({"Adhérents 2025": 60, "Bureau": 4, "Adhérents 2026": 12}, "Adhérents 2026"),
    ],
)
def test_the_sheet_that_looks_most_like_the_current_list_is_chosen(row_counts: dict[str, int], chosen: str) -> None:
    assert choose_worksheet({name: (PEOPLE, count) for name, count in row_counts.items()}) == chosen
