"""What the agenda of each kind of meeting usually holds (AG-4, AG-33)."""

from __future__ import annotations

from dataclasses import dataclass

from secretariat.association.rules import MeetingKind
from secretariat.base.i18n import N_, Labelled, labels
from secretariat.meetings.rules import Ballot, Part
from secretariat.meetings.rules.subjects import Subject

_Point = tuple[str, str, Ballot, Subject]


@dataclass(frozen=True, slots=True, kw_only=True)
class TypicalItem:
    """One point: ``title`` may hold ``{year}``, ``{past_year}`` and ``{next_year}``."""

    title: str
    presenter: str = ""
    ballot: Ballot = Ballot.OPEN
    subject: Subject = Subject.OTHER
    part: Part = Part.ORDINARY


class OfferKind(Labelled):
    """Why an item is offered, in the order in which such items stand on the agenda."""

    APPROVAL = "approval", N_("Minutes to approve")
    FOLLOW_UP = "follow_up", N_("Open decisions")
    CARRIED = "carried", N_("Carried over")
    RATIFICATION = "ratification", N_("Co-option to ratify")


OFFER_LABELS = labels(OfferKind)


def _items(part: Part, *points: _Point) -> tuple[TypicalItem, ...]:
    return tuple(
        TypicalItem(title=title, presenter=who, ballot=ballot, subject=subject, part=part)
        for title, who, ballot, subject in points
    )


PREVIOUS_MINUTES = TypicalItem(
    title=N_("Approval of the minutes of the previous assembly"), presenter=N_("President"), subject=Subject.MINUTES
)
_FORMALITIES: _Point = (N_("Powers for formalities"), "", Ballot.OPEN, Subject.FORMALITIES)
_OTHER_BUSINESS: _Point = (N_("Any other business"), "", Ballot.NONE, Subject.QUESTIONS)
_ORDINARY: tuple[_Point, ...] = (
    (N_("President’s report"), N_("President"), Ballot.OPEN, Subject.REPORT),
    (N_("Activity report {past_year}"), N_("Secretary"), Ballot.OPEN, Subject.ACTIVITY),
    (N_("Accounts {past_year}"), N_("Treasurer"), Ballot.OPEN, Subject.ACCOUNTS),
    (N_("Discharge of the directors"), N_("Treasurer"), Ballot.OPEN, Subject.DISCHARGE),
    (N_("Allocation of the result"), N_("Treasurer"), Ballot.OPEN, Subject.RESULT),
    (N_("Budget {year}"), N_("Treasurer"), Ballot.OPEN, Subject.BUDGET),
    (N_("Membership fees {next_year}"), N_("Treasurer"), Ballot.OPEN, Subject.DUES),
    (N_("Election of directors"), "", Ballot.OPEN, Subject.ELECTION),
)
_EXTRAORDINARY: tuple[_Point, ...] = (
    (N_("Reasons for the changes of the statutes"), N_("President"), Ballot.NONE, Subject.OTHER),
    (N_("Changes of the statutes"), N_("President"), Ballot.OPEN, Subject.STATUTES),
    _FORMALITIES,
)
TEMPLATES: dict[MeetingKind, tuple[TypicalItem, ...]] = {
    MeetingKind.ORDINARY: _items(Part.ORDINARY, *_ORDINARY, _FORMALITIES, _OTHER_BUSINESS),
    MeetingKind.EXTRAORDINARY: _items(Part.ORDINARY, *_EXTRAORDINARY),
    MeetingKind.MIXED: (*_items(Part.ORDINARY, *_ORDINARY), *_items(Part.EXTRAORDINARY, *_EXTRAORDINARY)),
    MeetingKind.BOARD: _items(
        Part.ORDINARY,
        (N_("Admissions and departures"), N_("Secretary"), Ballot.OPEN, Subject.ADMISSIONS),
        (N_("State of the accounts and of the dues"), N_("Treasurer"), Ballot.NONE, Subject.OTHER),
        (N_("Projects and events"), "", Ballot.NONE, Subject.OTHER),
        (N_("Date of the next meeting"), "", Ballot.NONE, Subject.OTHER),
        _OTHER_BUSINESS,
    ),
    MeetingKind.BUREAU: _items(
        Part.ORDINARY,
        (N_("Current business"), "", Ballot.NONE, Subject.OTHER),
        (N_("Preparation of the next board"), N_("Secretary"), Ballot.NONE, Subject.OTHER),
        _OTHER_BUSINESS,
    ),
    MeetingKind.COMMISSION: _items(
        Part.ORDINARY, (N_("Progress of the work"), "", Ballot.NONE, Subject.OTHER), _OTHER_BUSINESS
    ),
}
