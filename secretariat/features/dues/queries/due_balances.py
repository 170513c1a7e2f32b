"""Load dues with their balances as of a date; the single source for screens, letters, lists and commands."""

from __future__ import annotations

from collections.abc import Collection, Mapping, Sequence
from datetime import date
from decimal import Decimal
from functools import cache
from typing import Any, NamedTuple

from sqlalchemy import ColumnElement, Select, SQLColumnExpression, Text, case, cast, exists, func, null, select
from sqlalchemy.orm import Session

from secretariat.core.structs import Struct
from secretariat.core.text_normalization import name_key_from_normalized, normalize
from secretariat.db.column_types import Cents
from secretariat.db.statement_cache import Query, alias, bind_ids, cache_statement
from secretariat.features.dues.models import Campaign, Due
from secretariat.features.dues.queries.balance_sql import DuesBalanceSql, is_due_active
from secretariat.features.dues.queries.due_schedules import has_schedule, load_due_schedules
from secretariat.features.dues.queries.household_dues import is_due_of, is_shared_due, load_covered_members
from secretariat.features.dues.rows.dues import CoveredMember, DueChange, DueRow, sum_settled
from secretariat.features.dues.rules.due_schedules import NO_SCHEDULE, DueSchedule, sum_overdue
from secretariat.features.dues.rules.expected_payments import get_last_day_to_pay
from secretariat.features.dues.rules.reminder_schedule import CALL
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
from secretariat.features.ledger.queries.conditions import (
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


class _DueRecord(NamedTuple):
    """Hold the columns that ``_select_due_records`` reads for one due. It is faster to read than an SQLAlchemy row."""

    id: int
    version: int
    party_id: int
    number: str
    name: str
    sort_key: str
    folded_name: str
    reference: str
    year: int
    label: str
    category: str
    bracket: str
    headcount: int | None
    turnover: int | None
    full_amount: Decimal
    reduction_percent: int | None
    amount: Decimal
    starts_on: date
    ends_on: date
    called_on: date
    due_on: date
    promised_on: date | None
    debited_on: date | None
    is_disputed: bool
    cancelled_on: date | None
    reason: str
    sent_on: date | None
    paid: Decimal
    cheques_total: Decimal
    last_paid_on: date | None
    reminded_on: date | None
    kept_until: date | None
    is_member: bool
    invoice: str | None
    origin: DuesOrigin
    needs_own_call: bool
    is_shared: bool
    has_schedule: bool
    is_changed: bool


class PaidDues(Struct, frozen=True, kw_only=True):
    """The number and the totals of some dues that are paid in full; ``settled`` is as in a ``DueRow``."""

    due_count: int
    called: Decimal
    paid: Decimal
    settled: Decimal


def load_unpaid_dues(session: Session, on: date, *conditions: ColumnElement[bool]) -> tuple[DueRow, ...]:
    """Load the dues of all years that are unpaid as of a date, oldest first.

    Later events never change the result.
    """
    return load_due_rows(session, on, *conditions, is_owed=True)


def count_debtors(session: Session, on: date) -> int:
    """Count the parties with unpaid dues as of a date."""
    ledger = DuesBalanceSql(on)
    query = ledger.select_dues(func.count(Due.party_id.distinct())).where(*_build_unpaid_conditions(ledger, on))
    return session.scalar(query) or 0


def _build_unpaid_conditions(ledger: DuesBalanceSql, on: date) -> tuple[ColumnElement[bool], ...]:
    return is_due_active(on), Due.called_on <= on, ledger.amount > ledger.paid


def load_dues_paid_by(session: Session, payment_ids: Collection[int], on: date) -> tuple[DueRow, ...]:
    """Load the dues to which the payments are allocated, oldest first."""
    paid = select_splits(Split.receivable_id).where(is_of_payments(payment_ids), is_booked())
    paid = paid.group_by(original_payment_id(), Split.receivable_id).having(func.sum(Split.amount) > 0)
    return load_due_rows(session, on, Due.id.in_(paid))


def load_year_dues(session: Session, year: int, on: date) -> tuple[DueRow, ...]:
    """Load the dues of the season that starts in ``year`` as of a date, sorted by member name."""
    return load_due_rows(session, on, _is_of_year(year), order_by=(Party.sort_key, Due.id))


def load_open_year_dues(session: Session, year: int, on: date) -> tuple[DueRow, ...]:
    """Load those of a season's dues that are not paid in full as of a date, even if they are called later."""
    conditions = (_is_of_year(year), is_due_active(on))
    ledger = DuesBalanceSql(on, *conditions)
    records = session.execute(_select_due_records(ledger).where(ledger.amount > ledger.paid)).all()
    return _build_due_rows(session, on, records, conditions)


def sum_paid_year_dues(session: Session, year: int, on: date) -> PaidDues:
    """Add up the dues of a season that :func:`load_open_year_dues` leaves out, apart from the cancelled ones."""
    ledger = DuesBalanceSql(on, _is_of_year(year), is_due_active(on))
    sums = (func.sum(amount, type_=Cents) for amount in (ledger.amount, ledger.paid, ledger.settled))
    query = ledger.select(func.count(), *sums).where(ledger.amount <= ledger.paid)
    count, called, paid, settled = session.execute(query).one()
    return PaidDues(due_count=count, called=called or ZERO, paid=paid or ZERO, settled=settled or ZERO)


def _is_of_year(year: int) -> ColumnElement[bool]:
    return Due.campaign_id == select(Campaign.id).where(Campaign.year == year).scalar_subquery()


def load_member_dues(session: Session, party_id: int, on: date) -> tuple[DueRow, ...]:
    """Load the dues of one member, their household's included, as of a date, latest first."""
    return load_due_rows(session, on, is_due_of([party_id]), order_by=(Due.due_on.desc(), Due.id.desc()))


def load_due_rows(
    session: Session,
    on: date,
    *conditions: ColumnElement[bool],
    order_by: Sequence[SQLColumnExpression[Any]] = (Due.due_on, Due.id),
    is_owed: bool = False,
) -> tuple[DueRow, ...]:
    """Load the dues matching SQL conditions, with their balances as of a date.

    With ``is_owed``, only dues unpaid on that date are returned.
    """
    ledger = DuesBalanceSql(on, *conditions)
    query = _select_due_records(ledger).order_by(*order_by)
    if is_owed:
        query = query.where(*_build_unpaid_conditions(ledger, on))
    return _build_due_rows(session, on, session.execute(query).all(), conditions)


def load_due_rows_by_id(session: Session, on: date, due_ids: Collection[int]) -> tuple[DueRow, ...]:
    """Do what :func:`load_due_rows` does for a few dues, in the time that a screen has after a payment."""
    records = session.execute(_select_due_records_by_id(on), {"due_ids": list(due_ids)}).all()
    return _build_due_rows(session, on, records, [Due.id.in_(due_ids)])


@cache_statement
def _select_due_records_by_id(on: date) -> Query:
    return _select_due_records(DuesBalanceSql(on, Due.id.in_(bind_ids("due_ids")))).order_by(Due.due_on, Due.id)


def _build_due_rows(
    session: Session, on: date, records: Sequence[Sequence[Any]], conditions: Sequence[ColumnElement[bool]]
) -> tuple[DueRow, ...]:
    dues = [_DueRecord._make(row) for row in records]

    # Each of these queries is run only if some due needs it.
    changes = _load_adjustments(session, on, conditions) if any(due.is_changed for due in dues) else {}
    covered = load_covered_members(session, *conditions) if any(due.is_shared for due in dues) else {}
    mailed = load_invoice_mail_dates(session) if any(due.invoice for due in dues) else {}
    schedules = load_due_schedules(session, on, [due.id for due in dues if due.has_schedule])

    normalize_category = cache(normalize)
    return tuple(
        _build_due_row(
            due,
            on,
            lines=changes.get(due.id, ()),
            schedule=schedules.get(due.id, NO_SCHEDULE),
            covered=covered.get(due.id, ()),
            invoice_mail_dates=mailed,
            folded_category=normalize_category(due.category),
        )
        for due in dues
    )


def _select_due_records(ledger: DuesBalanceSql) -> Select[Any]:
    """Build the SELECT whose columns are the fields of ``_DueRecord``."""
    columns = {
        "id": Due.id,
        "version": Due.version,
        "party_id": Due.party_id,
        "number": Membership.number,
        "name": Party.name,
        "sort_key": Party.sort_key,
        "folded_name": Party.folded_name,
        "reference": Due.reference,
        "year": Campaign.year,
        "label": Campaign.label,
        "category": Category.name,
        "bracket": Due.bracket,
        "headcount": Due.headcount,
        "turnover": Due.turnover,
        "full_amount": Due.full_amount,
        "reduction_percent": Due.reduction_percent,
        "amount": ledger.amount,
        "starts_on": Due.starts_on,
        "ends_on": Due.ends_on,
        "called_on": Due.called_on,
        "due_on": Due.due_on,
        "promised_on": Due.promised_on,
        "debited_on": Due.debited_on,
        "is_disputed": Due.is_disputed,
        "cancelled_on": Due.cancelled_on,
        "reason": Due.reason,
        "sent_on": _select_call_sent_on(),
        "paid": ledger.paid,
        "cheques_total": ledger.held,
        "last_paid_on": ledger.last_paid_on,
        "reminded_on": _select_reminded_on(),
        "kept_until": _select_kept_until(),
        "is_member": _select_is_member(),
        "invoice": _select_invoice_number(),
        "origin": Due.origin,
        "needs_own_call": needs_own_call(),
        "is_shared": is_shared_due(),
        "has_schedule": has_schedule(),
        "is_changed": ledger.is_changed,
    }
    return (
        ledger.select_dues(*(columns[name] for name in _DueRecord._fields))
        .join(Membership, Membership.id == Due.membership_id)
        .join(Party, Party.id == Due.party_id)
        .join(Category, Category.id == Due.category_id)
    )


def _build_due_row(
    due: _DueRecord,
    on: date,
    *,
    lines: tuple[DueChange, ...],
    schedule: DueSchedule,
    covered: tuple[CoveredMember, ...],
    invoice_mail_dates: Mapping[int, date | None],
    folded_category: str,
) -> DueRow:
    is_cancelled = due.cancelled_on is not None and due.cancelled_on <= on
    balance = ZERO if is_cancelled else due.amount - due.paid
    held = min(due.cheques_total, balance) if balance > 0 else ZERO

    last_day = get_last_day_to_pay(due.due_on, due.origin)
    parts = schedule.split(balance - held, last_day)
    pay_by = parts[0].due_on if parts else last_day

    if not parts:
        next_due_on = schedule.instalments[-1].due_on if schedule.instalments else due.due_on
    elif pay_by == last_day and not schedule.instalments:
        next_due_on = due.due_on  # an automatic due shows the day from which it is late
    else:
        next_due_on = pay_by

    if is_cancelled:
        standing = DuesStatus.EXEMPT
    elif not due.amount and sum_settled(lines):
        standing = DuesStatus.UP_TO_DATE  # it was settled before the import, so it is not a free due
    else:
        standing = compute_single_due_status(due.amount, due.paid, pay_by, on, held)

    invoice_sent_on = invoice_mail_dates.get(due.id)
    last_sent_on = invoice_sent_on or due.sent_on
    return DueRow(
        id=due.id,
        version=due.version,
        party_id=due.party_id,
        number=due.number,
        name=due.name,
        sort_key=due.sort_key,
        reference=due.reference,
        year=due.year,
        label=format_year_label(due.year, due.label),
        category=due.category,
        bracket=due.bracket,
        headcount=due.headcount,
        turnover=due.turnover,
        full_amount=due.full_amount,
        reduction_percent=due.reduction_percent,
        called=due.amount,
        paid=due.paid,
        balance=balance,
        held=held,
        overdue=sum_overdue(parts, on),
        starts_on=due.starts_on,
        ends_on=due.ends_on,
        called_on=due.called_on,
        due_on=next_due_on,
        instalments=schedule.instalments,
        unpaid_parts=parts,
        standing=standing,
        last_paid_on=due.last_paid_on,
        last_sent_on=last_sent_on,
        awaits_call=due.needs_own_call and not last_sent_on,
        reminded_on=due.reminded_on,
        promised_on=due.promised_on,
        debited_on=due.debited_on,
        online=schedule.online,
        is_disputed=due.is_disputed,
        kept_until=due.kept_until,
        has_left=not due.is_member,
        is_cancelled=is_cancelled,
        invoice=due.invoice or "",
        is_invoice_mailed=due.id in invoice_mail_dates,
        invoice_sent_on=invoice_sent_on,
        lines=lines,
        is_automatic=due.origin is DuesOrigin.AUTOMATIC,
        covered=covered,
        reason=lines[-1].reason if lines and not is_cancelled else due.reason,
        search_key=_build_search_key(due, folded_category, covered),
    )


def _build_search_key(due: _DueRecord, folded_category: str, covered: Sequence[CoveredMember]) -> str:
    texts = [
        due.folded_name,
        due.number,
        due.reference.lower(),
        folded_category,
        normalize(format_bracket(due.bracket)),
    ]
    if due.invoice:
        texts.append(due.invoice.lower())
    texts += [normalize(member.name) for member in covered]
    return name_key_from_normalized("\n".join(texts))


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
            is_automatic=line.is_automatic,
        )
        adjustments[line.receivable_id] = (*adjustments.get(line.receivable_id, ()), change)
    return adjustments


