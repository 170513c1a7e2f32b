"""Format postal addresses for envelopes according to La Poste's rules (NF Z10-011, ADR-1)."""

from __future__ import annotations

import re
import unicodedata
from collections.abc import Sequence
from functools import lru_cache

from secretariat.core.countries import FRENCH_POSTCODE_COUNTRIES, format_country_name, parse_country_code
from secretariat.core.errors import UserError
from secretariat.core.i18n import N_
from secretariat.core.postcode_lookup import InvalidPostcodeError, check_postcode
from secretariat.core.structs import Struct
from secretariat.core.text_normalization import collapse_spaces

LINE_LENGTH = 38


class UnusableAddressError(UserError):
    """Report that an address is too incomplete for sending a letter."""


class PostalAddress(Struct, frozen=True, kw_only=True):
    """Hold the lines of a postal address, any of which may be empty.

    ``country`` is an ISO 3166 code or a country name.
    """

    name: str = ""
    attention: str = ""
    building: str = ""
    street: str = ""
    locality: str = ""
    postcode: str = ""
    city: str = ""
    country: str = "FR"


# Territories with a country line of their own, though their addresses are often typed with « France ».
_COUNTRY_OF_POSTCODE = {"975": "PM", "980": "MC", "986": "WF", "987": "PF", "988": "NC"}


_LIGATURES = str.maketrans({"œ": "oe", "Œ": "OE", "æ": "ae", "Æ": "AE", "°": " ", "º": " ", "ª": " "})

# Applied in order, only while a line is too long: street types first, then titles, then names.
_ABBREVIATIONS = (
    ("BOULEVARD", "BD"), ("AVENUE", "AV"), ("PLACE", "PL"), ("ALLEES", "ALL"), ("ALLEE", "ALL"), ("CHEMIN", "CHE"),
    ("ROUTE", "RTE"), ("IMPASSE", "IMP"), ("FAUBOURG", "FG"), ("ESPLANADE", "ESP"), ("SQUARE", "SQ"),
    ("QUARTIER", "QUA"), ("LOTISSEMENT", "LOT"), ("RESIDENCE", "RES"), ("IMMEUBLE", "IMM"), ("BATIMENT", "BAT"),
    ("APPARTEMENT", "APT"), ("ESCALIER", "ESC"), ("ZONE INDUSTRIELLE", "ZI"), ("ZONE ARTISANALE", "ZA"),
    ("ZONE D ACTIVITES", "ZA"), ("ZONE D ACTIVITE", "ZA"), ("CENTRE COMMERCIAL", "CCAL"), ("LIEU DIT", "LD"),
    ("PARC D ACTIVITES", "PA"), ("GENERAL", "GAL"), ("MARECHAL", "MAL"), ("COMMANDANT", "CDT"),
    ("CAPITAINE", "CNE"), ("COLONEL", "COL"), ("LIEUTENANT", "LT"), ("DOCTEUR", "DR"), ("PROFESSEUR", "PR"),
    ("PRESIDENT", "PDT"), ("SAINTE", "STE"), ("SAINT", "ST"), ("NOTRE DAME", "ND"),
)  # fmt: skip


@lru_cache(maxsize=32_768)
def normalize_address_line(text: str) -> str:
    """Convert an address line to capitals without accents or punctuation.

    « 5 bis » becomes « 5 B ».
    """
    spelled = collapse_spaces(text.translate(_LIGATURES))
    # A range or a pair of numbers is delivered at the first one.
    spelled = re.sub(r"^(\d+)\s*(?:[/–-]|à|a|et)\s*\d+(?=\D|$)", r"\1", spelled, flags=re.IGNORECASE)

    plain = _strip_accents(spelled).upper()
    plain = " ".join(re.sub(r"[^A-Z0-9]+", " ", plain).split())
    return re.sub(r"^(?P<number>\d+) ?(?P<suffix>BIS|TER|QUATER)\b", _shorten_number_suffix, plain)


def _shorten_number_suffix(match: re.Match[str]) -> str:
    return f"{match['number']} {match['suffix'][0]}"


def format_address_lines(address: PostalAddress, sender_country: str = "FR") -> tuple[str, ...]:
    """Return up to six envelope lines, plus the country if it differs from the sender's (ADR-1).

    Street, locality and city are normalised, and abbreviated where possible if over 38 characters. Empty lines are
    omitted.
    """
    country = get_address_country(address)
    above = [collapse_spaces(text) for text in (address.name, address.attention, address.building)]
    city_line = collapse_spaces(f"{address.postcode} {address.city}")
    below = [_abbreviate(normalize_address_line(text)) for text in (address.street, address.locality, city_line)]

    lines = [line for line in (*above, *below) if line]
    if country != sender_country:
        lines.append(_format_country_line(country))
    return tuple(lines)


def find_address_error(address: PostalAddress) -> UserError | None:
    """Return the error that prevents sending a letter to an address, or None if it is usable."""
    if not address.name.strip():
        return UnusableAddressError(N_("The address has no name: add the addressee."))
    if not f"{address.building}{address.street}{address.locality}{address.postcode}{address.city}".strip():
        return UnusableAddressError(N_("The postal address is missing. Add it to the record."))
    if not address.city.strip():
        return UnusableAddressError(N_("The address has no city: add it."))

    if get_address_country(address) not in FRENCH_POSTCODE_COUNTRIES:
        return None
    if not address.postcode.strip():
        return UnusableAddressError(N_("The address has no postcode: add it."))
    try:
        check_postcode(address.postcode)
    except InvalidPostcodeError as error:
        return error
    return None


def lacks_street(lines: Sequence[str]) -> bool:
    """Return whether no street or locality, which are in capitals on an envelope, precedes the postcode."""
    postcode_indexes = [index for index, line in enumerate(lines) if re.match(r"\d{5} ", line)]
    if not postcode_indexes or postcode_indexes[-1] == 0:
        return False

    previous_index = postcode_indexes[-1] - 1
    follows_name = previous_index == 0
    return follows_name or lines[previous_index] != lines[previous_index].upper()


def _abbreviate(line: str) -> str:
    for long, short in _ABBREVIATIONS:
        if len(line) <= LINE_LENGTH:
            break
        line = re.sub(rf"\b{long}\b", short, line)
    return line


def get_address_country(address: PostalAddress) -> str:
    """Return an address's country code; for France, the postcode may select a territory (98800 is NC)."""
    country = parse_country_code(address.country)
    if country in {"", "FR"}:
        return _COUNTRY_OF_POSTCODE.get(address.postcode.strip()[:3], "FR")
    return country


def _format_country_line(country: str) -> str:
    # Always in French, whatever the UI language, because the sender's postal service reads it.
    name = FRENCH_POSTCODE_COUNTRIES.get(country) or format_country_name(country)
    return collapse_spaces(re.sub(r"[’'.,]", " ", _strip_accents(name).upper()))


def _strip_accents(text: str) -> str:
    decomposed = unicodedata.normalize("NFKD", text.translate(_LIGATURES))
    return "".join(c for c in decomposed if not unicodedata.combining(c))
