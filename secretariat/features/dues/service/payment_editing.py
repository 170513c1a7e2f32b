"""Correct a payment wherever it has gone since: on a slip, on a statement or in a locked period.

See docs/design/money.md#corrections.
"""

from dataclasses import replace
from datetime import date
from decimal import Decimal

from sqlalchemy import select
from sqlalchemy.orm import Session

from secretariat.core.errors import UserError, ValidationError
from secretariat.core.i18n import N_, _, screen_language
from secretariat.core.locale_formatting import format_money, format_short_date
from secretariat.core.questions import ActionQuestion, answering, chooses_alternative
from secretariat.core.text_normalization import collapse_spaces
from secretariat.db.statement_cache import load_records_by
from secretariat.db.unit_of_work import WriteUnit
from secretariat.features.association.base_service import BaseService
from secretariat.features.association.queries import (
    add_switch_hint,
    load_currency,
    load_first_unlocked_date,
    load_today,
)
from secretariat.features.dues.commands import EditPayment, RecordPayment
from secretariat.features.dues.models import REPLACEMENT_OPERATION_PREFIX, Due, Enrolment
from secretariat.features.dues.queries import load_unpaid_dues
from secretariat.features.dues.queries.advances import load_payments_to_resplit
from secretariat.features.dues.queries.payment_edits import (
    find_bank_line_date,
    load_paid_years,
    load_payment_edit_draft,
)
from secretariat.features.dues.queries.payments import load_payment_rows
from secretariat.features.dues.queries.season_periods import load_period, load_season
from secretariat.features.dues.rows.payment_edits import PaymentEditDraft, PaymentEditPreview
from secretariat.features.dues.service.advances import redo_allocations
from secretariat.features.dues.service.corrected_renewals import (
    bring_renewals_forward,
    follow_last_season,
    load_renewal_dates,
)
from secretariat.features.dues.service.due_changes import lock_due_creation
from secretariat.features.dues.service.enrolment_upkeep import end_unpaid_enrolments
from secretariat.features.dues.service.family_dues import offer_amount_to_family
from secretariat.features.dues.service.later_payments import resplit_payments
from secretariat.features.dues.service.mark_replacement import replace_marks
from secretariat.features.dues.service.payer_debts import lock_debts
from secretariat.features.dues.service.payment_checks import PaymentCancelledError, validate_payment
from secretariat.features.dues.service.payment_resplitting import (
    NO_RECORD_ID,
    can_hand_over,
    hand_over,
    is_for_dues,
    list_misfiled_incomes,
    load_current_splits,
    load_original_excess,
    load_original_splits,
    move_payment,
    offer_excess_as_gift,
    resize_splits,
)
from secretariat.features.dues.service.renewal_dates import detach_changed_enrolments, redate_own_dues
from secretariat.features.dues.service.slip_corrections import correct_slip, offer_earlier_slip
from secretariat.features.dues.text.journal_messages import PAYMENT_CORRECTED
from secretariat.features.ledger.bank_matches import release_lines
from secretariat.features.ledger.bank_models import BankMatch
from secretariat.features.ledger.commands import SplitDraft
from secretariat.features.ledger.corrections import announce_correction_date
from secretariat.features.ledger.duplicates import check_new_cheques, get_payer_name
from secretariat.features.ledger.models import (
    Account,
    Credit,
    DepositSlip,
    Payment,
    Reallocation,
    Refund,
    Reversal,
    Transaction,
)
from secretariat.features.ledger.mutations import add_transaction, replace_splits, set_booking_date
from secretariat.features.ledger.queries.accounts import load_account_id_for, load_default_account_id
from secretariat.features.ledger.queries.allocations import UNKNOWN_PAYER_ID, check_not_refunded, load_allocations
from secretariat.features.ledger.queries.conditions import is_of_payments
from secretariat.features.ledger.reallocations import allocate_anew
from secretariat.features.ledger.receiving import IncomingMoney, name_payer, receive_money_in_bulk
from secretariat.features.ledger.reversals import load_holding_account_id, mirror_payment
from secretariat.features.ledger.rules.kinds import ZERO, AccountKind, PaymentMethod
from secretariat.features.members.models import Party

