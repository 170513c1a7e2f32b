"""Record, correct, refund and withdraw a transaction within a unit of work."""

from __future__ import annotations

from collections.abc import Mapping
from dataclasses import replace
from datetime import date
from typing import Any, NamedTuple

from sqlalchemy import select

from secretariat.core.errors import UserError, ValidationError
from secretariat.core.file_names import guess_media_type
from secretariat.core.i18n import N_, _
from secretariat.core.locale_formatting import format_money, format_short_date
from secretariat.core.text_normalization import collapse_spaces
from secretariat.db.attachments import store_attachment
from secretariat.db.unit_of_work import WriteUnit
from secretariat.db.version_conflicts import check_value_unchanged
from secretariat.features.association.queries import (
    load_currency,
    load_first_unlocked_date,
    load_today,
)
from secretariat.features.ledger.commands import (
    ReceiptFile,
    RecordRefund,
    SaveTransaction,
    SplitDraft,
    clean_cheque_number,
)
from secretariat.features.ledger.duplicates import NewMoney, check_new_cheques, check_not_duplicate
from secretariat.features.ledger.field_checks import check_book_date, check_field_amount
from secretariat.features.ledger.models import (
    Account,
    ClaimWaiver,
    Payment,
    Receivable,
    Refund,
    Split,
    Transaction,
)
from secretariat.features.ledger.mutations import (
    delete_transaction,
    replace_splits,
)
from secretariat.features.ledger.opening_dates import confirm_early_bank_money
from secretariat.features.ledger.queries.accounts import (
    load_account_balances,
    load_account_id_for,
)
from secretariat.features.ledger.queries.receivable_balances import load_amount_and_paid
from secretariat.features.ledger.queries.transactions import load_transaction_rows
from secretariat.features.ledger.receiving import convert_to_payment, name_payer, offer_income_to_debts, receive_money
from secretariat.features.ledger.refunds import check_expense_refund, follow_expense_parts, refund_income
from secretariat.features.ledger.reversals import reverse_payment
from secretariat.features.ledger.rows.book import SplitRow, TransactionFilter, TransactionRow
from secretariat.features.ledger.rules.errors import NotEditableError
from secretariat.features.ledger.rules.kinds import (
    EDITABLE_KINDS,
    ZERO,
    AccountKind,
    PaymentMethod,
    ReceivableKind,
    TransactionKind,
)

_REFUND_METHODS = {AccountKind.CASH: PaymentMethod.CASH, AccountKind.CHEQUES: PaymentMethod.CHEQUE}
_DEBT_KINDS = (ReceivableKind.DUE, ReceivableKind.TICKET, ReceivableKind.OTHER)


class _Placement(NamedTuple):
    """Hold where a transaction goes and from when it counts; ``booked_on`` is None for a cheque that stays held.

    ``is_same_cheque`` means that a cheque is corrected where it is, without being received anew.
    """

    account_id: int
    booked_on: date | None
    is_same_cheque: bool


def record_typed_transaction(unit: WriteUnit, command: SaveTransaction) -> Transaction:
    """Do what :func:`record_transaction` does, and ask about likely typing mistakes. Raises ``UserError``."""
    transaction = record_transaction(unit, command)
    confirm_early_bank_money(unit)
    if command.id is None or command.amount < 0:
        return transaction

    return offer_income_to_debts(unit, transaction)


