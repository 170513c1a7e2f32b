"""The folder for the prefecture and the bank: what it holds and what it lacks, before it is written."""

from __future__ import annotations

from pathlib import Path

from PySide6.QtCore import QSize
from PySide6.QtWidgets import QWidget

from secretariat.base.i18n import _
from secretariat.meetings.register.rows import Pack
from secretariat.meetings.rows import MeetingSheet
from secretariat.ui.act import act
from secretariat.ui.context import UiContext
from secretariat.ui.dialogs.base import SheetDialog
from secretariat.ui.dialogs.files import ask_folder
from secretariat.ui.meetings.minutes_dialogs import point
from secretariat.ui.statutes.papers import attach_statutes
from secretariat.ui.widgets.basics import label
from secretariat.ui.widgets.panels import Panel, ScrollColumn
from secretariat.ui.written import say_written


def ask_pack(context: UiContext, owner: QWidget, sheet: MeetingSheet) -> None:
    """Make the papers, then show them by their names."""
    register = context.opened.register
    act(
        context,
        lambda _p: register.pack(sheet.id),
        owner=owner,
        title=_("Folder for the prefecture and the bank"),
        on_done=lambda pack: PackDialog(context, owner, sheet, pack).open(),
    )


class PackDialog(SheetDialog):
    """What is lacking does not keep the folder from being written: its first page says it again."""

    def __init__(self, context: UiContext, parent: QWidget, sheet: MeetingSheet, pack: Pack) -> None:
        super().__init__(parent, _("Folder for the prefecture and the bank"), sheet.title, size=QSize(600, 480))
        self._context, self._owner, self._pack = context, parent, pack
        listed = Panel("surface", margins=(0,), spacing=6)
        listed.add(label(_("In this folder"), "strong"), *(point("file", "text2", name) for name, _bytes in pack.files))
        if pack.lacks:
            listed.add(8, label(_("Still to complete"), "strong"))
            listed.add(*(point("alert", "warn", each) for each in pack.lacks))
        whole = Panel("surface", margins=(0,), spacing=0)
        whole.add(listed, None)
        self.body.addWidget(ScrollColumn(whole), 1)
        if not pack.has_statutes and not context.opened.store.is_read_only:
            self.attach = self.add_button(_("Attach the PDF of the statutes…"), on=lambda: self._attach(sheet))
        self.cancel = self.add_button(_("Cancel"), on=self.reject)
        self.verb = self.add_button(_("Save the folder…"), "primary", icon="folder", on=self.submit, is_default=True)
        self.verb.setFocus()

    def _attach(self, sheet: MeetingSheet) -> None:
        """The statutes as the meeting left them; the folder is made again behind that."""
        context, owner = self._context, self._owner
        self.reject()
        attach_statutes(context, owner, sheet.held_on, lambda refusal: context.notify(str(refusal), kind="refused"))
        ask_pack(context, owner, sheet)

    def submit(self) -> None:
        """Ask where, and write a new folder there."""
        context, owner, pack = self._context, self._owner, self._pack
        if (parent := ask_folder(self, _("Where to put the folder"))) is None:
            return
        self.accept()

        def done(folder: Path) -> None:
            say_written(context, owner, _("“{name}” saved", name=folder.name), folder / pack.files[0][0])

        register = context.opened.register
        act(context, lambda _p: register.write_pack(pack, parent), lane="files", on_done=done, owner=owner)
