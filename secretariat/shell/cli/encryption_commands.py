"""Run the commands that change the key of a file: ``encrypt`` and ``decrypt``."""

from __future__ import annotations

import sys
from argparse import Namespace
from pathlib import Path
from typing import TYPE_CHECKING

from secretariat.cli.command_context import CommandContext
from secretariat.cli.console import echo, echo_error
from secretariat.core.errors import SecretariatError, UserError
from secretariat.core.i18n import N_, _

if TYPE_CHECKING:
    from secretariat.core.encryption import EncryptionKey


def encrypt_database(context: CommandContext, arguments: Namespace) -> None:
    """Encrypt the file under a new key. The key is the last line of stdout, and is written before anything changes.

    Raises ``UserError`` for a server, or if the user is not allowed to administer the association.
    """
    from secretariat.core.encryption import EncryptionKey, check_encryption_available
    from secretariat.core.key_storage import mark_conversion_done
    from secretariat.db.file_encryption import leave_older_backups

    check_encryption_available()
    file = _close_for_key_change(context)
    key = EncryptionKey.generate()

    echo(
        _(
            "Print this key and keep it away from the computer. If you lose it, the data is lost: nobody can recover"
            " it. Commands read it from SECRETARIAT_KEY."
        )
    )
    sys.stdout.write(f"{key.text}\n")  # unlike echo(), fails if there is nowhere to show the key
    sys.stdout.flush()

    try:
        _change_key(context, file, key)
    except SecretariatError:
        echo_error(_("The file was not changed: the key above is not used."))
        raise

    echo_error(_("The file is encrypted with this key."))
    mark_conversion_done(key.identifier)  # otherwise reopening would convert the backups that are to be kept
    if arguments.keep_backups:
        leave_older_backups(file)
    context.app.backup_manager.create_backup()
    context.convert_copies(file, keeps_backups=arguments.keep_backups)


def decrypt_database(context: CommandContext, _arguments: Namespace) -> None:
    """Turn the file and its backups back into plain SQLite files.

    Raises ``UserError`` for a server, or if the user is not allowed to administer the association.
    """
    file = _close_for_key_change(context)
    _change_key(context, file, None)
    echo(_("The file is not protected: anyone who has it can read it."))
    context.app.backup_manager.create_backup()
    context.convert_copies(file)


def _close_for_key_change(context: CommandContext) -> Path:
    """Check that the user may change the key of the association's file, then close the file and return its path."""
    from secretariat.core.roles import Permission

    store = context.app.store
    if store.file is None:
        raise UserError(N_("Only a file can be encrypted. A server is protected by its logins."))
    store.check_permission(Permission.ADMINISTRATION)
    store.date_guard.check()
    context.app.close_without_backup()
    return store.file


def _change_key(context: CommandContext, file: Path, key: EncryptionKey | None) -> None:
    from secretariat.db.file_encryption import change_file_key

    store = context.app.store
    context.close()
    change_file_key(file, key, now=store.clock.now(), actor=store.actor, workstation=store.workstation)
