"""Count the members of a period, with their jobs, movements, areas, sizes and fields."""

from __future__ import annotations

from collections.abc import Iterator
from datetime import date

from sqlalchemy import select

from secretariat.core.date_arithmetic import add_months
from secretariat.core.i18n import _
from secretariat.features.annual_report.queries.enrolment_figures import count_enrolments
from secretariat.features.annual_report.queries.figure_builders import (
    CountedFigure,
    build_balance_figure,
    build_count_figure,
    build_sum_figure,
    group_by_key,
    iter_recorded_movements,
    sort_by_amount,
)
from secretariat.features.annual_report.queries.report_context import OUTSIDE, UNKNOWN, ReportContext, format_area_name
from secretariat.features.annual_report.rules import HEADCOUNT_BRACKETS, FigureSourceLine, find_bracket_bound
from secretariat.features.annual_report.text import format_report_year, format_size_bracket
from secretariat.features.dues.models import Due
from secretariat.features.dues.queries.balance_sql import is_due_active
from secretariat.features.dues.queries.dues_status import load_dues_statuses
from secretariat.features.dues.rules.settlement import DuesStatus, DuesStatusResult
from secretariat.features.ledger.rules.periods import AccountingPeriod
from secretariat.features.members.models import Category, CompetenceDomain, Headcount
from secretariat.features.members.queries.former_domains import load_domain_holders

_TREND_YEARS = 6


def _is_settled(status: DuesStatusResult) -> bool:
    """Return whether a member owes nothing, not even a due that is not late yet."""
    if status.standing is DuesStatus.TO_RENEW:
        return not status.renewal
    return status.standing in (DuesStatus.UP_TO_DATE, DuesStatus.CHEQUES_HELD, DuesStatus.EXEMPT)


def count_members(context: ReportContext, span: AccountingPeriod) -> Iterator[CountedFigure]:
    """Count the members of a period, leaving out each figure for which nothing was entered."""
    if not context.knows_members(span):
        return

    members = context.members(span)
    headcounts = _load_headcounts(context, span.last_on)
    lines = {id_: context.build_member_line(id_) for id_ in members}
    with_jobs = {id_: line._replace(amount=headcounts[id_]) for id_, line in lines.items() if id_ in headcounts}

    yield build_count_figure("members", lines.values())
    if with_jobs:
        yield build_sum_figure("jobs", sort_by_amount(with_jobs.values()), aside=len(with_jobs))
        yield build_count_figure("jobs_known", (lines[id_] for id_ in with_jobs))

    if context.enrolled(span) is None:
        yield from _count_movements(context, span)
    else:
        yield from count_enrolments(context, span)
    yield from _count_up_to_date(context, span.last_on, lines)

    if any(context.get_member_area(id_, span.last_on) != UNKNOWN for id_ in members):
        yield from _count_areas(context, span.last_on, lines, with_jobs)
    if with_jobs:
        yield from _count_sizes(lines | with_jobs)

    category_names = dict(context.session.execute(select(Category.id, Category.name)).all())
    for category_id, ids in group_by_key(members, lambda id_: members[id_].category_id).items():
        yield build_count_figure(
            f"category:{category_id}", (lines[id_] for id_ in ids), name=category_names[category_id]
        )
    yield from _count_domains(context, span.last_on, lines)


def _count_up_to_date(context: ReportContext, day: date, lines: dict[int, FigureSourceLine]) -> Iterator[CountedFigure]:
    """Yield the number of members who are up to date, unless no due had been called by that day."""
    if not context.session.scalar(select(Due.id).where(is_due_active(day), Due.called_on <= day).limit(1)):
        return

    statuses = load_dues_statuses(context.session, day)
    if context.member_kind.has_organisations:
        up_to_date = [line for id_, line in lines.items() if statuses[id_].is_up_to_date]
    else:  # in a club, « à jour » means paid, whatever the due date
        up_to_date = [line for id_, line in lines.items() if _is_settled(statuses[id_])]
    yield build_count_figure("up_to_date", up_to_date)


def _count_sizes(lines: dict[int, FigureSourceLine]) -> Iterator[CountedFigure]:
    """Yield the members by size bracket; a line's amount is the headcount, or None if it is unknown."""

    def find_size(line: FigureSourceLine) -> int | None:
        return None if line.amount is None else find_bracket_bound(line.amount, HEADCOUNT_BRACKETS)

    lines_by_size = group_by_key(lines.values(), find_size)
    for size in (*HEADCOUNT_BRACKETS, None):
        if size in lines_by_size:
            key = f"size:{UNKNOWN if size is None else size}"
            yield build_count_figure(key, lines_by_size[size], name=format_size_bracket(size))


