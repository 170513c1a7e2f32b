"""How a round of an election was decided, in sentences: base, majority, seats filled, tie broken (AG-27)."""

from __future__ import annotations

from collections.abc import Mapping
from dataclasses import dataclass

from secretariat.association.rules import TieBreak
from secretariat.base.fields import made_from
from secretariat.base.formats import enumeration
from secretariat.base.i18n import N_, _, ngettext
from secretariat.meetings.phrases import votes_text
from secretariat.meetings.voting.rows import Doubt, ElectionRow, RoundRow
from secretariat.meetings.voting.rules.elections import tie_break_used
from secretariat.meetings.voting.rules.words import ElectionKind

TIES: Mapping[TieBreak, str] = {
    TieBreak.OLDEST: N_("the eldest"),
    TieBreak.LONGEST_MEMBER: N_("the one who has been a member longest"),
    TieBreak.LOT: N_("the one drawn by lot"),
}


@dataclass(frozen=True, slots=True, kw_only=True)
class Computation:
    """What a round was decided by: ``needed`` votes when ``is_absolute``, ``filled`` of ``seats`` that were open.

    Where each ``is_approved`` there is no majority to reach. ``preferred`` had as many votes as others and won
    by ``tie_break``.
    """

    is_absolute: bool
    needed: int
    filled: int
    seats: int
    needs_next: bool
    preferred: tuple[str, ...] = ()
    tie_break: TieBreak = TieBreak.OLDEST
    is_approved: bool = False


def majority_sentence(found: Computation) -> str:
    """« Majorité absolue : 8 voix. », « Majorité relative : … »."""
    if found.is_approved:
        return _("Those who have more yes than no are elected, up to the number of seats.")
    if found.is_absolute:
        return _("Absolute majority: {votes}.", votes=votes_text(found.needed))
    return _("Relative majority: the most votes win.")


def seats_sentence(found: Computation) -> str:
    """« Sièges pourvus à ce tour : 1 sur 2 ; un autre tour est nécessaire. »."""
    if found.needs_next:
        return _(
            "Seats filled in this round: {filled} of {seats}; another round is needed.",
            filled=found.filled,
            seats=found.seats,
        )
    return _("Seats filled in this round: {filled} of {seats}.", filled=found.filled, seats=found.seats)


def tie_sentence(found: Computation) -> str:
    """Who was preferred among candidates with as many votes, and by what rule; empty without a tie."""
    if not found.preferred:
        return ""
    return _(
        "Several candidates having as many votes, {rule} is preferred: {names}.",
        rule=_(TIES[found.tie_break]),
        names=enumeration(found.preferred),
    )


def round_explanation(row: RoundRow, election: ElectionRow) -> tuple[str, ...]:
    """How a closed round was decided, a sentence each: base, majority, seats, tie; empty while it is open."""
    figures = row.figures
    if figures is None:
        return ()
    blank = ngettext("{count} blank", "{count} blank", row.blank_count)
    null = ngettext("{count} null", "{count} null", row.null_count)
    ballots = ngettext("{count} ballot", "{count} ballots", row.ballot_count)
    cast = ngettext("{count} vote cast", "{count} votes cast", figures.expressed)
    found = made_from(
        Computation,
        figures,
        filled=len(figures.elected),
        needs_next=figures.needs_next and not (election.is_closed and row == election.round_rows[-1]),
        is_approved=election.kind is ElectionKind.APPROVAL,
        preferred=tuple(each.name for each in election.candidates if each.id in figures.by_tie_break),
        tie_break=tie_break_used(election.candidates, row.votes, figures.by_tie_break, election.tie_break),
    )
    base = _("{cast}: {ballots} less {blank} and {null}.", cast=cast, ballots=ballots, blank=blank, null=null)
    return tuple(each for each in (base, majority_sentence(found), seats_sentence(found), tie_sentence(found)) if each)


def doubt_sentence(doubt: Doubt) -> str:
    """What changed since votes were cast in advance."""
    votes = ngettext("one vote cast in advance", "{count} votes cast in advance", doubt.votes)
    if doubt.giver_id is None:
        return _("The text of “{title}” was changed after {votes}.", title=doubt.title, votes=votes)
    return _(
        "On “{title}”, the proxy given by {name} fell after {votes} with it.",
        title=doubt.title,
        name=doubt.giver,
        votes=votes,
    )


def ruling_sentence(doubt: Doubt, *, are_counted: bool) -> str:
    """What the minutes say of a doubt, and of what the chair made of it."""
    if are_counted:
        said = ngettext(
            "The chair decides that this vote counts.", "The chair decides that these votes count.", doubt.votes
        )
    elif doubt.set_aside == doubt.votes:
        said = ngettext("The chair sets this vote aside.", "The chair sets these votes aside.", doubt.votes)
    else:
        said = _(
            "As this choice cannot be told from the others, the chair sets aside all {count} votes cast in advance.",
            count=doubt.set_aside,
        )
    return f"{doubt_sentence(doubt)} {said}"
