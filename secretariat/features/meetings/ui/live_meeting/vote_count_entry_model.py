"""Hold the counts of a vote while they are typed, and preview the result."""

from __future__ import annotations

from dataclasses import dataclass, replace
from typing import NamedTuple

from secretariat.core.errors import UserError
from secretariat.core.i18n import Reason, _, ngettext
from secretariat.features.meetings.rules.presence import PresenceSnapshot
from secretariat.features.meetings.rules.vote_enums import ADVANCE_CHANNELS, BallotChoice, VoteChannel, VoteProcedure
from secretariat.features.meetings.ui.shared.vote_text import translate_reason
from secretariat.features.meetings.voting.rows import VoteDetail
from secretariat.features.meetings.voting.rules.concurrent_count_merge import merge_edited_counts
from secretariat.features.meetings.voting.rules.electorate import Electorate, build_electorate
from secretariat.features.meetings.voting.rules.for_against_majority import VoteTally
from secretariat.features.meetings.voting.rules.resolution_outcome import TIED_VOTE, TOO_MANY_IN_FILE, decide_resolution
from secretariat.features.meetings.voting.rules.result_snapshots import GroupTally, VoteDecision
from secretariat.ui.widgets.azerty_digit_input import MAX_VOTE_COUNT


class CountGroup(NamedTuple):
    """Identify the voters whose votes are counted together: a college, or a way of voting."""

    college: str
    counted_as: VoteChannel


UNGROUPED = CountGroup("", VoteChannel.ALL)


@dataclass(frozen=True, slots=True, kw_only=True)
class VoteResultPreview:
    """Hold the projected result of the counts.

    ``obstacle`` explains why it cannot be proclaimed; with ``needs_explanation``, an explanation lifts it.
    """

    tally: VoteTally
    present: int
    difference: int
    decision: VoteDecision | None
    obstacle: str
    needs_explanation: bool
    advance_votes: int = 0  # included in ``present``


class VoteCountEntryModel:
    """Hold the editable counts of a resolution, as one total or by participation mode or college."""

    def __init__(self, detail: VoteDetail, snapshot: PresenceSnapshot, *, advance_prevails: bool = True) -> None:
        self.detail = detail
        self._advance_prevails = advance_prevails
        self.has_colleges = bool(detail.colleges)
        self.advance = tuple(count for count in detail.counts if count.counted_as in ADVANCE_CHANNELS)
        self.counts: dict[CountGroup, VoteTally] = {
            CountGroup(count.college, count.counted_as): count.tally
            for count in detail.counts
            if count.counted_as not in ADVANCE_CHANNELS
        }
        self.is_changed = False
        self.baseline = self.typed_counts()  # the saved counts that are being edited
        self.voters: Electorate
        self.update_presence(snapshot)

    def merge_edits_from(self, previous: VoteCountEntryModel) -> None:
        """Apply the unsaved edits of a previous entry for the same vote on top of the saved counts."""
        counts = merge_edited_counts(previous.baseline, previous.typed_counts(), self.baseline)
        self.counts = {CountGroup(count.college, count.counted_as): count.tally for count in counts}
        self.is_changed = True

    def update_presence(self, snapshot: PresenceSnapshot) -> None:
        """Update the electorate from current attendance. Members who already voted stay in it."""
        voted = {row.party_id: row.way for row in self.detail.voters if row.party_id in self.detail.cast}
        recused = [row.party_id for row in self.detail.resolution.recused]
        self.voters = build_electorate(snapshot, recused, voted, self._advance_prevails)

    @property
    def is_secret(self) -> bool:
        """Return whether the vote is by secret or electronic ballot."""
        return self.detail.resolution.method in (VoteProcedure.SECRET, VoteProcedure.ELECTRONIC)

    def _all_counts(self) -> tuple[GroupTally, ...]:
        return (*self.typed_counts(), *self.advance)

    def tally(self, group: CountGroup | None = None) -> VoteTally:
        """Return the typed tally of one group, or the overall tally including advance votes."""
        if group is not None:
            return self.counts.get(group, VoteTally())
        typed = sum(self.counts.values(), VoteTally())
        return sum((count.tally for count in self.advance), typed)

    def set_count(self, choice: BallotChoice, votes: int, group: CountGroup = UNGROUPED) -> None:
        """Set the count of a choice. Entering a total discards the breakdown, and vice versa."""
        if group == UNGROUPED:
            self.counts = {key: tally for key, tally in self.counts.items() if key == UNGROUPED}
        else:
            self.counts.pop(UNGROUPED, None)
        self.counts[group] = self.tally(group).with_votes(choice, max(0, min(votes, MAX_VOTE_COUNT)))
        self.is_changed = True

    def fill_remainder(self, choice: BallotChoice) -> None:
        """Assign all uncounted votes to a choice, in a vote without colleges."""
        self.counts = {UNGROUPED: sum(self.counts.values(), VoteTally())}
        uncounted = self.voters.votes - self.tally().total
        self.set_count(choice, uncounted + self.tally(UNGROUPED).get_votes(choice))

    def typed_counts(self) -> tuple[GroupTally, ...]:
        """Return the counts to save, without the advance votes."""
        return tuple(
            GroupTally(tally=tally, counted_as=counted_as, college=college)
            for (college, counted_as), tally in self.counts.items()
        )

    def compute_preview(self, casting: BallotChoice | None = None) -> VoteResultPreview:
        """Compute the result that would be proclaimed, and any obstacle; ``casting`` is the chair's vote."""
        tally = self.tally()
        present = self.voters.votes
        detail = self.detail
        scales = replace(detail.scales, bases=self.voters.bases)
        try:
            decision = decide_resolution(self._all_counts(), scales, casting or detail.casting)
        except UserError:  # The reason is in ``detail.obstacle``.
            decision = None

        difference = present - tally.total
        obstacle = ""
        needs_explanation = False
        if detail.obstacle is not None and _is_too_many_in_file(detail.obstacle):
            obstacle = translate_reason(detail.obstacle)
        elif difference < 0:
            obstacle = ngettext(
                "{count} vote too many: those present have {present}. Count again.",
                "{count} votes too many: those present have {present}. Count again.",
                -difference,
                present=present,
            )
        elif difference > 0:
            obstacle = _format_missing_votes(difference)
            needs_explanation = True
        elif detail.obstacle is not None and not self.is_changed and detail.needs_explanation:
            obstacle = translate_reason(detail.obstacle)
            needs_explanation = True
        elif decision is None and detail.obstacle is not None:
            obstacle = translate_reason(detail.obstacle)
        elif decision is not None and decision.awaits_casting:
            obstacle = _(TIED_VOTE)

        return VoteResultPreview(
            tally=tally,
            present=present,
            difference=difference,
            decision=decision,
            obstacle=obstacle,
            needs_explanation=needs_explanation,
            advance_votes=sum(map(self.voters.count_channel_votes, ADVANCE_CHANNELS)),
        )


def _is_too_many_in_file(obstacle: Reason) -> bool:
    message, _values = obstacle
    return message == TOO_MANY_IN_FILE


def _format_missing_votes(difference: int) -> str:
    return ngettext(
        "{count} vote is still to be counted. Enter it, or explain the difference.",
        "{count} votes are still to be counted. Enter them, or explain the difference.",
        difference,
    )
