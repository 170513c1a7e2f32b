"""Provide the row of fields in which each payment of a batch is entered: name, Enter, number, Enter."""

from __future__ import annotations

from collections.abc import Callable
from dataclasses import dataclass, field, replace
from datetime import date
from decimal import Decimal
from uuid import uuid4

from PySide6.QtCore import QEvent, QObject, QStringListModel, Qt, Signal
from PySide6.QtGui import QGuiApplication, QKeyEvent, QResizeEvent
from PySide6.QtWidgets import QCompleter, QLineEdit, QWidget

from secretariat.core.date_parsing_and_holidays import DateTense
from secretariat.core.errors import DuplicatePaymentError, UserError, ValidationError
from secretariat.core.i18n import N_, _, pgettext
from secretariat.core.locale_formatting import format_list, format_money
from secretariat.core.money import get_currency
from secretariat.features.dues.commands import RecordPayment
from secretariat.features.dues.rows.deposit_slips_and_batches import PayerAccount, PaymentBatchLine, UnpaidTicket
from secretariat.features.dues.rules import PaymentSplit, split_payment
from secretariat.features.dues.service.payments import DuplicateChequeError
from secretariat.features.dues.ui.payment_batch_payer_field import (
    BatchPayerEdit,
    PayerCache,
    PayerChoice,
    format_no_dues_reason,
)
from secretariat.features.dues.ui.payment_entry_panel import PaymentMethodSelector, is_likely_typo
from secretariat.features.finance.rules import ZERO, PaymentMethod
from secretariat.features.members.ui.shared.member_search_field import format_payer_label
from secretariat.ui.debounce import make_debounce_timer
from secretariat.ui.widgets.autocomplete import make_completer
from secretariat.ui.widgets.basic_controls import (
    KeyCap,
    button,
    column,
    divider_line,
    icon_button,
    label,
    row,
    set_shown,
    with_accessible_name,
    wrap_layout,
)
from secretariat.ui.widgets.count_and_money_fields import MoneyEdit, SelectOnFocusEdit
from secretariat.ui.widgets.date_time_fields import DateEdit
from secretariat.ui.widgets.form_to_command import is_submit_key
from secretariat.ui.widgets.labelled_search_combo_fields import FieldRow
from secretariat.ui.widgets.layout_containers import CardPanel
from secretariat.ui.widgets.notice_and_footer_bars import ResultStrip
from secretariat.ui.widgets.tab_key_navigation import set_tab_order

ALIGN_TOP = Qt.AlignmentFlag.AlignTop


def align_with_fields(*widgets: QWidget) -> QWidget:
    """Stack widgets under a blank label, so that they line up with the labelled fields beside them."""
    return wrap_layout(column(label(" ", "field"), *widgets, None, spacing=4))


class OtherMemberLine(QWidget):
    """Enter another member and its part of a payment, or keep the excess as credit instead."""

    closed = Signal()
    credit_requested = Signal()

    def __init__(self, cache: PayerCache, screen: QWidget, payer: BatchPayerEdit) -> None:
        super().__init__()
        self.name, self.part = BatchPayerEdit(cache, screen, payer), MoneyEdit(currency=get_currency(cache.currency))
        self.name_field, self.part_field = FieldRow(_("Also pays for"), self.name), FieldRow(_("Its part"), self.part)
        self.credit = button("", "link", on=self.credit_requested.emit)
        self.remove = icon_button("x", _("Take this line away"), on=self.closed.emit)
        rest = align_with_fields(wrap_layout(row(self.remove, self.credit, None)))
        layout = row((self.name_field, ALIGN_TOP), (self.part_field, ALIGN_TOP), (rest, 1), spacing=12)
        self.setLayout(layout)

    @property
    def is_blank(self) -> bool:
        return not (self.name.text().strip() or self.part.text().strip())


class DeferredDepositLine(QWidget):
    """Enter the date from which a cheque may be deposited."""

    closed = Signal()

    def __init__(self, today: Callable[[], date]) -> None:
        super().__init__()
        self.day = DateEdit(DateTense.COMING, today=today)
        self.field = FieldRow(_("To be banked from"), self.day)
        self.field.setFixedWidth(280)
        self.remove = icon_button("x", _("Bank it with the others"), on=self.closed.emit)
        self.setLayout(row((self.field, ALIGN_TOP), align_with_fields(self.remove), None, spacing=12))


