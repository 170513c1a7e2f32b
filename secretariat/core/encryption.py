"""Define the random key of a protected association, and hold the keys that this process was given.

Whatever is encrypted starts with the 16-byte identifier of its key, so that a backup, a shared copy or a draft finds
its key without being told. See docs/design/sharing.md#encryption.
"""

from __future__ import annotations

import hashlib
import hmac
import importlib.util
import os
import re
from dataclasses import dataclass, field

from secretariat.core.errors import UserError
from secretariat.core.i18n import N_

KEY_VARIABLE = "SECRETARIAT_KEY"
IDENTIFIER_SIZE = 16
IDENTIFIER_PREFIX = b"SCRTKEY1"
SMALL_FILE_MARK = b"AES-GCM1"  # follows the identifier, and tells a draft from a database
_MAX_DAMAGED_BYTES = 2
_SECRET_SIZE = 16
_NONCE_SIZE = 12
_CHECK_BITS = 12
_KEY_LENGTH = 28
_SYMBOL_BITS = 5
_SYMBOL_MASK = 31
_ALPHABET = "0123456789ABCDEFGHJKMNPQRSTVWXYZ"  # Crockford's base 32, without the letters that look like digits
_LOOKALIKES = str.maketrans("OIL", "011")

ENCRYPTION_UNAVAILABLE = N_(
    "Password protection is not available in this installation. To protect a file or open a protected one, install"
    " Secrétariat with Python 3.11 to 3.14."
)

_keys: dict[bytes, EncryptionKey] = {}  # by identifier


def is_encryption_available() -> bool:
    """Return whether SQLCipher is installed; it has no wheel for the newest Python."""
    return importlib.util.find_spec("sqlcipher3") is not None


def check_encryption_available() -> None:
    """Raise ``UserError`` if no file can be protected here."""
    if not is_encryption_available():
        raise UserError(ENCRYPTION_UNAVAILABLE)


class KeyRequiredError(UserError):
    """Raised when something is encrypted with a key that this process was not given, or has no SQLCipher to use."""

    def __init__(self, identifier: bytes) -> None:
        if not is_encryption_available():
            message = ENCRYPTION_UNAVAILABLE
        elif os.environ.get(KEY_VARIABLE):
            message = N_(
                "This key does not open this association. Open it in the window with your password, or put the key of"
                " its recovery sheet in SECRETARIAT_KEY."
            )
        else:
            message = N_(
                "This association is protected. Open it in the window with your password, or put the key of its"
                " recovery sheet in SECRETARIAT_KEY."
            )
        super().__init__(message)
        self.identifier = identifier


@dataclass(frozen=True, slots=True)
class EncryptionKey:
    """Hold 128 random bits, from which the identifier and the key of each use are derived."""

    secret: bytes = field(repr=False)

    @classmethod
    def generate(cls) -> EncryptionKey:
        return cls(os.urandom(_SECRET_SIZE))

    @classmethod
    def parse(cls, text: str) -> EncryptionKey:
        """Read a key as printed, whatever its case and separators. Raises ``UserError`` for a typing mistake."""
        symbols = normalize_key_text(text)
        if len(symbols) == _KEY_LENGTH and set(symbols) <= set(_ALPHABET):
            values = [_ALPHABET.index(symbol) for symbol in reversed(symbols)]
            number = sum(value << (_SYMBOL_BITS * place) for place, value in enumerate(values))
            key = cls((number >> _CHECK_BITS).to_bytes(_SECRET_SIZE))
            if key.text.replace("-", "") == symbols:
                return key
        raise UserError(N_("This key has a typing mistake. Copy the 7 groups of 4 characters from the recovery sheet."))

    @property
    def text(self) -> str:
        """Return the key as printed: 7 groups of 4 characters, whose last 12 bits detect typing mistakes."""
        check = int.from_bytes(self._derive(b"check")) % (1 << _CHECK_BITS)
        number = (int.from_bytes(self.secret) << _CHECK_BITS) | check
        shifts = [_SYMBOL_BITS * place for place in reversed(range(_KEY_LENGTH))]
        symbols = "".join(_ALPHABET[(number >> shift) & _SYMBOL_MASK] for shift in shifts)
        return "-".join(re.findall("....", symbols))

    @property
    def identifier(self) -> bytes:
        """Return the public 16 bytes that name this key; SQLCipher stores them as its salt, at the start of a file."""
        return (IDENTIFIER_PREFIX + self._derive(b"identifier"))[:IDENTIFIER_SIZE]

    @property
    def sqlcipher_key(self) -> str:
        """Return the raw key and salt in SQLCipher's notation, which skips its slow key derivation."""
        return f"x'{self._derive(b'database').hex()}{self.identifier.hex()}'"

    def _derive(self, purpose: bytes) -> bytes:
        return hmac.digest(self.secret, purpose, hashlib.sha256)


