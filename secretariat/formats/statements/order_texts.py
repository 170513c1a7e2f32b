"""Read the ticket number and the type of campaign that end the stored text of an online order's line."""

from __future__ import annotations

import re
from decimal import Decimal

TICKET = "billet"
"""Prefix of a ticket number in a line's text; never translated, because the text is in the fingerprint."""

_CAMPAIGN_TYPE = re.compile(r"\(type : (?P<type>.+?)(?: \+ don(?: (?P<gift>\d+,\d\d))?)?\)$")


def parse_campaign_type(text: str) -> tuple[str, Decimal]:
    """Return the type of campaign and the extra gift that end the stored text of a HelloAsso payment, if any."""
    if (match := _CAMPAIGN_TYPE.search(text)) is None:
        return "", Decimal(0)
    return match["type"], Decimal((match["gift"] or "0").replace(",", "."))


def parse_ticket_number(text: str) -> str:
    """Return the number of the ticket that ends the text of a website's line, or an empty text."""
    match = re.search(rf"\b{TICKET} (?P<number>\S+)$", text)
    return match["number"] if match else ""
