"""Validate and normalise company numbers, bank details, e-mail addresses and phone numbers."""

from __future__ import annotations

import re
from collections.abc import Iterable, Sequence
from functools import lru_cache

from secretariat.core.errors import UserError
from secretariat.core.i18n import N_, _
from secretariat.core.postcode_lookup import Territory
from secretariat.core.text_normalization import collapse_spaces, normalize


class InvalidIdentifierError(UserError):
    """Raised for an invalid identifier, e-mail address or phone number."""


_SEPARATORS = dict.fromkeys(map(ord, " \t\n.-/\u00a0\u202f\u2009\u2011\u2013()"))
_WRONG_KEY = N_("This number is not valid. Check each digit.")


_LA_POSTE = "356000000"
_DIGITS = bytes.maketrans(b"0123456789", bytes(range(10)))
_DOUBLED = bytes.maketrans(b"0123456789", bytes((0, 2, 4, 6, 8, 1, 3, 5, 7, 9)))
_TENS = bytes(range(0, 256, 10))


def are_sirets(texts: Sequence[str]) -> bool:
    """Return whether all texts are valid, normalised SIRETs, using a fast bulk check.

    Returns false for La Poste's own numbers, which need ``check_siret``.
    """
    data = "".join(texts)
    if set(map(len, texts)) != {14} or not (data.isascii() and data.isdecimal()):
        return False
    if _LA_POSTE in data or "0" * 14 in texts:
        return False

    # Luhn's formula doubles every second digit from the right, in the 9 digits of the SIREN as in all 14.
    digits = data.encode().translate(_DIGITS)
    doubled = data.encode().translate(_DOUBLED)
    company = (doubled[index::14] if index % 2 else digits[index::14] for index in range(9))
    whole = (digits[index::14] if index % 2 else doubled[index::14] for index in range(14))
    return _are_luhn_sums_valid(company, len(texts)) and _are_luhn_sums_valid(whole, len(texts))


def _are_luhn_sums_valid(columns: Iterable[bytes], count: int) -> bool:
    """Return whether every number's Luhn sum is a multiple of ten; each column holds one digit position.

    Columns are added as big integers with one byte per number, which fourteen digits cannot overflow.
    """
    sums = sum(int.from_bytes(column, "little") for column in columns).to_bytes(count, "little")
    return not sums.translate(None, delete=_TENS)


def check_siret(text: str) -> str:
    """Validate a SIRET, including La Poste's exception, and return its fourteen digits (ID-1).

    Raises ``InvalidIdentifierError``.
    """
    digits = text.replace(" ", "")
    if len(digits) != 14 or not (digits.isascii() and digits.isdecimal()) or digits == "0" * 14:
        digits = _parse_digits(text, 14, N_("A SIRET has 14 digits. You entered {count}."))
    if are_sirets((digits,)):
        return digits
    return check_siret_fully(digits)


def check_siret_fully(digits: str) -> str:
    """Validate a SIRET without separators, as the slow path of ``check_siret``. Raises ``InvalidIdentifierError``."""
    from stdnum.exceptions import ValidationError
    from stdnum.fr import siret

    try:
        return str(siret.validate(digits))
    except ValidationError:
        raise InvalidIdentifierError(_WRONG_KEY) from None


def check_vat(text: str) -> str:
    """Validate an EU VAT number and return it without separators (ID-2).

    Raises ``InvalidIdentifierError``.
    """
    from stdnum.eu import vat
    from stdnum.exceptions import ValidationError

    number = text.translate(_SEPARATORS).upper()
    if not re.match(r"[A-Z]{2}", number):
        raise InvalidIdentifierError(N_("A VAT number begins with the country, for example FR11123456782."))
    if number.startswith("FR") and len(number) != 13:
        raise InvalidIdentifierError(
            N_("A French VAT number has 13 characters. You entered {count}."), count=len(number)
        )

    try:
        vat.validate(number)
    except ValidationError:
        raise InvalidIdentifierError(N_("This VAT number is not valid. Check each digit.")) from None
    return number


