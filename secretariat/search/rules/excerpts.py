"""What is shown of a text that was found: the sentence that answers, those around it, and the words to mark."""

from __future__ import annotations

import re
from collections.abc import Iterator
from dataclasses import dataclass

from secretariat.search.rules.questions import Question
from secretariat.search.rules.words import spans

# « M. Besson » and « 2. Budget » go on behind their points.
_ENDS = re.compile(r"(?<=[.!?…])(?<!\bM\.)(?<!\bMM\.)(?<!\bart\.)(?<!^\d\.)(?<!^\d\d\.)\s+(?![a-zà-ÿ»])|\s*\n\s*", re.M)
_MARKDOWN = re.compile(r"\\(.)|^ *(?:#+|>+|[-+*]) +|^[ |:-]+$|[*`]+|(?<!\w)_+|_+(?!\w)", re.M)
_CELLS = re.compile(r"^\| *| *\|$|( *\| *)", re.M)
_HOUR = re.compile(r"\[[\d\sh:]+\]")
_BEFORE = 40  # letters of a line that may stand before the first word sought
_LINE = 200

Span = tuple[int, int]


@dataclass(frozen=True, slots=True)
class Marked:
    """A text, and from where to where the words sought stand in it."""

    text: str
    marks: tuple[Span, ...] = ()


def marked(text: str, question: Question) -> Marked:
    """A text with the words of a question; of a number that is only begun, the figures that were typed."""
    marks, (whole, begun), dialled = [], question.sought, question.dialled
    for start, end, token in spans(text):
        if not (token in whole or token.startswith(begun) or (dialled and token.endswith(dialled))):
            continue
        word = next((each for each in question.words if each.finds(token)), None) if token.isdigit() else None
        if word is not None:
            ends = [at + 1 for at in range(start, end) if text[at].isdigit()]
            typed = ends[: len(ends) - len(token) + len(word.text)]
            marks.append((start, typed[-1] if typed and token != word.text else end))
        else:
            marks.append((start, end))
    return Marked(text, tuple(marks))


def sentences(text: str) -> list[str]:
    """The sentences of a text; the end of a line ends one."""
    return [each for each in _ENDS.split(text) if each]


def best_sentence(said: list[str], question: Question) -> int:
    """Which of the sentences holds most of the words sought; the first among equals."""
    if len(said) < 2:
        return 0

    def held(at: int) -> tuple[int, bool]:
        there = {token for _start, _end, token in spans(said[at])}
        return sum(any(map(word.finds, there)) for word in question.words), not there.isdisjoint(question.near_words)

    return max(range(len(said)), key=held)


def line_of(sentence: str, question: Question) -> Marked:
    """A sentence for one line: from a little before the first word sought."""
    whole = marked(sentence, question)
    first = whole.marks[0][0] if whole.marks else 0
    start = sentence.find(" ", first - _BEFORE, first) + 1 if first > _BEFORE * 3 // 2 else 0
    lead = "… " if start else ""
    shift = len(lead) - start
    marks = tuple((begin + shift, end + shift) for begin, end in whole.marks if end <= start + _LINE)
    return Marked(lead + sentence[start : start + _LINE], marks)


def paragraphs(markdown: str) -> Iterator[tuple[str, str]]:
    """The paragraphs of minutes as they are read, each behind the item that it stands under; an item is one too."""
    heading = ""
    for block in re.split(r"\n\s*\n|\n(?=#)", markdown):
        text = _MARKDOWN.sub(lambda found: found[1] or "", block).strip()
        text = _CELLS.sub(lambda found: " · " if found[1] else "", text) if "|" in text else text
        if text and not _HOUR.fullmatch(text):
            if block.lstrip().startswith(("# ", "## ")):
                heading = text.partition("\n")[0]
            yield heading, text
