"""Match a vote file's titles to polls and its cells to answers or times, prompting for unknown values."""

from __future__ import annotations

import re
from collections.abc import Mapping, Sequence
from contextlib import suppress
from dataclasses import dataclass
from datetime import date, datetime, time, timedelta, timezone, tzinfo
from functools import lru_cache
from typing import NamedTuple

from secretariat.core.i18n import _
from secretariat.features.evoting.rules.import_context import Poll
from secretariat.features.meetings.voting.rules.imported_ballots import ABSTENTION, AGAINST, BLANK, FOR, NULL
from secretariat.formats.header_detection import split_header_words

_MONTHS = "jan feb mar apr may jun jul aug sep oct nov dec".split()  # noqa: SIM905
_DATE_PATTERN = re.compile(
    r"(?P<first>\d{1,4})[-/.](?P<second>\d{1,2})[-/.](?P<third>\d{1,4})"
    r"|(?P<month_name>[A-Za-z]{3})[a-z]* (?P<day>\d{1,2}), (?P<year>\d{4})"
)
_TIME_PATTERN = re.compile(
    r"\D{0,4}(?P<hour>\d{1,2}) ?[:h] ?(?P<minute>\d\d)(?::(?P<second>\d\d))?[.\d]*\s?(?P<meridiem>[AP]M)?\s?"
    r"(?P<utc>Z|UTC|GMT)?(?:(?P<sign>[-+])(?P<offset_hours>\d{1,2}):?(?P<offset_minutes>\d\d)?)?",
    re.IGNORECASE,
)
_NOT_FRENCH = re.compile(r"^(\d\d/)?\d/|[AP]M", re.IGNORECASE)  # No leading zero, or a 12-hour clock.


def starts_with_date(cell: str) -> bool:
    return _DATE_PATTERN.match(cell) is not None


@lru_cache(maxsize=2)
def parse_vote_timestamps(
    cells: tuple[str, ...], held_on: date, today: date, zone: tzinfo
) -> Sequence[datetime | None]:
    """Parse a column of timestamps into ``zone``, with None for each unreadable cell.

    Day-month order is chosen once for all cells: the order that parses most cells wins, then the one without future
    dates, then the one nearest to the meeting. French-looking dates are swapped only to match the meeting's exact date,
    so that a file from another period is not mistaken for this one.
    """
    may_be_american = any(map(_NOT_FRENCH.search, cells))

    def compute_penalty(timestamps: Sequence[datetime | None]) -> tuple[int, bool, int]:
        days = [timestamp.date() for timestamp in timestamps if timestamp]
        distance = sum(abs((day - held_on).days) for day in days) if may_be_american else held_on not in days
        return timestamps.count(None), any(day > today for day in days), distance

    day_first = [_parse_timestamp(cell, zone, is_american=False) for cell in cells]
    month_first = [_parse_timestamp(cell, zone, is_american=True) for cell in cells]
    return min(day_first, month_first, key=compute_penalty)


def _parse_timestamp(cell: str, zone: tzinfo, *, is_american: bool) -> datetime | None:
    date_match = _DATE_PATTERN.match(cell)
    if date_match is None:
        return None

    with suppress(ValueError, OverflowError):
        day = _build_date(date_match, is_american=is_american)
        time_match = _TIME_PATTERN.match(cell, date_match.end())
        if time_match is None:
            return datetime.combine(day, time.min, zone)
        return datetime.combine(day, _build_time(time_match, zone)).astimezone(zone)
    return None


def _build_date(match: re.Match[str], *, is_american: bool) -> date:
    """Build the date that ``_DATE_PATTERN`` matched. Raises ``ValueError`` if there is no such date."""
    if match["month_name"]:
        return date(int(match["year"]), _MONTHS.index(match["month_name"].lower()) + 1, int(match["day"]))

    first = int(match["first"])
    second = int(match["second"])
    third = int(match["third"])
    if len(match["first"]) == 4:
        return date(year=first, month=second, day=third)

    year = third + 2000 if len(match["third"]) < 3 else third
    if is_american:
        return date(year, month=first, day=second)
    return date(year, month=second, day=first)


