"""Every indicator with its card, its unit and the definition that is printed beside it (NET-3)."""

from __future__ import annotations

from typing import NamedTuple

from secretariat.base.i18n import N_
from secretariat.reports.rules import Card, Unit


class Indicator(NamedTuple):
    """``label`` names the figure; where there is one for each kind or place, what all of them count.

    ``of_lines`` is the unit of the amounts behind a rate.
    """

    card: Card
    label: str
    definition: str
    unit: Unit = Unit.COUNT
    of_lines: Unit = Unit.COUNT

    @property
    def line_unit(self) -> Unit:
        """The unit of the amounts of its lines."""
        return {Unit.RATE: self.of_lines, Unit.FULL_TIME: Unit.MINUTES}.get(self.unit, self.unit)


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
    "members": Indicator(Card.HEAD, _MEMBERS, _MEMBER),
    "jobs": Indicator(Card.HEAD, _JOBS, _JOB),
    "events": Indicator(
        Card.HEAD,
        N_("Events held"),
        N_("Event held: over, and neither cancelled, postponed nor a draft. Sittings of bodies are counted apart."),
    ),
    "participations": Indicator(Card.HEAD, _CAME, _PARTICIPATION),
    "came": Indicator(
        Card.HEAD,
        N_("Members who came"),
        N_("Members who came: those of the last day with one participation at least, out of all of them."),
        Unit.RATE,
    ),
    "hours": Indicator(Card.HEAD, N_("Hours given"), _HOURS, Unit.MINUTES),
    "kind": Indicator(Card.KINDS, _CAME, _PARTICIPATION),
    "area": Indicator(
        Card.AREAS,
        _CAME,
        N_("A member’s participations count where its record places it. Guests were not members on the day."),
    ),
    "firm": Indicator(Card.FIRMS, _CAME, N_("A firm counts the participations of its people while it is a member.")),
    "comers": Indicator(
        Card.COMERS,
        _MEMBERS,
        N_("Who comes: the members of the last day, by their number of participations in the period."),
    ),
    "first_members": Indicator(Card.MEMBERS, N_("Members at the start"), N_("The members on the eve of the period.")),
    "joined": Indicator(Card.MEMBERS, N_("New members"), N_("The memberships that began in the period.")),
    "left": Indicator(
        Card.MEMBERS,
        N_("Members gone"),
        N_("Resignations, members struck off or excluded, and those that ceased to exist in the period."),
    ),
    "balance": Indicator(Card.MEMBERS, N_("Net arrivals"), N_("New members less members gone."), Unit.BALANCE),
    "loyalty": Indicator(
        Card.MEMBERS,
        N_("Loyalty rate"),
        N_("The members at the start who are still members at the end, out of all those at the start."),
        Unit.RATE,
    ),
    "up_to_date": Indicator(
        Card.MEMBERS, N_("Members up to date"), N_("The members who had no dues past their term on the last day.")
    ),
    "jobs_known": Indicator(
        Card.MEMBERS,
        N_("Headcount known for"),
        N_("The members whose headcount is known: the others count for no job."),
    ),
    "areas": Indicator(
        Card.MEMBERS,
        N_("Départements covered"),
        N_("The parts of the association’s territory where it has one member at least."),
    ),
    "year": Indicator(
        Card.YEARS, _MEMBERS, N_("The members on the last day of each year, among those whom the file knows.")
    ),
    "place": Indicator(Card.PLACES, _MEMBERS, _MEMBER),
    "job": Indicator(Card.JOBS, _JOBS, _JOB),
    "size": Indicator(Card.SIZES, _MEMBERS, N_("The size of a member is the headcount that counts among the jobs.")),
    "category": Indicator(Card.CATEGORIES, _MEMBERS, _MEMBER),
    "domain": Indicator(
        Card.DOMAINS, _MEMBERS, N_("A member counts in each of its domains: these lines do not add up to the members.")
    ),
    "month": Indicator(Card.MONTHS, _CAME, _PARTICIPATION),
    "people": Indicator(
        Card.AUDIENCE,
        N_("Different people"),
        N_("Who came once at least; guests without a record are told apart by their names."),
    ),
    "organisations": Indicator(
        Card.AUDIENCE, N_("Different organisations"), N_("The organisations, members or not, that somebody came for.")
    ),
    "presence": Indicator(
        Card.AUDIENCE,
        N_("Rate of presence"),
        N_("Who came, out of who had a place; cancelled registrations and the waiting list apart."),
        Unit.RATE,
    ),
    "trainings": Indicator(Card.AUDIENCE, N_("Trainings held"), N_("The events held of the kind “Training”.")),
    "letters": Indicator(
        Card.AUDIENCE,
        N_("Weekly letters sent"),
        N_("The issues of the letter of which one message at least left in the period."),
    ),
    "full_time": Indicator(
        Card.NETWORK,
        N_("Hours given, in full-time jobs"),
        N_("The hours given, divided by the 1,607 of a year’s work."),
        Unit.FULL_TIME,
    ),
    "worth": Indicator(
        Card.NETWORK,
        N_("Worth of the hours given"),
        N_("Each hour at the rate of its day; an hour without a rate counts for nothing."),
        Unit.MONEY,
    ),
    "actions": Indicator(
        Card.NETWORK, N_("Actions completed"), N_("The actions that were closed as done in the period.")
    ),
    "helped": Indicator(
        Card.NETWORK,
        N_("Firms accompanied"),
        N_("The organisations whose journal has one appointment at least in the period; a call or an event is none."),
    ),
    "presented": Indicator(
        Card.NETWORK, N_("Projects presented"), N_("The projects on which the committee gave an opinion in the period.")
    ),
    "labelled": Indicator(
        Card.NETWORK,
        N_("Projects given the label"),
        N_("The projects labelled in the period, with or without reserves."),
    ),
    "label_rate": Indicator(
        Card.NETWORK, N_("Rate of labelling"), N_("The projects given the label, out of those presented."), Unit.RATE
    ),
    "aids": Indicator(
        Card.NETWORK,
        N_("Aid obtained by the projects"),
        N_("The amounts notified to labelled projects in the period, as those who carry them declared."),
        Unit.MONEY,
    ),
    "signatories": Indicator(
        Card.NETWORK,
        N_("Signatories of the pledges"),
        N_("The organisations that had signed, on the last day, the version in force of one text at least."),
    ),
    "press": Indicator(
        Card.NETWORK,
        N_("Articles and broadcasts"),
        N_("The different articles and broadcasts that spoke of the association in the period."),
    ),
    "sitting": Indicator(Card.MEETINGS, N_("Sittings held"), _SITTING),
    "sittings": Indicator(Card.BODIES, N_("Sittings held"), _SITTING),
    "board": Indicator(
        Card.BODIES,
        N_("Presence at the board"),
        N_("The directors present or connected, out of those who had a seat; a proxy is no presence."),
        Unit.RATE,
    ),
    "resolutions": Indicator(
        Card.BODIES,
        N_("Resolutions adopted"),
        N_("The resolutions that were put to the vote and adopted, in all bodies."),
    ),
    "called": Indicator(
        Card.MONEY,
        N_("Dues called in all"),
        N_("The dues of the year that were called by the last day, with their reductions; cancelled ones apart."),
        Unit.MONEY,
    ),
    "collected": Indicator(Card.MONEY, N_("Dues collected"), _COLLECTED, Unit.MONEY),
    "collection": Indicator(
        Card.MONEY, N_("Rate of collection"), N_("Dues collected, out of dues called."), Unit.RATE, Unit.MONEY
    ),
    "subsidies": Indicator(Card.MONEY, N_("Subsidies received"), _RECEIVED, Unit.MONEY),
    "funding": Indicator(
        Card.MONEY,
        N_("Share of the subsidies"),
        N_("Subsidies received, out of subsidies and dues together; other income is in the accounts, not here."),
        Unit.RATE,
        Unit.MONEY,
    ),
    "budget": Indicator(
        Card.MONEY,
        N_("Budget: expenses noted"),
        N_("The expenses of a whole year that were noted for subsidies, each once; other charges are in the accounts."),
        Unit.MONEY,
    ),
    "due": Indicator(Card.DUES, N_("Dues collected"), _COLLECTED, Unit.MONEY),
    "funder": Indicator(Card.FUNDERS, N_("Subsidies received"), _RECEIVED, Unit.MONEY),
}
"""By key; that of a figure which is one of several is followed by what tells it apart: ``kind:webinar``."""

_RANKS = {key: rank for rank, key in enumerate(INDICATORS)}


def indicator_of(key: str) -> Indicator:
    """The indicator of a figure's key."""
    return INDICATORS[key.partition(":")[0]]


def rank_of(key: str) -> int:
    """Where it stands among the others."""
    return _RANKS[key.partition(":")[0]]
