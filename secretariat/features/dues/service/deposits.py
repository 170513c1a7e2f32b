"""Take a batch of payments to the bank: correct its lines, then put its cheques on deposit slips (COT-13).

Slips are numbered without gaps and never deleted.
"""

from __future__ import annotations

from collections.abc import Collection, Mapping
from dataclasses import replace
from datetime import date
from typing import Any

from sqlalchemy import select

from secretariat.core.errors import OperationCancelledError, UserError, ValidationError
from secretariat.core.i18n import N_, _, document_language
from secretariat.core.identifier_validation import are_ibans
from secretariat.core.locale_formatting import format_money, format_short_date
from secretariat.core.questions import ActionQuestion, chooses_alternative
from secretariat.db.unit_of_work import WriteUnit
from secretariat.features.association.base_service import BaseService
from secretariat.features.association.queries import (
    load_association_detail,
    load_currency,
    load_first_unlocked_date,
    load_today,
)
from secretariat.features.dues.commands import CorrectPayment, RecordChequeDeposit
from secretariat.features.dues.queries import deposits, payment_batches
from secretariat.features.dues.queries.payer_accounts import load_payer_accounts, load_payer_and_debtor_keys
from secretariat.features.dues.queries.payments import load_payment_rows
from secretariat.features.dues.rows.deposits import DepositSlipRow, PaymentBatchDetail, UndepositedCheques
from secretariat.features.dues.rows.payment_entry import PayerAccount, PayerKey
from secretariat.features.dues.rows.payments import PaymentRow
from secretariat.features.dues.service.advances import take_back_lent_surpluses
from secretariat.features.dues.service.family_dues import save_typed_payment
from secretariat.features.dues.service.payment_checks import NoFundsAvailableError, check_payment_editable
from secretariat.features.dues.text.journal_messages import PAYMENT_CORRECTED
from secretariat.features.ledger.commands import SplitDraft
from secretariat.features.ledger.duplicates import get_payer_name
from secretariat.features.ledger.locked_dates import build_locked_date_error
from secretariat.features.ledger.models import (
    Account,
    DepositSlip,
    Payment,
    Receivable,
    Reversal,
    Transaction,
)
from secretariat.features.ledger.mutations import add_transaction, delete_transaction, set_booking_date
from secretariat.features.ledger.queries.accounts import load_default_account_id
from secretariat.features.ledger.queries.allocations import check_not_refunded, load_allocations
from secretariat.features.ledger.queries.conditions import is_held
from secretariat.features.ledger.queries.payers import PayingAdults
from secretariat.features.ledger.reallocations import delete_reallocations, hold_cheque_again, reallocate
from secretariat.features.ledger.receiving import name_payer
from secretariat.features.ledger.reversals import reverse_payment
from secretariat.features.ledger.rules.kinds import ZERO, AccountKind, PaymentMethod, PaymentReversal
from secretariat.pdf.atomic_file_output import Target

DEPOSIT_SLIP_COUNTER = "dues.undo_slip"


class DepositSlipFinalError(UserError):
    """Raised when a deposit slip is already cancelled or has been processed by the bank."""


