"""Plan meetings: deadlines, calendar export, agenda suggestions and second convocation."""

from __future__ import annotations

from collections.abc import Sequence
from pathlib import Path

from secretariat.core.errors import UserError
from secretariat.core.field_copying_and_validation import copy_fields
from secretariat.core.i18n import N_, _
from secretariat.core.locale_formatting import format_long_date
from secretariat.db.unit_of_work import ReadUnit, WriteUnit
from secretariat.features.association import queries as association_queries
from secretariat.features.association.base_service import BaseService
from secretariat.features.association.rules import MeetingKind
from secretariat.features.meetings import queries as meeting_queries
from secretariat.features.meetings.models import Meeting, MeetingAgendaItem
from secretariat.features.meetings.planning import queries
from secretariat.features.meetings.planning.calendar_export import build_calendar_entries
from secretariat.features.meetings.planning.commands import AcceptAgendaSuggestions, CallSecondMeeting
from secretariat.features.meetings.planning.rows import AgendaSuggestion, MeetingPlan, SecondMeetingWindow
from secretariat.features.meetings.planning.rules.default_agendas import (
    DEFAULT_AGENDAS,
    PREVIOUS_MINUTES,
    AgendaSuggestionKind,
)
from secretariat.features.meetings.planning.service.agenda_suggestions import load_agenda_suggestions
from secretariat.features.meetings.planning.service.reconvene_after_failed_quorum import create_second_meeting
from secretariat.features.meetings.rules import SERIES, AssemblyPart, Ballot, MeetingState, format_meeting_reference
from secretariat.features.meetings.rules.subjects_and_standard_resolutions import (
    get_default_ballot,
    get_standard_resolution_text,
)
from secretariat.features.meetings.service.agenda_and_documents import check_agenda_not_fixed, renumber_agenda_items
from secretariat.features.meetings.service.base_and_state_checks import check_meeting_editable
from secretariat.features.meetings.text import format_article
from secretariat.formats.icalendar_writer import write_calendar

_MAX_UPCOMING_MEETINGS = 12


class NoSuggestionError(UserError):
    """None of the chosen items is still suggested for the agenda."""


class NoSecondMeetingError(UserError):
    """The quorum did not fail, or a second meeting was already called."""


class SecondMeetingTooEarlyError(UserError):
    """The date of the second meeting is earlier than the statutes allow."""


class MeetingPlanningService(BaseService):
    """Compute deadlines, suggest agenda items and call second meetings."""

    def plan(self, meeting_id: int) -> MeetingPlan:
        """Return the deadlines of a meeting and the agenda items that still need preparing."""
        with self._store.read() as unit:
            return queries.load_meeting_plan(unit.session, unit.get(Meeting, meeting_id), self._today(unit))

    def plans(self) -> tuple[MeetingPlan, ...]:
        """Return the plans, with deadlines, of the upcoming meetings, nearest first."""
        with self._store.read() as unit:
            today = self._today(unit)
            meetings = queries.load_upcoming_meetings(unit.session, today, _MAX_UPCOMING_MEETINGS)
            return tuple(queries.load_meeting_plan(unit.session, meeting, today) for meeting in meetings)

    def export_calendar(self, target: Path, meeting_ids: Sequence[int] | None = None) -> int:
        """Write meetings and their deadlines to an ``.ics`` file and return the number of entries.

        Without ``meeting_ids`` the upcoming meetings are exported.
        """
        with self._store.read() as unit:
            today = self._today(unit)
            meetings = (
                queries.load_upcoming_meetings(unit.session, today, _MAX_UPCOMING_MEETINGS)
                if meeting_ids is None
                else [unit.get(Meeting, meeting_id) for meeting_id in meeting_ids]
            )
            association = association_queries.load_association_detail(unit.session)
            entries = [
                entry
                for meeting in meetings
                for entry in build_calendar_entries(
                    meeting,
                    queries.load_meeting_plan(unit.session, meeting, today),
                    tuple(item.title for item in meeting_queries.load_agenda_records(unit.session, meeting.id)),
                    association_key=association.card_key,
                    changed_at=self._store.clock.now(),
                )
            ]
        write_calendar(target, entries, name=association.name)
        return len(entries)

    def agenda_suggestions(self, meeting_id: int) -> tuple[AgendaSuggestion, ...]:
        """Return the items suggested from earlier meetings that are not on the agenda yet."""
        with self._store.read() as unit:
            meeting = unit.get(Meeting, meeting_id)
            return tuple(_filter_not_on_agenda(unit, meeting, load_agenda_suggestions(unit.session, meeting)))

    def accept_suggestions(self, command: AcceptAgendaSuggestions) -> int:
        """Insert the chosen suggestions into the agenda and return their number.

        Raises ``NoSuggestionError`` if none of them is still suggested.
        """
        with self._store.write("") as unit:
            meeting = unit.get(Meeting, command.meeting_id)
            check_meeting_editable(meeting)
            check_agenda_not_fixed(meeting)
            suggestions = load_agenda_suggestions(unit.session, meeting)
            chosen = [
                suggestion
                for suggestion in _filter_not_on_agenda(unit, meeting, suggestions)
                if suggestion.key in command.keys
            ]
            if not chosen:
                raise NoSuggestionError(N_("These items are on the agenda already: look at it again."))
            unit.label(
                N_("Agenda item “{title}” added") if len(chosen) == 1 else N_("{count} agenda items added"),
                title=chosen[0].title,
                count=len(chosen),
            )
            _insert_suggestions(unit, meeting, chosen, suggestions)
            return len(chosen)

    def second_meeting_window(self, meeting_id: int) -> SecondMeetingWindow:
        """Return the dates on which a second meeting may be held after a failed quorum."""
        with self._store.read() as unit:
            return queries.load_second_meeting_window(unit.session, unit.get(Meeting, meeting_id))

    def call_second_meeting(self, command: CallSecondMeeting) -> int:
        """Create the second meeting after a failed quorum and return its id.

        Raises ``NoSecondMeetingError`` or ``SecondMeetingTooEarlyError`` (AG-11).
        """
        assert command.held_on is not None
        with self._store.write("") as unit:
            first = unit.get(Meeting, command.meeting_id)
            unit.label(N_("{title}: second meeting called"), title=first.title)
            if first.state is not MeetingState.QUORUM_FAILED:
                raise NoSecondMeetingError(
                    N_("“{title}” did not fail for want of a quorum: it is not called a second time."),
                    title=first.title,
                )
            window = queries.load_second_meeting_window(unit.session, first)
            if window.meeting_id is not None:
                raise NoSecondMeetingError(N_("“{title}” was called a second time already."), title=first.title)
            if command.held_on < window.earliest_on:
                raise SecondMeetingTooEarlyError(
                    N_("The second meeting is held from {date} on ({article}): choose that day or a later one.")
                    if window.article
                    else N_("The second meeting is held from {date} on: choose that day or a later one."),
                    date=format_long_date(window.earliest_on),
                    article=format_article(window.article),
                )
            year = command.held_on.year
            number = unit.take_number(f"meeting-{year}-{SERIES[first.kind]}")
            reference = format_meeting_reference(first.kind, year, number)
            return create_second_meeting(unit, first, reference, command.held_on, command.starts or first.starts).id


