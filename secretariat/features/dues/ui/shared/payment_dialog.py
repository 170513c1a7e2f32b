"""Open the payment form for money received: dues, a place, an invoice, a grant, a gift or other income."""

from __future__ import annotations

from collections.abc import Callable, Sequence
from dataclasses import replace
from datetime import date
from decimal import Decimal
from functools import partial
from typing import cast

from PySide6.QtCore import QEvent, QObject, QSize
from PySide6.QtGui import QKeyEvent, QKeySequence
from PySide6.QtWidgets import QWidget

from secretariat.application import Application
from secretariat.core.draft_storage import Draft
from secretariat.core.errors import DuplicatePaymentError, UserError, ValidationError
from secretariat.core.i18n import _, ngettext, pgettext
from secretariat.core.locale_formatting import format_money, join_details
from secretariat.core.roles import Permission
from secretariat.core.structs import Struct
from secretariat.features.dues.commands import RecordPayment
from secretariat.features.dues.rows.payment_entry import PaymentDestinations
from secretariat.features.dues.rows.payments import PaymentChoices, PaymentDraft, PaymentScope
from secretariat.features.dues.rules.payment_season import EARLY_PAYMENT
from secretariat.features.dues.service.payment_checks import build_balance_changed_error
from secretariat.features.dues.ui.payer_cache import PayerChoice
from secretariat.features.dues.ui.payment_entry import PaymentEntry
from secretariat.features.dues.ui.payment_form import PaymentForm
from secretariat.features.dues.ui.payment_form_draft import read_draft, restore_draft
from secretariat.features.dues.ui.payment_form_lines import ALIGN_TOP
from secretariat.features.dues.ui.shared.enrolment_dialog import open_renewal_dialog
from secretariat.features.ledger.rules.kinds import ZERO, CategoryKey, PaymentMethod
from secretariat.features.ledger.rules.result_parts import GENERAL_RUNNING, ResultPart
from secretariat.ui.actions import act, submit_form_command
from secretariat.ui.context import UiContext
from secretariat.ui.dialogs.base import ModalDialog
from secretariat.ui.dialogs.duplicate_payment_question import confirm_duplicate_payment
from secretariat.ui.live_query import LiveQuery
from secretariat.ui.page_base import find_parent_page
from secretariat.ui.permissions import needs
from secretariat.ui.widgets.basic_controls import row
from secretariat.ui.widgets.double_submit_guard import FormSubmission
from secretariat.ui.widgets.field_row import FieldRow
from secretariat.ui.widgets.form_to_command import is_submit_key
from secretariat.ui.widgets.layout_containers import Panel, ScrollColumn

_SIZE = QSize(880, 460)


class IncomeOptions(Struct, frozen=True, kw_only=True):
    """Hold what the book offers under « Plus d'options »; ``split`` receives the id of the recorded income."""

    parts: Sequence[tuple[ResultPart, str]]
    ask_new_category: Callable[[Callable[[int, str], object], ModalDialog], object]
    split: Callable[[int], object]


