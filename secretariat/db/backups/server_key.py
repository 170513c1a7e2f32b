"""Keep the copies of a server under the key of the protected file that it came from.

See docs/design/storage.md#copies.
"""

from __future__ import annotations

from secretariat.core.encryption import EncryptionKey, find_key
from secretariat.db.backups.backup import find_backup_folder, read_backup_folder_info, update_backup_folder_info
from secretariat.db.server_lineage import ServerDatabase

_IS_PLAIN_ACCEPTED = "plain"  # in the information of the local backup folder


def find_server_key(server: ServerDatabase) -> EncryptionKey | None:
    """Return the key for this computer's copies of a server; None if they are plain. Raises ``KeyRequiredError``."""
    if not server.key_identifier or read_backup_folder_info(find_backup_folder(server)).get(_IS_PLAIN_ACCEPTED):
        return None
    return find_key(server.key_identifier)


def accept_plain_copies(server: ServerDatabase) -> None:
    """Record that the user of this computer chose to back a server up without its key."""
    update_backup_folder_info(find_backup_folder(server), **{_IS_PLAIN_ACCEPTED: "yes"})
