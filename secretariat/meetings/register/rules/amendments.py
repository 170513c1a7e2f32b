"""Which articles of the statutes a resolution changes."""

from __future__ import annotations

import re

from secretariat.base.text import fold

_NUMBER = r"\d+(?:[.-]\d+)*(?:er\b)?(?: (?:bis|ter)\b)?"
_ARTICLES = re.compile(rf"\bart(?:icles?|\.)? ?({_NUMBER}(?:(?: ?, ?| et | and ){_NUMBER})*)(.{{0,24}})")
_OF_ANOTHER_TEXT = re.compile(r" (de la loi|du decret|du code|du reglement|of the (law|decree|code|internal))")


def articles_in(text: str) -> tuple[str, ...]:
    """« les articles 9 et 12 bis » gives « 9 », « 12 bis »; those of a law or of the internal rules are left out."""
    plain, found, at = " ".join(fold(text).split()), list[str](), 0
    while (match := _ARTICLES.search(plain, at)) is not None:
        if not _OF_ANOTHER_TEXT.match(match[2]):
            found += ["1" if number == "1er" else number for number in re.findall(_NUMBER, match[1])]
        at = match.end(1)
    return tuple(dict.fromkeys(found))
