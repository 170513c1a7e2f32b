"""Write the accounting export « fichier des écritures comptables » (LPF art. A.47 A-1; FEC-1, FEC-3, FEC-4)."""

from __future__ import annotations

import unicodedata
from collections.abc import Iterable
from dataclasses import astuple
from datetime import date
from decimal import Decimal

from secretariat.core.structs import Struct

HEADERS = (
    "JournalCode JournalLib EcritureNum EcritureDate CompteNum CompteLib CompAuxNum CompAuxLib PieceRef PieceDate "
    "EcritureLib Debit Credit EcritureLet DateLet ValidDate Montantdevise Idevise"
)
ENCODING = "iso8859_15"
_PLAIN = str.maketrans("’‘“”–—−|", "''\"\"--- ")


class FecLine(Struct, frozen=True, kw_only=True):
    """Hold the first sixteen FEC columns in order; the last two are only for foreign currencies."""

    book: str
    book_name: str
    number: int
    on: date
    account: str
    account_name: str
    party: str = ""
    party_name: str = ""
    piece: str
    piece_on: date
    label: str
    debit: Decimal
    credit: Decimal
    letter: str = ""
    lettered_on: date | None = None
    valid_on: date


def build_fec_file_name(siren: str, closing_on: date) -> str:
    """Return the required name of an FEC file, such as ``123456782FEC20261231.txt``."""
    return f"{siren}FEC{closing_on:%Y%m%d}.txt"


def build_fec_bytes(lines: Iterable[FecLine]) -> bytes:
    """Serialise FEC lines with tabs and CRLF in ISO 8859-15; unsupported letters lose their accents."""
    rows = [HEADERS.split()]
    for line in lines:
        rows.append([*map(_format_field, astuple(line)), "", ""])
    return "".join("\t".join(row) + "\r\n" for row in rows).encode(ENCODING)


def _format_field(value: object) -> str:
    if isinstance(value, Decimal):
        return f"{value:.2f}".replace(".", ",")
    if isinstance(value, date):
        return f"{value:%Y%m%d}"
    if value is None:
        return ""

    text = " ".join(str(value).translate(_PLAIN).split())
    if not (text.isascii() and text.isprintable()):
        text = "".join(map(_transliterate, unicodedata.normalize("NFC", text)))
    # A spreadsheet would take it for a formula. An apostrophe, as in CSV files, would alter the accountant's label.
    return f" {text}" if text.startswith(("=", "+", "-", "@")) else text


def _transliterate(character: str) -> str:
    if character.isprintable() and character.encode(ENCODING, "ignore"):
        return character
    parts = unicodedata.normalize("NFKD", character)
    return "".join(part for part in parts if part.isascii() and part.isalnum()) or "?"
