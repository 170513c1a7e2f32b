"""Convert between the amounts of the ledger and the hundredths in which bank files are read."""

from __future__ import annotations

from decimal import Decimal


def to_cents(amount: Decimal) -> int:
    return int(amount.scaleb(2))


def from_cents(hundredths: int) -> Decimal:
    return Decimal(hundredths).scaleb(-2)


def from_optional_cents(hundredths: int | None) -> Decimal | None:
    return None if hundredths is None else from_cents(hundredths)
