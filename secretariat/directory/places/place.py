"""What all places are."""

from __future__ import annotations

from dataclasses import dataclass


@dataclass(frozen=True)
class Place:
    """Somewhere in the program. The classes right below it are the pages; such a page itself is a place too."""
