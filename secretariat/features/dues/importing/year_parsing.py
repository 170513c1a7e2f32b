"""Find the dues year in a header or cell of an imported list: « Cotisation 2026 », « Cotis 25 », « 25/26 »."""

from __future__ import annotations

import re
from collections.abc import Sequence

from secretariat.features.dues.rows import CampaignRow
from secretariat.formats.header_detection import split_header_words

YEAR_PATTERN = re.compile(r"\b(20\d\d)(?:\s*[-/–]\s*(?:20)?(\d\d)\b)?")
_SEASON = re.compile(r"\b([12]\d) ?[-/–] ?([12]\d)\b")
_SHORT_YEAR = re.compile(r"(?<=[^\W\d]{3}[ .])([23]\d)$")
DATE_PATTERN = re.compile(
    r"\d\d?[/.]\d\d?[/.]\d{2,4}|\d{4}-\d\d-\d\d"
    r"|(?:janv|f[ée]v|mars|avr|mai|juin|juil|ao[ûu]t|sept|oct|nov|d[ée]c)\S* \d{4}",
    re.IGNORECASE,
)


def get_year_span(campaign: CampaignRow) -> tuple[int, int]:
    """Return a campaign's start year and two-digit end year, such as (2025, 26)."""
    return campaign.starts_on.year, campaign.ends_on.year % 100


def parse_year_cell(cell: str) -> str | None:
    """Return the year or season if the cell contains nothing else; otherwise None."""
    expanded = expand_short_years(cell) if _SEASON.fullmatch(cell) else cell
    return expanded if YEAR_PATTERN.fullmatch(expanded) else None


def expand_short_years(text: str) -> str:
    """Expand two-digit years: « Cotis 25 » becomes « Cotis 2025 », « 25/26 » becomes « 2025/26 »."""
    if YEAR_PATTERN.search(text) or DATE_PATTERN.search(text):
        return text
    season = _SEASON.search(text)
    if season and int(season[2]) == int(season[1]) + 1:
        return f"{text[: season.start()]}20{text[season.start() :]}"
    return _SHORT_YEAR.sub(r"20\1", text)


def infer_column_years(headers: Sequence[str]) -> list[str]:
    """Return the year of each dues column: the one in its header, or else that of the previous column.

    With headers « Payé », « Cotisation 2025 », « Payé », « Cotisation 2026 », the next column is used instead. A plain
    « Cotisation » after « Cotisation 2025 » belongs to another year.
    """
    header_years = [match[0] if (match := YEAR_PATTERN.search(header)) else "" for header in headers]
    plain = [split_header_words(YEAR_PATTERN.sub("", header)) for header in headers]
    year_follows = bool(header_years) and not header_years[0] and bool(header_years[-1])
    years, year, last_title = [], "" if year_follows else next(filter(None, header_years), ""), None
    for index in reversed(range(len(header_years))) if year_follows else range(len(header_years)):
        if header_years[index]:
            year, last_title = header_years[index], plain[index]
        elif plain[index] == last_title:
            year = ""
        years.append(year)
    return years[::-1] if year_follows else years
