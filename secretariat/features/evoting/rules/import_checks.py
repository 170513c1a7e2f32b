"""Find the problems that block an import of votes."""

from __future__ import annotations

import hashlib
from datetime import time

from secretariat.core.errors import SecretariatError
from secretariat.core.i18n import N_, _
from secretariat.core.locale_formatting import format_list, format_long_date, join_details
from secretariat.features.association.rules import Statutes
from secretariat.features.evoting.rules.ballot_boxes import BallotBox
from secretariat.features.evoting.rules.ballot_lines import BallotLine, BallotStatus
from secretariat.features.evoting.rules.column_meanings import VoteColumnRole
from secretariat.features.evoting.rules.import_context import VoteImportContext
from secretariat.features.evoting.rules.import_preview import VoteImportBlocker, VoteImportOptions, VoteImportPreview
from secretariat.features.evoting.rules.line_counting import group_givers_by_holder
from secretariat.features.evoting.rules.polls import Poll
from secretariat.features.evoting.rules.totals_checks import find_totals_mismatch
from secretariat.features.evoting.rules.value_matching import MappingPrompt
from secretariat.features.meetings.rules.vote_enums import ADVANCE_CHANNELS, VoteChannel
from secretariat.features.meetings.voting.rules.election_winners import RoundOutcome
from secretariat.features.meetings.voting.rules.electorate import get_allowed_advance_channels
from secretariat.features.meetings.voting.rules.imported_ballots import AGAINST, FOR

TIE_KEY_PREFIX = "tie|"

_MAX_DAYS_FROM_MEETING = 92  # votes are cast within some weeks of their meeting


def get_channel_refusal(statutes: Statutes, channel: VoteChannel) -> str:
    """Return the untranslated reason for refusing online or postal votes, citing only a rule that was entered."""
    is_postal = channel is VoteChannel.POSTAL
    if not statutes.specifies("postal_vote_allowed" if is_postal else "electronic_vote_allowed"):
        return N_("To import these votes, first say whether your statutes allow this way of voting.")
    if is_postal:
        return N_("These votes cannot be imported because the statutes do not allow postal voting.")
    return N_("These votes cannot be imported because the statutes do not allow electronic voting.")


def check_counted_votes(preview: VoteImportPreview, context: VoteImportContext, answers: VoteImportOptions) -> None:
    """Block the import for the first problem in its lines, totals or results, and ask how to break any tie."""
    _check_plausibility(preview, context, answers)
    _check_unresolved_lines(preview, context)
    if preview.needs_totals:
        _check_totals(preview, context)
    if not preview.boxes_to_record:
        preview.block_import(VoteImportBlocker.FILE, N_("This file has no votes to count."))
    if context.is_meeting_closed and preview.blocker is None:
        _add_tie_prompts(preview, context)


def check_importable(preview: VoteImportPreview, context: VoteImportContext, channel: VoteChannel) -> None:
    """Block the import if the statutes refuse the channel, no poll is open, or no file holds votes."""
    statutes = context.live_meeting.statutes
    if channel not in get_allowed_advance_channels(statutes):
        preview.block_import(VoteImportBlocker.STATUTES, get_channel_refusal(statutes, channel))
    if not context.open_polls:
        preview.block_import(VoteImportBlocker.FILE, N_("This meeting has no resolution or election left to vote on."))
    if not preview.has_voter_list and preview.result is None:
        preview.block_import(
            VoteImportBlocker.FILE, N_("This file contains only the questions. Add the result file too.")
        )


def build_tie_key(poll: Poll) -> str:
    """Build the key that stores the user's tie-break for a poll."""
    return f"{TIE_KEY_PREFIX}{poll.key}"


def _add_tie_prompts(preview: VoteImportPreview, context: VoteImportContext) -> None:
    """Ask how to break each tie, since a closed meeting offers no other way to do so."""
    for box in preview.boxes_to_record:
        poll = box.poll
        key = build_tie_key(poll)
        options = _list_tie_breaks(box, context.live_meeting.chair_id)
        if not options or preview.meanings.get(key) in options:
            continue

        prompt = MappingPrompt(key=key, text=_("Tie in “{name}”", name=poll.name), options=tuple(options.items()))
        preview.prompts = (*preview.prompts, prompt)
        preview.block_import(VoteImportBlocker.ASKS, N_("Choose how to break the tie in “{name}”."), name=poll.name)


