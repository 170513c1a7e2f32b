"""Show rows in a plain Qt table."""

from __future__ import annotations

import sqlite3
import time
from collections.abc import Sequence
from pathlib import Path
from typing import Any

from PySide6.QtCore import QAbstractTableModel, QModelIndex
from PySide6.QtWidgets import QApplication, QTableView

_MEMBERS_QUERY = """
SELECT number, party.name, party.email, party.city, departement, category.name, state, party.phone
FROM membership JOIN party ON party.id = party_id JOIN category ON category.id = category_id
ORDER BY sort_key
"""


class PlainModel(QAbstractTableModel):
    def __init__(self, rows: Sequence[Sequence[str]], view: QTableView) -> None:
        super().__init__(view)
        self._rows = rows

    def rowCount(self, parent: QModelIndex = QModelIndex()) -> int:
        return 0 if parent.isValid() else len(self._rows)

    def columnCount(self, parent: QModelIndex = QModelIndex()) -> int:
        return 0 if parent.isValid() else len(self._rows[0])

    def data(self, index: QModelIndex, role: int = 0) -> Any:
        return None if role else self._rows[index.row()][index.column()]


def _show_table(rows: Sequence[Sequence[str]]) -> QTableView:
    view = QTableView()
    view.setModel(PlainModel(rows, view))
    view.resize(1366, 768)
    view.show()
    QApplication.processEvents()
    view.repaint()
    return view


def _make_rows(count: int) -> list[list[str]]:
    return [[f"{number:05d}", f"Adhérent {number}", "150", "0"] for number in range(count)]


def start_bare(members: int) -> float:
    """Return the instant at which a table without a database is painted."""
    _application = QApplication([])
    _view = _show_table(_make_rows(members))
    return time.perf_counter()


def start_with_sqlalchemy(file: str) -> float:
    """Return the instant at which the members of a file are painted."""
    # Imported here so that start_bare does not pay for SQLAlchemy.
    from sqlalchemy import create_engine, text
    from sqlalchemy.orm import Session

    _application = QApplication([])
    with Session(create_engine(f"sqlite:///{file}")) as session:
        _view = _show_table(session.execute(text(_MEMBERS_QUERY)).all())
    return time.perf_counter()


class PlainDues:
    """Record payments with one durable INSERT and one repaint each."""

    def __init__(self, file: Path, members: int) -> None:
        self._connection = sqlite3.connect(file, isolation_level=None)
        self._connection.execute("PRAGMA journal_mode=WAL")
        self._connection.execute("PRAGMA synchronous=FULL")
        self._connection.execute("CREATE TABLE payment (id INTEGER PRIMARY KEY, due_id INTEGER, amount INTEGER)")
        self._rows = _make_rows(members)
        self._view = _show_table(self._rows)

    def time_payment(self, row: int) -> float:
        start = time.perf_counter()
        self._connection.execute("INSERT INTO payment (due_id, amount) VALUES (?, 150)", (row,))
        self._rows[row][-1] = "150"
        self._view.repaint()
        return time.perf_counter() - start

    def close(self) -> None:
        self._view.close()
        self._connection.close()
