"""Show the lines of a participant list in a table, with their planned actions."""

from __future__ import annotations

from collections.abc import Sequence
from typing import NamedTuple

from PySide6.QtCore import Signal
from PySide6.QtGui import QKeyEvent

from secretariat.core.i18n import _, pgettext
from secretariat.core.locale_formatting import format_money
from secretariat.core.tones import Tone
from secretariat.features.events.rules.participant_import import planned_action_labels
from secretariat.features.events.rules.participant_import.plan_types import (
    ADDING_ACTIONS,
    ParticipantImportAction,
    ParticipantImportStep,
)
from secretariat.ui.widgets.azerty_digit_input import get_key_digit
from secretariat.ui.widgets.table_checkable import CheckableTableView
from secretariat.ui.widgets.table_column import TableColumn, checkbox_column
from secretariat.ui.widgets.table_model import RowTableModel


class _OptionalColumns(NamedTuple):
    shows_reason: bool = False
    shows_price: bool = False
    shows_answer: bool = False
    is_tight: bool = False


class _PillStyle(NamedTuple):
    tone: Tone
    sign: str


class ParticipantPreviewTable(CheckableTableView):
    """List the import steps; ``digit_typed`` carries the number of a candidate, from 1."""

    digit_typed = Signal(int)

    def __init__(self) -> None:
        self.currency = ""
        self._optional_columns = _OptionalColumns()
        model = RowTableModel(self._build_columns(self._optional_columns), search=lambda _step: "")
        super().__init__(model, _is_ticked, row_height=44, lead=12, name=_("People of the list"))

    def set_optional_columns(
        self, *, shows_reason: bool, shows_price: bool, shows_answer: bool, is_tight: bool
    ) -> None:
        """Show or hide the match reason, price and answer columns; ``is_tight`` narrows the action column."""
        optional_columns = _OptionalColumns(shows_reason, shows_price, shows_answer, is_tight)
        if optional_columns != self._optional_columns:
            self._optional_columns = optional_columns
            columns = self._build_columns(optional_columns)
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

    def _build_columns(self, optional: _OptionalColumns) -> Sequence[TableColumn]:
        columns = [checkbox_column(_is_ticked), _build_person_column()]
        if optional.shows_answer:
            columns.append(_build_answer_column())
        if optional.shows_reason:
            columns.append(_build_reason_column())
        if optional.shows_price:
            columns.append(self._build_price_column())

        if optional.is_tight:
            action_width = 120
        elif optional.shows_price and optional.shows_reason:
            action_width = 200
        else:
            action_width = 180
        return (*columns, self._build_action_column(action_width))

    def _build_price_column(self) -> TableColumn:
        return TableColumn(
            key="price",
            title=lambda: _("Price"),
            text=self._format_price,
            second=self._format_paid,
            kind="two_lines",
            align="right",
            width=104,
            sort=lambda step: step.registration.price if step.registration else None,
        )

    def _build_action_column(self, width: int) -> TableColumn:
        return TableColumn(
            key="deed",
            title=lambda: _("What will be done"),
            kind="pill",
            width=width,
            text=self._format_action,
            tip=self._format_action,
            tone=lambda step: _get_pill_style(step).tone,
            sign=lambda step: _get_pill_style(step).sign,
        )

    def _format_action(self, step: ParticipantImportStep) -> str:
        if not step.is_ticked and step.action is ParticipantImportAction.WITHDRAW:
            return _("Tick to withdraw")
        if not (step.is_ticked or step.awaits_tick) and step.action in (
            *ADDING_ACTIONS,
            ParticipantImportAction.UPDATE,
        ):
            return _("Ignored (not ticked)")
        return planned_action_labels.format_step_action(step, self.currency)

    def _format_price(self, step: ParticipantImportStep) -> str:
        price = step.registration.price if step.registration else step.line.total or step.line.amount
        if price is None or step.action is ParticipantImportAction.CANCELLED:
            return ""
        return format_money(price, self.currency)

    def _format_paid(self, step: ParticipantImportStep) -> str:
        paid = step.registration.paid if step.registration else step.line.paid
        if step.money < 0:
            return _("refunded")
        if step.action is ParticipantImportAction.CANCELLED:
            return ""
        if not paid:
            return _("to pay") if step.left > 0 else ""
        if step.registration is not None and paid == step.registration.price:
            return pgettext("place", "paid")
        return _("paid {amount}", amount=format_money(paid, self.currency))


def _build_person_column() -> TableColumn:
    return TableColumn(
        key="name",
        title=lambda: _("Person"),
        second=planned_action_labels.format_step_firm,
        kind="two_lines",
        width=160,
        min_width=120,
        stretch=1,
        tip=lambda step: "\n".join(filter(None, (step.name, planned_action_labels.format_step_firm(step)))),
    )


def _build_answer_column() -> TableColumn:
    return TableColumn(
        key="answer", title=lambda: pgettext("form", "Answer"), text=_get_answer, tip=_get_answer, width=128
    )


def _build_reason_column() -> TableColumn:
    return TableColumn(
        key="by",
        title=lambda: _("Recognised by"),
        text=planned_action_labels.format_match_reason,
        kind="muted",
        width=128,
    )


def _is_ticked(step: ParticipantImportStep) -> bool:
    return step.is_ticked


def _get_answer(step: ParticipantImportStep) -> str:
    return step.line.status


def _get_pill_style(step: ParticipantImportStep) -> _PillStyle:
    if step.action in (ParticipantImportAction.CHOOSE, ParticipantImportAction.UNCLEAR) or (
        step.awaits_tick and step.questions_price
    ):
        return _PillStyle("warn", "act")
    if not step.is_ticked and step.action is not ParticipantImportAction.WITHDRAW:
        return _PillStyle("neutral", "none")
    if planned_action_labels.has_balance(step) or step.action is ParticipantImportAction.WITHDRAW:
        return _PillStyle("warn", "part")
    if step.is_guest_at_member_price or step.is_member_at_guest_price:
        return _PillStyle("warn", "part")
    return _PillStyle("info", "wait")


def rank_step_urgency(step: ParticipantImportStep) -> int:
    """Return the sort rank of an import step: questions, warnings, ordinary steps, then skipped lines."""
    tone, sign = _get_pill_style(step)
    if sign == "act":
        return 0
    if tone == "warn":
        return 1
    if step.can_tick:
        return 2
    return 3
