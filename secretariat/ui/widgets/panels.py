"""The places on a screen: cards, headers, toolbars, side panels, and what stands there when nothing does."""

from __future__ import annotations

from collections.abc import Callable, Iterable, Sequence
from typing import Any

from PySide6.QtCore import QEvent, Qt, Signal
from PySide6.QtWidgets import (
    QFrame,
    QHBoxLayout,
    QLabel,
    QPushButton,
    QScrollArea,
    QSizePolicy,
    QStackedWidget,
    QVBoxLayout,
    QWidget,
)

from secretariat.base.i18n import _
from secretariat.base.near import near_names
from secretariat.ui.widgets.basics import (
    Item,
    Tile,
    boxed,
    button,
    clear,
    column,
    fill,
    icon_button,
    label,
    line,
    row,
    spaced,
)


class Panel(QFrame):
    """One background — ``surface``, ``window``, ``sunken``, ``card`` or ``soft`` — with a vertical layout."""

    def __init__(
        self,
        kind: str = "surface",
        *,
        margins: tuple[int, ...] = (16,),
        spacing: int = 12,
        parent: QWidget | None = None,
    ) -> None:
        super().__init__(parent)
        self.setProperty("panel", kind)
        self.setAttribute(Qt.WidgetAttribute.WA_StyledBackground)
        self.content = QVBoxLayout(self)
        spaced(self.content, *margins, spacing=spacing)

    def add(self, *items: Item) -> None:
        """Add things one below the other, as :func:`fill` takes them."""
        fill(self.content, *items)


def centred(thing: QWidget, kind: str = "surface") -> Panel:
    """A panel with one thing in its middle: what is said where a list would stand."""
    made = Panel(kind)
    made.add(None, thing, None)
    return made


class Card(Panel):
    """A white sheet with an edge, and a title with a link at the right if wanted."""

    def __init__(
        self,
        title: str = "",
        *,
        link: str = "",
        on_link: Callable[[], Any] | None = None,
        icon: str = "",
        margins: tuple[int, ...] = (16,),
        spacing: int = 12,
        parent: QWidget | None = None,
    ) -> None:
        super().__init__("card", margins=margins, spacing=spacing, parent=parent)
        if title:
            self.content.addWidget(SectionTitle(title, link=link, on_link=on_link, icon=icon, role="sub"))


def framed(thing: QWidget) -> Card:
    """A card around a table or a text that comes up to its edge."""
    made = Card(margins=(1,), spacing=0)
    made.add(thing)
    return made


class SectionTitle(QWidget):
    """The title of a part, with what can be done about it at the right."""

    def __init__(
        self,
        text: str,
        *,
        link: str = "",
        on_link: Callable[[], Any] | None = None,
        icon: str = "",
        role: str = "strong",
        parent: QWidget | None = None,
    ) -> None:
        super().__init__(parent)
        self.text = label(text, role)
        self.link: QPushButton | None = None
        layout = row(self.text, None)
        self.setLayout(layout)
        if link:
            self.link = button(link, "link", icon=icon, on=on_link, compact=True)
            layout.addWidget(self.link)

    def insert(self, widget: QWidget) -> None:
        """Put something, a pill for instance, right after the words."""
        self.layout_().insertWidget(1, widget)

    def layout_(self) -> QHBoxLayout:
        made = self.layout()
        assert isinstance(made, QHBoxLayout)
        return made


class Section(Panel):
    """A part of a side panel: a title, its content, a hairline below the whole."""

    def __init__(
        self,
        title: str = "",
        *,
        link: str = "",
        on_link: Callable[[], Any] | None = None,
        icon: str = "",
        parent: QWidget | None = None,
    ) -> None:
        super().__init__("surface", margins=(16, 10, 16, 10), spacing=6, parent=parent)
        if title:
            self.content.addWidget(SectionTitle(title, link=link, on_link=on_link, icon=icon))


