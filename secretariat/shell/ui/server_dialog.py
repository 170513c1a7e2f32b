"""Connect to a PostgreSQL server, move the open file there, or copy the server's association to a file."""

from __future__ import annotations

import sys
from collections.abc import Callable
from functools import partial
from pathlib import Path
from typing import TYPE_CHECKING, Any

from PySide6.QtCore import QSize
from PySide6.QtWidgets import QCheckBox, QLineEdit

from secretariat.core.credentials import save_password
from secretariat.core.draft_storage import move_drafts
from secretariat.core.error_trace import suppress_and_log
from secretariat.core.errors import InfrastructureError, SecretariatError
from secretariat.core.file_names import ASSOCIATION_SUFFIX
from secretariat.core.i18n import _
from secretariat.core.lock_preserving_file_reads import read_encrypted_header
from secretariat.core.progress import Progress
from secretariat.core.roles import Permission
from secretariat.core.server_address import DEFAULT_PORT, OPTIONAL_TLS_MODES, ServerAddress, format_recent_target
from secretariat.ui.dialogs.base import ModalDialog
from secretariat.ui.widgets.basic_controls import button, column, fill_layout, label, row, wrap_layout
from secretariat.ui.widgets.field_row import FieldRow
from secretariat.ui.widgets.job_progress_bar import JobProgressBar
from secretariat.ui.widgets.layout_containers import Panel, ScrollColumn
from secretariat.ui.widgets.result_strip import ResultStrip

if TYPE_CHECKING:
    from secretariat.db.table_copy import CopyReport
    from secretariat.ui.background_jobs import Job

_SIZE = QSize(680, 460)
_SIZE_WITH_OPTIONS = QSize(680, 640)
_MAX_PORT = 65_535