@needs(Permission.MONEY)
def open_payment_form(
    parent: QWidget,
    context: UiContext,
    *,
    party_ids: Sequence[int] = (),
    year: int | None = None,
    scope: PaymentScope = PaymentScope.SEASON,
    receivable_id: int | None = None,
    amount: Decimal | None = None,
    category: CategoryKey | int | None = None,
    is_income: bool = False,
    part: ResultPart = GENERAL_RUNNING,
    method: PaymentMethod | None = None,
    account_id: int | None = None,
    paid_on: date | None = None,
    is_year_chosen: bool = True,
    on_saved: Callable[[], object] | None = None,
    then: Callable[[int, date], object] | None = None,
    options: IncomeOptions | None = None,
) -> None:
    """Load what a payment is for, then open a ``PaymentDialog`` or say that there is nothing to pay.

    Args:
        party_ids: Who paid. Several are asked one method and one date, and pay in full what is ticked.
        year: Starting year of the season on screen; ``scope`` says which of their debts are ticked at first.
        receivable_id: Due, place, sale or grant to pay, with the rest of its invoice; it gives the payer.
        amount: Amount to propose instead of all that is owed.
        category: Category that takes the whole amount, such as that of gifts.
        is_income: Pay no debt, and let the user choose the category.
        part: Class or event for which other income counts, among those of ``options``.
        is_year_chosen: Whether the user chose ``year``. If it has ended, she must then enter the date.
        then: Receives the id of the payment, or of the first cheque, and its date.
    """
    dues = context.opened.dues
    debt_ids = () if receivable_id is None else (receivable_id,)
    usual_method = PaymentMethod.TRANSFER if context.member_kind.has_organisations else PaymentMethod.CHEQUE

    choices = PaymentChoices(scope=scope, with_family=True)
    several_ids = tuple(party_ids) if len(party_ids) > 1 else ()

    def load(_progress: object) -> tuple[PaymentDestinations, PaymentDraft | None, int]:
        draft = _load_debts(context.opened, party_ids, debt_ids, year, choices)
        return dues.payment_destinations(), draft, context.opened.association.period().year

    def show(loaded: tuple[PaymentDestinations, PaymentDraft | None, int]) -> None:
        destinations, draft, running_year = loaded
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
            part=part,
            account_id=account_id,
        )

        dialog = PaymentDialog(parent, context, several_ids, year, choices, then)
        dialog.form.reset_date(asks_date=is_year_chosen and year is not None and year < running_year)
        if on_saved is not None:
            dialog.accepted.connect(on_saved)
        if is_income:
            dialog.set_title(_("New income"))
        if options is not None:
            dialog.offer_options(options)
        dialog.begin(entry, destinations, draft)

    act(context, load, on_done=show, owner=parent)


def _load_debts(
    app: Application,
    party_ids: Sequence[int],
    debt_ids: tuple[int, ...],
    year: int | None,
    choices: PaymentChoices,
    late_on: date | None = None,
) -> PaymentDraft | None:
    if debt_ids:
        return app.dues.receivable_draft(debt_ids, choices, late_on)
    if not party_ids:
        return None

    if late_on is not None and (year is None or choices.scope is PaymentScope.SEASON):
        # A page opens on the running season by default, so that year does not bind a payment made long before it.
        running = app.association.period()
        if year is None or (year == running.year and late_on < running.starts_on - EARLY_PAYMENT):
            dated = app.dues.members_draft(party_ids, None, choices, late_on)
            if year is None or any(due.is_proposed for due in dated.dues):
                return dated
    return app.dues.members_draft(party_ids, year, choices)


def _build_draft_name(entry: PaymentEntry) -> str:
    if entry.is_whole:
        return f"payment-income:{entry.category_id}:{entry.part.event_id}:{entry.part.activity_id}:{entry.party_id}"
    if entry.payer is not None and entry.payer.debt_ids:
        return f"payment-debt:{entry.payer.debt_ids[0]}"
    return f"payment:{entry.party_id}"


