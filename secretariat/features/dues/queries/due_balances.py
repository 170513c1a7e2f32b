"""Load dues with their balances as of a date; the single source for screens, letters, lists and commands."""

from __future__ import annotations

from collections.abc import Collection, Sequence
from datetime import date
from functools import cache
from typing import Any

from sqlalchemy import ColumnElement, case, exists, func, select
from sqlalchemy.orm import Session

from secretariat.core.text_normalization import name_key_from_normalized, normalize
from secretariat.db.statement_cache import alias, cache_statement
from secretariat.features.dues.models import Campaign, Due, Enrolment, Instalment, OrderItem
from secretariat.features.dues.queries.balance_sql import DuesBalanceSql, is_due_active, load_instalment_plans
from secretariat.features.dues.queries.household_dues import is_due_of, is_shared_due, load_covered_members
from secretariat.features.dues.rows.dues import DueChange, DueRow, sum_settled
from secretariat.features.dues.rules.expected_payments import (
    compute_overdue_amount,
    find_next_due_date,
    get_last_day_to_pay,
)
from secretariat.features.dues.rules.reminder_schedule import CALL, NOTICE, REMINDER
from secretariat.features.dues.rules.scale_brackets import format_bracket
from secretariat.features.dues.rules.settlement import (
    DuesOrigin,
    DuesStatus,
    compute_single_due_status,
    format_year_label,
)
from secretariat.features.ledger.models import (
    Invoice,
    InvoiceItem,
    ReceivableAdjustment,
    Split,
    Transaction,
)
from secretariat.features.ledger.queries.allocations import (
    is_booked,
    is_held,
    is_of_payments,
    original_payment_id,
    select_splits,
)
from secretariat.features.ledger.queries.invoices import select_invoiced
from secretariat.features.ledger.rules.kinds import ZERO
from secretariat.features.mail.models import Mailing, Message
from secretariat.features.mail.rules.message_states import UNDELIVERED_STATES, MessageState
from secretariat.features.members.models import Category, Membership, Party
from secretariat.features.members.rules.members import ENDED


def load_unpaid_dues(session: Session, on: date, *conditions: ColumnElement[bool]) -> tuple[DueRow, ...]:
    """Load the dues of all years that are unpaid as of a date, oldest first.

    Later events never change the result.
    """
    return load_due_rows(session, on, *conditions, is_owed=True)


def count_debtors(session: Session, on: date) -> int:
    """Count the parties with unpaid dues as of a date."""
    ledger = DuesBalanceSql(on)
    return (
        session.scalar(
            ledger.select_dues(func.count(Due.party_id.distinct())).where(*_build_unpaid_conditions(ledger, on))
        )
        or 0
    )


def _build_unpaid_conditions(ledger: DuesBalanceSql, on: date) -> tuple[ColumnElement[bool], ...]:
    return is_due_active(on), Due.called_on <= on, ledger.amount > ledger.paid


def load_dues_paid_by(session: Session, payment_ids: Collection[int], on: date) -> tuple[DueRow, ...]:
    """Load the dues to which the payments are allocated, oldest first."""
    paid = select_splits(Split.receivable_id).where(is_of_payments(payment_ids), is_booked())
    paid = paid.group_by(original_payment_id(), Split.receivable_id).having(func.sum(Split.amount) > 0)
    return load_due_rows(session, on, Due.id.in_(paid))


def load_year_dues(session: Session, year: int, on: date) -> tuple[DueRow, ...]:
    """Load the dues of one year as of a date, sorted by member name."""
    called = Due.campaign_id == select(Campaign.id).where(Campaign.year == year).scalar_subquery()
    return load_due_rows(session, on, called, order_by=(Party.sort_key, Due.id))


def load_member_dues(session: Session, party_id: int, on: date) -> tuple[DueRow, ...]:
    """Load the dues of one member, their household's included, as of a date, latest first."""
    return load_due_rows(session, on, is_due_of([party_id]), order_by=(Due.due_on.desc(), Due.id.desc()))


