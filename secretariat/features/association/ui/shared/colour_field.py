"""Choose the association's colour among those of its logo, a few usual ones, or any other."""

from __future__ import annotations

from collections.abc import Sequence

from PySide6.QtCore import Qt, Signal
from PySide6.QtGui import QColor, QPainter, QPaintEvent, QPen
from PySide6.QtWidgets import QAbstractButton, QColorDialog, QWidget

from secretariat.core.i18n import _
from secretariat.pdf.colours import USUAL_COLOURS, choose_fill_colours
from secretariat.pdf.styles import ACCENT
from secretariat.ui import theme
from secretariat.ui.widgets.basic_controls import button, column, label, row

_LOGO_SWATCH_COUNT = 3
_SWATCH_SIDE = 30


class ColourSwatch(QAbstractButton):
    """A round sample of a colour, ringed while it is the association's."""

    def __init__(self, colour: str, name: str) -> None:
        super().__init__()
        self.colour = colour
        self.setCheckable(True)
        self.setFixedSize(_SWATCH_SIDE, _SWATCH_SIDE)
        self.setFocusPolicy(Qt.FocusPolicy.StrongFocus)
        self.setCursor(Qt.CursorShape.PointingHandCursor)
        self.setAccessibleName(name)
        self.setToolTip(name)

    def nextCheckState(self) -> None:
        """Leave the state alone on a click: it shows the colour that is saved."""

    def paintEvent(self, event: QPaintEvent) -> None:
        look = theme.current()
        painter = QPainter(self)
        painter.setRenderHint(QPainter.RenderHint.Antialiasing)
        bounds = self.rect().toRectF()
        if self.isChecked() or self.hasFocus():
            painter.setPen(QPen(look.color("focus" if self.hasFocus() else "text"), 2))
            painter.drawEllipse(bounds.adjusted(1, 1, -1, -1))

        painter.setPen(look.color("border_strong"))
        painter.setBrush(QColor(self.colour))
        painter.drawEllipse(bounds.adjusted(4, 4, -4, -4))
        if self.isChecked():
            painter.setPen(Qt.PenStyle.NoPen)
            painter.setBrush(QColor(choose_fill_colours(self.colour).ink))
            painter.drawEllipse(bounds.center(), 3, 3)
        painter.end()


class ColourField(QWidget):
    """Samples of colours. ``chosen`` emits the one that is clicked, as ``#RRGGBB``."""

    chosen = Signal(str)

    def __init__(self) -> None:
        super().__init__()
        self.colour = ACCENT
        self.usual_swatches = [ColourSwatch(colour, _(name)) for colour, name in USUAL_COLOURS.items()]
        self.logo_swatches = [ColourSwatch(ACCENT, _("Colour of the logo")) for _rank in range(_LOGO_SWATCH_COUNT)]
        self.own_swatch = ColourSwatch(ACCENT, _("Your colour"))
        for swatch in self._list_swatches():
            swatch.clicked.connect(self._emit_clicked_colour)

        self._logo_label = label(_("From the logo:"), "small")
        self.other_button = button(_("Other colour…"), "link", compact=True, on=self._open_picker)
        self.setLayout(
            column(
                row(*self.usual_swatches, self.own_swatch, None, spacing=0),
                row(self._logo_label, *self.logo_swatches, self.other_button, None, spacing=2),
                spacing=2,
            )
        )
        self.show_colours(ACCENT, ())

    def _list_swatches(self) -> list[ColourSwatch]:
        return [*self.usual_swatches, *self.logo_swatches, self.own_swatch]

    def show_colours(self, colour: str, logo_colours: Sequence[str]) -> None:
        """Mark the association's colour, and offer those of its logo."""
        self.colour = colour
        self._logo_label.setVisible(bool(logo_colours))
        for rank, swatch in enumerate(self.logo_swatches):
            swatch.setVisible(rank < len(logo_colours))
        for swatch, logo_colour in zip(self.logo_swatches, logo_colours, strict=False):
            swatch.colour = logo_colour

        self.own_swatch.colour = colour
        self.own_swatch.setVisible(colour not in (*USUAL_COLOURS, *logo_colours))
        for swatch in self._list_swatches():
            swatch.setChecked(swatch.colour == colour)
            swatch.update()

    def _emit_clicked_colour(self) -> None:
        swatch = self.sender()
        assert isinstance(swatch, ColourSwatch)
        self.chosen.emit(swatch.colour)

    def _open_picker(self) -> None:
        picker = QColorDialog(QColor(self.colour), self)
        picker.setWindowTitle(_("Colour"))
        picker.colorSelected.connect(self._emit_picked_colour)
        picker.finished.connect(picker.deleteLater)
        picker.open()

    def _emit_picked_colour(self, colour: QColor) -> None:
        self.chosen.emit(colour.name().upper())
