"""Show the imported lines with their planned actions, and their effect on the event's capacity."""

from __future__ import annotations

from collections.abc import Sequence

from PySide6.QtCore import Signal
from PySide6.QtGui import QKeyEvent

from secretariat.core.i18n import _, ngettext, pgettext
from secretariat.core.locale_formatting import format_money
from secretariat.features.events.rules.participant_import import planned_action_labels
from secretariat.features.events.rules.participant_import.plan_types import (
    ADDING_ACTIONS,
    ParticipantImportAction,
    ParticipantImportPlan,
    ParticipantImportStep,
)
from secretariat.ui.badge_and_gauge_painting import BarPart
from secretariat.ui.widgets.azerty_digit_input import get_key_digit
from secretariat.ui.widgets.basic_controls import label, row
from secretariat.ui.widgets.charts import Legend, StackBar
from secretariat.ui.widgets.layout_containers import CardPanel
from secretariat.ui.widgets.table_checkable import CheckableTableView
from secretariat.ui.widgets.table_column import TableColumn, checkbox_column
from secretariat.ui.widgets.table_model import RowTableModel


class ParticipantPreviewTable(CheckableTableView):
    """List the import steps; ``digit_typed`` carries the number of a candidate, from 1."""

    digit_typed = Signal(int)

    def __init__(self) -> None:
        self.currency = ""
        self._shape = (False, False, False)
        model = RowTableModel(self._build_columns(*self._shape), search=lambda _step: "")
        super().__init__(model, _is_ticked, row_height=44, lead=12, name=_("People of the list"))

    def set_optional_columns(self, *, shows_reason: bool, shows_price: bool, is_tight: bool) -> None:
        """Show or hide the match reason and price columns; ``is_tight`` narrows the action column."""
        if self._shape != (shows_reason, shows_price, is_tight):
            self._shape = (shows_reason, shows_price, is_tight)
            columns = self._build_columns(*self._shape)
            self.rows_model().set_columns(columns)
            self.column_layout.set_columns(columns)
            self.column_layout.reset()

    def is_all_selected(self) -> bool:
        """Return whether tickable lines are shown and all of them are ticked."""
        tickable = [step for step in self.shown_rows() if step.can_tick]
        return bool(tickable) and all(step.is_ticked for step in tickable)

    def keyPressEvent(self, event: QKeyEvent) -> None:
        """Emit `digit_typed` when a digit key is pressed."""
        if digit := get_key_digit(event):
            if not event.isAutoRepeat():
                self.digit_typed.emit(int(digit))
            return
        super().keyPressEvent(event)

    def _build_columns(self, shows_reason: bool, shows_price: bool, is_tight: bool) -> Sequence[TableColumn]:
        person = TableColumn(
            key="name",
            title=lambda: _("Person"),
            second=planned_action_labels.format_step_firm,
            kind="two_lines",
            width=160,
            min_width=120,
            stretch=1,
            tip=lambda step: "\n".join(filter(None, (step.name, planned_action_labels.format_step_firm(step)))),
        )
        reason = TableColumn(
            key="by",
            title=lambda: _("Recognised by"),
            text=planned_action_labels.format_match_reason,
            kind="muted",
            width=128,
        )
        price = TableColumn(
            key="price",
            title=lambda: _("Price"),
            text=self._format_price,
            second=self._format_paid,
            kind="two_lines",
            align="right",
            width=104,
            sort=lambda step: step.registration.price if step.registration else None,
        )
        action = TableColumn(
            key="deed",
            title=lambda: _("What will be done"),
            kind="pill",
            width=120 if is_tight else 200 if shows_price and shows_reason else 180,
            text=self._format_action,
            tip=self._format_action,
            tone=lambda step: _get_pill_style(step)[0],
            sign=lambda step: _get_pill_style(step)[1],
        )
        return (checkbox_column(_is_ticked), person, *[reason] * shows_reason, *[price] * shows_price, action)

    def _format_action(self, step: ParticipantImportStep) -> str:
        if not step.is_ticked and step.action is ParticipantImportAction.WITHDRAW:
            return _("Tick to withdraw")
        if not step.is_ticked and step.action in (*ADDING_ACTIONS, ParticipantImportAction.UPDATE):
            return _("Nothing: not ticked")
        return planned_action_labels.format_step_action(step, self.currency)

    def _format_price(self, step: ParticipantImportStep) -> str:
        price = step.registration.price if step.registration else step.line.amount
        return (
            ""
            if price is None or step.action is ParticipantImportAction.CANCELLED
            else format_money(price, self.currency)
        )

    def _format_paid(self, step: ParticipantImportStep) -> str:
        paid = step.registration.paid if step.registration else step.line.paid
        if step.money < 0:
            return _("refunded")
        if step.action is ParticipantImportAction.CANCELLED or not paid:
            return _("to pay") if step.left > 0 and step.action is not ParticipantImportAction.CANCELLED else ""
        is_right = step.registration is not None and paid == step.registration.price
        return pgettext("place", "paid") if is_right else _("paid {amount}", amount=format_money(paid, self.currency))


def _is_ticked(step: ParticipantImportStep) -> bool:
    return step.is_ticked


def _get_pill_style(step: ParticipantImportStep) -> tuple[str, str]:
    """Return the (tone, sign) of a step's action pill."""
    if step.action is ParticipantImportAction.CHOOSE:
        return "warn", "act"
    if not step.is_ticked and step.action is not ParticipantImportAction.WITHDRAW:
        return "neutral", "none"
    return (
        ("warn", "part")
        if planned_action_labels.has_balance(step) or step.action is ParticipantImportAction.WITHDRAW
        else ("info", "wait")
    )


def rank_step_urgency(step: ParticipantImportStep) -> int:
    """Return the sort rank of an import step: questions, warnings, ordinary steps, then skipped lines."""
    tone, sign = _get_pill_style(step)
    return 0 if sign == "act" else 1 if tone == "warn" else 2 if step.can_tick else 3


class EventCapacityCard(CardPanel):
    """Show the places already taken and those added by the import, against the capacity."""

    def __init__(self) -> None:
        super().__init__(margins=(16, 10, 16, 10), spacing=6)
        self.summary, self._bar, self._legend = label("", "small"), StackBar(), Legend()
        self.add(row(label(_("Places"), "strong"), None, self.summary), self._bar, self._legend)

    def show_plan(self, plan: ParticipantImportPlan, capacity: int) -> None:
        """Show the effect of an import plan on the event's places."""
        count, waiting = plan.taken + plan.added, plan.count(ParticipantImportAction.WAIT)
        if waiting:
            outcome = ngettext("{count} on the waiting list", "{count} on the waiting list", waiting)
        elif count < capacity:
            outcome = ngettext("{count} will be left", "{count} will be left", capacity - count)
        else:
            outcome = _("no place left")
        self.summary.setText(_("{count} of {total}, {then}", count=count, total=capacity, then=outcome))
        before = ngettext("{count} place already taken", "{count} places already taken", plan.taken)
        parts = [
            BarPart(value=plan.taken, token="ok_fill", text=before),
            BarPart(value=plan.added, token="accent", text=ngettext("{count} added", "{count} added", plan.added)),
        ]
        self._bar.set_parts(parts, total=max(capacity, count), sentence=self.summary.text())
        self._legend.set_parts(parts)
