"""Match the question titles of a vote file to the meeting's polls."""

from __future__ import annotations

from collections.abc import Mapping, Sequence

from secretariat.core.i18n import _
from secretariat.features.evoting.rules.column_meanings import VoteColumnRole
from secretariat.features.evoting.rules.import_context import VoteImportContext
from secretariat.features.evoting.rules.poll_matching import list_poll_targets, match_poll_title
from secretariat.features.evoting.rules.value_matching import MappingPrompt

TOPIC_KEY_PREFIX = "topic|"  # of the keys under which the user’s mappings of question titles are stored

IGNORED_TARGET = VoteColumnRole.UNREAD.value
"""Mark a column or a question that the user chose to ignore; it takes the place of a poll."""


class PollTitleResolver:
    """Match question titles to polls.

    ``prompts`` collects the ambiguous titles and ``used`` those resolved by the user's mapping.
    """

    def __init__(self, context: VoteImportContext, meanings: Mapping[str, str]) -> None:
        self._context = context
        self._meanings = dict(meanings)
        self._options = dict(list_poll_targets(context.polls)) | {IGNORED_TARGET: _(VoteColumnRole.UNREAD.label)}
        self._cache: dict[str, str | None] = {}
        self.prompts: dict[str, MappingPrompt] = {}
        self.used: dict[str, str] = {}

    def assume_poll_order(self, texts: Sequence[str]) -> None:
        """Map question titles to the open polls by position, if their numbers are equal.

        Meant for results whose answers the user confirms one by one.
        """
        polls = self._context.open_polls
        if len(texts) == len(polls):
            for text, poll in zip(texts, polls, strict=True):
                self._meanings.setdefault(f"{TOPIC_KEY_PREFIX}{text}", poll.key)

    def resolve_title(self, text: str) -> str | None:
        """Return the key of the poll that a title refers to, ``IGNORED_TARGET``, or None if the title is unknown."""
        if text not in self._cache:
            self._cache[text] = self._match_title(text)
        return self._cache[text]

    def _match_title(self, text: str) -> str | None:
        key = f"{TOPIC_KEY_PREFIX}{text}"
        meaning = self._meanings.get(key)
        if meaning is not None and meaning in self._options:
            self.used[text] = self._options[meaning]
            return meaning

        match = match_poll_title(text, self._context.polls)
        if match and match.is_sure:
            return match.value

        proposal = match.value if match and not match.is_rank else None
        self.prompts[key] = MappingPrompt(
            key=key, text=text or "—", options=tuple(self._options.items()), proposal=proposal
        )
        return None
