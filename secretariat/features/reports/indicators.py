"""Define the always-present report indicators, each with its card, unit and printed definition (NET-3)."""

from __future__ import annotations

from collections.abc import Collection, Mapping
from functools import cache

from secretariat.core.i18n import N_
from secretariat.core.member_kind import MemberKind
from secretariat.core.registry import get_features
from secretariat.features.reports.hookspecs import REPORT_FIGURES
from secretariat.features.reports.rules import FigureUnit, Indicator, ReportCard

_MEMBERS, _JOBS, _CAME = N_("Members"), N_("Jobs represented"), N_("Participations")
_MEMBER = N_("Member: admitted, and neither gone nor suspended on the last day of the period; late with dues or not.")
_JOB = N_("Jobs represented: the sum of the members’ headcounts, the latest known on the last day.")
_PARTICIPATION = N_(
    "Participation: a person noted present or connected, once per event. Cancelled events do not count."
)
_COLLECTED = N_("Dues collected: what was paid of the dues of the year by the last day of the period.")
_SITTING = N_("Sitting: a meeting of a body that was held, with or without its quorum.")

_INDICATORS = {
    "members": Indicator(ReportCard.HEAD, _MEMBERS, _MEMBER),
    "jobs": Indicator(ReportCard.HEAD, _JOBS, _JOB, caption=N_("jobs")),
    "events": Indicator(
        ReportCard.HEAD,
        N_("Events held"),
        N_("Event held: over, and neither cancelled, postponed nor a draft. Sittings of bodies are counted apart."),
        caption=N_("events"),
    ),
    "participations": Indicator(ReportCard.HEAD, _CAME, _PARTICIPATION, caption=N_("participations")),
    "came": Indicator(
        ReportCard.HEAD,
        N_("Members who came"),
        N_("Members who came: those of the last day with one participation at least, out of all of them."),
        FigureUnit.RATE,
        caption=N_("members who came"),
    ),
    "kind": Indicator(ReportCard.KINDS, _CAME, _PARTICIPATION),
    "area": Indicator(
        ReportCard.AREAS,
        _CAME,
        N_("A member’s participations count where its record places it. Guests were not members on the day."),
    ),
    "firm": Indicator(
        ReportCard.FIRMS, _CAME, N_("A firm counts the participations of its people while it is a member.")
    ),
    "comers": Indicator(
        ReportCard.COMERS,
        _MEMBERS,
        N_("Who comes: the members of the last day, by their number of participations in the period."),
    ),
    "first_members": Indicator(
        ReportCard.MEMBERS, N_("Members at the start"), N_("The members on the eve of the period.")
    ),
    "joined": Indicator(ReportCard.MEMBERS, N_("New members"), N_("The memberships that began in the period.")),
    "left": Indicator(
        ReportCard.MEMBERS,
        N_("Members gone"),
        N_("Resignations, members struck off or excluded, and those that ceased to exist in the period."),
    ),
    "balance": Indicator(
        ReportCard.MEMBERS, N_("Net arrivals"), N_("New members less members gone."), FigureUnit.BALANCE
    ),
    "loyalty": Indicator(
        ReportCard.MEMBERS,
        N_("Loyalty rate"),
        N_("The members at the start who are still members at the end, out of all those at the start."),
        FigureUnit.RATE,
    ),
    "up_to_date": Indicator(
        ReportCard.MEMBERS, N_("Members up to date"), N_("The members who had no dues past their term on the last day.")
    ),
    "jobs_known": Indicator(
        ReportCard.MEMBERS,
        N_("Headcount known for"),
        N_("The members whose headcount is known: the others count for no job."),
    ),
    "areas": Indicator(
        ReportCard.MEMBERS,
        N_("Départements covered"),
        N_("The parts of the association’s territory where it has one member at least."),
    ),
    "year": Indicator(
        ReportCard.YEARS, _MEMBERS, N_("The members on the last day of each year, among those whom the file knows.")
    ),
    "place": Indicator(ReportCard.PLACES, _MEMBERS, _MEMBER),
    "job": Indicator(ReportCard.JOBS, _JOBS, _JOB),
    "size": Indicator(
        ReportCard.SIZES, _MEMBERS, N_("The size of a member is the headcount that counts among the jobs.")
    ),
    "category": Indicator(ReportCard.CATEGORIES, _MEMBERS, _MEMBER),
    "domain": Indicator(
        ReportCard.DOMAINS,
        _MEMBERS,
        N_("A member counts in each of its domains: these lines do not add up to the members."),
    ),
    "month": Indicator(ReportCard.MONTHS, _CAME, _PARTICIPATION),
    "people": Indicator(
        ReportCard.AUDIENCE,
        N_("Different people"),
        N_("Who came once at least; guests without a record are told apart by their names."),
    ),
    "organisations": Indicator(
        ReportCard.AUDIENCE,
        N_("Different organisations"),
        N_("The organisations, members or not, that somebody came for."),
    ),
    "presence": Indicator(
        ReportCard.AUDIENCE,
        N_("Rate of presence"),
        N_("Who came, out of who had a place; cancelled registrations and the waiting list apart."),
        FigureUnit.RATE,
    ),
    "trainings": Indicator(ReportCard.AUDIENCE, N_("Trainings held"), N_("The events held of the kind “Training”.")),
    "actions": Indicator(
        ReportCard.NETWORK,
        N_("Actions completed"),
        N_("The tasks with an objective or a term that were done in the period."),
    ),
    "helped": Indicator(
        ReportCard.NETWORK,
        N_("Firms accompanied"),
        N_("The organisations whose journal has one appointment at least in the period; a call or an event is none."),
    ),
    "sitting": Indicator(ReportCard.MEETINGS, N_("Sittings held"), _SITTING),
    "sittings": Indicator(ReportCard.BODIES, N_("Sittings held"), _SITTING),
    "board": Indicator(
        ReportCard.BODIES,
        N_("Presence at the board"),
        N_("The directors present or connected, out of those who had a seat; a proxy is no presence."),
        FigureUnit.RATE,
    ),
    "resolutions": Indicator(
        ReportCard.BODIES,
        N_("Resolutions adopted"),
        N_("The resolutions that were put to the vote and adopted, in all bodies."),
    ),
    "called": Indicator(
        ReportCard.MONEY,
        N_("Dues called in all"),
        N_("The dues of the year that were called by the last day, with their reductions; cancelled ones apart."),
        FigureUnit.MONEY,
    ),
    "collected": Indicator(ReportCard.MONEY, N_("Dues collected"), _COLLECTED, FigureUnit.MONEY),
    "collection": Indicator(
        ReportCard.MONEY,
        N_("Rate of collection"),
        N_("Dues collected, out of dues called."),
        FigureUnit.RATE,
        FigureUnit.MONEY,
    ),
    "due": Indicator(ReportCard.DUES, N_("Dues collected"), _COLLECTED, FigureUnit.MONEY),
}
"""Indicators by key. The key of a figure in a family has a suffix, as in ``kind:webinar``."""


