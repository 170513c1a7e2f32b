"""Labels, buttons, lines and marks in the styles of the design, made in one call each."""

from __future__ import annotations

from collections.abc import Callable
from typing import Any, TypeVar

from PySide6.QtCore import QSize, Qt
from PySide6.QtGui import QFontMetrics, QKeySequence, QPainter, QPaintEvent, QPen
from PySide6.QtWidgets import (
    QBoxLayout,
    QFrame,
    QHBoxLayout,
    QLabel,
    QLayout,
    QLineEdit,
    QPushButton,
    QSizePolicy,
    QStackedWidget,
    QVBoxLayout,
    QWidget,
)

from secretariat.base.i18n import _, pgettext
from secretariat.ui import draw, theme
from secretariat.ui.gestures import count_each_click, press
from secretariat.ui.icons import icon_pixmap, set_icon
from secretariat.ui.widgets.plain import PlainButton

W = TypeVar("W", bound=QWidget)
Part = QWidget | QLayout | int | None
Item = Part | tuple[Part, int | Qt.AlignmentFlag]


def label(text: str = "", role: str = "", *, tone: str = "", wrap: bool = False, name: str = "") -> QLabel:
    """A label in one role of the style sheet (title, sub, strong, medium, small, muted, caption, fig, hero …)."""
    made = QLabel(text)
    made.setTextFormat(Qt.TextFormat.PlainText)
    if role:
        made.setProperty("role", role)
    if tone:
        made.setProperty("tone", tone)
    if wrap:
        made.setWordWrap(True)
        made.setSizePolicy(QSizePolicy.Policy.Preferred, QSizePolicy.Policy.MinimumExpanding)
    if name:
        made.setObjectName(name)
    return made


def named(control: W, name: str, *, width: int = 0, least: int = 0, most: int = 0) -> W:
    """A control without a label beside it, named for screen readers; ``width``, ``least`` and ``most`` it takes."""
    control.setAccessibleName(name)
    if least or width:
        control.setMinimumWidth(least or width)
    if most or width:
        control.setMaximumWidth(most or width)
    return control


def named_line(name: str, *, width: int = 0, most: int = 0) -> QLineEdit:
    """A line that says in itself what to type there."""
    made = named(QLineEdit(), name, width=width, most=most)
    made.setPlaceholderText(name)
    return made


def clear(layout: QLayout) -> None:
    """Take everything out of a layout."""
    while layout.count():
        item = layout.takeAt(0)
        widget = item.widget() if item is not None else None
        if widget is not None:
            widget.hide()
            widget.deleteLater()


def show_added(layout: QLayout) -> None:
    """Show what was added to a layout that is on the screen: Qt itself does so after the next paint, which is cut."""
    parent = layout.parentWidget()
    # Not itemAt(): PySide would keep a wrapper of each item, even after Qt has freed it.
    for widget in parent.children() if parent is not None else ():
        if (
            isinstance(widget, QWidget)
            and not widget.testAttribute(Qt.WidgetAttribute.WA_WState_ExplicitShowHide)
            and layout.indexOf(widget) >= 0
        ):
            widget.show()


def button(
    text: str,
    kind: str = "secondary",
    *,
    icon: str = "",
    on: Callable[..., Any] | None = None,
    compact: bool = False,
    large: bool = False,
    tip: str = "",
) -> QPushButton:
    """A button of one kind (primary, secondary, quiet, link, danger, inverse, undo) that calls ``on`` when pressed."""
    made = PlainButton(text)
    made.setProperty("kind", kind)
    made.setCursor(Qt.CursorShape.PointingHandCursor if kind in ("link", "undo") else Qt.CursorShape.ArrowCursor)
    made.setAutoDefault(False)
    if compact:
        made.setProperty("compact", True)
    if large:
        made.setProperty("large", True)
    if icon:
        set_icon(made, icon)
    if tip:
        made.setToolTip(tip)
    if on is not None:
        made.clicked.connect(lambda _checked=False: press(made, on))
    made.setSizePolicy(QSizePolicy.Policy.Minimum, QSizePolicy.Policy.Fixed)
    return made


def icon_button(
    icon: str,
    name: str,
    *,
    on: Callable[..., Any] | None = None,
    kind: str = "quiet",
    key: str = "",
    compact: bool = False,
    steps: bool = False,
) -> QPushButton:
    """A square button with a pictogram only; ``name`` is its tooltip and what screen readers say.

    It ``steps`` when quick clicks are as many gestures: the next page, one more.
    """
    made = button("", kind, icon=icon, on=on, compact=compact)
    if steps:
        count_each_click(made)
    made.setProperty("square", True)
    made.setAccessibleName(name)
    shown = key_text(key) if key else ""
    made.setToolTip(f"{name} ({shown})" if shown else name)
    made.setSizePolicy(QSizePolicy.Policy.Fixed, QSizePolicy.Policy.Fixed)
    return made


