"""Search an in-memory index that is kept up to date from the journal."""

from __future__ import annotations

import logging
import math
import threading
from collections.abc import Callable, Iterable, Iterator
from dataclasses import dataclass, field
from datetime import date
from functools import partial
from itertools import islice

from sqlalchemy.orm import Session

from secretariat.core.errors import NotFoundError, SecretariatError
from secretariat.core.i18n import get_language
from secretariat.core.progress import Progress
from secretariat.core.routes import Route
from secretariat.core.search_query import SearchQuery, parse_search_query
from secretariat.db.attachments import load_attachment_content, store_attachment_text
from secretariat.db.store import Store
from secretariat.features.association.base_service import BaseService
from secretariat.features.association.queries import load_enabled_features
from secretariat.features.search import queries
from secretariat.features.search.caller_briefing import load_caller_briefing
from secretariat.features.search.index import SearchIndex
from secretariat.features.search.rows import CallerBriefingLine, SearchResult, SearchResults, SearchResultSection
from secretariat.features.search.rules import MatchQuality, compute_group_rank, count_precise_terms
from secretariat.features.search.spelling import correct_typos
from secretariat.hookspecs.search import SEARCH_SOURCES, SearchEntry, SearchGroup

RESULTS_PER_GROUP = 5
"""Default number of results in each group."""

_GROUPS = tuple(group for group in SearchGroup if group is not SearchGroup.ACTIONS)
_DOCUMENT_BATCH_SIZE = 10
_MAX_REMEMBERED_ROUTES = 4 * RESULTS_PER_GROUP
_MAX_FOLLOW_UP_CANDIDATES = 10 * RESULTS_PER_GROUP
logger = logging.getLogger(__name__)


@dataclass
class _IndexState:
    """Hold the index for one date, language and set of features.

    ``tables`` lists the tables of each up-to-date source.
    """

    today: date
    language: str
    features: frozenset[str]
    index: SearchIndex
    journal_ids: frozenset[int] = frozenset()  # the recent journal entries already taken into account
    tables: dict[object, set[str]] = field(default_factory=dict)
    recent_routes: list[Route] = field(default_factory=list)
    # extracted texts, in case the database cannot store them
    unsaved_texts: dict[str, list[str]] = field(default_factory=dict)
    pending_digests: list[str] = field(default_factory=list)


