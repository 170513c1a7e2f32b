"""The code of a transfer follows the rules that banking applications read it by (TV-EPC)."""

from __future__ import annotations

from decimal import Decimal
from typing import Any

import pytest

from secretariat.features.association.rules.sepa_qr_code import build_sepa_qr_payload

pytestmark = pytest.mark.quick

IBAN = "FR7699999000010001234567809"


def code(**changes: Any) -> str:
    values: dict[str, Any] = {
        "holder": "Réseau numérique du Poitou",
        "iban": IBAN,
        "amount": Decimal("480.00"),
        "text": "COT-2026-0042",
    }
    return build_sepa_qr_payload(**(values | changes))


def test_the_code_has_each_element_on_its_line() -> None:
    assert code() == (f"BCD\n002\n1\nSCT\n\nRéseau numérique du Poitou\n{IBAN}\nEUR480.00\n\n\nCOT-2026-0042")
    assert len(code().encode()) == 97


def test_nothing_follows_the_last_element() -> None:
    assert code(text="").endswith("\nEUR480.00")


def test_an_account_in_groups_of_four_is_written_without_spaces() -> None:
    assert code(iban="FR76 9999 9000 0100 0123 4567 809") == code()


def test_no_line_end_deposit_slips_into_an_element() -> None:
    assert code(holder="Réseau numérique\ndu Poitou ", text=" COT-2026-0042\r\n") == code()


@pytest.mark.parametrize(
    "changes",
    [
        {"amount": Decimal("0.00")},
        {"amount": Decimal("-5.00")},
        {"amount": Decimal("1000000000.00")},
        {"holder": ""},
        {"holder": "x" * 71},
        {"iban": ""},
        {"text": "x" * 141},
        {"holder": "é" * 70, "text": "é" * 140},  # short enough in characters, too long in bytes
    ],
)
def test_there_is_no_code_beyond_what_its_rules_allow(changes: dict[str, Any]) -> None:
    """Only the elements that the program writes are checked."""
    assert code(**changes) == ""


def test_the_longest_code_that_is_allowed_is_made() -> None:
    assert code(holder="x" * 70, text="x" * 140, amount=Decimal("999999999.99"))
