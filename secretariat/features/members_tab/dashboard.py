"""Give the home page the count of members and the records that need attention."""

from __future__ import annotations

from bisect import bisect_left
from collections.abc import Iterable, Iterator, Sequence
from dataclasses import replace
from datetime import date, datetime, timedelta
from typing import TYPE_CHECKING

from secretariat.core import locale_formatting
from secretariat.core.date_arithmetic import add_months
from secretariat.core.i18n import _, ngettext
from secretariat.core.routes import MembersRoute
from secretariat.core.structs import Struct
from secretariat.features.members.queries.duplicates import find_duplicate_members
from secretariat.features.members.queries.family_proposals import load_proposed_families
from secretariat.features.members.queries.membership_history_completeness import load_member_coverage
from secretariat.features.members.queries.season_members import load_common_season
from secretariat.features.members.rows import DuplicatePairRow
from secretariat.features.members.rules.members import ENDED, State
from secretariat.features.members.rules.membership_history_completeness import MembershipHistoryCoverage
from secretariat.features.members_tab import FEATURE
from secretariat.features.members_tab.queries.member_list import load_member_summaries
from secretariat.features.members_tab.routes import (
    ApplicantsRoute,
    DuplicatesRoute,
    FamilyReviewRoute,
    MissingPapersRoute,
    UnreachableMembersRoute,
)
from secretariat.features.members_tab.rows import MemberSummary
from secretariat.hookspecs.dashboard import (
    TODO_ITEMS,
    ChartShare,
    KeyFigure,
    ShareChart,
    TodoItem,
    TrendChart,
    Urgency,
)

if TYPE_CHECKING:
    from secretariat.application import Application

_TREND_MONTH_ENDS = 11
_MAX_NAMES_SHOWN = 2


class MemberFigures(Struct, frozen=True, kw_only=True):
    """The active member count, arrivals and departures since the year began, and the monthly trend."""

    count: int = 0
    enrolled_count: int = 0
    to_renew_count: int = 0
    joined_count: int = 0
    left_count: int = 0
    candidates: tuple[str, ...] = ()
    unreachable_count: int = 0
    lacking_papers_count: int = 0
    missing_paper_names: tuple[str, ...] = ()
    is_year_covered: bool = False
    start_month: int = 1
    trend: tuple[int, ...] = ()


def compute_member_figures(
    rows: Iterable[MemberSummary], today: date, coverage: MembershipHistoryCoverage, year_starts_on: date
) -> MemberFigures:
    """Count the members today and at those of the last eleven month ends that ``coverage`` includes."""
    trend_days = [*_list_month_ends(today, _TREND_MONTH_ENDS), today]
    if not coverage.covers(trend_days[0], today):
        trend_days = [*(day for day in trend_days[:-1] if day >= coverage.entered_on), today]

    candidates = []
    lacking_papers = []
    counted_rows = []  # the active members, and those who have left
    for row in rows:
        # Somebody who has not renewed may not come back.
        if row.missing_papers and not row.is_to_renew:
            lacking_papers.append(row)
        if row.state is State.CANDIDATE:
            candidates.append(row.name)
        if row.state is State.ACTIVE or row.left_on is not None:
            counted_rows.append(row)

    def count_in_year(days: Iterable[date | None]) -> int:
        return sum(day is not None and year_starts_on <= day <= today for day in days)

    counts = _count_members_by_day(counted_rows, trend_days)
    return MemberFigures(
        count=counts[-1],
        enrolled_count=sum(row.is_enrolled and row.state not in ENDED for row in counted_rows),
        to_renew_count=sum(row.is_to_renew for row in counted_rows),
        joined_count=count_in_year(row.joined_on for row in counted_rows if row.state is State.ACTIVE),
        left_count=count_in_year(row.left_on for row in counted_rows if row.state is not State.ACTIVE),
        candidates=tuple(candidates),
        unreachable_count=sum(row.is_unreachable for row in counted_rows),
        lacking_papers_count=len(lacking_papers),
        missing_paper_names=tuple(sorted({paper.name for row in lacking_papers for paper in row.missing_papers})),
        is_year_covered=coverage.covers(year_starts_on, today),
        start_month=year_starts_on.month,
        trend=tuple(counts),
    )


def _count_members_by_day(rows: Iterable[MemberSummary], days: Sequence[date]) -> list[int]:
    """Count on each of the sorted days the members who had arrived and had not yet left."""
    counts = [0] * len(days)
    for row in rows:
        left_on = None if row.state is State.ACTIVE else row.left_on
        first_index = 0 if row.joined_on is None else bisect_left(days, row.joined_on)
        end_index = len(days) if left_on is None else bisect_left(days, left_on)
        for index in range(first_index, end_index):
            counts[index] += 1
    return counts


def _list_month_ends(today: date, count: int) -> list[date]:
    first = today.replace(day=1)
    return [add_months(first, -months_back) - timedelta(days=1) for months_back in range(count - 1, -1, -1)]


def load_member_figures(app: Application, today: date) -> MemberFigures:
    """Load the members and count them. Only a club counts all its renewals."""
    with app.store.read() as unit:
        members = load_member_summaries(unit.session, today, counts_renewals=not app.member_kind.has_organisations)
        coverage = load_member_coverage(unit.session, app.clock.now())
        return compute_member_figures(members, today, coverage, load_common_season(unit.session, today).starts_on)


