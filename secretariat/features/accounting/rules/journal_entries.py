"""Derive accounting entries from dues, payments, deposit slips and bank lines (domain 5.1); none is stored.

Each record has account balances on each date, and an entry is the difference between two dates. Every entry therefore
balances and is independent of later events. Debits are positive and credits negative.
"""

from __future__ import annotations

import enum
from collections import Counter
from collections.abc import Callable, Collection, Iterable, Iterator, Mapping, Sequence
from dataclasses import dataclass, field
from datetime import date
from decimal import Decimal
from typing import NamedTuple

from secretariat.core.i18n import N_, TextChoices
from secretariat.features.accounting.rules.bank_lines import BankCategory
from secretariat.features.accounting.rules.chart_of_accounts import JournalCode, LedgerAccount
from secretariat.features.finance.rules import ZERO

_CARRIED = frozenset(
    (
        LedgerAccount.MEMBERS,
        LedgerAccount.ADVANCES,
        LedgerAccount.WAITING,
        LedgerAccount.DEFERRED,
        LedgerAccount.CHEQUES,
    )
)
_ACCOUNTS_BY_CATEGORY = {
    BankCategory.GRANT: (LedgerAccount.GRANTS, LedgerAccount.GRANTS),
    BankCategory.EVENT: (LedgerAccount.EVENTS, LedgerAccount.EVENT_COSTS),
    BankCategory.GIFT: (LedgerAccount.GIFTS, LedgerAccount.OTHER_COSTS),
    BankCategory.FEES: (LedgerAccount.FEES, LedgerAccount.FEES),
    BankCategory.TRANSFER: (LedgerAccount.TRANSFERS, LedgerAccount.TRANSFERS),
    BankCategory.OTHER: (LedgerAccount.OTHER_INCOME, LedgerAccount.OTHER_COSTS),
}
"""The ``(income account, expense account)`` of each bank category."""


class EntryCause(TextChoices):
    """List the reasons for an entry; labels are templates filled with the entry's ``about`` and ``name``."""

    OPENING = "opening", N_("Brought forward")
    CALLED = "called", N_("Dues {about} {name}")
    CHANGED = "changed", N_("Dues {about} changed {name}")
    CANCELLED = "cancelled", N_("Dues {about} cancelled {name}")
    TAXED = "taxed", N_("Tax on dues {about} {name}")
    BEGUN = "begun", N_("Dues {about} called ahead {name}")
    AHEAD = "ahead", N_("Advance on dues {about} {name}")
    RECEIVED = "received", N_("Payment {name}")
    RETURNED = "returned", N_("Payment unpaid or given back {name}")
    REFUNDED = "refunded", N_("Credit refunded {name}")
    MOVED = "moved", N_("Advance used {name}")
    BANKED = "banked", N_("Brought to the bank {about}")
    LINE = "line", N_("Bank: {about}")


class SubAccount(NamedTuple):
    """Identify a ledger account and, for member accounts, the party."""

    account: LedgerAccount
    party_id: int | None = None


AccountBalances = dict[SubAccount, Decimal]


class AccountingEntry(NamedTuple):
    """Hold a balanced accounting entry with non-zero amounts, debits first; ``piece`` is its voucher number.

    ``line_suspense`` is the part of its suspense account amount that clears a bank line rather than concerning a payer.
    """

    on: date
    book: JournalCode
    piece: str
    cause: EntryCause
    amounts: tuple[tuple[SubAccount, Decimal], ...]
    about: str = ""
    name: str = ""
    line_suspense: Decimal = ZERO

    def net_amount(self, *accounts: LedgerAccount) -> Decimal:
        """Return this entry's debits minus credits on the given accounts."""
        return sum((amount for post, amount in self.amounts if post.account in accounts), ZERO)


class DatedAllocation(NamedTuple):
    """Allocate part of a payment to a due, or to credit, from ``begins_on`` until ``ends_on`` (exclusive)."""

    due_id: int | None
    party_id: int | None
    amount: Decimal
    begins_on: date
    ends_on: date | None

    def is_effective_on(self, on: date) -> bool:
        return self.begins_on <= on and (self.ends_on is None or on < self.ends_on)


class DueAmountChange(NamedTuple):
    """Hold a dated adjustment to the amount of a due."""

    on: date
    amount: Decimal
    is_tax: bool


