"""Show the side panel for entering one payment."""

from __future__ import annotations

from collections.abc import Callable
from dataclasses import replace
from datetime import date
from decimal import Decimal
from typing import Any
from uuid import uuid4

from PySide6.QtCore import QObject, QStringListModel, Qt, Signal
from PySide6.QtGui import QKeyEvent, QResizeEvent
from PySide6.QtWidgets import QCheckBox, QLabel, QLineEdit, QWidget

from secretariat.core.date_parsing_and_holidays import DateTense
from secretariat.core.errors import DuplicatePaymentError, UserError
from secretariat.core.i18n import _, pgettext
from secretariat.core.locale_formatting import format_list, format_money
from secretariat.core.money import get_currency
from secretariat.core.roles import Permission
from secretariat.features.dues.commands import RecordPayment
from secretariat.features.dues.rows import OpenDue, PaymentDraft
from secretariat.features.dues.rows.deposit_slips_and_batches import PaymentDestinations
from secretariat.features.dues.rows.enrolment_plans import SEASON_CHOICES, FullPaymentChoices
from secretariat.features.dues.rules import PaymentSplit, apply_allocations, split_payment
from secretariat.features.dues.service.payments import build_balance_changed_error
from secretariat.features.finance.rules import ZERO, CategoryKey, PaymentMethod
from secretariat.features.members.ui.shared.member_search_field import PayerEdit
from secretariat.ui.actions import act, confirm_duplicate_payment, submit_form_command
from secretariat.ui.background_jobs import Job
from secretariat.ui.context import UiContext
from secretariat.ui.kit.side_panel_form import SIDE_PANEL_WIDTH
from secretariat.ui.live_query import LiveQuery
from secretariat.ui.permissions import needs, restrict
from secretariat.ui.theme import set_prop
from secretariat.ui.widgets.autocomplete import make_completer
from secretariat.ui.widgets.basic_controls import (
    KeyCap,
    button,
    clear_layout,
    column,
    label,
    row,
    set_layout_spacing,
    wrap_layout,
)
from secretariat.ui.widgets.count_and_money_fields import MoneyEdit
from secretariat.ui.widgets.date_time_fields import DateEdit
from secretariat.ui.widgets.filter_chips import SegmentedControl
from secretariat.ui.widgets.form_to_command import build_command_from_form, is_submit_key, show_field_errors
from secretariat.ui.widgets.labelled_search_combo_fields import ComboField
from secretariat.ui.widgets.layout_containers import Panel, SidePanel
from secretariat.ui.widgets.notice_and_footer_bars import ResultStrip
from secretariat.ui.widgets.validated_form_grid import FormWidget


def is_likely_typo(amount: Decimal, excess: Decimal) -> bool:
    """Return whether a payment is more than twice what is owed, as when 400 is typed for 40."""
    return excess * 2 > amount


def format_credit_sentence(excess: Decimal, currency: str) -> str:
    return _("The extra {amount} will be kept as a credit.", amount=format_money(excess, currency))


class _AllocationLine(QWidget):
    """Show one due with its part of the payment and its remaining balance."""

    ticked = Signal()

    def __init__(self, due: OpenDue, *, can_untick: bool, parent: QWidget | None = None) -> None:
        super().__init__(parent)
        self.due = due
        self.box = QCheckBox(self)
        self.box.setVisible(can_untick or not due.is_proposed)
        name = f"{due.label} · {due.housemate}" if due.housemate else due.label
        self.box.setAccessibleName(_("Pay {reference}", reference=name))
        self.setToolTip(due.reference)
        self.box.toggled.connect(lambda _on: self.ticked.emit())
        self.part = label("", "strong")
        self.rest = label("", "strong")
        self.setLayout(
            row(
                self.box,
                (label(name, "small", wrap=True), 1),
                self.part,
                4,
                self.rest,
                spacing=6,
            )
        )

    def show_allocation(self, part: Decimal, balance: Decimal, currency: str) -> None:
        """Show the amount allocated to the due and the remaining balance."""
        rest = balance - part
        self.part.setText(format_money(part, currency) if part else "—")
        is_owed = part > 0 or self.due.charge.id > 0  # a season to renew is no debt until it is paid for
        self.rest.setText(format_money(rest, currency) if is_owed else "")
        set_prop(self.rest, tone="" if rest else "ok")


