"""Split the text of the statutes into sentences, each with its article and page."""

from __future__ import annotations

import re
import unicodedata
from collections.abc import Iterator, Sequence
from dataclasses import dataclass

_HEADING = re.compile(
    r"\s*art(?:icle|\.)\s*(?P<number>\d+(?:[.-]\d+)*(?: (?:bis|ter|quater))?|premier|[ivx]+)(?:er)?\b(?P<rest>.*)"
)

_SENTENCE_END = re.compile(r"(?<=[.;!?])(?<!art\.)\s+(?=[A-ZÀ-ÖØ-Ý«•–-])")

_MAX_TITLE_LENGTH = 70  # Longer text after an article number is body text, not a title.

_MAX_SENTENCE_LENGTH = 600

_MAX_PENDING_LENGTH = 4 * _MAX_SENTENCE_LENGTH


@dataclass(frozen=True, slots=True, kw_only=True)
class StatutesSentence:
    """Hold one sentence of the statutes.

    ``page`` counts from 1. ``heading`` is the article's title in lower case without accents.
    """

    text: str
    page: int
    article: str
    heading: str


def lower_without_accents(text: str) -> str:
    """Lower-case a text and strip its accents, keeping every character at the same offset."""
    return "".join("'" if char == "’" else unicodedata.normalize("NFD", char)[0].lower()[0] for char in text)


def split_statutes_sentences(pages: Sequence[str]) -> list[StatutesSentence]:
    """Split page texts into sentences tagged with their article and page.

    A sentence that spans a page break stays whole.
    """
    sentences: list[StatutesSentence] = []
    article = ""
    heading = ""
    pending = ""
    pending_page = 1

    def take_sentences(*, is_whole: bool) -> str:
        """Add the sentences of the pending text, and return the unfinished one unless the text ``is_whole``."""
        parts = _SENTENCE_END.split(pending)
        rest = "" if is_whole else parts.pop()
        for part in filter(None, parts):
            sentences.append(
                StatutesSentence(text=part[:_MAX_SENTENCE_LENGTH], page=pending_page, article=article, heading=heading)
            )
        return rest

    for page, line in _iter_page_lines(pages):
        head = _HEADING.match(lower_without_accents(line))
        if head and line[0] == "A":  # not « article 12 » at the beginning of a line in mid-sentence
            take_sentences(is_whole=True)
            is_title = len(head["rest"]) <= _MAX_TITLE_LENGTH
            article = "1" if head["number"] == "premier" else line[head.start("number") : head.end("number")]
            heading = head["rest"] if is_title else ""
            pending = "" if is_title else line[head.start("rest") :]
            pending_page = page
            continue

        if not pending:
            pending_page = page
        pending = f"{pending} {line}".strip()

        count_before = len(sentences)
        pending = take_sentences(is_whole=False)[-_MAX_PENDING_LENGTH:]
        if len(sentences) > count_before:  # What is left began on this page.
            pending_page = page

    take_sentences(is_whole=True)
    return sentences


def _iter_page_lines(pages: Sequence[str]) -> Iterator[tuple[int, str]]:
    for page, text in enumerate(pages, start=1):
        for line in unicodedata.normalize("NFC", text).splitlines():
            if line.strip():
                yield page, " ".join(line.split())
