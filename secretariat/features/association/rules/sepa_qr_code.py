"""Build the QR code payload that prefills a SEPA transfer in a banking app (EPC069-12, version 002)."""

from __future__ import annotations

from decimal import Decimal

from secretariat.core.text_normalization import collapse_spaces

_MAX_AMOUNT = Decimal("999999999.99")
_MAX_NAME = 70  # characters
_MAX_TEXT = 140  # characters
_MAX_PAYLOAD = 331  # bytes


def build_sepa_qr_payload(*, holder: str, iban: str, amount: Decimal, text: str) -> str:
    """Build the QR payload of a transfer in euros; empty if the values exceed the standard's limits.

    ``holder`` must be the exact account name, because the payer's bank verifies it.
    """
    holder = collapse_spaces(holder)
    text = collapse_spaces(text)

    lines = (
        "BCD",  # service tag
        "002",  # version
        "1",  # character set: UTF-8
        "SCT",  # SEPA credit transfer
        "",  # BIC, optional in this version
        holder,
        iban.replace(" ", ""),
        f"EUR{amount:.2f}",
        "",  # purpose code
        "",  # structured reference, which excludes the free text
        text,
    )
    code = "\n".join(lines).rstrip("\n")

    is_allowed = (
        0 < len(holder) <= _MAX_NAME
        and bool(iban)
        and Decimal("0.01") <= amount <= _MAX_AMOUNT
        and len(text) <= _MAX_TEXT
        and len(code.encode()) <= _MAX_PAYLOAD
    )
    return code if is_allowed else ""
