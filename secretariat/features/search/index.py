"""Keep search entries in thread-safe, in-memory SQLite FTS5 tables, one per group, and find the best matches."""

from __future__ import annotations

import sqlite3
import threading
from collections.abc import Callable, Container, Iterable
from datetime import date
from functools import cache, lru_cache
from itertools import chain, combinations, count
from typing import NamedTuple

from secretariat.core.i18n import get_language
from secretariat.core.locale_formatting import format_phone
from secretariat.core.routes import Route
from secretariat.core.search_query import QueryTerm, QueryWord, SearchQuery, build_date_tokens
from secretariat.core.search_vocabulary import get_month_tokens
from secretariat.core.search_words import normalize_number_token, tokenize
from secretariat.features.search.name_substrings import NameSubstringIndex
from secretariat.features.search.rows import SearchResult, SearchResultSection
from secretariat.features.search.rules import FtsExpressionBuilder, MatchQuality, QueryCoverage, count_precise_terms
from secretariat.features.search.vocabulary import SearchVocabulary
from secretariat.hookspecs.search import SearchEntry, SearchGroup, SearchRank

_TABLE_GROUPS = tuple(group for group in SearchGroup if group not in (SearchGroup.PHONES, SearchGroup.ACTIONS))
_UNTITLED_GROUPS = (SearchGroup.DECISIONS, SearchGroup.MINUTES, SearchGroup.NOTES)
_BATCH_SIZE = 400
_MIN_SUBSTRING_LENGTH = 4  # for matches inside names
_SUBSTRING_THRESHOLD = 50  # substrings are searched only with fewer results than this
_MAX_PARTIAL_TERMS = 5  # of a long question, only the rarest words are combined
_TEXT_SHARE = 0.6  # what words are worth in a text, compared with a title

# The row id encodes the sort order: search rank, then distance of the date, then insertion order.
_RANK_SHIFT = 60
_DISTANCE_SHIFT = 38
_PAST = 1 << 19  # added to the distance of a past date, which so comes after all upcoming ones
_NO_DAY = 1 << 21  # the distance of an entry without a date
_FIRST_ARCHIVED_ID = SearchRank.ARCHIVED << _RANK_SHIFT
_MAX_ID = (1 << 63) - 1

_tokenize_kind = lru_cache(64)(tokenize)


class _FtsRow(NamedTuple):
    """Hold the id of an entry and the tokens of each of its columns."""

    id: int
    whole: str  # the title and the codes, each as a single token
    title: str
    text: str
    about: str  # the context and the date
    dial: str  # the phone numbers


class _PreparedQuery(NamedTuple):
    query: SearchQuery
    coverage: QueryCoverage
    expressions: FtsExpressionBuilder


class _TermCombination(NamedTuple):
    """Hold some terms of a query to try together, in titles only if ``needs_title``."""

    score: float
    terms: tuple[QueryTerm, ...]
    needs_title: bool


