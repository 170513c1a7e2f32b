"""What a file of votes is held against: the questions of a meeting, its voters, what was taken in before."""

from __future__ import annotations

from collections.abc import Mapping
from dataclasses import dataclass, field
from datetime import datetime
from functools import cached_property

from secretariat.association.rules import TieBreak
from secretariat.base.i18n import N_, _
from secretariat.meetings.proxies.rules import ANNOUNCED_STANDINGS
from secretariat.meetings.rules import Ballot, MeetingState
from secretariat.meetings.rules.subjects import Subject
from secretariat.meetings.sitting.rows import SittingSheet
from secretariat.meetings.sitting.rules import Elector, Moment
from secretariat.meetings.voting.rules.deciding import Scales
from secretariat.meetings.voting.rules.elections import Contender, heads_of_lists
from secretariat.meetings.voting.rules.figures import Counted
from secretariat.meetings.voting.rules.online.people import People
from secretariat.meetings.voting.rules.questions import Stage, mention_box
from secretariat.meetings.voting.rules.words import Choice, CountedAs, ElectionKind, Way

CHOICES = {f"{choice.value}_count": choice for choice in Choice}
"""The choices by the names under which a tally holds them."""
FOR, AGAINST, ABSTENTION, BLANK, NULL = CHOICES
BALLOTS = "ballot_count"
OVER = N_("this vote is over")


@dataclass(frozen=True, slots=True, kw_only=True)
class Seats:
    """How the round of an election is decided; ``organisations`` are those of the contenders, by id."""

    kind: ElectionKind
    seats: int
    rounds: int
    is_first_absolute: bool
    tie_break: TieBreak
    contenders: tuple[Contender, ...]
    organisations: Mapping[int, str]


@dataclass(frozen=True, kw_only=True)
class Poll:
    """A resolution with its ``stage`` and ``scales``, or an election with its ``seats``, in its round ``round``.

    ``number`` is that of a resolution. ``bar`` says why it takes no votes; it ``is_running`` while it is voted in
    the sitting. ``cast`` voted on it already, and ``counted`` is what they brought to a resolution; the votes of
    those ``carried`` came in a file with those of their holder.
    """

    id: int
    title: str
    number: int | None = None
    round: int = 1
    stage: Stage | None = None
    scales: Scales | None = None
    seats: Seats | None = None
    is_secret: bool = False
    bar: str = ""
    is_running: bool = False
    is_online_only: bool = False
    recused: frozenset[int] = frozenset()
    cast: Mapping[int, CountedAs] = field(default_factory=dict)
    carried: frozenset[int] = frozenset()
    counted: tuple[Counted, ...] = ()

    @cached_property
    def key(self) -> str:
        return poll_key(self.id, is_election=self.seats is not None)

    @property
    def is_open(self) -> bool:
        return not self.bar

    @property
    def name(self) -> str:
        """« Résolution 2 », or the title of an election."""
        return self.title if self.number is None else _("Resolution {number}", number=self.number)

    @property
    def full_name(self) -> str:
        """« Résolution 2 : Rapport moral »."""
        return self.title if self.number is None else _("{name}: {title}", name=self.name, title=self.title)

    @property
    def is_plain(self) -> bool:
        """Whether it is voted for or against."""
        return self.stage is not None and self.stage.way is Way.FOR_AGAINST

    @property
    def is_by_mentions(self) -> bool:
        return self.stage is not None and self.stage.way is Way.MENTIONS

    @property
    def is_by_approval(self) -> bool:
        return self.seats is not None and self.seats.kind is ElectionKind.APPROVAL

    @property
    def colleges(self) -> tuple[str, ...]:
        """Those by which it is counted; one empty name where there are none."""
        return ("",) if self.scales is None or self.scales.weights is None else tuple(self.scales.weights)

    @cached_property
    def subjects(self) -> dict[str, str]:
        """What is chosen or judged, by its key: for and against, the letters of proposals, the ids of candidates."""
        if self.seats is not None:
            if self.seats.kind is ElectionKind.LIST:
                return {str(each.id): each.list_name for each in heads_of_lists(self.seats.contenders)}
            return {str(each.id): each.name for each in self.seats.contenders}
        if self.is_plain or self.stage is None:
            return {key: _(CHOICES[key].label) for key in (FOR, AGAINST)}
        return {letter: self.stage.question.text_of(letter) for letter in self.stage.letters}

    @cached_property
    def others(self) -> dict[str, str]:
        """What a ballot may be besides."""
        keys = (BLANK, NULL) if self.seats is not None else (ABSTENTION, BLANK, NULL)
        return {key: _(CHOICES[key].label) for key in keys}

    def grades(self, subject: str) -> dict[str, str]:
        """What may be said of one subject where each is judged, by the key under which it is counted; else nothing."""
        if self.is_by_approval:
            return {subject: _("Yes"), f"-{subject}": _("No")}
        mentions = self.stage.question.mentions if self.stage is not None and self.is_by_mentions else ()
        return {mention_box(subject, rank): word for rank, word in enumerate(mentions)}

    @cached_property
    def boxes(self) -> dict[str, str]:
        """All that is counted, by key, in words."""
        found: dict[str, str] = {}
        for subject, name in self.subjects.items():
            short = subject if self.stage is not None and not self.is_plain else name
            found |= {key: f"{short} · {word}" for key, word in self.grades(subject).items()} or {subject: short}
        return found | self.others


