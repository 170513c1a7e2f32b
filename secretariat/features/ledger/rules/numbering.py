"""Format the serial numbers of payments, receivables, invoices and receipts."""


def format_serial_number(series: str, number: int) -> str:
    """Format a number within its series, such as ``PAI-2026-0042``."""
    return f"{series}-{number:04d}"


def format_voucher_number(number: str | None, transaction_id: int) -> str:
    """Return the number by which the accountant finds a transaction: its own, or else one made from its id."""
    return number or f"OP-{transaction_id}"


def format_payment_series(year: int) -> str:
    """Return the name of the series that numbers a calendar year's payments."""
    return f"PAI-{year}"
