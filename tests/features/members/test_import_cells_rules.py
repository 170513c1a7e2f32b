"""Cells of imported files, read one by one or a column at a time."""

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
def test_a_column_of_texts_is_read_as_its_cells_are(cells: list[str]) -> None:
    read = BY_KEY["street"].read
    odd: set[int] = set()
    assert [value or "" for value in parse_column(cells, read, None, odd)] == [read(cell) for cell in cells]
    assert not odd


@pytest.mark.parametrize("with_memory", [True, False])
def test_a_cell_that_cannot_be_read_is_told_by_its_place(with_memory: bool) -> None:
    read: Callable[[str], Any] = BY_KEY["headcount"].read
    odd: set[int] = set()
    values = parse_column(["12", "douze", "", "12", "douze"], read, {} if with_memory else None, odd)
    assert values[:1] + values[2:4] == [12, None, 12]
    assert odd == {1, 4}


def test_a_cell_behind_mailto_is_an_address_and_half_jobs_are_no_number() -> None:
    assert BY_KEY["email"].read("mailto:contact@Atelier.FR") == "contact@atelier.fr"
    with pytest.raises(UserError, match=r"1\.5"):
        BY_KEY["headcount"].read("1.5")
