"""Log the ids of sent e-mails outside the database, so that restoring a backup does not send them again."""

from __future__ import annotations

from contextlib import suppress
from hashlib import sha256
from typing import BinaryIO

from secretariat.core.atomic_write import write_atomically
from secretariat.core.errors import InfrastructureError
from secretariat.core.file_names import ensure_folder
from secretariat.core.user_dirs import sent_mail_log_file

_MAX_ENTRIES = 20_000


class SentMailLog:
    """Keep the hashes of the last 20,000 Message-IDs sent from this workstation.

    File errors are ignored: the outbox is then the only record.
    """

    def __init__(self) -> None:
        self._file, lines = sent_mail_log_file(), list[bytes]()
        with suppress(OSError, InfrastructureError):
            ensure_folder(self._file.parent)
            lines = self._file.read_bytes().splitlines(keepends=True)
            if len(lines) > 2 * _MAX_ENTRIES:
                with write_atomically(self._file) as shorter:
                    shorter.write_bytes(b"".join(lines[-_MAX_ENTRIES:]))
        self._lines = set(lines)
        self._stream: BinaryIO | None = None

    def close(self) -> None:
        """Close the log file. Writes are unbuffered, so every id is already saved."""
        if self._stream is not None:
            with suppress(OSError):
                self._stream.close()

    def __contains__(self, message_id: str) -> bool:
        return _hash_line(message_id) in self._lines

    def add(self, message_id: str) -> None:
        """Record that a server accepted, or may have accepted, the e-mail with this ``Message-ID``."""
        with suppress(OSError):
            self._stream = self._stream or self._file.open("ab", buffering=0)
            self._stream.write(_hash_line(message_id))


def _hash_line(message_id: str) -> bytes:
    return sha256(message_id.encode()).hexdigest()[:24].encode() + b"\n"
