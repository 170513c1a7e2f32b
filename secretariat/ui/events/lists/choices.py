"""Beside the list: whom the current line may name, with the reasons, and what its file says of it."""

from __future__ import annotations

from collections.abc import Iterator
from functools import partial

from PySide6.QtCore import Qt, Signal
from PySide6.QtGui import QMouseEvent
from PySide6.QtWidgets import QWidget

from secretariat.base.formats import full_day_month, money
from secretariat.base.i18n import _, ngettext, pgettext
from secretariat.dues.phrases import means_text
from secretariat.events.rows.tickets import ListSheet
from secretariat.events.rules.lists.lines import ListLine
from secretariat.events.rules.lists.recognising import By, Sort, Who
from secretariat.events.rules.lists.steps import Step
from secretariat.events.rules.tickets import Footing
from secretariat.ui.widgets.basics import Avatar, KeyCap, Picture, clear, column, label, row, show_added
from secretariat.ui.widgets.elided import ElidedLabel
from secretariat.ui.widgets.panels import Card, Panel, ScrollColumn

_FOR, _OPEN, _MIND = ("check", "ok"), ("minus", "text2"), ("alert", "warn")
_Reason = tuple[tuple[str, str], str]
_MOST_ANSWERS = 6


class ChoiceCard(Card):
    """Somebody whom a line may name; ``chosen`` by a click, as by its figure."""

    chosen = Signal()

    def __init__(self, who: Who, rank: int, step: Step, sheet: ListSheet) -> None:
        super().__init__(margins=(12, 7, 10, 7), spacing=2)
        self.setProperty("chosen", who.key == step.who.key if step.who else rank == 1)
        self.setCursor(Qt.CursorShape.PointingHandCursor)
        title, second = _called(who, step)
        self.title = label(title, "strong", wrap=True)
        names = column(self.title, *([ElidedLabel(second, "small")] if second else []), spacing=0)
        face = Avatar(who.organisation_name or who.name, square=True) if who.sort is Sort.KNOWN else Picture("user")
        self.add(row(face, (names, 1), (KeyCap(str(rank)), Qt.AlignmentFlag.AlignTop), spacing=10))
        for sign, text in _reasons(who, step.line, sheet):
            self.add(row((Picture(*sign, 14), Qt.AlignmentFlag.AlignTop), (label(text, "small", wrap=True), 1)))

    def mouseReleaseEvent(self, event: QMouseEvent) -> None:
        self.chosen.emit()


class ChoicesPane(ScrollColumn):
    """``chosen`` gives the figure of a choice, from 1."""

    chosen = Signal(int)

    def __init__(self) -> None:
        self._pane = Panel("surface", margins=(16, 10, 20, 8), spacing=8)
        super().__init__(self._pane)
        self.title = label("", "sub", wrap=True)
        self._cards, self._read = column(spacing=8), column()
        self.cards: list[ChoiceCard] = []
        self._pane.add(self.title, self._cards, None, self._read)

    def show_step(self, step: Step | None, sheet: ListSheet) -> None:
        """Show the choices of a line, where it has several."""
        for layout in (self._cards, self._read):
            clear(layout)
        self.title.setText(_asked(step) if step else "")
        choices = step.choices if step and len(step.choices) > 1 else ()
        self.cards = [ChoiceCard(who, rank, step, sheet) for rank, who in enumerate(choices, 1) if step]
        for rank, card in enumerate(self.cards, 1):
            card.chosen.connect(partial(self.chosen.emit, rank))
            self._cards.addWidget(card)
        if step is not None and step.line.number:
            self._read.addWidget(_as_read(step.line, sheet.currency))
        for layout in (self._cards, self._read):
            show_added(layout)


def _asked(step: Step) -> str:
    name = step.line.name or step.line.email
    if step.is_twice:
        return _("{name} comes twice", name=name)
    if step.who is not None or not step.choices:
        return step.name
    if step.by is By.NAMESAKES and step.line.name:
        is_she = all(each.is_feminine for each in step.choices if each.person_id)
        return pgettext("she", "Which {name}?", name=name) if is_she else pgettext("he", "Which {name}?", name=name)
    return _("Who is {name}?", name=name)


def _called(who: Who, step: Step) -> tuple[str, str]:
    if who.sort is Sort.KNOWN:
        if who.name == step.line.name and who.organisation_name:
            return who.organisation_name, who.function
        return who.name, " · ".join(filter(None, (who.organisation_name, who.function)))
    if who.sort is Sort.NEW_CONTACT:
        return _("New contact"), who.organisation_name
    if who.sort is Sort.SAME:
        return _("The same person"), _("One place only")
    if who.sort is Sort.OTHER:
        return _("One more person"), who.name
    has_namesakes = any(each.sort is Sort.KNOWN for each in step.choices)
    return _("Somebody else") if has_namesakes else _("For this event only"), who.organisation_name


def _reasons(who: Who, line: ListLine, sheet: ListSheet) -> Iterator[_Reason]:
    ground = sheet.ground
    if who.sort is Sort.SAME:
        if line.paid:
            yield _MIND, _("{amount} paid once more", amount=money(line.paid, sheet.currency))
        return
    if who.sort is Sort.NEW_CONTACT:
        yield _OPEN, _("Added to the contacts of this organisation")
    if who.person_id is not None:
        count = ground.visits.get(who.person_id, 0)
        came = ngettext("Came {count} time within a year", "Came {count} times within a year", count)
        yield (_FOR, came) if count else (_OPEN, _("At no event within a year"))
    footing = ground.footing(who, line)
    price, _tariff = ground.price(line, footing)
    kind = _("Member price") if footing is Footing.MEMBER else _("Guest price")
    said = {"kind": kind, "price": money(price, sheet.currency), "left": money(abs(price - line.paid), sheet.currency)}
    if line.paid and line.paid != price:
        more = _("{kind}: {price}, {left} left", **said)
        yield _MIND, more if price > line.paid else _("{kind}: {price}, {left} to give back", **said)
    elif price:
        yield (_FOR, _("{kind}: {price}, paid", **said)) if line.paid else (_OPEN, _("{kind}: {price}", **said))
    if who.person_id is not None and line.own_email:
        is_known = line.own_email.lower() in map(str.lower, who.emails)
        yield (_FOR, _("E-mail of their record")) if is_known else (_OPEN, _("E-mail not in their record"))


def _as_read(line: ListLine, currency: str) -> QWidget:
    """What the file says, in its own words."""
    number = line.ticket.partition("/")[0]
    ticket = ", ".join(filter(None, (line.tariff, number and _("no. {number}", number=number))))
    paid = f"{money(line.paid, currency)} {means_text(line.method, '')}".strip() if line.paid else ""
    if paid and line.ordered_on:
        paid = _("{paid}, on {day}", paid=paid, day=full_day_month(line.ordered_on))
    facts = (
        (_("Ticket"), ticket),
        (_("State"), line.status),
        (pgettext("place", "Paid"), paid),
        (_("Promo code"), money(line.discount, currency) if line.discount else ""),
        (_("Who ordered") if line.is_payers_email else _("E-mail"), line.email),
        (_("Notes"), line.note),
        *list(line.options.items())[:_MOST_ANSWERS],
    )
    box = Panel("soft", margins=(14, 10, 12, 10), spacing=3)
    box.add(row(Picture("file"), (label(_("Read in line {line} of the file", line=line.number), "strong"), 1)))
    for name, text in facts:
        if text:
            said = label(text, wrap=True) if text == paid else ElidedLabel(text)
            box.add(row((ElidedLabel(name, "small"), 2), (said, 7)))
    return box
