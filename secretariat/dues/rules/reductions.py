"""Reductions by rule: who is entitled to which, and the strongest alone applies (COT-2)."""

from __future__ import annotations

import enum


class ReductionKind(enum.StrEnum):
    """What entitles to a reduction; all but the first year have a number, the ``parameter`` of their rule."""

    YOUNG = "young"  # founded less than so many years before the year begins
    GROUP = "group"  # the n-th company of its group to have joined, or a later one
    FIRST_YEAR = "first_year"
    AHEAD = "ahead"  # paid beforehand, by a payment that covers so many years
