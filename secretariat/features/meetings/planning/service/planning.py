"""Plan meetings: deadlines, calendar export, agenda suggestions and second convocation."""

from __future__ import annotations

from collections.abc import Sequence
from datetime import date, timedelta
from pathlib import Path

from sqlalchemy import select
from sqlalchemy.orm import Session

from secretariat.core.errors import UserError
from secretariat.core.field_copying import copy_fields
from secretariat.core.i18n import N_, _, document_language, ngettext
from secretariat.core.locale_formatting import format_date, format_long_date
from secretariat.db.unit_of_work import ReadUnit, WriteUnit
from secretariat.features.association import queries as association_queries
from secretariat.features.association.base_service import BaseService
from secretariat.features.association.rules import ASSEMBLIES, MeetingKind
from secretariat.features.association.rules.financial_years import FinancialYears
from secretariat.features.committees.models import Mandate
from secretariat.features.committees.queries.mandates import load_mandate_rows
from secretariat.features.committees.rows import MandateRow
from secretariat.features.committees.rules import CommitteeKind, MandateOrigin
from secretariat.features.meetings.decisions.queries import load_earlier_tasks
from secretariat.features.meetings.decisions.text import format_task_line
from secretariat.features.meetings.models.meetings import Meeting, MeetingAgendaItem, MeetingMinutes
from secretariat.features.meetings.models.voting import Election, Resolution
from secretariat.features.meetings.planning import queries
from secretariat.features.meetings.planning.agenda_numbering import renumber_agenda_items
from secretariat.features.meetings.planning.approval_items import find_approving_meeting
from secretariat.features.meetings.planning.calendar_export import build_calendar_entries
from secretariat.features.meetings.planning.commands import AcceptAgendaSuggestions, CallSecondMeeting
from secretariat.features.meetings.planning.rows import AgendaSuggestion, MeetingPlan, SecondMeetingWindow
from secretariat.features.meetings.planning.rules import (
    CLUB_AGENDAS,
    DEFAULT_AGENDAS,
    PREVIOUS_MINUTES,
    AgendaSuggestionKind,
    build_suggestion_key,
    compute_agenda_years,
)
from secretariat.features.meetings.planning.service.reconvene_after_failed_quorum import create_second_meeting
from secretariat.features.meetings.queries.applicable_statutes import requires_minutes_approval
from secretariat.features.meetings.queries.meetings import load_agenda_records, load_meeting_statutes
from secretariat.features.meetings.rules.agenda_subjects import AgendaSubject, get_default_ballot
from secretariat.features.meetings.rules.standard_resolutions import get_standard_resolution_text
from secretariat.features.meetings.rules.states import (
    SERIES,
    AssemblyPart,
    Ballot,
    MeetingState,
    MinutesState,
    format_meeting_reference,
)
from secretariat.features.meetings.rules.vote_enums import ResolutionState
from secretariat.features.meetings.service_base import check_agenda_not_fixed, check_meeting_editable
from secretariat.features.meetings.text.meeting_phrases import OF_MEETING, format_article
from secretariat.features.meetings.voting.service.election_results import end_started_elections
from secretariat.formats.icalendar_writer import write_calendar

_UNAPPROVED_STATES = (MinutesState.DRAFT, MinutesState.SIGNED, MinutesState.SEALED)
_APPROVAL_DAYS = 2 * 366  # Older minutes are left alone, or entering the rule would put them all on the agenda.
_UNDECIDED = frozenset({ResolutionState.PENDING, ResolutionState.OPEN, ResolutionState.NOT_PUT})
_LOOKBACK_PERIOD = timedelta(days=3 * 366)
_MAX_UPCOMING_MEETINGS = 12


def load_agenda_suggestions(session: Session, meeting: Meeting) -> tuple[AgendaSuggestion, ...]:
    """Load the items left by earlier meetings: minutes, tasks, unvoted items, then co-options."""
    approvals = _suggest_approvals(session, meeting)
    ratifications = _suggest_ratifications(session, meeting)
    suggested_keys = {suggestion.about for suggestion in (*approvals, *ratifications)}
    carried = (
        suggestion for suggestion in _suggest_unvoted_items(session, meeting) if suggestion.about not in suggested_keys
    )
    return (*approvals, *_suggest_follow_up(session, meeting), *carried, *ratifications)


