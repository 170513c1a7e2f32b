"""Show the imported lines with their planned actions, the pasted text, and the candidates for the current line."""

from __future__ import annotations

from collections.abc import Iterator, Sequence
from functools import partial
from typing import NamedTuple

from PySide6.QtCore import Qt, Signal
from PySide6.QtGui import QKeyEvent, QMouseEvent, QTextCursor
from PySide6.QtWidgets import QPlainTextEdit, QTextEdit, QWidget

from secretariat.core.i18n import _, ngettext, pgettext
from secretariat.core.locale_formatting import format_day_month, format_money, join_details
from secretariat.core.tones import Tone
from secretariat.features.dues.text.payment_phrases import format_payment_method
from secretariat.features.events.rows.participant_import import ParticipantImportDetail
from secretariat.features.events.rules.participant_import import planned_action_labels
from secretariat.features.events.rules.participant_import.match_types import (
    FIRM_QUESTIONS,
    ParticipantCandidate,
    ParticipantCandidateKind,
    ParticipantMatchReason,
)
from secretariat.features.events.rules.participant_import.participant_line import ParticipantLine
from secretariat.features.events.rules.participant_import.plan_types import (
    ADDING_ACTIONS,
    ParticipantImportAction,
    ParticipantImportPlan,
    ParticipantImportStep,
)
from secretariat.features.events.rules.tickets import ParticipantPriceCategory
from secretariat.ui import theme
from secretariat.ui.indicator_painting import BarPart
from secretariat.ui.widgets.azerty_digit_input import get_key_digit
from secretariat.ui.widgets.basic_controls import (
    Avatar,
    KeyCap,
    ThemedIcon,
    clear_layout,
    column,
    label,
    row,
    show_added_widgets,
    with_accessible_name,
)
from secretariat.ui.widgets.charts import Legend, StackBar
from secretariat.ui.widgets.elided_label import ElidedLabel
from secretariat.ui.widgets.layout_containers import CardPanel, Panel, ScrollColumn
from secretariat.ui.widgets.table_checkable import CheckableTableView
from secretariat.ui.widgets.table_column import TableColumn, checkbox_column
from secretariat.ui.widgets.table_model import RowTableModel

_MAX_HIGHLIGHTS = 500
_MAX_ANSWERS = 6


class _OptionalColumns(NamedTuple):
    shows_reason: bool = False
    shows_price: bool = False
    shows_answer: bool = False
    is_tight: bool = False


class _PillStyle(NamedTuple):
    tone: Tone
    sign: str


class _HintIcon(NamedTuple):
    name: str
    colour: str


_POSITIVE = _HintIcon("check", "ok")
_NEUTRAL = _HintIcon("minus", "text2")
_WARNING = _HintIcon("alert", "warn")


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
        if not step.is_ticked and step.action in (*ADDING_ACTIONS, ParticipantImportAction.UPDATE):
            return _("Ignored (not ticked)")
        return planned_action_labels.format_step_action(step, self.currency)

    def _format_price(self, step: ParticipantImportStep) -> str:
        price = step.registration.price if step.registration else step.line.amount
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
    if step.action in (ParticipantImportAction.CHOOSE, ParticipantImportAction.UNCLEAR):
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


class EventCapacityCard(CardPanel):
    """Show the places already taken and those added by the import, against the capacity."""

    def __init__(self) -> None:
        super().__init__(margins=(16, 10, 16, 10), spacing=6)
        self.summary = label("", "small")
        self._bar = StackBar()
        self._legend = Legend()
        self.add(row(label(_("Places"), "strong"), None, self.summary), self._bar, self._legend)

    def show_plan(self, plan: ParticipantImportPlan, capacity: int) -> None:
        """Show the effect of an import plan on the event's places."""
        count = plan.taken + plan.added
        waiting = plan.count(ParticipantImportAction.WAIT)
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


