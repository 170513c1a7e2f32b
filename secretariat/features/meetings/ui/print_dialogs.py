"""Print a meeting's extracts, decisions and ballots."""

from __future__ import annotations

from collections.abc import Sequence
from functools import partial

from PySide6.QtWidgets import QMenu, QWidget

from secretariat.core.i18n import _, for_document
from secretariat.features.association.rows import SignerRow
from secretariat.features.meetings.minutes.documents.quotable_minutes import (
    QuotableMinutes,
)
from secretariat.features.meetings.rows import MeetingDetail
from secretariat.features.meetings.ui.extract_dialog import ExtractDialog
from secretariat.features.meetings.voting.rows import ElectionRow
from secretariat.ui.actions import act
from secretariat.ui.context import UiContext
from secretariat.ui.pdf_output import PdfWriteFunction, preview_print
from secretariat.ui.widgets.ampersand_safe_controls import PlainMenu


class MeetingPrintActions:
    """Open the documents of a meeting in the print preview, where they can be printed or saved."""

    def __init__(self, context: UiContext, owner: QWidget) -> None:
        self._context = context
        self._owner = owner
        self._app = context.opened

    def populate_menu(self, menu: QMenu, detail: MeetingDetail, *, with_extract: bool) -> None:
        """Add an entry for each printable meeting document to a menu."""
        if with_extract:
            menu.addAction(_("Certified extract…"), partial(self.open_extract_dialog, detail))
        menu.addAction(_("List of decisions…"), partial(self.print_decisions, detail))
        menu.addAction(_("Voting papers…"), partial(self.print_voting_papers, detail))
        menu.addAction(_("Election ballots…"), partial(self.print_election_ballots, detail))

    def print_decisions(self, detail: MeetingDetail) -> None:
        """Open a print preview of the meeting's list of decisions."""
        self._preview(detail, _("List of decisions"), partial(self._app.minutes.print_decisions, detail.id))

    def print_voting_papers(self, detail: MeetingDetail) -> None:
        """Open a print preview of one voting paper per voter for each resolution still to be voted on."""
        app = self._app
        self._preview(
            detail,
            _("Voting papers"),
            lambda target, progress: app.minutes.print_resolution_ballots(detail.id, target, progress=progress),
        )

    def open_extract_dialog(self, detail: MeetingDetail) -> None:
        """Ask which resolutions go into a certified extract and who certifies it, then preview the extract."""
        app = self._app

        def read(_progress: object) -> tuple[QuotableMinutes, Sequence[SignerRow]]:
            return app.minute_book.extract_choices(detail.id), app.association.signers()

        act(self._context, read, on_done=lambda loaded: self._open_extract(detail, *loaded), owner=self._owner)

    def print_election_ballots(self, detail: MeetingDetail) -> None:
        """Open a print preview of an election's ballots, asking which election if there are several."""
        app = self._app
        act(
            self._context,
            lambda _p: [row for row in app.voting.elections(detail.id) if row.seats],
            on_done=partial(self._choose_election, detail),
            owner=self._owner,
        )

    def _open_extract(self, detail: MeetingDetail, minutes: QuotableMinutes, signers: Sequence[SignerRow]) -> None:
        if not minutes.votes and not minutes.decisions:
            self._context.notify(_("This meeting has no resolutions, so no extract can be created."), kind="refused")
            return
        dialog = ExtractDialog(self._owner, detail, minutes, signers)
        dialog.accepted.connect(lambda: self._preview(detail, _("Certified extract"), dialog.bind_choices(self._app)))
        dialog.open()

    def _choose_election(self, detail: MeetingDetail, elections: Sequence[ElectionRow]) -> None:
        if not elections:
            self._context.notify(
                _(
                    "No election has been set up. In the agenda, click “…” next to the item, then “Election and "
                    "candidates”."
                ),
                kind="refused",
            )
        elif len(elections) == 1:
            self._print_ballots(detail, elections[0])
        else:
            menu = PlainMenu(self._owner)
            for election in elections:
                menu.addAction(election.title, partial(self._print_ballots, detail, election))
            menu.popup(self._owner.mapToGlobal(self._owner.rect().center()))

    def _print_ballots(self, detail: MeetingDetail, election: ElectionRow) -> None:
        self._preview(detail, _("Ballots"), partial(self._app.minutes.print_ballots, election.id))

    def _preview(self, detail: MeetingDetail, title: str, work: PdfWriteFunction) -> None:
        name = f"{title} {detail.reference}"
        preview_print(
            self._context,
            self._owner,
            work,
            title=name,
            file_name=f"{detail.today.isoformat()} {for_document(name)}.pdf",
            progress_title=title,
        )
