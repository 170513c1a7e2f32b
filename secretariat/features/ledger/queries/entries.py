"""Load the book's history in a constant number of SQL statements, and derive its entries."""

from __future__ import annotations

from collections.abc import Collection, Sequence
from datetime import date
from decimal import Decimal
from typing import Any

from sqlalchemy import ColumnElement, and_, case, func, or_, select
from sqlalchemy.orm import Session

from secretariat.core.gc_control import pause_gc
from secretariat.core.member_kind import MemberKind
from secretariat.features.association.queries import (
    load_active_locks,
    load_association,
    load_currency,
    load_financial_years,
    load_member_kind,
)
from secretariat.features.ledger.models import (
    Invoice,
    InvoiceItem,
    Receivable,
    ReceivableAdjustment,
    Split,
    Transaction,
)
from secretariat.features.ledger.queries.accounts import load_category_id
from secretariat.features.ledger.queries.booked_party import coalesce_party_ids
from secretariat.features.ledger.queries.conditions import select_splits
from secretariat.features.ledger.rules.entries import (
    FIGURE_TARGETS,
    AmountChange,
    BookedSplit,
    BookEntry,
    InvoiceIssue,
    ReceivableHistory,
    TargetKind,
)
from secretariat.features.ledger.rules.entry_derivation import EntrySettings, build_entries
from secretariat.features.ledger.rules.kinds import (
    LATEST,
    ZERO,
    AccountingBasis,
    AdjustmentKind,
    BookFigure,
    CategoryKey,
    ReceivableKind,
)


def load_accounting_basis(session: Session) -> AccountingBasis:
    """Load the basis that the association chose; by default cash for persons and accrual otherwise."""
    chosen = load_association(session).accounting_basis
    if chosen is not None and chosen in tuple(AccountingBasis):
        return AccountingBasis(chosen)
    return AccountingBasis.CASH if load_member_kind(session) is MemberKind.PERSONS else AccountingBasis.ACCRUAL


def load_period_basis(session: Session, last_on: date) -> AccountingBasis:
    """Load the basis of the period that ends on a date. A locked period keeps the one that it was locked with."""
    for lock in load_active_locks(session):
        if lock.until >= last_on:
            return AccountingBasis(lock.basis)
    return load_accounting_basis(session)


@pause_gc()
def load_entries(
    session: Session,
    basis: AccountingBasis,
    last_on: date = LATEST,
    *,
    first_on: date = date.min,
    category_ids: Collection[int] | None = None,
    with_history: bool = False,
) -> list[BookEntry]:
    """Derive the entries between two dates inclusive, oldest first.

    Opening balances make no entry: ``load_account_balances`` includes them. With ``category_ids`` it is quicker, but
    only the postings to those categories are complete. ``with_history`` adds the earlier entries of the receivables
    that have some between the dates.
    """
    bad_debts_id = load_category_id(session, CategoryKey.BAD_DEBTS)

    receivable_conditions = []
    split_conditions = []
    if first_on > date.min:
        receivable_conditions.append(_is_active_between(first_on, last_on))
        split_conditions.append(Transaction.booked_on >= first_on)
    if category_ids is not None and bad_debts_id not in category_ids:
        receivable_conditions.append(Receivable.finance_category_id.in_(category_ids))
        split_conditions.append(Split.category_id.in_(category_ids))
    if receivable_conditions:  # a receivable needs all its splits, even the earlier ones
        settles = Split.receivable_id.in_(select(Receivable.id).where(*receivable_conditions))
        split_conditions = [settles | and_(Split.receivable_id.is_(None), *split_conditions)]

    receivables = _load_receivables(session, *receivable_conditions)
    entries = _derive_entries(
        session, basis, receivables, _load_splits(session, last_on, *split_conditions), bad_debts_id
    )
    return [entry for entry in entries if entry.on <= last_on and (with_history or entry.on >= first_on)]


def load_money_held(session: Session, on: date) -> Decimal:
    """Load the credits and advance dues on a date: money that came in, but is no income yet even on the cash basis."""
    is_concerned = (Receivable.kind == ReceivableKind.CREDIT) | (Receivable.starts_on > on)
    is_paid = Receivable.id.in_(select_splits(Split.receivable_id).where(Transaction.booked_on <= on))
    receivables = _load_receivables(session, is_concerned, is_paid)
    splits = _load_splits(session, on, Split.receivable_id.in_(select(Receivable.id).where(is_concerned)))

    bad_debts_id = load_category_id(session, CategoryKey.BAD_DEBTS)
    entries = _derive_entries(session, AccountingBasis.CASH, receivables, splits, bad_debts_id)
    kinds = (*FIGURE_TARGETS[BookFigure.CREDITS], TargetKind.ADVANCE_DUES)
    return ZERO - sum(entry.sum_postings(*kinds) for entry in entries if entry.on <= on)


def load_taxes_by_event(
    session: Session, basis: AccountingBasis, *conditions: ColumnElement[bool]
) -> dict[int, Decimal]:
    """Load by event id the tax of some receivables: in what was paid on the cash basis, or else in their amounts."""
    receivables = _load_receivables(session, *conditions)
    splits = _load_splits(session, LATEST, Split.receivable_id.in_(select(Receivable.id).where(*conditions)))

    entries = _derive_entries(session, basis, receivables, splits, load_category_id(session, CategoryKey.BAD_DEBTS))
    taxes: dict[int, Decimal] = {}
    for entry in entries:
        for posting in entry.postings:
            if posting.target.kind is TargetKind.VAT and posting.event_id is not None:
                taxes[posting.event_id] = taxes.get(posting.event_id, ZERO) - posting.amount
    return taxes


