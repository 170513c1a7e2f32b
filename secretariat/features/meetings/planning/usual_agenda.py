"""Load what a new meeting starts from: the items of the last one of its kind, or else the standard ones."""

from __future__ import annotations

from dataclasses import replace

from sqlalchemy import select
from sqlalchemy.orm import Session

from secretariat.core.i18n import _
from secretariat.features.association import queries as association_queries
from secretariat.features.association.rules import ASSEMBLIES, MeetingKind
from secretariat.features.association.rules.financial_years import FinancialYears
from secretariat.features.meetings.models.meetings import Meeting, MeetingAgendaItem
from secretariat.features.meetings.planning import queries
from secretariat.features.meetings.planning.rules.agenda_years import compute_agenda_years, move_years
from secretariat.features.meetings.planning.rules.default_agendas import (
    CLUB_AGENDAS,
    DEFAULT_AGENDAS,
    PREVIOUS_MINUTES,
    DefaultAgendaItem,
)
from secretariat.features.meetings.planning.rules.suggestion_keys import AgendaSuggestionKind
from secretariat.features.meetings.queries.applicable_statutes import requires_minutes_approval
from secretariat.features.meetings.queries.meetings import (
    load_agenda_records,
    load_committee_name,
    load_meeting_statutes,
    load_minutes_record,
)
from secretariat.features.meetings.rules.agenda_subjects import AgendaSubject, get_default_ballot
from secretariat.features.meetings.rules.agenda_titles import guess_subject, read_heading_titles
from secretariat.features.meetings.rules.standard_resolutions import get_standard_resolution_text, omit_standard_text
from secretariat.features.meetings.rules.states import Ballot, MeetingState
from secretariat.features.meetings.voting.subject_questions import ASKED_SUBJECTS


def load_usual_items(session: Session, meeting: Meeting) -> list[DefaultAgendaItem]:
    """Load the items with which a new meeting starts. No figure and no debate comes from the last meeting."""
    query = select(Meeting).where(
        Meeting.kind == meeting.kind,
        Meeting.committee_id == meeting.committee_id,
        Meeting.held_on < meeting.held_on,
        Meeting.state != MeetingState.CANCELLED,
    )
    last = session.scalar(query.order_by(Meeting.held_on.desc(), Meeting.id.desc()).limit(1))
    last_items = [] if last is None else _load_agenda_items(session, last) or _load_heading_items(session, last)
    if last is None or not last_items:
        return _load_standard_items(session, meeting)

    # A co-option names a person, and an approval names a date: neither comes back.
    items = [
        replace(item, title=move_years(item.title, last.held_on, meeting.held_on))
        for item in last_items
        if item.subject not in (AgendaSubject.RATIFICATION, AgendaSubject.MINUTES)
    ]
    # A change of statutes or of address is made once. Only the standard item, if this kind has one, takes its place.
    if first := next((item for item in items if item.subject in ASKED_SUBJECTS), None):
        standard = [item for item in _load_standard_items(session, meeting) if item.subject in ASKED_SUBJECTS]
        index = items.index(first)
        items[index:] = [*standard, *(item for item in items[index:] if item.subject not in ASKED_SUBJECTS)]
    if approval := next((item for item in last_items if item.subject is AgendaSubject.MINUTES), None):
        is_of_notes = "rendu" in approval.title.casefold()
        title = _("Approval of the previous meeting notes") if is_of_notes else _("Approval of the previous minutes")
        items.insert(0, replace(approval, title=title, part=last_items[0].part))
    return items


def _load_agenda_items(session: Session, last: Meeting) -> list[DefaultAgendaItem]:
    records = load_agenda_records(session, last.id)
    return [_copy_item(record) for record in records if record.about != AgendaSuggestionKind.FOLLOW_UP]


def _copy_item(record: MeetingAgendaItem) -> DefaultAgendaItem:
    """Copy an agenda item. Its text is kept only if it is a standard one, which holds no figure."""
    details = "" if omit_standard_text(record.details) else record.details
    return DefaultAgendaItem(
        title=record.title, details=details, ballot=record.ballot, subject=record.subject, part=record.part
    )


def _load_heading_items(session: Session, last: Meeting) -> list[DefaultAgendaItem]:
    """Load the headings of a meeting's minutes as items. An assembly votes on those that name a usual subject."""
    minutes = load_minutes_record(session, last.id)
    is_secret = load_meeting_statutes(session, last).elections_are_secret

    items = []
    for title in read_heading_titles(minutes.body if minutes else ""):
        subject = guess_subject(title)
        ballot = Ballot.NONE
        if last.kind in ASSEMBLIES and subject is not AgendaSubject.OTHER:
            ballot = get_default_ballot(subject, Ballot.OPEN, elections_are_secret=is_secret)
        items.append(DefaultAgendaItem(title=title, ballot=ballot, subject=subject))
    return items


def _load_standard_items(session: Session, meeting: Meeting) -> list[DefaultAgendaItem]:
    association = association_queries.load_association_detail(session)
    seasons = FinancialYears.from_settings(association.year_kind, association.year_start_month, ())
    is_secret = load_meeting_statutes(session, meeting).elections_are_secret

    is_club = not association.member_kind.has_organisations
    standard = list((CLUB_AGENDAS if is_club else DEFAULT_AGENDAS)[meeting.kind])
    if not is_club and _approves_unrecorded_minutes(session, meeting):
        standard.insert(0, PREVIOUS_MINUTES)

    committee = load_committee_name(session, meeting)
    items = []
    for item in standard:
        is_financial = item.subject in (AgendaSubject.ACCOUNTS, AgendaSubject.BUDGET)
        years = compute_agenda_years(association.financial_years if is_financial else seasons, meeting.held_on)
        title = _(item.title, **years).strip()
        details = get_standard_resolution_text(item.subject, meeting.kind, title, committee=committee)
        ballot = get_default_ballot(item.subject, item.ballot, elections_are_secret=is_secret)
        items.append(replace(item, title=title, details=details, ballot=ballot))
    return items


def _approves_unrecorded_minutes(session: Session, meeting: Meeting) -> bool:
    """Return whether an assembly must approve the minutes of a previous one, although none is recorded."""
    return (
        requires_minutes_approval(session, meeting, meeting.held_on)
        and meeting.kind in (MeetingKind.ORDINARY, MeetingKind.MIXED)
        and not queries.has_earlier_meeting(session, meeting)
    )
