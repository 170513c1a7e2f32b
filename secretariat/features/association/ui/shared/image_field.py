"""Choose and preview an image, such as a logo or a signature."""

from __future__ import annotations

from PySide6.QtCore import QSize, Qt, Signal
from PySide6.QtGui import QPainter, QPaintEvent, QPixmap
from PySide6.QtWidgets import QWidget

from secretariat.core.errors import InfrastructureError, UserError
from secretariat.core.i18n import _
from secretariat.db.attachments import read_attachment_file
from secretariat.ui import theme
from secretariat.ui.context import UiContext
from secretariat.ui.icons import icon_pixmap
from secretariat.ui.widgets.basic_controls import button, column, row


class ImageField(QWidget):
    """Preview and choose an image. ``chosen`` emits its bytes, or None when it is removed."""

    chosen = Signal(object)
    refused = Signal(str)

    def __init__(self, context: UiContext, title: str, size: QSize) -> None:
        super().__init__()
        self._context = context
        self._title = title

        self.preview = ImagePreview(title, size)
        self.choose_button = button(_("Choose…"), icon="upload", on=self._choose, compact=True)
        self.remove_button = button(_("Remove"), "quiet", icon="trash", on=lambda: self.chosen.emit(None), compact=True)
        for action_button in (self.choose_button, self.remove_button):
            action_button.setAccessibleName(f"{title} : {action_button.text()}")

        layout = row(self.preview, column(self.choose_button, self.remove_button, None, spacing=4), None, spacing=12)
        layout.setContentsMargins(0, 0, 0, 0)
        self.setLayout(layout)

    def show_image(self, content: bytes | None) -> None:
        """Show an image, or an empty frame."""
        self.preview.show_image(content)
        self.remove_button.setVisible(content is not None)

    def _choose(self) -> None:
        file = self._context.ask_open(self, self._title, [(_("Images"), "*.png *.jpg *.jpeg")])
        if file is None:
            return

        try:
            content = read_attachment_file(file)
        except (UserError, InfrastructureError) as error:
            self.refused.emit(str(error))
            return
        self.chosen.emit(content)


class ImagePreview(QWidget):
    """Show an image scaled to its frame, on a white background as in print."""

    def __init__(self, name: str, size: QSize) -> None:
        super().__init__()
        self._pixmap = QPixmap()
        self.setFixedSize(size)
        self.setAccessibleName(name)

    def show_image(self, content: bytes | None) -> None:
        """Show an image from its bytes, or a placeholder for None."""
        self._pixmap = QPixmap()
        if content is not None:
            self._pixmap.loadFromData(content)
        self.update()

    def image_size(self) -> QSize:
        """Return the image's size in pixels, which is empty without an image."""
        return self._pixmap.size()

    def paintEvent(self, event: QPaintEvent) -> None:
        """Paint the image scaled to fit its frame, or a placeholder icon."""
        look = theme.current()
        painter = QPainter(self)
        painter.setRenderHints(QPainter.RenderHint.Antialiasing | QPainter.RenderHint.SmoothPixmapTransform)
        painter.setPen(look.color("border_strong"))
        painter.setBrush(Qt.GlobalColor.white if not self._pixmap.isNull() else look.color("window"))
        painter.drawRoundedRect(self.rect().toRectF().adjusted(0.5, 0.5, -0.5, -0.5), 6, 6)

        bounds = self.rect().adjusted(8, 8, -8, -8)
        if self._pixmap.isNull():
            mark = icon_pixmap("sign", "text3", 24, self.devicePixelRatioF())
            painter.drawPixmap(bounds.center().x() - 12, bounds.center().y() - 12, mark)
        else:
            size = self._pixmap.size().scaled(bounds.size(), Qt.AspectRatioMode.KeepAspectRatio)
            left = bounds.left() + (bounds.width() - size.width()) // 2
            top = bounds.top() + (bounds.height() - size.height()) // 2
            painter.drawPixmap(left, top, size.width(), size.height(), self._pixmap)
        painter.end()
