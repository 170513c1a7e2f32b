"""Convert between the names of countries and their ISO 3166 codes."""

from __future__ import annotations

from functools import cache

from secretariat.core.text_normalization import collapse_spaces, split_words

# The countries and territories whose addresses have French postcodes, with their country line.
FRENCH_POSTCODE_COUNTRIES = {
    "FR": "FRANCE",
    "NC": "NOUVELLE-CALEDONIE",
    "PF": "POLYNESIE FRANCAISE",
    "WF": "WALLIS-ET-FUTUNA",
    "PM": "SAINT-PIERRE-ET-MIQUELON",
    "MC": "MONACO",
}


def parse_country_code(text: str) -> str:
    """Return the ISO 3166 code for a French or English country name, or the text itself if unknown."""
    typed = collapse_spaces(text)
    if not typed or typed in FRENCH_POSTCODE_COUNTRIES:
        return typed
    return _codes_by_name().get(_country_key(typed), typed)


def parse_three_letter_country(text: str) -> str:
    """Return the two-letter code for a three-letter one such as « BEL », or else as ``parse_country_code`` does."""
    from babel.core import get_global

    codes = get_global("territory_aliases").get(text)
    return str(codes[0]) if codes else parse_country_code(text)


def format_country_name(country: str) -> str:
    """Return the French name of an ISO 3166 code, or the text itself if it is none."""
    return _load_country_names("fr").get(country, country)


@cache
def _load_country_names(language: str) -> dict[str, str]:
    from babel import Locale

    return {code: str(name) for code, name in Locale(language).territories.items() if len(code) == 2}


@cache
def _codes_by_name() -> dict[str, str]:
    codes = {}
    for language in ("en", "fr"):
        for code, name in _load_country_names(language).items():
            codes[_country_key(name)] = code
    codes.update((code.casefold(), code) for code in _load_country_names("fr"))
    return codes


def _country_key(name: str) -> str:
    return " ".join(split_words(name))
