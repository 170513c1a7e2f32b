"""Let the user choose the folder that receives the drafts of e-mails."""

from __future__ import annotations

from pathlib import Path

from PySide6.QtWidgets import QLineEdit

from secretariat.core.errors import SecretariatError
from secretariat.core.i18n import _
from secretariat.core.user_dirs import documents_folder
from secretariat.features.mail.ui.composer.sender_selection import SenderSettings
from secretariat.ui.dialogs.file_chooser import ask_folder
from secretariat.ui.widgets.basic_controls import (
    button,
)
from secretariat.ui.widgets.validated_form_grid import FormWidget


class DraftsFolderForm(FormWidget):
    """Let the user choose the drafts folder, by default inside the documents folder."""

    def __init__(self, senders: SenderSettings) -> None:
        super().__init__()
        self._senders = senders
        self._path = QLineEdit(readOnly=True)
        field = self.add(
            "folder", _("Folder"), self._path, help=_("This folder will contain one .eml file per recipient.")
        )
        self.choose = button(_("Choose…"), "link", on=self._choose, compact=True)
        field.add_link(self.choose)
        self.finish()
        self._set_folder(senders.folder or documents_folder() / "Secrétariat" / _("Drafts"))

    def _set_folder(self, folder: Path) -> None:
        self._folder = folder
        self._path.setText(" › ".join(folder.parts[-3:]))
        self._path.setToolTip(str(folder))

    def _choose(self) -> None:
        if (folder := ask_folder(self, _("Folder for the drafts"))) is not None:
            self._set_folder(folder)

    def save_folder(self) -> bool:
        """Create the drafts folder and save it for this workstation; on failure show why and return false."""
        try:
            self._senders.set_folder(self._folder)
        except SecretariatError as error:
            self.set_error("folder", str(error))
            return False
        return True