class DepositSlipActions(BaseService):
    """Manage payment batches and deposit slips."""

    def payments(self, since: date | None = None, ids: Collection[int] | None = None) -> tuple[PaymentRow, ...]:
        """Load payments, including cancelled ones, latest first, optionally filtered by date or id."""
        with self._store.read() as unit:
            waiting = unit.session.scalars(select(Payment.id).where(deposits.is_awaiting_deposit(self._today(unit))))
            return load_payment_rows(unit.session, since, ids, set(waiting))

    def payer_accounts(self, without: int | None = None, paid_on: date | None = None) -> dict[PayerKey, PayerAccount]:
        """Load the payers' open debts and payment habits, ignoring the payment id ``without``."""
        with self._store.read() as unit:
            return load_payer_accounts(unit.session, self._today(unit), without=without, paid_on=paid_on)

    def reload_payer_accounts(
        self, payment_ids: Collection[int], due_ids: Collection[int], paid_on: date | None = None
    ) -> dict[PayerKey, PayerAccount]:
        """Load the open dues and payment habits of the parties affected by changed payments and dues."""
        with self._store.read() as unit:
            return load_payer_accounts(
                unit.session,
                self._today(unit),
                load_payer_and_debtor_keys(unit.session, payment_ids, due_ids),
                paid_on=paid_on,
            )

    def payment_batch(self, payment_ids: Collection[int] = ()) -> PaymentBatchDetail:
        """Load the batch entry data for those given payments that are neither cancelled nor deposited."""
        with self._store.read() as unit:
            return payment_batches.load_payment_batch_detail(unit.session, self._today(unit), payment_ids)

    def undeposited_cheques(self, on: date | None = None) -> UndepositedCheques:
        """Load the cheques that can be deposited on a date (default: today)."""
        with self._store.read() as unit:
            return deposits.load_undeposited_cheques(unit.session, on or self._today(unit))

    def deposit_slips(self) -> tuple[DepositSlipRow, ...]:
        """Load all deposit slips, including cancelled ones, latest first."""
        with self._store.read() as unit:
            return deposits.load_deposit_slip_rows(unit.session)

    @document_language()
    def write_deposit_slip(self, slip_id: int, target: Target, logo: bytes | None = None) -> int:
        """Write both copies of a deposit slip as a PDF and return the page count.

        Raises ``DepositSlipFinalError`` for a cancelled slip, or ``PdfWriteError``.
        """
        from secretariat.features.dues.documents.deposit_slips import build_deposit_slip_document, write_deposit_slip

        with self._store.read() as unit:
            _check_not_cancelled(unit.get(DepositSlip, slip_id))
            (deposit_slip,) = deposits.load_deposit_slip_rows(unit.session, DepositSlip.id == slip_id)
            lines = payment_batches.load_slip_lines(unit.session, self._today(unit), slip_id)

            association = load_association_detail(unit.session)
            account = unit.get(Account, unit.get(DepositSlip, slip_id).account_id)
            if account.id != load_default_account_id(unit.session):
                association = replace(association, iban="")  # that of the main account
            document = build_deposit_slip_document(association, logo, deposit_slip, lines, account.name)
        return write_deposit_slip(target, document)

    def correct_payment(self, command: CorrectPayment) -> int:
        """Overwrite a mistyped payment, keeping its number and position, and return its id.

        Raises like :meth:`record_payment`, and ``PaymentNotEditableError`` once it is deposited.
        """
        with self._store.write(N_("Payment corrected")) as unit:
            (payment,) = self._lock_editable_payments(unit, [command.id], command.version)
            check_not_refunded(unit.session, [payment.id])
            delete_reallocations(unit, payment)
            set_booking_date(unit, payment, None)  # its dues are open again
            save_typed_payment(unit, command.payment, payment)
            name_payer(unit, payment, command.payment.payer_name)
            unit.touch(payment)
            unit.label(PAYMENT_CORRECTED, name=get_payer_name(unit, payment))
            return payment.id

    def withdraw_payment(self, payment_id: int) -> None:
        """Cancel a payment entered by mistake; it keeps its number but counts on no date.

        Raises ``PaymentNotEditableError``.
        """
        with self._store.write(N_("Payment cancelled")) as unit:
            (payment,) = self._lock_editable_payments(unit, [payment_id])
            unit.label(N_("Payment of {name} removed"), name=get_payer_name(unit, payment))
            reverse_payment(unit, payment, _("Entered by mistake"), self._today(unit))

    def create_deposit_slip(
        self, payment_ids: Collection[int], account_id: int | None = None, on: date | None = None
    ) -> DepositSlipRow:
        """Put cheques on a new deposit slip, all or none, by default today and for the main bank account.

        Held cheques count as received from then. Raises ``NoFundsAvailableError`` if there is no cheque or one cannot
        be deposited on that date, ``ValidationError`` for a future date, or ``PaymentNotEditableError``.
        """
        with self._store.write(N_("Deposit slip created")) as unit:
            if not payment_ids:
                raise NoFundsAvailableError(N_("There is no cheque to deposit."))
            on = on or self._today(unit)
            if on > self._today(unit):
                raise ValidationError({"deposited_on": UserError(N_("A slip cannot be dated later than today."))})
            cheques = self._deposit_cheques(unit, payment_ids, on)

            account, iban = _choose_bank_account(unit, account_id)
            rank = unit.take_number(deposits.format_deposit_slip_prefix(on))
            deposit_slip = DepositSlip(
                number=deposits.format_deposit_slip_number(on, rank),
                account_id=account.id,
                paid_on=on,
                reference=iban,
                cheque_count=len(cheques),
                amount=sum((cheque.amount for cheque in cheques), ZERO),
                method=PaymentMethod.CHEQUE,
            )
            splits = [SplitDraft(cheque.amount, account_id=cheque.account_id) for cheque in cheques]
            add_transaction(unit, deposit_slip, splits)

            adults = PayingAdults(unit.session)
            with unit.batch():
                for cheque in cheques:
                    cheque.slip_id = deposit_slip.id
                    if not (cheque.payer_name or cheque.guardian_id):  # a guardian may have been entered since
                        cheque.guardian_id, cheque.payer_name = adults.identify_payer(cheque.party_id, cheque.paid_on)

            total = format_money(deposit_slip.amount, load_currency(unit.session))
            unit.label(N_("Slip {number} of {total} created"), number=deposit_slip.number, total=total)
            unit.set_undo_handler(DEPOSIT_SLIP_COUNTER, id=deposit_slip.id)
            return deposits.load_deposit_slip_rows(unit.session, DepositSlip.id == deposit_slip.id)[0]

    def undo_deposit_slip(self, slip_id: int) -> None:
        """Cancel a deposit slip, keeping its number, so that its cheques await deposit again.

        Raises ``DepositSlipFinalError``.
        """
        with self._store.write(N_("Deposit slip cancelled")) as unit:
            unit.label(N_("Slip {number} cancelled"), number=unit.get(DepositSlip, slip_id).number)
            cancel_deposit_slip(unit, {"id": slip_id})

    def mark_cheque_deposited(self, command: RecordChequeDeposit) -> None:
        """Record that a cheque was deposited without a slip; a held cheque counts as received from then on.

        Raises ``ValidationError`` for an impossible date, and otherwise like :meth:`create_deposit_slip`.
        """
        with self._store.write(N_("Cheque deposited")) as unit:
            payment = unit.load(Payment, command.id, command.version)
            unit.label(N_("Cheque of {name} deposited"), name=get_payer_name(unit, payment))

            self._check_deposit_date(unit, payment, command.banked_on)
            (cheque,) = self._deposit_cheques(unit, (payment.id,), command.banked_on)
            _move_to_bank(unit, cheque, command.banked_on)

    def mark_cheques_deposited(self, payment_ids: Collection[int], on: date | None = None) -> None:
        """Record that cheques were deposited without a slip, by default today.

        Raises like :meth:`mark_cheque_deposited`.
        """
        with self._store.write(N_("Cheques marked as already deposited")) as unit:
            on = on or self._today(unit)
            for payment_id in payment_ids:
                self._check_deposit_date(unit, unit.get(Payment, payment_id), on)
            for cheque in self._deposit_cheques(unit, payment_ids, on):
                _move_to_bank(unit, cheque, on)

    def _check_deposit_date(self, unit: WriteUnit, cheque: Payment, banked_on: date) -> None:
        """Raise ``ValidationError`` if a date is before the cheque may be deposited, in the future, or locked."""
        first_on = cheque.deposit_from
        if first_on is not None and not first_on <= banked_on <= self._today(unit):
            error = UserError(
                N_("This cheque cannot be deposited before {date}. Enter a date between then and today."),
                date=format_short_date(first_on),
            )
            raise ValidationError({"banked_on": error})

        if banked_on < load_first_unlocked_date(unit.session):
            raise ValidationError({"banked_on": build_locked_date_error(unit.session)})

    def _lock_editable_payments(
        self, unit: WriteUnit, payment_ids: Collection[int], version: int | None = None
    ) -> list[Payment]:
        """Lock and load payments in order of id, checking that they are neither cancelled nor deposited."""
        is_chosen = Payment.id.in_(payment_ids)
        query = select(Payment).where(is_chosen).order_by(Payment.id).with_for_update()
        payments = list(unit.session.scalars(query.execution_options(populate_existing=True)))
        matched_ids = set(unit.session.scalars(select(Payment.id).where(is_chosen, ~deposits.is_undeposited())))
        for payment_id in sorted(payment_ids):
            check_payment_editable(unit, unit.load(Payment, payment_id, version), is_matched=payment_id in matched_ids)
        return payments

    def _deposit_cheques(self, unit: WriteUnit, payment_ids: Collection[int], on: date) -> list[Payment]:
        """Check and return the cheques deposited on a date, from which the held ones count."""
        cheques = self._lock_editable_payments(unit, payment_ids)
        for cheque in cheques:
            _check_can_deposit(unit, cheque, on)

        _confirm_not_on_statement(unit, cheques)
        book_held_cheques(unit, cheques, on)
        return cheques


