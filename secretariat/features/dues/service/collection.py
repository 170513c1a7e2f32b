"""Adjust, cancel and follow up individual dues, and read members' debts."""

from __future__ import annotations

from collections.abc import Sequence
from datetime import date
from decimal import Decimal

from sqlalchemy import select

from secretariat.core.errors import UserError, ValidationError
from secretariat.core.i18n import N_, _
from secretariat.core.locale_formatting import format_money
from secretariat.core.money import Currency
from secretariat.db.unit_of_work import WriteUnit
from secretariat.features.association.base_service import BaseService
from secretariat.features.association.queries import load_currency
from secretariat.features.dues import queries
from secretariat.features.dues.commands import (
    AddDueLines,
    AgreeInstalments,
    CancelDue,
    RecordDebtorNote,
    SetDueFollowUp,
)
from secretariat.features.dues.importing.prior_settlements import reopen_dues, settle_dues
from secretariat.features.dues.models import Due, DueRise, Enrolment, Instalment
from secretariat.features.dues.queries.debts_by_member import (
    load_debtor_summary,
    load_debts_detail,
    load_member_payments,
)
from secretariat.features.dues.queries.household_dues import is_due_of
from secretariat.features.dues.queries.other_debts import load_other_debts
from secretariat.features.dues.queries.scales import select_taxed_dues
from secretariat.features.dues.rows.debts import DebtsDetail
from secretariat.features.dues.rows.dues import DueRow
from secretariat.features.dues.rows.payments import PaymentRow
from secretariat.features.dues.rules.settlement import DuesStatusResult, compute_vat
from secretariat.features.dues.service.allocations import has_own_payment, keep_as_credit
from secretariat.features.dues.service.due_changes import delete_enrolment, set_amount_by_hand
from secretariat.features.ledger.corrections import (
    announce_correction_date,
    ask_if_new_fact,
    ask_new_fact_date,
    choose_change_date,
    load_amount_date,
    load_first_changeable_date,
)
from secretariat.features.ledger.field_checks import check_field_amount
from secretariat.features.ledger.invoicing import check_not_invoiced, credit_active_invoice
from secretariat.features.ledger.models import (
    Receivable,
    ReceivableAdjustment,
    Refund,
)
from secretariat.features.ledger.queries.invoices import load_invoiced_receivable_ids
from secretariat.features.ledger.queries.receivable_balances import load_amount_and_paid
from secretariat.features.ledger.reversals import refund_credit
from secretariat.features.ledger.rules.kinds import ZERO, AdjustmentKind, PaymentMethod
from secretariat.features.members.models import Party
from secretariat.features.tasks.models import Note


class DuePaidError(UserError):
    """Money was received for the due."""


