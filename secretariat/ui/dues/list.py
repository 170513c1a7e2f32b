"""The table of a card: search, chips with counts, columns, totals, and what stands there when nothing is found."""

from __future__ import annotations

from collections import Counter
from collections.abc import Callable, Iterable, Mapping, Sequence
from typing import Any

from PySide6.QtCore import Qt, Signal
from PySide6.QtWidgets import QWidget

from secretariat.base.i18n import _
from secretariat.ui.pause import pause
from secretariat.ui.widgets.basics import button, icon_button, line, row, stacked
from secretariat.ui.widgets.chips import ChipBar
from secretariat.ui.widgets.columns import Column
from secretariat.ui.widgets.fields import SearchField
from secretariat.ui.widgets.notices import StatusFooter
from secretariat.ui.widgets.panels import Card, EmptyState, centred
from secretariat.ui.widgets.rows_model import RowsModel, exchanged
from secretariat.ui.widgets.rows_ticked import TickedRowsView
from secretariat.ui.widgets.rows_view import RowsView

Filter = Callable[[Any], bool]

# Counts and totals of longer lists wait for a pause in typing.
_COUNTED_AT_ONCE, _COUNTED_SOON = 4_000, 20_000
_PAUSE_MS = 150


class ListCard(Card):
    """A searchable table in a card. ``filters`` are (key, word, predicate); the first one shows everything.

    With ``is_ticked`` its owner keeps the ticks, as that of a ``TickedRowsView``.
    """

    shown_changed = Signal()

    def __init__(
        self,
        columns: Sequence[Column],
        filters: Sequence[tuple[str, str, Filter]],
        *,
        hint: str,
        name: str,
        nothing: str,
        many_chips: bool = False,
        is_ticked: Filter | None = None,
        parent: QWidget | None = None,
    ) -> None:
        super().__init__(margins=(1,), spacing=0, parent=parent)
        self._filters: Mapping[str, Filter] = {key: predicate for key, _word, predicate in filters}
        self._nothing = nothing
        self._chips_of: dict[int, tuple[str, ...]] = {}  # by the id of a row: the chips that it answers to
        self._in_all = Counter[str]()
        self._pause = pause(self, _PAUSE_MS, self._count)
        self.search = SearchField(hint, widths=(216, 216))
        self.chips = ChipBar(wraps=True)
        for key, word, _predicate in filters:
            self.chips.add_state(key, word)
        self.columns = icon_button("columns", _("Choose the columns"), on=self._choose_columns)
        self.model = RowsModel(columns)
        self.table = (
            RowsView(self.model, row_height=32, name=name)
            if is_ticked is None
            else TickedRowsView(self.model, is_ticked, row_height=32, name=name)
        )
        self.footer = StatusFooter()
        self.empty = EmptyState("search", "")
        self._stack = stacked(self.table, centred(self.empty))
        self.bar = row(
            self.search, 4, None if many_chips else (self.chips, 1), self.columns, margins=(12, 8, 12, 8), spacing=8
        )
        self.bar.setAlignment(self.chips, Qt.AlignmentFlag.AlignVCenter)
        self.add(self.bar)
        if many_chips:  # they have a line of their own
            self.add(row(self.chips, margins=(12, 0, 12, 8)))
        self.add(line(), (self._stack, 1), line(), self.footer)
        self.footer.setFixedHeight(32)
        self._connect()

    def _connect(self) -> None:
        self.search.serve(self.table)
        self.chips.chosen.connect(self.choose)
        self.model.shown_changed.connect(self._shown)
        self.table.selection_count.connect(lambda _count: self._count_soon())

    def set_rows(self, rows: Sequence[Any]) -> None:
        """Show other rows under the same search and filter; where a few changed, they alone are judged again."""
        if places := exchanged(self.model.rows, rows):
            changed = [rows[at] for at in places]
            self._in_all -= self._counted(changed)
            self._judge(changed)
            self.model.exchange(rows, places)
        else:
            self._chips_of, self._in_all = {}, Counter()
            self._judge(rows)
            self.model.replace(rows)
        if self._pause.isActive() and len(rows) < _COUNTED_SOON:  # nobody is typing
            self._pause.stop()
            self._count()

    def _judge(self, rows: Sequence[Any]) -> None:
        filters = self._filters.items()
        self._chips_of |= {each.id: tuple(key for key, answers in filters if answers(each)) for each in rows}
        self._in_all += self._counted(rows)

    def choose(self, key: str) -> None:
        """Show the rows of one chip."""
        if self.chips.current() != key:
            self.chips.chip(key).setChecked(True)
        self.model.set_filter("state", self._filters[key])

    def hide_unused(self, keys: Sequence[str]) -> None:
        """Chips that are worth their place only when some row answers to them, whatever is searched."""
        for key in keys:
            is_used = self._in_all[key] > 0 or self.chips.current() == key
            self.chips.chip(key).setVisible(is_used)

    def clear_filters(self) -> None:
        """Show everything again."""
        self.search.clear()
        self.choose(next(iter(self._filters)))

    def left_out_of(self) -> int:
        """How many rows there are in all when the search or a chip leaves some out, else 0."""
        everything = self._in_all[next(iter(self._filters))]
        return everything if self.model.shown_count() < everything else 0

    def notes(self, *totals: str) -> tuple[str, ...]:
        """What a paper says of its lines: which they are, and what they add up to."""
        text, state = self.search.text().strip(), self._state()
        kept = ", ".join(filter(None, (state, _("“{text}”", text=text) if text else "")))
        return (_("A filter is in force: {name}.", name=kept) if kept else "", " · ".join(totals))

    def _state(self) -> str:
        """The word of the chip that is chosen; nothing for the first one, which shows everything."""
        key = self.chips.current()
        return "" if key == next(iter(self._filters)) else self.chips.chip(key).text().rsplit(" ", 1)[0]

    def _choose_columns(self) -> None:
        self.table.show_columns_menu(self.columns)

    def _shown(self) -> None:
        is_empty = not self.model.rowCount()
        self._stack.setCurrentIndex(1 if is_empty else 0)
        if is_empty:
            self._say_empty()
        self._count_soon()

    def _count_soon(self) -> None:
        if len(self.model.rows) > _COUNTED_AT_ONCE:
            self._pause.start()
        else:
            self._count()

    def _count(self) -> None:
        found = self._counted(self.model.found_rows(ignoring="state")) if self.search.text() else self._in_all
        self.chips.set_counts({key: found[key] for key in self._filters})
        self.shown_changed.emit()

    def _counted(self, rows: Iterable[Any]) -> Counter[str]:
        """How many of these rows answer to each chip."""
        counts = Counter[str]()
        for chips, count in Counter([self._chips_of[each.id] for each in rows]).items():
            counts.update(dict.fromkeys(chips, count))
        return counts

    def _say_empty(self) -> None:
        text = self.search.text().strip()
        title = _("Nothing matches “{text}”", text=text) if text else self._nothing
        state = self._state()
        self.empty.set_texts(title, _("A filter is in force: {name}.", name=state) if state else "")
        self.empty.offer_near(text, (each.name for each in self.model.kept_rows()), self.search.setText)
        self.empty.set_actions([button(_("Show everything"), icon="x", on=self.clear_filters)] if state or text else [])
