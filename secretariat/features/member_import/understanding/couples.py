"""Split a line that names two people, such as « Michel et Annie DUVAL », into one line for each."""

from __future__ import annotations

import re
from collections.abc import Mapping, Sequence
from typing import NamedTuple

from secretariat.core.name_recognition import is_civility, is_first_name
from secretariat.features.members.fields.importable_fields import KEPT_AS_EXTRA
from secretariat.features.members.rules.field_definitions import (
    CONTACT_FACTS,
    PERSONAL_ID,
    list_fields_tagged,
)
from secretariat.features.members.rules.name_parsing import UNKNOWN_ORDER, FullName, NameOrder, split_full_name

_AND = re.compile(r"\s+(?:et|and)\s+|\s*[&+/]\s*", re.IGNORECASE)
_TWO_CIVILITIES = re.compile(
    r"(?P<first>\w+\.?)(?:\s+et\s+|\s*[&+/]\s*)(?P<second>\w+\.?)(?:\s+(?P<rest>.*))?", re.IGNORECASE
)
_TWO_VALUES = re.compile(r"\s+(?:/|et|&)\s+|\s*[\n;]\s*|(?<=[^\W\d])/(?=[^\W\d])")
WHOLE_NAME_KEYS = ("listed_name", "full_name")
_PERSONAL_KEYS = (*list_fields_tagged(PERSONAL_ID), "mobile", "profession")
"""Fields whose single value cannot belong to both people."""
_SPLIT_KEYS = frozenset((*_PERSONAL_KEYS, *CONTACT_FACTS, "category", KEPT_AS_EXTRA))


class CoupleLine(NamedTuple):
    """Hold the names and cells of the two people of a line.

    ``own_columns`` held one value for each. ``unassigned`` lists the ``(field key, cell)`` that go to neither.
    """

    names: tuple[FullName, FullName]
    cells: tuple[tuple[str, ...], tuple[str, ...]]
    own_columns: frozenset[int]
    unassigned: tuple[tuple[str, str], ...]


def split_couple_line(keys: Sequence[str], cells: Sequence[str], orders: Mapping[str, NameOrder]) -> CoupleLine | None:
    """Split a line in two, or return None if it names one person.

    ``orders`` holds the order of each column of whole names, by field key.
    """
    by_key = dict(zip(keys, cells, strict=True))
    whole_key = next((key for key in WHOLE_NAME_KEYS if by_key.get(key)), "")
    civility = by_key.get("civility", "")
    first_name = by_key.get("first_name", "")
    name = by_key[whole_key] if whole_key else by_key.get("last_name", "")
    if not _AND.search(f"{civility} {first_name} {name}"):
        return None

    civilities: Sequence[str] = ()
    texts = []
    for text in (civility, first_name, name):
        match = _TWO_CIVILITIES.fullmatch(text)
        if match and is_civility(match["first"]) and is_civility(match["second"]):
            civilities = (match["first"], match["second"])
            text = match["rest"] or ""
        texts.append(text)
    _civility, first_name, name = texts

    if whole_key or (not first_name and _AND.search(name)):
        names = _split_whole_name(name, orders.get(whole_key, UNKNOWN_ORDER))
    else:
        names = _pair_names(first_name, name)

    if civilities and len(names) == 1:  # the first name of « M. et Mme Michel DUVAL » is his
        names.append(_build_name("", names[0].last_name))
    if len(names) != 2 or not all(person.last_name and (person.first_name or civilities) for person in names):
        return None

    if civilities:
        names = [person._replace(civility=title) for person, title in zip(names, civilities, strict=True)]
    return _share_cells(keys, cells, (names[0], names[1]))


def _build_name(first_name: str, last_name: str) -> FullName:
    return FullName("", first_name, last_name, "")


def _pair_names(first_name_cell: str, last_name_cell: str) -> list[FullName]:
    """Return the one or two names in cells such as « Michel et Annie » and « DUVAL »."""
    first_names = _AND.split(first_name_cell)
    last_names = _AND.split(last_name_cell)
    names = [_build_name(first_names[0], last_names[0])]
    if len(first_names) == 2 and len(last_names) <= 2:
        names.append(_build_name(first_names[1], last_names[-1]))
    return names


def _split_whole_name(text: str, order: NameOrder) -> list[FullName]:
    """Return the names in « Michel et Annie DUVAL », « DUVAL Michel et Annie » or « Paul ROY et Eva GUY »."""
    parts = _AND.split(text)
    if len(parts) != 2:
        return [split_full_name(text, order)] if len(parts) == 1 and text else []

    left, right = parts
    if _is_only_first_name(left):
        second = split_full_name(right, NameOrder(family_first=False))
        return [_build_name(left, second.last_name), second]
    if _is_only_first_name(right):
        first = split_full_name(left, NameOrder(family_first=True))
        return [first, _build_name(right, first.last_name)]
    return [split_full_name(part, order) for part in parts]


def _is_only_first_name(text: str) -> bool:
    words = text.split()
    return len(words) == 1 or (text.istitle() and all(map(is_first_name, words)) and words[0] in ("Jean", "Marie"))


def _share_cells(keys: Sequence[str], cells: Sequence[str], names: tuple[FullName, FullName]) -> CoupleLine:
    """Give « Basse / Alto » one value to each person, and copy the other cells unless they are personal."""
    pairs: list[Sequence[str]] = []
    own_columns = set()
    unassigned = []
    for index, (key, cell) in enumerate(zip(keys, cells, strict=True)):
        if key in FullName._fields:
            pairs.append([getattr(name, key) for name in names])
        elif key in WHOLE_NAME_KEYS:  # capitals keep the order of the column from applying again
            pairs.append([f"{name.first_name.title()} {name.last_name.upper()}".strip() for name in names])
        elif key in _SPLIT_KEYS and len(parts := _TWO_VALUES.split(cell)) == 2:
            pairs.append(parts)
            own_columns.add(index)
        elif key in ("born_on", "profession") and cell:
            pairs.append(("", ""))
            unassigned.append((key, cell))
        else:
            pairs.append((cell, "" if key in _PERSONAL_KEYS else cell))

    first, second = zip(*pairs, strict=True)
    return CoupleLine(names, (first, second), frozenset(own_columns), tuple(unassigned))
