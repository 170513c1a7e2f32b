"""Show the « Données personnelles » dialog, divided into sections like the settings."""

from __future__ import annotations

from typing import Any

from PySide6.QtCore import Qt
from PySide6.QtGui import QKeyEvent

from secretariat.core.i18n import N_, _
from secretariat.core.routes import DataRequestsRoute, PeopleToEraseRoute, PersonalDataRoute, Route
from secretariat.ui.context import UiContext
from secretariat.ui.shell.settings.dialog import SectionsDialog, SectionSpec

SECTIONS = (
    SectionSpec(
        key="people",
        label=N_("One person"),
        icon="user",
        section="secretariat.features.privacy.ui.personal_data_browser:PersonalDataBrowserSection",
    ),
    SectionSpec(
        key="requests",
        label=N_("Requests received"),
        icon="mail",
        section="secretariat.features.privacy.ui.gdpr_request_register:GdprRequestsSection",
    ),
    SectionSpec(
        key="lapsed",
        label=N_("List of the year"),
        icon="list",
        section="secretariat.features.privacy.ui.expired_retention_list:ExpiredRetentionSection",
    ),
    SectionSpec(
        key="years",
        label=N_("How long"),
        icon="clock",
        section="secretariat.features.privacy.ui.retention_periods:RetentionPeriodsSection",
    ),
)


class PrivacyDialog(SectionsDialog):
    """Host the personal data sections and navigate between them or out to the mail composer."""

    def __init__(self, window: Any, context: UiContext, section: str) -> None:
        super().__init__(window, context, _("Personal data"), SECTIONS, section)
        self._group.buttonClicked.connect(self._focus_section)

    def _focus_section(self, _button: object) -> None:
        """Give the keyboard focus to the clicked section."""
        current: Any = self.stack.currentWidget()
        current.take_focus()

    def show_person(self, person_id: int) -> None:
        """Switch to the people section and show all data held on a person."""
        self.choose("people")
        people: Any = self.section("people")
        people.open_person(person_id)

    def close_and_navigate(self, route: Route) -> None:
        """Close the dialog and open a route in the main window."""
        self.accept()
        self._context.go_to(route)

    def keyPressEvent(self, event: QKeyEvent) -> None:
        """Let the current section handle Escape before it closes the dialog."""
        # Escape first steps back within the section, and only then closes the dialog.
        current: Any = self.stack.currentWidget()
        if not (event.key() == Qt.Key.Key_Escape and current.on_escape()):
            super().keyPressEvent(event)


def open_privacy(window: Any, context: UiContext, route: Route) -> PrivacyDialog:
    """Open the personal data dialog at the section that the route designates."""
    key = (
        "requests"
        if isinstance(route, DataRequestsRoute)
        else "lapsed"
        if isinstance(route, PeopleToEraseRoute)
        else "people"
    )
    dialog = PrivacyDialog(window, context, key)
    dialog.open()
    section: Any = dialog.section(key)
    if isinstance(route, PersonalDataRoute) and route.person_id is not None:
        dialog.show_person(route.person_id)
    elif isinstance(route, DataRequestsRoute):
        section.wanted = route.request_id
    section.take_focus()
    return dialog