def set_shown(widget: QWidget, is_shown: bool) -> None:
    """Show a part or hide it, also one that has no parent yet: shown at once, that would be a window of its own."""
    if is_shown and widget.parentWidget() is None:
        widget.setAttribute(Qt.WidgetAttribute.WA_WState_ExplicitShowHide, False)  # a parent shows what nobody hid
    else:
        widget.setVisible(is_shown)


def line(vertical: bool = False) -> QFrame:
    """A hairline."""
    made = QFrame()
    made.setProperty("line", "v" if vertical else "h")
    return made


def spaced(layout: QLayout, *margins: int, spacing: int = 8) -> QLayout:
    """A layout with its margins (one, two or four values as in CSS order left, top, right, bottom) and spacing."""
    if len(margins) == 1:
        layout.setContentsMargins(margins[0], margins[0], margins[0], margins[0])
    elif len(margins) == 2:
        layout.setContentsMargins(margins[0], margins[1], margins[0], margins[1])
    elif len(margins) == 4:
        layout.setContentsMargins(*margins)
    else:
        layout.setContentsMargins(0, 0, 0, 0)
    layout.setSpacing(spacing)
    return layout


def row(*items: Item, spacing: int = 8, margins: tuple[int, ...] = ()) -> QHBoxLayout:
    """Things side by side, as :func:`fill` takes them."""
    made = QHBoxLayout()
    spaced(made, *margins, spacing=spacing)
    fill(made, *items)
    return made


def column(*items: Item, spacing: int = 8, margins: tuple[int, ...] = ()) -> QVBoxLayout:
    """Things one below the other, as :func:`fill` takes them."""
    made = QVBoxLayout()
    spaced(made, *margins, spacing=spacing)
    fill(made, *items)
    return made


def fill(layout: QBoxLayout, *items: Item) -> None:
    """Add things to a layout; a number is a space, ``None`` the stretch. In a pair, the second says what share of the
    room left the thing takes, or where it stands in its own.
    """
    for item in items:
        thing, share = item if isinstance(item, tuple) else (item, 0)
        if thing is None:
            layout.addStretch(1)
        elif isinstance(thing, int):
            layout.addSpacing(thing)
        elif isinstance(share, Qt.AlignmentFlag):
            assert isinstance(thing, QWidget)
            layout.addWidget(thing, 0, share)
        elif isinstance(thing, QWidget):
            layout.addWidget(thing, share)
        else:
            layout.addLayout(thing, share)


def boxed(layout: QLayout) -> QWidget:
    """A widget around a layout, to be shown, hidden or put where only a widget can stand."""
    made = QWidget()
    made.setLayout(layout)
    return made


def stacked(*pages: QWidget) -> QStackedWidget:
    """Pages of which one is shown, the first to begin with."""
    made = QStackedWidget()
    for page in pages:
        add_page(made, page)
    return made


def add_page(stack: QStackedWidget, page: QWidget) -> None:
    """Add a page that is measured when it is seen. Before, Qt would style all it holds again at each place it gets."""
    page.setParent(stack)
    if not stack.count():  # the first page would be shown, and measured, at once
        page.setAttribute(Qt.WidgetAttribute.WA_WState_ExplicitShowHide)
        page.setAttribute(Qt.WidgetAttribute.WA_WState_Hidden, False)
    stack.addWidget(page)


def key_text(key: str) -> str:
    """A shortcut in the words printed on French keyboards: « Ctrl Z », « Échap », « Suppr »."""
    names = {
        "esc": pgettext("key", "Esc"),
        "escape": pgettext("key", "Esc"),
        "del": pgettext("key", "Del"),
        "delete": pgettext("key", "Del"),
        "return": "↵",
        "enter": "↵",
        "shift": pgettext("key", "Shift"),
        "space": pgettext("key", "Space"),
        "up": "↑",
        "down": "↓",
    }
    return " ".join(names.get(part.strip().lower(), part.strip()) for part in key.split("+"))


