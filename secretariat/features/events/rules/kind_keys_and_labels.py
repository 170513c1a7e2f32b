"""Identify and label built-in and custom event kinds."""

from __future__ import annotations

from secretariat.core.i18n import N_, _
from secretariat.features.events.rules import EventGroup, EventKind

# The built-in kind that is stored on an event of a custom kind, by family.
DEFAULT_KIND_BY_GROUP = {
    EventGroup.GATHERING: EventKind.OTHER,
    EventGroup.TRAINING: EventKind.TRAINING,
    EventGroup.CLUB: EventKind.CLUB,
    EventGroup.BODY: EventKind.COMMISSION,
}
_CUSTOM_PREFIX = "own-"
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
_BUILT_IN_KINDS = {kind.value: kind for kind in EventKind}


def format_kind_plural(key: str, name: str) -> str:
    """Return the plural label of a built-in event kind; empty for a renamed or custom kind."""
    kind = _BUILT_IN_KINDS.get(key)
    return _(PLURALS[kind]) if kind is not None and name == _(kind.label) else ""


def build_kind_key(kind: EventKind, kind_id: int | None) -> str:
    """Build the unique key of an event kind: ``breakfast`` if built in, ``own-3`` if custom."""
    return kind.value if kind_id is None else f"{_CUSTOM_PREFIX}{kind_id}"


def parse_custom_kind_id(key: str) -> int | None:
    """Return the row id in the key of a custom event kind, or None for a built-in kind."""
    return int(key.removeprefix(_CUSTOM_PREFIX)) if key.startswith(_CUSTOM_PREFIX) else None
