"""A list of dues or payments with its panel: a record in words, or the short form that changes it."""

from __future__ import annotations

from collections.abc import Callable, Mapping, Sequence
from datetime import date
from functools import partial
from typing import Any

from PySide6.QtCore import Signal
from PySide6.QtGui import QKeyEvent
from PySide6.QtWidgets import QCheckBox, QLineEdit, QWidget

from secretariat.base.dates import Tense
from secretariat.base.errors import Refusal
from secretariat.base.formats import money
from secretariat.base.i18n import N_, _, pgettext
from secretariat.base.money import currency
from secretariat.dues.commands import (
    AdjustDue,
    AgreeInstalments,
    AssignPayment,
    CancelDue,
    CancelPayment,
    FollowDue,
    NoteExchange,
    RefundCredit,
)
from secretariat.dues.rows import DueRow, PayerRow, PaymentRow
from secretariat.dues.rows.debts import DebtRow
from secretariat.dues.rules import Ending
from secretariat.dues.rules.instalments import monthly
from secretariat.ui.drafts import Drafts
from secretariat.ui.dues.columns import ending_text
from secretariat.ui.dues.payer import PayerEdit
from secretariat.ui.dues.payment import WIDTH, MethodSegment
from secretariat.ui.widgets.basics import KeyCap, button, column, label, row, spaced, stacked
from secretariat.ui.widgets.chips import Segment
from secretariat.ui.widgets.dates import DateEdit
from secretariat.ui.widgets.draft_pill import DraftPill
from secretariat.ui.widgets.form import Form
from secretariat.ui.widgets.notices import ResultStrip
from secretariat.ui.widgets.panels import EmptyState, Panel, SidePanel, centred
from secretariat.ui.widgets.recording import point_at, recorded_command, records
from secretariat.ui.widgets.rows_view import RowsView
from secretariat.ui.widgets.split import PanelSplit
from secretariat.ui.widgets.values import CountEdit, MoneyEdit

LOW = 520
"""Below this height the cards above a list leave it the room."""


class SideForm(SidePanel):
    """Title, sentence, fields, one verb. ``recorded`` gives the command that ``make`` built from the values.

    Where it ``is_long`` the verb and a refusal stay in sight while the fields scroll.
    """

    recorded = Signal(object)

    def __init__(
        self,
        title: str,
        sentence: str,
        form: Form,
        make: Callable[[Mapping[str, Any]], Any],
        *,
        verb: str,
        drafts: Drafts,
        draft_name: str,
        is_long: bool = False,
        parent: QWidget | None = None,
    ) -> None:
        super().__init__(WIDTH, parent=parent)
        self.form, self._make = form, make
        self.draft = DraftPill(drafts, draft_name, form)
        self.set_head(4, label(title, "sub"), None, self.draft)
        self.strip = ResultStrip("bad")
        self.strip.set_result("bad", "")
        entry = Panel("surface", margins=(16, 4, 16, 14), spacing=12)
        entry.add(label(sentence, "small", wrap=True), form)
        self.go = button(verb, "primary", icon="check", on=self.submit)
        verbs = row(self.go, KeyCap("Ctrl+Return"), None, button(_("Give up"), "link", on=self.give_up))
        if not is_long:
            entry.add(self.strip, verbs)
        self.add_section(entry, rule=False)
        if is_long:
            self.set_foot((column(self.strip, verbs), 1))
        self.body.add(None)
        form.submitted.connect(self.submit)

    def submit(self) -> None:
        """Hand over the command, or go to the first error."""
        command = recorded_command(self.form, self._make, on_refused=self.show_refusal)
        if command is not None:
            self.recorded.emit(command)

    def give_up(self) -> None:
        """Close; nothing of what was typed is kept."""
        self.draft.forget()
        self.closed.emit()

    def show_refusal(self, refusal: Refusal) -> None:
        """Say why it was refused."""
        if not point_at(self.form, refusal):
            self.strip.set_result("bad", str(refusal))

    def keyPressEvent(self, event: QKeyEvent) -> None:
        if records(event):
            self.submit()
        else:
            super().keyPressEvent(event)


