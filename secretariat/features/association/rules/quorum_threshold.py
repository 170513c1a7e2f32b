"""Compute quorum thresholds from the statutes."""

from __future__ import annotations

from fractions import Fraction


def compute_quorum_threshold(base: int, fraction: Fraction, is_strict: bool) -> int:
    """Return the smallest count that reaches a fraction of ``base``, or exceeds it if ``is_strict``.

    See AG-21.
    """
    product = base * fraction.numerator
    if is_strict:
        return product // fraction.denominator + 1
    return -(-product // fraction.denominator)


def clamp_quorum(threshold: int, base: int, floor: int | None, cap: int | None, is_floor_halved: bool) -> int:
    """Clamp a quorum threshold between ``floor`` and ``cap``.

    With ``is_floor_halved``, the floor is at most half of ``base``, rounded up.
    """
    least = min(floor or 0, -(-base // 2)) if is_floor_halved else floor or 0
    raised = max(threshold, least)
    return raised if cap is None else min(raised, cap)