class DueActions(BaseService):
    """Read and change the dues of individual members."""

    def member_dues(self, party_id: int, on: date | None = None) -> tuple[DueRow, ...]:
        """Load the dues of one member as of a date (default: today), latest first."""
        with self._store.read() as unit:
            return queries.load_member_dues(unit.session, party_id, on or self._today(unit))

    def find_due(self, reference: str) -> DueRow | None:
        """Return the due with the given reference, or None."""
        with self._store.read() as unit:
            return next(iter(queries.load_due_rows(unit.session, self._today(unit), Due.reference == reference)), None)

    def debts(self, on: date | None = None) -> tuple[DueRow, ...]:
        """Load the unpaid dues of all years as of a date (default: today), oldest first."""
        with self._store.read() as unit:
            return queries.load_unpaid_dues(unit.session, on or self._today(unit))

    def other_debts(self, on: date | None = None) -> tuple[DueRow, ...]:
        """Load the unpaid places and sales as of a date (default: today), oldest first."""
        with self._store.read() as unit:
            return load_other_debts(unit.session, on or self._today(unit))

    def debtor_summary(self) -> tuple[int, str]:
        """Return today's number of debtors and the label of the latest campaign."""
        with self._store.read() as unit:
            return load_debtor_summary(unit.session, self._today(unit))

    def debts_detail(self, on: date | None = None) -> DebtsDetail:
        """Load the debts by member, with each one's next reminder or the reason for withholding it."""
        with self._store.read() as unit:
            return load_debts_detail(unit.session, on or self._today(unit))

    def payments_for(self, party_id: int) -> tuple[PaymentRow, ...]:
        """Load the payments made by a member or by others for its dues, latest first."""
        with self._store.read() as unit:
            return load_member_payments(unit.session, party_id)

    def dues_status(self, party_id: int, on: date | None = None) -> DuesStatusResult:
        """Return a member's dues status, with the reason, as of a date (default: today)."""
        with self._store.read() as unit:
            day = on or self._today(unit)
            return queries.load_dues_statuses(unit.session, day, [party_id])[party_id]

    def add_due_lines(self, command: AddDueLines) -> None:
        """Add an entry fee, supplement, reduction or tax to a due. An invoiced one takes only a reduction.

        Raises ``ValidationError`` for fractions of a franc, or ``DuePaidError`` if the total falls below the amount
        paid.
        """
        with self._store.write(N_("Due adjusted")) as unit:
            due = unit.load(Due, command.id, command.version)
            currency = load_currency(unit.session)
            is_reduction = command.amounts.keys() == {AdjustmentKind.REDUCTION} and command.vat_rate is None
            if is_reduction and load_invoiced_receivable_ids(unit.session, (due.id,)):
                called, paid = load_amount_and_paid(unit.session, due.id)
                total = called - check_field_amount(unit, "amounts", command.amounts[AdjustmentKind.REDUCTION])
                _check_not_below_paid(due, total, paid, currency)
                change_due_amount(unit, due, total, command.reason, command.changed_on)
                return

            if command.vat_rate is not None and unit.session.scalar(select_taxed_dues().where(Due.id == due.id)):
                raise UserError(N_("The amount of {reference} already includes its tax."), reference=due.reference)

            changed_on = _ask_line_date(unit, due, command.changed_on)
            on = _choose_line_date(unit, due, changed_on, command.amounts.get(AdjustmentKind.REDUCTION, ZERO))

            amounts = {kind: check_field_amount(unit, "amounts", amount) for kind, amount in command.amounts.items()}
            for kind, amount in amounts.items():
                change = -amount if kind is AdjustmentKind.REDUCTION else amount
                _add_line(unit, due, kind, change, command.reason, on, is_new=on == changed_on)

            called, paid = load_amount_and_paid(unit.session, due.id)
            if command.vat_rate is not None:
                tax = compute_vat(called, command.vat_rate, currency)
                _add_line(unit, due, AdjustmentKind.VAT, tax, command.reason, on)
                called += tax

            _check_not_below_paid(due, called, paid, currency)
            unit.label(
                N_("Due of {name} changed to {amount}"),
                name=_get_debtor_name(unit, due),
                amount=format_money(called, currency),
            )

    def set_settled_before_import(self, due_ids: Sequence[int], *, is_settled: bool) -> None:
        """Mark what is unpaid on dues as settled before the import, or take that mark back.

        Dues to which this does not apply are skipped. Raises ``UserError`` to reopen an invoiced due.
        """
        with self._store.write(N_("Dues marked as settled before the import")) as unit:
            rows = queries.load_due_rows(unit.session, self._today(unit), Due.id.in_(due_ids))
            if is_settled:
                settle_dues(unit, [row for row in rows if row.can_be_settled])
            else:
                unit.label(N_("Dues marked as still owed"))
                reopen_dues(unit, [row.id for row in rows if row.settled])

    def agree_instalments(self, command: AgreeInstalments) -> None:
        """Replace the instalment plan of a due from today on.

        Raises ``ValidationError`` if the instalments do not add up to the balance.
        """
        with self._store.write(N_("Instalments agreed")) as unit:
            due = unit.load(Due, command.id, command.version)
            unit.label(N_("Instalments of {name} agreed"), name=_get_debtor_name(unit, due))
            currency = load_currency(unit.session)
            today = self._today(unit)

            called, paid = load_amount_and_paid(unit.session, due.id)
            if command.parts and sum(part.amount for part in command.parts) != called - paid:
                error = UserError(
                    N_("The instalments must add up to the balance of {amount}."),
                    amount=format_money(called - paid, currency),
                )
                raise ValidationError({"parts": error})

            agreed = select(Instalment).where(Instalment.due_id == due.id, Instalment.ended_on.is_(None))
            for instalment in unit.session.scalars(agreed).all():
                instalment.ended_on = today
            for part in command.parts:
                unit.add(Instalment(due_id=due.id, due_on=part.due_on, amount=part.amount, agreed_on=today))

            # The instalments add up to the whole balance, so they include the rises.
            if command.parts:
                for rise in unit.session.scalars(select(DueRise).filter_by(due_id=due.id, planned_on=None)):
                    rise.planned_on = today
            unit.touch(due)

    def cancel_dues(self, commands: Sequence[CancelDue]) -> None:
        """Cancel dues, all or none; they keep their references. Raises ``DuePaidError`` if one has a payment."""
        with self._store.write(N_("{count} dues cancelled"), count=len(commands)) as unit:
            dues = [unit.load(Due, command.id, command.version) for command in commands]
            for command, due in zip(commands, dues, strict=True):
                _check_not_paid(unit, due, ends_enrolment=command.ends_enrolment)
                if len(commands) == 1:
                    unit.label(N_("Due of {name} cancelled"), name=_get_debtor_name(unit, due))

            # The user is asked only once whether the cancellations date from today or correct a mistake.
            first_days = [load_first_changeable_date(unit, due) for due in dues]
            is_undated = any(command.changed_on is None for command in commands)
            is_from_today = is_undated and ask_if_new_fact(unit, min(first_days))

            for command, due, first_on in zip(commands, dues, first_days, strict=True):
                on = command.changed_on or (self._today(unit) if is_from_today else first_on)
                _cancel(unit, due, choose_change_date(unit, first_on, on), command.reason)
                due.is_corrected = command.changed_on is None and not is_from_today
                if command.ends_enrolment:
                    _end_enrolments(unit, [due.id])

    def remove_cancelled_enrolments(self, due_ids: Sequence[int]) -> None:
        """Take out of their season the members of some cancelled dues, who are then to renew. No amount changes."""
        with self._store.write(N_("Enrolment removed")) as unit:
            _end_enrolments(unit, due_ids)

    def set_due_follow_up(self, command: SetDueFollowUp) -> None:
        """Record a dispute, a promised payment date or a planned direct debit on a due, a place or a sale."""
        with self._store.write(N_("Follow-up saved")) as unit:
            due = unit.load(Receivable, command.id, command.version)
            unit.label(N_("Follow-up of {name} saved"), name=_get_debtor_name(unit, due))
            due.is_disputed = command.is_disputed
            due.promised_on = command.promised_on
            due.debited_on = command.debited_on

    def record_debtor_note(self, command: RecordDebtorNote) -> None:
        """Add a conversation note to a debtor's record, with an optional promised payment date.

        Raises ``DuePaidError`` if nothing is owed, or ``ValidationError`` for a past date.
        """
        with self._store.write(N_("Exchange noted")) as unit:
            today = self._today(unit)
            promised_on = command.promised_on
            if promised_on is not None and promised_on < today:
                raise ValidationError(
                    {"promised_on": UserError(N_("This date has passed. Enter the promised payment date."))}
                )

            if command.is_about_dues:
                owed = queries.load_unpaid_dues(unit.session, today, is_due_of([command.party_id]))
            else:
                owed = load_other_debts(unit.session, today, Receivable.party_id == command.party_id)
            if not owed:
                raise DuePaidError(N_("This member owes nothing any more."))

            unit.label(N_("Exchange with {name} noted"), name=owed[0].name)
            unit.save(Note, None, command, at=unit.now, author=unit.actor, skipped=("is_about_dues",))
            if promised_on:
                overdue = [unpaid for unpaid in owed if unpaid.overdue]
                for due in overdue or owed:
                    unit.load(Receivable, due.id).promised_on = promised_on


