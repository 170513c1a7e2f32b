"""Define the read-only accounting data of a period, for the screen, the CLI and the documents."""

from __future__ import annotations

import enum
from collections.abc import Mapping
from dataclasses import dataclass
from datetime import date
from decimal import Decimal

from secretariat.features.accounting.rules.chart_of_accounts import LedgerAccount
from secretariat.features.accounting.rules.journal_entries import AccountingEntry, DuesBalanceTerm
from secretariat.features.association.rows import AssociationDetail
from secretariat.features.association.rules import Territory
from secretariat.features.finance.rows.invoices import InvoiceRow
from secretariat.features.finance.rules import PaymentMethod
from secretariat.features.finance.rules.periods import AccountingPeriod


class AccountingDocumentKind(enum.StrEnum):
    """List the documents that the accountant's export may contain besides its cover page."""

    JOURNAL = "journal"
    PAYMENTS = "payments"
    DUES = "dues"
    OWED = "owed"
    INVOICES = "invoices"
    SLIPS = "slips"
    LINES = "lines"
    PLACES = "places"
    HOURS = "hours"


class ClosingIssueKind(enum.StrEnum):
    """List the kinds of closing issues; none of them prevents the export."""

    NO_STATEMENT = "no_statement"
    STATEMENT = "statement"
    DISAGREEING = "disagreeing"
    LATE_LINES = "late_lines"
    BANK_DIFFERENCE = "apart"
    TWICE = "twice"
    CHEQUES = "cheques"
    KEPT = "kept"
    BOUNCES = "bounces"
    GONE_BACK = "gone_back"
    LINES = "lines"
    LATER = "later"
    SLIPS = "slips"
    UNSEEN = "unseen"
    CREDITS = "credits"
    LEFT = "left"
    PLACES = "places"


@dataclass(frozen=True, slots=True, kw_only=True)
class ClosingIssue:
    """Summarise the unresolved items of one kind in a period.

    Statement issues have ``days`` and an ``account`` name. For bank lines, ``amount`` is the money received less
    ``spent``. ``pieces`` holds payment numbers.
    """

    lack: ClosingIssueKind
    count: int = 1
    amount: Decimal | None = None
    spent: Decimal = Decimal(0)
    days: AccountingPeriod | None = None
    account: str = ""
    pieces: tuple[str, ...] = ()


@dataclass(frozen=True, slots=True, kw_only=True)
class DuesBalanceTotal:
    """Hold one term of the dues balance, as on the screens (``amount``) and as ``in_journal``.

    ``count`` is the number of members, dues or payments.
    """

    term: DuesBalanceTerm
    amount: Decimal
    in_journal: Decimal
    count: int

    @property
    def difference(self) -> Decimal:
        return self.amount - self.in_journal


@dataclass(frozen=True, slots=True, kw_only=True)
class PeriodPaymentRow:
    """Describe the net amount that a payment allocated to one due in a period; credit has no ``reference``.

    A payment cancelled within the period has a zero ``amount``, and its original amount in ``cancelled``.
    """

    on: date
    payment: str
    party_id: int | None
    name: str
    payer: str
    method: PaymentMethod
    payment_reference: str
    reference: str
    year: str
    amount: Decimal
    cancelled: Decimal | None = None


@dataclass(frozen=True, slots=True, kw_only=True)
class PeriodDueRow:
    """Describe a due over a period: ``owed_before`` + ``called`` − ``settled`` = ``owed``."""

    party_id: int
    name: str
    reference: str
    year: str
    starts_on: date
    due_on: date
    owed_before: Decimal
    called: Decimal
    settled: Decimal
    owed: Decimal


@dataclass(frozen=True, slots=True, kw_only=True)
class PeriodChequeRow:
    """Describe a deposited cheque; ``unpaid_on`` is set if it bounced within the period."""

    deposit_slip: str
    on: date
    name: str
    bank: str
    cheque_number: str
    amount: Decimal
    unpaid_on: date | None