def record_transaction(unit: WriteUnit, command: SaveTransaction) -> Transaction:
    """Record or correct an income, an expense or a transfer within a unit of work.

    An income that is corrected into the settlement of a debt becomes a numbered payment.

    Raises ``ValidationError`` (impossible date, fraction of a franc, more than is owed), ``NotEditableError``, or like
    :func:`receive_money`.
    """
    check_book_date(command.paid_on, load_today(unit), "paid_on")
    for split in command.splits:
        check_field_amount(unit, "amount", split.amount)
    _check_not_overpaid(unit, command)

    is_correction = command.id is not None
    transaction = _get_or_create_transaction(unit, command)
    is_cheque_received = command.method is PaymentMethod.CHEQUE and command.amount > 0
    _check_fits_numbering(transaction, command, is_cheque_received=is_cheque_received)
    placement = _choose_placement(unit, transaction, command, is_cheque_received=is_cheque_received)

    if (transaction.amount, transaction.account_id) != (command.amount, placement.account_id):
        # The tick confirmed the former amount on the former account.
        transaction.is_cleared = False
        transaction.counted_balance = None  # a gap that is typed over no longer follows its count
    if transaction.paid_on != command.paid_on:
        transaction.counted_balance = None
    has_other_number = (transaction.cheque_number, transaction.bank) != (command.cheque_number, command.bank)
    if placement.is_same_cheque and has_other_number:
        command = replace(command, cheque_number=clean_cheque_number(command.cheque_number))
        check_new_cheques(unit, [(command.cheque_number, command.bank)], command.id)

    has_other_party = is_correction and transaction.party_id != command.party_id
    if is_correction and command.amount < 0:
        follow_expense_parts(unit, transaction.id, command.splits)
    _set_typed_fields(transaction, command)
    if has_other_party and command.amount > 0:
        name_payer(unit, transaction)
    transaction.account_id = placement.account_id
    transaction.booked_on = placement.booked_on
    if is_correction:  # an amount that this window changed meanwhile is kept, and would not match the splits
        check_value_unchanged(command.amount, unit.add(transaction).amount)

    is_received = command.amount > 0 and not all(split.account_id for split in command.splits)
    if (is_received or isinstance(transaction, Payment)) and not placement.is_same_cheque:
        transaction.deposit_from = None
        is_another = command.is_another or is_correction
        transaction = receive_money(unit, transaction, command.splits, is_another=is_another)
    else:
        if not is_correction:
            check_not_duplicate(unit, NewMoney(transaction, command.splits), is_another=command.is_another)
        replace_splits(unit, unit.add(transaction), command.splits)

    if command.receipt is not None:
        set_receipt(unit, transaction, command.receipt)
    if is_correction:
        return _number_if_settlement(unit, transaction, command)
    return transaction


def _number_if_settlement(unit: WriteUnit, transaction: Transaction, command: SaveTransaction) -> Transaction:
    """Return a corrected transaction, as a payment if it is an income that settles a debt."""
    debts = _load_settled_debts(unit, command)
    if transaction.kind is not TransactionKind.OTHER or not debts:
        return transaction

    # A locked transaction keeps the voucher number that the accountant was given.
    if command.paid_on < load_first_unlocked_date(unit.session):
        return transaction

    payment = convert_to_payment(unit, transaction)
    if debts[0].kind is ReceivableKind.DUE:  # so that it follows a later correction of that due
        payment.season_year = debts[0].starts_on.year
    return payment


def _load_settled_debts(unit: WriteUnit, command: SaveTransaction) -> list[Receivable]:
    """Load the dues, places and sales that an income pays."""
    if command.amount <= 0:
        return []

    settlements = [split for split in command.splits if split.receivable_id and split.amount > 0]
    receivables = [unit.get(Receivable, split.receivable_id) for split in settlements]
    return [receivable for receivable in receivables if receivable.kind in _DEBT_KINDS]


def _get_or_create_transaction(unit: WriteUnit, command: SaveTransaction) -> Transaction:
    """Load the transaction to correct and check it as a refund if it is one, or else create an unsaved one."""
    if command.id is None:
        return Payment() if _needs_number(unit, command) else Transaction()

    transaction = _lock_editable_transaction(unit, command.id, command.version)
    if transaction.refunded_expense_id is not None:
        for split in command.splits:
            check_expense_refund(unit.session, transaction.refunded_expense_id, split, transaction.id)
    return transaction


def _choose_placement(
    unit: WriteUnit, transaction: Transaction, command: SaveTransaction, *, is_cheque_received: bool
) -> _Placement:
    account_id = command.account_id or load_account_id_for(unit.session, command.method)
    booked_on = command.paid_on
    is_same_cheque = is_cheque_received and command.id is not None and transaction.method is PaymentMethod.CHEQUE

    # Correcting a cheque's label must not bring it back from the bank.
    if is_same_cheque and transaction.number:
        account_id = transaction.account_id or account_id
        if transaction.paid_on == command.paid_on:
            booked_on = transaction.booked_on or booked_on
        elif transaction.deposit_from is not None:  # a cheque in hand with another date is received anew
            is_same_cheque = False

    is_held = is_same_cheque and transaction.booked_on is None
    return _Placement(account_id, None if is_held else booked_on, is_same_cheque)


