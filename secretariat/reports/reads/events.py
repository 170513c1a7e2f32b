"""The figures of the events: how many, who came, by kind, place, firm and month (design 39)."""

from __future__ import annotations

from collections import Counter
from collections.abc import Iterable, Iterator

from secretariat.base.dates import add_months
from secretariat.base.formats import month_year
from secretariat.base.text import bare
from secretariat.books.rules.periods import Span
from secretariat.events.rules import EventKind
from secretariat.reports.phrases import comers_name, kind_name
from secretariat.reports.reads.counting import (
    GUESTS,
    Count,
    Ground,
    area_name,
    counted,
    grouped,
    largest_first,
    summed,
)
from secretariat.reports.reads.participations import held_events, participations
from secretariat.reports.rows import Line
from secretariat.reports.rows.participations import HeldEvent, Participation
from secretariat.reports.rules import COMERS, Lead, bracket


def count_events(ground: Ground, span: Span) -> Iterator[Count]:
    """All of them, for the events that were held in a period."""
    events = held_events(ground.session, span, ground.now)
    came = participations(ground.session, span, ground.now)
    present = Counter(each.event.id for each in came)
    lines = {event.id: _line(event, present[event.id]) for event in events}
    yield counted("events", lines.values())
    yield summed("participations", largest_first(lines.values()), aside=len(events))
    by_member = grouped(came, lambda each: each.member_id)
    members = {id_: ground.line(id_, amount=len(by_member.get(id_, ()))) for id_ in ground.members(span)}
    if members:
        yield counted("came", largest_first(line for line in members.values() if line.amount), whole=len(members))
    if not events:
        return
    for kind, held in grouped(events, lambda event: event.kind).items():
        of_kind = largest_first(lines[event.id] for event in held)
        yield summed(f"kind:{kind}", of_kind, name=kind_name(kind, held[0].kind_name), aside=len(held))
    for first_on in (add_months(span.first_on, months) for months in range(12)):
        if first_on <= span.last_on:
            of_month = [lines[event.id] for event in events if event.held_on.month == first_on.month]
            name = month_year(first_on).rpartition(" ")[0].capitalize()
            yield summed(f"month:{first_on.month}", of_month, name=name, aside=len(of_month))
    yield from _by_member(ground, members, by_member)
    people = grouped(came, lambda each: each.who).values()
    yield counted("people", largest_first(Line(each[-1].name, amount=len(each)) for each in people))
    yield counted("organisations", largest_first(_organisations(ground, came)))
    yield summed("presence", (lines[event.id]._replace(whole=event.expected) for event in events))
    yield counted("trainings", (lines[event.id] for event in events if event.kind == EventKind.TRAINING))


def _by_member(
    ground: Ground, members: dict[int, Line], came: dict[int | None, list[Participation]]
) -> Iterator[Count]:
    """Who left in the year keeps its line among the firms, so that they add up; it is no longer among the comers."""
    firms = members | {id_: ground.line(id_, amount=len(its)) for id_, its in came.items() if id_ is not None}
    sizes = Counter(map(ground.area, members))
    for area, ids in grouped(firms, ground.area).items():
        lines = largest_first(firms[id_] for id_ in ids if firms[id_].amount)
        yield summed(f"area:{area}", lines, name=area_name(area), aside=sizes[area] if members else None)
    if None in came:
        yield summed(f"area:{GUESTS}", largest_first(_by_event(came[None])), name=area_name(GUESTS))
    for id_, line in firms.items():
        its = came.get(id_, ())
        yield summed(f"firm:{id_}", _by_event(its), name=line.label, aside=len({each.who for each in its}))
    if not members:
        return
    parts = grouped(members.values(), lambda line: bracket(line.amount or 0, COMERS))
    for least in COMERS:
        yield counted(f"comers:{least}", largest_first(parts.get(least, ())), name=comers_name(least))


def _organisations(ground: Ground, came: Iterable[Participation]) -> Iterator[Line]:
    for key, its in grouped(came, lambda each: each.organisation_id or bare(each.organisation_name)).items():
        if isinstance(key, int):
            yield ground.line(key, amount=len(its))
        elif key:
            yield Line(its[-1].organisation_name, amount=len(its))


def _by_event(came: Iterable[Participation]) -> list[Line]:
    return [_line(its[0].event, len(its)) for its in grouped(came, lambda each: each.event.id).values()]


def _line(event: HeldEvent, count: int) -> Line:
    return Line(event.title, Lead.EVENT, event.id, event.held_on, count)
