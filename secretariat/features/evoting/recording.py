"""Write the votes of an import to the database, and remove those that it replaces."""

from __future__ import annotations

from collections.abc import Mapping

from secretariat.db import attachments
from secretariat.db.unit_of_work import WriteUnit
from secretariat.features.evoting.archived_file import build_archived_vote_file
from secretariat.features.evoting.rules.ballot_boxes import BallotBox
from secretariat.features.evoting.rules.import_checks import TIE_KEY_PREFIX
from secretariat.features.evoting.rules.import_context import VoteImportContext
from secretariat.features.evoting.rules.import_preview import VoteImportPreview
from secretariat.features.meetings.models.voting import (
    BallotMark,
    Election,
    NamedVote,
    OnlineBox,
    OnlineVote,
    Resolution,
    VoteCount,
)
from secretariat.features.meetings.queries.advance_voters import load_imported_boxes
from secretariat.features.meetings.rules.vote_enums import ADVANCE_CHANNELS, VoteChannel, VoteProcedure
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
from secretariat.features.meetings.voting.service.imported_election_ballots import (
    add_box_to_round,
    delete_imported_boxes,
    remove_box_from_round,
)


def save_import_record(
    unit: WriteUnit, preview: VoteImportPreview, context: VoteImportContext, channel: VoteChannel
) -> OnlineVote:
    name, content = build_archived_vote_file(preview, context)
    digest = attachments.store_attachment(unit.session, content, file_name=name, media_type="application/octet-stream")

    meanings = {key: meaning for key, meaning in preview.meanings.items() if not key.startswith(TIE_KEY_PREFIX)}
    for box in preview.boxes_to_record:
        if not box.poll.is_election:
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


def save_ballot_box(unit: WriteUnit, file: OnlineVote, box: BallotBox, context: VoteImportContext) -> None:
    """Save a poll's imported votes. Voters are sorted by id, as file order would reveal their choices."""
    poll = box.poll
    votes_by_voter = {party_id: context.electors[party_id].votes for party_id in sorted(box.voters)}
    voters = [[party_id, votes, box.voters[party_id]] for party_id, votes in votes_by_voter.items()]
    counts = {college: dict(college_counts) for college, college_counts in box.counts.items() if college_counts}
    owner = {"election_id": poll.id} if poll.is_election else {"resolution_id": poll.id}
    stored_box = unit.add(OnlineBox(online_vote_id=file.id, number=poll.round, counts=counts, voters=voters, **owner))

    if not poll.is_election:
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
        row: dict[str, object] = {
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


def remove_earlier_import(unit: WriteUnit, preview: VoteImportPreview, box: BallotBox, channel: VoteChannel) -> None:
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

    if not poll.is_election:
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