@cache_statement
def needs_own_call() -> ColumnElement[bool]:
    """Build the SQL condition that a due counts as sent only with a letter to its member.

    That is so if it was added to its campaign, or if the program wrote the calls and so knows who had one.
    """
    calls = exists().where(Mailing.kind == CALL, Mailing.about_id == Campaign.id, Message.mailing_id == Mailing.id)
    # A later letter says nothing of calls that were sent by hand, whether or not they were marked as sent.
    has_calls = calls.where(Message.sent_on <= func.coalesce(Campaign.sent_on, Campaign.due_on)).correlate(Campaign)
    is_called_apart = (Due.origin == DuesOrigin.CALL) & ((Due.called_on > Campaign.called_on) | has_calls)
    return (Due.origin == DuesOrigin.UNCALLED) | is_called_apart


@cache_statement
def _select_call_sent_on() -> ColumnElement[date | None]:
    """Build the SQL expression for the date on which a due's call was sent, alone or with its campaign's."""
    own_letter = (
        select(func.max(Message.sent_on))
        .join(Mailing, Mailing.id == Message.mailing_id)
        .where(Message.party_id == Due.party_id, Mailing.kind == CALL, Mailing.about_id == Due.campaign_id)
        .scalar_subquery()
    )
    with_campaign = case(
        (Due.called_on < Campaign.sent_on, Campaign.sent_on),
        # The member may have been added after the calls were sent, even on the same day.
        (needs_own_call(), null()),
        # A call may leave before the date that it bears.
        ((Due.called_on == Campaign.sent_on) | (Due.origin == DuesOrigin.CALL), Campaign.sent_on),
    )
    return func.coalesce(own_letter, with_campaign)


@cache_statement
def _select_reminded_on() -> ColumnElement[date | None]:
    """Build the SQL expression for the date of the last reminder or formal notice that named a due to its holder."""
    # SQLite and PostgreSQL share no JSON function, so « [4, 12] » is searched as « , 4, 12, ».
    listed_ids = func.replace(func.replace(Message.receivable_ids, "[", ", "), "]", ",", type_=Text)
    is_named = listed_ids.contains(", " + cast(Due.id, Text) + ",")
    return select(func.max(Message.sent_on)).where(Message.party_id == Due.party_id, is_named).scalar_subquery()


@cache_statement
def _select_kept_until() -> ColumnElement[date | None]:
    """Build the SQL expression for the deposit date of a due's last held cheque."""
    query = select_splits(func.max(Transaction.deposit_from)).where(Split.receivable_id == Due.id, is_held())
    return query.scalar_subquery()


@cache_statement
def _select_is_member() -> ColumnElement[bool]:
    other = alias(Membership, "other")
    return exists().where(other.party_id == Due.party_id, other.state.not_in(ENDED))


@cache_statement
def _select_invoice_number() -> ColumnElement[str | None]:
    return select_invoiced(Invoice.number).where(InvoiceItem.receivable_id == Due.id).scalar_subquery()
