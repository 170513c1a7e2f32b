"""List the majorities that a form offers for a resolution, each under a key."""

from __future__ import annotations

from fractions import Fraction

from secretariat.core.i18n import _
from secretariat.features.meetings.voting.rules.for_against_majority import MajorityRule

AS_STATUTES = ""  # the key of the option that leaves the majority to the statutes

_MAJORITIES = {  # by option key, the share of the votes and whether it must be exceeded
    "1/2+": (Fraction(1, 2), True),
    "2/3": (Fraction(2, 3), False),
    "2/3+": (Fraction(2, 3), True),
    "3/4": (Fraction(3, 4), False),
    "3/4+": (Fraction(3, 4), True),
    "1": (Fraction(1), False),
}


def list_majority_options() -> list[tuple[str, str]]:
    """Return ``(key, label)`` for each majority that can be chosen, that of the statutes first."""
    return [
        (AS_STATUTES, _("As the statutes say")),
        ("1/2+", _("More than half")),
        ("2/3", _("Two thirds at least")),
        ("2/3+", _("More than two thirds")),
        ("3/4", _("Three quarters at least")),
        ("3/4+", _("More than three quarters")),
        ("1", _("Unanimity")),
    ]


def format_majority_key(rule: MajorityRule) -> str:
    """Return the option key of a majority rule, e.g. ``2/3+``, or ``AS_STATUTES`` if no option matches."""
    fraction = Fraction(1, 2) if rule.fraction is None else rule.fraction
    return next((key for key, majority in _MAJORITIES.items() if majority == (fraction, rule.is_strict)), AS_STATUTES)


def parse_majority_key(key: str) -> tuple[Fraction, bool]:
    """Return ``(fraction, whether it must be exceeded)`` for an option key such as ``2/3+``."""
    return _MAJORITIES[key]