class SearchIndex:
    """Index the entries of each source; upcoming dates rank first, then the most recent ones."""

    def __init__(self, today: date) -> None:
        self._today = today
        self._lock = threading.RLock()

        self._connection = sqlite3.connect(":memory:", check_same_thread=False)
        self._connection.execute("PRAGMA temp_store=MEMORY")  # never write indexed data to disk
        for group in _TABLE_GROUPS:
            # Prefix indexes let names match from the first letter.
            prefix_option = ", prefix='1 2'" if group is SearchGroup.PEOPLE else ""
            self._connection.execute(
                f"CREATE VIRTUAL TABLE {group} USING fts5(whole, title, text, about, dial, tokenize=ascii,"
                f" columnsize=0{prefix_option})"
            )

        self._ids_by_source: dict[object, dict[SearchEntry, int]] = {}
        self._entries: dict[int, SearchEntry] = {}
        self._records: dict[Route, SearchEntry] = {}
        self._names = NameSubstringIndex()
        self._vocabulary = SearchVocabulary()
        self._order = count()

    def replace_source(
        self, source: object, entries: Iterable[SearchEntry], check_cancelled: Callable[[], object]
    ) -> None:
        """Replace a source's entries, writing only the differences. ``check_cancelled`` may raise to stop."""
        row_ids = self._ids_by_source.setdefault(source, {})
        removed_ids = set(row_ids.values())
        new_rows: dict[SearchEntry, _FtsRow] = {}
        former_count = len(row_ids)
        # Consecutive paragraphs share these values.
        normalize_about = lru_cache(512)(_join_tokens)
        encode_date = cache(self._encode_date)

        for entry in entries:
            with self._lock:  # pauses indexing while a search runs
                if (row_id := row_ids.get(entry)) is not None:
                    removed_ids.discard(row_id)
                elif entry not in new_rows:
                    new_rows[entry] = self._build_row(entry, normalize_about(entry.about), *encode_date(entry.day))
            if len(new_rows) == _BATCH_SIZE:
                check_cancelled()
                self._write(row_ids, new_rows, ())
        self._write(row_ids, new_rows, removed_ids)

        with self._lock:
            # Merge the segments left by many batches, which would each be searched separately.
            if len(row_ids) - former_count > _BATCH_SIZE:
                for group in {entry.group for entry in row_ids}:
                    self._connection.execute(f"INSERT INTO {group} ({group}) VALUES ('optimize')")
            self._connection.commit()
            self._vocabulary.sort()
            self._names.rebuild()

    def _write(
        self, row_ids: dict[SearchEntry, int], new_rows: dict[SearchEntry, _FtsRow], removed_ids: Iterable[int]
    ) -> None:
        """Delete and insert rows, update ``row_ids`` to match, and empty ``new_rows``."""
        with self._lock:
            # In id order, because FTS5 flushes its buffer whenever an id is lower than the previous one.
            for id_ in sorted(removed_ids):
                del row_ids[self._entries[id_]]
                self._delete_entry(id_)
            for group in {entry.group for entry in new_rows}:
                self._insert_rows(group, sorted(row for entry, row in new_rows.items() if entry.group is group))

            for entry, row in new_rows.items():
                row_ids[entry] = row.id
                self._register_entry(row.id, entry)
            new_rows.clear()

    def _delete_entry(self, id_: int) -> None:
        entry = self._entries.pop(id_)
        self._names.discard(id_)
        if self._records.get(entry.route) == entry:
            del self._records[entry.route]
        self._connection.execute(f"DELETE FROM {entry.group} WHERE rowid = ?", (id_,))

    def _insert_rows(self, group: SearchGroup, rows: list[_FtsRow]) -> None:
        self._connection.executemany(
            f"INSERT INTO {group} (rowid, whole, title, text, about, dial) VALUES (?, ?, ?, ?, ?, ?)", rows
        )
        _ids, wholes, titles, texts, abouts, _dials = zip(*rows, strict=True)
        self._vocabulary.add(
            group, " ".join(wholes).split(), " ".join(titles).split(), " ".join(texts + abouts).split()
        )

    def _register_entry(self, id_: int, entry: SearchEntry) -> None:
        self._entries[id_] = entry
        if entry.group is SearchGroup.PEOPLE:
            joined_names = ("".join(tokenize(name)) for name in (entry.title, *entry.names))
            self._names.add(id_, " ".join(joined_names))
        is_record = bool(entry.title) and entry.group in (SearchGroup.PEOPLE, SearchGroup.OCCASIONS)
        if is_record and entry.rank == SearchRank.PRESENT:
            self._records[entry.route] = entry

    def _encode_date(self, day: date | None) -> tuple[str, int]:
        """Return the tokens that match a date, and its ranking distance from today."""
        if day is None:
            return "", _NO_DAY

        date_text = " ".join((*build_date_tokens(day), *get_month_tokens(day.month, get_language())))
        days_ahead = (day - self._today).days
        distance = min(days_ahead, _PAST - 1) if days_ahead >= 0 else _PAST - days_ahead
        return date_text, distance

    def _build_row(self, entry: SearchEntry, about: str, date_tokens: str, distance: int) -> _FtsRow:
        title = tokenize(entry.title) if entry.title else []
        codes = [form for code in entry.codes for form in _build_code_tokens(code)]
        whole = ["".join(title), *codes]
        if entry.group is SearchGroup.PEOPLE:
            names = [title, *map(tokenize, entry.names)]
            title = list(chain(*names))
            for name in names:  # « legoff » finds « Anne Le Goff »
                title += ["".join(name[start:]) for start in range(len(name) - 1)]
        if entry.kind:
            title = [*title, *_tokenize_kind(entry.kind)]

        text = [*tokenize(f"{entry.text} ; {entry.facts} ; {entry.email}"), *codes]
        for code in entry.codes:  # « COT-2026-0047 » is also found as « 0047 » and « cotisation 47 »
            if "-" in code and (parts := tokenize(code)):
                text.append(parts[-1])
                about += f" {' '.join(parts)} {parts[-1].lstrip('0')}"

        dial = [form for number, _kind in entry.phones for form in _build_phone_tokens(number)]
        id_ = (entry.rank << _RANK_SHIFT) | (distance << _DISTANCE_SHIFT) | next(self._order)
        return _FtsRow(id_, " ".join(whole), " ".join(title), " ".join(text), f"{about} {date_tokens}", " ".join(dial))

    def find_by_route(self, route: Route) -> SearchEntry | None:
        """Return the entry of the current member, contact, event or meeting at a route, or None."""
        return self._records.get(route)

    def search(self, query: SearchQuery, groups: Iterable[SearchGroup], limit: int) -> list[SearchResultSection]:
        """Return the best ``limit`` results for each of the groups that has any."""
        with self._lock:
            coverage = self._vocabulary.compute_coverage(query)
            expressions = FtsExpressionBuilder(query, coverage)

            sections = []
            for group in groups:
                may_match = group in coverage.all_terms
                if may_match or group is SearchGroup.PEOPLE:  # names also match by substring
                    sections.append(self._search_group(query, expressions, group, limit, may_match=may_match))
            return [section for section in sections if section.results]

    def search_partly(
        self, query: SearchQuery, groups: Iterable[SearchGroup], limit: int, *, needs_title: bool
    ) -> list[tuple[float, SearchResultSection]]:
        """Return (score, section) for each group, with the results of the weightiest terms that match together.

        Quoted phrases are always kept. With ``needs_title``, matches in texts do not count.
        """
        with self._lock:
            vocabulary = self._vocabulary

            @cache
            def prepare(terms: tuple[QueryTerm, ...]) -> _PreparedQuery:
                narrowed = query.narrow(terms)
                coverage = vocabulary.compute_coverage(narrowed)
                return _PreparedQuery(narrowed, coverage, FtsExpressionBuilder(narrowed, coverage))

            weights = {term: vocabulary.weigh(term) for term in query.terms}
            sections = []
            for group in groups:
                present = [term for term in weights if group in prepare((term,)).coverage.all_terms]
                for combination in _list_combinations(weights, present, group, needs_title):
                    narrowed, _coverage, expressions = prepare(combination.terms)
                    if self._has_match(group, expressions.build_union(group, needs_title=combination.needs_title)):
                        section = self._search_group(narrowed, expressions, group, limit, may_match=True)
                        sections.append((combination.score, section))
                        break
            return [(score, section) for score, section in sections if section.results]

    def _has_match(self, group: SearchGroup, expression: str) -> bool:
        statement = f"SELECT 1 {_build_match_clause(group)} LIMIT 1"
        return bool(expression and self._connection.execute(statement, (expression,)).fetchone())

    def _search_group(
        self, query: SearchQuery, expressions: FtsExpressionBuilder, group: SearchGroup, limit: int, *, may_match: bool
    ) -> SearchResultSection:
        """Return the best results of a group; unless ``may_match``, only the substrings of names are searched."""
        match_clause = _build_match_clause(group)
        union = expressions.build_union(group) if may_match else ""
        total = 0
        if union:
            (total,) = self._connection.execute(f"SELECT count(*) {match_clause}", (union,)).fetchone()
        qualities = self._find_best_matches(query, expressions, group, limit, total) if total else {}

        tries_substrings = group is SearchGroup.PEOPLE and total < _SUBSTRING_THRESHOLD and not query.is_partial
        substring_ids = self._find_substring_matches(query, qualities) if tries_substrings else []
        if substring_ids:
            rows = self._connection.execute(f"SELECT rowid {match_clause}", (union,)) if total else ()
            matched_ids = {id_ for (id_,) in rows}
            qualities |= {id_: MatchQuality.IN_TEXT for id_ in substring_ids if id_ not in matched_ids}
            total = len(matched_ids.union(substring_ids))

        archived_last = sorted(qualities, key=lambda id_: id_ >= _FIRST_ARCHIVED_ID)
        results = (SearchResult(self._entries[id_], query, group, qualities[id_]) for id_ in archived_last[:limit])
        return SearchResultSection(group, tuple(results), total)

    def _find_best_matches(
        self, query: SearchQuery, expressions: FtsExpressionBuilder, group: SearchGroup, limit: int, total: int
    ) -> dict[int, MatchQuality]:
        """Return the quality of the best matches by row id, best first, stopping once there are enough."""
        # Current entries come before archived ones, and past events first if the query asks for them.
        id_ranges = [(0, _FIRST_ARCHIVED_ID - 1), (_FIRST_ARCHIVED_ID, _MAX_ID)]
        if query.asks_for_past and group is SearchGroup.OCCASIONS:
            id_ranges.insert(0, (_PAST << _DISTANCE_SHIFT, (_NO_DAY << _DISTANCE_SHIFT) - 1))

        statement = f"SELECT rowid {_build_match_clause(group)} AND rowid BETWEEN ? AND ? ORDER BY rowid LIMIT ?"
        qualities: dict[int, MatchQuality] = {}
        for first_id, last_id in id_ranges:
            for quality, expression in expressions.iter_tiers(group):
                for (id_,) in self._connection.execute(statement, (expression, first_id, last_id, limit)):
                    qualities.setdefault(id_, quality)
                if len(qualities) >= min(limit, total):
                    return qualities
        return qualities

    def _find_substring_matches(self, query: SearchQuery, excluded: Container[int]) -> list[int]:
        """Return the ids of other names that contain the words anywhere, such as « tech » in « Biotech »."""
        longest = max((word.text for word in query.words), key=len)
        are_plain_words = all(word.is_open and word.text.isalpha() for word in query.words)
        if len(longest) < _MIN_SUBSTRING_LENGTH or not are_plain_words:
            return []

        candidates = (id_ for id_ in self._names.find_containing(longest) if id_ not in excluded)
        return sorted(id_ for id_ in candidates if all(word.text in self._names[id_] for word in query.words))

    def knows(self, word: QueryWord) -> bool:
        """Return whether a form of a word, or a longer word that starts with it, was ever indexed."""
        with self._lock:
            return self._vocabulary.knows(word)

    def suggest_corrections(self, word: str) -> list[str]:
        """Return the indexed words one typo away from a word, most frequent first."""
        with self._lock:
            return self._vocabulary.suggest_corrections(word)


