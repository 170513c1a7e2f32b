"""Model interview questions as sentences whose blanks set rules of the statutes."""

from __future__ import annotations

import re
from collections.abc import Callable, Iterator, Mapping, Sequence
from dataclasses import dataclass, field
from datetime import date
from typing import Any

from secretariat.core.i18n import _
from secretariat.features.association.rules import MeetingKind

UNSPECIFIED: Any = ...
"""Marker for a rule that the statutes leave to the law."""
BlankValue = tuple[Any, ...]
"""The content of a blank: one stored value for each of its rules."""
FilledBlanks = Mapping[str, BlankValue]
"""The values of a sentence, by blank name."""
_BLANK = re.compile(r"\{(\w+)\}")


@dataclass(frozen=True, slots=True, kw_only=True)
class SentenceBlank:
    """Describe a blank: its rule names, options (none for free text) and default.

    ``format_value`` labels a value. ``cue`` returns the regular expression that finds it in lower-case, unaccented
    statutes.
    """

    names: tuple[str, ...]
    options: tuple[BlankValue, ...]
    default: BlankValue
    format_value: Callable[[BlankValue], str]
    cue: Callable[[BlankValue], str] = lambda _value: ""
    is_closed: bool = False  # Only the listed options can be formatted.


@dataclass(frozen=True, slots=True, kw_only=True)
class FillInSentence:
    """Describe one sentence about one kind of meeting; ``add_label`` names it if it is optional.

    ``otherwise`` maps some values of the first blank to another text with fewer blanks.
    """

    key: str
    text: str
    blanks: Mapping[str, SentenceBlank]
    kind: MeetingKind = MeetingKind.ORDINARY
    add_label: str = ""
    otherwise: Mapping[BlankValue, str] = field(default_factory=dict)

    @property
    def names(self) -> tuple[str, ...]:
        """Return the names of all rules that the blanks of the sentence set."""
        return tuple(name for blank in self.blanks.values() for name in blank.names)

    def default_values(self) -> dict[str, BlankValue]:
        """Return the default value of each blank, by blank name."""
        return {key: blank.default for key, blank in self.blanks.items()}

    def iter_pieces(self, filled: FilledBlanks) -> Iterator[tuple[str, str]]:
        """Yield the sentence as ``(text, blank name)`` pieces; the name is empty for fixed text."""
        text = _(self.otherwise.get(filled[next(iter(self.blanks))], self.text))
        for index, piece in enumerate(_BLANK.split(text)):
            if index % 2:
                yield self.blanks[piece].format_value(filled[piece]), piece
            elif piece:
                yield piece, ""

    def format_sentence(self, filled: FilledBlanks) -> str:
        """Return the sentence with its blanks filled in."""
        return "".join(text for text, _name in self.iter_pieces(filled))

    def to_rule_values(self, filled: FilledBlanks) -> dict[str, Any]:
        """Return the rule values that a filled sentence sets, by name. Hidden blanks set none."""
        visible_keys = _BLANK.findall(self.otherwise.get(filled[next(iter(self.blanks))], self.text))
        pairs = (pair for key in visible_keys for pair in zip(self.blanks[key].names, filled[key], strict=True))
        return {name: value for name, value in pairs if value is not UNSPECIFIED}


@dataclass(frozen=True, slots=True, kw_only=True)
class StatuteQuestion:
    """Describe an interview question: a main sentence followed by optional ones.

    ``silence`` states the rule that applies if the statutes are silent. ``effect`` is the key of the effect that the
    answer changes. ``cue`` is the pattern that finds its passage, and ``sequel`` that of sentences continuing the
    passage in the same article. ``is_scattered`` means that the answer spans several sentences of an article. ``links``
    lists the visible additions as ``(label, sentence keys)``.
    """

    key: str
    chapter: str
    title: str
    lines: Sequence[FillInSentence]
    silence: str
    effect: str
    cue: str
    is_scattered: bool = False
    sequel: str = ""
    links: Sequence[tuple[str, Sequence[str]]] = ()

    @property
    def main(self) -> FillInSentence:
        """Return the first, mandatory sentence of the question."""
        return self.lines[0]

    def line(self, key: str) -> FillInSentence:
        """Return the sentence of the question that has the given key."""
        return next(line for line in self.lines if line.key == key)


@dataclass(frozen=True, slots=True, kw_only=True)
class StatuteAnswer:
    """Hold the filled sentences and articles recorded for a question, effective from ``since``.

    A missing main sentence means that the statutes are silent; ``since`` is None if unanswered.
    """

    lines: Mapping[str, FilledBlanks] = field(default_factory=dict)
    articles: Mapping[str, str] = field(default_factory=dict)
    since: date | None = None
