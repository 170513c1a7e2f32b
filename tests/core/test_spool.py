"""Values that wait on the disk."""

from __future__ import annotations

import errno
import io

import pytest

from secretariat.core.disk_backed_map import DiskBackedMap
from secretariat.core.errors import InfrastructureError


class FullDisk(io.BytesIO):
    def write(self, _data: object) -> int:
        raise OSError(errno.ENOSPC, "No space left on device")


def test_a_full_disk_is_told_in_a_sentence_and_nothing_is_kept_half(monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr("secretariat.core.disk_backed_map.TemporaryFile", lambda **_how: FullDisk())
    spool: DiskBackedMap[str] = DiskBackedMap()
    with pytest.raises(InfrastructureError, match="Libérez de la place"):
        spool[1] = "Aubert"
    assert 1 not in spool
