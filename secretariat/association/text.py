"""Load the default letter templates, and format warnings about dates."""

from __future__ import annotations

from datetime import date

from secretariat.association.rules import Territory
from secretariat.core import locale_formatting
from secretariat.core.date_parsing_and_holidays import holiday_name
from secretariat.core.errors import NotFoundError
from secretariat.core.i18n import N_, _
from secretariat.core.resources import resource_path


def load_default_template(name: str) -> str:
    """Load the bundled body of a letter template. Raises ``UserError`` if the name is unknown."""
    file = resource_path("templates", f"{name}.txt")
    if not file.is_file():
        raise NotFoundError(N_("There is no letter called “{name}”."), name=name)
    return file.read_text(encoding="utf-8")


def load_default_subject(name: str) -> str:
    """Load the bundled subject of a letter template; empty if it has none."""
    lines = (line.partition(":") for line in load_default_template("subjects").splitlines())
    return next((subject.strip() for kind, _colon, subject in lines if kind == name), "")


def load_stock_paragraphs(name: str) -> dict[str, str]:
    """Load the bundled paragraphs that can be inserted in a letter template, by title."""
    blocks = (block.strip().partition("\n") for block in load_default_template("paragraphs").split("\n\n"))
    heads = ((*head.partition(" : "), text) for head, _line, text in blocks)
    return {title: text for title, _colon, kinds, text in heads if name in kinds.split()}


def format_date_warning(day: date, today: date, territory: Territory = Territory.METROPOLE) -> str:
    """Return a warning if the date is past or a public holiday, else an empty string."""
    if day < today:
        return _("{day} is past: check the date.", day=locale_formatting.format_long_date(day).capitalize())
    name = holiday_name(day, territory.value)
    return (
        _("{day} is a public holiday ({name}).", day=locale_formatting.format_long_date(day).capitalize(), name=name)
        if name
        else ""
    )


def check_upcoming_date(day: date, today: date, territory: Territory = Territory.METROPOLE) -> tuple[str, str] | None:
    """Check a date field: return ``("warning", message)`` for a past date or a holiday, else None."""
    warning = format_date_warning(day, today, territory)
    return ("warning", warning) if warning else None
