"""The rows a table shows: filtered, sorted and grouped here on stored keys, never through a proxy."""

from __future__ import annotations

from collections.abc import Callable, Iterator, Sequence
from contextlib import suppress
from itertools import compress
from operator import and_, is_not
from typing import Any

from PySide6.QtCore import QAbstractTableModel, QModelIndex, QObject, QPersistentModelIndex, Qt, Signal

from secretariat.base.text import search_key
from secretariat.ui.pause import pause
from secretariat.ui.widgets.columns import Column
from secretariat.ui.widgets.rows_groups import Group, RowsGroups
from secretariat.ui.widgets.rows_order import RowsOrder
from secretariat.ui.widgets.rows_search import FIRST_SCREEN, LARGE, RowsSearch

Predicate = Callable[[Any], bool]

_FEW = 8
_SLICE = 20_000
_REST_MS = 300  # the new rows are painted and counted first
_DONE = object()
_ROW_FLAGS = Qt.ItemFlag.ItemIsEnabled | Qt.ItemFlag.ItemIsSelectable | Qt.ItemFlag.ItemNeverHasChildren


class RowsModel(QAbstractTableModel):
    """Frozen rows, each with an ``id``, in the order and under the filters that the user asked for.

    ``search`` gives the ``search_key`` that a row is found by; without it a row's own ``search_key`` serves, or the
    text of every column. ``group`` gives ``(order, title)`` for tables under headings.
    """

    shown_changed = Signal()

    def __init__(
        self,
        columns: Sequence[Column],
        *,
        search: Callable[[Any], str] | None = None,
        group: Group | None = None,
        parent: QObject | None = None,
    ) -> None:
        super().__init__(parent)
        self.columns = tuple(columns)
        self._search_of = search
        self._groups = RowsGroups(group)
        self._rows: tuple[Any, ...] = ()
        self._known_places: dict[object, int | None] = {}
        self._search = RowsSearch()
        self._order = RowsOrder(self.columns)
        self._sort: tuple[str, bool] | None = None
        self._filters: dict[str, Predicate] = {}
        self._kept: bytearray | None = None  # for each row, whether it passes the filters
        self._pool: list[int] | None = None
        self._shown: list[int] = []
        self._rest: list[int] | None = None
        self._rest_at = 0
        self._rest_found: list[int] = []
        self._finish = pause(self, 0, self._go_on)
        self._preparing: Iterator[None] = iter(())
        self._prepare = pause(self, 0, self._prepare_step)

    # What is shown

    @property
    def rows(self) -> tuple[Any, ...]:
        """Every row, shown or not, in the order given."""
        return self._rows

    def shown_rows(self) -> tuple[Any, ...]:
        """The rows on screen after filters and sort, headings left out."""
        self.settle()
        if self._sort is None and not self._groups.titles and len(self._shown) == len(self._rows):
            return self._rows
        return tuple(self._rows[at] for at in self._shown if at >= 0)

    def shown_count(self) -> int:
        """How many rows the filters leave, headings left out."""
        self.settle()
        return len(self._shown) - len(self._groups.titles)

    def row_at(self, line: int) -> Any | None:
        """The row on a line of the table; ``None`` for a heading."""
        at = self._shown[line] if 0 <= line < len(self._shown) else -1
        return self._rows[at] if at >= 0 else None

    def id_at(self, line: int) -> object | None:
        """The ``id`` of the row on a line; where it stands is remembered, so that it is found again at once."""
        row = self.row_at(line)
        if row is None:
            return None
        self._known_places[row.id] = self._shown[line]
        return row.id

    def heading_at(self, line: int) -> str | None:
        """The heading on a line of the table; ``None`` for a row."""
        return self._groups.title(self._shown[line])

    def heading_lines(self) -> list[int]:
        """The lines that hold headings."""
        return [line for line, at in enumerate(self._shown) if at < 0] if self._groups.titles else []

    def line_of(self, row_id: object) -> int:
        """The line that shows the row with that ``id``; -1 when it is not shown."""
        self.settle()
        return next(iter(self.lines_of({row_id})), -1)

    def lines_of(self, row_ids: set[object]) -> list[int]:
        """The lines that show the rows with those ids."""
        places = self._places_of(row_ids)
        if len(places) > _FEW:
            wanted = set(places)
            return [line for line, at in enumerate(self._shown) if at in wanted]
        lines = []
        for at in places:
            with suppress(ValueError):
                lines.append(self._shown.index(at))
        return sorted(lines)

    def _places_of(self, row_ids: set[object]) -> list[int]:
        """Where rows stand in :attr:`rows`. Looked for in that order and remembered: in the order shown, rows lie all
        over the memory, which takes ten times as long."""
        known = self._known_places
        missing = row_ids - known.keys()
        if missing:
            if len(known) > LARGE:
                known.clear()
                missing = row_ids
            known.update(dict.fromkeys(missing))
            known.update((row.id, at) for at, row in enumerate(self._rows) if row.id in missing)
        return [at for each in row_ids if (at := known[each]) is not None]

    # What the page asks

    def set_columns(self, columns: Sequence[Column]) -> None:
        """Show the same rows under other columns."""
        self.beginResetModel()
        self.columns = tuple(columns)
        self._order = RowsOrder(self.columns)
        self._order.read(self._rows)
        if self._sort is not None and all(column.key != self._sort[0] for column in self.columns):
            self._sort = None
        self._set_shown(self._search.matching(self._allowed()))
        self.endResetModel()

    def replace(self, rows: Sequence[Any]) -> None:
        """Show other rows; the view keeps selection and scroll by ``id``."""
        self.beginResetModel()
        self._rows = tuple(rows)
        self._search.read(self._search_keys(self._rows))
        self._known_places.clear()
        self._kept = None
        self._end_replacing()

    def exchange(self, rows: Sequence[Any], places: Sequence[int]) -> None:
        """Show rows that differ from those before at the :func:`exchanged` places only: no other is looked at."""
        self.beginResetModel()
        self._rows, keys = tuple(rows), self._search.keys
        if self._search_keys([rows[at] for at in places]) != [keys[at] for at in places]:
            self._search.read(self._search_keys(rows))
        if self._kept is not None:
            for at in places:
                self._kept[at] = all(test(rows[at]) for test in self._filters.values())
        self._end_replacing()

    def _end_replacing(self) -> None:
        self._order.read(self._rows)
        self._pool = None
        self._set_shown(self._search.matching(self._allowed()))
        self.endResetModel()
        self.shown_changed.emit()
        if len(self._rows) > LARGE:
            self._preparing = self._order.prepare()
            self._prepare.start(_REST_MS)

    def set_search(self, text: str) -> None:
        """Keep the rows that hold every word of ``text``; the first screenful comes first."""
        has_changed, is_narrower = self._search.change(text)
        if not has_changed:
            return
        if not is_narrower or self._groups.has_folded:
            pool = self._allowed()
        elif self._rest is not None:
            pool = self._rest
        else:
            pool = [at for at in self._shown if at >= 0] if self._groups.titles else self._shown
        if len(pool) > LARGE and self._search.words and self._groups.group is None:
            first = self._search.first(pool)
            self._publish(first)
            if len(first) == FIRST_SCREEN:
                self._rest, self._rest_at, self._rest_found = pool, 0, []
                self._finish.start()
        else:
            self._publish(self._search.matching(pool))

    def set_filter(self, name: str, predicate: Predicate | None) -> None:
        """Add, change or remove (``None``) one named filter; filters add up."""
        if predicate is None:
            if self._filters.pop(name, None) is None:
                return
        else:
            self._filters[name] = predicate
        self._kept = self._pool = None
        self._publish(self._search.matching(self._allowed()))

    def kept_rows(self) -> tuple[Any, ...]:
        """The rows that the filters leave, whatever is searched."""
        return tuple(self._rows[at] for at in self._allowed())

    def found_rows(self, *, ignoring: str = "") -> tuple[Any, ...]:
        """The rows that the search and the filters but ``ignoring`` leave, in the order given."""
        found = [self._rows[at] for at in self._search.matching(range(len(self._rows)))]
        for name, test in self._filters.items():
            if name != ignoring:
                found = list(filter(test, found))
        return tuple(found)

    @property
    def sorted_by(self) -> tuple[str, bool] | None:
        """The key of the sorting column and whether it is descending."""
        return self._sort

    def sort_by(self, key: str | None, descending: bool = False) -> None:
        """Sort by a column's key; ``None`` gives back the order of :meth:`replace`. Empty keys come last."""
        self._sort = (key, descending) if key is not None else None
        self._pool = None
        self._publish(self._search.matching(self._allowed()))

    def set_group(self, group: Group | None) -> None:
        """Put the rows under headings, or no more."""
        self._groups.change(group)
        self._publish(self._search.matching(self._allowed()))

    def fold_group(self, line: int, is_folded: bool) -> None:
        """Close or open the heading on a line."""
        title = self.heading_at(line)
        if title is not None and self._groups.fold(title, is_folded):
            self._publish(self._search.matching(self._allowed()))

    def is_folded(self, title: str) -> bool:
        return self._groups.is_folded(title)

    def settle(self) -> None:
        """Bring the rows that come after the first screenful, if some are still missing."""
        if self._rest is not None:
            self._rest_found += self._search.matching(self._rest[self._rest_at :])
            self._finish_rest()

    def _prepare_step(self) -> None:
        """Go on working out in what order the rows stand by each column, so that a click on its title finds it."""
        if next(self._preparing, _DONE) is not _DONE:
            self._prepare.start(0)

    def _go_on(self) -> None:
        """Look through a slice of what is left, so that a key typed meanwhile is answered at once."""
        if self._rest is None:
            return
        start, self._rest_at = self._rest_at, self._rest_at + _SLICE
        self._rest_found += self._search.matching(self._rest[start : self._rest_at])
        if self._rest_at < len(self._rest):
            self._finish.start()
        else:
            self._finish_rest()

    def _finish_rest(self) -> None:
        self._finish.stop()
        found, self._rest, self._rest_found = self._rest_found, None, []
        if len(found) > len(self._shown):
            self.beginInsertRows(QModelIndex(), len(self._shown), len(found) - 1)
            self._shown = found
            self.endInsertRows()
        self.shown_changed.emit()

    # What Qt asks

    def rowCount(self, parent: QModelIndex | QPersistentModelIndex = QModelIndex()) -> int:
        return 0 if parent.isValid() else len(self._shown)

    def columnCount(self, parent: QModelIndex | QPersistentModelIndex = QModelIndex()) -> int:
        return 0 if parent.isValid() else len(self.columns)

    def data(self, index: QModelIndex | QPersistentModelIndex, role: int = Qt.ItemDataRole.DisplayRole) -> Any:
        if role not in _ANSWERED or not index.isValid():
            return None
        column = self.columns[index.column()]
        row = self.row_at(index.row())
        if row is None:
            return self.heading_at(index.row()) if role != Qt.ItemDataRole.ToolTipRole else None
        if role == Qt.ItemDataRole.ToolTipRole:
            return column.tip(row) if column.tip else None
        text = column.text(row)
        if role == Qt.ItemDataRole.AccessibleTextRole:
            second = column.second(row) if column.second else ""
            return " ".join(part for part in (column.title(), text, second) if part)
        return text

    def headerData(self, section: int, orientation: Qt.Orientation, role: int = Qt.ItemDataRole.DisplayRole) -> Any:
        if orientation != Qt.Orientation.Horizontal or not 0 <= section < len(self.columns):
            return None
        if role == Qt.ItemDataRole.DisplayRole:
            return self.columns[section].title()
        if role == Qt.ItemDataRole.TextAlignmentRole:
            sides = {"right": Qt.AlignmentFlag.AlignRight, "center": Qt.AlignmentFlag.AlignHCenter}
            side = sides.get(self.columns[section].alignment, Qt.AlignmentFlag.AlignLeft)
            return side | Qt.AlignmentFlag.AlignVCenter
        return None

    def flags(self, index: QModelIndex | QPersistentModelIndex) -> Qt.ItemFlag:
        if index.isValid() and self.row_at(index.row()) is None:
            return Qt.ItemFlag.ItemIsEnabled
        return _ROW_FLAGS

    # How it is worked out

    def _publish(self, found: list[int]) -> None:
        self.beginResetModel()
        self._set_shown(found)
        self.endResetModel()
        self.shown_changed.emit()

    def _set_shown(self, found: list[int]) -> None:
        self._finish.stop()
        self._rest = None
        self._shown = self._groups.lines(found, self._rows)

    def _allowed(self) -> list[int]:
        """Every row that passes the filters, in the sorted order; kept until one of both changes."""
        if self._pool is None:
            order = self._order.by(self._sort)
            if self._kept is None:
                self._kept = bytearray(b"\1") * len(self._rows)
                for test in self._filters.values():
                    self._kept = bytearray(map(and_, self._kept, map(test, self._rows)))
            self._pool = order if all(self._kept) else list(compress(order, map(self._kept.__getitem__, order)))
        return self._pool

    def _search_keys(self, rows: Sequence[Any]) -> list[str]:
        if self._search_of is not None:
            return [self._search_of(row) for row in rows]
        if rows and hasattr(rows[0], "search_key"):
            return [row.search_key for row in rows]
        return [search_key(*(column.text(row) for column in self.columns)) for row in rows]


def exchanged(before: Sequence[Any], after: Sequence[Any]) -> list[int] | None:
    """Where a few rows gave way to later states of themselves; ``None`` where the lists differ otherwise, or not."""
    if len(before) != len(after):
        return None
    places = list(compress(range(len(after)), map(is_not, before, after)))
    return places if 0 < len(places) <= _FEW and all(before[at].id == after[at].id for at in places) else None


_ANSWERED = frozenset(
    {int(Qt.ItemDataRole.DisplayRole), int(Qt.ItemDataRole.ToolTipRole), int(Qt.ItemDataRole.AccessibleTextRole)}
)
