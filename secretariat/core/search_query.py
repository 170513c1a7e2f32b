"""Parse search text into words, quoted phrases, synonyms, numbers, amounts and dates."""

from __future__ import annotations

import re
from collections.abc import Collection, Sequence
from dataclasses import dataclass, replace
from datetime import date
from functools import cache, cached_property, lru_cache

from secretariat.core.i18n import _, get_language
from secretariat.core.locale_formatting import format_day_month
from secretariat.core.resources import resource_path
from secretariat.core.search_words import (
    find_token_spans,
    generate_plural_forms,
    generate_word_forms,
    normalize_number_token,
    tokenize,
)
from secretariat.core.text_normalization import normalize

_NUMBER = re.compile(r"\+?[\d ().-]*\d[\d ().-]*(?P<amount>,\d{0,2} ?(?:€|f|euros?)?|€|f|euros?)?")
_DATE = re.compile(r"(\d{1,2})(?:[/.-](\d{1,2})(?:[/.-](\d{4}|\d\d)?)?|(?:er)? ([a-z]{3,})\.?(?: (\d{4}))?)")
_EMBEDDED_DATE = re.compile(r"\d+(?:[/.-]\d+)+|\d+(?:er)? [a-z]+")
_POINTED_AMOUNT = re.compile(r"(?<![\d.])\d+\.\d\d?(?![\d.])")
_YEAR = re.compile(r"(19|20)\d\d")
_MIN_PHONE_DIGITS = 4
_MAX_WORDS = 20  # only the start of a long pasted text is searched

Phrase = tuple[str, ...]


@dataclass(frozen=True)
class QueryWord:
    """Hold one word of a query; ``is_open`` allows it to match as a prefix or with other endings."""

    text: str
    is_open: bool = True

    @cached_property
    def forms(self) -> frozenset[str]:
        return generate_word_forms(self.text) if self.is_open else frozenset((self.text,))

    @cached_property
    def plurals(self) -> frozenset[str]:
        return generate_plural_forms(self.text) if self.is_open else frozenset((self.text,))

    def matches(self, token: str) -> bool:
        """Return whether a token is a form of this word or, if the word is open, starts with it."""
        return token in self.forms or (self.is_open and token.startswith(self.text))


@dataclass(frozen=True)
class QueryTerm:
    """Hold words that must all match, adjacent if ``is_phrase``, unless one of the ``synonyms`` does."""

    words: tuple[QueryWord, ...]
    is_phrase: bool = False
    synonyms: tuple[Phrase, ...] = ()

    @property
    def is_vague(self) -> bool:
        """Return whether the term says little about what is sought, like « faire » or « liste »."""
        return not self.is_phrase and all(word.text in get_vague_words() for word in self.words)


@dataclass(frozen=True, kw_only=True)
class SearchQuery:
    """Hold a parsed search query.

    Attributes:
        terms: Terms that every result must contain.
        typed: All words including stop words, used only for ranking.
        phone_digits: The digits, if the query may be a phone number.
        day: The date tokens, if the query is a date.
        is_partial: Whether it keeps only some terms of the text.
    """

    text: str
    terms: tuple[QueryTerm, ...]
    typed: tuple[QueryWord, ...]
    phone_digits: str = ""
    day: tuple[str, ...] = ()
    is_amount: bool = False
    is_partial: bool = False

    def narrow(self, terms: Sequence[QueryTerm]) -> SearchQuery:
        """Return the query for some of the terms."""
        words = tuple(word for term in terms for word in term.words)
        return _add_number_readings(SearchQuery(text=self.text, terms=tuple(terms), typed=words, is_partial=True))

    def list_words_outside(self, terms: Collection[QueryTerm]) -> tuple[str, ...]:
        """Return, as they were typed, the words of the other terms."""
        spellings = {token: self.text[start:end] for start, end, token in find_token_spans(self.text)}
        others = (word.text for term in self.terms if term not in terms for word in term.words)
        return tuple(dict.fromkeys(spellings.get(word, word) for word in others))

    def replace_words(self, replacements: dict[str, str]) -> SearchQuery:
        """Return the query of the same text with some normalised words replaced."""
        text = self.text
        for start, end, token in reversed(find_token_spans(text)):
            text = text[:start] + replacements.get(token, text[start:end]) + text[end:]
        return parse_search_query(text)

    @cached_property
    def asks_for_past(self) -> bool:
        """Return whether the text has a word such as « dernier »."""
        return not _get_past_words().isdisjoint(tokenize(self.text))

    @cached_property
    def asks_when(self) -> bool:
        """Return whether the text has a word such as « dernier », « prochain » or « quand »."""
        return self.asks_for_past or not _get_future_words().isdisjoint(tokenize(self.text))

    @property
    def is_question(self) -> bool:
        """Return whether the text is worded as a sentence rather than as a name."""
        first = self.typed[0].text if self.typed else ""
        is_sentence = len(self.typed) > 1 and (first in get_stop_words() or any(term.is_vague for term in self.terms))
        return is_sentence or self.asks_when or "?" in self.text or len(self.typed) > len(self.words) + 1

    @cached_property
    def period(self) -> str:
        """Return the query's only word if it may be a year or a month, else an empty string."""
        if len(self.words) != 1 or self.is_amount:
            return ""
        word = self.words[0].text
        months = (get_month_tokens(month, get_language()) for month in range(1, 13))
        return word if _YEAR.fullmatch(word) or (word,) in months else ""

    @property
    def asks_for_facts(self) -> bool:
        """Return whether the text starts with a word such as « qui » or « combien »."""
        return bool(self.typed[1:]) and self.typed[0].text in _tokenize_cached(_("who which when many"))

    @cached_property
    def words(self) -> tuple[QueryWord, ...]:
        return tuple(word for term in self.terms for word in term.words)

    @cached_property
    def concatenated(self) -> str:
        """Return all typed words joined into one, for exact matching of names and numbers."""
        return "".join(word.text for word in self.typed)

    @cached_property
    def synonym_words(self) -> frozenset[str]:
        """Return the words of the query's synonyms, in all their forms."""
        base_words = {word for term in self.terms for phrase in term.synonyms for word in phrase} - get_stop_words()
        return frozenset(form for word in base_words for form in generate_word_forms(word))

    @cached_property
    def highlight_terms(self) -> tuple[frozenset[str], tuple[str, ...]]:
        """Return the (whole words, prefixes) that count as matches in a text."""
        whole = self.synonym_words.union(*(word.forms for word in self.words))
        return whole, tuple(word.text for word in self.words if word.is_open)

    @property
    def has_digits(self) -> bool:
        return any(word.text[0].isdigit() for word in self.words)

    @cached_property
    def is_selective(self) -> bool:
        """Return whether the query is specific enough for body texts, where two letters match everything."""
        is_long = sum(len(word.text) for word in self.words) >= (2 if self.has_digits else 3)
        return is_long or self.is_amount or any(term.synonyms for term in self.terms)