def load_due_rows(
    session: Session,
    on: date,
    *conditions: ColumnElement[bool],
    order_by: Sequence[Any] = (Due.due_on, Due.id),
    is_owed: bool = False,
) -> tuple[DueRow, ...]:
    """Load the dues matching SQL conditions, with their balances as of a date.

    With ``is_owed``, only dues unpaid on that date are returned.
    """
    ledger = DuesBalanceSql(on, *conditions)
    reminded, held_until, has_membership, invoiced = _build_due_subqueries()
    query = (
        ledger.select_dues(
            Due.id,
            Due.version,
            Due.party_id,
            Membership.number,
            Party.name,
            Party.sort_key,
            Party.folded_name,
            Due.reference,
            Campaign.year,
            Campaign.label,
            Category.name,
            Due.bracket,
            Due.headcount,
            Due.full_amount,
            Due.reduction_percent,
            ledger.amount,
            Due.starts_on,
            Due.ends_on,
            Due.called_on,
            Due.due_on,
            Due.promised_on,
            Due.debited_on,
            _select_awaited_online_until(),
            Due.is_disputed,
            Due.cancelled_on,
            Due.reason,
            _select_call_sent_on(),
            ledger.paid,
            ledger.held,
            ledger.last_paid_on,
            reminded,
            held_until,
            has_membership,
            invoiced.label("invoice"),
            Due.origin,
            is_shared_due(),
            exists().where(Instalment.due_id == Due.id),
            ledger.is_changed,
        )
        .join(Membership, Membership.id == Due.membership_id)
        .join(Party, Party.id == Due.party_id)
        .join(Category, Category.id == Due.category_id)
        .order_by(*order_by)
    )
    if is_owed:
        query = query.where(*_build_unpaid_conditions(ledger, on))
    records = session.execute(query).all()
    changes = _load_adjustments(session, on, conditions) if any(row[-1] for row in records) else {}
    instalments = load_instalment_plans(session, on, *conditions) if any(row[-2] for row in records) else {}
    covered = load_covered_members(session, *conditions) if any(row[-3] for row in records) else {}
    mailed = load_invoice_mail_dates(session) if any(row.invoice for row in records) else {}
    cached_normalize = cache(normalize)
    rows: list[DueRow] = []
    for (
        id_,
        version,
        party_id,
        number,
        name,
        sort_key,
        folded_name,
        reference,
        year,
        label,
        category,
        bracket,
        headcount,
        full_amount,
        reduction_percent,
        amount,
        starts_on,
        ends_on,
        called_on,
        due_on,
        promised_on,
        debited_on,
        awaited_online_until,
        is_disputed,
        cancelled_on,
        reason,
        sent_on,
        received,
        cheques_total,
        last_paid_on,
        reminded_on,
        kept_until,
        is_member,
        invoice,
        origin,
        _is_shared,
        _has_instalments,
        _is_changed,
    ) in records:
        is_cancelled = cancelled_on is not None and cancelled_on <= on
        lines = changes.get(id_, ())
        parts = instalments.get(id_, ())
        balance = ZERO if is_cancelled else amount - received
        held = min(cheques_total, balance) if balance > 0 else ZERO
        term = find_next_due_date(parts, balance - held, due_on)
        last_day = get_last_day_to_pay(due_on, origin)
        others = covered.get(id_, ())
        if is_cancelled:
            standing = DuesStatus.EXEMPT
        elif not amount and sum_settled(lines):
            standing = DuesStatus.UP_TO_DATE
        else:
            standing = compute_single_due_status(amount, received, term if parts else last_day, on, held)
        last_sent_on = mailed.get(id_) or sent_on
        rows.append(
            DueRow(
                id=id_,
                version=version,
                party_id=party_id,
                number=number,
                name=name,
                sort_key=sort_key,
                reference=reference,
                year=year,
                label=format_year_label(year, label),
                category=category,
                bracket=bracket,
                headcount=headcount,
                full_amount=full_amount,
                reduction_percent=reduction_percent,
                called=amount,
                paid=received,
                balance=balance,
                held=held,
                overdue=compute_overdue_amount(parts, balance - held, last_day, on),
                starts_on=starts_on,
                ends_on=ends_on,
                called_on=called_on,
                due_on=term,
                instalments=parts,
                standing=standing,
                last_paid_on=last_paid_on,
                last_sent_on=last_sent_on,
                awaits_call=origin is DuesOrigin.UNCALLED and not last_sent_on,
                reminded_on=_get_reminder_date(reminded_on, due_on, origin),
                promised_on=promised_on,
                debited_on=debited_on,
                awaited_online_until=awaited_online_until,
                is_disputed=is_disputed,
                kept_until=kept_until,
                has_left=not is_member,
                is_cancelled=is_cancelled,
                invoice=invoice or "",
                is_invoice_mailed=id_ in mailed,
                invoice_sent_on=mailed.get(id_),
                lines=lines,
                is_automatic=origin is DuesOrigin.AUTOMATIC,
                covered=others,
                reason=lines[-1].reason if lines and not is_cancelled else reason,
                search_key=name_key_from_normalized(
                    f"{folded_name}\n{number}\n{reference.lower()}\n{cached_normalize(category)}\n{normalize(format_bracket(bracket))}"
                    + (f"\n{invoice.lower()}" if invoice else "")
                    + "".join(f"\n{normalize(member.name)}" for member in others)
                ),
            )
        )
    return tuple(rows)


