"""Validate and normalise the identifiers of organisations and of bank accounts."""

from __future__ import annotations

import re
from collections.abc import Iterable, Sequence

from secretariat.core.errors import UserError
from secretariat.core.i18n import N_, _
from secretariat.core.text_normalization import collapse_spaces

SEPARATOR_REMOVAL = dict.fromkeys(map(ord, " \t\n.-/\u00a0\u202f\u2009\u2011\u2013()"))  # for ``str.translate``
_WRONG_KEY = N_("This number is not valid. Check each digit.")

_LA_POSTE = "356000000"
_DIGITS = bytes.maketrans(b"0123456789", bytes(range(10)))
_DOUBLED = bytes.maketrans(b"0123456789", bytes((0, 2, 4, 6, 8, 1, 3, 5, 7, 9)))
_TENS = bytes(range(0, 256, 10))

# French and Monegasque accounts written in digits. Their national key (RIB) makes the account a multiple of 97,
# so the two check digits after the country code are constant.
_PLAIN_IBAN = re.compile(r"(?:FR76|MC58)\d{23}", re.ASCII)


class InvalidIdentifierError(UserError):
    """Raised for an invalid identifier, e-mail address or phone number."""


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

    number = text.translate(SEPARATOR_REMOVAL).upper()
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
    code = text.translate(SEPARATOR_REMOVAL).upper()
    if not re.fullmatch(r"\d{4}[A-Z]", code, re.ASCII):
        raise InvalidIdentifierError(N_("An APE code has four digits and a letter, for example 62.01Z."))
    return code


def check_rna(text: str) -> tuple[str, str | None]:
    """Validate an RNA association number and return ``(number, warning or None)`` (ID-4).

    Numbers with letters, used in Corsica and overseas, get a warning. Raises ``InvalidIdentifierError``.
    """
    number = text.translate(SEPARATOR_REMOVAL).upper()
    if re.fullmatch(r"W\d{9}", number, re.ASCII):
        return number, None
    if re.fullmatch(r"W\d[0-9A-Z]{2}\d{6}", number, re.ASCII):
        return number, _("This RNA number contains letters, which is rare outside Corsica and overseas. Check it.")
    raise InvalidIdentifierError(N_("An RNA number is W and nine digits, for example W791234567."))


def check_ridet(text: str) -> str:
    """Validate a New Caledonian RIDET and return its seven RID and three establishment digits (ID-5).

    Raises ``InvalidIdentifierError``.
    """
    match = re.fullmatch(r"(?P<rid>\d{6,7})(?P<establishment>\d{3})", text.translate(SEPARATOR_REMOVAL), re.ASCII)
    if not match:
        raise InvalidIdentifierError(N_("A RIDET has six or seven digits, then three, for example 0 123 456.001."))
    return match["rid"].zfill(7) + match["establishment"]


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
    number = text.translate(SEPARATOR_REMOVAL).upper().removeprefix("IBAN").lstrip(":")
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
    code = text.translate(SEPARATOR_REMOVAL).upper()
    if not re.fullmatch(r"[A-Z]{6}[A-Z0-9]{2}(?:[A-Z0-9]{3})?", code, re.ASCII):
        raise InvalidIdentifierError(N_("A BIC has eight or eleven characters, for example PSSTFRPPXXX."))
    return code


def _parse_digits(text: str, length: int, wrong_length: str) -> str:
    digits = text.translate(SEPARATOR_REMOVAL)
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
