"""Provide the row of fields in which each payment of a batch is entered: name, Enter, number, Enter."""

from __future__ import annotations

from collections.abc import Callable, Mapping
from dataclasses import dataclass, field, replace
from datetime import date
from decimal import Decimal
from uuid import uuid4

from PySide6.QtCore import QEvent, QObject, QStringListModel, Qt, Signal
from PySide6.QtGui import QGuiApplication, QKeyEvent, QResizeEvent
from PySide6.QtWidgets import QCheckBox, QCompleter, QLineEdit, QWidget

from secretariat.core.date_parsing_and_holidays import DateTense
from secretariat.core.errors import DuplicatePaymentError, UserError, ValidationError
from secretariat.core.i18n import N_, _, pgettext
from secretariat.core.locale_formatting import format_list, format_money
from secretariat.core.money import get_currency
from secretariat.features.dues.commands import RecordPayment
from secretariat.features.dues.rows.deposit_slips_and_batches import PayerAccount, PaymentBatchLine
from secretariat.features.dues.rules import Charge, PaymentSplit, split_payment
from secretariat.features.dues.ui.payment_batch_payer_field import (
    BatchPayerEdit,
    PayerCache,
    PayerChoice,
    format_account_debts,
    format_no_dues_reason,
)
from secretariat.features.dues.ui.payment_entry_panel import (
    PaymentAccountComboBox,
    PaymentMethodSelector,
    is_likely_typo,
)
from secretariat.features.ledger.duplicates import DuplicateChequeError
from secretariat.features.ledger.rules import ZERO, CategoryKey, CategoryKind, PaymentMethod
from secretariat.features.ledger.ui.shared.pickers import CategoryComboBox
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
    """Enter another member and its part of a payment, or keep the excess as credit or as a gift instead."""

    closed = Signal()
    credit_requested = Signal()
    gift_requested = Signal()

    def __init__(self, cache: PayerCache, screen: QWidget, payer: BatchPayerEdit) -> None:
        super().__init__()
        self.name, self.part = BatchPayerEdit(cache, screen, payer), MoneyEdit(currency=get_currency(cache.currency))
        self.name_field, self.part_field = FieldRow(_("Also pays for"), self.name), FieldRow(_("Its part"), self.part)
        self.credit = button("", "link", on=self.credit_requested.emit)
        self.gift = button(_("The rest is a gift"), "link", on=self.gift_requested.emit)
        self.remove = icon_button("x", _("Remove this line"), on=self.closed.emit)
        rest = align_with_fields(wrap_layout(row(self.remove, self.credit, self.gift, None)))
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


class OtherIncomeLine(QWidget):
    """Choose the category, by default gifts, of what a payment brings beyond its payer's debts."""

    closed = Signal()

    def __init__(self) -> None:
        super().__init__()
        self.category, self.is_whole = CategoryComboBox(), QCheckBox(_("The whole amount (no dues paid)"))
        self.field = FieldRow(_("Category"), self.category)
        self.field.setFixedWidth(280)
        self.remove = icon_button("x", _("Remove this line"), on=self.closed.emit)
        rest = align_with_fields(wrap_layout(row(self.remove, self.is_whole, None)))
        self.setLayout(row((self.field, ALIGN_TOP), (rest, 1), spacing=12))


FieldHint = tuple[str, str]
"""The (state, text) shown under a field."""


