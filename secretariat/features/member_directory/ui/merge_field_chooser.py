"""Show the values of two records side by side. Up and Down change field, Left and Right choose."""

from __future__ import annotations

from collections.abc import Mapping

from PySide6.QtCore import QSize, Qt, Signal
from PySide6.QtGui import QKeyEvent, QPainter, QPaintEvent, QPen
from PySide6.QtWidgets import QAbstractButton, QGridLayout, QSizePolicy, QWidget

from secretariat.core.i18n import _, ngettext
from secretariat.core.locale_formatting import NOTHING
from secretariat.features.merge.rows import FieldComparison, MergePreview, RecordCard
from secretariat.features.merge.rules import ComparedValue
from secretariat.ui import theme
from secretariat.ui.icons import icon_pixmap
from secretariat.ui.theme import set_prop
from secretariat.ui.widgets.basic_controls import (
    Avatar,
    KeyCap,
    Pill,
    button,
    column,
    label,
    row,
    set_layout_spacing,
    wrap_layout,
)
from secretariat.ui.widgets.elided_label import ElidedLabel

_TITLE_WIDTH = 104
_STEP_BY_KEY = {Qt.Key.Key_Up: -1, Qt.Key.Key_Down: 1, Qt.Key.Key_Return: 1, Qt.Key.Key_Enter: 1}
_SIDE_BY_KEY = {Qt.Key.Key_Left: 0, Qt.Key.Key_Right: 1}


