"""Test the temporary file that holds a mailing until it is queued."""

from __future__ import annotations

import errno
import io

import pytest

from secretariat.core.errors import InfrastructureError
from secretariat.features.mail.message_spool import MessageSpool


class FullDisk(io.BytesIO):
    def write(self, _data: object) -> int:
        raise OSError(errno.ENOSPC, "No space left on device")


def test_a_full_disk_raises_a_readable_error_and_leaves_the_spool_empty(monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr("secretariat.features.mail.message_spool.TemporaryFile", lambda **_options: FullDisk())
    spool = MessageSpool()
    with pytest.raises(InfrastructureError, match="Libérez de la place"):
        spool.append("Aubert")
    assert list(spool) == []
