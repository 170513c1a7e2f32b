"""View, restore, copy and mirror the backups of the association."""

from __future__ import annotations

from datetime import date
from functools import partial
from pathlib import Path
from typing import TYPE_CHECKING, Any

from secretariat.core import locale_formatting
from secretariat.core.file_names import ASSOCIATION_SUFFIX
from secretariat.core.i18n import N_, _, ngettext
from secretariat.core.progress import Progress
from secretariat.core.roles import Permission
from secretariat.core.structs import Struct
from secretariat.core.tones import Tone
from secretariat.core.unsafe_locations import find_synchronised_root
from secretariat.db.backups.backup import Backup
from secretariat.db.engines import get_database_name
from secretariat.db.history_row import HistoryRow
from secretariat.db.journal_actions import ERASED_MESSAGE, KEY_CHANGED_MESSAGE, MANY_ERASED_MESSAGE, PROTECTED_MESSAGE
from secretariat.db.sharing.missing_actions import MissingActionsReport, list_other_versions
from secretariat.shell.ui.cloud_backups import ask_online_backups
from secretariat.ui.backup_status_text import format_backup_time, format_mirror_status
from secretariat.ui.context import UiContext
from secretariat.ui.dialogs.file_chooser import ask_folder
from secretariat.ui.kit.menus import build_grouped_menu, popup_under_button
from secretariat.ui.kit.settings_section import SettingsSection
from secretariat.ui.permissions import needs
from secretariat.ui.widgets.basic_controls import button, fill_layout, label, row
from secretariat.ui.widgets.empty_state import EmptyState
from secretariat.ui.widgets.result_strip import ResultStrip
from secretariat.ui.widgets.table_column import TableColumn
from secretariat.ui.widgets.table_model import RowTableModel
from secretariat.ui.widgets.table_view import RowTableView

if TYPE_CHECKING:
    from secretariat.application import Application
    from secretariat.application.backup_manager import BackupStatus

_SAME_DISK = N_("This backup is on the same disk as your file. Make one on a USB stick too.")

_COPY_DAYS_SETTING = "copies"  # by target, the ISO day of the last copy to another disk
_KEPT_BY_A_RESTORE = (PROTECTED_MESSAGE, KEY_CHANGED_MESSAGE, ERASED_MESSAGE, MANY_ERASED_MESSAGE)
_LATEST_ACTION_COUNT = 5


class BackupLine(Struct, frozen=True, kw_only=True):
    """Hold one row of the backup list; ``id`` is the backup's path."""

    id: str
    backup: Backup


def _format_backup_time(backup: Backup) -> str:
    when = format_backup_time(backup.created_at)
    if backup.is_damaged:
        return _("{when}, damaged", when=when)
    if backup.is_other_version:
        return _("{when}, of another version", when=when)
    if backup.is_before_upgrade:
        return _("{when}, before an upgrade", when=when)
    return _("{when}, manual", when=when) if backup.is_manual else when


def _format_member_count(backup: Backup) -> str:
    return "" if backup.is_before_upgrade else locale_formatting.format_number(backup.member_count)


COLUMNS = (
    TableColumn(
        key="at",
        title=lambda: _("Made on"),
        text=lambda line: _format_backup_time(line.backup),
        kind="strong",
        sort=lambda line: line.backup.created_at,
        width=250,
        stretch=1,
    ),
    TableColumn(
        key="members",
        title=lambda: _("Members"),
        text=lambda line: _format_member_count(line.backup),
        sort=lambda line: line.backup.member_count,
        kind="number",
        width=110,
    ),
    TableColumn(
        key="size",
        title=lambda: _("Size"),
        text=lambda line: locale_formatting.format_file_size(line.backup.size),
        sort=lambda line: line.backup.size,
        kind="number",
        width=110,
    ),
)


class _BackupsState(Struct, frozen=True, kw_only=True):
    backups: tuple[Backup, ...]
    member_count: int
    target: str
    copies: BackupStatus
    are_protected: bool
    versions: tuple[MissingActionsReport, ...]
    latest: dict[int, str]  # labels of the latest actions, by journal entry id


