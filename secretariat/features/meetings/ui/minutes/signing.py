"""Sign, approve and seal minutes and add errata, with the dialog of each step."""

from __future__ import annotations

from collections.abc import Callable, Sequence
from datetime import time
from functools import partial
from typing import Any

from PySide6.QtCore import QObject, QSize, Qt, Signal
from PySide6.QtGui import QShowEvent
from PySide6.QtWidgets import QCheckBox, QHBoxLayout, QLineEdit, QPlainTextEdit, QWidget

from secretariat.application import Application
from secretariat.core.date_parsing_and_holidays import DateTense
from secretariat.core.errors import UserError
from secretariat.core.i18n import _, ngettext
from secretariat.core.locale_formatting import format_date, format_short_date
from secretariat.core.roles import Permission
from secretariat.features.meetings.minute_book.rows import SealRow, SignedDocumentRow
from secretariat.features.meetings.minutes.rules.completeness_checks import MinutesCheck
from secretariat.features.meetings.routes import SendMinutesRoute
from secretariat.features.meetings.rows import MeetingDetail, MeetingRow
from secretariat.features.meetings.rules import HELD_MEETING_STATES, MeetingState, MinutesState
from secretariat.ui.actions import act, submit_form_command
from secretariat.ui.context import UiContext
from secretariat.ui.dialogs.base import ModalDialog
from secretariat.ui.pdf_preview_and_printing import find_parent_window, preview_print, show_pdf
from secretariat.ui.permissions import needs
from secretariat.ui.save_file import save_word_document
from secretariat.ui.widgets.basic_controls import ThemedIcon, fill_layout, label, row
from secretariat.ui.widgets.date_time_fields import DateEdit
from secretariat.ui.widgets.labelled_search_combo_fields import ComboField
from secretariat.ui.widgets.layout_containers import Panel, ScrollColumn
from secretariat.ui.widgets.notice_and_footer_bars import ResultStrip
from secretariat.ui.widgets.validated_form_grid import FormWidget

_SIZE = QSize(520, 340)
_MAX_VISIBLE_ITEMS, _ITEM_HEIGHT = 5, 24  # for the list of missing items


def build_icon_row(icon: str, tone: str, text: str) -> QHBoxLayout:
    """Build a list row made of an icon followed by wrapped text."""
    return row((ThemedIcon(icon, tone, 16), Qt.AlignmentFlag.AlignTop), (label(text, wrap=True), 1))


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
        self._context, self._app, self._detail = context, context.opened, detail
        self._perform, self._on_done = perform, on_done
        self._is_draft_attached = False
        self.error_strip = ResultStrip("bad", "")
        self.form = FormWidget()
        fill_layout(self.body, self.form, self.error_strip, None)
        self.cancel = self.add_button(_("Cancel"), on=self.reject)
        self.submit_button = self.add_button(verb, "primary", icon="check", on=self.submit, is_default=True)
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
        app, perform, values = self._app, self._perform, self.form.values()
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


