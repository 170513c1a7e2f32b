"""Split an imported address into street, postcode and town, and infer a missing country."""

from __future__ import annotations

import re
from functools import lru_cache
from typing import Any, NamedTuple

from secretariat.core.errors import UserError
from secretariat.core.i18n import _
from secretariat.core.postcode_lookup import (
    Territory,
    check_postcode,
    find_communes,
    is_commune,
    matches_any_town,
    normalize_town_name,
)
from secretariat.core.text_normalization import normalize
from secretariat.features.member_import.understanding.imported_line_draft import MemberImportDraft
from secretariat.features.members.fields.enum_parsing import parse_country

FRENCH_COUNTRY_CODES = frozenset(("", "FR", "NC", "MC", "PF", "WF", "PM"))
_POSTCODE_AND_CITY = re.compile(r"(?P<postcode>\d{5})\s+(?P<city>\D.*)")
_FOREIGN_POSTCODE_AND_CITY = re.compile(r"(?:[A-Z]{1,2}-)?(?P<postcode>\d{4})\s+(?P<city>\D.*)")
_PREFIXED_POSTCODE = re.compile(r"(?P<prefix>[A-Z]{1,2}) ?- ?(?P<postcode>\d{4,5})")  # « CH-1003 »
_FRENCH_POSTCODE_LENGTH = 5
_FOREIGN_POSTCODE_LENGTH = 4
_COUNTRY_CODE_LENGTH = 2
_COUNTRY_PREFIXES = {
    "B": "BE",
    "BE": "BE",
    "CH": "CH",
    "D": "DE",
    "DE": "DE",
    "E": "ES",
    "I": "IT",
    "L": "LU",
    "LU": "LU",
}
_FOREIGN_CITIES = {
    "bruxelles": "BE",
    "liege": "BE",
    "namur": "BE",
    "geneve": "CH",
    "lausanne": "CH",
    "luxembourg": "LU",
}
_CITY_AND_COUNTRY = re.compile(r"(?P<city>.{1,60}?) ?[(,]\s*(?P<country>[^(),]+)\)?")
_TWO_ADDRESSES = re.compile(
    r"(?P<first>.{0,200}?\b(?P<postcode>\d{5}) (?P<city>\D{1,60}?))"
    r"(?: ?[/;|(] ?| ou | et | - |,? (?=\d|\w+ ?: ))"
    r"(?P<second>.*\b\d{5}\b.*?)\)?",
    re.DOTALL,
)
_ADDRESS_LABEL = re.compile(r"^[^\W\d][^:\d]{2,20}: ")  # « Siège social : »
_WHOLE_ADDRESS = re.compile(r"(?P<street>.*?)[,\s]+(?P<postcode>\d{5})\b[,\s]*(?P<rest>\D*)", re.DOTALL)


class _AddressParts(NamedTuple):
    street: str
    postcode: str
    city: str


def _extract_postcode(draft: MemberImportDraft, prefix: str, postcode: str, city: str) -> tuple[str, str]:
    """Return the postcode and town found in the town or street cell, else the given ones.

    The draft's street loses what is taken from it, and a second address goes to the notes.
    """
    values = draft.values
    _keep_first_address(draft, prefix)

    if city and (match := _POSTCODE_AND_CITY.fullmatch(city) or _FOREIGN_POSTCODE_AND_CITY.fullmatch(city)):
        return match["postcode"], _extract_country(values, prefix, match["city"])

    parts = _split_address(values.get(f"{prefix}street", ""))
    if parts and (not city or normalize(city) == normalize(parts.city)):
        values[f"{prefix}street"] = parts.street
        return parts.postcode, city or parts.city
    return postcode, city


def _extract_country(values: dict[str, Any], prefix: str, city: str) -> str:
    """Return the town of « Lausanne (Suisse) », and store its country unless the address has one."""
    match = _CITY_AND_COUNTRY.fullmatch(city)
    if match is None:
        return city

    country = parse_country(match["country"])
    if len(country) == _COUNTRY_CODE_LENGTH and len(match["country"]) > _COUNTRY_CODE_LENGTH:
        values.setdefault(f"{prefix}country", country)
        return match["city"]
    return city