def _build_time(match: re.Match[str], default_zone: tzinfo) -> time:
    """Build the time that ``_TIME_PATTERN`` matched. Raises ``ValueError`` if there is no such time."""
    hour = int(match["hour"])
    if meridiem := match["meridiem"]:
        hour %= 12
        if meridiem.upper() == "PM":
            hour += 12

    zone = default_zone
    if match["utc"] or match["sign"]:
        offset = timedelta(hours=int(match["offset_hours"] or 0), minutes=int(match["offset_minutes"] or 0))
        zone = timezone(-offset if match["sign"] == "-" else offset)
    return time(hour, int(match["minute"]), int(match["second"] or 0), tzinfo=zone)


_CHOICE_SYNONYMS = {
    FOR: "pour, for, oui, yes, favorable, approuve, j approuve, d accord, in favour, agree, je vote pour, vote pour, "
    "oui j approuve, j accepte",
    AGAINST: "contre, against, non, no, defavorable, rejette, je rejette, refuse, je refuse, je n approuve pas, "
    "n approuve pas, pas d accord, disagree, je vote contre, vote contre, non je n approuve pas",
    ABSTENTION: "abstention, abstentions, abstain, je m abstiens, m abstiens, s abstient",
    BLANK: "blanc, blancs, blank, vote blanc, bulletin blanc",
    NULL: "nul, nuls, null, vote nul",
}
_CHOICE_BY_PHRASE = {word: key for key, words in _CHOICE_SYNONYMS.items() for word in words.split(", ")}
_CHOICE_BY_SYMBOL = {**dict.fromkeys("✔✓✅☑", FOR), **dict.fromkeys("❌✘✗", AGAINST)}
_TICKED = {
    **dict.fromkeys(("x", "1", "y", "true", "vrai", "a vote", "vote", "voted", "coche", "signe"), True),
    **dict.fromkeys(("0", "n", "n a", "false", "faux", "absent", "absente", "n a pas vote", "not voted"), False),
}
_RESOLUTION_NUMBER = re.compile(r"\b(?:resolution|motion|scrutin|vote|r) ?(?:n|no|numero)? ?0*(?P<number>\d{1,2})\b")
_QUESTION_NUMBER = re.compile(r"^(?:(?:question|point|q) ?(?:n|no|numero)? ?)?0*(?P<number>\d{1,2})\b")
_STOP_WORDS = frozenset(
    ("resolution", "question", "vote", "pour", "avec", "dans", "approbation", "approuvez", "vous", "adoption", "voulez")
)
_NAME_PREFIXES = frozenset({"m", "mme", "liste"})
_BRACKETED_SUFFIX = re.compile(r"(?P<outer>.*?)\s*\[(?P<inner>.*)\]")
_PARENTHESISED_SUFFIX = re.compile(r"(?P<outer>.*?)\s*\((?P<inner>.*)\)")
_CODE = re.compile(r"(?:A[O0]?|SQ)?0*(?P<rank>[0-9]{1,2})")
_MIN_TITLE_SCORE = 0.5
_MAPPED_YES = "0"
_MAPPED_NO = "1"
_TICK_SCOPE = "tick"
# The user's mappings of answers are stored under keys that start thus.
WORD_KEY_PREFIX = "word|"
TICK_KEY_PREFIX = f"{WORD_KEY_PREFIX}{_TICK_SCOPE}|"
NO_ANSWER_KEY = "-"
"""The meaning of a value that is not an answer."""


@dataclass(frozen=True, slots=True, kw_only=True)
class MappingPrompt:
    """Ask the user which of the (value, label) ``options`` a file's ``text`` means.

    The answer is stored under ``key``. ``proposal`` is the suggested value, if any.
    """

    key: str
    text: str
    options: tuple[tuple[str, str], ...]
    proposal: str | None = None


