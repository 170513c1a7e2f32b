"""What the door asks of the application, and what it then says."""

from __future__ import annotations

from collections.abc import Callable, Sequence
from functools import partial
from typing import Any

from PySide6.QtCore import QObject, Signal

from secretariat.application import Application
from secretariat.base.errors import Refusal
from secretariat.base.i18n import _, pgettext
from secretariat.directory.places import WritingToGuests
from secretariat.events.commands import Register
from secretariat.events.phrases import REGISTRATION
from secretariat.events.rows import Bearer, CheckIn, EventSheet, Placed, Promoted, RegistrationRow
from secretariat.events.rules import RegistrationState
from secretariat.store.changes import Changes
from secretariat.ui.act import act
from secretariat.ui.context import UiContext
from secretariat.ui.events import said
from secretariat.ui.events.door_offers import LastResult
from secretariat.ui.events.people import PeopleActions


class DoorDesk(QObject):
    """``done`` asks for the next name, ``refused`` for another try; ``identified`` gives a ``Bearer``."""

    done = Signal()
    refused = Signal()
    identified = Signal(object)

    def __init__(self, context: UiContext, result: LastResult, of_people: PeopleActions) -> None:
        super().__init__(result)
        self._context, self._result, self._of_people = context, result, of_people
        self._last: int | None = None
        self.sheet: EventSheet | None = None
        result.undo_asked.connect(self._undo_last)
        context.feed.changed.connect(self._hear)

    def say(self, told: said.Said, **offers: Any) -> None:
        """Say something in place, with what may be done about it."""
        self._last = None
        self._result.say(*told, **offers)

    def identify(self, text: str) -> None:
        """Find whom a card or a member number names."""
        sheet = self.sheet
        if sheet is not None:
            self._ask(lambda app: app.events.bearer(sheet.row.id, text), self._give)

    def check_in(self, registration_id: int, **if_refused: Any) -> None:
        """Somebody has arrived; ``if_refused`` is what may be done about a refusal."""
        self._ask(lambda app: app.events.check_in(registration_id), self._arrived, **if_refused)

    def add(self, command: Register, *, is_here: bool) -> None:
        """Register somebody, or add them at the door."""
        if is_here:
            self._ask(lambda app: app.events.add_walk_in(command), self._arrived)
        else:
            self._ask(lambda app: app.events.register(command), lambda placed: self._end(said.registered(placed)))

    def withdraw_check_in(self, registration_id: int) -> None:
        """Somebody has not arrived after all; who was only there for an earlier half-day may be checked in instead."""
        self._result.hide()
        instead = {"next_text": pgettext("door", "Check in"), "on_next": partial(self.check_in, registration_id)}
        self._ask(lambda app: app.events.undo_check_in(registration_id), self._moved, **instead)

    def withdraw(self, chosen: RegistrationRow) -> None:
        """Somebody does not come."""
        self._ask(lambda app: app.events.cancel_registration(chosen.id, chosen.version), self._moved)

    def mark(self, chosen: RegistrationRow, state: RegistrationState) -> None:
        """Note somebody as expected, confirmed, excused or absent."""
        self._ask(lambda app: app.events.mark_registration(chosen.id, state, chosen.version), self._moved)

    def say_promoted(self, promoted: Sequence[Promoted]) -> None:
        """Say who received a place, and offer to write to them."""
        if promoted and self.sheet is not None:
            addresses = tuple(each.registration_id for each in promoted if each.email)
            write = partial(self._context.go_to, WritingToGuests(self.sheet.row.id, REGISTRATION.name, addresses))
            offers = {"next_text": pgettext("mail", "Write"), "on_next": write} if addresses else {}
            self.say(said.moved_up(promoted), **offers)

    def _hear(self, changes: Changes) -> None:
        """What was said last may no longer hold once something was undone."""
        if changes.kind != "do":
            self._last = None
            self._result.hide()

    def _ask(self, work: Callable[[Application], Any], on_done: Callable[[Any], object], **if_refused: Any) -> None:
        app, refuse = self._context.app, partial(self._refuse, **if_refused)
        if app is not None:
            act(self._context, lambda _progress: work(app), on_done=on_done, on_refused=refuse, owner=self)

    def _give(self, bearer: Bearer | None) -> None:
        if bearer is not None:
            self.identified.emit(bearer)

    def _arrived(self, found: CheckIn) -> None:
        self._last = found.registration_id
        told, offers = said.arrived(found), dict[str, Any]()
        if found.left and self.sheet is not None:
            told = said.owing(told, found, self.sheet.currency)
            offers = {"next_text": _("Paid…"), "on_next": partial(self._note_payment, found.registration_id)}
        self._result.say(*told, can_undo=True, **offers)
        self.done.emit()

    def _note_payment(self, registration_id: int) -> None:
        for row in self.sheet.registrations if self.sheet is not None else ():
            if row.id == registration_id and self.sheet is not None:
                self._result.hide()
                self._of_people.note_payment(self.sheet, row)

    def _end(self, told: said.Said) -> None:
        self.say(told)
        self.done.emit()

    def _moved(self, placed: Placed) -> None:
        """Somebody lost a place or left the list: tell what followed."""
        if placed.promoted:
            self.say_promoted(placed.promoted)
        elif placed.state is RegistrationState.WAITING:
            self.say(said.registered(placed))

    def _refuse(self, refusal: Refusal, **offers: Any) -> None:
        self.say(said.Said("warn", str(refusal)), **offers)
        self.refused.emit()

    def _undo_last(self) -> None:
        if self._last is not None:
            last, self._last = self._last, None
            self.withdraw_check_in(last)
            self.done.emit()