def book_held_cheques(unit: WriteUnit, cheques: Collection[Payment], on: date) -> None:
    """Make the held ones among some cheques count from their deposit. What their dues no longer need becomes credit."""
    _release_unneeded_parts(unit, [cheque.id for cheque in cheques], on)
    take_back_lent_surpluses(unit, cheques)
    for cheque in cheques:
        if cheque.booked_on is None:
            set_booking_date(unit, cheque, on)


def _confirm_not_on_statement(unit: WriteUnit, cheques: Collection[Payment]) -> None:
    """Ask before depositing cheques that a statement may already show. Raises ``OperationCancelledError`` on a no."""
    first_on = min((cheque.deposit_from for cheque in cheques if cheque.deposit_from), default=None)
    day = deposits.find_unmatched_deposit_date(unit.session, first_on)
    if day is None:
        return

    question = ActionQuestion(
        title=_("Were these cheques already deposited?"),
        text=_(
            "Your statement shows a deposit on {day} that is not matched yet. If it holds some of these cheques, tick "
            "them on that line in Accounts › Bank. They need no slip.",
            day=format_short_date(day),
        ),
        proposed=_("Deposit them anyway"),
        alternative=_("Do not deposit them"),
        highlights_alternative=True,
    )
    if chooses_alternative(question):
        raise OperationCancelledError