class DueInvoiceEvent(NamedTuple):
    """Hold an invoice's date, number and tax; ``tax`` is None for a credit note."""

    on: date
    number: str
    tax: Decimal | None


class FundsArrival(NamedTuple):
    """Record when received money reached an account, through a deposit slip or a bank line."""

    on: date
    piece: str
    account: LedgerAccount


class RefundOutflow(NamedTuple):
    """Hold the date, amount and source account of a refund."""

    on: date
    amount: Decimal
    account: LedgerAccount


class RecordedMovement(NamedTuple):
    """Hold the signed amount of a payment, refund or deposit slip; ``on`` is None if it never took effect."""

    piece: str
    on: date | None
    amount: Decimal
    account: LedgerAccount

    def is_effective_on(self, on: date) -> bool:
        return self.on is not None and self.on <= on


@dataclass(slots=True, kw_only=True)
class DueHistory:
    """Hold the history of a due; ``year_on`` is the first date of its membership year."""

    reference: str
    party_id: int
    name: str
    year: str
    year_on: date
    called_on: date
    amount: Decimal
    cancelled_on: date | None
    changes: list[DueAmountChange] = field(default_factory=list)
    invoices: list[DueInvoiceEvent] = field(default_factory=list)  # in the order of their issue
    shares: list[DatedAllocation] = field(default_factory=list)

    def amount_on(self, on: date) -> Decimal:
        """Return the adjusted amount of the due on a date; zero before its call and from its cancellation."""
        if on < self.called_on or (self.cancelled_on is not None and self.cancelled_on <= on):
            return ZERO
        return sum((change.amount for change in self.changes if change.on <= on), self.amount)


@dataclass(slots=True, kw_only=True)
class PaymentHistory:
    """Hold the history of a payment, whose money stays in the account ``held_in`` until it is banked.

    A payment received and reversed on one date has ``same_day_share`` instead of ``shares``. ``taken_from`` is the
    account of the bank line matched with its reversal by then, whichever account received it.
    """

    number: str
    name: str
    amount: Decimal
    held_in: LedgerAccount
    banking: FundsArrival | None = None
    shares: list[DatedAllocation] = field(default_factory=list)
    party_id: int | None = None
    refunds: list[RefundOutflow] = field(default_factory=list)
    same_day_share: DatedAllocation | None = None
    taken_from: LedgerAccount | None = None

    @property
    def received_on(self) -> date | None:
        """Return the earliest date on which part of the payment was allocated or refunded, if any."""
        begun = (share.begins_on for share in (*self.shares, self.same_day_share) if share is not None)
        return min((*begun, *(refund.on for refund in self.refunds)), default=None)

    @property
    def reversed_on(self) -> date | None:
        """Return the date on which a cancelled payment stopped counting."""
        return max(
            (share.ends_on for share in (*self.shares, self.same_day_share) if share and share.ends_on), default=None
        )

    def amount_on(self, on: date) -> Decimal:
        """Return the total of the payment's allocations in effect on a date, credit included."""
        return sum((share.amount for share in self.shares if share.is_effective_on(on)), ZERO)

    def credit_on(self, on: date) -> Decimal:
        """Return the part of the payment that is allocated to no due on a date."""
        return sum((share.amount for share in self.shares if share.due_id is None and share.is_effective_on(on)), ZERO)

    def refunded_by(self, on: date) -> Decimal:
        """Return the total refunded up to and including a date."""
        return sum((refund.amount for refund in self.refunds if refund.on <= on), ZERO)

    def deposit_amount_on(self, on: date) -> Decimal:
        """Return the full amount if the payment was received by a date, regardless of refunds; else zero."""
        return self.amount if (self.received_on or date.max) <= on else ZERO

    def get_reversal_account(self, on: date) -> LedgerAccount:
        """Return the account from which a reversal on this date is paid.

        On its deposit date, a cheque counts as deposited before it is returned.
        """
        return self.taken_from or (self.banking.account if self.banking and self.banking.on <= on else self.held_in)