_OUTSIDE_BANK = (PaymentMethod.CASH, PaymentMethod.VOUCHER)


class PaymentEditActions(BaseService):
    """Edit payments."""

    def payment_edit_draft(self, payment_id: int) -> PaymentEditDraft:
        """Load what the form starts from. Raises ``PaymentCancelledError``."""
        with self._store.read() as unit:
            payment = unit.get(Payment, payment_id)
            _find_reversal(unit.session, payment)
            return load_payment_edit_draft(unit.session, self._today(unit), payment)

    def preview_payment_edit(self, command: EditPayment) -> PaymentEditPreview:
        """Rehearse :meth:`edit_payment` without saving or asking. Raises like it."""
        with answering(lambda _question: False), self._store.rehearse() as unit:
            payment = apply_payment_edit(unit, command)
            consequences = self._store.pipeline.run(unit)
            (row,) = load_payment_rows(unit.session, ids=[payment.id])

            years = load_paid_years(unit.session, payment)
            season = (years[0], load_season(unit.session, years[0]).label) if len(years) == 1 else None
            return PaymentEditPreview(payment=row, consequences=consequences, season=season)

    def edit_payment(self, command: EditPayment) -> int:
        """Correct a payment as of its date, and return its id; that of a new one if it had to replace a locked one.

        Raises ``ValidationError``, ``PaymentCancelledError``, ``PartlyRefundedError`` or ``DuplicateChequeError``.
        """
        with self._store.write(N_("Payment corrected")) as unit:
            payment = apply_payment_edit(unit, command)
            unit.label(PAYMENT_CORRECTED, name=get_payer_name(unit, payment))
            return payment.id


def apply_payment_edit(unit: WriteUnit, command: EditPayment) -> Payment:
    """Correct a payment within a unit of work. Raises like :meth:`PaymentEditActions.edit_payment`."""
    return _PaymentEditor(unit, command).apply()


