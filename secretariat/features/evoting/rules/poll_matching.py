"""Find the poll, or the option of a poll, that a text of a vote file names."""

from __future__ import annotations

import re
from collections.abc import Mapping, Sequence
from typing import NamedTuple

from secretariat.features.evoting.rules.choice_words import normalize_phrase, parse_vote_choice
from secretariat.features.evoting.rules.polls import Poll
from secretariat.features.meetings.voting.rules.imported_ballots import ABSTENTION, BLANK
from secretariat.formats.header_detection import split_header_words

_RESOLUTION_NUMBER = re.compile(r"\b(?:resolution|motion|scrutin|vote|r) ?(?:n|no|numero)? ?0*(?P<number>\d{1,2})\b")

_QUESTION_NUMBER = re.compile(r"^(?:(?:question|point|q) ?(?:n|no|numero)? ?)?0*(?P<number>\d{1,2})\b")

_STOP_WORDS = frozenset(
    ("resolution", "question", "vote", "pour", "avec", "dans", "approbation", "approuvez", "vous", "adoption", "voulez")
)

_NAME_PREFIXES = frozenset({"m", "mme", "liste"})

_BRACKETED_SUFFIX = re.compile(r"(?P<outer>.*?)\s*\[(?P<inner>.*)\]")

_PARENTHESISED_SUFFIX = re.compile(r"(?P<outer>.*?)\s*\((?P<inner>.*)\)")

_MIN_TITLE_SCORE = 0.5


class PollMatch(NamedTuple):
    """Hold the poll key matched to a title, or « r12:A » for one option of a poll.

    ``is_rank`` marks a match by position (« Question 2 »), unreliable because the tool may hold only some of the polls.
    """

    value: str
    is_sure: bool = True
    is_rank: bool = False


def match_poll_option(poll: Poll, text: str) -> str | None:
    """Return the key of the only candidate or choice that a text names, else None."""
    normalized = normalize_phrase(text)
    exact_keys = [key for key, name in poll.subjects.items() if normalize_phrase(name) == normalized]
    if len(exact_keys) == 1:
        return exact_keys[0]

    if choice := parse_vote_choice(text):
        choice = BLANK if choice == ABSTENTION and poll.is_election else choice
        return choice if choice in poll.subjects or choice in poll.neutral_choices else None

    if poll.seats is None or not normalized:
        return None
    return _match_candidate(poll.subjects, poll.seats.organisations, set(normalized.split()))


def _match_candidate(names: Mapping[str, str], organisations: Mapping[int, str], text_words: set[str]) -> str | None:
    """Return the key of the only candidate whom some words name or, failing that, whose organisation they name."""
    by_name = []
    by_organisation = []
    for key, name in names.items():
        name_words = set(normalize_phrase(name).split())
        organisation_words = set(normalize_phrase(organisations.get(int(key), "")).split())
        if name_words and name_words <= text_words <= name_words | organisation_words | _NAME_PREFIXES:
            by_name.append(key)
        if organisation_words == text_words:
            by_organisation.append(key)

    if len(by_name) == 1:
        return by_name[0]
    return by_organisation[0] if len(by_organisation) == 1 else None


def match_poll_title(text: str, polls: Sequence[Poll]) -> PollMatch | None:
    """Match a header or cell to a poll or one of its options, by resolution number and title words."""
    bracketed = _BRACKETED_SUFFIX.fullmatch(text)
    parts = bracketed or _PARENTHESISED_SUFFIX.fullmatch(text)
    outer = parts["outer"] if parts else text
    inner = parts["inner"] if parts else ""

    poll_match = _match_poll(outer, polls) or _match_poll(text, polls)
    if poll_match:
        possible_polls = [poll for poll in polls if poll.key == poll_match.value]
    else:
        possible_polls = [poll for poll in polls if poll.is_election and poll.is_open]

    # An option is named in brackets, after a colon, or by the whole text.
    _before, _colon, after_colon = text.rpartition(":")
    for piece in filter(None, (inner, after_colon.strip(), text)):
        keys = [_build_option_target(poll, key) for poll in possible_polls if (key := match_poll_option(poll, piece))]
        if len(keys) == 1:
            return PollMatch(keys[0], is_sure=poll_match is None or poll_match.is_sure)

    # In an election, the text in square brackets may be a candidate who was not recognised.
    if poll_match and bracketed and inner and possible_polls[0].is_election:
        return poll_match._replace(is_sure=False)
    return poll_match


def build_topic_title(header: str, cell: str) -> str:
    """Return the question title in a cell, prefixing a bare number with its column's header."""
    return f"{header} {cell}" if cell.isdecimal() else cell


def has_resolution_number(text: str) -> bool:
    """Return whether a text cites a resolution by number, whether or not that resolution exists."""
    return _RESOLUTION_NUMBER.search(" ".join(split_header_words(text))) is not None


def _match_poll(text: str, polls: Sequence[Poll]) -> PollMatch | None:
    normalized = " ".join(split_header_words(text))
    text_words = set(normalized.split())
    shares = {poll.key: _score_title(poll, text_words) for poll in polls}
    best = max(shares.values(), default=0.0)
    title_matches = [key for key, share in shares.items() if share == best and share >= _MIN_TITLE_SCORE]

    explicit = _RESOLUTION_NUMBER.search(normalized)
    numbered = None
    if number_match := explicit or _QUESTION_NUMBER.search(normalized):
        numbered = next((poll.key for poll in polls if poll.number == int(number_match["number"])), None)

    if numbered and (not title_matches or numbered in title_matches):
        return PollMatch(numbered) if explicit or title_matches else PollMatch(numbered, is_sure=False, is_rank=True)
    if len(title_matches) != 1:
        return None
    return PollMatch(title_matches[0], is_sure=not (numbered or explicit))


def _score_title(poll: Poll, text_words: set[str]) -> float:
    """Score the share of a poll's title found in a text; a year, then the length, break ties."""
    words = split_header_words(poll.title)
    significant = {word for word in words if len(word) > 3 and word not in _STOP_WORDS and not word.isdecimal()}
    keywords = significant or set(words)
    if not keywords:
        return 0.0

    common_count = len(keywords & text_words)
    year_bonus = 0.1 if any(word in text_words for word in words if word.isdecimal()) else 0.0
    return common_count / len(keywords) + year_bonus + common_count / 1000


class PollTarget(NamedTuple):
    """Name what a column or a title is about: a poll, and one of its options unless ``subject`` is empty."""

    poll_key: str
    subject: str


def _build_option_target(poll: Poll, subject: str) -> str:
    return f"{poll.key}:{subject}"


def parse_poll_target(text: str) -> PollTarget:
    """Parse a key of :func:`list_poll_targets`, which is text because the user's mappings are stored as JSON."""
    poll_key, _colon, subject = text.partition(":")
    return PollTarget(poll_key, subject)


def list_poll_targets(polls: Sequence[Poll], *, is_short: bool = False) -> tuple[tuple[str, str], ...]:
    """List (key, label) for every poll, then every poll option, that a column or title can map to."""
    targets = [(poll.key, poll.name if is_short else poll.full_name) for poll in polls]
    for poll in polls:
        for key, name in (poll.subjects | poll.neutral_choices).items():
            label = name if poll.is_election else f"{poll.name} · {poll.count_labels.get(key, key)}"
            targets.append((_build_option_target(poll, key), label))
    return tuple(targets)
