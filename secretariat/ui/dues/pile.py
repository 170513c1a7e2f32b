"""« Saisir des paiements »: the morning's pile, typed as fast as it is turned over, is the slip for the bank."""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from decimal import Decimal
from functools import partial

from PySide6.QtCore import QPoint, Qt, Signal
from PySide6.QtGui import QKeyEvent, QKeySequence, QResizeEvent, QShortcut
from PySide6.QtWidgets import QAbstractItemView, QMenu, QWidget

from secretariat.base.errors import Refusal
from secretariat.base.formats import money
from secretariat.base.i18n import N_, _, ngettext, pgettext
from secretariat.base.money import currency
from secretariat.directory.places import OneEvent
from secretariat.dues.commands import CorrectPayment, RecordPayment
from secretariat.dues.rows import PayerRow
from secretariat.dues.rows.piles import Owing, PileLine, PileSheet, SlipRow
from secretariat.dues.rules import PaymentMethod
from secretariat.events.rows.places import PlaceRow
from secretariat.ui.act import act
from secretariat.ui.context import UiContext
from secretariat.ui.dues.columns import Setting
from secretariat.ui.dues.pile_payer import Known
from secretariat.ui.dues.pile_row import PileRow
from secretariat.ui.dues.pile_total import PileTotal
from secretariat.ui.dues.pile_typed import Typed, as_typed
from secretariat.ui.dues.pile_words import pile_columns, ranked, total_of
from secretariat.ui.dues.slips import print_slip
from secretariat.ui.live import Live
from secretariat.ui.widgets.basics import boxed, column, icon_button, label, line, row, stacked
from secretariat.ui.widgets.notices import StatusFooter
from secretariat.ui.widgets.panels import Card, EmptyState, Panel, centred
from secretariat.ui.widgets.plain import PlainMenu
from secretariat.ui.widgets.rows_model import RowsModel
from secretariat.ui.widgets.rows_view import RowsView
from secretariat.ui.widgets.split import NARROW