class SignDialog(_StepDialog):
    """Ask for the signing date and place of the minutes, showing the signatories and the missing items.

    A missing required item blocks signing. ``missing_requested`` fires when the user chooses to complete the items.
    """

    missing_requested = Signal()

    def __init__(
        self,
        context: UiContext,
        parent: QWidget,
        detail: MeetingDetail,
        names: Sequence[str],
        missing: Sequence[MinutesCheck],
        on_done: Callable[[Any], Any],
        place: str = "",
    ) -> None:
        self._is_blocked, count = any(check.is_required for check in missing), len(missing)
        must_confirm_held = (
            detail.state in (MeetingState.DRAFT, MeetingState.CONVENED) and detail.held_on <= detail.today
        )
        lines = min(count, _MAX_VISIBLE_ITEMS) + (-2 if self._is_blocked else 2 * must_confirm_held)
        super().__init__(
            context,
            parent,
            _("Have the minutes signed"),
            detail,
            _("Sign anyway") if missing else _("Sign"),
            lambda app, values: app.minute_book.sign(
                detail.id, values["on"], place=values["place"], is_held=values.get("is_held", False)
            ),
            on_done,
            QSize(560, _SIZE.height() + _ITEM_HEIGHT * lines),
        )
        self.held = QCheckBox(_("Yes, it took place on {date}", date=format_date(detail.held_on)))
        if must_confirm_held:
            self.form.add("is_held", _("Did this meeting take place?"), self.held)
        self.on = DateEdit(DateTense.PAST, context.today(), today=context.today)
        self.form.add("on", _("Signed on"), self.on, 6, required=True)
        self.place = QLineEdit(place)
        self.form.add("place", _("Signed in"), self.place, 6)
        locked = _(
            "The text will be locked and archived as a PDF, to print and sign by hand. To correct a mistake "
            "afterwards, add an erratum."
        )
        self.form.add_widget(label(_("Signed by: {names}", names=" · ".join(filter(None, names))), wrap=True))
        self.form.add_widget(label(locked, "small", wrap=True))
        if missing:
            self._show_missing(missing)
        (self.complete if self._is_blocked else self.held if must_confirm_held else self.on).setFocus()

    def submit(self) -> None:
        """Sign the minutes, unless signing is blocked or the meeting is not confirmed as held."""
        if self._is_blocked:
            return
        if "is_held" in self.form.fields and not self.held.isChecked():
            self.form.set_error("is_held", _("Minutes can only be signed if the meeting took place."))
            self.form.focus("is_held")
        else:
            super().submit()

    def _show_missing(self, missing: Sequence[MinutesCheck]) -> None:
        listed = Panel("surface", margins=(0,), spacing=6)
        for check in sorted(missing, key=lambda check: not check.is_required):
            listed.add(
                build_icon_row("errorc", "bad", check.text)
                if check.is_required
                else build_icon_row("alert", "warn", check.text)
            )
        content = Panel("surface", margins=(0,), spacing=0)
        content.add(listed, None)
        if required := sum(check.is_required for check in missing):
            message = ngettext("{count} item is missing", "{count} items are missing", required)
        else:
            message = ngettext(
                "{count} optional detail can be added", "{count} optional details can be added", len(missing)
            )
        reason = _("Complete the items marked in red before signing.") if self._is_blocked else ""
        self.body.insertWidget(0, ResultStrip("bad" if self._is_blocked else "warn", message, reason))
        self.body.insertWidget(1, ScrollColumn(content), 100)
        kind = "primary" if self._is_blocked else "secondary"
        self.complete = self.add_button(_("Complete them"), kind, on=self._complete, is_default=self._is_blocked)
        self.footer.addWidget(self.submit_button)
        if self._is_blocked:
            self.form.hide()
            self.submit_button.hide()

    def _complete(self) -> None:
        self.reject()
        self.missing_requested.emit()


class ErratumDialog(_StepDialog):
    """Ask for the text of an erratum to signed minutes."""

    def __init__(
        self, context: UiContext, parent: QWidget, detail: MeetingDetail, on_done: Callable[[Any], Any]
    ) -> None:
        is_sealed = detail.minutes_state is MinutesState.SEALED
        super().__init__(
            context,
            parent,
            _("Add an erratum"),
            detail,
            _("Seal the erratum") if is_sealed else _("Add the erratum"),
            lambda app, values: app.minute_book.add_erratum(detail.id, values["text"]),
            on_done,
        )
        self.text = QPlainTextEdit()
        self.text.setPlaceholderText(_("In the third resolution, read “12 votes for” instead of “21 votes for”."))
        self.form.add("text", _("Text of the erratum"), self.text, required=True)
        explanation = (
            _("The erratum will be added to the minute book and cannot be changed afterwards.")
            if is_sealed
            else _("The erratum is a separate page, also to be signed. It will be sealed with the minutes.")
        )
        self.body.insertWidget(0, label(explanation, "small", wrap=True))
        self.text.setFocus()


