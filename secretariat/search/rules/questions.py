"""What was typed, understood: words in any order, phrases between quotes, synonyms, a number, an amount, a day."""

from __future__ import annotations

import re
from collections.abc import Collection
from dataclasses import dataclass
from datetime import date
from functools import cache, cached_property, lru_cache

from secretariat.base.formats import full_day_month
from secretariat.base.i18n import _, language
from secretariat.base.resources import resource
from secretariat.base.text import fold
from secretariat.search.rules.words import figures, forms, plurals, tokens

_NUMBER = re.compile(r"\+?[\d ().-]*\d[\d ().-]*(?P<amount>,\d{0,2} ?(?:€|f|euros?)?|€|f|euros?)?")
_DAY = re.compile(r"(\d{1,2})(?:[/.-](\d{1,2})(?:[/.-](\d{4}|\d\d)?)?|(?:er)? ([a-z]{3,})\.?(?: (\d{4}))?)")
_DAY_AMONG_WORDS = re.compile(r"\d+(?:[/.-]\d+)+|\d+(?:er)? [a-z]+")
_DIALLED_FROM = 4  # figures
_MOST = 12  # words: a pasted page is searched by its beginning

Phrase = tuple[str, ...]


@dataclass(frozen=True)
class Word:
    """One word typed; it ``is_open`` when it may be the beginning of another."""

    text: str
    is_open: bool = True

    @cached_property
    def forms(self) -> frozenset[str]:
        return forms(self.text) if self.is_open else frozenset((self.text,))

    @cached_property
    def plurals(self) -> frozenset[str]:
        return plurals(self.text) if self.is_open else frozenset((self.text,))

    def finds(self, token: str) -> bool:
        """Whether a word of a text is this one, whole or begun."""
        return token in self.forms or (self.is_open and token.startswith(self.text))


@dataclass(frozen=True)
class Term:
    """Words that must all be there, side by side if it ``is_phrase``; or else one of their ``synonyms``."""

    words: tuple[Word, ...]
    is_phrase: bool = False
    synonyms: tuple[Phrase, ...] = ()


@dataclass(frozen=True, kw_only=True)
class Question:
    """``terms`` are what an answer must hold; ``typed`` has the small words too, which only tell the best one.

    ``dialled`` are the figures of what may be a telephone; ``day`` holds the :func:`day_words` of a date.
    """

    text: str
    terms: tuple[Term, ...]
    typed: tuple[Word, ...]
    dialled: str = ""
    day: tuple[str, ...] = ()
    is_amount: bool = False

    @cached_property
    def words(self) -> tuple[Word, ...]:
        return tuple(word for term in self.terms for word in term.words)

    @cached_property
    def whole(self) -> str:
        """All that was typed as one word: so a name or a number is found whole."""
        return "".join(word.text for word in self.typed)

    @cached_property
    def near_words(self) -> frozenset[str]:
        """Those of its synonyms, in all their forms."""
        said = {word for term in self.terms for phrase in term.synonyms for word in phrase} - small_words()
        return frozenset(form for word in said for form in forms(word))

    @cached_property
    def sought(self) -> tuple[frozenset[str], tuple[str, ...]]:
        """The words of a text that answer it: whole ones, and the beginnings of others."""
        whole = self.near_words.union(*(word.forms for word in self.words))
        return whole, tuple(word.text for word in self.words if word.is_open)

    @property
    def has_figures(self) -> bool:
        return any(word.text[0].isdigit() for word in self.words)

    @cached_property
    def is_telling(self) -> bool:
        """Whether sentences are searched: every one of them has a word that begins with two letters."""
        is_long = sum(len(word.text) for word in self.words) >= 3
        return is_long or self.is_amount or any(term.synonyms for term in self.terms)


def question_of(text: str) -> Question:
    """What a text asks for; without any word, it has no terms."""
    return _understood(text, language())


