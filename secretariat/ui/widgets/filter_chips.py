"""Provide the filter chips shown above lists."""

from __future__ import annotations

from typing import Literal

from PySide6.QtCore import QRect, Qt, Signal
from PySide6.QtGui import QKeyEvent, QMouseEvent, QPainter, QPaintEvent
from PySide6.QtWidgets import QButtonGroup, QHBoxLayout, QLayout, QMenu, QPushButton, QSizePolicy, QWidget

from secretariat.core.i18n import _
from secretariat.core.locale_formatting import format_number
from secretariat.ui.icons import icon_pixmap
from secretariat.ui.theme import set_prop
from secretariat.ui.widgets.basic_controls import divider_line, set_layout_spacing
from secretariat.ui.widgets.flow_layout import FlowLayout


def format_counted_label(text: str, count: int | None) -> str:
    """Put a count, if there is one, after the label of a filter or a tab: « Tous 4 »."""
    return text if count is None else f"{text} {format_number(count)}"


class Chip(QPushButton):
    """Show one filter. A ``state`` chip is exclusive and has a count; a ``field`` chip opens a list of values."""

    removed = Signal()

    def __init__(
        self,
        text: str,
        *,
        key: str = "",
        count: int | None = None,
        kind: Literal["state", "field"] = "state",
        parent: QWidget | None = None,
    ) -> None:
        super().__init__(parent)
        self.key = key
        self._label = text
        self._count = count
        self._kind = kind
        self._value = ""

        self.setProperty("chip", "state")
        self.setAutoDefault(False)
        self.setSizePolicy(QSizePolicy.Policy.Fixed, QSizePolicy.Policy.Fixed)
        if kind == "state":
            self.setCheckable(True)
        self._update_text()

    @property
    def is_field(self) -> bool:
        return self._kind == "field"

    def set_count(self, count: int | None) -> None:
        """Set the count shown after the chip's label."""
        if count != self._count:
            self._count = count
            self._update_text()

    def set_label(self, text: str) -> None:
        self._label = text
        self._update_text()

    def set_value(self, text: str) -> None:
        """Show the active value of a field chip, or the field's name again for an empty text."""
        self._value = text
        set_prop(self, chip="active" if text else "field")
        self._update_text()

    def open_menu(self, menu: QMenu) -> None:
        """Show a menu below the chip."""
        menu.popup(self.mapToGlobal(self.rect().bottomLeft()))

    def paintEvent(self, event: QPaintEvent) -> None:
        """Paint the chip; a field chip also gets a cross when set and a down arrow when empty."""
        super().paintEvent(event)
        if not self.is_field:
            return

        painter = QPainter(self)
        name, token = ("x", "accent_text") if self._value else ("down", "text2")
        painter.drawPixmap(self._get_icon_rect().topLeft(), icon_pixmap(name, token, 14, self.devicePixelRatioF()))
        painter.end()

    def mouseReleaseEvent(self, event: QMouseEvent) -> None:
        """Emit ``removed`` when the cross is clicked."""
        if self._value and self._get_icon_rect().adjusted(-6, -8, 10, 8).contains(event.position().toPoint()):
            self.setDown(False)
            self.removed.emit()
            return
        super().mouseReleaseEvent(event)

    def keyPressEvent(self, event: QKeyEvent) -> None:
        """Emit ``removed`` on Delete or Backspace if the chip has a value."""
        if self._value and event.key() in (Qt.Key.Key_Delete, Qt.Key.Key_Backspace):
            self.removed.emit()
            return
        super().keyPressEvent(event)

    def _get_icon_rect(self) -> QRect:
        return QRect(self.width() - 25, (self.height() - 14) // 2, 14, 14)

    def _update_text(self) -> None:
        caption = self._value or format_counted_label(self._label, self._count)
        text = caption.replace("&", "&&")
        if self.is_field:
            text += "     "  # room for the icon painted at the right
        self.setText(text)
        self.setAccessibleName(caption)
        if self._value:
            self.setAccessibleDescription(_("Active filter: {name}", name=self._label))
        self.updateGeometry()


class ChipBar(QWidget):
    """Show exclusive state chips followed by field chips. ``chosen`` emits the state chip's key.

    With ``wraps``, chips that do not fit continue on the next line.
    """

    chosen = Signal(str)

    def __init__(self, parent: QWidget | None = None, *, wraps: bool = False) -> None:
        super().__init__(parent)
        self._group = QButtonGroup(self)
        self._group.setExclusive(True)
        self._chips: dict[str, Chip] = {}
        self._separator: QWidget | None = None
        self._layout: QLayout = FlowLayout(self, 8) if wraps else set_layout_spacing(QHBoxLayout(self), spacing=8)
        self._group.buttonClicked.connect(self._on_chip_clicked)

    def add_state(self, key: str, text: str, count: int | None = None, *, checked: bool = False) -> Chip:
        """Add a mutually exclusive filter chip. The first one is selected by default."""
        chip = Chip(text, key=key, count=count)
        self._group.addButton(chip)
        self._chips[key] = chip
        self._layout.addWidget(chip)
        chip.setChecked(checked or len(self._chips) == 1)
        return chip

    def add_widget(self, widget: QWidget) -> None:
        """Add a widget after the last chip, such as a button that acts on its rows."""
        self._layout.addWidget(widget)

    def add_field(self, key: str, text: str) -> Chip:
        """Add a chip that opens a list (connect ``clicked``) and shows the value that is chosen there."""
        if self._chips and not any(chip.is_field for chip in self._chips.values()):
            separator = divider_line(vertical=True)
            separator.setFixedHeight(20)
            self._layout.addWidget(separator)
            self._separator = separator
        chip = Chip(text, key=key, kind="field")
        self._chips[key] = chip
        self._layout.addWidget(chip)
        return chip

    def show_field(self, key: str, is_shown: bool) -> None:
        """Show or hide a field chip. The separator is hidden when all field chips are."""
        self._chips[key].setVisible(is_shown)
        fields = [chip for chip in self._chips.values() if chip.is_field]
        if self._separator is not None:
            self._separator.setVisible(not all(chip.isHidden() for chip in fields))

    def chip(self, key: str) -> Chip:
        return self._chips[key]

    def current(self) -> str:
        """Return the key of the selected state chip."""
        checked = self._group.checkedButton()
        return checked.key if isinstance(checked, Chip) else ""

    def choose(self, key: str) -> None:
        """Select a state chip and emit ``chosen``."""
        self._chips[key].setChecked(True)
        self.chosen.emit(key)

    def set_counts(self, counts: dict[str, int]) -> None:
        """Set the counts of the chips, by key."""
        for key, count in counts.items():
            if key in self._chips:
                self._chips[key].set_count(count)

    def _on_chip_clicked(self, chip: QPushButton) -> None:
        self.chosen.emit(self.current())