class AllocationCard(Panel):
    """Show a payer's open dues, oldest first, then places and sales; unticked ones get no part of the payment."""

    changed = Signal()
    ticked = Signal()

    def __init__(self, parent: QWidget | None = None) -> None:
        super().__init__("soft", margins=(12, 6, 12, 6), spacing=4, parent=parent)
        self._draft: PaymentDraft | None = None
        self._amount: Decimal | None = None
        self._lines: list[_AllocationLine] = []
        self._balance_header: QLabel = label(_("Balance after"), "small")
        self.add(row(label(_("Allocated to"), "small"), None, self._balance_header))
        self._box = column(spacing=0)
        self.add(self._box)
        self.hint_label = label("", "small", wrap=True)
        self.add(self.hint_label)
        self.credit_label = label("", "medium", wrap=True)
        self.add(self.credit_label)
        self.credit_label.hide()
        self.gift = QCheckBox(_("The rest is a gift"), self)
        self.gift.toggled.connect(lambda _on: self._update_split())
        self.add(self.gift)
        self.gift.hide()

    def set_draft(self, draft: PaymentDraft | None) -> None:
        """Show a member's open dues, or hide the card for None; what the user ticked or unticked stays so."""
        is_same_payer = self._draft is not None and draft is not None and self._draft.party_id == draft.party_id
        choices = {
            line.due.charge.id: line.box.isChecked()
            for line in self._lines
            if is_same_payer and line.box.isChecked() != line.due.is_proposed
        }
        self._draft = None
        self.gift.setChecked(is_same_payer and self.gift.isChecked())
        self._draft = draft
        clear_layout(self._box)
        self.setVisible(draft is not None)
        if draft is None:
            self._lines, self._amount = [], None
            return
        own = [due for due in draft.dues if not due.housemate]
        housemates = sorted((due for due in draft.dues if due.housemate), key=lambda due: due.charge.year)
        debts = (*own, *draft.others, *housemates)
        self._lines = [_AllocationLine(due, can_untick=len(debts) > 1) for due in debts]
        for line in self._lines:
            line.box.setChecked(choices.get(line.due.charge.id, line.due.is_proposed))
            line.ticked.connect(self.ticked)
            line.ticked.connect(self._update_split)
            self._box.addWidget(line)
        hint = "" if own or draft.others else _("This member owes nothing.")
        if draft.credit:
            hint = " ".join((hint, _("Credit: {amount}.", amount=format_money(draft.credit, draft.currency)))).strip()
        names = {id_: name for due in own for id_, name in due.enrollees.items() if id_ != draft.party_id}
        if household := list(names.values()):
            hint = " ".join((hint, _("Renewing also enrols {names}.", names=format_list(household)))).strip()
        self.hint_label.setText(hint)
        self.hint_label.setVisible(bool(hint))
        self._balance_header.setVisible(bool(debts))
        self.set_amount(self._amount)

    def set_amount(self, amount: Decimal | None) -> None:
        """Set the payment amount and recompute its split among the dues."""
        self._amount = amount
        self._update_split()

    def _list_ticked(self) -> list[OpenDue]:
        """List the ticked dues. Each season to renew comes net of the same credit, which only the first can use."""
        dues = []
        used = ZERO
        for due in (line.due for line in self._lines if line.box.isChecked()):
            taken = ZERO
            if due.charge.id < 0 and not due.housemate:
                taken = min(used, due.charge.paid)
                used += due.charge.paid - taken
            charge = replace(due.charge, paid=due.charge.paid - taken)
            dues.append(replace(due, charge=charge, expected=due.expected + taken))
        return dues

    def compute_split(self) -> PaymentSplit:
        """Split the payment amount among the ticked dues, oldest first, if possible around held cheques."""
        dues = self._list_ticked()
        # A season that leaves the credit to another is paid last, even if the amount is exactly its own.
        first_ids = [line.due.charge.id for line in self._lines if line.due in dues and not line.due.housemate]
        charges = [due.charge for due in dues]
        uncovered = apply_allocations(charges, {due.charge.id: due.held for due in dues})
        splits = [split_payment(self._amount or ZERO, debts, first_ids=first_ids) for debts in (uncovered, charges)]
        return min(splits, key=lambda split: split.rest)

    def compute_renewals(self) -> dict[int, tuple[int, ...]]:
        """Return by year whom the payment enrols: those it pays for and, with them, those who have nothing to pay."""
        parts = self.compute_split().parts
        dues = [due for due in self._list_ticked() if due.enrollees]
        renewals: dict[int, tuple[int, ...]] = {due.charge.year: () for due in dues if due.charge.id in parts}
        for due in dues:
            if due.charge.year in renewals and (due.charge.id in parts or not due.charge.balance):
                renewals[due.charge.year] += tuple(due.enrollees)
        return renewals

    @property
    def has_choice(self) -> bool:
        return any(not line.box.isHidden() for line in self._lines)

    @property
    def expected(self) -> Decimal:
        """Return the amount to suggest for the ticked dues."""
        return sum((due.expected for due in self._list_ticked()), ZERO)

    @property
    def excess(self) -> Decimal:
        """Return the part of the payment that exceeds the ticked dues."""
        return self.compute_split().rest

    def _update_split(self) -> None:
        if self._draft is None:
            return
        split = self.compute_split()
        ticked = {due.charge.id: due.charge for due in self._list_ticked()}
        for line in self._lines:
            charge = ticked.get(line.due.charge.id, line.due.charge)
            line.show_allocation(split.parts.get(charge.id, ZERO), charge.balance, self._draft.currency)
        self.credit_label.setVisible(split.rest > 0)
        self.gift.setVisible(split.rest > 0)
        gift = _("Gift of {amount}", amount=format_money(split.rest, self._draft.currency))
        credit = format_credit_sentence(split.rest, self._draft.currency)
        self.credit_label.setText(gift if self.gift.isChecked() else credit)
        self.changed.emit()


