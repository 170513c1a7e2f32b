"""« Exporter » and « Imprimer » give what is on the screen: its columns, its order, its filters, on every screen."""

from __future__ import annotations

import re
from collections.abc import Sequence
from datetime import date, datetime
from decimal import Decimal
from pathlib import Path
from typing import Any

import pytest
from PySide6.QtWidgets import QWidget

from secretariat.formats.table_reader import read_table
from secretariat.pdf.printed_list import PrintedList
from secretariat.startup.ui.main_window import MainWindow
from secretariat.ui import list_export
from secretariat.ui.list_export import ExportableList, build_exportable_list, export_list_to_file, preview_list_print
from secretariat.ui.page_base import Page
from secretariat.ui.widgets.table_column import TableColumn
from secretariat.ui.widgets.table_view import RowTableView
from tests.helpers.ui.forms import close_dialogs
from tests.helpers.ui.screens import SCREENS, show
from tests.helpers.ui.windows import preview_shown, settle

pytestmark = pytest.mark.leaves_home


def _tables(screen: QWidget) -> list[RowTableView]:
    return [table for table in screen.findChildren(RowTableView) if table.isVisible() and table.shown_columns()]


def _turn_round(view: RowTableView) -> None:
    """Another order than the one in which the rows came, and a filter."""
    column = next(
        (list_column for list_column in view.shown_columns() if list_column.is_sortable and list_column.title()), None
    )
    if column is None:
        return
    view.rows_model().sort_by(column.key, descending=True)
    first = view.shown_rows()[:1]
    if first:
        view.rows_model().set_search(column.text(first[0])[:3].strip())


def _cell_text(value: Any) -> str:
    """Format a value as a French spreadsheet does."""
    match value:
        case None:
            return ""
        case datetime():
            return f"{value:%d/%m/%Y %H:%M}"
        case date():
            return f"{value:%d/%m/%Y}"
        case int() | Decimal():
            return f"{Decimal(value).normalize():f}".replace(".", ",")
    return " ".join(str(value).split())


def _read(cell: str) -> str:
    """Numbers and days in one writing, whatever that of the format."""
    cell = " ".join(cell.split())
    if re.fullmatch(r"-?\d+[.,]\d+", cell):
        return cell.replace(".", ",").rstrip("0").rstrip(",")
    return re.sub(r"^(\d{4})-(\d\d)-(\d\d)", r"\3/\2/\1", cell)


def _written(columns: Sequence[TableColumn]) -> list[TableColumn]:
    by_key: dict[str, TableColumn] = {}
    for list_column in (list_column for column in columns for list_column in column.export_columns or (column,)):
        by_key.setdefault(list_column.key, list_column)
    by_key |= {list_column.key: list_column for column in columns for list_column in column.build_detail_columns()}
    return [list_column for list_column in by_key.values() if list_column.title()]


def _assert_shown_list_is_exportable(page: QWidget, name: str) -> None:
    """Assert that the export and print shortcuts take the list that a screen shows."""
    if name in ("home", "minutes", "scales"):
        return
    # The month is no table; on the day of an event there is one beside it, and beside the list.
    if name == "events":
        tables = []
    elif name == "event list":
        tables = [page.list]
    else:
        tables = _tables(page)
    if not isinstance(page, Page) or not tables:
        return
    shown: ExportableList | None = page.get_exportable_list()
    assert shown is not None
    assert [list_column.key for list_column in shown.columns] == [
        list_column.key for list_column in tables[0].shown_columns()
    ]
    assert list(shown.rows) == list(tables[0].shown_rows())


@pytest.mark.parametrize("name", SCREENS)
def test_every_list_is_offered_and_written_as_it_is_shown(
    demo_window: MainWindow, home: Path, monkeypatch: pytest.MonkeyPatch, name: str
) -> None:
    printed: list[PrintedList] = []
    write = list_export.write_listing
    monkeypatch.setattr(
        list_export,
        "write_listing",
        lambda target, listing, **more: (printed.append(listing), write(target, listing, **more))[1],
    )
    screen = show(demo_window, name)
    _assert_shown_list_is_exportable(screen, name)
    for view in _tables(screen):
        _turn_round(view)
        settle(demo_window)
        rows = view.shown_rows()
        columns = view.shown_columns()
        for extension in (".xlsx", ".ods", ".csv"):
            target = home / f"{name}{extension}"
            demo_window.context.ask_save = lambda *_args, target=target, **_more: target
            export_list_to_file(demo_window.context, demo_window, build_exportable_list(view))
            settle(demo_window)
            if not rows:
                continue
            table = read_table(target)
            for list_column in (
                list_column
                for list_column in columns
                if list_column.second is not None and not list_column.export_columns
            ):
                assert _cell_text(list_column.second(rows[0])) in ("", *map(_cell_text, table.rows[0].cells)), (
                    "its second line too"
                )
            assert list(table.headers) == [_cell_text(list_column.title()) for list_column in _written(columns)]
            assert [[_read(cell) for cell in row.cells] for row in table.rows] == [
                [_read(_cell_text((list_column.value or list_column.text)(row))) for list_column in _written(columns)]
                for row in rows
            ], extension
        preview_list_print(demo_window.context, demo_window, build_exportable_list(view))
        settle(demo_window)
        preview_shown().reject()
        assert [list_column.title for list_column in printed[-1].columns] == [
            list_column.title() for list_column in columns
        ]
        assert [cells[-1] for cells in printed[-1].rows] == [
            list_export.format_printed_cell(columns[-1], row) for row in rows
        ]
    close_dialogs(demo_window)
