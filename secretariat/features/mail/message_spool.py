"""Keep the messages of a mailing in an anonymous temporary file until they are queued."""

from __future__ import annotations

import os
import pickle
import weakref
from collections.abc import Iterator
from tempfile import TemporaryFile
from typing import Any

from secretariat.core.encryption import EncryptionKey, decrypt_bytes, encrypt_bytes, has_keys
from secretariat.core.errors import InfrastructureError
from secretariat.core.i18n import N_


class MessageSpool:
    """Store packed messages on disk, and read them back in order.

    While a protected association is open, they are encrypted with a key that is never stored.
    Raises ``InfrastructureError`` if the disk is full.
    """

    def __init__(self) -> None:
        self._file = TemporaryFile(buffering=0)  # noqa: SIM115  # it lives as long as the spool
        weakref.finalize(self, self._file.close)
        self._key = EncryptionKey.generate() if has_keys() else None
        self._extents: list[tuple[int, int]] = []  # (offset, size) of each message

    def append(self, message: Any) -> None:
        """Write a message after the others."""
        data = encrypt_bytes(pickle.dumps(message, pickle.HIGHEST_PROTOCOL), self._key)
        offset = self._file.seek(0, os.SEEK_END)
        written = 0
        try:
            while written < len(data):
                written += self._file.write(data[written:])
        except OSError as error:
            raise InfrastructureError(
                N_("There is not enough disk space to read this list. Free some space, then try again.")
            ) from error
        self._extents.append((offset, written))

    def __iter__(self) -> Iterator[Any]:
        for offset, size in self._extents:
            self._file.seek(offset)
            data = decrypt_bytes(self._file.read(size), self._key)
            yield pickle.loads(data)  # safe: only this object writes to the file

    def __len__(self) -> int:
        return len(self._extents)