def adjust_form(due: DueRow, code: str, drafts: Drafts) -> SideForm:
    """A reduction or a waiver."""
    form = Form()
    form.add("amount", _("New amount"), MoneyEdit(due.called, currency=currency(code)), required=True)
    form.add("reason", pgettext("dues", "Reason"), QLineEdit(due.reason), required=True, help=_("Kept in the history."))
    if due.paid:
        form.add("keep_credit", _("Paid too much"), QCheckBox(_("Keep it as credit, to be used or refunded")))
    sentence = _(
        "{name}, {reference}: {called} called, {paid} received.",
        name=due.name,
        reference=due.reference,
        called=money(due.called, code),
        paid=money(due.paid, code),
    )

    def make(values: Mapping[str, Any]) -> AdjustDue:
        return AdjustDue(id=due.id, version=due.version, **values)

    return SideForm(
        _("Change the amount due"),
        sentence,
        form,
        make,
        verb=_("Change the amount"),
        drafts=drafts,
        draft_name=f"due-amount:{due.id}",
    )


def cancel_due_form(due: DueRow, drafts: Drafts) -> SideForm:
    """A due called by mistake."""
    form = Form()
    form.add("reason", pgettext("dues", "Reason"), QLineEdit(), required=True, help=_("Kept in the history."))
    sentence = _(
        "{name}: the due {reference} keeps its reference and is no longer asked for.",
        name=due.name,
        reference=due.reference,
    )

    def make(values: Mapping[str, Any]) -> CancelDue:
        return CancelDue(id=due.id, version=due.version, reason=values["reason"])

    return SideForm(
        _("Cancel the due"),
        sentence,
        form,
        make,
        verb=_("Cancel the due"),
        drafts=drafts,
        draft_name=f"due-cancelled:{due.id}",
    )


def follow_form(due: DueRow, today: date, drafts: Drafts) -> SideForm:
    """A dispute, a promise, a direct debit to come."""
    form = Form()
    form.add("promised_on", _("Promised for"), DateEdit(Tense.COMING, due.promised_on, today=lambda: today), 8)
    debit = DateEdit(Tense.COMING, due.debited_on, today=lambda: today)
    form.add("debited_on", _("Direct debit planned for"), debit, 8, help=_("It is awaited for fifteen days."))
    disputed = QCheckBox(_("The member disputes this due"))
    disputed.setChecked(due.is_disputed)
    form.add("is_disputed", _("Dispute"), disputed)
    sentence = _(
        "{name}, {reference}: nothing is reminded before the day promised, nor while it is disputed.",
        name=due.name,
        reference=due.reference,
    )

    def make(values: Mapping[str, Any]) -> FollowDue:
        return FollowDue(id=due.id, version=due.version, **values)

    return SideForm(
        _("Follow the due"),
        sentence,
        form,
        make,
        verb=_("Note the follow-up"),
        drafts=drafts,
        draft_name=f"due-followed:{due.id}",
    )


def exchange_form(debt: DebtRow, today: date, drafts: Drafts) -> SideForm:
    """A call, a word at a meeting."""
    form = Form()
    form.add("text", _("What was said"), QLineEdit(), required=True)
    form.add(
        "promised_on",
        _("Promised for"),
        DateEdit(Tense.COMING, None, today=lambda: today),
        8,
        help=_("If a day was promised: no reminder is written until it has passed."),
    )
    return SideForm(
        _("Note an exchange"),
        debt.name,
        form,
        lambda values: NoteExchange(party_id=debt.id, **values),
        verb=_("Note the exchange"),
        drafts=drafts,
        draft_name=f"debtor-heard:{debt.id}",
    )


