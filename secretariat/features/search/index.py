"""Keep search entries in thread-safe, in-memory SQLite FTS5 tables, one per group, with their words and names."""

from __future__ import annotations

import math
import sqlite3
import threading
from bisect import bisect_left, bisect_right
from collections import Counter
from collections.abc import Callable, Container, Iterable
from datetime import date
from functools import cache, lru_cache
from itertools import accumulate, chain, combinations, count

from secretariat.core.i18n import get_language
from secretariat.core.locale_formatting import format_phone
from secretariat.core.routes import Route
from secretariat.core.search_query import QueryTerm, QueryWord, SearchQuery, build_date_tokens, get_month_tokens
from secretariat.core.search_words import generate_typos, generate_word_forms, normalize_number_token, tokenize
from secretariat.features.search.rows import SearchResult, SearchResultSection
from secretariat.features.search.rules import FtsExpressionBuilder, MatchQuality, QueryCoverage, count_precise_terms
from secretariat.hookspecs.search import SearchEntry, SearchGroup, SearchRank


class NameSubstringIndex:
    """Hold normalised names by row id. Additions become searchable after ``rebuild``."""

    def __init__(self) -> None:
        self._names: dict[int, str] = {}
        self._is_up_to_date = True
        self._text = ""
        self._ends = list[int]()
        self._ids = list[int]()
        self._last_search: tuple[str, list[int]] | None = None  # the next search usually adds one letter

    def __getitem__(self, id_: int) -> str:
        return self._names[id_]

    def add(self, id_: int, name: str) -> None:
        """Store a row's normalised name."""
        self._names[id_] = name
        self._is_up_to_date = False

    def discard(self, id_: int) -> None:
        """Remove a row's name, if it has one."""
        if self._names.pop(id_, None) is not None:
            self._is_up_to_date = False

    def rebuild(self) -> None:
        """Rebuild the concatenated search string if names have changed."""
        if not self._is_up_to_date:
            names = [f"{name} " for name in self._names.values()]
            self._text = "".join(names)
            self._ends = list(accumulate(map(len, names)))
            self._ids = list(self._names)
            self._is_up_to_date = True
            self._last_search = None

    def find_containing(self, substring: str) -> list[int]:
        """Return the row ids of the names that contain a substring."""
        if self._last_search is not None and self._last_search[0] in substring:
            ids = self._last_search[1]
        else:
            ids = []
            start = 0
            while (start := self._text.find(substring, start)) >= 0:
                index = bisect_right(self._ends, start)
                ids.append(self._ids[index])
                start = self._ends[index]
        self._last_search = substring, [id_ for id_ in ids if substring in self._names.get(id_, "")]
        return self._last_search[1]


# A word's locations are a bit mask: one bit per group for any column, for titles, and for whole names.
_BIT = {group: 1 << index for index, group in enumerate(SearchGroup)}
_TITLE_SHIFT = len(_BIT)
_WHOLE_SHIFT = 2 * len(_BIT)
_EVERYWHERE = -1
_VAGUE_WEIGHT = 0.1
_MAX_PREFIX_SCAN = 24  # a prefix of more words than this is assumed to occur everywhere


