"""Provide the side forms that change a due or payment, and the list layout with a side panel."""

from __future__ import annotations

from collections.abc import Callable, Mapping, Sequence
from datetime import date
from functools import partial
from typing import Any

from PySide6.QtCore import Signal
from PySide6.QtGui import QKeyEvent
from PySide6.QtWidgets import QCheckBox, QLineEdit, QWidget

from secretariat.core.date_parsing_and_holidays import DateTense
from secretariat.core.errors import UserError
from secretariat.core.i18n import N_, _, pgettext
from secretariat.core.locale_formatting import format_money
from secretariat.core.money import get_currency
from secretariat.dues.commands import (
    AdjustDue,
    AgreeInstalments,
    AssignPayment,
    CancelDue,
    CancelPayment,
    RecordDebtorNote,
    RefundCredit,
    SetDueFollowUp,
)
from secretariat.dues.rows import DueRow, PayerRow, PaymentRow
from secretariat.dues.rows.debt_collection import DebtRow
from secretariat.dues.rules import PaymentReversal
from secretariat.dues.rules.instalments import build_monthly_instalments
from secretariat.ui.dues.due_and_payment_columns import format_payment_reversal
from secretariat.ui.dues.member_search_field import PayerEdit
from secretariat.ui.dues.payment_entry_panel import WIDTH, PaymentMethodSelector
from secretariat.ui.form_drafts import FormDrafts
from secretariat.ui.widgets.basic_controls import KeyCap, button, column, label, make_stack, row, set_layout_spacing
from secretariat.ui.widgets.count_and_money_fields import CountEdit, MoneyEdit
from secretariat.ui.widgets.date_time_fields import DateEdit
from secretariat.ui.widgets.draft_autosave_badge import DraftAutosavePill
from secretariat.ui.widgets.filter_chips import SegmentedControl
from secretariat.ui.widgets.form_to_command import build_command_from_form, is_submit_key, show_field_errors
from secretariat.ui.widgets.layout_containers import EmptyState, Panel, SidePanel, make_centred_panel
from secretariat.ui.widgets.list_panel_splitter import ListPanelSplitter
from secretariat.ui.widgets.notice_and_footer_bars import ResultStrip
from secretariat.ui.widgets.table_view import RowTableView
from secretariat.ui.widgets.validated_form_grid import FormWidget

COMPACT_HEIGHT = 520
"""Below this height, the cards above a list shrink to leave it space."""


class SideForm(SidePanel):
    """Show a short form with a title, an explanation and one action button.

    ``recorded`` carries the command that ``make`` builds from the values. With ``is_long``, the button and any error
    stay visible while the fields scroll.
    """

    recorded = Signal(object)

    def __init__(
        self,
        title: str,
        sentence: str,
        form: FormWidget,
        make: Callable[[Mapping[str, Any]], Any],
        *,
        verb: str,
        drafts: FormDrafts,
        draft_name: str,
        is_long: bool = False,
        parent: QWidget | None = None,
    ) -> None:
        super().__init__(WIDTH, parent=parent)
        self.form, self._build_command = form, make
        self.draft = DraftAutosavePill(drafts, draft_name, form)
        self.set_head(4, label(title, "sub"), None, self.draft)
        self.strip = ResultStrip("bad")
        self.strip.set_result("bad", "")
        entry = Panel("surface", margins=(16, 4, 16, 14), spacing=12)
        entry.add(label(sentence, "small", wrap=True), form)
        self.submit_button = button(verb, "primary", icon="check", on=self.submit)
        buttons = row(self.submit_button, KeyCap("Ctrl+Return"), None, button(_("Give up"), "link", on=self.discard))
        if not is_long:
            entry.add(self.strip, buttons)
        self.add_section(entry, rule=False)
        if is_long:
            self.set_foot((column(self.strip, buttons), 1))
        self.body.add(None)
        form.submitted.connect(self.submit)

    def submit(self) -> None:
        """Emit ``recorded`` with the form's command, or focus the first error."""
        command = build_command_from_form(self.form, self._build_command, on_refused=self.show_error)
        if command is not None:
            self.recorded.emit(command)

    def discard(self) -> None:
        """Close the form and delete its draft."""
        self.draft.discard()
        self.closed.emit()

    def show_error(self, error: UserError) -> None:
        """Show an error beside its field, or else in the message strip."""
        if not show_field_errors(self.form, error):
            self.strip.set_result("bad", str(error))

    def keyPressEvent(self, event: QKeyEvent) -> None:
        """Submit the form on Ctrl+Enter."""
        if is_submit_key(event):
            self.submit()
        else:
            super().keyPressEvent(event)


