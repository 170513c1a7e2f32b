"""The files of a subsidy: added as one of its papers, opened, taken off."""

from __future__ import annotations

from collections.abc import Sequence
from functools import partial
from pathlib import Path

from PySide6.QtCore import QPoint, QSize
from PySide6.QtWidgets import QMenu, QWidget

from secretariat.base.formats import short_date
from secretariat.base.i18n import _
from secretariat.base.leftovers import passing, passing_folder
from secretariat.base.paths import safe_file_name
from secretariat.base.progress import Progress
from secretariat.base.writing import replacing
from secretariat.subsidies.rows import FileRow, SubsidySheet
from secretariat.subsidies.rules import StepKind
from secretariat.subsidies.rules.papers import PAPERS, Paper
from secretariat.ui.act import act
from secretariat.ui.context import UiContext
from secretariat.ui.dialogs.base import SheetDialog
from secretariat.ui.handing import open_file
from secretariat.ui.live import Live
from secretariat.ui.notes.drops import DropVeil
from secretariat.ui.widgets.basics import button, label
from secretariat.ui.widgets.columns import Column
from secretariat.ui.widgets.notices import ResultStrip
from secretariat.ui.widgets.panels import framed
from secretariat.ui.widgets.plain import PlainMenu
from secretariat.ui.widgets.rows_model import RowsModel
from secretariat.ui.widgets.rows_view import RowsView


def add_files(
    context: UiContext,
    owner: QWidget,
    sheet: SubsidySheet,
    step: StepKind,
    paper: Paper,
    expense_id: int | None = None,
    paths: Sequence[Path] = (),
) -> None:
    """Keep these files as a paper, or one that is asked for; a refusal is said in the ``problem`` of the owner."""
    if not paths and (chosen := context.ask_open(owner, _(paper.label))):
        paths = [chosen]
    problem: ResultStrip | None = getattr(owner, "problem", None)
    if paths:
        service = context.opened.subsidies
        if problem is not None:
            problem.set_result("bad", "")
        act(
            context,
            lambda progress: service.keep_files(sheet.row.id, step, paper, paths, expense_id, progress),
            on_refused=(lambda refusal: problem.set_result("bad", str(refusal))) if problem else None,
            title=_("Keeping the files"),
            owner=owner,
        )


def ask_what(
    context: UiContext, owner: QWidget, sheet: SubsidySheet, step: StepKind, at: QPoint, paths: Sequence[Path] = ()
) -> QMenu:
    """Ask which paper a file is; a voucher, of which line."""
    menu = PlainMenu(owner)
    menu.aboutToHide.connect(menu.deleteLater)
    for paper in PAPERS[step]:
        add = partial(add_files, context, owner, sheet, step, paper, paths=paths)
        if paper is not Paper.VOUCHERS or not sheet.costs:
            menu.addAction(_(paper.label)).triggered.connect(lambda _checked=False, add=add: add())
            continue
        lines = PlainMenu(_(paper.label), menu)
        menu.addMenu(lines)
        for id_, said in (*((each.id, f"{each.number} · {each.label}") for each in sheet.costs), (None, _("Several"))):
            lines.addAction(said).triggered.connect(lambda _checked=False, add=add, id_=id_: add(id_))
    menu.popup(at)
    return menu


def below(widget: QWidget) -> QPoint:
    """Where the menu of a button opens."""
    return widget.mapToGlobal(QPoint(0, widget.height() + 4))


class FilesDialog(SheetDialog):
    """« Fichiers »."""

    def __init__(self, parent: QWidget, context: UiContext, sheet: SubsidySheet) -> None:
        super().__init__(parent, _("Files of the subsidy"), sheet.row.title, size=QSize(820, 480))
        self._context, self._sheet, can_write = context, sheet, not context.opened.store.is_read_only
        self.model = RowsModel(
            [
                Column(key="name", title=lambda: _("Name"), kind="strong", stretch=1, width=240),
                Column(key="paper", title=lambda: _("Kind"), text=self._kind, stretch=1, width=240),
                Column(
                    key="day",
                    title=lambda: _("Day"),
                    text=lambda each: short_date(each.added_on),
                    value=lambda each: each.added_on,
                    width=110,
                ),
            ],
            parent=self,
        )
        self.table, self.problem = RowsView(self.model, name=_("Files of the subsidy")), ResultStrip("bad")
        self.body.addWidget(framed(self.table), 1)
        self.body.addWidget(label(_("Files may be dropped here, many at once."), "small"))
        self.body.addWidget(self.problem)
        self.adding = button(_("Add a paper"), icon="plus", on=lambda: self._ask(()))
        self.removing = button(_("Take it off"), "danger", icon="trash", on=self._remove)
        for at, each in enumerate((self.adding, self.removing)):
            self.footer.insertWidget(at, each)
        self.adding.setEnabled(can_write)
        self.opening = self.add_button(_("Open"), on=self._open)
        self.add_button(_("Close"), on=self.accept)
        self.table.activated_row.connect(self._open)
        self.table.remove_asked.connect(self._remove)
        self.table.current_changed.connect(self._offer)
        DropVeil(self, lambda: sheet.row.title if can_write else "", self._ask)
        self._show(sheet)
        (self.table if sheet.files else self.adding).setFocus()
        Live(self, context, lambda app: app.subsidies.sheet(sheet.row.id), self._show)

    def _show(self, sheet: SubsidySheet) -> None:
        self._sheet = sheet
        self.model.replace(sheet.files)
        self._offer()

    def _offer(self) -> None:
        is_one = self.table.current_row() is not None
        self.opening.setEnabled(is_one)
        self.removing.setEnabled(is_one and self.adding.isEnabled())

    def _kind(self, file: FileRow) -> str:
        line = next((each.label for each in self._sheet.costs if each.id == file.expense_id), _(file.step.label))
        return f"{_(file.paper.label)} · {line}"

    def _ask(self, paths: Sequence[Path]) -> None:
        ask_what(self._context, self, self._sheet, self._sheet.row.dossier_step, below(self.adding), paths)

    def _remove(self) -> None:
        if (file := self.table.current_row()) is not None and self.adding.isEnabled():
            service = self._context.opened.subsidies
            act(
                self._context,
                lambda _progress: service.remove_file(file.id),
                owner=self,
                on_refused=lambda refusal: self.problem.set_result("bad", str(refusal)),
            )

    def _open(self) -> None:
        if (file := self.table.current_row()) is None:
            return
        service = self._context.opened.subsidies

        def copy(_progress: Progress) -> Path:
            target = passing(passing_folder("records") / safe_file_name(file.name))
            with replacing(target) as written:
                written.write_bytes(service.file_content(file.id))
            return target

        act(self._context, copy, on_done=partial(open_file, self._context), owner=self)
