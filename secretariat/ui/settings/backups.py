"""The backups of the file: looked at, restored, copied to another place."""

from __future__ import annotations

from dataclasses import dataclass
from datetime import date
from pathlib import Path
from typing import TYPE_CHECKING, Any

from secretariat.base import formats, places
from secretariat.base.i18n import N_, _, ngettext
from secretariat.base.progress import Progress
from secretariat.store.backup import Backup
from secretariat.ui.context import UiContext
from secretariat.ui.dialogs.files import ask_folder
from secretariat.ui.home.safer_place import SUFFIX
from secretariat.ui.home.safety import moment_text, place_text
from secretariat.ui.settings.section import Section
from secretariat.ui.widgets.basics import button, fill, label, row
from secretariat.ui.widgets.columns import Column
from secretariat.ui.widgets.notices import ResultStrip
from secretariat.ui.widgets.panels import EmptyState
from secretariat.ui.widgets.rows_model import RowsModel
from secretariat.ui.widgets.rows_view import RowsView

if TYPE_CHECKING:
    from secretariat.application import Application
    from secretariat.application.copies import CopiesStanding

_SAME_DISK = N_("This copy is on the same disk as your file: make one on a memory stick too.")


@dataclass(frozen=True, slots=True, kw_only=True)
class BackupLine:
    """One backup of the list; ``id`` is its place."""

    id: str
    backup: Backup


def _when(backup: Backup) -> str:
    when = moment_text(backup.made_at)
    if backup.is_damaged:
        return _("{when}, damaged", when=when)
    return _("{when}, made by hand", when=when) if backup.is_by_hand else when


COLUMNS = (
    Column(
        key="at",
        title=lambda: _("Made on"),
        text=lambda each: _when(each.backup),
        kind="strong",
        sort=lambda each: each.backup.made_at,
        width=250,
        stretch=1,
    ),
    Column(
        key="members",
        title=lambda: _("Members"),
        text=lambda each: formats.number(each.backup.member_count),
        sort=lambda each: each.backup.member_count,
        kind="number",
        width=110,
    ),
    Column(
        key="size",
        title=lambda: _("Size"),
        text=lambda each: formats.file_size(each.backup.size),
        sort=lambda each: each.backup.size,
        kind="number",
        width=110,
    ),
)


@dataclass(frozen=True, slots=True, kw_only=True)
class _Read:
    backups: tuple[Backup, ...]
    is_server: bool
    member_count: int
    target: str
    copies: CopiesStanding | None
    latest: dict[int, str]  # the last actions, by their place in the journal


