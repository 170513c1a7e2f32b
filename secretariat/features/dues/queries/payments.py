"""Load payments as rows, with what each one pays."""

from __future__ import annotations

from collections import defaultdict
from collections.abc import Collection, Container, Sequence
from dataclasses import replace
from datetime import date
from decimal import Decimal
from typing import Any, NamedTuple

from sqlalchemy import ColumnElement, Select, String, cast, func, select
from sqlalchemy.orm import Session

from secretariat.core.i18n import _
from secretariat.core.locale_formatting import format_money, format_short_date
from secretariat.core.money import Currency
from secretariat.core.text_normalization import search_key, sort_name
from secretariat.db.statement_cache import alias
from secretariat.features.association.queries import load_currency
from secretariat.features.dues.models import (
    DATED_OPERATION_SUFFIX,
    LIST_OPERATION_PREFIX,
    REPLACEMENT_OPERATION_PREFIX,
    Campaign,
)
from secretariat.features.dues.rows.payments import PaymentPart, PaymentRow, RefundRow
from secretariat.features.dues.rules.settlement import format_year_label
from secretariat.features.ledger.models import (
    DepositSlip,
    FinanceCategory,
    Payment,
    Receivable,
    Refund,
    Reversal,
    Split,
    Transaction,
)
from secretariat.features.ledger.named_means import build_means_name
from secretariat.features.ledger.queries.conditions import is_of_payments, original_payment_id, select_splits
from secretariat.features.ledger.queries.refunds import load_direct_refunds, load_refund_origins
from secretariat.features.ledger.rules.kinds import (
    ZERO,
    CategoryKey,
    PaymentMethod,
    PaymentReversal,
    ReceivableKind,
    TransactionKind,
)
from secretariat.features.members.models import Membership, Party

_MEANS_NAME = build_means_name(Payment)

_PartNames = tuple[Any, ...]
"""The values of the columns that ``join_part_names`` adds, which tell the parts of a payment apart."""


class _PaymentRecord(NamedTuple):
    """Hold the columns that ``_load_payment_records`` reads. It is faster to read than an SQLAlchemy row."""

    id: int
    version: int
    party_id: int | None
    number: str
    paid_on: date
    amount: Decimal
    method: PaymentMethod
    means_name: str
    cheque_number: str
    bank: str
    reference: str
    note: str
    cancelled_on: date | None
    cancel_reason: str
    payer: str
    deposit_from: date | None
    slip_id: int | None
    ending: PaymentReversal | None
    reserved_on: date | None
    reserved_year: int | None
    booked_on: date | None
    party_name: str | None
    sort_key: str | None
    deposit_slip: str | None
    guardian_id: int | None
    payer_name: str


def join_part_names(query: Select[Any]) -> Select[Any]:
    """Add to a SELECT over splits, as its last columns, those that :func:`build_payment_part` takes."""
    return (
        query.add_columns(Receivable.kind, Receivable.reference, Receivable.description, Campaign.label, Campaign.year)
        .add_columns(FinanceCategory.name, FinanceCategory.key, Party.name)
        .outerjoin(Receivable, Receivable.id == Split.receivable_id)
        .outerjoin(Party, Party.id == Receivable.party_id)
        .outerjoin(Campaign, Campaign.id == Receivable.__table__.c.campaign_id)
        .outerjoin(FinanceCategory, FinanceCategory.id == Split.category_id)
    )


def build_payment_part(amount: Decimal, names: Sequence[Any]) -> PaymentPart:
    """Build a part of a payment from its amount and the columns that :func:`join_part_names` adds."""
    kind, reference, description, year_label, year, category, key, debtor = names
    if kind is ReceivableKind.DUE:
        return PaymentPart(amount, format_year_label(year, year_label), reference, is_due=True, debtor=debtor or "")
    if kind is not None:
        return PaymentPart(amount, description or reference, reference, debtor=debtor or "")
    if key is CategoryKey.GIFTS:
        return PaymentPart(amount, _("Gift"), is_gift=True)
    return PaymentPart(amount, category or _(key.label))


