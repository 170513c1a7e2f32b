"""The panel where a payment is typed, and the treasurer's list below it."""

from __future__ import annotations

from collections.abc import Callable, Sequence
from dataclasses import dataclass
from datetime import date
from typing import Any
from uuid import uuid4

from PySide6.QtCore import QStringListModel, Qt, Signal
from PySide6.QtGui import QKeyEvent, QResizeEvent
from PySide6.QtWidgets import QLineEdit, QVBoxLayout, QWidget

from secretariat.base.dates import Tense
from secretariat.base.errors import Refusal
from secretariat.base.i18n import N_, _, pgettext
from secretariat.base.money import currency
from secretariat.dues.commands import RecordPayment
from secretariat.dues.rows import PaymentDraft
from secretariat.dues.rules import PaymentMethod
from secretariat.dues.service.payments import owed_otherwise
from secretariat.ui.context import UiContext
from secretariat.ui.dues.allocation import AllocationCard
from secretariat.ui.dues.payer import PayerEdit
from secretariat.ui.widgets.basics import KeyCap, Tile, boxed, button, clear, column, label, row, spaced
from secretariat.ui.widgets.chips import Segment
from secretariat.ui.widgets.completion import completion
from secretariat.ui.widgets.dates import DateEdit
from secretariat.ui.widgets.form import Form
from secretariat.ui.widgets.notices import ResultStrip
from secretariat.ui.widgets.panels import Panel, SidePanel
from secretariat.ui.widgets.recording import point_at, recorded_command, records
from secretariat.ui.widgets.values import MoneyEdit

WIDTH = 360
_LOW = 480


@dataclass(frozen=True, slots=True, kw_only=True)
class Task:
    """One line of the treasurer's list."""

    icon: str
    tone: str
    title: str
    detail: str
    verb: str
    call: Callable[[], Any]


class MethodSegment(Segment):
    """The means of a payment."""

    value_changed = Signal(object)

    def __init__(self, *, stretch: bool = True) -> None:
        super().__init__(
            [
                (PaymentMethod.TRANSFER, pgettext("means", "Transfer")),
                (PaymentMethod.CHEQUE, pgettext("means", "Cheque")),
                (PaymentMethod.CARD, pgettext("means", "Card")),
                (PaymentMethod.DEBIT, pgettext("means", "Debit")),
                (PaymentMethod.CASH, pgettext("means", "Cash")),
            ],
            name=pgettext("payment", "Means"),
            stretch=stretch,
        )
        self.chosen.connect(lambda key: self.value_changed.emit(PaymentMethod(key)))

    def value(self) -> PaymentMethod:
        return PaymentMethod(self.current())

    def set_value(self, method: Any) -> None:
        """Choose a means."""
        if method is not None:
            self.choose(PaymentMethod(method))


