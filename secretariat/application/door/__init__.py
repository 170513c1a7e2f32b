"""The door of an event, open to the telephones of a local network (decision 056)."""

from __future__ import annotations

import json
import threading
from dataclasses import asdict, dataclass
from datetime import datetime, timedelta
from http import HTTPStatus
from typing import TYPE_CHECKING, Any

from secretariat.application.door.desk import PhoneDesk, Told
from secretariat.application.door.gestures import Exchange, Malformed, read_exchange
from secretariat.application.door.page import door_page, list_of
from secretariat.base.errors import EnvironmentFault, NotFound, Refusal
from secretariat.base.i18n import N_, _
from secretariat.events.rows import Promoted
from secretariat.events.rules import EventState
from secretariat.interchange.web import Answer, WebServer
from secretariat.store.changes import Changes

if TYPE_CHECKING:
    from secretariat.application import Application

PORT = 8642
"""The same each time where it is free: a telephone finds what it could not send only at the address that it had."""
MOST_PHONES = 40
_AFTER_THE_END, _LONGEST = timedelta(hours=1), timedelta(hours=16)


class DoorStaysClosed(Refusal):
    """Nobody can be checked in at this event, or in this file."""


@dataclass(frozen=True, slots=True)
class Phone:
    """A telephone that opened the link, numbered from 1, and when it was last heard."""

    number: int
    heard_at: datetime

    @property
    def name(self) -> str:
        return _("Telephone {number}", number=self.number)


class OpenDoor:
    """Listens on ``host``, an address of this computer, until :meth:`close` or ``closes_at``: an hour after the end of
    the event, sixteen hours after it was opened at most.

    Raises ``NotFound``, ``DoorStaysClosed``, and ``EnvironmentFault`` where it cannot listen.
    """

    def __init__(self, app: Application, event_id: int, host: str, *, port: int = PORT) -> None:
        sheet, now = app.events.sheet(event_id), app.clock.now()
        if app.store.is_read_only:
            raise DoorStaysClosed(N_("This file is only looked at: nobody is checked in."))
        if sheet.row.state is EventState.CANCELLED:
            raise DoorStaysClosed(N_("“{title}” is cancelled: nobody is checked in."), title=sheet.row.title)
        self.closes_at = min(max(sheet.row.ends_at, now) + _AFTER_THE_END, now + _LONGEST)
        self._app, self._event_id, self._desk = app, event_id, PhoneDesk(app, sheet)
        self._phones: dict[str, Phone] = {}
        self._list: dict[str, Any] = {}
        self._revision, self._is_old, self._read_at = 0, True, now
        self._turn = threading.Lock()  # one exchange at a time: a gesture that comes twice waits for its own answer
        self._server = WebServer(
            host,
            port,
            page=door_page(sheet),
            exchange=self._exchange,
            is_over=lambda: app.clock.now() >= self.closes_at,
        )
        self.link = self._server.link
        self._unsubscribe = app.changes.subscribe(self._hear)

    @property
    def is_open(self) -> bool:
        return self._server.is_open

    @property
    def phones(self) -> tuple[Phone, ...]:
        """The telephones that opened the link, in the order in which they came."""
        return tuple(self._phones.copy().values())

    def take_promoted(self) -> tuple[Promoted, ...]:
        """Who received a place through a telephone since this was last asked: they do not know it yet."""
        waiting = self._desk.promoted  # another thread may add to it meanwhile
        return tuple(waiting.pop(0) for _each in range(len(waiting)))

    def close(self) -> None:
        """Stop listening; the link is worth nothing from now on."""
        self._server.close()
        self._unsubscribe()

    def _hear(self, _changes: Changes) -> None:
        self._is_old = True

    def _exchange(self, body: bytes) -> Answer:
        try:
            asked = read_exchange(body)
        except Malformed:
            return Answer(HTTPStatus.BAD_REQUEST)
        with self._turn:
            known = self._phones.get(asked.phone)
            if known is None and len(self._phones) >= MOST_PHONES:
                return Answer(HTTPStatus.TOO_MANY_REQUESTS)
            phone = Phone(known.number if known else len(self._phones) + 1, self._app.clock.now())
            self._phones[asked.phone] = phone
            try:
                said = self._answers(asked, phone)
            except NotFound:
                return Answer(HTTPStatus.NOT_FOUND)
        return Answer(HTTPStatus.OK, json.dumps(said).encode(), {"Content-Type": "application/json"})

    def _answers(self, asked: Exchange, phone: Phone) -> dict[str, Any]:
        """What became of each gesture, and the list where the telephone has an older one. A gesture without an answer
        stays on the telephone, which sends it again."""
        told: dict[str, Told] = {}
        said: dict[str, Any] = {"device": phone.name, "left": (self.closes_at - phone.heard_at).total_seconds()}
        try:
            for gesture in asked.gestures:
                if self.is_open:
                    told[gesture.id] = self._desk.carry_out(gesture, phone.name, phone.heard_at)
            self._read_list()
        except EnvironmentFault:
            self._is_old = True
            # Its own sentence may name a folder or a server.
            return {**said, "fault": _("The computer cannot record for now: look at its screen.")}
        said["answers"] = {number: asdict(each) for number, each in told.items()}
        return said if asked.revision == self._revision else {**said, "revision": self._revision, **self._list}

    def _read_list(self) -> None:
        minute = self._app.clock.now().replace(second=0, microsecond=0)  # a half-day ends without any change
        if self._is_old or not self._list or minute != self._read_at:
            self._is_old, self._read_at = False, minute
            self._desk.sheet = self._app.events.sheet(self._event_id)
            found = list_of(self._desk.sheet, self._app.attendance.awaited_again(self._event_id))
            if found != self._list:
                self._list, self._revision = found, self._revision + 1
