"""Show whom a line of a participant list may refer to, and what the file says about it."""

from __future__ import annotations

from collections.abc import Iterator
from functools import partial
from typing import NamedTuple

from PySide6.QtCore import Qt, Signal
from PySide6.QtGui import QMouseEvent
from PySide6.QtWidgets import QWidget

from secretariat.core.i18n import _, ngettext, pgettext
from secretariat.core.locale_formatting import format_day_month, format_money
from secretariat.features.dues.text.payment_phrases import format_payment_method
from secretariat.features.events.rows.participant_import import ParticipantImportDetail
from secretariat.features.events.rules.participant_import import planned_action_labels
from secretariat.features.events.rules.participant_import.match_types import (
    ParticipantCandidate,
    ParticipantCandidateKind,
    ParticipantMatchReason,
)
from secretariat.features.events.rules.participant_import.participant_line import ListedSum, ParticipantLine
from secretariat.features.events.rules.participant_import.plan_types import (
    ParticipantImportStep,
)
from secretariat.features.events.rules.participant_import.ticket_lines import ORDER_MARK
from secretariat.features.events.rules.tickets import ParticipantPriceCategory
from secretariat.ui.widgets.basic_controls import (
    Avatar,
    KeyCap,
    ThemedIcon,
    clear_layout,
    column,
    label,
    row,
    show_added_widgets,
)
from secretariat.ui.widgets.elided_label import ElidedLabel
from secretariat.ui.widgets.layout_containers import CardPanel, Panel, ScrollColumn

_MAX_ANSWERS = 6


class _HintIcon(NamedTuple):
    name: str
    colour: str


_POSITIVE = _HintIcon("check", "ok")


_NEUTRAL = _HintIcon("minus", "text2")


_WARNING = _HintIcon("alert", "warn")


class ParticipantCandidateCard(CardPanel):
    """Show one candidate with its number key; a click emits ``chosen``."""

    chosen = Signal()

    def __init__(
        self, candidate: ParticipantCandidate, rank: int, step: ParticipantImportStep, detail: ParticipantImportDetail
    ) -> None:
        super().__init__(margins=(12, 7, 10, 7), spacing=2)
        self.setProperty("chosen", candidate.key == step.participant.key if step.participant else rank == 1)
        self.setCursor(Qt.CursorShape.PointingHandCursor)

        title, second = planned_action_labels.format_candidate(candidate, step)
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
        if step is not None and step.line.is_from_table:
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
    price, _ticket_type = detail.context.compute_price(line, category)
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
    number, _mark, _name_key = line.ticket.partition(ORDER_MARK)
    number_text = _("no. {number}", number=number) if number else ""
    ticket = ", ".join(filter(None, (line.ticket_type, number_text)))

    paid = " + ".join(
        f"{format_money(amount, currency)} {format_payment_method(method, '')}".strip()
        for amount, method in line.row_payments or [ListedSum(line.paid, line.method)]
        if amount
    )
    if paid and line.ordered_on:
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
