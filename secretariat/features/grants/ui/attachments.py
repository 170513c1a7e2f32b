"""Attach, open and remove the files of a grant."""

from __future__ import annotations

from collections.abc import Sequence
from functools import partial
from pathlib import Path

from PySide6.QtCore import QPoint, QSize
from PySide6.QtWidgets import QMenu, QWidget

from secretariat.core.atomic_write import write_atomically
from secretariat.core.file_names import safe_file_name
from secretariat.core.i18n import _
from secretariat.core.locale_formatting import format_short_date
from secretariat.core.progress import Progress
from secretariat.core.tempfiles import ensure_private_temp_folder, register_temp_path
from secretariat.features.grants.rows import GrantDetail, GrantFileRow
from secretariat.features.grants.rules import GrantStepKind
from secretariat.features.grants.rules.dossier_documents_and_questions import DOCUMENTS_BY_STEP, GrantDocumentKind
from secretariat.features.grants.service import GrantsService
from secretariat.ui.actions import act
from secretariat.ui.context import UiContext
from secretariat.ui.dialogs.base import ModalDialog
from secretariat.ui.live_query import LiveQuery
from secretariat.ui.open_external import open_file
from secretariat.ui.widgets.ampersand_safe_controls import PlainMenu
from secretariat.ui.widgets.basic_controls import button, label
from secretariat.ui.widgets.file_drop_overlay import FileDropOverlay
from secretariat.ui.widgets.layout_containers import wrap_in_card
from secretariat.ui.widgets.notice_and_footer_bars import ResultStrip
from secretariat.ui.widgets.table_column import TableColumn
from secretariat.ui.widgets.table_model import RowTableModel
from secretariat.ui.widgets.table_view import RowTableView


def attach_grant_files(
    context: UiContext,
    owner: QWidget,
    detail: GrantDetail,
    step: GrantStepKind,
    document_kind: GrantDocumentKind,
    expense_id: int | None = None,
    paths: Sequence[Path] = (),
) -> None:
    """Attach files to a grant's dossier, prompting for one if ``paths`` is empty.

    Errors are shown in the owner's ``problem`` strip, if it has one.
    """
    if not paths and (chosen := context.ask_open(owner, _(document_kind.label))):
        paths = [chosen]
    problem: ResultStrip | None = getattr(owner, "problem", None)
    if paths:
        service = context.opened.service(GrantsService)
        if problem is not None:
            problem.set_result("bad", "")
        act(
            context,
            lambda progress: service.attach_files(detail.row.id, step, document_kind, paths, expense_id, progress),
            on_refused=(lambda error: problem.set_result("bad", str(error))) if problem else None,
            title=_("Keeping the files"),
            owner=owner,
        )


def show_document_kind_menu(
    context: UiContext,
    owner: QWidget,
    detail: GrantDetail,
    step: GrantStepKind,
    position: QPoint,
    paths: Sequence[Path] = (),
) -> QMenu:
    """Show a menu to choose the kind of document (and a receipt's expense), then attach the files."""
    menu = PlainMenu(owner)
    menu.aboutToHide.connect(menu.deleteLater)
    for document_kind in DOCUMENTS_BY_STEP[step]:
        add = partial(attach_grant_files, context, owner, detail, step, document_kind, paths=paths)
        if document_kind is not GrantDocumentKind.VOUCHERS or not detail.costs:
            menu.addAction(_(document_kind.label)).triggered.connect(lambda _checked=False, add=add: add())
            continue
        submenu = PlainMenu(_(document_kind.label), menu)
        menu.addMenu(submenu)
        for id_, text in (*((cost.id, f"{cost.number} · {cost.label}") for cost in detail.costs), (None, _("Several"))):
            submenu.addAction(text).triggered.connect(lambda _checked=False, add=add, id_=id_: add(id_))
    menu.popup(position)
    return menu


