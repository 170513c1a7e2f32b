"""Hold the polls, voters and earlier imports that a meeting's vote files are matched with."""

from __future__ import annotations

from collections import Counter, defaultdict
from collections.abc import Iterable, Mapping
from dataclasses import dataclass, field
from functools import cached_property, lru_cache

from secretariat.core.i18n import N_, _
from secretariat.features.association.rules import TieBreak
from secretariat.features.meetings.rows import LiveMeetingDetail
from secretariat.features.meetings.rules.agenda_subjects import AgendaSubject
from secretariat.features.meetings.rules.presence import Elector, PresenceSnapshot
from secretariat.features.meetings.rules.proxies import VALID_PROXY_STATUSES
from secretariat.features.meetings.rules.states import Ballot, MeetingState
from secretariat.features.meetings.rules.vote_enums import ElectionKind, VoteChannel
from secretariat.features.meetings.voting.rules.election_winners import Contender, find_list_heads
from secretariat.features.meetings.voting.rules.imported_ballots import (
    ABSTENTION,
    AGAINST,
    BLANK,
    CHOICES_BY_COUNT_KEY,
    FOR,
    NULL,
    VoteImportSummary,
    build_poll_key,
)
from secretariat.features.meetings.voting.rules.resolution_outcome import CountingRules
from secretariat.features.meetings.voting.rules.result_snapshots import GroupTally
from secretariat.formats.header_detection import split_header_words

VOTE_OVER_REASON = N_("this vote is over")
NO_COLLEGE = ""
"""The name under which the votes of a poll without colleges are counted."""
_COMMON_WORD_LIMIT = 50  # A word shared by this many names identifies nobody.
_EXACT_MATCH_SCORE = 50  # A shared word scores 1.


class VoterLookup:
    """Index the members of a roll by identifier and name. An ambiguous text matches nobody."""

    def __init__(
        self,
        identifiers: Iterable[tuple[int, str]],
        names: Iterable[tuple[int, str]],
        former: Iterable[tuple[int, str]] = (),
    ) -> None:
        """Index (party id, text) pairs of identifiers (numbers, tokens, e-mails) and of names.

        A ``former`` name or identifier counts only if no voter has it now.
        """
        self._ids_by_key: dict[str, set[int]] = defaultdict(set)
        self._ids_by_word: dict[str, set[int]] = defaultdict(set)

        for party_id, text in names:
            self._ids_by_key[_build_lookup_key(text)].add(party_id)
            for word in _extract_significant_words(text):
                self._ids_by_word[word].add(party_id)
        for party_id, text in identifiers:
            self._ids_by_key[_build_lookup_key(text)].add(party_id)

        current_keys = set(self._ids_by_key)
        for party_id, text in former:
            if (key := _build_lookup_key(text)) not in current_keys:
                self._ids_by_key[key].add(party_id)
        self._ids_by_key.pop("", None)

    def find(self, text: str) -> int | None:
        """Return the id of the only party with this number, token, e-mail or name, else None."""
        party_ids = self._ids_by_key.get(_build_lookup_key(text), ())
        return next(iter(party_ids)) if len(party_ids) == 1 else None

    def find_similar(self, texts: Iterable[str]) -> tuple[int, ...]:
        """Return the ids of the parties that best match the texts, exactly or by shared words."""
        scores: Counter[int] = Counter()
        for text in texts:
            exact_ids = self._ids_by_key.get(_build_lookup_key(text), ())
            scores.update(dict.fromkeys(exact_ids, _EXACT_MATCH_SCORE))

            searched = text
            if "@" in text:
                searched, _dot, _top_level_domain = text.rpartition(".")
            for word in _extract_significant_words(searched):
                party_ids = self._ids_by_word.get(word, ())
                if len(party_ids) < _COMMON_WORD_LIMIT:
                    scores.update(party_ids)

        best = max(scores.values(), default=0)
        return tuple(sorted(party_id for party_id, score in scores.items() if score == best))


def _extract_significant_words(text: str) -> set[str]:
    return {word for word in split_header_words(text) if len(word) > 2 and word not in ("les", "des", "aux")}


@lru_cache(maxsize=40_000)
def _build_lookup_key(text: str) -> str:
    """Normalise an e-mail, a name or a number, dropping the leading zeros that spreadsheets lose."""
    plain = text.strip().lower()
    if "@" in plain:
        return plain
    return plain.lstrip("0") if plain.isdecimal() else " ".join(sorted(split_header_words(plain)))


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
        return build_poll_key(self.id, is_election=self.seats is not None)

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
    def is_for_or_against(self) -> bool:
        return self.seats is None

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
        keys = (BLANK, NULL) if self.seats is not None else (ABSTENTION, BLANK, NULL)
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


@dataclass(frozen=True, slots=True, kw_only=True)
class VoterContact:
    """Hold a voter's contact person and the ``token`` that gives access to the online vote."""

    first_name: str = ""
    last_name: str = ""
    email: str = ""
    token: str = ""


@dataclass(frozen=True, kw_only=True)
class VoteImportContext:
    """Hold all the data needed to interpret a meeting's vote files.

    ``contacts`` is by party id. ``remembered`` holds the user's earlier mappings by file layout. ``elsewhere`` maps the
    digests of files imported for other meetings to those meetings' titles. ``is_past`` is true after the meeting's
    date.
    """

    live_meeting: LiveMeetingDetail
    polls: tuple[Poll, ...]
    people: VoterLookup
    contacts: Mapping[int, VoterContact]
    imports: tuple[VoteImportSummary, ...] = ()
    remembered: Mapping[str, Mapping[str, str]] = field(default_factory=dict)
    elsewhere: Mapping[str, str] = field(default_factory=dict)
    is_past: bool = False

    @cached_property
    def electors(self) -> dict[int, Elector]:
        """Return everyone on the roll by party id, including members without a vote."""
        return {elector.party_id: elector for elector in self.live_meeting.electors}

    @cached_property
    def moment(self) -> PresenceSnapshot:
        return self.live_meeting.snapshot()

    @cached_property
    def holders(self) -> dict[int, int]:
        """Map each voter who gave a valid proxy to its holder."""
        valid = (proxy for proxy in self.moment.evaluated_proxies if proxy.standing in VALID_PROXY_STATUSES)
        return {
            proxy.giver_id: proxy.holder_id
            for proxy in valid
            if proxy.holder_id is not None and proxy.giver_id in self.moment.electors
        }

    @cached_property
    def polls_by_key(self) -> dict[str, Poll]:
        return {poll.key: poll for poll in self.polls}

    @property
    def open_polls(self) -> tuple[Poll, ...]:
        return tuple(poll for poll in self.polls if poll.is_open)

    @property
    def has_secret_vote(self) -> bool:
        """Return whether any poll is secret, or will be once created from its agenda item."""
        if any(poll.is_secret for poll in self.polls):
            return True

        elections_are_secret = self.live_meeting.statutes.elections_are_secret
        return any(
            item.ballot is Ballot.SECRET or (elections_are_secret and item.subject is AgendaSubject.ELECTION)
            for item in self.live_meeting.meeting.agenda
        )

    @property
    def is_in_session(self) -> bool:
        return self.live_meeting.opened_at is not None and self.live_meeting.closed_at is None

    @property
    def is_meeting_closed(self) -> bool:
        """Return whether the meeting is closed, in which case imported votes are decided at once."""
        return self.live_meeting.meeting.state is MeetingState.CLOSED
