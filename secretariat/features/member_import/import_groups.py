"""Find or create the categories and colleges that the lines of an import name."""

from __future__ import annotations

from collections.abc import Callable, Iterable, Mapping, Sequence
from typing import Any

from sqlalchemy import select
from sqlalchemy.orm import Session

from secretariat.core.i18n import _
from secretariat.core.structs import Struct
from secretariat.core.text_normalization import group_key
from secretariat.db.unit_of_work import WriteUnit
from secretariat.features.members.models import Category, College

_UNSAVED_CATEGORY_ID = 0  # no stored category has it


class ImportGroupIds(Struct):
    """Hold the ids of the categories and colleges of an import, by normalized name."""

    categories: dict[str, int]
    colleges: dict[str, int]
    default_category: int

    @classmethod
    def get_or_create(cls, unit: WriteUnit, lines: Iterable[Mapping[str, Any]]) -> ImportGroupIds:
        """Load the category and college ids, creating those that the imported lines name but do not exist."""
        categories = _load_categories(unit.session)
        colleges = {group_key(row.name): row.id for row in unit.session.query(College)}
        all_lines = list(lines)

        category_ids = {key: row.id for key, row in categories.items()}
        for key, name in _collect_group_names(all_lines, "category").items():
            if key not in category_ids:
                category_ids[key] = unit.add(Category(name=name, position=len(category_ids))).id

        for key, name in _collect_group_names(all_lines, "college").items():
            if key not in colleges:
                colleges[key] = unit.add(College(name=name, position=len(colleges))).id

        default = _find_default_category_id(categories.values()) or next(iter(category_ids.values()), None)
        if default is None:
            default = unit.add(Category(name=_("Member"), position=0)).id
        return cls(category_ids, colleges, default)


def _collect_group_names(lines: Sequence[Mapping[str, Any]], field_key: str) -> dict[str, str]:
    """Return the first spelling of each name that the lines give for a field, by normalized name."""
    names: dict[str, str] = {}
    for name in dict.fromkeys([values[field_key] for values in lines if field_key in values]):
        if name:
            names.setdefault(group_key(name), name)
    return names


def _load_categories(session: Session) -> dict[str, Category]:
    return {group_key(row.name): row for row in session.query(Category).order_by(Category.position, Category.id)}


def _find_default_category_id(categories: Iterable[Category]) -> int | None:
    """Return the id of the first non-honorary category, used when a line names no category."""
    return next((row.id for row in categories if not row.is_honorary), None)


def load_usual_rate_names(session: Session) -> list[str]:
    """Load the names of the rates that are not honorary, in display order."""
    return [row.name for row in _load_categories(session).values() if not row.is_honorary]


def build_category_finder(session: Session) -> Callable[[str], tuple[int, str]]:
    """Return a function that maps a cell's text to the ``(id, name)`` of a new member's category.

    The id is 0 for a category that does not exist yet. An empty cell gives the default category.
    """
    categories = _load_categories(session)
    default_id = _find_default_category_id(categories.values())
    by_key = {key: (row.id, row.name) for key, row in categories.items()}

    # Without a default category, an empty cell gives the first one.
    default = next(iter(by_key.values()), (_UNSAVED_CATEGORY_ID, ""))
    for row in categories.values():
        if row.id == default_id:
            default = (row.id, row.name)
    by_key[""] = default
    return lambda name: by_key.get(group_key(name), (_UNSAVED_CATEGORY_ID, name))


def find_new_categories(session: Session, created: Sequence[Mapping[str, Any]]) -> list[str]:
    """Return the sorted names of the categories that the imported members would create.

    The list is empty if the association has no category yet.
    """
    names = dict.fromkeys(values["category"] for values in created if values.get("category"))
    if not names:
        return []
    existing_keys = {group_key(name) for name in session.scalars(select(Category.name))}
    if not existing_keys:
        return []

    wanted = {group_key(name): name for name in reversed(names)}  # the first spelling wins
    return sorted(name for key, name in wanted.items() if key not in existing_keys)
