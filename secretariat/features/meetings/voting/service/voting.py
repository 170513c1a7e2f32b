"""Prepare and record votes and elections, with one method per user action."""

from __future__ import annotations

from dataclasses import replace

from secretariat.core.i18n import N_
from secretariat.core.questions import answering
from secretariat.db.unit_of_work import WriteUnit
from secretariat.features.association.base_service import query_method
from secretariat.features.committees.models import Committee
from secretariat.features.committees.queries.person_choices import load_organisation_names, load_person_choices
from secretariat.features.committees.rules import GOVERNING_KINDS
from secretariat.features.meetings.models.meetings import Meeting
from secretariat.features.meetings.models.voting import Election, Resolution
from secretariat.features.meetings.queries.applicable_statutes import load_statutes_for_subject
from secretariat.features.meetings.rules.agenda_subjects import SPECIAL_RULE_SUBJECTS, AgendaSubject
from secretariat.features.meetings.rules.agenda_titles import is_election_title
from secretariat.features.meetings.rules.states import AssemblyPart, MeetingState
from secretariat.features.meetings.rules.vote_keys import split_vote_key
from secretariat.features.meetings.service_base import MeetingsServiceBase, check_minutes_not_signed, lock_meeting
from secretariat.features.meetings.voting.choices import ElectedBoard, ElectionChoices, VoteChoices, VotePreview
from secretariat.features.meetings.voting.commands import RecordElection, RecordVote
from secretariat.features.meetings.voting.errors import VoteStateError
from secretariat.features.meetings.voting.queries.election_choices import load_election_choices
from secretariat.features.meetings.voting.queries.elections import (
    load_election_row,
    load_election_rows,
    load_seat_outcomes,
)
from secretariat.features.meetings.voting.queries.resolutions import (
    build_majority_rule,
    get_resolution_rule,
    load_resolution_rows,
)
from secretariat.features.meetings.voting.queries.vote_choices import load_vote_choices
from secretariat.features.meetings.voting.rows import ElectionRow
from secretariat.features.meetings.voting.rules.for_against_majority import MajorityRule
from secretariat.features.meetings.voting.seat_checks import check_candidates_eligible, check_seat_limits
from secretariat.features.meetings.voting.service.decisions import decide_votes_again
from secretariat.features.meetings.voting.service.elections import OVERRULED_KEY, add_blank_election, record_election
from secretariat.features.meetings.voting.service.previews import rehearse_election, rehearse_vote
from secretariat.features.meetings.voting.service.resolution_records import add_resolution, find_item_resolution
from secretariat.features.meetings.voting.service.resolution_results import save_vote_result
from secretariat.features.meetings.voting.service.resolutions import save_resolution
from secretariat.features.meetings.voting.service.vote_removal import (
    delete_vote,
    load_undone_mandates,
    load_unprepared_items,
)
from secretariat.features.meetings.voting.subject_questions import keep_current_subject
from secretariat.features.meetings.voting.vote_positions import place_vote


