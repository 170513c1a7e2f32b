"""Test the mark « downloaded from the internet » on stored documents that are written to disk."""

from __future__ import annotations

from pathlib import Path

import pytest

from secretariat.core import untrusted_files
from secretariat.ui.open_external import write_temporary_copy

pytestmark = pytest.mark.quick


@pytest.fixture(autouse=True)
def _as_on_windows(monkeypatch: pytest.MonkeyPatch) -> None:
    """Write the mark on any system: on NTFS its name is a stream, on Linux an ordinary file."""
    monkeypatch.setattr(untrusted_files, "_IS_WINDOWS", True)


def test_opened_attachment_is_marked_as_downloaded() -> None:
    copy = write_temporary_copy("Budget.xlsm", b"macros")
    assert copy.read_bytes() == b"macros"
    try:
        Path(f"{copy}:trial").write_bytes(b"")
    except OSError:
        pytest.skip("this disk has no alternate data streams")
    assert Path(f"{copy}:Zone.Identifier").read_bytes() == b"[ZoneTransfer]\r\nZoneId=3\r\n"


def test_document_is_written_although_the_mark_cannot_be(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    def refuse(*_arguments: object) -> None:
        raise OSError(22, "The filename, directory name, or volume label syntax is incorrect")

    monkeypatch.setattr(untrusted_files, "open", refuse, raising=False)
    untrusted_files.write_untrusted_file(tmp_path / "Budget.xlsm", b"macros")
    assert (tmp_path / "Budget.xlsm").read_bytes() == b"macros"