def _choose_bank_account(unit: WriteUnit, account_id: int | None) -> tuple[Account, str]:
    """Return the account that takes the cheques, by default the main one, and its IBAN if that is known."""
    main_id = load_default_account_id(unit.session)
    account = unit.get(Account, account_id or main_id)
    if account.is_closed or account.kind not in (AccountKind.BANK, AccountKind.SAVINGS):
        raise ValidationError({"account_id": UserError(N_("Choose the bank that takes the cheques."))})

    iban = load_association_detail(unit.session).iban if account.id == main_id else ""
    if not iban and account.number and are_ibans([account.number]):
        iban = account.number
    return account, iban


def _check_can_deposit(unit: WriteUnit, cheque: Payment, on: date) -> None:
    if cheque.deposit_from is None:
        raise NoFundsAvailableError(N_("Payment {number} is not a cheque awaiting deposit."), number=cheque.number)

    if cheque.deposit_from > on:
        if cheque.booked_on is None:
            message = N_("The cheque from {name} must not be deposited before {date}.")
        else:
            message = N_("The cheque of {name} was received on {date}: the slip cannot be earlier.")
        raise NoFundsAvailableError(
            message, name=get_payer_name(unit, cheque), date=format_short_date(cheque.deposit_from)
        )


def _release_unneeded_parts(unit: WriteUnit, payment_ids: Collection[int], on: date) -> None:
    """Turn into credit what held cheques were to pay beyond the balances of their debts."""
    held = load_allocations(unit.session, Transaction.id.in_(payment_ids), is_held())
    debts = select(Receivable.id).where(
        Receivable.id.in_([allocation.receivable_id for allocation in held]),
        deposits.is_collected(),
    )
    due_ids = set(unit.session.scalars(debts.with_for_update()))
    balances = deposits.load_open_balances(unit.session, due_ids)

    for allocation in held:
        due_id = allocation.receivable_id
        if due_id is not None and due_id in due_ids:
            balance = balances.get(due_id, ZERO)
            balances[due_id] = max(balance - allocation.amount, ZERO)
            if balance < allocation.amount:
                reallocate(unit, allocation, {due_id: balance}, on)


