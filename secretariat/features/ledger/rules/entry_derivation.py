"""Derive balanced entries from the book, on either basis; none is stored.

The financial report and the accountant's file both read these entries. A receivable has balances on each date, and its
entry is the difference between two dates, so nothing dated later changes an entry. Debits are positive.

On both bases, what is paid on a due before its season is held in ``ADVANCE_DUES``, and is income from the first day.
"""

from __future__ import annotations

from collections.abc import Iterator, Mapping, Sequence
from datetime import date
from decimal import Decimal
from itertools import groupby
from operator import attrgetter, itemgetter
from typing import NamedTuple

from secretariat.core.money import Currency
from secretariat.features.association.rules.financial_years import FinancialYears
from secretariat.features.ledger.rules.entries import (
    VAT_TARGET,
    BookedSplit,
    BookEntry,
    EntryCause,
    InvoiceIssue,
    Posting,
    PostingTarget,
    ReceivableHistory,
    TargetKind,
)
from secretariat.features.ledger.rules.kinds import ZERO, AccountingBasis, ReceivableKind, TransactionKind
from secretariat.features.ledger.rules.numbering import format_voucher_number


class EntrySettings(NamedTuple):
    """Hold what the entries depend on besides the book."""

    basis: AccountingBasis
    currency: Currency
    years: FinancialYears
    bad_debts_id: int


class _AccrualStep(NamedTuple):
    """Hold what is owed on a receivable at one point of a day, the tax in it, and all that was given up so far."""

    invoice: InvoiceIssue | None
    owed: Decimal
    tax: Decimal
    lost: Decimal


class _AccrualBalances(NamedTuple):
    """Hold the balance that a receivable gives to each of its targets on the accrual basis."""

    debt: Decimal = ZERO
    vat: Decimal = ZERO
    bad_debts: Decimal = ZERO
    category: Decimal = ZERO
    deferred: Decimal = ZERO


class _AdvanceBalances(NamedTuple):
    """Hold the balances by which money paid early or in excess is set apart on the accrual basis."""

    debt: Decimal = ZERO
    credit: Decimal = ZERO
    deferred: Decimal = ZERO
    advance_dues: Decimal = ZERO


_ADVANCE_DUES = PostingTarget(TargetKind.ADVANCE_DUES)


_DEFERRED_INCOME = PostingTarget(TargetKind.DEFERRED_INCOME)


_WITHOUT_CATEGORY = (ReceivableKind.CREDIT, ReceivableKind.VAT)


_CAUSES_BY_KIND = {
    TransactionKind.DEPOSIT: EntryCause.BANKED,
    TransactionKind.REFUND: EntryCause.REFUNDED,
    TransactionKind.REVERSAL: EntryCause.RETURNED,
    TransactionKind.REALLOCATION: EntryCause.MOVED,
    TransactionKind.WAIVER: EntryCause.WAIVED,
}


def build_entries(
    receivables: Mapping[int, ReceivableHistory], splits: Sequence[BookedSplit], settings: EntrySettings
) -> list[BookEntry]:
    """Derive all entries, sorted by date. ``splits`` are sorted by date, then by transaction."""
    entries: list[BookEntry] = []
    advances: list[BookEntry] = []
    postings_by_split: dict[int, list[Posting]] = {}
    for receivable in receivables.values():
        if receivable.kind not in _WITHOUT_CATEGORY:
            if settings.basis is AccountingBasis.CASH:
                entries += _post_as_paid(receivable, settings.currency, postings_by_split)
                continue
            entries += _iter_accrual_entries(receivable, settings)
            advances += _iter_advance_entries(receivable, settings.currency)
        for split in receivable.splits:
            postings_by_split[split.id] = [receivable.build_posting(receivable.debt_target, -split.amount)]

    entries += _iter_transaction_entries(splits, postings_by_split)
    # The sort is stable, so an advance is set apart after the payment of the same day that brought it.
    return sorted(entries + advances, key=attrgetter("on"))


