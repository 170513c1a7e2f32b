"""Open the payment form for one payment: dues, a place, an invoice, a grant, a gift or other income."""

from __future__ import annotations

from collections.abc import Callable, Sequence
from dataclasses import dataclass, replace
from datetime import date
from decimal import Decimal
from functools import partial

from PySide6.QtCore import QEvent, QObject, QSize
from PySide6.QtGui import QKeyEvent, QKeySequence
from PySide6.QtWidgets import QWidget

from secretariat.application import Application
from secretariat.core.draft_storage import Draft
from secretariat.core.errors import DuplicatePaymentError, UserError, ValidationError
from secretariat.core.i18n import _, pgettext
from secretariat.core.locale_formatting import join_details
from secretariat.core.roles import Permission
from secretariat.features.dues.commands import RecordPayment
from secretariat.features.dues.rows.enrolment_plans import SEASON_CHOICES, FullPaymentChoices
from secretariat.features.dues.rows.payment_entry import PaymentDestinations
from secretariat.features.dues.rows.payments import PaymentDraft
from secretariat.features.dues.rules.payment_season import EARLY_PAYMENT
from secretariat.features.dues.service.payment_checks import build_balance_changed_error
from secretariat.features.dues.ui.payer_cache import PayerChoice
from secretariat.features.dues.ui.payment_entry import PaymentEntry
from secretariat.features.dues.ui.payment_form import PaymentForm
from secretariat.features.dues.ui.payment_form_draft import read_draft, restore_draft
from secretariat.features.dues.ui.payment_form_lines import ALIGN_TOP
from secretariat.features.ledger.rules.kinds import CategoryKey, PaymentMethod
from secretariat.ui.actions import act, submit_form_command
from secretariat.ui.context import UiContext
from secretariat.ui.dialogs.base import ModalDialog
from secretariat.ui.dialogs.duplicate_payment_question import confirm_duplicate_payment
from secretariat.ui.live_query import LiveQuery
from secretariat.ui.permissions import needs
from secretariat.ui.widgets.basic_controls import row
from secretariat.ui.widgets.double_submit_guard import FormSubmission
from secretariat.ui.widgets.field_row import FieldRow
from secretariat.ui.widgets.form_to_command import is_submit_key
from secretariat.ui.widgets.layout_containers import Panel, ScrollColumn

_SIZE = QSize(880, 460)


@dataclass(frozen=True, slots=True, kw_only=True)
class IncomeOptions:
    """Hold what the book offers under « Plus d'options »; ``split`` receives the id of the recorded income."""

    events: Sequence[tuple[int, str]]
    ask_new_category: Callable[[Callable[[int, str], object], ModalDialog], object]
    split: Callable[[int], object]


@needs(Permission.MONEY)
def open_payment_form(
    parent: QWidget,
    context: UiContext,
    *,
    party_id: int | None = None,
    year: int | None = None,
    choices: FullPaymentChoices = SEASON_CHOICES,
    receivable_id: int | None = None,
    amount: Decimal | None = None,
    category: CategoryKey | int | None = None,
    is_income: bool = False,
    event_id: int | None = None,
    method: PaymentMethod | None = None,
    account_id: int | None = None,
    paid_on: date | None = None,
    asks_date: bool = False,
    then: Callable[[int, date], object] | None = None,
    options: IncomeOptions | None = None,
) -> None:
    """Load what a payment is for, then open a ``PaymentDialog`` or say that there is nothing to pay.

    Args:
        year: Starting year of the season on screen; ``choices`` say what else is ticked at first.
        receivable_id: Due, place, sale or grant to pay, with the rest of its invoice; it gives the payer.
        amount: Amount to propose instead of all that is owed.
        category: Category that takes the whole amount, such as that of gifts.
        is_income: Pay no debt, and let the user choose the category.
        event_id: Event for which other income counts, among those of ``options``.
        asks_date: Without ``paid_on``, leave the date empty instead of proposing today.
        then: Receives the id of the payment, or of the first cheque, and its date.
    """
    dues = context.opened.dues
    debt_ids = () if receivable_id is None else (receivable_id,)
    usual_method = PaymentMethod.TRANSFER if context.member_kind.has_organisations else PaymentMethod.CHEQUE

    def load(_progress: object) -> tuple[PaymentDestinations, PaymentDraft | None]:
        draft = _load_debts(context.opened, party_id, debt_ids, year, choices)
        return dues.payment_destinations(), draft

    def show(loaded: tuple[PaymentDestinations, PaymentDraft | None]) -> None:
        destinations, draft = loaded
        payer = None
        if draft is not None:
            text = join_details(draft.name, draft.number)
            payer = PayerChoice(party_id=draft.party_id, name=draft.name, display_text=text, debt_ids=debt_ids)

        entry = PaymentEntry(
            method=method or destinations.find_method(account_id) or usual_method,
            paid_on=paid_on,
            payer=payer,
            amount=amount,
            category_id=destinations.find_category_id(category) if isinstance(category, CategoryKey) else category,
            is_whole=is_income or category is not None,
            event_id=event_id,
            account_id=account_id,
        )

        dialog = PaymentDialog(parent, context, year, choices, then)
        dialog.form.reset_date(asks_date=asks_date)
        if is_income:
            dialog.set_title(_("New income"))
        if options is not None:
            dialog.offer_options(options)
        dialog.begin(entry, destinations, draft)

    act(context, load, on_done=show, owner=parent)


