"""Load gifts as a filter on the book, and compare them with their tax receipts."""

from __future__ import annotations

from collections import defaultdict
from collections.abc import Iterator, Mapping
from datetime import date
from decimal import Decimal
from typing import Any

from sqlalchemy import ColumnElement, Row, Select, func, select
from sqlalchemy.orm import Session

from secretariat.core.field_copying import copy_fields
from secretariat.core.text_normalization import search_key
from secretariat.db.column_types import Cents
from secretariat.db.statement_cache import alias
from secretariat.features.gifts.models import TaxReceipt, TaxReceiptLine
from secretariat.features.gifts.rows import (
    DonorDetails,
    Gift,
    ReceiptIssuer,
    ReceiptSignatory,
    TaxReceiptRow,
)
from secretariat.features.ledger.bank_models import BankLine, BankMatch
from secretariat.features.ledger.models import Receivable, Split, Transaction
from secretariat.features.ledger.named_means import build_means_name
from secretariat.features.ledger.queries.accounts import load_category_id
from secretariat.features.ledger.queries.conditions import is_booked, original_payment_id, select_splits
from secretariat.features.ledger.queries.payers import PayingAdults
from secretariat.features.ledger.rules.kinds import ZERO, CategoryKey, PaymentMethod, TransactionKind
from secretariat.features.members.models import Erasure, Party
from secretariat.features.members.rules.members import format_pseudonym
from secretariat.hookspecs.people import ExternalPerson

GiftsByKey = Mapping[tuple[int, date], Gift]
"""Gifts by ``Gift.key``: the id of the payment, and the day on which it gave."""


def load_gifts(session: Session, *conditions: ColumnElement[bool]) -> GiftsByKey:
    """Load what remains of each gift, oldest first; ``conditions`` must keep a payment with what follows it."""
    rows = session.execute(_select_gift_movements(session, *conditions)).all()
    if not rows:
        return {}

    adults = PayingAdults(session)
    by_payment: defaultdict[int, list[Gift]] = defaultdict(list)
    for row in rows:
        parts = by_payment[row.id]
        if row.amount > 0:
            parts.append(_build_gift(row, adults))
        else:
            _deduct_returned_amount(parts, -row.amount)
    return {gift.key: gift for parts in by_payment.values() for gift in parts}


def _select_gift_movements(session: Session, *conditions: ColumnElement[bool]) -> Select[Any]:
    """Select what each payment added to the gifts, or took from them, on each day."""
    original = alias(Transaction, "original")
    total = func.sum(Split.amount, type_=Cents)
    keys = (
        original.id,
        Transaction.booked_on,
        original.method,
        original.party_id,
        Party.name,
        original.payer,
        original.payer_name,
        original.guardian_id,
        original.kind,
    )
    category_id = func.coalesce(Split.category_id, Receivable.finance_category_id)
    online_receipt = (
        select(func.max(BankLine.receipt_number)).join(BankMatch).where(BankMatch.transaction_id == original.id)
    )

    return (
        select_splits(
            *keys,
            build_means_name(original).label("means_name"),
            online_receipt.scalar_subquery().label("online_receipt"),
            total.label("amount"),
        )
        .outerjoin(Receivable, Receivable.id == Split.receivable_id)
        .join(original, original.id == original_payment_id())
        .outerjoin(Party, Party.id == original.party_id)
        .where(is_booked(), category_id == load_category_id(session, CategoryKey.GIFTS), *conditions)
        .group_by(*keys, original.account_id)
        .order_by(Transaction.booked_on, original.id)
    )


def _build_gift(row: Row[Any], adults: PayingAdults) -> Gift:
    gift = Gift(
        transaction_id=row.id,
        given_on=row.booked_on,
        amount=row.amount,
        method=row.method,
        party_id=row.party_id,
        name=row.name or row.payer,
        record_id=row.party_id,
        is_waived=row.kind is TransactionKind.WAIVER,
        means_name=row.means_name,
        online_receipt=row.online_receipt or "",
    )
    if adult := adults.find_donor(row.party_id, row.booked_on, row.payer_name, row.guardian_id):
        return gift._replace(party_id=adult.party_id, name=adult.name, is_for_child=True)
    return gift


def _deduct_returned_amount(parts: list[Gift], amount: Decimal) -> None:
    """Take money that went back off the parts of one payment, the latest part first."""
    while amount > 0 and parts:
        last = parts.pop()
        if last.amount > amount:
            parts.append(last._replace(amount=last.amount - amount))
        amount -= last.amount


