"""Beside a pile: the adding machine's total, what goes to the bank, the cheques that wait, the latest slips."""

from __future__ import annotations

from collections import Counter
from collections.abc import Sequence
from decimal import Decimal
from functools import partial

from PySide6.QtCore import QObject, Signal
from PySide6.QtWidgets import QMenu, QPushButton, QWidget

from secretariat.base.formats import day_month, money
from secretariat.base.i18n import _, ngettext, pgettext
from secretariat.base.money import currency
from secretariat.dues.phrases import kept_text
from secretariat.dues.rows.piles import KeptCheque, PileLine, PileSheet, SlipRow, Waiting
from secretariat.dues.rules import ZERO
from secretariat.ui import theme
from secretariat.ui.draw import BarPart
from secretariat.ui.dues.payment import WIDTH
from secretariat.ui.dues.pile_words import tally_text, total_of
from secretariat.ui.icons import set_icon
from secretariat.ui.widgets.basics import (
    KeyCap,
    Picture,
    Tile,
    boxed,
    button,
    clear,
    column,
    icon_button,
    label,
    line,
    named,
    row,
)
from secretariat.ui.widgets.charts import StackBar
from secretariat.ui.widgets.elided import ElidedLabel
from secretariat.ui.widgets.fields import FieldRow
from secretariat.ui.widgets.panels import Panel, Section, SidePanel
from secretariat.ui.widgets.values import MoneyEdit

_KEPT = 5


