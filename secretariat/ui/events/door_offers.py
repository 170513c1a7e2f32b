"""What the door is made of: the field of the scanner, what it did last, and what it offers below the field."""

from __future__ import annotations

from collections.abc import Callable, Iterable, Sequence

from PySide6.QtCore import QEvent, QObject, QPoint, Qt, Signal
from PySide6.QtGui import QKeyEvent, QKeySequence
from PySide6.QtWidgets import QApplication, QFrame, QLineEdit, QMenu, QWidget

from secretariat.base.i18n import _
from secretariat.events.rows import PersonChoice, RegistrationRow
from secretariat.events.rules import RegistrationState
from secretariat.events.rules.lists.lines import is_list
from secretariat.ui import draw, theme
from secretariat.ui.events.people import Offered
from secretariat.ui.icons import icon
from secretariat.ui.scans import read_codes
from secretariat.ui.theme import set_prop
from secretariat.ui.widgets.basics import Picture, button, column, label, row
from secretariat.ui.widgets.plain import PlainMenu


class ScanField(QLineEdit):
    """Takes what a scanner or a person types; Entrée ends it, ↓ goes to the people, Échap empties it."""

    left_down = Signal()
    list_pasted = Signal(str)

    def __init__(self, parent: QWidget | None = None) -> None:
        super().__init__(parent)
        set_prop(self, large=True)
        read_codes(self)
        self._scan = self.addAction(icon("scan", "text2", 18), QLineEdit.ActionPosition.LeadingPosition)
        theme.current().changed.connect(self._recolour)

    def keyPressEvent(self, event: QKeyEvent) -> None:
        if event.key() == Qt.Key.Key_Escape and self.text():
            self.clear()
            return
        if event.matches(QKeySequence.StandardKey.Paste) and is_list(pasted := QApplication.clipboard().text()):
            if not event.isAutoRepeat():
                self.list_pasted.emit(pasted)
            return
        if event.key() == Qt.Key.Key_Down:
            self.left_down.emit()
            return
        super().keyPressEvent(event)

    def _recolour(self) -> None:
        self._scan.setIcon(icon("scan", "text2", 18))


class LastResult(QFrame):
    """What the door did last, with the way back."""

    undo_asked = Signal()

    def __init__(self, parent: QWidget | None = None) -> None:
        super().__init__(parent)
        self.setProperty("panel", "soft")
        self._sign = Picture("checkcircle", "ok", 18)
        self.text = label("", "strong", wrap=True)
        self.detail = label("", "small", wrap=True)
        self.undo = button(_("Undo"), "link", on=self.undo_asked.emit, compact=True)
        self.next = button("", "link", on=self._go_on, compact=True)
        self._next: Callable[[], object] | None = None
        self.setLayout(
            row(
                self._sign,
                (column(self.text, self.detail, spacing=0), 1),
                self.next,
                self.undo,
                spacing=12,
                margins=(14, 5, 8, 5),
            )
        )
        self.hide()

    def say(
        self,
        tone: str,
        text: str,
        detail: str = "",
        *,
        can_undo: bool = False,
        next_text: str = "",
        on_next: Callable[[], object] | None = None,
    ) -> None:
        """Say what happened; ``tone`` is ok, warn or bad. ``next_text`` names what may be done about it."""
        self._sign.set_picture("checkcircle" if tone == "ok" else "alert", draw.tone_text(tone))
        self.text.setText(text)
        set_prop(self.text, tone=tone)
        self.detail.setText(detail)
        self.detail.setVisible(bool(detail))
        self.undo.setVisible(can_undo)
        self.next.setText(next_text)
        self.next.setVisible(bool(next_text))
        self._next = on_next
        self.setAccessibleName(f"{text}. {detail}" if detail else text)
        self.show()

    def _go_on(self) -> None:
        if self._next is not None:
            self._next()


def door_menu(door: QWidget) -> QMenu:
    """A menu of the door, gone once it closes."""
    menu = PlainMenu(door)
    menu.setAttribute(Qt.WidgetAttribute.WA_DeleteOnClose)
    return menu


