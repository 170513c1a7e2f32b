"""Define the read-only accounting data of a period, for the screen, the CLI and the documents."""

from __future__ import annotations

import enum
from collections.abc import Mapping
from datetime import date
from decimal import Decimal
from typing import NamedTuple

from secretariat.core.structs import Struct
from secretariat.features.association.rows import AssociationDetail
from secretariat.features.association.rules import Territory
from secretariat.features.closing.rules.chart_of_accounts import JournalCode, LedgerAccount
from secretariat.features.ledger.rows.book import ReceivableRow, TransactionFilter
from secretariat.features.ledger.rows.invoices import InvoiceRow
from secretariat.features.ledger.rules.kinds import ZERO, AccountingBasis, PaymentMethod
from secretariat.features.ledger.rules.periods import AccountingPeriod


class AccountingDocumentKind(enum.StrEnum):
    """List the documents that the accountant's export may contain besides its cover page."""

    JOURNAL = "journal"
    BALANCE = "balance"
    PAYMENTS = "payments"
    DUES = "dues"
    OWED = "owed"
    INVOICES = "invoices"
    SLIPS = "slips"
    LINES = "lines"
    RECEIPTS = "receipts"
    HOURS = "hours"


class ClosingIssueKind(enum.StrEnum):
    """List the kinds of closing issues; none of them prevents the export.

    The issues about balances are reported in this order.
    """

    NO_OPENING = "no_opening"  # an account has no opening balance
    NO_STATEMENT = "no_statement"  # no statement starts by the end of the period
    STATEMENT = "statement"  # some days have no statement
    DISAGREEING = "disagreeing"  # two statements contradict each other
    LINES = "lines"  # bank lines are unmatched
    BANK_DIFFERENCE = "apart"  # the ledger's balance is not the bank's
    UNSEEN = "unseen"  # transactions should be on a statement by now
    UNSEEN_CHEQUES = "unseen_cheques"  # old cheques are not matched
    NEGATIVE_CASH = "negative_cash"
    NEGATIVE_ONLINE = "negative_online"
    OVERDUE_CHEQUES = "overdue_cheques"  # held cheques should have been deposited
    MARKS = "marks"  # dues were settled before the import, and have no payment
    UNINVOICED = "uninvoiced"  # some income of a taxed category has no invoice
    CHEQUES = "cheques"  # cheques await their deposit
    KEPT = "kept"  # cheques are held until a later date
    CREDITS = "credits"  # payments come from unknown payers
    LEFT = "left"  # former members owe dues


class ClosingIssue(Struct, frozen=True, kw_only=True):
    """Summarise the unresolved items of one kind, ``lack``, in a period.

    Issues of one account have its name in ``account``, and may have ``days``. For bank lines and transactions,
    ``amount`` is the money received less ``spent``. ``pieces`` holds voucher numbers. ``transactions`` selects those in
    which to look for the cause, and ``season_year`` the season. For income without an invoice, ``account`` is its
    category, and ``debtors`` names those who owe the ``receivable_ids``.
    """

    lack: ClosingIssueKind
    count: int = 1
    amount: Decimal | None = None
    spent: Decimal = Decimal(0)
    days: AccountingPeriod | None = None
    account: str = ""
    pieces: tuple[str, ...] = ()
    transactions: TransactionFilter | None = None
    season_year: int | None = None
    receivable_ids: tuple[int, ...] = ()
    debtors: tuple[str, ...] = ()


class BookedParty(NamedTuple):
    """Hold the member number and the name of a party in the book; the number is empty if it has none."""

    number: str
    name: str


class JournalLine(NamedTuple):
    """Hold a debit (positive) or a credit on an account number; ``party_id`` is set on third-party accounts."""

    account: str
    account_name: str
    party_id: int | None
    amount: Decimal


class AccountingEntry(NamedTuple):
    """Hold a balanced entry of the accountant's journal; ``piece`` is its voucher number."""

    on: date
    book: JournalCode
    piece: str
    label: str
    lines: tuple[JournalLine, ...]

    def net_amount(self, *prefixes: str) -> Decimal:
        """Return the debits minus the credits on the accounts whose number starts with one of the prefixes."""
        return sum((line.amount for line in self.lines if line.account.startswith(prefixes)), ZERO)


class DuesBalanceTerm(enum.StrEnum):
    """List the terms of the dues balance: owed before + called − received + advances = owed after."""

    OWED_BEFORE = "owed_before"
    CALLED = "called"
    RECEIVED = "received"
    ADVANCES = "advances"
    OWED_AFTER = "owed_after"


class DuesBalanceTotal(Struct, frozen=True, kw_only=True):
    """Hold one term of the dues balance; ``count`` is the number of members, dues or payments."""

    term: DuesBalanceTerm
    amount: Decimal
    count: int


