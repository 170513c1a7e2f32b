"""Encode QR codes with segno and draw each as one small bitmap."""

from __future__ import annotations

from collections.abc import Sequence
from decimal import Decimal
from functools import lru_cache
from typing import NamedTuple

from secretariat.core.text_normalization import collapse_spaces
from secretariat.pdf.styles import MM

QUIET_MODULES = 4
_BINARY_DIGITS = bytes.maketrans(b"\0\1", b"01")


class SepaTransfer(NamedTuple):
    """A transfer in euros. ``holder`` is the exact name of the account, because the payer's bank verifies it."""

    holder: str
    iban: str
    amount: Decimal
    text: str


class QrCode(NamedTuple):
    """Hold a QR code's side in modules, and its rows padded to whole bytes, first module in the highest bit."""

    size: int
    bitmap: bytes

    def operators(self, x_mm: float, top_mm: float, side_mm: float, page_height_mm: float) -> str:
        """Return the PDF operators that draw the code, without its quiet zone, as a 1-bit image mask."""
        side = side_mm * MM
        return (
            f"q 0 g {side:.3f} 0 0 {side:.3f} {x_mm * MM:.3f} {(page_height_mm - top_mm - side_mm) * MM:.3f} cm "
            f"BI /W {self.size} /H {self.size} /IM true /BPC 1 /D [1 0] /F /AHx ID {self.bitmap.hex()}> EI Q"
        )


@lru_cache(maxsize=2048)  # a letter is laid out twice: for the printer and for its filed copy
def qr_code(text: str) -> QrCode:
    """Encode a text as a UTF-8 QR code; a dark module is 1."""
    import segno  # slow to load, and most documents have no code

    # A fixed mask avoids trying eight.
    return _pack_matrix(segno.make_qr(text.encode(), error="m", mode="byte", boost_error=False, mask=0).matrix)


@lru_cache(maxsize=2048)
def encode_transfer(transfer: SepaTransfer) -> QrCode | None:
    """Encode the QR code that prefills a transfer in a banking app (EPC069-12); None beyond the standard's limits."""
    from segno.helpers import make_epc_qr

    try:
        code = make_epc_qr(
            name=collapse_spaces(transfer.holder),
            iban=transfer.iban.replace(" ", ""),
            amount=transfer.amount,
            text=collapse_spaces(transfer.text),
            encoding="utf-8",
        )
    except ValueError:
        return None
    return _pack_matrix(code.matrix)


def _pack_matrix(matrix: Sequence[Sequence[int]]) -> QrCode:
    row_bytes = (len(matrix) + 7) // 8
    rows = (bytes(row).translate(_BINARY_DIGITS).ljust(8 * row_bytes, b"0") for row in matrix)
    return QrCode(len(matrix), b"".join(int(bits, 2).to_bytes(row_bytes) for bits in rows))