def normalize_draft_address(
    draft: MemberImportDraft, prefix: str, territory: Territory, *, finds_postcode: bool = False
) -> None:
    """Validate the postcode of the draft's address under ``prefix``, and move each part to its field.

    With ``finds_postcode``, look for the postcode in the town or street cell. An invalid postcode is reported and kept
    in the notes.
    """
    values = draft.values
    postcode = values.get(f"{prefix}postcode", "")
    city = values.get(f"{prefix}city", "")
    if not postcode and finds_postcode:
        postcode, city = _extract_postcode(draft, prefix, postcode, city)
        values[f"{prefix}postcode"] = postcode
        values[f"{prefix}city"] = city

    prefixed = _PREFIXED_POSTCODE.fullmatch(postcode)
    if prefixed and prefixed["prefix"] in _COUNTRY_PREFIXES:
        postcode = values[f"{prefix}postcode"] = prefixed["postcode"]
        values.setdefault(f"{prefix}country", _COUNTRY_PREFIXES[prefixed["prefix"]])

    country = values.get(f"{prefix}country", "")
    may_be_abroad = len(postcode) == _FOREIGN_POSTCODE_LENGTH and not country
    if may_be_abroad and not matches_any_town(city, find_communes(f"0{postcode}")):
        country = _infer_country_from_phone(values) or _FOREIGN_CITIES.get(normalize(city), "")

    if country not in FRENCH_COUNTRY_CODES:
        values[f"{prefix}country"] = country
    elif postcode:
        _store_french_postcode(draft, prefix, postcode, city, territory)


def _store_french_postcode(
    draft: MemberImportDraft, prefix: str, postcode: str, city: str, territory: Territory
) -> None:
    """Store a postcode in its checked form, without a town written after it. Report it if it is invalid."""
    values = draft.values
    if len(postcode) > _FRENCH_POSTCODE_LENGTH and (match := _POSTCODE_AND_CITY.fullmatch(postcode)):
        postcode = match["postcode"]
        if not city:
            values[f"{prefix}city"] = match["city"]
        elif match["city"].upper().startswith("CEDEX") and "CEDEX" not in city.upper():
            values[f"{prefix}city"] = f"{city} {match['city']}"
        else:
            values[f"{prefix}city"] = city

    try:
        checked = _check_postcode_cached(postcode, territory)
    except UserError as error:
        values.pop(f"{prefix}postcode", None)
        draft.report_invalid_cell(f"{prefix}postcode", postcode, error)
        return

    is_completed = len(checked) != len("".join(postcode.split()))
    # The zero that a spreadsheet dropped is certain if the town has that postcode.
    if is_completed and not (city and matches_any_town(city, find_communes(checked))):
        draft.add_warning(_("Postcode {typed} was completed: {postcode}.", typed=postcode, postcode=checked))
    values[f"{prefix}postcode"] = checked


def _keep_first_address(draft: MemberImportDraft, prefix: str) -> None:
    """Use the first of two full addresses in a cell, and move the second to the notes with a warning."""
    key = f"{prefix}street"
    match = _TWO_ADDRESSES.fullmatch(draft.values.get(key, ""))
    if match and matches_any_town(match["city"], find_communes(match["postcode"])):
        draft.values[key] = _ADDRESS_LABEL.sub("", match["first"])
        draft.keep_in_notes(key, match["second"])
        draft.add_warning(_("This line has two addresses. The second is copied to the notes."))


def _split_address(address: str) -> _AddressParts | None:
    """Split « 12 rue Haute 16000 Cognac, France » or « 12 rue Haute, Cognac 16100 FR »; None if it has no town."""
    match = _WHOLE_ADDRESS.fullmatch(address)
    if match is None:
        return None
    street = match["street"].rstrip(" ,")
    postcode = match["postcode"]
    rest = match["rest"].rstrip(" ,")

    # What follows the postcode is the town, once a final country is removed.
    town, _comma, last = rest.rpartition(",")
    if len(parse_country(last)) == _COUNTRY_CODE_LENGTH and not is_commune(last):
        rest = town
    if rest:
        return _AddressParts(street, postcode, rest)

    # Otherwise the town may be the last words before the postcode.
    words = street.split()
    for index in range(1, len(words)):
        town = " ".join(words[index:])
        if normalize_town_name(town, postcode) in find_communes(postcode):
            return _AddressParts(" ".join(words[:index]).rstrip(","), postcode, town)
    return None


def _infer_country_from_phone(values: dict[str, Any]) -> str:
    """Return the country of an international phone number.

    A four-digit postcode is as likely to be Swiss or Belgian as to have lost its leading zero.
    """
    # A cell may hold several numbers, separated by slashes.
    number = (values.get("phone") or values.get("mobile") or "").partition("/")[0]
    if not number.startswith(("+", "00")):
        return ""

    import phonenumbers

    try:
        return phonenumbers.region_code_for_number(phonenumbers.parse(f"+{number.lstrip('+0')}")) or ""
    except phonenumbers.NumberParseException:
        return ""


@lru_cache(maxsize=16_384)
def is_normalized_postcode(postcode: str, territory: Territory) -> bool:
    """Return whether a French postcode is valid and already in its stored form."""
    try:
        return bool(postcode) and check_postcode(postcode, territory) == postcode
    except UserError:
        return False


@lru_cache(maxsize=16_384)
def _check_postcode_cached(postcode: str, territory: Territory) -> str:
    return check_postcode(postcode, territory)
