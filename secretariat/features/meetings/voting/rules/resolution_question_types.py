"""Define the question of a resolution: for or against, a choice of versions, or majority judgment."""

from __future__ import annotations

from collections.abc import Mapping
from dataclasses import asdict, dataclass, replace
from typing import Any

from secretariat.core.errors import UserError, ValidationError
from secretariat.core.i18n import N_, _
from secretariat.core.text_normalization import collapse_spaces, normalize
from secretariat.features.meetings.voting.rules.enums import VotingMethod
from secretariat.features.meetings.voting.rules.for_against_majority import VoteTally

PROPOSAL_LETTERS = "ABCDEFGH"
DEFAULT_GRADES = (N_("Very good"), N_("Good"), N_("Passable"), N_("Insufficient"), N_("To be rejected"))
MIN_PROPOSALS = {VotingMethod.VERSIONS: 2, VotingMethod.MENTIONS: 3}
"""Minimum number of proposals by voting method; majority judgment does not suit a binary choice."""


class NotOnBallotError(UserError):
    """Raised when votes are counted for an option that is not on the ballot."""


def build_grade_key(letter: str, rank: int) -> str:
    """Build the tally key of a proposal's grade, « A1 » to « A5 »; ``rank`` 0 is the best grade."""
    return f"{letter}{rank + 1}"


def get_default_grades() -> tuple[str, ...]:
    """Return the five translated default grades of majority judgment, best first."""
    return tuple(_(grade) for grade in DEFAULT_GRADES)


@dataclass(frozen=True, slots=True, kw_only=True)
class VoteQuestion:
    """Hold a resolution's voting method (``way``) and its ``proposals``, lettered A to H.

    ``mentions`` are five grades, best first. A missing grade counts as the worst, unless ``missing_is_null`` voids the
    ballot. ``has_final_vote`` puts the winning version to a last for-or-against vote. Texts are kept when the method
    changes, so that no input is lost.
    """

    way: VotingMethod = VotingMethod.FOR_AGAINST
    proposals: tuple[str, ...] = ()
    mentions: tuple[str, ...] = ()
    missing_is_null: bool = False
    has_final_vote: bool = False

    @property
    def letters(self) -> str:
        """Return the letters of the proposals, e.g. « ABC »; empty for a for-or-against vote."""
        return "" if self.way is VotingMethod.FOR_AGAINST else PROPOSAL_LETTERS[: len(self.proposals)]

    def get_proposal_text(self, letter: str) -> str:
        return self.proposals[PROPOSAL_LETTERS.index(letter)]

    def is_same_ballot(self, other: VoteQuestion) -> bool:
        """Return whether votes cast on this question would mean the same on the other."""
        if self.way is VotingMethod.MENTIONS or self.way is not other.way:
            return self == other
        return self.way is VotingMethod.FOR_AGAINST or self.proposals == other.proposals

    def validate(self) -> VoteQuestion:
        """Return a normalised copy. Raises ``ValidationError`` for invalid proposals or grades."""
        if self.way not in (VotingMethod.FOR_AGAINST, *MIN_PROPOSALS):
            raise ValueError("candidates stand in an election")
        proposals = tuple(filter(None, map(collapse_spaces, self.proposals)))
        mentions = tuple(filter(None, map(collapse_spaces, self.mentions)))
        if self.way is VotingMethod.MENTIONS:
            mentions = mentions or get_default_grades()
            if not len(mentions) == len(set(map(normalize, mentions))) == len(DEFAULT_GRADES):
                raise ValidationError({"mentions": UserError(N_("Enter five different grades, from best to worst."))})
        if self.way in MIN_PROPOSALS:
            if not MIN_PROPOSALS[self.way] <= len(proposals) <= len(PROPOSAL_LETTERS):
                message = N_("Enter {fewest} to {most} texts, one per line.")
                raise ValidationError(
                    {"proposals": UserError(message, fewest=MIN_PROPOSALS[self.way], most=len(PROPOSAL_LETTERS))}
                )
            if len(set(proposals)) < len(proposals):
                raise ValidationError(
                    {"proposals": UserError(N_("The same text appears twice. Remove the duplicate."))}
                )
        has_final_vote = self.has_final_vote and self.way is VotingMethod.VERSIONS
        return replace(self, proposals=proposals, mentions=mentions, has_final_vote=has_final_vote)

    def to_json(self) -> dict[str, Any] | None:
        """Serialise the question; None for the default for-or-against question."""
        lists = {"way": self.way.value, "proposals": list(self.proposals), "mentions": list(self.mentions)}
        return None if self == VoteQuestion() else asdict(self) | lists

    @classmethod
    def from_json(cls, data: Mapping[str, Any] | None) -> VoteQuestion:
        """Rebuild a stored question, or return the default question if ``data`` is None."""
        if data is None:
            return cls()
        lists = {
            "way": VotingMethod(data["way"]),
            "proposals": tuple(data["proposals"]),
            "mentions": tuple(data["mentions"]),
        }
        return cls(**{**data, **lists})


@dataclass(frozen=True, slots=True, kw_only=True)
class VoteStage:
    """Describe round ``number`` (from 1) of a question, among the remaining proposal ``letters``."""

    question: VoteQuestion
    letters: str
    number: int = 1

    @property
    def is_final(self) -> bool:
        """Return whether this is the for-or-against vote on the only remaining version."""
        return len(self.letters) == 1

    @property
    def voting_method(self) -> VotingMethod:
        return VotingMethod.FOR_AGAINST if self.is_final else self.question.way

    @property
    def tally_keys(self) -> tuple[str, ...]:
        """Return the round's tally keys: « A », « B »… for versions, « A1 »… for grades, else none."""
        if self.voting_method is VotingMethod.MENTIONS:
            return tuple(
                build_grade_key(letter, rank) for letter in self.letters for rank in range(len(DEFAULT_GRADES))
            )
        return tuple(self.letters) if self.voting_method is VotingMethod.VERSIONS else ()

    def get_profile(self, tally: VoteTally, letter: str) -> tuple[int, ...]:
        """Return a proposal's votes: one number for a version, else one per grade, best first."""
        return tuple(tally.boxes.get(box, 0) for box in self.tally_keys if box[0] == letter)

    def check_tally(self, tally: VoteTally) -> None:
        """Raise ``NotOnBallotError`` if a tally holds votes for options that this round does not offer."""
        if self.tally_keys and (tally.for_count or tally.against_count):
            raise NotOnBallotError(N_("This vote is between proposals. Enter the votes for each proposal."))
        for box in sorted(set(tally.boxes) - set(self.tally_keys)):
            raise NotOnBallotError(N_("“{box}” is not on the ballot of this vote. Correct the count."), box=box)
