"""Back up a server to a file on this computer, which is then kept like the backup of any file."""

from __future__ import annotations

import shutil
from collections.abc import Iterator
from contextlib import contextmanager
from datetime import datetime
from pathlib import Path
from uuid import uuid4

from sqlalchemy import Engine

from secretariat.core.encryption import KeyRequiredError
from secretariat.core.errors import InfrastructureError, UserError
from secretariat.core.file_names import ensure_folder, safe_file_name
from secretariat.core.i18n import N_
from secretariat.core.tempfiles import ensure_private_temp_folder, register_temp_path
from secretariat.db.backups.backup import make_backup
from secretariat.db.engines import SUFFIX, get_database_name
from secretariat.db.migrate import migrate
from secretariat.db.table_copy import copy_tables


@contextmanager
def stage_server_copy(url: str) -> Iterator[Path]:
    """Yield a temporary verified copy of a server, named after its database.

    Raises ``InfrastructureError``, and ``KeyRequiredError`` if the server came from a protected file.
    """
    folder = register_temp_path(ensure_private_temp_folder("looks") / uuid4().hex)
    file = ensure_folder(folder) / f"{safe_file_name(get_database_name(url))}{SUFFIX}"
    try:
        try:
            copy_tables(url, str(file))
        except KeyRequiredError:
            raise
        except UserError as error:  # callers take this kind of error for a failed backup
            raise InfrastructureError(error.message, **error.values) from error
        yield file
    finally:
        shutil.rmtree(folder, ignore_errors=True)


def upgrade_server(engine: Engine, url: str, now: datetime) -> None:
    """Upgrade a server to the current schema, but only once it is backed up on this computer.

    Raises ``InfrastructureError`` if that backup fails.
    """
    migrate(engine, lambda: _back_up_before_upgrade(url, now))


def _back_up_before_upgrade(url: str, now: datetime) -> None:
    try:
        with stage_server_copy(url) as staged:
            make_backup(staged, now=now.astimezone(), member_count=0, original=url, is_before_upgrade=True)
    except InfrastructureError as error:
        raise InfrastructureError(
            N_("The association was not upgraded, because it could not be backed up first. {reason}"), reason=error
        ) from error
