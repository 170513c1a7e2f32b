"""Check the counts typed for an open round of an election."""

from __future__ import annotations

from collections.abc import Sequence
from typing import NamedTuple

from secretariat.core.i18n import _, ngettext
from secretariat.core.tones import Tone
from secretariat.features.association.rules import TieBreak
from secretariat.features.meetings.text.meeting_phrases import format_vote_count
from secretariat.features.meetings.ui.live_meeting.meeting_data import ElectionRoundPreview
from secretariat.features.meetings.voting.rows import CandidateRow, ElectionRow


class RoundAssessment(NamedTuple):
    """Say whether an open round can be closed, with the message that explains it."""

    can_close: bool
    tone: Tone
    text: str
    detail: str = ""


def assess_round_counts(
    ballots: int,
    expressed: int,
    votes: Sequence[int],
    *,
    present: int,
    marked: int,
    preview: ElectionRoundPreview | None,
    is_by_approval: bool = False,
    asks_age: bool = False,
) -> RoundAssessment:
    """Check the counts of an open round.

    ``votes`` has one total per candidate (yes plus no in an approval election). ``marked`` is the number of votes
    ticked on the voter list.
    """
    # Counts that are missing or impossible.
    if not ballots:
        detail = _("Enter the number of ballots, then each candidate’s votes.")
        return RoundAssessment(False, "neutral", _("Round open"), detail)
    if ballots > present:
        text = _(
            "There are {ballots} ballots for {present} votes present. Count again.", ballots=ballots, present=present
        )
        return RoundAssessment(False, "warn", text)
    if expressed < 0:
        return RoundAssessment(False, "warn", _("There are more blank and spoilt ballots than ballots. Count again."))
    if max(votes, default=0) > expressed:
        return RoundAssessment(False, "warn", _("A candidate has more votes than were cast. Count again."))
    if preview is not None and preview.obstacle:
        return RoundAssessment(False, "warn", preview.obstacle)

    # Ties.
    if asks_age:
        text = _("Tie for the last seat: the eldest is elected.")
        return RoundAssessment(False, "warn", text, _("Ask the candidates for their dates of birth."))
    if preview is not None and preview.outcome is not None and preview.outcome.tie is not None:
        if preview.outcome.tie.may_wait:
            return RoundAssessment(True, "warn", _("There is a tie. Draw lots or vote again."))
        return RoundAssessment(False, "warn", _("There is a tie for the last seat. Draw lots."))

    # Counts that look wrong, but do not prevent closing the round.
    if marked and ballots > marked:
        text = _(
            "There are {ballots} ballots for {marked} on the voters’ list. Count again.",
            ballots=ballots,
            marked=format_vote_count(marked),
        )
        return RoundAssessment(True, "warn", text, _("You can still close the round."))
    if sum(votes) < expressed and not is_by_approval:
        text = _(
            "The candidates have {total} in all, but {cast} were cast. Count again.",
            total=format_vote_count(sum(votes)),
            cast=expressed,
        )
        return RoundAssessment(True, "warn", text, _("You can still close the round."))

    missing = present - ballots
    detail = ngettext(
        "{count} vote of those present is not in the ballot box.",
        "{count} votes of those present are not in the ballot box.",
        missing,
    )
    return RoundAssessment(True, "info", _("The totals are consistent"), detail if missing else "")


def find_tie_needing_birth_dates(
    election: ElectionRow, preview: ElectionRoundPreview | None
) -> tuple[CandidateRow, ...]:
    """Return the tied candidates if the eldest wins and a birth date is missing, else nothing."""
    tie = preview.outcome.tie if preview is not None and preview.outcome is not None else None
    if tie is None or election.tie_break is not TieBreak.OLDEST:
        return ()

    tied = tuple(candidate for candidate in election.candidates if candidate.id in tie.contender_ids)
    return tied if any(candidate.born_on is None for candidate in tied) else ()
