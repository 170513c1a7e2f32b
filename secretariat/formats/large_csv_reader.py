"""Read large CSV files in chunks, spooling the rows of the largest to a temporary file."""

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

from secretariat.core.disk_backed_map import DiskBackedMap
from secretariat.core.errors import UserError
from secretariat.core.gc_control import pause_gc
from secretariat.core.lock_preserving_file_reads import iter_file_chunks
from secretariat.core.progress import Progress
from secretariat.core.sandbox import SandboxProcess, WorkerDiedError
from secretariat.formats.table_types import ParsedTable, Row, unpack_rows

LARGE_FILE_BYTES = 6_000_000
"""Smaller files are read in one piece."""

_SPOOL_THRESHOLD = 30_000_000  # bytes: the rows of a larger file are kept on disk
_CHUNK_BYTES = 1_000_000
_READ_AHEAD = 3  # chunks
_BLOCK = 500  # rows
_MAX_IN_MEMORY = 3_000_000  # cells

_ChunkResult = tuple[bytes, list[Any]]


class SpooledRows(Sequence[Row]):
    """Keep rows in a temporary file; only the first and the last used block stay in memory."""

    def __init__(self) -> None:
        self._blocks: DiskBackedMap[list[Row]] = DiskBackedMap()
        self._block_starts: list[int] = []
        self._count = 0
        self._first_block: list[Row] = []
        self._cached_block: tuple[int, list[Row]] = (-1, [])

    def append_block(self, rows: list[Row]) -> None:
        """Add a block of rows."""
        self._first_block = self._first_block or rows
        self._blocks[len(self._block_starts)] = rows
        self._block_starts.append(self._count)
        self._count += len(rows)

    def _load_block(self, rank: int) -> list[Row]:
        cached_rank, rows = self._cached_block if rank else (0, self._first_block)
        if cached_rank != rank:
            rows = self._blocks[rank]
            self._cached_block = rank, rows
        return rows

    def __len__(self) -> int:
        return self._count

    def __iter__(self) -> Iterator[Row]:
        for rank in range(len(self._block_starts)):
            yield from self._load_block(rank)

    @overload
    def __getitem__(self, index: int) -> Row: ...

    @overload
    def __getitem__(self, index: slice) -> list[Row]: ...

    def __getitem__(self, index: int | slice) -> Row | list[Row]:
        if isinstance(index, slice):
            return [self[position] for position in range(*index.indices(self._count))]
        position = range(self._count)[index]
        rank = bisect_right(self._block_starts, position) - 1
        return self._load_block(rank)[position - self._block_starts[rank]]


def collect_rows(blocks: Iterable[Iterable[Any]], *, spool: SpooledRows | None = None) -> Sequence[Row]:
    """Collect the row blocks sent by the sandbox, on disk if ``spool`` is given or they are many."""
    buffered: list[Row] = []
    for block in blocks:
        buffered += unpack_rows(*block)
        if spool is None and buffered and len(buffered) * len(buffered[0].cells) > _MAX_IN_MEMORY:
            spool = SpooledRows()
        if spool is not None:
            for start in range(0, len(buffered), _BLOCK):
                spool.append_block(buffered[start : start + _BLOCK])
            buffered = []
    return buffered if spool is None else spool


def read_large_csv(
    source: Path, size: int, progress: Progress | None, **options: Any
) -> tuple[str, ParsedTable] | None:
    """Read a large CSV file of ``size`` bytes in chunks and return (SHA-256 digest, table).

    Returns None if it is not CSV or a chunk has other columns; it must then be read in one piece.
    """
    digest = hashlib.sha256()
    metadata: dict[str, Any] = {}
    results = _parse_chunks(_split_chunks(iter_file_chunks(source, progress)), progress, options)

    def iter_blocks() -> Iterator[Any]:
        for part, ((kind, chunk_metadata), *row_blocks) in results:
            digest.update(part)
            if (
                kind != "table"
                or chunk_metadata["format"] != "csv"
                or chunk_metadata["headers"] != (metadata or chunk_metadata)["headers"]
            ):
                raise _ChunkMismatchError
            if not metadata:
                metadata.update(chunk_metadata)
                options.update({name: chunk_metadata[name] for name in ("encoding", "delimiter", "headers")})
            metadata["warnings"] = list(dict.fromkeys((*metadata["warnings"], *chunk_metadata["warnings"])))
            yield from row_blocks

    try:
        with closing(results), pause_gc():
            rows = collect_rows(iter_blocks(), spool=SpooledRows() if size > _SPOOL_THRESHOLD else None)
    except (UserError, WorkerDiedError, _ChunkMismatchError):
        return None
    lists = {name: tuple(value) for name, value in metadata.items() if isinstance(value, list)}
    return digest.hexdigest(), ParsedTable(**{**metadata, **lists, "rows": rows})


class _ChunkMismatchError(Exception):
    """Raised when a chunk does not continue the table of the first chunk."""


def _parse_chunks(
    parts: Iterator[bytes], progress: Progress | None, options: dict[str, Any]
) -> Generator[_ChunkResult]:
    """Yield each chunk with its results, in order, using two sandbox processes.

    The first chunk is yielded before another is submitted, so that the caller can update ``options``.
    """

    def read(process: SandboxProcess, part: bytes, above: int) -> _ChunkResult:
        work = "secretariat.formats.table_reader:stream_table"
        return part, list(process.run(work, part, progress=progress, above=above, **options))

    pending: deque[Future[_ChunkResult]] = deque()
    above = 0
    with (
        ThreadPoolExecutor(1) as first_thread,
        ThreadPoolExecutor(1) as second_thread,
        SandboxProcess() as first,
        SandboxProcess() as second,
    ):
        for part, (thread, process) in zip(parts, cycle(((first_thread, first), (second_thread, second)))):
            pending.append(thread.submit(read, process, part, above))
            if not above or len(pending) > _READ_AHEAD:
                yield pending.popleft().result()
            above += part.count(b"\n") + part.count(b"\r") - part.count(b"\r\n")
        yield from (future.result() for future in pending)


def _split_chunks(pieces: Iterable[bytes]) -> Iterator[bytes]:
    """Yield chunks that end at a line break outside quotation marks."""
    buffer = b""
    for piece in pieces:
        buffer += piece
        if len(buffer) < _CHUNK_BYTES:
            continue
        end = buffer.rfind(b"\n") + 1
        if buffer.count(b'"', 0, end) % 2:
            end = buffer.rfind(b"\n", 0, buffer.rfind(b'"', 0, end)) + 1
        if end:
            yield buffer[:end]
            buffer = buffer[end:]
    if buffer:
        yield buffer