class PileView(QWidget):
    """``closed`` when it is left, ``payment_asked`` gives the number of a payment to look at.

    The pile is what was typed or joined here; the file keeps each payment, not the pile.
    """

    closed = Signal()
    payment_asked = Signal(str)

    def __init__(self, context: UiContext) -> None:
        super().__init__()
        self._context, self._app, self._is_read_only = context, context.opened, context.opened.store.is_read_only
        self._known, self.setting = Known(), Setting()
        self._sheet: PileSheet | None = None
        self._ids, self._joined = set[int](), set[int]()
        self._aside: list[tuple[Typed, Refusal | None]] = []  # what waits for the row to be empty
        self._under_way, self._is_to_print, self._is_slipping = 0, False, False
        self._without: int | None = None
        self.row = PileRow(self._known, self, context.today)
        self.model = RowsModel(pile_columns(self.setting))
        self.table = RowsView(self.model, row_height=48, name=_("Payments typed"))
        self.total = PileTotal(self, is_read_only=self._is_read_only)
        self._build()
        self._connect()
        self._payers = Live(self, context, lambda app: app.dues.payers(), self._show_payers)
        self._owings, self.live = Live(self, context), Live(self, context)
        self._owings.shorter = lambda changes: None if self._without else self._known.after_payment(changes)
        self._ask_owings(None)
        self._ask()
        self._places = Live(
            self, context, lambda app: (app.tickets.owed_places(), app.tickets.cheques_unseen()), self._show_places
        )

    def _build(self) -> None:
        self.back = icon_button("back", _("Back to the payments"), on=self.closed.emit, key="Esc")
        head = row(
            self.back,
            label(_("Type payments"), "title"),
            None,
            self.row.method,
            8,
            label(pgettext("pile", "Received on"), "small"),
            self.row.paid_on,
        )
        self.empty, self.footer = EmptyState("cheque", ""), StatusFooter()
        self.footer.setFixedHeight(32)
        self.table.setSelectionMode(QAbstractItemView.SelectionMode.SingleSelection)
        self._lists = stacked(centred(self.empty), self.table)
        self._foot = boxed(column(line(), self.footer, spacing=0))
        self._lists.setMinimumHeight(48)
        card, left = Card(margins=(1,), spacing=0), Panel("window", margins=(16, 12, 16, 12), spacing=12)
        card.add((self._lists, 1), self._foot)
        left.add(head, self.row, (card, 1))
        self._side = boxed(row(line(vertical=True), self.total.panel, spacing=0))
        self.setLayout(column((row((left, 1), self._side, spacing=0), 1), self.total.bar, spacing=0))
        self.total.bar.hide()
        self.row.setEnabled(not self._is_read_only)

    def _connect(self) -> None:
        typing, total = self.row, self.total
        typing.sent.connect(self._record)
        typing.changed.connect(self._say_totals)
        typing.method.value_changed.connect(self._say)
        typing.event_asked.connect(lambda event_id: self._context.go_to(OneEvent(event_id)))
        typing.list_asked.connect(self._go_to_list)
        typing.payment_asked.connect(self.payment_asked)
        self.table.activated_row.connect(self.edit_record)
        self.table.edit_asked.connect(self.edit_record)
        self.table.remove_asked.connect(lambda rows: self._take_away(rows[0].line))
        self.table.menu_asked.connect(lambda place, rows: self.line_menu(rows[0].line).popup(place))
        total.changed.connect(self._say_totals)
        total.entered.connect(self.new_record)
        total.print_asked.connect(self.print_slip)
        total.join_asked.connect(self.join)
        total.more_asked.connect(lambda: self.more_menu().popup(total.more.mapToGlobal(QPoint())))
        total.reprint_asked.connect(self._print)
        total.undo_asked.connect(self._undo)
        total.payment_asked.connect(self.payment_asked)
        for key, call in (("Alt+A", typing.add_other), ("Alt+P", typing.keep_for_later)):
            shortcut = QShortcut(QKeySequence(key), self)
            shortcut.setContext(Qt.ShortcutContext.WidgetWithChildrenShortcut)
            shortcut.setEnabled(not self._is_read_only)
            shortcut.activated.connect(call)
            shortcut.activatedAmbiguously.connect(call)  # while the menus are shown

    def resizeEvent(self, event: QResizeEvent) -> None:
        super().resizeEvent(event)
        is_narrow = self.width() < NARROW
        for part in (self._side, self._foot, self.table.horizontalHeader()):
            part.setVisible(not is_narrow)
        self.total.bar.setVisible(is_narrow)
        self.row.set_narrow(is_narrow)

    # Reading

    def _ask(self) -> None:
        ids = frozenset(self._ids)
        self.live.ask(lambda app: app.dues.pile(ids), self._show)

    def _ask_owings(self, without: int | None) -> None:
        self._without = without
        self._owings.ask(lambda app: (app.dues.owings(without), app.association.sheet().currency), self._show_owings)

    def _show_payers(self, payers: Sequence[PayerRow]) -> None:
        self._known.payers = payers
        self.row.name.look_up()

    def _show_places(self, found: tuple[Mapping[int, Sequence[PlaceRow]], Sequence[Decimal]]) -> None:
        self._known.places, self.total.of_places = found
        self.row.judge()
        self._say_totals()

    def _show_owings(self, found: tuple[Mapping[int, Owing], str]) -> None:
        is_first = self._known.owings is None
        self._known.owings, self._known.currency = found
        if is_first:
            self.row.amount.set_currency(currency(self._known.currency))
            self.row.name.look_up()  # typed before they were read
        self.row.judge()

    def _show(self, sheet: PileSheet) -> None:
        if self._sheet is not None and self._sheet.on == self.row.paid_on.value():  # the window stayed open overnight
            self.row.paid_on.set_value(sheet.on)
        self._sheet = sheet
        self.setting.currency, self.setting.today = sheet.currency, sheet.on
        if self.row.banks.stringList() != list(sheet.banks):
            self.row.banks.setStringList(list(sheet.banks))
        self._say()

    @property
    def is_cheques(self) -> bool:
        """Whether the pile ends in a slip."""
        return self.row.method.value() is PaymentMethod.CHEQUE

    def lines(self) -> list[PileLine]:
        """The pile of the means that is chosen, in the order of its entry."""
        return [each for each in (self._sheet.lines if self._sheet else ()) if each.method is self.row.method.value()]

    def _say(self) -> None:
        lines, is_cheques = self.lines(), self.is_cheques
        has_grown, had_keys = len(lines) > len(self.model.rows), self.table.hasFocus()
        self.model.replace(ranked(lines))
        if has_grown:
            self.table.scrollToTop()
        if had_keys and not lines:
            self.new_record()
        self._lists.setCurrentIndex(1 if lines else 0)
        first = _("Take the first cheque: type the beginning of the name")
        first = first if is_cheques else _("Take the first payment: type the beginning of the name")
        self.empty.set_texts(_("This copy can only be read") if self._is_read_only else first)
        count = ngettext("{count} cheque", "{count} cheques", len(lines))
        count = count if is_cheques else ngettext("{count} payment", "{count} payments", len(lines))
        keys = _("↓ goes to the lines · Del takes one away · F2 corrects it") if lines else ""
        self.footer.say(count, money(total_of(lines), self.setting.currency), right=keys)
        self._say_totals()

    def _say_totals(self) -> None:
        self.empty.setVisible(self.row.is_blank)  # on a low window the row needs its room
        if self._sheet is None:
            return
        typed, lines = self.row.typed(), self.lines()
        typing = typed.amount if not self.row.is_blank and typed.corrected is None else None
        own = [each for each in lines if each.id not in self._joined]
        counted = own if total_of(own) == self.total.total() else lines
        self.total.show_pile(self._sheet, lines, counted, typing, is_cheques=self.is_cheques)

    # Recording

    def _record(self, typed: Typed, command: RecordPayment) -> None:
        """The row is empty already, and the next name may be typed: what is not recorded comes back to it."""
        dues, corrected, is_answered = self._app.dues, typed.corrected, False

        def work(_progress: object) -> int:
            if corrected is None:
                return dues.record_payment(command)
            return dues.correct_payment(CorrectPayment(id=corrected.id, version=corrected.version, payment=command))

        def answer(refusal: Refusal | None) -> None:
            nonlocal is_answered
            is_answered = True
            if refusal is not None:
                self._is_to_print = False
                self._aside.append((typed, refusal))
                if not self.row.is_blank and typed.who is not None:
                    said = _("{name} is not recorded, and comes back after this one. {reason}")
                    self._context.notify(said.format(name=typed.who.name, reason=refusal), kind="warning")
                self._owings.again()

        def done(payment_id: int) -> None:
            answer(None)
            self._aside = [each for each in self._aside if each[0].operation != typed.operation]
            if self.row.typed().operation == typed.operation:  # it was tried again after a fault
                self.row.show_typed(Typed(method=typed.method, paid_on=None))
            self._ids.add(payment_id)
            self._ask()

        def ended() -> None:
            if not is_answered:
                answer(Refusal(N_("This payment may not be recorded: record it again, it will not count twice.")))
            self._under_way -= 1
            self._go_on()
            if self._is_to_print and not self._under_way:
                self._is_to_print = False
                self.print_slip()

        self._under_way += 1
        act(self._context, work, on_done=done, on_refused=answer, owner=self).ended.connect(ended)
        self._go_on()

    def _go_on(self) -> None:
        """Once the row is empty, what was put aside comes back to it."""
        if self.row.is_blank and self._aside:
            typed, refusal = self._aside.pop()
            self.row.show_typed(typed)
            if refusal is not None:
                self.row.show_refusal(refusal)
            if typed.who is None:
                self._go_on()
        corrected = self.row.typed().corrected
        if (without := corrected.id if corrected else None) != self._without:
            self._ask_owings(without)

    # What is asked

    def new_record(self) -> None:
        """Go to where the next name is typed."""
        self.row.focus(self.row.name)

    def edit_record(self) -> None:
        """F2: correct the chosen line in the row, the last one unless another is chosen."""
        chosen = (self.table.hasFocus() and self.table.current_row()) or self.model.row_at(0)
        if chosen is not None:
            self._correct(chosen.line)

    def _correct(self, line: PileLine) -> None:
        if not self._is_read_only:
            if self.row.typed().corrected is None:
                self._aside.append((self.row.typed(), None))
            self.row.show_typed(as_typed(line, self._known))
            self._ask_owings(line.id)

    def _take_away(self, line: PileLine) -> None:
        if line.id in self._joined:
            self._joined.discard(line.id)
            self._ids.discard(line.id)
            self._context.notify(_("The cheque of {name} waits for another slip.", name=line.name))
            self._ask()
        else:
            act(self._context, lambda _progress: self._app.dues.withdraw_payment(line.id), owner=self)

    def join(self) -> None:
        """Bring in the cheques that were typed before."""
        if self._sheet is not None:
            self.row.method.set_value(PaymentMethod.CHEQUE)
            self._joined.update(self._sheet.waiting.ids)
            self._ids.update(self._joined)
            self.new_record()
            self._ask()

    def print_slip(self) -> None:
        """Ctrl+P: the cheques that are not kept become the next slip, which is shown to be printed."""
        if not self.row.is_blank:
            self.row.show_refusal(Refusal(N_("First record this cheque, or empty its name.")))
        elif self._under_way:
            self._is_to_print = True
        else:
            self.live.when_shown(self._make_slip)

    def _make_slip(self) -> None:
        lines = self.lines()
        ids = [each.id for each in lines if each.kept_until is None]

        def made(slip: SlipRow) -> None:
            # The others stay: should the slip be undone, they are here again.
            self._ids -= {each.id for each in lines if each.kept_until}
            self.total.forget()
            self.new_record()
            self._ask()
            self._print(slip)

        def ended() -> None:
            self._is_slipping = False

        if not ids:
            self._context.notify(_("Type a cheque first, or join those that wait."), kind="refused")
        elif not self._is_slipping and self._is_meant():
            self._is_slipping = True
            act(self._context, lambda _progress: self._app.dues.make_slip(ids), on_done=made, owner=self).ended.connect(
                ended
            )

    def _is_meant(self) -> bool:
        """A difference never blocks the slip, but it is not passed over unseen."""
        said = _("What is typed differs by {gap} from your total.", gap=money(self.total.gap, self.setting.currency))
        return not self.total.gap or self._context.ask(self, _("Make the slip anyway?"), said, verb=_("Make the slip"))

    def _print(self, slip: SlipRow) -> None:
        print_slip(self._context, self, slip.id, slip.number)

    def _undo(self, slip: SlipRow) -> None:
        act(self._context, lambda _progress: self._app.dues.undo_slip(slip.id), owner=self)

    def _note_banked(self, ids: Sequence[int]) -> None:
        act(self._context, lambda _progress: self._app.dues.bank_cheques(ids), owner=self)

    def line_menu(self, line: PileLine) -> QMenu:
        """What may be done about a line."""
        menu, ids = PlainMenu(self), [each.id for each in self.lines() if each.kept_until is None]
        menu.addAction(_("Correct this line"), partial(self._correct, line))
        menu.addAction(_("Take this line away"), partial(self._take_away, line))
        if self.is_cheques and line.id in ids:
            menu.addAction(_("This cheque is at the bank already"), partial(self._note_banked, [line.id]))
            if len(ids) > 1:
                menu.addAction(_("All are at the bank already"), partial(self._note_banked, ids))
        menu.setEnabled(not self._is_read_only)
        return menu

    def more_menu(self) -> QMenu:
        """What has no room on a narrow window."""
        menu = PlainMenu(self)
        if not self._is_read_only:
            menu.addAction(f"{self.row.also.text()}\tAlt+A", self.row.add_other)
            menu.addAction(f"{self.row.keep.text()}\tAlt+P", self.row.keep_for_later).setEnabled(self.is_cheques)
        self.total.fill_menu(menu)
        return menu

    def _go_to_list(self) -> None:
        if (first := self.model.row_at(0)) is not None:
            self.table.setFocus()
            self.table.select_id(first.id)

    def keyPressEvent(self, event: QKeyEvent) -> None:
        # A notice is nearly always shown here, and the window would close that first.
        if event.key() == Qt.Key.Key_Escape and (self.row.typed().corrected or self.table.hasFocus()):
            self.step_back()
        else:
            super().keyPressEvent(event)

    def step_back(self) -> None:
        """Échap: give up a correction, come back to the row, then leave; what is typed stays."""
        if self.row.typed().corrected is not None:
            self.row.show_typed(Typed(method=self.row.method.value(), paid_on=None))
            self._go_on()
        elif self.table.hasFocus() and not self._is_read_only:
            self.new_record()
        else:
            self.closed.emit()

    def areas(self) -> list[QWidget]:
        """Where F6 goes."""
        return [self.row, self._lists, self._side if self._side.isVisible() else self.total.bar]