class PollMatch(NamedTuple):
    """Hold the poll key matched to a title, or « r12:A » for one option of a poll.

    ``is_rank`` marks a match by position (« Question 2 »), unreliable because the tool may hold only some of the polls.
    """

    value: str
    is_sure: bool = True
    is_rank: bool = False


def normalize_phrase(text: str) -> str:
    """Lower-case a text and remove its accents and punctuation."""
    return " ".join(split_header_words(text.lower()))


def parse_vote_choice(cell: str) -> str | None:
    """Return the count key of the choice written in a cell (« pour », « no »…); None if unknown."""
    return _CHOICE_BY_PHRASE.get(normalize_phrase(cell)) or _CHOICE_BY_SYMBOL.get(cell.strip().rstrip("\ufe0f"))


def parse_tick(cell: str) -> bool | None:
    """Parse a cell as yes or no, or None if it is neither. A date means yes, an empty cell no."""
    if not cell or starts_with_date(cell):
        return bool(cell)

    choice = parse_vote_choice(cell)
    if choice in (FOR, AGAINST):
        return choice == FOR
    return _TICKED.get(normalize_phrase(cell))


def is_answer_code(cell: str) -> bool:
    """Return whether a cell is an answer code such as « AO01 »."""
    return _CODE.fullmatch(cell) is not None


def match_poll_option(poll: Poll, text: str) -> str | None:
    """Return the key of the only candidate or choice that a text names, else None."""
    normalized = normalize_phrase(text)
    exact_keys = [key for key, name in poll.subjects.items() if normalize_phrase(name) == normalized]
    if len(exact_keys) == 1:
        return exact_keys[0]

    if choice := parse_vote_choice(text):
        choice = BLANK if choice == ABSTENTION and poll.seats is not None else choice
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
        possible_polls = [poll for poll in polls if not poll.is_for_or_against and poll.is_open]

    # An option is named in brackets, after a colon, or by the whole text.
    _before, _colon, after_colon = text.rpartition(":")
    for piece in filter(None, (inner, after_colon.strip(), text)):
        keys = [f"{poll.key}:{key}" for poll in possible_polls if (key := match_poll_option(poll, piece))]
        if len(keys) == 1:
            return PollMatch(keys[0], is_sure=poll_match is None or poll_match.is_sure)

    # In an election, the text in square brackets may be a candidate who was not recognised.
    if poll_match and bracketed and inner and not possible_polls[0].is_for_or_against:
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


def parse_poll_target(text: str) -> PollTarget:
    """Parse a key of :func:`list_poll_targets`, which is text because the user's mappings are stored as JSON."""
    poll_key, _colon, subject = text.partition(":")
    return PollTarget(poll_key, subject)


def list_poll_targets(polls: Sequence[Poll], *, is_short: bool = False) -> tuple[tuple[str, str], ...]:
    """List (key, label) for every poll, then every poll option, that a column or title can map to."""
    targets = [(poll.key, poll.name if is_short else poll.full_name) for poll in polls]
    for poll in polls:
        for key, name in (poll.subjects | poll.neutral_choices).items():
            label = name if poll.seats is not None else f"{poll.name} · {poll.count_labels.get(key, key)}"
            targets.append((f"{poll.key}:{key}", label))
    return tuple(targets)


