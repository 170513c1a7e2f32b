"""Register what the recurrence feature contributes to the rest of the program."""

from __future__ import annotations