def _count_areas(
    context: ReportContext, day: date, lines: dict[int, FigureSourceLine], with_jobs: dict[int, FigureSourceLine]
) -> Iterator[CountedFigure]:
    """Yield the members and jobs by area; those of the territory are listed even without a member."""
    areas: dict[str, list[int]] = {code: [] for code in context.get_territory(day)}
    areas |= group_by_key(lines, lambda id_: context.get_member_area(id_, day))

    covered = {area: ids for area, ids in areas.items() if ids and area not in (OUTSIDE, UNKNOWN)}
    yield build_count_figure(
        "areas",
        sort_by_amount(FigureSourceLine(format_area_name(area), amount=len(ids)) for area, ids in covered.items()),
    )

    for area, ids in areas.items():
        yield build_count_figure(f"place:{area}", (lines[id_] for id_ in ids), name=format_area_name(area))
        if with_jobs:
            job_lines = [with_jobs[id_] for id_ in ids if id_ in with_jobs]
            yield build_sum_figure(
                f"job:{area}", sort_by_amount(job_lines), name=format_area_name(area), aside=len(job_lines)
            )


def count_members_by_year(context: ReportContext, span: AccountingPeriod) -> Iterator[CountedFigure]:
    """Yield the member count at the end of the period and of each known earlier year.

    Yields nothing if only one year is known.
    """
    earlier_years = [
        AccountingPeriod.from_months(add_months(span.first_on, -12 * years_back), 12)
        for years_back in range(_TREND_YEARS - 1, 0, -1)
    ]

    counts: list[CountedFigure] = []
    for period in (*earlier_years, span):
        year = period.first_on.year
        name = format_report_year(period.first_on)
        typed = context.typed_figures.get((year, "members"))
        if typed is not None:
            counts.append(CountedFigure(f"year:{year}", typed, (), name, is_typed=True))
        elif context.knows_members(period) and ((members := context.members(period)) or counts):
            # The trend starts at the first year that had members.
            counts.append(build_count_figure(f"year:{year}", map(context.build_member_line, members), name=name))

    if len(counts) > 1 and counts[-1].key == f"year:{span.first_on.year}":
        yield from counts


def _count_movements(context: ReportContext, span: AccountingPeriod) -> Iterator[CountedFigure]:
    joined, left = context.list_movements(span)
    if not context.knows_movements(span):
        yield from iter_recorded_movements(joined, left)
        return

    first = context.members_on(span.day_before)
    last = context.members(span)
    yield build_count_figure("first_members", map(context.build_member_line, first))
    yield build_count_figure("joined", joined)
    yield build_count_figure("left", left)
    yield build_balance_figure(joined, left)
    yield build_count_figure(
        "loyalty", (context.build_member_line(id_) for id_ in first if id_ in last), whole=len(first)
    )


def _load_headcounts(context: ReportContext, day: date) -> dict[int, int]:
    """Return the latest headcount of each party that is dated ``day`` or earlier; at least 1 if managers count."""
    query = select(Headcount.party_id, Headcount.count).where(Headcount.counted_on <= day)
    rows = context.session.execute(query.order_by(Headcount.counted_on))
    minimum = 1 if context.counts_managers else 0
    return {party_id: max(count, minimum) for party_id, count in rows}


def _count_domains(context: ReportContext, day: date, lines: dict[int, FigureSourceLine]) -> Iterator[CountedFigure]:
    holders = load_domain_holders(context.session, day)
    tagged_ids: set[int] = set()
    for domain_id, name in context.session.execute(select(CompetenceDomain.id, CompetenceDomain.name)):
        if party_ids := [id_ for id_ in lines if id_ in holders.get(domain_id, ())]:
            tagged_ids.update(party_ids)
            yield build_count_figure(f"domain:{domain_id}", (lines[id_] for id_ in party_ids), name=name)

    others = [line for id_, line in lines.items() if id_ not in tagged_ids]
    if tagged_ids and others:
        yield build_count_figure(f"domain:{UNKNOWN}", others, name=_("Field not specified"))