def _move_to_bank(unit: WriteUnit, cheque: Payment, on: date) -> None:
    """Count a cheque at the bank since it was received or, if that date is locked, by a transfer on a date."""
    cheque.deposit_from = None
    bank_id = load_default_account_id(unit.session)
    if (cheque.booked_on or on) >= load_first_unlocked_date(unit.session):
        cheque.account_id = bank_id
        return

    transfer = Transaction(account_id=bank_id, paid_on=on, amount=cheque.amount, description=cheque.number)
    add_transaction(unit, transfer, [SplitDraft(cheque.amount, account_id=cheque.account_id)])


def cancel_deposit_slip(unit: WriteUnit, values: Mapping[str, Any]) -> None:
    """Undo a deposit slip by cancelling it, so that it keeps its number.

    Raises ``DepositSlipFinalError`` if it is cancelled already, was credited by the bank, or has a bounced cheque.
    """
    unit.session.execute(select(DepositSlip.id).where(DepositSlip.id == values["id"]).with_for_update())
    deposit_slip = unit.get(DepositSlip, values["id"])
    unit.session.refresh(deposit_slip)

    _check_not_cancelled(deposit_slip)
    if deposits.load_deposit_slip_rows(unit.session, DepositSlip.id == deposit_slip.id)[0].is_matched:
        raise DepositSlipFinalError(
            N_("The bank has already credited slip {number}. It can no longer be cancelled."),
            number=deposit_slip.number,
        )

    bounced = select(Payment).where(Payment.slip_id == deposit_slip.id, Payment.ending == PaymentReversal.BOUNCED)
    if (unpaid := unit.session.scalar(bounced.limit(1))) is not None:
        raise DepositSlipFinalError(
            N_("Slip {number} can no longer be cancelled, because the cheque from {name} bounced."),
            name=get_payer_name(unit, unpaid),
            number=deposit_slip.number,
        )

    for correction in deposits.load_slip_corrections(unit.session, deposit_slip):
        delete_transaction(unit, correction)
    deposit_slip.cancelled_on = load_today(unit)
    deposit_slip.booked_on = None

    for cheque in unit.session.scalars(select(Payment).where(Payment.slip_id == deposit_slip.id)).all():
        cheque.slip_id = None
        # A cheque that was kept for later counted only because of this deposit (docs/design/money.md#cheques).
        if cheque.cancelled_on is None and cheque.deposit_from != cheque.paid_on:
            hold_cheque_again(unit, cheque)
        for reversal in unit.session.scalars(select(Reversal).where(Reversal.payment_id == cheque.id)).all():
            if cheque.ending is None:  # a mistake, taken back from a bank account that it now never reached
                reversal.account_id = cheque.account_id


def _check_not_cancelled(deposit_slip: DepositSlip) -> None:
    if deposit_slip.cancelled_on is not None:
        raise DepositSlipFinalError(N_("Slip {number} was cancelled."), number=deposit_slip.number)
