"""One list of « Presse et partenaires », with its row or its form beside it."""

from __future__ import annotations

from collections.abc import Callable, Sequence
from functools import partial
from typing import Any

from secretariat.ui.act import send
from secretariat.ui.context import UiContext
from secretariat.ui.dues.list import ListCard
from secretariat.ui.dues.payment import WIDTH
from secretariat.ui.dues.side import ListWithSide, SideForm
from secretariat.ui.pledges.actions import Offer, drop, menu_of
from secretariat.ui.press.sheet import PressSheet, Told
from secretariat.ui.widgets.panels import EmptyState


class PressPart(ListWithSide):
    """``tell`` says a row, ``offer`` what can be done with it, ``count`` the rows shown. Entrée and F2 ``edit``."""

    def __init__(
        self,
        context: UiContext,
        rows: ListCard,
        empty: EmptyState,
        *,
        tell: Callable[[Any], Told],
        offer: Callable[[Any], Sequence[Offer]],
        edit: Callable[[Any], object],
        remove: Callable[[Any], object],
        count: Callable[[Sequence[Any]], str],
    ) -> None:
        sheet, table = PressSheet(), rows.table
        super().__init__(rows, empty=empty, record=sheet)
        self.list, self.sheet, self._context = rows, sheet, context
        self._tell, self._offer, self._count = tell, offer, count
        self._is_first = True
        self.wanted: int | None = None
        table.setSelectionMode(table.SelectionMode.SingleSelection)
        table.notes = lambda shown: rows.notes(count(shown))
        self.follow(table, lambda: self.form() is None)
        table.current_changed.connect(lambda _row: self._follow_current())
        table.clicked.connect(lambda _index: None if self.form() else self.show_record())
        table.activated_row.connect(edit)
        table.edit_asked.connect(edit)
        table.remove_asked.connect(lambda chosen: remove(chosen[0]))
        table.menu_asked.connect(lambda place, chosen: menu_of(self, offer(chosen[0])).popup(place))
        rows.shown_changed.connect(self._say)
        sheet.more.clicked.connect(self._show_more)
        sheet.previous_asked.connect(partial(table.step, -1))
        sheet.next_asked.connect(partial(table.step, 1))
        sheet.closed.connect(self._close)

    def show_rows(self, rows: Sequence[Any]) -> None:
        """Show what was read; the row that is ``wanted``, or at first the first one, stands beside."""
        self.list.set_rows(rows)
        if rows or self.form() is None:
            self.set_empty(not rows)
        if rows and self._is_first and self.form() is None:
            self.choose(rows[0].id)
        self._is_first = self._is_first and not rows
        if self.wanted in {each.id for each in rows}:
            self.choose(self.wanted)
        self._say()

    def choose(self, row_id: int | None) -> None:
        """Go to a row, now or once it is read."""
        if row_id in {each.id for each in self.list.model.rows} and not self.list.table.select_id(row_id):
            self.list.clear_filters()
        self.wanted = None if self.list.table.select_id(row_id) else row_id
        if self.wanted is None and not self.is_narrow:
            self.show_panel(WIDTH)

    def _follow_current(self) -> None:
        """Who goes to another row leaves the form, whose draft is kept."""
        if self.list.table.hasFocus():
            self.leave_form()
        self._say()

    def _show_more(self) -> None:
        if (row := self.list.table.current_row()) is not None:
            drop(menu_of(self, self._offer(row)[2:]), self.sheet.more)

    def _say(self) -> None:
        table, shown = self.list.table, self.list.model.shown_rows()
        self.list.footer.say(self._count(shown))
        row = table.current_row() if shown else None
        self.sheet.set_position(table.currentIndex().row() + 1 if row else 0, len(shown))
        if row is not None:
            self.sheet.show_told(self._tell(row), self._offer(row))

    def type_in(self, form: SideForm, call: Callable[[Any], int]) -> None:
        """Open a form whose command ``call`` records."""

        def done(row_id: int) -> None:
            form.give_up()
            self.choose(row_id)

        self.open_form(form)
        form.closed.connect(self._back_to_list)
        form.recorded.connect(
            lambda command: send(
                self._context, form.form, command, call, on_done=done, on_refused=form.show_refusal, owner=form
            )
        )

    def _back_to_list(self) -> None:
        self.leave_form()
        if self.is_narrow or self.list.table.current_row() is None:
            self.hide_panel()
        self.list.table.setFocus()

    def _close(self) -> None:
        self.hide_panel()
        self.list.table.setFocus()

    def step_back(self) -> None:
        """Échap: leave what is typed, empty the search, close the panel."""
        if self.is_panel_shown and self.form() is not None:
            self._back_to_list()
        elif self.list.search.text():
            self.list.search.clear()
        else:
            self._close()
