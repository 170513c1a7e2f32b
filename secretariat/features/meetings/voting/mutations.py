"""Write the counts and the result of a vote into their records."""

from secretariat.features.meetings.models.voting import Resolution, VoteCount
from secretariat.features.meetings.rules.vote_enums import ResolutionState
from secretariat.features.meetings.voting.rules.for_against_majority import VoteTally
from secretariat.features.meetings.voting.rules.result_snapshots import VoteFigures


def set_vote_result(resolution: Resolution, figures: VoteFigures) -> None:
    """Store the proclaimed figures of a resolution, with the state and closing time that they give."""
    resolution.state = ResolutionState.ADOPTED if figures.is_adopted else ResolutionState.REJECTED
    resolution.closed_at = figures.at
    resolution.figures = figures.to_json()


def set_tally(row: VoteCount, tally: VoteTally) -> None:
    """Overwrite the stored counts with a tally."""
    row.for_count = tally.for_count
    row.against_count = tally.against_count
    row.abstention_count = tally.abstention_count
    row.blank_count = tally.blank_count
    row.null_count = tally.null_count
