"""The numbers of the e-mails that left this seat, kept outside every file: a copy that is put back does not know."""

from __future__ import annotations

from contextlib import suppress
from hashlib import sha256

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

    def __contains__(self, number: str) -> bool:
        return _line(number) in self._known

    def add(self, number: str) -> None:
        """A server took the e-mail of this ``Message-ID``, or may have."""
        with suppress(OSError), self._file.open("ab") as notes:
            notes.write(_line(number))


def _line(number: str) -> bytes:
    return sha256(number.encode()).hexdigest()[:24].encode() + b"\n"
