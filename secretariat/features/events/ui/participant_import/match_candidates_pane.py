"""Show the candidates for the current imported line, with hints and the line's data."""

from __future__ import annotations

from collections.abc import Iterator
from functools import partial

from PySide6.QtCore import Qt, Signal
from PySide6.QtGui import QMouseEvent
from PySide6.QtWidgets import QWidget

from secretariat.core.i18n import _, ngettext, pgettext
from secretariat.core.locale_formatting import format_day_month, format_money
from secretariat.features.dues.text import format_payment_method
from secretariat.features.events.rows.participant_import import ParticipantImportDetail
from secretariat.features.events.rules.participant_import.participant_line import ParticipantLine
from secretariat.features.events.rules.participant_import.person_matching import (
    ParticipantCandidate,
    ParticipantCandidateKind,
    ParticipantMatchReason,
)
from secretariat.features.events.rules.participant_import.plan_types import ParticipantImportStep
from secretariat.features.events.rules.ticket_prices_and_balances import ParticipantPriceCategory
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

_POSITIVE, _NEUTRAL, _WARNING = ("check", "ok"), ("minus", "text2"), ("alert", "warn")
_Reason = tuple[tuple[str, str], str]
_MAX_ANSWERS = 6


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
        names = column(self.title, *([ElidedLabel(second, "small")] if second else []), spacing=0)
        avatar = (
            Avatar(candidate.organisation_name or candidate.name, square=True)
            if candidate.sort is ParticipantCandidateKind.KNOWN
            else ThemedIcon("user")
        )
        self.add(row(avatar, (names, 1), (KeyCap(str(rank)), Qt.AlignmentFlag.AlignTop), spacing=10))
        for sign, text in _iter_hints(candidate, step.line, detail):
            self.add(row((ThemedIcon(*sign, 14), Qt.AlignmentFlag.AlignTop), (label(text, "small", wrap=True), 1)))

    def mouseReleaseEvent(self, event: QMouseEvent) -> None:
        self.chosen.emit()


class ParticipantCandidatesPane(ScrollColumn):
    """Show a line's candidates; ``chosen`` carries the number of the one picked, from 1."""

    chosen = Signal(int)

    def __init__(self) -> None:
        self._pane = Panel("surface", margins=(16, 10, 20, 8), spacing=8)
        super().__init__(self._pane)
        self.title = label("", "sub", wrap=True)
        self._cards, self._source_layout = column(spacing=8), column()
        self.cards: list[ParticipantCandidateCard] = []
        self._pane.add(self.title, self._cards, None, self._source_layout)

    def show_step(self, step: ParticipantImportStep | None, detail: ParticipantImportDetail) -> None:
        """Show an import step's candidates, if there are several, and its data from the file."""
        for layout in (self._cards, self._source_layout):
            clear_layout(layout)
        self.title.setText(_format_question(step) if step else "")
        choices = step.choices if step and len(step.choices) > 1 else ()
        self.cards = [
            ParticipantCandidateCard(candidate, rank, step, detail) for rank, candidate in enumerate(choices, 1) if step
        ]
        for rank, card in enumerate(self.cards, 1):
            card.chosen.connect(partial(self.chosen.emit, rank))
            self._cards.addWidget(card)
        if step is not None and step.line.number:
            self._source_layout.addWidget(_build_source_box(step.line, detail.currency))
        for layout in (self._cards, self._source_layout):
            show_added_widgets(layout)


def _format_question(step: ParticipantImportStep) -> str:
    name = step.line.name or step.line.email
    if step.is_twice:
        return _("{name} comes twice", name=name)
    if step.participant is not None or not step.choices:
        return step.name
    if step.reason is ParticipantMatchReason.NAMESAKES and step.line.name:
        is_feminine = all(choice.is_feminine for choice in step.choices if choice.person_id)
        return (
            pgettext("she", "Which {name}?", name=name) if is_feminine else pgettext("he", "Which {name}?", name=name)
        )
    return _("Who is {name}?", name=name)