class _PaymentEditor:
    """Apply one edit, with a notice for each consequence."""

    def __init__(self, unit: WriteUnit, command: EditPayment) -> None:
        lock_due_creation(unit)
        unit.session.execute(select(Payment.id).where(Payment.id == command.id).with_for_update())
        payment = unit.load(Payment, command.id, command.version)

        self._reversal = _find_reversal(unit.session, payment)
        self._unit = unit
        self._command = command
        self._payment = payment
        self._open_on = load_first_unlocked_date(unit.session)
        self._slip = unit.session.get(DepositSlip, payment.slip_id or NO_RECORD_ID)
        self._line_on = find_bank_line_date(unit.session, payment.id)
        self._amount = command.amount or payment.amount
        self._paid_on = command.paid_on or payment.paid_on
        self._method = command.method or payment.method
        self._party_id = unit.get(Party, command.party_id).id if command.party_id else payment.party_id
        self._account_id = self._choose_account()

    def apply(self) -> Payment:
        unit = self._unit
        former_party_id = self._payment.party_id
        former_on = self._payment.paid_on
        was_cheque = self._payment.method is PaymentMethod.CHEQUE
        increase = self._amount - self._payment.amount
        former_basis = self._get_split_basis()
        debt_ids = [split.receivable_id or NO_RECORD_ID for split in load_current_splits(unit, self._payment)]

        lock_debts(unit, self._party_id, ids=debt_ids)
        self._validate()
        self._ask_for_season()
        self._warn_of_receipt()
        is_reassigned = self._party_id != former_party_id or self._command.year is not None
        renewal_dates = load_renewal_dates(unit, [former_party_id, self._party_id]) if is_reassigned else {}

        self._suspend_reversal()
        if self._is_locked and self._moves_money:
            self._replace_locked_payment()
        self._update_slip()
        self._update_match()
        self._update_account()
        self._update_dates()
        self._update_amount()
        self._update_member()
        self._update_payer(former_party_id)
        self._update_details()
        self._restore_reversal()
        if not was_cheque and self._payment.deposit_from == self._payment.paid_on:
            offer_earlier_slip(unit, self._payment)

        detach_changed_enrolments(unit, self._payment)
        end_unpaid_enrolments(unit)
        debtor_ids = unit.session.scalars(select(Due.party_id).where(Due.id.in_(debt_ids)))
        party_ids = {party_id for party_id in (former_party_id, self._party_id, *debtor_ids) if party_id}
        replace_marks(unit, gives_back=False)
        if self._get_split_basis() != former_basis:
            resplit_payments(unit, party_ids, min(former_on, self._paid_on), self._payment)
        if is_reassigned:
            bring_renewals_forward(unit, self._payment)
            follow_last_season(unit, renewal_dates, load_renewal_dates(unit, [former_party_id, self._party_id]))
        self._offer_increase(increase)

        replace_marks(unit, gives_back=True)
        redo_allocations(unit, party_ids)
        self._check_covers_later_uses()
        self._check_season_is_used()
        self._warn_of_other_season(former_on)
        self._warn_of_reopened_dues(debt_ids)
        unit.touch(self._payment)
        return self._payment

    def _get_split_basis(self) -> tuple[object, ...]:
        """Return the values on which the split of the payment depends."""
        payment = self._payment
        return payment.amount, payment.paid_on, payment.booked_on, payment.party_id, payment.season_year

    @property
    def _is_locked(self) -> bool:
        return (self._payment.booked_on or date.max) < self._open_on

    @property
    def _moves_money(self) -> bool:
        payment = self._payment
        return (self._amount, self._paid_on, self._account_id) != (payment.amount, payment.paid_on, payment.account_id)

    def _choose_account(self) -> int:
        payment = self._payment
        if self._command.account_id is not None and self._method is not PaymentMethod.CHEQUE:
            return self._unit.get(Account, self._command.account_id).id

        is_on_statement = self._line_on is not None and self._method not in _OUTSIDE_BANK
        if self._method is payment.method or is_on_statement:
            return payment.account_id
        if self._method is PaymentMethod.CHEQUE:
            return load_default_account_id(self._unit.session, AccountKind.CHEQUES)
        return load_account_id_for(self._unit.session, self._method)

    def _validate(self) -> None:
        """Check the amount and the date. The new date of an unlocked payment is moved out of the locked period."""
        unit = self._unit
        typed = RecordPayment(party_id=self._party_id or UNKNOWN_PAYER_ID, paid_on=self._paid_on, amount=self._amount)
        validate_payment(typed, load_currency(unit.session), load_today(unit))
        if self._paid_on == self._payment.paid_on:
            return

        if self._payment.booked_on is not None and not self._is_locked:
            self._paid_on = announce_correction_date(unit, self._paid_on)
        elif self._is_locked and self._paid_on < self._open_on:
            raise _build_field_error("paid_on", N_("Both dates are in a locked period. Unlock the accounts first."))

        if self._slip is not None and self._method is PaymentMethod.CHEQUE:
            message = N_("This cheque was deposited on {date}. Enter that date at the latest.")
            self._check_date_until(self._slip.paid_on, message)
        if self._line_on is not None and not self._loses_bank_match:
            message = N_("This payment is on the bank statement on {date}. Enter that date at the latest.")
            self._check_date_until(max(self._line_on, self._open_on), message)  # a locked line counts from then
        for refunded_on in unit.session.scalars(select(Refund.paid_on).filter_by(payment_id=self._payment.id)).all():
            self._check_date_until(
                refunded_on, N_("This payment was refunded on {date}. Enter that date at the latest.")
            )

    def _suspend_reversal(self) -> None:
        """Empty the reversal of a payment that went back, so that the edit finds what the payment paid."""
        reversal = self._reversal
        if reversal is None:
            return
        if self._is_locked:
            raise UserError(N_("This payment went back, and is in a locked period. Unlock the accounts first."))
        if self._paid_on > reversal.paid_on:
            message = N_("This payment went back on {date}. Enter that date at the latest.")
            raise _build_field_error("paid_on", message, date=format_short_date(reversal.paid_on))

        if self._loses_bank_match:
            release_lines(self._unit, {reversal.id})
        reversal.amount = ZERO
        replace_splits(self._unit, reversal, ())

    def _restore_reversal(self) -> None:
        """Let the corrected payment go back on the same day as before."""
        reversal = self._reversal
        if reversal is None:
            return

        mirror_payment(self._unit, reversal, self._payment)
        if self._payment.booked_on is None or reversal.amount >= 0:
            raise UserError(N_("This change would leave nothing to go back. Check the amount and the dates."))

        if reversal.method is not self._method and not reversal.is_cleared:
            reversal.method = self._method
            reversal.account_id = load_holding_account_id(self._unit, self._payment)

    def _check_date_until(self, last_on: date, message: str) -> None:
        if self._paid_on > last_on:
            raise _build_field_error("paid_on", message, date=format_short_date(last_on))

    @property
    def _loses_bank_match(self) -> bool:
        return (self._amount, self._account_id) != (self._payment.amount, self._payment.account_id)

    def _warn_of_receipt(self) -> None:
        from secretariat.features.dues.queries.receipt_payers import has_receipt

        if has_receipt(self._unit.session, self._payment):
            self._unit.notices.append(_("A receipt was written for this payment. Send a new one after the change."))

    def _ask_for_season(self) -> None:
        """Ask whether a renewal stays, if the program chose its season from a date that was too late."""
        session = self._unit.session
        payment = self._payment
        if self._command.paid_on is None or self._command.year or payment.season_year or not payment.is_split_automatic:
            return

        former = load_period(session, payment.paid_on)
        corrected = load_period(session, self._command.paid_on)
        if corrected.year >= former.year or load_paid_years(session, payment) != [former.year]:
            return
        if not any(row.is_from_payment for row in load_records_by(session, Enrolment.payment_id, payment.id)):
            return

        with screen_language():
            question = ActionQuestion(
                title=_("Which season does this payment pay?"),
                text=_(
                    "It renewed this member for {former}, but its new date is in {corrected}. "
                    "Choose {former} if the member paid in advance.",
                    former=former.label,
                    corrected=corrected.label,
                ),
                proposed=_("Season {season}", season=former.label),
                alternative=_("Season {season}", season=corrected.label),
                has_default=False,
            )
        if chooses_alternative(question):
            self._command = replace(self._command, year=corrected.year)

    def _warn_of_other_season(self, former_on: date) -> None:
        """Point out that the wrong date may have chosen the season. Only the user knows, so it stays."""
        typed_on = self._command.paid_on  # a lock may have made the saved date a later one
        if typed_on is None or self._command.year is not None:
            return

        session = self._unit.session
        former = load_period(session, former_on)
        if load_period(session, typed_on) != former and load_paid_years(session, self._payment) == [former.year]:
            notice = _("The new date is outside {season}, which this payment still pays.", season=former.label)
            self._unit.notices.append(notice)

    def _warn_of_reopened_dues(self, former_ids: list[int]) -> None:
        """Say what is owed on the dues that the payment has left."""
        unit = self._unit
        paid_ids = {split.receivable_id for split in load_current_splits(unit, self._payment)}
        for due in load_unpaid_dues(unit.session, load_today(unit), Due.id.in_(set(former_ids) - paid_ids)):
            notice = _(
                "{name} now owes {amount} for {season}.",
                name=due.name,
                amount=format_money(due.balance, load_currency(unit.session)),
                season=load_season(unit.session, due.year).label,
            )
            unit.notices.append(notice)

    def _offer_increase(self, increase: Decimal) -> None:
        """Offer what an increase would add to the payer's credit to her relatives' dues, or else as a gift."""
        payment = self._payment
        if increase <= 0 or payment.party_id is None or self._reversal is not None:
            return

        excess = min(increase, load_original_excess(self._unit, payment))
        if excess > 0 and not offer_amount_to_family(self._unit, payment.party_id, [payment], excess, payment.paid_on):
            offer_excess_as_gift(self._unit, payment, excess)

    def _replace_locked_payment(self) -> None:
        """Reverse a locked payment on the first open day, and go on with a copy of that day."""
        unit = self._unit
        locked = self._payment
        check_not_refunded(unit.session, [locked.id])
        if self._line_on is not None:
            message = N_("This transaction is matched with the bank line of {day}. Unmatch that line first.")
            raise add_switch_hint(unit.session, "bank", UserError(message, day=format_short_date(self._line_on)))

        on = announce_correction_date(unit, locked.paid_on)
        paid_years = load_paid_years(unit.session, locked)
        splits = resize_splits(unit, locked, load_current_splits(unit, locked), locked.amount)
        allocate_anew(unit, locked, splits, on)
        reversal = Reversal(
            payment_id=locked.id, account_id=locked.account_id, paid_on=on, amount=-locked.amount, method=locked.method
        )
        add_transaction(unit, reversal, [split._replace(amount=-split.amount) for split in splits])
        locked.cancelled_on = load_today(unit)

        values = _build_replacement_values(locked, on)
        if self._paid_on == locked.paid_on:  # only the entry moves, so papers keep the locked payment's date
            values["operation"] = f"{REPLACEMENT_OPERATION_PREFIX}{reversal.id}"
            values["season_year"] = locked.season_year or max(paid_years, default=None)
        (copy_id,) = receive_money_in_bulk(unit, [IncomingMoney(values, splits, is_deposited=True)])
        copy = unit.get(Payment, copy_id)

        # A locked slip goes on listing the locked cheque.
        if locked.deposit_from is not None and (self._slip is None or self._slip.paid_on >= on):
            copy.deposit_from = on
            copy.slip_id = locked.slip_id
            locked.slip_id = None

        locked.cancel_reason = _("Replaced by payment {number}", number=copy.number)
        unit.notices.append(_("Payment {old} is replaced by payment {new}.", old=locked.number, new=copy.number))
        self._payment = copy
        self._paid_on = max(self._paid_on, on)

    def _update_slip(self) -> None:
        payment = self._payment
        if self._slip is None:
            self._correct_deposit_without_slip()
            return

        is_cheque = self._method is PaymentMethod.CHEQUE
        change = (self._amount if is_cheque else ZERO) - payment.amount
        if not is_cheque and payment.slip_id is not None:
            payment.slip_id = None
            self._slip.cheque_count -= 1
        correct_slip(self._unit, self._slip, change)

    def _correct_deposit_without_slip(self) -> None:
        """Correct the bank account too, if a locked cheque reached it by a transfer from the cheques in hand."""
        unit = self._unit
        payment = self._payment
        # A payment that is on a statement keeps its account, and so that transfer, even if it was no cheque after all.
        change = (self._amount if self._account_id == payment.account_id else ZERO) - payment.amount
        if not change or payment.deposit_from is not None:
            return

        if unit.get(Account, payment.account_id).kind is AccountKind.CHEQUES:
            bank_id = load_default_account_id(unit.session)
            transfer = Transaction(account_id=bank_id, paid_on=self._paid_on, amount=change, description=payment.number)
            add_transaction(unit, transfer, [SplitDraft(change, account_id=payment.account_id)])

    def _update_match(self) -> None:
        unit = self._unit
        if self._loses_bank_match:
            release_lines(unit, {self._payment.id})
            self._payment.is_cleared = False
        elif self._line_on is not None:
            day = format_short_date(self._line_on)
            unit.notices.append(_("The payment stays matched with the bank line of {day}.", day=day))

        if self._paid_on != self._payment.paid_on:
            for match in unit.session.scalars(select(BankMatch).filter_by(transaction_id=self._payment.id)):
                match.typed_on = None  # unmatching must not bring back the wrong date

    def _update_account(self) -> None:
        payment = self._payment
        if self._method is not PaymentMethod.CHEQUE:
            payment.deposit_from = None
        elif self._account_id != payment.account_id:
            payment.deposit_from = payment.paid_on

        payment.method = self._method
        payment.account_id = self._account_id

    def _update_dates(self) -> None:
        unit = self._unit
        payment = self._payment
        former_on = payment.paid_on
        booked_on = self._set_deposit_date()
        payment.paid_on = self._paid_on
        if self._paid_on != former_on:
            self._redate_credit()
            redate_own_dues(unit, payment, former_on)
        if booked_on == payment.booked_on:
            return

        if booked_on is None:
            check_not_refunded(unit.session, [payment.id])
            splits = resize_splits(unit, payment, load_current_splits(unit, payment), payment.amount)
            allocate_anew(unit, payment, splits, date.min)
        else:
            booked_on = announce_correction_date(unit, booked_on)
            for step in unit.session.scalars(select(Reallocation).filter_by(payment_id=payment.id)).all():
                if step.paid_on < booked_on or (step.paid_on == former_on and not step.is_automatic):
                    step.paid_on = booked_on
                    set_booking_date(unit, step, booked_on)
        set_booking_date(unit, payment, booked_on)

    def _set_deposit_date(self) -> date | None:
        """Set from when a cheque may be deposited, and return the date from which the payment counts, if any."""
        payment = self._payment
        typed_on = self._command.deposit_from
        is_in_hand = payment.deposit_from is not None and payment.slip_id is None
        if typed_on is not None and typed_on > self._paid_on and not is_in_hand:
            raise _build_field_error(
                "deposit_from", N_("Payment {number} is not a cheque awaiting deposit."), number=payment.number
            )

        if payment.deposit_from is not None:
            kept_until = payment.deposit_from if payment.deposit_from > payment.paid_on else self._paid_on
            payment.deposit_from = max(typed_on or kept_until, self._paid_on)
            if is_in_hand and payment.deposit_from > self._paid_on:
                return None

        # A cheque that was held counts from its deposit.
        was_held = payment.booked_on not in (None, payment.paid_on)
        if was_held and (self._method is PaymentMethod.CHEQUE or payment.paid_on < self._open_on):
            return max(payment.booked_on or self._paid_on, self._paid_on)
        return self._paid_on

    def _redate_credit(self) -> None:
        for credit in self._unit.session.scalars(select(Credit).filter_by(payment_id=self._payment.id)):
            credit.called_on = credit.due_on = credit.starts_on = credit.ends_on = self._paid_on

    def _update_amount(self) -> None:
        payment = self._payment
        if self._amount != payment.amount:
            splits = resize_splits(self._unit, payment, load_original_splits(self._unit, payment), self._amount)
            payment.amount = self._amount
            replace_splits(self._unit, payment, splits)

    def _update_member(self) -> None:
        year = self._command.year
        if year is not None:
            self._payment.season_year = year
        if load_paid_years(self._unit.session, self._payment) == [year]:
            year = None
        if year is None and self._party_id == self._payment.party_id:
            return

        if self._party_id is None:
            raise _build_field_error("party_id", N_("Choose the member who paid."))
        if self._party_id == self._payment.party_id and self._is_resplit_around_refund(self._party_id):
            return

        if year is None and can_hand_over(self._unit, self._payment, self._party_id):
            hand_over(self._unit, self._payment, self._party_id)
        else:
            move_payment(self._unit, self._payment, self._party_id, year)

    def _is_resplit_around_refund(self, party_id: int) -> bool:
        """Return whether the payment has a refund and ``resplit_payments`` can change its season."""
        session = self._unit.session
        payment = self._payment
        if session.scalar(select(Refund.id).filter_by(payment_id=payment.id, cancelled_on=None).limit(1)) is None:
            return False
        if list_misfiled_incomes(self._unit, payment):
            return False
        return payment in load_payments_to_resplit(session, [party_id], payment.paid_on)

    def _update_payer(self, former_party_id: int | None) -> None:
        payment = self._payment
        name = self._command.payer_name
        if payment.party_id is None:
            payment.payer = name or payment.payer
        elif payment.party_id != former_party_id:
            # A name that was typed stays on the cheque, unlike that of the wrong member's guardian.
            if name is None and payment.guardian_id is None:
                name = payment.payer if former_party_id is None else payment.payer_name
            payment.payer = ""
            name_payer(self._unit, payment, (name or "").strip("?"))
        elif name is not None and name != payment.payer_name:
            name_payer(self._unit, payment, name)

    def _update_details(self) -> None:
        payment = self._payment
        command = self._command
        if command.reference is not None:
            payment.reference = command.reference

        if self._method is PaymentMethod.CHEQUE:
            number = payment.cheque_number if command.cheque_number is None else command.cheque_number
            bank = payment.bank if command.bank is None else command.bank
        else:
            number = bank = ""
        if (number, bank) != (payment.cheque_number, payment.bank):
            check_new_cheques(self._unit, [(number, bank)], payment.id)
            payment.cheque_number = number
            payment.bank = bank

    def _check_season_is_used(self) -> None:
        """Refuse a season to which none of the payment goes."""
        if self._command.year is None or self._reversal is not None or is_for_dues(self._unit, self._payment):
            return

        # A payment that finds its own debts keeps the season, which counts whenever it is split again.
        if self._payment.is_split_automatic:
            self._unit.notices.append(_("This payment still pays no dues."))
            return

        message = N_(
            "This payment is for something other than dues, so you cannot choose its season or year. "
            "Put this field back as it was, or cancel the payment."
        )
        raise _build_field_error("year", message)

    def _check_covers_later_uses(self) -> None:
        session = self._unit.session
        parts = load_allocations(session, is_of_payments([self._payment.id]))
        missing = -sum((part.amount for part in parts if part.amount < 0), ZERO)
        if missing and self._command.amount is not None:
            message = N_("Part of this payment has since been refunded or used. This amount is {missing} too low.")
            raise _build_field_error("amount", message, missing=format_money(missing, load_currency(session)))


