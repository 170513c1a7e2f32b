"""Tie money that goes back to the income that brought it, so that a gift and its tax receipt follow."""

from collections.abc import Iterable
from datetime import date
from decimal import Decimal

from sqlalchemy import ColumnElement, func, select
from sqlalchemy.orm import Session

from secretariat.core.errors import UserError, ValidationError
from secretariat.core.i18n import N_, _
from secretariat.core.locale_formatting import format_money, format_short_date
from secretariat.core.questions import ActionQuestion, chooses_alternative
from secretariat.core.text_normalization import name_key
from secretariat.db.column_types import Cents
from secretariat.db.unit_of_work import WriteUnit
from secretariat.features.association.queries import load_currency
from secretariat.features.ledger.commands import SplitDraft
from secretariat.features.ledger.models import Receivable, Refund, Split, Transaction
from secretariat.features.ledger.queries.accounts import load_category_id
from secretariat.features.ledger.queries.conditions import is_booked, is_of_payments, original_payment_id, select_splits
from secretariat.features.ledger.queries.payers import PayingAdults
from secretariat.features.ledger.queries.transactions import load_transaction_rows
from secretariat.features.ledger.reversals import add_refund
from secretariat.features.ledger.rows.book import TransactionFilter, TransactionRow
from secretariat.features.ledger.rules.kinds import ZERO, CategoryKey, PaymentMethod

_MAX_QUESTIONS = 3


def refund_income(
    unit: WriteUnit,
    income_id: int,
    split: SplitDraft,
    *,
    on: date,
    account_id: int | None,
    method: PaymentMethod,
    is_cleared: bool = False,
) -> Refund:
    """Refund an income by one negative split. Raises ``ValidationError`` for more than is left in its category."""
    unit.session.execute(select(Transaction.id).where(Transaction.id == income_id).with_for_update())
    left = _load_amounts_left(unit.session, split.category_id, is_of_payments([income_id]))
    _check_refund_amount(unit.session, -split.amount, left.get(income_id, ZERO))

    unit.touch(unit.get(Transaction, income_id))
    return add_refund(unit, income_id, split, on=on, account_id=account_id, method=method, is_cleared=is_cleared)


def check_expense_refund(session: Session, expense_id: int, split: SplitDraft, corrected_id: int | None = None) -> None:
    """Raise ``ValidationError`` if, with this split, the refunds of an expense would add up to more than it.

    ``corrected_id`` is the refund that the split replaces, if any.
    """
    session.execute(select(Transaction.id).where(Transaction.id == expense_id).with_for_update())
    others = select(Transaction.id).where(Transaction.refunded_expense_id == expense_id)
    if corrected_id is not None:
        others = others.where(Transaction.id != corrected_id)

    amounts = _load_amounts_left(session, split.category_id, is_of_payments([expense_id, *session.scalars(others)]))
    if expense_id in amounts:
        _check_refund_amount(session, split.amount, max(-sum(amounts.values(), ZERO), ZERO))


def follow_expense_parts(unit: WriteUnit, expense_id: int, splits: Iterable[SplitDraft]) -> None:
    """Give the refunds of an expense the class or event of its new ``splits``, where they had its former one."""
    session = unit.session
    refund_ids = session.scalars(select(Transaction.id).where(Transaction.refunded_expense_id == expense_id)).all()
    if not refund_ids:
        return

    former_splits = session.scalars(select(Split).where(Split.transaction_id == expense_id))
    former_parts = {split.category_id: (split.event_id, split.activity_id) for split in former_splits}
    new_parts = {split.category_id: (split.event_id, split.activity_id) for split in splits}
    for split in session.scalars(select_splits(Split).where(is_of_payments(refund_ids))).all():
        part = (split.event_id, split.activity_id)
        if part == former_parts.get(split.category_id):
            split.event_id, split.activity_id = new_parts.get(split.category_id, part)


def _check_refund_amount(session: Session, amount: Decimal, limit: Decimal) -> None:
    if amount > limit:
        message = N_("The refund cannot be more than {amount}.")
        raise ValidationError({"amount": UserError(message, amount=format_money(limit, load_currency(session)))})


def find_returned_gift(session: Session, amount: Decimal, on: date, bank_text: str) -> int | None:
    """Return the id of the gift that a bank line gives back, or None.

    The user is asked unless the text names the donor of exactly one gift that is large enough.
    """
    category_id = load_category_id(session, CategoryKey.GIFTS)
    left = _load_amounts_left(session, category_id)
    gifts = {}
    for row in load_transaction_rows(session, TransactionFilter(last_on=on, category_id=category_id)):
        gift_id = row.payment_id or row.id
        if row.refundable_splits and left.get(gift_id, ZERO) >= amount:
            gifts[gift_id] = row

    adults = PayingAdults(session)
    words = _split_words(bank_text)

    def is_named(gift: TransactionRow) -> bool:
        donor = adults.find_donor(gift.party_id, gift.booked_on, gift.payer_name, gift.guardian_id)
        name = gift.name if donor is None else donor.name
        return bool(name) and _split_words(name) <= words

    named_ids = [id_ for id_, gift in gifts.items() if is_named(gift)]
    if len(named_ids) == 1:
        return named_ids[0]

    # Ask first about the gifts of exactly this amount.
    named_ids.sort(key=lambda id_: left[id_] != amount)
    likely_ids = named_ids or [id_ for id_ in gifts if left[id_] == amount]
    for gift_id in likely_ids[:_MAX_QUESTIONS]:
        if _ask_if_refunded(session, gifts[gift_id]):
            return gift_id
    return None


def _split_words(text: str) -> set[str]:
    return set(map(name_key, text.replace("-", " ").split()))


def _ask_if_refunded(session: Session, gift: TransactionRow) -> bool:
    text = _(
        "Does this line refund the gift of {amount} of {date} ({name})?",
        amount=format_money(gift.share, load_currency(session)),
        date=format_short_date(gift.booked_on),
        name=gift.name or _("Anonymous gift"),
    )
    return chooses_alternative(
        ActionQuestion(
            title=_("Refund of a gift"),
            text=text,
            proposed=_("No, another gift"),
            alternative=_("Yes, this gift"),
            highlights_alternative=True,
        )
    )


def _load_amounts_left(
    session: Session, category_id: int | None, *conditions: ColumnElement[bool]
) -> dict[int, Decimal]:
    """Load what each transaction still has in a category, after its refunds and reallocations."""
    query = (
        select_splits(original_payment_id(), func.sum(Split.amount, type_=Cents))
        .outerjoin(Receivable, Receivable.id == Split.receivable_id)
        .where(func.coalesce(Split.category_id, Receivable.finance_category_id) == category_id)
        .where(is_booked(), *conditions)
        .group_by(original_payment_id())
    )
    return dict(session.execute(query).all())
