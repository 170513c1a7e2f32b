"""Provide the widgets of the check-in panel: scan field, result banner and menus."""

from __future__ import annotations

from collections.abc import Callable, Iterable, Sequence
from functools import partial

from PySide6.QtCore import QEvent, QObject, QPoint, Qt, Signal
from PySide6.QtGui import QKeyEvent, QKeySequence
from PySide6.QtWidgets import QApplication, QFrame, QLineEdit, QMenu, QWidget

from secretariat.core.i18n import _
from secretariat.core.roles import Permission
from secretariat.core.tones import Tone
from secretariat.features.events.rows.events import ParticipantSuggestion, RegistrationRow
from secretariat.features.events.rules.events import RegistrationState
from secretariat.features.events.rules.participant_import.participant_line import is_participant_list
from secretariat.features.events.ui.participant_actions import ParticipantMenuEntry, add_menu_entries
from secretariat.ui import indicator_painting
from secretariat.ui.barcode_scanner import set_accepts_scans
from secretariat.ui.icons import FieldIcon, icon
from secretariat.ui.permissions import get_permission, restrict, with_permission
from secretariat.ui.screen_reader import announce
from secretariat.ui.theme import set_prop
from secretariat.ui.widgets.ampersand_safe_controls import PlainMenu
from secretariat.ui.widgets.basic_controls import ThemedIcon, button, column, label, row


class ScanField(QLineEdit):
    """Accept scanned or typed input. Enter submits, Down moves to the list and Escape clears."""

    down_pressed = Signal()
    list_pasted = Signal(str)

    def __init__(self, parent: QWidget | None = None) -> None:
        super().__init__(parent)
        set_prop(self, large=True)
        set_accepts_scans(self)
        FieldIcon(self, "scan", 18)

    def keyPressEvent(self, event: QKeyEvent) -> None:
        """Clear the field on Escape, and signal the Down key or a pasted participant list."""
        if event.key() == Qt.Key.Key_Escape and self.text():
            self.clear()
            return

        if event.matches(QKeySequence.StandardKey.Paste):
            pasted = QApplication.clipboard().text()
            if is_participant_list(pasted):
                if not event.isAutoRepeat():
                    self.list_pasted.emit(pasted)
                return

        if event.key() == Qt.Key.Key_Down:
            self.down_pressed.emit()
            return
        super().keyPressEvent(event)


class CheckInResultBanner(QFrame):
    """Show the result of the last check-in operation, with an undo link."""

    undo_requested = Signal()

    def __init__(self, parent: QWidget | None = None) -> None:
        super().__init__(parent)
        self.setProperty("panel", "soft")
        self._icon = ThemedIcon("checkcircle", "ok", 18)
        self.text = label("", "strong", wrap=True)
        self.detail = label("", "small", wrap=True)
        self.undo = button(_("Undo"), "link", on=self.undo_requested.emit, compact=True)
        self.next = button("", "link", on=self._on_next_clicked, compact=True)
        self._next: Callable[[], object] | None = None

        # Side by side, the two links would leave the texts a third of the panel.
        lines = column(
            row((self.text, 1), self.undo, spacing=0), row((self.detail, 1), self.next, spacing=0), spacing=0
        )
        self.setLayout(row(self._icon, (lines, 1), spacing=8, margins=(10, 4, 2, 4)))
        self.hide()

    def show_message(
        self,
        tone: Tone,
        text: str,
        detail: str = "",
        *,
        can_undo: bool = False,
        next_text: str = "",
        on_next: Callable[[], object] | None = None,
    ) -> None:
        """Show a result; ``tone`` is ok, warn or bad. ``next_text`` labels a link that calls ``on_next``."""
        self._icon.set_picture("checkcircle" if tone == "ok" else "alert", indicator_painting.get_tone_text_token(tone))
        self.text.setText(text)
        set_prop(self.text, tone=tone)
        self.detail.setText(detail)
        self.detail.setVisible(bool(detail))

        self.undo.setVisible(can_undo)
        self.next.setText(next_text)
        self.next.setVisible(bool(next_text))
        self._next = on_next
        restrict(get_permission(on_next), self.next)

        self.setAccessibleName(f"{text}. {detail}" if detail else text)
        self.show()
        announce(self, text, detail)

    def _on_next_clicked(self) -> None:
        if self._next is not None:
            self._next()


def create_checkin_menu(panel: QWidget) -> PlainMenu:
    """Create an empty popup menu that is deleted when it closes."""
    menu = PlainMenu(panel)
    menu.setAttribute(Qt.WidgetAttribute.WA_DeleteOnClose)
    return menu


_DIRECT_ENTRIES = 4  # with the check-in, two submenus and « Désinscrire », the menu has eight entries


def build_participant_menu(
    panel: QWidget,
    registration: RegistrationRow,
    *,
    toggle: Callable[[RegistrationRow], None] | None,
    mark: Callable[[RegistrationRow, RegistrationState], None],
    withdraw: Callable[[RegistrationRow], None],
    extra_actions: Iterable[ParticipantMenuEntry],
) -> QMenu:
    """Build a participant's context menu; without ``toggle`` it has no check-in entry."""
    menu = create_checkin_menu(panel)
    is_here = registration.state is RegistrationState.PRESENT
    if toggle is not None:
        toggle_text = _("Cancel the check-in") if is_here else _("Check in")
        menu.addAction(toggle_text, lambda: toggle(registration), needs=Permission.SECRETARIAT)

    marks = (
        (RegistrationState.CONFIRMED, _("Confirm")),
        (RegistrationState.EXCUSED, _("Mark as excused")),
        (RegistrationState.ABSENT, _("Mark as absent")),
        (RegistrationState.REGISTERED, _("Mark as expected")),
    )
    state_entries = []
    for state, text in marks:
        # Somebody who is present can only be marked absent.
        is_offered = state is RegistrationState.ABSENT if is_here else state is not registration.state
        if is_offered:
            run = with_permission(Permission.SECRETARIAT, partial(mark, registration, state))
            state_entries.append((text, "usercheck", run))
    add_menu_entries(menu, state_entries, _("State"))
    menu.addSeparator()

    entries = list(extra_actions)
    add_menu_entries(menu, entries[:_DIRECT_ENTRIES])
    add_menu_entries(menu, entries[_DIRECT_ENTRIES:], _("More actions"))

    if registration.state is not RegistrationState.CANCELLED:
        menu.addSeparator()
        menu.addAction(_("Unregister"), lambda: withdraw(registration), needs=Permission.SECRETARIAT)
    return menu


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