class PaymentPanel(SidePanel):
    """Types the payment of the member who is chosen in a list; ``recorded`` gives the command."""

    recorded = Signal(object)
    payer_chosen = Signal(int)

    def __init__(self, context: UiContext, parent: QWidget | None = None) -> None:
        super().__init__(WIDTH, parent=parent)
        self._context = context
        self._draft: PaymentDraft | None = None
        self._touched: set[str] = set()
        self._today = date.today()
        self._operation = uuid4().hex  # of the payment that is typed: however often it is sent, it is recorded once
        self._title = label(_("Record a payment"), "sub")
        self._heading = row(4, self._title, None, spacing=4)
        self.set_head((self._heading, 1))
        self.payer = PayerEdit()
        self.amount = MoneyEdit()
        self.paid_on = DateEdit(Tense.PAST, today=lambda: self._today)
        self.method = MethodSegment()
        self.cheque = QLineEdit()
        self.bank = QLineEdit()
        self._banks = QStringListModel(self)
        self.reference = QLineEdit()
        self.allocation = AllocationCard()
        self.strip = ResultStrip("bad")
        self.record = button(pgettext("payment", "Record"), "primary", icon="check", on=self.submit)
        self.form = self._form()
        for each in (self.form, self.record):
            each.setEnabled(not context.opened.store.is_read_only)
        self._tasks = QVBoxLayout()
        self._listed: list[_TaskRow] = []
        self._build()
        self._connect()

    def _form(self) -> Form:
        form = Form()
        form.add("party_id", _("Member"), self.payer, missing=_("Choose who pays."))
        form.add("amount", pgettext("payment", "Amount"), self.amount, 6, missing=_("Type the amount received."))
        form.add("paid_on", _("Received on"), self.paid_on, 6, missing=_("Type the day on which it was received."))
        form.add("method", pgettext("payment", "Means"), self.method)
        form.add("cheque_number", _("Cheque n°"), self.cheque, 6)
        self.bank.setCompleter(completion(self._banks, self, _("Banks met before")))
        form.add("bank", _("Bank"), self.bank, 6)
        form.add("reference", _("Reference of the payment (if any)"), self.reference)
        return form

    def _build(self) -> None:
        entry = self._entry = Panel("surface", margins=(16, 4, 16, 14), spacing=12)
        self._recording = boxed(row(self.record, KeyCap("Ctrl+Return"), None, spacing=8))
        # Where the button is does not depend on what the member owes: the mouse stays there for a pile of cheques.
        entry.add(self.form, self._recording, self.strip, self.allocation)
        self.add_section(entry, rule=False)
        tasks = Panel("surface", margins=(16, 10, 16, 12), spacing=8)
        tasks.add(label(_("To do for the treasurer"), "strong"))
        spaced(self._tasks, spacing=8)
        tasks.add(self._tasks)
        self.tasks_section = tasks
        self.add_section(tasks)
        self.body.add(None)
        # A vertical bar takes its place from the margin at the right, not from the fields.
        self.scroller.setHorizontalScrollBarPolicy(Qt.ScrollBarPolicy.ScrollBarAlwaysOff)
        self._show_means(self.method.value())
        self.strip.set_result("bad", "")

    def _connect(self) -> None:
        self.form.changed.connect(self._changed)
        self.form.submitted.connect(self.submit)
        self.method.value_changed.connect(self._show_means)
        self.payer.value_changed.connect(self._payer_changed)
        self.allocation.changed.connect(lambda: self.strip.set_result("bad", ""))

    # What the page shows here

    def set_today(self, today: date) -> None:
        """Take this day as today."""
        self._today = today
        if self.paid_on.value() is None:
            self.paid_on.set_value(today)

    def set_draft(self, draft: PaymentDraft) -> None:
        """Begin the payment of a member with what it is expected to pay, or go on with what was typed for it before.

        A payment whose member was corrected in the form goes on as it was typed.
        """
        if self._draft is not None and self._draft.party_id == draft.party_id:
            self._follow(self._draft, draft)
            return
        if self._touched and self.payer.value() == draft.party_id:
            if self._draft is not None:
                self._context.drafts.forget(_name(self._draft.party_id))  # it was not his
            self._go_on_with(draft)
            return
        self.keep_draft()
        self._draft, self._operation = draft, uuid4().hex
        self._touched.clear()
        self.payer.show_payer(draft.party_id, draft.name, draft.number)
        self.amount.set_currency(currency(draft.currency))
        self.amount.set_value(draft.expected or None)
        self.cheque.clear()
        self.reference.clear()
        self._banks.setStringList(list(draft.banks))
        for each in self.form.fields.values():
            each.set_state("")
        self.strip.set_result("bad", "")
        kept = self._context.drafts.get(_name(draft.party_id))
        if kept is not None:
            self.form.set_typed(kept)
            self._touched.update(kept)
        self.allocation.set_draft(draft)
        self.allocation.set_amount(self.amount.value())

    def _follow(self, before: PaymentDraft, draft: PaymentDraft) -> None:
        """Show what the same member owes now; what was typed stays, an amount that was only proposed follows."""
        if draft == before:
            return
        self._go_on_with(draft)
        if self._touched and draft.owed != before.owed:
            self.strip.set_result("warn", str(owed_otherwise(draft.name, draft.owed, draft.currency)))

    def _go_on_with(self, draft: PaymentDraft) -> None:
        self._draft = draft
        if "amount" not in self._touched:
            self.amount.set_value(draft.expected or None)
        self.allocation.set_draft(draft)
        self.allocation.set_amount(self.amount.value())

    def set_tasks(self, tasks: Sequence[Task]) -> None:
        """Show the treasurer's list; it hides itself when there is nothing to do."""
        if [(each.icon, each.tone, each.verb) for each in tasks] != [each.look for each in self._listed]:
            clear(self._tasks)
            self._listed = [_TaskRow(task) for task in tasks]
            for each in self._listed:
                self._tasks.addWidget(each)
        for each, task in zip(self._listed, tasks, strict=True):
            each.show_task(task)
        self.tasks_section.setVisible(bool(tasks))

    def begin_entry(self) -> None:
        """Go to the first thing to type."""
        self.form.focus("party_id" if self.payer.value() is None else "amount")

    def begin_empty(self) -> None:
        """Start with no member chosen; means and day stay."""
        self.keep_draft()
        self._draft, self._operation = None, uuid4().hex
        self._touched.clear()
        self.payer.set_value(None)
        self.amount.set_value(None)
        for typed in (self.cheque, self.bank, self.reference):
            typed.clear()
        self.allocation.set_draft(None)
        for each in self.form.fields.values():
            each.set_state("")
        self.strip.set_result("bad", "")
        self.form.focus("party_id")

    def close_recorded(self) -> None:
        """The payment was recorded: nothing of it stays that could be recorded again."""
        if self._draft is not None:
            self._context.drafts.forget(_name(self._draft.party_id))
        self._touched.clear()
        self.begin_empty()

    @property
    def party_id(self) -> int | None:
        """Whose payment is being typed."""
        return self._draft.party_id if self._draft is not None else None

    def keep_draft(self) -> None:
        """Keep what was typed for the member, so that leaving loses nothing."""
        if self._draft is not None and self._touched:
            proposed = {"party_id", "amount"} - self._touched
            typed = {key: value for key, value in self.form.typed().items() if key not in proposed}
            self._context.drafts.keep(_name(self._draft.party_id), typed)

    def show_refusal(self, refusal: Refusal) -> None:
        """Say why the payment was refused, beside the field when one is named."""
        if point_at(self.form, refusal):
            self.form.focus(self.form.wrong_keys()[0])
        else:
            self.strip.set_result("bad", str(refusal))

    # What the user does

    def submit(self) -> None:
        if not self.record.isEnabled():
            return
        command = recorded_command(self.form, self._command, on_refused=self.show_refusal)
        if command is not None:
            self.recorded.emit(command)

    def _command(self, values: dict[str, Any]) -> RecordPayment:
        if self.allocation.excess > 0 and not self.allocation.keep.isChecked():
            self.allocation.keep.setFocus()
            raise Refusal(N_("More than what is owed: lower the amount, or tick “keep as credit”."))
        is_cheque = values["method"] is PaymentMethod.CHEQUE
        return RecordPayment(
            party_id=values["party_id"],
            operation=self._operation,
            paid_on=values["paid_on"],
            amount=values["amount"],
            method=values["method"],
            cheque_number=values["cheque_number"] if is_cheque else "",
            bank=values["bank"] if is_cheque else "",
            reference="" if is_cheque else values["reference"],
            allocation=self.allocation.chosen(),
            keep_credit=self.allocation.keep.isChecked(),
            owed=self._draft.owed if self._draft is not None else None,
        )

    def resizeEvent(self, event: QResizeEvent) -> None:
        """In a low window the button stands beside the title, so that the dues that are paid stay in sight."""
        super().resizeEvent(event)
        if (is_low := self.height() < _LOW) != (self._heading.indexOf(self._recording) >= 0):
            self._title.setText(_("Payment") if is_low else _("Record a payment"))
            if is_low:
                self._heading.addWidget(self._recording)
            else:
                self._entry.content.insertWidget(1, self._recording)
            spaced(self._entry.content, 16, 0 if is_low else 4, 16, 14, spacing=6 if is_low else 12)

    def keyPressEvent(self, event: QKeyEvent) -> None:
        if records(event):
            self.submit()
            return
        if event.key() == Qt.Key.Key_Escape:
            self.keep_draft()
        super().keyPressEvent(event)

    def _changed(self, key: str) -> None:
        if key != "party_id":
            self._touched.add(key)
        if key == "amount":
            self.allocation.set_amount(self.amount.value())
        self.strip.set_result("bad", "")

    def _show_means(self, method: object) -> None:
        is_cheque = method is PaymentMethod.CHEQUE
        for key in ("cheque_number", "bank"):
            self.form.fields[key].setVisible(is_cheque)
        self.form.fields["reference"].setVisible(not is_cheque)

    def _payer_changed(self, party_id: object) -> None:
        if isinstance(party_id, int) and (self._draft is None or self._draft.party_id != party_id):
            self.payer_chosen.emit(party_id)


def _name(party_id: int) -> str:
    return f"payment:{party_id}"


class _TaskRow(QWidget):
    """Stays while only its figures change, as they do at each payment."""

    def __init__(self, task: Task) -> None:
        super().__init__()
        self._task, self.look = task, (task.icon, task.tone, task.verb)
        self._act = button(task.verb, compact=True, on=self._call)
        self._title, self._detail = label(task.title, "medium", wrap=True), label(task.detail, "small", wrap=True)
        words = column(self._title, self._detail, spacing=0)
        self.setLayout(row(Tile(task.icon, task.tone, 32), (words, 1), self._act, spacing=10))

    def show_task(self, task: Task) -> None:
        self._task = task
        self._title.setText(task.title)
        self._detail.setText(task.detail)
        self._act.setAccessibleDescription(f"{task.title}. {task.detail}")

    def _call(self) -> None:
        self._task.call()