class MergeValueButton(QAbstractButton):
    """Show one record's value of a field, with its note. It is checked if the merge keeps this value."""

    step_requested = Signal(int)
    side_requested = Signal(int)

    def __init__(self, value: ComparedValue, name: str) -> None:
        super().__init__()
        self.setCheckable(True)
        self.setAccessibleName(" ".join((name, value.text or _("Not filled in"), value.note)))
        # lets a long e-mail wrap
        self.value_label = label(value.text.replace("@", "\u200b@") or NOTHING, wrap=True)
        parts = [self.value_label, *([label(value.note, "small", wrap=True)] if value.note else [])]
        for part in parts:
            part.setAttribute(Qt.WidgetAttribute.WA_TransparentForMouseEvents)
            part.setSizePolicy(QSizePolicy.Policy.Ignored, QSizePolicy.Policy.Preferred)
            part.setWordWrap(True)
        self.setLayout(column(None, *parts, None, spacing=0, margins=(12, 5, 32, 5)))
        self.setMinimumHeight(theme.current().px(44))

    def choose(self, is_chosen: bool) -> None:
        """Show the value as chosen, or dim it."""
        self.setChecked(is_chosen)
        set_prop(self.value_label, role="medium" if is_chosen else "muted")

    def nextCheckState(self) -> None:
        """Do not toggle on click, so that a chosen value cannot be unchecked."""

    def keyPressEvent(self, event: QKeyEvent) -> None:
        """Change field on Up and Down, choose on Left and Right, and leave Ctrl keys to the dialog."""
        key = Qt.Key(event.key())
        if event.modifiers() & Qt.KeyboardModifier.ControlModifier:
            event.ignore()
        elif key in _STEP_BY_KEY:
            self.step_requested.emit(_STEP_BY_KEY[key])
        elif key in _SIDE_BY_KEY:
            self.side_requested.emit(_SIDE_BY_KEY[key])
        else:
            super().keyPressEvent(event)

    def paintEvent(self, event: QPaintEvent) -> None:
        """Paint the rounded frame, highlighted and ticked if the value is chosen."""
        current_theme, painter = theme.current(), QPainter(self)
        width = 2 if self.hasFocus() else 1
        painter.setRenderHint(QPainter.RenderHint.Antialiasing)
        edge = "focus" if self.hasFocus() else "accent" if self.isChecked() else "border"
        painter.setPen(QPen(current_theme.color(edge), width))
        painter.setBrush(current_theme.color("accent_soft" if self.isChecked() else "surface"))
        painter.drawRoundedRect(self.rect().toRectF().adjusted(width / 2, width / 2, -width / 2, -width / 2), 6, 6)
        if self.isChecked():
            tick = icon_pixmap("check", "accent_text", 16, self.devicePixelRatioF())
            painter.drawPixmap(self.width() - 27, (self.height() - 16) // 2, tick)
        painter.end()


class MergeFieldChooser(QWidget):
    """Let the user choose a value for each differing field, as a single tab stop.

    ``sources`` maps each field key to the id of the record that supplies the value.
    """

    def __init__(self, comparison: MergePreview, chosen: Mapping[str, int], *, shows_same: bool = False) -> None:
        """Build the grid. ``chosen`` holds the user's earlier choices, which override the defaults."""
        super().__init__()
        self._ids = (comparison.kept.id, comparison.absorbed.id)
        self.chosen = {field.key: chosen[field.key] for field in comparison.differences if field.key in chosen}
        self.sources = {field.key: field.source for field in comparison.differences} | self.chosen
        self.value_buttons: dict[str, tuple[MergeValueButton, MergeValueButton]] = {}
        grid = _build_grid()
        for index, point in enumerate(comparison.differences):
            self._add_field_row(grid, index, point, comparison)
        self.same = wrap_layout(_build_identical_fields_grid(comparison))
        self.unfold = button("", "link", compact=True, on=lambda: self._show_same(self.same.isHidden()))
        same_text = ngettext("{count} field is the same.", "{count} fields are the same.", len(comparison.same))
        keys = (
            KeyCap("←"),
            KeyCap("→"),
            label(_("choose"), "small"),
            6,
            KeyCap("Up"),
            KeyCap("Down"),
            label(_("field"), "small"),
        )
        foot = row(label(same_text, "small"), self.unfold, None, *(keys if comparison.differences else ()), spacing=5)
        self.setLayout(column(grid, foot, self.same, None, spacing=10))
        self._show_same(shows_same)
        self.unfold.setEnabled(bool(comparison.same))
        self._set_focus_target(next(iter(self.value_buttons), ""))

    def minimumSizeHint(self) -> QSize:
        return QSize(0, super().minimumSizeHint().height())

    def choose(self, key: str, side: int) -> None:
        """Keep the left (0) or the right (1) value of a field."""
        self.sources[key] = self.chosen[key] = self._ids[side]
        for index, value_button in enumerate(self.value_buttons[key]):
            value_button.choose(index == side)
        self._set_focus_target(key)
        self.setFocus()

    def _add_field_row(self, grid: QGridLayout, index: int, point: FieldComparison, comparison: MergePreview) -> None:
        key = point.key
        grid.addWidget(label(point.title, "muted", wrap=True), index, 0)
        kept, absorbed = (
            MergeValueButton(value, f"{point.title}, {card.name}")
            for value, card in ((point.kept, comparison.kept), (point.absorbed, comparison.absorbed))
        )
        self.value_buttons[key] = kept, absorbed
        for side, value_button in enumerate(self.value_buttons[key]):
            value_button.choose(self.sources[key] == self._ids[side])
            value_button.clicked.connect(lambda _checked=False, side=side: self.choose(key, side))
            value_button.side_requested.connect(lambda side: self.choose(key, side))
            value_button.step_requested.connect(lambda step: self._focus_field(index + step))
            grid.addWidget(value_button, index, side + 1)

    def _focus_field(self, index: int) -> None:
        if 0 <= index < len(self.value_buttons):
            self._set_focus_target([*self.value_buttons][index])
            self.setFocus()

    def _set_focus_target(self, key: str) -> None:
        """Make the chosen value of the given field the widget's only tab stop."""
        self.setFocusProxy(self.unfold)
        for name, both in self.value_buttons.items():
            for value_button in both:
                is_here = name == key and value_button.isChecked()
                value_button.setFocusPolicy(Qt.FocusPolicy.StrongFocus if is_here else Qt.FocusPolicy.ClickFocus)
                if is_here:
                    self.setFocusProxy(value_button)

    def _show_same(self, is_shown: bool) -> None:
        self.same.setVisible(is_shown)
        self.unfold.setText(_("Hide them") if is_shown else _("See them"))


def build_merge_headers(comparison: MergePreview, *, is_narrow: bool) -> QWidget:
    """Build the column headers of the kept and absorbed records, without avatars if ``is_narrow``."""
    grid = _build_grid()
    grid.addWidget(QWidget(), 0, 0)
    both = ((comparison.kept, _("Kept record"), "accent"), (comparison.absorbed, _("Absorbed record"), "neutral"))
    for index, (card, caption, tone) in enumerate(both, 1):
        initials = [] if is_narrow else [Avatar(card.name, 36, square=not comparison.is_person)]
        grid.addLayout(row(*initials, (_build_header(card, Pill(caption, tone, small=True)), 1), spacing=10), 0, index)
    return wrap_layout(grid)


def _build_header(card: RecordCard, pill: Pill) -> QWidget:
    name = ElidedLabel(card.name, "strong")
    name.setSizePolicy(QSizePolicy.Policy.Preferred, QSizePolicy.Policy.Fixed)
    header = wrap_layout(column(row(name, pill, None), ElidedLabel(card.detail, "small"), spacing=1))
    header.setSizePolicy(QSizePolicy.Policy.Ignored, QSizePolicy.Policy.Fixed)
    return header


def _build_identical_fields_grid(comparison: MergePreview) -> QGridLayout:
    grid = _build_grid()
    for index, point in enumerate(comparison.same):
        grid.addWidget(label(point.title, "small", wrap=True), index, 0)
        grid.addWidget(ElidedLabel(" · ".join(filter(None, (point.kept.text, point.kept.note)))), index, 1, 1, 2)
    return grid


def _build_grid() -> QGridLayout:
    grid = QGridLayout()
    set_layout_spacing(grid, spacing=8)
    grid.setHorizontalSpacing(12)
    grid.setColumnMinimumWidth(0, theme.current().px(_TITLE_WIDTH))
    for index in (1, 2):
        grid.setColumnStretch(index, 1)
    return grid
