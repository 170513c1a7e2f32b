"""Print a meeting's extracts, decisions and ballots, and prepare its folder for the prefecture."""

from __future__ import annotations

import re
from collections.abc import Sequence
from functools import partial
from pathlib import Path
from typing import Any

from PySide6.QtCore import QSize, Signal
from PySide6.QtWidgets import QCheckBox, QLineEdit, QMenu, QWidget

from secretariat.core.i18n import _, for_document, ngettext, pgettext
from secretariat.core.locale_formatting import format_list
from secretariat.core.roles import Permission
from secretariat.features.association.rows import SignatoryRow
from secretariat.features.meetings.finished_minutes.rows import FilingPack
from secretariat.features.meetings.minutes.documents.quotable_minutes import (
    WHOLE_TEXT_NOTICE,
    VotePassage,
    needs_whole_text,
)
from secretariat.features.meetings.rows import MeetingDetail
from secretariat.features.meetings.ui.icon_row import build_icon_row
from secretariat.features.meetings.ui.statutes.questionnaire_dialog import attach_statutes
from secretariat.features.meetings.voting.rows import ElectionRow
from secretariat.ui.actions import act
from secretariat.ui.context import UiContext
from secretariat.ui.dialogs.base import ModalDialog
from secretariat.ui.dialogs.file_chooser import ask_folder
from secretariat.ui.pdf_output import PdfWriteFunction, preview_print
from secretariat.ui.permissions import needs
from secretariat.ui.save_file import notify_file_saved
from secretariat.ui.widgets.ampersand_safe_controls import PlainMenu
from secretariat.ui.widgets.basic_controls import button, column, fill_layout, label, row, wrap_layout
from secretariat.ui.widgets.layout_containers import Panel, ScrollColumn
from secretariat.ui.widgets.name_picker import build_text_picker
from secretariat.ui.widgets.validated_form_grid import FormWidget

_SIZE = QSize(640, 560)
_ELECTIONS = 0  # key of the elections check box among the resolution numbers
_MAX_CHECKBOX_LENGTH = 72


class MeetingPrintActions:
    """Open the documents of a meeting in the print preview, where they can be printed or saved."""

    def __init__(self, context: UiContext, owner: QWidget) -> None:
        self._context = context
        self._owner = owner
        self._app = context.opened

    def populate_menu(self, menu: QMenu, detail: MeetingDetail) -> None:
        """Add an entry for each printable meeting document to a menu."""
        menu.addAction(_("Certified extract…"), partial(self.open_extract_dialog, detail))
        menu.addAction(_("List of decisions…"), partial(self.print_decisions, detail))
        menu.addAction(_("Voting papers…"), partial(self.print_voting_papers, detail))
        menu.addAction(_("Election ballots…"), partial(self.print_election_ballots, detail))

    def print_decisions(self, detail: MeetingDetail) -> None:
        """Open a print preview of the meeting's list of decisions."""
        app = self._app
        self._preview(
            detail,
            _("List of decisions"),
            lambda target, progress: app.minutes.print_decisions(detail.id, target, progress),
        )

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

        def read(_progress: object) -> Any:
            votes = app.minute_book.extract_choices(detail.id)
            resolutions = [vote for vote in votes if vote.number is not None]
            elections = [vote for vote in votes if vote.number is None]
            return resolutions, app.association.signatories(), elections

        act(self._context, read, on_done=partial(self._open_extract, detail), owner=self._owner)

    def print_election_ballots(self, detail: MeetingDetail) -> None:
        """Open a print preview of an election's ballots, asking which election if there are several."""
        app = self._app
        act(
            self._context,
            lambda _p: app.voting.elections(detail.id),
            on_done=partial(self._choose_election, detail),
            owner=self._owner,
        )

    def _open_extract(self, detail: MeetingDetail, loaded: Any) -> None:
        resolutions, signatories, elections = loaded
        if not resolutions and not elections:
            self._context.notify(_("This meeting has no resolutions, so no extract can be created."), kind="refused")
            return
        dialog = ExtractDialog(self._owner, detail, resolutions, signatories, elections)
        dialog.chosen.connect(partial(self._print_extract, detail))
        dialog.open()

    def _print_extract(
        self, detail: MeetingDetail, numbers: tuple[int, ...], with_elections: bool, name: str, quality: str
    ) -> None:
        app = self._app
        self._preview(
            detail,
            _("Certified extract"),
            lambda target, progress: app.minute_book.print_extract(
                detail.id, numbers, target, with_elections=with_elections, name=name, quality=quality, progress=progress
            ),
        )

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
        app = self._app
        self._preview(
            detail, _("Ballots"), lambda target, progress: app.minutes.print_ballots(election.id, target, progress)
        )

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


