"""The small painted parts of the inspector: facts to click, lines with a pill at their end, pills that wrap."""

from __future__ import annotations

from collections.abc import Sequence
from dataclasses import dataclass

from PySide6.QtCore import QPoint, QRect, QSize, Qt
from PySide6.QtGui import QFont, QFontMetrics, QPainter, QPaintEvent, QPen
from PySide6.QtWidgets import QAbstractButton, QSizePolicy, QVBoxLayout, QWidget

from secretariat.ui import draw, theme
from secretariat.ui.icons import icon_pixmap

_TEXT_AT = 26
_AVATAR_TEXT_AT = 42
_AIR = 2  # above and below an entry: there its focus ring is drawn
_WRAPPED = int(Qt.TextFlag.TextWordWrap)


class Fact(QAbstractButton):
    """A pictogram, one or two lines of text; a click does what ``hint`` says (copy, open the mail)."""

    def __init__(self, icon: str, parent: QWidget | None = None) -> None:
        super().__init__(parent)
        self._icon = icon
        self._second = ""
        self.setCursor(Qt.CursorShape.PointingHandCursor)
        self.setFocusPolicy(Qt.FocusPolicy.StrongFocus)
        self.setSizePolicy(QSizePolicy.Policy.Preferred, QSizePolicy.Policy.Fixed)
        self.setAttribute(Qt.WidgetAttribute.WA_Hover)
        self.hide()  # until there is something to say: Tab would stop on nothing

    def set_fact(self, text: str, second: str = "", *, hint: str = "") -> None:
        """Show another fact; an empty text hides it."""
        self._second = second
        self.setText(text)
        self.setAccessibleName(", ".join(part for part in (text, second) if part))
        self.setAccessibleDescription(hint)
        self.setToolTip("\n".join(part for part in (text, second, hint) if part))
        self.setVisible(bool(text))
        self.updateGeometry()
        self.update()

    def sizeHint(self) -> QSize:
        look = theme.current()
        width = QFontMetrics(look.font("body")).horizontalAdvance(self.text())
        if self._second:
            width = max(width, QFontMetrics(look.font("small")).horizontalAdvance(self._second))
        return QSize(_TEXT_AT + width + 4, look.px(34 if self._second else 20))

    def minimumSizeHint(self) -> QSize:
        return QSize(60, self.sizeHint().height())

    def paintEvent(self, event: QPaintEvent) -> None:
        look = theme.current()
        painter = QPainter(self)
        _focus_ring(painter, self)
        painter.translate(inset := 2 * _AIR if self.hasFocus() else 0, 0)
        first = look.px(19)
        painter.drawPixmap(0, (first - 16) // 2 + 1, icon_pixmap(self._icon, "text2", 16, self.devicePixelRatioF()))
        token = "accent_text" if self.underMouse() else "text"
        room = self.width() - _TEXT_AT - inset
        write_line(painter, look.font("body"), token, self.text(), QRect(_TEXT_AT, 0, room, first))
        if self._second:
            below = QRect(_TEXT_AT, first - 2, room, self.height() - first + 2)
            write_line(painter, look.font("small"), "text2", self._second, below)
        painter.end()


@dataclass(frozen=True, slots=True, kw_only=True)
class Entry:
    """One line of a section: who or what, the second line, pills or a text at the right end.

    ``tip`` says what a click does; ``avatar`` draws initials, ``icon`` a pictogram in ``icon_tone``.
    """

    title: str
    detail: str = ""
    pills: tuple[draw.PillSpec, ...] = ()
    right: str = ""
    avatar: bool = False
    icon: str = ""
    icon_tone: str = "text2"
    tip: str = ""


class EntryLine(QAbstractButton):
    """Shows one :class:`Entry`."""

    def __init__(self, parent: QWidget | None = None) -> None:
        super().__init__(parent)
        self._entry = Entry(title="")
        self.setCursor(Qt.CursorShape.PointingHandCursor)
        self.setFocusPolicy(Qt.FocusPolicy.StrongFocus)
        self.setSizePolicy(QSizePolicy.Policy.Expanding, QSizePolicy.Policy.Fixed)
        self.setAttribute(Qt.WidgetAttribute.WA_Hover)

    def set_entry(self, entry: Entry) -> None:
        self._entry = entry
        pills = ", ".join(pill.text for pill in entry.pills)
        self.setText(entry.title)
        self.setAccessibleName(", ".join(part for part in (entry.title, entry.detail, pills, entry.right) if part))
        self.setAccessibleDescription(entry.tip)
        self.setToolTip("\n".join(part for part in (entry.title, entry.detail, pills, entry.tip) if part))
        self.updateGeometry()
        self.update()

    def sizeHint(self) -> QSize:
        return QSize(200, theme.current().px(32 if self._entry.detail or self._entry.avatar else 22) + 2 * _AIR)

    def paintEvent(self, event: QPaintEvent) -> None:
        look, entry, ratio = theme.current(), self._entry, self.devicePixelRatioF()
        painter = QPainter(self)
        _focus_ring(painter, self)
        inset = 3 * _AIR if self.hasFocus() else 0
        painter.translate(inset, _AIR // 2)  # the first line has air of its own above its letters
        left, right, height = 0, self.width() - 2 * inset, self.height() - 2 * _AIR
        if entry.avatar:
            painter.drawPixmap(0, (height - 32) // 2 + 1, draw.avatar_pixmap(entry.title, 32, ratio))
            left = _AVATAR_TEXT_AT
        elif entry.icon:
            top = (look.px(19) - 16) // 2 + 1
            painter.drawPixmap(0, top, icon_pixmap(entry.icon, entry.icon_tone, 16, ratio))
            left = _TEXT_AT
        pills = list(entry.pills)  # the last ones give way to the name; the tooltip has them all
        name = QFontMetrics(look.font("bodym")).horizontalAdvance(entry.title) + 8
        while pills and right - left - _wide(pills) < (name if len(pills) > 1 else 90):
            pills.pop()
        # Pills that would cut the second line stand beside the first alone.
        end, detail = right, QFontMetrics(look.font("small")).horizontalAdvance(entry.detail) + 8
        are_raised = bool(pills) and not entry.right and right - left - _wide(pills) < detail
        for pill in reversed(pills):
            size = draw.pill_size(pill, small=True)
            right -= size.width()
            top = -(_AIR // 2) if are_raised else (height - size.height()) // 2
            painter.drawPixmap(QPoint(right, top), draw.pill_pixmap(pill, ratio, small=True))
            right -= 4
        if entry.right:
            font = look.font("bodym")
            width = QFontMetrics(font).horizontalAdvance(entry.right)
            right -= width
            write_line(painter, font, "text", entry.right, QRect(right, 0, width + 2, height))
            right -= 8
        first = look.px(19)
        token = "accent_text" if self.underMouse() else "text"
        half = first if entry.detail else height
        write_line(
            painter,
            look.font("bodym" if entry.avatar or entry.detail else "body"),
            token,
            entry.title,
            QRect(left, 0, right - left - 4, half),
        )
        if entry.detail:
            below = QRect(left, first - 2, (end if are_raised else right) - left - 4, height - first + 2)
            write_line(painter, look.font("small"), "text2", entry.detail, below)
        painter.end()


class WrappedLine(EntryLine):
    """An entry with a pictogram and pills in a narrow card: its words go on to further lines instead of being cut."""

    def __init__(self, parent: QWidget | None = None) -> None:
        super().__init__(parent)
        policy = QSizePolicy(QSizePolicy.Policy.Expanding, QSizePolicy.Policy.Preferred)
        policy.setHeightForWidth(True)
        self.setSizePolicy(policy)

    def heightForWidth(self, width: int) -> int:
        return max(self.sizeHint().height(), self._places(width)[-1].bottom() + 1 + _AIR)

    def _places(self, width: int) -> tuple[QRect, QRect]:
        """The title stands beside the pills, the detail below them both; there is room to move for the focus ring."""
        look, entry, room = theme.current(), self._entry, width - _TEXT_AT - 3 * _AIR
        beside = max(40, room - _wide(entry.pills) - 4 - 3 * _AIR)

        def high(role: str, text: str, wide: int) -> int:
            return QFontMetrics(look.font(role)).boundingRect(0, 0, wide, 0, _WRAPPED, text).height() if text else 0

        title = QRect(_TEXT_AT, 2 * _AIR, beside, high("bodym", entry.title, beside))
        return title, QRect(_TEXT_AT, title.bottom() + 1 + _AIR, room, high("small", entry.detail, room))

    def paintEvent(self, event: QPaintEvent) -> None:
        look, entry, ratio = theme.current(), self._entry, self.devicePixelRatioF()
        painter = QPainter(self)
        _focus_ring(painter, self)
        painter.translate(inset := 3 * _AIR if self.hasFocus() else 0, 0)
        painter.drawPixmap(0, 2 * _AIR, icon_pixmap(entry.icon, entry.icon_tone, 16, ratio))
        left = self.width() - 2 * inset - _wide(entry.pills)
        for pill in entry.pills:
            painter.drawPixmap(QPoint(left, _AIR), draw.pill_pixmap(pill, ratio, small=True))
            left += draw.pill_size(pill, small=True).width() + 4
        title, detail = self._places(self.width())
        for role, token, text, place in (
            ("bodym", "accent_text" if self.underMouse() else "text", entry.title, title),
            ("small", "text2", entry.detail, detail),
        ):
            painter.setFont(look.font(role))
            painter.setPen(look.color(token))
            painter.drawText(place, _WRAPPED, text)
        painter.end()


class EntryList(QWidget):
    """Entries one below the other; the widgets are kept and reused from one record to the next."""

    def __init__(self, spacing: int = 6, parent: QWidget | None = None, *, line: type[EntryLine] = EntryLine) -> None:
        super().__init__(parent)
        self._line = line
        self._lines: list[EntryLine] = []
        self._box = QVBoxLayout(self)
        self._box.setContentsMargins(0, 0, 0, 0)
        self._box.setSpacing(spacing - 2 * _AIR)

    def set_entries(self, entries: Sequence[Entry]) -> None:
        """Show other entries; ``line(at)`` gives the button of one."""
        while len(self._lines) < len(entries):
            line = self._line()
            self._lines.append(line)
            self._box.addWidget(line)
        for line, entry in zip(self._lines, entries, strict=False):
            line.set_entry(entry)
            line.show()
        for line in self._lines[len(entries) :]:
            line.hide()

    def lines(self) -> tuple[EntryLine, ...]:
        """The buttons made so far, in order."""
        return tuple(self._lines)


class PillFlow(QWidget):
    """Pills side by side that go to the next line when there is no room left."""

    def __init__(self, parent: QWidget | None = None) -> None:
        super().__init__(parent)
        self._pills: tuple[draw.PillSpec, ...] = ()
        policy = QSizePolicy(QSizePolicy.Policy.Expanding, QSizePolicy.Policy.Preferred)
        policy.setHeightForWidth(True)
        self.setSizePolicy(policy)

    def set_pills(self, pills: Sequence[draw.PillSpec]) -> None:
        """Show other pills."""
        self._pills = tuple(pill for pill in pills if pill.text)
        self.setAccessibleName(", ".join(pill.text for pill in self._pills))
        self.setVisible(bool(self._pills))
        self.updateGeometry()
        self.update()

    def hasHeightForWidth(self) -> bool:
        return True

    def heightForWidth(self, width: int) -> int:
        places = self._places(width)
        return places[-1].bottom() + 1 if places else 0

    def sizeHint(self) -> QSize:
        return QSize(200, self.heightForWidth(max(self.width(), 200)))

    def minimumSizeHint(self) -> QSize:
        return QSize(100, theme.current().px(22) if self._pills else 0)

    def paintEvent(self, event: QPaintEvent) -> None:
        painter = QPainter(self)
        for pill, place in zip(self._pills, self._places(self.width()), strict=True):
            painter.drawPixmap(place.topLeft(), draw.pill_pixmap(pill, self.devicePixelRatioF()))
        painter.end()

    def _places(self, width: int) -> list[QRect]:
        places: list[QRect] = []
        x = y = 0
        for pill in self._pills:
            size = draw.pill_size(pill)
            if x and x + size.width() > width:
                x, y = 0, y + size.height() + 6
            places.append(QRect(QPoint(x, y), size))
            x += size.width() + 6
        return places


def _wide(pills: Sequence[draw.PillSpec]) -> int:
    return sum(draw.pill_size(pill, small=True).width() + 4 for pill in pills) - 4


def write_line(painter: QPainter, font: QFont, token: str, text: str, rect: QRect) -> None:
    """Paint one line of text in a colour of the theme, shortened where it is too long."""
    shown = QFontMetrics(font).elidedText(text, Qt.TextElideMode.ElideRight, rect.width())
    painter.setFont(font)
    painter.setPen(theme.current().color(token))
    painter.drawText(rect, int(Qt.AlignmentFlag.AlignVCenter | Qt.AlignmentFlag.AlignLeft), shown)


def _focus_ring(painter: QPainter, widget: QAbstractButton) -> None:
    if widget.hasFocus():
        painter.setRenderHint(QPainter.RenderHint.Antialiasing)
        painter.setBrush(Qt.BrushStyle.NoBrush)
        painter.setPen(QPen(theme.current().color("focus"), 2))
        painter.drawRoundedRect(widget.rect().toRectF().adjusted(1, 1, -1, -1), 4, 4)
