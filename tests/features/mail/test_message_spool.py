"""The temporary file that holds a mailing until it is queued."""

from __future__ import annotations

import errno
import io

import pytest

from secretariat.core.errors import InfrastructureError
from secretariat.features.mail.message_spool import MessageSpool


class FullDisk(io.BytesIO):
    def write(self, _data: object) -> int:
        raise OSError(errno.ENOSPC, "No space left on device")


def test_a_full_disk_is_told_in_a_sentence_and_nothing_is_kept_half(monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr("secretariat.features.mail.message_spool.TemporaryFile", lambda **_how: FullDisk())
    spool = MessageSpool()
    with pytest.raises(InfrastructureError, match="Libérez de la place"):
        spool.append("Aubert")
    assert list(spool) == []
