"""Convert the phone numbers of an imported line to international form."""

from __future__ import annotations

import re
from contextlib import suppress
from typing import Any

from secretariat.core.errors import UserError
from secretariat.core.phone_validation import check_phone
from secretariat.core.postcode_lookup import Territory
from secretariat.features.member_import.understanding.address_parsing import (
    FRENCH_COUNTRY_CODES,
)
from secretariat.features.member_import.understanding.imported_line_draft import MemberImportDraft

_SEVERAL_PHONES = re.compile(r":::|[;|\n]| / | ou |(?<=\d\d)\s?[,/-] ?(?=0\d(?:\W?\d\d){4}$)")

_DIALLED = re.compile(r"\+?\d[\d\s./()-]{4,}\d")

MOBILE_PREFIXES = ("+336", "+337")

_COUNTRY_CODE_LENGTH = 2

_MAX_EXTRA_DIGITS = 3  # a cell with more digits than this beyond its number holds something else too

_WITHOUT_LEADING_ZERO = re.compile(r"[1-9](?: ?\d){8}")  # a spreadsheet read it as a number

_FRENCH_MOBILE = re.compile(r"0[67](?:\W?\d\d){4}$")


def normalize_phone(
    draft: MemberImportDraft, fields: dict[str, Any], key: str, territory: Territory, prefix: str = ""
) -> None:
    """Convert a cell's first phone number to international form.

    A mobile number after it fills the mobile field; anything else goes to the notes.
    """
    for typed in filter(None, map(str.strip, _SEVERAL_PHONES.split(fields.pop(key)))):
        try:
            number = _parse_phone(typed, territory, draft.values)
        except UserError as error:
            draft.report_invalid_cell(prefix + key, typed, error)
            continue

        if key not in fields:
            fields[key] = number
        elif number.startswith(MOBILE_PREFIXES):
            fields.setdefault("mobile", number)

        has_extra_digits = sum(map(str.isdecimal, typed)) > len(number) + _MAX_EXTRA_DIGITS
        has_extra_text = any(map(str.isalpha, typed)) or has_extra_digits
        if number not in (fields[key], fields.get("mobile")) or has_extra_text:
            draft.keep_in_notes(prefix + key, typed)


def _parse_phone(typed: str, territory: Territory, values: dict[str, Any]) -> str:
    """Extract the number from a text such as « 05 46 00 00 01 (juin-sept.) », French or of the member's country.

    Raises ``UserError`` if there is no valid number.
    """
    if not _FRENCH_MOBILE.match(typed) and (foreign := _parse_foreign_phone(typed, values.get("country", ""))):
        return foreign

    try:
        return check_phone(typed, territory, values.get("postcode", ""))
    except UserError:
        if _WITHOUT_LEADING_ZERO.fullmatch(typed) and values.get("country", "") in ("", *FRENCH_COUNTRY_CODES):
            with suppress(UserError):
                return check_phone(f"0{typed}", territory, values.get("postcode", ""))
        inside = _DIALLED.search(typed)
        if inside is None or inside.group() == typed:
            raise
        return _parse_phone(inside.group(), territory, values)


def _parse_foreign_phone(typed: str, country: str) -> str:
    if len(country) != _COUNTRY_CODE_LENGTH or country in FRENCH_COUNTRY_CODES:
        return ""

    import phonenumbers

    try:
        parsed = phonenumbers.parse(typed, country)
    except phonenumbers.NumberParseException:
        return ""
    if not phonenumbers.is_valid_number(parsed):
        return ""
    return str(phonenumbers.format_number(parsed, phonenumbers.PhoneNumberFormat.E164))
