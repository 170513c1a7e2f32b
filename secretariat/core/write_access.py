"""Check whether a file or folder may be written, without changing it."""

from __future__ import annotations

import os
import sys
from pathlib import Path

_FILE_WRITE_DATA = 0x2  # on a folder, the right to add a file
_FILE_SHARE_ALL = 0x7
_FILE_FLAG_BACKUP_SEMANTICS = 0x02000000  # required to open a folder
_ERROR_ACCESS_DENIED = 5
_ERROR_WRITE_PROTECT = 19


def is_writable(path: Path) -> bool:
    """Return whether the user may write to a file, or create files in a folder. Safe on an open database."""
    if not os.access(path, os.W_OK):
        return False
    # On Windows, os.access ignores access lists. Elsewhere it is enough, and closing a file would drop SQLite's locks.
    if sys.platform == "win32":
        import _winapi

        try:
            handle = _winapi.CreateFile(
                str(path), _FILE_WRITE_DATA, _FILE_SHARE_ALL, 0, _winapi.OPEN_EXISTING, _FILE_FLAG_BACKUP_SEMANTICS, 0
            )
        except OSError as error:
            # A file that a virus scanner holds for a moment is not write-protected.
            return error.winerror not in (_ERROR_ACCESS_DENIED, _ERROR_WRITE_PROTECT)
        _winapi.CloseHandle(handle)
    return True
