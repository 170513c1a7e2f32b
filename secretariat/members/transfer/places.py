"""Tells the parts of an address: street, postcode and town written in one cell, a country that nobody wrote."""

from __future__ import annotations

import re
from functools import lru_cache
from typing import Any

from secretariat.base.errors import Refusal
from secretariat.base.geography import Territory, check_postcode, communes, is_among, is_commune, town_name
from secretariat.base.i18n import _
from secretariat.base.text import fold
from secretariat.members.transfer.drafts import Draft
from secretariat.members.transfer.words import country_of

FRENCH = frozenset(("", "FR", "NC", "MC", "PF", "WF", "PM"))
_POSTCODE_AND_CITY = re.compile(r"(\d{5})\s+(\D.*)")
_ABROAD = re.compile(r"(?:[A-Z]{1,2}-)?(\d{4})\s+(\D.*)")
_MARKED = re.compile(r"([A-Z]{1,2}) ?- ?(\d{4,5})")  # « CH-1003 »
_MARKS = {"B": "BE", "BE": "BE", "CH": "CH", "D": "DE", "DE": "DE", "E": "ES", "I": "IT", "L": "LU", "LU": "LU"}
_NEIGHBOURS = {"bruxelles": "BE", "liege": "BE", "namur": "BE", "geneve": "CH", "lausanne": "CH", "luxembourg": "LU"}
_IN_COUNTRY = re.compile(r"(.{1,60}?) ?[(,]\s*([^(),]+)\)?")
_TWO_ADDRESSES = re.compile(
    r"(.{0,200}?\b(\d{5}) (\D{1,60}?))(?: ?[/;|(] ?| ou | et | - |,? (?=\d|\w+ ?: ))(.*\b\d{5}\b.*?)\)?", re.DOTALL
)
_CALLED = re.compile(r"^[^\W\d][^:\d]{2,20}: ")  # « Siège social : »
_WHOLE_ADDRESS = re.compile(r"(.*?)[,\s]+(\d{5})\b[,\s]*(\D*)", re.DOTALL)


def settle(draft: Draft, prefix: str, territory: Territory, *, splits: bool = False) -> None:
    """Check the postcode of an address and put each part in its field; what is no postcode is told and noted."""
    values = draft.values
    postcode = values.get(f"{prefix}postcode", "")
    city = values.get(f"{prefix}city", "")
    if not postcode and splits:
        _first_of_two(draft, prefix)
        if city and (found := _POSTCODE_AND_CITY.fullmatch(city) or _ABROAD.fullmatch(city)):
            postcode, city = found[1], found[2]
            if (named := _IN_COUNTRY.fullmatch(city)) and len(country := country_of(named[2])) == 2 < len(named[2]):
                city = named[1]
                values.setdefault(f"{prefix}country", country)
        elif (whole := _parted(values.get(f"{prefix}street", ""))) and (not city or fold(city) == fold(whole[2])):
            values[f"{prefix}street"], postcode, town = whole
            city = city or town
        values[f"{prefix}postcode"], values[f"{prefix}city"] = postcode, city
    if (marked := _MARKED.fullmatch(postcode)) and marked[1] in _MARKS:
        postcode = values[f"{prefix}postcode"] = marked[2]
        values.setdefault(f"{prefix}country", _MARKS[marked[1]])
    country = values.get(f"{prefix}country", "")
    if len(postcode) == 4 and not country and not is_among(city, communes(f"0{postcode}")):
        country = _reached_in(values) or _NEIGHBOURS.get(fold(city), "")
    if country not in FRENCH:
        values[f"{prefix}country"] = country
    if not postcode or country not in FRENCH:
        return
    if len(postcode) > 5 and (found := _POSTCODE_AND_CITY.fullmatch(postcode)):
        post_office = f" {found[2]}" if found[2].upper().startswith("CEDEX") and "CEDEX" not in city.upper() else ""
        postcode, values[f"{prefix}city"] = found[1], f"{city}{post_office}" if city else found[2]
    try:
        checked = _checked_postcode(postcode, territory)
    except Refusal as refusal:
        values.pop(f"{prefix}postcode", None)
        draft.warn(f"{prefix}postcode", postcode, refusal)
        return
    if checked != postcode and len(checked) != len("".join(postcode.split())):
        draft.tell(_("Postcode {typed} was completed: {postcode}.", typed=postcode, postcode=checked))
    values[f"{prefix}postcode"] = checked


def _first_of_two(draft: Draft, prefix: str) -> None:
    """Of two whole addresses in a cell the first is the member's; the other is told, and kept in the notes."""
    key = f"{prefix}street"
    found = _TWO_ADDRESSES.fullmatch(draft.values.get(key, ""))
    if found and is_among(found[3], communes(found[2])):
        draft.values[key] = _CALLED.sub("", found[1])
        draft.keep(key, found[4])
        draft.tell(_("Two addresses: the second one is kept in the notes."))


def _parted(address: str) -> tuple[str, str, str] | None:
    """Street, postcode and town of « 12 rue Haute 16000 Cognac, France » and of « 12 rue Haute, Cognac 16100 FR »."""
    found = _WHOLE_ADDRESS.fullmatch(address)
    if found is None:
        return None
    street, postcode, behind = found[1].rstrip(" ,"), found[2], found[3].rstrip(" ,")
    town, _comma, last = behind.rpartition(",")
    if len(country_of(last)) == 2 and not is_commune(last):
        behind = town
    if behind:
        return street, postcode, behind
    words = street.split()
    for at in range(1, len(words)):
        town = " ".join(words[at:])
        if town_name(town, postcode) in communes(postcode):
            return " ".join(words[:at]).rstrip(","), postcode, town
    return None


def _reached_in(values: dict[str, Any]) -> str:
    """The country of a telephone: a postcode of four digits is Swiss or Belgian as often as it lost its zero."""
    number = (values.get("phone") or values.get("mobile") or "").partition("/")[0]
    if not number.startswith(("+", "00")):
        return ""
    import phonenumbers

    try:
        return phonenumbers.region_code_for_number(phonenumbers.parse(f"+{number.lstrip('+0')}")) or ""
    except phonenumbers.NumberParseException:
        return ""


@lru_cache(maxsize=16_384)
def is_spelled(postcode: str, territory: Territory) -> bool:
    """Whether a French postcode is written as it is kept."""
    try:
        return bool(postcode) and check_postcode(postcode, territory) == postcode
    except Refusal:
        return False


@lru_cache(maxsize=16_384)
def _checked_postcode(postcode: str, territory: Territory) -> str:
    return check_postcode(postcode, territory)