@dataclass(slots=True, kw_only=True)
class BankLineHistory:
    """Hold the history of a bank line; ``parts`` are the ``(account, amount)`` outside payments and deposits.

    The whole amount is in suspense until ``matched_on``, which is the line's date unless that was locked. Each of its
    ``movements`` stays in suspense until it takes effect, and one recorded as leaving another account is credited back
    to that account.
    """

    on: date
    matched_on: date | None
    amount: Decimal
    text: str
    account: LedgerAccount
    parts: list[tuple[LedgerAccount, Decimal]]
    movements: list[RecordedMovement] = field(default_factory=list)

    def is_unmatched_on(self, on: date) -> bool:
        return self.matched_on is None or on < self.matched_on

    def parts_on(self, on: date) -> list[tuple[LedgerAccount, Decimal]]:
        """Return the line's counterpart ``(account, amount)`` pairs as of a date."""
        if self.is_unmatched_on(on):
            return [(LedgerAccount.WAITING, self.amount)]
        ahead = [
            (LedgerAccount.WAITING, movement.amount) for movement in self.movements if not movement.is_effective_on(on)
        ]
        outgoing = (movement for movement in self.movements if movement.is_effective_on(on) and movement.amount < 0)
        return [
            *self.parts,
            *ahead,
            *((movement.account, movement.amount) for movement in outgoing if movement.account != self.account),
        ]


def format_statement_voucher(on: date) -> str:
    """Return the voucher number of a month's bank statement, e.g. ``REL-2027-05`` (TV-FEC-01)."""
    return f"REL-{on.year}-{on.month:02d}"


def get_category_account(heading: BankCategory | None, amount: Decimal) -> LedgerAccount:
    """Return the ledger account for a categorised bank amount; the suspense account without a category."""
    return _ACCOUNTS_BY_CATEGORY[heading][amount < 0] if heading else LedgerAccount.WAITING


def build_journal_entries(
    dues: Iterable[DueHistory], payments: Sequence[PaymentHistory], lines: Collection[BankLineHistory]
) -> list[AccountingEntry]:
    """Derive all accounting entries since the beginning, sorted by date."""
    entries = [entry for due in dues for entry in _iter_due_entries(due)]
    entries += [entry for payment in payments for entry in _iter_payment_entries(payment)]
    entries += _iter_deposit_entries(payments)
    entries = [*_redirect_to_suspense(entries, lines), *(entry for line in lines for entry in _iter_line_entries(line))]
    ranks = {book: rank for rank, book in enumerate(JournalCode)}
    return sorted(entries, key=lambda entry: (entry.on, ranks[entry.book], entry.piece))


def select_period_entries(entries: Sequence[AccountingEntry], first_on: date, last_on: date) -> list[AccountingEntry]:
    """Return the entries between two inclusive dates, preceded by an opening entry.

    Only the accounts that this program keeps completely are brought forward.
    """
    before = (entry for entry in entries if entry.on < first_on)
    carried = _sum_by_account(
        posting for entry in before for posting in entry.amounts if posting[0].account in _CARRIED
    )
    carried[SubAccount(LedgerAccount.OPENING)] = -sum(carried.values(), ZERO)
    opening = AccountingEntry(
        first_on, JournalCode.OPENING, f"AN{first_on.year}", EntryCause.OPENING, _sort_postings(carried)
    )
    return [opening] * bool(opening.amounts) + [entry for entry in entries if first_on <= entry.on <= last_on]


def _iter_due_entries(due: DueHistory) -> Iterator[AccountingEntry]:
    member = SubAccount(LedgerAccount.MEMBERS, due.party_id)

    def compute_owed_balances(on: date) -> AccountBalances:
        amount = due.amount_on(on)
        tax = next((invoice.tax for invoice in reversed(due.invoices) if invoice.on <= on), None)
        if tax is None:
            tax = sum((change.amount for change in due.changes if change.is_tax and change.on <= on), ZERO)
        tax = min(tax, amount)
        earned = LedgerAccount.DUES if on >= due.year_on else LedgerAccount.DEFERRED
        return {member: amount, SubAccount(earned): tax - amount, SubAccount(LedgerAccount.TAX): -tax}

    def compute_advance_balances(on: date) -> AccountBalances:
        over = max(
            ZERO, sum((share.amount for share in due.shares if share.is_effective_on(on)), ZERO) - due.amount_on(on)
        )
        return {member: over, SubAccount(LedgerAccount.ADVANCES, due.party_id): -over}

    # If several things happen on one date, the cause assigned last labels the entry.
    causes = {due.year_on: (EntryCause.BEGUN, due.reference)}
    causes |= {invoice.on: (EntryCause.TAXED, invoice.number) for invoice in due.invoices}
    causes |= {change.on: (EntryCause.CHANGED, due.reference) for change in due.changes}
    if due.cancelled_on is not None:
        causes[due.cancelled_on] = EntryCause.CANCELLED, due.reference
    causes[due.called_on] = EntryCause.CALLED, due.reference
    for on, moved in _iter_balance_changes(causes, compute_owed_balances):
        cause, piece = causes[on]
        yield AccountingEntry(
            on,
            JournalCode.OTHER if cause is EntryCause.BEGUN else JournalCode.DUES,
            piece,
            cause,
            moved,
            due.year,
            due.name,
        )
    for on, moved in (
        _iter_balance_changes({*causes, *_get_boundary_dates(due.shares)}, compute_advance_balances)
        if due.shares
        else ()
    ):
        yield AccountingEntry(on, JournalCode.OTHER, due.reference, EntryCause.AHEAD, moved, due.year, due.name)


