"""The figures of the members: how many, who came and went, their jobs, where and what they are (domain 10.1)."""

from __future__ import annotations

from collections.abc import Iterator
from datetime import date

from sqlalchemy import select

from secretariat.base.dates import add_months
from secretariat.base.i18n import _
from secretariat.books.rules.periods import Span
from secretariat.dues.reads.ledger import stands
from secretariat.dues.reads.standings import standings
from secretariat.dues.records import Due
from secretariat.members.records import Category, CompetenceDomain, Headcount, PartyDomain
from secretariat.reports.phrases import size_name, year_label
from secretariat.reports.reads.counting import (
    OUTSIDE,
    UNKNOWN,
    Count,
    Ground,
    area_name,
    counted,
    grouped,
    largest_first,
    summed,
)
from secretariat.reports.rows import Line
from secretariat.reports.rules import SIZES, bracket

_YEARS = 6


def count_members(ground: Ground, span: Span) -> Iterator[Count]:
    """Count the members on the last day of a period, leaving out each figure for which nothing was entered."""
    if not ground.knows_members(span):
        return
    members = ground.members(span)
    jobs = _headcounts(ground, span.last_on)
    lines = {id_: ground.line(id_) for id_ in members}
    with_jobs = {id_: line._replace(amount=jobs[id_]) for id_, line in lines.items() if id_ in jobs}
    yield counted("members", lines.values())
    if with_jobs:
        yield summed("jobs", largest_first(with_jobs.values()), aside=len(with_jobs))
        yield counted("jobs_known", (lines[id_] for id_ in with_jobs))
    yield from _movements(ground, span)
    if ground.session.scalar(select(Due.id).where(stands(span.last_on), Due.called_on <= span.last_on).limit(1)):
        standing = standings(ground.session, span.last_on)
        yield counted("up_to_date", (line for id_, line in lines.items() if standing[id_].is_up_to_date))
    if any(ground.area(id_) != UNKNOWN for id_ in members):
        yield from _count_areas(ground, lines, with_jobs)
    sizes = grouped(members, lambda id_: bracket(jobs[id_], SIZES) if id_ in jobs else None)
    for size in (*SIZES, None):
        if with_jobs and size in sizes:
            key = f"size:{UNKNOWN if size is None else size}"
            yield counted(key, (with_jobs.get(id_, lines[id_]) for id_ in sizes[size]), name=size_name(size))
    names = dict(ground.session.execute(select(Category.id, Category.name)).all())
    for category, ids in grouped(members, lambda id_: members[id_].category_id).items():
        yield counted(f"category:{category}", (lines[id_] for id_ in ids), name=names[category])
    yield from _domains(ground, lines)


def _count_areas(ground: Ground, lines: dict[int, Line], with_jobs: dict[int, Line]) -> Iterator[Count]:
    areas: dict[str, list[int]] = {code: [] for code in ground.territory} | grouped(lines, ground.area)
    covered = {area: ids for area, ids in areas.items() if ids and area not in (OUTSIDE, UNKNOWN)}
    yield counted("areas", largest_first(Line(area_name(area), amount=len(ids)) for area, ids in covered.items()))
    for area, ids in areas.items():
        known = [with_jobs[id_] for id_ in ids if id_ in with_jobs]
        yield counted(f"place:{area}", (lines[id_] for id_ in ids), name=area_name(area))
        if with_jobs:
            yield summed(f"job:{area}", largest_first(known), name=area_name(area), aside=len(known))


def count_years(ground: Ground, span: Span) -> Iterator[Count]:
    """Count the members at the end of the period and of each known year before it; a single year is no series."""
    years = [Span.of_months(add_months(span.first_on, -12 * back), 12) for back in range(_YEARS - 1, 0, -1)]
    counts: list[Count] = []
    for year in filter(ground.knows_members, (*years, span)):
        if (members := ground.members(year)) or counts:
            counts.append(
                counted(f"year:{year.first_on.year}", map(ground.line, members), name=year_label(year.first_on))
            )
    if len(counts) > 1 and ground.knows_members(span):
        yield from counts


def _movements(ground: Ground, span: Span) -> Iterator[Count]:
    first, last = ground.members_on(span.eve), ground.members(span)
    joined, left = (
        sorted(
            (
                ground.line(stay.party_id, on=day)
                for stay in ground.stays
                if (day := getattr(stay, name)) and span.holds(day)
            ),
            key=lambda line: line.on or date.min,
        )
        for name in ("joined_on", "left_on")
    )
    if not ground.knows_movements(span):
        yield from (counted(key, lines) for key, lines in (("joined", joined), ("left", left)) if lines)
        return
    yield counted("first_members", map(ground.line, first))
    yield counted("joined", joined)
    yield counted("left", left)
    yield summed("balance", [*(line._replace(amount=1) for line in joined), *(ln._replace(amount=-1) for ln in left)])
    yield counted("loyalty", (ground.line(id_) for id_ in first if id_ in last), whole=len(first))


def _headcounts(ground: Ground, day: date) -> dict[int, int]:
    """Return the latest headcount of each party that is dated ``day`` or earlier."""
    query = select(Headcount.party_id, Headcount.count).where(Headcount.counted_on <= day)
    rows = ground.session.execute(query.order_by(Headcount.counted_on))
    return {party_id: max(count, int(ground.counts_managers)) for party_id, count in rows}


def _domains(ground: Ground, lines: dict[int, Line]) -> Iterator[Count]:
    query = select(CompetenceDomain.id, CompetenceDomain.name, PartyDomain.party_id).join(PartyDomain)
    found = ground.session.execute(query.order_by(CompetenceDomain.folded_name))
    tags = [row for row in found if row.party_id in lines]
    order = {id_: rank for rank, id_ in enumerate(lines)}
    for (id_, name), rows in grouped(tags, lambda row: (row.id, row.name)).items():
        ids = sorted((row.party_id for row in rows), key=order.__getitem__)
        yield counted(f"domain:{id_}", (lines[party_id] for party_id in ids), name=name)
    tagged = {row.party_id for row in tags}
    if tagged and (others := [line for id_, line in lines.items() if id_ not in tagged]):
        yield counted(f"domain:{UNKNOWN}", others, name=_("Domain not given"))
