"""A question in the language of the full-text tables: what is an answer at all, and which ones are the best.

Their columns are ``whole`` (a name or a number as one word), ``title``, ``text``, ``about`` and ``dial``.
"""

from __future__ import annotations

import enum
from collections.abc import Container, Iterable
from functools import cache

from secretariat.search.rules import Fit, Group
from secretariat.search.rules.questions import Phrase, Question, Term, Word
from secretariat.search.rules.words import forms

_OPEN_FROM = 3  # letters of a word of a sentence that is only begun


class _Reach(enum.IntEnum):
    WHOLE = 0  # the word, with any ending
    BEGUN = 1
    NEAR = 2  # its synonyms too


class Expressions:
    """For one question; of the forms of a word only those are asked for that are among the ``known`` ones."""

    def __init__(self, question: Question, known: Container[str]) -> None:
        self._question, self._known = question, known
        self._terms = cache(self._spelled)
        self._whole = f'whole: "{"".join(word.text for word in question.typed)}"'

    def tiers(self, group: Group) -> list[tuple[Fit, str]]:
        """What to ask of a group, the best answers first."""
        question, is_name = self._question, group is Group.PEOPLE
        if group is Group.PHONES:
            ends = (question.dialled, f"r{question.dialled[::-1]}") if question.dialled else ()
            return [(Fit.NAMED, f'dial: "{each}"*') for each in ends]
        if question.day:
            said = (Fit.SAYS, self._all("{title text}", _Reach.WHOLE, is_name))
            # Its minutes would answer with every paragraph.
            return [said] if group is Group.MINUTES else [(Fit.IS, self._of_day()), said]
        typed = " AND ".join(self._word(word, _Reach.BEGUN, is_name=True) for word in question.typed)
        has_small = len(question.typed) > len(question.words)
        named = [
            (Fit.IS, self._whole),
            *([(Fit.NAMED, f"title: ({typed}) AND {self._all('title', _Reach.BEGUN, is_name)}")] if has_small else []),
            *((Fit.NAMED, self._all("title", reach, is_name)) for reach in (_Reach.WHOLE, _Reach.BEGUN)),
            (Fit.NAMED, self._some("title", _Reach.NEAR if group is Group.OCCASIONS else _Reach.BEGUN, is_name)),
        ]
        as_typed = f"text: {_quoted(' '.join(word.text for word in question.typed))}"
        says = [
            *([(Fit.QUOTED, as_typed)] if question.typed[1:] else []),
            (Fit.SAYS, self._all("{title text}", _Reach.WHOLE, is_name)),
            *((Fit.SAYS, self._some("title text", reach, is_name)) for reach in (_Reach.WHOLE, _Reach.BEGUN)),
            (Fit.NEAR, self._some("title text", _Reach.NEAR, is_name)),
        ]
        once: dict[str, Fit] = {}
        for fit, expression in (*named, *says):
            once.setdefault(expression, fit)
        return [(fit, expression) for expression, fit in once.items()]

    def any(self, group: Group) -> str:
        """What all the :meth:`tiers` of a group find together; nothing where the question is not for it."""
        question = self._question
        is_for_it = {Group.PEOPLE: not question.is_amount, Group.PAYMENTS: question.has_figures and question.is_telling}
        if not is_for_it.get(group, question.is_telling):
            return ""
        if group is Group.PHONES or question.day:
            return " OR ".join(f"({expression})" for _fit, expression in self.tiers(group))
        return f"{self._whole} OR ({self._some('title text', _Reach.NEAR, group is Group.PEOPLE)})"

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

    def _spelled(self, reach: _Reach, is_name: bool) -> list[str]:
        return [self._term(term, reach, is_name) for term in self._question.terms]

    def _term(self, term: Term, reach: _Reach, is_name: bool) -> str:
        if term.is_phrase:
            return _quoted(" ".join(word.text for word in term.words))
        own = " AND ".join(self._word(word, reach, is_name=is_name) for word in term.words)
        others = map(self._synonym, term.synonyms if reach is _Reach.NEAR and not is_name else ())
        return _either((f"({own})", *others))

    def _word(self, word: Word, reach: _Reach, *, is_name: bool) -> str:
        held = sorted(each for each in (word.plurals if is_name else word.forms) if each in self._known)
        if reach is _Reach.WHOLE or not word.is_open or (len(word.text) < _OPEN_FROM and not is_name):
            return _either(map(_quoted, held or [word.text]))
        return _either((f'"{word.text}"*', *(_quoted(each) for each in held if not each.startswith(word.text))))

    def _synonym(self, phrase: Phrase) -> str:
        held = sorted(each for each in forms(phrase[0]) if each in self._known) or [phrase[0]]
        return _either(_quoted(" ".join((first, *phrase[1:]))) for first in held)


def _quoted(words: str) -> str:
    return f'"{words}"'  # words are letters and figures, nothing else


def _either(parts: Iterable[str]) -> str:
    return f"({' OR '.join(parts)})"
