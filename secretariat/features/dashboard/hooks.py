"""Register what the dashboard feature contributes to the rest of the program."""

from __future__ import annotations
