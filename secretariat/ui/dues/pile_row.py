"""The row in which a pile is typed: a name, Entrée, a number, Entrée."""

from __future__ import annotations

from collections.abc import Callable
from dataclasses import replace
from datetime import date

from PySide6.QtCore import QEvent, QObject, QStringListModel, Qt, Signal
from PySide6.QtGui import QGuiApplication, QKeyEvent, QResizeEvent
from PySide6.QtWidgets import QCompleter, QLineEdit, QWidget

from secretariat.base.dates import Tense
from secretariat.base.errors import Invalid, Refusal, SamePayment
from secretariat.base.formats import money
from secretariat.base.i18n import N_, _, pgettext
from secretariat.dues.rules import ZERO, PaymentMethod
from secretariat.dues.service.doubles import SameCheque
from secretariat.events.phrases import place_left_text
from secretariat.ui.dues.payment import MethodSegment
from secretariat.ui.dues.pile_lines import TOP, LaterLine, OtherLine, below_titles
from secretariat.ui.dues.pile_payer import Known, OwingEdit
from secretariat.ui.dues.pile_typed import Typed, of_member
from secretariat.ui.pause import pause
from secretariat.ui.widgets.basics import KeyCap, boxed, button, column, line, named, row, set_shown
from secretariat.ui.widgets.completion import completion
from secretariat.ui.widgets.dates import DateEdit
from secretariat.ui.widgets.fields import FieldRow
from secretariat.ui.widgets.notices import ResultStrip
from secretariat.ui.widgets.panels import Card
from secretariat.ui.widgets.recording import records
from secretariat.ui.widgets.tabbing import set_tab_order
from secretariat.ui.widgets.values import MoneyEdit, TypedOver