class BackupsSection(SettingsSection):
    """List the backups, made when idle and on closing, of the last 7 days, 4 weeks and 12 months."""

    def __init__(self, context: UiContext, window: Any) -> None:
        is_server = context.app is not None and context.app.store.is_server
        if is_server:
            schedule = _("The server is backed up to this computer every day.")
        else:
            schedule = _("Your data is backed up automatically on this computer.")
        retention = _(
            "Automatic backups cover the last twelve months in which you worked. Those older than an anonymisation "
            "are deleted a year after it."
        )
        super().__init__(context, _("Backups"), f"{schedule} {retention}")

        self.main_window = window
        self._state: _BackupsState | None = None
        self._new_backup: Backup | None = None  # to select once it is listed
        self.backup_button = button(_("Make a backup…"), "primary", icon="upload", on=self._offer_destinations)
        fill_layout(self.head, self.backup_button)

        self.copy_status = ResultStrip("info")
        self.stop_button = button(_("Stop copying there"), compact=True, on=lambda: self._set_mirror(None))
        self.copy_status.add_action(self.stop_button)
        self.body.add(self.copy_status)

        self.model = RowTableModel(COLUMNS)
        self.view = RowTableView(self.model, row_height=36, lead=12, name=_("Backups"))
        self.view.setMinimumHeight(112)
        self.view.current_changed.connect(lambda _row: self._update_buttons())
        self.view.activated_row.connect(lambda _row: self.view_backup())
        self.empty = EmptyState("download", _("No backup yet"), _("The first one is made when the file is closed."))

        self.view_button = button(_("Look at it"), icon="search", on=self.view_backup)
        self.restore_button = button(_("Restore…"), "danger", icon="undo", on=self.restore)
        self.versions_button = button(_("Other versions…"), on=self.choose_version)
        self.versions_button.hide()
        self.body.add(
            (self.view, 1), self.empty, row(self.versions_button, None, self.view_button, self.restore_button)
        )

        if is_server:
            self.restore_button.hide()
            advice = _(
                "A backup never replaces a server where others work. To go back to one, ask the server’s "
                "administrator to restore it into a new database (see the help)."
            )
            self.body.add(label(advice, "muted", wrap=True))
        self.body.content.addStretch(0)
        self.empty.hide()
        self._update_buttons()

    def load(self) -> None:
        self.run_query(_load_state, self._show)

    def _show(self, state: _BackupsState) -> None:
        self._state = state
        self.model.replace([BackupLine(id=str(backup.path), backup=backup) for backup in state.backups])
        self.view.setVisible(bool(state.backups))
        self.versions_button.setVisible(bool(state.versions))
        content = self.body.content
        content.setStretch(content.count() - 1, 0 if state.backups else 1)  # without a table, the rest stays at the top
        self.empty.setVisible(not state.backups)

        self._show_copy_status(state)

        if self._new_backup is not None and any(backup.path == self._new_backup.path for backup in state.backups):
            self.view.select_id(str(self._new_backup.path))
            self._new_backup = None
        elif state.backups and self.view.current_row() is None:
            self.view.select_id(str(state.backups[0].path))
        self._update_buttons()

    def _show_copy_status(self, state: _BackupsState) -> None:
        day = self.context.settings.ui.get(_COPY_DAYS_SETTING, {}).get(state.target)
        mirror = state.copies.mirror
        self.stop_button.setVisible(mirror is not None)

        if mirror is not None:
            tone, title = _describe_mirror(state.copies)
            self.copy_status.set_result(tone, title, format_mirror_status(state.copies))
        elif day:
            self.copy_status.set_result(
                "info",
                _("Last external backup: {day}", day=locale_formatting.format_long_date(date.fromisoformat(str(day)))),
            )
        else:
            self.copy_status.set_result(
                "warn",
                _("No copy outside this computer has been made yet"),
                _("Make a backup in OneDrive or on a USB stick, in case this computer breaks or is stolen."),
            )

    def _offer_destinations(self) -> None:
        destinations = [
            (_("On this computer"), self.backup_now, True),
            (_("On a USB stick or a disk, once…"), self.copy_elsewhere, True),
            (_("In OneDrive or on a USB stick, automatically…"), self.choose_mirror, True),
        ]
        popup_under_button(build_grouped_menu(self, destinations), self.backup_button)

    def choose_mirror(self) -> None:
        """Ask for the backup mirror folder, and back up to it."""
        mirror = ask_folder(self, _("Folder for the backups"))
        if mirror is not None and self._confirm_destination(mirror):
            self._set_mirror(mirror)

    def _confirm_destination(self, folder: Path) -> bool:
        """Return whether backups may go to a folder, after asking if it is a synchronised one."""
        root = find_synchronised_root(folder / "backup")
        if root is None:
            return True
        is_protected = self._state is not None and self._state.are_protected
        return ask_online_backups(self.context, self, root.name, is_protected=is_protected) is True

    def _set_mirror(self, mirror: Path | None) -> None:
        self.run_change(lambda app: app.backup_manager.set_mirror(mirror), title=_("Copying"))

    def choose_version(self) -> None:
        """Offer the kept versions that hold actions which the file lacks."""
        versions = self._state.versions if self._state is not None else ()
        items = [(self._format_version(report), partial(self.show_version, report), True) for report in versions]
        popup_under_button(build_grouped_menu(self, items), self.versions_button)

    def _format_version(self, report: MissingActionsReport) -> str:
        when = format_backup_time(self.context.to_local_time(report.actions[-1].at))
        return ngettext("{when}: {count} action", "{when}: {count} actions", len(report.actions), when=when)

    def show_version(self, report: MissingActionsReport) -> None:
        from secretariat.shell.ui.missing_actions_dialog import MissingActionsDialog

        dialog = MissingActionsDialog(self.main_window, [report], self)
        dialog.versions_changed.connect(self.load)
        dialog.open()

    def selected_backup(self) -> Backup | None:
        line: BackupLine | None = self.view.current_row()
        return line.backup if line is not None else None

    def _update_buttons(self) -> None:
        for action_button in (self.view_button, self.restore_button):
            action_button.setEnabled(self.selected_backup() is not None)

    def backup_now(self) -> None:
        def done(backup: Backup) -> None:
            self._new_backup = backup

        self.run_change(lambda app: app.backup_now(), then=done, title=_("Backing up"))

    def copy_elsewhere(self) -> None:
        """Ask for a file name and copy the database to it. Records the date if it is on another disk."""
        state = self._state
        app = self.context.app
        if state is None or app is None:
            return

        today = self.context.to_local_time(app.clock.now()).date()
        name = f"{get_database_name(state.target)}-{today.isoformat()}{ASSOCIATION_SUFFIX}"
        target = self.context.ask_save(
            self, _("Copy elsewhere"), name, [(_("Secrétariat files"), f"*{ASSOCIATION_SUFFIX}")]
        )
        if target is None or not self._confirm_destination(target.parent):
            return

        def done(_result: object) -> None:
            if app.backup_manager.is_on_same_disk(target):
                self.context.notify(_(_SAME_DISK), kind="warning", written=target)
                return
            settings = self.context.settings
            settings.ui.setdefault(_COPY_DAYS_SETTING, {})[state.target] = today.isoformat()
            settings.save()
            self.context.notify(_("Copied to {name}", name=target.name), written=target)

        self.run_change(lambda app: app.copy_to(target), then=done, title=_("Copying"))

    def view_backup(self) -> None:
        """Open the selected backup in a separate read-only window."""
        backup = self.selected_backup()
        if backup is not None:
            self.main_window.opening.open_read_only_copy(
                backup.path, _("Backup of {when}, read-only", when=format_backup_time(backup.created_at))
            )

    @needs(Permission.ADMINISTRATION)
    def restore(self) -> None:
        """Ask for confirmation, then replace the database with the selected backup. The old file is kept."""
        backup = self.selected_backup()
        state = self._state
        if backup is None or state is None:
            return

        title = _("Restore the backup of {when}?", when=format_backup_time(backup.created_at))
        text = _format_restore_warning(backup, state)
        verb = _("Restore the backup")
        if self.context.ask(self, title, text, verb=verb, safe=_("Keep the current file"), is_final=True):
            main_window = self.main_window
            self.window().close()
            main_window.opening.restore(backup.path)


