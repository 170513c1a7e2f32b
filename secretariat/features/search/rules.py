"""Rank the groups of search results, and build the full-text expressions of a query."""

from __future__ import annotations

import enum
from collections.abc import Container, Iterable, Iterator, Set
from typing import NamedTuple

from secretariat.core.search_query import QueryTerm, QueryWord, SearchQuery
from secretariat.core.search_vocabulary import Phrase
from secretariat.core.search_words import generate_word_forms
from secretariat.hookspecs.search import SearchGroup


class MatchQuality(enum.IntEnum):
    """Quality of a match, best first."""

    EXACT = 0  # the query is exactly the name, number or date
    NAMED = 1  # the name contains the words
    QUOTED = 2  # the text contains the words as a phrase
    IN_TEXT = 3  # the text contains the words
    NEAR = 4  # the entry contains synonyms

    @property
    def is_named(self) -> bool:
        """Return whether the query matches the entry's name rather than its text."""
        return self <= MatchQuality.NAMED


class _Band(enum.IntEnum):
    """Band of result groups, in display order."""

    NAMED_ACTION = 0
    NAMED_PERSON = 1
    OTHER_ACTION = 2
    NAMED_RECORD = 3
    PHRASE = 4
    WORDS = 5


_DEFAULT_ORDER = {group: index for index, group in enumerate(SearchGroup)}
_KIND_GROUPS = (SearchGroup.OCCASIONS, SearchGroup.WORKS, SearchGroup.PAYMENTS)  # their titles also match synonyms
_MIN_PREFIX_LENGTH = 3  # for prefix matches outside names


def compute_group_rank(group: SearchGroup, quality: MatchQuality) -> tuple[int, int]:
    """Return the sort key of a result group, given the quality of its best match.

    Title matches come before text matches: « règlement intérieur » lists that document before the minutes that mention
    it.
    """
    is_named = quality.is_named
    if group is SearchGroup.ACTIONS:
        band = _Band.NAMED_ACTION if is_named else _Band.OTHER_ACTION
    elif is_named and group in (SearchGroup.PHONES, SearchGroup.PEOPLE):
        band = _Band.NAMED_PERSON
    elif is_named and group in (SearchGroup.OCCASIONS, SearchGroup.WORKS, SearchGroup.DOCUMENTS):
        band = _Band.NAMED_RECORD
    else:
        band = _Band.PHRASE if quality <= MatchQuality.QUOTED else _Band.WORDS
    return band, _DEFAULT_ORDER[group]


def count_precise_terms(terms: Iterable[QueryTerm]) -> int:
    """Count the terms that are not vague."""
    return sum(not term.is_vague for term in terms)


class QueryCoverage(NamedTuple):
    """Estimate where the index may match a query, with false positives but no false negatives.

    Attributes:
        words: All indexed words.
        prefixes: Query words that start a longer indexed word.
        all_terms: Groups that contain every term.
        in_title: Groups with at least one term in a title.
        exact: Groups with a name or number equal to the whole query.
    """

    words: Set[str]
    prefixes: Container[str]
    all_terms: Container[SearchGroup]
    in_title: Container[SearchGroup]
    exact: Container[SearchGroup]


class _MatchMode(enum.IntEnum):
    WHOLE = 0  # the word, with any ending
    BEGUN = 1  # the words that start with it too
    NEAR = 2  # its synonyms too