class ExtractDialog(ModalDialog):
    """Ask for the contents and the signatory of a certified extract of the minutes.

    ``chosen`` emits ``(resolution numbers, whether to include elections, signatory's name, signatory's title)``.
    """

    chosen = Signal(tuple, bool, str, str)

    def __init__(
        self,
        parent: QWidget,
        detail: MeetingDetail,
        resolutions: Sequence[VotePassage],
        signatories: Sequence[SignatoryRow],
        elections: Sequence[VotePassage] = (),
    ) -> None:
        super().__init__(parent, _("Certified extract"), detail.title, size=_SIZE)
        self._signatory_titles = {signatory.name: signatory.title for signatory in signatories}
        secretary = detail.minutes.secretary
        if secretary:
            self._signatory_titles.setdefault(secretary, _("Secretary of the meeting"))

        self.boxes = {
            resolution.number: _build_checkbox(
                _("No. {number}: {title}", number=resolution.number, title=resolution.title),
                re.sub(r"[*\\]", "", resolution.text) or resolution.title,  # without its Markdown marks
            )
            for resolution in resolutions
            if resolution.number is not None
        }
        if elections:
            titles = format_list([election.title for election in elections])
            self.boxes[_ELECTIONS] = _build_checkbox(titles, _("Candidates, votes, and who is elected"))
        self._votes = (*resolutions, *elections)
        self.whole_text_warning = wrap_layout(column(build_icon_row("alert", "warn", _(WHOLE_TEXT_NOTICE))))
        holder = Panel("card", margins=(12, 8, 12, 8), spacing=6)
        holder.add(*self.boxes.values(), None)

        self.all = button(pgettext("resolutions", "All"), "link", compact=True)
        self.none = button(pgettext("resolutions", "None"), "link", compact=True)
        self.all.clicked.connect(lambda: self._set_all_checked(is_ticked=True))
        self.none.clicked.connect(lambda: self._set_all_checked(is_ticked=False))
        self.all.setAccessibleName(_("Select all resolutions"))
        self.none.setAccessibleName(_("Deselect all resolutions"))
        self.count = label("", "small")

        self.name = build_text_picker(self._signatory_titles)
        self.quality = QLineEdit()
        self.name.value_changed.connect(lambda: self._fill_signatory_title(self.name.text()))
        self.name.editingFinished.connect(lambda: self._fill_signatory_title(self.name.text()))
        form = FormWidget()
        form.add("name", _("Certified by"), self.name, 6, required=True)
        form.add("quality", _("Position held"), self.quality, 6)
        self.form = form

        fill_layout(
            self.body,
            row(label(_("Resolutions"), "field"), self.count, None, self.all, self.none),
            (ScrollColumn(holder), 1),
            self.whole_text_warning,
            form,
        )
        self.submit_button = self.add_form_buttons(_("Show the extract"), icon="file", on=self.submit, is_default=True)

        form.submitted.connect(self.submit)
        for box in self.boxes.values():
            box.toggled.connect(lambda _is_on: self._update_count())

        default = next((signatory.name for signatory in signatories if signatory.is_default), secretary)
        form.set_values({"name": default, "quality": self._signatory_titles.get(default, "")})
        self._update_count()
        next(iter(self.boxes.values())).setFocus()

    def selected_numbers(self) -> tuple[int, ...]:
        """Return the numbers of the ticked resolutions."""
        return tuple(number for number, box in self.boxes.items() if box.isChecked() and number != _ELECTIONS)

    def submit(self) -> None:
        """Close the dialog and emit ``chosen`` if the form is valid and at least one box is ticked."""
        if self.form.validate_all() and self.submit_button.isEnabled():
            self.accept()
            with_elections = _ELECTIONS in self.boxes and self.boxes[_ELECTIONS].isChecked()
            self.chosen.emit(
                self.selected_numbers(), with_elections, self.name.text().strip(), self.quality.text().strip()
            )

    def _set_all_checked(self, *, is_ticked: bool) -> None:
        for box in self.boxes.values():
            box.setChecked(is_ticked)

    def _fill_signatory_title(self, name: str) -> None:
        title = self._signatory_titles.get(name.strip())
        if title is not None:
            self.quality.setText(title)

    def _update_count(self) -> None:
        count = sum(box.isChecked() for box in self.boxes.values())
        self.count.setText(ngettext("{count} resolution selected", "{count} resolutions selected", count))
        self.submit_button.setEnabled(count > 0)

        chosen = [vote for vote in self._votes if self.boxes[vote.number or _ELECTIONS].isChecked()]
        self.whole_text_warning.setVisible(needs_whole_text(chosen))


