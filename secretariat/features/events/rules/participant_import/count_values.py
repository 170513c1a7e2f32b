"""Define the meanings of the cells that say how many people come."""

from __future__ import annotations

import re

from secretariat.core.errors import UserError
from secretariat.core.name_recognition import is_first_name, is_person_name
from secretariat.formats.cell_readers import read_count
from secretariat.importing.values import ValueChoice, normalize_value

MAX_PLACES = 50

# The words for each number, from zero up.
_NUMBER_WORDS = ("zero aucun aucune", "un une one", "deux two", "trois three", "quatre four", "cinq five", "six")
_BETWEEN_PEOPLE = re.compile(r"[,;+&/]| et | and ")
_ONE_PERSON = re.compile(
    r"(?:(?:sa|son|ma|mon|une?) )?(?:mari|femme|epou(?:x|se)|conjointe?|compagn(?:e|on)|s(?:oe|œ)ur|frere|fils|fille"
    r"|mere|pere|amie?|enfant|voisine?|cousine?|collegue)|(?:m|mr|mme|mlle|monsieur|madame)(?: \w+){1,2}"
)


def split_companions(cell: str) -> list[str]:
    """Return the people of a cell such as « Marie Roy et sa fille »; none unless each part is surely one person."""
    parts = [part.strip() for part in _BETWEEN_PEOPLE.split(cell)]
    return parts if "?" not in cell and all(map(_is_one_person, parts)) else []


def _is_one_person(text: str) -> bool:
    if _ONE_PERSON.fullmatch(normalize_value(text)):
        return True
    # The capitals tell « Marie Roy » from « Marie sûrement ».
    words = text.split()
    is_name = is_first_name(text) if len(words) == 1 else is_person_name(text)
    return is_name and words[0][0].isupper() and words[-1][0].isupper()


def find_count(cell: str) -> int | None:
    """Return the number of people in a cell; None for other text or more than ``MAX_PLACES``."""
    try:
        count = read_count(cell)
    except UserError:
        return None
    return count if count is not None and count <= MAX_PLACES else None


def _build_count_choices(*, zero: tuple[str, ...], one: tuple[str, ...]) -> tuple[ValueChoice, ...]:
    """Build the choices for numbers written as words; ``zero`` and ``one`` are further texts with those meanings."""
    further_texts = {0: zero, 1: one}
    return tuple(
        ValueChoice(str(count), str(count), frozenset((*words.split(), *further_texts.get(count, ()))))
        for count, words in enumerate(_NUMBER_WORDS)
    )


PLACE_CHOICES = _build_count_choices(zero=(), one=("", "-", "seul", "seule", "seul e"))
COMPANION_CHOICES = _build_count_choices(zero=("", "-", "non", "no", "seul", "seule", "seul e"), one=("oui", "yes"))


def is_number_of_people(cell: str) -> bool:
    return find_count(cell) is not None or any(normalize_value(cell) in choice.texts for choice in PLACE_CHOICES)
