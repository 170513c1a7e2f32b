"""Find the articles of the statutes that the text of an amending resolution cites."""

from __future__ import annotations

import re

from secretariat.core.text_normalization import normalize

_NUMBER = r"\d+(?:[.-]\d+)*(?:er\b)?(?: (?:bis|ter)\b)?"
_ARTICLES = re.compile(rf"\bart(?:icles?|\.)? ?({_NUMBER}(?:(?: ?, ?| et | and ){_NUMBER})*)(.{{0,24}})")
_OF_ANOTHER_TEXT = re.compile(r" (de la loi|du decret|du code|du reglement|of the (law|decree|code|internal))")


def parse_article_numbers(text: str) -> tuple[str, ...]:
    """Extract the statute article numbers cited in a text, ignoring those of laws and internal rules.

    Example: « les articles 9 et 12 bis » gives « 9 » and « 12 bis ».
    """
    normalized, numbers, offset = " ".join(normalize(text).split()), list[str](), 0
    while (match := _ARTICLES.search(normalized, offset)) is not None:
        if not _OF_ANOTHER_TEXT.match(match[2]):
            numbers += ["1" if number == "1er" else number for number in re.findall(_NUMBER, match[1])]
        offset = match.end(1)
    return tuple(dict.fromkeys(numbers))