def get_position_below(widget: QWidget) -> QPoint:
    """Return the screen position just below a widget, for opening its menu."""
    return widget.mapToGlobal(QPoint(0, widget.height() + 4))


class GrantFilesDialog(ModalDialog):
    """List, add, open and remove the files of a grant (« Fichiers »)."""

    def __init__(self, parent: QWidget, context: UiContext, detail: GrantDetail) -> None:
        super().__init__(parent, _("Files of the subsidy"), detail.row.title, size=QSize(820, 480))
        self._context, self._detail, can_write = context, detail, not context.opened.store.is_read_only
        self.model = RowTableModel(
            [
                TableColumn(key="name", title=lambda: _("Name"), kind="strong", stretch=1, width=240),
                TableColumn(key="paper", title=lambda: _("Kind"), text=self._format_kind, stretch=1, width=240),
                TableColumn(
                    key="day",
                    title=lambda: _("Day"),
                    text=lambda file: format_short_date(file.added_on),
                    value=lambda file: file.added_on,
                    width=110,
                ),
            ],
            parent=self,
        )
        self.table, self.problem = RowTableView(self.model, name=_("Files of the subsidy")), ResultStrip("bad")
        self.body.addWidget(wrap_in_card(self.table), 1)
        self.body.addWidget(label(_("Files may be dropped here, many at once."), "small"))
        self.body.addWidget(self.problem)
        self.attach_button = button(_("Add a paper"), icon="plus", on=lambda: self._ask_document_kind(()))
        self.remove_button = button(_("Take it off"), "danger", icon="trash", on=self._remove)
        for index, footer_button in enumerate((self.attach_button, self.remove_button)):
            self.footer.insertWidget(index, footer_button)
        self.attach_button.setEnabled(can_write)
        self.open_button = self.add_button(_("Open"), on=self._open)
        self.add_button(_("Close"), on=self.accept)
        self.table.activated_row.connect(self._open)
        self.table.remove_requested.connect(self._remove)
        self.table.current_changed.connect(self._update_buttons)
        FileDropOverlay(self, lambda: detail.row.title if can_write else "", self._ask_document_kind)
        self._show(detail)
        (self.table if detail.files else self.attach_button).setFocus()
        LiveQuery(self, context, lambda app: app.service(GrantsService).detail(detail.row.id), self._show)

    def _show(self, detail: GrantDetail) -> None:
        self._detail = detail
        self.model.replace(detail.files)
        self._update_buttons()

    def _update_buttons(self) -> None:
        has_selection = self.table.current_row() is not None
        self.open_button.setEnabled(has_selection)
        self.remove_button.setEnabled(has_selection and self.attach_button.isEnabled())

    def _format_kind(self, file: GrantFileRow) -> str:
        line = next((cost.label for cost in self._detail.costs if cost.id == file.expense_id), _(file.step.label))
        return f"{_(file.paper.label)} · {line}"

    def _ask_document_kind(self, paths: Sequence[Path]) -> None:
        show_document_kind_menu(
            self._context,
            self,
            self._detail,
            self._detail.row.dossier_step,
            get_position_below(self.attach_button),
            paths,
        )

    def _remove(self) -> None:
        if (file := self.table.current_row()) is not None and self.attach_button.isEnabled():
            service = self._context.opened.service(GrantsService)
            act(
                self._context,
                lambda _progress: service.remove_file(file.id),
                owner=self,
                on_refused=lambda error: self.problem.set_result("bad", str(error)),
            )

    def _open(self) -> None:
        if (file := self.table.current_row()) is None:
            return
        service = self._context.opened.service(GrantsService)

        def write_temp_copy(_progress: Progress) -> Path:
            target = register_temp_path(ensure_private_temp_folder("records") / safe_file_name(file.name))
            with write_atomically(target) as temp_file:
                temp_file.write_bytes(service.file_content(file.id))
            return target

        act(self._context, write_temp_copy, on_done=partial(open_file, self._context), owner=self)
