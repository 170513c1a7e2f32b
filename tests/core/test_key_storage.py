"""Test the keys stored on a computer, and the encryption of spooled values."""

from __future__ import annotations

from collections.abc import Iterator

import keyring
import pytest
from keyring.backend import KeyringBackend

from secretariat.core import key_storage
from secretariat.core.encryption import EncryptionKey, KeyRequiredError, find_key, forget_keys, register_key
from secretariat.core.errors import UserError
from secretariat.core.user_dirs import keys_folder
from secretariat.features.mail.message_spool import MessageSpool
from tests.helpers.protection import PASSWORD, quick_passwords  # noqa: F401

pytestmark = [pytest.mark.quick, pytest.mark.usefixtures("quick_passwords")]
KEY = EncryptionKey.generate()
NEWER = EncryptionKey.generate()


class MemoryKeyring(KeyringBackend):
    priority = 0

    def __init__(self) -> None:
        self.secrets: dict[tuple[str, str], str] = {}

    def get_password(self, service: str, username: str) -> str | None:
        return self.secrets.get((service, username))

    def set_password(self, service: str, username: str, password: str) -> None:
        self.secrets[service, username] = password

    def delete_password(self, service: str, username: str) -> None:
        del self.secrets[service, username]


@pytest.fixture
def system_keyring() -> Iterator[MemoryKeyring]:
    before = keyring.get_keyring()
    backend = MemoryKeyring()
    backend.priority = 5
    keyring.set_keyring(backend)
    yield backend
    keyring.set_keyring(before)


def test_stored_key_opens_only_with_the_right_password_and_is_not_written_in_clear() -> None:
    key_storage.save_key(KEY, PASSWORD)
    forget_keys()

    with pytest.raises(UserError):
        key_storage.unlock_with_password(KEY.identifier, PASSWORD.upper())
    with pytest.raises(KeyRequiredError):
        find_key(KEY.identifier)

    key_storage.unlock_with_password(KEY.identifier, PASSWORD)
    assert find_key(KEY.identifier) == KEY

    (stored,) = (file.read_text() for file in keys_folder().iterdir())
    assert not [secret for secret in (KEY.secret.hex(), KEY.text, PASSWORD) if secret in stored]


def test_an_interrupted_change_of_key_leaves_the_former_password_valid() -> None:
    key_storage.save_key(KEY, PASSWORD)
    key_storage.save_key(NEWER, "un autre mot de passe", replaces=KEY)
    key_storage.retire_older_keys(KEY, "association")  # the file still has its former key
    forget_keys()

    key_storage.unlock_with_password(KEY.identifier, PASSWORD)
    with pytest.raises(KeyRequiredError):
        find_key(NEWER.identifier)


def test_retired_key_opens_only_with_the_current_password_or_key() -> None:
    for key, password in ((KEY, PASSWORD), (NEWER, "un autre mot de passe")):
        key_storage.save_key(key, password)
        key_storage.retire_older_keys(key, "association")
    forget_keys()

    with pytest.raises(UserError):
        key_storage.unlock_with_password(KEY.identifier, PASSWORD)
    key_storage.unlock_with_password(KEY.identifier, "un autre mot de passe")
    assert (find_key(KEY.identifier), find_key(NEWER.identifier)) == (KEY, NEWER)
    assert key_storage.opens_key(NEWER, KEY.identifier)
    assert not key_storage.opens_key(KEY, NEWER.identifier)


def test_one_password_unlocks_every_key_stored_with_it() -> None:
    key_storage.save_key(KEY, PASSWORD)
    key_storage.save_key(NEWER, PASSWORD)
    forget_keys()
    key_storage.unlock_with_password(KEY.identifier, PASSWORD)
    assert find_key(NEWER.identifier) == NEWER


def test_a_damaged_entry_counts_as_missing() -> None:
    key_storage.save_key(KEY, PASSWORD)
    next(keys_folder().iterdir()).write_bytes(b"\0" * 90)
    assert not key_storage.has_password(KEY.identifier)


def test_the_keyring_holds_a_key_only_while_asked_to(system_keyring: MemoryKeyring) -> None:
    key_storage.save_key(KEY, PASSWORD)
    assert not key_storage.unlock_with_keyring(KEY.identifier)

    key_storage.set_key_remembered(KEY, True)
    forget_keys()
    assert key_storage.unlock_with_keyring(KEY.identifier)

    key_storage.set_key_remembered(find_key(KEY.identifier), False)
    assert not system_keyring.secrets
    assert not key_storage.unlock_with_keyring(KEY.identifier)


def test_a_keyring_that_is_not_safe_is_refused(system_keyring: MemoryKeyring) -> None:
    system_keyring.priority = 0.5
    key_storage.save_key(KEY, PASSWORD)
    with pytest.raises(UserError):
        key_storage.set_key_remembered(KEY, True)
    assert not system_keyring.secrets


@pytest.mark.parametrize("is_protected", [False, True])
def test_spooled_values_are_encrypted_while_an_association_is_protected(is_protected: bool) -> None:
    if is_protected:
        register_key(KEY)
    spool = MessageSpool()
    spool.append("Camille Morel")
    spool._file.seek(0)
    is_readable_on_disk = b"Morel" in spool._file.read()
    assert is_readable_on_disk is not is_protected
    assert list(spool) == ["Camille Morel"]