FieldHint = tuple[str, str]
"""The (state, text) shown under a field."""


@dataclass(frozen=True, slots=True, kw_only=True)
class BatchEntry:
    """Hold the values of the entry row; ``others`` are the other members paid for, each with an amount."""

    method: PaymentMethod
    paid_on: date | None
    payer: PayerChoice | None = None
    amount: Decimal | None = None
    number: str = ""
    bank: str = ""
    reference: str = ""
    others: tuple[tuple[PayerChoice, Decimal], ...] = ()
    kept_until: date | None = None
    keeps_credit: bool = False
    operation: str = field(default_factory=lambda: uuid4().hex)
    corrected: PaymentBatchLine | None = None

    @property
    def party_id(self) -> int | None:
        return self.payer.party_id if self.payer is not None else None

    @property
    def own_amount(self) -> Decimal:
        """Return the amount left for the payer after the other members' parts."""
        return (self.amount or ZERO) - sum((part for _member, part in self.others), ZERO)

    def compute_excess(self, cache: PayerCache) -> Decimal:
        """Return the amount paid beyond the payer's dues; zero for an unknown payer, who is matched later."""
        return (
            max(self.own_amount - cache.get_account(self.party_id).remaining, ZERO)
            if self.party_id is not None
            else ZERO
        )

    def is_excess_kept(self, cache: PayerCache) -> bool:
        """Return whether the excess becomes a credit.

        The user must choose this if the excess may be a typo, the price of a ticket or another member's dues.
        """
        excess = self.compute_excess(cache)
        return self.keeps_credit or (
            bool(excess)
            and not is_likely_typo(self.own_amount, excess)
            and self.find_unpaid_ticket(cache) is None
            and all(account.remaining != excess for account in (cache.accounts or {}).values())
        )

    def find_unpaid_ticket(self, cache: PayerCache) -> UnpaidTicket | None:
        """Return an unpaid event ticket that this payment may be for; None if the amount fits the dues."""
        tickets, account = cache.unpaid_tickets.get(self.party_id or 0, ()), cache.get_account(self.party_id)
        if account.dues and self.own_amount in (account.expected_amount, account.remaining):
            return None
        same = (ticket for ticket in tickets if ticket.left in (self.own_amount, self.compute_excess(cache)))
        return next(same, tickets[0] if tickets and (self.compute_excess(cache) or not account.dues) else None)

    def build_command(self, cache: PayerCache, *, is_another: bool) -> RecordPayment:
        """Build the command that records the payment; payer and date must be set. Raises ``ValidationError``."""
        assert self.payer is not None
        assert self.paid_on is not None
        parts: dict[int, Decimal] = {}
        for member, part in ((self.payer, self.own_amount), *self.others):
            parts |= _split_amount(cache.get_account(member.party_id), part).parts
        is_cheque = self.method is PaymentMethod.CHEQUE
        return RecordPayment(
            party_id=self.party_id,
            payer=self.payer.name if self.party_id is None else "",
            operation=self.operation,
            paid_on=self.paid_on,
            amount=self.amount or ZERO,
            method=self.method,
            cheque_number="".join(self.number.split()) if is_cheque else "",
            bank=self.bank if is_cheque else "",
            reference=self.reference if not is_cheque or self.corrected else "",
            deposit_from=self.kept_until if is_cheque else None,
            allocation=parts,
            keep_credit=self.is_excess_kept(cache),
            owed=cache.get_account(self.party_id).owed,
            is_another=is_another,
        )

    def get_amount_hint(self, cache: PayerCache) -> FieldHint:
        """Return the hint comparing the amount with the dues, such as « Reste 300,00 € »."""
        account = cache.get_account(self.party_id)
        if self.party_id is None or not self.amount:
            return "", ""
        if not self.keeps_credit and (ticket := self.find_unpaid_ticket(cache)) and ticket.left == self.own_amount:
            return "warning", _("For a place?")
        if excess := self.compute_excess(cache):
            is_kept = self.is_excess_kept(cache)
            hint = ("ok", _("{amount} as credit")) if is_kept else ("warning", _("{amount} too much"))
            return hint[0], hint[1].format(amount=format_money(excess, cache.currency))
        if self.own_amount in (account.expected_amount, account.remaining):
            return "ok", _("What is owed")
        return "warning", _(
            "Left: {amount}", amount=format_money(account.remaining - max(self.own_amount, ZERO), cache.currency)
        )

    def get_bank_hint(self, cache: PayerCache) -> FieldHint:
        """Return a hint if the bank is that of the payer's last cheque."""
        account = cache.get_account(self.party_id)
        return ("ok", _("Same as last time")) if self.bank == account.bank != "" else ("", "")