def _iter_payment_entries(payment: PaymentHistory) -> Iterator[AccountingEntry]:
    credit = (
        SubAccount(LedgerAccount.WAITING)
        if payment.party_id is None
        else SubAccount(LedgerAccount.ADVANCES, payment.party_id)
    )

    def compute_balances(on: date) -> AccountBalances:  # refunds have their own entries, against the credit
        counted = [(_get_sub_account(share), -share.amount) for share in payment.shares if share.is_effective_on(on)]
        return _sum_by_account([*counted, (credit, -payment.refunded_by(on))])

    def build_entry(on: date, cause: EntryCause, account: LedgerAccount, moved: AccountBalances) -> AccountingEntry:
        received = -sum(moved.values(), ZERO)
        book = (
            JournalCode.OTHER
            if not received
            else JournalCode.CASH
            if account is LedgerAccount.CASH
            else JournalCode.BANK
        )
        return AccountingEntry(
            on, book, payment.number, cause, _sort_postings({SubAccount(account): received, **moved}), name=payment.name
        )

    moves = list(
        _iter_balance_changes(
            {*_get_boundary_dates(payment.shares), *(refund.on for refund in payment.refunds)}, compute_balances
        )
    )
    if (same_day := payment.same_day_share) is not None:
        moves += [(same_day.begins_on, ((_get_sub_account(same_day), sign * same_day.amount),)) for sign in (-1, 1)]
    for on, moved in moves:
        received, banking = -sum((amount for _post, amount in moved), ZERO), payment.banking
        account = banking.account if banking and banking.on < on else payment.held_in
        cause = EntryCause.RECEIVED if received > 0 else EntryCause.RETURNED if received else EntryCause.MOVED
        yield build_entry(on, cause, payment.get_reversal_account(on) if received < 0 else account, dict(moved))
    for refund in payment.refunds:
        yield build_entry(refund.on, EntryCause.REFUNDED, refund.account, {credit: refund.amount})


def _get_sub_account(share: DatedAllocation) -> SubAccount:
    if share.party_id is None:
        return SubAccount(LedgerAccount.WAITING)
    return SubAccount(LedgerAccount.ADVANCES if share.due_id is None else LedgerAccount.MEMBERS, share.party_id)


def _iter_deposit_entries(payments: Iterable[PaymentHistory]) -> Iterator[AccountingEntry]:
    """Yield one entry for all the cheques of a deposit slip, like the bank's single line."""
    amounts_by_banking: dict[FundsArrival, list[tuple[SubAccount, Decimal]]] = {}
    for payment in payments:
        if (banking := payment.banking) is not None:
            amount = payment.deposit_amount_on(banking.on)
            amounts_by_banking.setdefault(banking, []).extend(
                ((SubAccount(banking.account), amount), (SubAccount(payment.held_in), -amount))
            )
    for banking, amounts in amounts_by_banking.items():
        if moved := _sort_postings(_sum_by_account(amounts)):
            yield AccountingEntry(banking.on, JournalCode.BANK, banking.piece, EntryCause.BANKED, moved, banking.piece)


