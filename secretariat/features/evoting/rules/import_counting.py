"""Fill the ballot boxes of an import of votes, and count its voters."""

from __future__ import annotations

from collections import Counter
from collections.abc import Mapping
from dataclasses import replace

from secretariat.features.evoting.rules.ballot_boxes import BallotBox, add_voter_to_box, build_ballot_box
from secretariat.features.evoting.rules.ballot_lines import (
    SET_ASIDE,
)
from secretariat.features.evoting.rules.import_context import VoteImportContext
from secretariat.features.evoting.rules.import_preview import VoteImportOptions, VoteImportPreview
from secretariat.features.evoting.rules.line_counting import assign_line_statuses
from secretariat.features.evoting.rules.polls import NO_COLLEGE, Poll
from secretariat.features.meetings.rules.vote_enums import ADVANCE_CHANNELS, VoteChannel
from secretariat.features.meetings.voting.rules.imported_ballots import (
    BALLOT_COUNT_KEY,
    VoteImportSummary,
)


def fill_boxes(
    preview: VoteImportPreview,
    context: VoteImportContext,
    answers: VoteImportOptions,
    file_counts: Mapping[str, Counter[str]],
) -> None:
    """Set the status of each line, and build the ballot box of each poll concerned."""
    ballot_keys = {key for line in preview.lines for key in line.ballots}
    preview.barred = [poll for poll in context.polls if not poll.is_open and poll.key in {*ballot_keys, *file_counts}]
    polls = _select_polls(preview, context, ballot_keys)
    poll_keys = set(file_counts) or {poll.key for poll in polls}
    preview.earlier = _find_earlier_imports(context, answers.counted_as, poll_keys)

    # Totals that follow an imported list of voters replace that import.
    listed_voters: dict[int, int] = {}
    for earlier in preview.earlier:
        listed_voters.update(earlier.waiting)
    preview.replaces = answers.replaces or (not preview.has_voter_list and bool(listed_voters))
    replaced = answers.counted_as if preview.replaces else None

    voted = {}
    for poll in polls:
        voted[poll.key] = {party_id for party_id, channel in poll.cast.items() if channel is not replaced}
    confirmed_line_ids = [line_id for line_id, party_id in answers.people.items() if party_id != SET_ASIDE]
    assign_line_statuses(preview.lines, context, voted, confirmed_line_ids)

    boxes = [
        build_ballot_box(poll, preview.lines, context, voted[poll.key], has_choices=not preview.needs_totals)
        for poll in polls
    ]
    for box in boxes:
        if not preview.has_voter_list:  # totals without a list belong to the voters of an earlier import
            for party_id in listed_voters.keys() & box.poll.cast.keys():
                add_voter_to_box(box, party_id, listed_voters[party_id], context)
        if preview.needs_totals:
            _apply_totals(box, answers, file_counts)

        is_room_count = preview.is_room_count(box)
        _keep_earlier_counts(box, replaced, is_room_count=is_room_count)
        box.is_final = _is_count_final(box, context, voted[box.poll.key], is_room_count=is_room_count)
    preview.boxes = boxes


def _select_polls(preview: VoteImportPreview, context: VoteImportContext, ballot_keys: set[str]) -> list[Poll]:
    """Return the open polls that the files may fill."""
    return [poll for poll in context.open_polls if preview.needs_totals or poll.key in ballot_keys]


def _find_earlier_imports(
    context: VoteImportContext, counted_as: VoteChannel, poll_keys: set[str]
) -> list[VoteImportSummary]:
    """Return the earlier imports, by the same way of voting, into any of these polls."""
    return [earlier for earlier in context.imports if earlier.counted_as is counted_as and earlier.polls & poll_keys]


def _apply_totals(box: BallotBox, answers: VoteImportOptions, file_totals: Mapping[str, Counter[str]]) -> None:
    """Set the counts of a box to the totals that the user typed or, in a poll without colleges, to the file's."""
    poll = box.poll
    default_totals = {NO_COLLEGE: file_totals[poll.key]} if poll.key in file_totals and not poll.is_by_college else {}
    for college, counts in answers.totals.get(poll.key, default_totals).items():
        box_counts = Counter({key: votes for key, votes in counts.items() if key in poll.count_labels and votes > 0})
        if not box_counts:
            continue

        if poll.is_election and box.votes[college] > 0:
            box_counts[BALLOT_COUNT_KEY] = box.votes[college]
        box.counts[college] = box_counts


def _keep_earlier_counts(box: BallotBox, replaced: VoteChannel | None, *, is_room_count: bool) -> None:
    """Copy into a box the recorded counts that stay; a count of the room keeps only the votes cast in advance."""
    kept_channels = ADVANCE_CHANNELS if is_room_count else set(VoteChannel)
    box.before = tuple(
        count for count in box.poll.counted if count.counted_as in kept_channels and count.counted_as is not replaced
    )


def _is_count_final(
    box: BallotBox, context: VoteImportContext, earlier_voters: set[int], *, is_room_count: bool
) -> bool:
    """Return whether the import completes a poll; it never completes an election that has earlier voters."""
    poll = box.poll
    remaining_voters = context.presence.voters() - box.voters.keys() - earlier_voters - poll.recused
    is_over = poll.is_online_only or context.is_meeting_closed or (context.is_past and not context.is_in_session)
    is_complete = is_over or (context.is_in_session and (is_room_count or not remaining_voters))
    return is_complete and not (poll.is_election and earlier_voters)


def set_turnout(preview: VoteImportPreview, context: VoteImportContext) -> None:
    """Set the preview's numbers of voters and votes, and the quorum that the import would give."""
    caster_by_voter: dict[int, int] = {}
    for box in preview.boxes_to_record:
        caster_by_voter.update(box.voters)
    direct_ids = {party_id for party_id, caster_id in caster_by_voter.items() if party_id == caster_id}

    preview.voter_count = len(set(caster_by_voter.values()))
    preview.votes = sum(context.electors[party_id].votes for party_id in caster_by_voter)
    preview.overridden_proxy_givers = sorted(direct_ids & context.holders.keys())

    live_meeting = context.live_meeting
    added_ids = set(caster_by_voter) if live_meeting.statutes.quorum_counts_represented else direct_ids
    earlier_ids = live_meeting.advance
    if preview.replaces:
        earlier_ids = _find_voters_of_other_polls(preview, context) & earlier_ids
    preview.quorum = replace(live_meeting, advance=earlier_ids | added_ids).snapshot().quorum


def _find_voters_of_other_polls(preview: VoteImportPreview, context: VoteImportContext) -> frozenset[int]:
    """Return the ids of those who already voted in a poll for which the import records nothing."""
    recorded_polls = [box.poll for box in preview.boxes_to_record]
    party_ids: set[int] = set()
    for poll in context.polls:
        if poll not in recorded_polls:
            party_ids.update(poll.cast)
    return frozenset(party_ids)
