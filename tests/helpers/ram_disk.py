"""Locate a RAM disk for test files and servers."""

from __future__ import annotations

import os
import shutil
from pathlib import Path

_RAM_DISK = Path("/dev/shm")
_MIN_FREE_BYTES = 4 << 30


def find_ram_disk() -> Path | None:
    """Return the RAM disk folder, or None if it is missing or too small."""
    is_writable = os.name == "posix" and os.access(_RAM_DISK, os.W_OK)
    return _RAM_DISK if is_writable and shutil.disk_usage(_RAM_DISK).free > _MIN_FREE_BYTES else None
