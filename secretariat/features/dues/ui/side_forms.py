"""Build and submit the side forms that cancel or follow up a due."""

from __future__ import annotations

from collections.abc import Callable, Mapping, Sequence
from datetime import date
from functools import partial
from typing import Any

from PySide6.QtWidgets import QCheckBox

from secretariat.core.date_parsing import DateTense
from secretariat.core.i18n import N_, _, pgettext
from secretariat.core.locale_formatting import format_money
from secretariat.core.money import get_currency
from secretariat.core.roles import Permission
from secretariat.features.dues.commands import (
    AgreeInstalments,
    CancelDue,
    RecordDebtorNote,
    SetDueFollowUp,
)
from secretariat.features.dues.rows.debts import DebtRow
from secretariat.features.dues.rows.dues import DueRow
from secretariat.features.dues.rules.expected_payments import build_monthly_instalments
from secretariat.features.dues.ui.shared.hookspecs import DueMenuAction
from secretariat.ui.actions import act
from secretariat.ui.context import UiContext
from secretariat.ui.form_drafts import FormDrafts
from secretariat.ui.permissions import with_permission
from secretariat.ui.widgets.date_time_fields import DateEdit
from secretariat.ui.widgets.form_panel import FormPanel
from secretariat.ui.widgets.validated_form_grid import FormWidget
from secretariat.ui.widgets.value_edits import CountEdit

_DEFAULT_INSTALMENT_COUNT = 3


def build_cancel_due_form(dues: Sequence[DueRow], today: date, drafts: FormDrafts) -> FormPanel:
    """Build the form that cancels dues called by mistake or given up, all for the same reason."""
    form = FormWidget()
    first = dues[0]
    form.add_text("reason", pgettext("dues", "Reason"), required=True)
    day = DateEdit(DateTense.PAST, today=lambda: today)
    form.add("changed_on", _("Given up on"), day, help=_("Leave empty to correct a mistake."))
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
        actions.append((_("Cancel the due…"), lambda: show(build_cancel_due_form([due], today, drafts))))
    return [(text, with_permission(Permission.MONEY, call)) for text, call in actions]


def submit_due_command(context: UiContext, form: FormPanel, command: object) -> None:
    """Execute a side form's dues command, then close the form or show the error."""
    dues = context.opened.dues
    handlers: dict[type, Callable[[Any], None]] = {
        tuple: dues.cancel_dues,  # one ``CancelDue`` for each due
        SetDueFollowUp: dues.set_due_follow_up,
        AgreeInstalments: dues.agree_instalments,
        RecordDebtorNote: dues.record_debtor_note,
    }
    form.execute_command(context, command, handlers[type(command)])