def _build_checkbox(text: str, tip: str) -> QCheckBox:
    elided = text if len(text) <= _MAX_CHECKBOX_LENGTH else f"{text[: _MAX_CHECKBOX_LENGTH - 1].rstrip()}…"
    checkbox = QCheckBox(elided.replace("&", "&&"))
    checkbox.setToolTip(tip)
    checkbox.setAccessibleName(text)
    return checkbox


def open_prefecture_pack_dialog(context: UiContext, owner: QWidget, detail: MeetingDetail) -> None:
    """Generate a meeting's documents for the prefecture and the bank, then list them in a dialog."""
    minute_book = context.opened.minute_book
    act(
        context,
        lambda _p: minute_book.build_filing_pack(detail.id),
        owner=owner,
        title=_("Documents for the prefecture and the bank"),
        on_done=lambda pack: PrefecturePackDialog(context, owner, detail, pack).open(),
    )


class PrefecturePackDialog(ModalDialog):
    """List the files of the folder and the missing items.

    Missing items do not prevent saving; the folder's first page repeats them.
    """

    help_page = "ag-declarer"

    def __init__(self, context: UiContext, parent: QWidget, detail: MeetingDetail, pack: FilingPack) -> None:
        super().__init__(parent, _("Documents for the prefecture and the bank"), detail.title, size=QSize(600, 480))
        self._context = context
        self._owner = parent
        self._pack = pack

        listed = Panel("surface", margins=(0,), spacing=6)
        listed.add(
            label(_("In this folder"), "strong"),
            *(build_icon_row("file", "text2", name) for name, _bytes in pack.files),
        )
        if pack.missing:
            listed.add(8, label(_("To be completed"), "strong"))
            listed.add(*(build_icon_row("alert", "warn", text) for text in pack.missing))
        content = Panel("surface", margins=(0,), spacing=0)
        content.add(listed, None)
        self.body.addWidget(ScrollColumn(content), 1)

        if not pack.has_statutes:
            self.attach = self.add_button(
                _("Attach the PDF of the statutes…"),
                on=lambda: self._attach_statutes(detail),
                needs=Permission.SECRETARIAT,
            )
        self.submit_button = self.add_form_buttons(
            _("Save the folder…"), icon="folder", on=self.submit, is_default=True
        )
        self.submit_button.setFocus()

    @needs(Permission.SECRETARIAT)
    def _attach_statutes(self, detail: MeetingDetail) -> None:
        """Attach the PDF of the statutes in force after the meeting, then generate the folder again."""
        context = self._context
        owner = self._owner
        self.reject()
        attach_statutes(context, owner, detail.held_on, lambda error: context.notify(str(error), kind="refused"))
        open_prefecture_pack_dialog(context, owner, detail)

    def submit(self) -> None:
        """Ask for a destination and write the documents to a new folder in it."""
        context = self._context
        owner = self._owner
        pack = self._pack
        if (parent := ask_folder(self, _("Choose where to save the folder"))) is None:
            return
        self.accept()

        def on_saved(folder: Path) -> None:
            first_file_name, _content = pack.files[0]
            notify_file_saved(context, owner, _("“{name}” saved", name=folder.name), folder / first_file_name)

        minute_book = context.opened.minute_book
        act(
            context, lambda _p: minute_book.write_filing_pack(pack, parent), lane="files", on_done=on_saved, owner=owner
        )
