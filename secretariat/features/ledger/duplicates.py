"""Detect money that is already in the book, whichever feature recorded it."""

from __future__ import annotations

from collections import Counter
from collections.abc import Collection
from datetime import date, timedelta

from sqlalchemy import ColumnElement, Select, false, func, or_, select
from sqlalchemy.orm import Session

from secretariat.core.errors import DuplicatePaymentError, UserError
from secretariat.core.i18n import N_, _
from secretariat.core.locale_formatting import format_money, format_short_date
from secretariat.core.name_comparison import is_same_name
from secretariat.core.questions import ActionQuestion, chooses_alternative
from secretariat.core.text_normalization import name_key
from secretariat.db.unit_of_work import WriteUnit
from secretariat.features.association.queries import load_currency
from secretariat.features.ledger.models import FinanceCategory, GrantReceivable, Receivable, Split, Transaction
from secretariat.features.ledger.queries.receivable_balances import load_amount_and_paid
from secretariat.features.ledger.rules.kinds import ZERO, CategoryKey, PaymentMethod, ReceivableKind, TransactionKind
from secretariat.features.members.models import Party

_TRANSFER_WINDOW = timedelta(days=10)  # delay in entering a transfer; instalments are further apart
_INCOME_WINDOW = timedelta(days=10)  # between the day of a payment and that of its bank line
_GRANT_WINDOW = timedelta(days=15)
_GRANT_NOTICE_WINDOW = timedelta(days=120)  # one entry may bear the date of the funder's notice, the other the bank's
_RECEIVED_KINDS = (TransactionKind.PAYMENT, TransactionKind.OTHER)
_SEPARATELY_PAID_KINDS = (ReceivableKind.TICKET, ReceivableKind.GRANT)
_CHEQUE_NUMBER = func.ltrim(Transaction.cheque_number, "0")


class DuplicateChequeError(UserError):
    """Raised when a cheque with the same bank and number exists; the value ``number`` identifies its payment."""


def get_payer_name(unit: WriteUnit, payment: Transaction) -> str:
    """Return the name of the party or outside payer who made a payment."""
    return payment.payer if payment.party_id is None else unit.get(Party, payment.party_id).name


def check_new_cheques(unit: WriteUnit, cheques: Collection[tuple[str, str]], excluded_id: int | None = None) -> None:
    """Raise ``DuplicateChequeError`` if the book has one of these cheques, each given as (number, bank)."""
    keys = {(number.lstrip("0"), name_key(bank)) for number, bank in cheques if number and bank}
    if not keys:
        return

    numbers = [number for number, _bank in keys]
    query = _select_received(excluded_id).where(Transaction.cheque_number != "")
    if len(numbers) == 1:  # a file may hold more cheques than a statement takes parameters
        query = query.where(_CHEQUE_NUMBER.in_(numbers))

    for payment in unit.session.scalars(query).all():
        if (payment.cheque_number.lstrip("0"), name_key(payment.bank)) in keys:
            raise DuplicateChequeError(
                N_("This cheque was already entered: {name}, {date}."),
                name=get_payer_name(unit, payment) or payment.description or payment.number,
                date=format_short_date(payment.paid_on),
                number=payment.number,
            )


def load_cheques_by_number(session: Session) -> dict[str, list[Transaction]]:
    """Load the cheques in the book, by their number without its leading zeros."""
    cheques: dict[str, list[Transaction]] = {}
    for cheque in session.scalars(_select_received(None).where(Transaction.cheque_number != "")):
        cheques.setdefault(cheque.cheque_number.lstrip("0"), []).append(cheque)
    return cheques


