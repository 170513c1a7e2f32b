"""Define the default agenda of each kind of meeting (AG-4, AG-33)."""

from __future__ import annotations

from dataclasses import dataclass

from secretariat.core.i18n import N_, TextChoices, get_choice_labels
from secretariat.features.association.rules import MeetingKind
from secretariat.features.meetings.rules import AssemblyPart, Ballot
from secretariat.features.meetings.rules.subjects_and_standard_resolutions import AgendaSubject

_ItemSpec = tuple[str, str, Ballot, AgendaSubject]


@dataclass(frozen=True, slots=True, kw_only=True)
class DefaultAgendaItem:
    """Describe a default item; ``title`` may contain ``{year}``, ``{past_year}`` and ``{next_year}``."""

    title: str
    presenter: str = ""
    ballot: Ballot = Ballot.OPEN
    subject: AgendaSubject = AgendaSubject.OTHER
    part: AssemblyPart = AssemblyPart.ORDINARY


class AgendaSuggestionKind(TextChoices):
    """Enumerate the reasons for suggesting an item, in agenda order."""

    APPROVAL = "approval", N_("Minutes to approve")
    FOLLOW_UP = "follow_up", N_("Open decisions")
    CARRIED = "carried", N_("Carried over")
    RATIFICATION = "ratification", N_("Co-option to ratify")


SUGGESTION_LABELS = get_choice_labels(AgendaSuggestionKind)


def _build_items(part: AssemblyPart, *specs: _ItemSpec) -> tuple[DefaultAgendaItem, ...]:
    return tuple(
        DefaultAgendaItem(title=title, presenter=presenter, ballot=ballot, subject=subject, part=part)
        for title, presenter, ballot, subject in specs
    )


PREVIOUS_MINUTES = DefaultAgendaItem(
    title=N_("Approval of the minutes of the previous assembly"),
    presenter=N_("President"),
    subject=AgendaSubject.MINUTES,
)
_FORMALITIES: _ItemSpec = (N_("Powers for formalities"), "", Ballot.OPEN, AgendaSubject.FORMALITIES)
_OTHER_BUSINESS: _ItemSpec = (N_("Any other business"), "", Ballot.NONE, AgendaSubject.QUESTIONS)
_ORDINARY: tuple[_ItemSpec, ...] = (
    (N_("President’s report"), N_("President"), Ballot.OPEN, AgendaSubject.REPORT),
    (N_("Activity report {past_year}"), N_("Secretary"), Ballot.OPEN, AgendaSubject.ACTIVITY),
    (N_("Accounts {past_year}"), N_("Treasurer"), Ballot.OPEN, AgendaSubject.ACCOUNTS),
    (N_("Discharge of the directors"), N_("Treasurer"), Ballot.OPEN, AgendaSubject.DISCHARGE),
    (N_("Allocation of the result"), N_("Treasurer"), Ballot.OPEN, AgendaSubject.RESULT),
    (N_("Budget {year}"), N_("Treasurer"), Ballot.OPEN, AgendaSubject.BUDGET),
    (N_("Membership fees {next_year}"), N_("Treasurer"), Ballot.OPEN, AgendaSubject.DUES),
    (N_("Election of directors"), "", Ballot.OPEN, AgendaSubject.ELECTION),
)
_EXTRAORDINARY: tuple[_ItemSpec, ...] = (
    (N_("Reasons for the changes of the statutes"), N_("President"), Ballot.NONE, AgendaSubject.OTHER),
    (N_("Changes of the statutes"), N_("President"), Ballot.OPEN, AgendaSubject.STATUTES),
    _FORMALITIES,
)
DEFAULT_AGENDAS: dict[MeetingKind, tuple[DefaultAgendaItem, ...]] = {
    MeetingKind.ORDINARY: _build_items(AssemblyPart.ORDINARY, *_ORDINARY, _FORMALITIES, _OTHER_BUSINESS),
    MeetingKind.EXTRAORDINARY: _build_items(AssemblyPart.ORDINARY, *_EXTRAORDINARY),
    MeetingKind.MIXED: (
        *_build_items(AssemblyPart.ORDINARY, *_ORDINARY),
        *_build_items(AssemblyPart.EXTRAORDINARY, *_EXTRAORDINARY),
    ),
    MeetingKind.BOARD: _build_items(
        AssemblyPart.ORDINARY,
        (N_("Admissions and departures"), N_("Secretary"), Ballot.OPEN, AgendaSubject.ADMISSIONS),
        (N_("State of the accounts and of the dues"), N_("Treasurer"), Ballot.NONE, AgendaSubject.OTHER),
        (N_("Projects and events"), "", Ballot.NONE, AgendaSubject.OTHER),
        (N_("Date of the next meeting"), "", Ballot.NONE, AgendaSubject.OTHER),
        _OTHER_BUSINESS,
    ),
    MeetingKind.BUREAU: _build_items(
        AssemblyPart.ORDINARY,
        (N_("Current business"), "", Ballot.NONE, AgendaSubject.OTHER),
        (N_("Preparation of the next board"), N_("Secretary"), Ballot.NONE, AgendaSubject.OTHER),
        _OTHER_BUSINESS,
    ),
    MeetingKind.COMMISSION: _build_items(
        AssemblyPart.ORDINARY, (N_("Progress of the work"), "", Ballot.NONE, AgendaSubject.OTHER), _OTHER_BUSINESS
    ),
}
