"""Define the always-present report indicators, each with its card, unit and printed definition (NET-3)."""

from __future__ import annotations

from collections.abc import Collection, Mapping
from functools import cache, lru_cache

from secretariat.core.i18n import N_
from secretariat.core.member_kind import MemberKind
from secretariat.core.registry import get_features
from secretariat.features.annual_report.hookspecs import REPORT_FIGURES
from secretariat.features.annual_report.rules import FigureUnit, Indicator, ReportCard

_MEMBERS_LABEL = N_("Members")
_JOBS_LABEL = N_("Jobs represented")
_PARTICIPATIONS_LABEL = N_("Participations")
_MEMBER_DEFINITION = N_(
    "Member: admitted, and neither departed nor suspended at the end of the period, whether or not their dues are paid."
)
_ENROLLED_DEFINITION = N_(
    "Member: enrolled for the season, whether or not their dues are paid, even if they have left since."
)
_JOBS_DEFINITION = N_("Jobs represented: the total of the members' latest known headcounts at the end of the period.")
_PARTICIPATION_DEFINITION = N_(
    "Participation: one person present or connected at one event. Cancelled events are not counted."
)
_COLLECTED_DEFINITION = N_("Dues collected: the amount of the year’s dues paid by the end of the period.")
_AGE_DEFINITION = N_("Ages are those of the first day of the season.")
_MEETINGS_DEFINITION = N_("Meetings held by the board and committees, with or without a quorum.")

_INDICATORS = {
    "members": Indicator(ReportCard.HEAD, _MEMBERS_LABEL, _MEMBER_DEFINITION),
    "jobs": Indicator(ReportCard.HEAD, _JOBS_LABEL, _JOBS_DEFINITION),
    "events": Indicator(
        ReportCard.HEAD,
        N_("Events held"),
        N_(
            "Past events, excluding cancelled, postponed and draft events. Board and committee meetings are "
            "counted separately."
        ),
    ),
    "participations": Indicator(ReportCard.HEAD, _PARTICIPATIONS_LABEL, _PARTICIPATION_DEFINITION),
    "came": Indicator(
        ReportCard.HEAD,
        N_("Members who came"),
        N_("Share of the members at the end of the period who attended at least one event."),
        FigureUnit.RATE,
    ),
    "kind": Indicator(ReportCard.KINDS, _PARTICIPATIONS_LABEL, _PARTICIPATION_DEFINITION),
    "area": Indicator(
        ReportCard.AREAS,
        _PARTICIPATIONS_LABEL,
        N_("Participations are counted at the member’s address. Guests are people who were not members on the day."),
    ),
    "firm": Indicator(
        ReportCard.FIRMS,
        _PARTICIPATIONS_LABEL,
        N_("Participations by a company’s staff are counted while it is a member."),
    ),
    "comers": Indicator(
        ReportCard.COMERS,
        _MEMBERS_LABEL,
        N_("Members at the end of the period, grouped by their number of participations."),
    ),
    "first_members": Indicator(
        ReportCard.MEMBERS, N_("Members at the start"), N_("Number of members the day before the period starts.")
    ),
    "joined": Indicator(ReportCard.MEMBERS, N_("New members"), N_("The memberships that began in the period.")),
    "not_renewed": Indicator(
        ReportCard.MEMBERS,
        N_("Members who did not renew"),
        N_("Members of the previous season who are not enrolled for this one."),
    ),
    "enrolled": Indicator(ReportCard.MEMBERS, N_("Members enrolled for the season"), _ENROLLED_DEFINITION),
    "left": Indicator(
        ReportCard.MEMBERS,
        N_("Members who left"),
        N_("Resignations, removals, exclusions, deaths and closures during the period."),
    ),
    "balance": Indicator(
        ReportCard.MEMBERS, N_("Net change in members"), N_("New members minus members who left."), FigureUnit.BALANCE
    ),
    "loyalty": Indicator(
        ReportCard.MEMBERS,
        N_("Retention rate"),
        N_("Share of the members at the start of the period who are still members at the end."),
        FigureUnit.RATE,
    ),
    "up_to_date": Indicator(
        ReportCard.MEMBERS,
        N_("Members up to date"),
        N_("Number of members with no overdue dues at the end of the period."),
    ),
    "jobs_known": Indicator(
        ReportCard.MEMBERS,
        N_("Members with a known headcount"),
        N_("Number of members whose headcount is known. The others are not counted in the jobs."),
    ),
    "areas": Indicator(
        ReportCard.MEMBERS,
        N_("Départements covered"),
        N_("Number of areas in the association’s territory with at least one member."),
    ),
    "year": Indicator(
        ReportCard.YEARS, _MEMBERS_LABEL, N_("Number of members at the end of each year, according to your records.")
    ),
    "place": Indicator(ReportCard.PLACES, _MEMBERS_LABEL, _MEMBER_DEFINITION),
    "job": Indicator(ReportCard.JOBS, _JOBS_LABEL, _JOBS_DEFINITION),
    "size": Indicator(ReportCard.SIZES, _MEMBERS_LABEL, N_("A member’s size is its number of employees.")),
    "category": Indicator(ReportCard.CATEGORIES, _MEMBERS_LABEL, _MEMBER_DEFINITION),
    "activity": Indicator(
        ReportCard.ACTIVITIES,
        _MEMBERS_LABEL,
        N_(
            "A member is counted in each of their activities, even if stopped. After a change, only the new one counts."
        ),
    ),
    "age": Indicator(ReportCard.AGES, _MEMBERS_LABEL, _AGE_DEFINITION),
    "age_band": Indicator(ReportCard.AGE_BANDS, _MEMBERS_LABEL, _AGE_DEFINITION),
    "sex": Indicator(
        ReportCard.SEXES, _MEMBERS_LABEL, N_("The sex is read from a field named “Sexe”, or else from the title.")
    ),
    "town": Indicator(
        ReportCard.TOWNS, _MEMBERS_LABEL, N_("The town is that of the member’s address, or else of the guardian’s.")
    ),
    "domain": Indicator(
        ReportCard.DOMAINS,
        _MEMBERS_LABEL,
        N_("A member is counted in each of its fields, so the total may exceed the number of members."),
    ),
    "month": Indicator(ReportCard.MONTHS, _PARTICIPATIONS_LABEL, _PARTICIPATION_DEFINITION),
    "people": Indicator(
        ReportCard.AUDIENCE,
        N_("Different people"),
        N_("Number of people who attended at least once. Guests without a record are identified by name."),
    ),
    "organisations": Indicator(
        ReportCard.AUDIENCE,
        N_("Different organisations"),
        N_("Number of organisations, members or not, represented at an event."),
    ),
    "presence": Indicator(
        ReportCard.AUDIENCE,
        N_("Attendance rate"),
        N_("Share of registered people who attended, excluding cancellations and the waiting list."),
        FigureUnit.RATE,
    ),
    "trainings": Indicator(
        ReportCard.AUDIENCE, N_("Training sessions held"), N_("Number of past events of type “Training”.")
    ),
    "actions": Indicator(
        ReportCard.NETWORK,
        N_("Actions completed"),
        N_("Number of tasks with an objective or a term that were completed during the period."),
    ),
    "helped": Indicator(
        ReportCard.NETWORK,
        N_("Companies supported"),
        N_(
            "Number of organisations with at least one appointment during the period. Phone calls and events are "
            "not counted."
        ),
    ),
    "sitting": Indicator(ReportCard.MEETINGS, N_("Committee meetings held"), _MEETINGS_DEFINITION),
    "sittings": Indicator(ReportCard.BODIES, N_("Committee meetings held"), _MEETINGS_DEFINITION),
    "board": Indicator(
        ReportCard.BODIES,
        N_("Board attendance"),
        N_("Share of board members who were present or connected. Proxies are not counted."),
        FigureUnit.RATE,
    ),
    "resolutions": Indicator(
        ReportCard.BODIES,
        N_("Resolutions adopted"),
        N_("Number of resolutions adopted at all meetings."),
    ),
    "called": Indicator(
        ReportCard.MONEY,
        N_("Total dues requested"),
        N_("The year’s dues requested by the end of the period, after discounts. Cancelled dues are excluded."),
        FigureUnit.MONEY,
    ),
    "collected": Indicator(ReportCard.MONEY, N_("Dues collected"), _COLLECTED_DEFINITION, FigureUnit.MONEY),
    "collection": Indicator(
        ReportCard.MONEY,
        N_("Collection rate"),
        N_("Share of the dues requested that were paid."),
        FigureUnit.RATE,
        FigureUnit.MONEY,
    ),
    "due": Indicator(ReportCard.DUES, N_("Dues collected"), _COLLECTED_DEFINITION, FigureUnit.MONEY),
}
"""Indicators by key. The key of a figure in a family has a suffix, as in ``kind:webinar``."""