def poll_key(id_: int, *, is_election: bool) -> str:
    """« r12 » for a resolution, « e3 » for an election."""
    return f"{'e' if is_election else 'r'}{id_}"


@dataclass(frozen=True, slots=True, kw_only=True)
class Taken:
    """A file that was taken in, with the keys of its ``polls``; ``waiting`` voted on them and no total is known."""

    id: int
    taken_at: datetime
    counted_as: CountedAs
    file_name: str
    first_at: datetime | None
    last_at: datetime | None
    voter_count: int
    votes: int
    aside_count: int
    polls: frozenset[str]
    waiting: Mapping[int, int]


@dataclass(frozen=True, slots=True, kw_only=True)
class Reached:
    """The person who is written to for a voter, and the ``token`` that opens the vote to them."""

    first_name: str = ""
    last_name: str = ""
    email: str = ""
    token: str = ""


@dataclass(frozen=True, kw_only=True)
class Ground:
    """All that the files of one meeting are read against.

    ``reached`` tells how each voter is written to; ``remembered`` is what the user said of each layout;
    ``elsewhere`` names the other meetings that files were taken for, by digest. It ``is_past`` after its day.
    """

    sitting: SittingSheet
    polls: tuple[Poll, ...]
    people: People
    reached: Mapping[int, Reached]
    taken: tuple[Taken, ...] = ()
    remembered: Mapping[str, Mapping[str, str]] = field(default_factory=dict)
    elsewhere: Mapping[str, str] = field(default_factory=dict)
    is_past: bool = False

    @cached_property
    def electors(self) -> dict[int, Elector]:
        """Everybody on the roll, without a vote too."""
        return {each.party_id: each for each in self.sitting.electors}

    @cached_property
    def moment(self) -> Moment:
        return self.sitting.moment()

    @cached_property
    def holders(self) -> dict[int, int]:
        """Map each voter who gave a valid proxy to its holder."""
        valid = (each for each in self.moment.judged if each.standing in ANNOUNCED_STANDINGS)
        return {
            each.giver_id: each.holder_id
            for each in valid
            if each.holder_id is not None and each.giver_id in self.moment.electors
        }

    @cached_property
    def by_key(self) -> dict[str, Poll]:
        return {poll.key: poll for poll in self.polls}

    @property
    def open_polls(self) -> tuple[Poll, ...]:
        return tuple(poll for poll in self.polls if poll.is_open)

    @property
    def has_secret(self) -> bool:
        """Whether a vote is secret, or will be once it is prepared from its item."""
        elections_are_secret = self.sitting.statutes.elections_are_secret
        return any(poll.is_secret for poll in self.polls) or any(
            item.ballot is Ballot.SECRET or (elections_are_secret and item.subject is Subject.ELECTION)
            for item in self.sitting.meeting.agenda
        )

    @property
    def is_sitting(self) -> bool:
        return self.sitting.opened_at is not None and self.sitting.closed_at is None

    @property
    def is_after(self) -> bool:
        """Whether the meeting was held: what is taken in now is decided at once."""
        return self.sitting.meeting.state is MeetingState.CLOSED
