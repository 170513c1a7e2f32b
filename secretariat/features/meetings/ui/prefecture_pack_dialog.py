"""Preview and save the folder of meeting documents for the prefecture and the bank."""

from __future__ import annotations

from pathlib import Path

from PySide6.QtCore import QSize
from PySide6.QtWidgets import QWidget

from secretariat.core.i18n import _
from secretariat.features.meetings.minute_book.rows import FilingPack
from secretariat.features.meetings.rows import MeetingDetail
from secretariat.features.meetings.ui.sign_approve_erratum_dialogs import build_icon_row
from secretariat.features.meetings.ui.statutes.attach_and_print_actions import attach_statutes
from secretariat.ui.actions import act
from secretariat.ui.context import UiContext
from secretariat.ui.dialogs.base import ModalDialog
from secretariat.ui.dialogs.file_chooser import ask_folder
from secretariat.ui.save_file import notify_file_saved
from secretariat.ui.widgets.basic_controls import label
from secretariat.ui.widgets.layout_containers import Panel, ScrollColumn


def open_prefecture_pack_dialog(context: UiContext, owner: QWidget, detail: MeetingDetail) -> None:
    """Generate a meeting's documents for the prefecture and the bank, then list them in a dialog."""
    register = context.opened.minute_book
    act(
        context,
        lambda _p: register.build_filing_pack(detail.id),
        owner=owner,
        title=_("Folder for the prefecture and the bank"),
        on_done=lambda pack: PrefecturePackDialog(context, owner, detail, pack).open(),
    )


class PrefecturePackDialog(ModalDialog):
    """List the files of the folder and the missing items.

    Missing items do not prevent saving; the folder's first page repeats them.
    """

    def __init__(self, context: UiContext, parent: QWidget, detail: MeetingDetail, pack: FilingPack) -> None:
        super().__init__(parent, _("Folder for the prefecture and the bank"), detail.title, size=QSize(600, 480))
        self._context, self._owner, self._pack = context, parent, pack
        listed = Panel("surface", margins=(0,), spacing=6)
        listed.add(
            label(_("In this folder"), "strong"),
            *(build_icon_row("file", "text2", name) for name, _bytes in pack.files),
        )
        if pack.missing:
            listed.add(8, label(_("Still to complete"), "strong"))
            listed.add(*(build_icon_row("alert", "warn", text) for text in pack.missing))
        content = Panel("surface", margins=(0,), spacing=0)
        content.add(listed, None)
        self.body.addWidget(ScrollColumn(content), 1)
        if not pack.has_statutes and not context.opened.store.is_read_only:
            self.attach = self.add_button(
                _("Attach the PDF of the statutes…"), on=lambda: self._attach_statutes(detail)
            )
        self.cancel = self.add_button(_("Cancel"), on=self.reject)
        self.submit_button = self.add_button(
            _("Save the folder…"), "primary", icon="folder", on=self.submit, is_default=True
        )
        self.submit_button.setFocus()

    def _attach_statutes(self, detail: MeetingDetail) -> None:
        """Attach the PDF of the statutes in force after the meeting, then generate the folder again."""
        context, owner = self._context, self._owner
        self.reject()
        attach_statutes(context, owner, detail.held_on, lambda error: context.notify(str(error), kind="refused"))
        open_prefecture_pack_dialog(context, owner, detail)

    def submit(self) -> None:
        """Ask for a destination and write the documents to a new folder in it."""
        context, owner, pack = self._context, self._owner, self._pack
        if (parent := ask_folder(self, _("Where to put the folder"))) is None:
            return
        self.accept()

        def done(folder: Path) -> None:
            notify_file_saved(context, owner, _("“{name}” saved", name=folder.name), folder / pack.files[0][0])

        register = context.opened.minute_book
        act(context, lambda _p: register.write_filing_pack(pack, parent), lane="files", on_done=done, owner=owner)
