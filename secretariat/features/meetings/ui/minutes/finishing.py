"""Finish and correct minutes, and record their later approval."""

from __future__ import annotations

from collections.abc import Callable, Sequence
from datetime import time
from functools import partial
from typing import Any

from PySide6.QtCore import QObject, QSize, Qt, Signal
from PySide6.QtGui import QShowEvent
from PySide6.QtWidgets import QHBoxLayout, QLineEdit, QWidget

from secretariat.application import Application
from secretariat.core.date_parsing import DateTense
from secretariat.core.errors import UserError
from secretariat.core.i18n import _, for_document, ngettext
from secretariat.core.locale_formatting import format_short_date
from secretariat.core.roles import Permission
from secretariat.features.meetings.finished_minutes.rows import SignedDocumentRow
from secretariat.features.meetings.minutes.rules.completeness_checks import MinutesCheck
from secretariat.features.meetings.routes import SendMinutesRoute
from secretariat.features.meetings.rows import MeetingDetail, MeetingRow
from secretariat.features.meetings.rules.states import LOCKED_MINUTES, MeetingState
from secretariat.features.meetings.ui.minutes.checklist import format_missing_count
from secretariat.ui.actions import act, submit_form_command
from secretariat.ui.context import UiContext
from secretariat.ui.design_tokens import ButtonKind
from secretariat.ui.dialogs.base import ModalDialog
from secretariat.ui.pdf_output import find_parent_window, preview_print, show_pdf
from secretariat.ui.permissions import needs
from secretariat.ui.save_file import save_word_document
from secretariat.ui.widgets.basic_controls import ThemedIcon, fill_layout, label, row
from secretariat.ui.widgets.date_time_fields import DateEdit
from secretariat.ui.widgets.labelled_search_combo_fields import ComboField
from secretariat.ui.widgets.layout_containers import Panel, ScrollColumn
from secretariat.ui.widgets.notice_bar import ResultStrip
from secretariat.ui.widgets.validated_form_grid import FormWidget

_SIZE = QSize(520, 340)
# Size of the list of missing items.
_MAX_VISIBLE_ITEMS = 5
_ITEM_HEIGHT = 24


def build_icon_row(icon: str, token: str, text: str) -> QHBoxLayout:
    """Build a list row made of an icon followed by wrapped text."""
    return row((ThemedIcon(icon, token, 16), Qt.AlignmentFlag.AlignTop), (label(text, wrap=True), 1))


def confirm_discarding_correction(context: UiContext, parent: QWidget) -> bool:
    """Ask whether to return to the last version of the minutes."""
    name = _("Discard the correction")
    return context.ask(parent, name, _("Your changes will be lost."), verb=name, safe=_("Keep editing"))


class _StepDialog(ModalDialog):
    """Show a form, an error strip and a submit button for one step of the minutes.

    ``perform`` calls the service with the form values in the background; ``on_done`` receives its result.
    """

    def __init__(
        self,
        context: UiContext,
        parent: QWidget,
        title: str,
        detail: MeetingDetail,
        verb: str,
        perform: Callable[[Application, dict[str, Any]], Any],
        on_done: Callable[[Any], Any],
        size: QSize = _SIZE,
    ) -> None:
        super().__init__(parent, title, detail.title, size=size)
        self._context = context
        self._app = context.opened
        self._detail = detail
        self._perform = perform
        self._on_done = on_done
        self._is_draft_attached = False

        self.error_strip = ResultStrip("bad", "")
        self.form = FormWidget()
        fill_layout(self.body, self.form, self.error_strip, None)
        self.submit_button = self.add_form_buttons(verb, on=self.submit, is_default=True)
        self.form.submitted.connect(self.submit)

    def showEvent(self, event: QShowEvent) -> None:
        if not self._is_draft_attached:
            self._is_draft_attached = True
            self.enable_draft(self._context.drafts, f"{type(self).__name__}:{self._detail.id}", self.form)
        super().showEvent(event)

    def submit(self) -> None:
        """Validate the form and perform the step, or show the error."""
        if not self.form.validate_all():
            self.form.focus(self.form.invalid_keys()[0])
            return

        app = self._app
        perform = self._perform
        values = self.form.values()
        submit_form_command(
            self._context,
            self.form,
            values,
            lambda submitted: perform(app, submitted),
            on_done=self._on_success,
            on_refused=self._on_error,
            owner=self,
        )

    def _on_error(self, error: UserError) -> None:
        self.error_strip.set_result("bad", str(error))

    def _on_success(self, result: Any) -> None:
        self.accept()
        self._on_done(result)


def find_later_meetings(detail: MeetingDetail, meetings: Sequence[MeetingRow]) -> tuple[MeetingRow, ...]:
    """Return the later meetings of the same committee that could approve the minutes, earliest first."""
    later = [
        meeting
        for meeting in meetings
        if meeting.id != detail.id
        and meeting.body_id == detail.body_id
        and meeting.sort_key > (detail.held_on, detail.starts or time.min)
        and meeting.state is not MeetingState.CANCELLED
    ]
    return tuple(sorted(later, key=lambda meeting: meeting.sort_key))