class SearchVocabulary:
    """Record every word ever indexed; an obsolete word only costs a query without results."""

    def __init__(self) -> None:
        self.frequencies: Counter[str] = Counter()
        self._masks: dict[str, int] = {}
        self._sorted_words: list[str] = []

    def add(self, group: SearchGroup, wholes: list[str], titles: list[str], others: list[str]) -> None:
        """Record a group's normalised words: whole names or numbers, title words and other words."""
        masks = self._masks
        bit = _BIT[group]
        for words, bits in ((wholes, bit << _WHOLE_SHIFT), (titles, bit | bit << _TITLE_SHIFT), (others, bit)):
            for word in set(words):
                masks[word] = masks.get(word, 0) | bits
        self.frequencies.update(titles + others)

    def sort(self) -> None:
        """Sort newly added words for prefix lookup; until then any prefix is assumed to occur everywhere."""
        if len(self._sorted_words) < len(self._masks):
            self._sorted_words = sorted([*self._sorted_words, *list(self._masks)[len(self._sorted_words) :]])

    def compute_coverage(self, query: SearchQuery) -> QueryCoverage:
        """Estimate which groups contain the query's terms, as prefixes, inflections or synonyms."""
        prefix_masks = {word.text: self._compute_prefix_mask(word.text) for word in query.typed}
        with_all = _EVERYWHERE
        with_any = 0
        for term in query.terms:
            term_mask = _EVERYWHERE
            for word in term.words:
                term_mask &= self._combine_masks(word.forms | {word.text}) | prefix_masks.get(word.text, _EVERYWHERE)
            for first, *others in term.synonyms:
                synonym_mask = self._combine_masks(generate_word_forms(first))
                for other in others:
                    synonym_mask &= self._masks.get(other, 0)
                term_mask |= synonym_mask
            with_all = with_all & term_mask
            with_any = with_any | term_mask
        whole = self._masks.get(query.concatenated, 0) >> _WHOLE_SHIFT
        with_all |= _EVERYWHERE if query.day else whole
        with_all = with_all & ~_BIT[SearchGroup.PHONES] | (_BIT[SearchGroup.PHONES] if query.phone_digits else 0)
        prefixes = [word for word, mask in prefix_masks.items() if mask]
        return QueryCoverage(
            self.frequencies.keys(), prefixes, *map(_decode_groups, (with_all, with_any >> _TITLE_SHIFT | whole, whole))
        )

    def _combine_masks(self, words: Iterable[str]) -> int:
        mask = 0
        for word in self._masks.keys() & words:
            mask |= self._masks[word]
        return mask

    def _compute_prefix_mask(self, word: str) -> int:
        if len(self._sorted_words) < len(self._masks):
            return _EVERYWHERE
        mask = 0
        index = bisect_left(self._sorted_words, word + " ")
        for candidate in self._sorted_words[index : index + _MAX_PREFIX_SCAN]:
            if not candidate.startswith(word):
                return mask
            mask |= self._masks[candidate]
        return _EVERYWHERE if index + _MAX_PREFIX_SCAN < len(self._sorted_words) else mask

    def knows(self, word: QueryWord) -> bool:
        """Return whether a form of a word, or a longer word that starts with it, is indexed."""
        return bool(self._combine_masks(word.forms) or self._compute_prefix_mask(word.text))

    def weigh(self, term: QueryTerm) -> float:
        """Return how much a term tells about what is sought: the rarer, the more."""
        if term.is_vague:
            return _VAGUE_WEIGHT
        frequency = min(sum(map(self.frequencies.__getitem__, word.forms)) for word in term.words)
        return 1 + 1 / math.log(frequency + 2)

    def suggest_corrections(self, word: str) -> list[str]:
        """Return the known words one typo away from a word, most frequent first."""
        return sorted(
            generate_typos(word) & self.frequencies.keys(),
            key=lambda candidate: (-self.frequencies[candidate], candidate),
        )


def _decode_groups(bits: int) -> frozenset[SearchGroup]:
    return _decode_groups_cached(bits & (1 << _TITLE_SHIFT) - 1)


@cache
def _decode_groups_cached(bits: int) -> frozenset[SearchGroup]:
    return frozenset(group for group, bit in _BIT.items() if bits & bit)


_TABLE_GROUPS = tuple(group for group in SearchGroup if group not in (SearchGroup.PHONES, SearchGroup.ACTIONS))
_BATCH_SIZE = 400
_MIN_SUBSTRING_LENGTH = 4  # for matches inside names
_SUBSTRING_THRESHOLD = 50  # substrings are searched only with fewer results than this
# The row id encodes the sort order: search rank, then distance of the date, then insertion order.
_RANK_SHIFT = 60
_DISTANCE_SHIFT = 38
_PAST = 1 << 19
_NO_DAY = 1 << 21
_FIRST_ARCHIVED_ID = SearchRank.ARCHIVED << _RANK_SHIFT
_MAX_ID = (1 << 63) - 1
_MAX_PARTIAL_TERMS = 5  # of a long question, only the rarest words are combined
_TEXT_SHARE = 0.6  # what words are worth in a text, compared with a title
_UNTITLED_GROUPS = (SearchGroup.DECISIONS, SearchGroup.MINUTES, SearchGroup.NOTES)