def load_receipt_rows(
    session: Session, *conditions: ColumnElement[bool], gifts: GiftsByKey | None = None
) -> list[TaxReceiptRow]:
    """Load receipts in the order of their issue; ``gifts`` spares loading the book again."""
    receipts = session.scalars(select(TaxReceipt).where(*conditions).order_by(TaxReceipt.id)).all()
    if not receipts:
        return []

    lines: defaultdict[int, list[Gift]] = defaultdict(list)
    of_receipts = select(TaxReceiptLine).join(TaxReceipt).where(*conditions)
    for line in session.scalars(of_receipts.order_by(TaxReceiptLine.given_on, TaxReceiptLine.id)):
        lines[line.receipt_id].append(
            Gift(
                transaction_id=line.transaction_id,
                given_on=line.given_on,
                amount=line.amount,
                method=line.method,
                is_for_child=line.is_for_child,
                is_waived=line.is_waived,
                means_name=line.means_name,
            )
        )

    transaction_ids = of_receipts.with_only_columns(TaxReceiptLine.transaction_id).correlate(None)
    if gifts is None:
        gifts = load_gifts(session, original_payment_id().in_(transaction_ids))
    certified = load_certified_amounts(session, TaxReceiptLine.transaction_id.in_(transaction_ids))

    def is_true(receipt: TaxReceipt, line: Gift) -> bool:
        gift = gifts.get(line.key)
        return (
            gift is not None
            and gift.amount >= certified[line.key]
            # Naming another guardian later does not change who paid.
            and (line.is_for_child or gift.record_id == receipt.party_id)
            and gift.method in (line.method, PaymentMethod.UNKNOWN)
        )

    return [
        TaxReceiptRow(
            id=receipt.id,
            number=receipt.number,
            issued_on=receipt.issued_on,
            amount=receipt.amount,
            party_id=receipt.party_id,
            donor=copy_fields(DonorDetails, receipt, defaulted=("is_minor",)),
            issuer=_parse_issuer(receipt.issuer),
            look=receipt.look,
            gifts=tuple(lines[receipt.id]),
            cancelled_on=receipt.cancelled_on,
            cancel_reason=receipt.cancel_reason,
            must_be_cancelled=not (receipt.cancelled_on or all(is_true(receipt, line) for line in lines[receipt.id])),
            search_key=search_key(receipt.name, receipt.number),
        )
        for receipt in receipts
    ]


def _parse_issuer(stored: Mapping[str, Any]) -> ReceiptIssuer:
    fields = dict(stored)
    fields["signatories"] = tuple(ReceiptSignatory(**signatory) for signatory in stored["signatories"])
    return ReceiptIssuer(**fields)


def load_certified_amounts(session: Session, *conditions: ColumnElement[bool]) -> dict[tuple[int, date], Decimal]:
    """Load the amount that the receipts in force certify of each gift, by ``Gift.key``."""
    keys = (TaxReceiptLine.transaction_id, TaxReceiptLine.given_on)
    query = select(*keys, func.sum(TaxReceiptLine.amount, type_=Cents)).join(TaxReceipt)
    query = query.where(TaxReceipt.cancelled_on.is_(None), *conditions).group_by(*keys)
    return {(id_, day): amount for id_, day, amount in session.execute(query)}


def load_pending_gifts(session: Session, gifts: GiftsByKey) -> GiftsByKey:
    """Load the parts of named donors' gifts that no receipt in force certifies, ours or HelloAsso's."""
    certified = load_certified_amounts(session)
    pseudonyms = _load_pseudonyms(session)

    pending = {}
    for key, gift in gifts.items():
        if gift.online_receipt or not gift.donor_key or gift.name in pseudonyms:
            continue
        rest = gift.amount - certified.get(key, ZERO)
        if rest > 0:
            pending[key] = gift._replace(amount=rest)
    return pending


def _load_pseudonyms(session: Session) -> set[str]:
    return set(map(format_pseudonym, session.scalars(select(Erasure.id))))


def iter_external_donors(session: Session) -> Iterator[ExternalPerson]:
    """Yield the donors who have no record and are not anonymised, once for each gift and receipt."""
    pseudonyms = _load_pseudonyms(session)

    receipts = select(TaxReceiptLine.transaction_id, TaxReceipt).join(TaxReceipt).where(TaxReceipt.party_id.is_(None))
    by_transaction: defaultdict[int, list[TaxReceipt]] = defaultdict(list)
    for transaction_id, receipt in session.execute(receipts):
        by_transaction[transaction_id].append(receipt)

    for gift in load_gifts(session).values():
        if gift.party_id is not None or not gift.name or gift.name in pseudonyms:
            continue
        gift_receipts = by_transaction[gift.transaction_id]
        if any(receipt.is_company for receipt in gift_receipts):
            continue

        yield ExternalPerson(Transaction.__tablename__, gift.transaction_id, gift.name, "", gift.given_on)
        for receipt in gift_receipts:
            yield ExternalPerson(receipt.__tablename__, receipt.id, gift.name, receipt.email, receipt.issued_on)