def _derive_entries(
    session: Session,
    basis: AccountingBasis,
    receivables: dict[int, ReceivableHistory],
    splits: list[BookedSplit],
    bad_debts_id: int,
) -> list[BookEntry]:
    for split in splits:
        if split.receivable_id is not None:
            receivables[split.receivable_id].splits.append(split)
    settings = EntrySettings(basis, load_currency(session), load_financial_years(session), bad_debts_id)
    return build_entries(receivables, splits, settings)


def _is_active_between(first_on: date, last_on: date) -> ColumnElement[bool]:
    """Build the SQL condition that something happens to a receivable between two dates."""
    days = (Receivable.called_on, Receivable.starts_on, Receivable.cancelled_on)
    sources = (
        select_splits(Split.receivable_id).where(Transaction.booked_on.between(first_on, last_on)),
        select(ReceivableAdjustment.receivable_id).where(ReceivableAdjustment.noted_on.between(first_on, last_on)),
        select(InvoiceItem.receivable_id).join(Invoice).where(Invoice.issued_on.between(first_on, last_on)),
    )
    return or_(
        *(day.between(first_on, last_on) for day in days),
        *(Receivable.id.in_(source.correlate(None)) for source in sources),
    )


def _load_receivables(session: Session, *conditions: ColumnElement[bool]) -> dict[int, ReceivableHistory]:
    """Load the receivables that meet some conditions, by id, with their adjustments and invoices."""
    receivable = Receivable.__table__.c
    payment = Transaction.__table__.c
    query = (
        select(  # in the order of the fields of ``ReceivableHistory``
            receivable.id,
            receivable.kind,
            receivable.reference,
            coalesce_party_ids(receivable.booked_to, receivable.party_id, payment.booked_to, payment.party_id),
            receivable.counterparty,
            receivable.description,
            receivable.finance_category_id,
            receivable.event_id,
            receivable.activity_id,
            receivable.grant_id,
            receivable.amount,
            receivable.called_on,
            receivable.starts_on,
            receivable.cancelled_on,
            receivable.is_withdrawn | receivable.is_corrected,
            receivable.taxation,
        )
        .outerjoin_from(Receivable.__table__, Transaction.__table__, payment.id == receivable.payment_id)
        .where(*conditions)
        .order_by(receivable.id)
    )
    rows: Sequence[Any] = session.execute(query).all()
    histories = (ReceivableHistory(*row) for row in rows)
    receivables = {history.id: history for history in histories}

    _add_amount_changes(session, receivables, conditions)
    _add_invoices(session, receivables, conditions)
    return receivables


def _add_amount_changes(
    session: Session, receivables: dict[int, ReceivableHistory], conditions: Sequence[ColumnElement[bool]]
) -> None:
    adjustment = ReceivableAdjustment.__table__.c
    query = select(*adjustment).join(Receivable, Receivable.id == adjustment.receivable_id).where(*conditions)
    for row in session.execute(query.order_by(adjustment.noted_on, adjustment.id)):
        change = AmountChange(row.noted_on, row.amount, row.kind is AdjustmentKind.VAT, row.is_waiver)
        receivables[row.receivable_id].changes.append(change)


def _add_invoices(
    session: Session, receivables: dict[int, ReceivableHistory], conditions: Sequence[ColumnElement[bool]]
) -> None:
    query = select(
        InvoiceItem.receivable_id,
        Invoice.issued_on,
        Invoice.number,
        InvoiceItem.net,
        InvoiceItem.tax,
        Invoice.cancels_id,
        Invoice.lowers_id,
    ).join_from(InvoiceItem, Invoice)
    query = query.join(Receivable, Receivable.id == InvoiceItem.receivable_id).where(*conditions)
    for receivable_id, on, number, net, tax, cancels_id, lowers_id in session.execute(query.order_by(Invoice.id)):
        issues = receivables[receivable_id].invoices
        if lowers_id and (left := issues[-1].total - net - tax):
            issues.append(InvoiceIssue(on, number, (issues[-1].tax or ZERO) - tax, left, is_partial=True))
        else:
            issues.append(InvoiceIssue(on, number, None if cancels_id or lowers_id else tax, net + tax))


def _load_splits(session: Session, last_on: date, *conditions: ColumnElement[bool]) -> list[BookedSplit]:
    """Load the splits booked by a date. A transaction that follows a payment takes that payment's number and payer.

    The refund of an expense takes that expense's grant.
    """
    original_table = Transaction.__table__.alias("original")
    expense_table = Transaction.__table__.alias("expense")
    split = Split.__table__.c
    transaction = Transaction.__table__.c
    original = original_table.c
    expense_id = func.coalesce(transaction.refunded_expense_id, original.refunded_expense_id)

    query = (
        select(  # in the order of the fields of ``BookedSplit``
            transaction.booked_on,
            transaction.id,
            transaction.kind,
            transaction.account_id,
            func.coalesce(transaction.number, original.number),
            coalesce_party_ids(original.booked_to, original.party_id, transaction.booked_to, transaction.party_id),
            case((transaction.payer != "", transaction.payer), else_=func.coalesce(original.payer, "")),
            transaction.description,
            split.id,
            split.amount,
            split.receivable_id,
            split.category_id,
            split.account_id,
            split.event_id,
            split.activity_id,
            func.coalesce(transaction.grant_id, expense_table.c.grant_id),
        )
        .join_from(Split.__table__, Transaction.__table__, transaction.id == split.transaction_id)
        .outerjoin(original_table, original.id == transaction.payment_id)
        .outerjoin(expense_table, expense_table.c.id == expense_id)
        .where(transaction.booked_on <= last_on, *conditions)
        .order_by(transaction.booked_on, transaction.id, split.id)
    )
    return list(map(BookedSplit._make, session.execute(query).all()))
