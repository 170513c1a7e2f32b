"""Answers from an index in memory, which is brought up to date by what the journal says has changed."""

from __future__ import annotations

import logging
import threading
from collections.abc import Callable, Iterable, Iterator
from dataclasses import dataclass, field
from datetime import date
from functools import partial
from itertools import chain, islice

from sqlalchemy.orm import Session

from secretariat.association.actions import Actions
from secretariat.base.errors import NotFound, SecretariatError
from secretariat.base.i18n import language
from secretariat.base.progress import Progress
from secretariat.directory.places import Place
from secretariat.search import reads
from secretariat.search.reads import callers, written
from secretariat.search.rows import Answer, Answers, Passage, ToKnow
from secretariat.search.rules import Fit, Group, rank_of
from secretariat.search.rules.questions import Question, question_of
from secretariat.search.rules.words import SLIPS_FROM
from secretariat.search.service.index import Index
from secretariat.store.attachments import content_of, keep_text
from secretariat.store.store import Store

EACH = 5
"""Answers of one group, unless more are asked for."""

_GROUPS = tuple(group for group in Group if group is not Group.ACTIONS)
_GUESSES = 3  # of each word that may be a slip
_DOCUMENTS_AT_ONCE = 10
_log = logging.getLogger(__name__)


@dataclass
class _Known:
    """All that is held of the file, for one day and one language; ``tables`` are those of each fresh source."""

    stamp: tuple[date, str]
    index: Index
    entries: frozenset[int] = frozenset()
    tables: dict[object, set[str]] = field(default_factory=dict)
    lately: list[Place] = field(default_factory=list)
    unkept: dict[str, list[str]] = field(default_factory=dict)  # texts of documents that the file could not take
    unread: list[str] = field(default_factory=list)


