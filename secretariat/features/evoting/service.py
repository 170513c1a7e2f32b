"""Export the list of voters, and import online or postal votes before, during or after the meeting (AG-31)."""

from __future__ import annotations

from collections.abc import Sequence
from dataclasses import replace
from pathlib import Path
from random import SystemRandom
from zoneinfo import ZoneInfo

from secretariat.core.atomic_write import write_atomically
from secretariat.core.errors import NotFoundError, UserError
from secretariat.core.i18n import N_, _, document_language, for_screen
from secretariat.db import attachments
from secretariat.db.unit_of_work import WriteUnit
from secretariat.features.evoting.commands import ImportOnlineVotes
from secretariat.features.evoting.queries import load_vote_import_context
from secretariat.features.evoting.recording import remove_earlier_import, save_ballot_box, save_import_record
from secretariat.features.evoting.rules.import_analysis import preview_vote_import
from secretariat.features.evoting.rules.import_checks import build_tie_key
from secretariat.features.evoting.rules.import_context import VoteImportContext
from secretariat.features.evoting.rules.import_preview import VoteImportBlocker, VoteImportPreview
from secretariat.features.evoting.rules.polls import Poll
from secretariat.features.evoting.rules.voter_list_export import (
    InvitedVoter,
    VotingTool,
    build_invited_voters,
    build_voters_table,
    format_voter_list,
)
from secretariat.features.meetings.models.meetings import Meeting
from secretariat.features.meetings.models.voting import (
    Candidate,
    Election,
    ElectionRound,
    OnlineVote,
    Resolution,
)
from secretariat.features.meetings.proxies.mutations import switch_to_names
from secretariat.features.meetings.rules.presence import PresenceSnapshot
from secretariat.features.meetings.rules.states import AssemblyPart
from secretariat.features.meetings.rules.vote_enums import BallotChoice
from secretariat.features.meetings.service.frozen_roll import ensure_frozen_roll
from secretariat.features.meetings.voting.advance_vote_text import format_late_count_note
from secretariat.features.meetings.voting.rules.imported_ballots import CHOICES_BY_COUNT_KEY
from secretariat.features.meetings.voting.service.election_results import end_election
from secretariat.features.meetings.voting.service.election_rounds import RoundActions
from secretariat.features.meetings.voting.service.imported_election_ballots import (
    add_advance_ballots,
)
from secretariat.features.meetings.voting.service.resolution_vote_lifecycle import (
    ResolutionVotingActions,
    check_resolution_votable,
)
from secretariat.features.meetings.voting.service.service_base import VotingNotAllowedError, check_quorum_reached
from secretariat.formats.table_writer import write_table


@document_language()
def write_voters(target: Path, tool: VotingTool, rows: Sequence[InvitedVoter]) -> int:
    """Write the voter list for an e-voting tool and return the number of lines.

    Raises ``UserError`` for an unknown file extension, and ``InfrastructureError`` if the file cannot be written.
    """
    headers, lines = build_voters_table(tool, rows)
    if tool is VotingTool.TABLE:
        write_table(target, headers, lines, title=_("Electors"))
    else:
        with write_atomically(target) as partial:
            partial.write_bytes(format_voter_list(tool, rows).encode())
    return len(lines)


class VoteFileRejectedError(UserError):
    """Raised when a vote file is not understood or contradicts the roll; nothing is imported."""


