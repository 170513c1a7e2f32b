"""Build the key by which two spellings of a rate are compared."""

from __future__ import annotations

import re

from secretariat.core.text_normalization import group_key

_RATE_FILLER_WORDS = frozenset(("adhesion", "cotisation", "e", "eur", "euro", "formule", "tarif"))

_FEMININE_ENDING = re.compile(r"(\w)\1?e$")  # « réduite », « individuelle »

_PRICE = re.compile(r"\d+(?:[.,]\d+)? ?(?:€|euros?\b)")


def build_rate_key(name: str) -> str:
    """Return the comparison key of a rate: « Tarif étudiante (25 €) » and « ÉTUDIANT » have the same."""
    words = [word for word in group_key(_PRICE.sub(" ", name)).split() if word not in _RATE_FILLER_WORDS]
    return " ".join(_FEMININE_ENDING.sub(r"\1", word) for word in words) or group_key(name)