def check_not_duplicate_payment(
    unit: WriteUnit, money: Transaction, receivable_ids: Collection[int] = (), *, is_another: bool = False
) -> None:
    """Raise ``UserError`` if ``money``, which is to settle ``receivable_ids``, repeats another transaction.

    The same cheque always raises ``DuplicateChequeError``. A similar payment raises ``DuplicatePaymentError``, unless
    the user said that this one ``is_another``.
    """
    check_new_cheques(unit, [(money.cheque_number, money.bank)], money.id)
    if is_another:
        return

    query = _select_received(money.id).where(_is_similar(unit, money, receivable_ids))
    duplicate = unit.session.scalar(query.limit(1))
    if duplicate is None:
        return

    name = get_payer_name(unit, duplicate)
    if not name:
        message = N_("An income of {amount} is already recorded on {date}.")
    elif duplicate.number:
        message = N_("{amount} from {name} are recorded already, received on {date}: payment {number}.")
    else:
        message = N_("A payment of {amount} from {name} is already recorded on {date}.")
    raise DuplicatePaymentError(
        message,
        amount=format_money(duplicate.amount, load_currency(unit.session)),
        name=name,
        date=format_short_date(duplicate.paid_on),
        number=duplicate.number,
    )


def check_not_recorded_as_income(unit: WriteUnit, money: Transaction, periods: Collection[tuple[date, date]]) -> None:
    """Raise ``DuplicatePaymentError`` if the party who pays dues has an income of that amount at a near date.

    An income in the category of dues may also be of any date in ``periods``, each given as (first day, last day).
    """
    if money.party_id is None:
        return

    query = _select_received(money.id).filter_by(party_id=money.party_id, amount=money.amount)
    query = query.where(~_has_split(Split.category_id.is_(None)))
    if money.cheque_number:
        query = query.where(_CHEQUE_NUMBER.in_(["", money.cheque_number.lstrip("0")]))

    is_near = _is_near(money, _INCOME_WINDOW)
    in_periods = [Transaction.paid_on.between(first_on, last_on) for first_on, last_on in periods]
    is_in_dues = _has_split(Split.category_id.in_(select(FinanceCategory.id).filter_by(key=CategoryKey.DUES)))

    if income := unit.session.scalar(query.where(is_in_dues, or_(is_near, *in_periods)).limit(1)):
        message = N_(
            "An income of {amount} from {name} is already recorded on {date}, but pays no dues. If it is these dues, "
            "edit it in Accounts › Transactions, save it unchanged, then click “Record the dues payment”."
        )
    elif income := unit.session.scalar(query.where(is_near).limit(1)):
        message = N_(
            "An income of {amount} from {name} is already recorded on {date}. If it is these dues, edit it in "
            "Accounts › Transactions and choose the category of dues."
        )
    else:
        return

    raise DuplicatePaymentError(
        message,
        amount=format_money(income.amount, load_currency(unit.session)),
        name=get_payer_name(unit, income),
        date=format_short_date(income.paid_on),
    )


def confirm_repeated_transaction(unit: WriteUnit, typed: Transaction) -> None:
    """Ask whether to keep a new transaction that is identical to another. Raises ``UserError`` if not."""
    query = select(Transaction).where(Transaction.id != typed.id, Transaction.cancelled_on.is_(None))
    query = query.filter_by(paid_on=typed.paid_on, amount=typed.amount, account_id=typed.account_id)
    if not any(_is_repeat(unit.session, typed, other) for other in unit.session.scalars(query).all()):
        return

    question = ActionQuestion(
        title=_("Record this transaction a second time?"),
        text=_(
            "An identical transaction of {amount} is already recorded on {date}.",
            amount=format_money(abs(typed.amount), load_currency(unit.session)),
            date=format_short_date(typed.paid_on),
        ),
        proposed=_("Record another transaction"),
        alternative=_("Do not record it again"),
        highlights_alternative=True,
    )
    if chooses_alternative(question):
        raise UserError(N_("This transaction was not recorded a second time."))


def _is_repeat(session: Session, typed: Transaction, other: Transaction) -> bool:
    if typed.cheque_number and other.cheque_number and typed.cheque_number != other.cheque_number:
        return False
    return (
        typed.party_id == other.party_id
        and name_key(typed.payer) == name_key(other.payer)
        and name_key(typed.description) == name_key(other.description)
        and _count_splits(session, typed) == _count_splits(session, other)
    )