def _find_reversal(session: Session, payment: Payment) -> Reversal | None:
    """Return the transaction by which a payment bounced or went back, if it did.

    Raises ``PaymentCancelledError`` for a payment that was cancelled in another way, which leaves nothing to correct.
    """
    if payment.cancelled_on is None:
        return None
    reversal = session.scalar(select(Reversal).filter_by(payment_id=payment.id))
    if reversal is None or payment.ending is None:
        raise PaymentCancelledError(N_("This payment was already cancelled."))
    return reversal


def _build_field_error(field: str, message: str, **values: object) -> ValidationError:
    return ValidationError({field: UserError(message, **values)})


def _build_replacement_values(locked: Payment, on: date) -> dict[str, object]:
    """Build the column values of the payment that replaces a locked one on the day ``on``."""
    return {
        "paid_on": on,
        "booked_on": on,
        "account_id": locked.account_id,
        "amount": locked.amount,
        "description": collapse_spaces(locked.description),
        "party_id": locked.party_id,
        "payer": collapse_spaces(locked.payer),
        "payer_name": collapse_spaces(locked.payer_name),
        "guardian_id": locked.guardian_id,
        "payment_id": locked.payment_id,
        "method": locked.method,
        "cheque_number": collapse_spaces(locked.cheque_number),
        "bank": collapse_spaces(locked.bank),
        "reference": collapse_spaces(locked.reference),
        "ticket": collapse_spaces(locked.ticket),
        "note": collapse_spaces(locked.note),
        "receipt_name": collapse_spaces(locked.receipt_name),
        "receipt_digest": locked.receipt_digest,
        "cancel_reason": collapse_spaces(locked.cancel_reason),
        "ending": locked.ending,
        "refunded_expense_id": locked.refunded_expense_id,
        "is_automatic": locked.is_automatic,
        "reserved_on": locked.reserved_on,
        "reserved_year": locked.reserved_year,
        "season_year": locked.season_year,
        "is_split_automatic": locked.is_split_automatic,
        "sharing": locked.sharing,
        # These describe the locked payment alone.
        "is_cleared": False,
        "operation": None,
        "cancelled_on": None,
        "booked_to": None,
        "slip_id": None,
        "deposit_from": None,
    }
