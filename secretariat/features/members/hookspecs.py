"""Declare the hooks through which higher features take part in the actions on members."""

from __future__ import annotations

from collections.abc import Callable, Collection, Iterable, Iterator, Mapping, Sequence
from dataclasses import dataclass
from datetime import date
from decimal import Decimal
from typing import TYPE_CHECKING, Any, NamedTuple, Protocol

from secretariat.core.registry import Hook

if TYPE_CHECKING:
    from sqlalchemy.orm import Session

    from secretariat.db.unit_of_work import WriteUnit
    from secretariat.features.members.importing.rows import Difference, ListedPaymentsSummary, RateAnswer
    from secretariat.formats.table_reader import ParsedTable
    from secretariat.importing.values import ValueAnswers, ValueQuestion


WRITE_OFF_DEBTS: Hook[Callable[[WriteUnit, int, date, str], None]] = Hook()
"""Cancel what the party with this id still owes, on a date and for a reason, when the user asks for it on leaving."""

BEFORE_DELETION: Hook[Callable[[WriteUnit, Sequence[int]], None]] = Hook()
"""Remove the rows that the program created by itself for the parties with these ids, which are about to be deleted."""

LATER_JOINERS: Hook[Callable[[Session, int], Collection[int]]] = Hook()
"""Return the party ids of the members who joined for a later season than the one that starts in this year."""

ADD_TASKS: Hook[Callable[[WriteUnit, int, Sequence[tuple[str, date | None]]], None]] = Hook()
"""Create the tasks, given as (text, due date), that were typed in the form of the party with this id."""

TICKET_LIST_CHECKS: Hook[Callable[[Sequence[str]], bool]] = Hook()
"""Return whether a file with these column headers holds tickets, and must not be imported as members."""


class ListedMember(NamedTuple):
    """Hold one imported line, whose cells may tell of a payment.

    Persons are given by reference: the party id, or a negative number for a new member.

    Attributes:
        values: The member's imported fields.
        rate_sharers: The persons who owe one household rate with this member, this member included.
        couple: The two people of a line that was split; else empty.
        own_columns: The columns of a split line that held one value for each person.
    """

    position: int
    cells: Sequence[str]
    ref: int
    values: Mapping[str, Any]
    rate_sharers: frozenset[int]
    couple: frozenset[int] = frozenset()
    own_columns: frozenset[int] = frozenset()


@dataclass(frozen=True, slots=True, kw_only=True)
class LinePaymentsPreview:
    """Hold the payments and warnings that one imported line yields; ``columns`` are fully used by them."""

    columns: tuple[int, ...] = ()
    payments: tuple[Difference, ...] = ()
    warnings: tuple[str, ...] = ()


class ListedPayments(Protocol):
    """Read the payments in the columns of an imported member list."""

    @property
    def notes(self) -> Collection[str]: ...

    @property
    def recorded(self) -> int: ...

    @property
    def columns(self) -> frozenset[int]:
        """Return the columns that describe the payments of years that can take them."""

    @property
    def rate_amounts(self) -> Mapping[str, Decimal]:
        """Return the amount of each rate of the current year, by name, in display order."""

    def read_price(self, cells: Sequence[str]) -> Decimal | None:
        """Return the amount asked of a member, if a column other than that of the payment gives it."""

    def compare(
        self, lines: Iterable[ListedMember], new_rates: Sequence[RateAnswer], *, was_imported: bool
    ) -> Iterator[tuple[int, LinePaymentsPreview]]:
        """Yield the position and the preview of each line that tells of dues."""

    def list_value_questions(self) -> Sequence[ValueQuestion]:
        """Return one question per value of the compared lines that says neither paid nor unpaid."""

    def summarize(self) -> ListedPaymentsSummary: ...

    def record(self, unit: WriteUnit, new_ids: Mapping[int, int], file_name: str, paid_on: date) -> dict[int, str]:
        """Record the payments, and return why some lines could not be recorded, by position.

        ``new_ids`` gives the party ids of the new members by reference. ``paid_on`` dates the undated payments.
        """


ADD_RATES: Hook[Callable[[WriteUnit, Sequence[RateAnswer], date], None]] = Hook()
"""Add rates to those in force on a date."""

LISTED_PAYMENTS: Hook[Callable[[Session, ParsedTable, Sequence[str], date, ValueAnswers], ListedPayments]] = Hook()
"""Return the reader of the payments in a member list, given the field key of each column, today's date and the
user's answers about unknown values."""
