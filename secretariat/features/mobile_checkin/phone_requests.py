"""Validate and parse the untrusted JSON requests of phones."""

from __future__ import annotations

import enum
import json
import re
from dataclasses import dataclass
from datetime import timedelta
from typing import TYPE_CHECKING, Any

from secretariat.core.text_normalization import collapse_spaces

if TYPE_CHECKING:
    pass

MAX_ACTIONS = 20

MAX_TEXT_LENGTH = 200

_ID_PATTERN = re.compile(r"[0-9a-f]{32}")

_MAX_INT = 2**31 - 1


class MalformedRequestError(ValueError):
    """Raised for a request that the check-in page would never send."""


class PhoneActionType(enum.StrEnum):
    CHECK_IN = "in"
    TAKE_BACK = "out"
    ADD_GUEST = "guest"
    SCAN = "scan"
    ADD_BEARER = "bearer"


@dataclass(frozen=True, slots=True, kw_only=True)
class PhoneAction:
    """Describe one action performed on a phone ``age`` ago; its ``id`` stays the same when it is resent.

    ``person`` is a registration id, ``version`` the registration version seen as present, and ``text`` a guest's name
    or a scanned code. The fields that an ``act`` does not need are 0 or empty.
    """

    id: str
    act: PhoneActionType
    age: timedelta = timedelta()
    person: int = 0
    version: int = 0
    text: str = ""
    organisation: str = ""


@dataclass(frozen=True, slots=True, kw_only=True)
class PhoneRequest:
    """Hold a phone's unanswered actions, in order, and the revision of the attendee list that it shows."""

    phone: str
    revision: int
    actions: tuple[PhoneAction, ...]


def parse_phone_request(body: bytes) -> PhoneRequest:
    """Parse the JSON body of a phone's request. Raises ``MalformedRequestError`` if it is invalid."""
    try:
        payload = json.loads(body)
        actions = tuple(map(_parse_action, payload["gestures"][:MAX_ACTIONS]))
        return PhoneRequest(
            phone=_parse_id(payload["phone"]), revision=_parse_int(payload["revision"]), actions=actions
        )
    except (ValueError, TypeError, LookupError, AttributeError, RecursionError) as error:
        raise MalformedRequestError from error


def _parse_action(payload: Any) -> PhoneAction:
    return PhoneAction(
        id=_parse_id(payload["id"]),
        act=PhoneActionType(payload["act"]),
        age=timedelta(seconds=_parse_int(payload.get("age", 0))),
        person=_parse_int(payload.get("person", 0)),
        version=_parse_int(payload.get("version", 0)),
        text=_parse_text(payload.get("text", "")),
        organisation=_parse_text(payload.get("organisation", "")),
    )


def _parse_id(value: Any) -> str:
    if not _ID_PATTERN.fullmatch(value):
        raise ValueError
    return str(value)


def _parse_int(value: Any) -> int:
    if type(value) is not int or not 0 <= value <= _MAX_INT:
        raise ValueError
    return value


def _parse_text(value: Any) -> str:
    """Return the text on one line, truncated and without unprintable characters."""
    return "".join(filter(str.isprintable, collapse_spaces(value)))[:MAX_TEXT_LENGTH]
