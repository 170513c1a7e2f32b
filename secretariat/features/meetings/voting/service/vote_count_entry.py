"""Record the totals, roll-call choices and « has voted » marks of a vote in progress (AG-31)."""

from __future__ import annotations

from secretariat.core.errors import UserError
from secretariat.core.i18n import N_
from secretariat.db.unit_of_work import WriteUnit
from secretariat.features.meetings.models.voting import BallotMark
from secretariat.features.meetings.queries.meetings import load_meeting_statutes
from secretariat.features.meetings.rules.vote_enums import (
    ADVANCE_CHANNELS,
    BallotChoice,
    ResolutionState,
    VoteChannel,
    VoteProcedure,
)
from secretariat.features.meetings.voting.commands import MarkVoted, RecordCounts, RecordNamedVotes
from secretariat.features.meetings.voting.queries.resolutions import (
    load_ballot_marks,
    load_counts,
    load_meeting_college_weights,
)
from secretariat.features.meetings.voting.rules.concurrent_count_merge import merge_edited_counts
from secretariat.features.meetings.voting.rules.electorate import Electorate
from secretariat.features.meetings.voting.service.resolution_counts import replace_counts, save_named_votes
from secretariat.features.meetings.voting.service.service_base import (
    VoteStateError,
    VotingServiceBase,
    build_already_voted_error,
    build_not_a_voter_error,
)

_LIVE_CHANNELS = (VoteChannel.ROOM, VoteChannel.REMOTE, VoteChannel.PROXY)


class SecretVoteError(UserError):
    """Raised when a choice would be linked to a voter outside a roll call (AG-31)."""


class CountActions(VotingServiceBase):
    """Record the counts of a vote in progress. Every action raises ``VoteStateError`` unless that vote is open."""

    def record_counts(self, command: RecordCounts) -> None:
        """Save the counts of a vote in progress; they can be corrected until the result is proclaimed.

        Raises ``VoteStateError`` for a roll call, for advance votes, or if a vote by college lacks its breakdown.
        """
        with self._store.write() as unit:
            meeting, resolution = self._lock_resolution(
                unit, command.resolution_id, ResolutionState.OPEN, version=command.version
            )
            unit.label(N_("Votes on resolution {number} counted"), number=resolution.number)

            if resolution.method is VoteProcedure.ROLL_CALL:
                raise VoteStateError(
                    N_("This vote is by roll call. Enter each voter’s choice, or change the voting procedure.")
                )
            if any(count.counted_as in ADVANCE_CHANNELS for count in command.counts):
                raise VoteStateError(N_("Votes cast in advance cannot be entered here. Import their result file."))
            if load_meeting_statutes(unit.session, meeting).votes_by_college:
                weights = load_meeting_college_weights(unit.session, meeting)
                for count in command.counts:
                    if count.tally.total and count.college not in weights:
                        raise VoteStateError(N_("This vote is counted by college. Enter the votes of each college."))

            counts = command.counts
            if command.before is not None:
                stored = load_counts(unit.session, resolution.id)
                typed = [count for count in stored if count.counted_as not in ADVANCE_CHANNELS]
                counts = merge_edited_counts(command.before, counts, typed)
            replace_counts(unit, resolution.id, counts, keep=ADVANCE_CHANNELS)
            unit.touch(resolution)

    def record_named_votes(self, command: RecordNamedVotes) -> None:
        """Record or correct roll-call choices; a proxy holder's choice also applies to the givers.

        Raises ``SecretVoteError`` unless the vote is a roll call, ``NotAVoterError``, or ``AlreadyVotedError`` for an
        advance voter.
        """
        with self._store.write() as unit:
            meeting, resolution = self._lock_resolution(unit, command.resolution_id, ResolutionState.OPEN)
            unit.label(N_("Roll call on resolution {number}"), number=resolution.number)
            if resolution.method is not VoteProcedure.ROLL_CALL:
                raise SecretVoteError(
                    N_("Each voter’s choice is only recorded in a roll call. Change the voting procedure.")
                )

            voters = self._load_resolution_voters(unit, meeting, resolution, unit.now)
            choices: dict[int, BallotChoice] = {}
            for party_id, choice in command.choices.items():
                giver_ids = voters.get_proxy_givers(party_id)
                choices[party_id] = choice
                for giver_id in giver_ids:
                    if giver_id not in command.choices:
                        choices[giver_id] = choice
                if party_id not in voters.channels and not giver_ids:
                    raise build_not_a_voter_error(unit, party_id)

            named = {voter_id: choice for voter_id, choice in choices.items() if voter_id in voters.channels}
            for voter_id in named:
                if voters.channels[voter_id] in ADVANCE_CHANNELS:
                    raise build_already_voted_error(unit, voter_id)
            save_named_votes(unit, resolution.id, voters, named)
            unit.touch(resolution)

    def mark_voted(self, command: MarkVoted) -> None:
        """Mark voters and their proxy givers as having voted, without recording their choices.

        Raises ``NotAVoterError`` or ``AlreadyVotedError``.
        """
        with self._store.write() as unit:
            voters = self._begin_marking(unit, command)
            marked = set(
                load_ballot_marks(unit.session, resolution_id=command.resolution_id, round_id=command.round_id)
            )

            for party_id in command.party_ids:
                voter_ids = (party_id, *voters.get_proxy_givers(party_id))
                casting = [
                    voter_id
                    for voter_id in voter_ids
                    if voters.channels.get(voter_id) in _LIVE_CHANNELS and voter_id not in marked
                ]
                if not any(voter_id in voters.channels for voter_id in voter_ids):
                    raise build_not_a_voter_error(unit, party_id)
                if not casting:
                    raise build_already_voted_error(unit, party_id)

                marked.update(casting)
                for voter_id in casting:
                    unit.add(
                        BallotMark(
                            resolution_id=command.resolution_id,
                            round_id=command.round_id,
                            party_id=voter_id,
                            votes=voters.electors[voter_id].votes,
                            counted_as=voters.channels[voter_id],
                        )
                    )

    def unmark_voted(self, command: MarkVoted) -> None:
        """Remove the « has voted » marks of voters and their proxy givers, except for advance votes."""
        with self._store.write() as unit:
            voters = self._begin_marking(unit, command)
            marked = load_ballot_marks(unit.session, resolution_id=command.resolution_id, round_id=command.round_id)
            for party_id in command.party_ids:
                for voter_id in (party_id, *voters.get_proxy_givers(party_id)):
                    mark = marked.pop(voter_id, None)
                    if mark is not None and mark.counted_as not in ADVANCE_CHANNELS:
                        unit.delete(mark)

    def _begin_marking(self, unit: WriteUnit, command: MarkVoted) -> Electorate:
        """Lock the command's open resolution or round, label the journal entry and return the voters."""
        if command.resolution_id is not None:
            meeting, resolution = self._lock_resolution(unit, command.resolution_id, ResolutionState.OPEN)
            unit.label(N_("Voters checked off for resolution {number}"), number=resolution.number)
            return self._load_resolution_voters(unit, meeting, resolution, unit.now)

        assert command.round_id is not None
        meeting, election, round_ = self._lock_open_round(unit, command.round_id)
        unit.label(N_("Voters checked off for round {number} of “{title}”"), number=round_.number, title=election.title)
        return self._load_round_voters(unit, meeting, round_, unit.now)
