"""Guess the columns of a list of members that has no headers, from their cells and their order."""

from __future__ import annotations

from collections.abc import Sequence

from secretariat.core.name_recognition import is_organisation_name
from secretariat.importing import cells
from secretariat.importing.cells import are_mostly, are_people, compute_share
from secretariat.importing.columns import ImportColumn, find_own_columns, list_neighbour_keys
from secretariat.importing.fields import Subject

_HEADERLESS_TESTS = {
    "born_on": cells.build_cell_test(r"\d\d?/\d\d?/19\d\d|19\d\d-\d\d-\d\d"),
    "joined_on": cells.is_date,
    "siret": cells.build_cell_test(r"(?:\d ?){14}"),
    "siren": cells.build_cell_test(r"[1-9](?: ?\d){8}"),
    "website": cells.build_cell_test(r"(?:https?://|www\.)\S+"),
    "postcode": cells.is_postcode,
    "street": cells.is_street,
}

_MIN_HEADERLESS_SHARE = 4 / 5  # of the cells that must fit a field when no header names it
_is_licence = cells.build_cell_test(r"[a-z]{0,3}\W?\d{4,}\W?[a-z]{0,3}")
_MAX_RELATIVES = 8  # more people who share a word are in one club, not in one family


def list_free_texts(columns: Sequence[ImportColumn]) -> list[ImportColumn]:
    """Return the columns of text about the member that have no field yet."""
    free = [column for column in columns if not column.key and not column.is_technical]
    return [column for column in free if column.subject is Subject.SELF and are_mostly(cells.is_text, column.cells)]


def guess_without_headers(columns: Sequence[ImportColumn]) -> None:
    """Guess what cells do not prove alone: the address, the dates, and the name in the most varied text."""
    for key, test in _HEADERLESS_TESTS.items():
        free = (column for column in columns if not column.key)
        fitting = next((column for column in free if compute_share(test, column.cells) >= _MIN_HEADERLESS_SHARE), None)
        if fitting and not find_own_columns(columns, key):
            fitting.key = key

    phones = find_own_columns(columns, "phone")
    if len(phones) > 1:
        phones[1].key = "mobile"

    # The town follows the postcode and the street precedes it. The first text is left for the name.
    texts = list_free_texts(columns)
    for column in find_own_columns(columns, "postcode"):
        for offset, key in ((1, "city"), (-1, "street")):
            for other in texts[1:]:
                if other.index == column.index + offset and not find_own_columns(columns, key):
                    other.key = key

    if texts := [column for column in list_free_texts(columns) if not are_mostly(_is_licence, column.cells)]:
        _guess_names(columns, texts)
    for column in list_free_texts(columns):
        if compute_share(cells.is_town, column.cells) >= _MIN_HEADERLESS_SHARE:
            column.key = "city"

    numbers = [column for column in columns if not column.key and are_mostly(str.isdecimal, column.cells)]
    if len(numbers) == 1 and 1 < len(numbers[0].cells) == len(set(numbers[0].cells)):
        numbers[0].key = "number"


def _guess_names(columns: Sequence[ImportColumn], texts: Sequence[ImportColumn]) -> None:
    name = max(texts, key=lambda column: len(set(column.cells)))
    beside_first_name = [column for column in texts if "first_name" in list_neighbour_keys(columns, column)]
    following = next((column for column in texts if column.index == name.index + 1), None)
    third = next((column for column in texts if column.index == name.index + 2), None)

    if beside_first_name:
        not_towns = (column for column in texts if not are_mostly(cells.is_town, column.cells))
        candidates = (column for column in (*beside_first_name, *not_towns) if _may_hold_family_names(column))
        last_name = next(candidates, beside_first_name[0])
        last_name.key = "last_name"
        if name.index < last_name.index and _is_varied(name):  # a firm, followed by its representative
            name.key = "name"
    elif following and third and _holds_first_names(third) and not _holds_first_names(following):
        # one line proves nothing alone
        name.key = "name"
        following.key = "last_name"
        third.key = "first_name"
    elif following and cells.are_name_halves(name.cells, following.cells):
        name.key = "last_name"
        following.key = "first_name"
    else:
        name.key = "full_name" if are_people(name.cells, are_expected=True) else "name"


def _may_hold_family_names(column: ImportColumn) -> bool:
    """Return whether a column has short names, other than that of a club on most lines."""
    is_shared = not _is_varied(column) and (len(column.cells) > _MAX_RELATIVES or are_mostly(_has_space, column.cells))
    return are_mostly(_may_be_family_name, column.cells) and not is_shared


def _may_be_family_name(cell: str) -> bool:
    return len(cell.split()) <= 2 and not any(map(str.isdigit, cell)) and not is_organisation_name(cell)


def _has_space(cell: str) -> bool:
    return " " in cell


def _is_varied(column: ImportColumn) -> bool:
    return len(set(column.cells)) * 2 > len(column.cells)


def _holds_first_names(column: ImportColumn) -> bool:
    return are_mostly(cells.is_first_name_cell, column.cells)