class VoteAnswerParser:
    """Parse answer cells using the user's mappings, and collect ``prompts`` for unknown values."""

    def __init__(self, meanings: Mapping[str, str]) -> None:
        self._meanings = meanings
        self._cache: dict[tuple[str, str, str], tuple[str, ...] | None] = {}
        self.prompts: dict[str, MappingPrompt] = {}
        self.used: dict[str, str] = {}
        """The values resolved by the user's mappings, each with the label of its meaning."""

    def parse_cell(self, poll: Poll, subject: str, cell: str, *, label: str = "") -> tuple[str, ...] | None:
        """Return the answer keys ticked by a cell about a poll or one of its options; None if not understood.

        With a display ``label``, the value's mapping applies to this poll only.
        """
        cache_key = poll.key, subject, cell
        if cache_key not in self._cache:
            self._cache[cache_key] = self._parse_uncached(poll, subject, cell, label) if cell else ()
        return self._cache[cache_key]

    def parse_yes_no(self, cell: str) -> bool | None:
        """Parse a cell as ticked or not; if it is not understood, add a prompt and return None."""
        ticked = parse_tick(cell)
        if ticked is not None:
            return ticked
        meaning = self._look_up_or_prompt(_TICK_SCOPE, cell, cell, {FOR: _("Yes"), AGAINST: _("No")})
        return None if meaning is None else meaning == FOR

    def _parse_uncached(self, poll: Poll, subject: str, cell: str, label: str) -> tuple[str, ...] | None:
        if subject and subject in poll.subjects and (yes_no := poll.get_yes_no_labels(subject)):
            return self._parse_approval(poll, yes_no, cell, label)
        if subject:
            ticked = self.parse_yes_no(cell)
            if ticked is None:
                return None
            return (subject,) if ticked else ()
        return self._parse_named_options(poll, cell, label)

    def _parse_named_options(self, poll: Poll, cell: str, label: str) -> tuple[str, ...] | None:
        """Parse a cell that names a choice or, in an election, one or several candidates."""
        pieces = [cell]
        if poll.seats is not None and match_poll_option(poll, cell) is None:
            pieces = [piece.strip() for piece in re.split(r"[;,|\n]", cell) if piece.strip()]

        options = poll.subjects | poll.neutral_choices
        scope = "" if poll.is_for_or_against and not label else poll.key
        about = poll.title if label else ""
        keys = []
        for piece in pieces:
            key = match_poll_option(poll, piece)
            if key not in options:
                key = self._look_up_or_prompt(scope, piece, label or piece, options, about)
            keys.append(key)

        if None in keys:
            return None
        return tuple(dict.fromkeys(key for key in keys if key and key != NO_ANSWER_KEY))

    def _parse_approval(self, poll: Poll, yes_no: Mapping[str, str], cell: str, label: str) -> tuple[str, ...] | None:
        """Parse a cell that says yes or no to one candidate."""
        if parse_vote_choice(cell) in (ABSTENTION, BLANK):
            return (BLANK,)

        yes_key, no_key = yes_no
        is_yes = parse_tick(cell)
        if is_yes is None:
            # These values name no candidate, so that one mapping serves for all those of the poll.
            options = {_MAPPED_YES: yes_no[yes_key], _MAPPED_NO: yes_no[no_key]}
            meaning = self._look_up_or_prompt(f"{poll.key}:", cell, label or cell, options)
            if meaning is None:
                return None
            if meaning == NO_ANSWER_KEY:
                return ()
            is_yes = meaning == _MAPPED_YES
        return (yes_key,) if is_yes else (no_key,)

    def _look_up_or_prompt(
        self, scope: str, word: str, label: str, options: Mapping[str, str], about: str = ""
    ) -> str | None:
        """Return the user's meaning for a word within a ``scope``; if there is none, add a prompt and return None."""
        key = f"{WORD_KEY_PREFIX}{scope}|{word}"
        options = {**options, NO_ANSWER_KEY: _("No answer")}
        meaning = self._meanings.get(key)
        if meaning in options:
            self.used[label] = options[meaning or ""]
            return meaning

        # A code such as « AO02 » is proposed as the option of that rank.
        code = _CODE.fullmatch(word)
        rank = int(code["rank"]) if code else 0
        proposal = list(options)[rank - 1] if 0 < rank < len(options) else None
        text = f"{label} · {about}" if about else label
        self.prompts[key] = MappingPrompt(key=key, text=text, options=tuple(options.items()), proposal=proposal)
        return None
