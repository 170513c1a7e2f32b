"""Suggest agenda items: minutes to approve, open decisions, unvoted items and co-options."""

from __future__ import annotations

from datetime import timedelta

from sqlalchemy import select
from sqlalchemy.orm import Session

from secretariat.core.field_copying_and_validation import copy_fields
from secretariat.core.i18n import _, ngettext
from secretariat.core.locale_formatting import format_date
from secretariat.db.unit_of_work import WriteUnit
from secretariat.features.association.rules import MeetingKind
from secretariat.features.committees.models import Mandate
from secretariat.features.committees.queries import load_mandate_rows
from secretariat.features.committees.rules import CommitteeKind, MandateOrigin
from secretariat.features.meetings import queries as meeting_queries
from secretariat.features.meetings.decisions.queries import load_earlier_open_decisions
from secretariat.features.meetings.decisions.service import format_decision_line
from secretariat.features.meetings.models import Meeting, MeetingAgendaItem, MeetingMinutes
from secretariat.features.meetings.planning.rows import AgendaSuggestion
from secretariat.features.meetings.planning.rules.default_agendas import PREVIOUS_MINUTES, AgendaSuggestionKind
from secretariat.features.meetings.queries.applicable_statutes import requires_minutes_approval
from secretariat.features.meetings.rules import AssemblyPart, Ballot, MeetingState, MinutesState
from secretariat.features.meetings.rules.subjects_and_standard_resolutions import (
    AgendaSubject,
    get_standard_resolution_text,
)
from secretariat.features.meetings.text import OF_MEETING
from secretariat.features.meetings.voting.models import Election, Resolution
from secretariat.features.meetings.voting.rules.enums import ResolutionState
from secretariat.features.meetings.voting.service.election_closing import end_started_elections

_UNAPPROVED_STATES = (MinutesState.DRAFT, MinutesState.SIGNED)
_UNDECIDED = frozenset({ResolutionState.PENDING, ResolutionState.OPEN, ResolutionState.NOT_PUT})
_LOOKBACK_PERIOD = timedelta(days=3 * 366)


def load_agenda_suggestions(session: Session, meeting: Meeting) -> tuple[AgendaSuggestion, ...]:
    """Load the items left by earlier meetings: minutes, decisions, unvoted items, then co-options."""
    approvals, ratifications = _suggest_approvals(session, meeting), _suggest_ratifications(session, meeting)
    suggested_keys = {suggestion.about for suggestion in (*approvals, *ratifications)}
    carried = (
        suggestion for suggestion in _suggest_unvoted_items(session, meeting) if suggestion.about not in suggested_keys
    )
    return (*approvals, *_suggest_follow_up(session, meeting), *carried, *ratifications)


def apply_vote_results(unit: WriteUnit, meeting: Meeting) -> None:
    """Apply a meeting's votes to committees: close its elections and ratify adopted co-options."""
    end_started_elections(unit, meeting)
    adopted = load_adopted_item_keys(unit.session, meeting)
    for suggestion in _suggest_ratifications(unit.session, meeting):
        if adopted & {suggestion.about, suggestion.title}:
            unit.get(Mandate, int(suggestion.key.rpartition(":")[2])).ratified_on = meeting.held_on


def load_adopted_item_keys(session: Session, meeting: Meeting) -> set[str]:
    """Return a key per adopted resolution: the ``about`` of its agenda item, else its title.

    ``about`` identifies an accepted suggestion even after the item was renamed.
    """
    query = (
        select(MeetingAgendaItem.about, Resolution.title)
        .outerjoin_from(Resolution, MeetingAgendaItem, Resolution.agenda_item_id == MeetingAgendaItem.id)
        .where(Resolution.meeting_id == meeting.id, Resolution.state == ResolutionState.ADOPTED)
    )
    return {about or title for about, title in session.execute(query)}


def _suggest_approvals(session: Session, meeting: Meeting) -> list[AgendaSuggestion]:
    """Suggest approving the committee's pending minutes, including unwritten ones of its last meeting."""
    earlier_meetings = _load_earlier_meetings(session, meeting)
    waiting = [
        earlier
        for rank, earlier in enumerate(earlier_meetings)
        if (earlier.minutes_state in _UNAPPROVED_STATES or (rank == 0 and earlier.minutes_state is MinutesState.NONE))
        and requires_minutes_approval(session, earlier, meeting.held_on)
        and session.scalar(select(MeetingMinutes.approved_on).where(MeetingMinutes.meeting_id == earlier.id)) is None
    ]
    return [
        AgendaSuggestion(
            key=f"{AgendaSuggestionKind.APPROVAL.value}:{earlier.id}",
            kind=AgendaSuggestionKind.APPROVAL,
            title=_(
                "Approval of the minutes {of_meeting} of {date}",
                of_meeting=_(OF_MEETING[earlier.kind]),
                date=format_date(earlier.held_on),
            ),
            subject=AgendaSubject.MINUTES,
            about=f"{AgendaSuggestionKind.APPROVAL.value}:{earlier.id}",
            details=get_standard_resolution_text(AgendaSubject.MINUTES, meeting.kind),
            why=earlier.reference,
            presenter=_(PREVIOUS_MINUTES.presenter),
            ballot=Ballot.OPEN,
            part=AssemblyPart.ORDINARY,
        )
        for earlier in reversed(waiting)
    ]


