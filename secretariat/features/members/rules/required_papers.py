"""Decide whether a member has handed in the papers that the association requires (docs/design/members.md#fields)."""

from __future__ import annotations

from collections.abc import Callable, Iterable, Mapping
from datetime import date, timedelta

from secretariat.core.date_arithmetic import add_months
from secretariat.core.i18n import _
from secretariat.core.locale_formatting import format_short_date
from secretariat.core.structs import Struct
from secretariat.features.association.rules import MembershipPeriod
from secretariat.features.members.rules.extra_fields import (
    ExtraField,
    PaperAudience,
    PaperValidity,
    convert_extra_to_cell,
    read_answer_year,
)

# Families hand in September's papers when they enrol in June.
_EARLY_MONTHS = 3
_RANK_OF_NO_PROOF = 0
_RANK_OF_UNDATED_YES = 1  # below any date


class MissingPaper(Struct, frozen=True):
    """Describe a required paper that a member has yet to hand in.

    Attributes:
        name: Name of its custom field.
        valid_until: Last day of the previous one, if there was one.
        is_unclear: Whether the record holds something that proves nothing, such as a remark or a future date.
    """

    name: str
    valid_until: date | None = None
    is_unclear: bool = False

    def format_state(self) -> str:
        """Return why the paper is needed, to follow its name."""
        if self.is_unclear:
            return _("to be checked")
        if self.valid_until is not None:
            return _("to be renewed (validity ends on {date})", date=format_short_date(self.valid_until))
        return _("to be provided")


def list_missing_papers(
    papers: Iterable[ExtraField],
    values: Mapping[str, object],
    season: MembershipPeriod,
    today: date,
    *,
    is_minor: bool,
    has_joined_late: Callable[[date, date], bool],
) -> tuple[MissingPaper, ...]:
    """List the papers that a member lacks today or, for a coming ``season``, will lack on its first day.

    ``values`` are her custom values by field name. ``has_joined_late`` gets the first and last day of a season's last
    months, and tells whether she joined then for that same season.
    """
    other_audience = PaperAudience.ADULTS if is_minor else PaperAudience.MINORS
    missing = []
    for paper in papers:
        if paper.audience is other_audience:
            continue

        value = values.get(paper.name)
        if not value:
            missing.append(MissingPaper(paper.name))
            continue

        valid_until = _find_last_valid_day(paper, value, season, today, has_joined_late)
        if valid_until is None:
            missing.append(MissingPaper(paper.name, is_unclear=True))
        elif valid_until < max(today, season.starts_on):
            missing.append(MissingPaper(paper.name, valid_until))
    return tuple(missing)


def rank_paper(value: object, today: date) -> int:
    """Rank the stored values of a paper: the later its date or season, the higher; 0 if it proves nothing."""
    cell = convert_extra_to_cell(value)
    if isinstance(cell, date) and cell <= today:
        return cell.toordinal()
    if year := read_answer_year(value):
        return date(year, 1, 1).toordinal()
    return _RANK_OF_UNDATED_YES if value is True else _RANK_OF_NO_PROOF


def _find_last_valid_day(
    paper: ExtraField,
    value: object,
    season: MembershipPeriod,
    today: date,
    has_joined_late: Callable[[date, date], bool],
) -> date | None:
    """Return the last day on which a stored value is valid, or None if that cannot be told."""
    cell = convert_extra_to_cell(value)
    dated_on = cell if isinstance(cell, date) and cell <= today else None
    year = read_answer_year(value)

    if paper.validity is PaperValidity.PERMANENT:
        is_handed_in = value is True or dated_on or year
        return date.max if is_handed_in else None

    if year is not None:
        starts_on = _get_season_start(season, year)
    elif dated_on is None:
        return None
    elif paper.validity is PaperValidity.YEARS:
        starts_on = dated_on
    else:
        starts_on = _find_start_of_season_covered(dated_on, season, has_joined_late)

    return add_months(starts_on, 12 * (paper.validity_years or 1)) - timedelta(days=1)


def _find_start_of_season_covered(
    dated_on: date, season: MembershipPeriod, has_joined_late: Callable[[date, date], bool]
) -> date:
    """Return the first day of the season for which a paper counts. One from a season's last months is for the next."""
    counted_on = add_months(dated_on, _EARLY_MONTHS)
    starts_on = _get_season_start(season, counted_on.year)
    if starts_on > counted_on:
        starts_on = _get_season_start(season, counted_on.year - 1)

    # A newcomer's paper is for the season that she joins, however little is left of it.
    is_early = dated_on < starts_on
    if is_early and has_joined_late(add_months(starts_on, -_EARLY_MONTHS), starts_on - timedelta(days=1)):
        return add_months(starts_on, -12)
    return starts_on


def _get_season_start(known: MembershipPeriod, year: int) -> date:
    return add_months(known.starts_on, 12 * (year - known.year))
