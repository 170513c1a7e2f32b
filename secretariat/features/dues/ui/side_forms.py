"""Build the side forms that adjust, cancel, follow up or refund a due or a payment."""

from __future__ import annotations

from collections.abc import Callable, Mapping, Sequence
from datetime import date
from functools import partial
from typing import Any

from PySide6.QtCore import Signal
from PySide6.QtWidgets import QCheckBox

from secretariat.core.date_parsing import DateTense
from secretariat.core.i18n import N_, _, for_document, pgettext
from secretariat.core.locale_formatting import format_money
from secretariat.core.money import get_currency
from secretariat.core.roles import Permission
from secretariat.features.dues.commands import (
    AdjustDue,
    AgreeInstalments,
    CancelDue,
    CancelPayment,
    GiveCredit,
    RecordDebtorNote,
    RefundCredit,
    ReserveCredit,
    SetDueFollowUp,
)
from secretariat.features.dues.rows.debts import DebtRow
from secretariat.features.dues.rows.dues import DueRow
from secretariat.features.dues.rows.payments import PaymentRow
from secretariat.features.dues.rules.expected_payments import build_monthly_instalments
from secretariat.features.dues.text.payment_phrases import PAYMENT_METHOD_LABELS, format_payment_reversal
from secretariat.features.dues.ui.shared.hookspecs import DueMenuAction
from secretariat.features.ledger.rules.kinds import ZERO, PaymentMethod, PaymentReversal
from secretariat.ui.actions import act
from secretariat.ui.context import UiContext
from secretariat.ui.form_drafts import FormDrafts
from secretariat.ui.permissions import with_permission
from secretariat.ui.widgets.date_time_fields import DateEdit
from secretariat.ui.widgets.filter_chips import SegmentedControl
from secretariat.ui.widgets.form_panel import FormPanel
from secretariat.ui.widgets.labelled_search_combo_fields import ComboField
from secretariat.ui.widgets.table_view import RowTableView
from secretariat.ui.widgets.validated_form_grid import FormWidget
from secretariat.ui.widgets.value_edits import CountEdit, MoneyEdit

_DEFAULT_INSTALMENT_COUNT = 3
_MISTAKE = "mistake"  # the choice, beside those of ``PaymentReversal``, for a payment entered by mistake


def _add_change_date(form: FormWidget, title: str, today: date) -> None:
    day = DateEdit(DateTense.PAST, today=lambda: today)
    form.add("changed_on", title, day, help=_("Leave empty to correct a mistake."))


def build_adjust_due_form(due: DueRow, currency_code: str, today: date, drafts: FormDrafts) -> FormPanel:
    """Build the form that changes the amount of a due, for a reduction or waiver."""
    form = FormWidget()
    form.add("amount", _("New amount"), MoneyEdit(due.called, currency=get_currency(currency_code)), required=True)
    form.add_text("reason", pgettext("dues", "Reason"), due.reason, required=True)
    _add_change_date(form, _("Date of the change"), today)
    if due.paid:
        form.add_checkbox("keep_credit", _("Overpayment"), text=_("Keep it as credit for other dues"))
        form.add_checkbox("is_to_refund", _("Refund"), text=_("The overpayment is to be refunded"))

    sentence = _(
        "{name}, {reference}: {called} requested, {paid} received.",
        name=due.name,
        reference=due.reference,
        called=format_money(due.called, currency_code),
        paid=format_money(due.paid, currency_code),
    )

    def build_command(values: Mapping[str, Any]) -> AdjustDue:
        return AdjustDue(id=due.id, version=due.version, **values)

    return FormPanel(
        form,
        build_command,
        title=_("Change the amount due"),
        hint=sentence,
        verb=_("Change the amount"),
        drafts=drafts,
        draft_name=f"due-amount:{due.id}",
    )


def build_cancel_due_form(dues: Sequence[DueRow], today: date, drafts: FormDrafts) -> FormPanel:
    """Build the form that cancels dues called by mistake or given up, all for the same reason."""
    form = FormWidget()
    first = dues[0]
    form.add_text("reason", pgettext("dues", "Reason"), required=True)
    _add_change_date(form, _("Given up on"), today)
    form.add_checkbox("ends_enrolment", _("Enrolled by mistake"), text=_("Remove the enrolment too"))

    title = _("Cancel the due")
    sentence = _(
        "{name} will no longer be asked to pay {reference}.",
        name=first.name,
        reference=first.reference,
    )
    if len(dues) > 1:
        title = _("Cancel {count} dues", count=len(dues))
        sentence = _("These {count} dues will no longer be requested.", count=len(dues))

    def build_commands(values: Mapping[str, Any]) -> tuple[CancelDue, ...]:
        return tuple(CancelDue(id=due.id, version=due.version, **values) for due in dues)

    return FormPanel(
        form,
        build_commands,
        title=title,
        hint=sentence,
        verb=title,
        drafts=drafts,
        draft_name=f"due-cancelled:{first.id}",
    )