@dataclass(frozen=True, slots=True, kw_only=True)
class BatchEntry:
    """Hold the values of the entry row; ``others`` are the other members paid for, each with an amount.

    What the payer does not owe goes to ``category_id``, if set; with ``is_whole``, none of the payer's debts is paid.
    ``first_id`` names a debt to pay before the others.
    """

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
    category_id: int | None = None
    is_whole: bool = False
    first_id: int | None = None
    account_id: int | None = None
    operation: str = field(default_factory=lambda: uuid4().hex)
    corrected: PaymentBatchLine | None = None

    @property
    def party_id(self) -> int | None:
        return self.payer.party_id if self.payer is not None else None

    @property
    def own_amount(self) -> Decimal:
        """Return the amount left for the payer after the other members' parts."""
        return (self.amount or ZERO) - sum((part for _member, part in self.others), ZERO)

    def split_own_amount(self, cache: PayerCache) -> PaymentSplit:
        """Split the payer's part among the payer's debts."""
        account, amount = cache.get_account(self.payer), max(self.own_amount, ZERO)
        if self.is_whole:
            return PaymentSplit(parts={}, rest=amount)
        first = {due.id: min(due.balance, amount) for due in account.dues if due.id == self.first_id and amount}
        if not first:
            return _split_amount(account, amount)
        rest = split_payment(amount - sum(first.values()), (due for due in account.dues if due.id not in first))
        return PaymentSplit(parts={**first, **rest.parts}, rest=rest.rest)

    def compute_excess(self, cache: PayerCache) -> Decimal:
        """Return the amount that goes to no debt and no category; zero for an unknown payer, who is matched later."""
        is_known = self.party_id is not None or cache.get_account(self.payer).dues
        return self.split_own_amount(cache).rest if is_known and self.category_id is None else ZERO

    def is_excess_kept(self, cache: PayerCache) -> bool:
        """Return whether the excess becomes a credit.

        The user must choose this if the excess may be a typo, a gift or another member's dues.
        """
        excess = self.compute_excess(cache)
        return self.keeps_credit or (
            bool(excess)
            and not is_likely_typo(self.own_amount, excess)
            and all(account.remaining != excess for account in (cache.accounts or {}).values())
        )

    def list_unpaid_others(self, cache: PayerCache) -> list[Charge]:
        """List the payer's places, sales and dues of earlier seasons to which nothing of this payment goes."""
        parts = self.split_own_amount(cache).parts if self.amount and not self.is_whole else None
        debts = cache.get_account(self.payer).dues
        if parts is None:
            return []
        paid_year = max((debt.year for debt in debts if debt.is_due and debt.id in parts), default=0)
        return [debt for debt in debts if debt.id not in parts and (not debt.is_due or debt.year < paid_year)]

    def build_command(self, cache: PayerCache, *, is_another: bool) -> RecordPayment:
        """Build the command that records the payment; payer and date must be set. Raises ``ValidationError``."""
        assert self.payer is not None
        assert self.paid_on is not None
        parts = dict(self.split_own_amount(cache).parts)
        for member, part in self.others:
            parts |= _split_amount(cache.get_account(member), part).parts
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
            rest_category=self.category_id,
            account_id=self.account_id,
            owed=cache.get_account(self.payer).owed,
            is_another=is_another,
        )

    def get_amount_hint(self, cache: PayerCache) -> FieldHint:
        """Return the hint comparing the amount with the dues, such as « Reste 300,00 € »."""
        account, split = cache.get_account(self.payer), self.split_own_amount(cache)
        if not self.amount or not (self.party_id or account.dues) or (self.category_id and not split.parts):
            return "", ""
        if excess := self.compute_excess(cache):
            is_kept = self.is_excess_kept(cache)
            hint = ("ok", _("{amount} as credit")) if is_kept else ("warning", _("{amount} too much"))
            return hint[0], hint[1].format(amount=format_money(excess, cache.currency))
        # A payment for a place says nothing of the dues, and the reverse.
        is_for_dues = not split.parts or any(due.is_due for due in account.dues if due.id in split.parts)
        concerned = (due for due in account.dues if due.id in split.parts or (due.is_due and is_for_dues))
        left = sum((due.balance - split.parts.get(due.id, ZERO) for due in concerned), ZERO)
        if not left or self.own_amount == account.expected_amount:
            return "ok", "" if split.rest else _("What is owed")
        return "warning", _("Left: {amount}", amount=format_money(left, cache.currency))

    def get_bank_hint(self, cache: PayerCache) -> FieldHint:
        """Return a hint if the bank is that of the payer's last cheque."""
        account = cache.get_account(self.payer)
        return ("ok", _("Same as last time")) if self.bank == account.bank != "" else ("", "")


