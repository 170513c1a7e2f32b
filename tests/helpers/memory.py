"""Where tests keep their files and servers in memory."""

from __future__ import annotations

import os
import shutil
from pathlib import Path

_MEMORY, _ROOM = Path("/dev/shm"), 4 << 30


def memory_folder() -> Path | None:
    """The system's folder in memory, if there is one with room for all that the tests write."""
    is_there = os.name == "posix" and os.access(_MEMORY, os.W_OK)
    return _MEMORY if is_there and shutil.disk_usage(_MEMORY).free > _ROOM else None
