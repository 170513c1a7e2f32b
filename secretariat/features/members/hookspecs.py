"""Declare the hooks through which higher features take part in the actions on members."""

from __future__ import annotations

from collections.abc import Callable, Collection, Iterable, Iterator, Mapping, Sequence
from dataclasses import dataclass
from datetime import date
from typing import TYPE_CHECKING, Any, Protocol

from secretariat.core.registry import Hook

if TYPE_CHECKING:
    from sqlalchemy.orm import Session

    from secretariat.db.store import Store
    from secretariat.db.unit_of_work import WriteUnit
    from secretariat.features.members.importing.rows import Difference
    from secretariat.formats.table_reader import ParsedTable


WRITE_OFF_DEBTS: Hook[Callable[[WriteUnit, int, date, str], None]] = Hook()
"""Cancel what the party with this id still owes, on a date and for a reason, when the user asks for it on leaving."""

BEFORE_DELETION: Hook[Callable[[WriteUnit, Sequence[int]], None]] = Hook()
"""Remove the rows that the program created by itself for the parties with these ids, which are about to be deleted."""

CATCH_UP: Hook[Callable[[Store], None]] = Hook()
"""Apply what has come due since the file was last used, after the scheduled states. Write only if there is a need."""

ADD_TASKS: Hook[Callable[[WriteUnit, int, Sequence[tuple[str, date | None]]], None]] = Hook()
"""Create the tasks, given as (text, due date), that were typed in the form of the party with this id."""

TICKET_LIST_CHECKS: Hook[Callable[[Sequence[str]], bool]] = Hook()
"""Return whether a file with these column headers holds tickets, and must not be imported as members."""


@dataclass(frozen=True, slots=True, kw_only=True)
class LinePaymentsPreview:
    """Hold the payments and warnings that one imported line yields; ``columns`` are fully used by them."""

    columns: tuple[int, ...] = ()
    payments: tuple[Difference, ...] = ()
    warnings: tuple[str, ...] = ()


class ListedPayments(Protocol):
    """Read the payments in the columns of an imported member list. ``parties`` maps line indexes to party ids."""

    @property
    def notes(self) -> Collection[str]: ...

    @property
    def recorded(self) -> int: ...

    def compare(
        self, lines: Iterable[tuple[int, Sequence[str], int, int]], values_of: Callable[[int], Mapping[str, Any]]
    ) -> Iterator[tuple[int, LinePaymentsPreview]]: ...

    def format_question(self) -> str: ...

    def record(self, unit: WriteUnit, parties: Mapping[int, int], file_name: str) -> dict[int, str]: ...

    def find_overpaid_lines(self, parties: Mapping[int, int]) -> list[int]: ...


LISTED_PAYMENTS: Hook[Callable[[Session, ParsedTable, Sequence[str], date], ListedPayments]] = Hook()
"""Return the reader of the payments in a member list, given the field key of each column and today's date."""