def apply_vote_results(unit: WriteUnit, meeting: Meeting) -> None:
    """Apply a meeting's votes to committees: close its elections and ratify adopted co-options."""
    end_started_elections(unit, meeting)

    adopted = load_adopted_item_keys(unit.session, meeting)
    for mandate in _load_co_options_to_ratify(unit.session, meeting):
        suggestion = _build_ratification_suggestion(meeting, mandate)
        if suggestion.about in adopted or suggestion.title in adopted:
            unit.get(Mandate, mandate.id).ratified_on = meeting.held_on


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
    waiting = []
    for rank, earlier in enumerate(_load_earlier_meetings(session, meeting)):
        is_last = rank == 0
        is_unwritten = earlier.minutes_state is MinutesState.NONE
        has_minutes_due = earlier.minutes_state in _UNAPPROVED_STATES or (is_last and is_unwritten)
        is_recent = is_last or (meeting.held_on - earlier.held_on).days <= _APPROVAL_DAYS
        if has_minutes_due and is_recent and _awaits_approval(session, earlier, meeting.held_on):
            waiting.append(earlier)

    return [_build_approval_suggestion(meeting, earlier) for earlier in reversed(waiting)]


def _awaits_approval(session: Session, meeting: Meeting, on: date) -> bool:
    """Return whether a meeting's minutes need an approval that was neither voted nor recorded by hand."""
    if not requires_minutes_approval(session, meeting, on) or find_approving_meeting(session, meeting) is not None:
        return False
    return session.scalar(select(MeetingMinutes.approved_on).where(MeetingMinutes.meeting_id == meeting.id)) is None


def _build_approval_suggestion(meeting: Meeting, earlier: Meeting) -> AgendaSuggestion:
    key = build_suggestion_key(AgendaSuggestionKind.APPROVAL, earlier.id)
    return AgendaSuggestion(
        key=key,
        kind=AgendaSuggestionKind.APPROVAL,
        title=_(
            "Approval of the minutes {of_meeting} of {date}",
            of_meeting=_(OF_MEETING[earlier.kind]),
            date=format_date(earlier.held_on),
        ),
        subject=AgendaSubject.MINUTES,
        about=key,
        details=get_standard_resolution_text(AgendaSubject.MINUTES, meeting.kind),
        why=earlier.title,
        ballot=Ballot.OPEN,
        part=AssemblyPart.ORDINARY,
    )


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
    tasks = [task for task, _since in load_earlier_tasks(session, meeting) if task.done_at is None]
    if not tasks:
        return []
    return [
        AgendaSuggestion(
            key=AgendaSuggestionKind.FOLLOW_UP.value,
            kind=AgendaSuggestionKind.FOLLOW_UP,
            about=AgendaSuggestionKind.FOLLOW_UP.value,
            title=_("Follow-up of decisions"),
            details="\n".join(format_task_line(task) for task in tasks),
            why=ngettext("{count} task", "{count} tasks", len(tasks)),
            ballot=Ballot.NONE,
            part=AssemblyPart.ORDINARY,
        )
    ]


