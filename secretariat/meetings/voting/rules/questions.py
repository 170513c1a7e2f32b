"""What a resolution asks: for or against, which of several versions, or a mention for each proposal."""

from __future__ import annotations

from collections.abc import Mapping
from dataclasses import asdict, dataclass, replace
from typing import Any

from secretariat.base.errors import Invalid, Refusal
from secretariat.base.i18n import N_, _
from secretariat.base.text import fold, squeeze
from secretariat.meetings.voting.rules.majority import Tally
from secretariat.meetings.voting.rules.words import Way

LETTERS = "ABCDEFGH"
MENTIONS = (N_("Very good"), N_("Good"), N_("Passable"), N_("Insufficient"), N_("To be rejected"))
FEWEST = {Way.VERSIONS: 2, Way.MENTIONS: 3}
"""How many proposals a way needs: mentions are not for a yes or a no."""


class NotOnBallot(Refusal):
    """Votes are counted for something that the ballot does not offer."""


def mention_box(letter: str, rank: int) -> str:
    """The name of the box of a mention, by its ``rank`` from 0, the best: « A1 » to « A5 »."""
    return f"{letter}{rank + 1}"


def usual_mentions() -> tuple[str, ...]:
    """The five words that are proposed, from the best to the worst."""
    return tuple(_(each) for each in MENTIONS)


@dataclass(frozen=True, slots=True, kw_only=True)
class Question:
    """The way of voting on a resolution, with the texts of its ``proposals``, which bear the letters A to H.

    ``mentions`` are five words from the best to the worst. Where one is missing on a ballot the proposal has the
    worst, unless ``missing_is_null`` voids the ballot. ``has_final_vote`` puts the version that was retained to one
    more vote, for or against. Texts outlive a change of way: nothing that was typed is lost.
    """

    way: Way = Way.FOR_AGAINST
    proposals: tuple[str, ...] = ()
    mentions: tuple[str, ...] = ()
    missing_is_null: bool = False
    has_final_vote: bool = False

    @property
    def letters(self) -> str:
        """« ABC »; empty for a vote for or against."""
        return "" if self.way is Way.FOR_AGAINST else LETTERS[: len(self.proposals)]

    def text_of(self, letter: str) -> str:
        return self.proposals[LETTERS.index(letter)]

    def is_same_ballot(self, other: Question) -> bool:
        """Whether votes that were cast on one mean the same on the other."""
        if self.way is Way.MENTIONS or self.way is not other.way:
            return self == other
        return self.way is Way.FOR_AGAINST or self.proposals == other.proposals

    def checked(self) -> Question:
        """The question in its one spelling; raises ``Invalid`` on ``proposals`` or ``mentions``."""
        if self.way not in (Way.FOR_AGAINST, *FEWEST):
            raise ValueError("candidates stand in an election")
        proposals = tuple(filter(None, map(squeeze, self.proposals)))
        mentions = tuple(filter(None, map(squeeze, self.mentions)))
        if self.way is Way.MENTIONS:
            mentions = mentions or usual_mentions()
            if not len(mentions) == len(set(map(fold, mentions))) == len(MENTIONS):
                raise Invalid({"mentions": Refusal(N_("Give five different mentions, from the best to the worst."))})
        if self.way in FEWEST:
            if not FEWEST[self.way] <= len(proposals) <= len(LETTERS):
                said = N_("Write {fewest} to {most} texts, one on each line.")
                raise Invalid({"proposals": Refusal(said, fewest=FEWEST[self.way], most=len(LETTERS))})
            if len(set(proposals)) < len(proposals):
                raise Invalid({"proposals": Refusal(N_("The same text stands there twice: keep one."))})
        has_final_vote = self.has_final_vote and self.way is Way.VERSIONS
        return replace(self, proposals=proposals, mentions=mentions, has_final_vote=has_final_vote)

    def to_json(self) -> dict[str, Any] | None:
        """Plain values; None for the plain question."""
        lists = {"way": self.way.value, "proposals": list(self.proposals), "mentions": list(self.mentions)}
        return None if self == Question() else asdict(self) | lists

    @classmethod
    def from_json(cls, plain: Mapping[str, Any] | None) -> Question:
        if plain is None:
            return cls()
        lists = {"way": Way(plain["way"]), "proposals": tuple(plain["proposals"]), "mentions": tuple(plain["mentions"])}
        return cls(**{**plain, **lists})


@dataclass(frozen=True, slots=True, kw_only=True)
class Stage:
    """What is put to the vote now: round ``number`` (from 1) of a question, among the ``letters`` that are left."""

    question: Question
    letters: str
    number: int = 1

    @property
    def is_final(self) -> bool:
        """Whether it is the vote for or against the one version that is left."""
        return len(self.letters) == 1

    @property
    def way(self) -> Way:
        return Way.FOR_AGAINST if self.is_final else self.question.way

    @property
    def boxes(self) -> tuple[str, ...]:
        """The names under which a tally holds its votes: none, « A », « B »… or « A1 » … « A5 », « B1 »…"""
        if self.way is Way.MENTIONS:
            return tuple(mention_box(letter, rank) for letter in self.letters for rank in range(len(MENTIONS)))
        return tuple(self.letters) if self.way is Way.VERSIONS else ()

    def profile(self, tally: Tally, letter: str) -> tuple[int, ...]:
        """The votes of one proposal: one number for a version, else one for each mention from the best."""
        return tuple(tally.boxes.get(box, 0) for box in self.boxes if box[0] == letter)

    def check(self, tally: Tally) -> None:
        """Raise :class:`NotOnBallot` for votes that no ballot of this stage can bear."""
        if self.boxes and (tally.for_count or tally.against_count):
            raise NotOnBallot(N_("This vote is between proposals: count the votes of each, not for and against."))
        for box in sorted(set(tally.boxes) - set(self.boxes)):
            raise NotOnBallot(N_("“{box}” is not on the ballot of this vote: correct the count."), box=box)