def get_member_hint(cache: PayerCache, member: PayerChoice | None, amount: Decimal) -> FieldHint:
    """Return the hint naming the dues that an amount pays, such as « Cotisation 2027 : sera réglée »."""
    if member is None:
        return "", ""
    account = cache.get_account(member.party_id)
    if not account.dues:
        text = (
            _("No member: to be matched") if member.party_id is None else format_no_dues_reason(cache, member.party_id)
        )
        return "warning", text
    parts = _split_amount(account, amount).parts or account.expected
    years = format_list(list(dict.fromkeys(account.labels[due_id] for due_id in parts)))
    owed = sum((due.balance for due in account.dues if due.id in parts), ZERO)
    if amount == owed:
        return "ok", _("Dues {year}: will be settled", year=years)
    return "ok", _("Dues {year}: {amount}", year=years, amount=format_money(owed, cache.currency))


def build_correction_entry(line: PaymentBatchLine, cache: PayerCache) -> BatchEntry:
    """Convert a recorded batch payment back into an entry, so that it can be corrected."""

    def build_choice(party_id: int | None, name: str) -> PayerChoice:
        text = next((format_payer_label(payer) for payer in cache.payers if payer.party_id == party_id), name)
        return PayerChoice(party_id=party_id, name=name, display_text=text)

    others: dict[PayerChoice, Decimal] = {}
    for share in line.shares:
        if share.party_id != line.party_id:
            other = build_choice(share.party_id, share.name)
            others[other] = others.get(other, ZERO) + share.amount
    return BatchEntry(
        method=line.method,
        paid_on=line.paid_on,
        payer=build_choice(line.party_id, line.name),
        amount=line.amount,
        number=line.cheque_number,
        bank=line.bank,
        reference=line.reference,
        others=tuple(others.items()),
        kept_until=line.kept_until,
        keeps_credit=bool(line.credit),
        corrected=line,
    )


def _split_amount(account: PayerAccount, amount: Decimal) -> PaymentSplit:
    return split_payment(amount, account.dues, account.expected if amount == account.expected_amount else None)