class BackupsSection(Section):
    """Backups are made at rest and on closing; seven days, four weeks and twelve months of them are kept."""

    def __init__(self, context: UiContext, window: Any) -> None:
        super().__init__(
            context,
            window,
            _("Backups"),
            _(
                "What changed is copied while you pause and when the file is closed, then read again whole and "
                "compared. The last 7 days, 4 weeks and 12 months are kept on this computer, and all that you make "
                "yourself."
            ),
        )
        self._found: _Read | None = None
        self.now_button = button(_("Make a backup now"), icon="refresh", on=self._backup_now)
        self.copy_button = button(_("Copy elsewhere…"), "primary", icon="upload", on=self.copy_elsewhere)
        fill(self.head, self.now_button, self.copy_button)
        self.copied = ResultStrip("info")
        self.place_button = button(_("Second place…"), icon="folder", compact=True, on=self.choose_place)
        self.place_button.setToolTip(
            _("A folder on a memory stick, another disk or the network: every backup goes there too when it is there")
        )
        self.stop_button = button(_("No longer"), "ghost", compact=True, on=lambda: self._serve(None))
        self.copied.add_action(self.stop_button)
        self.copied.add_action(self.place_button)
        self.body.add(self.copied)
        self.model = RowsModel(COLUMNS)
        self.view = RowsView(self.model, row_height=36, lead=12, name=_("Backups"))
        self.view.setMinimumHeight(112)
        self.view.current_changed.connect(lambda _row: self._enable())
        self.view.activated_row.connect(lambda _row: self.look())
        self.empty = EmptyState("download", _("No backup yet"), _("The first one is made when the file is closed."))
        self.look_button = button(_("Look at it"), icon="search", on=self.look)
        self.restore_button = button(_("Restore…"), "danger", icon="undo", on=self.restore)
        self.body.add((self.view, 1), self.empty, row(None, self.look_button, self.restore_button))
        self.server = label(
            _("This association is on a server, which keeps its own backups: ask the person who looks after it."),
            "muted",
            wrap=True,
        )
        self.body.add(self.server)
        self.body.content.addStretch(0)
        self.server.hide()
        self.empty.hide()
        self._enable()

    def load(self) -> None:
        self.read(_read, self._show)

    def _show(self, found: _Read) -> None:
        self._found = found
        self.model.replace([BackupLine(id=str(each.path), backup=each) for each in found.backups])
        for widget in (self.now_button, self.copy_button, self.look_button, self.restore_button, self.copied):
            widget.setVisible(not found.is_server)
        self.view.setVisible(bool(found.backups))
        content = self.body.content
        content.setStretch(content.count() - 1, 0 if found.backups else 1)  # without a table, the rest stays at the top
        self.empty.setVisible(not found.backups and not found.is_server)
        self.server.setVisible(found.is_server)
        self._say_copied(found)
        if found.backups and self.view.current_row() is None:
            self.view.select_id(str(found.backups[0].path))
        self._enable()

    def _say_copied(self, found: _Read) -> None:
        day = self.context.settings.ui.get("copies", {}).get(found.target)
        place = found.copies.place if found.copies is not None else None
        self.stop_button.setVisible(place is not None)
        if found.copies is not None and place is not None:
            is_served = found.copies.is_place_there and found.copies.served_at is not None
            tone, title = (
                ("info", _("Backups also go to a second place"))
                if is_served
                else ("warn", _("The second place receives no backup now"))
            )
            if found.copies.is_on_same_disk:
                tone, title = "warn", _(_SAME_DISK)
            self.copied.set_result(tone, title, place_text(found.copies))
        elif found.is_server:
            self.copied.set_result("info", "")
        elif day:
            self.copied.set_result(
                "info", _("Last copy elsewhere: {day}", day=formats.long_date(date.fromisoformat(str(day))))
            )
        else:
            self.copied.set_result(
                "warn",
                _("No copy outside this computer has been made yet"),
                _("A memory stick or another disk keeps your work if this computer breaks or is stolen."),
            )

    def choose_place(self) -> None:
        """Ask for the folder that shall have every backup too, and serve it at once."""
        place = ask_folder(self, _("Folder for the backups"))
        if place is not None:
            self._serve(place)

    def _serve(self, place: Path | None) -> None:
        self.change(lambda app: app.copies.choose_second_place(place), title=_("Copying"))

    def chosen(self) -> Backup | None:
        """The backup of the current row."""
        line: BackupLine | None = self.view.current_row()
        return line.backup if line is not None else None

    def _enable(self) -> None:
        for each in (self.look_button, self.restore_button):
            each.setEnabled(self.chosen() is not None)

    def _backup_now(self) -> None:
        self.change(lambda app: app.backup_now(), title=_("Backing up"))

    def copy_elsewhere(self) -> None:
        """Write a whole copy where the user chooses, and remember the day."""
        found, app = self._found, self.context.app
        if found is None or app is None:
            return
        today = self.context.local(app.clock.now()).date()
        name = f"{Path(found.target).stem}-{today.isoformat()}{SUFFIX}"
        target = self.context.ask_save(self, _("Copy elsewhere"), name, [(_("Secrétariat files"), f"*{SUFFIX}")])
        if target is None:
            return

        def done(_result: object) -> None:
            if places.is_on_same_disk(target, Path(found.target)):
                self.context.notify(_(_SAME_DISK), kind="warning", written=target)
                return
            settings = self.context.settings
            settings.ui.setdefault("copies", {})[found.target] = today.isoformat()
            settings.save()
            self.context.notify(_("Copied to {name}", name=target.name), written=target)

        self.change(lambda app: app.copy_to(target), then=done, title=_("Copying"))

    def look(self) -> None:
        """Open the backup in a window of its own, to be read only."""
        backup = self.chosen()
        if backup is not None:
            self.main_window.opening.look_at(
                backup.path, _("Backup of {when}, to be read only", when=moment_text(backup.made_at))
            )

    def restore(self) -> None:
        """Ask, then put the backup in the place of the file; the replaced file stays beside it."""
        backup, found = self.chosen(), self._found
        if backup is None or found is None:
            return
        then = ngettext("The backup holds {count} member", "The backup holds {count} members", backup.member_count)
        now = ngettext(
            "the file of today holds {count} member", "the file of today holds {count} members", found.member_count
        )
        text = _(
            "{then}; {now}. What was recorded since will no longer be shown; the file of today is kept beside the "
            "restored one.",
            then=then,
            now=now,
        )
        if since := [said for at, said in found.latest.items() if backup.last is not None and at > backup.last[0]]:
            more = ["…"] if len(since) == len(found.latest) > 1 else []
            text += "\n\n" + "\n• ".join([_("The last things done since:"), *since, *more])
            text += "\n\n" + _("Numbers of payments and members that were given since will be given again.")
        if self.context.ask(
            self,
            _("Restore the backup of {when}?", when=moment_text(backup.made_at)),
            text,
            verb=_("Restore the backup"),
            safe=_("Keep the file of today"),
            is_final=True,
        ):
            window = self.main_window
            dialog = self.window()
            dialog.close()
            window.opening.restore(backup.path)


def _read(app: Application, _progress: Progress | None = None) -> _Read:
    return _Read(
        backups=tuple(app.backups() or app.copies.elsewhere()),
        is_server=app.store.is_server,
        member_count=app.directory.counts().members,
        target=app.store.target,
        latest={each.id: each.sentence for each in app.history(limit=5)},
        copies=app.copies.standing(),
    )
