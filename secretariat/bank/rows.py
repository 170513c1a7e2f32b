"""What is shown of the accounts, their statements and their lines."""

from __future__ import annotations

from dataclasses import dataclass
from datetime import date
from decimal import Decimal

from secretariat.bank.rules import Finding
from secretariat.bank.rules.known import Movement
from secretariat.bank.rules.proposals import Proposal, Share


@dataclass(frozen=True, slots=True, kw_only=True)
class AccountRow:
    """An account with its lines counted, and its last balance that a file told."""

    id: int
    name: str
    number: str
    currency: str
    is_online: bool
    line_count: int = 0
    last_on: date | None = None
    balance: Decimal | None = None
    balance_on: date | None = None


@dataclass(frozen=True, slots=True, kw_only=True)
class StatementRow:
    """What one file told of one account."""

    id: int
    account_id: int
    file_name: str
    first_on: date
    last_on: date
    line_count: int
    total: Decimal
    opening: Decimal | None
    closing: Decimal | None
    closing_on: date | None
    unread_count: int | None


@dataclass(frozen=True, slots=True, kw_only=True)
class LineRow:
    """One movement; money that came in is above zero."""

    id: int
    account: str
    booked_on: date
    amount: Decimal
    currency: str
    text: str
    payer: str
    iban: str
    email: str
    reference: str


@dataclass(frozen=True, slots=True, kw_only=True)
class AccountFinding:
    """What is missing, and in which account; of ``files`` that disagree, a ``line`` that only one of them has."""

    account: AccountRow
    finding: Finding
    files: tuple[str, ...] = ()
    line: Movement | None = None


@dataclass(frozen=True, slots=True, kw_only=True)
class TakenStatement:
    """What became of one account of a file: of ``line_count`` movements, those that were new.

    ``unread`` names the first of the lines that could not be read, each with its place in the file.
    """

    account: str
    currency: str
    first_on: date | None
    last_on: date | None
    line_count: int
    added_count: int
    total: Decimal
    opening: Decimal | None
    closing: Decimal | None
    pending_count: int
    foreign_count: int
    unread_count: int
    unread: tuple[tuple[int, str], ...]


@dataclass(frozen=True, slots=True, kw_only=True)
class TakenFile:
    """What a file brought; nothing was written when the user only wanted to know."""

    file_name: str
    statements: tuple[TakenStatement, ...]
    is_doubled: bool
    is_written: bool
    findings: tuple[AccountFinding, ...] = ()
    stale_on: date | None = None  # its last day, when that is so long ago that the file may be the wrong one

    @property
    def added_count(self) -> int:
        return sum(each.added_count for each in self.statements)

    @property
    def line_count(self) -> int:
        return sum(each.line_count for each in self.statements)


@dataclass(frozen=True, slots=True, kw_only=True)
class MatchRow:
    """A line that waits, with its ``proposals``, the best first; or one that its ``shares`` explain.

    Where its day is or was locked, what it is ``counts_on`` a later one; it ``is_locked`` once that no longer changes.
    """

    id: int
    account_id: int
    currency: str
    line: Movement
    proposals: tuple[Proposal, ...] = ()
    shares: tuple[Share, ...] = ()
    matched_by: str = ""
    matched_on: date | None = None
    is_remembered: bool = True
    is_locked: bool = False
    counts_on: date | None = None

    @property
    def is_certain(self) -> bool:
        return bool(self.proposals) and self.proposals[0].is_certain


@dataclass(frozen=True, slots=True, kw_only=True)
class AccountSheet:
    """An account with its latest statement, the oldest of the lines that wait, and the last that were explained.

    ``paid_out_on`` is the day on which a bank received what HelloAsso's latest file tells, less the ``fees`` in it.
    """

    account: AccountRow
    currency: str
    statement: StatementRow | None
    statements: tuple[StatementRow, ...]
    waiting_count: int
    waiting: tuple[MatchRow, ...]
    explained: tuple[MatchRow, ...]
    findings: tuple[AccountFinding, ...]
    has_two_balances: bool  # one alone proves nothing
    paid_out_on: date | None
    fees: tuple[Decimal, ...]

    @property
    def strangers(self) -> list[MatchRow]:
        """The orders of HelloAsso whose payer is nobody that the file knows."""
        return [each for each in self.waiting if each.line.is_online and each.line.amount > 0 and not each.proposals]


@dataclass(frozen=True, slots=True, kw_only=True)
class BankSheet:
    """« Banque »."""

    accounts: tuple[AccountSheet, ...]
    is_demonstration: bool = False

    @property
    def waiting_count(self) -> int:
        return sum(each.waiting_count for each in self.accounts)