def _iter_line_entries(line: BankLineHistory) -> Iterator[AccountingEntry]:
    def compute_balances(on: date) -> AccountBalances:
        parts = line.parts_on(on)
        amounts = [(SubAccount(line.account), amount) for _account, amount in parts]
        return _sum_by_account([*amounts, *((SubAccount(account), -amount) for account, amount in parts)])

    for on, moved in _iter_balance_changes({line.on, line.matched_on or line.on}, compute_balances):
        yield AccountingEntry(
            on, JournalCode.BANK, format_statement_voucher(line.on), EntryCause.LINE, moved, line.text
        )


def _redirect_to_suspense(
    entries: Iterable[AccountingEntry], lines: Iterable[BankLineHistory]
) -> Iterator[AccountingEntry]:
    """Post to the suspense account the movements that take effect after their bank line was booked.

    Their money is already in the bank account.
    """
    late = Counter(
        (movement.piece, movement.on, SubAccount(line.account), movement.amount)
        for line in lines
        for movement in line.movements
        if line.matched_on and not movement.is_effective_on(line.matched_on)
    )
    for entry in entries:
        if (
            late_posting := next((posting for posting in entry.amounts if late[entry.piece, entry.on, *posting]), None)
        ) is None:
            yield entry
        else:
            late[entry.piece, entry.on, *late_posting] -= 1
            amounts = tuple(
                (SubAccount(LedgerAccount.WAITING), posting[1]) if posting is late_posting else posting
                for posting in entry.amounts
            )
            yield entry._replace(amounts=amounts, line_suspense=late_posting[1])


def _get_boundary_dates(shares: Iterable[DatedAllocation]) -> set[date]:
    return {day for share in shares for day in (share.begins_on, share.ends_on) if day is not None}


def _iter_balance_changes(
    days: Iterable[date], position: Callable[[date], AccountBalances]
) -> Iterator[tuple[date, tuple[tuple[SubAccount, Decimal], ...]]]:
    """Yield ``(date, postings)`` for each date on which the balances differ from the previous date's."""
    before: AccountBalances = {}
    for on in sorted(days):
        now = position(on)
        if moved := _sort_postings({post: now.get(post, ZERO) - before.get(post, ZERO) for post in now | before}):
            yield on, moved
        before = now


def _sum_by_account(amounts: Iterable[tuple[SubAccount, Decimal]]) -> AccountBalances:
    balances: AccountBalances = {}
    for post, amount in amounts:
        balances[post] = balances.get(post, ZERO) + amount
    return balances


def _sort_postings(position: Mapping[SubAccount, Decimal]) -> tuple[tuple[SubAccount, Decimal], ...]:
    moved = (posting for posting in position.items() if posting[1])
    return tuple(sorted(moved, key=lambda posting: (posting[1] < 0, posting[0].account, posting[0].party_id or 0)))


_PAYER_ACCOUNTS = (LedgerAccount.MEMBERS, LedgerAccount.ADVANCES, LedgerAccount.WAITING)


class DuesBalanceTerm(enum.StrEnum):
    """List the terms of the dues balance.

    Called and received amounts are net of reductions, cancellations and bounced cheques. Advances are those received
    less those used.
    """

    OWED_BEFORE = "owed_before"
    CALLED = "called"
    RECEIVED = "received"
    ADVANCES = "advances"
    OWED_AFTER = "owed_after"


def compute_dues_balance(entries: Sequence[AccountingEntry]) -> dict[DuesBalanceTerm, Decimal]:
    """Compute each term of the dues balance from a period's entries, including its opening entry."""
    amounts = dict.fromkeys(DuesBalanceTerm, ZERO)
    for entry in entries:
        owed = entry.net_amount(LedgerAccount.MEMBERS)
        amounts[DuesBalanceTerm.OWED_AFTER] += owed
        if entry.cause is EntryCause.OPENING:
            amounts[DuesBalanceTerm.OWED_BEFORE] += owed
        elif entry.book is JournalCode.DUES:
            amounts[DuesBalanceTerm.CALLED] += owed
        elif entry.cause is not EntryCause.LINE:
            amounts[DuesBalanceTerm.RECEIVED] -= entry.net_amount(*_PAYER_ACCOUNTS) - entry.line_suspense
            amounts[DuesBalanceTerm.ADVANCES] -= (
                entry.net_amount(LedgerAccount.ADVANCES, LedgerAccount.WAITING) - entry.line_suspense
            )
    return amounts