def _suggest_unvoted_items(session: Session, meeting: Meeting) -> list[AgendaSuggestion]:
    """Suggest the items left unvoted at the last meeting, unless another agenda took them over."""
    last = next(iter(_load_earlier_meetings(session, meeting)), None)
    if last is None:
        return []

    states: dict[int | None, list[ResolutionState]] = {}
    query = select(Resolution.agenda_item_id, Resolution.state).where(Resolution.meeting_id == last.id)
    for item_id, state in session.execute(query):
        states.setdefault(item_id, []).append(state)
    has_decided_vote = any(state not in _UNDECIDED for item_states in states.values() for state in item_states)

    elections = dict(
        session.execute(select(Election.agenda_item_id, Election.is_closed).where(Election.meeting_id == last.id)).all()
    )
    carried_ids = set(
        session.scalars(select(MeetingAgendaItem.carried_from_id).where(MeetingAgendaItem.carried_from_id.is_not(None)))
    )

    suggestions = []
    for item in load_agenda_records(session, last.id):
        vote_states = states.get(item.id)
        if vote_states:
            is_left = all(state in _UNDECIDED for state in vote_states)
        else:
            # If no vote of that meeting was recorded, unvoted items cannot be identified.
            is_left = has_decided_vote and item.ballot is not Ballot.NONE and not elections.get(item.id, False)
        if is_left and item.id not in carried_ids:
            suggestions.append(
                copy_fields(
                    AgendaSuggestion,
                    item,
                    key=build_suggestion_key(AgendaSuggestionKind.CARRIED, item.id),
                    kind=AgendaSuggestionKind.CARRIED,
                    why=_("not voted on {date}", date=format_date(last.held_on)),
                    part=item.part if meeting.kind is MeetingKind.MIXED else AssemblyPart.ORDINARY,
                    item_id=item.id,
                )
            )
    return suggestions


def _format_ratification_title(name: str, former: str) -> str:
    if former:
        return _("Ratification of the co-option of {name}, in place of {former}", name=name, former=former)
    return _("Ratification of the co-option of {name}", name=name)


def _suggest_ratifications(session: Session, meeting: Meeting) -> list[AgendaSuggestion]:
    mandates = _load_co_options_to_ratify(session, meeting)
    return [_build_ratification_suggestion(meeting, mandate) for mandate in mandates]


def _load_co_options_to_ratify(session: Session, meeting: Meeting) -> list[MandateRow]:
    """Load the board co-options that an ordinary assembly has to ratify, oldest first (CA-4)."""
    if meeting.kind not in (MeetingKind.ORDINARY, MeetingKind.MIXED):
        return []

    co_options = []
    for row in load_mandate_rows(session, meeting.held_on):
        is_on_board = row.body_kind is CommitteeKind.BOARD and row.is_sitting
        if is_on_board and row.origin is MandateOrigin.CO_OPTED and row.ratified_on is None:
            co_options.append(row)
    return sorted(co_options, key=lambda row: (row.starts_on, row.id))


def _build_ratification_suggestion(meeting: Meeting, mandate: MandateRow) -> AgendaSuggestion:
    key = build_suggestion_key(AgendaSuggestionKind.RATIFICATION, mandate.id)
    return AgendaSuggestion(
        key=key,
        kind=AgendaSuggestionKind.RATIFICATION,
        title=_format_ratification_title(mandate.person, mandate.replaces),
        subject=AgendaSubject.RATIFICATION,
        about=key,
        details=get_standard_resolution_text(AgendaSubject.RATIFICATION, meeting.kind),
        why=_("co-opted on {date}", date=format_date(mandate.starts_on)),
        ballot=Ballot.OPEN,
        part=AssemblyPart.ORDINARY,
    )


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

    @document_language()
    def export_calendar(self, target: Path, meeting_ids: Sequence[int] | None = None) -> int:
        """Write meetings and their deadlines to an ``.ics`` file and return the number of entries.

        Without ``meeting_ids`` the upcoming meetings are exported.
        """
        with self._store.read() as unit:
            today = self._today(unit)
            if meeting_ids is None:
                meetings = queries.load_upcoming_meetings(unit.session, today, _MAX_UPCOMING_MEETINGS)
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
            return tuple(_filter_not_on_agenda(unit, meeting, load_agenda_suggestions(unit.session, meeting)))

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
                for suggestion in _filter_not_on_agenda(unit, meeting, suggestions)
                if suggestion.key in command.keys
            ]
            if not chosen:
                raise NoSuggestionError(N_("These items are already on the agenda."))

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


