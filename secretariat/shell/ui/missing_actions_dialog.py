"""List the actions that the open file lacks, to be printed, copied, looked at in their version and acknowledged."""

from __future__ import annotations

from collections.abc import Callable, Iterable, Sequence
from html import escape
from typing import Any, NamedTuple

from PySide6.QtCore import QSize, QUrl, Signal
from PySide6.QtGui import QGuiApplication
from PySide6.QtWidgets import QTextBrowser, QWidget

from secretariat.application import missing_actions_text as text
from secretariat.application.collisions import mark_reentered, select_reports
from secretariat.core.i18n import _, ngettext
from secretariat.core.locale_formatting import format_list, join_details
from secretariat.core.roles import Permission
from secretariat.db.sharing.kept_versions import keep_version
from secretariat.db.sharing.missing_actions import MissingActionsReport, acknowledge_reports, delete_version
from secretariat.db.sharing.typed_values import TypedValue
from secretariat.ui import theme
from secretariat.ui.actions import act
from secretariat.ui.design_tokens import ButtonKind
from secretariat.ui.dialogs.base import ModalDialog
from secretariat.ui.list_export import ExportableList, preview_list_print
from secretariat.ui.permissions import needs
from secretariat.ui.widgets.basic_controls import button, fill_layout, label, row, set_shown
from secretariat.ui.widgets.table_column import TableColumn


class _PrintedLine(NamedTuple):
    when: str  # or the heading of a section
    actor: str
    action: str


