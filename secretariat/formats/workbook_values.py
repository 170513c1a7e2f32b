"""Format the values of a workbook's cells as text."""

from __future__ import annotations

from datetime import date, datetime, time, timedelta
from decimal import Decimal

from secretariat.core.i18n import _, document_language


def format_workbook_value(value: object) -> str:
    """Format a cell's value as trimmed text: 3.0 as « 3 », 1.5 as « 1,5 », ISO dates, booleans as words."""
    if isinstance(value, str):
        return (value.replace("\r\n", "\n").replace("\r", "\n") if "\r" in value else value).strip()
    if isinstance(value, bool):
        return format_yes_no(value)
    if isinstance(value, float):
        return _format_number(value)
    if isinstance(value, datetime):
        if value.hour or value.minute or value.second:
            return value.isoformat(" ", "minutes" if not value.second else "seconds")
        return value.date().isoformat()
    if isinstance(value, date):
        return value.isoformat()
    if isinstance(value, time):
        return value.isoformat("minutes" if not value.second else "seconds")
    if isinstance(value, timedelta):
        minutes = round(value.total_seconds() / 60)
        return f"{minutes // 60:02}:{minutes % 60:02}"
    return "" if value is None else str(value).strip()


def format_percentage(text: str) -> str:
    """Format a number of ``format_workbook_value`` as a CSV file shows it: « 0,1 » gives « 10% ». Keep other text."""
    try:
        return f"{_format_number(float(text.replace(',', '.')) * 100)}%"
    except ValueError:
        return text


@document_language()
def format_yes_no(value: bool) -> str:
    """Return « Oui » or « Non », as a cell is exported or stored."""
    return _("Yes") if value else _("No")


def _format_number(value: float) -> str:
    if value.is_integer() and abs(value) < 1e15:
        return str(int(value))
    # Fifteen digits are what a spreadsheet keeps: 0.1 + 0.2 is 0,3 on its screen.
    text = format(Decimal(f"{value:.15g}"), "f")
    if "." in text:
        text = text.rstrip("0").rstrip(".")
    return text.replace(".", ",")