def get_member_hint(cache: PayerCache, member: PayerChoice | None, parts: Mapping[int, Decimal]) -> FieldHint:
    """Return the hint naming the debts that amounts by id pay, such as « Cotisation 2027 : sera réglée »."""
    if member is None:
        return "", ""
    account = cache.get_account(member)
    if not account.dues:
        return "warning", _("Member to identify later") if member.party_id is None else format_no_dues_reason(account)
    paid = [due for due in account.dues if due.id in (parts or account.expected)]
    owed = sum((due.balance for due in paid), ZERO)
    amount = format_money(owed, cache.currency)
    if not all(due.is_due for due in paid):
        names = format_account_debts(account, {due.id for due in paid})
        return "ok", _("{name}: {amount}", name=names, amount=amount)
    years = format_list(list(dict.fromkeys(account.labels[due.id] for due in paid)))
    if sum(parts.values()) == owed:
        return "ok", _("Dues {year}: will be settled", year=years)
    return "ok", _("Dues {year}: {amount}", year=years, amount=amount)


def can_correct_in_row(line: PaymentBatchLine) -> bool:
    """Return whether the row can hold a payment, which it cannot with several categories or with an event."""
    incomes = [share for share in line.shares if share.category_id]
    return len(incomes) < 2 and not any(share.event_id for share in incomes)


def build_correction_entry(line: PaymentBatchLine, cache: PayerCache) -> BatchEntry:
    """Convert a recorded batch payment back into an entry, so that it can be corrected."""
    others: dict[PayerChoice, Decimal] = {}
    own = []
    for share in (share for share in line.shares if share.receivable_id):
        if share.party_id in (line.party_id, None):
            own.append(share)
        else:
            other = cache.build_choice(share.party_id, share.name)
            others[other] = others.get(other, ZERO) + share.part.amount
    category_id = next((share.category_id for share in line.shares if share.category_id), None)
    return BatchEntry(
        method=line.method,
        paid_on=line.paid_on,
        payer=cache.build_choice(line.party_id, line.name),
        amount=line.amount,
        number=line.cheque_number,
        bank=line.bank,
        reference=line.reference,
        others=tuple(others.items()),
        kept_until=line.kept_until,
        keeps_credit=bool(line.credit),
        category_id=category_id,
        is_whole=category_id is not None and not own,
        first_id=next((share.receivable_id for share in sorted(own, key=lambda share: share.part.is_due)), None),
        account_id=None if line.method is PaymentMethod.CHEQUE else line.account_id,
        corrected=line,
    )


def _split_amount(account: PayerAccount, amount: Decimal) -> PaymentSplit:
    """Split an amount as expected, or else to a debt of exactly that amount, or else to the expected dues first."""
    if amount == account.expected_amount:
        return split_payment(amount, account.dues, account.expected)
    exact_ids = {debt.id for debt in account.dues if debt.balance == amount}
    first_ids = (exact_ids & account.expected.keys()) or exact_ids or account.expected
    return split_payment(amount, account.dues, first_ids=first_ids)


