"""Find the year or season that a title, a header or a cell of an imported list names."""

from __future__ import annotations

import re
from collections.abc import Sequence

from secretariat.core.text_normalization import normalize
from secretariat.features.association.rules import MembershipPeriod
from secretariat.formats.header_detection import split_header_words
from secretariat.formats.table_reader import ParsedTable

YEAR_PATTERN = re.compile(r"\b(?P<start>20\d\d)(?:\s*[-/–]\s*(?:20)?(?P<end>\d\d)\b)?")
_SEASON = re.compile(r"\b(?P<start>[12]\d) ?[-/–] ?(?P<end>[12]\d)\b")
_MAX_DUES_AGE = 3  # years
_SHORT_YEAR = re.compile(r"(?<=[^\W\d]{3}[ .])([23]\d)$")
DATE_PATTERN = re.compile(
    r"\d\d?[/.]\d\d?[/.]\d{2,4}|\d{4}-\d\d-\d\d"
    r"|(?:janv|f[ée]v|mars|avr|mai|juin|juil|ao[ûu]t|sept|oct|nov|d[ée]c)\S* \d{4}",
    re.IGNORECASE,
)


def get_year_span(campaign: MembershipPeriod) -> tuple[int, int]:
    """Return a campaign's start year and two-digit end year, such as (2025, 26)."""
    return campaign.starts_on.year, campaign.ends_on.year % 100


def find_year_text(*texts: str) -> str:
    """Return, as it is written, the first year or season in some texts; empty if there is none."""
    for text in texts:
        if match := YEAR_PATTERN.search(text):
            return match.group()
    return ""


def find_title_year(table: ParsedTable, *, allow_short_years: bool) -> str:
    """Return the year in the title of a list or of its sheet, as in « Adhérents 2025 »; empty if there is none."""
    titles = [DATE_PATTERN.sub("", text) for text in (table.title, table.sheet)]
    if allow_short_years:
        titles = [expand_short_years(title) for title in titles]
    return find_year_text(*titles)


def parse_year_cell(cell: str) -> str | None:
    """Return the year or season if the cell contains nothing else; otherwise None."""
    expanded = expand_short_years(cell) if _SEASON.fullmatch(cell) else cell
    return expanded if YEAR_PATTERN.fullmatch(expanded) else None


def holds_birth_years(header: str, cells: Sequence[str], running_year: int) -> bool:
    """Return whether a column « Année » has years too old and too varied to be those of the dues."""
    if normalize(header) != "annee":
        return False
    years = {int(cell) for cell in cells if re.fullmatch(r"(?:19|20)\d\d", cell)}
    ages = [running_year - year for year in years]
    return len(ages) > 1 and min(ages) > 1 and max(ages) > _MAX_DUES_AGE


def expand_short_years(text: str) -> str:
    """Expand two-digit years: « Cotis 25 » becomes « Cotis 2025 », « 25/26 » becomes « 2025/26 »."""
    if YEAR_PATTERN.search(text) or DATE_PATTERN.search(text):
        return text
    season = _SEASON.search(text)
    if season and int(season["end"]) == int(season["start"]) + 1:
        return f"{text[: season.start()]}20{text[season.start() :]}"
    return _SHORT_YEAR.sub(r"20\1", text)


def infer_column_years(headers: Sequence[str]) -> list[str]:
    """Return the year of each dues column: the one in its header, or else that of the previous column.

    With headers « Payé », « Cotisation 2025 », « Payé », « Cotisation 2026 », the next column is used instead. A plain
    « Cotisation » after « Cotisation 2025 » belongs to another year.
    """
    header_years = [find_year_text(header) for header in headers]
    plain = [split_header_words(YEAR_PATTERN.sub("", header)) for header in headers]
    year_follows = bool(header_years) and not header_years[0] and bool(header_years[-1])
    indexes = reversed(range(len(header_years))) if year_follows else range(len(header_years))

    years = []
    year = "" if year_follows else next(filter(None, header_years), "")
    last_title = None
    for index in indexes:
        if header_years[index]:
            year = header_years[index]
            last_title = plain[index]
        elif plain[index] == last_title:
            year = ""
        years.append(year)
    return years[::-1] if year_follows else years
