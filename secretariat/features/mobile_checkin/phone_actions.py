"""Apply each action of a phone exactly once, and build its result."""

from __future__ import annotations

import logging
from dataclasses import dataclass, replace
from datetime import datetime, timedelta
from typing import TYPE_CHECKING

from secretariat.core.errors import InfrastructureError, NotFoundError, StaleRecordError, UserError
from secretariat.core.field_copying import copy_fields
from secretariat.core.i18n import N_, _, ngettext
from secretariat.core.locale_formatting import format_money, format_time, join_details
from secretariat.core.signed_qr_codes import UNKNOWN_CODE_MESSAGE, CodeRejectedError, is_scanned_code
from secretariat.core.tones import Tone
from secretariat.db.idempotency import RetryableOperation
from secretariat.features.events.commands.events import RegisterParticipant
from secretariat.features.events.rows.events import EventCheckInResult, EventDetail, PromotedParticipant
from secretariat.features.events.service.registrations import ParticipantAlreadyPresentError, ParticipantNotPresentError
from secretariat.features.mobile_checkin.phone_requests import PhoneAction, PhoneActionType

if TYPE_CHECKING:
    from secretariat.application import Application

logger = logging.getLogger(__name__)

_MAX_CACHED_RESULTS = 20_000
_MAX_ACTION_AGE = timedelta(days=7)  # a greater age means that the phone's clock was changed


@dataclass(frozen=True, slots=True)
class PhoneActionResult:
    """Hold the result of a phone action, sent back as JSON.

    ``tone`` is ok, warn or bad. ``verdict`` states whether a scanned code is genuine. ``person`` is the id of the
    registration checked in, and ``version`` is needed to undo that check-in. ``choices`` are the registration ids that
    match a scanned card. ``may_add`` is true if the code identifies one unregistered person. ``is_missed`` is true if
    nobody was checked in; the phone then shows the message until it is acknowledged.
    """

    tone: Tone
    text: str
    detail: str = ""
    verdict: str = ""
    person: int = 0
    version: int = 0
    choices: tuple[int, ...] = ()
    may_add: bool = False
    is_missed: bool = False


