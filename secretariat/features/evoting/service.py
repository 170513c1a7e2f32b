"""Export the list of voters, and import online or postal votes before, during or after the meeting (AG-31)."""

from __future__ import annotations

import csv
import io
from collections.abc import Mapping, Sequence
from dataclasses import replace
from pathlib import Path
from random import SystemRandom
from typing import Any
from zoneinfo import ZoneInfo

from secretariat.core.atomic_write import write_atomically
from secretariat.core.errors import NotFoundError, UserError
from secretariat.core.i18n import N_, _, document_language, for_screen
from secretariat.db import attachments
from secretariat.db.unit_of_work import WriteUnit
from secretariat.features.evoting.commands import ImportOnlineVotes
from secretariat.features.evoting.queries import load_vote_import_context
from secretariat.features.evoting.rules.ballot_boxes import BallotBox
from secretariat.features.evoting.rules.import_analysis import may_store_original_file, preview_vote_import
from secretariat.features.evoting.rules.import_checks import TIE_KEY_PREFIX, build_tie_key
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
    BallotMark,
    Candidate,
    Election,
    ElectionRound,
    NamedVote,
    OnlineBox,
    OnlineVote,
    Resolution,
    VoteCount,
)
from secretariat.features.meetings.proxies.mutations import switch_to_names
from secretariat.features.meetings.queries.advance_voters import load_imported_boxes
from secretariat.features.meetings.rules.presence import PresenceSnapshot
from secretariat.features.meetings.rules.states import AssemblyPart
from secretariat.features.meetings.rules.vote_enums import ADVANCE_CHANNELS, BallotChoice, VoteChannel, VoteProcedure
from secretariat.features.meetings.service.frozen_roll import ensure_frozen_roll
from secretariat.features.meetings.voting.advance_vote_text import format_late_count_note
from secretariat.features.meetings.voting.mutations import set_tally
from secretariat.features.meetings.voting.queries import elections as election_queries
from secretariat.features.meetings.voting.queries import imported_ballots as vote_import_queries
from secretariat.features.meetings.voting.queries.advance_vote_issues import build_ruling_key, compute_text_digest
from secretariat.features.meetings.voting.queries.resolutions import (
    build_tally,
    load_ballot_marks,
    load_count_records,
    load_named_votes,
)
from secretariat.features.meetings.voting.rules.for_against_majority import VoteTally
from secretariat.features.meetings.voting.rules.imported_ballots import CHOICES_BY_COUNT_KEY
from secretariat.features.meetings.voting.service.election_results import end_election
from secretariat.features.meetings.voting.service.election_rounds import RoundActions
from secretariat.features.meetings.voting.service.imported_election_ballots import (
    add_advance_ballots,
    add_box_to_round,
    delete_imported_boxes,
    remove_box_from_round,
)
from secretariat.features.meetings.voting.service.resolution_vote_lifecycle import (
    ResolutionVotingActions,
    check_resolution_votable,
)
from secretariat.features.meetings.voting.service.service_base import VotingNotAllowedError, check_quorum_reached
from secretariat.formats.table_writer import escape_csv_cell, write_table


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


def build_archived_vote_file(preview: VoteImportPreview, context: VoteImportContext) -> tuple[str, bytes]:
    """Return the (name, content) to archive for a vote import: the file, or a list that protects secrecy.

    The list is in roll order, without times, and shows choices only for non-secret for-or-against votes.
    """
    file = preview.table or preview.result
    assert file is not None
    if may_store_original_file(preview, context):
        return file.name, file.content

    boxes = preview.boxes_to_record
    text = io.StringIO()
    writer = csv.writer(text, delimiter=";")
    names = [escape_csv_cell(box.poll.name) for box in boxes]
    writer.writerow([_("Number"), _("Name"), _("Votes"), _("Votes cast by"), *names])

    for party_id, elector in context.electors.items():
        caster_id = next((box.voters[party_id] for box in boxes if party_id in box.voters), None)
        if caster_id:
            cells = [elector.number, elector.name, str(elector.votes), context.electors[caster_id].name]
            cells += [_format_archived_vote(box, party_id) for box in boxes]
            writer.writerow([escape_csv_cell(cell) for cell in cells])

    return _("voters of {name}.csv", name=Path(file.name).stem), text.getvalue().encode("utf-8-sig")


