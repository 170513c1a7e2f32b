"""Provide the one form in which money received is entered: name, Enter, number, Enter."""

from __future__ import annotations

from collections.abc import Callable, Iterator, Mapping, Sequence
from dataclasses import replace
from datetime import date
from decimal import Decimal
from functools import partial
from itertools import pairwise
from pathlib import Path

from PySide6.QtCore import QEvent, QObject, QStringListModel, Qt, Signal
from PySide6.QtGui import QGuiApplication, QKeyEvent, QKeySequence, QResizeEvent, QShortcut
from PySide6.QtWidgets import QCompleter, QLineEdit, QWidget

from secretariat.core.date_parsing import DateTense
from secretariat.core.errors import DuplicatePaymentError, UserError, ValidationError
from secretariat.core.i18n import N_, _, pgettext
from secretariat.core.locale_formatting import format_list, format_money
from secretariat.core.money import get_currency
from secretariat.core.roles import Permission
from secretariat.core.tones import Tone
from secretariat.features.dues.commands import Cheque
from secretariat.features.dues.rows.payment_entry import PayerAccount, PayerKey, PaymentDestinations
from secretariat.features.dues.rows.payments import PaymentDraft
from secretariat.features.dues.rules.payer_names import is_relative_name
from secretariat.features.dues.ui.debt_checklist import DebtChecklist
from secretariat.features.dues.ui.payer_cache import PayerCache, format_account_debts
from secretariat.features.dues.ui.payer_field import PayerNameEdit
from secretariat.features.dues.ui.payment_account_choice import PaymentAccountComboBox
from secretariat.features.dues.ui.payment_entry import PaymentEntry, split_account_amount
from secretariat.features.dues.ui.payment_form_checks import (
    FieldCheck,
    check_cheque_lines,
    check_deposit_date,
    check_income_line,
    check_other_members,
    get_cheque_number_error,
    get_field_error,
)
from secretariat.features.dues.ui.payment_form_cheques import ChequeLine, ChequeList
from secretariat.features.dues.ui.payment_form_lines import (
    ALIGN_TOP,
    DeferredDepositLine,
    OtherIncomeLine,
    OtherMemberLine,
    align_with_fields,
)
from secretariat.features.dues.ui.payment_hints import (
    get_amount_hint,
    get_bank_hint,
    get_income_hint,
    get_member_hint,
    get_payer_hint,
)
from secretariat.features.ledger.duplicates import DuplicateChequeError
from secretariat.features.ledger.rules.kinds import ZERO, CategoryKey, PaymentMethod
from secretariat.features.ledger.ui.shared.payment_means_picker import PaymentMeansPicker
from secretariat.features.members.rows import PayerRow
from secretariat.ui.context import UiContext
from secretariat.ui.debounce import make_debounce_timer
from secretariat.ui.live_query import LiveQuery
from secretariat.ui.widgets.autocomplete import make_completer
from secretariat.ui.widgets.basic_controls import (
    KeyCap,
    button,
    column,
    divider_line,
    row,
    set_shown,
    with_accessible_name,
    wrap_layout,
)
from secretariat.ui.widgets.date_time_fields import DateEdit
from secretariat.ui.widgets.field_row import FieldRow
from secretariat.ui.widgets.form_to_command import is_submit_key
from secretariat.ui.widgets.layout_containers import CardPanel
from secretariat.ui.widgets.result_strip import ResultStrip
from secretariat.ui.widgets.tab_key_navigation import set_tab_order
from secretariat.ui.widgets.value_edits import MoneyEdit, SelectOnFocusEdit


