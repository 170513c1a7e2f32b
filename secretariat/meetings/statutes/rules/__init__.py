"""A question is sentences with blanks; each blank stands for one or several rules of the statutes."""

from __future__ import annotations

import re
from collections.abc import Callable, Iterator, Mapping, Sequence
from dataclasses import dataclass, field
from datetime import date
from typing import Any

from secretariat.association.rules import MeetingKind
from secretariat.base.i18n import _

UNSAID: Any = ...
"""In a value: the rule is left to the law."""
Value = tuple[Any, ...]
"""What a blank holds: one stored value for each rule that it stands for."""
Filled = Mapping[str, Value]
"""The values of a sentence, by the names of its blanks."""
_BLANK = re.compile(r"\{(\w+)\}")


@dataclass(frozen=True, slots=True, kw_only=True)
class Blank:
    """The rules that a blank stands for and the values it offers, ``usual`` first shown; no options: free text.

    ``word`` says a value; ``cue`` gives the pattern by which statutes say it, in lower case and without accents.
    """

    names: tuple[str, ...]
    options: tuple[Value, ...]
    usual: Value
    word: Callable[[Value], str]
    cue: Callable[[Value], str] = lambda _value: ""
    is_closed: bool = False  # it has words for its options only


@dataclass(frozen=True, slots=True, kw_only=True)
class Line:
    """One sentence, about one kind of meeting; ``offer`` names it where it may be added to a question.

    ``otherwise`` gives other words, with fewer blanks, for some values of the first one.
    """

    key: str
    text: str
    blanks: Mapping[str, Blank]
    kind: MeetingKind = MeetingKind.ORDINARY
    offer: str = ""
    otherwise: Mapping[Value, str] = field(default_factory=dict)

    @property
    def names(self) -> tuple[str, ...]:
        return tuple(name for blank in self.blanks.values() for name in blank.names)

    def usual(self) -> dict[str, Value]:
        return {key: blank.usual for key, blank in self.blanks.items()}

    def pieces(self, filled: Filled) -> Iterator[tuple[str, str]]:
        """The sentence in order: plain words with no name, and what each blank says with its name."""
        text = _(self.otherwise.get(filled[next(iter(self.blanks))], self.text))
        for at, piece in enumerate(_BLANK.split(text)):
            if at % 2:
                yield self.blanks[piece].word(filled[piece]), piece
            elif piece:
                yield piece, ""

    def sentence(self, filled: Filled) -> str:
        return "".join(words for words, _name in self.pieces(filled))

    def said(self, filled: Filled) -> dict[str, Any]:
        """The rules that the sentence sets, by name; a blank that it does not show sets none."""
        shown = _BLANK.findall(self.otherwise.get(filled[next(iter(self.blanks))], self.text))
        pairs = (pair for key in shown for pair in zip(self.blanks[key].names, filled[key], strict=True))
        return {name: value for name, value in pairs if value is not UNSAID}


@dataclass(frozen=True, slots=True, kw_only=True)
class Question:
    """One of the twenty: its first line is asked, the others are added by who needs them.

    ``silence`` says what holds where the statutes do not speak of it; ``effect`` names the figure that it moves;
    ``cue`` finds its passage. ``links`` are the additions that stand in sight, each with the keys of its lines.
    What ``is_scattered`` is read in several sentences of an article, its additions too; ``sequel`` is the cue of
    those that say nothing alone and go on with the passage in its article.
    """

    key: str
    chapter: str
    title: str
    lines: Sequence[Line]
    silence: str
    effect: str
    cue: str
    is_scattered: bool = False
    sequel: str = ""
    links: Sequence[tuple[str, Sequence[str]]] = ()

    @property
    def main(self) -> Line:
        return self.lines[0]

    def line(self, key: str) -> Line:
        return next(each for each in self.lines if each.key == key)


@dataclass(frozen=True, slots=True, kw_only=True)
class Answer:
    """What was recorded of a question ``since`` a day: the sentences that the statutes say, and their articles.

    Without its first line, the statutes were said to be silent; without a day, nobody answered yet.
    """

    lines: Mapping[str, Filled] = field(default_factory=dict)
    articles: Mapping[str, str] = field(default_factory=dict)
    since: date | None = None
