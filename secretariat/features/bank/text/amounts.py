"""Format amounts in the currency of a bank account."""

from __future__ import annotations

from decimal import Decimal

from secretariat.core.locale_formatting import (
    format_money,
)
from secretariat.core.money import EUR, XPF, Currency


def format_bank_amount(amount: Decimal, code: str) -> str:
    """Format an amount in a bank account's currency, which may be any currency code."""
    currency = get_input_currency(code)
    if code not in ("", currency.code):
        currency = Currency(code=code, decimals=2, symbol=code)
    return format_money(amount, currency)


def get_input_currency(code: str) -> Currency:
    """Return the currency used to enter an account's amounts: XPF (no decimals), else EUR (two decimals)."""
    return XPF if code == XPF.code else EUR