def load_payment_rows(
    session: Session, since: date | None = None, ids: Collection[int] | None = None, waiting: Container[int] = ()
) -> tuple[PaymentRow, ...]:
    """Load payments, including cancelled ones, latest first, optionally filtered by date or id.

    ``waiting`` holds the ids of the cheques to flag as awaiting deposit. The number of SQL statements is bounded.
    """
    currency = load_currency(session)
    refunds = _load_refunds(session, ids)
    amounts_by_payment, credits = _load_split_totals(session, since, ids)
    member_numbers = _load_member_numbers(session, ids)
    reversals = _load_reversals(session, ids)
    originals = load_replaced_payments(session)

    rows = []
    for payment in _load_payment_records(session, since, ids):
        member_number = "" if payment.party_id is None else member_numbers.get(payment.party_id, "")
        amounts = amounts_by_payment.get(payment.id, {})
        parts = tuple(build_payment_part(amount, names) for names, amount in amounts.items() if amount)
        allocated_to = ", ".join(part.reference for part in parts if part.reference)
        received_on = originals[payment.id].paid_on if payment.id in originals else payment.paid_on
        reversal = reversals.get(payment.id)

        row = PaymentRow(
            id=payment.id,
            version=payment.version,
            party_id=payment.party_id,
            member_number=member_number,
            name=payment.party_name or payment.payer,
            payer_name=payment.payer_name,
            guardian_id=payment.guardian_id,
            sort_key=payment.sort_key or sort_name(payment.payer),
            number=payment.number,
            paid_on=payment.paid_on,
            received_on=received_on,
            amount=payment.amount,
            method=payment.method,
            means_name=payment.means_name,
            cheque_number=payment.cheque_number,
            bank=payment.bank,
            reference=payment.reference,
            note=payment.note,
            allocated_to=allocated_to,
            parts=parts,
            credit=ZERO if payment.cancelled_on else credits.get(payment.id, ZERO),
            kept_until=None if payment.cancelled_on or payment.booked_on else payment.deposit_from,
            slip_id=payment.slip_id,
            deposit_slip=payment.deposit_slip or "",
            cancelled_on=payment.cancelled_on,
            cancel_reason=payment.cancel_reason,
            ending=payment.ending,
            had_credit=payment.id in credits,
            is_reserved=payment.reserved_on is not None,
            reserved_year=payment.reserved_year,
            reversed_on=reversal.refunded_on if reversal else None,
            final_refund=reversal if payment.ending is PaymentReversal.REFUNDED else None,
            is_waiting=payment.id in waiting,
            refunds=refunds.get(payment.id, ()),
            search_key=_build_search_key(
                payment._replace(paid_on=received_on), member_number, allocated_to, parts, currency
            ),
        )
        rows.append(row)
    return tuple(rows)


def load_attested_payment_rows(session: Session, ids: Collection[int]) -> list[PaymentRow]:
    """Load payments for a receipt or a certificate, latest first, each dated on the day when it was received."""
    rows = [replace(row, paid_on=row.received_on) for row in load_payment_rows(session, ids=ids)]
    return sorted(rows, key=lambda row: (row.paid_on, row.id), reverse=True)


def is_undated_by_list() -> ColumnElement[bool]:
    """Build the SQL condition that a transaction was imported from a list that gave it no date."""
    operation = Transaction.operation
    return operation.startswith(LIST_OPERATION_PREFIX) & ~operation.endswith(DATED_OPERATION_SUFFIX)


def load_replaced_payments(session: Session) -> dict[int, Payment]:
    """Load, by the id of each payment that only a lock has dated, the first of the payments that it replaces."""
    replacement = alias(Payment, "replacement")
    reversal = alias(Reversal, "reversal")
    query = (
        select(replacement.id, Payment)
        .join_from(reversal, Payment, Payment.id == reversal.payment_id)
        .join(replacement, replacement.operation == REPLACEMENT_OPERATION_PREFIX + cast(reversal.id, String))
        .where(replacement.paid_on == reversal.paid_on)  # otherwise its date was corrected since
        # SQLite answers a range from the index, and would read every payment to avoid sorting them.
        .where(reversal.payment_id > 0)
    )

    originals: dict[int, Payment] = {}
    for replacement_id, replaced in sorted(session.execute(query), key=lambda row: row[0]):
        originals[replacement_id] = originals.get(replaced.id, replaced)
    return originals


def _load_payment_records(session: Session, since: date | None, ids: Collection[int] | None) -> list[_PaymentRecord]:
    slip = alias(DepositSlip, "slip")
    columns = {
        "id": Payment.id,
        "version": Payment.version,
        "party_id": Payment.party_id,
        "number": Payment.number,
        "paid_on": Payment.paid_on,
        "amount": Payment.amount,
        "method": Payment.method,
        "means_name": _MEANS_NAME,
        "cheque_number": Payment.cheque_number,
        "bank": Payment.bank,
        "reference": Payment.reference,
        "note": Payment.note,
        "cancelled_on": Payment.cancelled_on,
        "cancel_reason": Payment.cancel_reason,
        "payer": Payment.payer,
        "deposit_from": Payment.deposit_from,
        "slip_id": Payment.slip_id,
        "ending": Payment.ending,
        "reserved_on": Payment.reserved_on,
        "reserved_year": Payment.reserved_year,
        "booked_on": Payment.booked_on,
        "party_name": Party.name,
        "sort_key": Party.sort_key,
        "deposit_slip": slip.number,
        "guardian_id": Payment.guardian_id,
        "payer_name": Payment.payer_name,
    }

    selected: list[Any] = [columns[name] for name in _PaymentRecord._fields]
    query = (
        select(*selected)
        .outerjoin(Party, Party.id == Payment.party_id)
        .outerjoin(slip, slip.id == Payment.slip_id)
        .order_by(Payment.paid_on.desc(), Payment.id.desc())
    )
    if since is not None:
        query = query.where(Payment.paid_on >= since)
    if ids is not None:
        query = query.where(Payment.id.in_(ids))
    return [_PaymentRecord._make(row) for row in session.execute(query)]


