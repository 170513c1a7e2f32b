"""Type up elections after their meeting, and change the agenda items from the minutes."""

from __future__ import annotations

from secretariat.core.i18n import N_, _
from secretariat.db.statement_cache import load_records_by
from secretariat.db.unit_of_work import WriteUnit
from secretariat.features.association.base_service import query_method
from secretariat.features.meetings.commands import SaveAgendaItem
from secretariat.features.meetings.decisions.models import MeetingDecision
from secretariat.features.meetings.minutes.mutations import (
    get_or_create_minutes,
    lock_unsigned_meeting,
    replace_awaited_reference,
)
from secretariat.features.meetings.minutes.rules.fact_placeholders import format_fact_reference, reorder_sections
from secretariat.features.meetings.minutes.service.drafting import MinutesTextActions
from secretariat.features.meetings.models.live_meeting import LiveMeetingNote
from secretariat.features.meetings.models.meetings import Meeting, MeetingAgendaItem
from secretariat.features.meetings.models.voting import Election, OnlineBox, Resolution
from secretariat.features.meetings.offices.commands import TypeUpElection
from secretariat.features.meetings.offices.queries import (
    build_election_key,
    load_election_choices,
    load_election_statements,
)
from secretariat.features.meetings.offices.recording import RECORDED_LIVE_MESSAGE, delete_election, record_election
from secretariat.features.meetings.planning.agenda_numbering import renumber_agenda_items
from secretariat.features.meetings.queries.meetings import load_agenda_records, load_minutes_record, load_resolutions
from secretariat.features.meetings.rules.minutes_structure import MinutesEntryKind, build_entry_key
from secretariat.features.meetings.rules.states import Ballot, MeetingState
from secretariat.features.meetings.service.agenda_items import move_item, store_agenda_item
from secretariat.features.meetings.service_base import check_agenda_not_fixed
from secretariat.features.meetings.voting.queries.imported_ballots import has_imported_ballots
from secretariat.features.meetings.voting.service.resolution_records import delete_resolution
from secretariat.features.meetings.voting.service.service_base import VoteStateError


class TypedUpActions(MinutesTextActions):
    """Record elections and topics from the minutes. Methods raise ``UserError`` once the minutes are signed."""

    election_choices = query_method(load_election_choices)
    election_statements = query_method(load_election_statements)

    def type_up_election(self, command: TypeUpElection) -> int:
        """Record or correct the result of an election, with the mandates from that day, and return its id.

        Raises ``VoteStateError`` if the meeting is still to come, was cancelled or had no quorum.
        """
        with self._store.write() as unit:
            meeting = lock_unsigned_meeting(unit, command.meeting_id)
            is_planned = meeting.state in (MeetingState.DRAFT, MeetingState.CONVENED)
            is_to_come = meeting.held_on > self._today(unit) and is_planned
            if is_to_come or meeting.state in (MeetingState.QUORUM_FAILED, MeetingState.CANCELLED):
                raise VoteStateError(
                    N_("Cannot add a vote: the meeting has not taken place, was cancelled or had no quorum.")
                )

            election = record_election(unit, meeting, command)
            unit.label(N_("Result of “{title}” recorded"), title=election.title)

            # An election made by version 1.0 has a key of its own, which it loses here.
            former_key = build_election_key(election)
            election.former_ids = None
            if minutes := load_minutes_record(unit.session, meeting.id):
                key = build_election_key(election)
                minutes.body = minutes.body.replace(format_fact_reference(former_key), format_fact_reference(key))
                replace_awaited_reference(unit, meeting, election.agenda_item_id, key)
                is_at_cursor = election.agenda_item_id == command.agenda_item_id
                self._touch_minutes(unit, meeting, key, command.spot if is_at_cursor else None)
            return election.id

    def drop_result(
        self, meeting_id: int, item_id: int | None, *, resolution_id: int | None = None, election_id: int | None = None
    ) -> None:
        """Remove a vote or an election that was not recorded live, or stop awaiting one on an agenda item.

        Raises ``VoteStateError`` for a vote that was recorded live or has imported ballots.
        """
        with self._store.write(N_("Vote removed from the minutes")) as unit:
            meeting = lock_unsigned_meeting(unit, meeting_id)
            if resolution_id is not None:
                _delete_resolution(unit, unit.get(Resolution, resolution_id))
            if election_id is not None:
                _delete_election(unit, meeting, unit.get(Election, election_id))

            if item_id is not None and not any(_load_item_votes(unit, item_id)):
                item = unit.get(MeetingAgendaItem, item_id)
                item.is_dropped = item.is_dropped or item.ballot is not Ballot.NONE
                item.ballot = Ballot.NONE

            if meeting.state is not MeetingState.OPEN:
                self._touch_minutes(unit, meeting)

    def write_topic(self, command: SaveAgendaItem) -> int:
        """Add or change an agenda item, even after its meeting, and return its id."""
        with self._store.write() as unit:
            meeting = lock_unsigned_meeting(unit, command.meeting_id)
            former_position = unit.get(MeetingAgendaItem, command.item_id).position if command.item_id else None
            item = store_agenda_item(unit, meeting, command, self._today(unit))
            if former_position not in (None, item.position):  # It went to the other part.
                _follow_agenda_order(unit, meeting)
            self._touch_minutes(unit, meeting)
            return item.id

    def move_topic(self, item_id: int, position: int) -> None:
        """Move an agenda item, with its text and its votes, to a position counted from 1."""
        with self._store.write() as unit:
            item = unit.get(MeetingAgendaItem, item_id)
            meeting = lock_unsigned_meeting(unit, item.meeting_id)
            unit.label(N_("Agenda item “{title}” moved"), title=item.title)
            move_item(unit, item, position)
            _follow_agenda_order(unit, meeting)
            self._touch_minutes(unit, meeting)

    def skip_topic(self, item_id: int) -> None:
        """Note that an agenda item was not dealt with, and drop the votes that it awaited.

        Raises ``VoteStateError`` if one of its votes was recorded live or has imported ballots.
        """
        with self._store.write() as unit:
            meeting, item = _clear_item(unit, item_id, N_("Agenda item “{title}” changed"))
            item.ballot = Ballot.NONE
            item.is_dropped = True
            text = _("This item was not dealt with.")
            unit.add(LiveMeetingNote(meeting_id=meeting.id, agenda_item_id=item_id, at=unit.now, text=text))
            self._touch_minutes(unit, meeting)

    def remove_topic(self, item_id: int) -> None:
        """Delete an agenda item with the votes typed up under it. Its notes and typed text stay in the minutes.

        Raises ``VoteStateError`` if one of its votes was recorded live or has imported ballots, and
        ``AgendaFixedError`` at a second meeting.
        """
        with self._store.write() as unit:
            meeting, item = _clear_item(unit, item_id, N_("Agenda item “{title}” removed"))
            check_agenda_not_fixed(meeting)

            for note in load_records_by(unit.session, LiveMeetingNote.agenda_item_id, item_id):
                note.agenda_item_id = None
            for later in load_records_by(unit.session, MeetingAgendaItem.carried_from_id, item_id):
                later.carried_from_id = None

            unit.delete(item)
            renumber_agenda_items(load_agenda_records(unit.session, meeting.id))
            self._touch_minutes(unit, meeting)


