"""« Données personnelles »: laid out as the settings are."""

from __future__ import annotations

from typing import Any

from PySide6.QtCore import Qt
from PySide6.QtGui import QKeyEvent

from secretariat.base.i18n import N_, _
from secretariat.directory.places import DataRequests, PeopleToErase, PersonalData, Place
from secretariat.ui.context import UiContext
from secretariat.ui.settings.dialog import SectionsDialog, SectionSpec

SECTIONS = (
    SectionSpec(key="people", label=N_("One person"), icon="user", name="PeopleSection", folder="privacy"),
    SectionSpec(key="requests", label=N_("Requests received"), icon="mail", name="RequestsSection", folder="privacy"),
    SectionSpec(key="lapsed", label=N_("List of the year"), icon="list", name="LapsedSection", folder="privacy"),
    SectionSpec(key="years", label=N_("How long"), icon="clock", name="YearsSection", folder="privacy"),
)


class PrivacyDialog(SectionsDialog):
    """Its sections lead to each other, and out of it to the desk."""

    def __init__(self, window: Any, context: UiContext, section: str) -> None:
        super().__init__(window, context, _("Personal data"), SECTIONS, section)
        self._group.buttonClicked.connect(self._begin_section)

    def _begin_section(self, _button: object) -> None:
        """Who clicks a section types in it."""
        current: Any = self.stack.currentWidget()
        current.take_focus()

    def show_person(self, person_id: int) -> None:
        """Show everything that is held on somebody."""
        self.choose("people")
        people: Any = self.section("people")
        people.open_person(person_id)

    def leave_for(self, place: Place) -> None:
        """Close, and go on in the window."""
        self.accept()
        self._context.go_to(place)

    def keyPressEvent(self, event: QKeyEvent) -> None:
        # Échap goes one step back before it closes.
        current: Any = self.stack.currentWidget()
        if not (event.key() == Qt.Key.Key_Escape and current.step_back()):
            super().keyPressEvent(event)


def open_privacy(window: Any, context: UiContext, place: Place) -> PrivacyDialog:
    """Show the dialog over the window, at a place of its own."""
    key = "requests" if isinstance(place, DataRequests) else "lapsed" if isinstance(place, PeopleToErase) else "people"
    dialog = PrivacyDialog(window, context, key)
    dialog.open()
    section: Any = dialog.section(key)
    if isinstance(place, PersonalData) and place.person_id is not None:
        dialog.show_person(place.person_id)
    elif isinstance(place, DataRequests):
        section.wanted = place.request_id
    section.take_focus()
    return dialog
