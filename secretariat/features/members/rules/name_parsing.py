"""Split people's names into civility, first name and family name."""

from __future__ import annotations

import re
from collections.abc import Callable, Iterable, Sequence
from typing import NamedTuple

from secretariat.core.name_recognition import (
    is_civility,
    is_first_name,
    is_organisation_name,
    is_particle,
    is_sure_first_name,
)
from secretariat.core.text_normalization import name_key, normalize, split_words

_INITIALS = re.compile(r"(?:\w{1,2}\.-?)+")
_JOINED_PARTICLE = re.compile(r"^(?:[dl]['’]|Ma?c)")
_DOUBLE_NAME_STARTS = ("jean", "marie")
_MIN_MIXED_NAMES = 3  # fewer names against the order of the header are exceptions


class FullName(NamedTuple):
    """Hold the parts of a name written in one cell."""

    civility: str
    first_name: str
    last_name: str
    function: str


class NameOrder(NamedTuple):
    """Hold the usual order of some names. Unless it ``is_fixed``, a known first name may reverse it for one name."""

    family_first: bool
    is_fixed: bool = True


UNKNOWN_ORDER = NameOrder(family_first=False, is_fixed=False)


def split_full_name(text: str, order: NameOrder | None = None, *, organisation: str = "") -> FullName:
    """Split a name such as « Mme Claire AUBERT, gérante », « Aubert, Claire » or « M. et Mme Aubert ».

    Capitals, initials, a comma and ``organisation`` (« Petit Bernard » of « Petit & Fils ») outweigh ``order``.
    Without ``order``, the name stands alone, so that even a first name such as « Thomas » tells its order.
    """
    civility, parts, suffix = _split_civility(text)
    name_text = " ".join(parts)
    is_one_name = all(map(is_particle, parts[:-1]))  # « Le Goff », « Aubert »
    is_suffix_one_name = suffix.istitle() and len(suffix.split()) == 1
    if is_suffix_one_name and not civility and (is_one_name or name_text.isupper()):  # « Aubert, Claire »
        return FullName("", suffix, name_text, "")

    if names := _split_by_capitals(parts):
        return FullName(civility, *names, suffix)

    # « Le » and « Do » are family names too.
    expects_family_first = order is not None and order.family_first and not civility
    is_short_name = expects_family_first and len(parts) == 2 and is_sure_first_name(parts[1])
    if is_one_name and not is_short_name:
        return FullName(civility, "", name_text, suffix)

    if order is None:
        order = NameOrder(family_first=is_first_name(parts[-1]) and not is_first_name(parts[0]), is_fixed=False)
    if _is_family_first(parts, order, organisation):
        if parts[-1].islower() and is_particle(parts[-1]) and len(parts) > 2:  # « Villiers Anne de »
            parts = [parts[-1], *parts[:-1]]
        index = _find_first_name_start(parts)
        return FullName(civility, " ".join(parts[index:]), " ".join(parts[:index]), suffix)

    index = _find_family_name_start(parts)
    return FullName(civility, " ".join(parts[:index]), " ".join(parts[index:]), suffix)


def split_relative_name(text: str, family_name: str) -> FullName:
    """Split the name of a relative of somebody called ``family_name``, at that name if it begins or ends with it."""
    civility, parts, suffix = _split_civility(text)
    count = len(family_name.split())
    if not 0 < count < len(parts) or _split_by_capitals(parts):
        return split_full_name(text, UNKNOWN_ORDER)

    key = name_key(family_name)
    is_one_person = not any(map(_ends_name, parts))
    if name_key(" ".join(parts[-count:])) == key:
        if is_one_person and not is_particle(parts[-count - 1]):
            return FullName(civility, " ".join(parts[:-count]), " ".join(parts[-count:]), suffix)
        return split_full_name(text, NameOrder(family_first=False))

    if name_key(" ".join(parts[:count])) == key:
        if is_one_person:
            return FullName(civility, " ".join(parts[count:]), " ".join(parts[:count]), suffix)
        return split_full_name(text, NameOrder(family_first=True))
    return split_full_name(text, UNKNOWN_ORDER)


def is_split_doubtful(text: str, name: FullName) -> bool:
    """Return whether ``text``, split as ``name``, could as well be read the other way round or cut elsewhere."""
    _civility, parts, suffix = _split_civility(text)
    if name.first_name in ("", suffix) or _split_by_capitals(parts) or _INITIALS.fullmatch(name.first_name):
        return False
    if any(map(_ends_name, parts)):
        return False

    if is_first_name(name.last_name) and not is_first_name(name.first_name.split()[0]):
        return True
    return sum(not is_particle(word) for word in name.last_name.split()) > 1


def build_name_sort_key(full_name: str) -> str:
    """Return the sort key of a person known only by name, like that of a party: family name first, no accents."""
    name = split_full_name(full_name)
    return normalize(f"{name.last_name} {name.first_name}")


