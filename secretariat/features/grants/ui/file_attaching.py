"""Ask for the files to attach to a grant, and for the kind of document that they are."""

from __future__ import annotations

from collections.abc import Sequence
from functools import partial
from pathlib import Path

from PySide6.QtCore import QPoint
from PySide6.QtWidgets import QMenu, QWidget

from secretariat.core.i18n import _
from secretariat.features.grants.rows import GrantDetail
from secretariat.features.grants.rules import DOCUMENTS_BY_STEP, GrantDocumentKind, GrantStepKind
from secretariat.features.grants.service import GrantsService
from secretariat.ui.actions import act
from secretariat.ui.context import UiContext
from secretariat.ui.widgets.ampersand_safe_controls import PlainMenu
from secretariat.ui.widgets.result_strip import ResultStrip


def attach_grant_files(
    context: UiContext,
    owner: QWidget,
    detail: GrantDetail,
    step: GrantStepKind,
    document_kind: GrantDocumentKind,
    expense_id: int | None = None,
    paths: Sequence[Path] = (),
    error_strip: ResultStrip | None = None,
) -> None:
    """Attach files to a grant's dossier, prompting for one if ``paths`` is empty.

    A refusal is shown in ``error_strip``, if one is given.
    """
    if not paths:
        chosen = context.ask_open(owner, _(document_kind.label))
        if not chosen:
            return
        paths = [chosen]

    service = context.opened.service(GrantsService)
    if error_strip is not None:
        error_strip.set_result("bad", "")
    act(
        context,
        lambda progress: service.attach_files(detail.row.id, step, document_kind, paths, expense_id, progress),
        on_refused=None if error_strip is None else lambda error: error_strip.set_result("bad", str(error)),
        title=_("Adding the files"),
        owner=owner,
    )


def show_document_kind_menu(
    context: UiContext,
    owner: QWidget,
    detail: GrantDetail,
    step: GrantStepKind,
    position: QPoint,
    paths: Sequence[Path] = (),
    error_strip: ResultStrip | None = None,
) -> QMenu:
    """Show a menu to choose the kind of document (and a receipt's expense), then attach the files."""
    menu = PlainMenu(owner)
    menu.aboutToHide.connect(menu.deleteLater)
    for document_kind in DOCUMENTS_BY_STEP[step]:
        add = partial(
            attach_grant_files, context, owner, detail, step, document_kind, paths=paths, error_strip=error_strip
        )
        if document_kind is not GrantDocumentKind.VOUCHERS or not detail.costs:
            menu.addAction(_(document_kind.label)).triggered.connect(lambda _checked=False, add=add: add())
            continue

        submenu = PlainMenu(_(document_kind.label), menu)
        menu.addMenu(submenu)
        choices: list[tuple[int | None, str]] = [(cost.id, f"{cost.number} · {cost.label}") for cost in detail.costs]
        choices.append((None, _("Several expenses")))
        for expense_id, text in choices:
            submenu.addAction(text).triggered.connect(lambda _checked=False, add=add, id_=expense_id: add(id_))

    menu.popup(position)
    return menu


def get_position_below(widget: QWidget) -> QPoint:
    """Return the screen position just below a widget, for opening its menu."""
    return widget.mapToGlobal(QPoint(0, widget.height() + 4))
