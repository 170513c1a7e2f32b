"""What the screen of the statutes shows."""

from __future__ import annotations

import re
from collections.abc import Mapping
from dataclasses import dataclass
from datetime import date
from typing import Any

from secretariat.association.rules import MeetingKind
from secretariat.meetings.statutes.rules import Answer
from secretariat.meetings.statutes.rules.passages import Passage


@dataclass(frozen=True, slots=True, kw_only=True)
class Adoption:
    """An assembly from which a rule may hold; ``number`` is that of the resolution that changed the statutes."""

    meeting_id: int
    held_on: date
    number: int | None


@dataclass(frozen=True, slots=True, kw_only=True)
class Interview:
    """Every answer by the key of its question, the latest first in ``histories``.

    ``since`` is the day proposed for the next answers; ``useless`` says why a question needs none; ``board`` holds
    the seats and the term of the board; ``drafts`` are the meetings that still follow the rules.
    """

    today: date
    since: date
    answers: Mapping[str, Answer]
    histories: Mapping[str, tuple[Answer, ...]]
    useless: Mapping[str, str]
    board: Mapping[str, Any]
    adoptions: tuple[Adoption, ...]
    drafts: tuple[tuple[str, date, MeetingKind], ...]

    def citing(self, article: str) -> list[str]:
        """The questions whose answer cites an article, given as « 12 » or « art. 12 »."""
        number = re.sub(r"(?i)^art(?:icle|\.)?\s*", "", article.strip())
        cited = re.compile(rf"(?<!\w)(?<!RI )(?<!\d\.){re.escape(number)}(?!\w)")
        return [key for key, each in self.answers.items() if number and any(map(cited.search, each.articles.values()))]

    def open_keys(self, since: date = date.min) -> list[str]:
        """The questions that wait for an answer, or for one of that day or later."""
        waiting = (key for key, each in self.answers.items() if each.since is None or each.since < since)
        return [key for key in waiting if key not in self.useless]


@dataclass(frozen=True, slots=True, kw_only=True)
class StatutesText:
    """The PDF of the statutes and its passages by question; a scan has no text."""

    file_name: str
    has_text: bool
    passages: Mapping[str, Passage]


@dataclass(frozen=True, slots=True, kw_only=True)
class Effect:
    """One figure that the rules give; ``question`` sets it, or the law does; ``share`` of the members is needed."""

    key: str
    title: str
    value: str
    detail: str
    question: str
    is_law: bool
    share: float | None = None
    is_shown_always: bool = False


@dataclass(frozen=True, slots=True, kw_only=True)
class Outcome:
    """What the rules give for an assembly, by effect: ``before`` and ``after`` an answer.

    Without a ``title``, no assembly is planned and the day is supposed. ``kept`` is what the last assembly that was
    convened keeps, held on ``kept_on``.
    """

    title: str
    held_on: date
    before: Mapping[str, Effect]
    after: Mapping[str, Effect]
    kept_on: date | None
    kept: Mapping[str, Effect]
