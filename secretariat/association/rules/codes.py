"""The codes that cards, badges and pouvoirs carry (CARD-2): written here, and read back here, at every door and desk.

A code proves to whoever holds the association's key that the association made it: to this program, opened on its file.
A telephone reads the text of a code, but only the program tells it a true one from a false one.
"""

from __future__ import annotations

import base64
import enum
import hashlib
import hmac
import re
from collections.abc import Iterator, Mapping
from dataclasses import dataclass, field
from datetime import date, datetime

from secretariat.base.errors import Refusal
from secretariat.base.formats import date_text
from secretariat.base.i18n import N_

_CODE_BYTES = 10
_CARD, _PROXY = "ASSO1", "POUV1"
_BEGINNING = re.compile(r"(ASSO|POUV)\d*\|", re.IGNORECASE)
NOT_OURS = N_("This code was not made by the association, or was badly read: scan it again, or look for the name.")


class CodeRefused(Refusal):
    """What was scanned was printed by the association, but is not worth anything here; or never was."""


class CodeStanding(enum.StrEnum):
    """What a code is worth here and today."""

    GENUINE = "genuine"
    EXPIRED = "expired"
    OTHER_MEETING = "other_meeting"
    OTHER_EVENT = "other_event"
    UNKNOWN = "unknown"  # forged, damaged, or made by another association


@dataclass(frozen=True, slots=True, kw_only=True)
class PrintedCode:
    """What a code says; ``number`` is as printed, ``0042`` or ``0042-02`` for a contact; that of a badge
    (``is_badge``) is the id of a registration."""

    standing: CodeStanding
    number: str = ""
    valid_until: date | None = None
    meeting: str = ""
    is_badge: bool = False

    @property
    def member_numbers(self) -> tuple[str, ...]:
        return member_numbers(self.number)

    @property
    def refusal(self) -> CodeRefused | None:
        """Why the code is not taken, and what to do instead."""
        if self.standing is CodeStanding.UNKNOWN:
            return CodeRefused(NOT_OURS)
        if self.standing is CodeStanding.EXPIRED:
            assert self.valid_until is not None
            return CodeRefused(
                N_("This card expired on {date}: look for the name instead."), date=date_text(self.valid_until)
            )
        if self.standing is CodeStanding.OTHER_MEETING:
            return CodeRefused(
                N_("This proxy form was made for another meeting ({reference}): it is not valid here."),
                reference=self.meeting,
            )
        if self.standing is CodeStanding.OTHER_EVENT:
            return CodeRefused(N_("This badge was made for another event: look for the name instead."))
        return None


@dataclass(frozen=True, slots=True, kw_only=True)
class CodeReader:
    """Reads codes back with the association's ``key`` on the day ``on``; ``meetings`` are the references of those whose
    pouvoirs are taken, ``event_id`` the event whose badges are. Without a key, no code is genuine. Where persons sit,
    and not members, ``bearers`` are their party ids by the numbers of the cards that bear their names."""

    key: str = ""
    on: date = date.max
    meetings: frozenset[str] = frozenset()
    event_id: int | None = None
    bearers: Mapping[str, int] = field(default_factory=dict, hash=False)

    def read(self, text: str) -> PrintedCode | None:
        """What a scanned text says and whether it is worth anything; nothing for a text that is no code."""
        spellings = [spelled for spelled in _spellings(text.strip()) if _BEGINNING.match(spelled)]
        if not spellings:
            return None
        genuine = next((spelled for spelled in spellings if is_genuine(self.key, spelled)), "")
        kind, *said = genuine.split("|")[:-1] or [""]
        if kind == _CARD and len(said) > 1 and said[0].startswith("B"):
            return self._badge("|".join(said[:-1]), said[-1])
        if kind == _CARD and len(said) > 1:
            return self._card("|".join(said[:-1]), said[-1])
        if kind == _PROXY and len(said) > 1:
            standing = CodeStanding.GENUINE if said[0] in self.meetings else CodeStanding.OTHER_MEETING
            return PrintedCode(standing=standing, number="|".join(said[1:]), meeting=said[0])
        return PrintedCode(standing=CodeStanding.UNKNOWN)

    def accept(self, text: str) -> PrintedCode | None:
        """The same, for a code that is genuine. Raises :class:`CodeRefused` for another one."""
        found = self.read(text)
        if found is not None and (refusal := found.refusal) is not None:
            raise refusal
        return found

    def _badge(self, bearer: str, event: str) -> PrintedCode:
        if event != str(self.event_id):
            return PrintedCode(standing=CodeStanding.OTHER_EVENT, is_badge=True)
        return PrintedCode(standing=CodeStanding.GENUINE, number=bearer.removeprefix("B"), is_badge=True)

    def _card(self, bearer: str, until: str) -> PrintedCode:
        valid_until = datetime.strptime(until, "%Y%m%d").date()
        return PrintedCode(
            standing=CodeStanding.GENUINE if self.on <= valid_until else CodeStanding.EXPIRED,
            number=bearer.removeprefix("M"),
            valid_until=valid_until,
        )


