"""Parse the answers in a vote file's cells, and ask the user about those that are unknown."""

from __future__ import annotations

import re
from collections.abc import Mapping
from dataclasses import dataclass

from secretariat.core.i18n import _
from secretariat.features.evoting.rules.choice_words import parse_tick, parse_vote_choice
from secretariat.features.evoting.rules.poll_matching import match_poll_option
from secretariat.features.evoting.rules.polls import Poll
from secretariat.features.meetings.voting.rules.imported_ballots import ABSTENTION, AGAINST, BLANK, FOR

_CODE = re.compile(r"(?:A[O0]?|SQ)?0*(?P<rank>[0-9]{1,2})")
_MAPPED_YES = "0"
_MAPPED_NO = "1"
_TICK_SCOPE = "tick"
_RESOLUTIONS_SCOPE = ""  # a word that is mapped for one resolution means the same in the others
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


def is_answer_code(cell: str) -> bool:
    """Return whether a cell is an answer code such as « AO01 »."""
    return _CODE.fullmatch(cell) is not None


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
        if poll.is_election and match_poll_option(poll, cell) is None:
            pieces = [piece.strip() for piece in re.split(r"[;,|\n]", cell) if piece.strip()]

        options = poll.subjects | poll.neutral_choices
        scope = poll.key if poll.is_election or label else _RESOLUTIONS_SCOPE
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
        if meaning is not None and meaning in options:
            self.used[label] = options[meaning]
            return meaning

        # A code such as « AO02 » is proposed as the option of that rank.
        proposal = None
        code = _CODE.fullmatch(word)
        if code and 0 < (rank := int(code["rank"])) < len(options):
            proposal = list(options)[rank - 1]
        text = f"{label} · {about}" if about else label
        self.prompts[key] = MappingPrompt(key=key, text=text, options=tuple(options.items()), proposal=proposal)
        return None
