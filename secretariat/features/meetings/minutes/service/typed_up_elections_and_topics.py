"""Type up elections after their meeting, and change the agenda items from the minutes."""

from __future__ import annotations

from secretariat.core.i18n import N_, _
from secretariat.db.statement_cache import load_records_by
from secretariat.db.unit_of_work import WriteUnit
from secretariat.features.committees import queries as committee_queries
from secretariat.features.committees.models import Mandate
from secretariat.features.committees.officer_changes import add_person_by_name
from secretariat.features.meetings import queries as meeting_queries
from secretariat.features.meetings.commands import SaveAgendaItem
from secretariat.features.meetings.decisions.models import MeetingDecision
from secretariat.features.meetings.live_meeting.models import LiveMeetingNote
from secretariat.features.meetings.minutes.commands import StatedCandidate, TypeUpElection
from secretariat.features.meetings.minutes.rules.fact_placeholders import MinutesEntryKind, build_entry_key
from secretariat.features.meetings.minutes.service.save_text_and_annexes import (
    MinutesTextActions,
    lock_unsigned_meeting,
    replace_awaited_reference,
)
from secretariat.features.meetings.models import Meeting, MeetingAgendaItem
from secretariat.features.meetings.offices.mandate_sync import reapply_office_elections
from secretariat.features.meetings.offices.models import OfficeElection
from secretariat.features.meetings.rules import AttendanceStatus, Ballot, MeetingState
from secretariat.features.meetings.service.agenda_and_documents import (
    check_agenda_not_fixed,
    renumber_agenda_items,
    store_agenda_item,
)
from secretariat.features.meetings.voting import queries
from secretariat.features.meetings.voting.commands import SaveElection
from secretariat.features.meetings.voting.models import Candidate, Election, ElectionRound, OnlineBox, Resolution
from secretariat.features.meetings.voting.queries import elections as election_queries
from secretariat.features.meetings.voting.queries.imported_ballots import has_imported_ballots
from secretariat.features.meetings.voting.rules.election_winners import InconsistentCountsError, RoundCount
from secretariat.features.meetings.voting.rules.enums import ElectionKind, RoundState
from secretariat.features.meetings.voting.service.base_and_state_checks import VoteStateError
from secretariat.features.meetings.voting.service.election_results import delete_slate_resolution, end_election
from secretariat.features.meetings.voting.service.election_rounds import save_round_count
from secretariat.features.meetings.voting.service.election_setup import get_or_create_committee
from secretariat.features.meetings.voting.service.resolution_setup import (
    delete_placeholder_resolutions,
    delete_resolution,
)
from secretariat.features.members.models import Party

_NOT_HELD = (MeetingState.OPEN, MeetingState.QUORUM_FAILED, MeetingState.CANCELLED)
_ATTENDING = (AttendanceStatus.PRESENT, AttendanceStatus.REMOTE, AttendanceStatus.REPRESENTED)
_RECORDED_LIVE_MESSAGE = N_("The votes on “{title}” were recorded during the meeting. Correct their figures instead.")