class PastedPane(Panel):
    """Show the pasted text in the editable field ``edit``."""

    def __init__(self) -> None:
        super().__init__("surface", margins=(26, 12, 16, 14), spacing=8)
        self.edit = with_accessible_name(QPlainTextEdit(), _("Pasted text"))
        self.edit.setTabChangesFocus(True)
        self.count = label("", "small", tone="ok")
        hint_text = _("Paste names, e-mail addresses, spreadsheet cells or a whole message here.")
        hint = label(hint_text, "small", wrap=True)
        self.add(row(label(_("Pasted text"), "strong"), None, self.count), (self.edit, 1), hint)

    def show_steps(self, steps: Sequence[ParticipantImportStep], text: str) -> None:
        """Highlight the people found in ``text``, unless the field was edited since."""
        self.count.setText(ngettext("{count} person found", "{count} people found", len(steps)) if steps else "")
        if text != self.edit.toPlainText():
            return

        look = theme.current()
        marks = []
        for step in steps[:_MAX_HIGHLIGHTS]:
            if step.line.span is None:
                continue
            if step.action is ParticipantImportAction.CHOOSE:
                tone = "warn"
            elif step.is_ticked:
                tone = "accent"
            else:
                tone = "neutral"

            # Qt counts positions in UTF-16 units, and Python in characters.
            cursor = QTextCursor(self.edit.document())
            start, end = (len(text[:offset].encode("utf-16-le", "surrogatepass")) // 2 for offset in step.line.span)
            cursor.setPosition(start)
            cursor.setPosition(end, QTextCursor.MoveMode.KeepAnchor)

            mark = QTextEdit.ExtraSelection()
            mark.cursor = cursor
            mark.format.setBackground(look.color(f"{tone}_soft"))
            mark.format.setForeground(look.color("accent_text" if tone == "accent" else tone))
            marks.append(mark)
        self.edit.setExtraSelections(marks)

    def show_line(self, step: ParticipantImportStep | None) -> None:
        """Scroll to a step's source text without moving the cursor, unless the field has the focus."""
        if step is None or step.line.span is None or self.edit.hasFocus():
            return

        start, _end = step.line.span
        block = self.edit.document().findBlockByNumber(self.edit.toPlainText().count("\n", 0, start))
        if not self.edit.viewport().rect().contains(self.edit.cursorRect(QTextCursor(block))):
            self.edit.verticalScrollBar().setValue(block.firstLineNumber() - 1)


class ParticipantCandidateCard(CardPanel):
    """Show one candidate with its number key; a click emits ``chosen``."""

    chosen = Signal()

    def __init__(
        self, candidate: ParticipantCandidate, rank: int, step: ParticipantImportStep, detail: ParticipantImportDetail
    ) -> None:
        super().__init__(margins=(12, 7, 10, 7), spacing=2)
        self.setProperty("chosen", candidate.key == step.participant.key if step.participant else rank == 1)
        self.setCursor(Qt.CursorShape.PointingHandCursor)

        title, second = _format_card_titles(candidate, step)
        self.title = label(title, "strong", wrap=True)
        names = column(self.title, spacing=0)
        if second:
            names.addWidget(ElidedLabel(second, "small"))

        avatar: QWidget
        if candidate.kind is ParticipantCandidateKind.KNOWN:
            avatar = Avatar(candidate.organisation_name or candidate.name, square=True)
        else:
            avatar = ThemedIcon("user")
        self.add(row(avatar, (names, 1), (KeyCap(str(rank)), Qt.AlignmentFlag.AlignTop), spacing=10))

        for hint_icon, text in _iter_hints(candidate, step.line, detail):
            picture = ThemedIcon(hint_icon.name, hint_icon.colour, 14)
            self.add(row((picture, Qt.AlignmentFlag.AlignTop), (label(text, "small", wrap=True), 1)))

    def mouseReleaseEvent(self, event: QMouseEvent) -> None:
        self.chosen.emit()


class ParticipantCandidatesPane(ScrollColumn):
    """Show a line's candidates; ``chosen`` carries the number of the one picked, from 1."""

    chosen = Signal(int)

    def __init__(self) -> None:
        self._pane = Panel("surface", margins=(16, 10, 20, 8), spacing=8)
        super().__init__(self._pane)
        self.title = label("", "sub", wrap=True)
        self._cards = column(spacing=8)
        self._source_layout = column()
        self.cards: list[ParticipantCandidateCard] = []
        self._pane.add(self.title, self._cards, None, self._source_layout)

    def show_step(self, step: ParticipantImportStep | None, detail: ParticipantImportDetail) -> None:
        """Show an import step's candidates, if there are several, and its data from the file."""
        for layout in (self._cards, self._source_layout):
            clear_layout(layout)

        self.title.setText(_format_question(step) if step else "")
        self.cards = []
        if step is not None and len(step.choices) > 1:
            for rank, candidate in enumerate(step.choices, 1):
                card = ParticipantCandidateCard(candidate, rank, step, detail)
                card.chosen.connect(partial(self.chosen.emit, rank))
                self.cards.append(card)
                self._cards.addWidget(card)
        if step is not None and step.line.number:
            self._source_layout.addWidget(_build_source_box(step.line, detail.currency))

        for layout in (self._cards, self._source_layout):
            show_added_widgets(layout)


def _format_question(step: ParticipantImportStep) -> str:
    name = step.line.name or step.line.email
    if step.is_twice:
        return _("{name} is listed twice", name=name)
    if question := planned_action_labels.format_firm_question(step):
        return question
    if step.participant is not None or not step.choices:
        return step.name
    if step.reason is ParticipantMatchReason.NAMESAKES and step.line.name:
        if all(choice.is_feminine for choice in step.choices if choice.person_id):
            return pgettext("she", "Which {name}?", name=name)
        return pgettext("he", "Which {name}?", name=name)
    return _("Who is {name}?", name=name)


def _format_card_titles(candidate: ParticipantCandidate, step: ParticipantImportStep) -> tuple[str, str]:
    if candidate.kind is ParticipantCandidateKind.KNOWN:
        if candidate.name == step.line.name and candidate.organisation_name:
            return candidate.organisation_name, candidate.function
        return candidate.name, join_details(candidate.organisation_name, candidate.function)
    if candidate.kind is ParticipantCandidateKind.NEW_CONTACT:
        return _("New contact"), candidate.organisation_name
    if candidate.kind is ParticipantCandidateKind.SAME:
        return _("The same person"), _("One place only")
    if candidate.kind is ParticipantCandidateKind.OTHER:
        return _("One more person"), candidate.name
    if step.reason in FIRM_QUESTIONS and candidate is step.choices[-1]:
        return _("No, a guest"), candidate.organisation_name
    has_namesakes = any(choice.kind is ParticipantCandidateKind.KNOWN for choice in step.choices)
    title = _("Somebody else") if has_namesakes else _("For this event only")
    return title, candidate.organisation_name


def _iter_hints(
    candidate: ParticipantCandidate, line: ParticipantLine, detail: ParticipantImportDetail
) -> Iterator[tuple[_HintIcon, str]]:
    """Yield the icon and the text of each fact that helps to choose a candidate."""
    if candidate.kind is ParticipantCandidateKind.SAME:
        if line.paid:
            amount = format_money(line.paid, detail.currency)
            yield _WARNING, _("A second payment of {amount}, to refund", amount=amount)
        return

    if candidate.kind is ParticipantCandidateKind.NEW_CONTACT:
        yield _NEUTRAL, _("Added to the contacts of this organisation")
    if candidate.person_id is not None:
        if count := detail.context.visits.get(candidate.person_id, 0):
            yield _POSITIVE, ngettext("Came {count} time within a year", "Came {count} times within a year", count)
        else:
            yield _NEUTRAL, _("No attendance in the past year")

    if price_hint := _build_price_hint(candidate, line, detail):
        yield price_hint

    if candidate.person_id is not None and line.own_email:
        if line.own_email.lower() in map(str.lower, candidate.emails):
            yield _POSITIVE, _("Same e-mail as in their record")
        else:
            yield _NEUTRAL, _("E-mail not in their record")


def _build_price_hint(
    candidate: ParticipantCandidate, line: ParticipantLine, detail: ParticipantImportDetail
) -> tuple[_HintIcon, str] | None:
    """Compare what a candidate would be charged with what the line has paid; None if both are nothing."""
    category = detail.context.get_price_category(candidate, line)
    price, _tariff = detail.context.compute_price(line, category)
    values = {
        "kind": _("Member price") if category is ParticipantPriceCategory.MEMBER else _("Guest price"),
        "price": format_money(price, detail.currency),
        "left": format_money(abs(price - line.paid), detail.currency),
    }

    if 0 < line.paid < price:
        return _WARNING, _("{kind}: {price}, {left} left", **values)
    if line.paid > price:
        return _WARNING, _("{kind}: {price}, {left} to refund", **values)
    if detail.context.is_guest_at_member_price(line, category):
        return _WARNING, _("Paid the member price instead of the guest price")
    if not price:
        return None
    if line.paid:
        return _POSITIVE, _("{kind}: {price}, paid", **values)
    return _NEUTRAL, _("{kind}: {price}", **values)


def _build_source_box(line: ParticipantLine, currency: str) -> QWidget:
    """Build the box that shows a line's values as read from the file."""
    number, _slash, _name_key = line.ticket.partition("/")
    number_text = _("no. {number}", number=number) if number else ""
    ticket = ", ".join(filter(None, (line.tariff, number_text)))

    paid = ""
    if line.paid:
        paid = f"{format_money(line.paid, currency)} {format_payment_method(line.method, '')}".strip()
        if line.ordered_on:
            paid = _("{paid}, on {day}", paid=paid, day=format_day_month(line.ordered_on))

    facts = (
        (_("Ticket"), ticket),
        (_("State") if line.ticket else pgettext("form", "Answer"), line.status),
        (pgettext("place", "Paid"), paid),
        (_("Promo code"), format_money(line.discount, currency) if line.discount else ""),
        (_("Buyer") if line.is_payers_email else _("E-mail"), line.email),
        (_("Notes"), line.note),
        *list(line.options.items())[:_MAX_ANSWERS],
    )

    box = Panel("soft", margins=(14, 10, 12, 10), spacing=3)
    box.add(row(ThemedIcon("file"), (label(_("Line {line} of the file", line=line.number), "strong"), 1)))
    for name, text in facts:
        if text:
            value_label = label(text, wrap=True) if text == paid else ElidedLabel(text)
            box.add(row((ElidedLabel(name, "small"), 2), (value_label, 7)))
    return box
