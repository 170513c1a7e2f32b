"""Define the read-only data shown on the statutes screen."""

from __future__ import annotations

import re
from collections.abc import Mapping
from dataclasses import dataclass
from datetime import date
from typing import Any, NamedTuple

from secretariat.features.association.rules import MeetingKind
from secretariat.features.meetings.statutes.rules.interview import StatuteAnswer
from secretariat.features.meetings.statutes.rules.passage_search import StatutesPassage


@dataclass(frozen=True, slots=True, kw_only=True)
class StatutesAdoption:
    """Describe an assembly from which a rule may apply; ``number`` is its amending resolution, if any."""

    meeting_id: int
    held_on: date
    number: int | None


class DraftMeeting(NamedTuple):
    """Describe a meeting that has no snapshot of the statutes yet."""

    title: str
    held_on: date
    kind: MeetingKind


@dataclass(frozen=True, slots=True, kw_only=True)
class StatutesInterview:
    """Hold the answers by question key, with their ``histories``, latest first.

    ``since`` is the default effective date of new answers. ``inapplicable`` explains why a question needs no answer.
    ``board`` holds the seats and term of the board. ``drafts`` lists the meetings that rule changes still affect.
    """

    today: date
    since: date
    answers: Mapping[str, StatuteAnswer]
    histories: Mapping[str, tuple[StatuteAnswer, ...]]
    inapplicable: Mapping[str, str]
    board: Mapping[str, Any]
    adoptions: tuple[StatutesAdoption, ...]
    drafts: tuple[DraftMeeting, ...]

    def find_questions_citing(self, article: str) -> list[str]:
        """Return the keys of the questions whose answer cites an article, e.g. « 12 » or « art. 12 »."""
        number = re.sub(r"(?i)^art(?:icle|\.)?\s*", "", article.strip())
        if not number:
            return []

        # Neither an article of the internal rules (« RI 12 ») nor a subdivision (« 3.12 »).
        cited = re.compile(rf"(?<!\w)(?<!RI )(?<!\d\.){re.escape(number)}(?!\w)")
        return [key for key, answer in self.answers.items() if any(map(cited.search, answer.articles.values()))]

    def unanswered_keys(self, since: date = date.min) -> list[str]:
        """Return the keys of the relevant questions with no answer dated ``since`` or later."""
        waiting = (key for key, answer in self.answers.items() if answer.since is None or answer.since < since)
        return [key for key in waiting if key not in self.inapplicable]


@dataclass(frozen=True, slots=True, kw_only=True)
class StatutesText:
    """Hold the passages of the statutes' PDF by question key; ``has_text`` is False for a scan."""

    file_name: str
    has_text: bool
    passages: Mapping[str, StatutesPassage]


@dataclass(frozen=True, slots=True, kw_only=True)
class StatuteEffect:
    """Describe one effect of the rules, such as the quorum.

    It is set by ``question``, or by the law if ``is_law``. ``share`` is the fraction of members needed.
    """

    key: str
    title: str
    value: str
    detail: str
    question: str
    is_law: bool
    share: float | None = None
    is_shown_always: bool = False


@dataclass(frozen=True, slots=True, kw_only=True)
class StatuteEffectsPreview:
    """Hold the effects of the rules on an assembly, ``before`` and ``after`` an answer.

    An empty ``title`` means that no assembly is planned and the date is assumed. ``frozen`` holds the effects for the
    last convened assembly, held on ``frozen_held_on``.
    """

    title: str
    held_on: date
    before: Mapping[str, StatuteEffect]
    after: Mapping[str, StatuteEffect]
    frozen_held_on: date | None
    frozen: Mapping[str, StatuteEffect]
