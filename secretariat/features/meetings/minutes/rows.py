"""Define the page of minutes: all that is shown, printed and copied to Word."""

from __future__ import annotations

from collections.abc import Iterable, Mapping
from datetime import date, time

import msgspec

from secretariat.core.structs import Struct
from secretariat.features.meetings.minutes.book_rows import SignedDocumentRow
from secretariat.features.meetings.minutes.rules.paragraphs import join_sentences
from secretariat.features.meetings.minutes.rules.signing_line import has_signing_line
from secretariat.features.meetings.rules.minutes_text import join_paragraphs, parse_block, split_paragraphs
from secretariat.features.meetings.rules.states import MinutesKind
from secretariat.pdf.signature_blocks import DocumentSignatory


class MinutesHeader(Struct, frozen=True, kw_only=True):
    """Hold the fields above the text. ``chair`` and ``secretary`` are the names of those who sign."""

    kind: MinutesKind
    held_on: date
    starts: time | None
    place: str
    chair: str
    secretary: str
    scrutineers: str
    closes: time | None
    lists_agenda: bool = False


class OpeningSentence(Struct, frozen=True, kw_only=True):
    """Hold one sentence or list of the opening, as Markdown."""

    key: str
    text: str
    starts_paragraph: bool = True
    is_left_out: bool = False


class MinutesBlock(Struct, frozen=True, kw_only=True):
    """Hold the Markdown that a vote, an election or an annex prints. ``number`` is that of a resolution."""

    key: str
    title: str
    text: str
    number: int | None = None
    is_missing: bool = False  # Nobody entered the result yet.
    lacks_text: bool = False  # Only the paragraphs around this resolution say what it decides.


class FollowedTask(Struct, frozen=True, kw_only=True):
    """Describe a to-do of the earlier meeting of ``since``."""

    id: int
    text: str
    since: date
    is_done: bool


class MinutesIssue(Struct, frozen=True, kw_only=True):
    """Describe what prevents finishing the minutes or, unless it ``is_blocking``, a contradiction in them.

    ``target`` says where it is settled: "chair", "secretary", "attendance", "convocation", "mailing", "text" or a
    block's key.
    """

    text: str
    target: str
    is_blocking: bool = False


class MinutesPage(Struct, frozen=True, kw_only=True):
    """Hold a meeting's minutes. Finished ones have no opening or blocks: ``text`` is all that their version printed.

    Attributes:
        state_line: The line under the subtitle, which marks a draft or a later version.
        is_brief: Whether the opening says only who came, as in a committee's « compte rendu ».
        is_quotable: Whether a Word copy can be made.
        has_unprepared_votes: Whether the agenda announces a vote or an election that has no block yet.
        people: The names to offer as chair or minute-taker, officers first.
        attendance: The attendance in one line; empty if none was entered.
        closing: The sentence on the closing hour; empty if none was entered.
    """

    meeting_id: int
    header: MinutesHeader
    title: str
    subtitle: str
    state_line: str
    text: str
    signatories: tuple[DocumentSignatory, ...]
    versions: tuple[SignedDocumentRow, ...]
    is_started: bool
    is_finished: bool = False
    is_brief: bool = False
    is_quotable: bool = True
    has_unprepared_votes: bool = False
    people: tuple[str, ...] = ()
    attendance: str = ""
    opening: tuple[OpeningSentence, ...] = ()
    blocks: Mapping[str, MinutesBlock] = msgspec.field(default_factory=dict)
    closing: str = ""
    signing_line: str = ""
    followed: tuple[FollowedTask, ...] = ()
    issues: tuple[MinutesIssue, ...] = ()

    @property
    def printed_text(self) -> str:
        """Return the Markdown between the title and the signatures."""
        parts = [join_opening(self.opening)]
        for paragraph in split_paragraphs(self.text):
            block = self.blocks.get(parse_block(paragraph))
            parts.append(block.text if block else paragraph)
        parts.append(self.signing_line)
        signing_ranks = [rank for rank, part in enumerate(parts) if has_signing_line(part)]
        parts.insert(signing_ranks[-1] if signing_ranks else len(parts), self.closing)
        return join_paragraphs(parts)


def join_opening(sentences: Iterable[OpeningSentence]) -> str:
    """Join into Markdown paragraphs the sentences that are not left out."""
    paragraphs = [""]
    for sentence in sentences:
        if sentence.starts_paragraph:
            paragraphs.append("")
        if not sentence.is_left_out:
            paragraphs[-1] = join_sentences(paragraphs[-1], sentence.text)
    return "\n\n".join(filter(None, paragraphs))
