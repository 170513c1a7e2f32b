"""What would fill the memory waits in a file without a name, which nobody else reads or writes."""

from __future__ import annotations

import os
import pickle
import weakref
from collections.abc import Iterator, Mapping
from tempfile import TemporaryFile
from threading import Lock
from typing import TypeVar

from secretariat.base.errors import EnvironmentFault
from secretariat.base.i18n import N_

T = TypeVar("T")


class Spool(Mapping[int, T]):
    """Values by number; each look gives a copy, so what is changed has to be put back. Raises ``EnvironmentFault``."""

    def __init__(self) -> None:
        self._file = TemporaryFile(buffering=0)  # noqa: SIM115  # it lives as long as the values
        weakref.finalize(self, self._file.close)
        self._using = Lock()
        self._places: dict[int, tuple[int, int]] = {}

    def __setitem__(self, key: int, value: T) -> None:
        data = pickle.dumps(value, pickle.HIGHEST_PROTOCOL)
        with self._using:
            place, written = self._file.seek(0, os.SEEK_END), 0
            try:
                while written < len(data):
                    written += self._file.write(data[written:])
            except OSError as error:
                raise EnvironmentFault(
                    N_("The disk of this computer is too full for so long a list: make room, then try again.")
                ) from error
        self._places[key] = place, written

    def __getitem__(self, key: int) -> T:
        place, size = self._places[key]
        with self._using:
            self._file.seek(place)
            data = self._file.read(size)
        found: T = pickle.loads(data)  # what this very object wrote
        return found

    def __contains__(self, key: object) -> bool:
        return key in self._places

    def __iter__(self) -> Iterator[int]:
        return iter(self._places)

    def __len__(self) -> int:
        return len(self._places)
