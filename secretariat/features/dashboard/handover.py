"""Prepare a one-page note for the user's successor and, unless the association is shared, a copy of it."""

from __future__ import annotations

import shutil
from pathlib import Path
from typing import TYPE_CHECKING

from secretariat.core.atomic_write import write_atomically
from secretariat.core.error_trace import suppress_and_log
from secretariat.core.errors import SecretariatError, UserError
from secretariat.core.file_names import ASSOCIATION_SUFFIX, ensure_folder, find_unused_path, safe_file_name
from secretariat.core.i18n import _, document_language
from secretariat.core.roles import Role
from secretariat.features.association.user_accounts import SaveUserAccount
from secretariat.features.dashboard.handover_note import render_handover_note

if TYPE_CHECKING:
    from secretariat.application import Application


def is_shared(app: Application) -> bool:
    return app.store.is_server or app.shared_folder is not None


@document_language()
def prepare_handover(app: Application, parent: Path, message: str, successor: str = "") -> Path:
    """Write the note and a verified copy to a new folder in ``parent``, and return the note's path.

    A shared association gets no copy, since work done in it would reach nobody. ``successor`` gets the full role.
    Raises ``UserError`` if ``message`` is too long for the page. After any error, the folder is removed.
    """
    detail = app.association.detail()
    file_name = safe_file_name(f"{detail.short_name or detail.name}{ASSOCIATION_SUFFIX}")
    has_copy = not is_shared(app)
    content = render_handover_note(app, file_name, message, successor, has_copy=has_copy)

    folder = ensure_folder(find_unused_path(parent / _("Handover {date}", date=app.today.isoformat())))
    note = (folder / _("Read me first")).with_suffix(".pdf")

    has_changed_users = False
    try:
        with write_atomically(note) as temporary:
            temporary.write_bytes(content)
        if successor:
            has_changed_users = _give_full_role(app, successor)
        if has_copy:
            app.copy_to(folder / file_name)
    except BaseException:
        shutil.rmtree(folder, ignore_errors=True)
        if has_changed_users:
            with suppress_and_log("a failed handover was not undone", SecretariatError):
                app.undo()
        raise
    return note


def _give_full_role(app: Application, name: str) -> bool:
    """Add or promote a user, and return whether anything changed."""
    try:
        user = app.users.find(name)
    except UserError:
        app.users.save(SaveUserAccount(name=name, role=Role.FULL))
        return True
    if user.role is Role.FULL:
        return False
    app.users.save(SaveUserAccount(id=user.id, version=user.version, name=user.name, role=Role.FULL, login=user.login))
    return True
