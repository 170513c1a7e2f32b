"""Serve the check-in page of an event to phones on the local network (decision 056)."""

from __future__ import annotations

import json
import logging
import threading
from dataclasses import asdict, dataclass
from datetime import datetime, timedelta
from http import HTTPStatus
from typing import TYPE_CHECKING, Any

from secretariat.core.errors import InfrastructureError, NotFoundError, UserError
from secretariat.core.i18n import N_, _
from secretariat.core.roles import Permission
from secretariat.db.change_feed import Changes
from secretariat.features.events.rows.events import PromotedParticipant
from secretariat.features.events.rules.events import EventState
from secretariat.features.mobile_checkin.phone_actions import PhoneActionHandler, PhoneActionResult
from secretariat.features.mobile_checkin.phone_requests import MalformedRequestError, PhoneRequest, parse_phone_request
from secretariat.features.mobile_checkin.web_page import build_attendee_list, build_check_in_page
from secretariat.net.local_web_server import HttpResponse, WebServer

if TYPE_CHECKING:
    from secretariat.application import Application

logger = logging.getLogger(__name__)


PORT = 8642
"""Preferred port. It is fixed because a phone's browser keeps unsent actions per address."""
MAX_PHONES = 40
_GRACE_PERIOD = timedelta(hours=1)
_MAX_DURATION = timedelta(hours=16)


class CheckInUnavailableError(UserError):
    """Raised when check-in is impossible because the event is cancelled or the file is read-only."""


@dataclass(frozen=True, slots=True)
class ConnectedPhone:
    """Identify a phone that opened the check-in link; phones are numbered from 1."""

    number: int
    last_seen_at: datetime

    @property
    def name(self) -> str:
        return _("Phone {number}", number=self.number)


class MobileCheckInServer:
    """Serve an event's check-in page on the local address ``host`` until :meth:`close` or ``closes_at``.

    ``closes_at`` is one hour after the event ends, and at most sixteen hours after the server starts. Raises
    ``UserError`` if the event is missing or check-in is impossible, and ``InfrastructureError`` if the server cannot
    listen.
    """

    def __init__(self, app: Application, event_id: int, host: str, *, port: int = PORT) -> None:
        detail = app.events.detail(event_id)
        now = app.clock.now()
        if not app.store.can_write(Permission.SECRETARIAT):
            raise CheckInUnavailableError(N_("Nobody can be checked in, because the association’s file is read-only."))
        if detail.row.state is EventState.CANCELLED:
            raise CheckInUnavailableError(
                N_("“{title}” is cancelled, so nobody can be checked in."), title=detail.row.title
            )

        self.opened_at = now
        self.closes_at = min(max(detail.row.ends_at, now) + _GRACE_PERIOD, now + _MAX_DURATION)

        self._app = app
        self._event_id = event_id
        self._handler = PhoneActionHandler(app, detail)
        self._phones: dict[str, ConnectedPhone] = {}
        self._attendee_list: dict[str, Any] = {}
        self._revision = 0
        self._is_stale = True
        self._read_at = now

        # Requests are handled one at a time, so that a resent action waits for its first result.
        self._lock = threading.Lock()
        self._server = WebServer(
            host,
            port,
            page=build_check_in_page(detail),
            exchange=self._handle_request,
            is_over=lambda: app.clock.now() >= self.closes_at,
        )
        self.link = self._server.link
        self._unsubscribe = app.changes.subscribe(self._on_changes)

    @property
    def is_open(self) -> bool:
        return self._server.is_open

    @property
    def phones(self) -> tuple[ConnectedPhone, ...]:
        """Return the phones that opened the link, in order of first connection."""
        return tuple(self._phones.copy().values())

    def take_promoted(self) -> tuple[PromotedParticipant, ...]:
        """Return and clear the people whom phone actions promoted from the waiting list.

        These people have not been notified yet.
        """
        promoted = self._handler.promoted  # another thread may add to it meanwhile
        return tuple(promoted.pop(0) for _index in range(len(promoted)))

    def close(self) -> None:
        """Stop the server, which invalidates the link."""
        self._server.close()
        self._unsubscribe()

    def _on_changes(self, _changes: Changes) -> None:
        self._is_stale = True

    def _handle_request(self, body: bytes) -> HttpResponse:
        try:
            request = parse_phone_request(body)
        except MalformedRequestError:
            return HttpResponse(HTTPStatus.BAD_REQUEST)

        with self._lock:
            known_phone = self._phones.get(request.phone)
            if known_phone is None and len(self._phones) >= MAX_PHONES:
                return HttpResponse(HTTPStatus.TOO_MANY_REQUESTS)

            phone = ConnectedPhone(known_phone.number if known_phone else len(self._phones) + 1, self._app.clock.now())
            self._phones[request.phone] = phone
            try:
                response = self._process_actions(request, phone)
            except NotFoundError:
                return HttpResponse(HTTPStatus.NOT_FOUND)
        return HttpResponse(HTTPStatus.OK, json.dumps(response).encode(), {"Content-Type": "application/json"})

    def _process_actions(self, request: PhoneRequest, phone: ConnectedPhone) -> dict[str, Any]:
        """Apply a phone's actions and return their results, plus the attendee list if the phone's is outdated.

        The phone keeps and resends any action that gets no result.
        """
        results: dict[str, PhoneActionResult] = {}
        response: dict[str, Any] = {"device": phone.name, "left": (self.closes_at - phone.last_seen_at).total_seconds()}
        try:
            for action in request.actions:
                if self.is_open:
                    results[action.id] = self._handler.handle(action, phone.name, phone.last_seen_at)
            self._refresh_attendee_list()
        except InfrastructureError:
            logger.info("the check-in list was not refreshed", exc_info=True)
            self._is_stale = True
            # Do not send the error message itself: it may reveal a folder or a server name.
            return {**response, "fault": _("The computer cannot record for now: look at its screen.")}

        response["answers"] = {action_id: asdict(result) for action_id, result in results.items()}
        if request.revision == self._revision:
            return response
        return {**response, "revision": self._revision, **self._attendee_list}

    def _refresh_attendee_list(self) -> None:
        # The list is read again each minute, because a half-day can end without any change of data.
        minute = self._app.clock.now().replace(second=0, microsecond=0)
        if self._is_stale or not self._attendee_list or minute != self._read_at:
            self._is_stale = False
            self._read_at = minute
            self._handler.detail = self._app.events.detail(self._event_id)
            attendee_list = build_attendee_list(
                self._handler.detail, self._app.attendance.find_pending_check_ins(self._event_id)
            )
            if attendee_list != self._attendee_list:
                self._attendee_list = attendee_list
                self._revision += 1
