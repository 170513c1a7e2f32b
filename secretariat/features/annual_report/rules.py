"""Define the report's cards and units, and compute changes and shares (NET-5)."""

from __future__ import annotations

import enum
from collections.abc import Sequence
from datetime import date
from typing import NamedTuple

from secretariat.core.i18n import N_, TextChoices

LONGEST_SENTENCE = 600
PRESIDENT_CHAPTER = "president"
FIGURES_CHAPTER = "figures"
OWN_CHAPTER_PREFIX = "own:"
FINANCIAL_TOTALS = ("income", "expenses", "result")
"""Keys of the figures quoted from the financial report, which a version lacks if only dues were entered."""
ENROLMENT_INDICATORS = frozenset({"enrolled", "not_renewed", "activity", "age", "age_band", "sex", "town"})
"""Keys of the indicators that a report has only if it counts a club's enrolments."""
TYPED_KEYS = ("members", "jobs", "events", "participations", "hours", "income", "expenses")
"""Keys of the figures that can be typed for a year before the file began."""
CHARTED_YEARS = 5
AGE_BRACKETS = (0, 6, 12, 18, 26, 45, 65)
"""Lower bounds, in years, of the age brackets."""
FULL_TIME_HOURS = 1607
ATTENDANCE_BRACKETS = (0, 1, 6, 51)
"""Lower bounds, in participations, of the brackets of « Qui vient ? »."""
HEADCOUNT_BRACKETS = (0, 1, 10, 50, 250)
"""Lower bounds, in jobs, of the member size brackets."""


class FigureUnit(enum.Enum):
    """Unit of a figure's integer: ``MONEY`` is hundredths, ``FULL_TIME`` minutes, ``RATE`` a numerator."""

    COUNT = "count"
    BALANCE = "balance"
    MINUTES = "minutes"
    FULL_TIME = "full_time"
    MONEY = "hundredths"
    RATE = "rate"


class ReportCard(TextChoices):
    """Group of figures shown together above one sentence, in screen order."""

    HEAD = "head", N_("The year in figures")
    KINDS = "kinds", N_("Participations by type")
    AREAS = "areas", N_("Participations by département")
    FIRMS = "firms", N_("By company")
    COMERS = "comers", N_("Member attendance")
    MEMBERS = "members", N_("Arrivals and departures")
    YEARS = "years", N_("Members over the years")
    PLACES = "places", N_("Members by département")
    JOBS = "jobs", N_("Jobs by département")
    SIZES = "sizes", N_("Members by size")
    CATEGORIES = "categories", N_("Members by category")
    ACTIVITIES = "activities", N_("Members by activity")
    AGES = "ages", N_("Members by age")
    AGE_BANDS = "age_bands", N_("Members by age group")
    SEXES = "sexes", N_("Members by sex")
    TOWNS = "towns", N_("Members by town")
    DOMAINS = "domains", N_("Members by field")
    MONTHS = "months", N_("Participations by month")
    AUDIENCE = "audience", N_("People reached")
    NETWORK = "network", N_("Activities of the network")
    MEETINGS = "meetings", N_("Meetings by committee")
    BODIES = "bodies", N_("Committees and decisions")
    MONEY = "money", N_("Dues and grants")
    INCOME = "income", N_("Where the money comes from")
    DUES = "dues", N_("Dues collected by category")
    FUNDERS = "funders", N_("Grants received by funder")


DUE_LINE_PREFIX = "due:line-"
"""Start of the key of the dues collected for one activity, or with 0 for the rate, in a club that has one rate."""

CARDS_WITH_SENTENCE = frozenset(ReportCard) - {ReportCard.HEAD}
FACT_CARDS = frozenset(
    {ReportCard.MEMBERS, ReportCard.AUDIENCE, ReportCard.NETWORK, ReportCard.BODIES, ReportCard.MONEY}
)
"""Cards whose figures have different units, and so no bars."""
SHARE_CARDS = frozenset(
    {
        ReportCard.PLACES,
        ReportCard.SIZES,
        ReportCard.CATEGORIES,
        ReportCard.AGES,
        ReportCard.AGE_BANDS,
        ReportCard.SEXES,
        ReportCard.TOWNS,
    }
)
"""Cards on which each member counts exactly once, so that shares add up to 100 %."""
FIXED_ORDER_CARDS = FACT_CARDS | {
    ReportCard.HEAD,
    ReportCard.COMERS,
    ReportCard.YEARS,
    ReportCard.SIZES,
    ReportCard.AGES,
    ReportCard.AGE_BANDS,
    ReportCard.SEXES,
    ReportCard.MONTHS,
}
"""Cards with a fixed order; the others are sorted by descending value."""


class SourceLineKind(enum.StrEnum):
    """Kind of record that a figure's source line links to."""

    MEMBER = "member"
    EVENT = "event"
    MEETING = "meeting"
    DUES = "dues"
    MAILING = "mailing"
    ACTION = "action"


def is_own_chapter(key: str) -> bool:
    """Return whether a chapter was added by the user, as opposed to a standard one."""
    return key.startswith(OWN_CHAPTER_PREFIX)


def compute_percent_change(value: int, before: int | None) -> int | None:
    """Return the change in whole percent, halves away from zero; None unless ``before`` is positive."""
    if before is None or before <= 0:
        return None
    # Adding half of the divisor before dividing rounds to the nearest whole percent.
    size = (200 * abs(value - before) + before) // (2 * before)
    return size if value >= before else -size


def compute_per_mille_shares(values: Sequence[int]) -> list[int]:
    """Return each value's share in thousandths, rounded by largest remainder to total 1,000."""
    whole = sum(values)
    if not whole:
        return [0] * len(values)

    per_mille = [1000 * value // whole for value in values]
    by_remainder = sorted(range(len(values)), key=lambda index: -(1000 * values[index] % whole))
    for index in by_remainder[: 1000 - sum(per_mille)]:
        per_mille[index] += 1
    return per_mille


def find_bracket_bound(count: int, bounds: Sequence[int]) -> int:
    """Return the largest bound that does not exceed ``count``; the bounds must include 0."""
    return max(bound for bound in bounds if bound <= count)


class Indicator(NamedTuple):
    """Describe a figure, or a family of figures with one per kind or area.

    ``of_lines`` is the unit of the amounts that a rate is computed from. On a card, a lower ``order`` comes first.
    A retired figure is no longer counted: it has no source, and only the frozen reports that stored it show it.
    """

    card: ReportCard
    label: str
    definition: str
    unit: FigureUnit = FigureUnit.COUNT
    of_lines: FigureUnit = FigureUnit.COUNT
    order: int = 100
    is_retired: bool = False

    @property
    def line_unit(self) -> FigureUnit:
        """Return the unit of the amounts in the figure's source lines."""
        if self.unit is FigureUnit.RATE:
            return self.of_lines
        return FigureUnit.MINUTES if self.unit is FigureUnit.FULL_TIME else self.unit


class FigureSourceLine(NamedTuple):
    """Hold a row that adds ``amount`` (out of ``whole``) to a figure and links to ``lead_id``.

    ``lead`` is a ``SourceLineKind``, or a key in the ``links`` of a feature's contribution.
    """

    label: str
    lead: str | None = None
    lead_id: int | None = None
    on: date | None = None
    amount: int | None = None
    whole: int | None = None
