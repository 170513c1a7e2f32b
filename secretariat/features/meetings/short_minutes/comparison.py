"""Compare two states of short minutes: which fields changed, and what became of each line."""

from __future__ import annotations

from collections.abc import Sequence
from dataclasses import fields
from difflib import SequenceMatcher
from typing import Any

from secretariat.features.meetings.short_minutes.rows import ShortMinutes

_MIN_SIMILARITY = 0.5


def pair_lines(old: Sequence[str], new: Sequence[str]) -> dict[int, int]:
    """Map the index of each new line to that of the old line that it keeps, moves or rewords."""

    def compute_similarity(before: str, after: str) -> float:
        ratio = SequenceMatcher(None, before, after, autojunk=False).ratio()
        return max(ratio, _MIN_SIMILARITY) if after.startswith(before) or before.startswith(after) else ratio

    candidates = []
    for new_index, after in enumerate(new):
        for old_index, before in enumerate(old):
            similarity = compute_similarity(before, after)
            if similarity >= _MIN_SIMILARITY:
                candidates.append((-similarity, new_index, old_index))

    # The most similar lines are paired first.
    pairs: dict[int, int] = {}
    for _order, new_index, old_index in sorted(candidates):
        if new_index not in pairs and old_index not in pairs.values():
            pairs[new_index] = old_index
    return pairs


def find_edits(before: ShortMinutes, after: ShortMinutes) -> dict[str, Any]:
    """Return the new value of each field that changed, by name."""
    values = {field.name: getattr(after, field.name) for field in fields(after)}
    return {name: value for name, value in values.items() if value != getattr(before, name)}
