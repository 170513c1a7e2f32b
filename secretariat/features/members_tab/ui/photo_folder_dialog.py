"""Import the members' photographs from a folder."""

from __future__ import annotations

from PySide6.QtCore import QSize
from PySide6.QtWidgets import QPlainTextEdit, QWidget

from secretariat.core.i18n import _
from secretariat.features.members.photos_service import PhotoImportReport
from secretariat.ui.actions import act
from secretariat.ui.context import UiContext
from secretariat.ui.dialogs import file_chooser
from secretariat.ui.dialogs.base import ModalDialog
from secretariat.ui.widgets.basic_controls import fill_layout, label, with_accessible_name


class PhotoFolderDialog(ModalDialog):
    """Explain how to name the pictures and import their folder. It stays open to list those that were left out."""

    help_page = "photos"

    def __init__(self, parent: QWidget, context: UiContext) -> None:
        super().__init__(parent, _("Photos of the members"), size=QSize(620, 220))
        self.context = context

        hint = _(
            "Put the photos in one folder, and give each the member’s name or number, such as “Anne Roy.jpg” or "
            "“42.jpg”. They replace the current photos of these members."
        )
        self.outcome = label("", "strong", wrap=True)
        self.problems = with_accessible_name(QPlainTextEdit(), _("Some pictures were left out."))
        self.problems.setReadOnly(True)
        self.problems.setTabChangesFocus(True)
        fill_layout(self.body, label(hint, "muted", wrap=True), self.outcome, (self.problems, 1))
        self.outcome.hide()
        self.problems.hide()

        self.choose = self.add_form_buttons(
            _("Choose a folder…"), icon="folder", on=self._choose_folder, is_default=True
        )
        self.choose.setFocus()

    def _choose_folder(self) -> None:
        photos = self.context.opened.photos
        folder = file_chooser.ask_folder(self, self.windowTitle())
        if folder is not None:
            act(
                self.context,
                lambda progress: photos.import_folder(folder, progress),
                on_done=self._show_report,
                on_refused=lambda error: self._show_report(PhotoImportReport(count=0, problems=(str(error),))),
                title=self.windowTitle(),
                owner=self,
            )

    def _show_report(self, report: PhotoImportReport) -> None:
        if not report.problems:
            self.accept()
            return

        self.outcome.setText(report.format_count())
        self.problems.setPlainText("\n".join(report.problems))
        self.outcome.show()
        self.problems.show()
        self.set_preferred_size(QSize(620, 440))
