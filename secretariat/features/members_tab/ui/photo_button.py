"""Show a member's photograph at the top of the record."""

from __future__ import annotations

from PySide6.QtCore import Qt
from PySide6.QtGui import QImage, QPainter, QPaintEvent

from secretariat.core.i18n import _
from secretariat.ui import theme
from secretariat.ui.icons import icon_pixmap
from secretariat.ui.widgets.row_button import RowButton

_WIDTH = 55
_HEIGHT = 69
_FOCUS_MARGIN = 3
_ICON_SIZE = 24


class PhotoButton(RowButton):
    """Show a portrait, or a silhouette that invites the user to add one."""

    def __init__(self) -> None:
        super().__init__()
        self._image = QImage()
        self.setFixedSize(theme.current().px(_WIDTH), theme.current().px(_HEIGHT))
        self.setCursor(Qt.CursorShape.PointingHandCursor)
        self.set_photo(None)

    @property
    def has_photo(self) -> bool:
        return not self._image.isNull()

    def set_photo(self, photo: bytes | None) -> None:
        """Show a stored portrait, which the sandbox has re-encoded."""
        self._image = QImage.fromData(photo) if photo else QImage()
        self.setAccessibleName(_("Change the photo") if photo else _("Add a photo"))
        self.setToolTip(self.accessibleName())
        self.update()

    def paintEvent(self, event: QPaintEvent) -> None:
        """Paint the portrait or the silhouette inside the focus ring."""
        super().paintEvent(event)
        look = theme.current()
        ratio = self.devicePixelRatioF()
        frame = self.rect().adjusted(_FOCUS_MARGIN, _FOCUS_MARGIN, -_FOCUS_MARGIN, -_FOCUS_MARGIN)

        painter = QPainter(self)
        if self.has_photo:
            smooth = Qt.TransformationMode.SmoothTransformation
            painter.drawImage(frame, self._image.scaledToHeight(round(frame.height() * ratio), smooth))
        else:
            painter.fillRect(frame, look.color("accent_soft"))
            silhouette = icon_pixmap("user", "accent_text", _ICON_SIZE, ratio)
            painter.drawPixmap((self.width() - _ICON_SIZE) // 2, self.height() // 5, silhouette)
            painter.setPen(look.color("accent_text"))
            painter.setFont(look.font("small"))
            painter.drawText(frame.adjusted(0, frame.height() // 2, 0, 0), Qt.AlignmentFlag.AlignCenter, _("Photo"))
        painter.end()