def card_code(key: str, number: str, valid_until: date) -> str:
    """The code of a card, ``number`` as printed: ``ASSO1|M0042-02|20271231|…``."""
    return _signed(key, _CARD, f"M{number}", f"{valid_until:%Y%m%d}")


def badge_code(key: str, event_id: int, number: str) -> str:
    """The code of a badge, a card for one event; ``number`` is the id of the registration: ``ASSO1|B731|58|…``."""
    return _signed(key, _CARD, f"B{number}", str(event_id))


def proxy_code(key: str, meeting: str, number: str) -> str:
    """The code of a member's pouvoir for one meeting, by its reference: ``POUV1|2027-AGO-01|0042|…``."""
    return _signed(key, _PROXY, meeting, number)


def member_numbers(number: str) -> tuple[str, ...]:
    """The member numbers that may be meant, the likeliest first: a number may itself end like that of a contact."""
    member, _dash, rank = number.rpartition("-")
    return (number, member) if member and len(rank) == 2 and rank.isdecimal() else (number,)


def is_card_number(text: str) -> bool:
    """Whether a text is a number as cards show it, for the day when the scanner fails: ``0042``, ``42-02``."""
    return member_numbers(text.strip())[-1].isdecimal()


def is_code(text: str) -> bool:
    """Whether a text is the code of a card or of a pouvoir, genuine or not."""
    return any(_BEGINNING.match(spelled) for spelled in _spellings(text.strip()))


def split_code(text: str) -> tuple[str, str]:
    """What stood in a field, and the code that was scanned behind it; that is empty where none was."""
    start = len(text) - min((len(each) for each in _spellings(text) if _BEGINNING.match(each)), default=0)
    return text[:start], text[start:]


def begins_code(text: str) -> bool:
    """Whether a text is a code, or may still become one while a scanner types it."""
    typed = text.strip()
    return is_code(typed) or any(
        typed and f"{kind}|".startswith(spelled) for kind in (_CARD, _PROXY) for spelled in _spellings(typed)
    )


def token_code(key: str, text: str) -> str:
    """The code of a token: the first 80 bits of HMAC-SHA-256 in Base32, 16 characters (TV-CARD-01)."""
    return base64.b32encode(hmac.new(key.encode(), text.encode(), hashlib.sha256).digest()[:_CODE_BYTES]).decode()


def is_genuine(key: str, token: str) -> bool:
    """Whether the code of a token verifies; nothing does without a key."""
    text, bar, code = token.rpartition("|")
    return bool(key and bar) and hmac.compare_digest(token_code(key, text).encode(), code.strip().upper().encode())


def _signed(key: str, *parts: str) -> str:
    text = "|".join(parts)
    return f"{text}|{token_code(key, text)}"


# Scanners type like a keyboard, mostly an American one. These are the signs that a French computer (Windows and Linux,
# then macOS) makes of the same keys, without and with the capital lock.
_FRENCH_KEYS = "&é\"'(-è_çà)°§!aqzwAQZW?,*µ`£"
_SAME_KEYS = "1234567890--68qawzQAWZMM||||"
_FROM_FRENCH = str.maketrans(_FRENCH_KEYS, _SAME_KEYS)


def _spellings(text: str) -> Iterator[str]:
    """What the scanner may have read when the computer received a text."""
    for typed in (text, text.translate(_FROM_FRENCH)):
        start = max((each.start() for each in _BEGINNING.finditer(typed)), default=0)  # what was left in the field
        yield typed[start:]
        yield typed[start:].upper()