def create_default_agenda(unit: WriteUnit, meeting: Meeting, today: date) -> None:
    """Give a new meeting the default agenda of its kind, plus the items left by earlier meetings."""
    unit.session.flush()
    association = association_queries.load_association_detail(unit.session)
    seasons = FinancialYears.from_settings(association.year_kind, association.year_start_month, ())
    suggestions = load_agenda_suggestions(unit.session, meeting)

    is_club = not association.member_kind.has_organisations
    default_items = list((CLUB_AGENDAS if is_club else DEFAULT_AGENDAS)[meeting.kind])
    if meeting.kind in ASSEMBLIES and meeting.held_on < today:
        # An item without a vote asks for nothing, so it would reach the minutes without anyone confirming it.
        default_items = [item for item in default_items if item.ballot is not Ballot.NONE]

    has_approval = any(suggestion.kind is AgendaSuggestionKind.APPROVAL for suggestion in suggestions)
    if not has_approval and not is_club and _approves_unrecorded_minutes(unit.session, meeting):
        default_items.insert(0, PREVIOUS_MINUTES)

    is_secret = load_meeting_statutes(unit.session, meeting).elections_are_secret
    for position, item in enumerate(default_items, start=1):
        is_financial = item.subject in (AgendaSubject.ACCOUNTS, AgendaSubject.BUDGET)
        years = compute_agenda_years(association.financial_years if is_financial else seasons, meeting.held_on)
        title = _(item.title, **years)
        unit.add(
            MeetingAgendaItem(
                meeting_id=meeting.id,
                position=position,
                title=title,
                details=get_standard_resolution_text(item.subject, meeting.kind, title),
                ballot=get_default_ballot(item.subject, item.ballot, elections_are_secret=is_secret),
                subject=item.subject,
                part=item.part,
            )
        )

    _insert_suggestions(unit, meeting, suggestions, suggestions)


def _approves_unrecorded_minutes(session: Session, meeting: Meeting) -> bool:
    """Return whether an assembly must approve the minutes of a previous one, although none is recorded."""
    return (
        requires_minutes_approval(session, meeting, meeting.held_on)
        and meeting.kind in (MeetingKind.ORDINARY, MeetingKind.MIXED)
        and not queries.has_earlier_meeting(session, meeting)
    )


def _filter_not_on_agenda(
    unit: ReadUnit, meeting: Meeting, suggestions: Sequence[AgendaSuggestion]
) -> list[AgendaSuggestion]:
    items = load_agenda_records(unit.session, meeting.id)
    existing_keys = {item.about or item.title for item in items}  # Typed and older items are matched by title.
    carried = {item.carried_from_id for item in items}

    def is_new(suggestion: AgendaSuggestion) -> bool:
        if suggestion.item_id is not None:
            return suggestion.item_id not in carried
        return existing_keys.isdisjoint((suggestion.about, suggestion.title))

    return [suggestion for suggestion in suggestions if is_new(suggestion)]


def _insert_suggestions(
    unit: WriteUnit, meeting: Meeting, chosen: Sequence[AgendaSuggestion], suggestions: Sequence[AgendaSuggestion]
) -> None:
    """Insert suggestions at the start of the agenda, and co-options just before the elections."""
    order = {kind: rank for rank, kind in enumerate(AgendaSuggestionKind)}
    rank_by_key = {}
    for suggestion in suggestions:
        if suggestion.kind is not AgendaSuggestionKind.RATIFICATION:
            rank_by_key[suggestion.about] = order[suggestion.kind]
            rank_by_key[suggestion.title] = order[suggestion.kind]

    items = load_agenda_records(unit.session, meeting.id)
    for suggestion in sorted(chosen, key=lambda entry: order[entry.kind]):
        namesake = next(
            (existing for existing in items if existing.title == suggestion.title and existing.carried_from_id is None),
            None,
        )
        if suggestion.item_id is not None and namesake is not None:  # A recurring item is already on the agenda.
            namesake.carried_from_id = suggestion.item_id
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
            # It goes after the suggested items of its own kind and of earlier kinds.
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
