"""List the French time zones, and find the one that the computer is set to."""

from __future__ import annotations

import sys
from datetime import UTC, datetime
from zoneinfo import ZoneInfo

from secretariat.core.clock import read_system_time

PARIS = "Europe/Paris"
NOUMEA = "Pacific/Noumea"
FRENCH_ZONES = (
    PARIS,
    NOUMEA,
    "Indian/Reunion",
    "Indian/Mayotte",
    "America/Guadeloupe",
    "America/Martinique",
    "America/Cayenne",
    "America/Miquelon",
    "Pacific/Tahiti",
    "Pacific/Wallis",
    "Pacific/Marquesas",
    "Pacific/Gambier",
)
_ON_GUADELOUPE_TIME = ("America/Marigot", "America/St_Barthelemy")


def detect_french_zone() -> str:
    """Return the computer's time zone if it is a French one, and that of Paris otherwise."""
    name = _read_zone_name()
    if name is None:
        return _find_zone_with_same_hours()
    if name in _ON_GUADELOUPE_TIME:
        return "America/Guadeloupe"
    return name if name in FRENCH_ZONES else PARIS


def _read_zone_name() -> str | None:
    """Return the IANA name of the computer's zone, or None if it has none."""
    # Windows has one zone for Guadeloupe and Bolivia, or Réunion and Mauritius. Libraries tell them apart by the
    # user's region, which overseas is often left at « France ».
    if sys.platform == "win32":
        return None
    try:
        from babel.localtime import get_localzone

        return getattr(get_localzone(), "key", None)
    except (LookupError, ValueError, OSError):
        return None


def _find_zone_with_same_hours() -> str:
    """Return the first French zone that shows the computer's time in both winter and summer, or that of Paris."""
    instants = [datetime(read_system_time().year, month, 15, tzinfo=UTC) for month in (1, 7)]
    offsets = [instant.astimezone().utcoffset() for instant in instants]
    for zone in FRENCH_ZONES:
        if [instant.astimezone(ZoneInfo(zone)).utcoffset() for instant in instants] == offsets:
            return zone
    return PARIS