def _format_archived_vote(box: BallotBox, party_id: int) -> str:
    if party_id in box.choices:
        return _(box.choices[party_id].label)
    return _("Took part") if party_id in box.voters else ""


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
                _remove_earlier_import(unit, preview, box, channel)
            file = _save_import_record(unit, preview, context, channel)
            for box in preview.boxes_to_record:
                _save_ballot_box(unit, file, box, context)

            if context.is_meeting_closed:
                for box in preview.boxes_to_record:
                    tie_break = preview.meanings.get(build_tie_key(box.poll), "")
                    self._decide_after_meeting(unit, meeting, box.poll, tie_break)
            return for_screen(preview)

    def _decide_after_meeting(self, unit: WriteUnit, meeting: Meeting, poll: Poll, tie_break: str) -> None:
        """Decide a poll of a closed meeting from imported votes only. ``tie_break`` is the user's answer to a tie."""
        if poll.seats is None:
            self._decide_resolution_after_meeting(unit, meeting, poll, CHOICES_BY_COUNT_KEY.get(tie_break))
        else:
            self._decide_round_after_meeting(unit, meeting, poll)

    def _decide_resolution_after_meeting(
        self, unit: WriteUnit, meeting: Meeting, poll: Poll, casting_choice: BallotChoice | None
    ) -> None:
        resolution = unit.get(Resolution, poll.id)
        check_resolution_votable(unit, meeting, resolution)
        attendance = self._load_attendance(unit, meeting, resolution.part, unit.now, resolution)
        moment = _check_quorum_and_clear_attendance(attendance)

        resolution.opened_at = resolution.opened_at or unit.now
        explanation = format_late_count_note(unit.now, ZoneInfo(meeting.time_zone))
        self._proclaim(unit, meeting, resolution, moment, unit.now, casting_choice, explanation)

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
        moment = _check_quorum_and_clear_attendance(attendance)
        if not self._close_round(unit, meeting, election, round_, moment, unit.now).needs_next:
            end_election(unit, meeting, election)


def _check_not_blocked(preview: VoteImportPreview) -> None:
    if preview.obstacle is None:
        return

    message, values = preview.obstacle
    if preview.blocker is VoteImportBlocker.STATUTES:
        raise VotingNotAllowedError(message, **values)
    raise VoteFileRejectedError(message, **values)


def _check_quorum_and_clear_attendance(moment: PresenceSnapshot) -> PresenceSnapshot:
    check_quorum_reached(moment)
    return replace(moment, present={}, represented={})


def _save_import_record(
    unit: WriteUnit, preview: VoteImportPreview, context: VoteImportContext, channel: VoteChannel
) -> OnlineVote:
    name, content = build_archived_vote_file(preview, context)
    digest = attachments.store_attachment(unit.session, content, file_name=name, media_type="application/octet-stream")

    meanings = {key: meaning for key, meaning in preview.meanings.items() if not key.startswith(TIE_KEY_PREFIX)}
    for box in preview.boxes_to_record:
        if box.poll.seats is None:
            meanings[build_ruling_key(box.poll.key)] = compute_text_digest(unit.get(Resolution, box.poll.id).text)

    summary = preview.build_summary(channel, unit.now)
    return unit.add(
        OnlineVote(
            taken_at=summary.taken_at,
            counted_as=summary.counted_as,
            file_name=name,
            first_at=summary.first_at,
            last_at=summary.last_at,
            voter_count=summary.voter_count,
            votes=summary.votes,
            aside_count=summary.aside_count,
            meeting_id=context.live_meeting.meeting.id,
            digest=digest,
            layout=preview.layout,
            meanings=meanings,
        )
    )


