"""The arithmetic of a year's report: its cards, changes, shares that add up, brackets (domain 10.1, NET-5)."""

from __future__ import annotations

import enum
from collections.abc import Sequence

from secretariat.base.i18n import N_, Labelled

LONGEST_SENTENCE = 600
COMERS = (0, 1, 6, 51)
"""From how many participations on a member stands in each part of « Qui vient ? »."""
SIZES = (0, 1, 10, 50, 250)
"""From how many jobs on a member stands in each bracket."""


class Unit(enum.Enum):
    """What the whole number of a figure is: ``MONEY`` in hundredths, ``FULL_TIME`` minutes, a ``RATE`` of a whole."""

    COUNT = "count"
    BALANCE = "balance"
    MINUTES = "minutes"
    FULL_TIME = "full_time"
    MONEY = "hundredths"
    RATE = "rate"


class Card(Labelled):
    """Figures that are read together, over one sentence; in the order of the screen."""

    HEAD = "head", N_("The year in figures")
    KINDS = "kinds", N_("Participations by kind")
    AREAS = "areas", N_("Participations by département")
    FIRMS = "firms", N_("By firm")
    COMERS = "comers", N_("Who comes?")
    MEMBERS = "members", N_("Arrivals and departures")
    YEARS = "years", N_("Members over the years")
    PLACES = "places", N_("Members by département")
    JOBS = "jobs", N_("Jobs by département")
    SIZES = "sizes", N_("Members by size")
    CATEGORIES = "categories", N_("Members by category")
    DOMAINS = "domains", N_("Members by domain")
    MONTHS = "months", N_("Participations by month")
    AUDIENCE = "audience", N_("Who was reached")
    NETWORK = "network", N_("What the network did")
    MEETINGS = "meetings", N_("Sittings by body")
    BODIES = "bodies", N_("Bodies and decisions")
    MONEY = "money", N_("Dues and subsidies")
    DUES = "dues", N_("Dues collected by category")
    FUNDERS = "funders", N_("Subsidies received by funder")


SAID = frozenset(Card) - {Card.HEAD}
"""The cards that have a sentence."""
FACTS = frozenset({Card.MEMBERS, Card.AUDIENCE, Card.NETWORK, Card.BODIES, Card.MONEY})
"""Their figures are of several units: no bar compares them."""
SHARED_OUT = frozenset({Card.PLACES, Card.SIZES, Card.CATEGORIES})
"""Each member stands on one of their lines: their shares add up to the whole."""
IN_OWN_ORDER = FACTS | {Card.HEAD, Card.COMERS, Card.YEARS, Card.SIZES, Card.MONTHS}
"""All others begin with their largest figure."""


class Lead(enum.StrEnum):
    """What a line behind a figure is."""

    MEMBER = "member"
    EVENT = "event"
    MEETING = "meeting"
    DUES = "dues"
    HOURS = "hours"
    MAILING = "mailing"
    SUBSIDY = "subsidy"
    PROJECT = "project"
    ACTION = "action"
    PLEDGE = "pledge"
    PRESS = "press"


def change(value: int, before: int | None) -> int | None:
    """(value − before) / before in whole percents, a half away from zero; nothing without a positive ``before``."""
    if before is None or before <= 0:
        return None
    size = (200 * abs(value - before) + before) // (2 * before)
    return size if value >= before else -size


def shares(values: Sequence[int]) -> list[int]:
    """Each value in thousandths of their sum, adding up to 1 000: the largest remainders get what is missing."""
    whole = sum(values)
    if not whole:
        return [0] * len(values)
    found = [1000 * value // whole for value in values]
    by_remainder = sorted(range(len(values)), key=lambda at: -(1000 * values[at] % whole))
    for at in by_remainder[: 1000 - sum(found)]:
        found[at] += 1
    return found


def bracket(count: int, bounds: Sequence[int]) -> int:
    """The largest of some ascending bounds, the first of them 0, that a count reaches."""
    return max(bound for bound in bounds if bound <= count)
