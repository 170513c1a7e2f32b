"""Validate a legacy Office file before reading it: a broken sector chain would hang the workbook reader."""

from __future__ import annotations

import struct
from collections.abc import Iterator, Sequence
from typing import NamedTuple

_SPECIAL = 0xFFFFFFFA  # sector numbers from this one up are markers, such as the end of a chain
_MINI_SECTOR_SIZE = 64

# The header of a compound file. Sizes are given as powers of two.
_SHIFTS_OFFSET = 30
_SECTOR_SHIFTS = (9, 12)
_MINI_SECTOR_SHIFT = 6
_FAT_COUNT_OFFSET = 44
_CUTOFF_OFFSET = 56
_HEADER_FAT_OFFSET = 76
_HEADER_FAT_SECTORS = 109

# An entry of its directory.
_ENTRY_SIZE = 128
_NAME_LENGTH_OFFSET = 64
_FIRST_SECTOR_OFFSET = 116
_STREAM = 2
_ROOT = 5

# The records of a workbook.
_DIMENSIONS = 0x0200
_TEXTS = 0x00FC
_MAX_ROWS = 65_536
_MAX_COLUMNS = 256


class _DirectoryEntry(NamedTuple):
    name: str
    kind: int
    first_sector: int
    length: int


def is_safe_ole_file(data: bytes) -> bool:
    """Return whether a compound file (MS-CFB) is safe to open.

    Every sector chain must end within the file, and the workbook records (MS-XLS) must declare plausible numbers of
    rows, columns and strings, because the reader allocates memory for them.
    """
    try:
        streams = read_workbook_streams(data)
        return streams is not None and all(map(_has_plausible_sizes, streams))
    except (struct.error, IndexError):
        return False


def read_workbook_streams(data: bytes) -> list[bytes] | None:
    """Return the workbooks of a compound file; None if a chain is broken. Raises ``struct.error`` or ``IndexError``."""
    shift, mini_shift = struct.unpack_from("<HH", data, _SHIFTS_OFFSET)
    if shift not in _SECTOR_SHIFTS or mini_shift != _MINI_SECTOR_SHIFT:
        return None

    size = 1 << shift
    fat_count, first_directory = struct.unpack_from("<II", data, _FAT_COUNT_OFFSET)
    cutoff, first_mini, _mini_count, first_list, _list_count = struct.unpack_from("<5I", data, _CUTOFF_OFFSET)
    if fat_count > len(data) // size + 1:
        return None
    fat = _read_fat(data, size, fat_count, first_list)
    if fat is None:
        return None

    directory = _follow_chain(first_directory, fat)
    mini_fat_sectors = _follow_chain(first_mini, fat)
    if directory is None or mini_fat_sectors is None:
        return None
    mini_fat = [number for sector in mini_fat_sectors for number in _read_sector_numbers(data, sector, size)]

    streams = []
    mini_stream = b""  # holds the streams that are shorter than ``cutoff``
    for entry in _iter_entries(_read_sectors(data, directory, size)):
        if entry.length > len(data):
            return None
        if entry.kind not in (_STREAM, _ROOT) or not entry.length:
            continue

        is_small = entry.kind == _STREAM and entry.length < cutoff
        chain = _follow_chain(entry.first_sector, mini_fat if is_small else fat)
        if chain is None:
            return None
        if entry.kind == _ROOT:
            mini_stream = _read_sectors(data, chain, size)

        if entry.name in ("Workbook", "Book"):
            stream = _read_mini_sectors(mini_stream, chain) if is_small else _read_sectors(data, chain, size)
            streams.append(stream[: entry.length])
    return streams


def _read_fat(data: bytes, size: int, fat_count: int, list_sector: int) -> list[int] | None:
    """Return the table that gives the sector after each sector; None if the list of its own sectors loops."""
    in_header = struct.unpack_from(f"<{_HEADER_FAT_SECTORS}I", data, _HEADER_FAT_OFFSET)
    fat_sectors = [sector for sector in in_header if sector < _SPECIAL]
    seen: set[int] = set()
    while list_sector < _SPECIAL:
        if list_sector in seen:
            return None
        seen.add(list_sector)
        *sectors, list_sector = _read_sector_numbers(data, list_sector, size)
        fat_sectors.extend(sector for sector in sectors if sector < _SPECIAL)

    fat: list[int] = []
    for sector in fat_sectors[:fat_count]:
        fat.extend(_read_sector_numbers(data, sector, size))
    return fat


def _iter_entries(directory: bytes) -> Iterator[_DirectoryEntry]:
    for start in range(0, len(directory) - _ENTRY_SIZE + 1, _ENTRY_SIZE):
        name_length, kind = struct.unpack_from("<HB", directory, start + _NAME_LENGTH_OFFSET)
        first_sector, length = struct.unpack_from("<II", directory, start + _FIRST_SECTOR_OFFSET)
        name = directory[start : start + max(name_length - 2, 0)]  # without its final null character
        yield _DirectoryEntry(name.decode("utf-16-le", "replace"), kind, first_sector, length)


def iter_records(stream: bytes, position: int = 0) -> Iterator[tuple[int, bytes]]:
    """Yield the type and the content of each record of a workbook, from a position on."""
    while position + 4 <= len(stream):
        record, length = struct.unpack_from("<HH", stream, position)
        position += 4 + length
        yield record, stream[position - length : position]


def _has_plausible_sizes(stream: bytes) -> bool:
    for record, content in iter_records(stream):
        if record == _DIMENSIONS and len(content) >= 14:
            first_row, last_row, first_column, last_column = struct.unpack_from("<IIHH", content)
            if last_row > _MAX_ROWS or last_column > _MAX_COLUMNS or first_row > last_row or first_column > last_column:
                return False
        elif record == _TEXTS:
            _use_count, text_count = struct.unpack_from("<II", content)
            if text_count > len(stream):
                return False
    return True


def _read_sectors(data: bytes, chain: Sequence[int], size: int) -> bytes:
    # The header takes the room of one sector.
    return b"".join(data[(sector + 1) * size : (sector + 2) * size] for sector in chain)


def _read_mini_sectors(mini_stream: bytes, chain: Sequence[int]) -> bytes:
    return b"".join(mini_stream[sector * _MINI_SECTOR_SIZE : (sector + 1) * _MINI_SECTOR_SIZE] for sector in chain)


def _read_sector_numbers(data: bytes, sector: int, size: int) -> tuple[int, ...]:
    return struct.unpack_from(f"<{size // 4}I", data, (sector + 1) * size)


def _follow_chain(first: int, following: Sequence[int]) -> list[int] | None:
    """Return the sectors of a chain, or None if it leaves the table or loops."""
    chain: list[int] = []
    seen: set[int] = set()
    while first < _SPECIAL:
        if first in seen or first >= len(following):
            return None
        seen.add(first)
        chain.append(first)
        first = following[first]
    return chain
