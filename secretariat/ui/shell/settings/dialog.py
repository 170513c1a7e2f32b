"""Show the settings dialog, with the list of sections beside the selected one."""

from __future__ import annotations

from collections.abc import Callable, Sequence
from dataclasses import dataclass
from importlib import import_module
from typing import Any

from PySide6.QtCore import QSize, Qt
from PySide6.QtGui import QKeyEvent, QShowEvent
from PySide6.QtWidgets import QButtonGroup, QPushButton, QStackedWidget, QWidget

from secretariat.core.i18n import N_, _
from secretariat.ui.context import UiContext
from secretariat.ui.dialogs.base import ModalDialog
from secretariat.ui.icons import set_icon
from secretariat.ui.kit.settings_section import SettingsSection
from secretariat.ui.widgets.basic_controls import column, divider_line, row, set_layout_spacing
from secretariat.ui.widgets.layout_containers import Panel


@dataclass(frozen=True, slots=True, kw_only=True)
class SectionSpec:
    """Describe one entry of the side bar. ``section`` is a ``"module:Class"`` under ``ui``, imported on first use."""

    key: str
    label: str
    icon: str
    section: str
    needs_association: bool = True

    def build(self, context: UiContext, window: Any) -> SettingsSection:
        """Import the section's class and create its widget."""
        module, _colon, name = self.section.partition(":")
        section_class: Callable[..., SettingsSection] = getattr(import_module(module), name)
        return section_class(context, window)


SECTIONS = (
    SectionSpec(
        key="seat",
        label=N_("This computer"),
        icon="settings",
        section="secretariat.ui.shell.settings.user_name_language_and_theme:WorkstationSection",
        needs_association=False,
    ),
    SectionSpec(
        key="association",
        label=N_("Association"),
        icon="building",
        section="secretariat.features.association.ui.identity_settings:IdentitySection",
    ),
    SectionSpec(
        key="signatories",
        label=N_("Logo and signatures"),
        icon="sign",
        section="secretariat.features.association.ui.logo_and_signatory_settings:SignatoriesSection",
    ),
    SectionSpec(
        key="statutes",
        label=N_("Statutes"),
        icon="vote",
        section="secretariat.features.meetings.ui.statutes.advanced_rule_settings:StatutesSection",
    ),
    SectionSpec(
        key="categories",
        label=N_("Categories and colleges"),
        icon="tag",
        section="secretariat.features.members.ui.category_and_college_settings:CategoriesSection",
    ),
    SectionSpec(
        key="own_fields",
        label=N_("Fields of the association"),
        icon="columns",
        section="secretariat.features.members.ui.custom_field_settings:CustomFieldsSection",
    ),
    SectionSpec(
        key="events",
        label=N_("Events"),
        icon="calendar",
        section="secretariat.features.events.ui.event_settings:EventsSection",
    ),
    SectionSpec(
        key="account",
        label=N_("Sending account"),
        icon="send",
        section="secretariat.features.mail.ui.account_settings:AccountSection",
    ),
    SectionSpec(
        key="backups",
        label=N_("Backups"),
        icon="download",
        section="secretariat.ui.shell.settings.backups:BackupsSection",
    ),
    SectionSpec(
        key="history",
        label=N_("History"),
        icon="clock",
        section="secretariat.ui.shell.settings.undo_history:HistorySection",
    ),
)
_SIZE = QSize(1200, 664)
_NAV_WIDTH = 216


class SectionsDialog(ModalDialog):
    """Show a list of sections beside the selected one. Each is built on first visit and saves itself."""

    def __init__(self, window: Any, context: UiContext, title: str, specs: Sequence[SectionSpec], section: str) -> None:
        super().__init__(window, title, size=_SIZE)
        self._context, self._window, self._specs = context, window, specs
        self._sections: dict[str, SettingsSection] = {}
        self._buttons: dict[str, QPushButton] = {}
        self._group = QButtonGroup(self)
        self.nav = Panel("surface", margins=(16, 8, 12, 8), spacing=2)
        self.nav.setFixedWidth(_NAV_WIDTH)
        for spec in specs:
            if context.app is not None or not spec.needs_association:
                self.nav.add(self._build_nav_button(spec))
        self.nav.add(None)
        self.stack = QStackedWidget()
        set_layout_spacing(self.body, spacing=0)
        self.body.addLayout(
            column(divider_line(), row(self.nav, divider_line(vertical=True), (self.stack, 1), spacing=0), spacing=0)
        )
        self.close_button = self.add_button(_("Close"), on=self.accept)
        self.choose(section if section in self._buttons else specs[0].key)

    def _build_nav_button(self, spec: SectionSpec) -> QPushButton:
        nav_button = QPushButton(_(spec.label).replace("&", "&&"))
        nav_button.setProperty("kind", "nav")
        nav_button.setCheckable(True)
        nav_button.setAutoDefault(False)
        set_icon(nav_button, spec.icon, "text2", 16, on_token="accent_text")
        nav_button.clicked.connect(lambda _checked=False, key=spec.key: self.choose(key))
        self._group.addButton(nav_button)
        self._buttons[spec.key] = nav_button
        return nav_button

    def choose(self, key: str) -> None:
        """Show and reload the section with this key, building it if needed."""
        section = self._sections.get(key)
        if section is None:
            spec = next(candidate for candidate in self._specs if candidate.key == key)
            section = self._sections[key] = spec.build(self._context, self._window)
            self.stack.addWidget(section)
        self._buttons[key].setChecked(True)
        self.stack.setCurrentWidget(section)
        section.load()

    def section(self, key: str) -> QWidget:
        """Return a section that has already been shown."""
        return self._sections[key]

    def showEvent(self, event: QShowEvent) -> None:
        """Focus the button of the current section."""
        super().showEvent(event)
        current = self._group.checkedButton()
        if current is not None:
            current.setFocus(Qt.FocusReason.OtherFocusReason)

    def keyPressEvent(self, event: QKeyEvent) -> None:
        """Ignore Enter, so that it does not close the dialog."""
        # Enter is for the section's fields, and never closes the dialog.
        if event.key() in (Qt.Key.Key_Return, Qt.Key.Key_Enter):
            return
        super().keyPressEvent(event)


class SettingsDialog(SectionsDialog):
    """Show the settings of this computer and of the association."""

    def __init__(self, window: Any, context: UiContext, section: str) -> None:
        super().__init__(window, context, _("Settings"), SECTIONS, section)


def open_settings(window: Any, context: UiContext, section: str) -> SettingsDialog:
    """Open the settings dialog at a section, reusing the dialog if it is already open."""
    for existing in window.findChildren(SettingsDialog):
        if existing.isVisible():
            existing.choose(section)
            return existing
    dialog = SettingsDialog(window, context, section)
    dialog.open()
    return dialog
