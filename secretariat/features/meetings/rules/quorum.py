"""Compute the quorum of a meeting."""

from __future__ import annotations

from collections.abc import Iterable
from fractions import Fraction

from secretariat.core.structs import Struct
from secretariat.features.association.rules import (
    QuorumBase,
    Statutes,
    clamp_quorum,
    compute_quorum_threshold,
)
from secretariat.features.meetings.rules.attendance_totals import AttendanceTotals
from secretariat.features.meetings.rules.electoral_roll import (
    RollEntry,
)


class QuorumFigures(Struct, frozen=True, kw_only=True):
    """Hold the base and threshold of a quorum; ``threshold`` is None if there is none (AG-19).

    ``base`` is counted in votes if ``counts_votes``, else in members. ``floor`` and ``cap`` bound the threshold.
    ``non_voter_ids`` are the parties who count towards it without voting, such as late payers; ``uncounted_ids`` vote
    without counting, since they are not up to date. ``is_remote_assumed`` if
    the statutes are silent on video: ``video_decision`` is then the chair's, once taken.
    """

    member_count: int
    voter_count: int
    vote_count: int
    without_vote_count: int
    base: int
    threshold: int | None
    fraction: Fraction | None
    is_strict: bool
    counts_represented: bool
    article: str
    counts_votes: bool = False
    counts_up_to_date: bool = False
    is_plus_one: bool = False
    floor: int | None = None
    cap: int | None = None
    non_voter_ids: frozenset[int] = frozenset()
    uncounted_ids: frozenset[int] = frozenset()
    counts_remote: bool = True
    is_remote_assumed: bool = False
    video_decision: bool | None = None
    is_base_stated: bool = False  # typed with the totals of the attendance sheet, and not that of the roll

    def weigh(self, party_id: int | None, votes: int) -> int:
        """Return the weight in the quorum of a present or represented party with ``votes``."""
        if self.counts_votes:
            return votes
        return int(party_id in self.non_voter_ids or (votes > 0 and party_id not in self.uncounted_ids))


def compute_quorum_figures(
    roll: Iterable[RollEntry], statutes: Statutes, totals: AttendanceTotals | None = None
) -> QuorumFigures:
    """Compute the exact base and threshold of the quorum from the roll (AG-20, AG-21).

    A membership stated in ``totals`` replaces that of the roll as the base.
    """
    entries = tuple(roll)
    voters = [entry for entry in entries if entry.may_vote]
    votes = sum(entry.votes for entry in voters)

    # A late payer loses the vote but is still a member, so a quorum of all the members includes them.
    non_voter_ids = [
        entry.party_id
        for entry in entries
        if statutes.quorum_base is QuorumBase.ROLL and not entry.may_vote and not entry.is_outside_quorum
    ]

    counts_up_to_date = statutes.quorum_base is QuorumBase.ROLL_UP_TO_DATE
    leaves_out_allowed = counts_up_to_date and statutes.quorum is not None
    uncounted_ids = frozenset(entry.party_id for entry in voters if leaves_out_allowed and entry.is_only_allowed)

    member_base = len(voters) + len(non_voter_ids) - len(uncounted_ids)
    roll_base = votes if statutes.quorum_base is QuorumBase.VOTES else member_base
    if totals is not None and statutes.quorum_base is QuorumBase.VOTES:
        base = totals.count_member_votes(votes)
    elif totals is not None and totals.members is not None:
        base = totals.members
    else:
        base = roll_base

    fraction = statutes.quorum
    threshold = None
    if fraction is not None:
        share = compute_quorum_threshold(base, fraction, statutes.quorum_is_strict)
        threshold = clamp_quorum(share, base, statutes.quorum_floor, statutes.quorum_cap, statutes.quorum_floor_halved)

    counts_remote = statutes.quorum_counts_remote or threshold is None
    # Statutes that are silent on video do not forbid it: it counts until the chair decides.
    # See docs/design/meetings.md#attendance.
    is_remote_assumed = not counts_remote and not statutes.specifies("remote_allowed", "quorum_counts_remote")

    return QuorumFigures(
        counts_remote=counts_remote or is_remote_assumed,
        is_remote_assumed=is_remote_assumed,
        member_count=len(entries),
        voter_count=len(voters),
        vote_count=votes,
        without_vote_count=len(entries) - len(voters),
        base=base,
        is_base_stated=base != roll_base,
        threshold=threshold,
        fraction=fraction,
        is_strict=statutes.quorum_is_strict,
        counts_represented=statutes.quorum_counts_represented and statutes.proxies_allowed,
        article=statutes.articles.get("quorum", ""),
        counts_votes=statutes.quorum_base is QuorumBase.VOTES,
        counts_up_to_date=counts_up_to_date,
        uncounted_ids=uncounted_ids,
        is_plus_one=statutes.quorum_plus_one,
        floor=statutes.quorum_floor,
        cap=statutes.quorum_cap,
        non_voter_ids=frozenset(() if threshold is None else non_voter_ids),
    )