def detect_name_order(texts: Iterable[str], header: str = "", *, is_listed: bool = False) -> NameOrder:
    """Return the order of a column of whole names: that of most names, else that of its header.

    ``is_listed`` says that the column is expected to begin with family names, whatever its header.
    """
    names = [words for _civility, words, _suffix in map(_split_civility, texts)]
    stated = True if is_listed else _read_header_order(header)
    votes = [_compare_ends(parts, (*_WRITTEN_CLUES, *_GUESSED_CLUES)) for parts in names]

    minority, majority = sorted((votes.count(True), votes.count(False)))
    family_first = bool(stated) if minority == majority else votes.count(True) == majority

    # In a form, each person types her name her own way.
    is_mixed = minority * 3 >= majority and (stated is None or minority >= _MIN_MIXED_NAMES)
    return NameOrder(family_first, is_fixed=not is_mixed)


def _read_header_order(header: str) -> bool | None:
    """Return whether a header has « nom » before « prénom », or None unless it has both."""
    words = [word.removesuffix("s") for word in split_words(header)]
    if "nom" in words and "prenom" in words:
        return words.index("nom") < words.index("prenom")
    return None


def _split_civility(text: str) -> tuple[str, list[str], str]:
    """Split a name into ``(civility, words of the name, text after the comma)``."""
    name_text, _comma, suffix = (part.strip() for part in text.partition(","))
    parts = name_text.split()
    count = 0
    if len(parts) > 1 and is_civility(parts[0]):
        is_couple = len(parts) > 3 and normalize(parts[1]) in ("et", "ou", "&") and is_civility(parts[2])
        count = 3 if is_couple else 1
    return " ".join(parts[:count]), parts[count:], suffix


def _split_by_capitals(parts: Sequence[str]) -> tuple[str, str] | None:
    """Return ``(first name, family name)`` if only the family name is in capitals, else None."""
    family = {index for index, part in enumerate(parts) if _is_all_caps(part)}
    if not family or len(family) == len(parts):
        return None

    for index in reversed(range(len(parts))):
        leaves_first_name = len(family) < len(parts) - 1  # « Ben MARTIN »
        if index + 1 in family and is_particle(parts[index]) and (leaves_first_name or parts[index].islower()):
            family.add(index)

    first_name = " ".join(part for index, part in enumerate(parts) if index not in family)
    return first_name, " ".join(parts[index] for index in sorted(family))


def _find_first_name_start(parts: Sequence[str]) -> int:
    """Return the index of the first name in the words of a name that begins with the family name."""
    # The name stops before a remark or a second person.
    end = next((index for index, part in enumerate(parts) if index > 1 and _ends_name(part)), len(parts))
    for index in range(1, end - 1):
        if not is_particle(parts[index - 1]) and (is_first_name(parts[index]) or _INITIALS.fullmatch(parts[index])):
            return index
    return end - 1


def _find_family_name_start(parts: Sequence[str]) -> int:
    """Return the index of the family name in the words of a name that begins with the first name."""
    if len(parts) < 3 or _ends_name(parts[2]):
        return 1
    is_double = normalize(parts[0]) in _DOUBLE_NAME_STARTS and is_first_name(parts[1])
    return 2 if is_double or is_sure_first_name(parts[1]) else 1


def _ends_name(word: str) -> bool:
    """Return whether a word begins a remark or a second person."""
    return word in ("et", "née", "épouse") or not word[0].isalpha()


def _is_family_first(parts: Sequence[str], order: NameOrder, organisation: str) -> bool:
    def is_in_organisation(word: str) -> bool:
        return normalize(word) in split_words(organisation) and not is_sure_first_name(word)

    guesses = () if order.is_fixed else _GUESSED_CLUES
    detected = _compare_ends(parts, (*_WRITTEN_CLUES, *guesses, is_in_organisation))
    return order.family_first if detected is None else detected


def _compare_ends(parts: Sequence[str], clues: Iterable[Callable[[str], bool]]) -> bool | None:
    """Return whether a name begins with the family name, or None if that is unclear.

    Each clue recognises a word of a family name. The first that fits only the first or only the last word decides.
    """
    for is_family in clues:
        if parts and is_family(parts[0]) != is_family(parts[-1]):
            return is_family(parts[0])
    return None


def _is_all_caps(word: str) -> bool:
    return _JOINED_PARTICLE.sub("", word).isupper() and len(word) > 1 and "." not in word


# The clues of ``_compare_ends``: how a word is written, and what it is known to be.
_WRITTEN_CLUES: Sequence[Callable[[str], bool]] = (_is_all_caps, lambda word: not _INITIALS.fullmatch(word))
_GUESSED_CLUES: Sequence[Callable[[str], bool]] = (lambda word: not is_sure_first_name(word), is_particle)


def is_titled_person_name(text: str) -> bool:
    """Return whether a name has a civility and is surely a person's.

    « Mme Claire Aubert » and « M. et Mme Aubert » are; « Mr Bricolage » is not.
    """
    if text[:1] not in ("M", "m"):
        return False
    civility, parts, _suffix = _split_civility(text)
    if not civility:
        return False

    is_couple = " " in civility
    return (is_couple or any(map(is_first_name, parts))) and not is_organisation_name(text)
