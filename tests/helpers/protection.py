"""Provide what tests of protected associations share: cheap passwords, and a byte search of folders."""

from __future__ import annotations

import re
from collections.abc import Collection, Iterator
from pathlib import Path

import pytest

from secretariat.core import key_storage
from secretariat.core.encryption import forget_keys

PASSWORD = "la cloche de l’été"


@pytest.fixture
def quick_passwords(monkeypatch: pytest.MonkeyPatch) -> Iterator[None]:
    """Make scrypt cheap, and start and end without any key."""
    monkeypatch.setattr(key_storage, "_SCRYPT_COST", 2**8)
    forget_keys()
    yield
    forget_keys()


def find_readable_files(folder: Path, texts: Collection[str]) -> set[str]:
    """Return the relative paths of the files whose bytes or name hold one of the texts, in UTF-8 or UTF-16."""
    needles = {text.encode(encoding) for text in texts for encoding in ("utf-8", "utf-16-le", "utf-16-be")}
    # A text can only lie in a long enough run of the bytes that the texts use, and encrypted files have few such runs.
    alphabet = re.escape(bytes(set(b"".join(needles))))
    possible_text = re.compile(b"[%b]{%d,}" % (alphabet, min(map(len, needles))))

    readable = set()
    for file in folder.rglob("*"):
        content = file.name.encode() + (file.read_bytes() if file.is_file() else b"")
        runs = b"\xff".join(set(possible_text.findall(content)))
        if any(needle in runs for needle in needles):
            readable.add(file.relative_to(folder).as_posix())
    return readable