class SearchService(BaseService):
    """Search the whole database, without writing journal entries or blocking other actions."""

    def __init__(self, store: Store) -> None:
        super().__init__(store)
        self._state: _IndexState | None = None
        self._opened: list[Route] = []
        self._update_lock = threading.Lock()
        self._current_progress = Progress()

    def find(self, text: str, *, group: SearchGroup | None = None, limit: int = RESULTS_PER_GROUP) -> SearchResults:
        """Update the index, including document texts, then search it like ``search_index``."""
        self.update_index()
        self.extract_document_texts()
        return self.search_index(text, group=group, limit=limit)

    def search_index(
        self,
        text: str,
        *,
        group: SearchGroup | None = None,
        limit: int = RESULTS_PER_GROUP,
        is_forgiving: bool = True,
        other_words: frozenset[str] = frozenset(),
    ) -> SearchResults:
        """Return the best ``limit`` results of each group, or of one, without reading the database.

        If ``is_forgiving`` and no record is named by all the words, typos are corrected and each group gives its
        best match for some of the words. ``other_words`` are normalised words that the caller can answer.
        """
        typed = parse_search_query(text)
        state = self._state
        if state is None or not typed.terms:
            return SearchResults(query=typed)

        groups = [search_group for search_group in _GROUPS if group in (None, search_group)]
        query = typed
        sections = state.index.search(query, groups, limit)
        if is_forgiving and not sections:
            query = correct_typos(typed, state.index, other_words)
            if query is not typed:
                sections = state.index.search(query, groups, limit)

        scores: dict[SearchGroup, float] = {}
        if is_forgiving and len(query.terms) > 1 and not any(section.is_named for section in sections):
            partial_matches = state.index.search_partly(query, groups, limit, needs_title=bool(sections))
            sections, scores = _merge_partial_matches(sections, partial_matches, query)

        return SearchResults(
            query=query,
            sections=tuple(sorted(sections, key=partial(_compute_section_rank, text, query, scores))),
            corrected_text="" if query is typed else query.text.strip(),
        )

    def expand_section(self, section: SearchResultSection, limit: int) -> SearchResultSection:
        """Return a section with up to ``limit`` results."""
        sections = self._state.index.search(section.query, (section.group,), limit) if self._state else []
        return sections[0] if sections else section

    def recent_results(self) -> tuple[SearchResult, ...]:
        """Return the records last opened from the search, then the most recently changed ones."""
        if (state := self._state) is None:
            return ()

        routes = dict.fromkeys((*self._opened, *state.recent_routes))
        entries = (entry for route in routes if (entry := state.index.find_by_route(route)))
        return tuple(
            SearchResult(entry, parse_search_query(""), entry.group, MatchQuality.EXACT)
            for entry in islice(entries, RESULTS_PER_GROUP)
        )

    def record_opened(self, route: Route) -> None:
        """Add an opened result to the recent records."""
        self._opened = [route, *self._opened[:_MAX_REMEMBERED_ROUTES]]

    def find_follow_up_decision(self, result: SearchResult) -> SearchResult | None:
        """Return the first decision on or after a minutes result that matches the same query, or None."""
        day = result.entry.day
        if self._state is None or result.group is not SearchGroup.MINUTES or day is None:
            return None

        sections = self._state.index.search(result.query, (SearchGroup.DECISIONS,), _MAX_FOLLOW_UP_CANDIDATES)
        later = [decision for section in sections for decision in section.results if (decision.entry.day or day) >= day]
        return min(later, key=lambda decision: decision.entry.day or day, default=None)

    def caller_briefing(self, party_id: int, person_id: int | None = None) -> tuple[CallerBriefingLine, ...]:
        """Return the facts to know when a member, or its contact ``person_id``, phones."""
        with self._store.read() as unit:
            return load_caller_briefing(unit.session, party_id, person_id, self._store.clock.now(), self._today(unit))

    def document_content(self, digest: str) -> bytes:
        """Return the bytes of a stored document. Raises ``NotFoundError`` for an unknown digest."""
        with self._store.read() as unit:
            return load_attachment_content(unit.session, digest)

    # Index maintenance

    def update_index(self, progress: Progress | None = None) -> int:
        """Reindex the sources whose tables changed; return the number of documents still to extract.

        ``progress`` is updated after each source. If it is cancelled, the next call resumes from there.
        """
        with self._update_lock:
            progress = progress or Progress()
            self._current_progress = progress
            state = self._invalidate_changed_sources()
            now = self._store.clock.now()

            for done, source in enumerate(SEARCH_SOURCES.enabled(state.features), start=1):
                if source not in state.tables:
                    self._index_source(state, source, lambda session: source(session, now, state.today), progress)  # noqa: B023
                    progress.update(done, done)

            if queries.iter_document_entries not in state.tables:
                self._index_documents(state, progress)
            return len(state.pending_digests)

    def _invalidate_changed_sources(self) -> _IndexState:
        """Mark sources as outdated if their tables changed since the last call, and return the state."""
        with self._store.read() as unit:
            today = self._today(unit)
            language = get_language()
            state = self._state
            features = load_enabled_features(unit.session)
            if state is None or (state.today, state.language, state.features) != (today, language, features):
                state = self._state = _IndexState(today, language, features, SearchIndex(today))

            journal_ids = queries.load_recent_journal_ids(unit.session, state.journal_ids)
            if new_ids := journal_ids - state.journal_ids:
                changed = queries.load_changed_tables(unit.session, new_ids) if state.tables else set()
                state.tables = {source: tables for source, tables in state.tables.items() if tables.isdisjoint(changed)}
                state.journal_ids = journal_ids
                state.recent_routes = queries.load_recently_changed_routes(unit.session)
            return state

    def _index_documents(self, state: _IndexState, progress: Progress) -> None:
        self._index_source(
            state, queries.iter_document_entries, partial(_iter_documents_noting_pending, state), progress
        )

    def _index_source(
        self, state: _IndexState, source: object, read: Callable[[Session], Iterable[SearchEntry]], progress: Progress
    ) -> None:
        """Replace a source's entries, and record which tables it read."""
        tables: set[str] = set()
        with self._store.readings.track(progress, tables), self._store.read() as unit:
            state.index.replace_source(source, read(unit.session), self._store.readings.check_cancelled)
        state.tables[source] = tables

    def extract_document_texts(self, progress: Progress | None = None, *, is_all: bool = True) -> int:
        """Extract and index the text of all pending documents, or of a batch; return how many remain.

        Each document is parsed once, in a sandbox process, and its text is stored. Can be cancelled through
        ``progress``.
        """
        from secretariat.formats.text_extraction import extract_document_pages

        with self._update_lock:
            progress = progress or Progress()
            self._current_progress = progress
            state = self._state
            if state is None or not state.pending_digests:
                return 0

            digests = list(state.pending_digests) if is_all else state.pending_digests[:_DOCUMENT_BATCH_SIZE]
            extracted_pages = extract_document_pages(map(self._load_content_or_empty, digests), progress)
            for digest, pages in zip(digests, extracted_pages, strict=True):
                self._save_text(state, digest, pages)

            self._index_documents(state, progress)
            return len(state.pending_digests)

    def _load_content_or_empty(self, digest: str) -> bytes:
        try:
            return self.document_content(digest)
        except NotFoundError:
            return b""

    def _save_text(self, state: _IndexState, digest: str, pages: list[str]) -> None:
        state.unsaved_texts[digest] = pages
        if self._store.may_do_upkeep:
            try:
                with self._store.write_upkeep("") as unit:
                    store_attachment_text(unit.session, digest, pages)
            except SecretariatError as error:
                # The next user action reports a full disk; a search should not.
                logger.warning("the text of a document was not kept", exc_info=error)

    def drop_outdated_index(self, features: frozenset[str]) -> None:
        """Drop an index built for other features, so that one switched off gives no result before the next update."""
        if (state := self._state) is not None and state.features != features:
            self._state = None

    def clear_index(self) -> None:
        """Drop the index and the recent records; the next update reloads everything."""
        self.stop()
        self._state = None
        self._opened = []

    def stop(self) -> None:
        """Cancel any indexing in another thread and wait for it to stop."""
        self._current_progress.cancel()
        with self._update_lock:
            pass


