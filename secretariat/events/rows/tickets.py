"""What screens and commands receive of a list that comes in."""

from __future__ import annotations

from dataclasses import dataclass

from secretariat.events.rows import EventRow, Promoted
from secretariat.events.rules.lists.steps import Ground, Plan


@dataclass(frozen=True, slots=True, kw_only=True)
class ListSheet:
    """A list whose people were looked for, beside its event; amounts are in ``currency``."""

    event: EventRow
    currency: str
    ground: Ground
    elsewhere: str = ""  # the title of another event that has tickets of this list already
    named: EventRow | None = None  # another event, which the file names


@dataclass(frozen=True, slots=True, kw_only=True)
class ListTaken:
    """What a list did: its plan, the registrations that it added, and who received the places that it freed."""

    plan: Plan
    added_ids: tuple[int, ...]
    promoted: tuple[Promoted, ...]
