"""Build the initials that an avatar shows for a name."""

from __future__ import annotations

import re

from secretariat.core.text_normalization import normalize, split_without_legal_form

# Words skipped when building initials.
_SMALL_WORDS = frozenset(
    (
        "a",
        "au",
        "aux",
        "d",
        "de",
        "des",
        "du",
        "en",
        "et",
        "l",
        "la",
        "le",
        "les",
        "of",
        "sur",
        "the",
        "un",
        "une",
    )
)


def build_avatar_initials(name: str) -> str:
    """Return one or two capital initials for an avatar, or ``?`` for an empty name.

    For example, « Les Ateliers du Numérique » gives AN.
    """
    parts = [part for word in split_without_legal_form(name) for part in re.findall(r"[^\W_]+", word)]
    significant = [part for part in parts if normalize(part) not in _SMALL_WORDS] or parts
    if not significant:
        return "?"
    if len(significant) == 1:
        return significant[0][:2].upper()
    return (significant[0][0] + significant[1][0]).upper()
