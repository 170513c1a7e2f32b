"""Declare the hooks by which meetings complete the committees."""

from __future__ import annotations

from collections.abc import Callable, Iterable
from datetime import date
from typing import TYPE_CHECKING

from secretariat.core.registry import Hook

if TYPE_CHECKING:
    from sqlalchemy.orm import Session

    from secretariat.features.committees.rows import CommitteeWarning

ASSEMBLY_DATES: Hook[Callable[[Session, date], Iterable[date]]] = Hook()
"""Load the dates of the general assemblies that are planned on or after a date."""

COMMITTEE_WARNINGS: Hook[Callable[[Session, date], Iterable[tuple[int, CommitteeWarning]]]] = Hook()
"""Load further warnings on a date, each with the id of its committee."""

ELECTED_MANDATES: Hook[Callable[[Session, date], Iterable[int]]] = Hook()
"""Load the ids of the mandates that the elections of a date started or ended."""
