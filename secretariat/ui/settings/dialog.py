"""The settings: sections at the left, the one chosen at the right."""

from __future__ import annotations

from collections.abc import Callable, Sequence
from dataclasses import dataclass
from importlib import import_module
from typing import Any

from PySide6.QtCore import QSize, Qt
from PySide6.QtGui import QKeyEvent, QShowEvent
from PySide6.QtWidgets import QButtonGroup, QPushButton, QStackedWidget, QWidget

from secretariat.base.i18n import N_, _
from secretariat.ui.context import UiContext
from secretariat.ui.dialogs.base import SheetDialog
from secretariat.ui.icons import set_icon
from secretariat.ui.settings.section import Section
from secretariat.ui.widgets.basics import column, line, row, spaced
from secretariat.ui.widgets.panels import Panel


@dataclass(frozen=True, slots=True, kw_only=True)
class SectionSpec:
    """One entry at the left: its class, in the module of its key, is imported when it is first shown."""

    key: str
    label: str
    icon: str
    name: str
    needs_association: bool = True
    folder: str = "settings"

    def build(self, context: UiContext, window: Any) -> Section:
        made: Callable[..., Section] = getattr(import_module(f"secretariat.ui.{self.folder}.{self.key}"), self.name)
        return made(context, window)


SECTIONS = (
    SectionSpec(key="seat", label=N_("This computer"), icon="settings", name="SeatSection", needs_association=False),
    SectionSpec(key="association", label=N_("Association"), icon="building", name="IdentitySection"),
    SectionSpec(key="signatories", label=N_("Logo and signatures"), icon="sign", name="SignatoriesSection"),
    SectionSpec(key="statutes", label=N_("Statutes"), icon="vote", name="StatutesSection"),
    SectionSpec(key="categories", label=N_("Categories and colleges"), icon="tag", name="CategoriesSection"),
    SectionSpec(key="own_fields", label=N_("Fields of the association"), icon="columns", name="OwnFieldsSection"),
    SectionSpec(key="events", label=N_("Events"), icon="calendar", name="EventsSection"),
    SectionSpec(key="account", label=N_("Sending account"), icon="send", name="AccountSection"),
    SectionSpec(key="backups", label=N_("Backups"), icon="download", name="BackupsSection"),
    SectionSpec(key="history", label=N_("History"), icon="clock", name="HistorySection"),
)
_SIZE = QSize(1200, 664)
_NAV_WIDTH = 216


class SectionsDialog(SheetDialog):
    """Sections are built at their first visit; what they change is recorded at once or by their own button."""

    def __init__(self, window: Any, context: UiContext, title: str, specs: Sequence[SectionSpec], section: str) -> None:
        super().__init__(window, title, size=_SIZE)
        self._context, self._window, self._specs = context, window, specs
        self._sections: dict[str, Section] = {}
        self._buttons: dict[str, QPushButton] = {}
        self._group = QButtonGroup(self)
        self.nav = Panel("surface", margins=(16, 8, 12, 8), spacing=2)
        self.nav.setFixedWidth(_NAV_WIDTH)
        for spec in specs:
            if context.app is not None or not spec.needs_association:
                self.nav.add(self._entry(spec))
        self.nav.add(None)
        self.stack = QStackedWidget()
        spaced(self.body, spacing=0)
        self.body.addLayout(column(line(), row(self.nav, line(vertical=True), (self.stack, 1), spacing=0), spacing=0))
        self.close_button = self.add_button(_("Close"), on=self.accept)
        self.choose(section if section in self._buttons else specs[0].key)

    def _entry(self, spec: SectionSpec) -> QPushButton:
        made = QPushButton(_(spec.label).replace("&", "&&"))
        made.setProperty("kind", "nav")
        made.setCheckable(True)
        made.setAutoDefault(False)
        set_icon(made, spec.icon, "text2", 16, on_token="accent_text")
        made.clicked.connect(lambda _checked=False, key=spec.key: self.choose(key))
        self._group.addButton(made)
        self._buttons[spec.key] = made
        return made

    def choose(self, key: str) -> None:
        """Show a section."""
        section = self._sections.get(key)
        if section is None:
            spec = next(each for each in self._specs if each.key == key)
            section = self._sections[key] = spec.build(self._context, self._window)
            self.stack.addWidget(section)
        self._buttons[key].setChecked(True)
        self.stack.setCurrentWidget(section)
        section.load()

    def section(self, key: str) -> QWidget:
        """A section that was shown."""
        return self._sections[key]

    def showEvent(self, event: QShowEvent) -> None:
        super().showEvent(event)
        current = self._group.checkedButton()
        if current is not None:
            current.setFocus(Qt.FocusReason.OtherFocusReason)

    def keyPressEvent(self, event: QKeyEvent) -> None:
        # Entrée belongs to the fields of the section; it never closes the settings.
        if event.key() in (Qt.Key.Key_Return, Qt.Key.Key_Enter):
            return
        super().keyPressEvent(event)


class SettingsDialog(SectionsDialog):
    """The settings of this computer and of the association."""

    def __init__(self, window: Any, context: UiContext, section: str) -> None:
        super().__init__(window, context, _("Settings"), SECTIONS, section)


def open_settings(window: Any, context: UiContext, section: str) -> SettingsDialog:
    """Show the settings over the window, on a section; the one that is open already changes its section."""
    for open_one in window.findChildren(SettingsDialog):
        if open_one.isVisible():
            open_one.choose(section)
            return open_one
    dialog = SettingsDialog(window, context, section)
    dialog.open()
    return dialog
