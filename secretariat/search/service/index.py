"""The passages in SQLite's full-text tables, in memory: one for each group. Any thread may ask, any may write."""

from __future__ import annotations

import sqlite3
import threading
from collections.abc import Callable, Container, Iterable
from datetime import date
from functools import cache, lru_cache
from itertools import chain, count

from secretariat.base.formats import phone
from secretariat.base.i18n import language
from secretariat.directory.places import Place
from secretariat.search.rows import Answer, Passage, Section
from secretariat.search.rules import Fit, Group, Standing
from secretariat.search.rules.expressions import Expressions
from secretariat.search.rules.questions import Question, day_words, month_words
from secretariat.search.rules.words import figures, tokens
from secretariat.search.service.names import Names
from secretariat.search.service.vocabulary import Vocabulary

_SHELVES = tuple(group for group in Group if group not in (Group.PHONES, Group.ACTIONS))
_BATCH = 400
_WITHIN_FROM = 4  # letters of what is looked for inside the words of names
_FEW = 50  # where fewer than these begin with it
# The id of a row is its rank: standing, then how far its day is, then the order in which it was read.
_STANDING, _DISTANCE = 60, 38
_PAST, _NO_DAY = 1 << 19, 1 << 21
_PUT_AWAY = Standing.PUT_AWAY << _STANDING
_END = (1 << 63) - 1

Row = tuple[int, str, str, str, str, str]


