"""Write files atomically, and turn disk errors into messages for the user."""

from __future__ import annotations

import errno
import os
import shutil
import sys
import time
from collections.abc import Iterator
from contextlib import contextmanager, suppress
from pathlib import Path
from uuid import uuid4

from secretariat.core.errors import InfrastructureError
from secretariat.core.i18n import N_
from secretariat.core.lock_preserving_file_reads import check_not_database
from secretariat.core.tempfiles import register_temp_path

_FULL = N_("“{name}” was not saved because the disk is full. Free some space, then try again.")
_NO_FOLDER = N_("“{name}” was not saved because the folder “{folder}” does not exist. Choose another folder.")
_OPEN_ELSEWHERE = N_("“{name}” is open in another program or write-protected. Close it or choose another name.")
_NO_RIGHT = N_("Nothing can be written in the folder “{folder}”: “{name}” was not written. Choose another folder.")
_TOO_LONG = N_("The name “{name}” is too long in the folder “{folder}”. Choose a shorter name or another folder.")
_OTHERWISE = N_("“{name}” could not be saved ({reason}). Choose another folder.")

_ACCESS_ERRNOS = frozenset(
    (errno.EACCES, errno.EPERM, errno.EROFS, errno.EBUSY, errno.ETXTBSY, errno.EISDIR, errno.EEXIST)
)
_LONGEST_PLAIN_PATH = 248  # legacy Windows limit, leaving space for an 8.3 file name
_REPLACE_ATTEMPTS = 5


@contextmanager
def write_atomically(target: Path, *, kind: type[InfrastructureError] = InfrastructureError) -> Iterator[Path]:
    """Yield a temporary path that replaces ``target`` if the block succeeds and is deleted otherwise.

    Raises ``kind`` on a disk error, leaving the target untouched, and ``UserError`` if the target is a database.
    """
    check_not_database(target)

    partial: Path | None = None
    try:
        # Not tempfile: on Windows it mistakes a denied access for a name in use, and may try two billion names.
        path = target.parent / f".{target.stem[:40]}-{uuid4().hex[:8]}{target.suffix[:20]}"
        os.close(os.open(path, os.O_CREAT | os.O_EXCL | os.O_WRONLY, 0o600))
        partial = register_temp_path(path)
        yield partial

        if target.exists() and not os.access(target, os.W_OK):
            raise PermissionError(errno.EACCES, os.strerror(errno.EACCES), str(target))
        _apply_default_permissions(partial)
        replace_file(partial, target)
    except OSError as error:
        if partial is None and error.errno in _ACCESS_ERRNOS:  # os.access does not see Windows' access lists
            raise kind(_NO_RIGHT, name=target.name, folder=str(target.parent)) from error
        raise build_write_error(error, target, kind=kind) from error
    finally:
        if partial is not None:
            with suppress(OSError):
                partial.unlink(missing_ok=True)


@contextmanager
def make_folder_beside(partial: Path) -> Iterator[Path]:
    """Yield a private work folder beside a temporary file, and delete it afterwards. Raises ``OSError``."""
    folder = register_temp_path(partial.with_name(f"{partial.stem}-{uuid4().hex[:8]}"))
    folder.mkdir(0o700)
    try:
        yield folder
    finally:
        shutil.rmtree(folder, ignore_errors=True)


def replace_file(file: Path, target: Path) -> None:
    """Move a finished file over its target. Raises ``OSError``.

    Retries on Windows, where a virus scanner may briefly lock a new file.
    """
    for attempt in range(1, _REPLACE_ATTEMPTS + 1):
        try:
            os.replace(file, target)
        except PermissionError:
            if sys.platform != "win32" or attempt == _REPLACE_ATTEMPTS:
                raise
            time.sleep(0.05 * 2**attempt)
        else:
            return


def build_write_error(
    error: OSError, target: Path, *, kind: type[InfrastructureError] = InfrastructureError
) -> InfrastructureError:
    """Convert an ``OSError`` from writing ``target`` into an error with advice for the user."""
    message = _choose_message(error, target)
    reason = error.strerror or type(error).__name__
    return kind(message, name=target.name, folder=str(target.parent), reason=reason)


def _choose_message(error: OSError, target: Path) -> str:
    if error.errno in (errno.ENOSPC, getattr(errno, "EDQUOT", errno.ENOSPC)):
        return _FULL
    if error.errno == errno.ENAMETOOLONG:
        return _TOO_LONG
    if error.errno in (errno.ENOENT, errno.ENOTDIR):
        # Windows reports a path that is too long as not found.
        is_long = len(str(target.absolute())) > _LONGEST_PLAIN_PATH and target.parent.is_dir()
        return _TOO_LONG if is_long else _NO_FOLDER
    if error.errno in _ACCESS_ERRNOS:
        return _OPEN_ELSEWHERE if _exists(target) and os.access(target.parent, os.W_OK) else _NO_RIGHT
    return _OTHERWISE


def _exists(target: Path) -> bool:
    try:
        return target.exists()
    except OSError:
        return False


def _apply_default_permissions(path: Path) -> None:
    """Give a temporary file the permissions of an ordinary new file (it is private while it is written)."""
    if os.name == "posix":
        # The mask can only be read by setting it.
        mask = os.umask(0)
        os.umask(mask)
        path.chmod(0o666 & ~mask)