class MinutesWorkflow(QObject):
    """Ask for the input of each step of the minutes and perform the step.

    ``missing_requested`` fires when the user chooses to complete missing items first.
    """

    missing_requested = Signal()

    def __init__(self, context: UiContext, view: QWidget, save_now: Callable[[], None]) -> None:
        super().__init__()
        self.detail: MeetingDetail | None = None
        self._save_now = save_now
        self._context, self._app, self._view = context, context.opened, view

    @needs(Permission.SECRETARIAT)
    def advance_to(self, state: MinutesState) -> None:
        """Sign, approve or seal the minutes, according to ``state``, after a confirmation dialog."""
        detail, app, view = self.detail, self._app, self._view
        if detail is None:
            return
        self._save_now()
        if state is MinutesState.SIGNED:
            act(
                self._context,
                lambda _p: (app.minutes.checks(detail.id), app.minutes.facts(detail.id), app.association.detail().city),
                on_done=partial(self._ask_signature, detail),
                owner=view,
            )
        elif state is MinutesState.APPROVED:
            ask = partial(self._ask_approval, detail)
            act(self._context, lambda _p: app.meetings.meetings(), on_done=ask, owner=view)
        elif self._confirm_seal(detail):
            act(
                self._context,
                lambda _p: app.minute_book.seal(detail.id, is_held=True),
                on_done=self._on_sealed,
                owner=view,
                title=_("Sealing the minutes"),
            )

    @needs(Permission.SECRETARIAT)
    def add_erratum(self) -> None:
        """Open the dialog that adds an erratum to signed minutes."""
        if (detail := self.detail) is not None:
            ErratumDialog(self._context, self._view, detail, self.open_document).open()

    def show_pdf(self) -> None:
        """Open a print preview of the minutes. Signed minutes use their archived PDF."""
        detail, register = self.detail, self._app.minute_book
        if detail is None:
            return
        self._save_now()
        name = _("Minutes {reference}", reference=detail.reference)

        def show(_result: object) -> None:
            preview_print(
                self._context,
                self._view,
                lambda target, progress: register.print_minutes(detail.id, target, progress),
                title=name,
                file_name=f"{name}.pdf",
                progress_title=_("Minutes"),
            )

        act(self._context, lambda _p: None, on_done=show, owner=self._view)  # waits for the pending save

    def export_word(self) -> None:
        """Save the minutes as a Word document."""
        if (detail := self.detail) is not None:
            self._save_now()
            name = _("Minutes {reference}", reference=detail.reference)
            write = partial(self._app.minute_book.export_minutes_docx, detail.id)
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
        window, name = find_parent_window(self._view), f"{_(document.kind.label)} {document.reference}"
        act(
            self._context,
            lambda _p: self._app.minute_book.signed_document_pdf(document),
            owner=self._view,
            on_done=lambda content: show_pdf(self._context, window, name, f"{name}.pdf", content),
        )

    def _ask_signature(self, detail: MeetingDetail, loaded: Any) -> None:
        checks, facts, city = loaded
        names = [
            signatory.text_with_office
            for signatory in (facts.signing_chair, facts.signing_secretary)
            if signatory is not None
        ]
        missing = [check for check in checks if not check.is_met]
        dialog = SignDialog(
            self._context, self._view, detail, names, missing, lambda _document: None, city or detail.city
        )
        dialog.missing_requested.connect(self.missing_requested)
        dialog.open()

    def _ask_approval(self, detail: MeetingDetail, meetings: Any) -> None:
        ApproveDialog(self._context, self._view, detail, meetings, lambda _done: None).open()

    def _confirm_seal(self, detail: MeetingDetail) -> bool:
        """Ask the user to confirm the sealing.

        Minutes signed with an earlier version of the program may belong to a meeting never marked as held.
        """
        message = _(
            "The minutes will be numbered and stay in the minute book permanently. You cannot undo this, but you can "
            "add an erratum."
        )
        if detail.state in HELD_MEETING_STATES:
            question, verb = _("Seal the minutes of “{title}”?", title=detail.title), _("Seal")
        else:
            question, verb = _("Did this meeting take place?"), _("Yes, seal its minutes")
        return self._context.ask(self._view, question, message, verb=verb)

    def _on_sealed(self, seal: SealRow) -> None:
        text = _("Minutes sealed as no. {number} in the minute book", number=seal.number)
        self._context.notify(text, action=_("Open"), on_action=self.show_pdf)