def _list_tie_breaks(box: BallotBox, chair_id: int | None) -> dict[str, str]:
    """Return the labels of the ways to break a poll's tie, by value; empty if the user has nothing to decide."""
    outcome = box.compute_outcome()
    if isinstance(outcome, RoundOutcome):
        return {"lot": _("Draw lots")} if outcome.tie else {}

    is_chair_choice_unknown = chair_id in box.voters and chair_id not in box.choices
    if outcome is not None and outcome.awaits_casting and is_chair_choice_unknown:
        return {key: _("The chair votes: {choice}", choice=box.poll.count_labels[key]) for key in (FOR, AGAINST)}
    return {}


def _check_plausibility(preview: VoteImportPreview, context: VoteImportContext, answers: VoteImportOptions) -> None:
    """Require confirmation for a file that may belong to another meeting, round or group of voters."""
    if answers.is_confirmed:
        return

    _check_not_imported_elsewhere(preview, context)
    _check_last_vote_date(preview, context)
    _check_not_a_roll(preview, context)
    for box in preview.boxes_to_record:
        _check_room_totals(preview, context, box)
        _check_first_round(preview, box.poll)


def _check_not_imported_elsewhere(preview: VoteImportPreview, context: VoteImportContext) -> None:
    """Block a file that was already imported for another meeting."""
    for file in (preview.table, preview.result):
        if not file:
            continue
        digest = hashlib.sha256(file.content).hexdigest()
        if title := context.elsewhere.get(digest):
            message = N_("This file was already imported for “{title}”.")
            preview.block_import(VoteImportBlocker.ELSEWHERE, message, title=title)


def _check_last_vote_date(preview: VoteImportPreview, context: VoteImportContext) -> None:
    """Block a file whose last vote is far from the date of the meeting."""
    _first_at, last_at = preview.time_range
    if last_at is None:
        return

    days_from_meeting = abs((last_at.date() - context.live_meeting.meeting.held_on).days)
    if days_from_meeting > _MAX_DAYS_FROM_MEETING:
        message = N_("The last vote in the file is dated {date}, far from the date of this meeting.")
        preview.block_import(VoteImportBlocker.ELSEWHERE, message, date=format_long_date(last_at.date()))


def _check_not_a_roll(preview: VoteImportPreview, context: VoteImportContext) -> None:
    """Block a file that lists most electors with nothing to show that they voted."""
    if _has_evidence_of_voting(preview):
        return

    named_ids = {line.party_id for line in preview.lines if line.party_id and line.status is not BallotStatus.ABSENT}
    names_most_electors = 2 * len(named_ids) > len(context.presence.electors)
    if names_most_electors:
        message = N_("The file does not say that these people voted. They would still be counted as voters.")
        preview.block_import(VoteImportBlocker.ROLL, message)


def _has_evidence_of_voting(preview: VoteImportPreview) -> bool:
    """Return whether a choice, time, total or tick shows that the people in the file voted."""
    has_choices = not preview.needs_totals
    has_hours = any(line.at and line.at.time() != time.min for line in preview.lines)
    has_totals = preview.result is not None or any(box.total_counts for box in preview.boxes)
    return has_choices or has_hours or has_totals or bool(preview.columns.get_indexes(VoteColumnRole.VOTED))


def _check_room_totals(preview: VoteImportPreview, context: VoteImportContext, box: BallotBox) -> None:
    """Block totals that would be added, as votes in the room, to votes cast in advance."""
    poll = box.poll
    is_added_to_room = preview.is_room_count(box) and _accepts_room_totals(poll, context)
    has_advance_votes = any(channel in ADVANCE_CHANNELS for channel in poll.cast.values())
    if is_added_to_room and has_advance_votes and not preview.replaces:
        message = N_("“{name}” already has votes cast in advance. These totals would be added as votes in the room.")
        preview.block_import(VoteImportBlocker.ROOM, message, name=poll.name)


def _accepts_room_totals(poll: Poll, context: VoteImportContext) -> bool:
    """Return whether totals without a list of voters can stand for the votes of the people attending."""
    return context.is_in_session and not poll.is_election


def _check_first_round(preview: VoteImportPreview, poll: Poll) -> None:
    """Block votes that would be counted in a later round of an election."""
    if poll.round > 1:
        message = N_("These votes would be counted in round {number} of “{name}”.")
        preview.block_import(VoteImportBlocker.ROUND, message, number=poll.round, name=poll.name)


