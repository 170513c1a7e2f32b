"""Two values of each field side by side, of which one is chosen: ↑ ↓ go from field to field, ← → choose."""

from __future__ import annotations

from collections.abc import Mapping

from PySide6.QtCore import QSize, Qt, Signal
from PySide6.QtGui import QKeyEvent, QPainter, QPaintEvent, QPen
from PySide6.QtWidgets import QAbstractButton, QGridLayout, QSizePolicy, QWidget

from secretariat.base.formats import NOTHING
from secretariat.base.i18n import _, ngettext
from secretariat.lives.rows import Comparison, Point, RecordCard
from secretariat.lives.rules import Value
from secretariat.ui import theme
from secretariat.ui.icons import icon_pixmap
from secretariat.ui.theme import set_prop
from secretariat.ui.widgets.basics import Avatar, KeyCap, Pill, boxed, button, column, label, row, spaced
from secretariat.ui.widgets.elided import ElidedLabel

_TITLES = 104
_STEPS = {Qt.Key.Key_Up: -1, Qt.Key.Key_Down: 1, Qt.Key.Key_Return: 1, Qt.Key.Key_Enter: 1}
_SIDES = {Qt.Key.Key_Left: 0, Qt.Key.Key_Right: 1}


class Side(QAbstractButton):
    """One value with what is said of it; checked where it is the one that is kept."""

    stepped = Signal(int)
    sided = Signal(int)

    def __init__(self, value: Value, name: str) -> None:
        super().__init__()
        self.setCheckable(True)
        self.setAccessibleName(" ".join((name, value.text or _("Not filled in"), value.note)))
        self.said = label(value.text.replace("@", "\u200b@") or NOTHING, wrap=True)  # a long e-mail may be broken
        parts = [self.said, *([label(value.note, "small", wrap=True)] if value.note else [])]
        for part in parts:
            part.setAttribute(Qt.WidgetAttribute.WA_TransparentForMouseEvents)
            part.setSizePolicy(QSizePolicy.Policy.Ignored, QSizePolicy.Policy.Preferred)
            part.setWordWrap(True)
        self.setLayout(column(None, *parts, None, spacing=0, margins=(12, 5, 32, 5)))
        self.setMinimumHeight(theme.current().px(44))

    def choose(self, is_chosen: bool) -> None:
        self.setChecked(is_chosen)
        set_prop(self.said, role="medium" if is_chosen else "muted")

    def nextCheckState(self) -> None:
        """A click chooses; it never takes a choice away."""

    def keyPressEvent(self, event: QKeyEvent) -> None:
        key = Qt.Key(event.key())
        if event.modifiers() & Qt.KeyboardModifier.ControlModifier:
            event.ignore()
        elif key in _STEPS:
            self.stepped.emit(_STEPS[key])
        elif key in _SIDES:
            self.sided.emit(_SIDES[key])
        else:
            super().keyPressEvent(event)

    def paintEvent(self, event: QPaintEvent) -> None:
        look, painter = theme.current(), QPainter(self)
        width = 2 if self.hasFocus() else 1
        painter.setRenderHint(QPainter.RenderHint.Antialiasing)
        edge = "focus" if self.hasFocus() else "accent" if self.isChecked() else "border"
        painter.setPen(QPen(look.color(edge), width))
        painter.setBrush(look.color("accent_soft" if self.isChecked() else "surface"))
        painter.drawRoundedRect(self.rect().toRectF().adjusted(width / 2, width / 2, -width / 2, -width / 2), 6, 6)
        if self.isChecked():
            tick = icon_pixmap("check", "accent_text", 16, self.devicePixelRatioF())
            painter.drawPixmap(self.width() - 27, (self.height() - 16) // 2, tick)
        painter.end()


class Sides(QWidget):
    """The fields that differ; ``sources`` says by key which record each is taken from. They are one stop of Tab."""

    def __init__(self, seen: Comparison, chosen: Mapping[str, int], *, shows_same: bool = False) -> None:
        """``chosen`` is what somebody chose before, over what is proposed."""
        super().__init__()
        self._ids = (seen.kept.id, seen.absorbed.id)
        self.chosen = {each.key: chosen[each.key] for each in seen.points if each.key in chosen}
        self.sources = {each.key: each.source for each in seen.points} | self.chosen
        self.sides: dict[str, tuple[Side, Side]] = {}
        grid = _grid()
        for at, point in enumerate(seen.points):
            self._add(grid, at, point, seen)
        self.same = boxed(_same(seen))
        self.unfold = button("", "link", compact=True, on=lambda: self._show_same(self.same.isHidden()))
        said = ngettext("{count} field is the same.", "{count} fields are the same.", len(seen.same))
        keys = (
            KeyCap("←"),
            KeyCap("→"),
            label(_("choose"), "small"),
            6,
            KeyCap("Up"),
            KeyCap("Down"),
            label(_("field"), "small"),
        )
        foot = row(label(said, "small"), self.unfold, None, *(keys if seen.points else ()), spacing=5)
        self.setLayout(column(grid, foot, self.same, None, spacing=10))
        self._show_same(shows_same)
        self.unfold.setEnabled(bool(seen.same))
        self._rest_on(next(iter(self.sides), ""))

    def minimumSizeHint(self) -> QSize:
        return QSize(0, super().minimumSizeHint().height())

    def choose(self, key: str, side: int) -> None:
        """Keep the left (0) or the right (1) value of a field."""
        self.sources[key] = self.chosen[key] = self._ids[side]
        for at, each in enumerate(self.sides[key]):
            each.choose(at == side)
        self._rest_on(key)
        self.setFocus()

    def _add(self, grid: QGridLayout, at: int, point: Point, seen: Comparison) -> None:
        key = point.key
        grid.addWidget(label(point.title, "muted", wrap=True), at, 0)
        kept, absorbed = (
            Side(value, f"{point.title}, {card.name}")
            for value, card in ((point.kept, seen.kept), (point.absorbed, seen.absorbed))
        )
        self.sides[key] = kept, absorbed
        for side, each in enumerate(self.sides[key]):
            each.choose(self.sources[key] == self._ids[side])
            each.clicked.connect(lambda _checked=False, side=side: self.choose(key, side))
            each.sided.connect(lambda side: self.choose(key, side))
            each.stepped.connect(lambda step: self._step(at + step))
            grid.addWidget(each, at, side + 1)

    def _step(self, at: int) -> None:
        if 0 <= at < len(self.sides):
            self._rest_on([*self.sides][at])
            self.setFocus()

    def _rest_on(self, key: str) -> None:
        """The chosen side of one field takes the keyboard."""
        self.setFocusProxy(self.unfold)
        for name, both in self.sides.items():
            for each in both:
                is_here = name == key and each.isChecked()
                each.setFocusPolicy(Qt.FocusPolicy.StrongFocus if is_here else Qt.FocusPolicy.ClickFocus)
                if is_here:
                    self.setFocusProxy(each)

    def _show_same(self, is_shown: bool) -> None:
        self.same.setVisible(is_shown)
        self.unfold.setText(_("Hide them") if is_shown else _("See them"))


def heads(seen: Comparison, *, is_narrow: bool) -> QWidget:
    """The two records, above their columns; where it ``is_narrow`` their names need the room of the initials."""
    grid = _grid()
    grid.addWidget(QWidget(), 0, 0)
    both = ((seen.kept, _("Kept record"), "accent"), (seen.absorbed, _("Absorbed record"), "neutral"))
    for at, (card, word, tone) in enumerate(both, 1):
        initials = [] if is_narrow else [Avatar(card.name, 36, square=not seen.is_person)]
        grid.addLayout(row(*initials, (_head(card, Pill(word, tone, small=True)), 1), spacing=10), 0, at)
    return boxed(grid)


def _head(card: RecordCard, pill: Pill) -> QWidget:
    name = ElidedLabel(card.name, "strong")
    name.setSizePolicy(QSizePolicy.Policy.Preferred, QSizePolicy.Policy.Fixed)
    words = boxed(column(row(name, pill, None), ElidedLabel(card.detail, "small"), spacing=1))
    words.setSizePolicy(QSizePolicy.Policy.Ignored, QSizePolicy.Policy.Fixed)
    return words


def _same(seen: Comparison) -> QGridLayout:
    grid = _grid()
    for at, point in enumerate(seen.same):
        grid.addWidget(label(point.title, "small", wrap=True), at, 0)
        grid.addWidget(ElidedLabel(" · ".join(filter(None, (point.kept.text, point.kept.note)))), at, 1, 1, 2)
    return grid


def _grid() -> QGridLayout:
    grid = QGridLayout()
    spaced(grid, spacing=8)
    grid.setHorizontalSpacing(12)
    grid.setColumnMinimumWidth(0, theme.current().px(_TITLES))
    for at in (1, 2):
        grid.setColumnStretch(at, 1)
    return grid