def _load_item_votes(unit: WriteUnit, item_id: int) -> tuple[list[Resolution], list[Election]]:
    return (
        load_records_by(unit.session, Resolution.agenda_item_id, item_id),
        load_records_by(unit.session, Election.agenda_item_id, item_id),
    )


def _clear_item(unit: WriteUnit, item_id: int, label: str) -> tuple[Meeting, MeetingAgendaItem]:
    """Lock the meeting of an agenda item, label the action, and delete the item's votes and elections."""
    item = unit.get(MeetingAgendaItem, item_id)
    meeting = lock_unsigned_meeting(unit, item.meeting_id)
    unit.label(label, title=item.title)

    resolutions, elections = _load_item_votes(unit, item_id)
    for resolution in resolutions:
        if resolution.election_id is None:
            _delete_resolution(unit, resolution)
    for election in elections:
        _delete_election(unit, meeting, election)
    return meeting, item


def _delete_resolution(unit: WriteUnit, resolution: Resolution) -> None:
    """Delete a resolution and renumber the later ones, unless their numbers were announced in a live meeting."""
    if resolution.is_recorded_live or has_imported_ballots(unit.session, OnlineBox.resolution_id, resolution.id):
        raise VoteStateError(RECORDED_LIVE_MESSAGE, title=resolution.title)
    for decision in load_records_by(unit.session, MeetingDecision.resolution_id, resolution.id):
        decision.resolution_id = None
    delete_resolution(unit, resolution)


def _delete_election(unit: WriteUnit, meeting: Meeting, election: Election) -> None:
    for resolution in load_records_by(unit.session, Resolution.election_id, election.id):
        _delete_resolution(unit, resolution)
    delete_election(unit, meeting, election)


def _follow_agenda_order(unit: WriteUnit, meeting: Meeting) -> None:
    """Put the resolutions and the typed text in the order of the agenda."""
    unit.session.flush()
    item_ids: list[int | None] = [record.id for record in load_agenda_records(unit.session, meeting.id)]
    item_ids.append(None)

    # Numbers that were announced in the meeting stay.
    resolutions = load_resolutions(unit.session, meeting.id)
    if not any(vote.is_recorded_live for vote in resolutions):
        resolutions.sort(key=lambda vote: item_ids.index(vote.agenda_item_id))
        for number, vote in enumerate(resolutions, start=1):
            vote.number = number

    minutes = get_or_create_minutes(unit, meeting)
    keys = [build_entry_key(MinutesEntryKind.ITEM, id_) for id_ in item_ids]
    minutes.body = reorder_sections(minutes.body, keys)