class BatchEntryRow(CardPanel):
    """Enter one payment of a batch.

    ``submitted`` carries the entry and its command once the row is cleared. ``method`` and ``paid_on`` apply to the
    whole batch and are laid out by the screen.
    """

    submitted = Signal(object, object)
    changed = Signal()
    list_requested = Signal()
    payment_requested = Signal(str)
    event_requested = Signal(int)

    def __init__(self, cache: PayerCache, screen: QWidget, today: Callable[[], date]) -> None:
        super().__init__(margins=(16, 12, 16, 8), spacing=6)
        self._cache, self._screen, self._today = cache, screen, today
        self._is_narrow, self._duplicate_number = False, ""
        self._to_confirm: BatchEntry | None = None  # possible duplicate; accepted if resubmitted unchanged
        self._double_enter_timer = make_debounce_timer(self, 0, lambda: None)  # while active, Enter is a double press
        self.method, self.paid_on = PaymentMethodSelector(stretch=False), DateEdit(DateTense.PAST, today(), today=today)
        self.method.set_value(PaymentMethod.CHEQUE)
        with_accessible_name(self.paid_on, _("Received on"), width=140)
        self.name, self.amount = BatchPayerEdit(cache, screen), MoneyEdit()
        self.number, self.bank, self.reference = SelectOnFocusEdit(), SelectOnFocusEdit(), SelectOnFocusEdit()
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
        completer = make_completer(self.banks, self, _("Banks met before"))
        completer.setCompletionMode(QCompleter.CompletionMode.InlineCompletion)
        completer.setFilterMode(Qt.MatchFlag.MatchStartsWith)
        self.bank.setCompleter(completer)
        self.record = button(pgettext("payment", "Record"), "primary", icon="check", on=self.submit)
        self.others: list[OtherMemberLine] = []
        self.later, self.strip = DeferredDepositLine(today), ResultStrip("bad")
        self.see_duplicate_link = button(
            _("See"), "link", on=lambda: self.payment_requested.emit(self._duplicate_number)
        )
        self.ticket_warning = ResultStrip("warn")
        self.to_event = button(_("Note it in the event"), "link", on=self._open_event)
        self.other_member_link = button(_("Also for another member"), "link", icon="plus", on=self.add_other_member)
        self.defer_link = button(_("To be banked later"), "link", icon="clock", on=self.defer_deposit)
        self._base_entry = BatchEntry(method=PaymentMethod.CHEQUE, paid_on=None)  # values that no control shows
        self._build()
        self.show_entry(self._base_entry)

    def _build(self) -> None:
        cap = wrap_layout(row(None, KeyCap("Return"), None, margins=(0, 2)))
        top = row(
            *((field, ALIGN_TOP) for field in self.fields.values()), align_with_fields(self.record, cap), spacing=12
        )
        for index, share in enumerate((34, 15, 13, 18, 32)):
            top.setStretch(index, share)
        self._lines, self._defer_box = column(spacing=6), wrap_layout(row(self.defer_link, KeyCap("Alt+P")))
        self._links = wrap_layout(
            column(divider_line(), row(self.other_member_link, KeyCap("Alt+A"), 8, self._defer_box, None), spacing=6)
        )
        self.strip.add_action(self.see_duplicate_link)
        self.ticket_warning.add_action(self.to_event)
        self.add(top, self.ticket_warning, self._lines, self.later, self.strip, self._links)
        for control in (*self.fields, self.later.day, self.paid_on):
            self._watch(control)
        self.amount.value_changed.connect(self._reset_keep_credit)
        self.name.chosen.connect(self._on_payer_chosen)
        self.name.dropped.connect(self._on_payer_dropped)
        self.later.closed.connect(lambda: self._close_line(self.later))
        self.method.value_changed.connect(self._on_edited)

    def _open_event(self) -> None:
        """Open the event of the unpaid ticket, clearing the row so that the money is not recorded twice."""
        entry = self.read_entry()
        if (ticket := entry.find_unpaid_ticket(self._cache)) is not None:
            if not (entry.corrected or entry.others or self._cache.get_account(entry.party_id).dues):
                self.show_entry(BatchEntry(method=entry.method, paid_on=entry.paid_on))
            self.event_requested.emit(ticket.event_id)

    def _watch(self, control: QWidget) -> None:
        assert isinstance(control, QLineEdit)
        control.installEventFilter(self)
        control.textEdited.connect(self._on_edited)

    # Content

    @property
    def is_blank(self) -> bool:
        return not self.name.text().strip()

    def reset_date(self) -> None:
        """Reset the payment date to today, unless a payment is partly entered."""
        if self.is_blank:
            self.paid_on.set_value(self._today())

    def read_entry(self) -> BatchEntry:
        """Return the current field values, as far as they can be parsed."""
        return replace(
            self._base_entry,
            method=self.method.value(),
            paid_on=self.paid_on.value(),
            payer=self.name.choice,
            amount=self.amount.value(),
            number=self.number.text().strip(),
            bank=self.bank.text().strip(),
            reference=self.reference.text().strip(),
            kept_until=self.later.day.value(),
            others=tuple((other.name.choice, other.part.value() or ZERO) for other in self.others if other.name.choice),
        )

    def show_entry(self, entry: BatchEntry) -> None:
        """Fill the row with a payment entry, possibly empty, and focus the name field."""
        self.focus(self.name)
        self.name.set_choice(entry.payer)
        self.name.selectAll()
        self._fill(entry)

    def _fill(self, entry: BatchEntry) -> None:
        self._base_entry = entry
        self.method.set_value(entry.method)
        if entry.paid_on is not None:
            self.paid_on.set_value(entry.paid_on)
        self.amount.set_value(entry.amount)
        for control, text in ((self.number, entry.number), (self.bank, entry.bank), (self.reference, entry.reference)):
            control.setText(text)
        self.later.day.set_value(entry.kept_until)
        self.later.setVisible(entry.kept_until is not None)
        for old_line in self.others[:]:
            self._remove_other_line(old_line)
        for member, part in entry.others:
            other = self._add_other_line()
            other.name.set_choice(member)
            other.part.set_value(part)
        self._on_edited()

    def focus(self, control: QLineEdit) -> None:
        """Focus a field and select its text."""
        control.setFocus()
        control.selectAll()

    def set_narrow(self, is_narrow: bool) -> None:
        """Hide the links in a narrow window to leave space for the list; their shortcuts still work."""
        self._is_narrow = is_narrow
        self.update_hints()

    def update_hints(self) -> None:
        """Update the hints under the fields, and which fields are visible, from the input and the dues."""
        cache, entry = self._cache, self.read_entry()
        is_cheque, excess = entry.method is PaymentMethod.CHEQUE, entry.compute_excess(cache)
        for control in (self.number, self.bank, self.reference):
            self.fields[control].setVisible(is_cheque != (control is self.reference))
        self._defer_box.setVisible(is_cheque)
        if not is_cheque:
            self.later.hide()
        ticket = entry.find_unpaid_ticket(cache)
        is_undecided = bool(excess) and not entry.is_excess_kept(cache)
        if is_undecided and not ticket and all(other.name.choice for other in self.others):
            self._add_other_line().setProperty("unasked", True)
        for other in self.others[:]:
            if not is_undecided and other.is_blank and other.property("unasked") and not other.name.hasFocus():
                self._remove_other_line(other)
                continue
            other.credit.setText(_("Keep {amount} as credit instead", amount=format_money(excess, cache.currency)))
            other.credit.setVisible(bool(excess) and other.name.choice is None)
            other.name_field.set_state(*get_member_hint(cache, other.name.choice, other.part.value() or ZERO))
            other.part_field.set_state("")
        self.fields[self.name].set_state(*get_member_hint(cache, entry.payer, entry.own_amount))
        self.fields[self.amount].set_state(*entry.get_amount_hint(cache))
        advice = "" if self._is_narrow else _("The money of a place is noted in its event, not here.")
        self.ticket_warning.set_result("warn", ticket.description if ticket else "", advice)
        self.fields[self.number].set_state("")
        self.fields[self.bank].set_state(*entry.get_bank_hint(cache))
        self.later.field.set_state("")
        self._links.setVisible(not self._is_narrow)
        self.record.setEnabled(not self.is_blank)
        self.record.setText(pgettext("payment", "Correct") if entry.corrected else pgettext("payment", "Record"))
        self.changed.emit()

    def resizeEvent(self, event: QResizeEvent) -> None:
        """Realign the optional lines with the fields above them."""
        super().resizeEvent(event)
        self._align_other_lines()

    def _align_other_lines(self) -> None:
        for other in self.others:
            other.name_field.setFixedWidth(self.fields[self.name].width())
            other.part_field.setFixedWidth(self.fields[self.amount].width())

    # User actions

    def add_other_member(self) -> None:
        """Add or focus a line for another member whose dues this payment covers (Alt+A)."""
        self.focus(
            (next((other for other in self.others if not other.name.choice), None) or self._add_other_line()).name
        )
        self.update_hints()

    def defer_deposit(self) -> None:
        """Show the date field that keeps this cheque off deposit slips until later (Alt+P)."""
        if self.method.value() is PaymentMethod.CHEQUE:
            self.later.show()
            self.focus(self.later.day)

    def submit(self) -> None:
        """Emit the payment and clear the row, or focus the first invalid field."""
        if (
            self.is_blank
            or (self._to_confirm is not None and self._double_enter_timer.isActive())
            or not self._validate()
        ):
            return
        entry = self.read_entry()
        try:
            command = entry.build_command(self._cache, is_another=entry == self._to_confirm)
        except UserError as error:
            self.show_error(error)
            return
        self.show_entry(BatchEntry(method=entry.method, paid_on=entry.paid_on))
        self.submitted.emit(entry, command)

    def show_error(self, error: UserError) -> None:
        """Show why the payment was not recorded; the focus stays in the name unless a field is invalid."""
        message, detail, tone = str(error), "", "bad"
        if isinstance(error, DuplicatePaymentError):
            detail, tone, self._to_confirm = (
                _("If this is another payment, Enter records it too."),
                "warn",
                self.read_entry(),
            )
            self._start_double_enter_guard()
        elif isinstance(error, ValidationError):
            key, message = next((key, str(field_error)) for key, field_error in error.errors.items())
            self.focus(self.paid_on if key == "paid_on" else self.amount if key == "amount" else self.name)
        elif isinstance(error, DuplicateChequeError):
            detail = _("Correct its number, or type the next name.")
        self._duplicate_number = (
            str(error.values.get("number", ""))
            if isinstance(error, (DuplicateChequeError, DuplicatePaymentError))
            else ""
        )
        self.strip.set_result(tone, message, detail)
        set_shown(self.see_duplicate_link, bool(self._duplicate_number))

    def _validate(self) -> bool:
        cache, entry = self._cache, self.read_entry()
        checks = [
            (self.fields[self.name], "" if entry.payer else _("Choose who pays.")),
            (self.fields[self.amount], _get_field_error(self.amount, N_("Type the amount."))),
        ]
        if entry.method is PaymentMethod.CHEQUE and entry.number and not "".join(entry.number.split()).isdecimal():
            checks.append((self.fields[self.number], _("Figures only.")))
        seen_ids = {entry.party_id}
        for other in (other for other in self.others if not other.is_blank):
            party_id, part = other.name.party_id, other.part.value() or ZERO
            is_new, left = party_id is not None and party_id not in seen_ids, cache.get_account(party_id).remaining
            seen_ids.add(party_id)
            too_much = _("Owes {amount} only.", amount=format_money(left, cache.currency)) if part > left else ""
            checks += [
                (other.name_field, "" if is_new else _("Choose another member in the list.")),
                (other.part_field, _get_field_error(other.part, N_("Type the amount.")) or too_much),
            ]
        checks.append((self.fields[self.amount], _("Less than the parts below.") if entry.own_amount < 0 else ""))
        if not self.later.isHidden():
            is_over = entry.kept_until is not None and entry.kept_until <= self._today()
            problem = _get_field_error(self.later.day, N_("Type the day that is agreed, or take this line away."))
            checks.append((self.later.field, problem or (_("Type a day to come.") if is_over else "")))
        for checked_field, problem in checks:
            if problem:
                assert isinstance(checked_field.control, QLineEdit)
                self.focus(checked_field.control)
                checked_field.set_state("error", problem)
                return False
        if problem := _get_field_error(self.paid_on, N_("Type the day on which it was received.")):
            self.show_error(ValidationError({"paid_on": UserError("{text}", text=problem)}))
        elif entry.compute_excess(cache) and not entry.is_excess_kept(cache):
            self.add_other_member()
        else:
            return True
        return False

    def _on_payer_chosen(self) -> None:
        """Prefill the expected amount and the last bank of the chosen payer."""
        account = self._cache.get_account(self.name.party_id)
        if not self.amount.text():
            self.amount.set_value(account.expected_amount or None)
        if not self.bank.text():
            self.bank.setText(account.bank)
        self._on_edited()
        self.focus(self._get_next_field(self.amount) if self.amount.text() else self.amount)
        self._start_double_enter_guard()

    def _on_payer_dropped(self) -> None:
        """Clear the row when another name is typed, unless a payment is being corrected."""
        if self._base_entry.corrected is None:
            self._fill(BatchEntry(method=self.method.value(), paid_on=None))

    def _on_other_member_chosen(self, other: OtherMemberLine) -> None:
        """Give the excess to the other member; without excess, add its dues to a suggested amount."""
        other.part.set_value(None)
        entry, account = self.read_entry(), self._cache.get_account(other.name.party_id)
        payer_account = self._cache.get_account(entry.party_id)
        spare = entry.own_amount - payer_account.expected_amount
        if spare <= 0 and entry.own_amount == payer_account.expected_amount:
            self.amount.set_value((entry.amount or ZERO) + account.expected_amount or None)
        other.part.set_value((min(spare, account.remaining) if spare > 0 else account.expected_amount) or None)
        self._on_edited()
        self.focus(other.part)

    def _keep_credit(self, other: OtherMemberLine) -> None:
        self._base_entry = replace(self._base_entry, keeps_credit=True)
        self._close_line(other)

    def _reset_keep_credit(self) -> None:
        """Reset the choice to keep credit, which applied to the previous amount."""
        self._base_entry = replace(self._base_entry, keeps_credit=False)

    def _add_other_line(self) -> OtherMemberLine:
        other = OtherMemberLine(self._cache, self._screen, self.name)
        before: QWidget = self.others[-1].credit if self.others else self.record
        self.others.append(other)
        self._lines.addWidget(other)
        other.show()
        set_tab_order(self, (before, other.name, other.part, other.remove, other.credit))
        self._watch(other.name)
        self._watch(other.part)
        other.name.chosen.connect(lambda: self._on_other_member_chosen(other))
        other.closed.connect(lambda: self._close_line(other))
        other.credit_requested.connect(lambda: self._keep_credit(other))
        self._align_other_lines()
        return other

    def _close_line(self, part: OtherMemberLine | DeferredDepositLine) -> None:
        self.focus(self._get_next_field(self.amount))
        if isinstance(part, DeferredDepositLine):
            part.day.set_value(None)
            part.hide()
        else:
            self._remove_other_line(part)
        self._on_edited()

    def _remove_other_line(self, other: OtherMemberLine) -> None:
        self.others.remove(other)
        other.hide()
        other.deleteLater()

    def _on_edited(self) -> None:
        self._to_confirm = None
        self.strip.set_result("bad", "")
        self.update_hints()

    def _start_double_enter_guard(self) -> None:
        self._double_enter_timer.start(QGuiApplication.styleHints().mouseDoubleClickInterval())

    def _get_next_field(self, control: QObject) -> QLineEdit:
        if control is self.paid_on:
            return self.name
        return self.number if self.method.value() is PaymentMethod.CHEQUE else self.reference

    def eventFilter(self, watched: QObject, event: QEvent) -> bool:
        """Advance the entry on Enter, and move to the list on Down from a blank row's name field."""
        if event.type() != QEvent.Type.KeyPress or not isinstance(event, QKeyEvent):
            return False
        if event.key() == Qt.Key.Key_Down and watched is self.name and self.is_blank:
            self.list_requested.emit()
            return True
        if event.key() not in (Qt.Key.Key_Return, Qt.Key.Key_Enter):
            return False
        if not event.isAutoRepeat():
            self._on_enter(watched, is_forced=is_submit_key(event))
        return True

    def _on_enter(self, control: QObject, *, is_forced: bool) -> None:
        if isinstance(control, BatchPayerEdit) and control.choice is None and not (is_forced and not control.text()):
            if not control.accept_suggestion():
                control.update_suggestions()
        elif is_forced or self._to_confirm is not None:
            self.submit()
        elif control in (self.name, self.amount, self.paid_on):
            self.focus(self._get_next_field(control))
        elif not (control is self.number and not self.number.text() and self._double_enter_timer.isActive()):
            self.submit()


def _get_field_error(control: MoneyEdit | DateEdit, missing: str) -> str:
    """Return the error text of a date or amount field, or an empty string; amounts must be positive."""
    try:
        value = control.checked_value()
    except UserError as error:
        return str(error)
    return "" if isinstance(value, date) or (value is not None and value > 0) else _(missing)
