"""Kinds of event as the association names them: each is one of the program's, or stands in one of their families."""

from __future__ import annotations

from secretariat.base.i18n import N_, _
from secretariat.events.rules import EventGroup, EventKind

# What an event of a kind of the association's own is to the program.
PLAIN_KINDS = {
    EventGroup.GATHERING: EventKind.OTHER,
    EventGroup.TRAINING: EventKind.TRAINING,
    EventGroup.CLUB: EventKind.CLUB,
    EventGroup.BODY: EventKind.COMMISSION,
}
_OWN = "own-"
PLURALS = {
    EventKind.BREAKFAST: N_("Breakfasts"),
    EventKind.AFTERWORK: N_("After-works"),
    EventKind.CONFERENCE: N_("Conferences"),
    EventKind.TRAINING: N_("Trainings"),
    EventKind.WORKSHOP: N_("Workshops"),
    EventKind.CLUB: N_("Clubs"),
    EventKind.COMMISSION: N_("Commissions"),
    EventKind.FAIR: N_("Fairs"),
    EventKind.VISIT: N_("Visits"),
    EventKind.WEBINAR: N_("Webinars"),
    EventKind.OTHER: N_("Other gatherings"),
}
_DELIVERED = {each.value: each for each in EventKind}


def plural_of(key: str, word: str) -> str:
    """« Webinaires » for a kind that has its delivered name; nothing for a ``word`` of the association."""
    kind = _DELIVERED.get(key)
    return _(PLURALS[kind]) if kind is not None and word == _(kind.label) else ""


def kind_key(kind: EventKind, kind_id: int | None) -> str:
    """What tells a kind from all others: ``breakfast`` for a delivered one, ``own-3`` for one of the association."""
    return kind.value if kind_id is None else f"{_OWN}{kind_id}"


def own_id(key: str) -> int | None:
    """The row that a :func:`kind_key` names; nothing for a delivered kind."""
    return int(key.removeprefix(_OWN)) if key.startswith(_OWN) else None
