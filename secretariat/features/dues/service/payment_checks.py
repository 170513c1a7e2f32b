"""Refuse the payments, and the changes to them, that are impossible or probably mistakes."""

from __future__ import annotations

from collections.abc import Collection, Sequence
from datetime import date
from decimal import Decimal

from secretariat.core.date_arithmetic import add_months
from secretariat.core.errors import DuplicatePaymentError, UserError, ValidationError
from secretariat.core.i18n import N_
from secretariat.core.locale_formatting import format_money
from secretariat.core.money import Currency, check_amount
from secretariat.db.unit_of_work import WriteUnit
from secretariat.features.dues.commands import (
    RecordPayment,
)
from secretariat.features.dues.rules.settlement import (
    Charge,
    OverAllocationError,
    PaymentSplit,
    split_payment,
)
from secretariat.features.dues.service.payer_debts import load_payer_dues
from secretariat.features.dues.service.payment_drafts import build_payment_values
from secretariat.features.ledger.commands import SplitDraft
from secretariat.features.ledger.duplicates import NewMoney, check_not_duplicate, get_payer_name
from secretariat.features.ledger.field_checks import RETENTION_YEARS
from secretariat.features.ledger.models import (
    DepositSlip,
    Payment,
)
from secretariat.features.ledger.rules.kinds import (
    ZERO,
)


def check_not_duplicates(
    unit: WriteUnit,
    command: RecordPayment,
    cheques: Sequence[RecordPayment],
    payment: Payment,
    excluded_ids: Collection[int],
) -> None:
    """Raise ``DuplicatePaymentError`` or ``DuplicateChequeError`` if one of the cheques repeats another payment."""
    splits = [SplitDraft(part, debt_id) for debt_id, part in (command.allocation or {}).items()]
    for cheque in cheques:
        typed = Payment(id=payment.id, **build_payment_values(cheque))
        check_not_duplicate(unit, NewMoney(typed, splits), is_another=command.is_another, excluded_ids=excluded_ids)


def check_balance_as_seen(unit: WriteUnit, command: RecordPayment, name: str, currency: Currency) -> None:
    """Raise ``BalanceChangedError`` if the payer's dues are no longer those that the form showed."""
    if command.owed is None or command.is_another:
        return
    owed = sum((due.balance for due in load_payer_dues(unit, command.party_id)), ZERO)
    if owed != command.owed:
        raise build_balance_changed_error(name, owed, currency)


class OverpaidError(UserError):
    """More was received than the member owes."""


class NothingOwedError(UserError):
    """Raised when members who owe nothing are marked as having paid."""


class BalanceChangedError(UserError):
    """Raised when a member's balance changed while the payment was being entered."""


class NoFundsAvailableError(UserError):
    """Raised when there is no credit to allocate or no cheque to deposit."""


class PaymentCancelledError(UserError):
    """The payment was cancelled already."""


class PaymentNotEditableError(UserError):
    """Raised when a payment is already deposited or cancelled, and so can no longer be edited."""


def check_payment_editable(unit: WriteUnit, payment: Payment, *, is_matched: bool = False) -> None:
    """Raise ``PaymentNotEditableError`` if a payment is cancelled, on a deposit slip or bank-matched."""
    if payment.cancelled_on is not None:
        raise PaymentNotEditableError(N_("This payment was already cancelled."))
    if payment.slip_id is not None:
        raise PaymentNotEditableError(
            N_("The cheque from {name} is on slip {number}. Cancel that slip first."),
            name=get_payer_name(unit, payment),
            number=unit.get(DepositSlip, payment.slip_id).number,
        )
    if is_matched:
        raise PaymentNotEditableError(
            N_("The payment from {name} is on a bank statement."), name=get_payer_name(unit, payment)
        )


def build_balance_changed_error(name: str, owed: Decimal, currency: Currency | str) -> BalanceChangedError:
    """Build the error for a member's balance that changed during payment entry."""
    return BalanceChangedError(
        N_("The amount owed by {name} has just changed to {owed}. Check the amount, then save."),
        name=name,
        owed=format_money(owed, currency),
    )


def check_not_paid_meanwhile(command: RecordPayment, charges: Sequence[Charge], name: str, currency: Currency) -> None:
    """Raise ``DuplicatePaymentError`` if less is owed on the allocated debts than the form showed."""
    seen = {id_: balance for id_, balance in (command.seen_balances or {}).items() if id_ in (command.allocation or ())}
    before = sum(seen.values(), ZERO)
    owed = sum((charge.balance for charge in charges if charge.id in seen), ZERO)
    if owed < before:
        raise DuplicatePaymentError(
            N_(
                "The amount owed by {name} has just gone from {before} to {owed}. "
                "Somebody may have recorded this payment."
            ),
            name=name,
            before=format_money(before, currency),
            owed=format_money(owed, currency),
        )


def validate_payment(command: RecordPayment, currency: Currency, day: date) -> None:
    """Raise ``ValidationError`` for an impossible amount or date; ``day`` is today."""
    validate_money(command.amount, command.paid_on, currency, day)


def validate_money(amount: Decimal, paid_on: date, currency: Currency, day: date) -> None:
    """Do what :func:`validate_payment` does, for money that has no command."""
    errors: dict[str, UserError] = {}
    try:
        check_amount(amount, currency)
    except UserError as error:
        errors["amount"] = error

    if paid_on > day:
        errors["paid_on"] = UserError(N_("A payment cannot be dated in the future. Enter the date it was received."))
    elif paid_on < add_months(day, -12 * RETENTION_YEARS):
        errors["paid_on"] = UserError(N_("This day is more than ten years ago. Check the year."))
    if errors:
        raise ValidationError(errors)


def split_checked(
    command: RecordPayment, charges: Sequence[Charge], first_ids: Collection[int], name: str, currency: Currency
) -> PaymentSplit:
    """Split a payment among debts; ``name`` is the payer's. Raises ``ValidationError`` or ``OverpaidError``."""
    try:
        split = split_payment(command.amount, charges, command.allocation, first_ids)
    except OverAllocationError as error:
        raise ValidationError({"allocation": error}) from error

    if split.rest > 0 and not (command.keep_credit or command.rest_category) and command.party_id is not None:
        raise OverpaidError(
            N_("{name} owes only {owed}, which is {rest} less. Lower the amount, or keep the excess as credit."),
            name=name,
            owed=format_money(sum((charge.payable for charge in charges), ZERO), currency),
            rest=format_money(split.rest, currency),
        )
    return split
