"""Provide screen containers: cards, side panels and empty states."""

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

from secretariat.core.fuzzy import find_similar_names
from secretariat.core.i18n import _
from secretariat.core.roles import Permission
from secretariat.core.tones import Tone
from secretariat.ui.design_tokens import LabelRole, PanelKind
from secretariat.ui.help_request import request_help
from secretariat.ui.widgets.basic_controls import (
    IconTile,
    LayoutItem,
    add_page,
    button,
    clear_layout,
    column,
    divider_line,
    fill_layout,
    icon_button,
    label,
    row,
    set_layout_spacing,
    wrap_layout,
)


class Panel(QFrame):
    """Lay out widgets vertically on a ``surface``, ``window``, ``sunken``, ``card`` or ``soft`` background."""

    def __init__(
        self,
        kind: PanelKind = "surface",
        *,
        margins: tuple[int, ...] = (16,),
        spacing: int = 12,
        parent: QWidget | None = None,
    ) -> None:
        super().__init__(parent)
        self.setProperty("panel", kind)
        self.setAttribute(Qt.WidgetAttribute.WA_StyledBackground)
        self.content = QVBoxLayout(self)
        set_layout_spacing(self.content, *margins, spacing=spacing)

    def add(self, *items: LayoutItem) -> None:
        """Append items to the panel's vertical layout; see :func:`fill_layout` for their forms."""
        fill_layout(self.content, *items)


def make_centred_panel(widget: QWidget, kind: PanelKind = "surface") -> Panel:
    """Create a panel with one widget centred vertically, typically an empty state."""
    panel = Panel(kind)
    panel.add(None, widget, None)
    return panel


class CardPanel(Panel):
    """Show a bordered card with an optional title and link."""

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


def wrap_in_card(widget: QWidget) -> CardPanel:
    """Wrap a widget, such as a table, in a bordered card without padding."""
    card = CardPanel(margins=(1,), spacing=0)
    card.add(widget)
    return card


class SectionTitle(QWidget):
    """Show a section title with an optional link at the right."""

    def __init__(
        self,
        text: str,
        *,
        link: str = "",
        on_link: Callable[[], Any] | None = None,
        needs: Permission | None = None,
        icon: str = "",
        role: LabelRole = "strong",
        parent: QWidget | None = None,
    ) -> None:
        super().__init__(parent)
        self.text = label(text, role)
        self.link: QPushButton | None = None
        layout = row(self.text, None)
        self.setLayout(layout)
        if link:
            self.link = button(link, "link", icon=icon, on=on_link, needs=needs, compact=True)
            layout.addWidget(self.link)

    def insert(self, widget: QWidget) -> None:
        """Insert a widget, such as a badge, right after the title."""
        self.layout_().insertWidget(1, widget)

    def layout_(self) -> QHBoxLayout:
        """Return the title's layout, typed as ``QHBoxLayout``."""
        layout = self.layout()
        assert isinstance(layout, QHBoxLayout)
        return layout


class SidePanelSection(Panel):
    """Show one titled section of a side panel."""

    def __init__(
        self,
        title: str = "",
        *,
        link: str = "",
        on_link: Callable[[], Any] | None = None,
        needs: Permission | None = None,
        icon: str = "",
        parent: QWidget | None = None,
    ) -> None:
        super().__init__("surface", margins=(16, 10, 16, 10), spacing=6, parent=parent)
        if title:
            self.content.addWidget(SectionTitle(title, link=link, on_link=on_link, needs=needs, icon=icon))


class ScrollColumn(QScrollArea):
    """Scroll a column of content when the window is short, instead of squeezing it."""

    has_own_height = False
    """Whether the content's widgets set their own height, as the paragraphs of a letter do."""

    def __init__(self, content: QWidget, parent: QWidget | None = None) -> None:
        super().__init__(parent)
        self.setWidgetResizable(True)
        self.setFrameShape(QFrame.Shape.NoFrame)
        self.setFocusPolicy(Qt.FocusPolicy.NoFocus)
        self.viewport().setAutoFillBackground(False)
        content.setParent(self.viewport())
        self._content = content

    def event(self, event: QEvent) -> bool:
        """Attach the content when first polished, and adjust its minimum height for wrapped text."""
        # Defer measuring the content until the scroll area has its final parent; see add_page().
        if event.type() == QEvent.Type.Polish and self.widget() is None:
            self.setWidget(self._content)

        content = self.widget() if event.type() in (QEvent.Type.Polish, QEvent.Type.LayoutRequest) else None
        if content is not None and not self.has_own_height and content.minimumHeight() <= 1:
            # Otherwise Qt reserves the height that wrapped text needs at its narrowest, leaving a gap.
            content.setMinimumHeight(1 if content.hasHeightForWidth() else 0)
        return super().event(event)


