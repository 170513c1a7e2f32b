"""Define the base class of navigation routes."""

from __future__ import annotations

from dataclasses import dataclass


@dataclass(frozen=True)
class Route:
    """Identify a destination in the program. Each direct subclass is a page, and is a usable route itself."""