def load_members_card(app: Application, today: date) -> KeyFigure:
    """Count the members once, for both their card and their to-do items."""
    figures = load_member_figures(app, today)
    if figures.to_renew_count and not app.member_kind.has_organisations:
        card = build_renewals_figure(figures)
    else:
        card = build_members_figure(figures)
    return replace(card, todos=tuple(iter_member_todos(figures)))


def build_members_figure(figures: MemberFigures) -> KeyFigure:
    """Build the card that shows the number of members and its trend."""
    month = locale_formatting.format_month_number(figures.start_month)
    changes = []
    if figures.joined_count:
        count = locale_formatting.format_number(figures.joined_count)
        changes.append(_("+{count} since {month}", count=count, month=month))
    if figures.left_count:
        changes.append(ngettext("{count} departure", "{count} departures", figures.left_count))
    sentence = ", ".join(changes)
    if not sentence:
        sentence = _("no change since {month}", month=month) if figures.is_year_covered else _("as of today")

    trend = figures.trend
    description = _("No data")
    if len(trend) > 1:
        description = _(
            "From {first} to {last} members in {months} months", first=trend[0], last=trend[-1], months=len(trend)
        )

    return KeyFigure(
        title=_("Members"),
        figure=locale_formatting.format_number(figures.count),
        sentence=sentence,
        chart=TrendChart(values=trend, description=description),
        route=MembersRoute(),
    )


def build_renewals_figure(figures: MemberFigures) -> KeyFigure:
    """Build the card that a club sees instead of its number of members, as long as some have yet to renew."""
    sentence = ngettext("{count} renewal awaited", "{count} renewals awaited", figures.to_renew_count)
    enrolled = ChartShare(value=figures.enrolled_count, token="ok_fill")
    return KeyFigure(
        title=_("Enrolled members"),
        figure=locale_formatting.format_number(figures.enrolled_count),
        sentence=sentence,
        chart=ShareChart(
            shares=(enrolled,), total=figures.enrolled_count + figures.to_renew_count, description=sentence
        ),
        route=MembersRoute(),
    )


def _format_name_preview(names: Sequence[str]) -> str:
    """Join the first few names, with an ellipsis if there are more."""
    text = ", ".join(names[:_MAX_NAMES_SHOWN])
    return f"{text}…" if len(names) > _MAX_NAMES_SHOWN else text


def iter_member_todos(members: MemberFigures) -> Iterator[TodoItem]:
    """Yield to-do items for applications, for members that cannot be reached and for missing papers."""
    if members.candidates:
        count = len(members.candidates)
        yield TodoItem(
            key="candidates",
            urgency=Urgency.UPCOMING,
            icon="usercheck",
            tone="plum",
            title=ngettext(
                "{count} application to present to the board", "{count} applications to present to the board", count
            ),
            detail=_format_name_preview(members.candidates),
            verb=_("See"),
            route=ApplicantsRoute(),
        )

    if members.unreachable_count:
        yield TodoItem(
            key="unreachable",
            urgency=Urgency.UPCOMING,
            icon="pin",
            tone="warn",
            title=ngettext(
                "{count} member without a usable address or e-mail",
                "{count} members without a usable address or e-mail",
                members.unreachable_count,
            ),
            detail=_("These members cannot receive a convocation"),
            verb=_("Complete"),
            route=UnreachableMembersRoute(),
        )

    if members.lacking_papers_count:
        yield TodoItem(
            key="missing_papers",
            urgency=Urgency.UPCOMING,
            icon="usercheck",
            tone="warn",
            title=ngettext(
                "{count} member has papers to provide",
                "{count} members have papers to provide",
                members.lacking_papers_count,
            ),
            detail=", ".join(members.missing_paper_names),
            verb=_("See"),
            route=MissingPapersRoute(),
        )


def iter_duplicate_todos(duplicates: Sequence[DuplicatePairRow]) -> Iterator[TodoItem]:
    """Yield one to-do item for all the records that seem to be there twice."""
    if duplicates:
        title = ngettext("{count} record may be a duplicate", "{count} records may be duplicates", len(duplicates))
        names = _format_name_preview([duplicate.name for duplicate in duplicates])
        yield TodoItem(
            key="twins",
            urgency=Urgency.UPCOMING,
            icon="people",
            tone="info",
            title=title,
            detail=names,
            verb=_("Compare"),
            route=DuplicatesRoute(),
        )


@TODO_ITEMS.implement(FEATURE, order=61)
def _load_duplicate_todos(app: Application, _now: datetime) -> Iterable[TodoItem]:
    return iter_duplicate_todos(app.store.query(find_duplicate_members))


@TODO_ITEMS.implement(FEATURE, order=62)
def _load_family_todos(app: Application, now: datetime) -> Iterator[TodoItem]:
    if families := app.store.query(load_proposed_families, now.date()):
        yield TodoItem(
            key="families",
            urgency=Urgency.UPCOMING,
            icon="people",
            tone="info",
            title=ngettext("{count} family to confirm", "{count} families to confirm", len(families)),
            detail=_("For joint payments and the family discount"),
            verb=_("See"),
            route=FamilyReviewRoute(),
        )
