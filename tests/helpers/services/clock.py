"""Provide shared test setup: clock."""

from __future__ import annotations

from datetime import datetime
from zoneinfo import ZoneInfo

NOON = datetime(2027, 6, 1, 12, 0, tzinfo=ZoneInfo("Europe/Paris"))
