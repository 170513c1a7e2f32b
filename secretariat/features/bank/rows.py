"""Define the read-only data of bank accounts, statements, lines and import results."""

from __future__ import annotations

from datetime import date
from decimal import Decimal

import msgspec

from secretariat.core.structs import Struct
from secretariat.features.bank.rules.deposit_contents import DepositContents
from secretariat.features.bank.rules.matching_types import BankMovement, Counterpart
from secretariat.features.bank.rules.proposals import BankLineShare, BankMatchProposal, MatchKind
from secretariat.features.bank.rules.statement_checks import StatementFinding
from secretariat.features.ledger.rules.kinds import CategoryKey
from secretariat.features.ledger.rules.result_parts import ResultPart
from secretariat.importing.left_out import LeftOutAmount
from secretariat.importing.payment_questions import PaymentQuestions


class BankAccountRow(Struct, frozen=True, kw_only=True):
    """Describe a bank account with its line count and last known balance."""

    id: int
    name: str
    number: str
    currency: str
    is_online: bool
    line_count: int = 0
    last_on: date | None = None
    balance: Decimal | None = None


class StatementRow(Struct, frozen=True, kw_only=True):
    """Describe the statement of one account from one imported file."""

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
    had_opening_balance: bool


class BankLineRow(Struct, frozen=True, kw_only=True):
    """Describe one bank transaction; incoming amounts are positive."""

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


class AccountFinding(Struct, frozen=True, kw_only=True):
    """Attach a statement issue to its account. For contradicting ``files``, ``line`` is only in the first."""

    account: BankAccountRow
    finding: StatementFinding
    files: tuple[str, ...] = ()
    line: BankMovement | None = None


class StatementImportResult(Struct, frozen=True, kw_only=True):
    """Hold the import result for one account of a file: ``added_count`` of ``line_count`` lines were new.

    ``unread`` lists the first unreadable lines as ``(position in the file, text)``.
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
    left_out: tuple[LeftOutAmount, ...] = ()  # only of a website's list of payments


class BankImportResult(Struct, frozen=True, kw_only=True):
    """Hold the result of importing a bank file; ``is_written`` is false for a dry run."""

    file_name: str
    statements: tuple[StatementImportResult, ...]
    is_doubled: bool
    is_written: bool
    findings: tuple[AccountFinding, ...] = ()
    order_notes: tuple[str, ...] = ()
    order_advice: tuple[str, ...] = ()
    payment_questions: PaymentQuestions | None = None  # if a list of online payments has new refunds
    stale_on: date | None = None  # last date in the file, if so old that the file may be the wrong one

    @property
    def added_count(self) -> int:
        return sum(statement.added_count for statement in self.statements)

    @property
    def line_count(self) -> int:
        return sum(statement.line_count for statement in self.statements)


class ReconciliationLineRow(Struct, frozen=True, kw_only=True):
    """Describe an unmatched bank line with its ``proposals``, best first, or a matched one with its ``shares``.

    ``counts_on`` is the later accounting date of a line dated in a locked period. ``is_locked`` is true once the match
    can no longer change. ``deposit`` is empty unless the line is an unmatched deposit of cheques.
    """

    id: int
    account_id: int
    currency: str
    line: BankMovement
    proposals: tuple[BankMatchProposal, ...] = ()
    shares: tuple[BankLineShare, ...] = ()
    matched_by: str = ""
    matched_on: date | None = None
    is_remembered: bool = True
    is_locked: bool = False
    counts_on: date | None = None
    deposit: DepositContents = msgspec.field(default_factory=DepositContents)

    @property
    def is_certain(self) -> bool:
        return bool(self.proposals) and self.proposals[0].is_certain

    @property
    def is_ignored(self) -> bool:
        return bool(self.shares) and self.shares[0].kind is MatchKind.IGNORED


class OutstandingItem(Struct, frozen=True, kw_only=True):
    """Describe a transaction that counts in the ledger but not on a statement."""

    id: int
    booked_on: date
    amount: Decimal
    name: str
    is_issued_cheque: bool


class BankReconciliation(Struct, frozen=True, kw_only=True):
    """Hold an account's sum at the end of ``on``: statement + outstanding items − lines to match = ledger.

    Money counted twice balances that sum too, so ``overdue`` holds the items that a statement should show by now.
    """

    account: str
    on: date
    statement_balance: Decimal | None
    outstanding: tuple[OutstandingItem, ...]
    waiting_total: Decimal
    book_balance: Decimal
    overdue: tuple[OutstandingItem, ...]
    postdated: tuple[date, ...]  # the dates of the matched lines whose money the ledger counts only after ``on``
    has_two_balances: bool  # otherwise the opening balance comes from the only one, which is compared with itself

    @property
    def difference(self) -> Decimal | None:
        """Return what the ledger holds beyond the sum, or None if no statement gives a balance."""
        if self.statement_balance is None:
            return None
        expected = self.statement_balance + sum(item.amount for item in self.outstanding) - self.waiting_total
        return self.book_balance - expected


class OnlineTotals(Struct, frozen=True, kw_only=True):
    """Hold the ledger's sum for an online account: opening + received − paid out = balance."""

    opening: Decimal
    paid_out: Decimal
    balance: Decimal

    @property
    def received(self) -> Decimal:
        """Return the payments less refunds and fees."""
        return self.balance + self.paid_out - self.opening


class BankAccountDetail(Struct, frozen=True, kw_only=True):
    """Hold an account with its statements, oldest unmatched lines and latest matched lines."""

    account: BankAccountRow
    currency: str
    statement: StatementRow | None
    statements: tuple[StatementRow, ...]
    waiting_count: int
    wrong_year_end: BankReconciliation | None = None
    unmatched: tuple[ReconciliationLineRow, ...]
    matched: tuple[ReconciliationLineRow, ...]
    findings: tuple[AccountFinding, ...]
    reconciliation: BankReconciliation | None  # None for HelloAsso and in another currency
    online_totals: OnlineTotals | None  # None for a bank and in another currency

    @property
    def unknown_payer_lines(self) -> list[ReconciliationLineRow]:
        """Return the unmatched HelloAsso orders whose payer is not recognised."""
        return [row for row in self.unmatched if row.line.is_online and row.line.amount > 0 and not row.proposals]


class MatchChoices(Struct, frozen=True, kw_only=True):
    """Hold the choices that the user has to match a line by hand.

    ``records`` are the receivables other than dues and the unconfirmed transactions, each with its date. ``parts``
    holds the classes, then the latest events, with their names.
    """

    counterparts: tuple[Counterpart, ...] = ()
    records: tuple[tuple[BankLineShare, date], ...] = ()
    parts: tuple[tuple[ResultPart, str], ...] = ()
    awaited: frozenset[CategoryKey | None] = frozenset()  # the categories in which something is owed


class BankOverview(Struct, frozen=True, kw_only=True):
    """Hold the data of the bank page."""

    accounts: tuple[BankAccountDetail, ...]
    importable: tuple[BankAccountRow, ...] = ()  # the accounts that a file may be of
    choices: MatchChoices = MatchChoices()
    is_demonstration: bool = False

    @property
    def waiting_count(self) -> int:
        return sum(account.waiting_count for account in self.accounts)
