"""Keep large amounts of data in a private anonymous temporary file instead of memory."""

from __future__ import annotations

import os
import pickle
import weakref
from collections.abc import Iterator, Mapping
from tempfile import TemporaryFile
from threading import Lock
from typing import TypeVar

from secretariat.core.encryption import EncryptionKey, decrypt_bytes, encrypt_bytes, has_keys
from secretariat.core.errors import InfrastructureError
from secretariat.core.i18n import N_

T = TypeVar("T")


class DiskBackedMap(Mapping[int, T]):
    """Map integers to values pickled on disk. Reads return copies, so changed values must be stored again.

    While a protected association is open, they are encrypted with a key that is never stored.
    Raises ``InfrastructureError`` if the disk is full.
    """

    def __init__(self) -> None:
        self._file = TemporaryFile(buffering=0)  # noqa: SIM115  # it lives as long as the values
        weakref.finalize(self, self._file.close)
        self._lock = Lock()
        self._key = EncryptionKey.generate() if has_keys() else None
        self._extents: dict[int, tuple[int, int]] = {}

    def __setitem__(self, key: int, value: T) -> None:
        data = encrypt_bytes(pickle.dumps(value, pickle.HIGHEST_PROTOCOL), self._key)
        with self._lock:
            offset = self._file.seek(0, os.SEEK_END)
            written = 0
            try:
                while written < len(data):
                    written += self._file.write(data[written:])
            except OSError as error:
                raise InfrastructureError(
                    N_("There is not enough disk space to read this list. Free some space, then try again.")
                ) from error
        self._extents[key] = offset, written

    def __getitem__(self, key: int) -> T:
        offset, size = self._extents[key]
        with self._lock:
            self._file.seek(offset)
            data = self._file.read(size)
        value: T = pickle.loads(decrypt_bytes(data, self._key))  # safe: only this object writes to the file
        return value

    def __contains__(self, key: object) -> bool:
        return key in self._extents

    def __iter__(self) -> Iterator[int]:
        return iter(self._extents)

    def __len__(self) -> int:
        return len(self._extents)
