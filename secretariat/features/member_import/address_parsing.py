"""Split an imported address into street, postcode and town, and infer a missing country."""

from __future__ import annotations

import re
from functools import lru_cache
from typing import Any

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
from secretariat.features.member_import.imported_line_draft import MemberImportDraft
from secretariat.features.members.fields.enum_parsing import parse_country

FRENCH_COUNTRY_CODES = frozenset(("", "FR", "NC", "MC", "PF", "WF", "PM"))
_POSTCODE_AND_CITY = re.compile(r"(\d{5})\s+(\D.*)")
_ABROAD = re.compile(r"(?:[A-Z]{1,2}-)?(\d{4})\s+(\D.*)")
_PREFIXED_POSTCODE = re.compile(r"([A-Z]{1,2}) ?- ?(\d{4,5})")  # « CH-1003 »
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
_IN_COUNTRY = re.compile(r"(.{1,60}?) ?[(,]\s*([^(),]+)\)?")
_TWO_ADDRESSES = re.compile(
    r"(.{0,200}?\b(\d{5}) (\D{1,60}?))(?: ?[/;|(] ?| ou | et | - |,? (?=\d|\w+ ?: ))(.*\b\d{5}\b.*?)\)?", re.DOTALL
)
_ADDRESS_LABEL = re.compile(r"^[^\W\d][^:\d]{2,20}: ")  # « Siège social : »
_WHOLE_ADDRESS = re.compile(r"(.*?)[,\s]+(\d{5})\b[,\s]*(\D*)", re.DOTALL)


def _extract_postcode(draft: MemberImportDraft, prefix: str, postcode: str, city: str) -> tuple[str, str]:
    """Return the postcode and town found in the town or street cell, else the given ones."""
    values = draft.values
    _keep_first_address(draft, prefix)
    if city and (match := _POSTCODE_AND_CITY.fullmatch(city) or _ABROAD.fullmatch(city)):
        postcode = match[1]
        city = match[2]
        if (named := _IN_COUNTRY.fullmatch(city)) and len(country := parse_country(named[2])) == 2 < len(named[2]):
            city = named[1]
            values.setdefault(f"{prefix}country", country)
    elif (parts := _split_address(values.get(f"{prefix}street", ""))) and (
        not city or normalize(city) == normalize(parts[2])
    ):
        values[f"{prefix}street"], postcode, town = parts
        city = city or town
    return postcode, city


def normalize_draft_address(
    draft: MemberImportDraft, prefix: str, territory: Territory, *, splits: bool = False
) -> None:
    """Validate the postcode of the draft's address under ``prefix``, and move each part to its field.

    With ``splits``, look for the postcode in the town or street cell. An invalid postcode is reported and kept in the
    notes.
    """
    values = draft.values
    postcode = values.get(f"{prefix}postcode", "")
    city = values.get(f"{prefix}city", "")
    if not postcode and splits:
        postcode, city = _extract_postcode(draft, prefix, postcode, city)
        values[f"{prefix}postcode"] = postcode
        values[f"{prefix}city"] = city
    if (marked := _PREFIXED_POSTCODE.fullmatch(postcode)) and marked[1] in _COUNTRY_PREFIXES:
        postcode = values[f"{prefix}postcode"] = marked[2]
        values.setdefault(f"{prefix}country", _COUNTRY_PREFIXES[marked[1]])
    country = values.get(f"{prefix}country", "")
    if len(postcode) == 4 and not country and not matches_any_town(city, find_communes(f"0{postcode}")):
        country = _infer_country_from_phone(values) or _FOREIGN_CITIES.get(normalize(city), "")
    if country not in FRENCH_COUNTRY_CODES:
        values[f"{prefix}country"] = country
    if not postcode or country not in FRENCH_COUNTRY_CODES:
        return
    if len(postcode) > 5 and (match := _POSTCODE_AND_CITY.fullmatch(postcode)):
        post_office = f" {match[2]}" if match[2].upper().startswith("CEDEX") and "CEDEX" not in city.upper() else ""
        postcode = match[1]
        values[f"{prefix}city"] = f"{city}{post_office}" if city else match[2]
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
    if match and matches_any_town(match[3], find_communes(match[2])):
        draft.values[key] = _ADDRESS_LABEL.sub("", match[1])
        draft.keep_in_notes(key, match[4])
        draft.add_warning(_("This line has two addresses. The second is copied to the notes."))


def _split_address(address: str) -> tuple[str, str, str] | None:
    """Split « 12 rue Haute 16000 Cognac, France » or « 12 rue Haute, Cognac 16100 FR ».

    Return ``(street, postcode, town)``, or None.
    """
    match = _WHOLE_ADDRESS.fullmatch(address)
    if match is None:
        return None
    street = match[1].rstrip(" ,")
    postcode = match[2]
    rest = match[3].rstrip(" ,")
    town, _comma, last = rest.rpartition(",")
    if len(parse_country(last)) == 2 and not is_commune(last):
        rest = town
    if rest:
        return street, postcode, rest
    words = street.split()
    for index in range(1, len(words)):
        town = " ".join(words[index:])
        if normalize_town_name(town, postcode) in find_communes(postcode):
            return " ".join(words[:index]).rstrip(","), postcode, town
    return None


def _infer_country_from_phone(values: dict[str, Any]) -> str:
    """Return the country of an international phone number.

    A four-digit postcode is as likely to be Swiss or Belgian as to have lost its leading zero.
    """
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
