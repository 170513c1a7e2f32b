"""Finish and correct minutes, and record their later approval."""

from __future__ import annotations

from collections.abc import Callable, Sequence
from functools import partial

from PySide6.QtCore import QObject, Signal
from PySide6.QtWidgets import QWidget

from secretariat.core.i18n import _, for_document
from secretariat.core.roles import Permission
from secretariat.features.meetings.finished_minutes.rows import SignedDocumentRow
from secretariat.features.meetings.minutes.rules.completeness_checks import MinutesCheck
from secretariat.features.meetings.routes import SendMinutesRoute
from secretariat.features.meetings.rows import MeetingDetail, MeetingRow
from secretariat.features.meetings.ui.minutes.approve_dialog import ApproveDialog
from secretariat.features.meetings.ui.minutes.finish_dialog import FinishDialog
from secretariat.ui.actions import act
from secretariat.ui.context import UiContext
from secretariat.ui.pdf_output import find_parent_window, preview_print, show_pdf
from secretariat.ui.permissions import needs
from secretariat.ui.save_file import save_word_document


def confirm_discarding_correction(context: UiContext, parent: QWidget) -> bool:
    """Ask whether to return to the last version of the minutes."""
    name = _("Discard the correction")
    return context.ask(parent, name, _("Your changes will be lost."), verb=name, safe=_("Keep editing"))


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

        self._save_now()
        act(
            self._context,
            lambda _p: (app.minutes.checks(detail.id), app.association.detail().city),
            on_done=partial(self._ask_to_finish, detail),
            owner=self._view,
        )

    @needs(Permission.SECRETARIAT)
    def correct(self) -> None:
        """Start the next version of finished minutes."""
        detail = self.detail
        if detail is not None:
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
        """Show the archived PDF of a version of the minutes, to print and sign."""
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