def parse_search_query(text: str) -> SearchQuery:
    """Parse search text in the current language; text without words gives no terms."""
    return _parse_cached(text, get_language())


@lru_cache(8)
def _parse_cached(text: str, _language: str) -> SearchQuery:
    folded = normalize(text)
    day = _parse_date(folded)
    if number := _NUMBER.fullmatch(folded):
        word = QueryWord(normalize_number_token(folded), is_open=not number["amount"])
        phone_digits = word.text if word.is_open and len(word.text) >= _MIN_PHONE_DIGITS else ""
        # « 06.12 » may be a date or a phone number
        readings = (*(_list_date_spellings(*day) if day else ()), *_list_amount_readings(folded))
        if folded.isdecimal() and folded != word.text:  # the zeros of a licence number are no international prefix
            readings = (*readings, (folded,))
        term = QueryTerm((word,), synonyms=readings)
        return SearchQuery(
            text=text,
            terms=(term,),
            typed=(word,),
            phone_digits=phone_digits,
            is_amount=not word.is_open,
            day=day[1] if day else (),
        )
    if day:
        date_words = tuple(QueryWord(token, is_open=False) for token in tokenize(format_day_month(day[0])))
        return SearchQuery(text=text, terms=(QueryTerm(date_words, is_phrase=True),), typed=date_words, day=day[1])
    parts = [tokenize(part)[:_MAX_WORDS] for part in folded.split('"')[:_MAX_WORDS]]
    phrases = [
        QueryTerm(tuple(QueryWord(token, is_open=False) for token in part), is_phrase=True)
        for part in parts[1::2]
        if part
    ]
    unquoted = [token for part in parts[::2] for token in part]
    skipped = get_stop_words() | _get_future_words() | _get_past_words()  # « prochain » only orders the results
    significant = [token for token in unquoted if token not in skipped] or ([] if phrases else unquoted)
    typed = tuple(QueryWord(token) for part in parts for token in part)
    terms = (*phrases, *_build_terms(significant, _find_number_readings(folded)))
    return _add_number_readings(SearchQuery(text=text, terms=terms, typed=typed))


def _add_number_readings(query: SearchQuery) -> SearchQuery:
    """Read a query's only term also as a phone number or a date, as if it had been typed alone."""
    if len(query.terms) != 1 or (term := query.terms[0]).is_phrase:
        return query
    if day := next((phrase for phrase in term.synonyms if re.fullmatch(r"j\d{4}", phrase[0])), None):
        return replace(query, day=day)
    digits = term.words[0].text
    return replace(query, phone_digits=digits) if digits.isdigit() and len(digits) >= _MIN_PHONE_DIGITS else query


def build_date_tokens(day: date) -> tuple[str, str]:
    """Return the two index tokens of a date: one for month and day, one for the year."""
    return f"j{day.month:02d}{day.day:02d}", str(day.year)