def instalments_form(due: DueRow, code: str, today: date, drafts: Drafts) -> SideForm:
    """What is left, in equal parts a month apart."""
    form = Form()
    count = CountEdit(N_("Type a number from 2 to 99."), least=2, figures=2)
    count.set_value(max(len(due.instalments), 3))
    form.add("count", _("Instalments"), count, 5, required=True)
    form.add("due_on", _("The first by"), DateEdit(Tense.COMING, today, today=lambda: today), 7, required=True)
    sentence = _(
        "{name}, {reference}: {amount} in equal parts, a month apart. Only what has its day behind it is reminded.",
        name=due.name,
        reference=due.reference,
        amount=money(due.balance, code),
    )

    def make(values: Mapping[str, Any]) -> AgreeInstalments:
        parts = monthly(due.balance, values["count"], values["due_on"], currency(code))
        return AgreeInstalments(id=due.id, version=due.version, parts=parts)

    return SideForm(
        _("Pay in instalments"), sentence, form, make, verb=_("Agree"), drafts=drafts, draft_name=f"due-parted:{due.id}"
    )


class _EndingSegment(Segment):
    """How a payment that is cancelled went back."""

    value_changed = Signal(object)

    def __init__(self) -> None:
        words = [("mistake", pgettext("payment", "Mistake")), *((each, ending_text(each)) for each in Ending)]
        super().__init__(words, name=_("What happened"), stretch=True)
        self.chosen.connect(lambda key: self.value_changed.emit(key))

    def value(self) -> str:
        return self.current()

    def set_value(self, key: str | None) -> None:
        self.choose(key or "mistake")
        self.value_changed.emit(self.current())


def refund_form(payment: PaymentRow, code: str, today: date, drafts: Drafts) -> SideForm:
    """What was paid too much goes back."""
    form = Form()
    form.add(
        "amount", pgettext("payment", "Amount"), MoneyEdit(payment.credit, currency=currency(code)), 6, required=True
    )
    form.add("refunded_on", _("Refunded on"), DateEdit(Tense.PAST, today, today=lambda: today), 6, required=True)
    form.add("method", pgettext("payment", "Means"), MethodSegment())
    sentence = _(
        "{name} has {credit} as credit on the payment {number}. Note here what you have paid back: the dues stay paid.",
        name=payment.name,
        credit=money(payment.credit, code),
        number=payment.number,
    )
    make = partial(RefundCredit, id=payment.id, version=payment.version)
    return SideForm(
        _("Refund the credit"),
        sentence,
        form,
        lambda values: make(**values),
        verb=_("Note the refund"),
        drafts=drafts,
        draft_name=f"payment-refunded:{payment.id}",
    )


def assign_form(payment: PaymentRow, payers: Sequence[PayerRow], code: str, drafts: Drafts) -> SideForm:
    """The wrong member, or none."""
    form, member = Form(), PayerEdit(marks_first=True)
    member.set_payers(payers)
    form.add(
        "party_id",
        _("Whose it is"),
        member,
        required=True,
        help=_("It goes to the oldest dues of this member; what it pays for others too stays theirs."),
    )
    sentence = _(
        "{number}, {amount}, is noted under {name}. It keeps its number, its slip and its line of the bank.",
        number=payment.number,
        amount=money(payment.amount, code),
        name=payment.name,
    )
    make = partial(AssignPayment, id=payment.id, version=payment.version)
    return SideForm(
        _("Change the member"),
        sentence,
        form,
        lambda values: make(**values),
        verb=_("Change the member"),
        drafts=drafts,
        draft_name=f"payment-assigned:{payment.id}",
    )


