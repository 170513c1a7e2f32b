"""Keep the keys of protected associations on this computer, in one small file per key identifier.

An entry may hold the key wrapped by the user's password (``salt`` and ``wrapped``), say that the system keyring has it
too (``is_remembered``), and hold it encrypted with the key that replaced it (``under_newer_key``). It also names the
``association`` that uses the key, and says whether the older copies were converted to it (``was_opened``).

See docs/design/sharing.md#encryption.
"""

from __future__ import annotations

import json
import logging
import os
import unicodedata
from contextlib import suppress
from typing import TYPE_CHECKING, Any, NamedTuple

from secretariat.core.atomic_write import write_atomically
from secretariat.core.encryption import (
    IDENTIFIER_SIZE,
    EncryptionKey,
    KeyRequiredError,
    decrypt_bytes,
    encrypt_bytes,
    find_key,
    matches_identifier,
    register_key,
)
from secretariat.core.error_trace import suppress_and_log
from secretariat.core.errors import UserError
from secretariat.core.file_names import ensure_folder
from secretariat.core.i18n import N_
from secretariat.core.user_dirs import keys_folder

if TYPE_CHECKING:
    from cryptography.hazmat.primitives.ciphers.aead import AESGCM
    from keyring.backend import KeyringBackend

logger = logging.getLogger(__name__)


MIN_PASSWORD_LENGTH = 10
_SCRYPT_COST = 2**17  # OWASP's advice: 128 MB and a few tenths of a second
_SALT_SIZE = 16
_NONCE_SIZE = 12
_KEYRING_SERVICE = "secretariat:key"
_NO_KEYRING = N_("This computer has no safe place to remember a password. Untick the box to continue.")

_Entry = dict[str, Any]


class _Holder(NamedTuple):
    """Name a key that is stored under a password, with its entry. The entry is empty if no password opens the key."""

    identifier: bytes
    entry: _Entry

    @property
    def has_password(self) -> bool:
        return bool(self.entry)


def has_password(identifier: bytes) -> bool:
    """Return whether a password of this computer opens a key, directly or through a newer key."""
    return _find_holder(identifier).has_password


def save_key(key: EncryptionKey, password: str, *, replaces: EncryptionKey | None = None) -> None:
    """Store a key under a password, which replaces any earlier one, and register it. Slow.

    The key that it ``replaces`` keeps its own password until :func:`retire_older_keys`, as the file may never change.
    """
    from cryptography.hazmat.primitives.ciphers.aead import AESGCM

    # With one salt per computer, a single derivation opens all the keys that have the same password.
    salt = next((entry["salt"] for entry in _read_entries().values() if "salt" in entry), os.urandom(_SALT_SIZE).hex())
    nonce = os.urandom(_NONCE_SIZE)
    cipher = AESGCM(_derive(password, salt))
    wrapped = nonce + cipher.encrypt(nonce, key.secret, key.identifier)
    _update_entry(key.identifier, salt=salt, wrapped=wrapped.hex())

    if replaces is not None:
        _update_entry(replaces.identifier, under_newer_key=encrypt_bytes(replaces.secret, key).hex())

    for known in _unwrap_keys(cipher).values():  # the local file may still be under a former key
        unlock_with_key(known)


def unlock_with_password(identifier: bytes, password: str) -> None:
    """Register every key that a password opens. Slow. Raises ``UserError`` if ``identifier`` is not among them."""
    from cryptography.hazmat.primitives.ciphers.aead import AESGCM

    holder = _find_holder(identifier)
    keys = _unwrap_keys(AESGCM(_derive(password, holder.entry["salt"]))) if holder.has_password else {}
    if holder.identifier not in keys:
        raise UserError(N_("Incorrect password. Check the Caps Lock key, then try again."))

    for key in keys.values():
        unlock_with_key(key)
    try:
        find_key(identifier)
    except KeyRequiredError as error:
        raise UserError(N_("This computer no longer has the key of this file. Use its recovery sheet.")) from error


def unlock_with_keyring(identifier: bytes) -> bool:
    """Register a key that the user asked this computer to remember, and return whether that worked."""
    holder, entry = _find_holder(identifier)
    if not entry.get("is_remembered"):
        return False

    try:
        import keyring

        unlock_with_key(EncryptionKey.parse(keyring.get_password(_KEYRING_SERVICE, holder.hex()) or ""))
        find_key(identifier)
    except Exception:  # the keyring is gone, locked or emptied: the password still works
        logger.info("the keyring did not unlock a key", exc_info=True)
        return False
    return True


def unlock_with_key(key: EncryptionKey) -> None:
    """Register a key, and the older keys that it replaced on this computer."""
    for known in _list_with_older_keys(key):
        register_key(known)


def opens_key(key: EncryptionKey, identifier: bytes) -> bool:
    """Return whether ``key`` is the one named by ``identifier``, or replaced that one on this computer."""
    return any(matches_identifier(identifier, known.identifier) for known in _list_with_older_keys(key))


def list_foreign_identifiers(association: str) -> list[bytes]:
    """Return the identifiers of the keys that other associations use on this computer."""
    entries = _read_entries().items()
    return [identifier for identifier, entry in entries if entry.get("association", association) != association]


