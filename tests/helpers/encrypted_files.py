"""Encrypt the files of tests, and look inside them."""

from __future__ import annotations

import shutil
from datetime import UTC, datetime
from pathlib import Path

from cryptography.hazmat.primitives.ciphers import Cipher, algorithms, modes

from secretariat.core.encryption import EncryptionKey
from secretariat.db.file_encryption import change_file_key
from secretariat.db.raw_sqlite import read_file_key

PAGE_SIZE = 4_096
_RESERVED = 80
FILE_KINDS = ("plain", "encrypted")


def encrypt_file(file: Path) -> EncryptionKey:
    """Put a closed file under a new key, which this process then knows."""
    key = EncryptionKey.generate()
    change_file_key(file, key, now=datetime(2027, 1, 1, tzinfo=UTC), actor="Marie", workstation="PC")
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
        end = start + PAGE_SIZE - _RESERVED
        clear += Cipher(cipher, modes.CBC(content[end : end + 16])).decryptor().update(content[start:end])
        clear += bytes(_RESERVED)
    return clear