class TypedUpActions(MinutesTextActions):
    """Record elections and topics from the minutes. Methods raise ``UserError`` once the minutes are signed."""

    def type_up_election(self, command: TypeUpElection) -> int:
        """Record or correct an election after its meeting, grant the mandates from that day, and return its id."""
        with self._store.write("") as unit:
            meeting = lock_unsigned_meeting(unit, command.meeting_id)
            if meeting.state in _NOT_HELD or meeting.held_on > self._today(unit):
                raise VoteStateError(
                    N_("Cannot add a vote: the meeting has not taken place, was cancelled or had no quorum.")
                )
            _check_counts(unit, meeting, command)
            with reapply_office_elections(unit, meeting.held_on):
                election = _save_election(unit, meeting, command)
                unit.label(N_("Result of “{title}” recorded"), title=election.title)
                candidates = _save_candidates(unit, meeting, election, command)
                _save_rounds(unit, election, candidates, command)
                end_election(unit, meeting, election)
            key = build_entry_key(MinutesEntryKind.ELECTION, election.id)
            replace_awaited_reference(unit, meeting, election.agenda_item_id, key)
            self._touch_minutes(unit, meeting, key, command.spot)
            return election.id

    def drop_result(
        self, meeting_id: int, item_id: int | None, *, resolution_id: int | None = None, election_id: int | None = None
    ) -> None:
        """Remove a vote or an election that was not recorded live, or stop awaiting one on an agenda item."""
        with self._store.write(N_("Vote removed from the minutes")) as unit:
            meeting = lock_unsigned_meeting(unit, meeting_id)
            if resolution_id is not None:
                _delete_resolution(unit, unit.get(Resolution, resolution_id))
            if election_id is not None:
                _delete_election(unit, meeting, unit.get(Election, election_id))
            if item_id is not None and not any(_load_item_votes(unit, item_id)):
                unit.get(MeetingAgendaItem, item_id).ballot = Ballot.NONE
            self._touch_minutes(unit, meeting)

    def write_topic(self, command: SaveAgendaItem) -> int:
        """Add or change an agenda item, even after its meeting, and return its id."""
        with self._store.write("") as unit:
            meeting = lock_unsigned_meeting(unit, command.meeting_id)
            item = store_agenda_item(unit, meeting, command, self._today(unit))
            self._touch_minutes(unit, meeting)
            return item.id

    def skip_topic(self, item_id: int) -> None:
        """Note that an agenda item was not dealt with, and drop the votes that it awaited."""
        with self._store.write("") as unit:
            meeting, item = _clear_item(unit, item_id, N_("Agenda item “{title}” changed"))
            item.ballot = Ballot.NONE
            text = _("This item was not dealt with.")
            unit.add(LiveMeetingNote(meeting_id=meeting.id, agenda_item_id=item_id, at=unit.now, text=text))
            self._touch_minutes(unit, meeting)

    def remove_topic(self, item_id: int) -> None:
        """Delete an agenda item with the votes typed up under it. Its notes and typed text stay in the minutes."""
        with self._store.write("") as unit:
            meeting, item = _clear_item(unit, item_id, N_("Agenda item “{title}” removed"))
            check_agenda_not_fixed(meeting)
            for note in load_records_by(unit.session, LiveMeetingNote.agenda_item_id, item_id):
                note.agenda_item_id = None
            for later in load_records_by(unit.session, MeetingAgendaItem.carried_from_id, item_id):
                later.carried_from_id = None
            unit.delete(item)
            renumber_agenda_items(meeting_queries.load_agenda_records(unit.session, meeting.id))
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
    if load_records_by(unit.session, OfficeElection.agenda_item_id, item_id):
        raise VoteStateError(N_("Officers were elected under this item. Remove that election first."))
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
        raise VoteStateError(_RECORDED_LIVE_MESSAGE, title=resolution.title)
    for decision in load_records_by(unit.session, MeetingDecision.resolution_id, resolution.id):
        decision.resolution_id = None
    delete_resolution(unit, resolution)


def _delete_election(unit: WriteUnit, meeting: Meeting, election: Election) -> None:
    _clear_rounds(unit, election)
    for resolution in load_records_by(unit.session, Resolution.election_id, election.id):
        _delete_resolution(unit, resolution)
    with reapply_office_elections(unit, meeting.held_on):
        for candidate in election_queries.load_candidates(unit.session, election.id):
            _take_back_mandate(unit, meeting, candidate)
            unit.delete(candidate)
    unit.delete(election)


def _clear_rounds(unit: WriteUnit, election: Election) -> None:
    """Delete the typed rounds of an election. Raises ``VoteStateError`` if it was counted live."""
    rounds = election_queries.load_rounds(unit.session, election.id)
    is_live = election.stated is None and (bool(rounds) or election.is_closed)
    if is_live or has_imported_ballots(unit.session, OnlineBox.election_id, election.id):
        raise VoteStateError(_RECORDED_LIVE_MESSAGE, title=election.title)
    for round_ in rounds:
        for row in (*election_queries.load_candidate_votes(unit.session, round_.id), round_):
            unit.delete(row)


def _take_back_mandate(unit: WriteUnit, meeting: Meeting, candidate: Candidate) -> None:
    """Delete the mandate that an election granted, and resume the one that it ended."""
    if candidate.mandate_id is None:
        return
    mandate, candidate.mandate_id = unit.get(Mandate, candidate.mandate_id), None
    for former in committee_queries.load_committee_mandates(unit.session, mandate.body_id):
        if former.person_id == mandate.person_id and former.ended_on == meeting.held_on and not former.end_reason:
            former.ended_on = None
    unit.session.flush()
    unit.delete(mandate)


