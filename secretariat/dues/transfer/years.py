"""Which year a title or a cell of a list speaks of: « Cotisation 2026 », « Cotis 25 », « 25/26 »."""

from __future__ import annotations

import re
from collections.abc import Sequence

from secretariat.dues.rows import CampaignRow
from secretariat.interchange.layout import folded_words

YEARS = re.compile(r"\b(20\d\d)(?:\s*[-/–]\s*(?:20)?(\d\d)\b)?")
_SEASON = re.compile(r"\b([12]\d) ?[-/–] ?([12]\d)\b")
_SHORT_YEAR = re.compile(r"(?<=[^\W\d]{3}[ .])([23]\d)$")
DAYS = re.compile(
    r"\d\d?[/.]\d\d?[/.]\d{2,4}|\d{4}-\d\d-\d\d"
    r"|(?:janv|f[ée]v|mars|avr|mai|juin|juil|ao[ûu]t|sept|oct|nov|d[ée]c)\S* \d{4}",
    re.IGNORECASE,
)


def span(campaign: CampaignRow) -> tuple[int, int]:
    """« 2025-26 »."""
    return campaign.starts_on.year, campaign.ends_on.year % 100


def year_of(cell: str) -> str | None:
    """The year or the season that a cell holds, and nothing else."""
    whole = with_years(cell) if _SEASON.fullmatch(cell) else cell
    return whole if YEARS.fullmatch(whole) else None


def with_years(text: str) -> str:
    """« Cotis 2025 » for « Cotis 25 », « 2025/26 » for « 25/26 »."""
    if YEARS.search(text) or DAYS.search(text):
        return text
    season = _SEASON.search(text)
    if season and int(season[2]) == int(season[1]) + 1:
        return f"{text[: season.start()]}20{text[season.start() :]}"
    return _SHORT_YEAR.sub(r"20\1", text)


def years_of(headers: Sequence[str]) -> list[str]:
    """The year that each column of dues speaks of: its own, else that of the one before it.

    In « Payé | Cotisation 2025 | Payé | Cotisation 2026 » it is the one behind; « Cotisation » behind
    « Cotisation 2025 » is of another year.
    """
    named = [found[0] if (found := YEARS.search(header)) else "" for header in headers]
    plain = [folded_words(YEARS.sub("", header)) for header in headers]
    is_behind = bool(named) and not named[0] and bool(named[-1])
    years, year, titled = [], "" if is_behind else next(filter(None, named), ""), None
    for at in reversed(range(len(named))) if is_behind else range(len(named)):
        if named[at]:
            year, titled = named[at], plain[at]
        elif plain[at] == titled:
            year = ""
        years.append(year)
    return years[::-1] if is_behind else years