class Toolbar(QFrame):
    """The bar of 56 pixels above a list: search and filters at the left, the one primary action at the right."""

    def __init__(self, parent: QWidget | None = None) -> None:
        super().__init__(parent)
        self.setProperty("panel", "surface")
        self._right = 0
        self._bar = row(None, margins=(16, 0, 16, 0))
        whole = column(spacing=0)
        self.setLayout(whole)
        # A layout is never higher than its lowest part allows; a widget around it fills the bar.
        whole.addWidget(boxed(self._bar), 1)
        whole.addWidget(line())
        self.setFixedHeight(57)

    def add_left(self, *widgets: QWidget | int) -> None:
        """Add from the left; a number is a space."""
        for widget in widgets:
            at = self._bar.count() - 1 - self._right
            if isinstance(widget, int):
                self._bar.insertSpacing(at, widget)
            else:
                self._bar.insertWidget(at, widget)

    def add_right(self, *widgets: QWidget) -> None:
        """Add at the right end."""
        for widget in widgets:
            self._bar.addWidget(widget)
            self._right += 1


class PageHeader(QWidget):
    """A page's title and second line, with its actions at the right."""

    def __init__(self, title: str, subtitle: str = "", *actions: QWidget, parent: QWidget | None = None) -> None:
        super().__init__(parent)
        self.title = label(title, "title")
        self.subtitle = label(subtitle, "small")
        self.beside = row(self.title, None, spacing=10)
        self.setLayout(row((column(self.beside, self.subtitle, spacing=2), 1), *actions))

    def set_texts(self, title: str, subtitle: str = "") -> None:
        """Show another title and second line."""
        self.title.setText(title)
        self.subtitle.setText(subtitle)


class ScrollColumn(QScrollArea):
    """A column of content that scrolls when the window is low, and never squeezes what it holds."""

    has_own_height = False
    """Whether the parts of the content say themselves how high they are, at once, as the paragraphs of a letter do."""

    def __init__(self, content: QWidget, parent: QWidget | None = None) -> None:
        super().__init__(parent)
        self.setWidgetResizable(True)
        self.setFrameShape(QFrame.Shape.NoFrame)
        self.setFocusPolicy(Qt.FocusPolicy.NoFocus)
        self.viewport().setAutoFillBackground(False)
        content.setParent(self.viewport())
        self._content = content

    def event(self, event: QEvent) -> bool:
        # The content is measured only once the column has its place: see add_page().
        if event.type() == QEvent.Type.Polish and self.widget() is None:
            self.setWidget(self._content)
        content = self.widget() if event.type() in (QEvent.Type.Polish, QEvent.Type.LayoutRequest) else None
        if content is not None and not self.has_own_height and content.minimumHeight() <= 1:
            # Wrapped text is as high as its width makes it: Qt would keep the height of its narrowest shape, empty.
            content.setMinimumHeight(int(content.hasHeightForWidth()))
        return super().event(event)


class SidePanel(QFrame):
    """The panel at the right of a list: a head, a scrolling body, a foot. ``closed`` when the user closes it."""

    closed = Signal()

    def __init__(self, width: int = 376, *, parent: QWidget | None = None) -> None:
        super().__init__(parent)
        self.setProperty("panel", "surface")
        self.setMinimumWidth(min(width, 364))
        self.head = row(spacing=4, margins=(12, 6, 12, 6))
        self.body = Panel("surface", margins=(0,), spacing=0)
        self.scroller = ScrollColumn(self.body)
        self.foot = row(margins=(16, 12, 16, 12))
        self._foot = boxed(column(line(), self.foot, spacing=0))
        self._foot.hide()
        self.setLayout(column(self.head, (self.scroller, 1), self._foot, spacing=0))

    def set_head(self, *widgets: Item, can_close: bool = True) -> None:
        """Fill the head; a cross stands at its right end."""
        self.head.addLayout(row(*widgets, spacing=4), 1)
        if can_close:
            self.head.addWidget(icon_button("x", _("Close the panel"), on=self.closed.emit, key="Esc"))

    def set_foot(self, *widgets: Item) -> None:
        """Fill the foot, which stays in sight."""
        self.foot.addLayout(row(*widgets), 1)
        self._foot.show()

    def add_section(self, section: QWidget, rule: bool = True) -> None:
        """Add a part to the body, with a hairline above all but the first."""
        if rule and self.body.content.count():
            self.body.content.addWidget(line())
        self.body.content.addWidget(section)

    def keyPressEvent(self, event: Any) -> None:
        if event.key() == Qt.Key.Key_Escape:
            self.closed.emit()
            return
        super().keyPressEvent(event)