def _load_earlier_meetings(session: Session, meeting: Meeting) -> list[Meeting]:
    """Load the closed meetings of the same committee in the previous three years, latest first."""
    query = select(Meeting).where(
        Meeting.body_id == meeting.body_id,
        Meeting.id != meeting.id,
        Meeting.state == MeetingState.CLOSED,
        Meeting.held_on < meeting.held_on,
        Meeting.held_on > meeting.held_on - _LOOKBACK_PERIOD,
    )
    return list(session.scalars(query.order_by(Meeting.held_on.desc(), Meeting.starts.desc(), Meeting.id.desc())))


def _suggest_follow_up(session: Session, meeting: Meeting) -> list[AgendaSuggestion]:
    rows = load_earlier_open_decisions(session, meeting)
    if not rows:
        return []
    return [
        AgendaSuggestion(
            key=AgendaSuggestionKind.FOLLOW_UP.value,
            kind=AgendaSuggestionKind.FOLLOW_UP,
            about=AgendaSuggestionKind.FOLLOW_UP.value,
            title=_("Follow-up of decisions"),
            details="\n".join(format_decision_line(row) for row in rows),
            why=ngettext("{count} open decision", "{count} open decisions", len(rows)),
            presenter="",
            ballot=Ballot.NONE,
            part=AssemblyPart.ORDINARY,
        )
    ]


def _suggest_unvoted_items(session: Session, meeting: Meeting) -> list[AgendaSuggestion]:
    """Suggest the items left unvoted at the last meeting, unless another agenda took them over."""
    last = next(iter(_load_earlier_meetings(session, meeting)), None)
    if last is None:
        return []
    states: dict[int, list[ResolutionState]] = {}
    query = select(Resolution.agenda_item_id, Resolution.state).where(Resolution.meeting_id == last.id)
    for item_id, state in session.execute(query):
        states.setdefault(item_id or 0, []).append(state)
    decided = any(state not in _UNDECIDED for item_states in states.values() for state in item_states)
    elections = dict(
        session.execute(select(Election.agenda_item_id, Election.is_closed).where(Election.meeting_id == last.id)).all()
    )
    carried_ids = set(
        session.scalars(select(MeetingAgendaItem.carried_from_id).where(MeetingAgendaItem.carried_from_id.is_not(None)))
    )
    suggestions = []
    for item in meeting_queries.load_agenda_records(session, last.id):
        voted = states.get(item.id)
        is_left = (
            all(state in _UNDECIDED for state in voted)
            if voted
            # If no vote of that meeting was recorded, unvoted items cannot be identified.
            else decided and item.ballot is not Ballot.NONE and not elections.get(item.id, False)
        )
        if is_left and item.id not in carried_ids:
            suggestions.append(
                copy_fields(
                    AgendaSuggestion,
                    item,
                    key=f"{AgendaSuggestionKind.CARRIED.value}:{item.id}",
                    kind=AgendaSuggestionKind.CARRIED,
                    why=_("not voted on {date}", date=format_date(last.held_on)),
                    part=item.part if meeting.kind is MeetingKind.MIXED else AssemblyPart.ORDINARY,
                    item_id=item.id,
                )
            )
    return suggestions


def _suggest_ratifications(session: Session, meeting: Meeting) -> list[AgendaSuggestion]:
    """Suggest the board co-options that an ordinary assembly has to ratify (CA-4)."""
    if meeting.kind not in (MeetingKind.ORDINARY, MeetingKind.MIXED):
        return []
    return [
        AgendaSuggestion(
            key=f"{AgendaSuggestionKind.RATIFICATION.value}:{row.id}",
            kind=AgendaSuggestionKind.RATIFICATION,
            title=_(
                "Ratification of the co-option of {name}, in place of {former}", name=row.person, former=row.replaces
            )
            if row.replaces
            else _("Ratification of the co-option of {name}", name=row.person),
            subject=AgendaSubject.RATIFICATION,
            about=f"{AgendaSuggestionKind.RATIFICATION.value}:{row.id}",
            details=get_standard_resolution_text(AgendaSubject.RATIFICATION, meeting.kind),
            why=_("co-opted on {date}", date=format_date(row.starts_on)),
            presenter="",
            ballot=Ballot.OPEN,
            part=AssemblyPart.ORDINARY,
        )
        for row in sorted(load_mandate_rows(session, meeting.held_on), key=lambda row: (row.starts_on, row.id))
        if row.origin is MandateOrigin.CO_OPTED
        and row.ratified_on is None
        and row.body_kind is CommitteeKind.BOARD
        and row.starts_on <= meeting.held_on
        and (row.ended_on is None or row.ended_on >= meeting.held_on)
    ]
