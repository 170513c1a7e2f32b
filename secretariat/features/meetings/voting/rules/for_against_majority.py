"""Decide for-or-against votes: majority bases, exact fractions, ties and the chair's casting vote."""

from __future__ import annotations

from collections import Counter
from collections.abc import Mapping
from fractions import Fraction
from typing import Any

from secretariat.core.i18n import N_, Reason, TextChoices
from secretariat.core.structs import Struct, to_json_values
from secretariat.features.association.rules import MajorityBase, compute_quorum_threshold
from secretariat.features.meetings.rules.vote_enums import BallotChoice

HALF = Fraction(1, 2)
COUNT_KEYS = {
    BallotChoice.FOR: "for_count",
    BallotChoice.AGAINST: "against_count",
    BallotChoice.ABSTENTION: "abstention_count",
    BallotChoice.BLANK: "blank_count",
    BallotChoice.NULL: "null_count",
}
"""The name of each choice's count, as a field of ``VoteTally`` and as a stored JSON key."""


class VoteTally(Struct, frozen=True, kw_only=True):
    """Hold non-negative vote counts by choice. Tallies can be added."""

    for_count: int = 0
    against_count: int = 0
    abstention_count: int = 0
    blank_count: int = 0
    null_count: int = 0

    def __post_init__(self) -> None:
        if min(self.to_json().values()) < 0:
            raise ValueError("votes are counted from zero up")

    @property
    def expressed(self) -> int:
        return self.for_count + self.against_count

    @property
    def total(self) -> int:
        """Return the number of all votes, including abstentions, blank and null votes."""
        return self.expressed + self.abstention_count + self.blank_count + self.null_count

    @property
    def is_unanimous(self) -> bool:
        """Return whether there is at least one vote and all votes are in favour."""
        return 0 < self.for_count == self.total

    def __add__(self, other: VoteTally) -> VoteTally:
        return VoteTally.from_json(Counter(self.to_json()) + Counter(other.to_json()))

    def get_votes(self, choice: BallotChoice) -> int:
        return self.to_json()[COUNT_KEYS[choice]]

    def to_json(self) -> dict[str, int]:
        return {name: getattr(self, name) for name in COUNT_KEYS.values()}

    @classmethod
    def from_json(cls, data: Mapping[str, int]) -> VoteTally:
        """Rebuild a stored tally; missing counts are 0."""
        return cls(**{name: data.get(name, 0) for name in COUNT_KEYS.values()})


class MajorityRule(Struct, frozen=True, kw_only=True):
    """Hold the majority required by a vote (AG-24).

    ``fraction`` None is the simple majority: more for than against (AG-23). Unanimity is the fraction 1, not strict.
    """

    fraction: Fraction | None = HALF
    base: MajorityBase = MajorityBase.EXPRESSED
    is_strict: bool = True
    has_casting_vote: bool = False
    article: str = ""

    def to_json(self) -> dict[str, Any]:
        return to_json_values(self, serialize_fraction) | {"fraction": serialize_fraction(self.fraction)}

    @classmethod
    def from_json(cls, data: Mapping[str, Any]) -> MajorityRule:
        return cls(
            fraction=deserialize_fraction(data["fraction"]),
            base=MajorityBase(data["base"]),
            is_strict=data["is_strict"],
            has_casting_vote=data["has_casting_vote"],
            article=data["article"],
        )


def serialize_fraction(fraction: Fraction | None) -> str:
    """Format a fraction for storage, e.g. « 2/3 »; empty for None (the simple majority)."""
    return "" if fraction is None else f"{fraction.numerator}/{fraction.denominator}"


def deserialize_fraction(text: str) -> Fraction | None:
    """Parse a stored fraction such as « 2/3 »; None for an empty text."""
    return Fraction(text) if text else None


class MajorityBaseTotals(Struct, frozen=True, kw_only=True):
    """Hold the vote totals of the present, the represented and the whole roll."""

    present: int = 0
    represented: int = 0
    roll: int = 0