def _check_counts(unit: WriteUnit, meeting: Meeting, command: TypeUpElection) -> None:
    """Raise ``InconsistentCountsError`` if a round counts more votes than the known ballots or voters allow."""
    attendance = meeting_queries.load_attendance_records(unit.session, meeting.id)
    present = sum(row.votes for row in attendance if row.presence in _ATTENDING)
    for index, ballots in enumerate(command.rounds):
        best = max((_get_votes(candidate, index) or 0 for candidate in command.candidates), default=0)
        needed = best + (ballots.blank_count or 0) + (ballots.null_count or 0)
        if ballots.ballot_count is not None and needed > ballots.ballot_count:
            raise InconsistentCountsError(N_("There are more votes than voters. Correct the figures."))
        if 0 < present < (count := max(needed, ballots.ballot_count or 0)):
            raise InconsistentCountsError(
                N_(
                    "You entered {count} votes, but those present have only {present}. Correct the figures or the"
                    " attendance."
                ),
                count=count,
                present=present,
            )


def _get_votes(candidate: StatedCandidate, round_index: int) -> int | None:
    return candidate.votes[round_index] if round_index < len(candidate.votes) else None


def _save_election(unit: WriteUnit, meeting: Meeting, command: TypeUpElection) -> Election:
    seats = command.seats or sum(candidate.is_elected for candidate in command.candidates) or 1
    body = get_or_create_committee(unit, SaveElection(meeting_id=meeting.id, body_id=command.body_id, seats=seats))
    if command.election_id is None:
        item = None if command.agenda_item_id is None else unit.get(MeetingAgendaItem, command.agenda_item_id)
        if item is not None:
            delete_placeholder_resolutions(unit, meeting.id, item.id)
        election = Election(
            meeting_id=meeting.id, agenda_item_id=command.agenda_item_id, title=item.title if item else body.name
        )
    else:
        election = unit.get(Election, command.election_id)
        _clear_rounds(unit, election)
        if (slate := queries.find_slate_resolution(unit.session, election.id)) is not None:
            delete_slate_resolution(unit, slate)
        if election.body_id != body.id:
            for candidate in election_queries.load_candidates(unit.session, election.id):
                _take_back_mandate(unit, meeting, candidate)
    election.body_id, election.seats, election.kind = body.id, seats, ElectionKind.SEVERAL
    election.stated, election.is_secret = command.stated.to_json(), bool(command.stated.is_secret)
    return unit.add(election)


def _save_candidates(unit: WriteUnit, meeting: Meeting, election: Election, command: TypeUpElection) -> list[Candidate]:
    """Make the election's candidates those of the command, and return their records in the same order."""
    former = [row for row in election_queries.load_candidates(unit.session, election.id) if row.withdrawn_at is None]
    records = []
    for typed in command.candidates:
        person = (
            add_person_by_name(unit, typed.person) if isinstance(typed.person, str) else unit.get(Party, typed.person)
        )
        record = next((row for row in former if row.person_id == person.id), None)
        record = record or Candidate(election_id=election.id, person_id=person.id, name=person.name)
        record.organisation_id = typed.organisation_id
        record.organisation = unit.get(Party, typed.organisation_id).name if typed.organisation_id else ""
        counted_in = [number for number, votes in enumerate(typed.votes, start=1) if votes is not None]
        record.elected_in = max(counted_in, default=1) if typed.is_elected else None
        if not typed.is_elected:
            _take_back_mandate(unit, meeting, record)
        records.append(unit.add(record))
    for record in former:
        if record not in records:
            _take_back_mandate(unit, meeting, record)
            unit.delete(record)
    return records


def _save_rounds(unit: WriteUnit, election: Election, records: list[Candidate], command: TypeUpElection) -> None:
    """Store the rounds that have figures. They carry the time of typing, which is never printed."""
    for index, ballots in enumerate(command.rounds):
        votes = {
            record.id: count
            for record, typed in zip(records, command.candidates, strict=True)
            if (count := _get_votes(typed, index)) is not None
        }
        if votes or ballots.ballot_count:
            round_ = ElectionRound(
                election_id=election.id, number=index + 1, state=RoundState.CLOSED, opened_at=unit.now
            )
            count_ = RoundCount(
                ballot_count=ballots.ballot_count or 0,
                blank_count=ballots.blank_count or 0,
                null_count=ballots.null_count or 0,
                votes=votes,
            )
            save_round_count(unit, unit.add(round_), count_)
