"""The numbers of the e-mails that left this seat, kept outside every file: a copy that is put back does not know."""

from __future__ import annotations

from contextlib import suppress
from hashlib import sha256
from typing import BinaryIO

from secretariat.base.errors import EnvironmentFault
from secretariat.base.folders import sent_notes
from secretariat.base.paths import ensure_folder
from secretariat.base.writing import replacing

_KEPT = 20_000


class Sent:
    """The last twenty thousand, by their digests. Where they cannot be read or kept, the outbox alone remembers."""

    def __init__(self) -> None:
        self._file, known = sent_notes(), list[bytes]()
        with suppress(OSError, EnvironmentFault):
            ensure_folder(self._file.parent)
            known = self._file.read_bytes().splitlines(keepends=True)
            if len(known) > 2 * _KEPT:
                with replacing(self._file) as shorter:
                    shorter.write_bytes(b"".join(known[-_KEPT:]))
        self._known = set(known)
        self._notes: BinaryIO | None = None

    def close(self) -> None:
        """Let go of the file; each number is in it already."""
        if self._notes is not None:
            with suppress(OSError):
                self._notes.close()

    def __contains__(self, number: str) -> bool:
        return _line(number) in self._known

    def add(self, number: str) -> None:
        """A server took the e-mail of this ``Message-ID``, or may have."""
        with suppress(OSError):
            self._notes = self._notes or self._file.open("ab", buffering=0)
            self._notes.write(_line(number))


def _line(number: str) -> bytes:
    return sha256(number.encode()).hexdigest()[:24].encode() + b"\n"
