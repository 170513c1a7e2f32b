"""Test that the QR code of a transfer follows the format that banking applications read (EPC)."""

from __future__ import annotations

from decimal import Decimal
from typing import Any

import pytest
import zxingcpp
from PIL import Image, ImageOps

from secretariat.pdf.qr import SepaTransfer, encode_transfer

pytestmark = pytest.mark.quick

IBAN = "FR7699999000010001234567809"


def build_payload(**changes: Any) -> str:
    values: dict[str, Any] = {
        "holder": "Réseau numérique du Poitou",
        "iban": IBAN,
        "amount": Decimal("480.00"),
        "text": "COT-2026-0042",
    }
    code = encode_transfer(SepaTransfer(**(values | changes)))
    if code is None:
        return ""
    image = Image.frombytes("1", (code.size, code.size), code.bitmap).convert("L")
    image = ImageOps.scale(ImageOps.invert(ImageOps.expand(image, 4)), 4, Image.Resampling.NEAREST)
    return zxingcpp.read_barcode(image).bytes.decode()


def test_the_payload_has_one_element_per_line() -> None:
    assert build_payload() == (f"BCD\n002\n1\nSCT\n\nRéseau numérique du Poitou\n{IBAN}\nEUR480\n\n\nCOT-2026-0042")
    assert len(build_payload().encode()) == 94


@pytest.mark.parametrize("amount", ["100", "100.00", "0.10", "12.05"])
def test_the_payload_holds_the_exact_amount(amount: str) -> None:
    written = build_payload(amount=Decimal(amount)).split("\n")[7]
    assert Decimal(written.removeprefix("EUR")) == Decimal(amount)


def test_an_iban_in_groups_of_four_is_written_without_spaces() -> None:
    assert build_payload(iban="FR76 9999 9000 0100 0123 4567 809") == build_payload()


def test_line_breaks_are_removed_from_the_elements() -> None:
    assert build_payload(holder="Réseau numérique\ndu Poitou ", text=" COT-2026-0042\r\n") == build_payload()


@pytest.mark.parametrize(
    "changes",
    [
        {"amount": Decimal("0.00")},
        {"amount": Decimal("-5.00")},
        {"amount": Decimal("1000000000.00")},
        {"holder": ""},
        {"holder": "x" * 71},
        {"iban": ""},
        {"text": ""},
        {"text": "x" * 141},
        {"holder": "é" * 70, "text": "é" * 140},  # short enough in characters, too long in bytes
    ],
)
def test_the_payload_is_empty_when_an_element_is_out_of_bounds(changes: dict[str, Any]) -> None:
    """Only the elements that the program writes are checked."""
    assert build_payload(**changes) == ""


def test_the_longest_allowed_elements_give_a_payload() -> None:
    assert build_payload(holder="x" * 70, text="x" * 140, amount=Decimal("999999999.99"))
