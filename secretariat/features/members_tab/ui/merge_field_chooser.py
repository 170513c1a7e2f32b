"""Show two records side by side, and let the user choose the value that a merge keeps for each field."""

from __future__ import annotations

from collections.abc import Mapping

from PySide6.QtCore import QSize, Qt, Signal
from PySide6.QtGui import QKeyEvent, QPainter, QPaintEvent, QPen
from PySide6.QtWidgets import QAbstractButton, QGridLayout, QSizePolicy, QWidget

from secretariat.core.i18n import _, ngettext
from secretariat.core.locale_formatting import NOTHING, join_details
from secretariat.core.tones import Tone
from secretariat.features.merge.rows import (
    EnrolmentComparison,
    FieldComparison,
    MergePreview,
    RecordCard,
)
from secretariat.features.merge.rules import ComparedValue
from secretariat.ui import theme
from secretariat.ui.icons import icon_pixmap
from secretariat.ui.theme import set_prop
from secretariat.ui.widgets.basic_controls import (
    Avatar,
    KeyCap,
    LayoutItem,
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


# The positions of the two records' values in a row.
_KEPT_SIDE = 0

_ABSORBED_SIDE = 1

_SIDE_BY_KEY = {Qt.Key.Key_Left: _KEPT_SIDE, Qt.Key.Key_Right: _ABSORBED_SIDE}


class MergeValueButton(QAbstractButton):
    """Show one record's value of a field, with its note. It is checked if the merge keeps this value."""

    step_requested = Signal(int)
    side_requested = Signal(int)

    def __init__(self, value: ComparedValue, name: str) -> None:
        super().__init__()
        self.setCheckable(True)
        self.setAccessibleName(" ".join((name, value.text or _("Not filled in"), value.note)))

        # The zero-width space lets a long e-mail address wrap.
        self.value_label = label(value.text.replace("@", "\u200b@") or NOTHING, wrap=True)
        parts = [self.value_label]
        if value.note:
            parts.append(label(value.note, "small", wrap=True))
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
        current_theme = theme.current()
        painter = QPainter(self)
        width = 2 if self.hasFocus() else 1
        painter.setRenderHint(QPainter.RenderHint.Antialiasing)

        if self.hasFocus():
            edge = "focus"
        elif self.isChecked():
            edge = "accent"
        else:
            edge = "border"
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
        for index, field in enumerate(comparison.differences):
            self._add_field_row(grid, index, field, comparison)
        for index, enrolment in enumerate(comparison.enrolments, len(comparison.differences)):
            _add_enrolment_row(grid, index, enrolment)

        self.same = wrap_layout(_build_identical_fields_grid(comparison))
        self.unfold = button("", "link", compact=True, on=lambda: self._show_same(self.same.isHidden()))
        same_text = ngettext("{count} field is the same.", "{count} fields are the same.", len(comparison.same))
        foot_items: list[LayoutItem] = [label(same_text, "small"), self.unfold, None]
        if comparison.differences:
            foot_items += (KeyCap("←"), KeyCap("→"), label(_("choose"), "small"), 6)
            foot_items += (KeyCap("Up"), KeyCap("Down"), label(_("field"), "small"))
        self.setLayout(column(grid, row(*foot_items, spacing=5), self.same, None, spacing=10))

        self._show_same(shows_same)
        self.unfold.setEnabled(bool(comparison.same))
        self._set_focus_target(next(iter(self.value_buttons), None))

    def minimumSizeHint(self) -> QSize:
        return QSize(0, super().minimumSizeHint().height())

    def choose(self, key: str, side: int) -> None:
        """Keep the value of a field that is on ``_KEPT_SIDE`` or on ``_ABSORBED_SIDE``."""
        self.sources[key] = self.chosen[key] = self._ids[side]
        for index, value_button in enumerate(self.value_buttons[key]):
            value_button.choose(index == side)
        self._set_focus_target(key)
        self.setFocus()

    def _add_field_row(self, grid: QGridLayout, index: int, field: FieldComparison, comparison: MergePreview) -> None:
        key = field.key
        grid.addWidget(label(field.title, "muted", wrap=True), index, 0)
        kept = MergeValueButton(field.kept, f"{field.title}, {comparison.kept.name}")
        absorbed = MergeValueButton(field.absorbed, f"{field.title}, {comparison.absorbed.name}")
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

    def _set_focus_target(self, key: str | None) -> None:
        """Make the chosen value of the given field the widget's only tab stop; None if no field differs."""
        self.setFocusProxy(self.unfold)
        for name, both in self.value_buttons.items():
            for value_button in both:
                is_target = name == key and value_button.isChecked()
                value_button.setFocusPolicy(Qt.FocusPolicy.StrongFocus if is_target else Qt.FocusPolicy.ClickFocus)
                if is_target:
                    self.setFocusProxy(value_button)

    def _show_same(self, is_shown: bool) -> None:
        self.same.setVisible(is_shown)
        self.unfold.setText(_("Hide them") if is_shown else _("See them"))


def _add_enrolment_row(grid: QGridLayout, index: int, enrolment: EnrolmentComparison) -> None:
    """Show a season's two enrolments, between which there is nothing to choose."""
    title = label(enrolment.title, "muted", wrap=True)
    title.setFixedWidth(theme.current().px(_TITLE_WIDTH))
    grid.addWidget(title, index, 0)
    for side, text in enumerate((enrolment.kept, enrolment.absorbed), 1):
        value = label(text or NOTHING, wrap=True)
        value.setContentsMargins(12, 5, 12, 5)
        grid.addWidget(value, index, side)


def build_merge_headers(comparison: MergePreview, *, is_narrow: bool) -> QWidget:
    """Build the column headers of the kept and absorbed records, without avatars if ``is_narrow``."""
    grid = _build_grid()
    grid.addWidget(QWidget(), 0, 0)
    sides: tuple[tuple[RecordCard, str, Tone], ...] = (
        (comparison.kept, _("Kept record"), "accent"),
        (comparison.absorbed, _("Merged record"), "neutral"),
    )

    for index, (card, caption, tone) in enumerate(sides, 1):
        items: list[LayoutItem] = []
        if not is_narrow:
            items.append(Avatar(card.name, 36, square=not comparison.is_person))
        items.append((_build_header(card, Pill(caption, tone, small=True)), 1))
        grid.addLayout(row(*items, spacing=10), 0, index)
    return wrap_layout(grid)


def _build_header(card: RecordCard, pill: Pill) -> QWidget:
    name = ElidedLabel(card.name, "strong")
    name.setSizePolicy(QSizePolicy.Policy.Preferred, QSizePolicy.Policy.Fixed)
    header = wrap_layout(column(row(name, pill, None), ElidedLabel(card.detail, "small"), spacing=1))
    header.setSizePolicy(QSizePolicy.Policy.Ignored, QSizePolicy.Policy.Fixed)
    return header


def _build_identical_fields_grid(comparison: MergePreview) -> QGridLayout:
    grid = _build_grid()
    for index, field in enumerate(comparison.same):
        grid.addWidget(label(field.title, "small", wrap=True), index, 0)
        grid.addWidget(ElidedLabel(join_details(field.kept.text, field.kept.note)), index, 1, 1, 2)
    return grid


def _build_grid() -> QGridLayout:
    grid = QGridLayout()
    set_layout_spacing(grid, spacing=8)
    grid.setHorizontalSpacing(12)
    grid.setColumnMinimumWidth(0, theme.current().px(_TITLE_WIDTH))
    for index in (1, 2):
        grid.setColumnStretch(index, 1)
    return grid