def _post_as_paid(
    receivable: ReceivableHistory, currency: Currency, postings_by_split: dict[int, list[Posting]]
) -> list[BookEntry]:
    """Post a receivable's splits to its category or to the advances, less their share of VAT.

    Returns the entries that correct the VAT held when the amount or the tax changes after a payment, and the one that
    turns an advance into income.
    """
    if not receivable.splits:
        return []

    category = PostingTarget(TargetKind.CATEGORY, receivable.category_id)
    is_plain = not (receivable.invoices or receivable.changes or receivable.taxation)
    if is_plain and not receivable.is_advance(receivable.splits[0].on):
        for split in receivable.splits:
            postings_by_split[split.id] = [receivable.build_posting(category, -split.amount)]
        return []

    # The sort is stable, so on one day the receivable's own change comes before its splits.
    causes = receivable.list_causes()
    steps: list[tuple[date, BookedSplit | None]] = [(on, None) for on in causes]
    steps += [(split.on, split) for split in receivable.splits]
    steps.sort(key=itemgetter(0))

    entries = []
    paid = ZERO
    tax_held = ZERO
    advance = ZERO
    for on, step in steps:
        if step is not None:
            paid += step.amount
        tax_change = receivable.compute_paid_tax(on, paid, currency) - tax_held
        tax_held += tax_change

        target = category
        if receivable.is_advance(on):
            target = _ADVANCE_DUES
            advance = paid - tax_held

        if step is not None:
            amounts = ((target, tax_change - step.amount), (VAT_TARGET, -tax_change))
            postings_by_split[step.id] = [receivable.build_posting(to, amount) for to, amount in amounts if amount]
        elif tax_change:
            entries.append(receivable.build_entry(on, causes[on], ((target, tax_change), (VAT_TARGET, -tax_change))))

    if advance:
        amounts = ((_ADVANCE_DUES, advance), (category, -advance))
        entries.append(receivable.build_entry(receivable.earned_on, EntryCause.BEGUN, amounts))
    return entries


def _iter_accrual_entries(receivable: ReceivableHistory, settings: EntrySettings) -> Iterator[BookEntry]:
    """Yield an entry for each change in what a receivable owes or earns, and for each invoice and credit note."""
    debt = receivable.debt_target
    category = PostingTarget(TargetKind.CATEGORY, receivable.category_id)
    is_plain = not (receivable.changes or receivable.invoices or receivable.cancelled_on or receivable.taxation)
    if is_plain and receivable.earned_on <= receivable.called_on:
        if amount := receivable.amount:  # by far the commonest case
            yield receivable.build_entry(receivable.called_on, EntryCause.CALLED, ((debt, amount), (category, -amount)))
        return

    deferred = PostingTarget(TargetKind.PREPAID_EXPENSE if receivable.amount < 0 else TargetKind.DEFERRED_INCOME)
    bad_debts = PostingTarget(TargetKind.CATEGORY, settings.bad_debts_id)
    targets = (debt, VAT_TARGET, bad_debts, category, deferred)  # in the order of ``_AccrualBalances``
    causes = receivable.list_causes()
    before = _AccrualBalances()
    for on in sorted(causes):
        steps = _list_accrual_steps(receivable, on, before, settings)
        for step in steps:
            now = _compute_accrual_balances(step, is_earned=on >= receivable.earned_on)
            invoice = step.invoice
            cause = causes[on]
            if invoice and (len(steps) > 1 or now == before):
                cause = invoice.cause

            if now != before:
                entry = receivable.build_entry(on, cause, _list_differences(targets, before, now))
                yield entry._replace(voucher=invoice.number) if invoice else entry
            elif invoice:
                # The debt is booked under another voucher: the accountant must still find this number.
                entry = receivable.build_entry(on, cause, ((debt, invoice.total), (debt, -invoice.total)))
                yield entry._replace(voucher=invoice.number)
            before = now


def _list_accrual_steps(
    receivable: ReceivableHistory, on: date, before: _AccrualBalances, settings: EntrySettings
) -> list[_AccrualStep]:
    """List a step for each of a day's invoices and credit notes, or else one. The last gives that day's balances."""
    owed = receivable.compute_owed(on)
    tax = receivable.compute_tax(on, owed, settings.currency)
    lost = before.bad_debts
    if _is_given_up_late(receivable, on, settings.years):
        net_before = before.debt + before.vat
        lost += max(ZERO, net_before - (owed - tax))

    issued = [invoice for invoice in receivable.invoices if invoice.on == on]
    steps = []
    for invoice in issued[:-1]:
        if invoice.tax is None:  # a credit note cancels everything
            steps.append(_AccrualStep(invoice, ZERO, ZERO, before.bad_debts))
        else:
            steps.append(_AccrualStep(invoice, invoice.total, invoice.tax, before.bad_debts))
    steps.append(_AccrualStep(issued[-1] if issued else None, owed, tax, lost))
    return steps


def _compute_accrual_balances(step: _AccrualStep, *, is_earned: bool) -> _AccrualBalances:
    income = step.tax - step.owed - step.lost
    if is_earned:
        return _AccrualBalances(debt=step.owed, vat=-step.tax, bad_debts=step.lost, category=income)
    return _AccrualBalances(debt=step.owed, vat=-step.tax, bad_debts=step.lost, deferred=income)