def _format_card_titles(candidate: ParticipantCandidate, step: ParticipantImportStep) -> tuple[str, str]:
    if candidate.sort is ParticipantCandidateKind.KNOWN:
        if candidate.name == step.line.name and candidate.organisation_name:
            return candidate.organisation_name, candidate.function
        return candidate.name, " · ".join(filter(None, (candidate.organisation_name, candidate.function)))
    if candidate.sort is ParticipantCandidateKind.NEW_CONTACT:
        return _("New contact"), candidate.organisation_name
    if candidate.sort is ParticipantCandidateKind.SAME:
        return _("The same person"), _("One place only")
    if candidate.sort is ParticipantCandidateKind.OTHER:
        return _("One more person"), candidate.name
    has_namesakes = any(choice.sort is ParticipantCandidateKind.KNOWN for choice in step.choices)
    return _("Somebody else") if has_namesakes else _("For this event only"), candidate.organisation_name


def _iter_hints(
    candidate: ParticipantCandidate, line: ParticipantLine, detail: ParticipantImportDetail
) -> Iterator[_Reason]:
    context = detail.context
    if candidate.sort is ParticipantCandidateKind.SAME:
        if line.paid:
            yield _WARNING, _("{amount} paid once more", amount=format_money(line.paid, detail.currency))
        return
    if candidate.sort is ParticipantCandidateKind.NEW_CONTACT:
        yield _NEUTRAL, _("Added to the contacts of this organisation")
    if candidate.person_id is not None:
        count = context.visits.get(candidate.person_id, 0)
        came = ngettext("Came {count} time within a year", "Came {count} times within a year", count)
        yield (_POSITIVE, came) if count else (_NEUTRAL, _("At no event within a year"))
    pricing_status = context.get_pricing_status(candidate, line)
    price, _tariff = context.compute_price(line, pricing_status)
    kind = _("Member price") if pricing_status is ParticipantPriceCategory.MEMBER else _("Guest price")
    values = {
        "kind": kind,
        "price": format_money(price, detail.currency),
        "left": format_money(abs(price - line.paid), detail.currency),
    }
    if line.paid and line.paid != price:
        underpaid_text = _("{kind}: {price}, {left} left", **values)
        yield _WARNING, underpaid_text if price > line.paid else _("{kind}: {price}, {left} to give back", **values)
    elif price:
        yield (
            (_POSITIVE, _("{kind}: {price}, paid", **values))
            if line.paid
            else (_NEUTRAL, _("{kind}: {price}", **values))
        )
    if candidate.person_id is not None and line.own_email:
        is_known = line.own_email.lower() in map(str.lower, candidate.emails)
        yield (_POSITIVE, _("E-mail of their record")) if is_known else (_NEUTRAL, _("E-mail not in their record"))


def _build_source_box(line: ParticipantLine, currency: str) -> QWidget:
    """Build the box that shows a line's values as read from the file."""
    number = line.ticket.partition("/")[0]
    ticket = ", ".join(filter(None, (line.tariff, number and _("no. {number}", number=number))))
    paid = f"{format_money(line.paid, currency)} {format_payment_method(line.method, '')}".strip() if line.paid else ""
    if paid and line.ordered_on:
        paid = _("{paid}, on {day}", paid=paid, day=format_day_month(line.ordered_on))
    facts = (
        (_("Ticket"), ticket),
        (_("State"), line.status),
        (pgettext("place", "Paid"), paid),
        (_("Promo code"), format_money(line.discount, currency) if line.discount else ""),
        (_("Who ordered") if line.is_payers_email else _("E-mail"), line.email),
        (_("Notes"), line.note),
        *list(line.options.items())[:_MAX_ANSWERS],
    )
    box = Panel("soft", margins=(14, 10, 12, 10), spacing=3)
    box.add(row(ThemedIcon("file"), (label(_("Read in line {line} of the file", line=line.number), "strong"), 1)))
    for name, text in facts:
        if text:
            value_label = label(text, wrap=True) if text == paid else ElidedLabel(text)
            box.add(row((ElidedLabel(name, "small"), 2), (value_label, 7)))
    return box