def build_adjust_due_form(due: DueRow, currency_code: str, drafts: FormDrafts) -> SideForm:
    """Build the form that changes the amount of a due, for a reduction or waiver."""
    form = FormWidget()
    form.add("amount", _("New amount"), MoneyEdit(due.called, currency=get_currency(currency_code)), required=True)
    form.add("reason", pgettext("dues", "Reason"), QLineEdit(due.reason), required=True, help=_("Kept in the history."))
    if due.paid:
        form.add("keep_credit", _("Paid too much"), QCheckBox(_("Keep it as credit, to be used or refunded")))
    sentence = _(
        "{name}, {reference}: {called} called, {paid} received.",
        name=due.name,
        reference=due.reference,
        called=format_money(due.called, currency_code),
        paid=format_money(due.paid, currency_code),
    )

    def build_command(values: Mapping[str, Any]) -> AdjustDue:
        return AdjustDue(id=due.id, version=due.version, **values)

    return SideForm(
        _("Change the amount due"),
        sentence,
        form,
        build_command,
        verb=_("Change the amount"),
        drafts=drafts,
        draft_name=f"due-amount:{due.id}",
    )


def build_cancel_due_form(due: DueRow, drafts: FormDrafts) -> SideForm:
    """Build the form that cancels a due called by mistake."""
    form = FormWidget()
    form.add("reason", pgettext("dues", "Reason"), QLineEdit(), required=True, help=_("Kept in the history."))
    sentence = _(
        "{name}: the due {reference} keeps its reference and is no longer asked for.",
        name=due.name,
        reference=due.reference,
    )

    def build_command(values: Mapping[str, Any]) -> CancelDue:
        return CancelDue(id=due.id, version=due.version, reason=values["reason"])

    return SideForm(
        _("Cancel the due"),
        sentence,
        form,
        build_command,
        verb=_("Cancel the due"),
        drafts=drafts,
        draft_name=f"due-cancelled:{due.id}",
    )


def build_follow_up_form(due: DueRow, today: date, drafts: FormDrafts) -> SideForm:
    """Build the form that records a dispute, promised date or planned direct debit on a due."""
    form = FormWidget()
    form.add("promised_on", _("Promised for"), DateEdit(DateTense.COMING, due.promised_on, today=lambda: today), 8)
    debit = DateEdit(DateTense.COMING, due.debited_on, today=lambda: today)
    form.add("debited_on", _("Direct debit planned for"), debit, 8, help=_("It is awaited for fifteen days."))
    disputed = QCheckBox(_("The member disputes this due"))
    disputed.setChecked(due.is_disputed)
    form.add("is_disputed", _("Dispute"), disputed)
    sentence = _(
        "{name}, {reference}: nothing is reminded before the day promised, nor while it is disputed.",
        name=due.name,
        reference=due.reference,
    )

    def build_command(values: Mapping[str, Any]) -> SetDueFollowUp:
        return SetDueFollowUp(id=due.id, version=due.version, **values)

    return SideForm(
        _("Follow the due"),
        sentence,
        form,
        build_command,
        verb=_("Note the follow-up"),
        drafts=drafts,
        draft_name=f"due-followed:{due.id}",
    )


def build_debtor_note_form(debt: DebtRow, today: date, drafts: FormDrafts) -> SideForm:
    """Build the form that records a conversation with a debtor and any promised date."""
    form = FormWidget()
    form.add("text", _("What was said"), QLineEdit(), required=True)
    form.add(
        "promised_on",
        _("Promised for"),
        DateEdit(DateTense.COMING, None, today=lambda: today),
        8,
        help=_("If a day was promised: no reminder is written until it has passed."),
    )
    return SideForm(
        _("Note an exchange"),
        debt.name,
        form,
        lambda values: RecordDebtorNote(party_id=debt.id, **values),
        verb=_("Note the exchange"),
        drafts=drafts,
        draft_name=f"debtor-heard:{debt.id}",
    )


def build_instalments_form(due: DueRow, currency_code: str, today: date, drafts: FormDrafts) -> SideForm:
    """Build the form that splits a due's balance into equal monthly instalments."""
    form = FormWidget()
    count = CountEdit(N_("Type a number from 2 to 99."), minimum=2, max_digits=2)
    count.set_value(max(len(due.instalments), 3))
    form.add("count", _("Instalments"), count, 5, required=True)
    form.add("due_on", _("The first by"), DateEdit(DateTense.COMING, today, today=lambda: today), 7, required=True)
    sentence = _(
        "{name}, {reference}: {amount} in equal parts, a month apart. Only what has its day behind it is reminded.",
        name=due.name,
        reference=due.reference,
        amount=format_money(due.balance, currency_code),
    )

    def build_command(values: Mapping[str, Any]) -> AgreeInstalments:
        parts = build_monthly_instalments(due.balance, values["count"], values["due_on"], get_currency(currency_code))
        return AgreeInstalments(id=due.id, version=due.version, parts=parts)

    return SideForm(
        _("Pay in instalments"),
        sentence,
        form,
        build_command,
        verb=_("Agree"),
        drafts=drafts,
        draft_name=f"due-parted:{due.id}",
    )


class _ReversalSelector(SegmentedControl):
    """Choose why a payment is cancelled: mistake, bounced or refunded."""

    value_changed = Signal(object)

    def __init__(self) -> None:
        options = [
            ("mistake", pgettext("payment", "Mistake")),
            *((ending, format_payment_reversal(ending)) for ending in PaymentReversal),
        ]
        super().__init__(options, name=_("What happened"), stretch=True)
        self.chosen.connect(lambda key: self.value_changed.emit(key))

    def value(self) -> str:
        return self.current()

    def set_value(self, key: str | None) -> None:
        self.choose(key or "mistake")
        self.value_changed.emit(self.current())


