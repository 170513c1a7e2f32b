"""Find the money of a HelloAsso payout among the card payments that were typed into the bank account."""

from __future__ import annotations

from collections.abc import Sequence
from datetime import timedelta
from decimal import Decimal
from itertools import accumulate

from sqlalchemy import func, select
from sqlalchemy.orm import Session

from secretariat.core.i18n import _, ngettext, screen_language
from secretariat.core.locale_formatting import format_money, format_short_date, join_details
from secretariat.core.questions import ActionQuestion, chooses_alternative
from secretariat.db.unit_of_work import WriteUnit
from secretariat.features.association.queries import load_currency, load_first_unlocked_date
from secretariat.features.bank.queries.conditions import build_unmatched_filter, is_unmatched
from secretariat.features.bank.rules.matchers.scores import MAX_GAP_DAYS
from secretariat.features.bank.rules.matching_types import BankMovement
from secretariat.features.dues.models import OrderItem
from secretariat.features.dues.queries.payments import is_undated_by_list
from secretariat.features.ledger.bank_dates import bring_forward
from secretariat.features.ledger.bank_models import BankLine
from secretariat.features.ledger.models import Account, Transaction
from secretariat.features.ledger.queries.accounts import load_account_balances, load_default_account_id
from secretariat.features.ledger.rules.kinds import ZERO, PaymentMethod
from secretariat.features.members.models import Party

_MAX_LISTED_PAYMENTS = 8


def cover_payout(unit: WriteUnit, line: BankMovement, online: Account) -> None:
    """Offer to move card payments to the online account if a payout, already recorded, left it below zero.

    Left in the bank account, they would count there twice. Without any, the account stays below zero until its lists
    are imported.
    """
    session = unit.session
    if not (payments := _load_card_payments(session, line)):
        return

    to_match = select(func.sum(BankLine.amount)).where(
        BankLine.account_id == online.id, BankLine.booked_on <= line.booked_on, build_unmatched_filter()
    )
    balance = load_account_balances(session, line.booked_on)[online.id] + (session.scalar(to_match) or ZERO)
    if balance >= 0:
        return

    payments = _choose_payments(payments, -balance)
    if _confirm_move(unit, payments, online, -balance):
        for payment in payments:
            payment.account_id = online.id
            bring_forward(unit, payment, line.booked_on)


def _load_card_payments(session: Session, line: BankMovement) -> Sequence[Transaction]:
    """Load the unlocked card payments that may precede a line and that no bank statement has shown, oldest first.

    A payment that its list did not date bears the day of the import, which may be long after its payout.
    """
    first_on = max(line.booked_on - timedelta(days=MAX_GAP_DAYS), load_first_unlocked_date(session))
    if line.booked_on < first_on:
        return []

    query = select(Transaction).where(
        Transaction.account_id.in_((line.account_id, load_default_account_id(session))),
        Transaction.method == PaymentMethod.CARD,
        Transaction.amount > ZERO,
        Transaction.booked_on >= first_on,
        (Transaction.booked_on <= line.booked_on) | is_undated_by_list(),
        Transaction.cancelled_on.is_(None),
        ~Transaction.is_cleared,
        is_unmatched(),
    )
    return session.scalars(query.order_by(Transaction.booked_on, Transaction.id)).all()


def _choose_payments(payments: Sequence[Transaction], missing: Decimal) -> Sequence[Transaction]:
    """Choose consecutive payments that add up to an amount, or else the oldest ones that cover it."""
    running_totals = accumulate((payment.amount for payment in payments), initial=ZERO)
    counts_by_total = {total: count for count, total in enumerate(running_totals)}

    # Two running totals that differ by the amount enclose payments that add up to it.
    for total, count in counts_by_total.items():
        if total + missing in counts_by_total:
            return payments[count : counts_by_total[total + missing]]

    covering_count = sum(total < missing for total in counts_by_total)
    return payments[:covering_count]


@screen_language()
def _confirm_move(unit: WriteUnit, payments: Sequence[Transaction], online: Account, missing: Decimal) -> bool:
    """Ask whether the payments were made online. Yes is proposed if they are what is missing, or known orders."""
    currency = load_currency(unit.session)
    name = online.display_name
    total = sum((payment.amount for payment in payments), ZERO)

    title = ngettext(
        "Was this payment made through {name}?",
        "Were these {count} payments made through {name}?",
        len(payments),
        name=name,
    )
    explanation = _(
        "The account “{name}” lacks {missing} for this payout. You entered {total} of card payments in the bank "
        "account, where they may be counted twice.",
        name=name,
        missing=format_money(missing, currency),
        total=format_money(total, currency),
    )

    lines = [explanation, ""]
    for payment in payments[:_MAX_LISTED_PAYMENTS]:
        payer = unit.get(Party, payment.party_id).name if payment.party_id else payment.payer
        amount = format_money(payment.amount, currency)
        lines.append(join_details(format_short_date(payment.paid_on), payer or payment.description, amount))
    if len(payments) > _MAX_LISTED_PAYMENTS:
        lines.append("…")
    text = "\n".join(lines)

    move = _("Move to {name}", name=name)
    leave = _("Leave in the bank account")
    ordered_ids = set(unit.session.scalars(select(OrderItem.payment_id)))
    if total == missing or all(payment.id in ordered_ids for payment in payments):
        return not chooses_alternative(ActionQuestion(title=title, text=text, proposed=move, alternative=leave))
    return chooses_alternative(ActionQuestion(title=title, text=text, proposed=leave, alternative=move))
