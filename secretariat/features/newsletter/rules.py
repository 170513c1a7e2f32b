"""Define the newsletter's enums and date rules, and extract details from tender announcements."""

from __future__ import annotations

import re
from collections.abc import Collection
from contextlib import suppress
from datetime import date, timedelta

from secretariat.core.date_parsing import DateTense, InvalidDateError, parse_date
from secretariat.core.i18n import N_, TextChoices
from secretariat.core.text_normalization import normalize

PROGRAMME_HORIZON = timedelta(weeks=6)
"""Length of the period that the programme covers."""
SECOND_PARENT_PURPOSE = "Lettre d’information (second parent)"
"""Purpose under which a child's record stores that the second parent unsubscribed. It is shown as a typed one is."""
REMINDER_WEEKDAY = 4
"""Weekday (Friday) from which the user is reminded of an unsent issue."""


class IssueState(TextChoices):
    """List the states of an issue. ``SENT`` is derived from the outbox."""

    DRAFT = "draft", N_("The newsletter is ready")
    SENT = "sent", N_("The newsletter was sent")
    SKIPPED = "skipped", N_("No newsletter this week")


class BlockKind(TextChoices):
    """List the types of content of a newsletter block."""

    GREETING = "greeting", N_("Greeting")
    PROGRAMME = "programme", N_("Programme")
    TENDERS = "tenders", N_("Calls for tenders")
    NEWCOMERS = "newcomers", N_("New members")
    TEXT = "text", N_("Text")
    IMAGE = "image", N_("Image")
    DOCUMENT = "document", N_("Document")
    POLL = "poll", N_("Poll by reply")


STANDARD_BLOCKS = (BlockKind.GREETING, BlockKind.PROGRAMME, BlockKind.TENDERS, BlockKind.NEWCOMERS)
"""Blocks that every issue has, in their default order. Other blocks are added to a single issue."""
WITH_FILE = frozenset({BlockKind.IMAGE, BlockKind.DOCUMENT})

_DEADLINE = re.compile(r"date limite|date de cloture|remise des (?:offres|plis|candidatures)|avant le|jusqu'au")
_DATE = re.compile(r"\d{1,2}(?:er)?(?:[/.-]\d{1,2}[/.-]| [a-z]{3,9} )\d{4}")
_MAX_DATE_DISTANCE = 120  # characters after the words that announce a deadline
_MAX_DOMAINS = 3


def monday_of_week(day: date) -> date:
    """Return the Monday of the week that contains ``day``."""
    return day - timedelta(days=day.weekday())


def standard_block_id(kind: BlockKind) -> int:
    """Return the fixed negative id of a standard block, valid whether or not the issue is stored."""
    return -1 - STANDARD_BLOCKS.index(kind)


def get_block_row_id(kind: BlockKind, stored_id: int) -> int:
    """Return the id by which screens know a stored block."""
    return standard_block_id(kind) if kind in STANDARD_BLOCKS else stored_id


def find_tender_deadline(text: str, today: date) -> date | None:
    """Return the first deadline in a French tender announcement that has not passed, or None."""
    text = normalize(text)
    for keyword in _DEADLINE.finditer(text):
        date_match = _DATE.search(text, keyword.end(), keyword.end() + _MAX_DATE_DISTANCE)
        if date_match is None:
            continue

        with suppress(InvalidDateError):
            day = parse_date(date_match.group(), DateTense.COMING, today)
            if day >= today:
                return day
    return None


def find_tender_domains(title: str, text: str, names: Collection[str]) -> tuple[str, ...]:
    """Return up to three domain ``names`` found in the title, or else in the text, most frequent first."""
    for normalized in (normalize(title), normalize(text)):
        counts = {name: len(re.findall(rf"\b{re.escape(normalize(name))}\b", normalized)) for name in names}
        if matches := sorted(filter(counts.get, names), key=lambda name: -counts[name]):
            return tuple(matches[:_MAX_DOMAINS])
    return ()