class ApproveDialog(_StepDialog):
    """Ask which later meeting approved the minutes, and on which date.

    The committee's next meeting is preselected once its date is reached.
    """

    def __init__(
        self,
        context: UiContext,
        parent: QWidget,
        detail: MeetingDetail,
        meetings: Sequence[MeetingRow],
        on_done: Callable[[Any], Any],
    ) -> None:
        super().__init__(
            context,
            parent,
            _("Minutes approved"),
            detail,
            _("Mark as approved"),
            lambda app, values: app.minute_book.approve(detail.id, values["in_meeting_id"], values["on"]),
            on_done,
        )

        later = find_later_meetings(detail, meetings)
        self._meeting_dates = {meeting.id: meeting.held_on for meeting in later}
        self.meeting = ComboField(
            [
                *((meeting.id, f"{format_short_date(meeting.held_on)} · {meeting.title}") for meeting in later),
                (None, _("Another meeting or consultation")),
            ]
        )
        self.on = DateEdit(DateTense.PAST, today=lambda: detail.today)
        self.form.add("in_meeting_id", _("Approved by"), self.meeting)
        self.form.add("on", _("On"), self.on, 6, required=True)

        self.meeting.set_value(next((meeting.id for meeting in later if meeting.held_on <= detail.today), None))
        self._fill_date()
        self.meeting.currentIndexChanged.connect(self._fill_date)
        self.meeting.setFocus()

    def _fill_date(self, _index: int = 0) -> None:
        self.on.set_value(self._meeting_dates.get(self.meeting.value()))


class FinishDialog(_StepDialog):
    """Ask for the date and place that end the minutes, showing the missing items.

    A missing required item blocks finishing. ``missing_requested`` fires when the user chooses to complete the items.
    """

    missing_requested = Signal()

    def __init__(
        self,
        context: UiContext,
        parent: QWidget,
        detail: MeetingDetail,
        missing: Sequence[MinutesCheck],
        on_done: Callable[[Any], Any],
        place: str = "",
    ) -> None:
        self._is_blocked = any(check.is_required for check in missing)

        extra_lines = min(len(missing), _MAX_VISIBLE_ITEMS)
        if self._is_blocked or not missing:  # The form is hidden, or there is no strip.
            extra_lines -= 2
        super().__init__(
            context,
            parent,
            _("Finish these minutes"),
            detail,
            _("Finish"),
            lambda app, values: app.minute_book.finish(detail.id, values["on"], place=values["place"]),
            on_done,
            QSize(560, _SIZE.height() + _ITEM_HEIGHT * extra_lines),
        )

        self.place = QLineEdit(place)
        self.form.add("place", _("Written in"), self.place, 6)
        self.on = DateEdit(DateTense.PAST, context.today(), today=context.today)
        self.form.add("on", _("On"), self.on, 6, required=True)
        explanation = _("The minutes will be added to the minute book. You can still correct them with a new version.")
        self.form.add_widget(label(explanation, "small", wrap=True))
        if missing:
            self._show_missing(missing)
        target = self.complete if self._is_blocked else self.on
        target.setFocus()

    def submit(self) -> None:
        """Finish the minutes, unless a required item is missing."""
        if not self._is_blocked:
            super().submit()

    def _show_missing(self, missing: Sequence[MinutesCheck]) -> None:
        listed = Panel("surface", margins=(0,), spacing=6)
        for check in sorted(missing, key=lambda check: not check.is_required):
            if check.is_required:
                listed.add(build_icon_row("errorc", "bad", check.text))
            else:
                listed.add(build_icon_row("alert", "warn", check.text))

        content = Panel("surface", margins=(0,), spacing=0)
        content.add(listed, None)

        has_facts_to_check = not self._is_blocked and not all(check.is_omission for check in missing)
        if self._is_blocked:
            message = format_missing_count([check for check in missing if check.is_required])
        elif has_facts_to_check:
            message = format_missing_count(missing)
        else:
            message = ngettext(
                "{count} optional detail can be added", "{count} optional details can be added", len(missing)
            )
        reason = _("Complete the items marked in red before finishing.") if self._is_blocked else ""
        self.body.insertWidget(0, ResultStrip("bad" if self._is_blocked else "warn", message, reason))
        self.body.insertWidget(1, ScrollColumn(content), 100)

        kind: ButtonKind = "primary" if self._is_blocked else "secondary"
        verb = _("See") if has_facts_to_check else _("Complete them")
        self.complete = self.add_button(verb, kind, on=self._complete, is_default=self._is_blocked)
        if self._is_blocked:
            self.form.hide()
            self.submit_button.hide()

    def _complete(self) -> None:
        self.reject()
        self.missing_requested.emit()