def _check_fits_numbering(transaction: Transaction, command: SaveTransaction, *, is_cheque_received: bool) -> None:
    """Refuse to turn an unnumbered transaction into a cheque received, or a numbered one into an expense."""
    becomes_cheque = command.id is not None and is_cheque_received and transaction.method != command.method
    if becomes_cheque and not transaction.number:
        message = N_("To put this cheque on a deposit slip, delete the transaction and enter it again.")
        raise ValidationError({"method": UserError(message)})
    if transaction.number and command.amount < 0:
        raise ValidationError({"amount": UserError(N_("Enter the amount received."))})


def add_refund_transaction(unit: WriteUnit, command: RecordRefund) -> Transaction:
    """Record the refund of an expense or an income. Raises ``ValidationError`` or ``NotEditableError``."""
    original, part = _load_refunded_part(unit, command)
    check_book_date(command.refunded_on, load_today(unit), "refunded_on", earliest=original.booked_on)
    amount = check_field_amount(unit, "amount", command.amount)
    split = SplitDraft(amount, category_id=part.category_id, event_id=part.event_id, activity_id=part.activity_id)
    account = unit.get(Account, command.account_id)
    method = _REFUND_METHODS.get(account.kind, PaymentMethod.TRANSFER)

    if part.amount > 0:  # an income goes back
        lacks_vouchers = (
            account.kind is AccountKind.VOUCHERS and load_account_balances(unit.session)[account.id] < amount
        )
        if method is PaymentMethod.CHEQUE or lacks_vouchers:
            raise ValidationError({"account_id": UserError(N_("Choose the account from which the money was paid."))})
        return refund_income(
            unit,
            original.payment_id or original.id,
            split._replace(amount=-amount),
            on=command.refunded_on,
            account_id=command.account_id,
            method=method,
        )

    # What a supplier pays back is money received like any other: its cheque goes on a slip, and may bounce.
    check_expense_refund(unit.session, original.id, split)
    label = original.description if original.description != original.name else part.destination
    payer = original.name or (label if method is PaymentMethod.CHEQUE else "")
    received = SaveTransaction(
        paid_on=command.refunded_on,
        splits=(split,),
        account_id=command.account_id,
        description=_("Refund: {subject}", subject=label),
        party_id=original.party_id,
        payer="" if original.party_id else payer,
        method=method,
        cheque_number=command.cheque_number if method is PaymentMethod.CHEQUE else "",
        is_another=command.is_another,
    )
    transaction = record_transaction(unit, received)
    transaction.refunded_expense_id = original.id
    return transaction


def _load_refunded_part(unit: WriteUnit, command: RecordRefund) -> tuple[TransactionRow, SplitRow]:
    """Load the transaction to refund, with its first refundable split in the chosen category."""
    rows = load_transaction_rows(unit.session, TransactionFilter(ids=(command.transaction_id,)))
    refundable = rows[0].refundable_splits if rows else []
    parts = [part for part in refundable if command.category_id in (None, part.category_id)]
    if not parts:
        raise NotEditableError(N_("This transaction has no expense or gift to refund."))
    if len({part.category_id for part in parts}) > 1:
        raise ValidationError({"category_id": UserError(N_("Choose a category."))})
    return rows[0], parts[0]


def withdraw_transaction(unit: WriteUnit, values: Mapping[str, Any]) -> None:
    """Delete the transaction ``values["id"]``, or cancel it if it is numbered. Raises ``NotEditableError``."""
    transaction = unit.get(Transaction, values["id"])
    if isinstance(transaction, Refund):
        payment = unit.get(Transaction, transaction.payment_id)
        if payment.cancelled_on is not None:
            message = N_("The rest of payment {number} has since been reversed. Undo that first.")
            raise NotEditableError(message, number=payment.number)
        unit.touch(payment)
    elif not isinstance(transaction, ClaimWaiver):
        transaction = _lock_editable_transaction(unit, transaction.id)

    if isinstance(transaction, Payment):
        reverse_payment(unit, transaction, _("Entered by mistake"), load_today(unit))
    else:
        delete_transaction(unit, transaction)