class Index:
    """Holds what each source gave when it was last read; what is to come ranks first, then the latest."""

    def __init__(self, today: date) -> None:
        self._today = today
        self._lock = threading.RLock()
        self._base = sqlite3.connect(":memory:", check_same_thread=False)
        self._base.execute("PRAGMA temp_store=MEMORY")  # nothing of it ever touches a disk
        for group in _SHELVES:
            # Names answer from their first letter on.
            short = ", prefix='1 2'" if group is Group.PEOPLE else ""
            self._base.execute(
                f"CREATE VIRTUAL TABLE {group} USING fts5(whole, title, text, about, dial, tokenize=ascii,"
                f" columnsize=0{short})"
            )
        self._held: dict[object, dict[Passage, int]] = {}
        self._passages: dict[int, Passage] = {}
        self._records: dict[Place, Passage] = {}
        self._names = Names()
        self._words = Vocabulary()
        self._order = count()

    def replace(self, source: object, passages: Iterable[Passage], go_on: Callable[[], object]) -> None:
        """Hold these passages for a source from now on; only what differs is written. ``go_on`` may raise to stop."""
        held = self._held.setdefault(source, {})
        gone, fresh, before = set(held.values()), dict[Passage, Row](), len(held)
        spelled, dated = lru_cache(512)(_spelled), cache(self._dated)  # a paragraph is about what the one before was
        for passage in passages:
            with self._lock:  # who asks meanwhile has the processor to itself
                if (known := held.get(passage)) is not None:
                    gone.discard(known)
                elif passage not in fresh:
                    fresh[passage] = self._row(passage, spelled(passage.about), *dated(passage.day))
            if len(fresh) == _BATCH:
                go_on()
                self._write(held, fresh, ())
        self._write(held, fresh, gone)
        with self._lock:
            # Written in many pieces, a shelf is asked piece by piece.
            for group in {passage.group for passage in held} if len(held) - before > _BATCH else ():
                self._base.execute(f"INSERT INTO {group} ({group}) VALUES ('optimize')")
            self._base.commit()
            self._words.sort()
            self._names.join()

    def _write(self, held: dict[Passage, int], fresh: dict[Passage, Row], gone: Iterable[int]) -> None:
        with self._lock:
            # In the order of ids: the tables write out what they gathered each time that an id is lower than the last.
            for id_ in sorted(gone):
                passage = self._passages.pop(id_)
                del held[passage]
                self._names.drop(id_)
                if self._records.get(passage.place) == passage:
                    del self._records[passage.place]
                self._base.execute(f"DELETE FROM {passage.group} WHERE rowid = ?", (id_,))
            for group in {passage.group for passage in fresh}:
                rows = sorted(row for passage, row in fresh.items() if passage.group is group)
                self._base.executemany(
                    f"INSERT INTO {group} (rowid, whole, title, text, about, dial) VALUES (?, ?, ?, ?, ?, ?)", rows
                )
                _ids, *columns, _dials = zip(*rows, strict=True)
                wholes, titles, texts, abouts = (" ".join(column).split() for column in columns)
                self._words.add(group, wholes, titles, texts + abouts)
            for passage, row in fresh.items():
                held[passage], self._passages[row[0]] = row[0], passage
                if passage.group is Group.PEOPLE:
                    joined = ("".join(tokens(name)) for name in (passage.title, *passage.names))
                    self._names.add(row[0], " ".join(joined))
                if passage.title and passage.group in (Group.PEOPLE, Group.OCCASIONS) and not passage.standing:
                    self._records[passage.place] = passage
            fresh.clear()

    def _dated(self, day: date | None) -> tuple[str, int]:
        """The words that find a day, and how far it ranks."""
        if day is None:
            return "", _NO_DAY
        ahead = (day - self._today).days
        said = " ".join((*day_words(day), *month_words(day.month, language())))
        return said, min(ahead, _PAST - 1) if ahead >= 0 else _PAST - ahead

    def _row(self, passage: Passage, about: str, day: str, distance: int) -> Row:
        title = tokens(passage.title) if passage.title else []
        codes = [form for code in passage.codes for form in _code_forms(code)]
        whole = ["".join(title), *codes]
        if passage.group is Group.PEOPLE:  # « legoff » is « Le Goff »
            names = [title, *map(tokens, passage.names)]
            title = [*chain(*names), *("".join(name[at:]) for name in names for at in range(len(name) - 1))]
        text = [*tokens(f"{passage.text} ; {passage.facts} ; {passage.email}"), *codes]
        dial = [form for number, _sort in passage.phones for form in _phone_forms(number)]
        id_ = passage.standing << _STANDING | distance << _DISTANCE | next(self._order)
        return id_, " ".join(whole), " ".join(title), " ".join(text), f"{about} {day}", " ".join(dial)

    def record(self, place: Place) -> Passage | None:
        """The member, contact, event or meeting that a place shows, while it is there."""
        return self._records.get(place)

    def sections(self, question: Question, groups: Iterable[Group], most: int) -> list[Section]:
        """The ``most`` fitting answers of each of these groups that has any."""
        with self._lock:
            expressions = Expressions(question, held := self._words.held(question))
            asked = [group for group in groups if group in held.all or group is Group.PEOPLE]  # within names too
            found = [self._section(question, expressions, group, most, group in held.all) for group in asked]
            return [section for section in found if section.answers]

    def _section(self, question: Question, expressions: Expressions, group: Group, most: int, is_held: bool) -> Section:
        shelf = Group.PEOPLE if group is Group.PHONES else group
        matching, anything = f"FROM {shelf} WHERE {shelf} MATCH ?", expressions.any(group) if is_held else ""
        (total,) = self._base.execute(f"SELECT count(*) {matching}", (anything,)).fetchone() if anything else (0,)
        best = f"SELECT rowid {matching} AND rowid BETWEEN ? AND ? ORDER BY rowid LIMIT ?"
        found: dict[int, Fit] = {}
        tiers = ((part, *tier) for part in ((0, _PUT_AWAY - 1), (_PUT_AWAY, _END)) for tier in expressions.tiers(group))
        for part, fit, expression in tiers if total else ():
            for (id_,) in self._base.execute(best, (expression, *part, most)):
                found.setdefault(id_, fit)
            if len(found) >= min(most, total):
                break
        if group is Group.PEOPLE and total < _FEW and (within := self._within(question, found)):
            rows = self._base.execute(f"SELECT rowid {matching}", (anything,)) if total else ()
            matched = {id_ for (id_,) in rows}
            found |= {id_: Fit.SAYS for id_ in within if id_ not in matched}
            total = len(matched.union(within))
        in_order = sorted(found.items(), key=lambda each: each[0] >= _PUT_AWAY)[:most]
        answers = (Answer(self._passages[id_], question, group, fit) for id_, fit in in_order)
        return Section(group, tuple(answers), total)

    def _within(self, question: Question, found: Container[int]) -> list[int]:
        """Other names than those ``found`` that hold the words anywhere: « tech » is half of « Biotech »."""
        longest = max((word.text for word in question.words), key=len)
        if len(longest) < _WITHIN_FROM or not all(word.is_open and word.text.isalpha() for word in question.words):
            return []
        holding = (id_ for id_ in self._names.holding(longest) if id_ not in found)
        return sorted(id_ for id_ in holding if all(word.text in self._names[id_] for word in question.words))

    def times_held(self, word: str) -> int:
        """How often a folded word was ever held."""
        return self._words.times[word]

    def meant(self, word: str) -> list[str]:
        """The words one slip away from this one that were ever held, the most frequent first."""
        with self._lock:
            return self._words.meant(word)


def _spelled(text: str) -> str:
    return " ".join(tokens(text))


def _code_forms(code: str) -> set[str]:
    whole = code if code.isascii() and code.isdigit() else "".join(tokens(code))
    return {whole, whole.lstrip("0") or whole}


def _phone_forms(number: str) -> set[str]:
    """A telephone as it is dialled here and from abroad; and backwards behind an ``r``, to be found by its end."""
    usual = figures(number)
    here = usual if usual.startswith("0") else figures(phone(number))
    return {usual, here, here.lstrip("0"), f"r{usual[::-1]}"}
