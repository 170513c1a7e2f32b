"""Show the settings dialog, with the list of sections beside the selected one."""

from __future__ import annotations

from functools import partial
from itertools import groupby
from typing import Any

from PySide6.QtCore import QSize, Qt
from PySide6.QtGui import QKeyEvent, QShowEvent
from PySide6.QtWidgets import QButtonGroup, QPushButton, QStackedWidget, QWidget

from secretariat.core.i18n import N_, _
from secretariat.core.routes import BackupsRoute, HistoryRoute
from secretariat.hookspecs.window import SETTINGS_SECTIONS, SectionSpec
from secretariat.shell.ui.settings.backups import BackupsSection
from secretariat.shell.ui.settings.undo_history import HistorySection
from secretariat.shell.ui.settings.workstation import WorkstationSection
from secretariat.ui.context import UiContext
from secretariat.ui.dialogs.base import ModalDialog
from secretariat.ui.icons import set_icon
from secretariat.ui.kit.settings_section import SettingsSection
from secretariat.ui.live_query import LiveQuery
from secretariat.ui.widgets.basic_controls import (
    button,
    column,
    divider_line,
    label,
    row,
    set_layout_spacing,
    set_shown,
)
from secretariat.ui.widgets.form_to_command import is_submit_key
from secretariat.ui.widgets.layout_containers import Panel, ScrollColumn

_SIZE = QSize(1200, 710)  # tall enough for the unfolded list of sections
_NAV_WIDTH = 220
_NAV_PADDING = 34  # the margins of the list, and its scroll bar


def list_sections(window: Any, context: UiContext) -> list[SectionSpec]:
    """List the sections of the settings; without an open association, only that of this computer."""
    computer = SectionSpec(
        key="seat",
        label=N_("This computer"),
        icon="settings",
        load=lambda: partial(WorkstationSection, window=window),
        is_essential=True,
    )
    if context.app is None:
        return [computer]

    backups = SectionSpec(
        key="backups",
        label=N_("Backups"),
        icon="download",
        load=lambda: partial(BackupsSection, window=window),
        routes=(BackupsRoute,),
        help_page="sauvegardes",
        is_essential=True,
    )
    history = SectionSpec(
        key="history",
        label=N_("History"),
        icon="clock",
        load=lambda: partial(HistorySection, window=window),
        routes=(HistoryRoute,),
    )

    specs = [computer, *SETTINGS_SECTIONS.enabled(context.features), backups, history]
    return sorted(specs, key=lambda spec: (not spec.is_essential, bool(spec.heading)))


class SettingsDialog(ModalDialog):
    """Show a list of sections beside the selected one. Each is built on first visit and saves itself."""

    help_page = "reglages"

    def __init__(self, window: QWidget, context: UiContext, section: str) -> None:
        super().__init__(window, _("Settings"), size=_SIZE)
        self._context = context
        self._specs = list_sections(window, context)
        self._sections: dict[str, SettingsSection] = {}
        self._buttons: dict[str, QPushButton] = {}
        self._group = QButtonGroup(self)

        self.nav = Panel("surface", margins=(12, 0, 8, 0), spacing=0)
        self._fill_nav()
        self._nav_scroller = ScrollColumn(self.nav)
        self._nav_scroller.setFixedWidth(context.theme.px(_NAV_WIDTH))
        self.nav.add(None)

        self.stack = QStackedWidget()
        set_layout_spacing(self.body, spacing=0)
        self.body.addLayout(
            column(
                divider_line(),
                row(self._nav_scroller, divider_line(vertical=True), (self.stack, 1), spacing=0),
                spacing=0,
            )
        )

        self.close_button = self.add_button(_("Close"), on=self.accept)
        self.choose(section if section in self._buttons else self._specs[0].key)

    def _fill_nav(self) -> None:
        """List the essential sections, then the others under their headings, folded behind a button."""
        self.nav.add(*(self._build_nav_button(spec) for spec in self._specs if spec.is_essential))

        other_specs = [spec for spec in self._specs if not spec.is_essential]
        self.more_button = button(_("Other settings"), "nav", icon="down", on=self._unfold_other_sections)
        set_shown(self.more_button, bool(other_specs))

        self._other_sections = Panel("surface", margins=(0, 0, 0, 0), spacing=0)
        self._other_sections.hide()
        for heading, specs in groupby(other_specs, key=lambda spec: spec.heading):
            caption = _(heading) if heading else _("Other settings")
            self._other_sections.add(row(label(caption, "caption"), margins=(10, 2, 0, 0)))
            self._other_sections.add(*map(self._build_nav_button, specs))
        self.nav.add(self.more_button, self._other_sections)

    def _build_nav_button(self, spec: SectionSpec) -> QPushButton:
        text = spec.label
        if spec.club_label and not self._context.member_kind.has_organisations:
            text = spec.club_label

        nav_button = QPushButton(_(text).replace("&", "&&"))
        nav_button.setProperty("kind", "nav")
        nav_button.setCheckable(True)
        nav_button.setAutoDefault(False)
        set_icon(nav_button, spec.icon, "text2", 16, on_token="accent_text")
        nav_button.clicked.connect(lambda _checked=False, key=spec.key: self._on_clicked(key))
        self._group.addButton(nav_button)
        self._buttons[spec.key] = nav_button
        if spec.has_content is not None:
            nav_button.hide()
            LiveQuery(self, self._context, spec.has_content, partial(self._show_nav_button, nav_button))
        return nav_button

    def _show_nav_button(self, nav_button: QPushButton, is_shown: bool) -> None:
        """Show or hide the button of a section that may be empty, and widen the list if its label needs it."""
        nav_button.setVisible(is_shown)
        if is_shown:
            needed = nav_button.sizeHint().width() + self._context.theme.px(_NAV_PADDING)
            self._nav_scroller.setFixedWidth(max(needed, self._nav_scroller.width()))

    def _unfold_other_sections(self) -> None:
        self._other_sections.show()
        self.more_button.hide()

    def _on_clicked(self, key: str) -> None:
        self.choose(key)
        self._sections[key].activate()

    def choose(self, key: str) -> None:
        """Show and reload the section with this key, building it if needed."""
        section = self._sections.get(key)
        spec = next(candidate for candidate in self._specs if candidate.key == key)
        if section is None:
            section = spec.load()(self._context)
            self._sections[key] = section
            self.stack.addWidget(section)

        self.help_page = spec.help_page or SettingsDialog.help_page
        if not spec.is_essential:
            self._unfold_other_sections()
        self._buttons[key].setChecked(True)
        self.stack.setCurrentWidget(section)
        for footer_part in (self._rule, self.form_footer):
            footer_part.setHidden(section.has_form_buttons)
        section.load()

    def section(self, key: str) -> SettingsSection:
        """Return a section that has already been shown."""
        return self._sections[key]

    def showEvent(self, event: QShowEvent) -> None:
        """Focus the button of the current section."""
        super().showEvent(event)
        section_button = self._group.checkedButton()
        if section_button is not None:
            section_button.setFocus(Qt.FocusReason.OtherFocusReason)

    def keyPressEvent(self, event: QKeyEvent) -> None:
        """Leave Enter to the section's fields, and let Escape step back in the section before it closes the dialog."""
        section = self.stack.currentWidget()
        if event.key() == Qt.Key.Key_Escape and isinstance(section, SettingsSection) and section.on_escape():
            return
        if is_submit_key(event) and isinstance(section, SettingsSection) and section.has_form_buttons:
            section.form_footer.press_main_button()
        if event.key() in (Qt.Key.Key_Return, Qt.Key.Key_Enter):
            return
        super().keyPressEvent(event)
