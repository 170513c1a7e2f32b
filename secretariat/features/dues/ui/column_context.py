"""Hold what the tables of dues and of payments share."""

from __future__ import annotations

from datetime import date
from decimal import Decimal

from secretariat.core.locale_formatting import (
    format_short_money,
)


def format_nonzero_amount(amount: Decimal, currency: str) -> str:
    """Format an amount; zero gives an empty string, which tables show as a dash."""
    return format_short_money(amount, currency) if amount else ""


class DuesColumnContext:
    """Hold the currency and current date that columns use; set when the rows are loaded."""

    def __init__(self) -> None:
        self.currency = "EUR"
        self.today = date.min
