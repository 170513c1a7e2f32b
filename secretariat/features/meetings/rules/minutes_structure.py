"""Identify the entries of formal minutes and the positions between them, and find the final list of annexes."""

from __future__ import annotations

import enum
import re
from dataclasses import dataclass

from secretariat.core.i18n import _


class MinutesEntryKind(enum.StrEnum):
    """List the kinds of entry; the value is the first word of an entry's key."""

    OPENING = "opening"
    CONVOCATION = "convocation"
    AGENDA = "agenda"
    ATTENDANCE = "attendance"
    RULES = "rules"
    PART = "part"
    ITEM = "item"
    NOTE = "note"
    MOVEMENT = "movement"
    PROXY = "proxy"
    OFFICERS = "officers"
    ROLL = "roll"
    PAUSE = "pause"
    VOTE = "vote"
    ELECTION = "election"
    AWAITED = "awaited"  # A vote or election of the agenda for which nothing is recorded yet.
    DECISIONS = "decisions"
    END = "end"
    ANNEX = "annex"  # Never placed automatically; stays where the user put it.
    ANNEXES = "annexes"


@dataclass(frozen=True, slots=True, kw_only=True)
class MinutesPosition:
    """Identify a position in the minutes: ``count`` paragraphs after the entry with ``key``."""

    key: str
    count: int


def build_entry_key(kind: MinutesEntryKind, *numbers: object) -> str:
    """Build the key of an entry of the minutes, e.g. « vote 12 »."""
    return " ".join(map(str, (kind.value, *numbers)))


def split_annexes(text: str) -> tuple[str, str]:
    """Split printed minutes into (main text, final list of annexes); the signatures go between the two."""
    title = re.escape(_("Annexes"))
    match = re.search(rf"\n#+ {title}(?:\n+- .*)+\n*\Z", text)
    return (text[: match.start()], match[0]) if match else (text, "")