_COMPACT_HEIGHT = 480


class PaymentMethodSelector(SegmentedControl):
    """Choose a payment method with segmented buttons."""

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
        self.setProperty("tight", True)  # five whole words must fit in a side panel
        self.chosen.connect(lambda key: self.value_changed.emit(PaymentMethod(key)))

    def value(self) -> PaymentMethod:
        return PaymentMethod(self.current())

    def set_value(self, method: Any) -> None:
        """Select a payment method; None is ignored."""
        if method is not None:
            self.choose(PaymentMethod(method))


class PaymentAccountComboBox(ComboField):
    """Choose the account that receives a payment; it is worth showing only if it has several options."""

    def __init__(self) -> None:
        super().__init__()
        self.setAccessibleName(_("Account"))

    def offer(self, destinations: PaymentDestinations, method: PaymentMethod) -> None:
        """Offer the accounts of a means of payment; none for a cheque, whose bank is chosen with its slip."""
        self.set_options([] if method is PaymentMethod.CHEQUE else destinations.list_accounts(method))
        if self.currentIndex() < 0:
            self.set_value(None)


class PaymentPanel(SidePanel):
    """Enter a payment for the member selected in a list; ``recorded`` carries the command."""

    recorded = Signal(object)
    payer_chosen = Signal(int)

    def __init__(self, context: UiContext, parent: QWidget | None = None) -> None:
        super().__init__(SIDE_PANEL_WIDTH, parent=parent)
        self._context = context
        self._draft: PaymentDraft | None = None
        self._edited_keys: set[str] = set()
        self._today = date.today()
        self._operation = uuid4().hex  # idempotency key of the payment being entered
        self._title = label(_("Record a payment"), "sub")
        self._heading = row(4, self._title, None, spacing=4)
        self.set_head((self._heading, 1))
        self.payer = PayerEdit()
        self.amount = MoneyEdit()
        self.paid_on = DateEdit(DateTense.PAST, today=lambda: self._today)
        self.method = PaymentMethodSelector()
        if not context.member_kind.has_organisations:
            self.method.set_value(PaymentMethod.CHEQUE)
        self.cheque = QLineEdit()
        self.bank = QLineEdit()
        self._banks = QStringListModel(self)
        self.reference = QLineEdit()
        self.account, self._destinations = PaymentAccountComboBox(), PaymentDestinations()
        self.allocation = AllocationCard()
        self.strip = ResultStrip("bad")
        self.record = button(pgettext("payment", "Record"), "primary", icon="check", on=self.submit)
        self.form = self._build_form()
        restrict(Permission.MONEY, self.form, self.record)
        self._build()
        self._connect()

    def _build_form(self) -> FormWidget:
        form = FormWidget()
        form.add("party_id", _("Member"), self.payer, missing=_("Choose the member who paid."))
        form.add("amount", pgettext("payment", "Amount"), self.amount, 6, missing=_("Enter the amount received."))
        form.add("paid_on", _("Received on"), self.paid_on, 6, missing=_("Enter the date it was received."))
        form.add("method", pgettext("payment", "Means"), self.method)
        form.add("cheque_number", _("Cheque n°"), self.cheque, 6)
        self.bank.setCompleter(make_completer(self._banks, self, _("Banks entered before")))
        form.add("bank", _("Bank"), self.bank, 6)
        form.add("reference", _("Reference of the payment (if any)"), self.reference)
        form.add("account_id", _("Account"), self.account)
        return form

    def _build(self) -> None:
        entry = self._entry = Panel("surface", margins=(16, 4, 16, 14), spacing=12)
        self._record_row = wrap_layout(row(self.record, KeyCap("Ctrl+Return"), None, spacing=8))
        entry.add(self.form, self._record_row, self.strip, self.allocation)
        self.add_section(entry, rule=False)
        self.body.add(None)
        # A vertical bar takes its place from the margin at the right, not from the fields.
        self.scroller.setHorizontalScrollBarPolicy(Qt.ScrollBarPolicy.ScrollBarAlwaysOff)
        self._show_method_fields(self.method.value())
        self.strip.set_result("bad", "")

    def _connect(self) -> None:
        self.form.changed.connect(self._on_field_changed)
        self.form.submitted.connect(self.submit)
        self.method.value_changed.connect(self._show_method_fields)
        self.payer.value_changed.connect(self._on_payer_changed)
        self.allocation.changed.connect(self._place_allocation)
        self.allocation.ticked.connect(self._suggest_amount)
        self.allocation.changed.connect(lambda: self.strip.set_result("bad", ""))

    def _place_allocation(self) -> None:
        """Put a choice of dues above the button. Otherwise the button does not move between consecutive cheques."""
        content = self._entry.content
        index = 1 if self.allocation.has_choice else content.count() - 1
        if content.indexOf(self.allocation) != index:
            content.removeWidget(self.allocation)
            content.insertWidget(index, self.allocation)

    # Updates from the page

    def set_today(self, today: date) -> None:
        """Set today's date, which also fills an empty payment date."""
        self._today = today
        if self.paid_on.value() is None:
            self.paid_on.set_value(today)

    def set_destinations(self, destinations: PaymentDestinations) -> None:
        self._destinations = destinations
        self._show_method_fields(self.method.value())

    def set_draft(self, draft: PaymentDraft) -> None:
        """Start a member's payment with the expected amount, or restore its saved draft.

        If the member was changed in the form itself, the input is kept.
        """
        if self._draft is not None and self._draft.party_id == draft.party_id:
            self._refresh_draft(self._draft, draft)
            return
        if self._edited_keys and self.payer.value() == draft.party_id:
            if self._draft is not None:
                self._context.drafts.discard(_get_draft_key(self._draft.party_id))  # wrong member
            self._apply_draft(draft)
            return
        self.keep_draft()
        self._draft, self._operation = draft, uuid4().hex
        self._edited_keys.clear()
        self.payer.show_payer(draft.party_id, draft.name, draft.number)
        self.amount.set_currency(get_currency(draft.currency))
        self.amount.set_value(draft.expected or None)
        self.cheque.clear()
        self.reference.clear()
        self._banks.setStringList(list(draft.banks))
        for field in self.form.fields.values():
            field.set_state("")
        self.strip.set_result("bad", "")
        saved = self._context.drafts.get(_get_draft_key(draft.party_id))
        if saved is not None:
            self.form.restore_draft(saved)
            self._edited_keys.update(saved)
        self.allocation.set_draft(draft)
        self.allocation.set_amount(self.amount.value())

    def _refresh_draft(self, before: PaymentDraft, draft: PaymentDraft) -> None:
        """Update the same member's open dues, keeping user input and updating a suggested amount."""
        if draft == before:
            return
        self._apply_draft(draft)
        if self._edited_keys and draft.owed != before.owed:
            self.strip.set_result("warn", str(build_balance_changed_error(draft.name, draft.owed, draft.currency)))

    def _apply_draft(self, draft: PaymentDraft) -> None:
        self._draft = draft
        self.allocation.set_draft(draft)
        self._suggest_amount()

    def _suggest_amount(self) -> None:
        if "amount" not in self._edited_keys:
            self.amount.set_value(self.allocation.expected or None)
        self.allocation.set_amount(self.amount.value())

    def begin_entry(self) -> None:
        """Focus the member field, or the amount if a member is chosen."""
        self.form.focus("party_id" if self.payer.value() is None else "amount")

    def reset_form(self) -> None:
        """Clear the form and the member, keeping the payment method and date."""
        self.keep_draft()
        self._draft, self._operation = None, uuid4().hex
        self._edited_keys.clear()
        self.payer.set_value(None)
        self.amount.set_value(None)
        for edit in (self.cheque, self.bank, self.reference):
            edit.clear()
        self.allocation.set_draft(None)
        for field in self.form.fields.values():
            field.set_state("")
        self.strip.set_result("bad", "")
        self.form.focus("party_id")

    def clear_after_recording(self) -> None:
        """Discard the draft and clear the form, so that the payment cannot be recorded twice."""
        if self._draft is not None:
            self._context.drafts.discard(_get_draft_key(self._draft.party_id))
        self._edited_keys.clear()
        self.reset_form()

    @property
    def party_id(self) -> int | None:
        """Return the id of the member whose payment is being entered, or None."""
        return self._draft.party_id if self._draft is not None else None

    def keep_draft(self) -> None:
        """Save the input as a draft for the member, so that leaving loses nothing."""
        if self._draft is not None and self._edited_keys:
            proposed = {"party_id", "amount"} - self._edited_keys
            values = {key: value for key, value in self.form.get_raw_input().items() if key not in proposed}
            self._context.drafts.save(_get_draft_key(self._draft.party_id), values)

    def show_error(self, error: UserError) -> None:
        """Show why the payment was rejected, beside the field concerned if there is one."""
        if show_field_errors(self.form, error):
            self.form.focus(self.form.invalid_keys()[0])
        else:
            self.strip.set_result("bad", str(error))

    # User actions

    def submit(self) -> None:
        """Validate the form and emit ``recorded`` with the payment command."""
        if not self.record.isEnabled():
            return
        command = build_command_from_form(self.form, self._build_command, on_refused=self.show_error)
        if command is not None and self._confirm_amount(command.amount):
            self.recorded.emit(command)

    def _confirm_amount(self, amount: Decimal) -> bool:
        excess = ZERO if self.allocation.gift.isChecked() else self.allocation.excess
        if self._draft is None or self.form.sending.job is not None or not is_likely_typo(amount, excess):
            return True
        currency = self._draft.currency
        owed = _("The amount due is {amount}.", amount=format_money(amount - excess, currency))
        return self._context.ask(
            self,
            _("Record a payment of {amount}?", amount=format_money(amount, currency)),
            f"{owed} {format_credit_sentence(excess, currency)}",
            verb=pgettext("payment", "Record"),
        )

    def _build_command(self, values: dict[str, Any]) -> RecordPayment:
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
            allocation=self.allocation.compute_split().parts if self._draft is not None else None,
            renewals=self.allocation.compute_renewals() or None,
            keep_credit=self.allocation.excess > 0,
            rest_category=CategoryKey.GIFTS if self.allocation.excess and self.allocation.gift.isChecked() else None,
            account_id=values["account_id"],
            owed=self._draft.owed if self._draft is not None else None,
        )

    def resizeEvent(self, event: QResizeEvent) -> None:
        """Move the record button beside the title in a short window, so that the dues stay visible."""
        super().resizeEvent(event)
        if (is_low := self.height() < _COMPACT_HEIGHT) != (self._heading.indexOf(self._record_row) >= 0):
            self._title.setText(_("Payment") if is_low else _("Record a payment"))
            if is_low:
                self._heading.addWidget(self._record_row)
            else:
                self._entry.content.insertWidget(1, self._record_row)
                self._place_allocation()
            set_layout_spacing(self._entry.content, 16, 0 if is_low else 4, 16, 14, spacing=6 if is_low else 12)

    def keyPressEvent(self, event: QKeyEvent) -> None:
        """Submit the payment on Ctrl+Enter, and keep it as a draft on Escape."""
        if is_submit_key(event):
            self.submit()
            return
        if event.key() == Qt.Key.Key_Escape:
            self.keep_draft()
        super().keyPressEvent(event)

    def _on_field_changed(self, key: str) -> None:
        if key != "party_id":
            self._edited_keys.add(key)
        if key == "amount":
            self.allocation.set_amount(self.amount.value())
        self.strip.set_result("bad", "")

    def _show_method_fields(self, method: object) -> None:
        is_cheque = method is PaymentMethod.CHEQUE
        for key in ("cheque_number", "bank"):
            self.form.fields[key].setVisible(is_cheque)
        self.form.fields["reference"].setVisible(not is_cheque)
        self.account.offer(self._destinations, self.method.value())
        self.form.fields["account_id"].setVisible(self.account.count() > 1)

    def _on_payer_changed(self, party_id: object) -> None:
        if isinstance(party_id, int) and (self._draft is None or self._draft.party_id != party_id):
            self.payer_chosen.emit(party_id)