class SearchService(Actions):
    """Finds what was written anywhere. It records no action, and never makes another one wait."""

    def __init__(self, store: Store) -> None:
        super().__init__(store)
        self._known: _Known | None = None
        self._opened: list[Place] = []
        self._turn = threading.Lock()
        self._under_way = Progress()

    def find(self, text: str, *, group: Group | None = None, most: int = EACH) -> Answers:
        """What answers a text in the file as it is now; see :meth:`answer`."""
        self.catch_up()
        self.read_documents()
        return self.answer(text, group=group, most=most)

    def answer(self, text: str, *, group: Group | None = None, most: int = EACH, may_guess: bool = True) -> Answers:
        """The ``most`` fitting passages of each group, or of one, among those read so far; it reads no table.

        Where there are none and it ``may_guess``: those of a word one slip away, or of all the words but one.
        """
        question, known = question_of(text), self._known
        if known is None or not question.terms:
            return Answers(question=question)
        for each in chain([question], _guesses(question, known.index) if may_guess else ()):
            if sections := known.index.sections(each, [one for one in _GROUPS if group in (None, one)], most):
                ranks = {one.group: rank_of(one.group, one.answers[0].fit) for one in sections}
                sections.sort(key=lambda one: ranks[one.group])
                # « 0047 » is the member of that number; typed in pairs, it is a telephone.
                if each.dialled == text.strip():
                    sections.sort(key=lambda one: not (one.group is Group.PEOPLE and one.answers[0].fit is Fit.IS))
                return Answers(question=each, sections=tuple(sections), instead="" if each is question else each.text)
        return Answers(question=question)

    def recent(self) -> tuple[Answer, ...]:
        """The records last opened from here, then those last worked on."""
        if (known := self._known) is None:
            return ()
        held = filter(None, map(known.index.record, dict.fromkeys((*self._opened, *known.lately))))
        return tuple(Answer(each, question_of(""), each.group, Fit.IS) for each in islice(held, EACH))

    def remember(self, place: Place) -> None:
        """An answer was opened."""
        self._opened = [place, *self._opened[: 4 * EACH]]

    def sequel(self, answer: Answer) -> Answer | None:
        """What came of a sentence of the minutes: the first decision since then that answers the same question."""
        if self._known is None or answer.group is not Group.MINUTES or (day := answer.passage.day) is None:
            return None
        sections = self._known.index.sections(answer.question, (Group.DECISIONS,), 10 * EACH)
        since = [each for one in sections for each in one.answers if (each.passage.day or day) >= day]
        return min(since, key=lambda each: each.passage.day or day, default=None)

    def to_know(self, party_id: int, person_id: int | None = None) -> tuple[ToKnow, ...]:
        """What to know of a member, or of one of its contacts, before answering the telephone."""
        with self._store.read() as unit:
            return callers.to_know(unit.session, party_id, person_id, self._store.clock.now(), self._today(unit))

    def content(self, digest: str) -> bytes:
        """The bytes of a document that was found. Raises ``NotFound``."""
        with self._store.read() as unit:
            return content_of(unit.session, digest)

    # Following the file

    def catch_up(self, progress: Progress | None = None) -> int:
        """Read the sources again whose tables were written since, by whoever; how many documents are still unread.

        ``progress`` hears of each source that is done. Raises ``Cancelled``; the next call goes on from there.
        """
        with self._turn:
            self._under_way = progress = progress or Progress()
            known = self._look()
            now, today = self._store.clock.now(), known.stamp[0]
            for done, source in enumerate(reads.SOURCES):
                if source not in known.tables:
                    self._read(known, source, lambda session: source(session, now, today), progress)  # noqa: B023
                    progress.update(done + 1, done + 1)
            if written.documents not in known.tables:
                self._read(known, written.documents, partial(_documents, known), progress)
            return len(known.unread)

    def _look(self) -> _Known:
        """Take for old whatever came from a table that was written since the last look."""
        with self._store.read() as unit:
            stamp, known = (self._today(unit), language()), self._known
            if known is None or known.stamp != stamp:
                known = self._known = _Known(stamp, Index(stamp[0]))
            entries = reads.latest_entries(unit.session, known.entries)
            if news := entries - known.entries:
                changed = reads.tables_changed(unit.session, news) if known.tables else set()
                known.tables = {source: read for source, read in known.tables.items() if read.isdisjoint(changed)}
                known.entries, known.lately = entries, reads.lately_changed(unit.session)
            return known

    def _read(
        self, known: _Known, source: object, read: Callable[[Session], Iterable[Passage]], progress: Progress
    ) -> None:
        tables: set[str] = set()
        with self._store.readings.noted(progress, tables), self._store.read() as unit:
            known.index.replace(source, read(unit.session), self._store.readings.go_on)
        known.tables[source] = tables

    def read_documents(self, progress: Progress | None = None, *, is_all: bool = True) -> int:
        """Read the text of the documents that :meth:`catch_up` left, all or a few; how many are left then.

        Each is read once, in a process apart, and its text is kept beside it. Raises ``Cancelled``.
        """
        from secretariat.interchange.paper_texts import open_documents

        with self._turn:
            self._under_way = progress = progress or Progress()
            if (known := self._known) is None or not known.unread:
                return 0
            digests = known.unread[: None if is_all else _DOCUMENTS_AT_ONCE]
            for digest, pages in zip(digests, open_documents(map(self._bytes, digests), progress), strict=True):
                self._keep(known, digest, pages)
            self._read(known, written.documents, partial(_documents, known), progress)
            return len(known.unread)

    def _bytes(self, digest: str) -> bytes:
        try:
            return self.content(digest)
        except NotFound:
            return b""

    def _keep(self, known: _Known, digest: str, pages: list[str]) -> None:
        known.unkept[digest] = pages
        if not self._store.is_read_only:
            try:
                with self._store.write("") as unit:
                    keep_text(unit.session, digest, pages)
            except SecretariatError as error:  # a full disk is told by the next action, not by a search
                _log.warning("the text of a document was not kept: %s", type(error).__name__)

    def forget(self) -> None:
        """Drop all that is held, whatever the journal says; the next question reads the file anew."""
        self.end()
        self._known, self._opened = None, []

    def end(self) -> None:
        """Stop the reading that is under way in another thread, and wait for it."""
        self._under_way.cancel()
        with self._turn:
            pass


def _documents(known: _Known, session: Session) -> Iterator[Passage]:
    texts = known.unkept | written.texts_kept(session)
    unread: dict[str, None] = {}
    for passage in written.documents(session, texts):
        if passage.file is not None and passage.file.digest not in texts:
            unread[passage.file.digest] = None
        yield passage
    known.unread = list(unread)


def _guesses(question: Question, index: Index) -> Iterator[Question]:
    """What may have been meant: one word with one letter otherwise; of three words and more, all but one."""
    words = [word.text for word in question.words]
    if not all(word.is_open for word in question.words):
        return
    for at, word in enumerate(words):
        for other in index.meant(word)[:_GUESSES] if len(word) >= SLIPS_FROM and word.isalpha() else ():
            yield question_of(" ".join((*words[:at], other, *words[at + 1 :])))
    # One that is nowhere goes first, then the one that tells least.
    times = [index.times_held(word) for word in words] if words[2:] else []
    for at in sorted(range(len(times)), key=lambda at: (times[at] > 0, -times[at])):
        yield question_of(" ".join((*words[:at], *words[at + 1 :])))