def _load_refunds(session: Session, ids: Collection[int] | None) -> dict[int | None, tuple[RefundRow, ...]]:
    """Load by payment id the refunds of some payments, or of all, oldest first."""
    query = select(Refund).order_by(Refund.paid_on, Refund.id)
    if ids is not None:
        query = query.where(Refund.payment_id.in_(ids))

    refunds = session.scalars(query).all()
    direct_refunds = load_direct_refunds(session, ids)
    origins = load_refund_origins(session, ids) if refunds else []
    debt_ids = {refund.receivable_id for refund in direct_refunds}
    names = _load_debt_names(session, {*debt_ids, *(origin.freed_by.receivable_id for origin in origins)})

    parts = defaultdict(list)
    for origin in origins:
        parts[origin.refund_id].append(build_payment_part(origin.amount, names[origin.freed_by.receivable_id]))

    rows: defaultdict[int | None, list[RefundRow]] = defaultdict(list)
    for refund in refunds:
        row = RefundRow(
            id=refund.id,
            refunded_on=refund.paid_on,
            amount=-refund.amount,
            method=refund.method,
            parts=tuple(parts[refund.id]),
        )
        rows[refund.payment_id].append(row)
    for direct in direct_refunds:
        row = RefundRow(
            id=direct.id,
            refunded_on=direct.refunded_on,
            amount=direct.amount,
            method=direct.method,
            parts=(build_payment_part(direct.amount, names[direct.receivable_id]),),
            is_direct=True,
        )
        rows[direct.payment_id].append(row)
    return {id_: tuple(sorted(own, key=lambda row: (row.refunded_on, row.id))) for id_, own in rows.items()}


def _load_debt_names(session: Session, receivable_ids: Collection[int | None]) -> dict[int | None, _PartNames]:
    if not receivable_ids:
        return {}
    query = join_part_names(select_splits(Split.receivable_id).where(Split.receivable_id.in_(receivable_ids)))
    return {id_: tuple(names) for id_, *names in session.execute(query)}


def _load_split_totals(
    session: Session, since: date | None, ids: Collection[int] | None
) -> tuple[dict[int, dict[_PartNames, Decimal]], dict[int, Decimal]]:
    """Load by payment id the amount of each of its parts and, separately, its credit."""
    # Without its reversal, a cancelled payment still shows what it paid.
    payment = alias(Payment, "original")
    query = join_part_names(
        select_splits(payment.id, Split.amount)
        .join(payment, payment.id == original_payment_id())
        .where(Transaction.kind != TransactionKind.REVERSAL, Split.account_id.is_(None))
    )
    if since is not None:
        query = query.where(payment.paid_on >= since)
    if ids is not None:
        query = query.where(is_of_payments(ids))

    amounts_by_payment: dict[int, dict[_PartNames, Decimal]] = {}
    credits: dict[int, Decimal] = {}
    for payment_id, amount, kind, *other_names in session.execute(query.order_by(Split.id)):
        if kind is ReceivableKind.CREDIT:
            credits[payment_id] = credits.get(payment_id, ZERO) + amount
        else:
            names = (kind, *other_names)
            amounts = amounts_by_payment.setdefault(payment_id, {})
            amounts[names] = amounts.get(names, ZERO) + amount
    return amounts_by_payment, credits


def _load_member_numbers(session: Session, payment_ids: Collection[int] | None) -> dict[int, str]:
    """Load by party id the member numbers of those who made some payments, or of all members."""
    query = select(Membership.party_id, func.max(Membership.number)).group_by(Membership.party_id)
    if payment_ids is not None:
        query = query.where(Membership.party_id.in_(select(Payment.party_id).where(Payment.id.in_(payment_ids))))
    return dict(session.execute(query).all())


def _load_reversals(session: Session, payment_ids: Collection[int] | None) -> dict[int | None, RefundRow]:
    """Load by payment id the money that went back when a payment was cancelled."""
    query = select(Reversal)
    if payment_ids is not None:
        query = query.where(Reversal.payment_id.in_(payment_ids))
    return {
        row.payment_id: RefundRow(id=row.id, refunded_on=row.paid_on, amount=-row.amount, method=row.method)
        for row in session.scalars(query)
    }


def _build_search_key(
    payment: _PaymentRecord, member_number: str, allocated_to: str, parts: Sequence[PaymentPart], currency: Currency
) -> str:
    return search_key(
        payment.party_name or payment.payer,
        payment.payer_name,
        member_number,
        payment.number,
        payment.means_name,
        payment.cheque_number,
        payment.bank,
        payment.reference,
        allocated_to,
        *(part.label for part in parts if not part.is_due),
        format_short_date(payment.paid_on),
        format_money(payment.amount, currency),
        payment.deposit_slip or "",
    )
