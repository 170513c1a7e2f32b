"""Split the generated text of the minutes into the read-only passages of the editor."""

from __future__ import annotations

from collections.abc import Iterable
from typing import NamedTuple

from secretariat.core.rich_text import escape_markdown_inline
from secretariat.core.structs import Struct
from secretariat.features.meetings.minutes.rows import MinutesPage, OpeningSentence, join_opening


class Passage(NamedTuple):
    """A read-only piece of the minutes, in Markdown."""

    key: str  # identifies the passage in the editor's document
    text: str
    is_missing: bool = False  # a vote whose result is not entered yet


class Passages(Struct, frozen=True):
    """All the read-only passages of a meeting's minutes.

    Attributes:
        opening: The title and the opening paragraphs, above the user's text.
        blocks: The votes, elections and annexes, which are placed within the user's text.
        closing: The signatures, below the user's text.
    """

    opening: tuple[Passage, ...] = ()
    blocks: tuple[Passage, ...] = ()
    closing: tuple[Passage, ...] = ()


def build_passages(page: MinutesPage) -> Passages:
    paragraphs = {
        "title": f"## {escape_markdown_inline(page.title)}\n\n{escape_markdown_inline(page.subtitle)}",
        **{key: join_opening(sentences) for key, sentences in group_sentences(page.opening).items()},
    }
    signatures = (f"**{row.role}**  {escape_markdown_inline(row.name)}" for row in page.signatories)
    closing = "\n\n".join(filter(None, (page.closing, page.signing_line, *signatures)))
    return Passages(
        opening=tuple(Passage(key, text) for key, text in paragraphs.items() if text),
        blocks=tuple(Passage(key, block.text, block.is_missing) for key, block in page.blocks.items()),
        closing=(Passage("signatures", closing),) if closing else (),
    )


def group_sentences(opening: Iterable[OpeningSentence]) -> dict[str, list[OpeningSentence]]:
    """Group the sentences of the opening into paragraphs, each under the key of its first sentence."""
    paragraphs: list[list[OpeningSentence]] = []
    for sentence in opening:
        if sentence.starts_paragraph or not paragraphs:
            paragraphs.append([])
        paragraphs[-1].append(sentence)
    return {sentences[0].key: sentences for sentences in paragraphs}