class PaymentForm(CardPanel):
    """Enter one payment, in a dialog or as the row of a batch.

    ``submitted`` carries the entry and its command. The ``screen`` saves it, and lays out ``method`` and ``paid_on``.
    """

    submitted = Signal(object, object)
    free_renewal_submitted = Signal()  # there is no money, so no payment to submit
    changed = Signal()
    season_changed = Signal()
    list_requested = Signal()
    payment_requested = Signal(str)

    def __init__(self, context: UiContext, screen: QWidget) -> None:
        super().__init__(margins=(16, 12, 16, 8), spacing=6)
        self.cache = PayerCache()
        self._context = context
        self._screen = screen
        self._today = context.today

        self._excluded_payment_id: int | None = None
        self._suggested_amount: Decimal | None = None
        self.keeps_input = False  # whether the other fields stay when another name is typed
        self._always_offers_payer = False  # or else only for a child, to keep a batch's row short
        self._is_narrow = False
        self._is_changing_season = False
        self._duplicate_number = ""
        self._to_confirm: PaymentEntry | None = None  # possible duplicate; accepted if resubmitted unchanged
        self._is_excess_announced = False
        self._double_enter_timer = make_debounce_timer(self, 0, lambda: None)  # while active, Enter is a double press
        self._base_entry = PaymentEntry(method=PaymentMethod.CHEQUE, paid_on=None)  # values that no control shows

        self._create_fields()
        self._create_optional_lines()
        self._lay_out()
        self._connect()
        self.show_entry(self._base_entry)
        self._start_queries()

    def _create_fields(self) -> None:
        self.method = PaymentMeansPicker(self._context, stretch=False)
        self.paid_on = DateEdit(DateTense.PAST, self._today(), today=self._today)
        self.method.set_value(PaymentMethod.CHEQUE)
        with_accessible_name(self.paid_on, _("Received on"), width=140)

        self.name = PayerNameEdit(self.cache, self._screen)
        self.amount = MoneyEdit()
        self.number = SelectOnFocusEdit()
        self.bank = SelectOnFocusEdit()
        self.reference = SelectOnFocusEdit()
        self.fields: dict[QWidget, FieldRow] = {
            self.name: FieldRow(_("Member"), self.name),
            self.amount: FieldRow(pgettext("payment", "Amount"), self.amount),
            self.number: FieldRow(_("Cheque no."), self.number),
            self.bank: FieldRow(_("Bank"), self.bank),
            self.reference: FieldRow(_("Reference"), self.reference),
        }

        self.payer_name = SelectOnFocusEdit()
        self.payer_field = FieldRow(_("Payer’s name"), self.payer_name)
        self.payer_field.setMaximumWidth(340)

        self.banks = QStringListModel(self)
        completer = make_completer(self.banks, self, _("Banks entered before"))
        completer.setCompletionMode(QCompleter.CompletionMode.InlineCompletion)
        completer.setFilterMode(Qt.MatchFlag.MatchStartsWith)
        self.bank.setCompleter(completer)

        self.account = PaymentAccountComboBox()
        self._account_field = FieldRow(_("Account"), self.account)
        self.record = button(pgettext("payment", "Record"), "primary", icon="check", on=self.submit)

    def _create_optional_lines(self) -> None:
        """Create the lines and the notices under the fields, and the links that open or act on them."""
        self.others: list[OtherMemberLine] = []
        self.later = DeferredDepositLine(self._get_reception_date)
        self.income = OtherIncomeLine(self._context)
        self.debts = DebtChecklist()
        self.cheques = ChequeList(self.cache, self._get_reception_date)

        self.strip = ResultStrip("bad")
        self.see_duplicate_link = button(
            _("See"), "link", on=lambda: self.payment_requested.emit(self._duplicate_number)
        )
        self.also_owed = ResultStrip("info")
        self.add_owed_link = button(_("Add to this payment"), "link", on=self._add_other_debts)
        self.only_owed_link = button(_("Pay only this"), "link", on=self._pay_only_other_debts)
        self.household = ResultStrip("info")
        self.add_household_link = button(_("Add to this payment"), "link", on=self._add_housemates)

        self.cheques_link = button(_("Several cheques"), "link", icon="plus", on=self.add_cheque)
        self.income_link = button(_("Gift or other income"), "link", icon="plus", on=self.add_income)
        self.other_member_link = button(_("Also for another member"), "link", icon="plus", on=self.add_other_member)
        self.defer_link = button(_("To be banked later"), "link", icon="clock", on=self.defer_deposit)

    def _lay_out(self) -> None:
        cap = wrap_layout(row(None, KeyCap("Return"), None, margins=(0, 2)))
        self.record_box = align_with_fields(self.record, cap)
        stretches = {
            self.fields[self.name]: 34,
            self.fields[self.amount]: 15,
            self.fields[self.number]: 13,
            self.fields[self.bank]: 18,
            self.fields[self.reference]: 32,
            self._account_field: 24,
        }
        top = row(*((field, ALIGN_TOP) for field in stretches), self.record_box, spacing=12)
        for index, stretch in enumerate(stretches.values()):
            top.setStretch(index, stretch)

        self._lines = column(spacing=6)
        links = row(self.other_member_link, self.income_link, self.defer_link, self.cheques_link, None)
        self._links = wrap_layout(column(divider_line(), links, spacing=6))
        self.household.add_action(self.add_household_link)
        self.strip.add_action(self.see_duplicate_link)
        self.see_duplicate_link.hide()
        self.also_owed.add_action(self.only_owed_link)
        self.also_owed.add_action(self.add_owed_link)

        self.add(top, self.payer_field, self.debts, self.also_owed, self.household, self._lines, self.income)
        self.add(self.later, self.cheques, self.strip, self._links)

    def _connect(self) -> None:
        self._add_shortcut("Alt+A", self.other_member_link, self.add_other_member)
        self._add_shortcut("Alt+D", self.income_link, self.add_income)
        self._add_shortcut("Alt+P", self.defer_link, self.defer_deposit)

        self.debts.ticked.connect(self._suggest_amount)
        self.cheques.line_added.connect(self._watch_cheque)
        self.cheques.remove_requested.connect(self._remove_cheque)
        self.later.closed.connect(lambda: self._close_line(self.later))

        self.income.closed.connect(lambda: self._close_line(self.income))
        for choice in (self.income.category, self.income.part_choice, self.account):
            choice.activated.connect(self._on_edited)
        self.income.receipt.value_changed.connect(self._on_edited)
        for other_control in (self.income.category, self.income.part_choice, self.account):
            other_control.installEventFilter(self)

        for control in (*self.fields, self.payer_name, self.later.day, self.income.description, self.paid_on):
            self._watch(control)
        self.amount.value_changed.connect(self._reset_keep_credit)
        self.name.chosen.connect(self._on_payer_chosen)
        self.name.dropped.connect(self._on_payer_dropped)
        self.method.value_changed.connect(self._on_edited)
        self.paid_on.value_changed.connect(self._follow_date)
        self.paid_on.value_changed.connect(self.cheques.follow_reception_date)

    def _start_queries(self) -> None:
        screen = self._screen
        self._destinations_query = LiveQuery(
            screen, self._context, lambda app: app.dues.payment_destinations(), self.show_destinations
        )
        self._payers_query = LiveQuery(screen, self._context, lambda app: app.dues.payers(), self._show_payers)

        self.accounts_query = LiveQuery(
            screen,
            self._context,
            lambda app: app.dues.payer_accounts(self._excluded_payment_id, self.cache.late_on),
            self._show_accounts,
        )
        self.accounts_query.find_incremental_query = lambda changes: (
            None if self._excluded_payment_id else self.cache.get_partial_reload(changes)
        )

    def _add_shortcut(self, key: str, link: QWidget, call: Callable[[], object]) -> None:
        def call_if_allowed() -> None:
            if self._context.check_permission(Permission.MONEY):
                call()

        link.setToolTip(key)
        shortcut = QShortcut(QKeySequence(key), self._screen)
        shortcut.setContext(Qt.ShortcutContext.WidgetWithChildrenShortcut)
        shortcut.activated.connect(call_if_allowed)
        shortcut.activatedAmbiguously.connect(call)  # while the menus are shown

    def _add_housemates(self) -> None:
        for member, _expected in self.read_entry().list_owing_housemates(self.cache):
            other = next((other for other in self.others if other.is_blank), None) or self.add_other_line()
            other.name.set_choice(member)
            self._on_other_member_chosen(other)
        self.focus(self._get_next_field(self.amount))

    def _add_other_debts(self) -> None:
        """Raise the amount so that it also pays the payer's other debts."""
        entry = self.read_entry()
        unpaid = (debt.balance for debt in entry.list_unpaid_others(self.cache))
        self.amount.set_value(sum(unpaid, entry.amount or ZERO))
        self.focus(self._get_next_field(self.amount))
        self._on_edited()

    def _pay_only_other_debts(self) -> None:
        """Put the payment on the payer's other debts, instead of those that its amount chose."""
        entry = self.read_entry()
        assert entry.payer is not None
        debt_ids = tuple(debt.id for debt in entry.list_unpaid_others(self.cache))
        self.name.set_choice(replace(entry.payer, debt_ids=debt_ids))
        self._suggest_amount()
        self.focus(self._get_next_field(self.amount))
        self._on_edited()

    def _watch(self, control: QWidget) -> None:
        assert isinstance(control, QLineEdit)
        control.installEventFilter(self)
        control.textEdited.connect(self._on_edited)

    def _watch_cheque(self, line: ChequeLine) -> None:
        for cheque_field in line.fields:
            self._watch(cheque_field.control)
        before: QWidget = self.cheques.lines[-2].remove if len(self.cheques.lines) > 1 else self.later.remove
        set_tab_order(self, (before, line.amount, line.number, line.day, line.remove))

    # Reading

    def exclude_payment(self, payment_id: int | None) -> None:
        """Show the debts as they would be without the payment that is being corrected."""
        if payment_id != self._excluded_payment_id:
            self._excluded_payment_id = payment_id
            self.accounts_query.reload()

    def _get_reception_date(self) -> date:
        return self.paid_on.value() or self._today()

    def _follow_date(self) -> None:
        """Load the debts again if the date may give the payment to another season."""
        paid_on = self.paid_on.value()
        if paid_on is None:
            return

        late_on = paid_on if paid_on < self.cache.destinations.same_season_from else None
        if late_on != self.cache.late_on:
            self.cache.late_on = late_on
            self._is_changing_season = True
            self.season_changed.emit()
            self.accounts_query.reload()

    def _show_payers(self, payers: Sequence[PayerRow]) -> None:
        self.cache.payers = payers
        self.name.update_suggestions()

    def show_destinations(self, destinations: PaymentDestinations) -> None:
        if destinations.currency != self.cache.currency:
            self.amount.set_currency(get_currency(destinations.currency))
        self.cache.destinations = destinations
        if self.banks.stringList() != list(destinations.banks):
            self.banks.setStringList(list(destinations.banks))
        self.update_hints()

    def _show_accounts(self, accounts: Mapping[PayerKey, PayerAccount]) -> None:
        is_first = self.cache.accounts is None
        self.cache.accounts = accounts
        if is_first:
            self.name.update_suggestions()  # the user may have typed before the accounts were loaded
        if self._is_changing_season:
            self._is_changing_season = False
            self._suggest_amount()
        self.update_hints()

    def show_debts(self, draft: PaymentDraft | None) -> None:
        """List the payer's debts to tick. The amount follows them, unless the user typed it."""
        self.debts.set_draft(draft)
        self._suggest_amount()

    def _suggest_amount(self) -> None:
        suggested = self.read_entry().suggest_amount(self.cache) or None
        if not self.has_typed_amount and suggested != self.amount.value():
            self.amount.set_value(suggested)
            if self.amount.hasFocus():
                self.amount.selectAll()
        self._suggested_amount = suggested
        self.update_hints()

    # Content

    @property
    def is_blank(self) -> bool:
        return not (self.name.text().strip() or self.income.is_whole)

    @property
    def has_typed_amount(self) -> bool:
        return bool(self.amount.text()) and (self.amount.isModified() or self.amount.value() != self._suggested_amount)

    def reset_date(self, *, asks_date: bool) -> None:
        """Reset the payment date to today, or empty it with ``asks_date``, unless a payment is partly entered."""
        if self.is_blank:
            self.paid_on.requires_year = asks_date
            self.paid_on.set_value(None if asks_date else self._today())

    def read_entry(self) -> PaymentEntry:
        """Return the current field values, as far as they can be parsed."""
        receipt_path = self.income.receipt.value()
        return replace(
            self._base_entry,
            method=self.method.value(),
            paid_on=self.paid_on.value(),
            payer=self.name.choice,
            payer_name=self.payer_name.text().strip(),
            amount=self.amount.value(),
            number=self.number.text().strip(),
            bank=self.bank.text().strip(),
            reference=self.reference.text().strip(),
            kept_until=self.later.day.value(),
            category_id=None if self.income.isHidden() else self.income.category.value(),
            is_whole=not self.income.isHidden() and self.income.is_whole,
            description=self.income.description.text(),
            receipt_path=Path(receipt_path) if receipt_path else None,
            part=self.income.part_choice.part,
            cheques=self.cheques.value(),
            ticked=self.debts.value(),
            account_id=self.method.account_id() or self.account.value(),
            others=tuple((other.name.choice, other.part.value() or ZERO) for other in self.others if other.name.choice),
            has_typed_shares=any(other.is_part_typed for other in self.others),
        )

    def show_entry(self, entry: PaymentEntry) -> None:
        """Fill the row with a payment entry, possibly empty, and focus the name field."""
        self.focus(self.name)
        self.name.set_choice(entry.payer)
        self.name.selectAll()
        self._fill(entry)

    def _fill(self, entry: PaymentEntry) -> None:
        self._base_entry = entry
        self._suggested_amount = None
        self.method.set_value(entry.method)
        if entry.paid_on is not None:
            self.paid_on.set_value(entry.paid_on)

        self.payer_name.setText(entry.payer_name)
        self.amount.set_value(entry.amount)
        for control, text in ((self.number, entry.number), (self.bank, entry.bank), (self.reference, entry.reference)):
            control.setText(text)

        self.later.day.set_value(entry.kept_until)
        self.later.setVisible(entry.kept_until is not None)
        self.cheques.set_value(entry.cheques)

        self.income.setVisible(entry.is_whole or entry.category_id is not None)
        self.income.offer(self.cache.destinations.categories, entry.category_id)
        self.income.part_choice.part = entry.part
        self.income.reveal_part()
        self.income.description.setText(entry.description)
        self.income.receipt.set_value(str(entry.receipt_path or ""))
        self.income.is_whole = entry.is_whole

        self._update_accounts()
        if entry.account_id is not None and entry.method is PaymentMethod.VOUCHER:
            self.method.set_account_id(entry.account_id)
        elif entry.account_id is not None:
            self.account.set_value(entry.account_id)

        for old_line in self.others[:]:
            self._remove_other_line(old_line)
        for member, part in entry.others:
            other = self.add_other_line()
            other.name.set_choice(member)
            other.part.set_value(part)
            if not entry.has_typed_shares:
                other.propose_part(part)
        self._on_edited()

    def _update_accounts(self) -> None:
        self.account.offer(self.cache.destinations, self.method.value())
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
        self._follow_date()
        self._update_method_fields()

        cache = self.cache
        entry = self.read_entry()
        split = entry.split_own_amount(cache)

        self._update_other_lines(entry)
        self._update_offers(entry)
        self._update_name_fields(entry)
        self.debts.setVisible(entry.ticked is not None and not entry.is_whole)
        self.debts.show_split(split)

        self.income.field.set_state(*get_income_hint(entry, cache))
        # The book edits one transaction at a time, and neither dues nor held cheques.
        self.income.split_link.setVisible(entry.is_whole and not (entry.cheques or entry.kept_until))

        self.fields[self.name].set_state(*get_payer_hint(entry, cache))
        self.fields[self.amount].set_state(*get_amount_hint(entry, cache))
        self.fields[self.number].set_state("")
        self.fields[self.bank].set_state(*get_bank_hint(entry, cache))
        self.later.field.set_state("")

        self.other_member_link.setVisible(not entry.is_whole)
        self.income_link.setVisible(self.income.isHidden())
        is_plain_income = entry.is_whole and entry.method is not PaymentMethod.CHEQUE
        self.name.setPlaceholderText(_("Optional") if is_plain_income else _("Name or number"))
        self._links.setVisible(not (self._is_narrow or is_plain_income))
        self.record.setEnabled(not self.is_blank)
        self.record.setText(pgettext("payment", "Correct") if entry.corrected else pgettext("payment", "Record"))
        self.changed.emit()

    def _update_name_fields(self, entry: PaymentEntry) -> None:
        may_be_outsider = entry.is_whole or (entry.payer is not None and (entry.payer.debt_ids or not entry.party_id))
        title = _("Received from") if may_be_outsider else _("Member")
        self.fields[self.name].title.setText(title)
        self.name.setAccessibleName(title)

        guardian = self.cache.get_account(entry.payer).guardian
        is_useful = self._always_offers_payer or bool(guardian or entry.payer_name) or self.payer_name.hasFocus()
        self.payer_field.setVisible(entry.party_id is not None and is_useful)
        self.payer_name.setPlaceholderText(guardian or (entry.payer.name if entry.payer else ""))

    def move_payer_field_out(self) -> QWidget:
        """Hand the field of the payer's name to a screen that has room to show it for every member."""
        self._always_offers_payer = True
        return self.hand_over(self.payer_field)

    def hand_over(self, part: QWidget) -> QWidget:
        """Take a part out of the form's layout, for the screen to place. The form still keeps it up to date."""
        self.content.removeWidget(part)
        return part

    def _update_method_fields(self) -> None:
        is_cheque = self.method.value() is PaymentMethod.CHEQUE
        if not is_cheque:
            self.later.day.set_value(None)
            self.later.hide()
            self.cheques.set_value(())

        is_single = is_cheque and not self.cheques.lines
        self.fields[self.number].setVisible(is_single)
        self.fields[self.bank].setVisible(is_cheque)
        self.fields[self.reference].setVisible(not is_cheque)
        self.defer_link.setVisible(is_single)
        self.cheques_link.setVisible(is_cheque and self._base_entry.corrected is None)
        self.cheques_link.setText(_("Add a cheque") if self.cheques.lines else _("Several cheques"))

        self.cheques.share(self.amount.value() or ZERO)
        for line in self.cheques.lines:
            for cheque_field in line.fields:
                cheque_field.set_state("")
        self._update_accounts()

    def _update_other_lines(self, entry: PaymentEntry) -> None:
        cache = self.cache
        excess = entry.compute_excess(cache)
        is_undecided = bool(excess) and not entry.is_excess_kept(cache)

        # An excess without a use opens a line for another member. That line goes again if it is still blank once the
        # excess is settled.
        if is_undecided and all(other.name.choice for other in self.others):
            self.add_other_line().is_unasked = True

        for other in self.others[:]:
            if not is_undecided and other.is_blank and other.is_unasked and not other.name.hasFocus():
                self._remove_other_line(other)
                continue
            other.credit.setText(_("Keep {amount} as credit instead", amount=format_money(excess, cache.currency)))
            offers_excess = bool(excess) and other.name.choice is None
            other.credit.setVisible(offers_excess)
            other.gift.setVisible(offers_excess)

            account = entry.get_member_account(cache, other.name.choice)
            parts = split_account_amount(account, other.part.value() or ZERO).parts
            other.name_field.set_state(*get_member_hint(entry, cache, other.name.choice, parts))
            other.part_field.set_state("")

    def _update_offers(self, entry: PaymentEntry) -> None:
        """Offer to add what the payer and the household owe besides, unless it is listed to be ticked."""
        cache = self.cache
        unpaid = entry.list_unpaid_others(cache)
        also_owed = _(
            "Also owes {amount}: {names}",
            amount=format_money(sum((debt.balance for debt in unpaid), ZERO), cache.currency),
            names=format_account_debts(cache.get_account(entry.payer), {debt.id for debt in unpaid}),
        )
        self.also_owed.set_result("info", also_owed if unpaid else "")

        housemates = [] if entry.ticked or entry.is_whole else entry.list_owing_housemates(cache)
        household = _(
            "The household also owes {amount}: {names}",
            amount=format_money(sum((expected for _member, expected in housemates), ZERO), cache.currency),
            names=format_list([member.name for member, _expected in housemates]),
        )
        self.household.set_result("info", household if housemates else "")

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
        line = next((other for other in self.others if not other.name.choice), None) or self.add_other_line()
        self.focus(line.name)
        self.update_hints()

    def add_income(self) -> None:
        """Make a gift of what the payer does not owe, and show the line that can change this (Alt+D)."""
        if self.income.isHidden():
            destinations = self.cache.destinations
            self.income.offer(destinations.categories, destinations.find_category_id(CategoryKey.GIFTS))
            self.income.show()
            if not self.is_blank:
                self.focus(self._get_next_field(self.amount) if self.amount.text() else self.amount)
            self._on_edited()
        else:
            self.income.category.setFocus()

    def defer_deposit(self) -> None:
        """Show the date field that keeps this cheque off deposit slips until later (Alt+P)."""
        if self.method.value() is PaymentMethod.CHEQUE and not self.cheques.lines:
            self.later.show()
            self.focus(self.later.day)

    def add_cheque(self) -> None:
        """Divide the payment into two cheques, or into one more."""
        if not self.cheques.lines:
            self.cheques.add(Cheque(ZERO, self.number.text(), self.later.day.value()))
            self.number.clear()
            self._close_line(self.later)
        self.cheques.add_next()
        self.focus(self._get_next_field(self.amount))
        self._on_edited()

    def _remove_cheque(self, index: int) -> None:
        self.cheques.remove(index)
        if len(self.cheques.lines) == 1:
            (cheque,) = self.cheques.value()
            self.cheques.set_value(())
            self.number.setText(cheque.number)
            if cheque.deposit_from is not None:
                self.later.day.set_value(cheque.deposit_from)
                self.later.show()
        self._on_edited()
        self.focus(self._get_next_field(self.amount))

    def submit(self) -> None:
        """Emit the payment, or focus the first invalid field."""
        self._follow_date()
        if self._is_changing_season:
            self.accounts_query.call_when_loaded(partial(self._submit_as_seen, self.amount.value()))
            return

        ticked = self.debts.value()
        if ticked is not None and ticked.is_free_renewal and not self.amount.text() and self.income.isHidden():
            self.free_renewal_submitted.emit()
            return

        if self.income.is_whole:
            self.name.accept_text()
        awaits_confirmation = self._to_confirm is not None or self._is_excess_announced
        is_double_press = awaits_confirmation and self._double_enter_timer.isActive()
        if self.is_blank or is_double_press or not self._validate():
            return

        entry = self.read_entry()
        try:
            accepted = replace(entry, keeps_credit=bool(entry.compute_excess(self.cache)))
            command = accepted.build_command(self.cache, is_another=entry == self._to_confirm)
        except UserError as error:
            self.show_error(error)
            return
        self.submitted.emit(entry, command)

    def _submit_as_seen(self, amount: Decimal | None) -> None:
        """Submit once the season is loaded, unless it changed the amount, which the user must see first."""
        if self.amount.value() == amount:
            self.submit()

    def show_error(self, error: UserError) -> None:
        """Show why the payment was not recorded; the focus stays in the name unless a field is invalid."""
        message = str(error)
        detail = ""
        tone: Tone = "bad"

        if isinstance(error, DuplicatePaymentError):
            detail = _("If this is another payment, press Enter to record it.")
            tone = "warn"
            self._to_confirm = self.read_entry()
            self._start_double_enter_guard()
        elif isinstance(error, ValidationError):
            key, message = next((key, str(field_error)) for key, field_error in error.errors.items())
            controls: dict[str, QWidget] = {
                "paid_on": self.paid_on,
                "amount": self.amount,
                "cheque_number": self._get_next_field(self.amount),
            }
            self.focus(controls.get(key, self.name))
        elif isinstance(error, DuplicateChequeError):
            detail = _("Correct the cheque number, or type the next name.")

        if isinstance(error, (DuplicateChequeError, DuplicatePaymentError)):
            self._duplicate_number = str(error.values.get("number", ""))
        else:
            self._duplicate_number = ""
        self.strip.set_result(tone, message, detail)
        set_shown(self.see_duplicate_link, bool(self._duplicate_number))

    def _validate(self) -> bool:
        """Return whether the payment can be recorded. If not, show the first problem or ask about the excess."""
        entry = self.read_entry()
        for checked_field, problem in list(self._iter_checks(entry)):
            if problem:
                self.focus(checked_field.control)
                checked_field.set_state("error", problem)
                return False

        if not self.validate_date():
            return False
        if entry.needs_excess_confirmed(self.cache) and not self._is_excess_announced:
            self._announce_excess(entry)
            return False
        return True

    def validate_date(self) -> bool:
        """Return whether the date of reception is valid, and show its problem if not."""
        problem = get_field_error(self.paid_on, N_("Enter the date it was received."))
        if problem:
            self.show_error(ValidationError({"paid_on": UserError("{text}", text=problem)}))
        return not problem

    def _iter_checks(self, entry: PaymentEntry) -> Iterator[FieldCheck]:
        """Check the fields in the order in which their problems are shown."""
        split = entry.split_own_amount(self.cache)
        yield self.fields[self.name], entry.find_payer_problem()
        yield self.fields[self.amount], get_field_error(self.amount, N_("Enter the amount."))
        if entry.method is PaymentMethod.CHEQUE:
            yield self.fields[self.number], get_cheque_number_error(self.number)

        yield from check_cheque_lines(self.cheques.lines)
        yield from check_other_members(self.others, entry, split, self.cache)
        if entry.own_amount < 0:
            yield self.fields[self.amount], _("This amount is less than the total of the parts below.")

        yield from check_income_line(self.income, entry, split)
        if not self.later.isHidden():
            yield from check_deposit_date(self.later, self._get_reception_date())

    def _announce_excess(self, entry: PaymentEntry) -> None:
        self.add_other_member()
        excess = format_money(entry.compute_excess(self.cache), self.cache.currency)
        self.strip.set_result(
            "warn",
            _("This is {amount} more than is owed.", amount=excess),
            _("If the amount is right, save again to keep the excess as credit."),
        )
        self.see_duplicate_link.hide()
        self._is_excess_announced = True
        self._start_double_enter_guard()

    def _propose_payer_name(self, account: PayerAccount) -> None:
        """Keep the name that was typed to find a person, if it is a relative's."""
        member = self.name.choice
        if member is None or member.party_id is None or self.payer_name.isModified():
            return
        typed = self.name.searched_text
        is_person = bool(account.guardian) or not self._context.member_kind.has_organisations
        if is_person and is_relative_name(typed, (member.name, account.guardian)):
            self.payer_name.setText(typed.title() if typed.islower() else typed)
        elif self._base_entry.corrected is None:
            self.payer_name.clear()

    def _on_payer_chosen(self) -> None:
        """Prefill the expected amount and the last bank of the chosen payer."""
        account = self.cache.get_account(self.name.choice)
        self._propose_payer_name(account)
        self._suggest_amount()
        if not self.bank.text():
            self.bank.setText(account.bank)
        self._on_edited()
        self.focus(self.amount)
        self._start_double_enter_guard()

    def _on_payer_dropped(self) -> None:
        """Clear the row when another name is typed, unless a payment is being corrected."""
        if self.keeps_input:
            self.show_debts(None)
        elif self._base_entry.corrected is None:
            self._fill(PaymentEntry(method=self.method.value(), paid_on=None))

    def _on_other_member_chosen(self, other: OtherMemberLine) -> None:
        """Give the excess to the other member; without excess, add its dues to a suggested amount."""
        other.part.set_value(None)
        entry = self.read_entry()
        without_her = replace(entry, others=tuple(line for line in entry.others if line[0] != other.name.choice))
        is_suggested = entry.own_amount == without_her.get_account(self.cache).expected_amount

        # Renewing her too may give the family discount to those who are paid for already.
        for line in self.others:
            if line.part.value() == without_her.get_member_account(self.cache, line.name.choice).expected_amount:
                line.propose_part(entry.get_member_account(self.cache, line.name.choice).expected_amount)
        entry = self.read_entry()

        account = entry.get_member_account(self.cache, other.name.choice)
        spare = entry.own_amount - entry.get_account(self.cache).expected_amount
        if is_suggested:
            self.amount.set_value(((entry.amount or ZERO) - spare + account.expected_amount) or None)
            spare = ZERO
        part = min(spare, account.remaining) if spare > 0 else account.expected_amount
        other.propose_part(part)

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

    def add_other_line(self) -> OtherMemberLine:
        other = OtherMemberLine(self.cache, self._screen, self.name)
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
            part.is_whole = False
            part.description.clear()
            part.receipt.set_value("")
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
        self._is_excess_announced = False
        self.strip.set_result("bad", "")
        self.update_hints()

    def _start_double_enter_guard(self) -> None:
        self._double_enter_timer.start(QGuiApplication.styleHints().mouseDoubleClickInterval())

    def _get_next_field(self, control: QObject) -> QLineEdit:
        """Return the name after the date; after any other control, the cheque number or reference to fill in."""
        if control is self.paid_on:
            return self.name
        if numbers := [line.number for line in self.cheques.lines]:
            return next((number for number in numbers if not number.text()), numbers[-1])
        return self.number if self.method.value() is PaymentMethod.CHEQUE else self.reference

    def eventFilter(self, watched: QObject, event: QEvent) -> bool:
        """Advance the entry on Enter, and move to the list on Down from a blank row's name field."""
        if event.type() != QEvent.Type.KeyPress or not isinstance(event, QKeyEvent):
            return False
        if event.key() == Qt.Key.Key_Down and watched is self.name and self.is_blank:
            self.list_requested.emit()
            return True

        is_forced = is_submit_key(event) or event.matches(QKeySequence.StandardKey.Save)
        if event.key() not in (Qt.Key.Key_Return, Qt.Key.Key_Enter) and not is_forced:
            return False
        if not event.isAutoRepeat():
            self._on_enter(watched, is_forced=is_forced)
        return True

    def _on_enter(self, control: QObject, *, is_forced: bool) -> None:
        """Accept a suggestion, move to the next field to fill, or submit. ``is_forced`` skips the remaining fields."""
        may_skip = is_forced or self.income.is_whole
        if isinstance(control, PayerNameEdit) and control.choice is None and (control.text() or not may_skip):
            if not control.accept_suggestion():
                control.update_suggestions()
        elif is_forced or self._to_confirm is not None:
            self.submit()
        elif control in (self.name, self.payer_name):
            self.focus(self.amount)
        elif control in (self.amount, self.paid_on):
            self.focus(self._get_next_field(control))
            if self.name.searched_text:  # she is typing without looking, and may double this key too
                self._start_double_enter_guard()
        elif following := [after for line, after in pairwise(self.cheques.lines) if line.number is control]:
            self.focus(following[0].number)
        else:
            # A double press of Enter on the name must not record a cheque without its number.
            is_double_press = control is self.number and not self.number.text() and self._double_enter_timer.isActive()
            if not is_double_press:
                self.submit()
