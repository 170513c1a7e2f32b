"""Reads any statement in the process apart: once to its end, so that nothing comes in by half, then line by line."""

from __future__ import annotations

from collections import deque
from collections.abc import Callable, Iterable, Iterator, Mapping, Sequence
from dataclasses import asdict
from datetime import date
from functools import partial
from hashlib import blake2b
from itertools import islice
from re import compile as pattern
from typing import Any

from secretariat.base.i18n import N_
from secretariat.interchange.encodings import decode, mended
from secretariat.interchange.shapes import Row, UnreadableFile
from secretariat.interchange.statements import camt, cfonb, lists, ofx, qif
from secretariat.interchange.statements.columns import Judge
from secretariat.interchange.statements.formats import format_of
from secretariat.interchange.statements.shapes import Begun, Ended, Event, Line, Reader, Section, Unclear
from secretariat.interchange.tables import raw_rows, signature

_BLOCK = 2_000
_SAMPLE = 3_000
_SHOWN = 20
_MOST = 10**12  # hundredths: no movement is larger, and a million of them still add up in a database
# What two copies of a text have in common when one of them lost its accents.
_LOST = pattern(r"[^a-z0-9]+")


def parts(
    data: bytes, *, file_name: str, answers: Mapping[str, str], remembered: Mapping[str, Mapping[str, str]]
) -> Iterator[Any]:
    """Plain values for :mod:`~secretariat.interchange.foreign`: what the file tells, then its lines in blocks.

    ``remembered`` are the answers given before, by layout.
    """
    if is_doubled := _is_doubled(data):
        data = data[: len(data) // 2]
    try:
        reader = _reader(data, file_name, answers, remembered)
    except _Asked as asked:
        yield {"layout": asked.layout, "question": asked.question}
        return
    walk = _Walk(reader.newest_first)
    for _line in walk.lines(reader.events()):
        pass
    if not any(each.count or each.refunded or each.closing is not None for each in walk.sections):
        raise UnreadableFile(
            N_("“{file}” holds no line that can be read: download the statement once more."), file=file_name
        )
    yield {
        "layout": reader.layout,
        "is_online": reader.is_online,
        "is_doubled": is_doubled,
        "sections": [asdict(each) for each in walk.sections],
    }
    is_sorted = [not {1, -1} <= turns for turns in walk.turns]
    yield from _blocks(_Walk(reader.newest_first).lines(reader.events()), is_sorted)


class _Asked(Exception):
    """The user has to answer before the list of this layout is read."""

    def __init__(self, layout: str, question: Any) -> None:
        super().__init__(layout)
        self.layout, self.question = layout, question


def _reader(
    data: bytes, file_name: str, answers: Mapping[str, str], remembered: Mapping[str, Mapping[str, str]]
) -> Reader:
    kind = format_of(data)
    if kind == "camt":
        return Reader(layout=kind, events=lambda: camt.read(data, file_name))
    if kind in ("ofx", "cfonb"):
        text = mended(decode(data)[0])
        module = ofx if kind == "ofx" else cfonb
        if not module.is_whole(text):
            raise UnreadableFile(camt.CUT_OFF, file=file_name)
        return Reader(layout=kind, events=lambda: module.read(text))
    rows: Callable[[], Iterable[Row]] = (
        partial(qif.rows, mended(decode(data)[0])) if kind == "qif" else raw_rows(data, file_name)
    )
    is_open = not kind and not data.startswith((b"PK", b"\xd0\xcf")) and data.rstrip(b"\0")[-1:] not in b"\r\n>"
    judge = Judge(list(islice(rows(), _SAMPLE)), next(iter(deque(rows(), 1)), None) if is_open else None)
    layout = signature(judge.layout)
    try:
        columns = judge.columns({**remembered.get(layout, {}), **answers})
    except Unclear as unclear:
        raise _Asked(layout, unclear.question) from None
    return Reader(
        layout=layout,
        events=lambda: lists.read(rows(), columns),
        is_online=columns.is_online,
        newest_first=columns.newest_first,
    )


def _is_doubled(data: bytes) -> bool:
    """Whether a file was put behind itself."""
    half = len(data) // 2
    is_long = half > 1_000 or data.count(b"\n", 0, half) > 3  # two lines that are alike are two
    return is_long and len(data) % 2 == 0 and data[:half] == data[half:]


class _Walk:
    """Goes through a statement and gathers what it tells of each account."""

    def __init__(self, newest_first: bool) -> None:
        self.sections: list[Section] = []
        self.turns: list[set[int]] = []
        """By section, whether its days go up, down, or both."""
        self._newest_first = newest_first
        self._days: dict[int, date] = {}

    def lines(self, events: Iterable[Event]) -> Iterator[tuple[int, Line]]:
        """The movements with the place of their section, which is complete at the end."""
        at = -1
        for event in events:
            if isinstance(event, Begun):
                at = self._place(event)
                continue
            if at < 0:
                at = self._place(Begun())
            section = self.sections[at]
            if isinstance(event, Line):
                if abs(event.amount) >= _MOST:
                    message = N_("The amount of “{text}” cannot be true: download the statement once more.")
                    raise UnreadableFile(message, text=event.text)
                self._add(section, event)
                before = self._days.get(at, event.booked_on)
                self.turns[at].add((event.booked_on > before) - (event.booked_on < before))
                self._days[at] = event.booked_on
                yield at, event
            elif isinstance(event, Ended):
                _end(section, event)
            elif event.is_foreign:
                section.foreign += 1
            elif not event.cell:
                section.pending += 1
                if (order := event.refunded) is not None:
                    day = order.booked_on.isoformat()
                    section.refunded.append((day, order.amount, order.email, order.reference, order.text))
            else:
                section.unread_count += 1
                if len(section.unread) < _SHOWN:
                    section.unread.append((event.at, event.cell))

    def _place(self, begun: Begun) -> int:
        """The section that goes on with these lines, or a new one where the file begins anew or leaves a gap."""
        for at in reversed(range(len(self.sections))):
            each = self.sections[at]
            if each.number == begun.number:
                is_next = begun.opening is None or each.closing is None or begun.opening == each.closing
                if is_next and not begun.is_again:
                    return at
                break
        self.sections.append(Section(number=begun.number, currency=begun.currency, opening=begun.opening))
        self.turns.append(set())
        return len(self.sections) - 1

    def _add(self, section: Section, line: Line) -> None:
        if line.balance is not None:
            is_first = not section.count
            if is_first or self._newest_first:
                section.opening = line.balance - line.amount
            if is_first or not self._newest_first:
                section.closing, section.closing_on = line.balance, line.booked_on
        section.count += 1
        section.total += line.amount
        section.first_on = min(section.first_on or line.booked_on, line.booked_on)
        section.last_on = max(section.last_on or line.booked_on, line.booked_on)


def _end(section: Section, ended: Ended) -> None:
    """What the bank says of the balance counts before what the lines told."""
    section.number = section.number or ended.number
    if ended.closing is not None:
        section.closing, section.closing_on = ended.closing, ended.closing_on
    if ended.opening is not None:
        section.opening = ended.opening
    if ended.first_on and ended.last_on:
        section.first_on = min(filter(None, (section.first_on, ended.first_on)))
        section.last_on = max(filter(None, (section.last_on, ended.last_on)))


def _blocks(lines: Iterable[tuple[int, Line]], is_sorted: Sequence[bool]) -> Iterator[Any]:
    """The lines of a section together, each with its fingerprint."""
    prints = [_Prints(each) for each in is_sorted]
    block: list[Any] = []
    last = 0
    for at, line in lines:
        if block and (at != last or len(block) == _BLOCK):
            yield last, block
            block = []
        last = at
        # Never translated: the matching rules read the type back from the stored text.
        stored = line._replace(text=f"{line.text} (type : {line.campaign_type})") if line.campaign_type else line
        block.append((prints[at].of(line), *stored[:-3]))
    if block:
        yield last, block


class _Prints:
    """Tells the lines of a section apart: of those that are alike in all, which one it is."""

    def __init__(self, is_sorted: bool) -> None:
        self._is_sorted = is_sorted
        self._day: date | None = None
        self._counts: dict[int, int] = {}

    def of(self, line: Line) -> int:
        """The same number for the same line in any copy of the statement, however long, whatever became of accents."""
        if self._is_sorted and line.booked_on != self._day:  # no line of another day can be alike
            self._day = line.booked_on
            self._counts.clear()
        written = _LOST.sub("", f"{line.text}{line.payer}{line.reference}".lower())
        known = f"{line.booked_on}|{line.amount if line.tariff is None else line.tariff}|{written}"
        place = hash(known)
        self._counts[place] = count = self._counts.get(place, 0) + 1
        print_ = int.from_bytes(blake2b(f"{known}|{count}".encode(), digest_size=5).digest(), "big")
        # In the order of days, as lines come: an index in any other order is written again and again.
        return line.booked_on.toordinal() << 40 | print_