@lru_cache(8)
def _understood(text: str, _language: str) -> Question:
    folded = fold(text)
    day = _day(folded)
    if number := _NUMBER.fullmatch(folded):
        word = Word(figures(folded), is_open=not number["amount"])
        dialled = word.text if word.is_open and len(word.text) >= _DIALLED_FROM else ""
        term = Term((word,), synonyms=_spellings(*day) if day else ())  # « 06.12 » may be either
        return Question(
            text=text,
            terms=(term,),
            typed=(word,),
            dialled=dialled,
            is_amount=not word.is_open,
            day=day[1] if day else (),
        )
    if day:
        said = tuple(Word(each, is_open=False) for each in tokens(full_day_month(day[0])))
        return Question(text=text, terms=(Term(said, is_phrase=True),), typed=said, day=day[1])
    parts = [tokens(part)[:_MOST] for part in folded.split('"')[:_MOST]]
    phrases = [Term(tuple(Word(each, is_open=False) for each in part), is_phrase=True) for part in parts[1::2] if part]
    loose = [each for part in parts[::2] for each in part]
    telling = [each for each in loose if each not in small_words()] or ([] if phrases else loose)
    typed = tuple(Word(each) for part in parts for each in part)
    return Question(text=text, terms=(*phrases, *_terms(telling, _days(folded))), typed=typed)


def day_words(day: date) -> tuple[str, str]:
    """What finds a day: one word for its day and month, one for its year."""
    return f"j{day.month:02d}{day.day:02d}", str(day.year)


def _day(folded: str) -> tuple[date, tuple[str, ...]] | None:
    if (found := _DAY.fullmatch(folded)) is None:
        return None
    number, month, year, name, its_year = found.groups()
    if name:
        named = (at for at in range(1, 13) if any(each.startswith(name) for each in month_words(at, language())))
        month, year = next(named, 0), its_year
    try:
        day = date(int(year or 0) % 100 + 2000, int(month), int(number))
    except ValueError:
        return None
    return day, (day_words(day)[0], *([year if len(year) == 4 else str(day.year)] if year else []))


def _days(folded: str) -> list[tuple[Phrase, tuple[Phrase, ...]]]:
    """The words of a text that may be a day, each with its other spellings; « 2/3 » may be a majority too."""
    found = ((written, _day(written)) for written in _DAY_AMONG_WORDS.findall(folded))
    return [(tuple(tokens(each)), _spellings(*day)) for each, day in found if day]


def _spellings(day: date, sought: Phrase) -> tuple[Phrase, ...]:
    return sought, (*tokens(full_day_month(day)), *sought[1:])


@cache
def month_words(month: int, _language: str) -> tuple[str, ...]:
    """The folded name of a month."""
    return tuple(each for each in tokens(full_day_month(date(2000, month, 2))) if each.isalpha())


def small_words() -> frozenset[str]:
    """The words that a question is asked with, and that its answer need not hold."""
    return _split(_("a an the of to for my in on at by with and is was who what how do i we mr mrs ms no"))


@cache
def _split(said: str) -> frozenset[str]:
    return frozenset(tokens(said))


def _terms(words: list[str], days: list[tuple[Phrase, tuple[Phrase, ...]]]) -> list[Term]:
    """Each word by itself, but those together that have a synonym together; the longest such run counts."""
    terms = []
    while words:
        known = (each for each in (*days, *_synonyms(language()).get(words[0], ())) if _begins(words, each[0]))
        run, others = max(known, key=lambda each: len(each[0]), default=((words[0],), ()))
        terms.append(Term(tuple(map(Word, words[: len(run)])), synonyms=others))
        words = words[len(run) :]
    return terms


def _begins(words: list[str], run: Collection[str]) -> bool:
    return len(words) >= len(run) and all(word in forms(each) for word, each in zip(words, run, strict=False))


@cache
def _synonyms(code: str) -> dict[str, list[tuple[Phrase, tuple[Phrase, ...]]]]:
    """By each form of its first word: an expression without its small words, and the others of its line."""
    file = resource("words", f"{code}.txt")
    found: dict[str, list[tuple[Phrase, tuple[Phrase, ...]]]] = {}
    for line in file.read_text(encoding="utf-8").splitlines() if file.is_file() else ():
        phrases = [] if line.startswith("#") else [said for each in line.split(",") if (said := tuple(tokens(each)))]
        for phrase in phrases:
            run = tuple(each for each in phrase if each not in small_words()) or phrase
            for form in forms(run[0]):
                found.setdefault(form, []).append((run, tuple(each for each in phrases if each != phrase)))
    return found