class KeyCap(QWidget):
    """The key to press, drawn as on the keyboard; decorative, the button beside it carries the shortcut."""

    def __init__(self, key: str, *, inverse: bool = False, parent: QWidget | None = None) -> None:
        super().__init__(parent)
        self._text = key_text(key)
        self._token = "on_inverse" if inverse else "text2"
        self._edge = "on_inverse" if inverse else "border_strong"
        self.setSizePolicy(QSizePolicy.Policy.Fixed, QSizePolicy.Policy.Fixed)
        self.setAttribute(Qt.WidgetAttribute.WA_TransparentForMouseEvents)
        theme.current().changed.connect(self.updateGeometry)

    def sizeHint(self) -> QSize:
        look = theme.current()
        width = QFontMetrics(look.font("caption")).horizontalAdvance(self._text)
        return QSize(width + 12, look.px(18))

    def paintEvent(self, event: QPaintEvent) -> None:
        look = theme.current()
        painter = QPainter(self)
        painter.setRenderHint(QPainter.RenderHint.Antialiasing)
        painter.setPen(QPen(look.color(self._edge), 1))
        painter.drawRoundedRect(self.rect().toRectF().adjusted(0.5, 0.5, -0.5, -0.5), 4, 4)
        painter.setPen(look.color(self._token))
        painter.setFont(look.font("caption"))
        painter.drawText(self.rect(), Qt.AlignmentFlag.AlignCenter, self._text)
        painter.end()


class Pill(QWidget):
    """A state in colour, sign and word."""

    def __init__(
        self,
        text: str = "",
        tone: str = "neutral",
        sign: str = "",
        *,
        small: bool = False,
        parent: QWidget | None = None,
    ) -> None:
        super().__init__(parent)
        self._small = small
        self.setSizePolicy(QSizePolicy.Policy.Fixed, QSizePolicy.Policy.Fixed)
        self._spec = draw.PillSpec(text=text, tone=tone, sign=sign)
        self.set_state(text, tone, sign)
        theme.current().changed.connect(self.updateGeometry)

    def set_state(self, text: str, tone: str = "neutral", sign: str = "") -> None:
        """Say another state; an empty text hides the pill."""
        self._spec = draw.PillSpec(text=text, tone=tone, sign=sign)
        self.setAccessibleName(text)
        set_shown(self, bool(text))
        self.updateGeometry()
        self.update()

    @property
    def text(self) -> str:
        return self._spec.text

    def sizeHint(self) -> QSize:
        return draw.pill_size(self._spec, self._small)

    def paintEvent(self, event: QPaintEvent) -> None:
        painter = QPainter(self)
        painter.drawPixmap(0, 0, draw.pill_pixmap(self._spec, self.devicePixelRatioF(), self._small))
        painter.end()


class Avatar(QWidget):
    """Initials on a tone drawn from the name, a silhouette where there is none; decorative."""

    def __init__(self, name: str = "", size: int = 32, *, square: bool = False, parent: QWidget | None = None) -> None:
        super().__init__(parent)
        self._name, self._size, self._square = name, size, square
        self.setFixedSize(size, size)

    def set_name(self, name: str) -> None:
        """Show another person or organisation."""
        self._name = name
        self.update()

    def paintEvent(self, event: QPaintEvent) -> None:
        painter = QPainter(self)
        ratio = self.devicePixelRatioF()
        if self._name:
            painter.drawPixmap(0, 0, draw.avatar_pixmap(self._name, self._size, ratio, self._square))
        else:
            painter.drawPixmap(4, 4, icon_pixmap("user", "text2", self._size - 8, ratio))
        painter.end()


class Picture(QWidget):
    """One pictogram in a colour of the theme; decorative."""

    def __init__(self, name: str, token: str = "text2", size: int = 16, *, parent: QWidget | None = None) -> None:
        super().__init__(parent)
        self._name, self._token, self._size = name, token, size
        self.setFixedSize(size, size)

    def set_picture(self, name: str, token: str) -> None:
        """Show another pictogram."""
        self._name, self._token = name, token
        self.update()

    def paintEvent(self, event: QPaintEvent) -> None:
        painter = QPainter(self)
        painter.drawPixmap(0, 0, icon_pixmap(self._name, self._token, self._size, self.devicePixelRatioF()))
        painter.end()


class Tile(QFrame):
    """A pictogram in a soft coloured square of 32, 36 or 48 pixels."""

    def __init__(self, icon: str, tone: str = "neutral", size: int = 36, parent: QWidget | None = None) -> None:
        super().__init__(parent)
        self.setProperty("tile", tone)
        self.setFixedSize(size, size)
        picture = Picture(icon, draw.tone_text(tone), 24 if size >= 48 else 18)
        self.setLayout(row((picture, Qt.AlignmentFlag.AlignCenter)))


def shortcut_hint(text: str, key: str) -> str:
    """A tooltip with its shortcut: « Annuler (Ctrl+Z) »."""
    native = QKeySequence(key).toString(QKeySequence.SequenceFormat.NativeText)
    return _("{text} ({key})", text=text, key=native)