def load_invoice_mail_dates(session: Session) -> dict[int, date | None]:
    """Load by receivable id the date on which its invoice in force was last sent; None while it waits to be."""
    query = (
        select_invoiced(InvoiceItem.receivable_id, func.max(Message.sent_on))
        .join(Message, Message.paper == Invoice.number)
        .where(Message.state.not_in(UNDELIVERED_STATES | {MessageState.WITHDRAWN}))
        .group_by(InvoiceItem.receivable_id)
    )
    return dict(session.execute(query).all())


def _load_adjustments(
    session: Session, on: date, conditions: Sequence[ColumnElement[bool]]
) -> dict[int, tuple[DueChange, ...]]:
    """Load the adjustments made to the dues up to a date, by due id, oldest first."""
    query = select(ReceivableAdjustment).where(
        ReceivableAdjustment.noted_on <= on, ReceivableAdjustment.receivable_id.in_(select(Due.id).where(*conditions))
    )
    adjustments: dict[int, tuple[DueChange, ...]] = {}
    for line in session.scalars(query.order_by(ReceivableAdjustment.id)):
        change = DueChange(
            kind=line.kind,
            amount=line.amount,
            reason=line.reason,
            noted_on=line.noted_on,
            former_headcount=line.former_headcount,
            is_automatic=line.is_automatic,
        )
        adjustments[line.receivable_id] = (*adjustments.get(line.receivable_id, ()), change)
    return adjustments


@cache_statement
def _select_call_sent_on() -> ColumnElement[Any]:
    """Build the SQL expression for the date on which a due's call was sent, alone or with its campaign's."""
    own_letter = (
        select(func.max(Message.sent_on))
        .join(Mailing, Mailing.id == Message.mailing_id)
        .where(Message.party_id == Due.party_id, Mailing.kind == CALL, Mailing.about_id == Due.campaign_id)
        .scalar_subquery()
    )
    return case(
        (Due.called_on < Campaign.sent_on, Campaign.sent_on),
        # She may have been added after the calls left, even on the same day.
        (Due.origin == DuesOrigin.UNCALLED, own_letter),
        (Due.called_on == Campaign.sent_on, Campaign.sent_on),
    )


def _get_reminder_date(reminded_on: date | None, due_on: date, origin: DuesOrigin) -> date | None:
    """Return the date of the last reminder, unless it came too early to concern this due."""
    if reminded_on is None or reminded_on < due_on:
        return None
    if reminded_on == due_on and origin is not DuesOrigin.AUTOMATIC:
        return None
    return reminded_on


@cache_statement
def _build_due_subqueries() -> tuple[ColumnElement[Any], ...]:
    """Build the subqueries for a due: last reminder date, held cheque date, is member, invoice number."""
    reminded = (
        select(func.max(Message.sent_on))
        .join(Mailing, Mailing.id == Message.mailing_id)
        .where(Message.party_id == Due.party_id, Mailing.kind.in_((REMINDER, NOTICE)))
        .scalar_subquery()
    )
    held = select_splits(func.max(Transaction.deposit_from)).where(Split.receivable_id == Due.id, is_held())
    held_until = held.scalar_subquery()
    other = alias(Membership, "other")
    has_membership = exists().where(other.party_id == Due.party_id, other.state.not_in(ENDED))
    invoice = select_invoiced(Invoice.number).where(InvoiceItem.receivable_id == Due.id)
    return reminded, held_until, has_membership, invoice.scalar_subquery()


@cache_statement
def _select_awaited_online_until() -> ColumnElement[Any]:
    enrolment = alias(Enrolment, "ordered")
    query = select(func.max(OrderItem.awaited_until)).join(enrolment, enrolment.party_id == OrderItem.party_id)
    return query.where(
        enrolment.due_id == Due.id, enrolment.year == OrderItem.year, ~OrderItem.is_refunded
    ).scalar_subquery()
