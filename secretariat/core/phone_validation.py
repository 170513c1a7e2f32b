"""Validate phone numbers and convert them to E.164."""

from __future__ import annotations

import re

from secretariat.core.i18n import N_
from secretariat.core.identifier_validation import SEPARATOR_REMOVAL, InvalidIdentifierError
from secretariat.core.postcode_lookup import Territory

# Ten-digit numbers of metropolitan France; similar overseas numbers take the slow path.
_PLAIN_PHONE = re.compile(r"0(?:[13]\d\d|2[1-57-9]\d|4[1-9]\d|5[1-8]\d|6[0-24-8][0-8]|7[4-8]\d)\d{6}", re.ASCII)

_OVERSEAS = {
    "0262": "RE",
    "0263": "RE",
    "0692": "RE",
    "0693": "RE",
    "0590": "GP",
    "0690": "GP",
    "0691": "GP",
    "0594": "GF",
    "0694": "GF",
    "0596": "MQ",
    "0696": "MQ",
    "0697": "MQ",
    "0269": "YT",
    "0639": "YT",
    "0508": "PM",
}

_OVERSEAS_OF_POSTCODE = {"975": "PM", "986": "WF", "987": "PF", "988": "NC"}


# Numbers that the regulator keeps for works of fiction; examples and demonstrations use them.
_FICTION = re.compile(r"0(?:19900|26191|35301|46571|53649|63998)\d{4}", re.ASCII)


def parse_mainland_phone(text: str) -> str:
    """Convert a ten-digit mainland French number to E.164; return an empty string for any other text."""
    digits = text.replace(" ", "")
    return f"+33{digits[1:]}" if _PLAIN_PHONE.fullmatch(digits) else ""


def check_phone(text: str, territory: Territory = "metropole", postcode: str = "") -> str:
    """Validate a phone number and return it in E.164 form, e.g. ``+33549000000``.

    Six digits are read as New Caledonian if the territory or postcode (988…) indicates it. Foreign numbers start with +
    or 00. Raises ``InvalidIdentifierError``.
    """
    if plain := parse_mainland_phone(text):
        return plain
    digits = text.translate(SEPARATOR_REMOVAL)
    if _PLAIN_PHONE.fullmatch(digits) and "(" not in text:
        return "+33" + digits[1:]

    # Keep the trunk prefix in « (0)5 49… », but drop it in « +33 (0)5 49… ».
    spelled = digits if text.lstrip().startswith("(0)") else text.replace("(0)", "").translate(SEPARATOR_REMOVAL)
    number = re.sub(r"^(\+33|0033)0", r"\1", spelled)
    if number.startswith("00"):
        number = "+" + number[2:]

    national = "0" + number[3:] if number.startswith("+33") else number
    if _PLAIN_PHONE.fullmatch(national) or _FICTION.fullmatch(national):
        return "+33" + national[1:]
    return check_phone_fully(national, territory, postcode)


def check_phone_fully(number: str, territory: Territory = "metropole", postcode: str = "") -> str:
    """Validate a phone number without separators, as the slow path of ``check_phone``.

    Raises ``InvalidIdentifierError``.
    """
    import phonenumbers

    region = _guess_phone_region(number, territory, postcode)
    if region == "PM" and number.startswith("0508"):
        number = number[4:]

    try:
        parsed = phonenumbers.parse(number, region)
    except phonenumbers.NumberParseException:
        parsed = None

    # Reject extensions, which E.164 would drop silently.
    if parsed is None or parsed.extension or not phonenumbers.is_valid_number(parsed):
        raise _build_phone_error(number, region)
    return str(phonenumbers.format_number(parsed, phonenumbers.PhoneNumberFormat.E164))


def _guess_phone_region(number: str, territory: Territory, postcode: str) -> str:
    if len(number) == 10 and number.startswith("0"):
        return _OVERSEAS.get(number[:4], "FR")
    if number.startswith("+"):
        return "FR"
    home = "NC" if territory == "caledonie" else "FR"
    return _OVERSEAS_OF_POSTCODE.get(postcode[:3], home)


def _build_phone_error(number: str, region: str) -> InvalidIdentifierError:
    digit_count = sum(character.isdigit() for character in number)
    if region == "NC":
        return InvalidIdentifierError(
            N_("This telephone number is not valid ({count} digits entered). Enter six digits, for example 26.12.34."),
            count=digit_count,
        )
    if digit_count > 9 and any(map(str.isalpha, number)):
        return InvalidIdentifierError(N_("Enter only the ten digits. Put any details in the notes."))
    return InvalidIdentifierError(
        N_("This telephone number is not valid ({count} digits entered). Enter ten digits, or + and the country code."),
        count=digit_count,
    )