def normalize_key_text(text: str) -> str:
    """Return the symbols of a key or of a part of it, whatever the case, separators and lookalike letters typed."""
    return re.sub(r"[\W_]", "", text).upper().translate(_LOOKALIKES)


def register_key(key: EncryptionKey) -> None:
    """Let this process read what is encrypted with ``key``, until it exits."""
    _keys[key.identifier] = key


def forget_keys() -> None:
    """Drop the registered keys, so that the next opening asks for a password again."""
    _keys.clear()


def has_keys() -> bool:
    """Return whether this process may hold data of a protected association, which must not reach the disk in clear."""
    return bool(_keys)


def find_key(identifier: bytes) -> EncryptionKey:
    """Return a registered key or that of ``SECRETARIAT_KEY``. Raises ``KeyRequiredError`` if neither matches.

    The identifier may be slightly damaged: a flipped bit in a file must not pass for another key.
    """
    if identifier not in _keys and (text := os.environ.get(KEY_VARIABLE)):
        register_key(EncryptionKey.parse(text))
    for key in tuple(_keys.values()):
        if matches_identifier(identifier, key.identifier):
            return key
    raise KeyRequiredError(IDENTIFIER_PREFIX + identifier[len(IDENTIFIER_PREFIX) :])


def is_encrypted_header(header: bytes) -> bool:
    """Return whether the first bytes of a file are the identifier of a key, even a slightly damaged one."""
    return len(header) >= IDENTIFIER_SIZE and matches_identifier(header, IDENTIFIER_PREFIX)


def matches_identifier(header: bytes, expected: bytes) -> bool:
    """Return whether ``header`` starts with ``expected``, but for two damaged bytes at most."""
    equal_count = sum(byte == other for byte, other in zip(header, expected, strict=False))
    return equal_count >= len(expected) - _MAX_DAMAGED_BYTES


def encrypt_bytes(content: bytes, key: EncryptionKey | None) -> bytes:
    """Encrypt the content of a small file with AES-GCM; without a key, return it unchanged."""
    if key is None:
        return content
    from cryptography.hazmat.primitives.ciphers.aead import AESGCM

    nonce = os.urandom(_NONCE_SIZE)
    return key.identifier + SMALL_FILE_MARK + nonce + AESGCM(key._derive(b"file")).encrypt(nonce, content, None)


def decrypt_bytes(content: bytes, key: EncryptionKey | None = None) -> bytes:
    """Reverse :func:`encrypt_bytes`. Raises ``KeyRequiredError``, or ``ValueError`` if the content is damaged."""
    if not content.startswith(IDENTIFIER_PREFIX):
        return content
    from cryptography.exceptions import InvalidTag
    from cryptography.hazmat.primitives.ciphers.aead import AESGCM

    key = key or find_key(content[:IDENTIFIER_SIZE])
    body = content[IDENTIFIER_SIZE + len(SMALL_FILE_MARK) :]
    try:
        return AESGCM(key._derive(b"file")).decrypt(body[:_NONCE_SIZE], body[_NONCE_SIZE:], None)
    except InvalidTag as error:
        raise ValueError("the encrypted content is damaged") from error
