"""Write, add and remove the line « Fait à…, le… » that ends printed minutes."""

from __future__ import annotations

import re
from datetime import date

from secretariat.core.i18n import _
from secretariat.core.locale_formatting import format_date
from secretariat.core.rich_text import escape_markdown_inline
from secretariat.features.meetings.rules.minutes_structure import split_annexes


def format_signing_line(place: str, day: date) -> str:
    """Format « Fait à Coulon, le 30 janvier 2026. », without the place if it is empty."""
    if place:
        return _("Done in {city}, on {date}.", city=escape_markdown_inline(place), date=format_date(day))
    return _("Done on {date}.", date=format_date(day))


def add_signing_line(text: str, line: str) -> str:
    """Put « Fait à…, le… » at the end of printed minutes, before their annexes, unless the user typed one."""
    main, annexes = split_annexes(text)
    if re.search(r"^[*_]*(Fait (à|le)|Done (in|on)) ", main, re.MULTILINE):
        return text
    return f"{main.rstrip()}\n\n{line}\n{annexes}"


def remove_signing_line(text: str) -> str:
    """Remove the « Fait à…, le… » that ends finished minutes, so that their next version bears its own date."""
    main, annexes = split_annexes(text)
    return re.sub(r"\n(Fait (à|le)|Done (in|on)) .*\n*\Z", "", main) + annexes