def check_ape(text: str) -> str:
    """Validate an APE (NAF) code and return it in the form ``6201Z`` (ID-3).

    Raises ``InvalidIdentifierError``.
    """
    code = text.translate(_SEPARATORS).upper()
    if not re.fullmatch(r"\d{4}[A-Z]", code, re.ASCII):
        raise InvalidIdentifierError(N_("An APE code has four digits and a letter, for example 62.01Z."))
    return code


def check_rna(text: str) -> tuple[str, str | None]:
    """Validate an RNA association number and return ``(number, warning or None)`` (ID-4).

    Numbers with letters, used in Corsica and overseas, get a warning. Raises ``InvalidIdentifierError``.
    """
    number = text.translate(_SEPARATORS).upper()
    if re.fullmatch(r"W\d{9}", number, re.ASCII):
        return number, None
    if re.fullmatch(r"W\d[0-9A-Z]{2}\d{6}", number, re.ASCII):
        return number, _("This RNA number contains letters, which is rare outside Corsica and overseas. Check it.")
    raise InvalidIdentifierError(N_("An RNA number is W and nine digits, for example W791234567."))


def check_ridet(text: str) -> str:
    """Validate a New Caledonian RIDET and return its seven RID and three establishment digits (ID-5).

    Raises ``InvalidIdentifierError``.
    """
    match = re.fullmatch(r"(?P<rid>\d{6,7})(?P<establishment>\d{3})", text.translate(_SEPARATORS), re.ASCII)
    if not match:
        raise InvalidIdentifierError(N_("A RIDET has six or seven digits, then three, for example 0 123 456.001."))
    return match["rid"].zfill(7) + match["establishment"]


# French and Monegasque accounts written in digits. Their national key (RIB) makes the account a multiple of 97,
# so the two check digits after the country code are constant.
_PLAIN_IBAN = re.compile(r"(?:FR76|MC58)\d{23}", re.ASCII)


def _is_plain_iban(number: str) -> bool:
    return _PLAIN_IBAN.fullmatch(number) is not None and int(number[4:]) % 97 == 0 and "01" <= number[-2:] <= "97"


def are_ibans(texts: Iterable[str]) -> bool:
    """Return whether all non-empty texts are valid, normalised, all-digit French or Monaco IBANs."""
    return all(map(_is_plain_iban, filter(None, texts)))


def check_iban(text: str) -> str:
    """Validate an IBAN, including its national key, and return it without spaces (PAY-1).

    Raises ``InvalidIdentifierError``.
    """
    if _is_plain_iban(number := text.replace(" ", "")):
        return number
    number = text.translate(_SEPARATORS).upper().removeprefix("IBAN").lstrip(":")
    return number if _is_plain_iban(number) else check_iban_fully(number)


def check_iban_fully(number: str) -> str:
    """Validate an IBAN without separators, as the slow path of ``check_iban``. Raises ``InvalidIdentifierError``."""
    from schwifty import IBAN
    from schwifty.exceptions import InvalidCountryCode, InvalidLength, SchwiftyException

    if not re.match(r"[A-Z]{2}\d{2}", number, re.ASCII):
        raise InvalidIdentifierError(N_("An IBAN begins with the country and two digits, for example FR76."))

    try:
        return str(IBAN(number, validate_bban=True))
    except InvalidCountryCode:
        raise InvalidIdentifierError(
            N_("An IBAN cannot start with {code}. Check the first two letters."), code=number[:2]
        ) from None
    except InvalidLength:
        raise InvalidIdentifierError(
            N_("This IBAN has the wrong length: {count} characters (27 in France). Correct it."),
            count=len(number),
        ) from None
    except SchwiftyException:
        raise InvalidIdentifierError(N_("This IBAN is not valid. Check each group of digits.")) from None


def check_bic(text: str) -> str:
    """Validate and normalise a BIC of 8 or 11 characters. Raises ``InvalidIdentifierError``."""
    code = text.translate(_SEPARATORS).upper()
    if not re.fullmatch(r"[A-Z]{6}[A-Z0-9]{2}(?:[A-Z0-9]{3})?", code, re.ASCII):
        raise InvalidIdentifierError(N_("A BIC has eight or eleven characters, for example PSSTFRPPXXX."))
    return code