class VotingService(MeetingsServiceBase):
    """Prepare and record votes. Methods raise ``MinutesLockedError`` once the minutes are finished."""

    resolutions = query_method(load_resolution_rows)
    undone_mandates = query_method(load_undone_mandates)

    def elections(self, meeting_id: int) -> tuple[ElectionRow, ...]:
        """Load a meeting's elections with their candidates, warnings and rounds."""
        with self._store.read() as unit:
            return load_election_rows(unit.session, meeting_id, self._today(unit))

    def election(self, election_id: int) -> ElectionRow:
        with self._store.read() as unit:
            return load_election_row(unit.session, unit.get(Election, election_id), self._today(unit))

    def load_item_majorities(
        self, meeting_id: int, part: AssemblyPart, item_id: int | None = None
    ) -> dict[AgendaSubject, MajorityRule]:
        """Load the majority that an agenda item needs under each subject. One that was set by hand applies to all."""
        with self._store.read() as unit:
            meeting = unit.get(Meeting, meeting_id)
            rules = {
                subject: build_majority_rule(load_statutes_for_subject(unit.session, meeting, part, subject))
                for subject in (AgendaSubject.OTHER, *SPECIAL_RULE_SUBJECTS)
            }
            rules = dict.fromkeys(AgendaSubject, rules[AgendaSubject.OTHER]) | rules

            resolution = None if item_id is None else find_item_resolution(unit, item_id)
            if resolution is not None and resolution.item is not None:
                stored = get_resolution_rule(resolution)
                has_own_subject = resolution.subject is not resolution.item.subject
                statutes = load_statutes_for_subject(unit.session, meeting, resolution.part, resolution.subject)
                if has_own_subject or stored != build_majority_rule(statutes):
                    return dict.fromkeys(AgendaSubject, stored)
            return rules

    def vote_choices(self, meeting_id: int, resolution_id: int | None) -> VoteChoices:
        with self._store.read() as unit:
            return load_vote_choices(unit.session, meeting_id, resolution_id, self._today(unit))

    def election_choices(
        self, meeting_id: int, item_id: int | None, election_id: int | None, heading: str = ""
    ) -> ElectionChoices:
        with self._store.read() as unit:
            return load_election_choices(unit.session, meeting_id, item_id, election_id, self._today(unit), heading)

    def create_resolutions_from_agenda(self, meeting_id: int) -> tuple[int, ...]:
        """Prepare a resolution for each voted agenda item that has no resolution or election; return their ids."""
        with self._store.write() as unit:
            meeting = self._lock_for_vote(unit, meeting_id, has_result=False)
            unit.label(N_("Resolutions of “{title}” prepared from the agenda"), title=meeting.title)
            resolutions = [
                add_resolution(unit, meeting, item.id, item.title)
                for item in load_unprepared_items(unit.session, meeting_id)
                if not is_election_title(item.title)
            ]
            for resolution in resolutions:
                place_vote(unit.session, resolution)
            decide_votes_again(unit, meeting)
            return tuple(resolution.id for resolution in resolutions)

    def prepare_minutes_blocks(self, meeting_id: int) -> None:
        """Prepare a resolution or a blank election for each voted agenda item that has none, to fill in the minutes."""
        with self._store.write() as unit:
            meeting = self._lock_for_vote(unit, meeting_id, has_result=False)
            unit.label(N_("Resolutions of “{title}” prepared from the agenda"), title=meeting.title)
            for item in load_unprepared_items(unit.session, meeting_id):
                if is_election_title(item.title):
                    place_vote(unit.session, add_blank_election(unit, meeting, item))
                else:
                    place_vote(unit.session, add_resolution(unit, meeting, item.id, item.title))
            decide_votes_again(unit, meeting)

    def record_vote(self, command: RecordVote) -> int:
        """Prepare a vote for or against, or record or correct its result, and return the resolution's id."""
        with self._store.write() as unit:
            meeting = self._lock_for_vote(unit, command.meeting_id, has_result=command.has_result)
            resolution = save_resolution(unit, meeting, command, self._today(unit))
            save_vote_result(unit, meeting, resolution, command)

            message = N_("Result of “{title}” recorded") if command.has_result else N_("Vote “{title}” prepared")
            unit.label(message, title=resolution.title)
            if command.position is not None:
                decide_votes_again(unit, meeting)
            unit.touch(resolution)
            return resolution.id

    def record_election(self, command: RecordElection) -> int:
        """Prepare an election, or record or correct its result with the mandates from that day, and return its id."""
        with self._store.write() as unit:
            meeting = self._lock_for_vote(unit, command.meeting_id, has_result=command.is_held)
            election, _count = record_election(unit, meeting, command)
            if command.is_held:
                check_seat_limits(unit.session, meeting, election)
            else:
                check_candidates_eligible(unit.session, meeting, election, self._today(unit))

            message = N_("Result of “{title}” recorded") if command.is_held else N_("Election “{title}” recorded")
            unit.label(message, title=election.title)
            return election.id

    def preview_vote(self, command: RecordVote) -> VotePreview:
        """Tell who votes and what recording a vote would give, without saving anything."""
        with self._store.rehearse() as unit, answering(keep_current_subject):
            meeting = unit.get(Meeting, command.meeting_id)
            return rehearse_vote(unit, meeting, command, self._today(unit))

    def preview_election(self, command: RecordElection) -> VotePreview:
        """Tell who votes and what recording an election would give, without saving anything."""
        with self._store.rehearse() as unit, answering(lambda _question: False):
            meeting = unit.get(Meeting, command.meeting_id)
            return rehearse_election(unit, meeting, command, self._today(unit))

    def preview_board(self, command: RecordElection) -> ElectedBoard:
        """Tell who would be in office after an election, without saving anything. Raises as recording it does."""
        with self._store.rehearse() as unit:
            meeting = self._lock_for_vote(unit, command.meeting_id, has_result=True)
            election, _count = record_election(unit, meeting, command)
            outcomes = load_seat_outcomes(election)
            return ElectedBoard(
                command=replace(command, keeps_named_winners=OVERRULED_KEY in (election.stated or {})),
                outcomes=outcomes,
                people=load_person_choices(unit.session, meeting.held_on, [row.person_id for row in outcomes]),
                organisations=load_organisation_names(unit.session),
                is_commission=unit.get(Committee, election.committee_id).kind not in GOVERNING_KINDS,
            )

    def remove_vote(self, meeting_id: int, key: str) -> None:
        """Remove a vote (« vote 12 ») or an election (« election 3 »), with the mandates that it gave."""
        with self._store.write(N_("Vote removed from the minutes")) as unit:
            meeting = lock_meeting(unit, meeting_id)
            check_minutes_not_signed(meeting)
            resolution_id, election_id = split_vote_key(key)
            vote = unit.get(Election, election_id) if election_id else unit.get(Resolution, resolution_id)
            delete_vote(unit, meeting, vote)
            decide_votes_again(unit, meeting)

    def _lock_for_vote(self, unit: WriteUnit, meeting_id: int, *, has_result: bool) -> Meeting:
        """Lock a meeting against other workstations. Only a meeting that has begun can have a result."""
        meeting = lock_meeting(unit, meeting_id)
        check_minutes_not_signed(meeting)

        if meeting.state in (MeetingState.QUORUM_FAILED, MeetingState.CANCELLED):
            raise VoteStateError(
                N_("Cannot add a vote: the meeting has not taken place, was cancelled or had no quorum.")
            )
        if has_result and meeting.held_on > self._today(unit):
            raise VoteStateError(N_("“{title}” has not taken place yet. Change its date first."), title=meeting.title)
        return meeting