def _list_with_older_keys(key: EncryptionKey) -> list[EncryptionKey]:
    entries = _read_entries()
    keys = [key]
    for newer in keys:  # the list grows, so that the whole chain is followed
        replaced = [older for older, entry in entries.items() if _get_newer_identifier(entry) == newer.identifier]
        for older in replaced:
            with suppress(ValueError):
                encrypted = bytes.fromhex(entries.pop(older)["under_newer_key"])
                keys.append(EncryptionKey(decrypt_bytes(encrypted, newer)))
    return keys


def is_key_remembered(identifier: bytes) -> bool:
    """Return whether the user asked this computer to open a key without her password."""
    return bool(_find_holder(identifier).entry.get("is_remembered"))


def set_key_remembered(key: EncryptionKey, is_remembered: bool) -> None:
    """Put a stored key in the system keyring, or take it out. Raises ``UserError`` if there is no keyring to use."""
    holder = _find_holder(key.identifier).identifier
    if is_remembered == is_key_remembered(holder):
        return

    import keyring

    if not is_remembered:
        _update_entry(holder, is_remembered=None)
        with suppress(Exception):  # it was not there, or there is no keyring any more
            keyring.delete_password(_KEYRING_SERVICE, holder.hex())
        return

    try:
        find_keyring().set_password(_KEYRING_SERVICE, holder.hex(), find_key(holder).text)
    except Exception as error:  # each backend has its own errors
        raise UserError(_NO_KEYRING) from error
    _update_entry(holder, is_remembered=True)


def find_keyring() -> KeyringBackend:
    """Return the system's keyring. Raises ``UserError`` if there is none, or only one that writes a plain file."""
    import keyring

    backend = keyring.get_keyring()
    backend = next(iter(getattr(backend, "backends", ())), backend)  # a chain of backends writes to its first
    if backend.priority < 1 or type(backend).__module__.startswith("keyrings.alt"):
        raise UserError(_NO_KEYRING)
    return backend


def retire_older_keys(key: EncryptionKey, association: str) -> None:
    """Note that an association now uses ``key``, and keep its unlocked earlier keys under that key alone.

    Old backups then open with the current password or sheet, and a former password opens nothing.
    """
    entries = _read_entries()
    current = entries.pop(key.identifier, {})
    if "wrapped" not in current:
        return

    if current.get("association") != association:
        _update_entry(key.identifier, association=association)
    if "under_newer_key" in current:  # an old copy, or a change of key that was interrupted
        return

    for identifier, entry in entries.items():
        if entry.get("association") == association and "wrapped" in entry:
            with suppress(KeyRequiredError):
                older = find_key(identifier)
                set_key_remembered(older, False)
                _update_entry(identifier, wrapped=None, under_newer_key=encrypt_bytes(older.secret, key).hex())


def is_conversion_due(identifier: bytes) -> bool:
    """Return whether this computer has yet to put its older copies under a key."""
    return not _read_entries().get(identifier, {}).get("was_opened")


def mark_conversion_done(identifier: bytes) -> None:
    """Record that the older copies were dealt with. Until then, each opening takes up the conversion again."""
    _update_entry(identifier, was_opened=True)


def _unwrap_keys(cipher: AESGCM) -> dict[bytes, EncryptionKey]:
    """Return, by identifier, the stored keys that the cipher of a password opens."""
    from cryptography.exceptions import InvalidTag

    keys = {}
    for identifier, entry in _read_entries().items():
        with suppress(InvalidTag, ValueError):
            wrapped = bytes.fromhex(entry.get("wrapped", ""))
            keys[identifier] = EncryptionKey(cipher.decrypt(wrapped[:_NONCE_SIZE], wrapped[_NONCE_SIZE:], identifier))
    return keys


def _derive(password: str, salt: str) -> bytes:
    from cryptography.hazmat.primitives.kdf.scrypt import Scrypt

    typed = unicodedata.normalize("NFKC", password).strip().encode()
    return Scrypt(salt=salt.encode(), length=32, n=_SCRYPT_COST, r=8, p=1).derive(typed)


def _find_holder(identifier: bytes) -> _Holder:
    """Return the key, itself or a newer one, whose password opens a key; the entry is empty if there is none."""
    entries = _read_entries()
    holder: bytes | None = identifier
    while holder is not None and (entry := entries.pop(holder, None)):
        if "wrapped" in entry and "salt" in entry:
            return _Holder(holder, entry)
        holder = _get_newer_identifier(entry)
    return _Holder(identifier, {})


def _get_newer_identifier(entry: _Entry) -> bytes | None:
    """Return the identifier of the key that replaced an entry's, or None."""
    with suppress(ValueError):
        return bytes.fromhex(entry.get("under_newer_key", ""))[:IDENTIFIER_SIZE] or None
    return None


def _read_entries() -> dict[bytes, _Entry]:
    entries = {}
    for file in keys_folder().glob("*.json"):
        # A damaged entry counts as missing: the sheet replaces it.
        with suppress_and_log("an entry of the key list cannot be read", OSError, ValueError, TypeError):
            entries[bytes.fromhex(file.stem)] = dict(json.loads(file.read_bytes()))
    return entries


def _update_entry(identifier: bytes, **values: object) -> None:
    """Merge values into an entry, atomically and durably; None removes a value."""
    entry = _read_entries().get(identifier, {}) | values
    folder = ensure_folder(keys_folder())
    with suppress(OSError):
        folder.chmod(0o700)

    with write_atomically(folder / f"{identifier.hex()}.json") as partial, partial.open("w", encoding="ascii") as file:
        json.dump({name: value for name, value in entry.items() if value is not None}, file)
        file.flush()
        os.fsync(file.fileno())