class PhoneActionHandler:
    """Apply the phone check-in actions of one event through the same services as the window.

    ``detail`` is the event as last sent to the phones, which may only change the registrations listed in it.
    ``promoted`` collects the people promoted from the waiting list until the window reports them.
    """

    def __init__(self, app: Application, detail: EventDetail) -> None:
        self._app = app
        self._event_id = detail.row.id
        self.detail = detail
        self._results: dict[str, PhoneActionResult] = {}
        self.promoted: list[PromotedParticipant] = []

    def handle(self, action: PhoneAction, device: str, now: datetime) -> PhoneActionResult:
        """Apply a phone action once and return its result; a resent action gets the same result.

        Raises ``InfrastructureError`` if the action cannot be saved.
        """
        if action.id not in self._results:
            if len(self._results) >= _MAX_CACHED_RESULTS:
                oldest_id = next(iter(self._results))
                del self._results[oldest_id]
            self._results[action.id] = self._try_apply(action, RetryableOperation(action.id, device=device), now)
        return self._results[action.id]

    def _try_apply(self, action: PhoneAction, operation: RetryableOperation, now: datetime) -> PhoneActionResult:
        try:
            if self._app.store.has_recorded(operation):  # recorded before the server was restarted
                return PhoneActionResult("ok", _("Recorded already"))
            with operation.activate():
                return self._apply(action, now - action.age if action.age < _MAX_ACTION_AGE else now)
        except InfrastructureError:
            raise
        except UserError as error:
            return _build_error_result(error)
        except Exception:
            # The phone still gets a result, or its later actions would be blocked.
            logger.exception("a gesture of a telephone failed")
            return PhoneActionResult("bad", _("This was not recorded: do it on the computer."), is_missed=True)

    def _apply(self, action: PhoneAction, performed_at: datetime) -> PhoneActionResult:
        arrived_at = performed_at if performed_at < self.detail.row.ends_at else None  # no arrival time after the end
        is_listed = any(row.id == action.person for row in self.detail.registrations)
        if action.act in (PhoneActionType.CHECK_IN, PhoneActionType.TAKE_BACK) and not is_listed:
            raise NotFoundError(N_("This person is no longer on the list: add them as a guest."))

        if action.act is PhoneActionType.TAKE_BACK:
            return self._undo_check_in(action)
        if action.act is PhoneActionType.CHECK_IN:
            return self._check_in(action.person, arrived_at)
        if action.act is PhoneActionType.ADD_GUEST:
            return self._add_guest(action, arrived_at)
        return self._scan(action, arrived_at)

    def _add_guest(self, action: PhoneAction, arrived_at: datetime | None) -> PhoneActionResult:
        guest = RegisterParticipant(event_id=self._event_id, name=action.text, organisation_name=action.organisation)
        guest, question = self._app.tickets.identify_participant(guest)
        result = self._add_walk_in(guest, arrived_at)
        if not question:
            return result

        doubt = _("{question} If so, correct the registration on the computer.", question=question)
        return replace(result, tone="warn", detail=join_details(result.detail, doubt))

    def _check_in(self, registration_id: int, arrived_at: datetime | None) -> PhoneActionResult:
        return _build_check_in_result(self._app.events.check_in(registration_id, arrived_at), self.detail.currency)

    def _add_walk_in(self, command: RegisterParticipant, arrived_at: datetime | None) -> PhoneActionResult:
        return _build_check_in_result(self._app.events.add_walk_in(command, arrived_at), self.detail.currency)

    def _undo_check_in(self, action: PhoneAction) -> PhoneActionResult:
        """Undo only the check-in that the phone saw: the person may since have checked in at another entrance."""
        try:
            result = self._app.events.undo_check_in(action.person, action.version)
        except StaleRecordError:
            raise UserError(N_("Somebody else changed this check-in in the meantime. Check the list.")) from None

        message = _("Check-in of {name} cancelled", name=result.name)
        if not result.promoted:
            return PhoneActionResult("ok", message)

        self.promoted.extend(result.promoted)
        names = ", ".join(person.name for person in result.promoted)
        promotion_message = ngettext(
            "The place goes to {names}", "The places go to {names}", len(result.promoted), names=names
        )
        return PhoneActionResult("warn", message, promotion_message)

    def _scan(self, action: PhoneAction, arrived_at: datetime | None) -> PhoneActionResult:
        """Check in the bearer of a scanned code.

        Plain member numbers are rejected, because trying them in sequence would reveal all members' names.
        """
        if not is_scanned_code(action.text):
            raise CodeRejectedError(UNKNOWN_CODE_MESSAGE)
        bearer = self._app.events.identify_card_holder(self._event_id, action.text)
        if bearer is None:
            raise CodeRejectedError(UNKNOWN_CODE_MESSAGE)

        ids = bearer.registration_ids
        is_one_person = len(bearer.people) == 1
        try:
            if len(ids) == 1:
                result = self._check_in(ids[0], arrived_at)
            elif ids:
                result = PhoneActionResult(
                    "warn", bearer.name, _("Tap the name of the person who has arrived."), choices=ids, is_missed=True
                )
            elif is_one_person and action.act is PhoneActionType.ADD_BEARER:
                result = self._add_walk_in(
                    copy_fields(RegisterParticipant, bearer.people[0], event_id=self._event_id), arrived_at
                )
            else:
                message = _("{name} is not registered", name=bearer.name)
                if is_one_person:
                    hint = bearer.organisation_name
                else:
                    hint = _("Add the person who has arrived with “Add a guest”.")
                result = PhoneActionResult("warn", message, hint, may_add=is_one_person, is_missed=True)
        except UserError as error:
            result = _build_error_result(error)
        return replace(result, verdict=bearer.note or _("Valid code"))


def _build_check_in_result(check_in: EventCheckInResult, currency: str) -> PhoneActionResult:
    warnings = []
    if check_in.left:
        warnings.append(_("{amount} to pay", amount=format_money(check_in.left, currency)))
    if check_in.had_waited:
        warnings.append(_("This person was on the waiting list. Click “Undo” if there is no room."))

    details = (check_in.organisation_name, format_time(check_in.arrived_at.time()) if check_in.arrived_at else "")
    return PhoneActionResult(
        "warn" if warnings else "ok",
        _("{name} checked in", name=check_in.name),
        " · ".join(warnings or filter(None, details)),
        person=check_in.registration_id,
        version=check_in.version,
    )


def _build_error_result(error: UserError) -> PhoneActionResult:
    if isinstance(error, (ParticipantAlreadyPresentError, ParticipantNotPresentError)):
        return PhoneActionResult("warn", str(error))
    if isinstance(error, CodeRejectedError):
        return PhoneActionResult("bad", str(error), verdict=_("Code refused"), is_missed=True)
    return PhoneActionResult("warn", str(error), is_missed=True)
