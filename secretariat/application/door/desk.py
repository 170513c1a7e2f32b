"""What is done of each gesture of a telephone, once, and what the telephone is told."""

from __future__ import annotations

import logging
from dataclasses import dataclass, replace
from datetime import datetime, timedelta
from typing import TYPE_CHECKING

from secretariat.application.door.gestures import Act, Gesture
from secretariat.association.rules.codes import NOT_OURS, CodeRefused, is_code
from secretariat.base.errors import EnvironmentFault, NotFound, Refusal, StaleRecord
from secretariat.base.fields import made_from
from secretariat.base.formats import money, time_text
from secretariat.base.i18n import N_, _, ngettext
from secretariat.events.commands import Register
from secretariat.events.rows import CheckIn, EventSheet, Promoted
from secretariat.events.service.desk import AlreadyPresent, NotPresent
from secretariat.store.operations import Operation

if TYPE_CHECKING:
    from secretariat.application import Application

logger = logging.getLogger("secretariat")
_REMEMBERED = 20_000
_OLDEST = timedelta(days=7)  # beyond, the clock of the telephone was set meanwhile


@dataclass(frozen=True, slots=True)
class Told:
    """What became of a gesture; ``tone`` is ok, warn or bad, ``verdict`` what a scanned code is worth.

    ``person`` is the registration that it checked in, ``version`` what taking that back must name. ``choices`` are the
    registrations that a card may mean; ``may_add``: it names one person, who is not on the list. Who ``is_missed`` was
    not checked in by anybody, and the telephone says so until it was read.
    """

    tone: str
    text: str
    detail: str = ""
    verdict: str = ""
    person: int = 0
    version: int = 0
    choices: tuple[int, ...] = ()
    may_add: bool = False
    is_missed: bool = False


class PhoneDesk:
    """Carries out the gestures made at the door of one event, by the services that the window calls.

    ``sheet`` is the event as telephones were last told of it: they touch nobody who is not on it. ``promoted`` are
    those who received a place that a telephone freed, until the computer has said so.
    """

    def __init__(self, app: Application, sheet: EventSheet) -> None:
        self._app, self._event_id, self.sheet = app, sheet.row.id, sheet
        self._told: dict[str, Told] = {}
        self.promoted: list[Promoted] = []

    def carry_out(self, gesture: Gesture, device: str, now: datetime) -> Told:
        """Do what a gesture asks unless it was done; the same answer each time. Raises ``EnvironmentFault``."""
        if gesture.id not in self._told:
            if len(self._told) >= _REMEMBERED:
                del self._told[next(iter(self._told))]
            self._told[gesture.id] = self._tried(gesture, Operation(gesture.id, device=device), now)
        return self._told[gesture.id]

    def _tried(self, gesture: Gesture, operation: Operation, now: datetime) -> Told:
        try:
            if self._app.store.has_recorded(operation):  # before the door was closed and opened again
                return Told("ok", _("Recorded already"))
            with operation.carried_out():
                return self._done(gesture, now - gesture.age if gesture.age < _OLDEST else now)
        except EnvironmentFault:
            raise
        except Refusal as refusal:
            return _refused(refusal)
        except Exception:
            logger.exception("a gesture of a telephone failed")  # answered all the same: others wait behind it
            return Told("bad", _("This was not recorded: do it on the computer."), is_missed=True)

    def _done(self, gesture: Gesture, made_at: datetime) -> Told:
        at = made_at if made_at < self.sheet.row.ends_at else None  # as on the computer: no hour once it is over
        is_listed = any(row.id == gesture.person for row in self.sheet.registrations)
        if gesture.act in (Act.CHECK_IN, Act.TAKE_BACK) and not is_listed:
            raise NotFound(N_("This person is no longer on the list: add them as a guest."))
        if gesture.act is Act.TAKE_BACK:
            return self._take_back(gesture)
        if gesture.act is Act.CHECK_IN:
            return self._check_in(gesture.person, at)
        if gesture.act is Act.ADD_GUEST:
            guest = Register(event_id=self._event_id, name=gesture.text, organisation_name=gesture.organisation)
            return self._add(guest, at)
        return self._scan(gesture, at)

    def _check_in(self, registration_id: int, at: datetime | None) -> Told:
        return _arrived(self._app.events.check_in(registration_id, at), self.sheet.currency)

    def _add(self, who: Register, at: datetime | None) -> Told:
        return _arrived(self._app.events.add_walk_in(who, at), self.sheet.currency)

    def _take_back(self, gesture: Gesture) -> Told:
        """Only the check-in that the telephone saw: the same person may have come in at another door since."""
        try:
            placed = self._app.events.undo_check_in(gesture.person, gesture.version)
        except StaleRecord:
            raise Refusal(N_("Somebody else changed this person meanwhile: look at the list.")) from None
        said = _("Check-in of {name} withdrawn", name=placed.name)
        if not placed.promoted:
            return Told("ok", said)
        self.promoted.extend(placed.promoted)
        names = ", ".join(each.name for each in placed.promoted)
        moved = ngettext("The place goes to {names}", "The places go to {names}", len(placed.promoted), names=names)
        return Told("warn", said, moved)

    def _scan(self, gesture: Gesture, at: datetime | None) -> Told:
        """Only a code is looked up: numbers, tried one after the other, would tell the names of all members."""
        bearer = self._app.events.bearer(self._event_id, gesture.text) if is_code(gesture.text) else None
        if bearer is None:
            raise CodeRefused(NOT_OURS)
        ids, is_one = bearer.registration_ids, len(bearer.people) == 1
        try:
            if len(ids) == 1:
                told = self._check_in(ids[0], at)
            elif ids:
                told = Told("warn", bearer.name, _("Touch the name of who has come."), choices=ids, is_missed=True)
            elif is_one and gesture.act is Act.ADD_BEARER:
                told = self._add(made_from(Register, bearer.people[0], event_id=self._event_id), at)
            else:
                said = _("{name} is not registered", name=bearer.name)
                how = bearer.organisation_name if is_one else _("Add who has come as a guest.")
                told = Told("warn", said, how, may_add=is_one, is_missed=True)
        except Refusal as refusal:
            told = _refused(refusal)
        return replace(told, verdict=_("Genuine code"))


def _arrived(found: CheckIn, currency: str) -> Told:
    to_mind = (
        _("{amount} to pay", amount=money(found.left, currency)) if found.left else "",
        _("Was on the waiting list: this is one place more. “Undo” if there is none.") if found.had_waited else "",
    )
    usual = (found.organisation_name, time_text(found.arrived_at.time()) if found.arrived_at else "")
    return Told(
        "warn" if any(to_mind) else "ok",
        _("{name} checked in", name=found.name),
        " · ".join(filter(None, to_mind if any(to_mind) else usual)),
        person=found.registration_id,
        version=found.version,
    )


def _refused(refusal: Refusal) -> Told:
    if isinstance(refusal, (AlreadyPresent, NotPresent)):
        return Told("warn", str(refusal))
    if isinstance(refusal, CodeRefused):
        return Told("bad", str(refusal), verdict=_("Code refused"), is_missed=True)
    return Told("warn", str(refusal), is_missed=True)
