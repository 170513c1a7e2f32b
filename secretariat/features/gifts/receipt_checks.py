"""Keep gifts and their tax receipts in agreement, even while the feature is switched off."""

from __future__ import annotations

from collections.abc import Iterator, Mapping
from typing import Any

from sqlalchemy import select

from secretariat.core.i18n import N_, _, pgettext
from secretariat.db.id_chunks import chunk_ids
from secretariat.db.undo import NothingToUndoError
from secretariat.db.unit_of_work import WriteUnit
from secretariat.features.association.queries import add_switch_hint, load_today
from secretariat.features.gifts.models import TaxReceipt, TaxReceiptLine
from secretariat.features.gifts.rules import TaxReceiptError
from secretariat.features.ledger.models import FinanceCategory, Refund, Split, Transaction
from secretariat.features.ledger.rules.kinds import CategoryKey
from secretariat.features.members.models import PartyMerge

UNDO_RECEIPTS = "gifts.cancel_receipts"
_PRINTED_COLUMNS = frozenset(
    column.key
    for column in (
        Transaction.booked_on,
        Transaction.party_id,
        Transaction.payer,
        Transaction.payer_name,
        Transaction.method,
    )
)


def undo_receipts(unit: WriteUnit, values: Mapping[str, Any]) -> None:
    """Undo the issue of receipts by cancelling them; being numbered, they are never deleted.

    Raises ``NothingToUndoError`` if they are all cancelled already.
    """
    query = select(TaxReceipt).where(TaxReceipt.id.in_(values["ids"]), TaxReceipt.cancelled_on.is_(None))
    if not (receipts := unit.session.scalars(query).all()):
        raise NothingToUndoError(N_("This tax receipt was already cancelled."))
    for receipt in receipts:
        receipt.cancelled_on = load_today(unit)
        receipt.cancel_reason = pgettext("tax receipt", "Issued by mistake")


def check_receipted_gifts_unchanged(unit: WriteUnit) -> None:
    """Raise ``TaxReceiptError`` if an action makes a receipt untrue, unless the money really went back."""
    if _is_merge(unit):
        return
    for number, has_gone_back in _iter_untrue_receipts(unit):
        if not has_gone_back:
            message = N_("This gift is on the tax receipt {number}. Cancel that receipt first, in “Gifts”.")
            raise add_switch_hint(unit.session, "gifts", TaxReceiptError(message, number=number))


def _is_merge(unit: WriteUnit) -> bool:
    return any(change.table == PartyMerge.__tablename__ for change in unit.row_changes)


def build_receipt_notices(unit: WriteUnit) -> Iterator[str]:
    """Yield a notice for each receipt of a payment that has just bounced or been refunded."""
    for number, _has_gone_back in _iter_untrue_receipts(unit):
        yield _("Tax receipt {number} is no longer accurate. Cancel it in “Gifts”.", number=number)
    if _returns_unknown_gift(unit):
        yield _("The refunded gift was not found. If it has a tax receipt, cancel that in “Gifts”.")


def _returns_unknown_gift(unit: WriteUnit) -> bool:
    """Return whether an action takes money out of the gifts without naming a gift, while receipts exist."""
    split_ids = {
        change.first_id
        for change in unit.row_changes
        if change.table == Split.__tablename__ and (change.after or {}).get("category_id")
    }
    query = (
        select(Split.id)
        .join(Transaction)
        .join(FinanceCategory)
        .where(FinanceCategory.key == CategoryKey.GIFTS, Split.amount < 0, Transaction.payment_id.is_(None))
        .where(select(TaxReceipt.id).exists())
    )
    return any(unit.session.scalar(query.where(Split.id.in_(chunk)).limit(1)) for chunk in chunk_ids(split_ids))


def _iter_untrue_receipts(unit: WriteUnit) -> Iterator[tuple[str, bool]]:
    """Yield (number, whether a payment went back) for the receipts that an action concerns and that are untrue."""
    if not (receipt_ids := _find_concerned_receipt_ids(unit)):
        return
    from secretariat.features.gifts.queries import load_receipt_rows  # every action comes here, and few need it

    renamed_ids = unit.find_changed_rows(Transaction, "payer").keys()
    new_payer_ids = () if _is_merge(unit) else unit.find_changed_rows(Transaction, "payer_name").keys()
    moved_ids = () if _is_merge(unit) else unit.find_changed_rows(Transaction, "party_id").keys()

    for row in load_receipt_rows(unit.session, TaxReceipt.id.in_(receipt_ids), TaxReceipt.cancelled_on.is_(None)):
        ids = {gift.transaction_id for gift in row.gifts}
        has_left_child = any(gift.is_for_child and gift.transaction_id in moved_ids for gift in row.gifts)
        has_other_donor = any(
            row.party_id is None or unit.get(Transaction, id_).guardian_id != row.party_id
            for id_ in ids.intersection(new_payer_ids)
        )
        has_renamed_donor = row.party_id is None and not ids.isdisjoint(renamed_ids)
        if row.must_be_cancelled or has_left_child or has_other_donor or has_renamed_donor:
            yield row.number, _has_payment_gone_back(unit, ids)


def _has_payment_gone_back(unit: WriteUnit, payment_ids: set[int]) -> bool:
    """Return whether one of the payments bounced or was refunded, wholly or in part."""
    refunded = select(Refund.payment_id).correlate(None)
    has_gone_back = Transaction.ending.is_not(None) | Transaction.id.in_(refunded)
    query = select(Transaction.id).where(Transaction.id.in_(payment_ids), has_gone_back)
    return unit.session.scalar(query.limit(1)) is not None


def _find_concerned_receipt_ids(unit: WriteUnit) -> set[int]:
    """Find the receipts that an action restores, or whose payments it changes."""
    receipt_ids = set()
    transaction_ids = set()
    for change in unit.row_changes:
        if change.table not in (Split.__tablename__, Transaction.__tablename__, TaxReceipt.__tablename__):
            continue
        if change.operation == "block":
            continue

        values = change.after or change.before or {}
        if change.table == TaxReceipt.__tablename__:
            if change.operation == "update" and "cancelled_on" in values:
                receipt_ids.add(change.first_id)
        elif change.table == Split.__tablename__:
            transaction_ids.add(values.get("transaction_id"))
        elif values.keys() & _PRINTED_COLUMNS:
            transaction_ids |= {change.first_id, values.get("payment_id")}

    for chunk in chunk_ids(transaction_ids - {None}):
        query = select(TaxReceiptLine.receipt_id).where(TaxReceiptLine.transaction_id.in_(chunk))
        receipt_ids.update(unit.session.scalars(query))
    return receipt_ids