def _load_debts(
    app: Application,
    party_id: int | None,
    debt_ids: tuple[int, ...],
    year: int | None,
    choices: FullPaymentChoices,
    late_on: date | None = None,
) -> PaymentDraft | None:
    if debt_ids:
        return app.dues.receivable_draft(debt_ids)
    if party_id is None:
        return None

    if late_on is not None:
        # A page opens on the running season by default, so that year does not bind a payment made long before it.
        running = app.association.period()
        if year is None or (year == running.year and late_on < running.starts_on - EARLY_PAYMENT):
            dated = app.dues.payment_draft(party_id, None, choices, late_on)
            if year is None or any(due.is_proposed for due in dated.dues):
                return dated
    return app.dues.payment_draft(party_id, year, choices)


def _build_draft_name(entry: PaymentEntry) -> str:
    if entry.is_whole:
        return f"payment-income:{entry.category_id}:{entry.event_id}:{entry.party_id}"
    if entry.payer is not None and entry.payer.debt_ids:
        return f"payment-debt:{entry.payer.debt_ids[0]}"
    return f"payment:{entry.party_id}"


class PaymentDialog(ModalDialog):
    """Show the payment form with the payer's debts to tick, and record one payment."""

    help_page = "paiement"

    def __init__(
        self,
        parent: QWidget,
        context: UiContext,
        year: int | None,
        choices: FullPaymentChoices,
        then: Callable[[int, date], object] | None,
    ) -> None:
        super().__init__(parent, _("Record a payment"), size=_SIZE)
        self._context = context
        self._year = year
        self._choices = choices
        self._then = then
        self._draft_name = ""
        self._initial_input: Draft = {}
        self._is_for_member = False
        self._split: Callable[[int], object] | None = None  # set only while the link that splits submits the form
        self._seen_balances: dict[int, Decimal] = {}  # of places, sales and grants, as first shown
        self._owed: Decimal | None = None  # the payer's dues as last shown

        self.form = PaymentForm(context, self)
        self.form.keeps_input = True
        self.form.record_box.hide()
        self.sending = FormSubmission(self.form)
        self._debts_query = LiveQuery(self, context)

        means = FieldRow(pgettext("payment", "Method"), self.form.method)
        day = FieldRow(_("Received on"), self.form.paid_on)
        self._content = Panel("surface", margins=(0,))
        payer = self.form.move_payer_field_out()
        head = row((means, ALIGN_TOP), (day, ALIGN_TOP), (payer, ALIGN_TOP), None, spacing=12)
        head.setStretchFactor(payer, 100)
        self._content.add(head, self.form, None)
        self._scroller = ScrollColumn(self._content)
        self.body.addWidget(self._scroller, 1)

        self.record = self.add_form_buttons(pgettext("payment", "Record"), on=self.form.submit)
        self.form_footer.offer_discard(self._discard)

        self._content.installEventFilter(self)
        self.form.submitted.connect(self._on_submitted)
        self.form.changed.connect(self._on_changed)
        self.form.season_changed.connect(self._follow_season)
        self.form.name.chosen.connect(self._follow_payer)
        self.form.name.chosen.connect(self._move_draft)
        self.form.name.dropped.connect(self._forget_payer)

    def offer_options(self, options: IncomeOptions) -> None:
        income = self.form.income
        income.offer_options(options.events)
        income.new_category.clicked.connect(lambda: options.ask_new_category(self._choose_new_category, self))
        income.split_link.clicked.connect(lambda: self._submit_and_split(options.split))

    def _choose_new_category(self, category_id: int, name: str) -> None:
        category = self.form.income.category
        category.insertItem(1, name, category_id)  # just after the blank option
        category.set_value(category_id)
        category.setFocus()
        self.form.update_hints()

    def _submit_and_split(self, split: Callable[[int], object]) -> None:
        self._split = split
        self.form.submit()
        self._split = None

    def begin(self, entry: PaymentEntry, destinations: PaymentDestinations, debts: PaymentDraft | None) -> None:
        """Fill the form, restore what was typed earlier for the same purpose, and open the dialog."""
        form = self.form
        form.show_destinations(destinations)
        form.show_entry(entry)
        self._show_debts(debts)
        self._is_for_member = entry.payer is not None and not (entry.is_whole or entry.payer.debt_ids)
        self._restore_input(_build_draft_name(entry))
        self._follow_payer()
        self.open()
        form.focus(form.name if form.name.choice is None else form.amount)

    def eventFilter(self, watched: QObject, event: QEvent) -> bool:
        """Grow with the lines of the form, as far as the window allows."""
        if event.type() == QEvent.Type.LayoutRequest and self.isVisible():
            missing = self._content.sizeHint().height() - self._scroller.height()
            if missing > 0:
                self.set_preferred_size(self.size() + QSize(0, missing))
        return super().eventFilter(watched, event)

    def keyPressEvent(self, event: QKeyEvent) -> None:
        """Submit the form on Ctrl+Enter or Ctrl+S, wherever the focus is."""
        if is_submit_key(event) or event.matches(QKeySequence.StandardKey.Save):
            self.form.submit()
        else:
            super().keyPressEvent(event)

    def reject(self) -> None:
        """Save the draft before closing, to keep what changed without typing, such as a date picked in the calendar."""
        self._on_changed()
        super().reject()

    def _follow_season(self) -> None:
        """Load the debts for another date. The housemates who are ticked stay so, even if they are enrolled then."""
        if (ticked := self.form.debts.value()) is not None:
            kept_ids = self._choices.kept_ids.union(*(due.enrollees for due in ticked.dues if due.housemate))
            self._choices = replace(self._choices, kept_ids=kept_ids)
        self._follow_payer()

    def _follow_payer(self) -> None:
        late_on = self.form.cache.late_on
        if (payer := self.form.name.choice) is not None:
            self._debts_query.set_query(
                lambda app: _load_debts(app, payer.party_id, payer.debt_ids, self._year, self._choices, late_on),
                self._show_debts,
                on_refused=self._show_error,
            )

    def _show_debts(self, debts: PaymentDraft | None) -> None:
        self.form.show_debts(debts)
        if debts is None:
            return

        has_balance_changed = self._owed is not None and self._owed != debts.owed
        if has_balance_changed:
            self.form.strip.set_result("warn", str(build_balance_changed_error(debts.name, debts.owed, debts.currency)))
        self._owed = debts.owed
        for debt in debts.others:
            self._seen_balances.setdefault(debt.charge.id, debt.charge.balance)

    def _forget_payer(self) -> None:
        self._debts_query.clear()
        self._owed = None

    def _restore_input(self, name: str) -> None:
        self._initial_input = read_draft(self.form)
        if saved := self._context.drafts.get(name):
            restore_draft(self.form, saved)
            self.form_footer.set_has_draft(True)
            self._owed = None  # the draft may name another payer
            self.set_subtitle(_("You began this payment earlier. It is not recorded yet."))
        self._name_draft(name)

    def _name_draft(self, name: str) -> None:
        self._draft_name = name
        self.sending.forget_draft = partial(self._context.drafts.discard, name)

    def _move_draft(self) -> None:
        """Keep the input for the member who replaces the first one, unless that would overwrite another draft."""
        entry = self.form.read_entry()
        name = _build_draft_name(replace(entry, is_whole=False))
        if self._is_for_member and entry.party_id and self._context.drafts.get(name) is None:
            self._forget_input()
            self._name_draft(name)
            self._initial_input["payer"] = read_draft(self.form)["payer"]
            self._on_changed()

    def _on_changed(self) -> None:
        self.record.setEnabled(not self.form.is_blank)
        if not (self._draft_name and self.isVisible()):
            return

        typed = read_draft(self.form)
        has_changed = typed != self._initial_input
        if has_changed:
            self._context.drafts.save(self._draft_name, typed)
        else:
            self._context.drafts.discard(self._draft_name)
        self.form_footer.set_has_draft(has_changed)

    def _forget_input(self) -> None:
        self._context.drafts.discard(self._draft_name)
        self._draft_name = ""

    def _discard(self) -> None:
        self._forget_input()
        self.reject()

    def _on_submitted(self, _entry: PaymentEntry, command: RecordPayment) -> None:
        self._record(replace(command, seen_balances=dict(self._seen_balances)), self._split)

    def _record(self, command: RecordPayment, split: Callable[[int], object] | None) -> None:
        def on_refused(error: UserError) -> None:
            if not isinstance(error, DuplicatePaymentError):
                self._show_error(error)
                self._debts_query.reload()
            elif confirm_duplicate_payment(self._context, self, error):
                self._record(replace(command, is_another=True), split)

        if self.isVisible():
            save = self._context.opened.dues.receive_payment
            submit_form_command(
                self._context,
                self,
                command,
                save,
                on_done=partial(self._finish, command.paid_on, split),
                on_refused=on_refused,
                owner=self,
            )

    def _show_error(self, error: UserError) -> None:
        if isinstance(error, ValidationError):
            self.form.show_error(error)
        else:
            self.form.strip.set_result("bad", str(error))

    def _finish(self, paid_on: date, split: Callable[[int], object] | None, payment_ids: list[int]) -> None:
        self._forget_input()
        self.accept()

        first_id = payment_ids[0]  # several cheques make several payments
        if self._then is not None:
            self._then(first_id, paid_on)
        if split is not None:
            split(first_id)