def change_due_amount(unit: WriteUnit, due: Due, amount: Decimal, reason: str, changed_on: date | None) -> None:
    """Give a due another total, tax included, even in a closed year. Without a date, it corrects a mistake.

    A dated decrease gives up a debt. The invoice gets a credit note, and what was paid beyond the total becomes credit.
    Raises ``ValidationError`` for a date on which the due could not change.
    """
    called, paid = load_amount_and_paid(unit.session, due.id)
    if amount == called:
        if reason:
            _correct_last_reason(unit, due, reason)
        return

    on = _choose_line_date(unit, due, changed_on, called - amount)
    keep_as_credit(unit, due, paid - amount, on)
    set_amount_by_hand(unit, due, amount, on, reason=reason, is_waiver=on == changed_on and amount < called)

    total = format_money(amount, load_currency(unit.session))
    unit.label(N_("Due of {name} changed to {amount}"), name=_get_debtor_name(unit, due), amount=total)


def _correct_last_reason(unit: WriteUnit, due: Due, reason: str) -> None:
    adjustments = select(ReceivableAdjustment).where(ReceivableAdjustment.receivable_id == due.id)
    last_change = unit.session.scalar(adjustments.order_by(ReceivableAdjustment.id.desc()).limit(1)) or due
    if not last_change.reason:
        raise ValidationError({"amount": UserError(N_("This is already the amount owed. Enter another amount."))})
    last_change.reason = reason


def _check_not_paid(unit: WriteUnit, due: Due, *, ends_enrolment: bool) -> None:
    """Raise ``DuePaidError`` if a payment stands in the way of cancelling a due."""
    if ends_enrolment:
        is_paid = has_own_payment(unit, due)
    else:
        _called, paid = load_amount_and_paid(unit.session, due.id)
        is_paid = paid > 0

    if is_paid:
        raise DuePaidError(
            N_("A payment was received for {name}. To write off the rest, choose “Change the enrolment”."),
            name=_get_debtor_name(unit, due),
        )