_PLAIN_LOCAL_PART = re.compile(r"[a-z0-9]+(?:[._+-][a-z0-9]+)*", re.ASCII | re.IGNORECASE)
_MAX_PLAIN_ADDRESS_LENGTH = 64


def check_email(text: str) -> str:
    """Validate an e-mail address offline and return it with a lower-case domain.

    Raises ``InvalidIdentifierError``.
    """
    address = text.strip()
    local, at_sign, domain = address.partition("@")
    if not has_ascii_local_part(address):
        raise InvalidIdentifierError(
            N_("An e-mail address has no accent before the @. Did you mean “{offer}”?"),
            offer=f"{normalize(local)}@{domain}",
        )

    # A plain address needs only its domain checked, and domains are cached.
    if at_sign and len(address) <= _MAX_PLAIN_ADDRESS_LENGTH and _PLAIN_LOCAL_PART.fullmatch(local):
        normalized_domain = _normalize_domain(domain)
        if normalized_domain:
            return f"{local}@{normalized_domain}"
    return check_email_fully(address)


def has_ascii_local_part(address: str) -> bool:
    """Return whether the part before the @ is ASCII, as mail programs require; domains can be encoded."""
    return address.partition("@")[0].isascii()


@lru_cache(maxsize=4_096)
def _normalize_domain(domain: str) -> str:
    """Return the normalised form of an e-mail domain, or an empty string if it is invalid."""
    try:
        return check_email_fully(f"a@{domain}").removeprefix("a@")
    except InvalidIdentifierError:
        return ""


def check_email_fully(address: str) -> str:
    """Validate an e-mail address, as the slow path of ``check_email``. Raises ``InvalidIdentifierError``."""
    from email_validator import EmailNotValidError, validate_email

    if "@" not in address:
        raise InvalidIdentifierError(N_("An e-mail address contains an @, for example name@example.fr."))
    try:
        return validate_email(address, check_deliverability=False).normalized
    except EmailNotValidError:
        raise InvalidIdentifierError(N_("“{text}” is not a valid e-mail address. Check it."), text=address) from None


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
    digits = text.translate(_SEPARATORS)
    if _PLAIN_PHONE.fullmatch(digits) and "(" not in text:
        return "+33" + digits[1:]

    # Keep the trunk prefix in « (0)5 49… », but drop it in « +33 (0)5 49… ».
    spelled = digits if text.lstrip().startswith("(0)") else text.replace("(0)", "").translate(_SEPARATORS)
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


def _parse_digits(text: str, length: int, wrong_length: str) -> str:
    digits = text.translate(_SEPARATORS)
    if re.fullmatch(r"\d([.,]\d+)?E\+?\d+", text.strip(), re.IGNORECASE):
        message = N_(
            "The spreadsheet shortened this number to “{text}”. Format its column as “Text”, then enter it again."
        )
        raise InvalidIdentifierError(message, text=collapse_spaces(text))

    if digits and not (digits.isascii() and digits.isdecimal()):
        raise InvalidIdentifierError(
            N_("“{text}” must contain only digits. Remove the other characters."), text=collapse_spaces(text)
        )
    if len(digits) != length:
        raise InvalidIdentifierError(wrong_length, count=len(digits))
    if not int(digits):
        raise InvalidIdentifierError(_WRONG_KEY)
    return digits


_WEB_LINK = re.compile(r"https?://[\w-]+(\.[\w-]+)+(:\d+)?([/?#][^\s<>\"]*)?", re.IGNORECASE)
_MAX_LINK_LENGTH = 250  # beyond this, the QR code of a letter is too dense to scan


def check_web_link(text: str) -> str:
    """Return the address of a web page, with ``https://`` if it was left out. Raises ``UserError`` if it is not one."""
    link = text.strip()
    if "://" not in link:
        link = f"https://{link}"

    if not _WEB_LINK.fullmatch(link):
        raise UserError(N_("This is not the address of a web page. Copy it from your browser’s address bar."))
    if len(link) > _MAX_LINK_LENGTH:
        raise UserError(N_("This link is too long for a QR code. Use the short link that your form offers."))
    return link
