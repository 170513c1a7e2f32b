"""List a period's dues, payments, cheques and bank lines, and total them from the dues ledger as the screens do."""

from __future__ import annotations

from collections.abc import Iterator, Sequence
from datetime import date
from decimal import Decimal

from sqlalchemy import func, select
from sqlalchemy.orm import Session

from secretariat.db.column_types import Cents
from secretariat.features.accounting.queries.money_history import MoneyHistory
from secretariat.features.accounting.rows import (
    DuesBalanceTotal,
    PeriodBankLineRow,
    PeriodChequeRow,
    PeriodDueRow,
    PeriodPaymentRow,
)
from secretariat.features.accounting.rules.journal_entries import AccountingEntry, DuesBalanceTerm, compute_dues_balance
from secretariat.features.dues.models import Due
from secretariat.features.dues.queries import load_due_rows, load_unpaid_dues
from secretariat.features.dues.queries.balance_sql import is_due_active
from secretariat.features.dues.rows import DueRow
from secretariat.features.finance.rules import ZERO, PaymentReversal
from secretariat.features.finance.rules.periods import AccountingPeriod


def list_period_dues(session: Session, history: MoneyHistory, span: AccountingPeriod) -> tuple[PeriodDueRow, ...]:
    """List the dues that were owed, called or changed in a period, sorted by member."""
    before, after = (
        {row.id: row for row in load_due_rows(session, on, Due.called_on <= on, is_due_active(on))}
        for on in (span.day_before, span.last_on)
    )
    rows = []
    for row in sorted((before | after).values(), key=lambda row: (row.sort_key, row.id)):
        (called_before, owed_before), (called_after, owed) = (
            _get_called_and_owed(before.get(row.id)),
            _get_called_and_owed(after.get(row.id)),
        )
        if owed_before or owed or called_after != called_before:
            rows.append(
                PeriodDueRow(
                    party_id=history.dues[row.id].party_id,
                    name=history.dues[row.id].name,
                    reference=row.reference,
                    year=row.label,
                    due_on=row.due_on,
                    owed_before=owed_before,
                    called=called_after - called_before,
                    settled=owed_before + called_after - called_before - owed,
                    owed=owed,
                    starts_on=row.starts_on,
                )
            )
    return tuple(rows)


def _get_called_and_owed(row: DueRow | None) -> tuple[Decimal, Decimal]:
    return (ZERO, ZERO) if row is None else (row.called, max(row.balance, ZERO))


def list_period_payments(history: MoneyHistory, span: AccountingPeriod) -> tuple[PeriodPaymentRow, ...]:
    """List a period's payments by date, one row per due paid, followed by the cancelled ones (DUES-14)."""
    rows = [line for id_ in history.payments for line in _iter_payment_rows(history, id_, span)]
    return tuple(sorted(rows, key=lambda line: (line.cancelled is not None, line.on, line.payment)))


def _iter_payment_rows(history: MoneyHistory, payment_id: int, span: AccountingPeriod) -> Iterator[PeriodPaymentRow]:
    payment, row = history.payments[payment_id], history.payment_rows[payment_id]
    parts: dict[int | None, Decimal] = {}
    for share in payment.shares:
        received = share.amount * (share.is_effective_on(span.last_on) - share.is_effective_on(span.day_before))
        parts[share.due_id] = parts.get(share.due_id, ZERO) + received
    net = sum(parts.values(), ZERO)
    begun = min((share.begins_on for share in payment.shares), default=None)
    ended = max(
        (
            allocation.ends_on
            for allocation in payment.shares
            if allocation.ends_on and span.contains(allocation.ends_on)
        ),
        default=None,
    )

    def build_row(due_id: int | None, on: date, amount: Decimal, cancelled: Decimal | None = None) -> PeriodPaymentRow:
        due = history.dues.get(due_id or 0)
        return PeriodPaymentRow(
            on=on,
            payment=row.number,
            party_id=due.party_id if due else row.party_id,
            payer=payment.name,
            name=due.name if due else payment.name,
            method=row.method,
            payment_reference=row.cheque_number or row.reference,
            reference=due.reference if due else "",
            year=due.year if due else "",
            amount=amount,
            cancelled=cancelled,
        )

    if net:
        on = (begun if net > 0 else ended) or row.paid_on
        yield from (build_row(due_id, on, amount) for due_id, amount in parts.items() if amount)
    elif span.contains(begun or row.paid_on) and (ended or (row.cancelled_on and span.contains(row.cancelled_on))):
        yield build_row(None, row.paid_on, ZERO, row.amount)


