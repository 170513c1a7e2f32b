"""Test parsing the cells of an imported file, one by one or a column at a time."""

from __future__ import annotations

from collections.abc import Callable
from typing import Any

import pytest
from hypothesis import given
from hypothesis import strategies as st

from secretariat.core.errors import UserError
from secretariat.features.members.fields.cell_parsers import parse_column
from secretariat.features.members.fields.importable_fields import BY_KEY

pytestmark = pytest.mark.quick

_TEXTS = st.lists(st.text("aé’ \u00a0\t\u202f", max_size=6), max_size=8)


@given(_TEXTS)
def test_parsing_a_column_gives_the_same_values_as_parsing_each_cell(cells: list[str]) -> None:
    read = BY_KEY["street"].read
    unreadable: set[int] = set()
    assert [value or "" for value in parse_column(cells, read, None, unreadable)] == [read(cell) for cell in cells]
    assert not unreadable


@pytest.mark.parametrize("with_memory", [True, False])
def test_parsing_a_column_reports_the_positions_of_unreadable_cells(with_memory: bool) -> None:
    read: Callable[[str], Any] = BY_KEY["headcount"].read
    unreadable: set[int] = set()
    values = parse_column(["12", "douze", "", "12", "douze"], read, {} if with_memory else None, unreadable)
    assert [values[0], values[2], values[3]] == [12, None, 12]
    assert unreadable == {1, 4}


def test_a_mailto_prefix_is_removed_from_an_email() -> None:
    assert BY_KEY["email"].read("mailto:contact@Atelier.FR") == "contact@atelier.fr"


def test_a_fractional_headcount_is_refused() -> None:
    with pytest.raises(UserError, match=r"1\.5"):
        BY_KEY["headcount"].read("1.5")
