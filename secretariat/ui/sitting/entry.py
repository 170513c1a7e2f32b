"""The counts of one vote while they are typed: what is left, what they would decide, what stands in the way."""

from __future__ import annotations

from collections.abc import Mapping
from dataclasses import dataclass, replace

from secretariat.base.errors import Refusal
from secretariat.base.i18n import _, ngettext
from secretariat.meetings.sitting.rules import Moment
from secretariat.meetings.voting.rows import VoteSheet
from secretariat.meetings.voting.rules.deciding import TOO_MANY_IN_FILE, decided, uneven
from secretariat.meetings.voting.rules.electorate import ADVANCE, Electorate, electorate_of
from secretariat.meetings.voting.rules.figures import Counted, Decision
from secretariat.meetings.voting.rules.majority import Tally
from secretariat.meetings.voting.rules.together import recounted
from secretariat.meetings.voting.rules.words import Choice, CountedAs, ResolutionState, VoteMethod, Way

Place = tuple[str, CountedAs]
ALL_TOGETHER: Place = ("", CountedAs.ALL)
LARGEST = 9_999_999


@dataclass(frozen=True, slots=True, kw_only=True)
class Outlook:
    """What the counts come to; ``obstacle`` in words, lifted by an explanation when ``needs_explanation``."""

    tally: Tally
    present: int
    difference: int
    decision: Decision | None
    obstacle: str
    needs_explanation: bool
    awaits_tie: bool = False
    ahead: int = 0  # of the votes ``present``, those cast in advance