def person_menu(
    door: QWidget,
    chosen: RegistrationRow,
    *,
    toggle: Callable[[RegistrationRow], None] | None,
    mark: Callable[[RegistrationRow, RegistrationState], None],
    withdraw: Callable[[RegistrationRow], None],
    more: Iterable[Offered],
) -> QMenu:
    """What may be done with a person; without ``toggle`` nobody is checked in yet."""
    menu = door_menu(door)
    is_here = chosen.state is RegistrationState.PRESENT
    if toggle is not None:
        said = _("Withdraw the check-in") if is_here else _("Check in")
        menu.addAction(said).triggered.connect(lambda _checked=False: toggle(chosen))
    marks = (
        (RegistrationState.CONFIRMED, _("Confirm")),
        (RegistrationState.EXCUSED, _("Mark as excused")),
        (RegistrationState.ABSENT, _("Mark as absent")),
        (RegistrationState.REGISTERED, _("Mark as expected")),
    )
    for state, text in marks:
        if state is not chosen.state and not (is_here and state is not RegistrationState.ABSENT):
            menu.addAction(text).triggered.connect(lambda _checked=False, state=state: mark(chosen, state))
    menu.addSeparator()
    for text, _picture, call in more:
        menu.addAction(text).triggered.connect(lambda _checked=False, call=call: call())
    if chosen.state is not RegistrationState.CANCELLED:
        menu.addSeparator()
        menu.addAction(_("Withdraw the registration")).triggered.connect(lambda _checked=False: withdraw(chosen))
    return menu


class DoorOffers(QObject):
    """``arrived`` gives the registration to check in, ``person_chosen`` whom to add, ``guest_named`` name and
    organisation of somebody unknown."""

    arrived = Signal(object)
    person_chosen = Signal(object)
    guest_named = Signal(str, str)

    def __init__(self, door: QWidget, field: QLineEdit) -> None:
        super().__init__(door)
        self._door, self._field = door, field

    def choose_among(self, found: Sequence[RegistrationRow]) -> None:
        """Several people answer: those not here yet stand first in line, and the only one of them is taken."""
        awaited = [each for each in found if each.state is not RegistrationState.PRESENT]
        if len(awaited) == 1:
            self.arrived.emit(awaited[0])
            return
        menu = door_menu(self._door)
        for each in awaited or found:
            action = menu.addAction(_named(each))
            action.triggered.connect(lambda _checked=False, chosen=each: self.arrived.emit(chosen))
        self._popup(menu)

    def offer(self, typed: str, choices: Sequence[PersonChoice]) -> None:
        """People of the directory that answer to what was typed, then the guest who is not in it; those whose name is
        only near come last, so that Entrée takes nobody for another."""
        menu = door_menu(self._door)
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

    def _add_people(self, menu: QMenu, choices: Sequence[PersonChoice]) -> None:
        for choice in choices:
            action = menu.addAction(_named(choice))
            action.triggered.connect(lambda _checked=False, chosen=choice: self.person_chosen.emit(chosen))

    def _popup(self, menu: QMenu) -> None:
        menu.installEventFilter(self)
        menu.setMinimumWidth(self._field.width())
        menu.popup(self._field.mapToGlobal(QPoint(0, self._field.height() + 2)))
        actions = menu.actions()
        if actions:
            menu.setActiveAction(actions[0])

    def eventFilter(self, menu: QObject, event: QEvent) -> bool:
        """Letters are the next name, after a space more of this one: Entrée then takes nobody who was offered."""
        if not isinstance(event, QKeyEvent) or event.type() != QEvent.Type.KeyPress or not isinstance(menu, QMenu):
            return False
        if not event.text() or not event.text().isprintable():
            return False
        menu.close()
        if event.text() == " ":
            self._field.end(False)
        QApplication.sendEvent(self._field, event)
        return True


def _named(found: RegistrationRow | PersonChoice) -> str:
    return f"{found.name} · {found.organisation_name}" if found.organisation_name else found.name