def _parse_date(folded: str) -> tuple[date, tuple[str, ...]] | None:
    if (match := _DATE.fullmatch(folded)) is None:
        return None
    number, month, year, name, named_year = match.groups()
    if name:
        named = (
            index
            for index in range(1, 13)
            if any(token.startswith(name) for token in get_month_tokens(index, get_language()))
        )
        month = next(named, 0)
        year = named_year
    try:
        day = date(int(year or 0) % 100 + 2000, int(month), int(number))
    except ValueError:
        return None
    date_token = build_date_tokens(day)[0]
    if not year:
        return day, (date_token,)
    return day, (date_token, year if len(year) == 4 else str(day.year))


def _find_number_readings(folded: str) -> list[tuple[Phrase, tuple[Phrase, ...]]]:
    """Return (tokens, other spellings) for each possible date or amount in a text; « 2/3 » may also be a fraction."""
    readings = []
    for written in _EMBEDDED_DATE.findall(folded):
        day = _parse_date(written)
        if others := (*(_list_date_spellings(*day) if day else ()), *_list_amount_readings(written)):
            readings.append((tuple(tokenize(written)), others))
    return readings


def _list_amount_readings(written: str) -> list[Phrase]:
    """Return the token of each amount written with a decimal point, as on a numeric keypad."""
    return [(normalize_number_token(amount.replace(".", ",")),) for amount in _POINTED_AMOUNT.findall(written)]


def _list_date_spellings(day: date, date_tokens: Phrase) -> tuple[Phrase, ...]:
    return date_tokens, (*tokenize(format_day_month(day)), *date_tokens[1:])


@cache
def get_month_tokens(month: int, _language: str) -> tuple[str, ...]:
    """Return the normalised tokens of a month's name."""
    return tuple(token for token in tokenize(format_day_month(date(2000, month, 2))) if token.isalpha())


def get_stop_words() -> frozenset[str]:
    """Return the common words of the current language that a result need not contain."""
    return _tokenize_cached(_("a an the of to for my in on at by with and is was who what how do i we mr mrs ms no"))


def get_vague_words() -> frozenset[str]:
    """Return, in all their forms, the words that only decide between results that match the other words."""
    return _expand_cached(_("make change see open send print create add want everybody all"))


def _get_future_words() -> frozenset[str]:
    return _tokenize_cached(_("next upcoming soon when"))


def _get_past_words() -> frozenset[str]:
    return _tokenize_cached(_("last latest previous"))


@cache
def _expand_cached(text: str) -> frozenset[str]:
    return frozenset[str]().union(*map(generate_word_forms, tokenize(text)))


def list_common_words() -> frozenset[str]:
    """Return the words that a query may hold whatever the data: stop words, vague words and synonyms."""
    return _list_common_words_cached(get_language())


@cache
def _list_common_words_cached(language: str) -> frozenset[str]:
    runs = {run for entries in _load_synonyms(language).values() for run, _others in entries}
    vague = _tokenize_cached(_("make change see open send print create add want everybody all"))
    return get_stop_words().union(vague, _get_future_words(), _get_past_words(), *runs)


@cache
def _tokenize_cached(text: str) -> frozenset[str]:
    return frozenset(tokenize(text))


def _build_terms(words: list[str], days: list[tuple[Phrase, tuple[Phrase, ...]]]) -> list[QueryTerm]:
    """Build one term per word, grouping the longest runs of words that have synonyms."""
    terms = []
    while words:
        candidates = [
            candidate
            for candidate in (*days, *_load_synonyms(get_language()).get(words[0], ()))
            if _starts_with_run(words, candidate[0])
        ]
        length = max((len(run) for run, _others in candidates), default=1)
        synonyms = dict.fromkeys(other for run, others in candidates if len(run) == length for other in others)
        terms.append(QueryTerm(tuple(map(QueryWord, words[:length])), synonyms=tuple(synonyms)))
        words = words[length:]
    return terms


def _starts_with_run(words: list[str], run: Collection[str]) -> bool:
    return len(words) >= len(run) and all(
        word in generate_word_forms(token) for word, token in zip(words, run, strict=False)
    )


@cache
def _load_synonyms(code: str) -> dict[str, list[tuple[Phrase, tuple[Phrase, ...]]]]:
    """Load a language's synonyms as {form of first word: [(phrase without stop words, alternatives)]}."""
    file = resource_path("words", f"{code}.txt")
    if not file.is_file():
        return {}
    by_first_word: dict[str, list[tuple[Phrase, tuple[Phrase, ...]]]] = {}
    for line in file.read_text(encoding="utf-8").splitlines():
        if line.startswith("#"):
            continue
        phrases = [entry_tokens for entry in line.split(",") if (entry_tokens := tuple(tokenize(entry)))]
        for phrase in phrases:
            run = tuple(token for token in phrase if token not in get_stop_words()) or phrase
            for form in generate_word_forms(run[0]):
                by_first_word.setdefault(form, []).append((run, tuple(other for other in phrases if other != phrase)))
    return by_first_word
