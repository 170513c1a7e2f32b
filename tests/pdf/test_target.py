"""Test that a PDF is written whole or not at all, with a clear error when the disk refuses."""

from __future__ import annotations

import errno
import os
from pathlib import Path

import pytest

from secretariat.pdf.atomic_file_output import PdfWriteError, open_pdf_output

pytestmark = pytest.mark.quick


def test_missing_folder_is_reported(tmp_path: Path) -> None:
    with pytest.raises(PdfWriteError, match="n’existe pas"), open_pdf_output(tmp_path / "nowhere" / "a.pdf"):
        pass


@pytest.mark.parametrize(
    ("number", "message"),
    [
        (errno.ENOSPC, "disque est plein"),
        (errno.EACCES, "ouvert dans un autre programme"),
        (errno.EIO, "pas pu être enregistré"),
    ],
)
def test_disk_error_is_explained_and_leaves_the_existing_file(tmp_path: Path, number: int, message: str) -> None:
    target = tmp_path / "a.pdf"
    target.write_bytes(b"before")

    def write_half() -> None:
        with open_pdf_output(target) as file:
            file.write(b"half")
            raise OSError(number, os.strerror(number))

    with pytest.raises(PdfWriteError, match=message):
        write_half()
    assert target.read_bytes() == b"before"
    assert list(tmp_path.iterdir()) == [target]


def test_file_open_in_another_program_is_reported_and_kept(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    def failing_replace(source: Path, target: Path) -> None:
        raise PermissionError(errno.EACCES, "sharing violation")

    target = tmp_path / "a.pdf"
    target.write_bytes(b"before")
    monkeypatch.setattr(os, "replace", failing_replace)
    with pytest.raises(PdfWriteError, match=r"a\.pdf.» est ouvert dans un autre"), open_pdf_output(target) as file:
        file.write(b"x")
    assert [file.read_bytes() for file in tmp_path.iterdir()] == [b"before"]


def test_folder_with_the_name_of_the_file_is_refused(tmp_path: Path) -> None:
    (tmp_path / "a.pdf").mkdir()
    with pytest.raises(PdfWriteError), open_pdf_output(tmp_path / "a.pdf") as file:
        file.write(b"x")


def test_programming_error_is_not_turned_into_a_write_error(tmp_path: Path) -> None:
    with pytest.raises(ValueError, match="ours"), open_pdf_output(tmp_path / "a.pdf"):
        raise ValueError("ours")
    assert list(tmp_path.iterdir()) == []