def build_refund_form(payment: PaymentRow, currency_code: str, today: date, drafts: FormDrafts) -> SideForm:
    """Build the form that records a refund of a payment's credit."""
    form = FormWidget()
    form.add(
        "amount",
        pgettext("payment", "Amount"),
        MoneyEdit(payment.credit, currency=get_currency(currency_code)),
        6,
        required=True,
    )
    form.add("refunded_on", _("Refunded on"), DateEdit(DateTense.PAST, today, today=lambda: today), 6, required=True)
    form.add("method", pgettext("payment", "Means"), PaymentMethodSelector())
    sentence = _(
        "{name} has {credit} as credit on the payment {number}. Note here what you have paid back: the dues stay paid.",
        name=payment.name,
        credit=format_money(payment.credit, currency_code),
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


def build_assign_payment_form(
    payment: PaymentRow, payers: Sequence[PayerRow], currency_code: str, drafts: FormDrafts
) -> SideForm:
    """Build the form that assigns a payment to another member."""
    form, member = FormWidget(), PayerEdit(marks_first=True)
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
        amount=format_money(payment.amount, currency_code),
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


def build_cancel_payment_form(payment: PaymentRow, currency_code: str, today: date, drafts: FormDrafts) -> SideForm:
    """Build the form that cancels a payment, such as a bounced cheque or a duplicate."""
    form = FormWidget()
    form.add(
        "reason",
        pgettext("dues", "Reason"),
        QLineEdit(),
        required=True,
        help=_("For example: cheque returned unpaid. Kept in the history."),
    )
    reversal, day = _ReversalSelector(), DateEdit(DateTense.PAST, today, today=lambda: today)
    form.add(
        "ending",
        _("What happened"),
        reversal,
        help=_("A mistake counts for no day that is not locked. Its bank line, if any, is to be decided again."),
    )
    form.add(
        "ended_on", _("Since"), day, required=True, help=_("The day that the bank says: until then it stays received.")
    )
    day.setEnabled(False)
    reversal.value_changed.connect(lambda key: day.setEnabled(key != "mistake"))
    sentence = _(
        "{number}, {amount} from {name}: the payment keeps its number and its dues are owed again.",
        number=payment.number,
        amount=format_money(payment.amount, currency_code),
        name=payment.name,
    )
    sentence += " " + _("If only the member is wrong, do not cancel: “Change the member”.")

    def build_command(values: Mapping[str, Any]) -> CancelPayment:
        ending = None if values["ending"] == "mistake" else PaymentReversal(values["ending"])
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
        build_command,
        verb=_("Cancel the payment"),
        drafts=drafts,
        draft_name=f"payment-cancelled:{payment.id}",
    )


class ListWithSidePanel(ListPanelSplitter):
    """Stack ``parts`` on the left, stretching the last one, and show ``record`` in a side panel on demand."""

    def __init__(self, *parts: QWidget, empty: EmptyState, record: QWidget) -> None:
        content = self._list_panel = Panel("window")
        self.set_compact(False)
        for part in parts:
            content.add((part, 1 if part is parts[-1] else 0))
        lists = make_stack(content, make_centred_panel(empty, "window"))
        side = make_stack(record)
        super().__init__(lists, side)
        self._lists, self.side, self._record = lists, side, record

    def set_compact(self, is_compact: bool) -> None:
        """Reduce the margins and spacing for a short window."""
        set_layout_spacing(
            self._list_panel.content,
            *((16, 8, 16, 8) if is_compact else (16, 12, 16, 16)),
            spacing=8 if is_compact else 12,
        )

    def track_selection(self, table: RowTableView, is_record: Callable[[], bool] = lambda: True) -> None:
        """Keep the panel on a visible row: if its row is filtered out, select the first one or close.

        Nothing happens while ``is_record`` returns false, so that input in the panel is kept.
        """

        def on_current_changed(row: object) -> None:
            if row is None and self.is_panel_shown and is_record():
                self.leave_form()
                if (first := table.rows_model().row_at(0)) is None or self.is_narrow or not table.select_id(first.id):
                    self.hide_panel()

        table.current_changed.connect(on_current_changed)

    def set_empty(self, is_empty: bool) -> None:
        """Show the empty state instead of the list, hiding the panel too."""
        self._lists.setCurrentIndex(1 if is_empty else 0)
        if is_empty:
            self.hide_panel()

    def form(self) -> SideForm | None:
        """Return the open side form, or None."""
        current = self.side.currentWidget()
        return current if isinstance(current, SideForm) else None

    def open_form(self, form: SideForm) -> None:
        """Show a form in the side panel instead of the record, and focus its first field."""
        self.leave_form()
        self.side.addWidget(form)
        self.side.setCurrentWidget(form)
        self.show_panel(WIDTH)
        form.form.focus(next(iter(form.form.fields)))

    def leave_form(self) -> None:
        """Close any open form and put the record back in the side panel."""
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
