"""Type up an election after its meeting, or remove a result that was typed up."""

from __future__ import annotations

from secretariat.core.i18n import N_
from secretariat.features.association.base_service import query_method
from secretariat.features.meetings.minutes.mutations import lock_unsigned_meeting, replace_awaited_reference
from secretariat.features.meetings.minutes.service.service_base import MinutesServiceBase
from secretariat.features.meetings.minutes.service.vote_removal import (
    load_item_votes,
    remove_typed_up_election,
    remove_typed_up_resolution,
)
from secretariat.features.meetings.models.meetings import MeetingAgendaItem
from secretariat.features.meetings.models.voting import Election, Resolution
from secretariat.features.meetings.offices.commands import TypeUpElection
from secretariat.features.meetings.offices.queries import load_election_choices
from secretariat.features.meetings.offices.recording import record_election
from secretariat.features.meetings.offices.statements import load_election_statements
from secretariat.features.meetings.queries.meetings import load_minutes_record
from secretariat.features.meetings.rules.minutes_structure import MinutesEntryKind, build_entry_key
from secretariat.features.meetings.rules.states import Ballot, MeetingState
from secretariat.features.meetings.voting.service.service_base import VoteStateError


class TypedUpActions(MinutesServiceBase):
    """Record elections from the minutes. Methods raise ``MinutesLockedError`` once the minutes are finished."""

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

            if load_minutes_record(unit.session, meeting.id) is not None:
                key = build_entry_key(MinutesEntryKind.ELECTION, election.id)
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
                remove_typed_up_resolution(unit, unit.get(Resolution, resolution_id))
            if election_id is not None:
                remove_typed_up_election(unit, meeting, unit.get(Election, election_id))

            if item_id is not None:
                resolutions, elections = load_item_votes(unit, item_id)
                if not resolutions and not elections:
                    item = unit.get(MeetingAgendaItem, item_id)
                    item.is_dropped = item.is_dropped or item.ballot is not Ballot.NONE
                    item.ballot = Ballot.NONE

            if meeting.state is not MeetingState.OPEN:
                self._touch_minutes(unit, meeting)