def _count_splits(session: Session, transaction: Transaction) -> Counter[object]:
    query = select(Split.amount, Split.category_id, Split.receivable_id, Split.account_id)
    return Counter(session.execute(query.where(Split.transaction_id == transaction.id)).all())


def _select_received(excluded_id: int | None) -> Select[Transaction]:
    query = select(Transaction).where(Transaction.kind.in_(_RECEIVED_KINDS), Transaction.amount > ZERO)
    query = query.where(Transaction.cancelled_on.is_(None))
    if excluded_id is not None:
        query = query.where(Transaction.id != excluded_id)
    return query.order_by(Transaction.id)


def _is_similar(unit: WriteUnit, money: Transaction, receivable_ids: Collection[int]) -> ColumnElement[bool]:
    """Match the transactions that may be the same money as ``money``, which is to settle ``receivable_ids``."""
    same_payer = _has_same_payer(unit, money)
    same_amount = Transaction.amount == money.amount
    same_day: ColumnElement[bool] = Transaction.paid_on == money.paid_on
    if money.method is PaymentMethod.TRANSFER and money.id is None:
        # Bank lines always have a reference.
        from_statement = (Transaction.method == money.method) & (Transaction.reference != "")
        same_day |= from_statement & _is_near(money, _TRANSFER_WINDOW)
    similar = same_payer & same_amount & same_day

    is_separate = Receivable.kind.in_(_SEPARATELY_PAID_KINDS)
    query = select(Receivable).where(is_separate, Receivable.id.in_(receivable_ids))
    debts = unit.session.scalars(query).all() if receivable_ids else []
    if debts:
        # A company often pays two places of one price on one day.
        similar &= ~_has_split(Split.receivable_id.in_(select(Receivable.id).where(is_separate)))
        for debt in debts:
            similar |= _settles_likewise(unit, money, debt)

    if not money.cheque_number:
        return similar

    # The cheque may have been recorded under a namesake, on another date, or without its number.
    has_number = Transaction.cheque_number != ""
    same_number = has_number & (money.cheque_number.lstrip("0") == _CHEQUE_NUMBER)
    return (same_number & (same_payer | same_amount)) | (~has_number & similar)


def _has_same_payer(unit: WriteUnit, money: Transaction) -> ColumnElement[bool]:
    if money.party_id:
        return Transaction.party_id == money.party_id
    if money.payer:
        names = unit.session.scalars(select(Transaction.payer).distinct())
        return Transaction.payer.in_([money.payer, *(name for name in names if is_same_name(money.payer, name))])
    if money.description:  # takings have no payer
        return Transaction.description == money.description
    return false()


def _settles_likewise(unit: WriteUnit, money: Transaction, debt: Receivable) -> ColumnElement[bool]:
    """Match the transactions that brought the same amount for a place or a grant, whoever paid."""
    same_amount = (Transaction.amount == money.amount) | (Split.amount == money.amount)
    if isinstance(debt, GrantReceivable):
        years = select(GrantReceivable.id).filter_by(grant_id=debt.grant_id)
        tied = _has_split(same_amount & Split.receivable_id.in_(years))
        if money.id is not None:
            return tied & _is_near(money, _GRANT_NOTICE_WINDOW)
        untied = _has_split(same_amount & (Split.category_id == debt.finance_category_id))
        return (tied & _is_near(money, _GRANT_WINDOW)) | (untied & _is_near(money, _GRANT_NOTICE_WINDOW))

    settles = _has_split(same_amount & (Split.receivable_id == debt.id))
    owed, paid = load_amount_and_paid(unit.session, debt.id)
    if money.amount > owed - paid:
        return settles
    return settles & (Transaction.paid_on == money.paid_on)


def _has_split(condition: ColumnElement[bool]) -> ColumnElement[bool]:
    return select(Split.id).where(Split.transaction_id == Transaction.id, condition).exists()


def _is_near(money: Transaction, window: timedelta) -> ColumnElement[bool]:
    return Transaction.paid_on.between(money.paid_on - window, money.paid_on + window)