class ServerDialog(ModalDialog):
    """Ask for a server's address and login. Stays open, with what was typed, until the server has answered."""

    help_page = "serveur"

    def __init__(self, window: Any) -> None:
        subtitle = _("The person who installed the PostgreSQL server gives you these details.")
        super().__init__(window, _("Connect to a server"), subtitle, size=_SIZE)
        self._window = window
        self._context = window.context
        self._job: Job | None = None
        self._moved_file = ""  # the file that is closed for its move, while that lasts
        recent = next((target for target in window.settings.recent_files if "://" in target), None)
        self._address = ServerAddress.parse(recent) if recent else ServerAddress()

        self._build_form()
        self.strip = ResultStrip()
        self.progress = JobProgressBar()
        # Not in the place of « Connect », where a double click would move the association.
        self.move_button = button(_("Move the association"), "primary", compact=True, on=self._close_and_move)
        self.strip.add_action(self.move_button)
        self.move_button.hide()
        self._fields = ScrollColumn(self.form)
        fill_layout(self.body, (self._fields, 1), self.strip, self.progress)

        self.copy_button = self.add_button(_("Copy the association to a file…"), on=self._copy_to_file)
        self.copy_button.setVisible(self._context.app is not None and self._context.app.store.is_server)
        self.main_button = self.add_form_buttons(_("Connect"), icon="", on=self._connect, is_default=True)
        self.cancel_button = self.form_footer.close_button
        first_field = self.password if recent else self.host
        first_field.setFocus()

    def _build_form(self) -> None:
        address = self._address
        self.host = QLineEdit(address.host)
        self.database = QLineEdit(address.database)
        self.user = QLineEdit(address.user)
        self.password = QLineEdit()
        self.password.setEchoMode(QLineEdit.EchoMode.Password)
        self.port = QLineEdit(str(address.port or DEFAULT_PORT))
        self.certificate = QLineEdit(address.options.get("sslrootcert", ""))
        self.unencrypted_box = QCheckBox(_("Accept an unencrypted connection"))
        self.unencrypted_box.setChecked(address.options.get("sslmode") in OPTIONAL_TLS_MODES)

        self._rows = {
            field: FieldRow(title, field)
            for field, title in (
                (self.host, _("Server")),
                (self.database, _("Database")),
                (self.user, _("Login")),
                (self.password, _("Password")),
                (self.port, _("Port")),
            )
        }

        hint = _("Optional. It strengthens the check of the server’s identity.")
        certificate = FieldRow(_("Certificate of the server"), self.certificate, help=hint)
        certificate.add_link(button(_("Choose…"), "link", compact=True, on=self._choose_certificate))
        risk = _("Anybody on the same network could then read or change your members’ data.")
        host, database, user, password, port = self._rows.values()
        self.options = wrap_layout(
            column(row((port, 1), (column(), 3)), certificate, self.unencrypted_box, label(risk, "small", wrap=True))
        )
        self.options_button = button(_("More options"), "link", compact=True, on=self._show_options)

        self.form = Panel("surface", margins=(0, 0, 8, 0), spacing=12)
        self.form.add(row(host, database, spacing=16), row(user, password, spacing=16))
        self.form.add(row(self.options_button, None), self.options, None)
        self.options.hide()
        if self.unencrypted_box.isChecked():  # a risk accepted for one server must not pass unseen to another
            self._show_options()

        for field in (*self._rows, self.certificate):
            field.textChanged.connect(self._clear_answer)
        self.unencrypted_box.toggled.connect(self._clear_answer)

    def _show_options(self) -> None:
        self.options.show()
        self.options_button.hide()
        self.set_preferred_size(_SIZE_WITH_OPTIONS)

    def _choose_certificate(self) -> None:
        kinds = [(_("Certificates"), "*.crt *.pem *.cer")]
        if file := self._context.ask_open(self, _("Certificate of the server"), kinds):
            self.certificate.setText(str(file))

    def _clear_answer(self) -> None:
        self.strip.set_result("info", "")
        self.move_button.hide()

    def reject(self) -> None:
        """Close the dialog. During a move, stop it instead, because its end must reopen the association."""
        if self._job is not None:
            self._job.cancel()
        if not self._moved_file:
            super().reject()

    def _read_address(self) -> ServerAddress | None:
        """Return the address typed, or None after marking the fields to correct."""
        host = self.host.text().strip()
        port = self.port.text().strip() or str(DEFAULT_PORT)
        if host.count(":") == 1:  # « bureau:5433 »
            host, port = host.split(":")

        errors: dict[QLineEdit, str] = {}
        for field in (self.host, self.database, self.user):
            if not field.text().strip():
                errors[field] = _("This field is required.")
        if not host.startswith("/") and not all(character.isalnum() or character in ".-_:" for character in host):
            errors[self.host] = _("Type only its name or its address, such as 192.168.1.20.")
        if not (port.isdecimal() and 0 < int(port) <= _MAX_PORT):
            errors[self.port] = _("The port is a number, usually 5432.")
            self._show_options()

        for field, field_row in self._rows.items():
            field_row.set_state("error" if field in errors else "", errors.get(field, ""))
        if errors:
            next(iter(errors)).setFocus()
            return None

        return self._build_address(host, int(port))

    def _build_address(self, host: str, port: int) -> ServerAddress:
        options = dict(self._address.options) if host == self._address.host else {}
        options["sslrootcert"] = self.certificate.text().strip()
        if self.unencrypted_box.isChecked():
            options["sslmode"] = "prefer"
        elif options.get("sslmode") != "verify-full":
            options["sslmode"] = ""

        return ServerAddress(
            host=host,
            port=None if port == DEFAULT_PORT else port,
            database=self.database.text().strip(),
            user=self.user.text().strip(),
            options={name: value for name, value in options.items() if value},
        )

    def _run(self, work: Callable[[Progress], Any], title: str, on_done: Callable[[Any], None]) -> None:
        """Run a step beside the database thread, so that a silent server delays nothing else."""
        self._clear_answer()
        self._set_busy(True)
        job = self._context.runner.submit(work, lane="files", title=title, on_done=on_done, on_failed=self._show_error)
        self._job = job
        job.ended.connect(self._on_step_ended)
        self.progress.follow(job)

    def _set_busy(self, is_busy: bool) -> None:
        for widget in (self.form, self.main_button, self.copy_button, self.move_button):
            widget.setEnabled(not is_busy)

    def _on_step_ended(self) -> None:
        self._job = None
        self._set_busy(False)
        focused_button = self.cancel_button if self.main_button.isHidden() else self.main_button
        focused_button.setFocus()

        if file := self._moved_file:  # the move failed or was stopped
            self._moved_file = ""
            self._window.opening.open_at_startup(file)

    def _show_error(self, error: BaseException) -> None:
        if isinstance(error, SecretariatError):
            self.strip.set_result("bad", str(error))
        else:
            sys.excepthook(type(error), error, error.__traceback__)

    def _connect(self) -> None:
        if (address := self._read_address()) is not None:
            self._address = address
            self._run(partial(_try_server, address.url, self.password.text()), _("Connecting"), self._on_answered)

    def _on_answered(self, has_association: bool) -> None:
        app = self._context.app
        name = self._address.database
        if not self.isVisible():
            return
        if has_association:
            self.accept()
            self._window.open_target(self._address.url)
            return

        absent = _("This server has no association in a database named “{name}”.", name=name)
        if app is None or app.store.file is None:
            advice = _("Check the name. To put an association there, open its file first, then come back here.")
            self.strip.set_result("warn", absent, advice)
        elif refusal := app.store.find_refusal(Permission.ADMINISTRATION):
            self.strip.set_result("warn", absent, refusal)
        else:
            offer = _(
                "You can move “{name}” there. You will then work on the server, and no longer in this file.",
                name=app.store.file.name,
            )
            if app.store.key is not None:
                offer += " " + _("The file’s password does not protect the server. It will still protect the backups.")
            self.strip.set_result("info", absent, offer)
            self.move_button.show()

    def _close_and_move(self) -> None:
        """Close the file first, so that nothing, not even the mail sender, writes to it after the copy began."""
        if self._context.app is None:
            return
        self._moved_file = self._context.app.store.target
        self._set_busy(True)
        self._window.opening.close_current(then=self._move, failed=self._give_up_move)

    def _give_up_move(self) -> None:
        self._moved_file = ""
        self._set_busy(False)

    def _move(self) -> None:
        self._run(partial(_move_file, self._moved_file, self._address.url), _("Moving the association"), self._on_moved)

    def _on_moved(self, report: CopyReport) -> None:
        file = self._moved_file
        self._moved_file = ""
        settings = self._window.settings
        settings.moved_files[file] = report.destination
        settings.recent_files = [target for target in settings.recent_files if target != file]
        settings.remember_file(report.destination)
        settings.save()

        if not report.is_password_lost:
            move_drafts(file, report.destination)
        self._window.opening.open_at_startup(report.destination)

        warning = _(
            "The file “{name}” is no longer the association: tell the others not to work in it."
            " Give them their login in Settings › Users.",
            name=Path(file).name,
        )
        self._show_result(_("The association is now on the server."), report, warning)

    def _copy_to_file(self) -> None:
        source = self._context.opened.store.target
        kinds = [(_("Secrétariat files"), f"*{ASSOCIATION_SUFFIX}")]
        name = ServerAddress.parse(source).database + ASSOCIATION_SUFFIX
        if file := self._context.ask_save(self, _("Copy the association to a file"), name, kinds):
            self._run(partial(_copy, source, str(file)), _("Copying"), self._on_copied)

    def _on_copied(self, report: CopyReport) -> None:
        if self._window.settings.moved_files.pop(report.destination, None):
            self._window.settings.save()
        advice = _("You are still working on the server. To leave it, open this file with File › “Open…”.")
        if read_encrypted_header(Path(report.destination)) is None:
            advice += "\n" + _(
                "This copy is not protected by a password, even if your original file was."
                " To protect it, open it and choose File › Protect with a password."
            )
        title = _("The association was copied to “{name}”.", name=Path(report.destination).name)
        self._show_result(title, report, advice)

    def _show_result(self, title: str, report: CopyReport, advice: str) -> None:
        counts = _(
            "The {rows} rows of its {tables} tables and all the totals were read again: they are identical.",
            rows=report.row_count,
            tables=len(report.tables),
        )
        self.strip.set_result("ok", title, f"{counts}\n{advice}")
        for widget in (self._fields, self.main_button, self.copy_button):
            widget.hide()
        self.set_subtitle("")
        self.body.addStretch(1)
        self.cancel_button.setDefault(True)


def _try_server(url: str, password: str, _progress: Progress) -> bool:
    """Return whether the database holds an association. The password is kept only once the server accepted it."""
    from secretariat.db.server_logins import has_association

    is_present = has_association(url, password)
    save_password(url, password)
    return is_present


def _copy(source: str, destination: str, progress: Progress) -> CopyReport:
    from secretariat.db.table_copy import copy_tables

    return copy_tables(source, destination, progress)


def _move_file(file: str, url: str, progress: Progress) -> CopyReport:
    from secretariat.db.sharing.sharing_links import announce_move

    report = _copy(file, url, progress)
    # The user is also asked to tell the others, so a failure here is only logged.
    with suppress_and_log("the move to a server was not announced", InfrastructureError):
        announce_move(Path(file), format_recent_target(report.destination))
    return report