def create_default_agenda(unit: WriteUnit, meeting: Meeting) -> None:
    """Give a new meeting the default agenda of its kind, plus the items left by earlier meetings."""
    unit.session.flush()
    year = meeting.held_on.year
    years = {"year": year, "past_year": year - 1, "next_year": year + 1}
    suggestions = load_agenda_suggestions(unit.session, meeting)
    default_items = list(DEFAULT_AGENDAS[meeting.kind])
    is_first = not any(suggestion.kind is AgendaSuggestionKind.APPROVAL for suggestion in suggestions)
    if (
        is_first
        and meeting.kind in (MeetingKind.ORDINARY, MeetingKind.MIXED)
        and not queries.has_earlier_meeting(unit.session, meeting)
    ):
        default_items.insert(0, PREVIOUS_MINUTES)
    is_secret = meeting_queries.load_meeting_statutes(unit.session, meeting).elections_are_secret
    for position, item in enumerate(default_items, start=1):
        unit.add(
            MeetingAgendaItem(
                meeting_id=meeting.id,
                position=position,
                title=_(item.title, **years),
                presenter=_(item.presenter) if item.presenter else "",
                details=get_standard_resolution_text(item.subject, meeting.kind),
                ballot=get_default_ballot(item.subject, item.ballot, elections_are_secret=is_secret),
                subject=item.subject,
                part=item.part,
            )
        )
    _insert_suggestions(unit, meeting, suggestions, suggestions)


def _filter_not_on_agenda(
    unit: ReadUnit, meeting: Meeting, suggestions: Sequence[AgendaSuggestion]
) -> list[AgendaSuggestion]:
    items = meeting_queries.load_agenda_records(unit.session, meeting.id)
    existing_keys = {item.about or item.title for item in items}  # Typed and older items are matched by title.
    carried = {item.carried_from_id for item in items}
    return [
        suggestion
        for suggestion in suggestions
        if (
            suggestion.item_id not in carried
            if suggestion.item_id is not None
            else existing_keys.isdisjoint((suggestion.about, suggestion.title))
        )
    ]


def _insert_suggestions(
    unit: WriteUnit, meeting: Meeting, chosen: Sequence[AgendaSuggestion], suggestions: Sequence[AgendaSuggestion]
) -> None:
    """Insert suggestions at the start of the agenda, and co-options just before the elections."""
    order = {kind: rank for rank, kind in enumerate(AgendaSuggestionKind)}
    rank_by_key = {
        name: order[entry.kind]
        for entry in suggestions
        if entry.kind is not AgendaSuggestionKind.RATIFICATION
        for name in (entry.about, entry.title)
    }
    items = meeting_queries.load_agenda_records(unit.session, meeting.id)
    for suggestion in sorted(chosen, key=lambda entry: order[entry.kind]):
        same = next(
            (existing for existing in items if existing.title == suggestion.title and existing.carried_from_id is None),
            None,
        )
        if suggestion.item_id is not None and same is not None:  # A recurring item is already on the agenda.
            same.carried_from_id = suggestion.item_id
            continue
        item = copy_fields(
            MeetingAgendaItem,
            suggestion,
            meeting_id=meeting.id,
            position=0,
            carried_from_id=suggestion.item_id,
            is_late=meeting.state is not MeetingState.DRAFT,
        )
        if suggestion.kind is AgendaSuggestionKind.RATIFICATION:
            index = _find_ratification_index(items)
        else:
            rank = order[suggestion.kind]
            index = sum(rank_by_key.get(existing.about or existing.title, len(order)) <= rank for existing in items)
        items.insert(index, item)
        items = renumber_agenda_items(items)
        unit.add(item)


def _find_ratification_index(items: Sequence[MeetingAgendaItem]) -> int:
    """Return the index of the first election, else the index after the last voted ordinary item."""
    for index, item in enumerate(items):
        if queries.is_election(item):
            return index
    ordinary = [
        index
        for index, item in enumerate(items)
        if item.part is AssemblyPart.ORDINARY and item.ballot is not Ballot.NONE
    ]
    return ordinary[-1] + 1 if ordinary else len(items)
