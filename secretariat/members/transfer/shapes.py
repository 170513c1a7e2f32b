"""How the cells of a field look as people write them, and what a field takes of a cell that says more."""

from __future__ import annotations

import re
from collections.abc import Callable

from secretariat.base.geography import communes, is_commune
from secretariat.base.identifiers import are_sirets
from secretariat.members.rules.names import is_civility
from secretariat.members.transfer.words import country_of, kind_of, state_of

Shape = Callable[[str], object]
"""Whether a cell can be what a field holds."""


def _like(pattern: str) -> Shape:
    return re.compile(pattern, re.DOTALL | re.IGNORECASE).fullmatch


EMAIL = _like(r".*[^@\s]@[^@\s]+\.\w+.*")
PHONE = _like(r"(?:\+|00?[1-9]|\()[\d .\-()/\u00a0]{7,18}.*|[1-9]\d{8}")  # a spreadsheet ate the zero
POSTCODE = _like(r"\d{4,5}|[A-Z]{1,2}-?\d[\w -]{2,6}")
SIRET = _like(r"(?:\d\s?){13,14}")
RIDET = _like(r"\d[\d\s.]{5,14}")
SIREN = _like(r"(?:\d\s?){8,9}")
IBAN = _like(r"[A-Z]{2}\d\d[\dA-Z ]{11,36}")
SITE = _like(r"\S+\.\w{2,}(?:[/?#]\S*)?")
APE = _like(r"\d\d\.?\d\d\s?[A-Z].*")
COUNT = _like(r"\d[\d\s]{0,8}(?:[.,]0+)?(?:\s*[a-zé]{3,}\.?)?")
NUMBER = _like(r"[\w ./-]{1,20}")
DAY = _like(r".*(?:(?:19|20)\d\d|\d{1,2}[/.-]\d{1,2}[/.-]\d\d).*")
CIVILITY: Shape = is_civility
KIND: Shape = kind_of
STATE: Shape = state_of
TELLING = frozenset((EMAIL, PHONE, POSTCODE, SIRET, SIREN, IBAN, SITE, APE, CIVILITY))
"""What proves its field by itself: a word of the header that is not known changes nothing."""

STREET = re.compile(
    r".{0,40}(?:\b(?:rue|av|avenue|bd|boulevard|place|chemin|route|rte|impasse|all[ée]e|quai|lieu|cours|square|faubourg"
    r"|za|zi|zac|street|st|road|rd|lane|ave|blvd|drive|way)\b|stra(?:ss|ß)e|weg\b).{0,60}",
    re.I | re.S,
)
BUILDING = _like(
    r".{0,12}\b(?:app?t|appartement|b[âa]t|b[âa]timent|r[ée]s|r[ée]sidence|[ée]tage|escalier|immeuble|unit|suite|floor)"
    r"\b.{0,40}"
)
BOX = _like(r"(?:bp|cs|tsa|case postale|lieu.dit)\b.{0,40}")
PLACED = re.compile(r"(.*\D)?(\d{5}) \D+", re.S)
VAT = re.compile(r"[A-Z]{2} ?[\dA-Z]{2}[\d ]{6,12}")

# What is understood of « Marc Petit <marc@petit.fr> », « 41 sal. », or of a SIRET that lost its first zeros.
_PARTS = {
    EMAIL: re.compile(r"[^\s<>()\[\],;:]+@[^\s<>()\[\],;:]+"),
    COUNT: re.compile(r"^\d[\d\s]*(?=\s*[a-zé]{3})|(?:(?<=^env\. )|(?<=^environ )|(?<=^~))\d+$", re.IGNORECASE),
    SIRET: re.compile(r"^\d{12,13}$"),
    APE: re.compile(r"^\d\d\.?\d\d\s?[A-Z]\b", re.IGNORECASE),
}
_SIRET_LENGTH = 14


def is_postcode(cell: str) -> bool:
    """Whether some commune has it, with the zero that a spreadsheet took away."""
    return bool(communes(cell.zfill(5)))


def is_town(cell: str) -> bool:
    """« Niort », « 79000 Niort »."""
    found = PLACED.fullmatch(cell)
    return is_commune(cell) if found is None else not found[1] and is_postcode(found[2])


def is_country(cell: str) -> bool:
    """The name of a country; two letters may be anything."""
    return len(cell) > 2 and len(country_of(cell)) == 2


def is_siret(cell: str) -> bool:
    """Figures whose key is right."""
    return are_sirets(["".join(cell.split()).zfill(_SIRET_LENGTH)])


def part(shape: Shape | None, cell: str) -> str:
    """The part of a cell that a field of this shape takes, when the whole cannot be read; empty without one."""
    found = _PARTS[shape].search(cell) if shape in _PARTS else None
    return "" if found is None else found[0].zfill(_SIRET_LENGTH) if shape is SIRET else found[0]
