"""Check the amounts and dates that users type into the book."""

from __future__ import annotations

from datetime import date
from decimal import Decimal

from secretariat.core.date_arithmetic import add_months
from secretariat.core.errors import UserError, ValidationError
from secretariat.core.i18n import N_
from secretariat.core.locale_formatting import format_short_date
from secretariat.core.money import check_amount
from secretariat.db.unit_of_work import WriteUnit
from secretariat.features.association.queries import (
    load_currency,
)

RETENTION_YEARS = 10  # accounts are kept that long, so an earlier date is a typo


def check_field_amount(unit: WriteUnit, field: str, amount: Decimal) -> Decimal:
    """Return an amount that suits the currency, or raise ``ValidationError`` for a field."""
    try:
        return check_amount(amount, load_currency(unit.session))
    except UserError as error:
        raise ValidationError({field: error}) from error


def check_book_date(day: date, today: date, field: str, earliest: date = date.min) -> None:
    """Raise ``ValidationError`` for a field whose date is before ``earliest``, in the future, or too old to be true."""
    if day < earliest:
        raise ValidationError({field: UserError(N_("Enter {date} or a later date."), date=format_short_date(earliest))})
    if day > today:
        raise ValidationError(
            {field: UserError(N_("This date is in the future. Record the payment once it has been made."))}
        )
    if day < add_months(today, -12 * RETENTION_YEARS):
        raise ValidationError({field: UserError(N_("This day is more than ten years ago. Check the year."))})
