"""Build the menu actions for one due and submit the side forms that they open."""

from __future__ import annotations

from collections.abc import Callable
from datetime import date
from functools import partial
from typing import Any

from secretariat.core.i18n import _
from secretariat.features.dues.commands import AdjustDue, AgreeInstalments, CancelDue, RecordDebtorNote, SetDueFollowUp
from secretariat.features.dues.rows import DueRow
from secretariat.features.dues.ui.due_and_payment_side_forms import (
    build_adjust_due_form,
    build_cancel_due_form,
    build_follow_up_form,
    build_instalments_form,
)
from secretariat.features.dues.ui.shared.hookspecs import DueMenuAction
from secretariat.ui.actions import act, submit_form_command
from secretariat.ui.context import UiContext
from secretariat.ui.kit.side_panel_form import SideForm


def build_due_actions(
    due: DueRow, code: str, today: date, context: UiContext, show: Callable[[SideForm], object]
) -> list[DueMenuAction]:
    """Build the (label, callback) menu actions for an uncancelled due.

    ``code`` is the currency code; ``show`` displays the form that an action opens.
    """
    drafts, dues = context.drafts, context.opened.dues
    actions: list[DueMenuAction] = [
        (_("Promise, debit or dispute…"), lambda: show(build_follow_up_form(due, today, drafts)))
    ]
    if due.balance > 0:
        actions.append((_("Pay in instalments…"), lambda: show(build_instalments_form(due, code, today, drafts))))
    if due.balance > 0 and due.instalments:
        end_plan = AgreeInstalments(id=due.id, version=due.version)
        actions.append((_("End the instalments"), partial(act, context, lambda _p: dues.agree_instalments(end_plan))))
    return [
        *actions,
        (_("Change the amount due…"), lambda: show(build_adjust_due_form(due, code, drafts))),
        (_("Cancel the due…"), lambda: show(build_cancel_due_form(due, drafts))),
    ]


def submit_due_command(context: UiContext, form: SideForm, command: object) -> None:
    """Execute a side form's dues command, then close the form or show the error."""
    dues = context.opened.dues
    handlers: dict[type, Callable[[Any], None]] = {
        AdjustDue: dues.adjust_due,
        CancelDue: dues.cancel_due,
        SetDueFollowUp: dues.set_due_follow_up,
        AgreeInstalments: dues.agree_instalments,
        RecordDebtorNote: dues.record_debtor_note,
    }

    submit_form_command(
        context,
        form.form,
        command,
        handlers[type(command)],
        on_done=lambda _result: form.discard(),
        on_refused=form.show_error,
        owner=form,
    )
