"""Format the serial numbers of payments, receivables, invoices and receipts."""


def format_serial_number(series: str, number: int) -> str:
    """Format a number within its series, such as ``PAI-2026-0042``."""
    return f"{series}-{number:04d}"


def format_payment_series(year: int) -> str:
    """Return the name of the series that numbers a calendar year's payments."""
    return f"PAI-{year}"