def _list_differences(
    targets: Sequence[PostingTarget], before: Sequence[Decimal], now: Sequence[Decimal]
) -> list[tuple[PostingTarget, Decimal]]:
    """Pair each target with the change in its balance."""
    return [(target, after - former) for target, former, after in zip(targets, before, now, strict=True)]


def _is_given_up_late(receivable: ReceivableHistory, on: date, years: FinancialYears) -> bool:
    """Return whether a user gave up some of a debt on a date, in a later financial year than the one that earned it."""
    earned_on = max(receivable.earned_on, receivable.called_on)
    is_later = on > earned_on and years.find_start(on) > earned_on
    if not is_later or receivable.amount < 0:
        return False
    if on == receivable.cancelled_on:
        return not receivable.is_withdrawn
    return any(change.is_waiver and change.on == on for change in receivable.changes)


def _iter_advance_entries(receivable: ReceivableHistory, currency: Currency) -> Iterator[BookEntry]:
    """Yield the entries that set apart what a debtor has paid before the season, or beyond what is owed so far."""
    splits = receivable.splits
    if not splits or receivable.amount < 0 or receivable.kind is ReceivableKind.GRANT:
        return

    # Most receivables are paid once, after their call, and set nothing apart.
    first = splits[0]
    is_simple = len(splits) == 1 and not (receivable.changes or receivable.cancelled_on)
    is_paid_in_turn = first.on >= receivable.called_on and not receivable.is_advance(first.on)
    if is_simple and is_paid_in_turn and first.amount <= receivable.amount:
        return

    # The targets are in the order of ``_AdvanceBalances``.
    targets = (receivable.debt_target, receivable.credit_target, _DEFERRED_INCOME, _ADVANCE_DUES)
    before = _AdvanceBalances()
    for on in sorted({receivable.earned_on, *receivable.list_causes(), *(split.on for split in splits)}):
        now = _compute_advance_balances(receivable, on, currency)
        if now != before:
            yield receivable.build_entry(on, EntryCause.AHEAD, _list_differences(targets, before, now))
        before = now


def _compute_advance_balances(receivable: ReceivableHistory, on: date, currency: Currency) -> _AdvanceBalances:
    paid = sum((split.amount for split in receivable.splits if split.on <= on), ZERO)
    excess = max(ZERO, paid - receivable.compute_owed(on))
    if not receivable.is_advance(on):
        return _AdvanceBalances(debt=excess, credit=-excess)
    if on < receivable.called_on:
        return _AdvanceBalances(debt=excess, advance_dues=-excess)

    # The call has already deferred the whole due, without its VAT.
    advance = paid - excess - receivable.compute_paid_tax(on, paid - excess, currency)
    return _AdvanceBalances(debt=excess, credit=-excess, deferred=advance, advance_dues=-advance)


def _iter_transaction_entries(
    splits: Sequence[BookedSplit], postings_by_split: Mapping[int, list[Posting]]
) -> Iterator[BookEntry]:
    """Yield one entry for each transaction, whose splits are consecutive."""
    for transaction_id, transaction_splits in groupby(splits, key=attrgetter("transaction_id")):
        postings: list[Posting] = []
        total = ZERO
        is_transfer = True
        for split in transaction_splits:
            total += split.amount
            is_transfer = is_transfer and split.account_id is not None
            if split.receivable_id is not None:
                postings += postings_by_split[split.id]
            elif split.account_id is not None:
                postings.append(Posting(PostingTarget(TargetKind.ACCOUNT, split.account_id), -split.amount))
            else:
                category = PostingTarget(TargetKind.CATEGORY, split.category_id)
                postings.append(
                    Posting(category, -split.amount, None, split.event_id, split.grant_id, split.activity_id)
                )

        # Every split carries the values of its transaction, so the last one serves.
        if total:
            postings.insert(0, Posting(PostingTarget(TargetKind.ACCOUNT, split.own_account_id), total))
        yield BookEntry(
            on=split.on,
            cause=_find_transaction_cause(split, total, is_transfer=is_transfer),
            voucher=format_voucher_number(split.number, transaction_id),
            postings=tuple(postings),
            transaction_id=transaction_id,
            receivable_id=None,
            party_id=split.party_id,
            name=split.name,
            description=split.description,
        )


def _find_transaction_cause(split: BookedSplit, total: Decimal, *, is_transfer: bool) -> EntryCause:
    if split.kind is TransactionKind.REFUND and split.category_id is not None:  # an income went back, not a credit
        return EntryCause.RETURNED
    if split.kind in _CAUSES_BY_KIND:
        return _CAUSES_BY_KIND[split.kind]
    if is_transfer:
        return EntryCause.TRANSFERRED
    return EntryCause.SPENT if total < 0 else EntryCause.RECEIVED
