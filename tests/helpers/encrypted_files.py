"""Encrypt the files of tests, and look inside them."""

from __future__ import annotations

import os
import shutil
import sys
from datetime import UTC, datetime
from pathlib import Path

import pytest
from cryptography.hazmat.primitives.ciphers import Cipher, algorithms, modes

from secretariat.core.encryption import EncryptionKey, is_encryption_available
from secretariat.db.file_encryption import change_file_key
from secretariat.db.raw_sqlite import read_file_key

PAGE_SIZE = 4_096
_RESERVED_BYTES = 80  # at the end of each page, starting with its initialisation vector
_VECTOR_BYTES = 16
FILE_KINDS = ("plain", "encrypted")
needs_sqlcipher = pytest.mark.skipif(not is_encryption_available(), reason="sqlcipher3 has no wheel for this Python")


def encrypt_file(file: Path) -> EncryptionKey:
    """Put a closed file under a new key, which this process then knows. Skips the test without SQLCipher."""
    pytest.importorskip("sqlcipher3")
    key = EncryptionKey.generate()
    change_file_key(file, key, now=datetime(2027, 1, 1, tzinfo=UTC), actor="Marie", workstation="PC")
    return key


def protect_then_hide_sqlcipher(file: Path, monkeypatch: pytest.MonkeyPatch) -> EncryptionKey:
    """Encrypt a closed file, then make SQLCipher impossible to import."""
    if is_encryption_available():
        key = encrypt_file(file)
    else:  # without the library, nothing tells an encrypted file from noise after the name of its key
        key = EncryptionKey.generate()
        file.write_bytes(key.identifier + os.urandom(file.stat().st_size - len(key.identifier)))

    monkeypatch.setitem(sys.modules, "sqlcipher3", None)
    monkeypatch.delitem(sys.modules, "secretariat.db.sqlcipher_connection", raising=False)
    return key


def copy_as(source: Path, target: Path, kind: str) -> Path:
    """Copy a closed plain file, and encrypt the copy for the kind "encrypted"."""
    shutil.copy(source, target)
    if kind == "encrypted":
        encrypt_file(target)
    return target


def read_clear_pages(file: Path) -> bytes:
    """Return the bytes of a file, decrypted if need be, at their offsets; the very first ones are meaningless."""
    content = file.read_bytes()
    key = read_file_key(file)
    if key is None:
        return content

    cipher = algorithms.AES(bytes.fromhex(key.sqlcipher_key[2:66]))
    clear = b""
    for start in range(0, len(content), PAGE_SIZE):
        end = start + PAGE_SIZE - _RESERVED_BYTES
        vector = content[end : end + _VECTOR_BYTES]
        clear += Cipher(cipher, modes.CBC(vector)).decryptor().update(content[start:end])
        clear += bytes(_RESERVED_BYTES)
    return clear