def cancel_payment_form(payment: PaymentRow, code: str, today: date, drafts: Drafts) -> SideForm:
    """A cheque that bounced, a payment typed twice."""
    form = Form()
    form.add(
        "reason",
        pgettext("dues", "Reason"),
        QLineEdit(),
        required=True,
        help=_("For example: cheque returned unpaid. Kept in the history."),
    )
    how, day = _EndingSegment(), DateEdit(Tense.PAST, today, today=lambda: today)
    form.add(
        "ending",
        _("What happened"),
        how,
        help=_("A mistake counts for no day that is not locked. Its bank line, if any, is to be decided again."),
    )
    form.add(
        "ended_on", _("Since"), day, required=True, help=_("The day that the bank says: until then it stays received.")
    )
    day.setEnabled(False)
    how.value_changed.connect(lambda key: day.setEnabled(key != "mistake"))
    sentence = _(
        "{number}, {amount} from {name}: the payment keeps its number and its dues are owed again.",
        number=payment.number,
        amount=money(payment.amount, code),
        name=payment.name,
    )
    sentence += " " + _("If only the member is wrong, do not cancel: “Change the member”.")

    def make(values: Mapping[str, Any]) -> CancelPayment:
        ending = None if values["ending"] == "mistake" else Ending(values["ending"])
        return CancelPayment(
            id=payment.id,
            version=payment.version,
            reason=values["reason"],
            ended_on=values["ended_on"] if ending else None,
            ending=ending,
        )

    return SideForm(
        _("Cancel the payment"),
        sentence,
        form,
        make,
        verb=_("Cancel the payment"),
        drafts=drafts,
        draft_name=f"payment-cancelled:{payment.id}",
    )


class ListWithSide(PanelSplit):
    """At the left ``parts`` from top to bottom, the last one taking the room; ``record`` at the right when asked."""

    def __init__(self, *parts: QWidget, empty: EmptyState, record: QWidget) -> None:
        shown = self._shown = Panel("window")
        self.set_tight(False)
        for part in parts:
            shown.add((part, 1 if part is parts[-1] else 0))
        lists = stacked(shown, centred(empty, "window"))
        side = stacked(record)
        super().__init__(lists, side)
        self._lists, self.side, self._record = lists, side, record

    def set_tight(self, is_tight: bool) -> None:
        """Leave less room around the parts, for a low window."""
        spaced(self._shown.content, *((16, 8, 16, 8) if is_tight else (16, 12, 16, 16)), spacing=8 if is_tight else 12)

    def follow(self, table: RowsView, is_record: Callable[[], bool] = lambda: True) -> None:
        """The panel is never about a row that the list has left out: it goes to the first one that is shown, or closes.

        While it is not ``is_record`` something is typed there, which stays.
        """

        def left_out(row: object) -> None:
            if row is None and self.is_panel_shown and is_record():
                self.leave_form()
                if (first := table.rows_model().row_at(0)) is None or self.is_narrow or not table.select_id(first.id):
                    self.hide_panel()

        table.current_changed.connect(left_out)

    def set_empty(self, is_empty: bool) -> None:
        """Say that there is nothing instead of showing a list; the panel leaves with it."""
        self._lists.setCurrentIndex(1 if is_empty else 0)
        if is_empty:
            self.hide_panel()

    def form(self) -> SideForm | None:
        """The short form that is open."""
        current = self.side.currentWidget()
        return current if isinstance(current, SideForm) else None

    def open_form(self, form: SideForm) -> None:
        """Show a short form in the record's place; its first field, which it is for, has the keyboard."""
        self.leave_form()
        self.side.addWidget(form)
        self.side.setCurrentWidget(form)
        self.show_panel(WIDTH)
        form.form.focus(next(iter(form.form.fields)))

    def leave_form(self) -> None:
        """Put the record back in the panel."""
        while self.side.count() > 1:
            form = self.side.widget(1)
            assert form is not None
            self.side.removeWidget(form)
            form.deleteLater()
        self.side.setCurrentWidget(self._record)

    def show_record(self) -> None:
        """Show the panel, with the record in it."""
        self.leave_form()
        self.show_panel(WIDTH)
