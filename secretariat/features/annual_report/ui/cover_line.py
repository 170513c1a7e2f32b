"""Show and change the photo of the report's cover."""

from __future__ import annotations

from pathlib import Path

from PySide6.QtCore import QSize, Qt
from PySide6.QtGui import QImage, QPixmap
from PySide6.QtWidgets import QLabel, QWidget

from secretariat.application import Application
from secretariat.core.i18n import _
from secretariat.core.roles import Permission
from secretariat.features.annual_report.rows import AnnualReport
from secretariat.ui.actions import act
from secretariat.ui.context import UiContext
from secretariat.ui.live_query import LiveQuery
from secretariat.ui.permissions import needs
from secretariat.ui.widgets.basic_controls import button, icon_button, row, with_accessible_name

_THUMBNAIL = QSize(48, 36)


class ReportCoverLine(QWidget):
    """A thumbnail of the cover photo, with the buttons that choose and remove it."""

    def __init__(self, context: UiContext) -> None:
        super().__init__()
        self._context = context
        self._live = LiveQuery(self, context)
        self._report: AnnualReport | None = None

        self.thumbnail = with_accessible_name(QLabel(), _("Cover photo"))
        self.choose_button = button(_("Cover photo…"), "link", icon="edit", compact=True, on=self._choose)
        self.remove_button = icon_button("trash", _("Remove the photo"), on=self._remove)
        self.setLayout(row(self.thumbnail, self.choose_button, None, self.remove_button, spacing=4))
        self.thumbnail.hide()
        self.remove_button.hide()

    def show_report(self, report: AnnualReport) -> None:
        def load_thumbnail(app: Application) -> QImage:
            image = QImage()
            if not image.loadFromData(app.pictures.load(report.cover).get(report.cover, b"")):
                return image
            return image.scaled(
                _THUMBNAIL, Qt.AspectRatioMode.KeepAspectRatio, Qt.TransformationMode.SmoothTransformation
            )

        if report.cover and (self._report is None or self._report.cover != report.cover):
            self._live.set_query(load_thumbnail, lambda image: self.thumbnail.setPixmap(QPixmap.fromImage(image)))
        self._report = report
        self.thumbnail.setVisible(bool(report.cover))
        self.choose_button.setEnabled(report.frozen_on is None)
        self.remove_button.setVisible(bool(report.cover) and report.frozen_on is None)

    @needs(Permission.COMMON)
    def _choose(self) -> None:
        if file := self._context.ask_open(self, _("Cover photo"), [(_("Images"), "*.png *.jpg *.jpeg")]):
            self._save(file)

    @needs(Permission.COMMON)
    def _remove(self) -> None:
        self._save(None)

    def _save(self, file: Path | None) -> None:
        if self._report is not None:
            service = self._context.opened.annual_report
            year = self._report.year
            act(self._context, lambda _progress: service.set_cover(year, file), owner=self)
