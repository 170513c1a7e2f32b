"""Sign, approve and seal minutes, and add errata to signed ones."""

from __future__ import annotations

from collections.abc import Callable
from functools import partial
from typing import Any

from PySide6.QtCore import QObject, Signal
from PySide6.QtWidgets import QWidget

from secretariat.core.i18n import _
from secretariat.features.meetings.minute_book.rows import SealRow, SignedDocumentRow
from secretariat.features.meetings.rows import MeetingDetail
from secretariat.features.meetings.rules import HELD_MEETING_STATES, MinutesState
from secretariat.features.meetings.ui.sign_approve_erratum_dialogs import ApproveDialog, ErratumDialog, SignDialog
from secretariat.ui.actions import act
from secretariat.ui.context import UiContext
from secretariat.ui.pdf_preview_and_printing import find_parent_window, preview_print, show_pdf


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

    def advance_to(self, state: MinutesState) -> None:
        """Sign, approve or seal the minutes, according to ``state``, after a confirmation dialog."""
        detail, app, view = self.detail, self._app, self._view
        if detail is None:
            return
        self._save_now()
        if state is MinutesState.SIGNED:
            act(
                self._context,
                lambda _p: (app.minutes.checks(detail.id), app.minutes.facts(detail.id)),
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
        checks, facts = loaded
        names = [
            signatory.text for signatory in (facts.signing_chair, facts.signing_secretary) if signatory is not None
        ]
        missing = [check for check in checks if not check.is_met]
        dialog = SignDialog(self._context, self._view, detail, names, missing, lambda _document: None)
        dialog.missing_requested.connect(self.missing_requested)
        dialog.open()

    def _ask_approval(self, detail: MeetingDetail, meetings: Any) -> None:
        ApproveDialog(self._context, self._view, detail, meetings, lambda _done: None).open()

    def _confirm_seal(self, detail: MeetingDetail) -> bool:
        """Ask the user to confirm the sealing.

        Minutes signed with an earlier version of the program may belong to a meeting never marked as held.
        """
        message = _(
            "They take the next number of the register, with a fingerprint that ties them to the minutes before. The "
            "next convocations and extracts will bear it. A mistake is still corrected by an erratum. This cannot be "
            "undone."
        )
        if detail.state in HELD_MEETING_STATES:
            question, verb = _("Seal the minutes of “{title}”?", title=detail.title), _("Seal")
        else:
            question, verb = _("Did this meeting take place?"), _("Yes, seal its minutes")
        return self._context.ask(self._view, question, message, verb=verb)

    def _on_sealed(self, seal: SealRow) -> None:
        text = _("Minutes sealed as no. {number} of the register", number=seal.number)
        self._context.notify(text, action=_("Open"), on_action=self.show_pdf)
