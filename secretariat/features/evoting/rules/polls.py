"""Describe what can be voted on online: a resolution, or one round of an election."""

from __future__ import annotations

from collections.abc import Mapping
from dataclasses import dataclass, field
from functools import cached_property

from secretariat.core.i18n import N_, _
from secretariat.features.association.rules import TieBreak
from secretariat.features.meetings.rules.vote_enums import ElectionKind, VoteChannel
from secretariat.features.meetings.voting.rules.election_winners import Contender, find_list_heads
from secretariat.features.meetings.voting.rules.imported_ballots import (
    ABSTENTION,
    AGAINST,
    BLANK,
    CHOICES_BY_COUNT_KEY,
    FOR,
    NULL,
    build_poll_key,
)
from secretariat.features.meetings.voting.rules.resolution_outcome import CountingRules
from secretariat.features.meetings.voting.rules.result_snapshots import GroupTally

VOTE_OVER_REASON = N_("this vote is over")

NO_COLLEGE = ""
"""The name under which the votes of a poll without colleges are counted."""


def build_against_key(subject: str) -> str:
    """Build the count key of the votes against a candidate, in the stored format that ``build_round_count`` reads."""
    return f"-{subject}"


def is_against_key(key: str) -> bool:
    """Return whether a count key is that of the votes against a candidate."""
    return key.startswith("-")


@dataclass(frozen=True, slots=True, kw_only=True)
class ElectionRoundSetup:
    """Hold the rules and contenders of an election round; ``organisations`` is by contender id."""

    kind: ElectionKind
    seats: int
    rounds: int
    is_first_absolute: bool
    tie_break: TieBreak
    contenders: tuple[Contender, ...]
    organisations: Mapping[int, str]


@dataclass(frozen=True, kw_only=True)
class Poll:
    """Describe a resolution (with ``scales``) or one round of an election (with ``seats``).

    ``number`` is the resolution's number. ``blocked_reason`` is set if it accepts no votes. ``is_running`` means that
    voting is in progress at the meeting. ``cast`` maps earlier voters to their channel, ``counted`` holds a
    resolution's existing counts, and ``carried`` the proxy givers whose votes were imported with their holder's.
    """

    id: int
    title: str
    number: int | None = None
    round: int = 1
    scales: CountingRules | None = None
    seats: ElectionRoundSetup | None = None
    is_secret: bool = False
    blocked_reason: str = ""
    is_running: bool = False
    is_online_only: bool = False
    recused: frozenset[int] = frozenset()
    cast: Mapping[int, VoteChannel] = field(default_factory=dict)
    carried: frozenset[int] = frozenset()
    counted: tuple[GroupTally, ...] = ()

    @cached_property
    def key(self) -> str:
        return build_poll_key(self.id, is_election=self.is_election)

    @property
    def is_open(self) -> bool:
        return not self.blocked_reason

    @property
    def name(self) -> str:
        """Return the poll's short name: « Résolution 2 », or an election's title."""
        return self.title if self.number is None else _("Resolution {number}", number=self.number)

    @property
    def full_name(self) -> str:
        """Return the poll's name with its title, e.g. « Résolution 2 : Rapport moral »."""
        return self.title if self.number is None else _("{name}: {title}", name=self.name, title=self.title)

    @property
    def is_election(self) -> bool:
        return self.seats is not None

    @property
    def is_by_approval(self) -> bool:
        return self.seats is not None and self.seats.kind is ElectionKind.APPROVAL

    @property
    def colleges(self) -> tuple[str, ...]:
        """Return the colleges by which votes are counted, or only ``NO_COLLEGE`` if there are none."""
        return (NO_COLLEGE,) if self.scales is None or self.scales.weights is None else tuple(self.scales.weights)

    @property
    def is_by_college(self) -> bool:
        return self.colleges != (NO_COLLEGE,)

    @cached_property
    def subjects(self) -> dict[str, str]:
        """Return the labels of the poll's options by key: for and against, or candidate ids."""
        if self.seats is not None:
            if self.seats.kind is ElectionKind.LIST:
                return {str(head.id): head.list_name for head in find_list_heads(self.seats.contenders)}
            return {str(contender.id): contender.name for contender in self.seats.contenders}
        return {key: _(CHOICES_BY_COUNT_KEY[key].label) for key in (FOR, AGAINST)}

    @cached_property
    def neutral_choices(self) -> dict[str, str]:
        """Return the labels of blank, null and, for a resolution, abstention, by count key."""
        keys = (BLANK, NULL) if self.is_election else (ABSTENTION, BLANK, NULL)
        return {key: _(CHOICES_BY_COUNT_KEY[key].label) for key in keys}

    def get_yes_no_labels(self, subject: str) -> dict[str, str]:
        """Return the labels of a candidate's yes and no by count key; empty unless the poll is by approval."""
        return {subject: _("Yes"), build_against_key(subject): _("No")} if self.is_by_approval else {}

    @cached_property
    def count_labels(self) -> dict[str, str]:
        """Return the label of every answer counted in the poll, by count key."""
        labels: dict[str, str] = {}
        for subject, name in self.subjects.items():
            if self.is_by_approval:
                labels |= {key: f"{name} · {label}" for key, label in self.get_yes_no_labels(subject).items()}
            else:
                labels[subject] = name
        return labels | self.neutral_choices