def _check_unresolved_lines(preview: VoteImportPreview, context: VoteImportContext) -> None:
    """Block the import if unresolved lines could change a result, giving unknown voters maximum weight."""
    unresolved = preview.unresolved_lines
    if not unresolved:
        return

    max_votes = _compute_max_missing_votes(preview, context)
    could_change_every_poll = preview.needs_totals or _could_change_quorum(preview, context)

    uncertain = []
    for box in preview.boxes:
        pending_votes = sum(line.votes or max_votes for line in unresolved if _may_concern_poll(line, box.poll))
        if not pending_votes:
            continue
        are_more_votes_expected = not box.is_final
        if could_change_every_poll or are_more_votes_expected or box.could_outcome_change(pending_votes):
            uncertain.append(box.poll)

    preview.uncertain_polls = uncertain
    if uncertain:
        message = N_("Check the pending lines first. They may change the result of: {names}.")
        preview.block_import(VoteImportBlocker.LINES, message, names=format_list([poll.name for poll in uncertain]))


def _could_change_quorum(preview: VoteImportPreview, context: VoteImportContext) -> bool:
    """Return whether the quorum is still missing and votes cast in advance count towards it."""
    if preview.quorum is None or preview.quorum.is_reached:
        return False
    return context.live_meeting.statutes.quorum_counts_advance


def _may_concern_poll(line: BallotLine, poll: Poll) -> bool:
    """Return whether a line may hold a vote in a poll. Only a line that answers another question is ruled out."""
    is_for_one_known_question = line.topic and line.ballots
    if is_for_one_known_question:
        return poll.key in line.ballots
    return True


def _compute_max_missing_votes(preview: VoteImportPreview, context: VoteImportContext) -> int:
    """Return the most votes, proxies included, that an elector without a counted line holds."""
    counted_ids = {line.party_id for line in preview.lines if line.status is BallotStatus.COUNTED and line.party_id}
    givers_by_holder = group_givers_by_holder(context, counted_ids)

    weights = []
    for party_id, elector in context.presence.electors.items():
        if party_id not in counted_ids:
            proxy_votes = sum(context.electors[giver].votes for giver in givers_by_holder.get(party_id, ()))
            weights.append(elector.votes + proxy_votes)
    return max(weights, default=1)


def _check_totals(preview: VoteImportPreview, context: VoteImportContext) -> None:
    """Check the totals against the listed voters or, without a list, against the people attending."""
    boxes_with_totals = [box for box in preview.boxes if box.total_counts]
    has_result_for_open_poll = preview.result is not None and bool(preview.boxes)
    are_totals_required = context.is_meeting_closed or has_result_for_open_poll
    if are_totals_required and not boxes_with_totals:
        preview.block_import(VoteImportBlocker.TOTALS, N_("Enter the totals of the vote."))

    for box in boxes_with_totals:
        is_room_vote = preview.is_room_count(box) and _accepts_room_totals(box.poll, context)
        are_voters_known = bool(box.voters) or is_room_vote
        if not are_voters_known:
            preview.block_import(VoteImportBlocker.FILE, N_("Totals do not say who voted. Add the list of voters too."))

        for college in dict.fromkeys((*box.poll.colleges, *box.counts)):
            _check_college_totals(preview, context, box, college)


def _check_college_totals(preview: VoteImportPreview, context: VoteImportContext, box: BallotBox, college: str) -> None:
    """Block the import if a college's totals do not fit the votes of its voters."""
    expected_votes = count_expected_votes(box, college, context)
    mismatch = find_totals_mismatch(box.poll, box.counts.get(college, {}), expected_votes, is_at_most=not box.voters)
    if mismatch is None:
        return

    # The reason is never raised. This class delays its translation until the message that quotes it is displayed.
    message, values = mismatch
    reason = SecretariatError(message, **values)
    name = join_details(box.poll.name, college)
    preview.block_import(VoteImportBlocker.TOTALS, N_("{name}: {reason}"), name=name, reason=reason)


def count_expected_votes(box: BallotBox, college: str, context: VoteImportContext) -> int:
    """Count the votes that a college's totals must cover: those of listed voters, else of attendees."""
    if box.voters:
        return box.votes[college]

    poll = box.poll
    already_voted_ids = poll.cast.keys()
    expected_ids = context.presence.voters() - poll.recused - already_voted_ids
    electors = [context.electors[party_id] for party_id in expected_ids]
    if poll.is_by_college:
        electors = [elector for elector in electors if elector.college == college]
    return sum(elector.votes for elector in electors)