class PaymentDialog(ModalDialog):
    """Show the payment form with the debts to tick, and record one payment, or one for each of ``several_ids``."""

    help_page = "paiement"

    def __init__(
        self,
        parent: QWidget,
        context: UiContext,
        several_ids: tuple[int, ...],
        year: int | None,
        choices: PaymentChoices,
        then: Callable[[int, date], object] | None,
    ) -> None:
        super().__init__(parent, _("Record a payment"), size=_SIZE)
        self._opener = parent
        self._context = context
        self._several_ids = several_ids
        self._year = year
        self._choices = choices
        self._then = then
        self._draft_name = ""
        self._initial_input: Draft = {}
        self._is_for_member = False
        self._split: Callable[[int], object] | None = None  # set only while the link that splits submits the form
        self._seen_balances: dict[int, Decimal] = {}  # of places, sales and grants, as first shown
        self._owed: Decimal | None = None  # the payer's dues as last shown
        self._debts: PaymentDraft | None = None
        self._is_repricing = False  # the amounts on screen wait for the debts to be loaded again

        self.form = PaymentForm(context, self)
        self.form.keeps_input = True
        self.form.record_box.hide()
        self.sending = FormSubmission(self.form)
        self._debts_query = LiveQuery(self, context)

        self._lay_out()

        self._content.installEventFilter(self)
        self.form.submitted.connect(self._on_submitted)
        self.form.free_renewal_submitted.connect(self._submit_in_full)
        self.form.debts.shared_renewal_ticked.connect(self._reprice)
        self.form.debts.change_rate_link.clicked.connect(self._change_rates)
        self.form.changed.connect(self._on_changed)
        self.form.season_changed.connect(self._follow_season)
        self.form.name.chosen.connect(self._follow_payer)
        self.form.name.chosen.connect(self._move_draft)
        self.form.name.dropped.connect(self._forget_payer)

    def _lay_out(self) -> None:
        form = self.form
        means = FieldRow(pgettext("payment", "Method"), form.method)
        day = FieldRow(_("Received on"), form.paid_on)
        head = row((means, ALIGN_TOP), (day, ALIGN_TOP), spacing=12)
        self._content = Panel("surface", margins=(0,))

        if self._several_ids:  # a name, an amount or a cheque number belongs to a single payment
            self._content.add(head, form.hand_over(form.debts), form, None)
            form.hide()
            form.paid_on.removeEventFilter(form)  # Enter records, since no field follows
        else:
            head.addWidget(form.move_payer_field_out(), 100, ALIGN_TOP)
            self._content.add(head, form, None)
        head.addStretch(1)

        # A message stays in view, however long the form is.
        self._scroller = ScrollColumn(self._content)
        self.body.addWidget(self._scroller, 1)
        self.body.addWidget(form.hand_over(form.strip))

        verb = pgettext("payment", "Record")
        self.record = self.add_form_buttons(verb, on=self.submit, is_default=bool(self._several_ids))
        self.form_footer.offer_discard(self._discard)

    def submit(self) -> None:
        if self._several_ids:
            self._submit_in_full()
        else:
            self.form.submit()

    def offer_options(self, options: IncomeOptions) -> None:
        income = self.form.income
        income.offer_options(options.parts)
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
        if not self._several_ids:
            self._is_for_member = entry.payer is not None and not (entry.is_whole or entry.payer.debt_ids)
            self._restore_input(_build_draft_name(entry))
        self._follow_payer()
        self.open()

        if form.paid_on.value() is None:
            form.focus(form.paid_on)
        elif self._several_ids:
            self.record.setFocus()
        else:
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
            self.submit()
        else:
            super().keyPressEvent(event)

    def reject(self) -> None:
        """Save the draft before closing, to keep what changed without typing, such as a date picked in the calendar."""
        self._on_changed()
        super().reject()

    def _follow_season(self) -> None:
        """Load the debts for another date. The housemates who are ticked stay so, even if they are enrolled then."""
        payer = self.form.name.choice
        if payer is not None and not payer.debt_ids and self._choices.scope is PaymentScope.SEASON:
            kept_ids = self._choices.kept_ids | self.form.debts.take_renewed_relatives()
            self._choices = replace(self._choices, kept_ids=kept_ids)
        self._reprice()

    def _change_rates(self) -> None:
        """Open the renewal form of the ticked members over this one, which then lists their new dues."""
        ticked = self.form.debts.value()
        assert ticked is not None
        renewals = [due for due in ticked.dues if due.enrollees]
        year = renewals[0].charge.year
        party_ids = [party_id for due in renewals if due.charge.year == year for party_id in due.enrollees]

        def show_new_dues() -> None:
            # The user changed the balance herself, so nothing is to warn her of it.
            self._owed = None
            self.form.strip.set_result("bad", "")
            self._choices = replace(self._choices, kept_ids=self._choices.kept_ids.union(party_ids))
            self._reprice()

        open_renewal_dialog(find_parent_page(self._opener), party_ids, year, show_new_dues, over=self)

    def _reprice(self) -> None:
        self._is_repricing = self.form.name.choice is not None
        self._follow_payer()

    def _follow_payer(self) -> None:
        payer = self.form.name.choice
        if payer is None:
            return

        late_on = self.form.cache.late_on
        party_ids = self._get_party_ids()
        choices = self._read_choices()
        self._debts_query.set_query(
            lambda app: _load_debts(app, party_ids, payer.debt_ids, self._year, choices, late_on),
            self._show_debts,
            on_refused=self._show_error,
        )

    def _get_party_ids(self) -> tuple[int, ...]:
        party_id = self.form.name.party_id
        return self._several_ids or (() if party_id is None else (party_id,))

    def _read_choices(self) -> PaymentChoices:
        return replace(self._choices, ticks=self.form.debts.get_choices())

    def _show_debts(self, debts: PaymentDraft | None) -> None:
        self._debts = debts
        self._is_repricing = False
        self.form.show_debts(debts)
        if debts is None or self._several_ids:
            return

        has_balance_changed = self._owed is not None and self._owed != debts.owed
        if has_balance_changed:
            self.form.strip.set_result("warn", str(build_balance_changed_error(debts.name, debts.owed, debts.currency)))
        self._owed = debts.owed
        for debt in debts.others:
            self._seen_balances.setdefault(debt.charge.id, debt.charge.balance)

    def _forget_payer(self) -> None:
        self._debts_query.clear()
        self._choices = replace(self._choices, kept_ids=frozenset())
        self._is_repricing = False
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
        if self._several_ids:
            total = format_money(self.form.amount.value() or ZERO, self.form.cache.currency)
            self.title.setText(_("Payment of {amount}", amount=total))
            self.set_subtitle(ngettext("{count} member", "{count} members", len(self._several_ids)))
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
        if self._is_repricing:
            self._submit_once_priced()
        else:
            self._record(replace(command, seen_balances=dict(self._seen_balances)), self._split)

    def _submit_once_priced(self) -> None:
        """Submit when the debts are loaded, unless that changes the amount, which the user must see first."""
        amount = self.form.amount.value()

        def submit_if_unchanged() -> None:
            if self.form.amount.value() == amount and not self._is_repricing:
                self.submit()

        self._debts_query.call_when_loaded(submit_if_unchanged)

    def _submit_in_full(self, confirmed_ids: tuple[int, ...] = ()) -> None:
        """Pay all that is ticked; ``confirmed_ids`` are the payers whose probable duplicate the user accepted."""
        if self._is_repricing:
            self._submit_once_priced()
            return
        if not (self.isVisible() and self.form.validate_date()):
            return

        def on_refused(error: UserError) -> None:
            if not isinstance(error, DuplicatePaymentError):
                self._show_error(error)
                self._debts_query.reload()
            elif confirm_duplicate_payment(self._context, self, error):
                self._submit_in_full((*confirmed_ids, cast("int", error.values["payer_id"])))

        entry = self.form.read_entry()
        assert entry.paid_on is not None
        assert self._debts is not None
        mark_paid = partial(
            self._context.opened.dues.mark_paid,
            year=self._debts.year,
            choices=replace(self._choices, ticks=self.form.debts.get_ticks()),
            account_id=self.form.method.account_id(),
            seen_total=entry.amount or ZERO,
            confirmed_ids=confirmed_ids,
        )
        submit_form_command(
            self._context,
            self,
            (self._get_party_ids(), entry.method, entry.paid_on),
            lambda request: mark_paid(*request),
            on_done=lambda _count: self._close(),
            on_refused=on_refused,
            owner=self,
        )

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

    def _close(self) -> None:
        self._forget_input()
        self.accept()

    def _finish(self, paid_on: date, split: Callable[[int], object] | None, payment_ids: list[int]) -> None:
        self._close()

        first_id = payment_ids[0]  # several cheques make several payments
        if self._then is not None:
            self._then(first_id, paid_on)
        if split is not None:
            split(first_id)