def build_follow_up_form(due: DueRow, today: date, drafts: FormDrafts) -> FormPanel:
    """Build the form that records a dispute, promised date or planned direct debit on a due."""
    form = FormWidget()
    form.add("promised_on", _("Promised for"), DateEdit(DateTense.COMING, due.promised_on, today=lambda: today), 8)
    debit = DateEdit(DateTense.COMING, due.debited_on, today=lambda: today)
    form.add(
        "debited_on",
        _("Direct debit planned for"),
        debit,
        8,
        help=_("Reminders are suspended for fifteen days after this date."),
    )
    disputed = QCheckBox(_("The member disputes this due") if due.is_due else _("This amount is disputed"))
    disputed.setChecked(due.is_disputed)
    form.add("is_disputed", _("Dispute"), disputed)

    sentence = _(
        "{name} gets no reminder for {reference} before the promised date or during a dispute.",
        name=due.name,
        reference=due.reference,
    )

    def build_command(values: Mapping[str, Any]) -> SetDueFollowUp:
        return SetDueFollowUp(id=due.id, version=due.version, **values)

    return FormPanel(
        form,
        build_command,
        title=_("Dues follow-up") if due.is_due else _("Follow-up"),
        hint=sentence,
        verb=_("Save the follow-up"),
        drafts=drafts,
        draft_name=f"due-followed:{due.id}",
    )


def build_debtor_note_form(debt: DebtRow, today: date, drafts: FormDrafts) -> FormPanel:
    """Build the form that records a conversation with a debtor and any promised date."""
    form = FormWidget()
    form.add_text("text", _("Summary of the exchange"), required=True)
    form.add(
        "promised_on",
        _("Promised for"),
        DateEdit(DateTense.COMING, None, today=lambda: today),
        8,
        help=_("No reminder is sent before this date."),
    )

    return FormPanel(
        form,
        lambda values: RecordDebtorNote(party_id=debt.dues[0].party_id, is_about_dues=debt.is_for_dues, **values),
        title=_("Note an exchange"),
        hint=debt.name,
        verb=_("Save the exchange"),
        drafts=drafts,
        draft_name=f"debtor-heard:{debt.id}",
    )


def build_instalments_form(due: DueRow, currency_code: str, today: date, drafts: FormDrafts) -> FormPanel:
    """Build the form that splits a due's balance into equal monthly instalments."""
    form = FormWidget()
    count = CountEdit(N_("Enter a number from 2 to 99."), minimum=2, max_digits=2)
    count.set_value(max(len(due.instalments), _DEFAULT_INSTALMENT_COUNT))
    form.add("count", _("Instalments"), count, 7, required=True)
    form.add(
        "due_on", _("First instalment on"), DateEdit(DateTense.COMING, today, today=lambda: today), 7, required=True
    )

    sentence = _(
        "{name} will pay {amount} in equal monthly instalments for {reference}. Only late instalments are reminded.",
        name=due.name,
        reference=due.reference,
        amount=format_money(due.balance, currency_code),
    )

    def build_command(values: Mapping[str, Any]) -> AgreeInstalments:
        parts = build_monthly_instalments(due.balance, values["count"], values["due_on"], get_currency(currency_code))
        return AgreeInstalments(id=due.id, version=due.version, parts=parts)

    return FormPanel(
        form,
        build_command,
        title=_("Pay in instalments"),
        hint=sentence,
        verb=_("Create the instalments"),
        drafts=drafts,
        draft_name=f"due-parted:{due.id}",
    )


class _ReversalSelector(SegmentedControl):
    """Choose why a payment is cancelled: mistake, bounced or refunded."""

    value_changed = Signal(object)

    def __init__(self) -> None:
        options = [
            (_MISTAKE, pgettext("payment", "Mistake")),
            *((ending, format_payment_reversal(ending)) for ending in PaymentReversal),
        ]
        super().__init__(options, name=_("What happened"), stretch=True)
        self.chosen.connect(lambda key: self.value_changed.emit(key))

    def value(self) -> str:
        return self.current()

    def set_value(self, key: str | None) -> None:
        self.choose(key or _MISTAKE)
        self.value_changed.emit(self.current())