def _get_draft_key(party_id: int) -> str:
    return f"payment:{party_id}"


class PaymentPanelController(QObject):
    """Load a member's open dues into ``panel`` and record the payment entered; emits ``done`` afterwards."""

    done = Signal()

    def __init__(
        self,
        context: UiContext,
        view: QWidget,
        year: int | None = None,
        *,
        get_choices: Callable[[], FullPaymentChoices] = lambda: SEASON_CHOICES,
    ) -> None:
        super().__init__(view)
        self._get_choices = get_choices
        self._dialog_choices: dict[int, FullPaymentChoices | None] = {}  # by party id
        self.year = year  # the season on screen; call ``refresh`` after changing it
        self._context, self._view, self._app = context, view, context.opened
        self.panel = PaymentPanel(context)
        self.panel.recorded.connect(self._record)
        self.panel.payer_chosen.connect(self.load_member)
        payers = LiveQuery(view, context, lambda app: app.dues.payers(), self.panel.payer.set_payers)
        accounts = LiveQuery(view, context, lambda app: app.dues.payment_destinations(), self.panel.set_destinations)
        if view.isVisible():
            payers.reload_if_stale()
            accounts.reload_if_stale()

    def load_member(self, party_id: int, show: Callable[[PaymentDraft], None] | None = None) -> Job:
        """Load a member's open dues in the background and pass them to ``show``, or to the panel."""
        app = self._app
        year = self.year
        choices = self._dialog_choices.get(party_id) or self._get_choices()
        return act(
            self._context,
            lambda _progress: app.dues.payment_draft(party_id, year, choices),
            on_done=show or self.panel.set_draft,
            owner=self._view,
        )

    @needs(Permission.MONEY)
    def begin_entry(self, party_id: int, choices: FullPaymentChoices | None = None) -> None:
        """Load a member's open dues into the payment panel and focus its first field."""
        self._dialog_choices = {party_id: choices}

        def on_loaded(draft: PaymentDraft) -> None:
            self.panel.set_draft(draft)
            self.panel.begin_entry()

        self.load_member(party_id, on_loaded)

    def refresh(self) -> None:
        """Reload the current member's open dues, keeping any unsaved input."""

        def show(draft: PaymentDraft) -> None:
            if self.panel.party_id == draft.party_id:
                self.panel.set_draft(draft)

        if self.panel.party_id is not None:
            self.load_member(self.panel.party_id, show)

    def _record(self, command: RecordPayment) -> None:
        def on_error(error: UserError) -> None:
            if not isinstance(error, DuplicatePaymentError):
                self.panel.show_error(error)
                if command.party_id is not None:
                    self.load_member(command.party_id)
            elif confirm_duplicate_payment(self._context, self._view, error):
                self._record(replace(command, is_another=True))

        def on_recorded(_payment_id: object) -> None:
            self._dialog_choices.clear()
            self.panel.clear_after_recording()
            self.done.emit()

        submit_form_command(
            self._context,
            self.panel.form,
            command,
            self._app.dues.record_payment,
            on_done=on_recorded,
            on_refused=on_error,
            owner=self._view,
        )