ENROLMENT_DEFINITIONS = {
    "members": _ENROLLED_DEFINITION,
    "category": _ENROLLED_DEFINITION,
    "came": N_("Share of the season’s members who attended at least one event."),
    "comers": N_("The season’s members, grouped by their number of participations."),
    "first_members": N_("Number of members in the previous season."),
    "joined": N_("Members enrolled for this season who were not in the previous one."),
    "left": N_("Members enrolled for the season who left before its end."),
    "balance": N_("New members minus members who did not renew."),
    "loyalty": N_("Share of the previous season’s members who enrolled again."),
    "year": N_("Number of members in each season."),
}
"""Definitions, by indicator key, that replace the usual ones in a report that counts enrolments."""

_CLUSTER_KEYS = frozenset(
    {
        "jobs",
        "jobs_known",
        "job",
        "size",
        "domain",
        "areas",
        "area",
        "place",
        "organisations",
        "helped",
        "trainings",
        "presence",
    }
)
"""Indicators on companies, the territory and registrations, which mean nothing to an association of persons."""


def list_indicators(features: Collection[str], member_kind: MemberKind = MemberKind.BOTH) -> dict[str, Indicator]:
    """Return by key, in display order, the indicators that are counted with these members and features."""
    indicators = _collect_indicators(features, member_kind)
    return {key: indicator for key, indicator in indicators.items() if not indicator.is_retired}


def _collect_indicators(features: Collection[str], member_kind: MemberKind) -> dict[str, Indicator]:
    indicators = {
        key: indicator
        for key, indicator in _INDICATORS.items()
        if member_kind.has_organisations or key not in _CLUSTER_KEYS
    }
    for contribution in REPORT_FIGURES.enabled(features):
        indicators |= contribution.indicators

    cards = list(ReportCard)
    keys = sorted(indicators, key=lambda key: (cards.index(indicators[key].card), indicators[key].order))
    return {key: indicators[key] for key in keys}


@cache
def get_all_indicators() -> Mapping[str, Indicator]:
    """Return the indicators that frozen reports may hold, even if they are retired or their feature is off."""
    return _collect_indicators(get_features(), MemberKind.BOTH)


def get_indicator_key(key: str) -> str:
    """Return the indicator's part of a figure key: ``kind`` for ``kind:webinar``."""
    return key.partition(":")[0]


@lru_cache(4096)  # the page of a report asks for each figure's about a hundred times
def get_indicator(key: str) -> Indicator:
    """Return the indicator for a figure key such as ``kind:webinar``."""
    return get_all_indicators()[get_indicator_key(key)]
