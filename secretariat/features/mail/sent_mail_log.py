"""Remember on this workstation which e-mails it has sent, so that a copy of the file does not send them again."""

from __future__ import annotations

from contextlib import suppress
from hashlib import sha256
from typing import BinaryIO

from secretariat.core.atomic_write import write_atomically
from secretariat.core.error_trace import suppress_and_log
from secretariat.core.errors import InfrastructureError
from secretariat.core.file_names import ensure_folder
from secretariat.core.user_dirs import sent_mail_log_file

_MAX_LOG_ENTRIES = 20_000

_DISCARDED = b"-"
"""Prefix of a line of the log that cancels an earlier one."""


class SentMailLog:
    """Keep the hashes of the last 20,000 Message-IDs sent from this workstation.

    File errors are ignored: the outbox is then the only record.
    """

    def __init__(self) -> None:
        self._file = sent_mail_log_file()
        lines = list[bytes]()
        with suppress(OSError, InfrastructureError):
            ensure_folder(self._file.parent)
            lines = self._file.read_bytes().splitlines(keepends=True)
            if len(lines) > 2 * _MAX_LOG_ENTRIES:
                with write_atomically(self._file) as shorter:
                    shorter.write_bytes(b"".join(lines[-_MAX_LOG_ENTRIES:]))

        self._lines: set[bytes] = set()
        for line in lines:
            if line.startswith(_DISCARDED):
                self._lines.discard(line.removeprefix(_DISCARDED))
            else:
                self._lines.add(line)
        self._stream: BinaryIO | None = None

    def close(self) -> None:
        """Close the log file. Writes are unbuffered, so every id is already saved."""
        if self._stream is not None:
            with suppress(OSError):
                self._stream.close()

    def __contains__(self, message_id: str) -> bool:
        return _hash_line(message_id) in self._lines

    def add(self, message_id: str) -> None:
        """Record that the e-mail with this ``Message-ID`` is about to leave."""
        self._append(_hash_line(message_id))

    def discard(self, message_id: str) -> None:
        """Record that an e-mail has certainly not left."""
        self._append(_DISCARDED + _hash_line(message_id))

    def _append(self, line: bytes) -> None:
        with suppress_and_log("a sent e-mail was not noted on this computer", OSError):
            self._stream = self._stream or self._file.open("ab", buffering=0)
            self._stream.write(line)


def _hash_line(message_id: str) -> bytes:
    return sha256(message_id.encode()).hexdigest()[:24].encode() + b"\n"