class PeriodPaymentRow(Struct, frozen=True, kw_only=True):
    """Describe what a payment gave to one receivable or category in a period; credit has no ``reference``.

    A payment cancelled within the period has a zero ``amount``, and its original amount in ``cancelled``.
    """

    on: date
    payment: str
    party_id: int | None
    name: str
    payer: str
    method: PaymentMethod
    means_name: str = ""
    payment_reference: str
    reference: str
    year: str  # the label of a due's season
    amount: Decimal
    cancelled: Decimal | None = None


class PeriodDueRow(Struct, frozen=True, kw_only=True):
    """Describe a due over a period: ``owed_before`` + ``called`` − ``settled`` = ``owed``."""

    party_id: int
    name: str
    reference: str
    year: str  # the label of its season
    owed_before: Decimal
    called: Decimal
    settled: Decimal
    owed: Decimal


class PeriodChequeRow(Struct, frozen=True, kw_only=True):
    """Describe a deposited cheque; ``unpaid_on`` is set if it bounced within the period."""

    deposit_slip: str
    on: date
    name: str
    bank: str
    cheque_number: str
    amount: Decimal
    unpaid_on: date | None


class PeriodBankLineRow(Struct, frozen=True, kw_only=True):
    """Describe a bank line with the voucher numbers of its transactions; ``is_waiting`` means unmatched.

    An online payment reaches the bank later, as another line.
    """

    on: date
    account: str
    file_name: str
    text: str
    amount: Decimal
    pieces: tuple[str, ...]
    is_waiting: bool
    is_online: bool


class AccountantExportRow(Struct, frozen=True, kw_only=True):
    """Describe an earlier export; it is outdated once its figures change or its period is unlocked."""

    made_on: date
    made_by: str
    digest: str
    is_outdated: bool


class PeriodLockRow(Struct, frozen=True, kw_only=True):
    """Describe the lock that covers a whole period."""

    until: date
    locked_on: date
    locked_by: str


class VolunteerPeriodRow(Struct, frozen=True, kw_only=True):
    """Hold the volunteer time under one hourly rate; ``worth`` is None without a rate."""

    first_on: date
    last_on: date
    minutes: int
    rate: Decimal | None
    worth: Decimal | None


class PeriodReceiptRow(Struct, frozen=True, kw_only=True):
    """Describe the file kept with a transaction, whose voucher number is ``piece``."""

    on: date
    piece: str
    description: str
    amount: Decimal
    file_name: str
    digest: str


class PeriodAccounts(Struct, frozen=True, kw_only=True):
    """Hold the accounts of a period as of ``today``; ``year`` is its label if it is a full financial year.

    ``parties`` are by id, and ``numbers`` maps accounts to their numbers. ``entries_hash`` covers the entries.
    ``years`` and ``quarters`` are the selectable periods, latest first.
    """

    association: AssociationDetail
    span: AccountingPeriod
    year: str
    today: date
    years: tuple[AccountingPeriod, ...]
    quarters: tuple[AccountingPeriod, ...]
    basis: AccountingBasis
    entries: tuple[AccountingEntry, ...]
    parties: Mapping[int, BookedParty]
    numbers: Mapping[LedgerAccount, str]
    entries_hash: str
    totals: tuple[DuesBalanceTotal, ...]
    issues: tuple[ClosingIssue, ...]
    payments: tuple[PeriodPaymentRow, ...]
    dues: tuple[PeriodDueRow, ...]
    owed: tuple[ReceivableRow, ...]
    receipts: tuple[PeriodReceiptRow, ...]
    invoices: tuple[InvoiceRow, ...]
    cheques: tuple[PeriodChequeRow, ...]
    lines: tuple[PeriodBankLineRow, ...]
    exports: tuple[AccountantExportRow, ...]  # the latest first
    lock: PeriodLockRow | None
    locked_until: date | None
    features: frozenset[str]  # names of those in use
    volunteered: tuple[VolunteerPeriodRow, ...] = ()

    @property
    def is_over(self) -> bool:
        return self.span.last_on < self.today

    @property
    def is_empty(self) -> bool:
        """Return whether the period has no activity and nothing is owed."""
        has_entries = any(entry.book is not JournalCode.OPENING for entry in self.entries)
        return not (has_entries or self.payments or self.lines or self.owed)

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
    def lacks_siret(self) -> bool:
        """Return whether only the association's SIRET is missing to produce a FEC."""
        return self.wants_fec and not self.has_fec

    @property
    def is_start_locked(self) -> bool:
        """Return whether the lock reaches the first day of the period."""
        return self.locked_until is not None and self.locked_until >= self.span.first_on

    @property
    def last_export(self) -> AccountantExportRow | None:
        """Return the latest export of this period, or None."""
        return next(iter(self.exports), None)

    def net_amount(self, *prefixes: str) -> Decimal:
        """Return the closing balance, debit positive, of the accounts whose number starts with one of the prefixes."""
        return sum((entry.net_amount(*prefixes) for entry in self.entries), ZERO)


class AccountantExportResult(Struct, frozen=True, kw_only=True):
    """Hold an archive's hash and file names; ``is_same`` is true if an earlier archive was reused."""

    digest: str
    names: tuple[str, ...]
    is_same: bool
