"""Show the items kept from an earlier version, in the settings."""

from __future__ import annotations

from collections.abc import Sequence
from functools import partial
from pathlib import Path

from PySide6.QtCore import Qt
from PySide6.QtGui import QGuiApplication
from PySide6.QtWidgets import QPlainTextEdit, QSizePolicy

from secretariat.core.i18n import _
from secretariat.core.locale_formatting import format_short_date, join_details
from secretariat.core.progress import Progress
from secretariat.core.text_normalization import search_key
from secretariat.core.untrusted_files import write_untrusted_file
from secretariat.features.kept_items.rows import KeptItemRow
from secretariat.features.kept_items.service import KeptItemService
from secretariat.ui.actions import act
from secretariat.ui.context import UiContext
from secretariat.ui.kit.settings_section import SettingsSection
from secretariat.ui.open_external import open_file, write_temporary_copy
from secretariat.ui.widgets.basic_controls import button, row, set_shown, with_accessible_name
from secretariat.ui.widgets.search_field import SearchField
from secretariat.ui.widgets.table_column import TableColumn
from secretariat.ui.widgets.table_model import RowTableModel
from secretariat.ui.widgets.table_view import RowTableView

_COLUMNS = (
    TableColumn(key="area", title=lambda: _("Origin"), kind="muted", width=120, min_width=90),
    TableColumn(key="title", title=lambda: _("Title"), kind="strong", width=300, min_width=140, stretch=3),
    TableColumn(key="people", title=lambda: _("Person"), width=160, min_width=100, stretch=1),
    TableColumn(
        key="dated_on",
        title=lambda: _("Date"),
        value=lambda item: item.dated_on,
        text=lambda item: format_short_date(item.dated_on) if item.dated_on else "",
        width=110,
        min_width=100,
    ),
)


class KeptItemsSection(SettingsSection):
    """The read-only list of kept items, above the whole text of the selected one."""

    def __init__(self, context: UiContext) -> None:
        title = _("Kept from an earlier version")
        super().__init__(
            context,
            title,
            _("These texts and documents no longer have a place in the screens. You can read them and copy them."),
        )
        self.model = RowTableModel(_COLUMNS, search=lambda item: search_key(item.area, _format_item(item)), parent=self)
        self.view = RowTableView(self.model, lead=12, name=title)
        self.search = SearchField(_("Search"), widths=(140, 240))
        self.head.addWidget(self.search)

        self.text = with_accessible_name(QPlainTextEdit(), _("Text"))
        self.text.setReadOnly(True)
        self.text.setTabChangesFocus(True)
        self.text.setTextInteractionFlags(
            Qt.TextInteractionFlag.TextSelectableByMouse | Qt.TextInteractionFlag.TextSelectableByKeyboard
        )
        for part in (self.view, self.text):  # they shrink rather than push the buttons out
            part.setMinimumHeight(80)
            part.setSizePolicy(QSizePolicy.Policy.Expanding, QSizePolicy.Policy.Ignored)

        self.copy_button = button(_("Copy the text"), icon="copy", on=self._copy_text)
        self.open_button = button(_("Open the document"), icon="file", on=self._open_file)
        self.save_button = button(_("Save the document…"), icon="download", on=self._save_file)
        self.body.add((self.view, 1), (self.text, 1), row(self.copy_button, self.open_button, self.save_button, None))

        self.search.searched.connect(self._search)
        self.search.list_focus_requested.connect(self.view.setFocus)
        self.view.current_changed.connect(self._show_current_item)
        self.view.activated_row.connect(self._open_file)
        self._show_current_item()

    def load(self) -> None:
        self.run_query(lambda app: app.service(KeptItemService).list_items(), self._show_items)

    def _show_items(self, items: Sequence[KeptItemRow]) -> None:
        self.model.replace(items)
        self._select_an_item()

    def _search(self, text: str) -> None:
        self.model.set_search(text)
        self.model.finish_search()
        self._select_an_item()

    def _select_an_item(self) -> None:
        if self.view.current_row() is None and self.model.shown_count():
            self.view.select_id(self.model.id_at(0))
        self._show_current_item()

    def _show_current_item(self) -> None:
        item = self.view.current_row()
        self.text.setPlainText(_format_item(item) if item else "")
        self.copy_button.setEnabled(bool(item and item.text))
        for file_button in (self.open_button, self.save_button):
            set_shown(file_button, bool(item and item.digest))

    def _copy_text(self) -> None:
        if (item := self.view.current_row()) is not None:
            QGuiApplication.clipboard().setText(item.text)
            self.context.notify(_("Text copied"))

    def _open_file(self) -> None:
        item = self.view.current_row()
        if item is None or not item.digest:
            return
        service = self.app.service(KeptItemService)

        def write_copy(_progress: Progress) -> Path:
            return write_temporary_copy(item.file_name, service.file_content(item.digest))

        act(self.context, write_copy, on_done=partial(open_file, self.context), on_refused=self.show_error, owner=self)

    def _save_file(self) -> None:
        item = self.view.current_row()
        if item is None or not item.digest:
            return
        suffix = Path(item.file_name).suffix
        file_types = [(_("Document"), f"*{suffix}")] if suffix else []
        if (target := self.context.ask_save(self, _("Save as"), item.file_name, file_types)) is None:
            return

        service = self.app.service(KeptItemService)
        act(
            self.context,
            lambda _progress: write_untrusted_file(target, service.file_content(item.digest)),
            on_done=lambda _result: self.context.notify(_("“{name}” saved", name=target.name), written=target),
            on_refused=self.show_error,
            owner=self,
        )


def _format_item(item: KeptItemRow) -> str:
    """Return an item's text under its title, its people and its file, which the columns may cut."""
    heading = "\n".join(filter(None, (item.title, join_details(item.people, item.file_name))))
    return f"{heading}\n\n{item.text}"