def build_refund_form(payment: PaymentRow, currency_code: str, today: date, drafts: FormDrafts) -> FormPanel:
    """Build the form that records a refund of a payment's credit."""
    form = FormWidget()
    form.add(
        "amount",
        pgettext("payment", "Amount"),
        MoneyEdit(payment.credit, currency=get_currency(currency_code)),
        6,
        required=True,
    )
    form.add("refunded_on", _("Refunded on"), DateEdit(DateTense.PAST, today, today=lambda: today), 6, required=True)
    methods = (PaymentMethod.TRANSFER, PaymentMethod.CHEQUE, PaymentMethod.CARD, PaymentMethod.CASH)
    form.add(
        "method",
        pgettext("payment", "Method"),
        ComboField([(method, _(PAYMENT_METHOD_LABELS[method])) for method in methods]),
    )

    sentence = _(
        "{name} has a credit of {credit} on payment {number}. Enter the amount refunded. The dues stay paid.",
        name=payment.name,
        credit=format_money(payment.credit, currency_code),
        number=payment.number,
    )

    make = partial(RefundCredit, id=payment.id, version=payment.version)
    return FormPanel(
        form,
        lambda values: make(**values),
        title=_("Refund the credit"),
        hint=sentence,
        verb=_("Record the refund"),
        drafts=drafts,
        draft_name=f"payment-refunded:{payment.id}",
    )


def build_reservation_form(payment: PaymentRow, seasons: Mapping[int, str], drafts: FormDrafts) -> FormPanel:
    """Build the form that says what a payment's credit is for; ``seasons`` gives labels by starting year."""
    choices = [("any", _("Pay any unpaid dues")), ("refund", _("Keep for a refund"))]
    choices += [(str(year), _("Keep for {year}", year=label)) for year, label in seasons.items()]
    chosen = str(payment.reserved_year or "refund") if payment.is_reserved else "any"
    form = FormWidget()
    form.add_choice("use", _("Use of the credit"), chosen, choices)

    def build_command(values: Mapping[str, Any]) -> ReserveCredit:
        use = values["use"]
        year = int(use) if use.isdigit() else None
        return ReserveCredit(id=payment.id, version=payment.version, year=year, is_to_refund=use == "refund")

    return FormPanel(
        form,
        build_command,
        title=_("Reserve the credit"),
        hint=_("If this credit has already paid other dues, reserving it makes them owed again."),
        verb=_("Save"),
        drafts=drafts,
        draft_name=f"payment-reserved:{payment.id}",
    )


def build_gift_form(payment: PaymentRow, currency_code: str, today: date, drafts: FormDrafts) -> FormPanel:
    """Build the form that turns a payment's credit into a gift, dated today if the payment is of an earlier year."""
    form = FormWidget()
    day = payment.paid_on if payment.paid_on.year == today.year else today
    amount = MoneyEdit(payment.credit, currency=get_currency(currency_code))
    form.add("amount", pgettext("payment", "Amount"), amount, 6, required=True)
    form.add("given_on", _("Date of the gift"), DateEdit(DateTense.PAST, day, today=lambda: today), 6, required=True)

    make = partial(GiveCredit, id=payment.id, version=payment.version)
    return FormPanel(
        form,
        lambda values: make(**values),
        title=_("Turn the credit into a gift"),
        hint=_("This amount becomes a gift from {name}. It will pay no dues.", name=payment.name),
        verb=_("Record the gift"),
        drafts=drafts,
        draft_name=f"payment-given:{payment.id}",
    )


def build_bounce_form(payment: PaymentRow, currency_code: str, today: date, drafts: FormDrafts) -> FormPanel:
    """Build the form that records a payment returned unpaid, with the bank's fee."""
    form = FormWidget()
    form.add("ended_on", _("Unpaid on"), DateEdit(DateTense.PAST, today, today=lambda: today), 6, required=True)
    form.add("fee", _("Bank fees"), MoneyEdit(currency=get_currency(currency_code)), 6, help=_("Optional"))

    sentence = _(
        "Payment {number} from {name} ({amount}) will be cancelled. The amount will be owed again.",
        number=payment.number,
        amount=format_money(payment.amount, currency_code),
        name=payment.name,
    )

    def build_command(values: Mapping[str, Any]) -> CancelPayment:
        return CancelPayment(
            id=payment.id,
            version=payment.version,
            reason=for_document(format_payment_reversal(PaymentReversal.BOUNCED)),
            ending=PaymentReversal.BOUNCED,
            ended_on=values["ended_on"],
            fee=values["fee"] or ZERO,
        )

    return FormPanel(
        form,
        build_command,
        title=_("Returned unpaid"),
        hint=sentence,
        verb=_("Save"),
        drafts=drafts,
        draft_name=f"payment-bounced:{payment.id}",
    )


