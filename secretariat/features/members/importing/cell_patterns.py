"""Recognize the typical cell values of each field, and extract them from cells with extra text."""

from __future__ import annotations

import re
from collections.abc import Callable

from secretariat.core.identifier_validation import are_sirets
from secretariat.core.postcode_lookup import find_communes, is_commune
from secretariat.features.members.importing.enum_parsing import parse_country, parse_member_state, parse_party_kind
from secretariat.features.members.rules.name_parsing import is_civility

CellPredicate = Callable[[str], object]
"""Test of whether a cell is a plausible value of a field."""


def _build_matcher(pattern: str) -> CellPredicate:
    return re.compile(pattern, re.DOTALL | re.IGNORECASE).fullmatch


EMAIL = _build_matcher(r".*[^@\s]@[^@\s]+\.\w+.*")
PHONE = _build_matcher(r"(?:\+|00?[1-9]|\()[\d .\-()/\u00a0]{7,18}.*|[1-9]\d{8}")  # the leading zero may be lost
POSTCODE = _build_matcher(r"\d{4,5}|[A-Z]{1,2}-?\d[\w -]{2,6}")
SIRET = _build_matcher(r"(?:\d\s?){13,14}")
RIDET = _build_matcher(r"\d[\d\s.]{5,14}")
SIREN = _build_matcher(r"(?:\d\s?){8,9}")
IBAN = _build_matcher(r"[A-Z]{2}\d\d[\dA-Z ]{11,36}")
SITE = _build_matcher(r"\S+\.\w{2,}(?:[/?#]\S*)?")
APE = _build_matcher(r"\d\d\.?\d\d\s?[A-Z].*")
COUNT = _build_matcher(r"\d[\d\s]{0,8}(?:[.,]0+)?(?:\s*[a-zé]{3,}\.?)?")
NUMBER = _build_matcher(r"[\w ./-]{1,20}")
DAY = _build_matcher(r".*(?:(?:19|20)\d\d|\d{1,2}[/.-]\d{1,2}[/.-]\d\d).*")
CIVILITY: CellPredicate = is_civility
KIND: CellPredicate = parse_party_kind
STATE: CellPredicate = parse_member_state
CONCLUSIVE_PATTERNS = frozenset((EMAIL, PHONE, POSTCODE, SIRET, SIREN, IBAN, SITE, APE, CIVILITY))
"""Patterns that prove a field by themselves, despite unknown words in the header."""

STREET = re.compile(
    r".{0,40}(?:\b(?:rue|av|avenue|bd|boulevard|place|chemin|route|rte|impasse|all[ée]e|quai|lieu|cours|square|faubourg"
    r"|za|zi|zac|street|st|road|rd|lane|ave|blvd|drive|way)\b|stra(?:ss|ß)e|weg\b).{0,60}",
    re.I | re.S,
)
BUILDING = _build_matcher(
    r".{0,12}\b(?:app?t|appartement|b[âa]t|b[âa]timent|r[ée]s|r[ée]sidence|[ée]tage|escalier|immeuble|unit|suite|floor)"
    r"\b.{0,40}"
)
BOX = _build_matcher(r"(?:bp|cs|tsa|case postale|lieu.dit)\b.{0,40}")
POSTCODE_AND_TOWN = re.compile(r"(.*\D)?(\d{5}) \D+", re.S)
VAT = re.compile(r"[A-Z]{2} ?[\dA-Z]{2}[\d ]{6,12}")

# Extract the value from « Marc Petit <marc@petit.fr> », « 41 sal. » or a SIRET without its leading zeros.
_PARTS = {
    EMAIL: re.compile(r"[^\s<>()\[\],;:]+@[^\s<>()\[\],;:]+"),
    COUNT: re.compile(r"^\d[\d\s]*(?=\s*[a-zé]{3})|(?:(?<=^env\. )|(?<=^environ )|(?<=^~))\d+$", re.IGNORECASE),
    SIRET: re.compile(r"^\d{12,13}$"),
    APE: re.compile(r"^\d\d\.?\d\d\s?[A-Z]\b", re.IGNORECASE),
}
_SIRET_LENGTH = 14


def is_postcode(cell: str) -> bool:
    """Return whether a French commune has this postcode, restoring a leading zero lost by a spreadsheet."""
    return bool(find_communes(cell.zfill(5)))


def is_town(cell: str) -> bool:
    """Return whether a cell is a French town, alone or after its postcode: « Niort », « 79000 Niort »."""
    match = POSTCODE_AND_TOWN.fullmatch(cell)
    return is_commune(cell) if match is None else not match[1] and is_postcode(match[2])


def is_country(cell: str) -> bool:
    """Return whether a cell is the name of a country. Two-letter codes are too ambiguous to count."""
    return len(cell) > 2 and len(parse_country(cell)) == 2


def is_siret(cell: str) -> bool:
    """Return whether a cell is a SIRET with a valid check digit."""
    return are_sirets(["".join(cell.split()).zfill(_SIRET_LENGTH)])


def extract_matching_part(shape: CellPredicate | None, cell: str) -> str:
    """Return the usable part of a cell that cannot be parsed whole, or an empty string."""
    match = _PARTS[shape].search(cell) if shape in _PARTS else None
    return "" if match is None else match[0].zfill(_SIRET_LENGTH) if shape is SIRET else match[0]
