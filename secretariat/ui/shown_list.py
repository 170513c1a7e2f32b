"""A list as the screen shows it, in a file or on paper: its columns, its order, its filters."""

from __future__ import annotations

from collections.abc import Callable, Sequence
from dataclasses import dataclass
from itertools import chain
from pathlib import Path
from typing import TYPE_CHECKING, Any

from PySide6.QtWidgets import QWidget

from secretariat.association.printing import letterhead
from secretariat.base.formats import date_text
from secretariat.base.i18n import _, ngettext
from secretariat.base.paths import safe_file_name
from secretariat.base.progress import Progress
from secretariat.documents.listing import Align, Listing, write_listing
from secretariat.documents.listing import Column as PrintedColumn
from secretariat.ui.context import UiContext
from secretariat.ui.widgets.columns import Column
from secretariat.ui.widgets.rows_view import RowsView
from secretariat.ui.written import table_kinds, write_file

if TYPE_CHECKING:
    from secretariat.application import Application

_LANDSCAPE_FROM = 6
_SIDES = {"left": Align.LEFT, "right": Align.RIGHT, "center": Align.CENTER}


@dataclass(frozen=True, slots=True, kw_only=True)
class ShownList:
    """The visible columns from left to right and the rows in their order; ``notes`` stand under the title on paper."""

    title: str
    columns: Sequence[Column]
    rows: Sequence[Any]
    notes: tuple[str, ...] = ()

    def file_name(self, context: UiContext, extension: str) -> str:
        """A list is that of its day: its file carries the date."""
        return safe_file_name(f"{self.title} {context.today().isoformat()}{extension}")


@dataclass(frozen=True, slots=True, kw_only=True)
class OtherFormat:
    """What a list may also be written as; ``write`` gives how many things it wrote."""

    name: str
    pattern: str
    write: Callable[[Path], int]


def list_of(view: RowsView, rows: Sequence[Any] | None = None) -> ShownList:
    """What a table shows, or these of its rows."""
    rows = view.shown_rows() if rows is None else rows
    return ShownList(title=view.accessibleName(), columns=view.shown_columns(), rows=rows, notes=view.notes(rows))


def export_shown(context: UiContext, owner: QWidget, shown: ShownList, *others: OtherFormat) -> None:
    """Ask where, then write the list for Excel, LibreOffice or as CSV, by the extension that is chosen."""
    kinds = (*table_kinds(), *((each.name, each.pattern) for each in others))
    target = context.ask_save(owner, _("Export the list"), shown.file_name(context, ".xlsx"), kinds)
    if target is None:
        return
    if not target.suffix:
        target = target.with_suffix(".xlsx")
    other = next((each for each in others if target.match(each.pattern)), None)
    write_file(
        context,
        target,
        lambda progress: other.write(target) if other else write_table_of(target, shown, progress),
        title=_("Exporting the list"),
        owner=owner,
        said=lambda count: ngettext("{count} line exported", "{count} lines exported", count),
    )


def print_shown(context: UiContext, owner: QWidget, shown: ShownList) -> None:
    """Show the list on paper, to print or to keep."""
    from secretariat.ui.printing import preview_print

    app = context.app
    if app is not None:
        preview_print(
            context,
            owner,
            lambda target, progress: write_list_of(app, target, shown, progress),
            title=_("Print the list"),
            file_name=shown.file_name(context, ".pdf"),
        )


def write_table_of(target: Path, shown: ShownList, progress: Progress) -> int:
    """Write the table, numbers as numbers and days as days; how many rows. Runs away from the GUI thread."""
    from secretariat.interchange.writers import write_table

    columns: dict[str, Column] = {}
    written = (column.written or (column,) for column in shown.columns)
    for each in chain(*written, *map(Column.details, shown.columns)):
        if each.title():  # a sign without a title says what another column writes
            columns.setdefault(each.key, each)
    values = [column.value or column.text for column in columns.values()]
    cells = [[value(row) for value in values] for row in shown.rows]
    write_table(target, [column.title() for column in columns.values()], cells, title=shown.title, progress=progress)
    return len(cells)


def write_list_of(app: Application, target: Path, shown: ShownList, progress: Progress | None = None) -> int:
    """Write the rows under the columns of the screen; the number of pages. Runs away from the GUI thread."""
    listing = Listing(
        letterhead=letterhead(app.association.sheet(), app.association.logo()),
        title=shown.title,
        notes=(date_text(app.clock.today(str(app.zone))), *filter(None, shown.notes)),
        columns=tuple(
            PrintedColumn(title=column.title(), width=column.width, align=_SIDES[column.alignment])
            for column in shown.columns
        ),
        rows=[[printed_cell(column, row) for column in shown.columns] for row in shown.rows],
        is_landscape=len(shown.columns) >= _LANDSCAPE_FROM,
    )
    return write_listing(target, listing, progress=progress)


def printed_cell(column: Column, row: Any) -> str:
    """Both lines of a cell that has two."""
    second = column.second(row) if column.second is not None else ""
    return f"{column.text(row)} · {second}" if second else column.text(row)