_CLUSTER_KEYS = frozenset(
    "jobs jobs_known job size domain areas area place organisations helped trainings presence".split()  # noqa: SIM905
)
"""Indicators on companies, the territory and registrations, which mean nothing to an association of persons."""


def list_indicators(features: Collection[str], member_kind: MemberKind = MemberKind.BOTH) -> dict[str, Indicator]:
    """Return by key, in display order, the indicators that suit the members and those of these features."""
    indicators = {
        key: indicator
        for key, indicator in _INDICATORS.items()
        if member_kind.has_organisations or key not in _CLUSTER_KEYS
    }
    for build in REPORT_FIGURES.enabled(features):
        indicators |= build().indicators
    cards = list(ReportCard)
    return dict(sorted(indicators.items(), key=lambda item: (cards.index(item[1].card), item[1].order)))


@cache
def get_all_indicators() -> Mapping[str, Indicator]:
    """Return the indicators of all features, even those switched off, whose figures frozen reports may hold."""
    return list_indicators(get_features())


def get_indicator_key(key: str) -> str:
    """Return the indicator's part of a figure key: ``kind`` for ``kind:webinar``."""
    return key.partition(":")[0]


def get_indicator(key: str) -> Indicator:
    """Return the indicator for a figure key such as ``kind:webinar``."""
    return get_all_indicators()[get_indicator_key(key)]
