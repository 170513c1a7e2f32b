"""Offer to make a mailing again, instead of opening or printing it with an outdated text or signer."""

from __future__ import annotations

from PySide6.QtWidgets import QWidget

from secretariat.core.errors import UserError
from secretariat.core.i18n import _
from secretariat.core.locale_formatting import format_list
from secretariat.core.progress import Progress
from secretariat.core.questions import ActionQuestion
from secretariat.core.roles import Permission
from secretariat.core.routes import Route
from secretariat.features.mail.routes import RemakeMailingRoute
from secretariat.features.mail.rows import MessageRow
from secretariat.features.mail.rules.message_states import MessageState, StaleReason
from secretariat.features.mail.service.remaking import OutdatedMailingError
from secretariat.features.mail.ui.mark_sent_dialog import open_mark_sent_dialog
from secretariat.features.mail.ui.shared.delivery_status_text import find_topic
from secretariat.ui.actions import act
from secretariat.ui.context import UiContext
from secretariat.ui.dialogs.action_question import ActionQuestionDialog
from secretariat.ui.permissions import needs


def show_refusal(parent: QWidget, context: UiContext, mailing_id: int, state: MessageState, error: UserError) -> None:
    """Tell why a mailing's drafts or letters, as ``state`` says, were not opened; offer the remedy if there is one."""
    if not isinstance(error, OutdatedMailingError):
        context.notify(str(error), kind="refused")
        return

    if error.reason is StaleReason.TEXT:
        advice = _("Send the corrected version instead. If this message has already left, give its date.")
        proposed = _("Send the corrected version")
    else:
        advice = _("Make it again with another signer. If it has already left, give its date.")
        proposed = _("Make the message again")
    question = ActionQuestion(
        title=_("This message is out of date"),
        text=f"{error} {advice}",
        proposed=proposed,
        alternative=_("It has already left…"),
    )

    def follow_answer() -> None:
        if dialog.chooses_alternative:
            _confirm_sent(parent, context, mailing_id, state)
        else:
            _remake(parent, context, mailing_id)

    dialog = ActionQuestionDialog(parent, question)
    dialog.accepted.connect(follow_answer)
    dialog.finished.connect(dialog.deleteLater)
    dialog.open()


def _confirm_sent(parent: QWidget, context: UiContext, mailing_id: int, state: MessageState) -> None:
    def ask_date(messages: tuple[MessageRow, ...]) -> None:
        if unsent := [message for message in messages if message.state is state]:
            open_mark_sent_dialog(parent, context, unsent)

    outbox = context.opened.outbox
    act(context, lambda _progress: outbox.messages(mailing_id), on_done=ask_date, owner=parent)


@needs(Permission.COMMON)
def _remake(parent: QWidget, context: UiContext, mailing_id: int) -> None:
    """Withdraw the outdated messages, then open the composer on them, or else the record that they are about."""
    outbox = context.opened.outbox
    features = context.features

    def withdraw(_progress: Progress) -> tuple[Route | None, str]:
        mailing = outbox.mailing(mailing_id)
        outbox.withdraw_outdated(mailing_id)
        recipe = outbox.recipe(mailing_id)
        if recipe is None:
            topic = find_topic(mailing, features)
            route = topic.find_route(mailing) if topic else None
            return route, _("The text of this message was not kept. Write it again.")

        stored_names = {file.name for file in outbox.added_files(mailing_id, recipe.file_names)}
        missing_names = format_list([name for name in recipe.file_names if name not in stored_names])
        warning = _("Attach these files again: {names}.", names=missing_names) if missing_names else ""
        return RemakeMailingRoute(mailing_id), warning

    def go_on(result: tuple[Route | None, str]) -> None:
        route, warning = result
        if route is not None:
            context.go_to(route)
        if warning:
            context.notify(warning, kind="warning")

    act(context, withdraw, on_done=go_on, owner=parent)
