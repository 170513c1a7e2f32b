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

from secretariat.documents.listing import Listing
from secretariat.interchange.tables import read_table
from secretariat.ui import shown_list
from secretariat.ui.main_window import MainWindow
from secretariat.ui.page import Page
from secretariat.ui.shown_list import ShownList, export_shown, list_of, print_shown
from secretariat.ui.widgets.columns import Column
from secretariat.ui.widgets.rows_view import RowsView
from tests.ui.forms import close_dialogs
from tests.ui.screens import SCREENS, show
from tests.ui.windows import preview_shown, settle

pytestmark = pytest.mark.leaves_home


def _tables(screen: QWidget) -> list[RowsView]:
    return [each for each in screen.findChildren(RowsView) if each.isVisible() and each.shown_columns()]


def _turn_round(view: RowsView) -> None:
    """Another order than the one in which the rows came, and a filter."""
    column = next((each for each in view.shown_columns() if each.is_sortable and each.title()), None)
    if column is None:
        return
    view.rows_model().sort_by(column.key, descending=True)
    first = view.shown_rows()[:1]
    if first:
        view.rows_model().set_search(column.text(first[0])[:3].strip())


def _said(value: Any) -> str:
    """A value as a French spreadsheet gives it back."""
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


def _written(columns: Sequence[Column]) -> list[Column]:
    found: dict[str, Column] = {}
    for each in (each for column in columns for each in column.written or (column,)):
        found.setdefault(each.key, each)
    found |= {each.key: each for column in columns for each in column.details()}
    return [each for each in found.values() if each.title()]


@pytest.mark.parametrize("name", SCREENS)
def test_every_list_is_written_as_it_is_shown(
    opened: MainWindow, home: Path, monkeypatch: pytest.MonkeyPatch, name: str
) -> None:
    printed: list[Listing] = []
    write = shown_list.write_listing
    monkeypatch.setattr(
        shown_list,
        "write_listing",
        lambda target, listing, **more: (printed.append(listing), write(target, listing, **more))[1],
    )
    for view in _tables(show(opened, name)):
        _turn_round(view)
        settle(opened)
        rows, columns = view.shown_rows(), view.shown_columns()
        for extension in (".xlsx", ".ods", ".csv"):
            target = home / f"{name}{extension}"
            opened.context.ask_save = lambda *_asked, target=target, **_more: target
            export_shown(opened.context, opened, list_of(view))
            settle(opened)
            if not rows:
                continue
            table = read_table(target)
            for each in (each for each in columns if each.second is not None and not each.written):
                assert _said(each.second(rows[0])) in ("", *map(_said, table.rows[0].cells)), "its second line too"
            assert list(table.headers) == [_said(each.title()) for each in _written(columns)]
            assert [[_read(cell) for cell in row.cells] for row in table.rows] == [
                [_read(_said((each.value or each.text)(row))) for each in _written(columns)] for row in rows
            ], extension
        print_shown(opened.context, opened, list_of(view))
        settle(opened)
        preview_shown().reject()
        assert [each.title for each in printed[-1].columns] == [each.title() for each in columns]
        assert [cells[-1] for cells in printed[-1].rows] == [shown_list.printed_cell(columns[-1], row) for row in rows]
    close_dialogs(opened)


@pytest.mark.parametrize("name", [each for each in SCREENS if each not in ("home", "minutes", "scales")])
def test_the_keys_give_the_list_of_the_screen(opened: MainWindow, name: str) -> None:
    page = show(opened, name)
    # The month is no table; on the day of an event there is one beside it.
    tables = [] if name == "events" else _tables(page)
    if not isinstance(page, Page) or not tables:
        close_dialogs(opened)
        return
    shown: ShownList | None = page.shown_list()
    assert shown is not None
    assert [each.key for each in shown.columns] == [each.key for each in tables[0].shown_columns()]
    assert list(shown.rows) == list(tables[0].shown_rows())