class Inspector(QStackedWidget):
    """Reads one row beside the list: previous, next, position, then the sheet; « Choisissez une ligne » when none.

    Subclasses build the sheet once in ``panel`` and change its words in ``set_row``.
    """

    previous_asked = Signal()
    next_asked = Signal()
    enlarge_asked = Signal()
    closed = Signal()

    def __init__(self, width: int = 376, *, can_enlarge: bool = True, parent: QWidget | None = None) -> None:
        super().__init__(parent)
        self.panel = SidePanel(width)
        self.position: QLabel = label("", "small")
        self.previous = icon_button("up", _("Previous"), on=self.previous_asked.emit, steps=True)
        self.next = icon_button("down", _("Next"), on=self.next_asked.emit, steps=True)
        enlarge = [icon_button("expand", _("Enlarge"), on=self.enlarge_asked.emit)] if can_enlarge else []
        self.panel.set_head(self.previous, self.next, self.position, None, *enlarge)
        self.panel.closed.connect(self.closed)
        self.empty = EmptyState("list", _("Choose a row"), _("Its details appear here."))
        self.addWidget(centred(self.empty))
        self.addWidget(self.panel)

    def set_position(self, at: int, count: int) -> None:
        """Say « 12 sur 158 » (``at`` counts from 1) and show the sheet; 0 shows the empty state."""
        self.setCurrentIndex(1 if at else 0)
        self.position.setText(_("{at} of {count}", at=at, count=count) if at else "")
        self.previous.setEnabled(at > 1)
        self.next.setEnabled(0 < at < count)


class EmptyState(QWidget):
    """Instead of a blank list: what happened, why, and up to two things to do."""

    def __init__(
        self,
        icon: str,
        title: str,
        text: str = "",
        actions: Sequence[QPushButton] = (),
        *,
        tone: str = "neutral",
        parent: QWidget | None = None,
    ) -> None:
        super().__init__(parent)
        self.title = label(title, "strong", wrap=True)
        self.text = label(text, "small", wrap=True)
        for said in (self.title, self.text):
            said.setAlignment(Qt.AlignmentFlag.AlignHCenter)
        self.buttons = row(margins=(0, 6, 0, 0))
        self.set_actions(actions)
        self.near = column(spacing=2)
        self.setLayout(
            column(
                (Tile(icon, tone, 48), Qt.AlignmentFlag.AlignHCenter),
                4,
                self.title,
                self.text,
                self.near,
                self.buttons,
                spacing=6,
                margins=(16,),
            )
        )
        self.setSizePolicy(QSizePolicy.Policy.Preferred, QSizePolicy.Policy.Maximum)

    def set_texts(self, title: str, text: str = "") -> None:
        """Say something else."""
        self.title.setText(title)
        self.text.setText(text)
        self.text.setVisible(bool(text))
        clear(self.near)

    def offer_near(self, typed: str, names: Iterable[str], choose: Callable[[str], object]) -> None:
        """Below the words, the names that were perhaps meant by what was typed; ``choose`` is given one of them."""
        found = near_names(typed, names)
        clear(self.near)
        if found:
            self.near.addWidget(label(_("Nearby names:"), "small"), 0, Qt.AlignmentFlag.AlignHCenter)
        for name in found:
            offered = button(name, "link", compact=True, on=lambda _checked=False, name=name: choose(name))
            self.near.addWidget(offered, 0, Qt.AlignmentFlag.AlignHCenter)

    def set_actions(self, actions: Sequence[QPushButton]) -> None:
        """Offer other actions."""
        clear(self.buttons)
        self.buttons.addStretch(1)
        for action in actions:
            self.buttons.addWidget(action)
        self.buttons.addStretch(1)
