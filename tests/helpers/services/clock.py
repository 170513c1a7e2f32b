"""Define the instant at which the ``clock`` fixture is fixed."""

from __future__ import annotations

from datetime import datetime
from zoneinfo import ZoneInfo

NOON = datetime(2027, 6, 1, 12, 0, tzinfo=ZoneInfo("Europe/Paris"))
