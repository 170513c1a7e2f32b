"""Compute quorum thresholds from the statutes."""

from __future__ import annotations

import math
from fractions import Fraction


def compute_quorum_threshold(base: int, fraction: Fraction, is_strict: bool) -> int:
    """Return the smallest count that reaches a fraction of ``base``, or exceeds it if ``is_strict``.

    See AG-21.
    """
    share = base * fraction
    return math.floor(share) + 1 if is_strict else math.ceil(share)


def clamp_quorum(threshold: int, base: int, floor: int | None, cap: int | None, is_floor_halved: bool) -> int:
    """Clamp a quorum threshold between ``floor`` and ``cap``.

    With ``is_floor_halved``, the floor is at most half of ``base``, rounded up.
    """
    minimum = floor or 0
    if is_floor_halved:
        minimum = min(minimum, (base + 1) // 2)
    raised = max(threshold, minimum)
    return raised if cap is None else min(raised, cap)