class PileTotal(QObject):
    """The ``panel`` of a wide window and the ``bar`` of a narrow one say the same."""

    changed = Signal()
    entered = Signal()
    print_asked = Signal()
    join_asked = Signal()
    more_asked = Signal()
    reprint_asked = Signal(object)
    undo_asked = Signal(object)
    payment_asked = Signal(str)

    def __init__(self, parent: QWidget, *, is_read_only: bool) -> None:
        super().__init__(parent)
        self._is_read_only, self._code = is_read_only, "EUR"
        self._listed: object = None
        self._sheet: PileSheet | None = None
        self.gap = ZERO  # between the adding machine and what was typed
        self.of_places: Sequence[Decimal] = ()  # cheques that no slip takes (decision 055)
        self.machine, self._small = MoneyEdit(), named(MoneyEdit(), _("Total of your calculator"), width=120)
        self._small.setPlaceholderText(_("Your total"))
        self._bars = StackBar(thickness=8), StackBar(thickness=8)
        self.prints = self._print_button(), self._print_button()
        self.panel, self.bar = self._panel(), self._bar()
        for each, other in ((self.machine, self._small), (self._small, self.machine)):
            each.textChanged.connect(other.setText)
            each.textEdited.connect(self.changed)
            each.returnPressed.connect(self.entered)

    def _print_button(self) -> QPushButton:
        return button(_("Print the slip"), icon="printer", on=self.print_asked.emit)

    def _panel(self) -> SidePanel:
        panel = SidePanel(WIDTH)
        self._title, self.number = label("", "sub"), label("", "small")
        panel.set_head(4, self._title, None, self.number, 4, can_close=False)
        panel.head.setContentsMargins(12, 12, 12, 8)
        self.field = FieldRow(_("Total of your calculator"), self.machine)
        self.typed, self.left, self._left_is = label("", "strong"), label("", "strong"), label("", "muted")
        top = Panel("surface", margins=(16, 4, 16, 12), spacing=10)
        top.add(
            self.field,
            self._bars[0],
            row(label(pgettext("pile", "Typed"), "muted"), None, self.typed),
            row(self._left_is, None, self.left),
        )
        self.to_bank, self.count, self.kept = label("", "fig"), label("", "medium"), label()
        self._kept_total = label()
        self._keeping = boxed(row(Picture("clock", "info"), self.kept, None, self._kept_total))
        self._bringing, self.checked = Section(), label("", "small", wrap=True)
        self.beside, self._beside_bar = label("", "small", wrap=True), label("", "small", wrap=True)
        self._bringing.add(
            label(_("To bring to the bank"), "small"),
            row(self.to_bank, None, self.count),
            self._keeping,
            self.checked,
            self.beside,
        )
        self.waiting, self._waiting_total = label("", "medium", wrap=True), label("", "small")
        self.join = button(_("Join"), compact=True, on=self.join_asked.emit)
        self._waits, self._latest, self._slips = Section(), Section(_("Latest slips")), column(spacing=4)
        self._waits.add(
            row(Tile("cheque", "warn", 32), (column(self.waiting, self._waiting_total, spacing=0), 1), self.join)
        )
        self._latest.add(self._slips)
        self.drawer, self._kept = Section(_("Kept cheques")), column(spacing=6)
        self.drawer.add(self._kept)
        self._parts = {
            each: boxed(column(line(), each, spacing=0))
            for each in (self._bringing, self._waits, self.drawer, self._latest)
        }
        panel.body.add(top, *self._parts.values(), None)
        self._key = KeyCap("Ctrl+P")
        panel.set_foot(self.prints[0], self._key, None)
        panel.setFixedWidth(theme.current().px(WIDTH))
        return panel

    def _bar(self) -> QWidget:
        self._so_far, self._said = label("", "strong"), ElidedLabel("", "small")
        self._join = button("", icon="cheque", on=self.join_asked.emit)
        self.more = icon_button("more", _("Other actions"), on=self.more_asked.emit, kind="secondary")
        bar = Panel("surface", margins=(0,), spacing=0)
        figures = column(row(self._so_far, (self._said, 1)), self._bars[1], spacing=2)
        bar.add(line(), row(self._small, (figures, 1), self._join, self.more, self.prints[1], margins=(16, 8)))
        self._beside_bar.setContentsMargins(16, 0, 16, 6)
        bar.add(self._beside_bar)
        return bar

    def total(self) -> Decimal | None:
        """What the adding machine said, if it was asked."""
        return self.machine.value()

    def forget(self) -> None:
        """The pile is gone."""
        self.machine.clear()
        self._small.clear()

    def show_pile(
        self,
        sheet: PileSheet,
        lines: Sequence[PileLine],
        counted: Sequence[PileLine],
        typing: Decimal | None,
        *,
        is_cheques: bool,
    ) -> None:
        """Say ``lines``, of which the adding machine has ``counted`` some or all."""
        code = sheet.currency
        if code != self._code:
            self._code = code
            self.machine.set_currency(currency(code))
            self._small.set_currency(currency(code))
        total, typed = self.total(), total_of(counted)
        state, said = tally_text(total, counted, typing, code)
        if total is None and self.machine.text().strip():
            state, said = "error", _("Type an amount, for example {example}.", example=currency(code).example)
        if len(counted) < len(lines):
            said = _("It adds up, without the cheques that were joined")
        self.field.set_state(state, said)
        self._title.setText(_("Cheque deposit") if is_cheques else _("Payments typed"))
        self.number.setText(sheet.number if is_cheques else "")
        self.typed.setText(money(typed, code))
        left = None if total is None else total - typed
        self._sheet, self.gap = sheet, abs(left or ZERO)
        self._left_is.setText("" if left is None else _("Left to type") if left >= 0 else _("Too much"))
        self.left.setText("" if left is None else money(abs(left), code))
        self._so_far.setText(_("Typed: {amount}", amount=money(typed, code)))
        self._said.setText(said or (_("{amount} left", amount=money(left, code)) if left else ""))
        theme.set_prop(self._said, tone={"ok": "ok", "warning": "warn", "error": "bad"}.get(state, ""))
        for each in self._bars:
            part = BarPart(value=float(typed), token="warn_fill" if state == "warning" else "ok_fill", text="")
            each.set_parts([part] if typed else [], total=float(max(total or 1, typed)), sentence=self._so_far.text())
            each.setVisible(total is not None)
        self._say_places(code, is_cheques=is_cheques, is_typing=typing is not None)
        self._say_slip(sheet, lines, is_cheques=is_cheques, is_done=left == 0 and typing is None)

    def _say_places(self, code: str, *, is_cheques: bool, is_typing: bool) -> None:
        """On a low window the row needs the room while it is typed in."""
        said = ngettext(
            "{count} cheque for a place ({amount}) is on no slip and no statement: bank it separately.",
            "{count} cheques for places ({amount}) are on no slip and no statement: bank them separately.",
            len(self.of_places),
            amount=money(sum(self.of_places, ZERO), code),
        )
        for each in (self.beside, self._beside_bar):
            each.setText(said)
            each.setVisible(is_cheques and bool(self.of_places) and (each is self.beside or not is_typing))

    def _say_slip(self, sheet: PileSheet, lines: Sequence[PileLine], *, is_cheques: bool, is_done: bool) -> None:
        code, waiting = sheet.currency, sheet.waiting
        going, kept = [each for each in lines if not each.kept_until], [each for each in lines if each.kept_until]
        self.to_bank.setText(money(total_of(going), code))
        self.count.setText(ngettext("{count} cheque", "{count} cheques", len(going)))
        first = min((each.kept_until for each in kept if each.kept_until), default=sheet.on)
        self.kept.setText(
            ngettext(
                "{count} kept until {day}",
                "{count} kept, the first until {day}",
                len(kept),
                day=day_month(first, sheet.on),
            )
        )
        self._kept_total.setText(money(total_of(kept), code))
        self._keeping.setVisible(bool(kept))
        bare = sum(not each.cheque_number for each in lines)
        numbers = Counter(each.cheque_number for each in lines if each.cheque_number)
        doubts = [_("Several cheques have the number {number}", number=each) for each in numbers if numbers[each] > 1]
        doubts += [
            ngettext(
                "{count} cheque has no number: F2 corrects it", "{count} cheques have no number: F2 corrects them", bare
            )
        ] * bool(bare)
        self.checked.setText("\n".join(doubts) or _("No cheque is there twice"))
        theme.set_prop(self.checked, tone="warn" if doubts else "ok")
        self.checked.setVisible(bool(doubts) or len(lines) > 1)
        self.waiting.setText(_waiting_text(waiting, sheet))
        self._waiting_total.setText(_("{amount}, not banked yet", amount=money(waiting.total, code)))
        self._join.setText(ngettext("Join {count} cheque", "Join {count} cheques", len(waiting.ids)))
        self._join.setToolTip(self.waiting.text())
        self._join.setVisible(is_cheques and bool(waiting.ids))
        for part, has_words in zip(self._parts.values(), (True, waiting.ids, waiting.kept, sheet.slips), strict=True):
            part.setVisible(is_cheques and bool(has_words))
        self._key.setVisible(is_cheques)
        kind = "primary" if is_done and going else "secondary"
        for each in self.prints:
            each.setVisible(is_cheques)
            each.setEnabled(bool(going) and not self._is_read_only)
            if each.property("kind") != kind:
                theme.set_prop(each, kind=kind)
                set_icon(each, "printer")
        if (sheet.slips, waiting.kept, sheet.on) != self._listed:
            self._listed = (sheet.slips, waiting.kept, sheet.on)
            clear(self._kept)
            for cheque in waiting.kept[:_KEPT]:
                self._kept.addWidget(self._kept_line(cheque, sheet))
            if more := len(waiting.kept[_KEPT:]):
                self._kept.addWidget(label(_("And {count} later: see “Payments”.", count=more), "small"))
            clear(self._slips)
            for slip in sheet.slips:
                self._slips.addWidget(self._slip_line(slip, sheet))

    def _slip_line(self, slip: SlipRow, sheet: PileSheet) -> QWidget:
        count = ngettext("{count} cheque", "{count} cheques", slip.cheque_count)
        said = " · ".join((day_month(slip.deposited_on, sheet.on), count, money(slip.total, sheet.currency)))
        again = icon_button("printer", reprint_text(slip), on=partial(self.reprint_asked.emit, slip))
        title = row(label(slip.number, "medium"), None, spacing=8)
        made = row((column(title, ElidedLabel(said, "small"), spacing=0), 1), again, spacing=2)
        if slip.is_matched:
            title.insertWidget(1, credited := label(pgettext("slip", "Credited"), "small"))
            theme.set_prop(credited, tone="ok")
        elif not self._is_read_only:
            made.addWidget(icon_button("undo", undo_text(slip), on=partial(self.undo_asked.emit, slip)))
        return boxed(made)

    def _kept_line(self, cheque: KeptCheque, sheet: PileSheet) -> QWidget:
        detail = label(kept_text(cheque, sheet.on, sheet.currency), "small", wrap=True)
        theme.set_prop(detail, tone="warn" if cheque.spare or cheque.until <= sheet.on else "")
        see = button(_("See"), "link", on=partial(self.payment_asked.emit, cheque.number))
        words = column(ElidedLabel(cheque.name, "medium"), detail, spacing=0)
        return boxed(row((words, 1), named(see, f"{see.text()}, {cheque.name}")))

    def fill_menu(self, menu: QMenu) -> None:
        """What the panel has, and the bar has no room for."""
        if (sheet := self._sheet) is None:
            return
        menu.addSeparator()
        for cheque in sheet.waiting.kept[:_KEPT]:
            said = f"{cheque.name} · {kept_text(cheque, sheet.on, sheet.currency)}"
            menu.addAction(said, partial(self.payment_asked.emit, cheque.number))
        for slip in sheet.slips:
            menu.addSeparator()
            menu.addAction(reprint_text(slip), partial(self.reprint_asked.emit, slip))
            if not slip.is_matched and not self._is_read_only:
                menu.addAction(undo_text(slip), partial(self.undo_asked.emit, slip))


def reprint_text(slip: SlipRow) -> str:
    return _("Print {number} again", number=slip.number)


def undo_text(slip: SlipRow) -> str:
    return _("Undo the slip {number}", number=slip.number)


def _waiting_text(waiting: Waiting, sheet: PileSheet) -> str:
    day = day_month(waiting.since or sheet.on, sheet.on)
    return ngettext("{count} cheque waits since {day}", "{count} cheques wait since {day}", len(waiting.ids), day=day)
