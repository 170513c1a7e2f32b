"""Suggest people for the name that is typed in the check-in panel."""

from __future__ import annotations

from collections.abc import Sequence
from functools import partial

from PySide6.QtCore import QEvent, QObject, QPoint, Qt, Signal
from PySide6.QtGui import QKeyEvent
from PySide6.QtWidgets import QApplication, QLineEdit, QMenu, QWidget

from secretariat.core.i18n import _
from secretariat.features.events.rows.events import ParticipantSuggestion, RegistrationRow
from secretariat.features.events.rules.events import RegistrationState
from secretariat.features.events.ui.participant_menu import create_checkin_menu
from secretariat.ui.icons import icon
from secretariat.ui.widgets.basic_controls import button, column, row


class CheckInSuggestions(QObject):
    """Show a popup of matching people below the scan field.

    ``arrived`` carries the registration to check in, ``person_chosen`` the person to add, and ``guest_named`` the name
    and organisation of an unknown guest.
    """

    arrived = Signal(object)
    person_chosen = Signal(object)
    guest_named = Signal(str, str)

    def __init__(self, panel: QWidget, field: QLineEdit) -> None:
        super().__init__(panel)
        self._panel = panel
        self._field = field

    def choose_among(self, matches: Sequence[RegistrationRow]) -> None:
        """Let the user pick the registration to check in, preferring people not yet present.

        If only one is not present, it is chosen without asking.
        """
        awaited = [registration for registration in matches if registration.state is not RegistrationState.PRESENT]
        if len(awaited) == 1:
            self.arrived.emit(awaited[0])
            return

        menu = create_checkin_menu(self._panel)
        for registration in awaited or matches:
            action = menu.addAction(_format_name(registration))
            action.triggered.connect(lambda _checked=False, chosen=registration: self.arrived.emit(chosen))
        self._popup(menu)

    def show_suggestions(self, typed: str, choices: Sequence[ParticipantSuggestion]) -> None:
        """Show the directory matches for a typed name, then an entry to add a guest.

        Approximate matches come last, so that Enter never picks the wrong person.
        """
        menu = create_checkin_menu(self._panel)
        exact = [choice for choice in choices if not choice.is_near]
        self._add_people(menu, exact)
        if exact:
            menu.addSeparator()

        name, _comma, organisation = (part.strip() for part in typed.partition(","))
        guest = _("Add the guest “{name}”", name=name)
        action = menu.addAction(icon("plus"), guest)
        action.triggered.connect(lambda _checked=False: self.guest_named.emit(name, organisation))

        if len(exact) < len(choices):
            menu.addSeparator()
            menu.addAction(_("Nearby names:")).setEnabled(False)
            self._add_people(menu, [choice for choice in choices if choice.is_near])
        self._popup(menu)

    def _add_people(self, menu: QMenu, choices: Sequence[ParticipantSuggestion]) -> None:
        for choice in choices:
            action = menu.addAction(_format_name(choice))
            action.triggered.connect(lambda _checked=False, chosen=choice: self.person_chosen.emit(chosen))

    def _popup(self, menu: QMenu) -> None:
        menu.installEventFilter(self)
        menu.setMinimumWidth(self._field.width())
        menu.popup(self._field.mapToGlobal(QPoint(0, self._field.height() + 2)))
        actions = menu.actions()
        if actions:
            menu.setActiveAction(actions[0])

    def eventFilter(self, menu: QObject, event: QEvent) -> bool:
        """Close the popup on typing, so that Enter does not pick a suggestion.

        A letter starts the next name; a space continues the current one.
        """
        if not isinstance(event, QKeyEvent) or event.type() != QEvent.Type.KeyPress or not isinstance(menu, QMenu):
            return False
        if not event.text() or not event.text().isprintable():
            return False
        menu.close()
        if event.text() == " ":
            self._field.end(False)
        QApplication.sendEvent(self._field, event)
        return True


class TypingSuggestions(QWidget):
    """Offer the first matching people while a name is typed; ``chosen`` carries the one clicked.

    They are links and not a popup, which would take the keys of a barcode scanner.
    """

    chosen = Signal(object)
    _MAX_PEOPLE = 3

    def __init__(self) -> None:
        super().__init__()
        self._people: Sequence[ParticipantSuggestion] = ()
        self.links = [
            button("", "link", icon="plus", compact=True, on=partial(self._choose, index))
            for index in range(self._MAX_PEOPLE)
        ]
        for link in self.links:
            link.setFocusPolicy(Qt.FocusPolicy.NoFocus)  # Enter in the field offers the same people
            link.setMinimumWidth(1)  # a long name must not widen the panel
        self.setLayout(column(*(row(link, None) for link in self.links), spacing=0))
        self.hide()

    def show_people(self, people: Sequence[ParticipantSuggestion]) -> None:
        """Show the first people, or hide the widget if there are none."""
        self._people = people
        for index, link in enumerate(self.links):
            link.setText(_format_name(people[index]) if index < len(people) else "")
            link.setVisible(index < len(people))
        self.setVisible(bool(people))

    def _choose(self, index: int) -> None:
        self.chosen.emit(self._people[index])


def _format_name(person: RegistrationRow | ParticipantSuggestion) -> str:
    return f"{person.name} · {person.organisation_name}" if person.organisation_name else person.name
