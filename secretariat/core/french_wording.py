"""Apply French rules of elision and spacing to sentences that are assembled from names."""

from __future__ import annotations

import re

from secretariat.core.text_normalization import normalize

# Vowels, « Yves » (not « Yann »), and the words in h that names begin with and that are known to be mute.
_ELIDED_BEFORE = re.compile(
    r"(?!onze\b)[aeiou]|y[^aeiouy\W]"
    r"|h(abit|armon|elen|enri|erbe|erit|erve|eur|ist|iver|irondelle|omme|onn|onor|opita|orizon|orlog|ortens|ospi|ote"
    r"|uber|ugu|uil|uitr|uma|umi|ydr|ygi|yp)"
)

_REPEATED_ASSOCIATION = re.compile(r"\bassociation (?=association\b)", re.IGNORECASE)


def prefix_with_elision(word: str, text: object) -> str:
    """Prefix a text with French *de*, *le* or *que*, applying elision and contraction.

    For example, « du président », « de la présidente », « d’Abeille Data ».
    """
    text = str(text)
    if text[:1].isdigit():
        return f"{word} {text}"

    if word == "de":
        lowered = text.casefold()
        for article, contracted in (("le ", "du "), ("les ", "des ")):
            if lowered.startswith(article):
                return contracted + text[len(article) :]
        if lowered.startswith(("la ", "l’", "l'")):
            return f"de {text[:1].lower()}{text[1:]}"

    return f"{word[:-1]}’{text}" if _ELIDED_BEFORE.match(normalize(text[:12])) else f"{word} {text}"


def add_non_breaking_spaces(text: str) -> str:
    """Make the spaces before French punctuation and inside guillemets non-breaking."""
    return re.sub(r" (?=[:;?!»])|(?<=«) ", "\u00a0", text)


def drop_repeated_association(text: str) -> str:
    """Drop the first word of « association Association », which occurs when a name starts with that word."""
    return _REPEATED_ASSOCIATION.sub("", text)
