"""The figures of the members: how many, who came and went, their jobs, where and what they are (domain 10.1)."""

from __future__ import annotations

from collections.abc import Iterator
from datetime import date

from sqlalchemy import select

from secretariat.base.dates import add_months
from secretariat.base.i18n import _
from secretariat.books.rules.periods import DAY, Span
from secretariat.dues.reads.standings import standings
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
from secretariat.reports.reads.participations import members_on
from secretariat.reports.rows import Line
from secretariat.reports.rules import SIZES, bracket

_YEARS = 6


def count_members(ground: Ground, span: Span) -> Iterator[Count]:
    """All of them, on the last day of a period."""
    members = ground.members(span)
    jobs = _headcounts(ground, span.last_on)
    lines = {id_: ground.line(id_) for id_ in members}
    with_jobs = {id_: line._replace(amount=jobs[id_]) for id_, line in lines.items() if id_ in jobs}
    yield counted("members", lines.values())
    yield summed("jobs", largest_first(with_jobs.values()), aside=len(with_jobs))
    yield counted("jobs_known", (lines[id_] for id_ in with_jobs))
    yield from _movements(ground, span)
    standing = standings(ground.session, span.last_on)
    yield counted("up_to_date", (line for id_, line in lines.items() if standing[id_].is_up_to_date))
    areas: dict[str, list[int]] = {code: [] for code in ground.territory} | grouped(members, ground.area)
    covered = {area: ids for area, ids in areas.items() if ids and area not in (OUTSIDE, UNKNOWN)}
    yield counted("areas", largest_first(Line(area_name(area), amount=len(ids)) for area, ids in covered.items()))
    for area, ids in areas.items():
        known = [with_jobs[id_] for id_ in ids if id_ in with_jobs]
        yield counted(f"place:{area}", (lines[id_] for id_ in ids), name=area_name(area))
        yield summed(f"job:{area}", largest_first(known), name=area_name(area), aside=len(known))
    sizes = grouped(members, lambda id_: bracket(jobs[id_], SIZES) if id_ in jobs else None)
    for size in (*SIZES, None):
        if size in sizes:
            key = f"size:{UNKNOWN if size is None else size}"
            yield counted(key, (with_jobs.get(id_, lines[id_]) for id_ in sizes[size]), name=size_name(size))
    names = dict(ground.session.execute(select(Category.id, Category.name)).all())
    for category, ids in grouped(members, lambda id_: members[id_].category_id).items():
        yield counted(f"category:{category}", (lines[id_] for id_ in ids), name=names[category])
    yield from _domains(ground, lines)


def count_years(ground: Ground, span: Span) -> Iterator[Count]:
    """The members at the end of the years before, from the first that had any, and those of the period."""
    has_begun = False
    for back in range(_YEARS - 1, -1, -1):
        first_on = add_months(span.first_on, -12 * back)
        members = members_on(ground.stays, add_months(first_on, 12) - DAY if back else span.last_on)
        if has_begun := has_begun or bool(members):
            yield counted(f"year:{first_on.year}", map(ground.line, members), name=year_label(first_on))


def _movements(ground: Ground, span: Span) -> Iterator[Count]:
    first, last = members_on(ground.stays, span.eve), ground.members(span)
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
    yield counted("first_members", map(ground.line, first))
    yield counted("joined", joined)
    yield counted("left", left)
    yield summed("balance", [*(line._replace(amount=1) for line in joined), *(ln._replace(amount=-1) for ln in left)])
    yield counted("loyalty", (ground.line(id_) for id_ in first if id_ in last), whole=len(first))


def _headcounts(ground: Ground, day: date) -> dict[int, int]:
    """The latest of each party by a day. One that was first noted later is nearer to the truth than none."""
    found: dict[int, int] = {}
    query = select(Headcount.party_id, Headcount.counted_on, Headcount.count).order_by(Headcount.counted_on)
    for party_id, counted_on, count in ground.session.execute(query):
        if counted_on <= day or party_id not in found:
            found[party_id] = max(count, ground.counts_managers * 1)
    return found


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
