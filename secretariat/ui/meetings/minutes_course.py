"""The way of minutes to the register: signed, approved, sealed, and corrected once they are signed."""

from __future__ import annotations

from functools import partial
from typing import TYPE_CHECKING, Any

from PySide6.QtCore import QObject, Signal

from secretariat.base.i18n import _
from secretariat.meetings.register.rows import PaperRow, SealRow
from secretariat.meetings.rows import MeetingSheet
from secretariat.meetings.rules import HELD, MinutesState
from secretariat.ui.act import act
from secretariat.ui.context import UiContext
from secretariat.ui.meetings.minutes_dialogs import ApproveDialog, ErratumDialog, SignDialog
from secretariat.ui.printing import preview_print, show_pdf, window_over

if TYPE_CHECKING:
    from secretariat.ui.meetings.minutes import MinutesView


class MinutesCourse(QObject):
    """Asks what each step needs to know, and takes it; ``missing_asked`` when something is to be completed first."""

    missing_asked = Signal()

    def __init__(self, context: UiContext, view: MinutesView) -> None:
        super().__init__()
        self._context, self._app, self._view = context, context.opened, view

    def go(self, state: MinutesState) -> None:
        """Take a step, after its question."""
        sheet, app, view = self._view.sheet, self._app, self._view
        if sheet is None:
            return
        view.keep()
        if state is MinutesState.SIGNED:
            act(
                self._context,
                lambda _p: (app.writing.checks(sheet.id), app.writing.facts(sheet.id)),
                on_done=partial(self._ask_signature, sheet),
                owner=view,
            )
        elif state is MinutesState.APPROVED:
            ask = partial(self._ask_approval, sheet)
            act(self._context, lambda _p: app.meetings.meetings(), on_done=ask, owner=view)
        elif self._may_seal(sheet):
            act(
                self._context,
                lambda _p: app.register.seal(sheet.id, is_held=True),
                on_done=self._sealed,
                owner=view,
                title=_("Sealing the minutes"),
            )

    def add_erratum(self) -> None:
        """Correct signed minutes by another paper."""
        if (sheet := self._view.sheet) is not None:
            ErratumDialog(self._context, self._view, sheet, self.open_paper).open()

    def show_pdf(self) -> None:
        """Show the minutes as they print: the archived PDF once they are signed."""
        sheet, register = self._view.sheet, self._app.register
        if sheet is None:
            return
        self._view.keep()
        name = _("Minutes {reference}", reference=sheet.reference)

        def show(_kept: object) -> None:
            preview_print(
                self._context,
                self._view,
                lambda target, progress: register.print_minutes(sheet.id, target, progress),
                title=name,
                file_name=f"{name}.pdf",
                waiting=_("Minutes"),
            )

        act(self._context, lambda _p: None, on_done=show, owner=self._view)  # behind the saving of what was typed

    def open_paper(self, paper: PaperRow) -> None:
        """Show archived minutes or an erratum, to print and to sign."""
        window, name = window_over(self._view), f"{_(paper.kind.label)} {paper.reference}"
        act(
            self._context,
            lambda _p: self._app.register.paper_pdf(paper),
            owner=self._view,
            on_done=lambda content: show_pdf(self._context, window, name, f"{name}.pdf", content),
        )

    def _ask_signature(self, sheet: MeetingSheet, found: Any) -> None:
        checks, facts = found
        names = [each.text for each in (facts.signing_chair, facts.signing_secretary) if each is not None]
        missing = [each for each in checks if not each.is_met]
        dialog = SignDialog(self._context, self._view, sheet, names, missing, lambda _paper: None)
        dialog.missing_asked.connect(self.missing_asked)
        dialog.open()

    def _ask_approval(self, sheet: MeetingSheet, meetings: Any) -> None:
        ApproveDialog(self._context, self._view, sheet, meetings, lambda _done: None).open()

    def _may_seal(self, sheet: MeetingSheet) -> bool:
        """Minutes that an earlier version signed may be of a meeting that nobody said was held."""
        said = _(
            "They take the next number of the register, with a fingerprint that ties them to the minutes before. The "
            "next convocations and extracts will bear it. A mistake is still corrected by an erratum. This cannot be "
            "undone."
        )
        if sheet.state in HELD:
            question, verb = _("Seal the minutes of “{title}”?", title=sheet.title), _("Seal")
        else:
            question, verb = _("Did this meeting take place?"), _("Yes, seal its minutes")
        return self._context.ask(self._view, question, said, verb=verb)

    def _sealed(self, seal: SealRow) -> None:
        text = _("Minutes sealed as no. {number} of the register", number=seal.number)
        self._context.notify(text, action=_("Open"), on_action=self.show_pdf)
