"""Define the user's actions that prepare a meeting: deadlines, calendar, suggested items and second meeting."""

from __future__ import annotations

from collections.abc import Sequence
from pathlib import Path

from secretariat.core.errors import UserError
from secretariat.core.i18n import N_, document_language
from secretariat.core.locale_formatting import format_long_date
from secretariat.features.association import queries as association_queries
from secretariat.features.association.base_service import BaseService, today_query_method
from secretariat.features.meetings.models.meetings import Meeting
from secretariat.features.meetings.planning import queries
from secretariat.features.meetings.planning.agenda_creation import insert_suggestions
from secretariat.features.meetings.planning.agenda_suggestions import filter_not_on_agenda, load_agenda_suggestions
from secretariat.features.meetings.planning.calendar_export import build_calendar_entries
from secretariat.features.meetings.planning.commands import AcceptAgendaSuggestions, CallSecondMeeting
from secretariat.features.meetings.planning.rows import AgendaSuggestion, MeetingPlan, SecondMeetingWindow
from secretariat.features.meetings.planning.service.reconvene_after_failed_quorum import create_second_meeting
from secretariat.features.meetings.queries.meetings import load_agenda_records
from secretariat.features.meetings.rules.states import SERIES, MeetingState, format_meeting_reference
from secretariat.features.meetings.service_base import check_agenda_not_fixed, check_meeting_editable
from secretariat.features.meetings.text.meeting_phrases import format_article
from secretariat.formats.icalendar_writer import write_calendar


class NoSuggestionError(UserError):
    """None of the chosen items is still suggested for the agenda."""


class NoSecondMeetingError(UserError):
    """The quorum did not fail, or a second meeting was already called."""


class SecondMeetingTooEarlyError(UserError):
    """The date of the second meeting is earlier than the statutes allow."""


class MeetingPlanningService(BaseService):
    """Compute deadlines, suggest agenda items and call second meetings."""

    plans = today_query_method(queries.load_upcoming_plans)

    def plan(self, meeting_id: int) -> MeetingPlan:
        """Return the deadlines of a meeting and the agenda items that still need preparing."""
        with self._store.read() as unit:
            return queries.load_meeting_plan(unit.session, unit.get(Meeting, meeting_id), self._today(unit))

    @document_language()
    def export_calendar(self, target: Path, meeting_ids: Sequence[int] | None = None) -> int:
        """Write meetings and their deadlines to an ``.ics`` file and return the number of entries.

        Without ``meeting_ids`` the upcoming meetings are exported.
        """
        with self._store.read() as unit:
            today = self._today(unit)
            if meeting_ids is None:
                meetings = queries.load_upcoming_meetings(unit.session, today)
            else:
                meetings = [unit.get(Meeting, meeting_id) for meeting_id in meeting_ids]

            association = association_queries.load_association_detail(unit.session)
            entries = []
            for meeting in meetings:
                plan = queries.load_meeting_plan(unit.session, meeting, today)
                agenda = [item.title for item in load_agenda_records(unit.session, meeting.id)]
                entries += build_calendar_entries(
                    meeting, plan, agenda, association_key=association.card_key, changed_at=self._store.clock.now()
                )

        write_calendar(target, entries, name=association.name)
        return len(entries)

    def agenda_suggestions(self, meeting_id: int) -> tuple[AgendaSuggestion, ...]:
        """Return the items suggested from earlier meetings that are not on the agenda yet."""
        with self._store.read() as unit:
            meeting = unit.get(Meeting, meeting_id)
            return tuple(filter_not_on_agenda(unit, meeting, load_agenda_suggestions(unit.session, meeting)))

    def accept_suggestions(self, command: AcceptAgendaSuggestions) -> int:
        """Insert the chosen suggestions into the agenda and return their number.

        Raises ``NoSuggestionError`` if none of them is still suggested, and ``MeetingEndedError``,
        ``MinutesLockedError`` or ``AgendaFixedError`` if the agenda can no longer change.
        """
        with self._store.write() as unit:
            meeting = unit.get(Meeting, command.meeting_id)
            check_meeting_editable(meeting)
            check_agenda_not_fixed(meeting)

            suggestions = load_agenda_suggestions(unit.session, meeting)
            chosen = [
                suggestion
                for suggestion in filter_not_on_agenda(unit, meeting, suggestions)
                if suggestion.key in command.keys
            ]
            if not chosen:
                raise NoSuggestionError(N_("These items are already on the agenda."))

            unit.label(
                N_("Agenda item “{title}” added") if len(chosen) == 1 else N_("{count} agenda items added"),
                title=chosen[0].title,
                count=len(chosen),
            )
            insert_suggestions(unit, meeting, chosen, suggestions)
            return len(chosen)

    def second_meeting_window(self, meeting_id: int) -> SecondMeetingWindow:
        """Return the dates on which a second meeting may be held after a failed quorum."""
        with self._store.read() as unit:
            return queries.load_second_meeting_window(unit.session, unit.get(Meeting, meeting_id), self._today(unit))

    def call_second_meeting(self, command: CallSecondMeeting) -> int:
        """Create the second meeting after a failed quorum and return its id.

        Raises ``NoSecondMeetingError`` if the quorum did not fail or a second meeting exists, and
        ``SecondMeetingTooEarlyError`` for a date earlier than the statutes allow (AG-11).
        """
        assert command.held_on is not None
        with self._store.write() as unit:
            first = unit.get(Meeting, command.meeting_id)
            unit.label(N_("{title}: second meeting created"), title=first.title)

            if first.state is not MeetingState.QUORUM_FAILED:
                raise NoSecondMeetingError(
                    N_(
                        "A second convocation is only possible if the quorum was not reached. This is not the "
                        "case for “{title}”."
                    ),
                    title=first.title,
                )

            window = queries.load_second_meeting_window(unit.session, first, self._today(unit))
            if window.meeting_id is not None:
                raise NoSecondMeetingError(N_("“{title}” has already been convened a second time."), title=first.title)
            if command.held_on < window.earliest_on:
                if window.article:
                    message = N_("The second meeting cannot be held before {date} ({article}). Choose another date.")
                else:
                    message = N_("The second meeting cannot be held before {date}. Choose another date.")
                raise SecondMeetingTooEarlyError(
                    message,
                    date=format_long_date(window.earliest_on),
                    article=format_article(window.article),
                )

            year = command.held_on.year
            number = unit.take_number(f"meeting-{year}-{SERIES[first.kind]}")
            reference = format_meeting_reference(first.kind, year, number)
            return create_second_meeting(unit, first, reference, command.held_on, command.starts or first.starts).id