def _needs_number(unit: WriteUnit, command: SaveTransaction) -> bool:
    if _load_settled_debts(unit, command):
        return True

    is_settlement = any(split.category_id is None and split.account_id is None for split in command.splits)
    is_credit = any(not split.has_destination for split in command.splits)
    is_from_debtor = is_credit or (is_settlement and command.party_id is not None)
    return command.amount > 0 and (command.method is PaymentMethod.CHEQUE or is_from_debtor)


def _lock_editable_transaction(unit: WriteUnit, transaction_id: int, version: int | None = None) -> Transaction:
    unit.session.execute(select(Transaction.id).where(Transaction.id == transaction_id).with_for_update())
    transaction = unit.edit(Transaction, transaction_id, version)

    if transaction.slip_id is not None:
        message = N_(
            "This cheque is on the deposit slip {number}. Choose “Edit the payment” to correct it or to turn it into "
            "dues, or else undo that slip first."
        )
        raise NotEditableError(message, number=unit.get(Transaction, transaction.slip_id).number)

    if refunded_on := unit.session.scalar(select(Refund.paid_on).filter_by(payment_id=transaction_id).limit(1)):
        message = N_("This transaction was refunded on {date}. Delete that refund first.")
        raise NotEditableError(message, date=format_short_date(refunded_on))

    is_followed = unit.session.scalar(select(Transaction.id).where(Transaction.payment_id == transaction_id).limit(1))
    if is_followed or transaction.cancelled_on or transaction.kind not in EDITABLE_KINDS:
        raise NotEditableError(N_("This transaction belongs to a payment. Change it in Dues › Payments."))
    return transaction


def _check_not_overpaid(unit: WriteUnit, command: SaveTransaction) -> None:
    """Raise ``ValidationError`` unless what is paid on each receivable stays between nothing and its amount."""
    session = unit.session
    for split in command.splits:
        if split.receivable_id is None:
            continue
        receivable = session.scalars(select(Receivable).filter_by(id=split.receivable_id).with_for_update()).one()
        if receivable.kind in (ReceivableKind.CREDIT, ReceivableKind.VAT):
            continue

        amount, paid = load_amount_and_paid(session, receivable.id)
        if command.id is not None:
            replaced = select(Split.amount).filter_by(transaction_id=command.id, receivable_id=receivable.id)
            paid -= sum(session.scalars(replaced), ZERO)

        # The bounds are unordered because a bill is negative. With ``paid``, an existing excess can still be lowered.
        owed = ZERO if receivable.cancelled_on else amount
        limits = (ZERO, paid, owed)
        if not min(limits) <= paid + split.amount <= max(limits):
            left = format_money(abs(owed - paid), load_currency(session))
            message = N_("Only {amount} is left to pay on {reference}. Lower the amount.")
            raise ValidationError({"amount": UserError(message, amount=left, reference=receivable.reference)})


def set_receipt(unit: WriteUnit, record: Transaction | Receivable, receipt: ReceiptFile) -> None:
    """Store a file as the receipt of a record; one without content removes the receipt."""
    media_type = guess_media_type(receipt.name)
    digest = None
    if receipt.content:
        digest = store_attachment(unit.session, receipt.content, file_name=receipt.name, media_type=media_type)
    record.receipt_name = receipt.name if digest else ""
    record.receipt_digest = digest


def _set_typed_fields(transaction: Transaction, command: SaveTransaction) -> None:
    transaction.account_id = command.account_id
    transaction.paid_on = command.paid_on
    transaction.amount = command.amount
    transaction.description = collapse_spaces(command.description)
    transaction.party_id = command.party_id
    transaction.payer = collapse_spaces(command.payer)
    transaction.method = command.method
    transaction.cheque_number = collapse_spaces(command.cheque_number)
    transaction.bank = collapse_spaces(command.bank)
    transaction.note = collapse_spaces(command.note)
    transaction.grant_id = command.grant_id
