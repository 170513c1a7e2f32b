"""Declare the hooks through which privacy and merge learn what a feature stores about people."""

from __future__ import annotations

from collections.abc import Callable, Iterable, Sequence
from datetime import date, datetime
from typing import TYPE_CHECKING, NamedTuple

from secretariat.core.registry import Hook

if TYPE_CHECKING:
    from sqlalchemy.orm import Session

    from secretariat.db.model_base import Record
    from secretariat.db.personal_data import PersonalDataSpec


class ExternalPerson(NamedTuple):
    """Describe a person who has no record, and is known from row ``row_id`` of a feature's ``table``.

    Retention runs from ``last_active``: the last dealings with the person, or the deletion of the row.
    """

    table: str
    row_id: int
    name: str
    email: str
    last_active: date | datetime
    organisation: str = ""
    is_deleted: bool = False


class RowCounter(NamedTuple):
    """Describe how a merge preview announces the rows of a table, as in « 3 notes »."""

    kind: type[Record]
    icon: str
    format_count: Callable[[int], str]


PERSONAL_DATA: Hook[Sequence[PersonalDataSpec]] = Hook("models", "personal_data")
"""Declare every table of the feature, each after those that it takes its owners from. Runs even when switched off.

The order is also that of the sections in a person's export. The default ``order`` comes after all tables of the
always-on features.
"""

EXTERNAL_PEOPLE: Hook[Callable[[Session], Iterable[ExternalPerson]]] = Hook()
"""List the people without a record, so that they can be exported and erased. Runs even when switched off."""

MERGE_COUNTERS: Hook[Callable[[], RowCounter]] = Hook()
"""Add a table to the previews of merging and unmerging. Its rows move regardless, by the ``info`` of their columns."""
