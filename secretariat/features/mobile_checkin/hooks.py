"""Register what the mobile checkin feature contributes to the rest of the program."""

from __future__ import annotations