def _build_match_clause(group: SearchGroup) -> str:
    table = SearchGroup.PEOPLE if group is SearchGroup.PHONES else group  # phones are a column of the people's table
    return f"FROM {table} WHERE {table} MATCH ?"


def _list_combinations(
    weights: dict[QueryTerm, float], present: list[QueryTerm], group: SearchGroup, needs_title: bool
) -> list[_TermCombination]:
    """List the combinations of the ``present`` terms to try in a group, best first."""
    rarest = sorted(present, key=lambda term: -weights[term])[:_MAX_PARTIAL_TERMS]
    usable = [term for term in present if term in rarest]
    phrases = {term for term in weights if term.is_phrase}

    candidates = []
    for size in range(1, len(usable) + 1):
        for terms in combinations(usable, size):
            if not phrases.issubset(terms) or not count_precise_terms(terms):
                continue
            weight = sum(weights[term] for term in terms)
            if group not in _UNTITLED_GROUPS:
                candidates.append(_TermCombination(weight, terms, needs_title=True))
            if not needs_title:
                candidates.append(_TermCombination(_TEXT_SHARE * weight, terms, needs_title=False))
    return sorted(candidates, key=lambda candidate: -candidate.score)


def _join_tokens(text: str) -> str:
    return " ".join(tokenize(text))


def _build_code_tokens(code: str) -> set[str]:
    whole = code if code.isascii() and code.isdigit() else "".join(tokenize(code))
    return {whole, whole.lstrip("0") or whole}


def _build_phone_tokens(number: str) -> set[str]:
    """Return a phone number's local and international tokens, and ``r`` plus its reverse for suffix search."""
    full = normalize_number_token(number)
    local = full if full.startswith("0") else normalize_number_token(format_phone(number))
    return {full, local, local.lstrip("0"), f"r{full[::-1]}"}
