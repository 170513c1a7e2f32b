"""Export the list of voters, and import online or postal votes before, during or after the meeting (AG-31)."""

from __future__ import annotations

import csv
import io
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
from secretariat.features.evoting.rules.import_context import Poll, VoteImportContext
from secretariat.features.evoting.rules.import_preview import (
    VoteImportBlocker,
    VoteImportPreview,
    build_tie_key,
    may_store_original_file,
    preview_vote_import,
)
from secretariat.features.evoting.rules.totals import BallotBox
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
from secretariat.features.meetings.rules.vote_enums import ADVANCE_CHANNELS, VoteChannel, VoteProcedure
from secretariat.features.meetings.service.roll import ensure_frozen_roll
from secretariat.features.meetings.voting.mutations import set_tally
from secretariat.features.meetings.voting.queries import elections as election_queries
from secretariat.features.meetings.voting.queries import imported_ballots as vote_import_queries
from secretariat.features.meetings.voting.queries.imported_ballots import build_ruling_key, compute_text_digest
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
from secretariat.features.meetings.voting.text import format_late_count_note
from secretariat.formats.table_writer import escape_csv_cell, write_table


@document_language()
def write_voters(target: Path, tool: VotingTool, rows: Sequence[InvitedVoter]) -> int:
    """Write the voter list for an e-voting tool and return the number of lines.

    Raises an error for an unknown file extension or a failed write.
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
        if caster_id := next((box.voters[party_id] for box in boxes if party_id in box.voters), None):
            cells = [
                _(box.choices[party_id].label) if party_id in box.choices else _("Took part") * (party_id in box.voters)
                for box in boxes
            ]
            writer.writerow(
                map(
                    escape_csv_cell,
                    (elector.number, elector.name, str(elector.votes), context.electors[caster_id].name, *cells),
                )
            )
    return _("voters of {name}.csv", name=Path(file.name).stem), text.getvalue().encode("utf-8-sig")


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
        """Write the voter list for an e-voting tool, with current proxies, and return the number of lines."""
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
            if preview.obstacle is not None:
                error_class = (
                    VotingNotAllowedError if preview.blocker is VoteImportBlocker.STATUTES else VoteFileRejectedError
                )
                raise error_class(preview.obstacle[0], **preview.obstacle[1])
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
                    self._decide_after_meeting(
                        unit, meeting, box.poll, preview.meanings.get(build_tie_key(box.poll), "")
                    )
            return for_screen(preview)

    def _decide_after_meeting(self, unit: WriteUnit, meeting: Meeting, poll: Poll, settled: str) -> None:
        """Decide a poll of a closed meeting from imported votes only; ``settled`` is the user's tie-break."""
        if poll.seats is None:
            resolution = unit.get(Resolution, poll.id)
            check_resolution_votable(unit, meeting, resolution)
            moment = _check_quorum_and_clear_attendance(
                self._load_attendance(unit, meeting, resolution.part, unit.now, resolution)
            )
            resolution.opened_at = resolution.opened_at or unit.now
            explanation = format_late_count_note(unit.now, ZoneInfo(meeting.time_zone))
            self._proclaim(unit, meeting, resolution, moment, unit.now, CHOICES_BY_COUNT_KEY.get(settled), explanation)
            return
        election = unit.get(Election, poll.id)
        round_ = unit.add(ElectionRound(election_id=poll.id, number=poll.round, opened_at=unit.now))
        add_advance_ballots(unit, round_)
        if (tie := self._compute_round_outcome(unit, meeting, election, round_).tie) is not None:
            for rank, candidate_id in enumerate(SystemRandom().sample(tie.contender_ids, len(tie.contender_ids)), 1):
                unit.get(Candidate, candidate_id).drawn_rank = rank
        moment = _check_quorum_and_clear_attendance(
            self._load_attendance(unit, meeting, AssemblyPart.ORDINARY, unit.now)
        )
        if not self._close_round(unit, meeting, election, round_, moment, unit.now).needs_next:
            end_election(unit, meeting, election)


def _check_quorum_and_clear_attendance(moment: PresenceSnapshot) -> PresenceSnapshot:
    check_quorum_reached(moment)
    return replace(moment, present={}, represented={})


def _save_import_record(
    unit: WriteUnit, preview: VoteImportPreview, context: VoteImportContext, channel: VoteChannel
) -> OnlineVote:
    name, content = build_archived_vote_file(preview, context)
    digest = attachments.store_attachment(unit.session, content, file_name=name, media_type="application/octet-stream")
    meanings = {key: meaning for key, meaning in preview.meanings.items() if not key.startswith(build_tie_key(None))}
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
    channel = file.counted_as
    voters = [[party_id, context.electors[party_id].votes, by] for party_id, by in sorted(box.voters.items())]
    owner = {"resolution_id" if poll.seats is None else "election_id": poll.id}
    counts = {college: dict(college_counts) for college, college_counts in box.counts.items() if college_counts}
    stored_box = unit.add(OnlineBox(online_vote_id=file.id, number=poll.round, counts=counts, voters=voters, **owner))
    if poll.seats is not None:
        if poll.is_running:
            add_box_to_round(unit, election_queries.load_rounds(unit.session, poll.id)[-1], stored_box, channel)
        else:
            unit.touch(unit.get(Election, poll.id))
        return
    rows = [{**owner, "party_id": party_id, "votes": votes, "counted_as": channel} for party_id, votes, _by in voters]
    if box.choices:
        choices = (box.choices[party_id] for party_id in sorted(box.voters))
        unit.insert_rows(NamedVote, [{**row, "choice": choice} for row, choice in zip(rows, choices, strict=True)])
    else:
        unit.insert_rows(BallotMark, rows)
    existing = load_count_records(unit.session, poll.id)
    if not voters:  # Totals without voters are the attendees' count and replace any earlier one.
        for row in existing:
            if row.counted_as not in ADVANCE_CHANNELS:
                unit.delete(row)
        existing = []
        channel = VoteChannel.ALL
    for college, college_counts in counts.items():
        before = next(
            (record for record in existing if (record.college, record.counted_as) == (college, channel)), None
        )
        tally = VoteTally.from_json(college_counts) + (build_tally(before) if before else VoteTally())
        row = before or VoteCount(resolution_id=poll.id, college=college, counted_as=channel)
        set_tally(row, tally)
        unit.add(row)
    resolution = unit.get(Resolution, poll.id)
    if box.is_final and voters and not (poll.is_secret or box.before):  # Nobody votes by show of hands.
        resolution.method = VoteProcedure.ELECTRONIC if channel is VoteChannel.ELECTRONIC else VoteProcedure.PAPER
    unit.touch(resolution)


def _remove_earlier_import(unit: WriteUnit, preview: VoteImportPreview, box: BallotBox, channel: VoteChannel) -> None:
    """Remove the votes previously imported for a poll through one channel."""
    poll = box.poll
    boxes = [
        stored_box
        for summary in preview.earlier
        for stored_box in load_imported_boxes(unit.session, summary.id)
        if (vote_import_queries.get_box_poll_key(stored_box), stored_box.number) == (poll.key, poll.round)
    ]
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
    if poll.seats is not None and poll.is_running:
        for stored_box in boxes:
            remove_box_from_round(unit, election_queries.load_rounds(unit.session, poll.id)[-1], stored_box)
    delete_imported_boxes(unit, boxes)
