"""Test that a list whose rows were updated shows the same as a list built from the final rows."""

from __future__ import annotations

from types import SimpleNamespace

from hypothesis import given, settings
from hypothesis import strategies as st

from secretariat.ui.kit.filtered_list_card import FilteredListCard
from secretariat.ui.widgets.table_column import TableColumn

STATES = st.tuples(st.sampled_from(("ana", "bob", "nab")), st.booleans())


def build_card(chip: str, text: str, rows: list[SimpleNamespace]) -> FilteredListCard:
    chips = [("all", "Tout", lambda _row: True), ("owing", "Dû", lambda row: row.owes)]
    name = TableColumn(key="name", title=lambda: "Nom", text=lambda row: row.name)
    list_card = FilteredListCard([name], chips, hint="", name="Liste", nothing="Rien")
    list_card.set_rows(rows)
    list_card.select_filter(chip)
    list_card.model.set_search(text)
    return list_card


def read_card(shown: FilteredListCard) -> object:
    return shown.model.shown_rows(), shown.chips.chip("owing").text(), shown.get_total_if_filtered()


@settings(max_examples=25)
@given(
    st.lists(STATES, min_size=5, max_size=5),
    st.lists(st.tuples(st.integers(0, 4), STATES), min_size=1),
    st.sampled_from(("all", "owing")),
    st.sampled_from(("", "na")),
)
def test_rows_and_counts_are_those_of_a_fresh_list(
    states: list[tuple[str, bool]], changes: list[tuple[int, tuple[str, bool]]], chip: str, text: str
) -> None:
    rows = [SimpleNamespace(id=index, name=name, owes=owes) for index, (name, owes) in enumerate(states)]
    updated_card = build_card(chip, text, rows)

    for index, (name, owes) in changes:
        rows[index] = SimpleNamespace(id=index, name=name, owes=owes)
        updated_card.set_rows(rows)

    assert read_card(updated_card) == read_card(build_card(chip, text, rows))