class VoteEntry:
    """The counts of one resolution, all together, or by way of taking part, or by college."""

    def __init__(self, sheet: VoteSheet, moment: Moment, *, advance_prevails: bool = True) -> None:
        self.sheet = sheet
        self._advance_prevails = advance_prevails
        self.has_colleges = bool(sheet.colleges)
        self.advance = tuple(each for each in sheet.counts if each.counted_as in ADVANCE)
        self.counts: dict[Place, Tally] = {
            (each.college, each.counted_as): each.tally for each in sheet.counts if each.counted_as not in ADVANCE
        }
        self.is_changed = False
        self.before = self.counted()  # what is in the file, over which one types
        self.voters: Electorate
        self.follow(moment)

    def go_on(self, known: VoteEntry) -> None:
        """Take over what is being typed in the same vote, over what was recorded meanwhile."""
        counts = recounted(known.before, known.counted(), self.before)
        self.counts, self.is_changed = {(each.college, each.counted_as): each.tally for each in counts}, True

    def follow(self, moment: Moment) -> None:
        """Take over who is there now; who has voted stays a voter."""
        voted = {row.party_id: row.way for row in self.sheet.voters if row.party_id in self.sheet.cast}
        recused = [row.party_id for row in self.sheet.resolution.recused]
        self.voters = electorate_of(moment, recused, voted, self._advance_prevails)

    @property
    def is_by_place(self) -> bool:
        """Whether the counts are told apart, so that the totals follow from them."""
        return self.has_colleges or any(place != ALL_TOGETHER for place in self.counts)

    @property
    def is_begun(self) -> bool:
        """Whether something was cast, here or in advance, in this round or before."""
        sheet = self.sheet
        return bool(self.tally().total or sheet.cast or sheet.resolution.earlier)

    @property
    def is_secret(self) -> bool:
        """Whether partial results are nobody's business."""
        return self.sheet.resolution.method in (VoteMethod.SECRET, VoteMethod.ELECTRONIC)

    @property
    def is_veiled(self) -> bool:
        """Whether such a vote between proposals runs, with ballots still to count."""
        resolution = self.sheet.resolution
        is_short = self.tally().total < self.voters.votes or bool(uneven(resolution.stage, self._all()))
        return self.is_secret and resolution.state is ResolutionState.OPEN and bool(resolution.stage.boxes) and is_short

    def present(self, college: str = "") -> int:
        """The votes that may be cast, in all or in a college."""
        return self.voters.votes_of_college(college) if college else self.voters.votes

    def of_college(self, college: str) -> Tally:
        """The counts of a college with what came in advance; of all without one."""
        return sum((each.tally for each in self._all() if college in ("", each.college)), Tally())

    def _all(self) -> tuple[Counted, ...]:
        return (*self.counted(), *self.advance)

    def tally(self, place: Place | None = None) -> Tally:
        """The counts of one place, or of all, with what came in advance."""
        if place is not None:
            return self.counts.get(place, Tally())
        typed = sum(self.counts.values(), Tally())
        return sum((each.tally for each in self.advance), typed)

    def set(self, choice: Choice | str, votes: int, place: Place = ALL_TOGETHER) -> None:
        """Write one count; counts together and counts told apart never stand beside each other."""
        if place == ALL_TOGETHER:
            self.counts = {key: kept for key, kept in self.counts.items() if key == ALL_TOGETHER}
        else:
            self.counts.pop(ALL_TOGETHER, None)
        self.counts[place] = self.tally(place).having(choice, max(0, min(votes, LARGEST)))
        self.is_changed = True

    def take_rest(self, choice: Choice | str, place: Place = ALL_TOGETHER) -> None:
        """Give a choice all votes that are not counted elsewhere; a mention, all that its proposal lacks."""
        if self.is_by_place and not self.has_colleges:
            self.counts = {ALL_TOGETHER: sum(self.counts.values(), Tally())}
        stage, whole = self.sheet.resolution.stage, self.of_college(place[0])
        counted = whole.total
        if stage.way is Way.MENTIONS and not isinstance(choice, Choice):
            counted += sum(stage.profile(whole, choice[0])) - whole.expressed
        self.set(choice, self.present(place[0]) - counted + self.tally(place).of(choice), place)

    def counted(self) -> tuple[Counted, ...]:
        """What is to be kept."""
        return tuple(
            Counted(tally=tally, counted_as=way, college=college) for (college, way), tally in self.counts.items()
        )

    def outlook(self, casting: Choice | None = None) -> Outlook:
        """What would be proclaimed."""
        tally, present = self.tally(), self.voters.votes
        sheet, resolution = self.sheet, self.sheet.resolution
        scales = replace(sheet.scales, bases=self.voters.bases)
        try:
            decision = decided(resolution.stage, self._all(), scales, casting or sheet.casting, resolution.settled)
        except Refusal:  # the sheet says why
            decision = None
        difference = present - tally.total
        obstacle, needs, short = "", False, uneven(resolution.stage, self._all())
        if sheet.obstacle is not None and sheet.obstacle[0] == TOO_MANY_IN_FILE:
            obstacle = said(sheet.obstacle)
        elif difference < 0:
            obstacle = ngettext(
                "{count} vote too many for {present} present: count again.",
                "{count} votes too many for {present} present: count again.",
                -difference,
                present=present,
            )
        elif short is not None:
            obstacle = said(short)
        elif difference > 0:
            obstacle, needs = _missing(difference), True
        elif self.sheet.obstacle is not None and not self.is_changed and self.sheet.needs_explanation:
            obstacle, needs = said(self.sheet.obstacle), True
        elif decision is None and self.sheet.obstacle is not None:
            obstacle = said(self.sheet.obstacle)
        elif decision is not None and decision.awaits_casting and decision.ranking is None:
            obstacle = _("As many votes for as against: say what the chair votes.")
        return Outlook(
            tally=tally,
            present=present,
            difference=difference,
            decision=decision,
            obstacle=obstacle,
            needs_explanation=needs,
            ahead=sum(map(self.voters.votes_by, ADVANCE)),
            awaits_tie=decision is not None and decision.ranking is not None and decision.awaits_casting,
        )


def _missing(difference: int) -> str:
    return ngettext(
        "{count} vote present is not counted: count it, or say why.",
        "{count} votes present are not counted: count them, or say why.",
        difference,
    )


def said(reason: tuple[str, Mapping[str, object]]) -> str:
    """A reason in the user's language."""
    message, values = reason
    return str(Refusal(message, **values))
