"""The lines of a list that comes in, each with what will be done for it; and the places that they take."""

from __future__ import annotations

from collections.abc import Sequence

from PySide6.QtCore import Signal
from PySide6.QtGui import QKeyEvent

from secretariat.base.formats import money
from secretariat.base.i18n import _, ngettext, pgettext
from secretariat.events.rules.lists import words
from secretariat.events.rules.lists.steps import ADDING, Deed, Plan, Step
from secretariat.ui.draw import BarPart
from secretariat.ui.sitting.digits import typed_digit
from secretariat.ui.widgets.basics import label, row
from secretariat.ui.widgets.charts import Legend, StackBar
from secretariat.ui.widgets.columns import Column, tick_column
from secretariat.ui.widgets.panels import Card
from secretariat.ui.widgets.rows_model import RowsModel
from secretariat.ui.widgets.rows_ticked import TickedRowsView


class StepsTable(TickedRowsView):
    """``figure_typed`` gives the figure of a choice, from 1."""

    figure_typed = Signal(int)

    def __init__(self) -> None:
        self.currency = ""
        self._shape = (False, False, False)
        model = RowsModel(self._columns(*self._shape), search=lambda _step: "")
        super().__init__(model, _is_ticked, row_height=44, lead=12, name=_("People of the list"))

    def shape(self, *, shows_by: bool, shows_price: bool, is_tight: bool) -> None:
        """Show or leave out the two columns for which there is not always room, or cause."""
        if self._shape != (shows_by, shows_price, is_tight):
            self._shape = (shows_by, shows_price, is_tight)
            columns = self._columns(*self._shape)
            self.rows_model().set_columns(columns)
            self.layout_of_columns.follow(columns)
            self.layout_of_columns.reset()

    def is_all_selected(self) -> bool:
        free = [step for step in self.shown_rows() if step.can_tick]
        return bool(free) and all(step.is_ticked for step in free)

    def keyPressEvent(self, event: QKeyEvent) -> None:
        if digit := typed_digit(event):
            if not event.isAutoRepeat():
                self.figure_typed.emit(int(digit))
            return
        super().keyPressEvent(event)

    def _columns(self, shows_by: bool, shows_price: bool, is_tight: bool) -> Sequence[Column]:
        person = Column(
            key="name",
            title=lambda: _("Person"),
            second=words.firm_text,
            kind="two_lines",
            width=160,
            min_width=120,
            stretch=1,
            tip=lambda step: "\n".join(filter(None, (step.name, words.firm_text(step)))),
        )
        by = Column(key="by", title=lambda: _("Recognised by"), text=words.by_text, kind="muted", width=128)
        price = Column(
            key="price",
            title=lambda: _("Price"),
            text=self._price,
            second=self._paid,
            kind="two_lines",
            align="right",
            width=104,
            sort=lambda step: step.seat.price if step.seat else None,
        )
        deed = Column(
            key="deed",
            title=lambda: _("What will be done"),
            kind="pill",
            width=120 if is_tight else 200 if shows_price and shows_by else 180,
            text=self._deed,
            tip=self._deed,
            tone=lambda step: _look(step)[0],
            sign=lambda step: _look(step)[1],
        )
        return (tick_column(_is_ticked), person, *[by] * shows_by, *[price] * shows_price, deed)

    def _deed(self, step: Step) -> str:
        if not step.is_ticked and step.deed is Deed.WITHDRAW:
            return _("Tick to withdraw")
        if not step.is_ticked and step.deed in (*ADDING, Deed.UPDATE):
            return _("Nothing: not ticked")
        return words.deed_text(step, self.currency)

    def _price(self, step: Step) -> str:
        price = step.seat.price if step.seat else step.line.amount
        return "" if price is None or step.deed is Deed.CANCELLED else money(price, self.currency)

    def _paid(self, step: Step) -> str:
        paid = step.seat.paid if step.seat else step.line.paid
        if step.money < 0:
            return _("refunded")
        if step.deed is Deed.CANCELLED or not paid:
            return _("to pay") if step.left > 0 and step.deed is not Deed.CANCELLED else ""
        is_right = step.seat is not None and paid == step.seat.price
        return pgettext("place", "paid") if is_right else _("paid {amount}", amount=money(paid, self.currency))


def _is_ticked(step: Step) -> bool:
    return step.is_ticked


def _look(step: Step) -> tuple[str, str]:
    """The tone and the sign of a pill."""
    if step.deed is Deed.CHOOSE:
        return "warn", "act"
    if not step.is_ticked and step.deed is not Deed.WITHDRAW:
        return "neutral", "none"
    return ("warn", "part") if words.has_balance(step) or step.deed is Deed.WITHDRAW else ("info", "wait")


def urgency(step: Step) -> int:
    """Lines that ask come first, then those to look at, then the plain ones; what does nothing comes last."""
    tone, sign = _look(step)
    return 0 if sign == "act" else 1 if tone == "warn" else 2 if step.can_tick else 3


class PlacesCard(Card):
    """Those who have a place and those whom a list adds, over the number of places."""

    def __init__(self) -> None:
        super().__init__(margins=(16, 10, 16, 10), spacing=6)
        self.said, self._bar, self._legend = label("", "small"), StackBar(), Legend()
        self.add(row(label(_("Places"), "strong"), None, self.said), self._bar, self._legend)

    def show_plan(self, plan: Plan, capacity: int) -> None:
        """Show what a plan does to the places of an event."""
        count, waiting = plan.taken + plan.added, plan.count(Deed.WAIT)
        if waiting:
            then = ngettext("{count} on the waiting list", "{count} on the waiting list", waiting)
        elif count < capacity:
            then = ngettext("{count} will be left", "{count} will be left", capacity - count)
        else:
            then = _("no place left")
        self.said.setText(_("{count} of {total}, {then}", count=count, total=capacity, then=then))
        before = ngettext("{count} place already taken", "{count} places already taken", plan.taken)
        parts = [
            BarPart(value=plan.taken, token="ok_fill", text=before),
            BarPart(value=plan.added, token="accent", text=ngettext("{count} added", "{count} added", plan.added)),
        ]
        self._bar.set_parts(parts, total=max(capacity, count), sentence=self.said.text())
        self._legend.set_parts(parts)
