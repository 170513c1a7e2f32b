"""All figures of a period, each beside that of the period compared."""

from __future__ import annotations

from collections.abc import Callable, Iterator

from secretariat.base.text import fold
from secretariat.books.rules.periods import Span
from secretariat.reports.reads import money, network
from secretariat.reports.reads.bodies import count_bodies
from secretariat.reports.reads.counting import Count, Ground
from secretariat.reports.reads.events import count_events
from secretariat.reports.reads.members import count_members, count_years
from secretariat.reports.rows import Figure, Line
from secretariat.reports.rules import IN_OWN_ORDER, Card
from secretariat.reports.rules.indicators import indicator_of, rank_of

Source = Callable[[Ground, Span], Iterator[Count]]

SOURCES: tuple[Source, ...] = (
    count_members,
    count_events,
    network.count_hours,
    network.count_letters,
    network.count_actions,
    network.count_projects,
    network.count_signatories,
    network.count_press,
    count_bodies,
    money.count_dues,
    money.count_subsidies,
    money.count_budget,
    network.count_helped,
)
"""A year in which one of them finds nothing at all was not kept here: nothing is compared with it."""

_ENDED_TOO = frozenset({Card.KINDS, Card.AREAS, Card.PLACES, Card.JOBS, Card.CATEGORIES, Card.MEETINGS, Card.FUNDERS})


def count(ground: Ground, span: Span, compared: Span) -> tuple[tuple[Figure, ...], dict[str, tuple[Line, ...]]]:
    """The figures in the order of their cards, and the lines behind each, by key."""
    figures: list[Figure] = []
    lines: dict[str, tuple[Line, ...]] = {}
    for source in (*SOURCES, count_years):
        now = {each.key: each for each in source(ground, span)}
        before = {} if source is count_years else {each.key: each for each in source(ground, compared)}
        if not any(each.lines for each in before.values()):
            before = {}
            if not any(each.lines for each in now.values()):
                now = {key: each for key, each in now.items() if indicator_of(key).card is Card.HEAD}
        if span.first_on <= ground.coverage.entered_on and not any(each.lines for each in now.values()):
            continue  # the file was not in use for the whole period: finding nothing does not mean zero
        if source is count_members and before:
            before = _keep_comparable(before, now, knows_movements=ground.knows_movements(compared))
        compared_cards = {indicator_of(key).card for key in before}
        cards = _ENDED_TOO & {indicator_of(key).card for key in now}
        for key, each in before.items():  # a kind that was given up has lost all it had
            if key not in now and each.value and indicator_of(key).card in cards:
                now[key] = Count(key, 0, (), each.name, aside=None if each.aside is None else 0)
        figures += (
            _beside(each, before if indicator_of(each.key).card in compared_cards else {}) for each in now.values()
        )
        lines |= {key: each.lines for key, each in now.items()}
    return tuple(sorted(figures, key=_order)), lines


def _keep_comparable(before: dict[str, Count], now: dict[str, Count], *, knows_movements: bool) -> dict[str, Count]:
    """Drop the earlier member figures that are incomplete, so that data entered since does not pass for growth."""
    incomplete = set() if knows_movements else {"joined", "left"}
    without_headcount = _party_ids(before.get("members")) - _party_ids(before.get("jobs"))
    if without_headcount & _party_ids(now.get("jobs")):
        incomplete |= {"jobs", "job", "size"}
    return {key: figure for key, figure in before.items() if key.partition(":")[0] not in incomplete}


def _party_ids(figure: Count | None) -> set[int | None]:
    return {line.lead_id for line in figure.lines} if figure else set()


def _beside(now: Count, before: dict[str, Count]) -> Figure:
    then = before.get(now.key)
    return Figure(
        key=now.key,
        name=now.name,
        value=now.value,
        whole=now.whole,
        aside=now.aside,
        before=then.value if then else 0 if before and now.name else None,
        before_whole=then.whole if then else None,
        before_aside=then.aside if then else None,
    )


def _order(figure: Figure) -> tuple[int, int, str]:
    if figure.indicator.card in IN_OWN_ORDER:
        return rank_of(figure.key), 0, ""
    return rank_of(figure.key), -figure.value, fold(figure.name)
