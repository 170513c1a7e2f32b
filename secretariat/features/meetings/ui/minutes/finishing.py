"""Finish and correct minutes, and record their later approval."""

from __future__ import annotations

from collections.abc import Callable
from functools import partial

from PySide6.QtCore import QObject, Signal
from PySide6.QtWidgets import QWidget

from secretariat.core.i18n import _, document_language, for_document
from secretariat.core.roles import Permission
from secretariat.features.meetings.minutes.book_rows import SignedDocumentRow
from secretariat.features.meetings.minutes.rows import MinutesPage
from secretariat.features.meetings.routes import SendMinutesRoute
from secretariat.features.meetings.rows import MeetingDetail
from secretariat.features.meetings.rules.minutes_text import list_empty_headings
from secretariat.features.meetings.rules.states import MinutesKind
from secretariat.features.meetings.ui.minutes.approve_dialog import ApproveDialog
from secretariat.features.meetings.ui.minutes.finish_dialog import FinishDialog
from secretariat.ui.actions import act
from secretariat.ui.context import UiContext
from secretariat.ui.pdf_output import find_parent_window, preview_print, show_pdf
from secretariat.ui.permissions import needs
from secretariat.ui.save_file import save_word_document


class MinutesWorkflow(QObject):
    """Ask for the input of each step of the minutes and perform the step, once what is typed is saved.

    ``issue_chosen`` emits the target of an issue that the user wants to settle before finishing.
    """

    issue_chosen = Signal(str)

    def __init__(self, context: UiContext, view: QWidget, when_saved: Callable[[Callable[[], object]], None]) -> None:
        super().__init__(view)
        self.detail: MeetingDetail | None = None
        self._when_saved = when_saved
        self._context = context
        self._app = context.opened
        self._view = view

    def _call_when_saved(self, call: Callable[[MeetingDetail, MinutesPage], object]) -> None:
        """Save what is typed, read the minutes again and call a function with them."""
        detail = self.detail
        if detail is None:
            return

        def load() -> None:
            minutes = self._app.minutes
            act(self._context, lambda _p: minutes.page(detail.id), on_done=partial(call, detail), owner=self._view)

        self._when_saved(load)

    @needs(Permission.SECRETARIAT)
    def finish(self) -> None:
        """Add the minutes to the minute book, after showing what they lack and what contradicts them."""
        self._call_when_saved(self._ask_to_finish)

    @needs(Permission.SECRETARIAT)
    def correct(self) -> None:
        """Start the next version of finished minutes."""
        self._run(self._app.minute_book.correct)

    @needs(Permission.SECRETARIAT)
    def discard_correction(self) -> None:
        """Return to the last version of the minutes, after a confirmation."""
        name = _("Discard the correction")
        if self._context.ask(self._view, name, _("Your changes will be lost."), verb=name, safe=_("Keep editing")):
            self._run(self._app.minute_book.discard_correction)

    @needs(Permission.SECRETARIAT)
    def delete_draft(self) -> None:
        self._run(self._app.minutes.delete_draft)

    def _run(self, action: Callable[[int], object]) -> None:
        if (detail := self.detail) is not None:
            self._when_saved(lambda: act(self._context, lambda _p: action(detail.id), owner=self._view))

    @needs(Permission.SECRETARIAT)
    def approve(self) -> None:
        """Ask which later meeting approved the minutes."""
        if self.detail is not None:
            ask = partial(ApproveDialog, self._context, self._view, self.detail)
            act(self._context, lambda _p: self._app.meetings.meetings(), on_done=ask, owner=self._view)

    def show_pdf(self) -> None:
        """Open a print preview of the minutes. Finished minutes use their archived PDF."""
        self._call_when_saved(self._preview)

    def _preview(self, detail: MeetingDetail, page: MinutesPage) -> None:
        preview_print(
            self._context,
            self._view,
            partial(self._app.minute_book.print_minutes, detail.id),
            title=page.title,
            file_name=f"{_format_file_stem(detail, page)}.pdf",
        )

    def export_word(self) -> None:
        """Save the minutes as a Word document."""
        self._call_when_saved(self._save_word_copy)

    def _save_word_copy(self, detail: MeetingDetail, page: MinutesPage) -> None:
        write = partial(self._app.minute_book.export_minutes_docx, detail.id, with_correction=True)
        save_word_document(self._context, self._view, _format_file_stem(detail, page), write)

    @needs(Permission.SECRETARIAT)
    def send_for_review(self) -> None:
        """Open the e-mail that sends the draft minutes to be read over."""
        self._call_when_saved(lambda detail, _page: self._context.go_to(SendMinutesRoute(detail.id, is_draft=True)))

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

    def _ask_to_finish(self, detail: MeetingDetail, page: MinutesPage) -> None:
        app = self._app
        kind = page.header.kind
        on_finished = partial(self._on_finished, kind)
        empty_headings = list_empty_headings(page.text)

        def ask(proposed_place: str) -> None:
            place = proposed_place or detail.city
            if kind is MinutesKind.SHORT and not page.issues and not empty_headings:
                act(
                    self._context,
                    lambda _p: app.minute_book.finish(detail.id, place=place),
                    on_done=on_finished,
                    owner=self._view,
                    is_quiet=True,
                )
                return

            dialog = FinishDialog(self._context, self._view, detail, page, place, empty_headings)
            dialog.saved.connect(on_finished)
            dialog.issue_chosen.connect(self.issue_chosen)

        act(self._context, lambda _p: app.minute_book.signing_place(detail.id, kind), on_done=ask, owner=self._view)

    def _on_finished(self, kind: MinutesKind, document: SignedDocumentRow) -> None:
        if kind is MinutesKind.SHORT:
            text = _("The notes are in the minute book.")
        else:
            text = _("Minutes sealed as no. {number} in the minute book", number=document.number)
        self._context.notify(text, action=_("Open"), on_action=self.show_pdf)


@document_language()
def _format_file_stem(detail: MeetingDetail, page: MinutesPage) -> str:
    return f"{_(page.header.kind.label)} {detail.reference}"
