"""Load the book's history in a constant number of SQL statements, and derive its entries."""

from __future__ import annotations

from collections.abc import Collection
from datetime import date

from sqlalchemy import ColumnElement, case, func, select
from sqlalchemy.orm import Session

from secretariat.core.member_kind import MemberKind
from secretariat.features.association.queries import (
    load_association,
    load_currency,
    load_member_kind,
    load_year_starting_in,
)
from secretariat.features.finance.models import Invoice, Receivable, ReceivableAdjustment, Split, Transaction
from secretariat.features.finance.queries.accounts import load_category_id
from secretariat.features.finance.rules import LATEST, AccountingBasis, AdjustmentKind, CategoryKey, TransactionKind
from secretariat.features.finance.rules.entries import (
    AmountChange,
    BookedSplit,
    BookEntry,
    EntrySettings,
    InvoiceIssue,
    ReceivableHistory,
    build_entries,
)


def load_accounting_basis(session: Session) -> AccountingBasis:
    """Load the basis that the association chose; by default cash for persons and accrual otherwise."""
    if (chosen := load_association(session).accounting_basis) in tuple(AccountingBasis):
        return AccountingBasis(chosen or "")
    return AccountingBasis.CASH if load_member_kind(session) is MemberKind.PERSONS else AccountingBasis.ACCRUAL


def load_entries(
    session: Session, basis: AccountingBasis, last_on: date = LATEST, category_ids: Collection[int] | None = None
) -> list[BookEntry]:
    """Derive every entry up to a date, oldest first.

    Opening balances make no entry: ``load_account_balances`` includes them. With ``category_ids`` it is quicker, but
    only the postings to those categories are complete.
    """
    bad_debts_id, of_receivables, of_splits = load_category_id(session, CategoryKey.BAD_DEBTS), [], []
    if category_ids is not None and bad_debts_id not in category_ids:
        of_receivables.append(Receivable.finance_category_id.in_(category_ids))
        settled = select(Receivable.id).where(*of_receivables)
        of_splits.append(Split.category_id.in_(category_ids) | Split.receivable_id.in_(settled))
    receivables, splits = _load_receivables(session, *of_receivables), _load_splits(session, last_on, *of_splits)
    for split in splits:
        if split.receivable_id is not None:
            receivables[split.receivable_id].splits.append(split)
    first_month = load_year_starting_in(session, 2000).starts_on.month  # the same in every year
    settings = EntrySettings(basis, load_currency(session), first_month, bad_debts_id)
    return [entry for entry in build_entries(receivables, splits, settings) if entry.on <= last_on]


def _load_receivables(session: Session, *conditions: ColumnElement[bool]) -> dict[int, ReceivableHistory]:
    own, payment = Receivable.__table__.c, Transaction.__table__.c
    query = (
        select(
            own.id,
            own.kind,
            own.reference,
            func.coalesce(own.booked_to, own.party_id, payment.booked_to, payment.party_id),
            own.counterparty,
            own.description,
            own.finance_category_id,
            own.event_id,
            own.grant_id,
            own.amount,
            own.called_on,
            func.coalesce(own.earned_on, own.starts_on),
            own.cancelled_on,
            own.is_withdrawn,
            own.is_accrued,
            own.former_rules_until,
        )
        .outerjoin_from(Receivable.__table__, Transaction.__table__, payment.id == own.payment_id)
        .where(*conditions)
        .order_by(own.id)
    )
    receivables = {row[0]: ReceivableHistory(*row) for row in session.execute(query).all()}
    line = ReceivableAdjustment.__table__.c
    changes = select(*line).join(Receivable, Receivable.id == line.receivable_id).where(*conditions)
    for row in session.execute(changes.order_by(line.noted_on, line.id)):
        is_waiver = row.kind is AdjustmentKind.REDUCTION and not row.is_automatic and row.former_headcount is None
        change = AmountChange(row.noted_on, row.amount, row.kind is AdjustmentKind.VAT, is_waiver)
        receivables[row.receivable_id].changes.append(change)
    invoices = select(Invoice.receivable_id, Invoice.issued_on, Invoice.number, Invoice.tax, Invoice.cancels_id)
    invoices = invoices.join(Receivable, Receivable.id == Invoice.receivable_id).where(*conditions)
    for receivable_id, on, number, tax, cancels_id in session.execute(invoices.order_by(Invoice.id)):
        receivables[receivable_id].invoices.append(InvoiceIssue(on, number, None if cancels_id else tax))
    return receivables


def _load_splits(session: Session, last_on: date, *conditions: ColumnElement[bool]) -> list[BookedSplit]:
    original_table = Transaction.__table__.alias("original")
    split, own, original = Split.__table__.c, Transaction.__table__.c, original_table.c
    query = (
        select(
            own.booked_on,
            own.id,
            own.kind,
            own.account_id,
            func.coalesce(own.number, original.number),
            func.coalesce(original.booked_to, original.party_id, own.booked_to, own.party_id),
            case((own.payer != "", own.payer), else_=func.coalesce(original.payer, "")),
            own.description,
            split.id,
            split.amount,
            split.receivable_id,
            split.category_id,
            split.account_id,
            split.event_id,
        )
        .join_from(Split.__table__, Transaction.__table__, own.id == split.transaction_id)
        .outerjoin(original_table, original.id == own.payment_id)
        .where(own.booked_on <= last_on, own.kind != TransactionKind.MEMO, *conditions)
        .order_by(own.booked_on, own.id, split.id)
    )
    return list(map(BookedSplit._make, session.execute(query).all()))
