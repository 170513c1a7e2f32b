"""Test that photographs of papers are reduced when they are attached, and that other files never are."""

from __future__ import annotations

import io
import random
from pathlib import Path

import pytest
from PIL import Image

from secretariat.application import Application
from secretariat.features.accounts_tab.transaction_list import read_receipt_file
from secretariat.features.association.paper_files import read_paper_file
from secretariat.features.tasks.service import FileAlreadyAttachedError
from tests.helpers.club import create_club
from tests.helpers.families import add_person

ORIENTATION_TAG = 0x0112
TURNED_RIGHT = 6


def write_photo(path: Path, size: tuple[int, int], orientation: int = 1) -> Path:
    """Write a grainy picture, as heavy as a phone's."""
    grain = Image.frombytes("L", (1000, 750), random.Random(1).randbytes(750_000)).resize(size).convert("RGB")
    exif = Image.Exif()
    exif[ORIENTATION_TAG] = orientation
    grain.save(path, "JPEG", quality=95, exif=exif)
    return path


def test_a_photograph_attached_to_a_member_is_reduced_and_upright(app: Application, tmp_path: Path) -> None:
    create_club(app)
    member = add_person(app, "Anne Roux")
    photo = write_photo(tmp_path / "certificat.jpg", (4000, 3000), TURNED_RIGHT)

    (file_id,) = app.tasks.attach_files(member, [photo])

    content = app.tasks.file_content(file_id)
    assert Image.open(io.BytesIO(content)).size == (1800, 2400)
    assert len(content) < photo.stat().st_size / 3
    assert read_receipt_file(photo).content == content
    with pytest.raises(FileAlreadyAttachedError):
        app.tasks.attach_files(member, [photo])


def test_a_small_or_damaged_photograph_and_a_pdf_are_kept_as_they_are(tmp_path: Path) -> None:
    small = write_photo(tmp_path / "small.jpg", (2400, 1800))
    damaged = tmp_path / "damaged.jpg"
    damaged.write_bytes(b"\xff\xd8\xff" + bytes(600_000))
    pdf = tmp_path / "scan.pdf"
    pdf.write_bytes(b"%PDF-1.4" + small.read_bytes())

    for path in (small, damaged, pdf):
        assert read_paper_file(path) == path.read_bytes()
