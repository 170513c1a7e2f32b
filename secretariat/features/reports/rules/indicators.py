"""Define every report indicator with its card, unit and printed definition (NET-3)."""

from __future__ import annotations

from typing import NamedTuple

from secretariat.core.i18n import N_
from secretariat.features.reports.rules import FigureUnit, ReportCard


class Indicator(NamedTuple):
    """Describe a figure, or a family of figures with one per kind or area.

    ``of_lines`` is the unit of the amounts that a rate is computed from.
    """

    card: ReportCard
    label: str
    definition: str
    unit: FigureUnit = FigureUnit.COUNT
    of_lines: FigureUnit = FigureUnit.COUNT

    @property
    def line_unit(self) -> FigureUnit:
        """Return the unit of the amounts in the figure's source lines."""
        return {FigureUnit.RATE: self.of_lines, FigureUnit.FULL_TIME: FigureUnit.MINUTES}.get(self.unit, self.unit)


_MEMBERS, _JOBS, _CAME = N_("Members"), N_("Jobs represented"), N_("Participations")
_MEMBER = N_("Member: admitted, and neither gone nor suspended on the last day of the period; late with dues or not.")
_JOB = N_("Jobs represented: the sum of the members’ headcounts, the latest known on the last day.")
_PARTICIPATION = N_(
    "Participation: a person noted present or connected, once per event. Cancelled events do not count."
)
_COLLECTED = N_("Dues collected: what was paid of the dues of the year by the last day of the period.")
_RECEIVED = N_("Subsidies received: the instalments that came in the period, whatever year they were granted for.")
_HOURS = N_("Hours given: the time given without pay that was noted for the period.")
_SITTING = N_("Sitting: a meeting of a body that was held, with or without its quorum.")

INDICATORS = {
    "members": Indicator(ReportCard.HEAD, _MEMBERS, _MEMBER),
    "jobs": Indicator(ReportCard.HEAD, _JOBS, _JOB),
    "events": Indicator(
        ReportCard.HEAD,
        N_("Events held"),
        N_("Event held: over, and neither cancelled, postponed nor a draft. Sittings of bodies are counted apart."),
    ),
    "participations": Indicator(ReportCard.HEAD, _CAME, _PARTICIPATION),
    "came": Indicator(
        ReportCard.HEAD,
        N_("Members who came"),
        N_("Members who came: those of the last day with one participation at least, out of all of them."),
        FigureUnit.RATE,
    ),
    "hours": Indicator(ReportCard.HEAD, N_("Hours given"), _HOURS, FigureUnit.MINUTES),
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
    "letters": Indicator(
        ReportCard.AUDIENCE,
        N_("Weekly letters sent"),
        N_("The issues of the letter of which one message at least left in the period."),
    ),
    "full_time": Indicator(
        ReportCard.NETWORK,
        N_("Hours given, in full-time jobs"),
        N_("The hours given, divided by the 1,607 of a year’s work."),
        FigureUnit.FULL_TIME,
    ),
    "worth": Indicator(
        ReportCard.NETWORK,
        N_("Worth of the hours given"),
        N_("Each hour at the rate of its day; an hour without a rate counts for nothing."),
        FigureUnit.MONEY,
    ),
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
    "presented": Indicator(
        ReportCard.NETWORK,
        N_("Projects presented"),
        N_("The projects on which the committee gave an opinion in the period."),
    ),
    "labelled": Indicator(
        ReportCard.NETWORK,
        N_("Projects given the label"),
        N_("The projects labelled in the period, with or without reserves."),
    ),
    "label_rate": Indicator(
        ReportCard.NETWORK,
        N_("Rate of labelling"),
        N_("The projects given the label, out of those presented."),
        FigureUnit.RATE,
    ),
    "aids": Indicator(
        ReportCard.NETWORK,
        N_("Aid obtained by the projects"),
        N_("The amounts notified to labelled projects in the period, as those who carry them declared."),
        FigureUnit.MONEY,
    ),
    "signatories": Indicator(
        ReportCard.NETWORK,
        N_("Signatories of the pledges"),
        N_("The organisations that had signed, on the last day, the version in force of one text at least."),
    ),
    "press": Indicator(
        ReportCard.NETWORK,
        N_("Articles and broadcasts"),
        N_("The different articles and broadcasts that spoke of the association in the period."),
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
    "subsidies": Indicator(ReportCard.MONEY, N_("Subsidies received"), _RECEIVED, FigureUnit.MONEY),
    "funding": Indicator(
        ReportCard.MONEY,
        N_("Share of the subsidies"),
        N_("Subsidies received, out of subsidies and dues together; other income is in the accounts, not here."),
        FigureUnit.RATE,
        FigureUnit.MONEY,
    ),
    "budget": Indicator(
        ReportCard.MONEY,
        N_("Budget: expenses noted"),
        N_("The expenses of a whole year that were noted for subsidies, each once; other charges are in the accounts."),
        FigureUnit.MONEY,
    ),
    "due": Indicator(ReportCard.DUES, N_("Dues collected"), _COLLECTED, FigureUnit.MONEY),
    "funder": Indicator(ReportCard.FUNDERS, N_("Subsidies received"), _RECEIVED, FigureUnit.MONEY),
}
"""Indicators by key. The key of a figure in a family has a suffix, as in ``kind:webinar``."""

_RANKS = {key: rank for rank, key in enumerate(INDICATORS)}


def get_indicator(key: str) -> Indicator:
    """Return the indicator for a figure key such as ``kind:webinar``."""
    return INDICATORS[key.partition(":")[0]]


def get_indicator_rank(key: str) -> int:
    """Return the display position of a figure key's indicator."""
    return _RANKS[key.partition(":")[0]]
