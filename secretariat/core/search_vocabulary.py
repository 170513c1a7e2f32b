"""Provide the words that search treats specially in the current language: months, stop words and synonyms."""

from __future__ import annotations

from datetime import date
from functools import cache
from typing import NamedTuple

from secretariat.core.i18n import _, get_language
from secretariat.core.locale_formatting import format_day_month
from secretariat.core.resources import resource_path
from secretariat.core.search_words import generate_word_forms, tokenize

Phrase = tuple[str, ...]


class PhraseEquivalence(NamedTuple):
    """Hold a run of words that a query may contain, and the phrases that mean the same."""

    run: Phrase
    others: tuple[Phrase, ...]


@cache
def get_month_tokens(month: int, _language: str) -> tuple[str, ...]:
    """Return the normalised tokens of a month's name in the current language; ``_language`` only keys the cache."""
    return tuple(token for token in tokenize(format_day_month(date(2000, month, 2))) if token.isalpha())


def get_stop_words() -> frozenset[str]:
    """Return the common words of the current language that a result need not contain."""
    return _tokenize_cached(_("a an the of to for my in on at by with and is was who what how do i we mr mrs ms no"))


def get_vague_words() -> frozenset[str]:
    """Return, in all their forms, the words that only decide between results that match the other words."""
    return _expand_cached(_("make change see open send print create add want everybody all"))


def get_future_words() -> frozenset[str]:
    """Return the words that ask for what is to come, such as « prochain »."""
    return _tokenize_cached(_("next upcoming soon when"))


def get_past_words() -> frozenset[str]:
    """Return the words that ask for what has happened, such as « dernier »."""
    return _tokenize_cached(_("last latest previous"))


def get_fact_words() -> frozenset[str]:
    """Return the words that start a question about facts, such as « qui » or « combien »."""
    return _tokenize_cached(_("who which when many"))


@cache
def _expand_cached(text: str) -> frozenset[str]:
    return frozenset[str]().union(*map(generate_word_forms, tokenize(text)))


def list_common_words() -> frozenset[str]:
    """Return the words that a query may hold whatever the data: stop words, vague words and synonyms."""
    return _list_common_words_cached(get_language())


@cache
def _list_common_words_cached(language: str) -> frozenset[str]:
    runs = {entry.run for entries in load_synonyms(language).values() for entry in entries}
    vague = _tokenize_cached(_("make change see open send print create add want everybody all"))
    return get_stop_words().union(vague, get_future_words(), get_past_words(), *runs)


@cache
def _tokenize_cached(text: str) -> frozenset[str]:
    return frozenset(tokenize(text))


@cache
def load_synonyms(code: str) -> dict[str, list[PhraseEquivalence]]:
    """Load a language's synonyms, by each form of the first word of their run. Runs leave out the stop words."""
    file = resource_path("words", f"{code}.txt")
    if not file.is_file():
        return {}

    by_first_word: dict[str, list[PhraseEquivalence]] = {}
    for line in file.read_text(encoding="utf-8").splitlines():
        if line.startswith("#"):
            continue
        phrases = [entry_tokens for entry in line.split(",") if (entry_tokens := tuple(tokenize(entry)))]
        for phrase in phrases:
            run = tuple(token for token in phrase if token not in get_stop_words()) or phrase
            equivalence = PhraseEquivalence(run, tuple(other for other in phrases if other != phrase))
            for form in generate_word_forms(run[0]):
                by_first_word.setdefault(form, []).append(equivalence)
    return by_first_word