class MissingActionsDialog(ModalDialog):
    """Show reports, and the kept version of the first. Only the author is asked to enter the actions again.

    With ``settings``, the window from which an old list is looked at again, offer to delete instead of to acknowledge.
    """

    versions_changed = Signal()

    def __init__(self, window: Any, reports: Sequence[MissingActionsReport], settings: QWidget | None = None) -> None:
        store = window.context.opened.store
        is_author = bool(select_reports(store, reports, is_own=True))
        is_review = settings is not None
        title = text.format_headline(reports, store.workstation)
        if not is_review and not is_author:
            title = text.format_authors(reports)
        subtitle = text.format_cause(reports[0]) if is_author else ""
        super().__init__(settings or window, title, subtitle, size=QSize(880, 680))

        self._window = window
        self._settings = settings
        self._is_review = is_review
        self._reports = reports
        self._main_report = reports[0]  # the one whose version can be looked at, restored or deleted
        self._file = store.file
        self._version = self._main_report.version_file
        self._actions = text.list_report_actions(reports)
        self._zone = window.context.zone
        self._copiable_texts: list[str] = []

        may_go_back = self._version is not None and store.role.allows(Permission.ADMINISTRATION)
        should_go_back = may_go_back and is_author and not is_review and self._main_report.is_going_back_cheaper
        self._build_reader()
        self._fill_body(is_author=is_author, may_go_back=may_go_back, should_go_back=should_go_back)
        self._fill_footer(is_author=is_author, should_go_back=should_go_back)

    def _build_reader(self) -> None:
        self.reader = QTextBrowser()
        self.reader.setOpenLinks(False)
        self.reader.anchorClicked.connect(self._copy_value)
        self.reader.setAccessibleName(self.title.text())
        self.reader.document().setDocumentMargin(10)
        self.reader.setHtml(self._build_html())

    def _fill_body(self, *, is_author: bool, may_go_back: bool, should_go_back: bool) -> None:
        self.view_button = button(_("Look at the other version"), icon="search", compact=True, on=self.view_version)
        self.restore_button = button(
            _("Go back to that version…"),
            "primary" if should_go_back else "secondary",
            compact=not should_go_back,
            on=self.restore_version,
            needs=Permission.ADMINISTRATION,
        )
        advice = self._format_advice(should_go_back) if is_author else text.format_colleague_advice()
        self.advice = label(advice, "strong", wrap=True)
        self.origin = label(text.format_origin(self._main_report), "small", wrap=True)

        advice_row = row((self.advice, 1))
        other_ways = row(self.view_button, None)
        if should_go_back:
            advice_row.insertWidget(1, self.restore_button)
        else:
            other_ways.insertWidget(1, self.restore_button)
        fill_layout(self.body, advice_row, (self.reader, 1), self.origin, other_ways)

        set_shown(self.advice, not self._is_review)
        set_shown(self.view_button, self._version is not None)
        set_shown(self.restore_button, may_go_back)

    def _fill_footer(self, *, is_author: bool, should_go_back: bool) -> None:
        self.print_button = button(_("Print…"), icon="printer", on=self.print_list)
        self.copy_button = button(_("Copy the list"), on=self.copy_list)
        for index, widget in enumerate((self.print_button, self.copy_button)):
            self.footer.insertWidget(index, widget)

        if self._is_review:
            if self._version is not None:
                self.delete_button = self.add_button(_("Delete that version…"), "danger", on=self.delete_version)
        elif is_author:
            self.done_button = self.add_button(
                _("Everything is entered again"), on=self.acknowledge, needs=Permission.COMMON
            )
        else:
            self.hide_button = self.add_button(_("Hide this warning"), on=self.hide_warning)

        close_kind: ButtonKind = "secondary" if should_go_back else "primary"
        self.add_button(_("Close"), close_kind, on=self.reject, is_default=True).setFocus()

    def _format_advice(self, should_go_back: bool) -> str:
        app = self._window.context.opened
        advice = _("Enter the following actions again.")
        if should_go_back:
            advice = text.format_going_back_advice(self._main_report)
        if app.shared_folder is not None and not app.shared_folder.is_writer:
            advice += " " + _("Wait for your turn first: this list will open again.")
        return advice

    def _build_html(self) -> str:
        muted = f'style="color: {theme.current().color("text2").name()}"'
        parts = [f"{section}<hr>" for section in _build_sections(text.iter_clashing_numbers(self._reports))]
        for action in self._actions:
            author = join_details(text.format_action_time(action, self._zone), action.actor)
            details = "".join(f"<br>{escape(detail)}" for detail in text.list_action_details(action, self._reports))
            details += "".join(self._add_copiable_value(value) for value in action.typed_values)
            parts.append(f"<p><b>{escape(action.sentence)}</b>{details}<br><span {muted}>{escape(author)}</span></p>")
        parts += [f"<hr>{section}" for section in _build_sections(text.iter_reusable_numbers(self._reports))]
        return "".join(parts)

    def _add_copiable_value(self, value: TypedValue) -> str:
        """Keep a value's text for its « Copier » link, and return the HTML of its line."""
        line = "<br>" + escape(text.format_typed_value(value)).replace("\n", "<br>")
        if not value.text:
            return line
        link = f'<a href="#{len(self._copiable_texts)}">{escape(_("Copy"))}</a>'
        self._copiable_texts.append(value.text)
        return f"{line} &nbsp; {link}"

    def _copy_value(self, link: QUrl) -> None:
        QGuiApplication.clipboard().setText(self._copiable_texts[int(link.fragment())])
        self._window.context.notify(_("The text is copied. Close the list, then paste it with Ctrl+V."))

    def copy_list(self) -> None:
        workstation = self._window.context.opened.store.workstation
        QGuiApplication.clipboard().setText(text.format_reports(self._reports, workstation, self._zone))
        self._window.context.notify(_("The list is copied: paste it into an e-mail or a document."))

    def print_list(self) -> None:
        rows = _list_section_rows(text.iter_clashing_numbers(self._reports))
        for action in self._actions:
            rows.append(_PrintedLine(text.format_action_time(action, self._zone), action.actor, action.sentence))
            rows += [_PrintedLine("", "", line) for line in text.list_action_lines(action, self._reports)]
        rows += _list_section_rows(text.iter_reusable_numbers(self._reports))

        columns = (
            TableColumn(key="at", title=lambda: _("Date"), text=lambda line: line.when, width=170),
            TableColumn(key="actor", title=lambda: _("Who"), text=lambda line: line.actor, width=110),
            TableColumn(key="action", title=lambda: _("Action"), text=lambda line: line.action, width=480),
        )
        table = ExportableList(title=self.title.text(), columns=columns, rows=rows, notes=(self.origin.text(),))
        preview_list_print(self._window.context, self, table)

    def acknowledge(self) -> None:
        """Tell every computer that these actions were entered again, and say where their list stays."""
        store = self._window.context.opened.store
        self._change(
            lambda: mark_reentered(store, self._reports), _("The list stays in Settings › Backups › Other versions.")
        )

    def hide_warning(self) -> None:
        """Stop reporting a colleague's actions on this computer; she is still asked on hers."""
        self._change(
            lambda: acknowledge_reports(self._file, self._reports),
            _("The list stays in Settings › Backups › Other versions."),
        )

    @needs(Permission.COMMON)
    def delete_version(self) -> None:
        warning = _("The actions of this list will be lost for good. Your file is not changed.")
        if self._window.context.ask(self, _("Delete the other version?"), warning, verb=_("Delete"), is_final=True):
            self._change(lambda: delete_version(self._file, self._main_report), _("The other version is deleted."))

    def _change(self, change: Callable[[], object], notice: str) -> None:
        def on_done(_result: object) -> None:
            self.accept()
            self._window.context.notify(notice)
            self.versions_changed.emit()

        act(self._window.context, lambda _progress: change(), on_done=on_done, owner=self)

    def view_version(self) -> None:
        """Open the other version in a read-only window, and free this one for typing."""
        when = text.format_action_time(self._main_report.actions[-1], self._zone)
        self._close_dialogs()
        self._window.opening.open_read_only_copy(self._version, _("Other version of {when}, read-only", when=when))

    @needs(Permission.ADMINISTRATION)
    def restore_version(self) -> None:
        """Replace the file with the other version, after keeping the file as a version in its turn."""
        window = self._window
        file = self._file
        version = self._version

        warning = _(
            "What was done only in the current file will be missing in its turn. You will find its list in Settings › "
            "Backups › Other versions."
        )
        if actors := self._main_report.current_actors:
            removed = ngettext(
                "{count} action by {names} will be removed.",
                "{count} actions by {names} will be removed.",
                len(actors),
                names=format_list(list(dict.fromkeys(actors))),
            )
            warning = f"{removed} {warning}"

        title = _("Go back to the other version?")
        verb = _("Go back to that version")
        safe = _("Keep the current file")
        if window.context.ask(self, title, warning, verb=verb, safe=safe, is_final=True):
            self._close_dialogs()
            act(
                window.context,
                lambda _progress: keep_version(file, file),
                on_done=lambda _none: window.opening.restore(version),
                title=_("Restoring"),
                owner=window,
            )

    def _close_dialogs(self) -> None:
        self.reject()
        if self._settings is not None and self._settings.window() is not self._window:
            self._settings.window().close()


def _build_sections(sections: Iterable[tuple[str, list[str]]]) -> list[str]:
    return [
        f"<p><b>{escape(heading)}</b></p>" + "".join(f"<p>{escape(line)}</p>" for line in lines)
        for heading, lines in sections
    ]


def _list_section_rows(sections: Iterable[tuple[str, list[str]]]) -> list[_PrintedLine]:
    """List the lines of (heading, lines) sections, with each heading beside its first line."""
    rows = []
    for heading, lines in sections:
        for index, line in enumerate(lines):
            rows.append(_PrintedLine(heading if index == 0 else "", "", line))
    return rows