class FtsExpressionBuilder:
    """Build the FTS5 expressions for one query, omitting those that cannot match."""

    def __init__(self, query: SearchQuery, coverage: QueryCoverage) -> None:
        self._query = query
        self._coverage = coverage
        self._indexed_words = coverage.words
        self._terms_cache: dict[tuple[_MatchMode, bool], list[str]] = {}
        self._exact_expression = f'whole: "{query.concatenated}"'

    def iter_tiers(self, group: SearchGroup) -> Iterator[tuple[MatchQuality, str]]:
        """Lazily yield the distinct (match quality, FTS expression) pairs for a group, best first."""
        seen = set()
        for quality, expression in self._iter_all_tiers(group):
            if expression not in seen:
                seen.add(expression)
                yield quality, expression

    def _iter_all_tiers(self, group: SearchGroup) -> Iterator[tuple[MatchQuality, str]]:
        query = self._query
        is_name = group is SearchGroup.PEOPLE
        if group is SearchGroup.PHONES:
            if query.phone_digits:
                for digits in (query.phone_digits, f"r{query.phone_digits[::-1]}"):
                    yield MatchQuality.NAMED, f'dial: "{digits}"*'
            return

        # Every paragraph of the minutes would match the date.
        if query.day and group is not SearchGroup.MINUTES:
            yield MatchQuality.EXACT, self._match_date()

        if query.day and query.terms[0].is_phrase:  # otherwise the date may also be a number
            yield MatchQuality.IN_TEXT, self._match_all_terms("{title text}", _MatchMode.WHOLE, is_name)
        else:
            if group in self._coverage.in_title:
                yield from self._iter_title_tiers(group)
            if self._needs_payment_title(group):
                return
            yield from self._iter_text_tiers(is_name)

        if query.period and group is SearchGroup.OCCASIONS:
            yield MatchQuality.IN_TEXT, f"about: {_quote(query.period)}"

    def _iter_text_tiers(self, is_name: bool) -> Iterator[tuple[MatchQuality, str]]:
        typed = self._query.typed
        if len(typed) > 1:
            yield MatchQuality.QUOTED, f"text: {_quote(' '.join(word.text for word in typed))}"
        yield MatchQuality.IN_TEXT, self._match_all_terms("{title text}", _MatchMode.WHOLE, is_name)
        yield MatchQuality.IN_TEXT, self._match_with_context("title text", _MatchMode.WHOLE, is_name)
        yield MatchQuality.IN_TEXT, self._match_with_context("title text", _MatchMode.BEGUN, is_name)
        yield MatchQuality.NEAR, self._match_with_context("title text", _MatchMode.NEAR, is_name)

    def _iter_title_tiers(self, group: SearchGroup) -> Iterator[tuple[MatchQuality, str]]:
        query = self._query
        is_name = group is SearchGroup.PEOPLE
        if group in self._coverage.exact:
            yield MatchQuality.EXACT, self._exact_expression

        # The titles that also have the typed words that the query leaves out come first.
        if len(query.typed) > len(query.words):
            typed = " AND ".join(self._format_word(word, _MatchMode.BEGUN, is_name=True) for word in query.typed)
            all_terms = self._match_all_terms("title", _MatchMode.BEGUN, is_name)
            yield MatchQuality.NAMED, f"title: ({typed}) AND {all_terms}"

        yield MatchQuality.NAMED, self._match_all_terms("title", _MatchMode.WHOLE, is_name)
        yield MatchQuality.NAMED, self._match_all_terms("title", _MatchMode.BEGUN, is_name)
        yield MatchQuality.NAMED, self._match_title(group)

    def _needs_payment_title(self, group: SearchGroup) -> bool:
        """Return whether payments are searched without digits, so only by a kind and a name: « facture dupont »."""
        return group is SearchGroup.PAYMENTS and not self._query.has_digits

    def _match_title(self, group: SearchGroup) -> str:
        mode = _MatchMode.NEAR if group in _KIND_GROUPS else _MatchMode.BEGUN
        return self._match_with_context("title", mode, group is SearchGroup.PEOPLE)

    def build_union(self, group: SearchGroup, *, needs_title: bool = False) -> str:
        """Build one expression for all the tiers of a group; empty if the query does not apply to the group.

        With ``needs_title``, it matches only the entries that the query names.
        """
        query = self._query
        if self._needs_payment_title(group):
            return self._match_title(group) if len(query.terms) > 1 else ""
        applies = not query.is_amount if group is SearchGroup.PEOPLE else query.is_selective
        if not applies:
            return ""

        if group is SearchGroup.PHONES or query.day or query.period:
            return " OR ".join(
                f"({expression})"
                for quality, expression in self.iter_tiers(group)
                if quality.is_named or not needs_title
            )

        if needs_title:
            broadest = self._match_title(group)
        else:
            broadest = self._match_with_context("title text", _MatchMode.NEAR, group is SearchGroup.PEOPLE)
        return f"{self._exact_expression} OR ({broadest})" if group in self._coverage.exact else broadest

    def _match_date(self) -> str:
        return f"about: ({' AND '.join(map(_quote, self._query.day))})"

    def _match_all_terms(self, columns: str, mode: _MatchMode, is_name: bool) -> str:
        return f"{columns}: ({' AND '.join(self._format_terms(mode, is_name))})"

    def _match_with_context(self, columns: str, mode: _MatchMode, is_name: bool) -> str:
        """Require at least one term in these columns; the others may be in the ``about`` column."""
        terms = self._format_terms(mode, is_name)
        if len(terms) == 1:
            return self._match_all_terms(f"{{{columns}}}" if " " in columns else columns, mode, is_name)

        all_terms = self._match_all_terms(f"{{{columns} about}}", mode, is_name)
        return f"{all_terms} AND {{{columns}}}: {_join_or(terms)}"

    def _format_terms(self, mode: _MatchMode, is_name: bool) -> list[str]:
        if (mode, is_name) not in self._terms_cache:
            self._terms_cache[mode, is_name] = [self._format_term(term, mode, is_name) for term in self._query.terms]
        return self._terms_cache[mode, is_name]

    def _format_term(self, term: QueryTerm, mode: _MatchMode, is_name: bool) -> str:
        if term.is_phrase:
            return _quote(" ".join(word.text for word in term.words))

        literal = " AND ".join(self._format_word(word, mode, is_name=is_name) for word in term.words)
        alternatives = [f"({literal})"]
        if mode is _MatchMode.NEAR and not is_name:
            alternatives += [self._format_synonym(synonym) for synonym in term.synonyms]
        return _join_or(alternatives)

    def _format_word(self, word: QueryWord, mode: _MatchMode, *, is_name: bool) -> str:
        indexed_forms = sorted(self._indexed_words & (word.plurals if is_name else word.forms))
        is_long_enough = is_name or len(word.text) >= _MIN_PREFIX_LENGTH
        is_prefix = word.text in self._coverage.prefixes and word.is_open and is_long_enough
        if self._query.is_partial:  # a stray word of a question is not the start of a name
            is_prefix = is_prefix and not indexed_forms and len(word.text) > _MIN_PREFIX_LENGTH

        if mode is _MatchMode.WHOLE or not is_prefix:
            return _join_or(map(_quote, indexed_forms or [word.text]))
        other_forms = [_quote(form) for form in indexed_forms if not form.startswith(word.text)]
        return _join_or([f'"{word.text}"*', *other_forms])

    def _format_synonym(self, phrase: Phrase) -> str:
        first_word, *other_words = phrase
        indexed_forms = sorted(self._indexed_words & generate_word_forms(first_word)) or [first_word]
        return _join_or(_quote(" ".join((form, *other_words))) for form in indexed_forms)


def _quote(words: str) -> str:
    return f'"{words}"'  # words are alphanumeric, so nothing needs escaping


def _join_or(parts: Iterable[str]) -> str:
    return f"({' OR '.join(parts)})"