def _describe_mirror(status: BackupStatus) -> tuple[Tone, str]:
    """Return the tone and the title of the message about a configured mirror."""
    if status.is_on_same_disk:
        return "warn", _(_SAME_DISK)

    is_mirrored = status.is_mirror_available and status.mirrored_at is not None and not status.is_mirror_withheld
    if status.cloud_name and is_mirrored:
        return "info", _("Backups are also copied to {place}", place=status.cloud_name)
    if status.cloud_name:
        return "warn", _("Backups are no longer copied to {place}", place=status.cloud_name)
    if is_mirrored:
        return "info", _("Backups will also be copied to the second location")
    return "warn", _("Backups are no longer copied to the second location")


def _describe_action(entry: HistoryRow) -> str:
    if entry.message in _KEPT_BY_A_RESTORE:
        return _("{action} (restoring does not undo this)", action=entry.sentence)
    return entry.sentence


def _format_restore_warning(backup: Backup, state: _BackupsState) -> str:
    """Compare a backup with the current file, and list the latest actions that restoring it would remove."""
    if backup.is_before_upgrade:  # its members were not counted
        then = _("The backup was made before an upgrade")
    else:
        then = ngettext("The backup holds {count} member", "The backup holds {count} members", backup.member_count)
    now = ngettext(
        "the current file holds {count} member", "the current file holds {count} members", state.member_count
    )
    text = _(
        "{then} and {now}. Entries made since this backup will disappear. A copy of the current file will be kept.",
        then=then,
        now=now,
    )
    if backup.last is None:
        return text

    last_entry_id, _time, _workstation = backup.last
    later_actions = [sentence for entry_id, sentence in state.latest.items() if entry_id > last_entry_id]
    if not later_actions:
        return text
    if len(later_actions) == len(state.latest) > 1:  # there may be more than those that were loaded
        later_actions.append("…")

    action_list = "\n• ".join([_("Latest actions since then:"), *later_actions])
    return f"{text}\n\n{action_list}"


def _load_state(app: Application, _progress: Progress | None = None) -> _BackupsState:
    return _BackupsState(
        backups=tuple(app.backups() or app.backup_manager.list_mirrored()),
        member_count=app.overview.counts().members,
        target=app.store.target,
        versions=tuple(list_other_versions(app.store.file)) if app.store.file is not None else (),
        latest={entry.id: _describe_action(entry) for entry in app.history(limit=_LATEST_ACTION_COUNT)},
        copies=app.backup_manager.status(),
        are_protected=app.backup_manager.are_protected(),
    )
