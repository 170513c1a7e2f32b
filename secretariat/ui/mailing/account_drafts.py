"""Where drafts are written: said once, in the sheet of the account."""

from __future__ import annotations

from pathlib import Path

from PySide6.QtWidgets import QLineEdit

from secretariat.base.errors import SecretariatError
from secretariat.base.folders import documents_folder
from secretariat.base.i18n import _
from secretariat.ui.dialogs.files import ask_folder
from secretariat.ui.mailing.desk_senders import Senders
from secretariat.ui.widgets.basics import button
from secretariat.ui.widgets.form import Form


class DraftsFolder(Form):
    """Proposes a folder among the documents; « Choisir » takes another."""

    def __init__(self, senders: Senders) -> None:
        super().__init__()
        self._senders = senders
        self._path = QLineEdit(readOnly=True)
        field = self.add("folder", _("Folder"), self._path, help=_("One .eml file for each person, by name."))
        self.choose = button(_("Choose…"), "link", on=self._choose, compact=True)
        field.add_link(self.choose)
        self.finish()
        self._show(senders.folder or documents_folder() / "Secrétariat" / _("Drafts"))

    def _show(self, folder: Path) -> None:
        self._folder = folder
        self._path.setText(" › ".join(folder.parts[-3:]))
        self._path.setToolTip(str(folder))

    def _choose(self) -> None:
        if (folder := ask_folder(self, _("Folder for the drafts"))) is not None:
            self._show(folder)

    def keep(self) -> bool:
        """Make the folder and keep it for this seat; false, with the reason below it, when it cannot be made."""
        try:
            self._senders.keep_folder(self._folder)
        except SecretariatError as refusal:
            self.set_error("folder", str(refusal))
            return False
        return True