def build_cancel_payment_form(
    payment: PaymentRow, currency_code: str, today: date, drafts: FormDrafts, *, has_bank: bool
) -> FormPanel:
    """Build the form that cancels a payment, such as a bounced cheque or a duplicate."""
    form = FormWidget()
    form.add_text("reason", pgettext("dues", "Reason"), required=True, help=_("For example: insufficient funds."))
    reversal = _ReversalSelector()
    day = DateEdit(DateTense.PAST, today, today=lambda: today)

    if has_bank:
        help_text = _(
            "A payment entered by mistake is removed from the accounts, except in locked periods. Its bank line, "
            "if any, is unmatched."
        )
    else:
        help_text = _("A payment entered by mistake is removed from the accounts, except in locked periods.")
    form.add("ending", _("What happened"), reversal, help=help_text)
    form.add(
        "ended_on",
        _("Since"),
        day,
        required=True,
        help=_("Enter the date given by the bank. The payment counts as received until then."),
    )

    fee_field = form.add("fee", _("Bank fees"), MoneyEdit(currency=get_currency(currency_code)), 6, help=_("Optional"))
    fee_field.hide()
    reversal.value_changed.connect(lambda key: fee_field.setVisible(key == PaymentReversal.BOUNCED))
    day.setEnabled(False)
    reversal.value_changed.connect(lambda key: day.setEnabled(key != _MISTAKE))

    sentence = _(
        "Payment {number} from {name} ({amount}) will be cancelled. Its dues will be owed again.",
        number=payment.number,
        amount=format_money(payment.amount, currency_code),
        name=payment.name,
    )
    sentence += " " + _("To correct an amount, a date or a name, choose “Edit the payment” instead.")

    def build_command(values: Mapping[str, Any]) -> CancelPayment:
        ending = None if values["ending"] == _MISTAKE else PaymentReversal(values["ending"])
        fee = values["fee"] if ending is PaymentReversal.BOUNCED else None
        return CancelPayment(
            id=payment.id,
            version=payment.version,
            reason=values["reason"],
            ended_on=values["ended_on"] if ending else None,
            ending=ending,
            fee=fee or ZERO,
        )

    return FormPanel(
        form,
        build_command,
        title=_("Cancel the payment"),
        hint=sentence,
        verb=_("Cancel the payment"),
        drafts=drafts,
        draft_name=f"payment-cancelled:{payment.id}",
    )


def build_due_actions(
    due: DueRow, code: str, today: date, context: UiContext, show: Callable[[FormPanel], object]
) -> list[DueMenuAction]:
    """Build the (label, callback) menu actions for an uncancelled due.

    ``code`` is the currency code; ``show`` displays the form that an action opens.
    """
    drafts = context.drafts
    dues = context.opened.dues
    actions: list[DueMenuAction] = [
        (_("Promise, debit or dispute…"), lambda: show(build_follow_up_form(due, today, drafts)))
    ]

    if due.is_due:  # otherwise its amount is changed where it comes from
        if due.balance > 0:
            actions.append((_("Pay in instalments…"), lambda: show(build_instalments_form(due, code, today, drafts))))
        if due.balance > 0 and due.instalments:
            end_plan = AgreeInstalments(id=due.id, version=due.version)
            actions.append(
                (_("End the instalments"), partial(act, context, lambda _p: dues.agree_instalments(end_plan)))
            )
        actions += [
            (_("Change the amount due…"), lambda: show(build_adjust_due_form(due, code, today, drafts))),
            (_("Cancel the due…"), lambda: show(build_cancel_due_form([due], today, drafts))),
        ]
    return [(text, with_permission(Permission.MONEY, call)) for text, call in actions]


def get_single_row(table: RowTableView, context: UiContext) -> Any:
    """Return the row for an action that takes only one; if several are selected, say so and return None."""
    if len(table.selected_rows()) > 1:
        context.notify(_("Select only one line for this action."), kind="refused")
        return None
    return table.current_row()


def submit_due_command(context: UiContext, form: FormPanel, command: object) -> None:
    """Execute a side form's dues command, then close the form or show the error."""
    dues = context.opened.dues
    handlers: dict[type, Callable[[Any], None]] = {
        AdjustDue: dues.adjust_due,
        tuple: dues.cancel_dues,
        SetDueFollowUp: dues.set_due_follow_up,
        AgreeInstalments: dues.agree_instalments,
        RecordDebtorNote: dues.record_debtor_note,
    }
    form.execute_command(context, command, handlers[type(command)])
