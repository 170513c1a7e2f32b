"""Validate a legacy Office file before reading it: a broken sector chain would hang the workbook reader."""

from __future__ import annotations

import struct
from collections.abc import Sequence

_SPECIAL = 0xFFFFFFFA
_ENTRY_SIZE = 128
_HEADER_FAT_SECTORS = 109
_MINI_SECTOR_SIZE = 64
_STREAM = 2
_ROOT = 5
_DIMENSIONS = 0x0200
_TEXTS = 0x00FC
_MAX_ROWS = 65_536
_MAX_COLUMNS = 256


def is_safe_ole_file(data: bytes) -> bool:
    """Return whether a compound file (MS-CFB) is safe to open.

    Every sector chain must end within the file, and the workbook records (MS-XLS) must declare plausible numbers of
    rows, columns and strings, because the reader allocates memory for them.
    """
    try:
        return _check(data)
    except (struct.error, IndexError):
        return False


def _check(data: bytes) -> bool:
    shift, mini_shift = struct.unpack_from("<HH", data, 30)
    if shift not in (9, 12) or mini_shift != 6:
        return False
    size = 1 << shift
    fat_count = struct.unpack_from("<I", data, 44)[0]
    first_directory = struct.unpack_from("<I", data, 48)[0]
    cutoff, first_mini, _mini_count, first_list, _list_count = struct.unpack_from("<5I", data, 56)
    if fat_count > len(data) // size + 1:
        return False

    fat_sectors = [sector for sector in struct.unpack_from(f"<{_HEADER_FAT_SECTORS}I", data, 76) if sector < _SPECIAL]
    seen: set[int] = set()
    while first_list < _SPECIAL:
        if first_list in seen:
            return False
        seen.add(first_list)
        *sectors, following = _read_sector_numbers(data, first_list, size)
        fat_sectors.extend(sector for sector in sectors if sector < _SPECIAL)
        first_list = following
    fat: list[int] = []
    for sector in fat_sectors[:fat_count]:
        fat.extend(_read_sector_numbers(data, sector, size))

    directory = _follow_chain(first_directory, fat)
    mini_fat_sectors = _follow_chain(first_mini, fat)
    if directory is None or mini_fat_sectors is None:
        return False
    mini_fat = [number for sector in mini_fat_sectors for number in _read_sector_numbers(data, sector, size)]
    entries = b"".join(_read_sector(data, sector, size) for sector in directory)
    mini_stream = b""
    for start in range(0, len(entries) - _ENTRY_SIZE + 1, _ENTRY_SIZE):
        kind = entries[start + 66]
        first, length = struct.unpack_from("<II", entries, start + 116)
        if length > len(data):
            return False
        if kind not in (_STREAM, _ROOT) or not length:
            continue
        is_small = kind == _STREAM and length < cutoff
        chain = _follow_chain(first, mini_fat if is_small else fat)
        if chain is None:
            return False
        if kind == _ROOT:
            mini_stream = b"".join(_read_sector(data, sector, size) for sector in chain)
        name_length = struct.unpack_from("<H", entries, start + 64)[0]
        if entries[start : start + max(name_length - 2, 0)].decode("utf-16-le", "replace") in ("Workbook", "Book"):
            if is_small:
                stream = b"".join(
                    mini_stream[sector * _MINI_SECTOR_SIZE : (sector + 1) * _MINI_SECTOR_SIZE] for sector in chain
                )
            else:
                stream = b"".join(_read_sector(data, sector, size) for sector in chain)
            if not _has_plausible_sizes(stream[:length]):
                return False
    return True


def _has_plausible_sizes(stream: bytes) -> bool:
    position = 0
    end = len(stream)
    while position + 4 <= end:
        record, length = struct.unpack_from("<HH", stream, position)
        if record == _DIMENSIONS and length >= 14:
            first_row, last_row, first_column, last_column = struct.unpack_from("<IIHH", stream, position + 4)
            if last_row > _MAX_ROWS or last_column > _MAX_COLUMNS or first_row > last_row or first_column > last_column:
                return False
        elif record == _TEXTS and struct.unpack_from("<I", stream, position + 8)[0] > end:
            return False
        position += 4 + length
    return True


def _read_sector(data: bytes, sector: int, size: int) -> bytes:
    return data[(sector + 1) * size : (sector + 2) * size]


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
