"""Extract the matching sentence of a search result and highlight the query's words."""

from __future__ import annotations

import re
from collections.abc import Iterator
from dataclasses import dataclass

from secretariat.core.search_query import SearchQuery
from secretariat.core.search_words import find_token_spans

# The full stops in « M. Besson » and « 2. Budget » do not end a sentence.
_SENTENCE_END = re.compile(
    r"(?<=[.!?…])(?<!\bM\.)(?<!\bMM\.)(?<!\bart\.)(?<!^\d\.)(?<!^\d\d\.)\s+(?![a-zà-ÿ»])|\s*\n\s*", re.M
)
_MARKDOWN = re.compile(
    r"\\(.|$)|(?<!\\)\[(?=(?:\\.|[^][])*\]\()|\]\([^()\s]*\)|^ *(?:#+|>+|[-+*]) +|^[ |:-]+$|[*`]+|(?<!\w)_+|_+(?!\w)",
    re.M,
)
_CELLS = re.compile(r"^\| *| *\|$|( *\| *)", re.M)
_TIMESTAMP = re.compile(r"\[[\d\sh:]+\]")
_LEAD_LENGTH = 40  # characters kept before the first match
_MAX_LINE_LENGTH = 200

Span = tuple[int, int]


@dataclass(frozen=True, slots=True)
class HighlightedText:
    """Hold a text and the (start, end) offsets of the matches in it."""

    text: str
    marks: tuple[Span, ...] = ()


def highlight_matches(text: str, query: SearchQuery) -> HighlightedText:
    """Locate the query's words in a text; in a partly typed number, only the typed digits."""
    marks = []
    exact, prefixes = query.highlight_terms
    dialled = query.phone_digits
    for start, end, token in find_token_spans(text):
        if not (token in exact or token.startswith(prefixes) or (dialled and token.endswith(dialled))):
            continue
        word = None
        if token.isdigit():
            word = next((candidate for candidate in query.words if candidate.matches(token)), None)
        if word is not None:
            ends = [index + 1 for index in range(start, end) if text[index].isdigit()]
            typed = ends[: len(ends) - len(token) + len(word.text)]
            marks.append((start, typed[-1] if typed and token != word.text else end))
        else:
            marks.append((start, end))
    return HighlightedText(text, tuple(marks))


def split_sentences(text: str) -> list[str]:
    """Split a text into sentences; a line break also ends one."""
    return [sentence for sentence in _SENTENCE_END.split(text) if sentence]


def find_best_sentence(candidates: list[str], query: SearchQuery) -> int:
    """Return the index of the first sentence with the most query words."""
    if len(candidates) < 2:
        return 0

    def score(index: int) -> tuple[int, bool]:
        present = {token for _start, _end, token in find_token_spans(candidates[index])}
        return sum(any(map(word.matches, present)) for word in query.words), not present.isdisjoint(query.synonym_words)

    return max(range(len(candidates)), key=score)


def build_excerpt(sentence: str, query: SearchQuery) -> HighlightedText:
    """Shorten a sentence to one highlighted line that starts shortly before the first match."""
    highlighted = highlight_matches(sentence, query)
    first = highlighted.marks[0][0] if highlighted.marks else 0
    start = sentence.find(" ", first - _LEAD_LENGTH, first) + 1 if first > _LEAD_LENGTH * 3 // 2 else 0
    lead = "… " if start else ""
    shift = len(lead) - start
    marks = tuple((begin + shift, end + shift) for begin, end in highlighted.marks if end <= start + _MAX_LINE_LENGTH)
    return HighlightedText(lead + sentence[start : start + _MAX_LINE_LENGTH], marks)


def iter_plain_paragraphs(markdown: str) -> Iterator[tuple[str, str]]:
    """Yield (heading, plain text) for each paragraph of Markdown minutes, headings included."""
    heading = ""
    for block in re.split(r"\n\s*\n|\n(?=#)", markdown):
        text = _MARKDOWN.sub(lambda match: match[1] or "", block.replace("&#10;", " ")).strip()
        if "|" in text:
            text = _CELLS.sub(lambda match: " · " if match[1] else "", text)
        if text and not _TIMESTAMP.fullmatch(text):
            if block.lstrip().startswith(("# ", "## ")):
                heading = text.partition("\n")[0]
            yield heading, text