class Verdict(TextChoices):
    """List the reasons for which a vote is adopted or rejected."""

    REACHED = "reached", N_("{votes} votes for, {needed} needed")
    NOT_REACHED = "not_reached", N_("{votes} votes for, {needed} needed")
    OPPOSED = "opposed", N_("too many votes against: rejected")
    TIE = "tie", N_("as many votes for as against: rejected")  # AG-25
    CASTING_FOR = "casting_for", N_("tie: adopted by the chair’s casting vote")
    CASTING_AGAINST = "casting_against", N_("tie: rejected by the chair’s casting vote")
    NOBODY = "nobody", N_("nobody voted for or against: rejected")


_VERDICTS_WITH_COUNTS = frozenset({Verdict.REACHED, Verdict.NOT_REACHED})


class MajorityOutcome(Struct, frozen=True, kw_only=True):
    """Hold the result of a for-or-against vote that required ``needed`` votes out of ``base_count``.

    ``awaits_casting`` means that the chair's still unknown vote would decide; until then it is a rejection.
    """

    is_adopted: bool
    verdict: Verdict
    base_count: int
    needed: int
    for_count: int
    is_tie: bool
    is_unanimous: bool
    awaits_casting: bool = False

    @property
    def reason(self) -> Reason:
        """Return the verdict's label, with the votes obtained and needed if it quotes them."""
        values = {"votes": self.for_count, "needed": self.needed}
        return self.verdict.label, values if self.verdict in _VERDICTS_WITH_COUNTS else {}


def compute_majority_base(tally: VoteTally, base: MajorityBase, bases: MajorityBaseTotals) -> int:
    """Compute the number of votes that the majority's fraction applies to (AG-24)."""
    return {
        MajorityBase.EXPRESSED: tally.expressed,
        MajorityBase.BALLOTS: tally.expressed + tally.blank_count + tally.null_count,
        MajorityBase.VOTERS: tally.total,
        MajorityBase.PRESENT_AND_REPRESENTED: bases.present + bases.represented,
        MajorityBase.PRESENT: bases.present,
        MajorityBase.ROLL: bases.roll,
        MajorityBase.CONSENT: tally.total,
    }[base]


def compute_votes_needed(base: int, fraction: Fraction, is_strict: bool) -> int:
    """Compute the fewest votes that reach a fraction of a base, or exceed it if strict; at least 1."""
    return max(1, compute_quorum_threshold(base, fraction, is_strict))


def decide_by_majority(
    tally: VoteTally, rule: MajorityRule, bases: MajorityBaseTotals, casting: BallotChoice | None = None
) -> MajorityOutcome:
    """Decide whether a for-or-against vote is adopted under a majority rule, and why.

    Whatever the fraction, more votes for than against are needed: a tie is a rejection (AG-25). If the statutes give a
    casting vote, half of the base is enough in a tie when the chair votes for.
    """
    if rule.fraction is None:
        base = tally.expressed
        needed = compute_votes_needed(base, HALF, is_strict=True)
    else:
        base = compute_majority_base(tally, rule.base, bases)
        needed = compute_votes_needed(base, rule.fraction, rule.is_strict)

    is_reached = tally.for_count >= needed and tally.for_count > tally.against_count
    is_tie = 0 < tally.for_count == tally.against_count
    is_opposed = rule.base is MajorityBase.CONSENT and rule.fraction is not None and tally.against_count >= needed
    # A casting vote only breaks a tie: it cannot make up for a qualified majority, such as two thirds.
    may_cast = (
        is_tie
        and not is_opposed
        and rule.has_casting_vote
        and tally.for_count >= compute_votes_needed(base, rule.fraction or HALF, is_strict=False)
    )

    if is_reached and is_opposed:
        verdict = Verdict.OPPOSED
    elif not tally.expressed:
        verdict = Verdict.NOBODY
    elif may_cast and casting in (BallotChoice.FOR, BallotChoice.AGAINST):
        verdict = Verdict.CASTING_FOR if casting is BallotChoice.FOR else Verdict.CASTING_AGAINST
    elif is_tie:
        verdict = Verdict.TIE
    else:
        verdict = Verdict.REACHED if is_reached else Verdict.NOT_REACHED

    return MajorityOutcome(
        is_adopted=verdict in (Verdict.REACHED, Verdict.CASTING_FOR),
        verdict=verdict,
        base_count=base,
        needed=needed,
        for_count=tally.for_count,
        is_tie=is_tie,
        is_unanimous=tally.is_unanimous,
        awaits_casting=may_cast and casting is None,
    )
