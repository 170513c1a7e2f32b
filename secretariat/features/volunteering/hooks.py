"""Register what the volunteering feature contributes to the rest of the program."""

from __future__ import annotations