def _merge_partial_matches(
    sections: list[SearchResultSection], partial_matches: list[tuple[float, SearchResultSection]], query: SearchQuery
) -> tuple[list[SearchResultSection], dict[SearchGroup, float]]:
    """Return the sections completed with partial matches, and the scores of those that were taken.

    A partial match replaces the section of its group only if it has all the precise terms.
    """
    by_group = {section.group: section for section in sections}
    scores = {}
    for score, section in partial_matches:
        if section.group not in by_group or _is_complete(section, query):
            by_group[section.group] = section
            scores[section.group] = score
    return list(by_group.values()), scores


def _is_complete(section: SearchResultSection, query: SearchQuery) -> bool:
    """Return whether a section matches all the precise terms of a query."""
    return count_precise_terms(section.query.terms) == count_precise_terms(query.terms)


def _compute_section_rank(
    text: str, query: SearchQuery, scores: dict[SearchGroup, float], section: SearchResultSection
) -> tuple[object, ...]:
    """Return the sort key of a section; ``scores`` ranks those that match only part of the query."""
    quality = section.results[0].quality
    score = math.inf if _is_complete(section, query) else scores[section.group]

    # « 0047 » is first a member number; typed in pairs, it is first a phone number.
    is_plain_number = query.phone_digits == text.strip()
    is_member_number = is_plain_number and section.group is SearchGroup.PEOPLE and quality is MatchQuality.EXACT

    # In a question, « AG » is a meeting before it is the start of a name.
    asks_for_occasion = query.asks_when or (query.is_question and bool(query.terms[0].synonyms))
    is_asked_occasion = asks_for_occasion and section.group is SearchGroup.OCCASIONS and section.is_named

    return not is_member_number, -score, not is_asked_occasion, compute_group_rank(section.group, quality)


def _iter_documents_noting_pending(state: _IndexState, session: Session) -> Iterator[SearchEntry]:
    """Yield the entries of the documents, then record those whose text is still to extract."""
    texts = state.unsaved_texts | queries.load_extracted_texts(session)
    pending_digests = []
    for entry in queries.iter_document_entries(session, state.features, texts):
        if entry.file is not None and entry.file.digest not in texts:
            pending_digests.append(entry.file.digest)
        yield entry
    state.pending_digests = list(dict.fromkeys(pending_digests))  # a file may be stored in several places
