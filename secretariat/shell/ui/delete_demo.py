"""Delete the demonstration association from this computer."""

from __future__ import annotations

from pathlib import Path
from typing import Any

from secretariat.core.errors import InfrastructureError, UserError
from secretariat.core.i18n import N_, _
from secretariat.core.progress import Progress
from secretariat.core.roles import Permission
from secretariat.ui.actions import act
from secretariat.ui.context import UiContext


def delete_demonstration(window: Any, context: UiContext) -> bool:
    """Ask for confirmation, delete the demo's file and backups, and return to the welcome page.

    Returns False if the user declines or no file is open. A real association is never deleted.
    """
    app = context.app
    if app is None or app.store.file is None or not context.check_permission(Permission.ADMINISTRATION):
        return False

    file = app.store.file
    target = app.store.target
    message = _(
        "“{name}” and its backups will be deleted from this computer. Your own associations are kept.", name=file.name
    )
    if not context.ask(window, _("Delete the example data?"), message, verb=_("Delete the example data")):
        return False

    window.leave_association()

    def work(_progress: Progress) -> None:
        app.close_without_backup()
        _remove(file)

    def on_done(_nothing: object) -> None:
        settings = window.settings
        settings.recent_files = [other for other in settings.recent_files if other != target]
        settings.last_file = ""
        settings.save()
        window.show_welcome()
        context.notify(_("The example data are deleted"))

    def on_error(error: UserError) -> None:
        window.open_target(target)
        context.notify(str(error), kind="warning")

    act(context, work, on_done=on_done, on_refused=on_error, title=_("Deleting the example data"), owner=window)
    return True


def _remove(file: Path) -> None:
    from secretariat.shell.demo.build import remove_old_demo

    try:
        remove_old_demo(file)
    except OSError as error:
        raise InfrastructureError(
            N_("“{name}” could not be deleted: close it in the other programs, then try again."), name=file.name
        ) from error
