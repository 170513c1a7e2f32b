"""Show a member's card in each design, side by side, and its back."""

from __future__ import annotations

from PySide6.QtCore import QRectF, QSize, Qt, Signal
from PySide6.QtGui import QBrush, QImage, QPainter, QPaintEvent, QPen, QTransform
from PySide6.QtWidgets import QAbstractButton, QSizePolicy, QWidget

from secretariat.core.i18n import _
from secretariat.core.progress import Progress
from secretariat.features.association.rows import CardDesign
from secretariat.features.members.card_content import CardIssuer, CardStyle, MembershipCard
from secretariat.features.members.membership_card_pdf import build_design_samples
from secretariat.pdf.label_sheet_geometry import LabelSheet
from secretariat.pdf.page_rasterizer import render_pdf_page
from secretariat.pdf.styles import MM
from secretariat.ui import theme
from secretariat.ui.widgets.basic_controls import row
from secretariat.ui.widgets.pdf_preview import rendered_page_to_image

_PIXELS_PER_MM = 6
_TILE_HEIGHT = 164
_TILE_PADDING = 7


def render_samples(issuer: CardIssuer, card: MembershipCard, sheet: LabelSheet, progress: Progress) -> list[QImage]:
    """Render a card in each ``CardDesign``, then its back. Runs outside the GUI thread."""
    page = render_pdf_page(build_design_samples(issuer, card, sheet), 0, _PIXELS_PER_MM / MM, progress)
    image = rendered_page_to_image(page)
    width = round(sheet.width * _PIXELS_PER_MM)
    height = round(sheet.height * _PIXELS_PER_MM)
    return [image.copy(0, rank * height + 1, width, height - 2) for rank in range(len(CardDesign) + 1)]


class CardTile(QAbstractButton):
    """The picture of a card above its caption, framed while it is the chosen design."""

    def __init__(self, caption: str) -> None:
        super().__init__()
        self.image = QImage()
        self.setText(caption)
        self.setFocusPolicy(Qt.FocusPolicy.StrongFocus)
        self.setCursor(Qt.CursorShape.PointingHandCursor)
        self.setSizePolicy(QSizePolicy.Policy.Expanding, QSizePolicy.Policy.Fixed)

    def sizeHint(self) -> QSize:
        return QSize(100, _TILE_HEIGHT)

    def nextCheckState(self) -> None:
        """Leave the state alone on a click: it shows the design that is saved."""

    def paintEvent(self, event: QPaintEvent) -> None:
        look = theme.current()
        painter = QPainter(self)
        painter.setRenderHint(QPainter.RenderHint.Antialiasing)
        bounds = self.rect().toRectF().adjusted(1, 1, -1, -1)
        if self.isChecked() or self.hasFocus():
            painter.setPen(QPen(look.color("focus" if self.hasFocus() else "accent"), 2))
            painter.setBrush(look.color("accent_soft" if self.isChecked() else "surface"))
            painter.drawRoundedRect(bounds, 8, 8)

        metrics = self.fontMetrics()
        caption_top = bounds.bottom() - metrics.height() - 4
        caption = metrics.elidedText(self.text(), Qt.TextElideMode.ElideRight, int(bounds.width()))
        painter.setPen(look.color("accent_text" if self.isChecked() else "text"))
        painter.drawText(QRectF(0, caption_top, self.width(), metrics.height()), Qt.AlignmentFlag.AlignCenter, caption)

        if not self.image.isNull():
            room = bounds.adjusted(_TILE_PADDING, _TILE_PADDING, -_TILE_PADDING, 0)
            room.setBottom(caption_top - 2)
            self._paint_card(painter, room)
        painter.end()

    def _paint_card(self, painter: QPainter, room: QRectF) -> None:
        ratio = self.devicePixelRatioF()
        scaled = self.image.scaled(
            (room.size() * ratio).toSize(),
            Qt.AspectRatioMode.KeepAspectRatio,
            Qt.TransformationMode.SmoothTransformation,
        )
        card = QRectF(0, 0, scaled.width() / ratio, scaled.height() / ratio)
        card.moveCenter(room.center())
        card.moveTo(round(card.left()), round(card.top()))

        brush = QBrush(scaled)
        brush.setTransform(QTransform.fromTranslate(card.left(), card.top()).scale(1 / ratio, 1 / ratio))
        painter.setBrush(brush)
        painter.setPen(theme.current().color("border_strong"))
        painter.drawRoundedRect(card.adjusted(0.5, 0.5, -0.5, -0.5), 5, 5)


class CardDesignChooser(QWidget):
    """A row of sample cards. ``chosen`` emits the ``CardDesign`` that is clicked."""

    chosen = Signal(object)

    def __init__(self) -> None:
        super().__init__()
        self.tiles = {design: CardTile(_(design.label)) for design in CardDesign}
        for tile in self.tiles.values():
            tile.setCheckable(True)
            tile.clicked.connect(self._emit_clicked_design)
        self.back_tile = CardTile(_("Back of the card"))
        self.setLayout(row(*self.tiles.values(), self.back_tile, spacing=4))
        self.back_tile.hide()

    def show_style(self, style: CardStyle) -> None:
        """Frame the chosen design, and show the back if there is one."""
        for design, tile in self.tiles.items():
            tile.setChecked(design is style.design)
        caption = _(CardDesign.PICTURE.label) if style.picture else _("Choose a picture…")
        self.tiles[CardDesign.PICTURE].setText(caption)
        self.back_tile.setVisible(bool(style.back_text))

    def show_samples(self, images: list[QImage]) -> None:
        """Show the pictures from ``render_samples``."""
        for tile, image in zip((*self.tiles.values(), self.back_tile), images, strict=True):
            tile.image = image
            tile.update()

    def _emit_clicked_design(self) -> None:
        self.chosen.emit(next(design for design, tile in self.tiles.items() if tile is self.sender()))