FtsRow = tuple[int, str, str, str, str, str]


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
        new_rows = dict[SearchEntry, FtsRow]()
        before = len(row_ids)
        # consecutive paragraphs share these values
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
            if len(row_ids) - before > _BATCH_SIZE:
                for group in {entry.group for entry in row_ids}:
                    self._connection.execute(f"INSERT INTO {group} ({group}) VALUES ('optimize')")
            self._connection.commit()
            self._vocabulary.sort()
            self._names.rebuild()

    def _write(
        self, row_ids: dict[SearchEntry, int], new_rows: dict[SearchEntry, FtsRow], removed_ids: Iterable[int]
    ) -> None:
        with self._lock:
            # In id order, because FTS5 flushes its buffer whenever an id is lower than the previous one.
            for id_ in sorted(removed_ids):
                entry = self._entries.pop(id_)
                del row_ids[entry]
                self._names.discard(id_)
                if self._records.get(entry.route) == entry:
                    del self._records[entry.route]
                self._connection.execute(f"DELETE FROM {entry.group} WHERE rowid = ?", (id_,))
            for group in {entry.group for entry in new_rows}:
                rows = sorted(row for entry, row in new_rows.items() if entry.group is group)
                self._connection.executemany(
                    f"INSERT INTO {group} (rowid, whole, title, text, about, dial) VALUES (?, ?, ?, ?, ?, ?)", rows
                )
                _ids, *columns, _dials = zip(*rows, strict=True)
                wholes, titles, texts, abouts = (" ".join(column).split() for column in columns)
                self._vocabulary.add(group, wholes, titles, texts + abouts)
            for entry, row in new_rows.items():
                row_ids[entry] = row[0]
                self._entries[row[0]] = entry
                if entry.group is SearchGroup.PEOPLE:
                    joined = ("".join(tokenize(name)) for name in (entry.title, *entry.names))
                    self._names.add(row[0], " ".join(joined))
                if entry.title and entry.group in (SearchGroup.PEOPLE, SearchGroup.OCCASIONS) and not entry.rank:
                    self._records[entry.route] = entry
            new_rows.clear()

    def _encode_date(self, day: date | None) -> tuple[str, int]:
        """Return the tokens that match a date, and its ranking distance from today."""
        if day is None:
            return "", _NO_DAY
        ahead = (day - self._today).days
        date_text = " ".join((*build_date_tokens(day), *get_month_tokens(day.month, get_language())))
        return date_text, min(ahead, _PAST - 1) if ahead >= 0 else _PAST - ahead

    def _build_row(self, entry: SearchEntry, about: str, day: str, distance: int) -> FtsRow:
        title = tokenize(entry.title) if entry.title else []
        codes = [form for code in entry.codes for form in _build_code_tokens(code)]
        whole = ["".join(title), *codes]
        if entry.group is SearchGroup.PEOPLE:  # « legoff » is « Le Goff »
            names = [title, *map(tokenize, entry.names)]
            title = [*chain(*names), *("".join(name[start:]) for name in names for start in range(len(name) - 1))]
        text = [*tokenize(f"{entry.text} ; {entry.facts} ; {entry.email}"), *codes]
        if entry.kind:
            title = [*title, *_tokenize_kind(entry.kind)]
        for code in entry.codes:  # « COT-2026-0047 » is also found as « 0047 » and « cotisation 47 »
            if "-" in code and (parts := tokenize(code)):
                text.append(parts[-1])
                about += f" {' '.join(parts)} {parts[-1].lstrip('0')}"
        dial = [form for number, _sort in entry.phones for form in _build_phone_tokens(number)]
        id_ = entry.rank << _RANK_SHIFT | distance << _DISTANCE_SHIFT | next(self._order)
        return id_, " ".join(whole), " ".join(title), " ".join(text), f"{about} {day}", " ".join(dial)

    def find_by_route(self, route: Route) -> SearchEntry | None:
        """Return the entry of the current member, contact, event or meeting at a route, or None."""
        return self._records.get(route)

    def search(self, query: SearchQuery, groups: Iterable[SearchGroup], limit: int) -> list[SearchResultSection]:
        """Return the best ``limit`` results for each of the groups that has any."""
        with self._lock:
            expressions = FtsExpressionBuilder(query, coverage := self._vocabulary.compute_coverage(query))
            # names also match by substring
            candidates = [group for group in groups if group in coverage.all_terms or group is SearchGroup.PEOPLE]
            sections = [
                self._search_group(query, expressions, group, limit, group in coverage.all_terms)
                for group in candidates
            ]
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
            def prepare(terms: tuple[QueryTerm, ...]) -> tuple[SearchQuery, QueryCoverage, FtsExpressionBuilder]:
                coverage = vocabulary.compute_coverage(narrowed := query.narrow(terms))
                return narrowed, coverage, FtsExpressionBuilder(narrowed, coverage)

            weights = {term: vocabulary.weigh(term) for term in query.terms}
            sections = []
            for group in groups:
                present = [term for term in weights if group in prepare((term,))[1].all_terms]
                for score, terms, is_title in _list_combinations(weights, present, group, needs_title):
                    narrowed, _coverage, expressions = prepare(terms)
                    if self._has_match(group, expressions.build_union(group, needs_title=is_title)):
                        sections.append((score, self._search_group(narrowed, expressions, group, limit, True)))
                        break
            return [(score, section) for score, section in sections if section.results]

    def _has_match(self, group: SearchGroup, expression: str) -> bool:
        table = SearchGroup.PEOPLE if group is SearchGroup.PHONES else group
        statement = f"SELECT 1 FROM {table} WHERE {table} MATCH ? LIMIT 1"
        return bool(expression and self._connection.execute(statement, (expression,)).fetchone())

    def _search_group(
        self, query: SearchQuery, expressions: FtsExpressionBuilder, group: SearchGroup, limit: int, may_match: bool
    ) -> SearchResultSection:
        table = SearchGroup.PEOPLE if group is SearchGroup.PHONES else group
        matching = f"FROM {table} WHERE {table} MATCH ?"
        union = expressions.build_union(group) if may_match else ""
        (total,) = self._connection.execute(f"SELECT count(*) {matching}", (union,)).fetchone() if union else (0,)
        best = f"SELECT rowid {matching} AND rowid BETWEEN ? AND ? ORDER BY rowid LIMIT ?"
        qualities: dict[int, MatchQuality] = {}
        parts = [(0, _FIRST_ARCHIVED_ID - 1), (_FIRST_ARCHIVED_ID, _MAX_ID)]
        if query.asks_for_past and group is SearchGroup.OCCASIONS:
            parts.insert(0, (_PAST << _DISTANCE_SHIFT, (_NO_DAY << _DISTANCE_SHIFT) - 1))
        tiers = ((part, *tier) for part in parts for tier in expressions.iter_tiers(group))
        if total:
            for part, quality, expression in tiers:
                for (id_,) in self._connection.execute(best, (expression, *part, limit)):
                    qualities.setdefault(id_, quality)
                if len(qualities) >= min(limit, total):
                    break
        if (
            group is SearchGroup.PEOPLE
            and total < _SUBSTRING_THRESHOLD
            and not query.is_partial
            and (within := self._find_substring_matches(query, qualities))
        ):
            rows = self._connection.execute(f"SELECT rowid {matching}", (union,)) if total else ()
            matched = {id_ for (id_,) in rows}
            qualities |= {id_: MatchQuality.SAYS for id_ in within if id_ not in matched}
            total = len(matched.union(within))
        in_order = sorted(qualities.items(), key=lambda item: item[0] >= _FIRST_ARCHIVED_ID)[:limit]
        answers = (SearchResult(self._entries[id_], query, group, quality) for id_, quality in in_order)
        return SearchResultSection(group, tuple(answers), total)

    def _find_substring_matches(self, query: SearchQuery, excluded: Container[int]) -> list[int]:
        """Return the ids of other names that contain the words anywhere, such as « tech » in « Biotech »."""
        longest = max((word.text for word in query.words), key=len)
        if len(longest) < _MIN_SUBSTRING_LENGTH or not all(
            word.is_open and word.text.isalpha() for word in query.words
        ):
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


def _list_combinations(
    weights: dict[QueryTerm, float], present: list[QueryTerm], group: SearchGroup, needs_title: bool
) -> list[tuple[float, tuple[QueryTerm, ...], bool]]:
    """List (score, terms, whether they must name the entry) for the combinations to try in a group, best first."""
    rarest = sorted(present, key=lambda term: -weights[term])[:_MAX_PARTIAL_TERMS]
    kept = [term for term in present if term in rarest]
    phrases = {term for term in weights if term.is_phrase}
    shares = {} if group in _UNTITLED_GROUPS else {True: 1.0}
    if not needs_title:
        shares[False] = _TEXT_SHARE
    candidates = (
        (share * sum(weights[term] for term in terms), terms, is_title)
        for size in range(1, len(kept) + 1)
        for terms in combinations(kept, size)
        if phrases.issubset(terms) and count_precise_terms(terms)
        for is_title, share in shares.items()
    )
    return sorted(candidates, key=lambda candidate: -candidate[0])


_tokenize_kind = lru_cache(64)(tokenize)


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