class MinutesWorkflow(QObject):
    """Ask for the input of each step of the minutes and perform the step.

    ``missing_requested`` fires when the user chooses to complete missing items first.
    """

    missing_requested = Signal()

    def __init__(self, context: UiContext, view: QWidget, save_now: Callable[[], None]) -> None:
        super().__init__()
        self.detail: MeetingDetail | None = None
        self._save_now = save_now
        self._context = context
        self._app = context.opened
        self._view = view

    @needs(Permission.SECRETARIAT)
    def finish(self) -> None:
        """Add the minutes to the minute book, after showing what a draft lacks."""
        detail = self.detail
        app = self._app
        if detail is None:
            return

        if detail.minutes_state in LOCKED_MINUTES:  # signed with an earlier program version, so already dated
            act(
                self._context, lambda _p: app.minute_book.finish(detail.id), on_done=self._on_finished, owner=self._view
            )
            return

        self._save_now()
        act(
            self._context,
            lambda _p: (app.minutes.checks(detail.id), app.association.detail().city),
            on_done=partial(self._ask_to_finish, detail),
            owner=self._view,
        )

    @needs(Permission.SECRETARIAT)
    def correct(self, *, has_errata: bool = False) -> None:
        """Start the next version of finished minutes."""
        detail = self.detail
        if detail is None:
            return
        warning = _("The new version will also replace the errata. Copy their corrections into the minutes.")
        if not has_errata or self._context.ask(self._view, _("Correct"), warning, verb=_("Correct")):
            act(self._context, lambda _p: self._app.minute_book.correct(detail.id), owner=self._view)

    @needs(Permission.SECRETARIAT)
    def discard_correction(self) -> None:
        """Return to the last version of the minutes, after a confirmation."""
        detail = self.detail
        if detail is not None and confirm_discarding_correction(self._context, self._view):
            self._save_now()
            act(self._context, lambda _p: self._app.minute_book.discard_correction(detail.id), owner=self._view)

    @needs(Permission.SECRETARIAT)
    def approve(self) -> None:
        """Ask which later meeting approved the minutes."""
        if self.detail is not None:
            ask = partial(self._ask_approval, self.detail)
            act(self._context, lambda _p: self._app.meetings.meetings(), on_done=ask, owner=self._view)

    def show_pdf(self) -> None:
        """Open a print preview of the minutes. Finished minutes use their archived PDF."""
        detail = self.detail
        minute_book = self._app.minute_book
        if detail is None:
            return
        self._save_now()
        name = _("Minutes {reference}", reference=detail.reference)

        def show(_result: object) -> None:
            preview_print(
                self._context,
                self._view,
                lambda target, progress: minute_book.print_minutes(detail.id, target, progress),
                title=name,
                file_name=f"{for_document(name)}.pdf",
                progress_title=_("Minutes"),
            )

        act(self._context, lambda _p: None, on_done=show, owner=self._view)  # waits for the pending save

    def export_word(self) -> None:
        """Save the minutes as a Word document."""
        if (detail := self.detail) is not None:
            self._save_now()
            name = _("Minutes {reference}", reference=detail.reference)
            write = partial(self._app.minute_book.export_minutes_docx, detail.id, with_correction=True)
            save_word_document(self._context, self._view, name, write)

    @needs(Permission.SECRETARIAT)
    def send_for_review(self) -> None:
        """Open the e-mail that sends the draft minutes to be read over, once the typed text is saved."""
        if (detail := self.detail) is not None:
            self._save_now()
            route = SendMinutesRoute(detail.id, is_draft=True)
            act(self._context, lambda _p: None, on_done=lambda _none: self._context.go_to(route), owner=self._view)

    def open_document(self, document: SignedDocumentRow) -> None:
        """Show the archived PDF of minutes or of an erratum, to print and sign."""
        window = find_parent_window(self._view)
        name = f"{_(document.kind.label)} {document.reference}"
        act(
            self._context,
            lambda _p: self._app.minute_book.signed_document_pdf(document),
            owner=self._view,
            on_done=lambda content: show_pdf(self._context, window, name, f"{for_document(name)}.pdf", content),
        )

    def _ask_to_finish(self, detail: MeetingDetail, loaded: tuple[Sequence[MinutesCheck], str]) -> None:
        checks, city = loaded
        missing = [check for check in checks if not check.is_met]
        dialog = FinishDialog(self._context, self._view, detail, missing, self._on_finished, city or detail.city)
        dialog.missing_requested.connect(self.missing_requested)
        dialog.open()

    def _ask_approval(self, detail: MeetingDetail, meetings: Sequence[MeetingRow]) -> None:
        ApproveDialog(self._context, self._view, detail, meetings, lambda _done: None).open()

    def _on_finished(self, document: SignedDocumentRow) -> None:
        text = _("Minutes sealed as no. {number} in the minute book", number=document.number)
        self._context.notify(text, action=_("Open"), on_action=self.show_pdf)
