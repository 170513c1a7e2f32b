"""A question in the language of the full-text tables: what is an answer at all, and which ones are the best.

Their columns are ``whole`` (a name or a number as one word), ``title``, ``text``, ``about`` and ``dial``.
"""

from __future__ import annotations

import enum
from collections.abc import Container, Iterable, Iterator, Set
from typing import NamedTuple

from secretariat.search.rules import Fit, Group
from secretariat.search.rules.questions import Phrase, Question, Term, Word
from secretariat.search.rules.words import forms

_OPEN_FROM = 3  # letters of a word of a sentence that is only begun


class Held(NamedTuple):
    """What an index may hold of a question; it may name too much, and never too little.

    ``words`` are all that it knows, ``begun`` those of the question that begin a longer one. Of the groups, some have
    ``all`` its terms, some are ``named`` by one at least, and some have a name or a number that is the ``whole`` of it.
    """

    words: Set[str]
    begun: Container[str]
    all: Container[Group]
    named: Container[Group]
    whole: Container[Group]


class _Reach(enum.IntEnum):
    WHOLE = 0  # the word, with any ending
    BEGUN = 1
    NEAR = 2  # its synonyms too


class Expressions:
    """For one question; what is not ``held`` is not asked for."""

    def __init__(self, question: Question, held: Held) -> None:
        self._question, self._held, self._known = question, held, held.words
        self._spelled: dict[tuple[_Reach, bool], list[str]] = {}
        self._whole = f'whole: "{question.whole}"'

    def tiers(self, group: Group) -> Iterator[tuple[Fit, str]]:
        """What to ask of a group, the best answers first; each is spelled when those before did not suffice."""
        asked = set()
        for fit, expression in self._tiers(group):
            if expression not in asked:
                asked.add(expression)
                yield fit, expression

    def _tiers(self, group: Group) -> Iterator[tuple[Fit, str]]:
        question, is_name = self._question, group is Group.PEOPLE
        if group is Group.PHONES:
            for each in (question.dialled, f"r{question.dialled[::-1]}") if question.dialled else ():
                yield Fit.NAMED, f'dial: "{each}"*'
            return
        if question.day and group is not Group.MINUTES:  # they would answer with every paragraph
            yield Fit.IS, self._of_day()
        if question.day and question.terms[0].is_phrase:  # else it may be a number too
            yield Fit.SAYS, self._all("{title text}", _Reach.WHOLE, is_name)
        else:
            yield from self._named(group) if group in self._held.named else ()
            if question.typed[1:]:
                yield Fit.QUOTED, f"text: {_quoted(' '.join(word.text for word in question.typed))}"
            yield Fit.SAYS, self._all("{title text}", _Reach.WHOLE, is_name)
            yield from ((Fit.SAYS, self._some("title text", reach, is_name)) for reach in (_Reach.WHOLE, _Reach.BEGUN))
            yield Fit.NEAR, self._some("title text", _Reach.NEAR, is_name)

    def _named(self, group: Group) -> Iterator[tuple[Fit, str]]:
        question, is_name = self._question, group is Group.PEOPLE
        if group in self._held.whole:
            yield Fit.IS, self._whole
        if len(question.typed) > len(question.words):
            typed = " AND ".join(self._word(word, _Reach.BEGUN, is_name=True) for word in question.typed)
            yield Fit.NAMED, f"title: ({typed}) AND {self._all('title', _Reach.BEGUN, is_name)}"
        yield from ((Fit.NAMED, self._all("title", reach, is_name)) for reach in (_Reach.WHOLE, _Reach.BEGUN))
        yield Fit.NAMED, self._some("title", _Reach.NEAR if group is Group.OCCASIONS else _Reach.BEGUN, is_name)

    def any(self, group: Group) -> str:
        """What all the :meth:`tiers` of a group find together; nothing where the question is not for it."""
        question = self._question
        is_for_it = {Group.PEOPLE: not question.is_amount, Group.PAYMENTS: question.has_figures and question.is_telling}
        if not is_for_it.get(group, question.is_telling):
            return ""
        if group is Group.PHONES or question.day:
            return " OR ".join(f"({expression})" for _fit, expression in self.tiers(group))
        said = self._some("title text", _Reach.NEAR, group is Group.PEOPLE)
        return f"{self._whole} OR ({said})" if group in self._held.whole else said

    def _of_day(self) -> str:
        return f"about: ({' AND '.join(map(_quoted, self._question.day))})"

    def _all(self, columns: str, reach: _Reach, is_name: bool) -> str:
        return f"{columns}: ({' AND '.join(self._terms(reach, is_name))})"

    def _some(self, columns: str, reach: _Reach, is_name: bool) -> str:
        """One term at least stands in these columns; the others may be what the passage is about."""
        terms = self._terms(reach, is_name)
        if len(terms) == 1:
            return self._all(f"{{{columns}}}" if " " in columns else columns, reach, is_name)
        return f"{self._all(f'{{{columns} about}}', reach, is_name)} AND {{{columns}}}: ({' OR '.join(terms)})"

    def _terms(self, reach: _Reach, is_name: bool) -> list[str]:
        if (reach, is_name) not in self._spelled:
            self._spelled[reach, is_name] = [self._term(term, reach, is_name) for term in self._question.terms]
        return self._spelled[reach, is_name]

    def _term(self, term: Term, reach: _Reach, is_name: bool) -> str:
        if term.is_phrase:
            return _quoted(" ".join(word.text for word in term.words))
        own = " AND ".join(self._word(word, reach, is_name=is_name) for word in term.words)
        others = map(self._synonym, term.synonyms if reach is _Reach.NEAR and not is_name else ())
        return _either((f"({own})", *others))

    def _word(self, word: Word, reach: _Reach, *, is_name: bool) -> str:
        held = sorted(self._known & (word.plurals if is_name else word.forms))
        is_begun = word.text in self._held.begun and word.is_open and (is_name or len(word.text) >= _OPEN_FROM)
        if reach is _Reach.WHOLE or not is_begun:
            return _either(map(_quoted, held or [word.text]))
        return _either((f'"{word.text}"*', *(_quoted(each) for each in held if not each.startswith(word.text))))

    def _synonym(self, phrase: Phrase) -> str:
        held = sorted(self._known & forms(phrase[0])) or [phrase[0]]
        return _either(_quoted(" ".join((first, *phrase[1:]))) for first in held)


def _quoted(words: str) -> str:
    return f'"{words}"'  # words are letters and figures, nothing else


def _either(parts: Iterable[str]) -> str:
    return f"({' OR '.join(parts)})"
