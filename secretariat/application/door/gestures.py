"""What a telephone sends, read as what a stranger may have written."""

from __future__ import annotations

import enum
import json
import re
from dataclasses import dataclass
from datetime import timedelta
from typing import Any

from secretariat.base.text import squeeze

MOST_GESTURES = 20
LONGEST_TEXT = 200
_NUMBER = re.compile(r"[0-9a-f]{32}")
_LARGEST = 2**31 - 1


class Malformed(ValueError):
    """The page of the door never sends this."""


class Act(enum.StrEnum):
    CHECK_IN = "in"
    TAKE_BACK = "out"
    ADD_GUEST = "guest"
    SCAN = "scan"
    ADD_BEARER = "bearer"


@dataclass(frozen=True, slots=True, kw_only=True)
class Gesture:
    """One thing done on a telephone, ``age`` ago; its ``id`` is the same however often it is sent.

    ``person`` is a registration, ``version`` the one at which it was seen present; ``text`` a guest's name or a code.
    """

    id: str
    act: Act
    age: timedelta = timedelta()
    person: int = 0
    version: int = 0
    text: str = ""
    organisation: str = ""


@dataclass(frozen=True, slots=True, kw_only=True)
class Exchange:
    """What a ``phone`` did since it was last answered, in order, and the ``revision`` of the list that it shows."""

    phone: str
    revision: int
    gestures: tuple[Gesture, ...]


def read_exchange(body: bytes) -> Exchange:
    """The exchange that JSON holds. Raises :class:`Malformed` for anything else."""
    try:
        sent = json.loads(body)
        gestures = tuple(map(_gesture, sent["gestures"][:MOST_GESTURES]))
        return Exchange(phone=_number(sent["phone"]), revision=_whole(sent["revision"]), gestures=gestures)
    except (ValueError, TypeError, LookupError, AttributeError, RecursionError) as error:
        raise Malformed from error


def _gesture(sent: Any) -> Gesture:
    return Gesture(
        id=_number(sent["id"]),
        act=Act(sent["act"]),
        age=timedelta(seconds=_whole(sent.get("age", 0))),
        person=_whole(sent.get("person", 0)),
        version=_whole(sent.get("version", 0)),
        text=_text(sent.get("text", "")),
        organisation=_text(sent.get("organisation", "")),
    )


def _number(sent: Any) -> str:
    if not _NUMBER.fullmatch(sent):
        raise ValueError
    return str(sent)


def _whole(sent: Any) -> int:
    if type(sent) is not int or not 0 <= sent <= _LARGEST:
        raise ValueError
    return sent


def _text(sent: Any) -> str:
    """On one line, without the signs that no database or paper holds."""
    return "".join(filter(str.isprintable, squeeze(sent)))[:LONGEST_TEXT]