class EvotingService(ResolutionVotingActions, RoundActions):
    """Export voter lists to e-voting tools and import their results."""

    def load_import_context(self, meeting_id: int) -> VoteImportContext:
        """Load the polls and voters needed to preview a meeting's vote import or export its voter list."""
        with self._store.read() as unit:
            meeting = unit.get(Meeting, meeting_id)
            return load_vote_import_context(unit.session, meeting, now=self._store.clock.now(), today=self._today(unit))

    @document_language()
    def write_voters(self, meeting_id: int, tool: VotingTool, target: Path) -> int:
        """Write the voter list for an e-voting tool, with current proxies, and return the number of lines.

        Raises ``UserError`` for an unknown file extension, and ``InfrastructureError`` if the file cannot be written.
        """
        return write_voters(target, tool, build_invited_voters(self.load_import_context(meeting_id)))

    def load_imported_file(self, online_vote_id: int) -> bytes:
        """Load the stored content of an imported vote file. Raises ``NotFoundError`` if an erasure deleted it."""
        with self._store.read() as unit:
            digest = unit.get(OnlineVote, online_vote_id).digest
            try:
                return attachments.load_attachment_content(unit.session, digest)
            except NotFoundError:
                raise NotFoundError(N_("This file was deleted. Its votes are still counted.")) from None

    def import_online_votes(self, command: ImportOnlineVotes) -> VoteImportPreview:
        """Import the votes of e-voting files and freeze the roll; for a closed meeting, decide them at once.

        Raises ``VoteFileRejectedError``, ``VotingNotAllowedError`` or, for a closed meeting, ``NoQuorumError``.
        """
        channel = command.answers.counted_as
        with self._store.write() as unit:
            meeting = self._lock_meeting(unit, command.meeting_id, until_signed=True)
            switch_to_names(meeting)  # Totals cannot tell who also voted online.
            context = load_vote_import_context(unit.session, meeting, now=unit.now, today=self._today(unit))
            preview = preview_vote_import(context, command.files, command.answers)
            _check_not_blocked(preview)

            if not preview.needs_totals:
                message = N_("{count} votes recorded") if preview.voter_count > 1 else N_("One vote recorded")
                unit.label(message, count=preview.voter_count)
            elif any(box.total_counts for box in preview.boxes_to_record):
                unit.label(N_("Totals of the vote recorded"))
            else:
                unit.label(N_("List of those who voted recorded: {count}"), count=preview.voter_count)

            ensure_frozen_roll(unit, meeting, self._today(unit))
            for box in preview.replacing_boxes:
                remove_earlier_import(unit, preview, box, channel)
            file = save_import_record(unit, preview, context, channel)
            for box in preview.boxes_to_record:
                save_ballot_box(unit, file, box, context)

            if context.is_meeting_closed:
                for box in preview.boxes_to_record:
                    tie_break = preview.meanings.get(build_tie_key(box.poll), "")
                    self._decide_after_meeting(unit, meeting, box.poll, tie_break)
            return for_screen(preview)

    def _decide_after_meeting(self, unit: WriteUnit, meeting: Meeting, poll: Poll, tie_break: str) -> None:
        """Decide a poll of a closed meeting from imported votes only. ``tie_break`` is the user's answer to a tie."""
        if poll.is_election:
            self._decide_round_after_meeting(unit, meeting, poll)
        else:
            self._decide_resolution_after_meeting(unit, meeting, poll, CHOICES_BY_COUNT_KEY.get(tie_break))

    def _decide_resolution_after_meeting(
        self, unit: WriteUnit, meeting: Meeting, poll: Poll, casting_choice: BallotChoice | None
    ) -> None:
        resolution = unit.get(Resolution, poll.id)
        check_resolution_votable(unit, meeting, resolution)
        attendance = self._load_attendance(unit, meeting, resolution.part, unit.now, resolution)
        check_quorum_reached(attendance)

        resolution.opened_at = resolution.opened_at or unit.now
        explanation = format_late_count_note(unit.now, ZoneInfo(meeting.time_zone))
        self._proclaim(unit, meeting, resolution, _without_attendees(attendance), unit.now, casting_choice, explanation)

    def _decide_round_after_meeting(self, unit: WriteUnit, meeting: Meeting, poll: Poll) -> None:
        """Hold a round of an election with the imported ballots, drawing lots if there is a tie."""
        election = unit.get(Election, poll.id)
        round_ = unit.add(ElectionRound(election_id=poll.id, number=poll.round, opened_at=unit.now))
        add_advance_ballots(unit, round_)

        tie = self._compute_round_outcome(unit, meeting, election, round_).tie
        if tie is not None:
            drawn_ids = SystemRandom().sample(tie.contender_ids, len(tie.contender_ids))
            for rank, candidate_id in enumerate(drawn_ids, start=1):
                unit.get(Candidate, candidate_id).drawn_rank = rank

        attendance = self._load_attendance(unit, meeting, AssemblyPart.ORDINARY, unit.now)
        check_quorum_reached(attendance)
        if not self._close_round(unit, meeting, election, round_, _without_attendees(attendance), unit.now).needs_next:
            end_election(unit, meeting, election)


def _check_not_blocked(preview: VoteImportPreview) -> None:
    if preview.obstacle is None:
        return

    message, values = preview.obstacle
    if preview.blocker is VoteImportBlocker.STATUTES:
        raise VotingNotAllowedError(message, **values)
    raise VoteFileRejectedError(message, **values)


def _without_attendees(attendance: PresenceSnapshot) -> PresenceSnapshot:
    """Return the attendance with nobody present or represented, since only the imported votes decide."""
    return replace(attendance, present={}, represented={})