def _save_ballot_box(unit: WriteUnit, file: OnlineVote, box: BallotBox, context: VoteImportContext) -> None:
    """Save a poll's imported votes. Voters are sorted by id, as file order would reveal their choices."""
    poll = box.poll
    votes_by_voter = {party_id: context.electors[party_id].votes for party_id in sorted(box.voters)}
    voters = [[party_id, votes, box.voters[party_id]] for party_id, votes in votes_by_voter.items()]
    counts = {college: dict(college_counts) for college, college_counts in box.counts.items() if college_counts}
    owner = {"resolution_id": poll.id} if poll.seats is None else {"election_id": poll.id}
    stored_box = unit.add(OnlineBox(online_vote_id=file.id, number=poll.round, counts=counts, voters=voters, **owner))

    if poll.seats is None:
        _save_resolution_voters(unit, box, votes_by_voter, file.counted_as)
        _add_resolution_counts(unit, box, counts, file.counted_as)
    elif poll.is_running:
        add_box_to_round(unit, election_queries.load_rounds(unit.session, poll.id)[-1], stored_box, file.counted_as)
    else:
        unit.touch(unit.get(Election, poll.id))


def _save_resolution_voters(
    unit: WriteUnit, box: BallotBox, votes_by_voter: Mapping[int, int], channel: VoteChannel
) -> None:
    """Save each voter's choice on a resolution or, if the box has no choices, only who voted."""
    rows = []
    for party_id, votes in votes_by_voter.items():
        row: dict[str, Any] = {
            "resolution_id": box.poll.id,
            "party_id": party_id,
            "votes": votes,
            "counted_as": channel,
        }
        if box.choices:
            row["choice"] = box.choices[party_id]
        rows.append(row)
    unit.insert_rows(NamedVote if box.choices else BallotMark, rows)


def _add_resolution_counts(
    unit: WriteUnit, box: BallotBox, counts: Mapping[str, Mapping[str, int]], channel: VoteChannel
) -> None:
    """Add the counts of each college to those of a resolution."""
    poll = box.poll
    existing = load_count_records(unit.session, poll.id)
    if not box.voters:  # Totals without voters are the attendees' count and replace any earlier one.
        for row in existing:
            if row.counted_as not in ADVANCE_CHANNELS:
                unit.delete(row)
        existing = []
        channel = VoteChannel.ALL

    for college, college_counts in counts.items():
        before = next((row for row in existing if row.college == college and row.counted_as == channel), None)
        tally = VoteTally.from_json(college_counts) + (build_tally(before) if before else VoteTally())
        row = before or VoteCount(resolution_id=poll.id, college=college, counted_as=channel)
        set_tally(row, tally)
        unit.add(row)

    resolution = unit.get(Resolution, poll.id)
    if box.is_final and box.voters and not (poll.is_secret or box.before):  # Nobody votes by show of hands.
        resolution.method = VoteProcedure.ELECTRONIC if channel is VoteChannel.ELECTRONIC else VoteProcedure.PAPER
    unit.touch(resolution)


def _remove_earlier_import(unit: WriteUnit, preview: VoteImportPreview, box: BallotBox, channel: VoteChannel) -> None:
    """Remove the votes previously imported for a poll through one channel."""
    poll = box.poll
    boxes = []
    for summary in preview.earlier:
        for stored_box in load_imported_boxes(unit.session, summary.id):
            if vote_import_queries.get_box_poll_key(stored_box) == poll.key and stored_box.number == poll.round:
                boxes.append(stored_box)

    # Earlier counts stay if this import brings nothing in their place.
    if box not in preview.boxes_to_record and any(stored_box.counts for stored_box in boxes):
        return

    if poll.seats is None:
        cast: list[VoteCount | NamedVote | BallotMark] = [
            *load_count_records(unit.session, poll.id),
            *load_named_votes(unit.session, poll.id).values(),
            *load_ballot_marks(unit.session, resolution_id=poll.id).values(),
        ]
        for row in cast:
            if row.counted_as is channel:
                unit.delete(row)
    elif poll.is_running:
        for stored_box in boxes:
            remove_box_from_round(unit, election_queries.load_rounds(unit.session, poll.id)[-1], stored_box)
    delete_imported_boxes(unit, boxes)