class BatchEntryRow(CardPanel):
    """Enter one payment of a batch.

    ``submitted`` carries the entry and its command once the row is cleared. ``method`` and ``paid_on`` apply to the
    whole batch and are laid out by the screen.
    """

    submitted = Signal(object, object)
    changed = Signal()
    list_requested = Signal()
    payment_requested = Signal(str)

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
                (self.name, _("Paid by")),
                (self.amount, pgettext("payment", "Amount")),
                (self.number, _("Cheque n°")),
                (self.bank, _("Bank")),
                (self.reference, _("Reference")),
            )
        }
        self.banks = QStringListModel(self)
        completer = make_completer(self.banks, self, _("Banks entered before"))
        completer.setCompletionMode(QCompleter.CompletionMode.InlineCompletion)
        completer.setFilterMode(Qt.MatchFlag.MatchStartsWith)
        self.bank.setCompleter(completer)
        self.record = button(pgettext("payment", "Record"), "primary", icon="check", on=self.submit)
        self.others: list[OtherMemberLine] = []
        self.later, self.strip = DeferredDepositLine(today), ResultStrip("bad")
        self.see_duplicate_link = button(
            _("See"), "link", on=lambda: self.payment_requested.emit(self._duplicate_number)
        )
        self.account, self.income, self.also_owed = PaymentAccountComboBox(), OtherIncomeLine(), ResultStrip("info")
        self.add_owed_link = button(_("Add to this payment"), "link", on=self._add_other_debts)
        self.income_link = button(_("Gift or other income"), "link", icon="plus", on=self.add_income)
        self.other_member_link = button(_("Also for another member"), "link", icon="plus", on=self.add_other_member)
        self.defer_link = button(_("To be banked later"), "link", icon="clock", on=self.defer_deposit)
        self._base_entry = BatchEntry(method=PaymentMethod.CHEQUE, paid_on=None)  # values that no control shows
        self._build()
        self.show_entry(self._base_entry)

    def _build(self) -> None:
        cap = wrap_layout(row(None, KeyCap("Return"), None, margins=(0, 2)))
        self._account_field = FieldRow(_("Account"), self.account)
        fields = (*self.fields.values(), self._account_field)
        top = row(*((field, ALIGN_TOP) for field in fields), align_with_fields(self.record, cap), spacing=12)
        for index, share in enumerate((34, 15, 13, 18, 32, 24)):
            top.setStretch(index, share)
        self._lines, self._defer_box = column(spacing=6), wrap_layout(row(self.defer_link, KeyCap("Alt+P")))
        self._links = wrap_layout(
            column(
                divider_line(),
                row(
                    self.other_member_link,
                    KeyCap("Alt+A"),
                    8,
                    self.income_link,
                    KeyCap("Alt+D"),
                    8,
                    self._defer_box,
                    None,
                ),
                spacing=6,
            )
        )
        self.strip.add_action(self.see_duplicate_link)
        self.also_owed.add_action(self.add_owed_link)
        self.income.closed.connect(lambda: self._close_line(self.income))
        self.income.category.activated.connect(self._on_edited)
        self.income.is_whole.clicked.connect(self._on_edited)
        for other_control in (self.income.category, self.income.is_whole, self.account):
            other_control.installEventFilter(self)
        self.add(top, self.also_owed, self._lines, self.income, self.later, self.strip, self._links)
        for control in (*self.fields, self.later.day, self.paid_on):
            self._watch(control)
        self.amount.value_changed.connect(self._reset_keep_credit)
        self.name.chosen.connect(self._on_payer_chosen)
        self.name.dropped.connect(self._on_payer_dropped)
        self.later.closed.connect(lambda: self._close_line(self.later))
        self.method.value_changed.connect(self._on_edited)

    def _add_other_debts(self) -> None:
        """Raise the amount so that it also pays the payer's other debts."""
        entry = self.read_entry()
        unpaid = (debt.balance for debt in entry.list_unpaid_others(self._cache))
        self.amount.set_value(sum(unpaid, entry.amount or ZERO))
        self.focus(self._get_next_field(self.amount))
        self._on_edited()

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
            category_id=None if self.income.isHidden() else self.income.category.value(),
            is_whole=not self.income.isHidden() and self.income.is_whole.isChecked(),
            account_id=None if self.method.value() is PaymentMethod.CHEQUE else self.account.value(),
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
        self._show_income(entry.category_id)
        self.income.is_whole.setChecked(entry.is_whole)
        self._update_accounts()
        if entry.account_id is not None:
            self.account.set_value(entry.account_id)
        for old_line in self.others[:]:
            self._remove_other_line(old_line)
        for member, part in entry.others:
            other = self._add_other_line()
            other.name.set_choice(member)
            other.part.set_value(part)
        self._on_edited()

    def _show_income(self, category_id: int | None) -> None:
        self.income.setVisible(category_id is not None)
        if category_id is not None:
            self.income.category.set_categories(self._cache.destinations.categories, CategoryKind.INCOME, category_id)

    def _update_accounts(self) -> None:
        self.account.offer(self._cache.destinations, self.method.value())
        self._account_field.setVisible(self.account.count() > 1)

    def focus(self, control: QWidget) -> None:
        """Focus a field and select its text."""
        control.setFocus()
        if isinstance(control, QLineEdit):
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
        self._update_accounts()
        is_undecided = bool(excess) and not entry.is_excess_kept(cache)
        if is_undecided and all(other.name.choice for other in self.others):
            self._add_other_line().setProperty("unasked", True)
        for other in self.others[:]:
            if not is_undecided and other.is_blank and other.property("unasked") and not other.name.hasFocus():
                self._remove_other_line(other)
                continue
            other.credit.setText(_("Keep {amount} as credit instead", amount=format_money(excess, cache.currency)))
            other.credit.setVisible(bool(excess) and other.name.choice is None)
            other.gift.setVisible(not other.credit.isHidden())
            parts = _split_amount(cache.get_account(other.name.choice), other.part.value() or ZERO).parts
            other.name_field.set_state(*get_member_hint(cache, other.name.choice, parts))
            other.part_field.set_state("")
        split = entry.split_own_amount(cache)
        is_income_only = entry.category_id is not None and not split.parts
        self.fields[self.name].set_state(*get_member_hint(cache, None if is_income_only else entry.payer, split.parts))
        self.income.field.set_state("ok" if split.rest else "", format_money(split.rest, cache.currency))
        self.income.is_whole.setVisible(bool(cache.get_account(entry.payer).dues))
        self.fields[self.amount].set_state(*entry.get_amount_hint(cache))
        unpaid = entry.list_unpaid_others(cache)
        also_owed = _(
            "Also owes {amount}: {names}",
            amount=format_money(sum((debt.balance for debt in unpaid), ZERO), cache.currency),
            names=format_account_debts(cache.get_account(entry.payer), {debt.id for debt in unpaid}),
        )
        self.also_owed.set_result("info", also_owed if unpaid else "")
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

    def add_income(self) -> None:
        """Make a gift of what the payer does not owe, and show the line that can change this (Alt+D)."""
        if self.income.isHidden():
            categories = self._cache.destinations.categories
            self._show_income(next((row.id for row in categories if row.key is CategoryKey.GIFTS), None))
            if not self.is_blank:
                self.focus(self._get_next_field(self.amount) if self.amount.text() else self.amount)
            self._on_edited()
        else:
            self.income.category.setFocus()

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
                _("If this is another payment, press Enter to record it."),
                "warn",
                self.read_entry(),
            )
            self._start_double_enter_guard()
        elif isinstance(error, ValidationError):
            key, message = next((key, str(field_error)) for key, field_error in error.errors.items())
            self.focus(self.paid_on if key == "paid_on" else self.amount if key == "amount" else self.name)
        elif isinstance(error, DuplicateChequeError):
            detail = _("Correct the cheque number, or type the next name.")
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
            (self.fields[self.name], "" if entry.payer else _("Choose the member who paid.")),
            (self.fields[self.amount], _get_field_error(self.amount, N_("Enter the amount."))),
        ]
        if entry.method is PaymentMethod.CHEQUE and entry.number and not "".join(entry.number.split()).isdecimal():
            checks.append((self.fields[self.number], _("Enter digits only.")))
        seen_ids = {entry.party_id}
        for other in (other for other in self.others if not other.is_blank):
            party_id, part = other.name.party_id, other.part.value() or ZERO
            is_new, left = (
                party_id is not None and party_id not in seen_ids,
                cache.get_account(other.name.choice).remaining,
            )
            seen_ids.add(party_id)
            too_much = (
                _("This member owes only {amount}.", amount=format_money(left, cache.currency)) if part > left else ""
            )
            checks += [
                (other.name_field, "" if is_new else _("Choose another member in the list.")),
                (other.part_field, _get_field_error(other.part, N_("Enter the amount.")) or too_much),
            ]
        checks.append(
            (
                self.fields[self.amount],
                _("This amount is less than the total of the parts below.") if entry.own_amount < 0 else "",
            )
        )
        if not self.income.isHidden() and entry.category_id is None:
            checks.append((self.income.field, _("Choose a category.")))
        elif entry.category_id is not None and not entry.split_own_amount(cache).rest:
            checks.append((self.income.field, _("Nothing is left over. Raise the amount, or tick “The whole amount”.")))
        if not self.later.isHidden():
            is_over = entry.kept_until is not None and entry.kept_until <= self._today()
            problem = _get_field_error(self.later.day, N_("Enter the agreed date, or remove this line."))
            checks.append((self.later.field, problem or (_("Enter a future date.") if is_over else "")))
        for checked_field, problem in checks:
            if problem:
                self.focus(checked_field.control)
                checked_field.set_state("error", problem)
                return False
        if problem := _get_field_error(self.paid_on, N_("Enter the date it was received.")):
            self.show_error(ValidationError({"paid_on": UserError("{text}", text=problem)}))
        elif entry.compute_excess(cache) and not entry.is_excess_kept(cache):
            self.add_other_member()
        else:
            return True
        return False

    def _on_payer_chosen(self) -> None:
        """Prefill the expected amount and the last bank of the chosen payer."""
        account = self._cache.get_account(self.name.choice)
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
        entry, account = self.read_entry(), self._cache.get_account(other.name.choice)
        payer_account = self._cache.get_account(entry.payer)
        spare = entry.own_amount - payer_account.expected_amount
        if spare <= 0 and entry.own_amount == payer_account.expected_amount:
            self.amount.set_value((entry.amount or ZERO) + account.expected_amount or None)
        other.part.set_value((min(spare, account.remaining) if spare > 0 else account.expected_amount) or None)
        self._on_edited()
        self.focus(other.part)

    def _keep_credit(self, other: OtherMemberLine) -> None:
        self._base_entry = replace(self._base_entry, keeps_credit=True)
        self._close_line(other)

    def _give_rest(self, other: OtherMemberLine) -> None:
        self.add_income()
        if other in self.others:
            self._close_line(other)

    def _reset_keep_credit(self) -> None:
        """Reset the choice to keep credit, which applied to the previous amount."""
        self._base_entry = replace(self._base_entry, keeps_credit=False)

    def _add_other_line(self) -> OtherMemberLine:
        other = OtherMemberLine(self._cache, self._screen, self.name)
        before: QWidget = self.others[-1].gift if self.others else self.record
        self.others.append(other)
        self._lines.addWidget(other)
        other.show()
        set_tab_order(self, (before, other.name, other.part, other.remove, other.credit, other.gift))
        self._watch(other.name)
        self._watch(other.part)
        other.name.chosen.connect(lambda: self._on_other_member_chosen(other))
        other.closed.connect(lambda: self._close_line(other))
        other.credit_requested.connect(lambda: self._keep_credit(other))
        other.gift_requested.connect(lambda: self._give_rest(other))
        self._align_other_lines()
        return other

    def _close_line(self, part: OtherMemberLine | DeferredDepositLine | OtherIncomeLine) -> None:
        self.focus(self._get_next_field(self.amount))
        if isinstance(part, DeferredDepositLine):
            part.day.set_value(None)
            part.hide()
        elif isinstance(part, OtherIncomeLine):
            part.is_whole.setChecked(False)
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
