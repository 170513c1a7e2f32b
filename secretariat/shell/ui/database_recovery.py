"""Offer to repair a file that is damaged or altered."""

from __future__ import annotations

from functools import partial
from pathlib import Path
from typing import TYPE_CHECKING, Any

from PySide6.QtCore import QObject

from secretariat.core import locale_formatting
from secretariat.core.clock import read_system_time
from secretariat.core.encryption import KeyRequiredError
from secretariat.core.errors import SecretariatError
from secretariat.core.i18n import _, ngettext
from secretariat.core.progress import Progress
from secretariat.shell.ui.restore_report_banner import show_restore_report
from secretariat.ui.actions import act
from secretariat.ui.widgets.basic_controls import button
from secretariat.ui.widgets.result_strip import ResultStrip

if TYPE_CHECKING:
    from secretariat.db.backups.repair import RepairResult


def offer_repair(window: Any, file: Path) -> None:
    """Ask whether to repair a damaged file, then repair and open it. The damaged file is kept beside it."""
    text = _(
        "Readable data will be recovered, and the rest will come from the last good backup. A copy of the damaged "
        "file will be kept."
    )
    title = _("“{name}” is damaged. Repair it?", name=file.name)
    if not window.context.ask(window, title, text, verb=_("Repair"), safe=_("Change nothing"), is_final=False):
        return

    app = window.context.app
    is_open = app is not None and app.store.file == file
    if is_open:
        window.leave_association()

    def work(_progress: Progress, is_retry: bool = False) -> RepairResult | SecretariatError:
        from secretariat.db.backups.repair import repair_file

        if is_open and not is_retry:
            app.close_without_backup()
        try:
            return repair_file(file, now=window.context.to_local_time(read_system_time()))
        except SecretariatError as error:
            return error

    def on_done(repaired: RepairResult | SecretariatError) -> None:
        if isinstance(repaired, KeyRequiredError) and window.ask_key(repaired, file.name):
            act(window.context, partial(work, is_retry=True), on_done=on_done, title=_("Repairing"), owner=window)
            return

        if isinstance(repaired, SecretariatError):
            message = str(repaired)
            is_certain = False
        else:
            notices = repaired.list_notices()
            show_restore_report(window, notices)
            message = format_repair_summary(repaired)
            is_certain = not (repaired.lost or repaired.unsure or notices)

        def notify_result() -> None:
            text = message
            if not isinstance(repaired, SecretariatError) and _was_replaced_by_shared_copy(window):
                text += " " + _("The file was then replaced by the sound copy in the shared folder.")
            window.context.notify(text.strip(), kind="done" if is_certain else "warning")

        if is_open or not isinstance(repaired, SecretariatError):
            window.open_target(str(file)).ended.connect(notify_result)
        else:
            notify_result()

    act(window.context, work, on_done=on_done, title=_("Repairing"), owner=window)


def _was_replaced_by_shared_copy(window: Any) -> bool:
    """Return whether the repaired file that was just opened gave way to the copy in the shared folder."""
    app = window.context.app
    return app is not None and app.shared_folder is not None and not app.shared_folder.link.is_repaired


def format_repair_summary(repaired: RepairResult) -> str:
    """Describe a repair: the rows recovered, taken from a backup, lost and unconfirmed."""
    from secretariat.application.repair_loss_summary import format_repair_losses

    parts = [
        ngettext(
            "File repaired: {count} row recovered",
            "File repaired: {count} rows recovered",
            repaired.read,
            shown=locale_formatting.format_number(repaired.read),
        )
    ]

    if repaired.copied_at is not None:
        day = locale_formatting.format_long_date(repaired.copied_at.date())
        parts.append(
            _("{count} taken from the backup of {day}", count=locale_formatting.format_number(repaired.copied), day=day)
        )

    text = f"{', '.join(parts)}. {format_repair_losses(repaired)}".strip()
    if not repaired.unsure:
        return text
    unsure = _(
        "Of these rows, {count} could not be verified and may contain errors. Check your important data.",
        count=locale_formatting.format_number(repaired.unsure),
    )
    return f"{text} {unsure}"


class AlteredFileBanner(QObject):
    """Show a warning banner with a repair button while an altered file is open."""

    def __init__(self, window: Any) -> None:
        self.strip = ResultStrip(
            "warn",
            _("This file is damaged, or another program changed it."),
            _("It will not be backed up until it is repaired. Older backups are kept."),
        )
        super().__init__(self.strip)
        self._window = window
        self._file = Path(window.context.app.store.target)
        self.repair_button = button(_("Repair…"), "secondary", compact=True, on=self.repair)
        self.strip.add_action(self.repair_button)
        window.show_banner(self.strip)

    def repair(self) -> None:
        """Ask for confirmation, then repair the file and reopen it."""
        offer_repair(self._window, self._file)

    def dismiss(self) -> None:
        """Remove the banner when the association is closed or replaced."""
        self.strip.hide()
        self.strip.deleteLater()
