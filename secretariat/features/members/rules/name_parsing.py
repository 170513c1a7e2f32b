"""Split people's names into civility, first name and family name."""

from __future__ import annotations

import re
from collections.abc import Iterable, Sequence
from typing import NamedTuple

from secretariat.core.name_recognition import (
    is_civility,
    is_first_name,
    is_organisation_name,
    is_particle,
)
from secretariat.core.text_normalization import normalize, split_words

_INITIALS = re.compile(r"(?:\w{1,2}\.-?)+")


class FullName(NamedTuple):
    """Hold the parts of a name written in one cell."""

    civility: str
    first_name: str
    last_name: str
    function: str


def split_full_name(text: str, *, family_first: bool = False, organisation: str = "") -> FullName:
    """Split a name such as « Mme Claire AUBERT, gérante », « Aubert, Claire » or « M. et Mme Aubert ».

    ``family_first`` is the order used in the rest of the list. It applies only if neither the name nor ``organisation``
    reveals the order (« Petit Bernard » of « Petit & Fils »).
    """
    civility, parts, suffix = _split_civility(text)
    name_text = " ".join(parts)
    if suffix.istitle() and len(suffix.split()) == 1 and not civility and (len(parts) == 1 or name_text.isupper()):
        return FullName("", suffix, name_text, "")
    capitals = [part for part in parts if _is_all_caps(part)]
    if capitals and len(capitals) < len(parts):
        first = [part for part in parts if part not in capitals]
        return FullName(civility, " ".join(first), " ".join(capitals), suffix)
    if all(map(is_particle, parts[:-1])):  # « M. Le Goff », « Mme Aubert »
        return FullName(civility, "", name_text, suffix)
    detected = _detect_family_first(parts, organisation)
    if family_first if detected is None else detected:
        index = next((index for index, part in enumerate(parts[:-1], start=1) if not is_particle(part)), 1)
        return FullName(civility, " ".join(parts[index:]), " ".join(parts[:index]), suffix)
    return FullName(civility, parts[0], " ".join(parts[1:]), suffix)


def build_name_sort_key(full_name: str) -> str:
    """Return the sort key of a person known only by name, like that of a party: family name first, no accents."""
    name = split_full_name(full_name)
    return normalize(f"{name.last_name} {name.first_name}")


def is_column_family_first(texts: Iterable[str], *, default: bool) -> bool:
    """Return whether most names in a column begin with the family name, or ``default`` if none shows it."""
    orders = [order for text in texts if (order := _detect_family_first(_split_civility(text)[1])) is not None]
    return sum(orders) * 2 > len(orders) if orders else default


def _split_civility(text: str) -> tuple[str, list[str], str]:
    """Split a name into ``(civility, words of the name, text after the comma)``."""
    name_text, _comma, suffix = (part.strip() for part in text.partition(","))
    parts = name_text.split()
    count = 0
    if len(parts) > 1 and is_civility(parts[0]):
        is_couple = len(parts) > 3 and normalize(parts[1]) in ("et", "ou", "&") and is_civility(parts[2])
        count = 3 if is_couple else 1
    return " ".join(parts[:count]), parts[count:], suffix


def _detect_family_first(parts: Sequence[str], organisation: str = "") -> bool | None:
    """Return whether a name begins with the family name, or None if that is unclear.

    The strongest clue that applies to only the first or only the last word decides.
    """
    for is_family in (
        _is_all_caps,
        lambda word: not _INITIALS.fullmatch(word),
        lambda word: not is_first_name(word),
        is_particle,
        lambda word: normalize(word) in split_words(organisation),
    ):
        if parts and is_family(parts[0]) != is_family(parts[-1]):
            return is_family(parts[0])
    return None


def _is_all_caps(word: str) -> bool:
    return word.isupper() and len(word) > 1 and "." not in word


def is_titled_person_name(text: str) -> bool:
    """Return whether a name has a civility and is surely a person's.

    « Mme Claire Aubert » and « M. et Mme Aubert » are; « Mr Bricolage » is not.
    """
    if text[:1] not in ("M", "m"):
        return False
    civility, parts, _suffix = _split_civility(text)
    return bool(civility) and (" " in civility or any(map(is_first_name, parts))) and not is_organisation_name(text)


_GENERAL_MAILBOX = re.compile(
    "accueil|admin|administration|bonjour|bureau|commercial|communication|compta|comptabilite|contact|direction"
    "|facturation|factures?|hello|infos?|mairie|presidence|presidente?|rh|secretariat"
)


def is_general_email(email: str) -> bool:
    """Return whether an address belongs to an office, as « contact@… » does, and so outlasts whoever reads it."""
    return any(map(_GENERAL_MAILBOX.fullmatch, split_words(email.partition("@")[0])))


def is_personal_email(email: str, first_name: str, last_name: str) -> bool:
    """Return whether an address is made of a person's family name, first name or initials, as « jd@… » is."""
    first = split_words(first_name)
    last = split_words(last_name)
    initials = "".join(word[0] for word in (*first, *last))
    local_part = "".join(split_words(email.partition("@")[0]))
    forms = (initials, "".join(first), "".join(first) + initials[len(first) :]) if first and last else ()
    return local_part in forms or email_contains_name(email, last_name)


def email_contains_name(email: str, last_name: str) -> bool:
    """Return whether the local part of an e-mail address contains the family name, as in « c.aubert@… »."""
    name = re.sub(r"\W", "", normalize(last_name))
    return len(name) > 2 and name in re.sub(r"[\W_]", "", email.partition("@")[0].lower())
