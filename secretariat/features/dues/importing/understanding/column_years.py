"""Find the year or season that a title, a header or a cell of an imported list names."""

from __future__ import annotations

import re
from collections.abc import Mapping, Sequence
from datetime import date, timedelta

from secretariat.core.text_normalization import normalize
from secretariat.features.association.rules import MembershipPeriod
from secretariat.features.dues.importing.understanding.dues_entries import NO_SEASON
from secretariat.features.member_import.club_columns import ColumnRole
from secretariat.features.member_import.hookspecs import ListedDuesSource
from secretariat.formats.header_detection import split_header_words

YEAR_PATTERN = re.compile(r"\b(?P<start>20\d\d)(?:\s*[-/–]\s*(?:20)?(?P<end>\d\d)\b)?")
_SEASON = re.compile(r"\b(?P<start>[12]\d) ?[-/–] ?(?P<end>[12]\d)\b")
_SHORT_YEAR = re.compile(r"(?<=[^\W\d]{3}[ .])([23]\d)$")
DATE_PATTERN = re.compile(
    r"\d\d?[/.]\d\d?[/.]\d{2,4}|\d{4}-\d\d-\d\d"
    r"|(?:janv|f[ée]v|mars|avr|mai|juin|juil|ao[ûu]t|sept|oct|nov|d[ée]c)\S* \d{4}",
    re.IGNORECASE,
)
EARLY_RENEWAL = timedelta(days=122)  # clubs take the next season's dues from the spring on
_NAMED_EARLY_RENEWAL = timedelta(days=184)


class ListSeasons:
    """The finder of the season that each column or payment of a list is about."""

    def __init__(
        self,
        source: ListedDuesSource,
        roles: Mapping[int, ColumnRole],
        campaigns: Sequence[MembershipPeriod],
        period: MembershipPeriod,
        *,
        is_club: bool,
    ) -> None:
        """Read the years in the title of the list, and in those of the columns that have these ``roles``.

        A club's list is about ``period`` unless it says otherwise. A season that the user named outranks the title of
        the list, not a column's own year.
        """
        self._roles = roles
        self._campaigns = campaigns
        self._today = source.today
        self._headers = {index: expand_short_years(source.table.headers[index]) for index in roles}
        self._named_years = {find_year_text(header) for header in self._headers.values()} - {""}

        own = next((campaign for campaign in campaigns if campaign.year == period.year), None)
        self._club_year = own if is_club else None
        self._named_year = None if source.answers.year is None else own
        titles = [DATE_PATTERN.sub("", text) for text in (source.table.title, source.table.sheet)]
        if is_club:
            titles = [expand_short_years(title) for title in titles]
        self._title_year = "" if self._named_year else find_year_text(*titles)

    def group_by_year(self) -> dict[str, dict[int, ColumnRole]]:
        """Return the roles by position, by the year of their columns as written; an empty string for none."""
        years = dict(zip(self._headers, _infer_column_years(list(self._headers.values())), strict=True))
        groups: dict[str, dict[int, ColumnRole]] = {}
        for index, year in (years | self._favour_club_year(years)).items():
            groups.setdefault(year, {})[index] = self._roles[index]
        return groups

    def _favour_club_year(self, years: Mapping[int, str]) -> dict[int, str]:
        """Return by position the running year for a « Mode » or a « Payé » that only follows last year's column."""
        if self._club_year is None or not self._named_years:
            return {}

        running = self._club_year.year
        titles = [normalize(header) for header in self._headers.values()]
        named = [index for index, header in self._headers.items() if YEAR_PATTERN.search(header)]
        unnamed = [
            index for index in years if index not in named and titles.count(normalize(self._headers[index])) == 1
        ]
        running_text = next((text for text in years.values() if text and self.resolve_year(text) == running), "")

        # In « Cotisation 2025, Payé », nothing but « Payé » tells who paid for 2025.
        telling = {index for index, role in self._roles.items() if role in (ColumnRole.PAYMENT, ColumnRole.PAID_MARK)}
        is_titled = bool(self._title_year) and self.resolve_year(self._title_year) == running
        has_amounts = any(
            {"montant", "cotisation"} & set(split_header_words(self._headers[index])) for index in unnamed
        )
        is_apart = telling.intersection(unnamed) and (is_titled or has_amounts or telling.intersection(named))
        return dict.fromkeys(unnamed, running_text) if running_text or is_apart else {}

    def resolve_year(self, text: str, paid_on: date | None = None) -> int:
        """Return the starting year of the season of a text, else of the list's title, of a payment or of today.

        Returns ``NO_SEASON`` if that season takes no payments.
        """
        if match := YEAR_PATTERN.search(text) or YEAR_PATTERN.search(self._title_year):
            return self._find_written_season(int(match["start"]), int(match["end"] or 0))

        for season, margin in ((self._named_year, _NAMED_EARLY_RENEWAL), (self._club_year, EARLY_RENEWAL)):
            if season is not None and (paid_on is None or paid_on >= season.starts_on - margin):
                return season.year

        begun = [campaign for campaign in self._campaigns if campaign.starts_on <= (paid_on or self._today)]
        return next((campaign.year for campaign in begun if paid_on is None or paid_on <= campaign.ends_on), NO_SEASON)

    def _find_written_season(self, first: int, last: int) -> int:
        """Return the season written as « 2026 », or as « 2026-27 » with the two digits ``last``."""
        for campaign in self._campaigns:
            if last and (campaign.starts_on.year, campaign.ends_on.year % 100) == (first, last):
                return campaign.year
            if not last and campaign.year == first:
                return first

        club = self._club_year
        if last or club is None or first != club.ends_on.year:
            return NO_SEASON
        # Federations name a season after the year in which it ends.
        has_own_column = any(text.startswith(str(club.year)) for text in self._named_years)
        return NO_SEASON if has_own_column else club.year


def find_year_text(*texts: str) -> str:
    """Return, as it is written, the first year or season in some texts; empty if there is none."""
    for text in texts:
        if match := YEAR_PATTERN.search(text):
            return match.group()
    return ""


def parse_year_cell(cell: str) -> str | None:
    """Return the year or season if the cell contains nothing else; otherwise None."""
    expanded = expand_short_years(cell) if _SEASON.fullmatch(cell) else cell
    return expanded if YEAR_PATTERN.fullmatch(expanded) else None


def expand_short_years(text: str) -> str:
    """Expand two-digit years: « Cotis 25 » becomes « Cotis 2025 », « 25/26 » becomes « 2025/26 »."""
    if YEAR_PATTERN.search(text) or DATE_PATTERN.search(text):
        return text
    season = _SEASON.search(text)
    if season and int(season["end"]) == int(season["start"]) + 1:
        return f"{text[: season.start()]}20{text[season.start() :]}"
    return _SHORT_YEAR.sub(r"20\1", text)


def _infer_column_years(headers: Sequence[str]) -> list[str]:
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