def list_period_cheques(history: MoneyHistory, span: AccountingPeriod) -> tuple[PeriodChequeRow, ...]:
    """List the cheques deposited in a period, sorted by deposit slip."""

    def unpaid_on(id_: int) -> date | None:
        day = history.payments[id_].reversed_on if history.payment_rows[id_].ending is PaymentReversal.BOUNCED else None
        return day if day and span.contains(day) else None

    rows = (
        PeriodChequeRow(
            deposit_slip=deposit_slip.number,
            on=deposit_slip.deposited_on,
            name=history.payments[id_].name,
            bank=row.bank,
            cheque_number=row.cheque_number,
            amount=row.amount,
            unpaid_on=unpaid_on(id_),
        )
        for id_, row in history.payment_rows.items()
        if (deposit_slip := history.deposit_slip_rows.get(row.slip_id)) and span.contains(deposit_slip.deposited_on)
    )
    return tuple(sorted(rows, key=lambda cheque: (cheque.on, cheque.deposit_slip)))


def list_period_bank_lines(history: MoneyHistory, span: AccountingPeriod) -> tuple[PeriodBankLineRow, ...]:
    """List a period's bank lines, ignored ones included, with their matches as of its last date."""
    rows = []
    for id_, row in history.line_rows.items():
        if span.contains((line := history.lines[id_]).on):
            matches = () if line.is_unmatched_on(span.last_on) else history.matches[id_]
            payment_ids = {match.id: match.payment_id or history.refunded.get(match.refund_id) for match in matches}
            records = (
                history.payment_rows.get(payment_ids[match.id] or 0) or history.deposit_slip_rows.get(match.slip_id)
                for match in matches
            )
            rows.append(
                PeriodBankLineRow(
                    on=row.booked_on,
                    account=row.name,
                    file_name=row.file_name,
                    text=line.text,
                    amount=row.amount,
                    pieces=tuple(record.number for record in records if record),
                    is_waiting=not matches,
                    is_online=row.is_online,
                    accounts=tuple(account for account, _amount in line.parts_on(span.last_on)),
                )
            )
    return tuple(rows)


def compute_cross_checked_totals(
    session: Session,
    span: AccountingPeriod,
    entries: Sequence[AccountingEntry],
    dues: Sequence[PeriodDueRow],
    payments: Sequence[PeriodPaymentRow],
) -> tuple[DuesBalanceTotal, ...]:
    """Compute the five terms of the dues balance both from the dues ledger and from the journal entries."""
    before, after = load_unpaid_dues(session, span.day_before), load_unpaid_dues(session, span.last_on)
    received = _load_received_total(session, span.last_on) - _load_received_total(session, span.day_before)
    from_ledger = {
        DuesBalanceTerm.OWED_BEFORE: (sum((row.balance for row in before), ZERO), {row.party_id for row in before}),
        DuesBalanceTerm.CALLED: (sum((row.called for row in dues), ZERO), [row for row in dues if row.called > 0]),
        DuesBalanceTerm.RECEIVED: (received, {line.payment for line in payments if line.amount > 0}),
        DuesBalanceTerm.ADVANCES: (received - sum((row.settled for row in dues), ZERO), ()),
        DuesBalanceTerm.OWED_AFTER: (sum((row.balance for row in after), ZERO), {row.party_id for row in after}),
    }
    in_journal = compute_dues_balance(entries)
    return tuple(
        DuesBalanceTotal(term=term, amount=amount, in_journal=in_journal[term], count=len(counted))
        for term, (amount, counted) in from_ledger.items()
    )


def _load_received_total(session: Session, on: date) -> Decimal:
    return session.scalar(select(func.sum(Allocation.amount, type_=Cents)).where(is_allocation_active(on))) or ZERO