def _end_enrolments(unit: WriteUnit, due_ids: Sequence[int]) -> None:
    unit.session.flush()
    query = select(Enrolment).join(Due).where(Due.id.in_(due_ids), Due.cancelled_on.is_not(None))
    for enrolment in unit.session.scalars(query).all():
        assert enrolment.due_id is not None  # the query joins the due
        unit.touch(unit.get(Due, enrolment.due_id))
        delete_enrolment(unit, enrolment)


def _ask_line_date(unit: WriteUnit, due: Due, changed_on: date | None) -> date | None:
    """Return the date of a change of amount that is a new fact; None for a mistake."""
    check_not_invoiced(unit, due)
    return ask_new_fact_date(unit, load_amount_date(unit, due), changed_on)


def _choose_line_date(unit: WriteUnit, due: Due, changed_on: date | None, decrease: Decimal) -> date:
    """Return the date of a change of amount.

    A typed date may precede the due's other changes, unless the due would then go below zero.
    """
    if changed_on is not None:
        lines = unit.session.scalars(select(ReceivableAdjustment).filter_by(receivable_id=due.id)).all()
        days = {changed_on, *(line.noted_on for line in lines if line.noted_on > changed_on)}
        amounts = [sum((line.amount for line in lines if line.noted_on <= day), due.amount) for day in days]
        if decrease <= min(amounts):
            return choose_change_date(unit, load_first_changeable_date(unit, due), changed_on)

    fact_on = load_amount_date(unit, due)
    return choose_change_date(unit, fact_on, changed_on or fact_on)


def refund_due(
    unit: WriteUnit, due: Due, amount: Decimal, on: date, method: PaymentMethod, account_id: int
) -> list[Refund]:
    """Lower a paid due by an amount that is paid back on a date, and return one refund for each payment concerned.

    Deleting a refund restores its part of the due. Raises ``UserError`` unless the due is paid and not invoiced.
    """
    called, paid = load_amount_and_paid(unit.session, due.id)
    if not amount <= paid == called:
        raise UserError(N_("The amount owed has just been paid or changed. Check the amount."))

    lowered_on = _choose_line_date(unit, due, on, amount)
    refunds = []
    for payment_id, part in keep_as_credit(unit, due, amount, lowered_on).items():
        line = _add_line(unit, due, AdjustmentKind.REDUCTION, -part, _("Refunded"), lowered_on, is_new=True)
        refunds.append(refund_credit(unit, payment_id, part, on, method, account_id))
        line.payment_id = refunds[-1].id
    return refunds


def waive_due(unit: WriteUnit, due: Due, reason: str) -> None:
    """Reduce a due to what was paid, so that it is not called again. Raises ``UserError`` if it is invoiced."""
    called, paid = load_amount_and_paid(unit.session, due.id)
    if paid < called:
        on = announce_correction_date(unit, load_amount_date(unit, due))
        _add_line(unit, due, AdjustmentKind.REDUCTION, paid - called, reason, on)


def _cancel(unit: WriteUnit, due: Due, on: date, reason: str) -> None:
    credit_active_invoice(unit, due, reason)
    due.cancelled_on = on
    due.reason = reason


def _get_debtor_name(unit: WriteUnit, due: Receivable) -> str:
    return due.counterparty if due.party_id is None else unit.get(Party, due.party_id).name


def _check_not_below_paid(due: Due, amount: Decimal, paid: Decimal, currency: Currency) -> None:
    if amount < paid:
        raise DuePaidError(
            N_("{paid} was already paid for {reference}. Enter at least that amount."),
            paid=format_money(paid, currency),
            reference=due.reference,
        )


def _add_line(
    unit: WriteUnit, due: Due, kind: AdjustmentKind, amount: Decimal, reason: str, on: date, *, is_new: bool = False
) -> ReceivableAdjustment:
    """Increase or decrease a due from a date on, leaving earlier balances unchanged.

    A reduction that ``is_new`` gives up a debt; any other corrects a mistake.
    """
    if due.cancelled_on is not None:
        raise UserError(N_("The due {reference} is cancelled. Ask for it again first."), reference=due.reference)
    check_not_invoiced(unit, due)

    line = ReceivableAdjustment(receivable_id=due.id, kind=kind, amount=amount, reason=reason, noted_on=on)
    line.is_waiver = is_new and kind is AdjustmentKind.REDUCTION
    unit.add(line)
    unit.touch(due)
    return line