@dataclass(frozen=True, slots=True, kw_only=True)
class PeriodBankLineRow:
    """Describe a bank line with its matched voucher numbers or accounts; ``is_waiting`` means unmatched.

    An online payment reaches the bank later, as another line.
    """

    on: date
    account: str
    file_name: str
    text: str
    amount: Decimal
    pieces: tuple[str, ...]
    accounts: tuple[LedgerAccount, ...]
    is_waiting: bool
    is_online: bool


@dataclass(frozen=True, slots=True, kw_only=True)
class AccountantExportRow:
    """Describe an earlier export; it is outdated once its figures change or its period is unlocked."""

    made_on: date
    made_by: str
    digest: str
    is_outdated: bool


@dataclass(frozen=True, slots=True, kw_only=True)
class PeriodLockRow:
    """Describe the lock that covers a whole period."""

    until: date
    locked_on: date
    locked_by: str


@dataclass(frozen=True, slots=True, kw_only=True)
class VolunteerPeriodRow:
    """Hold the volunteer time under one hourly rate; ``worth`` is None without a rate (domain 10.2)."""

    first_on: date
    last_on: date
    minutes: int
    rate: Decimal | None
    worth: Decimal | None


@dataclass(frozen=True, slots=True, kw_only=True)
class PeriodTicketRow:
    """Describe a ticket payment for an event; it is in the accounts only if ``is_at_bank``."""

    on: date
    title: str
    held_on: date
    name: str
    method: PaymentMethod
    amount: Decimal
    is_at_bank: bool


@dataclass(frozen=True, slots=True, kw_only=True)
class PeriodAccounts:
    """Hold the accounts of a period as of ``today``; ``year`` is its label if it is a full financial year.

    ``members`` maps party ids to ``(number, name)``, and ``numbers`` maps accounts to their numbers. ``figures`` is a
    hash of the entries. ``years`` and ``quarters`` are the selectable periods, latest first.
    """

    association: AssociationDetail
    span: AccountingPeriod
    year: str
    today: date
    years: tuple[AccountingPeriod, ...]
    quarters: tuple[AccountingPeriod, ...]
    entries: tuple[AccountingEntry, ...]
    members: Mapping[int, tuple[str, str]]
    numbers: Mapping[LedgerAccount, str]
    figures: str
    totals: tuple[DuesBalanceTotal, ...]
    gaps: tuple[ClosingIssue, ...]
    payments: tuple[PeriodPaymentRow, ...]
    dues: tuple[PeriodDueRow, ...]
    invoices: tuple[InvoiceRow, ...]
    cheques: tuple[PeriodChequeRow, ...]
    lines: tuple[PeriodBankLineRow, ...]
    files: tuple[AccountantExportRow, ...]  # the latest first
    locking: PeriodLockRow | None
    locked_until: date | None
    features: frozenset[str]  # names of those in use
    volunteered: tuple[VolunteerPeriodRow, ...] = ()
    tickets: tuple[PeriodTicketRow, ...] = ()

    @property
    def is_over(self) -> bool:
        return self.span.last_on < self.today

    @property
    def is_empty(self) -> bool:
        """Return whether the period has no activity and no outstanding balance."""
        return not (self.entries or self.payments or self.lines)

    @property
    def wants_fec(self) -> bool:
        """Return whether a FEC export applies: a full year, in euros, outside New Caledonia.

        An association of persons is not asked for the SIRET that a FEC needs.
        """
        association = self.association
        if not (association.siret or association.member_kind.has_organisations):
            return False
        return bool(self.year) and association.territory is Territory.METROPOLE and association.currency == "EUR"

    @property
    def has_fec(self) -> bool:
        """Return whether a FEC applies and can be produced; its file name needs the SIREN."""
        return self.wants_fec and bool(self.association.siret)

    @property
    def last_export(self) -> AccountantExportRow | None:
        """Return the latest export of this period, or None."""
        return next(iter(self.files), None)

    def total(self, term: DuesBalanceTerm) -> DuesBalanceTotal:
        """Return the total for one term of the dues balance."""
        return next(total for total in self.totals if total.term is term)


@dataclass(frozen=True, slots=True, kw_only=True)
class AccountantExportResult:
    """Hold an archive's hash and file names; ``is_same`` is true if an earlier archive was reused."""

    digest: str
    names: tuple[str, ...]
    is_same: bool
