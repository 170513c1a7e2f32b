"""Paint the QR code of the check-in link."""

from __future__ import annotations

from PySide6.QtCore import QRect, Qt
from PySide6.QtGui import QImage, QPainter, QPaintEvent
from PySide6.QtWidgets import QWidget

from secretariat.core.i18n import _
from secretariat.pdf.qr import QUIET_MODULES, qr_code

CODE_SIDE = 264


class LinkQrCode(QWidget):
    """Paint a link's QR code, black on white in any theme, with whole pixels per module."""

    def __init__(self) -> None:
        super().__init__()
        self.link = ""
        self.setFixedSize(CODE_SIDE, CODE_SIDE)
        self.setAccessibleName(_("QR code of the check-in link"))

    def set_link(self, link: str) -> None:
        """Show the QR code of a link, or nothing for an empty link."""
        self.link = link
        self.update()

    def paintEvent(self, event: QPaintEvent) -> None:
        """Paint the link's QR code in black on white, aligned on device pixels."""
        if not self.link:
            return

        code = qr_code(self.link)
        ratio = self.devicePixelRatioF()
        image = QImage(code.bitmap, code.size, code.size, (code.size + 7) // 8, QImage.Format.Format_Mono)
        image.setColorTable([0xFFFFFFFF, 0xFF000000])

        whole = int(CODE_SIDE * ratio)
        side = whole // (code.size + 2 * QUIET_MODULES) * code.size

        painter = QPainter(self)
        painter.fillRect(self.rect(), Qt.GlobalColor.white)
        painter.scale(1 / ratio, 1 / ratio)
        painter.drawImage(QRect((whole - side) // 2, (whole - side) // 2, side, side), image)
        painter.end()
