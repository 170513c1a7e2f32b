"""Match a vote file's titles to polls and its cells to answers or times, prompting for unknown values."""

from __future__ import annotations

import re
from collections.abc import Mapping, Sequence
from contextlib import suppress
from dataclasses import dataclass
from datetime import date, datetime, timedelta, timezone, tzinfo
from functools import lru_cache
from typing import NamedTuple

from secretariat.core.i18n import _
from secretariat.features.evoting.rules.import_context import Poll
from secretariat.features.meetings.voting.rules.imported_ballots import ABSTENTION, AGAINST, BLANK, FOR, NULL
from secretariat.formats.header_detection import split_header_words

_MONTHS = "jan feb mar apr may jun jul aug sep oct nov dec".split()  # noqa: SIM905
_DATE_PATTERN = re.compile(r"(\d{1,4})[-/.](\d{1,2})[-/.](\d{1,4})|([A-Za-z]{3})[a-z]* (\d{1,2}), (\d{4})")
_TIME_PATTERN = re.compile(
    r"\D{0,4}(\d{1,2}) ?[:h] ?(\d\d)(?::(\d\d))?[.\d]*\s?([AP]M)?\s?(Z|UTC|GMT)?(?:([-+])(\d{1,2}):?(\d\d)?)?",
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

    return min(
        ([_parse_timestamp(cell, is_american, zone) for cell in cells] for is_american in (False, True)),
        key=compute_penalty,
    )


def _parse_timestamp(cell: str, is_american: bool, zone: tzinfo) -> datetime | None:
    match = _DATE_PATTERN.match(cell)
    if match is None:
        return None
    with suppress(ValueError, OverflowError):
        if match[4]:
            year = int(match[6])
            month = _MONTHS.index(match[4].lower()) + 1
            day = int(match[5])
        elif len(match[1]) == 4:
            year, month, day = map(int, match.groups()[:3])
        else:
            day, month = (int(match[2]), int(match[1])) if is_american else (int(match[1]), int(match[2]))
            year = int(match[3]) + (2000 if len(match[3]) < 3 else 0)
        time_match = _TIME_PATTERN.match(cell, match.end())
        if time_match is None:
            return datetime(year, month, day, tzinfo=zone)
        hour = int(time_match[1])
        if meridiem := time_match[4]:
            hour %= 12
            if meridiem.upper() == "PM":
                hour += 12
        utc_offset = timedelta(hours=int(time_match[7] or 0), minutes=int(time_match[8] or 0)) * (
            -1 if time_match[6] == "-" else 1
        )
        source_zone = timezone(utc_offset) if time_match[5] or time_match[6] else zone
        return datetime(
            year, month, day, hour, int(time_match[2]), int(time_match[3] or 0), tzinfo=source_zone
        ).astimezone(zone)
    return None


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
_RESOLUTION_NUMBER = re.compile(r"\b(?:resolution|motion|scrutin|vote|r) ?(?:n|no|numero)? ?0*(\d{1,2})\b")
_QUESTION_NUMBER = re.compile(r"^(?:(?:question|point|q) ?(?:n|no|numero)? ?)?0*(\d{1,2})\b")
_STOP_WORDS = frozenset(
    ("resolution", "question", "vote", "pour", "avec", "dans", "approbation", "approuvez", "vous", "adoption", "voulez")
)
_BRACKETED_SUFFIX = re.compile(r"(.*?)\s*\[(.*)\]|(.*?)\s*\((.*)\)")
_CODE = re.compile(r"(?:A[O0]?|SQ)?0*([0-9]{1,2})")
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
    return {FOR: True, AGAINST: False}.get(parse_vote_choice(cell) or "", _TICKED.get(normalize_phrase(cell)))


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
    text_words = set(normalized.split())
    names = {key: set(normalize_phrase(name).split()) for key, name in poll.subjects.items()}
    firms = {key: set(normalize_phrase(poll.seats.organisations.get(int(key), "")).split()) for key in names}
    for keys in (
        [
            key
            for key, name in names.items()
            if name and name <= text_words <= name | firms[key] | {"m", "mme", "liste"}
        ],
        [key for key, firm in firms.items() if firm == text_words],
    ):
        if len(keys) == 1:
            return keys[0]
    return None


def match_poll_title(text: str, polls: Sequence[Poll]) -> PollMatch | None:
    """Match a header or cell to a poll or one of its options, by resolution number and title words."""
    parts = _BRACKETED_SUFFIX.fullmatch(text)
    outer, inner = (parts[1] or parts[3] or "", parts[2] or parts[4] or "") if parts else (text, "")
    poll_match = _match_poll(outer, polls) or _match_poll(text, polls)
    candidates = [
        poll
        for poll in polls
        if (poll.key == poll_match.value if poll_match else not poll.is_for_or_against and poll.is_open)
    ]
    pieces = (inner, text.rpartition(":")[2].strip(), text)
    for piece in filter(None, pieces):
        keys = [f"{poll.key}:{key}" for poll in candidates if (key := match_poll_option(poll, piece))]
        if len(keys) == 1:
            return PollMatch(keys[0], poll_match is None or poll_match.is_sure)
    is_one_of_several = poll_match is not None and bool(parts and parts[2]) and not candidates[0].is_for_or_against
    return poll_match._replace(is_sure=False) if poll_match and is_one_of_several else poll_match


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
    title_matches = [key for key, share in shares.items() if share == best and share >= 0.5]
    explicit = _RESOLUTION_NUMBER.search(normalized)
    number_match = explicit or _QUESTION_NUMBER.search(normalized)
    numbered = next((poll.key for poll in polls if number_match and poll.number == int(number_match[1])), None)
    if numbered and (not title_matches or numbered in title_matches):
        return PollMatch(numbered) if explicit or title_matches else PollMatch(numbered, is_sure=False, is_rank=True)
    if len(title_matches) != 1:
        return None
    return PollMatch(title_matches[0], is_sure=not (numbered or explicit))


def _score_title(poll: Poll, text_words: set[str]) -> float:
    """Score the share of a poll's title found in a text; a year, then the length, break ties."""
    words = split_header_words(poll.title)
    keywords = {word for word in words if len(word) > 3 and word not in _STOP_WORDS and not word.isdecimal()} or set(
        words
    )
    years = any(word in text_words for word in words if word.isdecimal())
    common = len(keywords & text_words)
    return common / len(keywords) + years / 10 + common / 1000 if keywords else 0.0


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
    poll_targets = [(poll.key, poll.name if is_short else poll.full_name) for poll in polls]
    return (
        *poll_targets,
        *(
            (
                f"{poll.key}:{key}",
                name if poll.seats is not None else f"{poll.name} · {poll.count_labels.get(key, key)}",
            )
            for poll in polls
            for key, name in (poll.subjects | poll.neutral_choices).items()
        ),
    )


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
        meaning = self._look_up_or_prompt("tick", cell, cell, {FOR: _("Yes"), AGAINST: _("No")})
        return None if meaning is None else meaning == FOR

    def _parse_uncached(self, poll: Poll, subject: str, cell: str, label: str) -> tuple[str, ...] | None:
        if subject and subject in poll.subjects and (yes_no := poll.get_yes_no_labels(subject)):
            return self._parse_approval(poll, yes_no, cell, label)
        if subject:
            ticked = self.parse_yes_no(cell)
            if ticked is None:
                return None
            return (subject,) if ticked else ()
        options = poll.subjects | poll.neutral_choices
        is_several = poll.seats is not None and match_poll_option(poll, cell) is None
        keys = []
        pieces = [cell]
        if is_several:
            pieces = [piece.strip() for piece in re.split(r"[;,|\n]", cell) if piece.strip()]
        for piece in pieces:
            key = match_poll_option(poll, piece)
            scope = "" if poll.is_for_or_against and not label else poll.key
            about = poll.title if label else ""
            keys.append(
                key if key in options else self._look_up_or_prompt(scope, piece, label or piece, options, about)
            )
        return None if None in keys else tuple(dict.fromkeys(key for key in keys if key and key != NO_ANSWER_KEY))

    def _parse_approval(self, poll: Poll, yes_no: Mapping[str, str], cell: str, label: str) -> tuple[str, ...] | None:
        keys = list(yes_no)
        if parse_vote_choice(cell) in (ABSTENTION, BLANK):
            return (BLANK,)
        rank = {True: 0, False: 1, None: None}[parse_tick(cell)]
        if rank is None:
            ranks = {str(index): word for index, word in enumerate(yes_no.values())}
            meaning = self._look_up_or_prompt(f"{poll.key}:", cell, label or cell, ranks)
            if meaning is None or meaning == NO_ANSWER_KEY:
                return None if meaning is None else ()
            rank = int(meaning)
        return (keys[rank],)

    def _look_up_or_prompt(
        self, scope: str, word: str, label: str, options: Mapping[str, str], about: str = ""
    ) -> str | None:
        key = f"word|{scope}|{word}"
        options = {**options, NO_ANSWER_KEY: _("No answer")}
        meaning = self._meanings.get(key)
        if meaning in options:
            self.used[label] = options[meaning or ""]
            return meaning
        code = _CODE.fullmatch(word)
        proposal = list(options)[int(code[1]) - 1] if code and 0 < int(code[1]) < len(options) else None
        text = f"{label} · {about}" if about else label
        self.prompts[key] = MappingPrompt(key=key, text=text, options=tuple(options.items()), proposal=proposal)
        return None
