"""Keep a note beside an open file, so that a second computer never writes to it.

SQLite's WAL needs memory that all writers share. The processes of one computer do share it, and so share the note.

See docs/design/sharing.md#missing-actions.
"""

from __future__ import annotations

import errno
import hashlib
import json
import os
import platform
import time
from contextlib import suppress
from datetime import datetime, tzinfo
from pathlib import Path

from secretariat.core.clock import read_system_time
from secretariat.core.encryption import KeyRequiredError, decrypt_bytes, encrypt_bytes
from secretariat.core.error_trace import suppress_and_log
from secretariat.core.errors import InfrastructureError
from secretariat.core.i18n import N_, _
from secretariat.core.locale_formatting import format_day_month, format_time
from secretariat.core.unsafe_locations import detect_location_risk
from secretariat.core.user_dirs import versions_root
from secretariat.db.errors import ReadOnlyError
from secretariat.db.raw_sqlite import read_file_key

_DIGEST_SIZE = 16
_MAX_SIZE = 4_096
_MAX_NAME_LENGTH = 80
_HEADER_SIZE = 3 * _DIGEST_SIZE  # a note starts with the digests of ``_identify_computer``
WRITE_PROTECTED_MESSAGE = N_(
    "You can only read: “{name}” is write-protected. To change it, copy it to your documents and open the copy."
)


class FileInUseError(ReadOnlyError):
    """Raised when someone is working in the association on another computer."""

    since: datetime | None = None


def build_busy_error(
    name: str, since: datetime, now: datetime | None = None, zone: tzinfo | None = None
) -> FileInUseError:
    """Say who is working and since when, with the date unless it is today; ``zone`` defaults to the computer's."""
    since = since.astimezone(zone)
    hour = format_time(since.time())
    if since.date() == (now or read_system_time()).astimezone(zone).date():
        error = FileInUseError(N_("{name} has been working in this file since {time}."), name=name, time=hour)
    else:
        message = N_("{name} has been working in this file since {day} at {time}.")
        error = FileInUseError(message, name=name, day=format_day_month(since.date()), time=hour)
    error.since = since
    return error


def get_note_file(file: Path) -> Path:
    return Path(f"{os.path.realpath(file)}-lock")


def _identify_computer(note: Path) -> list[bytes]:
    """Return digests of the host's name, of the path by which it reaches the file, and of the user's data folder."""
    names = platform.node(), os.path.normcase(note), str(versions_root())
    return [hashlib.sha256(os.fsencode(name)).hexdigest()[:_DIGEST_SIZE].encode() for name in names]


def _read_note(note: Path) -> bytes:
    """Return the content of a note; empty if there is none, or if a crash left it unwritten."""
    with suppress(OSError):
        if note.is_file():
            with note.open("rb") as stream:
                content = stream.read(_MAX_SIZE)
            return content if len(content) > _HEADER_SIZE and content[:_HEADER_SIZE].isalnum() else b""
    return b""


def find_other_writer(file: Path) -> FileInUseError | None:
    """Return the error that says who works in a file on another computer, or None."""
    note = get_note_file(file)
    return _parse_other_writer(note, _read_note(note))


def check_no_other_writer(file: Path) -> None:
    """Raise ``InfrastructureError`` if another computer works in a file that is about to be replaced."""
    if error := find_other_writer(file):
        raise InfrastructureError(error.message, **error.values)


def _parse_other_writer(note: Path, content: bytes) -> FileInUseError | None:
    host, path, home = (content[start : start + _DIGEST_SIZE] for start in range(0, _HEADER_SIZE, _DIGEST_SIZE))
    own_host, own_path, own_home = _identify_computer(note)
    # Computers may have the same name, and the path of a share or of a synchronised folder is often the same for all.
    is_this_computer = host == own_host and (home == own_home or (path == own_path and not detect_location_risk(note)))
    if not content or is_this_computer:
        return None

    try:
        name, since = json.loads(decrypt_bytes(content[_HEADER_SIZE:]))
        return build_busy_error(" ".join(name.split())[:_MAX_NAME_LENGTH] or "?", datetime.fromisoformat(since))
    except (ValueError, TypeError, AttributeError, OverflowError, OSError, KeyRequiredError):
        return FileInUseError(N_("{name} is working in this file."), name=_("Someone else"))


class WriterNote:
    """Hold this computer's right to write to a file."""

    def __init__(self, file: Path, name: str, since: datetime) -> None:
        self._file = file
        self._note = get_note_file(file)
        self._text = json.dumps([name, since.isoformat()]).encode()
        self._content = b""
        self.is_new = False  # there was no note before this one

    def claim(self, *, takes_over: bool = False) -> ReadOnlyError | None:
        """Write the note, or return why this computer may only read. Raises ``KeyRequiredError``."""
        self._content = b"".join(_identify_computer(self._note)) + encrypt_bytes(self._text, read_file_key(self._file))
        try:
            try:
                self._write("xb")
                self.is_new = True
            except FileExistsError:
                if not _read_note(self._note):
                    time.sleep(0.2)  # another computer may be writing it
                if not takes_over and (error := find_other_writer(self._file)):
                    return error
                self._write("r+b")
        except OSError as error:  # on a full disk, the user must still be able to open her file
            if error.errno in (errno.EACCES, errno.EPERM, errno.EROFS):
                return ReadOnlyError(WRITE_PROTECTED_MESSAGE, name=self._file.name)
        return None

    def _write(self, mode: str) -> None:
        with self._note.open(mode) as stream:  # in place, so that the note is never missing or empty meanwhile
            stream.write(self._content)
            stream.truncate()
        with suppress(OSError):
            self._note.chmod(self._file.stat().st_mode & 0o666)

    def find_successor(self) -> FileInUseError | None:
        """Return who has taken the file over, or None. A note that has disappeared is written again."""
        content = _read_note(self._note)
        if not content and os.path.exists(self._file):
            with suppress_and_log("the writer's note was not restored", OSError):
                self._write("xb")
        return None if content == self._content else _parse_other_writer(self._note, content)

    def remove(self) -> None:
        """Remove the note, unless it is another computer's."""
        if find_other_writer(self._file) is None:
            with suppress_and_log("the writer's note was not removed", OSError):
                self._note.unlink()
