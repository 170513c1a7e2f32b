"""Adapt SQLCipher's driver, which is imported only for an encrypted file. See docs/design/sharing.md#encryption."""

from __future__ import annotations

import sqlite3
from pathlib import Path
from typing import Any

from sqlcipher3 import dbapi2

from secretariat.core.encryption import EncryptionKey
from secretariat.core.lock_preserving_file_reads import forget_encrypted_file, remember_encrypted_file

# Make each of the driver's errors a subclass of its standard namesake, so that one ``except`` clause, ours or
# SQLAlchemy's, serves both kinds of file.
for _error in (dbapi2.InterfaceError, dbapi2.DatabaseError, *dbapi2.DatabaseError.__subclasses__()):
    _error.__bases__ += (getattr(sqlite3, _error.__name__),)


class EncryptedConnection(dbapi2.Connection):
    """Connect to an encrypted file, which nothing else in this process may open meanwhile."""

    def unlock(self, file: Path, header: bytes, key: EncryptionKey) -> Any:
        """Give the key, and return this connection."""
        # Given the salt, SQLCipher never looks at the first 16 bytes.
        self.has_intact_header = header == key.identifier
        remember_encrypted_file(self, file, header)
        self.execute("PRAGMA cipher_log_level=NONE")  # otherwise a damaged page is reported on stderr
        self.execute(f'PRAGMA key="{key.sqlcipher_key}"')
        self.execute("PRAGMA temp_store=MEMORY")  # temporary files would not be encrypted
        return self

    def close(self) -> None:
        super().close()
        forget_encrypted_file(self)
