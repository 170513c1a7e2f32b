"""Lists of many megabytes are read part by part; the rows of the longest wait in a passing file, never held whole."""

from __future__ import annotations

import hashlib
from bisect import bisect_right
from collections import deque
from collections.abc import Generator, Iterable, Iterator, Sequence
from concurrent.futures import Future, ThreadPoolExecutor
from contextlib import closing
from itertools import cycle
from pathlib import Path
from typing import Any, overload

from secretariat.base.apart import Apart, Perished
from secretariat.base.collector import collector_paused
from secretariat.base.databases import pieces_of
from secretariat.base.errors import Refusal
from secretariat.base.progress import Progress
from secretariat.base.spool import Spool
from secretariat.interchange.shapes import Row, Table, unpacked

LONG = 6_000_000
"""Bytes: what is shorter is read in one piece."""

_SHELVED = 30_000_000  # bytes: the rows of a longer file are never held
_PART = 1_000_000
_AHEAD = 3  # parts
_BLOCK = 500  # rows
_HELD = 3_000_000  # cells

_Answer = tuple[bytes, list[Any]]


class Shelf(Sequence[Row]):
    """Rows that wait in a file without a name; only the first block and the one looked at last are in memory."""

    def __init__(self) -> None:
        self._blocks: Spool[list[Row]] = Spool()
        self._firsts: list[int] = []
        self._count = 0
        self._top: list[Row] = []
        self._open: tuple[int, list[Row]] = (-1, [])

    def put(self, rows: list[Row]) -> None:
        """Add a block of rows."""
        self._top = self._top or rows
        self._blocks[len(self._firsts)] = rows
        self._firsts.append(self._count)
        self._count += len(rows)

    def _block(self, rank: int) -> list[Row]:
        held, rows = self._open if rank else (0, self._top)
        if held != rank:
            rows = self._blocks[rank]
            self._open = rank, rows
        return rows

    def __len__(self) -> int:
        return self._count

    def __iter__(self) -> Iterator[Row]:
        for rank in range(len(self._firsts)):
            yield from self._block(rank)

    @overload
    def __getitem__(self, index: int) -> Row: ...

    @overload
    def __getitem__(self, index: slice) -> list[Row]: ...

    def __getitem__(self, index: int | slice) -> Row | list[Row]:
        if isinstance(index, slice):
            return [self[at] for at in range(*index.indices(self._count))]
        at = range(self._count)[index]
        rank = bisect_right(self._firsts, at) - 1
        return self._block(rank)[at - self._firsts[rank]]


def rows_of(blocks: Iterable[Iterable[Any]], *, shelf: Shelf | None = None) -> Sequence[Row]:
    """The rows that a process apart sends: on this shelf, or on one of their own as soon as they are very many."""
    held: list[Row] = []
    for block in blocks:
        held += unpacked(*block)
        if shelf is None and held and len(held) * len(held[0].cells) > _HELD:
            shelf = Shelf()
        if shelf is not None:
            for start in range(0, len(held), _BLOCK):
                shelf.put(held[start : start + _BLOCK])
            held = []
    return held if shelf is None else shelf


def long_table(source: Path, size: int, progress: Progress | None, **how: Any) -> tuple[str, Table] | None:
    """The digest and the table of a long text of ``size`` bytes, whose lines below the first part are all of one kind.

    None when it is anything else, or when a part has other columns: then it is read in one piece.
    """
    digest = hashlib.sha256()
    about: dict[str, Any] = {}
    answers = _answers(_parts(pieces_of(source, progress)), progress, how)

    def blocks() -> Iterator[Any]:
        for part, ((kind, told), *found) in answers:
            digest.update(part)
            if kind != "table" or told["format"] != "csv" or told["headers"] != (about or told)["headers"]:
                raise _Unlike
            if not about:
                about.update(told)
                how.update({name: told[name] for name in ("encoding", "delimiter", "headers")})
            about["warnings"] = list(dict.fromkeys((*about["warnings"], *told["warnings"])))
            yield from found

    try:
        with closing(answers), collector_paused():
            rows = rows_of(blocks(), shelf=Shelf() if size > _SHELVED else None)
    except (Refusal, Perished, _Unlike):
        return None
    lists = {name: tuple(value) for name, value in about.items() if isinstance(value, list)}
    return digest.hexdigest(), Table(**{**about, **lists, "rows": rows})


class _Unlike(Exception):
    """A part is no piece of the list that the first one began."""


def _answers(parts: Iterator[bytes], progress: Progress | None, how: dict[str, Any]) -> Generator[_Answer]:
    """Each part with all that is told of it, in their order; two processes read beside each other.

    The first part is answered before another is asked: what it teaches is in ``how`` by then.
    """

    def read(process: Apart, part: bytes, above: int) -> _Answer:
        work = "secretariat.interchange.tables:parts"
        return part, list(process.ask(work, part, progress=progress, above=above, **how))

    asked: deque[Future[_Answer]] = deque()
    above = 0
    with ThreadPoolExecutor(1) as one, ThreadPoolExecutor(1) as other, Apart() as first, Apart() as second:
        for part, (thread, process) in zip(parts, cycle(((one, first), (other, second)))):
            asked.append(thread.submit(read, process, part, above))
            if not above or len(asked) > _AHEAD:
                yield asked.popleft().result()
            above += part.count(b"\n") + part.count(b"\r") - part.count(b"\r\n")
        yield from (each.result() for each in asked)


def _parts(pieces: Iterable[bytes]) -> Iterator[bytes]:
    """Parts that end with a line, and with a cell: a quotation mark that is open there is closed in the next one."""
    held = b""
    for piece in pieces:
        held += piece
        if len(held) < _PART:
            continue
        end = held.rfind(b"\n") + 1
        if held.count(b'"', 0, end) % 2:
            end = held.rfind(b"\n", 0, held.rfind(b'"', 0, end)) + 1
        if end:
            yield held[:end]
            held = held[end:]
    if held:
        yield held
