"""Count members, arrivals, departures and jobs, by area, size and category (domain 10.1)."""

from __future__ import annotations

from collections.abc import Iterator
from datetime import date

from sqlalchemy import select

from secretariat.core.date_parsing_and_holidays import add_months
from secretariat.core.i18n import _
from secretariat.features.accounting.rules.periods import AccountingPeriod
from secretariat.features.dues.models import Due
from secretariat.features.dues.queries.balance_sql import is_due_active
from secretariat.features.dues.queries.dues_status import load_dues_statuses
from secretariat.features.members.models import Category, CompetenceDomain, Headcount, PartyDomain
from secretariat.features.reports.queries.figure_builders import (
    OUTSIDE,
    UNKNOWN,
    CountedFigure,
    ReportContext,
    area_name,
    build_count_figure,
    build_sum_figure,
    group_by_key,
    sort_by_amount,
)
from secretariat.features.reports.rules import HEADCOUNT_BRACKETS, FigureSourceLine, find_bracket_bound
from secretariat.features.reports.text import format_report_year, format_size_bracket

_TREND_YEARS = 6


def count_members(context: ReportContext, span: AccountingPeriod) -> Iterator[CountedFigure]:
    """Count the members on the last day of a period, leaving out each figure for which nothing was entered."""
    if not context.knows_members(span):
        return
    members = context.members(span)
    jobs = _load_headcounts(context, span.last_on)
    lines = {id_: context.build_member_line(id_) for id_ in members}
    with_jobs = {id_: line._replace(amount=jobs[id_]) for id_, line in lines.items() if id_ in jobs}
    yield build_count_figure("members", lines.values())
    if with_jobs:
        yield build_sum_figure("jobs", sort_by_amount(with_jobs.values()), aside=len(with_jobs))
        yield build_count_figure("jobs_known", (lines[id_] for id_ in with_jobs))
    yield from _count_movements(context, span)
    if context.session.scalar(
        select(Due.id).where(is_due_active(span.last_on), Due.called_on <= span.last_on).limit(1)
    ):
        dues_statuses = load_dues_statuses(context.session, span.last_on)
        yield build_count_figure(
            "up_to_date", (line for id_, line in lines.items() if dues_statuses[id_].is_up_to_date)
        )
    if any(context.get_member_area(id_) != UNKNOWN for id_ in members):
        yield from _count_areas(context, lines, with_jobs)
    sizes = group_by_key(
        members, lambda id_: find_bracket_bound(jobs[id_], HEADCOUNT_BRACKETS) if id_ in jobs else None
    )
    for size in (*HEADCOUNT_BRACKETS, None):
        if with_jobs and size in sizes:
            key = f"size:{UNKNOWN if size is None else size}"
            yield build_count_figure(
                key, (with_jobs.get(id_, lines[id_]) for id_ in sizes[size]), name=format_size_bracket(size)
            )
    names = dict(context.session.execute(select(Category.id, Category.name)).all())
    for category, ids in group_by_key(members, lambda id_: members[id_].category_id).items():
        yield build_count_figure(f"category:{category}", (lines[id_] for id_ in ids), name=names[category])
    yield from _count_domains(context, lines)


def _count_areas(
    context: ReportContext, lines: dict[int, FigureSourceLine], with_jobs: dict[int, FigureSourceLine]
) -> Iterator[CountedFigure]:
    areas: dict[str, list[int]] = {code: [] for code in context.territory} | group_by_key(
        lines, context.get_member_area
    )
    covered = {area: ids for area, ids in areas.items() if ids and area not in (OUTSIDE, UNKNOWN)}
    yield build_count_figure(
        "areas", sort_by_amount(FigureSourceLine(area_name(area), amount=len(ids)) for area, ids in covered.items())
    )
    for area, ids in areas.items():
        job_lines = [with_jobs[id_] for id_ in ids if id_ in with_jobs]
        yield build_count_figure(f"place:{area}", (lines[id_] for id_ in ids), name=area_name(area))
        if with_jobs:
            yield build_sum_figure(f"job:{area}", sort_by_amount(job_lines), name=area_name(area), aside=len(job_lines))


def count_members_by_year(context: ReportContext, span: AccountingPeriod) -> Iterator[CountedFigure]:
    """Yield the member count at the end of the period and of each known earlier year.

    Yields nothing if only one year is known.
    """
    years = [
        AccountingPeriod.from_months(add_months(span.first_on, -12 * back), 12)
        for back in range(_TREND_YEARS - 1, 0, -1)
    ]
    counts: list[CountedFigure] = []
    for year in filter(context.knows_members, (*years, span)):
        if (members := context.members(year)) or counts:
            counts.append(
                build_count_figure(
                    f"year:{year.first_on.year}",
                    map(context.build_member_line, members),
                    name=format_report_year(year.first_on),
                )
            )
    if len(counts) > 1 and context.knows_members(span):
        yield from counts


def _count_movements(context: ReportContext, span: AccountingPeriod) -> Iterator[CountedFigure]:
    first, last = context.members_on(span.day_before), context.members(span)
    joined, left = (
        sorted(
            (
                context.build_member_line(period.party_id, on=day)
                for period in context.membership_periods
                if (day := getattr(period, name)) and span.contains(day)
            ),
            key=lambda line: line.on or date.min,
        )
        for name in ("joined_on", "left_on")
    )
    if not context.knows_movements(span):
        yield from (build_count_figure(key, lines) for key, lines in (("joined", joined), ("left", left)) if lines)
        return
    yield build_count_figure("first_members", map(context.build_member_line, first))
    yield build_count_figure("joined", joined)
    yield build_count_figure("left", left)
    yield build_sum_figure(
        "balance", [*(line._replace(amount=1) for line in joined), *(ln._replace(amount=-1) for ln in left)]
    )
    yield build_count_figure(
        "loyalty", (context.build_member_line(id_) for id_ in first if id_ in last), whole=len(first)
    )


def _load_headcounts(context: ReportContext, day: date) -> dict[int, int]:
    """Return the latest headcount of each party that is dated ``day`` or earlier."""
    query = select(Headcount.party_id, Headcount.count).where(Headcount.counted_on <= day)
    rows = context.session.execute(query.order_by(Headcount.counted_on))
    return {party_id: max(count, int(context.counts_managers)) for party_id, count in rows}


def _count_domains(context: ReportContext, lines: dict[int, FigureSourceLine]) -> Iterator[CountedFigure]:
    query = select(CompetenceDomain.id, CompetenceDomain.name, PartyDomain.party_id).join(PartyDomain)
    result = context.session.execute(query.order_by(CompetenceDomain.folded_name))
    tags = [row for row in result if row.party_id in lines]
    order = {id_: rank for rank, id_ in enumerate(lines)}
    for (id_, name), rows in group_by_key(tags, lambda row: (row.id, row.name)).items():
        ids = sorted((row.party_id for row in rows), key=order.__getitem__)
        yield build_count_figure(f"domain:{id_}", (lines[party_id] for party_id in ids), name=name)
    tagged = {row.party_id for row in tags}
    if tagged and (others := [line for id_, line in lines.items() if id_ not in tagged]):
        yield build_count_figure(f"domain:{UNKNOWN}", others, name=_("Domain not given"))