class SidePanel(QFrame):
    """Show a header, scrolling body and footer beside a list. Emits ``closed`` when the user closes it."""

    closed = Signal()

    def __init__(self, width: int = 376, *, parent: QWidget | None = None) -> None:
        super().__init__(parent)
        self.setProperty("panel", "surface")
        self.setMinimumWidth(min(width, 364))
        self.head = row(spacing=4, margins=(12, 6, 12, 6))
        self.body = Panel("surface", margins=(0,), spacing=0)
        self.scroller = ScrollColumn(self.body)
        self.foot = row(margins=(16, 12, 16, 12))
        self._foot = wrap_layout(column(divider_line(), self.foot, spacing=0))
        self._foot.hide()
        self.setLayout(column(self.head, (self.scroller, 1), self._foot, spacing=0))

    def set_head(self, *widgets: LayoutItem, can_close: bool = True) -> None:
        """Add widgets to the header, followed by a close button if ``can_close``."""
        self.head.addLayout(row(*widgets, spacing=4), 1)
        if can_close:
            self.head.addWidget(icon_button("x", _("Close the panel"), on=self.closed.emit, key="Esc"))

    def set_foot(self, *widgets: LayoutItem) -> None:
        """Add widgets to the footer, which does not scroll, and show it."""
        self.foot.addLayout(row(*widgets), 1)
        self._foot.show()

    def add_section(self, section: QWidget, rule: bool = True) -> None:
        """Append a section to the body, with a separator above all but the first."""
        if rule and self.body.content.count():
            self.body.content.addWidget(divider_line())
        self.body.content.addWidget(section)

    def keyPressEvent(self, event: Any) -> None:
        """Emit ``closed`` on Escape."""
        if event.key() == Qt.Key.Key_Escape:
            self.closed.emit()
            return
        super().keyPressEvent(event)


class Inspector(QStackedWidget):
    """Show the details of the selected row beside a list, with previous and next buttons.

    Subclasses build their widgets once in ``panel`` and update them in ``set_row``.
    """

    previous_requested = Signal()
    next_requested = Signal()
    enlarge_requested = Signal()
    closed = Signal()

    def __init__(self, width: int = 376, *, can_enlarge: bool = True, parent: QWidget | None = None) -> None:
        super().__init__(parent)
        self.panel = SidePanel(width)
        self.position: QLabel = label("", "small")
        self.previous = icon_button("up", _("Previous"), on=self.previous_requested.emit, repeatable=True)
        self.next = icon_button("down", _("Next"), on=self.next_requested.emit, repeatable=True)
        enlarge = [icon_button("expand", _("Enlarge"), on=self.enlarge_requested.emit)] if can_enlarge else []
        self.panel.set_head(self.previous, self.next, self.position, None, *enlarge)
        self.panel.closed.connect(self.closed)

        self.empty = EmptyState("list", _("Choose a row"), _("Its details appear here."), has_help=False)
        add_page(self, make_centred_panel(self.empty))
        add_page(self, self.panel)

    def set_position(self, position: int, count: int) -> None:
        """Show the details with a 1-based position (« 12 sur 158 »), or the empty state for position 0."""
        self.setCurrentIndex(1 if position else 0)
        self.position.setText(_("{at} of {count}", at=position, count=count) if position else "")
        self.previous.setEnabled(position > 1)
        self.next.setEnabled(0 < position < count)


class EmptyState(QWidget):
    """Replace an empty list with an explanation, up to two actions and, if ``has_help``, a link to the guide."""

    def __init__(
        self,
        icon: str,
        title: str,
        text: str = "",
        actions: Sequence[QPushButton] = (),
        *,
        tone: Tone = "neutral",
        has_help: bool = True,
        parent: QWidget | None = None,
    ) -> None:
        super().__init__(parent)
        self.title = label(title, "strong", wrap=True)
        self.text = label(text, "small", wrap=True)
        for text_label in (self.title, self.text):
            text_label.setAlignment(Qt.AlignmentFlag.AlignHCenter)

        self.buttons = row(margins=(0, 6, 0, 0))
        self.set_actions(actions)
        self.suggestions = column(spacing=2)

        centred = Qt.AlignmentFlag.AlignHCenter
        self.tile = IconTile(icon, tone, 48)
        items: list[LayoutItem] = [(self.tile, centred), 4, self.title, self.text, self.suggestions, self.buttons]
        if has_help:
            self.help = button(_("Read the guide"), "link", icon="help", compact=True, on=lambda: request_help(self))
            items.append((self.help, centred))
        self.setLayout(column(*items, spacing=6, margins=(16,)))
        self.setSizePolicy(QSizePolicy.Policy.Preferred, QSizePolicy.Policy.Maximum)

    def set_texts(self, title: str, text: str = "") -> None:
        """Set the title and the explanation, and clear any suggestions."""
        self.title.setText(title)
        self.text.setText(text)
        self.text.setVisible(bool(text))
        clear_layout(self.suggestions)

    def suggest_similar_names(self, typed: str, names: Iterable[str], choose: Callable[[str], object]) -> None:
        """Show links to the names similar to the typed text. ``choose`` receives the clicked name."""
        similar = find_similar_names(typed, names)
        clear_layout(self.suggestions)
        if similar:
            self.suggestions.addWidget(label(_("Nearby names:"), "small"), 0, Qt.AlignmentFlag.AlignHCenter)
        for name in similar:
            link = button(name, "link", compact=True, on=lambda _checked=False, name=name: choose(name))
            self.suggestions.addWidget(link, 0, Qt.AlignmentFlag.AlignHCenter)

    def set_actions(self, actions: Sequence[QPushButton]) -> None:
        """Replace the action buttons."""
        clear_layout(self.buttons)
        self.buttons.addStretch(1)
        for action in actions:
            self.buttons.addWidget(action)
        self.buttons.addStretch(1)
