"""The header of the window: the association, the tabs, the search everywhere and the small buttons."""

from __future__ import annotations

from PySide6.QtCore import QEvent, QObject, QSize, Qt, Signal
from PySide6.QtGui import QPainter, QPaintEvent, QResizeEvent
from PySide6.QtWidgets import QButtonGroup, QFrame, QHBoxLayout, QPushButton, QWidget

from secretariat.base.i18n import _
from secretariat.ui import theme
from secretariat.ui.icons import set_icon
from secretariat.ui.pages import TABS
from secretariat.ui.theme import set_prop
from secretariat.ui.waiting import HEADER_HEIGHT, draw_mark
from secretariat.ui.widgets.basics import Avatar, Pill, column, fill, icon_button, label, row, spaced
from secretariat.ui.widgets.elided import ElidedLabel
from secretariat.ui.widgets.fields import SearchField


class Mark(QWidget):
    """The program's mark: three lines on a square of ink."""

    def __init__(self, size: int = 28, parent: QWidget | None = None) -> None:
        super().__init__(parent)
        self.setFixedSize(size, size)

    def paintEvent(self, event: QPaintEvent) -> None:
        painter = QPainter(self)
        draw_mark(painter, self.width())
        painter.end()


class Header(QFrame):
    """Emits what was asked; the window answers."""

    tab_chosen = Signal(str)
    search_asked = Signal(str)
    menus_pressed = Signal()
    association_pressed = Signal()
    undo_pressed = Signal()
    notices_pressed = Signal()
    settings_pressed = Signal()
    actor_pressed = Signal()

    def __init__(self, parent: QWidget | None = None) -> None:
        super().__init__(parent)
        self.setProperty("panel", "surface")
        self.setFixedHeight(HEADER_HEIGHT)
        self._is_demonstration = False
        self._layout = row(spacing=0, margins=(11, 0, 12, 0))
        self.setLayout(self._layout)
        self._build()

    def _build(self) -> None:
        layout = self._layout
        self.menus = QPushButton()
        set_prop(self.menus, kind="bare")
        self.menus.setAccessibleName(_("Menus"))
        self.menus.setToolTip(_("Menus: file, edit, help… (Alt)"))
        self.menus.clicked.connect(self.menus_pressed)
        spaced(QHBoxLayout(self.menus), 2, 2, 2, 2, spacing=0).addWidget(Mark())
        fill(layout, self.menus, 4)
        self.association = QPushButton()
        set_prop(self.association, kind="bare")
        self.association.setAccessibleName(_("Association"))
        self.association.clicked.connect(self.association_pressed)
        self._name = ElidedLabel("", role="strong")
        self._year = label("", "caption")
        self._chevron = icon_mark("down")
        self.association.setLayout(
            row(column(None, self._name, self._year, None, spacing=0), self._chevron, spacing=6, margins=(2, 0, 2, 0))
        )
        fill(layout, self.association, 8)
        self._demonstration = Pill("", "warn")
        self._demonstration.hide()
        fill(layout, self._demonstration, 12)
        self._group = QButtonGroup(self)
        self._tabs: dict[str, QPushButton] = {}
        for index, tab in enumerate(TABS, start=1):
            button = QPushButton(_(tab.label).replace("&", "&&"))
            set_prop(button, kind="tab")
            button.setCheckable(True)
            button.setAccessibleName(_(tab.label))
            button.setToolTip(f"{_(tab.label)} (Ctrl {index})")
            set_icon(button, tab.icon, "text2", 18, on_token="accent_text")
            button.clicked.connect(lambda _checked=False, key=tab.key: self.tab_chosen.emit(key))
            self._group.addButton(button)
            self._tabs[tab.key] = button
            layout.addWidget(button)
        layout.addStretch(1)
        self.search = SearchField(_("Search everywhere"), key="Ctrl+K", quiet=True, widths=(150, 232))
        self.search.setFocusPolicy(Qt.FocusPolicy.TabFocus)
        self.search.textEdited.connect(self._ask_search)
        self.search.left_down.connect(self._ask_search)
        self.search.installEventFilter(self)
        layout.addWidget(self.search, 100)
        self.search_icon = icon_button("search", _("Search everywhere"), on=self._ask_search, key="Ctrl+K")
        self.search_icon.hide()
        fill(layout, self.search_icon, 8)
        self.undo = icon_button("undo", _("Undo"), on=self.undo_pressed.emit, key="Ctrl+Z")
        self.notices = icon_button("bell", _("Notices"), on=self.notices_pressed.emit)
        self.settings = icon_button("settings", _("Settings"), on=self.settings_pressed.emit, key="Ctrl+,")
        for each in (self.undo, self.notices, self.settings):
            layout.addWidget(each)
        layout.addSpacing(8)
        self._avatar = Avatar("", 28)
        self._actor = QPushButton()
        set_prop(self._actor, kind="bare", round=True)
        spaced(QHBoxLayout(self._actor), 1, spacing=0).addWidget(self._avatar)
        self._actor.clicked.connect(self.actor_pressed)
        layout.addWidget(self._actor)
        self.show_actor("")
        theme.current().changed.connect(self._fit)

    def show_association(self, name: str, year: str, *, is_demonstration: bool) -> None:
        """The name beside the mark and the membership year below it."""
        self._name.setText(name)
        self._name.setMaximumWidth(170)
        self._year.setText(year)
        self.association.setAccessibleDescription(f"{name}, {year}")
        widest = max(min(self._name.sizeHint().width(), 170), self._year.sizeHint().width())
        self.association.setMinimumWidth(widest + 34)
        self._is_demonstration = is_demonstration
        if is_demonstration:
            self._demonstration.set_state(_("Demonstration"), "warn")
        self._fit()

    def show_actor(self, name: str) -> None:
        """Who works at this computer."""
        self._avatar.set_name(name)
        said = _("You are {name}", name=name) if name else _("Say who you are")
        self._actor.setToolTip(said)
        self._actor.setAccessibleName(said)

    def show_tab(self, key: str) -> None:
        """Mark a tab as the current one."""
        self._tabs[key].setChecked(True)

    def tab(self, key: str) -> QPushButton:
        return self._tabs[key]

    def _ask_search(self) -> None:
        """The field only leads to the search: what is typed or pasted in it goes on there."""
        text = self.search.text()
        self.search.clear()
        self.search_asked.emit(text)

    def eventFilter(self, watched: QObject, event: QEvent) -> bool:
        if watched is self.search and event.type() == QEvent.Type.MouseButtonPress:
            self._ask_search()
            return True
        return super().eventFilter(watched, event)

    def minimumSizeHint(self) -> QSize:
        # The tabs give up their words before the window stops shrinking.
        return QSize(640, HEADER_HEIGHT)

    def resizeEvent(self, event: QResizeEvent) -> None:
        super().resizeEvent(event)
        self._fit()

    def _fit(self) -> None:
        """Give up the field of the search, then the words of the tabs."""
        self.search.fit_hint()
        self._demonstration.setVisible(self._is_demonstration)
        for has_search, has_words in ((True, True), (False, True), (False, False)):
            self.search.setVisible(has_search)
            self.search_icon.setVisible(not has_search)
            for tab in TABS:
                self._tabs[tab.key].setText(_(tab.label).replace("&", "&&") if has_words else "")
            self._layout.invalidate()
            if self._layout.minimumSize().width() <= self.width():
                return


def icon_mark(name: str) -> QWidget:
    """A small pictogram that is part of a button."""
    from secretariat.ui.widgets.basics import Picture

    return Picture(name, "text2", 16)