class PileRow(Card):
    """``sent`` gives what was typed and its command, once the row is empty again. ``method`` and ``paid_on`` hold for
    the whole pile, and are placed by the screen."""

    sent = Signal(object, object)
    changed = Signal()
    list_asked = Signal()
    payment_asked = Signal(str)
    event_asked = Signal(int)

    def __init__(self, known: Known, screen: QWidget, today: Callable[[], date]) -> None:
        super().__init__(margins=(16, 12, 16, 8), spacing=6)
        self._known, self._screen, self._today = known, screen, today
        self._is_narrow, self._seen = False, ""
        self._doubted: Typed | None = None  # asked about once: sent as it is, it is another payment
        self._doubled = pause(self, 0, lambda: None)  # until it rings, Entrée is the second half of the last one
        self.method, self.paid_on = MethodSegment(stretch=False), DateEdit(Tense.PAST, today(), today=today)
        self.method.set_value(PaymentMethod.CHEQUE)
        named(self.paid_on, _("Received on"), width=140)
        self.name, self.amount = OwingEdit(known, screen), MoneyEdit()
        self.number, self.bank, self.reference = TypedOver(), TypedOver(), TypedOver()
        self.fields: dict[QWidget, FieldRow] = {
            control: FieldRow(text, control)
            for control, text in (
                (self.name, _("Member")),
                (self.amount, pgettext("payment", "Amount")),
                (self.number, _("Cheque n°")),
                (self.bank, _("Bank")),
                (self.reference, _("Reference")),
            )
        }
        self.banks = QStringListModel(self)
        completer = completion(self.banks, self, _("Banks met before"))
        completer.setCompletionMode(QCompleter.CompletionMode.InlineCompletion)
        completer.setFilterMode(Qt.MatchFlag.MatchStartsWith)
        self.bank.setCompleter(completer)
        self.record = button(pgettext("payment", "Record"), "primary", icon="check", on=self.submit)
        self.others: list[OtherLine] = []
        self.later, self.strip = LaterLine(today), ResultStrip("bad")
        self.see = button(_("See"), "link", on=lambda: self.payment_asked.emit(self._seen))
        self.owed_place = ResultStrip("warn")
        self.to_event = button(_("Note it in the event"), "link", on=self._open_event)
        self.also = button(_("Also for another member"), "link", icon="plus", on=self.add_other)
        self.keep = button(_("To be banked later"), "link", icon="clock", on=self.keep_for_later)
        self._held = Typed(method=PaymentMethod.CHEQUE, paid_on=None)  # what no control shows
        self._build()
        self.show_typed(self._held)

    def _build(self) -> None:
        cap = boxed(row(None, KeyCap("Return"), None, margins=(0, 2)))
        top = row(*((each, TOP) for each in self.fields.values()), below_titles(self.record, cap), spacing=12)
        for at, share in enumerate((34, 15, 13, 18, 32)):
            top.setStretch(at, share)
        self._lines, self._keeping = column(spacing=6), boxed(row(self.keep, KeyCap("Alt+P")))
        self._links = boxed(column(line(), row(self.also, KeyCap("Alt+A"), 8, self._keeping, None), spacing=6))
        self.strip.add_action(self.see)
        self.owed_place.add_action(self.to_event)
        self.add(top, self.owed_place, self._lines, self.later, self.strip, self._links)
        for control in (*self.fields, self.later.day, self.paid_on):
            self._watch(control)
        self.amount.value_changed.connect(self._forget_credit)
        self.name.taken.connect(self._begin)
        self.name.dropped.connect(self._drop)
        self.later.closed.connect(lambda: self._close(self.later))
        self.method.value_changed.connect(self._edited)

    def _open_event(self) -> None:
        """The money is noted there: left in the row, it would be recorded once more."""
        typed = self.typed()
        if (place := typed.place(self._known)) is not None:
            if not (typed.corrected or typed.others or self._known.of(typed.party_id).dues):
                self.show_typed(Typed(method=typed.method, paid_on=typed.paid_on))
            self.event_asked.emit(place.event_id)

    def _watch(self, control: QWidget) -> None:
        assert isinstance(control, QLineEdit)
        control.installEventFilter(self)
        control.textEdited.connect(self._edited)

    # What it holds

    @property
    def is_blank(self) -> bool:
        return not self.name.text().strip()

    def begin_today(self) -> None:
        """A day that was typed holds for one sitting: who comes back begins with today, unless a row is half typed."""
        if self.is_blank:
            self.paid_on.set_value(self._today())

    def typed(self) -> Typed:
        """What stands there now, as far as it is understood."""
        return replace(
            self._held,
            method=self.method.value(),
            paid_on=self.paid_on.value(),
            who=self.name.who,
            amount=self.amount.value(),
            number=self.number.text().strip(),
            bank=self.bank.text().strip(),
            reference=self.reference.text().strip(),
            kept_until=self.later.day.value(),
            others=tuple((each.name.who, each.part.value() or ZERO) for each in self.others if each.name.who),
        )

    def show_typed(self, typed: Typed) -> None:
        """Show a payment, or an empty row; the cursor is in the name."""
        self.focus(self.name)
        self.name.show_who(typed.who)
        self.name.selectAll()
        self._fill(typed)

    def _fill(self, typed: Typed) -> None:
        self._held = typed
        self.method.set_value(typed.method)
        if typed.paid_on is not None:
            self.paid_on.set_value(typed.paid_on)
        self.amount.set_value(typed.amount)
        for control, text in ((self.number, typed.number), (self.bank, typed.bank), (self.reference, typed.reference)):
            control.setText(text)
        self.later.day.set_value(typed.kept_until)
        self.later.setVisible(typed.kept_until is not None)
        for each in self.others[:]:
            self._remove(each)
        for who, part in typed.others:
            other = self._open()
            other.name.show_who(who)
            other.part.set_value(part)
        self._edited()

    def focus(self, control: QLineEdit) -> None:
        """Go to a field, to type over it."""
        control.setFocus()
        control.selectAll()

    def set_narrow(self, is_narrow: bool) -> None:
        """The links leave their room to the list; their keys stay."""
        self._is_narrow = is_narrow
        self.judge()

    def judge(self) -> None:
        """Say below each field what it means, from what is known now."""
        known, typed = self._known, self.typed()
        is_cheque, excess = typed.method is PaymentMethod.CHEQUE, typed.excess(known)
        for control in (self.number, self.bank, self.reference):
            self.fields[control].setVisible(is_cheque != (control is self.reference))
        self._keeping.setVisible(is_cheque)
        if not is_cheque:
            self.later.hide()
        place = typed.place(known)
        if excess and not (typed.keeps_credit or place) and all(each.name.who for each in self.others):
            self._open().setProperty("unasked", True)
        for each in self.others[:]:
            if not excess and each.is_blank and each.property("unasked") and not each.name.hasFocus():
                self._remove(each)
                continue
            each.credit.setText(_("Keep {amount} as credit instead", amount=money(excess, known.currency)))
            each.credit.setVisible(bool(excess) and each.name.who is None)
            each.name_field.set_state(*of_member(known, each.name.who, each.part.value() or ZERO))
            each.part_field.set_state("")
        self.fields[self.name].set_state(*of_member(known, typed.who, typed.own))
        self.fields[self.amount].set_state(*typed.of_amount(known))
        where = "" if self._is_narrow else _("The money of a place is noted in its event, not here.")
        self.owed_place.set_result("warn", place_left_text(place) if place else "", where)
        self.fields[self.number].set_state("")
        self.fields[self.bank].set_state(*typed.of_bank(known))
        self.later.field.set_state("")
        self._links.setVisible(not self._is_narrow)
        self.record.setEnabled(not self.is_blank)
        self.record.setText(pgettext("payment", "Correct") if typed.corrected else pgettext("payment", "Record"))
        self.changed.emit()

    def resizeEvent(self, event: QResizeEvent) -> None:
        super().resizeEvent(event)
        self._line_up()

    def _line_up(self) -> None:
        for each in self.others:
            each.name_field.setFixedWidth(self.fields[self.name].width())
            each.part_field.setFixedWidth(self.fields[self.amount].width())

    # What the user does

    def add_other(self) -> None:
        """Alt+A: this payment is for another member too."""
        self.focus((next((each for each in self.others if not each.name.who), None) or self._open()).name)
        self.judge()

    def keep_for_later(self) -> None:
        """Alt+P: this cheque stays out of the slip until a day."""
        if self.method.value() is PaymentMethod.CHEQUE:
            self.later.show()
            self.focus(self.later.day)

    def submit(self) -> None:
        """Hand the payment over and begin the next, or go to what is wrong."""
        if self.is_blank or (self._doubted is not None and self._doubled.isActive()) or not self._is_right():
            return
        typed = self.typed()
        try:
            command = typed.command(self._known, is_another=typed == self._doubted)
        except Refusal as refusal:
            self.show_refusal(refusal)
            return
        self.show_typed(Typed(method=typed.method, paid_on=typed.paid_on))
        self.sent.emit(typed, command)

    def show_refusal(self, refusal: Refusal) -> None:
        """Say why what stands here was not recorded. The cursor stays in the name, where the next one is typed."""
        said, detail, tone = str(refusal), "", "bad"
        if isinstance(refusal, SamePayment):
            detail, tone, self._doubted = _("If this is another payment, Enter records it too."), "warn", self.typed()
            self._rest()
        elif isinstance(refusal, Invalid):
            key, said = next((key, str(each)) for key, each in refusal.errors.items())
            self.focus(self.paid_on if key == "paid_on" else self.amount if key == "amount" else self.name)
        elif isinstance(refusal, SameCheque):
            detail = _("Correct its number, or type the next name.")
        self._seen = str(refusal.values.get("number", "")) if isinstance(refusal, (SameCheque, SamePayment)) else ""
        self.strip.set_result(tone, said, detail)
        set_shown(self.see, bool(self._seen))

    def _is_right(self) -> bool:
        known, typed = self._known, self.typed()
        checks = [
            (self.fields[self.name], "" if typed.who else _("Choose who pays.")),
            (self.fields[self.amount], _wrong(self.amount, N_("Type the amount."))),
        ]
        if typed.method is PaymentMethod.CHEQUE and typed.number and not "".join(typed.number.split()).isdecimal():
            checks.append((self.fields[self.number], _("Figures only.")))
        named_before = {typed.party_id}
        for each in (each for each in self.others if not each.is_blank):
            party_id, part = each.name.party_id, each.part.value() or ZERO
            is_new, left = party_id is not None and party_id not in named_before, known.of(party_id).left
            named_before.add(party_id)
            too_much = _("Owes {amount} only.", amount=money(left, known.currency)) if part > left else ""
            checks += [
                (each.name_field, "" if is_new else _("Choose another member in the list.")),
                (each.part_field, _wrong(each.part, N_("Type the amount.")) or too_much),
            ]
        checks.append((self.fields[self.amount], _("Less than the parts below.") if typed.own < 0 else ""))
        if not self.later.isHidden():
            is_over = typed.kept_until is not None and typed.kept_until <= self._today()
            wrong = _wrong(self.later.day, N_("Type the day that is agreed, or take this line away."))
            checks.append((self.later.field, wrong or (_("Type a day to come.") if is_over else "")))
        for field, wrong in checks:
            if wrong:
                assert isinstance(field.control, QLineEdit)
                self.focus(field.control)
                field.set_state("error", wrong)
                return False
        if wrong := _wrong(self.paid_on, N_("Type the day on which it was received.")):
            self.show_refusal(Invalid({"paid_on": Refusal("{text}", text=wrong)}))
        elif typed.excess(known) and not typed.keeps_credit:
            self.add_other()
        else:
            return True
        return False

    def _begin(self) -> None:
        """The name is chosen: what it is expected to pay, on which bank."""
        owing = self._known.of(self.name.party_id)
        if not self.amount.text():
            self.amount.set_value(owing.amount or None)
        if not self.bank.text():
            self.bank.setText(owing.bank)
        self._edited()
        self.focus(self._after(self.amount) if self.amount.text() else self.amount)
        self._rest()

    def _drop(self) -> None:
        """Another name is typed: nothing of the last one stays, unless a line is being corrected."""
        if self._held.corrected is None:
            self._fill(Typed(method=self.method.value(), paid_on=None))

    def _begin_other(self, other: OtherLine) -> None:
        """Its part is what is too much; where nothing is, a proposed amount grows by what it owes."""
        other.part.set_value(None)
        typed, owing = self.typed(), self._known.of(other.name.party_id)
        first = self._known.of(typed.party_id)
        spare = typed.own - first.amount
        if spare <= 0 and typed.own == first.amount:
            self.amount.set_value((typed.amount or ZERO) + owing.amount or None)
        other.part.set_value((min(spare, owing.left) if spare > 0 else owing.amount) or None)
        self._edited()
        self.focus(other.part)

    def _keep_credit(self, other: OtherLine) -> None:
        self._held = replace(self._held, keeps_credit=True)
        self._close(other)

    def _forget_credit(self) -> None:
        """Another amount is another choice."""
        self._held = replace(self._held, keeps_credit=False)

    def _open(self) -> OtherLine:
        other = OtherLine(self._known, self._screen, self.name)
        before: QWidget = self.others[-1].credit if self.others else self.record
        self.others.append(other)
        self._lines.addWidget(other)
        other.show()
        set_tab_order(self, (before, other.name, other.part, other.remove, other.credit))
        self._watch(other.name)
        self._watch(other.part)
        other.name.taken.connect(lambda: self._begin_other(other))
        other.closed.connect(lambda: self._close(other))
        other.credit_asked.connect(lambda: self._keep_credit(other))
        self._line_up()
        return other

    def _close(self, part: OtherLine | LaterLine) -> None:
        self.focus(self._after(self.amount))
        if isinstance(part, LaterLine):
            part.day.set_value(None)
            part.hide()
        else:
            self._remove(part)
        self._edited()

    def _remove(self, other: OtherLine) -> None:
        self.others.remove(other)
        other.hide()
        other.deleteLater()

    def _edited(self) -> None:
        self._doubted = None
        self.strip.set_result("bad", "")
        self.judge()

    def _rest(self) -> None:
        self._doubled.start(QGuiApplication.styleHints().mouseDoubleClickInterval())

    def _after(self, control: QObject) -> QLineEdit:
        if control is self.paid_on:
            return self.name
        return self.number if self.method.value() is PaymentMethod.CHEQUE else self.reference

    def eventFilter(self, watched: QObject, event: QEvent) -> bool:
        if event.type() != QEvent.Type.KeyPress or not isinstance(event, QKeyEvent):
            return False
        if event.key() == Qt.Key.Key_Down and watched is self.name and self.is_blank:
            self.list_asked.emit()
            return True
        if event.key() not in (Qt.Key.Key_Return, Qt.Key.Key_Enter):
            return False
        if not event.isAutoRepeat():
            self._enter(watched, is_forced=records(event))
        return True

    def _enter(self, control: QObject, *, is_forced: bool) -> None:
        if isinstance(control, OwingEdit) and control.who is None and not (is_forced and not control.text()):
            if not control.take():
                control.look_up()
        elif is_forced or self._doubted is not None:
            self.submit()
        elif control in (self.name, self.amount, self.paid_on):
            self.focus(self._after(control))
        elif not (control is self.number and not self.number.text() and self._doubled.isActive()):
            self.submit()


def _wrong(control: MoneyEdit | DateEdit, missing: str) -> str:
    """Why a field has no value; an amount has none unless it is above zero."""
    try:
        value = control.checked_value()
    except Refusal as refusal:
        return str(refusal)
    return "" if isinstance(value, date) or (value is not None and value > 0) else _(missing)
