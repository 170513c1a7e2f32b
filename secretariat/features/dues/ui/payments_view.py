"""Show the payments sub-tab: list payments, and edit, cancel or refund them."""

from __future__ import annotations

from collections.abc import Callable, Sequence
from datetime import date
from functools import partial
from typing import Any, NamedTuple

from PySide6.QtCore import QPoint, Qt, Signal
from PySide6.QtWidgets import QWidget

from secretariat.application import Application
from secretariat.core.i18n import _, ngettext, pgettext
from secretariat.core.locale_formatting import format_money, join_details
from secretariat.core.roles import Permission
from secretariat.core.routes import MemberRoute
from secretariat.features.association.rules import MembershipPeriod
from secretariat.features.dues.commands import GiveCredit, RefundCredit
from secretariat.features.dues.routes import SendReceiptsRoute
from secretariat.features.dues.rows.payment_lines import list_payment_lines
from secretariat.features.dues.rows.payment_shares import PaymentSharesDraft
from secretariat.features.dues.rows.payments import PaymentRow
from secretariat.features.dues.rows.scales import ScaleDetail
from secretariat.features.dues.text.payment_phrases import PAYMENT_METHOD_LABELS
from secretariat.features.dues.ui.column_context import DuesColumnContext
from secretariat.features.dues.ui.deposit_slip_printing import print_deposit_slip
from secretariat.features.dues.ui.payment_columns import (
    build_payment_columns,
)
from secretariat.features.dues.ui.payment_inspector import PaymentInspector
from secretariat.features.dues.ui.payment_side_forms import (
    CreditCommand,
    build_bounce_form,
    build_cancel_payment_form,
    build_credit_form,
    build_shares_form,
)
from secretariat.features.dues.ui.row_selection import get_single_row
from secretariat.features.ledger.rules.kinds import ZERO, PaymentMethod
from secretariat.ui.actions import act
from secretariat.ui.context import UiContext
from secretariat.ui.kit.filtered_list_card import FilteredListCard
from secretariat.ui.kit.side_panel_form import ListWithSidePanel
from secretariat.ui.live_query import LiveQuery
from secretariat.ui.permissions import needs, restrict
from secretariat.ui.widgets.ampersand_safe_controls import PlainMenu
from secretariat.ui.widgets.basic_controls import (
    button,
    column,
    label,
    with_accessible_name,
)
from secretariat.ui.widgets.combo_field import ComboField
from secretariat.ui.widgets.empty_state import EmptyState
from secretariat.ui.widgets.form_panel import FormPanel
from secretariat.ui.widgets.page_header import PageHeader

_ALL_YEARS = 0  # the value of the first option in the list of seasons


class _LoadedPayments(NamedTuple):
    rows: Sequence[PaymentRow]
    scale: ScaleDetail  # gives the currency and the dates of the seasons
    today: date


class PaymentsView(QWidget):
    """List the payments and their refunds, latest first. The line of a refund stands for its payment in the panel."""

    record_requested = Signal()
    edit_requested = Signal(int)
    print_requested = Signal()
    export_requested = Signal()

    def __init__(self, context: UiContext, parent: QWidget | None = None) -> None:
        super().__init__(parent)
        self._context = context
        self._app = context.opened
        self.column_context = DuesColumnContext()

        method_filters = [
            (
                str(method),
                _(PAYMENT_METHOD_LABELS[method]),
                lambda row, method=method: row.method is method and not row.is_void,
            )
            for method in PaymentMethod
        ]

        self.list = FilteredListCard(
            build_payment_columns(self.column_context),
            (
                ("all", pgettext("payments", "All"), lambda row: True),
                *method_filters,
                ("held", pgettext("payment", "To be banked"), lambda row: row.is_waiting or row.kept_until is not None),
                ("credit", pgettext("payments", "With credit"), lambda row: row.credit > 0),
                ("cancelled", pgettext("payments", "Cancelled"), lambda row: row.cancelled_on is not None),
            ),
            hint=_("Name, amount, date…"),
            name=_("Payments"),
            nothing=_("No payment matches this filter"),
            several=True,
        )

        self.year = with_accessible_name(ComboField(), _("Year of the payments"), width=184)
        self._rows: Sequence[PaymentRow] = ()
        self._years: dict[date, MembershipPeriod] = {}  # the season of each payment date

        self.inspector = PaymentInspector()
        self.live = LiveQuery(self, context, self._load, self._show)
        self._build()
        self._connect()

    def _build(self) -> None:
        empty = EmptyState("euro", _("No payment yet"), _("Record the cheques, transfers and cash you receive here."))
        make_entry_button = partial(button, _("Enter payments"), "primary", icon="plus", on=self.record_requested.emit)
        self.entry_button = make_entry_button()
        empty_button = make_entry_button()
        empty.set_actions([empty_button])
        restrict(Permission.MONEY, self.entry_button, empty_button)

        scope = _("This total counts the payments listed, even gifts and events, without refunds or deferred cheques.")
        self.list.add(column(label(scope, "small", wrap=True), margins=(16, 0, 16, 8)))

        self.header = PageHeader(_("Payments"), export=self.export_requested.emit)
        self.header.add_filters(self.year)
        self.header.add_actions(button(_("Print"), icon="printer", on=self.print_requested.emit))
        self.header.add_main_action(self.entry_button)
        self._split = ListWithSidePanel(self.list, empty=empty, record=self.inspector)
        self.setLayout(column(self.header, (self._split, 1), spacing=0))

    def _connect(self) -> None:
        table = self.list.table
        table.current_changed.connect(self._on_current_changed)
        self._split.track_selection(table)
        table.remove_requested.connect(self._remove_rows)
        table.menu_requested.connect(self._show_menu)
        table.notes = lambda rows: self.list.build_print_notes(
            *self._get_year_note(), self._format_received_total(rows)
        )
        self.year.activated.connect(lambda _index: self._show_rows())
        self.list.shown_changed.connect(self._update_totals)

        table.edit_requested.connect(lambda _row: self.edit_current())
        self.inspector.receipt_requested.connect(self.write_receipts)
        self.inspector.edit_requested.connect(self.edit_current)
        self.inspector.shares_requested.connect(self._open_shares_form)
        self.inspector.credit_requested.connect(self._open_credit_form)
        self.inspector.menu_requested.connect(self._show_other_actions)
        self.inspector.closed.connect(self._split.hide_panel)
        self.inspector.member_requested.connect(lambda party_id: self._context.go_to(MemberRoute(party_id)))

    def _load(self, app: Application) -> _LoadedPayments:
        return _LoadedPayments(list_payment_lines(app.dues.payments()), app.dues.scale_detail(), self._context.today())

    def _show(self, loaded: _LoadedPayments) -> None:
        rows, scale, today = loaded
        self.column_context.currency = scale.currency
        self.column_context.today = today
        self._rows = rows

        self._years = {day: scale.get_membership_year(day) for day in {payment.received_on for payment in rows}}
        years = sorted({(year.year, year.label) for year in self._years.values()}, reverse=True)
        choices = ((year, _("Paid in {year}", year=text)) for year, text in years)
        self.year.set_options([(_ALL_YEARS, _("All years")), *choices])
        self.year.set_value(self.year.value() or _ALL_YEARS)
        self.year.setVisible(len(years) > 1)

        self._show_rows()
        self._split.set_empty(not rows)
        self.header.set_actions_shown(bool(rows))

    @property
    def _is_year_chosen(self) -> bool:
        return self.year.value() not in (None, _ALL_YEARS)

    def _show_rows(self) -> None:
        rows = self._rows
        if self._is_year_chosen:
            year = self.year.value()
            rows = [payment for payment in rows if self._years[payment.received_on].year == year]
        self.list.set_rows(rows)
        self.list.hide_unused_filters([*(str(method) for method in PaymentMethod), "held", "credit", "cancelled"])
        self._update_inspector(self.list.table.current_row())

    def _get_payment(self, line: PaymentRow) -> PaymentRow:
        """Return a line's payment, which for a refund is the one that it gives back."""
        if line.refunded_payment_id is None:
            return line
        return next(row for row in self._rows if row.id == line.refunded_payment_id)

    def _get_single_payment(self) -> PaymentRow | None:
        line = get_single_row(self.list.table, self._context)
        return None if line is None else self._get_payment(line)

    def _remove_rows(self, lines: Sequence[PaymentRow]) -> None:
        if any(line.refunded_payment_id is None for line in lines):
            self.cancel_current()

    def _get_year_note(self) -> tuple[str, ...]:
        return (self.year.currentText(),) if self._is_year_chosen else ()

    def show_all(self) -> None:
        """Clear all filters to show the payments of every year."""
        self.list.clear_filters()
        if self._is_year_chosen:
            self.year.set_value(_ALL_YEARS)
            self._show_rows()

    def focus_areas(self) -> list[QWidget]:
        """Return the widgets that F6 cycles through."""
        return [self.header, self.list, self._split.side]

    def on_escape(self) -> bool:
        """Close the form, else clear the search, else close the panel; return whether Escape was used."""
        if self._split.form() is not None:
            self._leave_form()
        elif self.list.search.text():
            self.list.search.clear()
        elif self._split.is_panel_shown:
            self._split.hide_panel()
        else:
            return False
        return True

    @needs(Permission.MONEY)
    def write_receipts(self) -> None:
        """Open the receipts of the chosen payments, to send or to print."""
        rows = self.list.table.selected_rows() or filter(None, [self.list.table.current_row()])
        if ids := tuple({row.id: None for row in map(self._get_payment, rows) if row.is_received}):
            self._context.go_to(SendReceiptsRoute(ids))

    @needs(Permission.MONEY)
    def cancel_current(self) -> None:
        """Ask for the reason, then cancel the chosen payment."""
        payment = self._get_single_payment()
        if payment is None or payment.cancelled_on is not None:
            return
        form = build_cancel_payment_form(
            payment,
            self.column_context.currency,
            self.column_context.today,
            self._context.drafts,
            has_bank="bank" in self._context.features,
        )
        self._open_form(form, self._app.dues.cancel_payment)

    @needs(Permission.MONEY)
    def edit_current(self) -> None:
        """Open the form that edits the selected payment."""
        payment = self._get_single_payment()
        if payment is not None and payment.can_be_edited:
            self.edit_requested.emit(payment.id)

    @needs(Permission.MONEY)
    def bounce_current(self) -> None:
        """Ask when the chosen payment came back unpaid and what the bank charged."""
        payment = self._get_single_payment()
        if payment is not None and payment.cancelled_on is None:
            shown = self.column_context
            form = build_bounce_form(payment, shown.currency, shown.today, self._context.drafts)
            self._open_form(form, self._app.dues.cancel_payment)

    @needs(Permission.MONEY)
    def _open_credit_form(self) -> None:
        payment = self._get_single_payment()
        if payment is None:
            return
        app = self._app

        def load_seasons() -> dict[int, str]:
            next_year = app.association.period().year + 1
            years = range(app.association.period(payment.paid_on).year, next_year + 1)
            return {year: app.dues.season_draft(year).period.label for year in years}

        def open_form(seasons: dict[int, str]) -> None:
            shown = self.column_context
            form = build_credit_form(payment, seasons, shown.currency, shown.today, self._context.drafts)
            self._open_form(form, self._save_credit_use)

        act(self._context, lambda _progress: load_seasons(), on_done=open_form, owner=self)

    @needs(Permission.MONEY)
    def _open_shares_form(self) -> None:
        payment = self._get_single_payment()
        if payment is None:
            return
        dues = self._app.dues

        def open_form(draft: PaymentSharesDraft) -> None:
            self._open_form(build_shares_form(draft, self._context.drafts), dues.share_payment)

        act(self._context, lambda _progress: dues.payment_shares(payment.id), on_done=open_form, owner=self)

    def _save_credit_use(self, command: CreditCommand) -> None:
        if isinstance(command, RefundCredit):
            self._app.dues.refund_credit(command)
        elif isinstance(command, GiveCredit):
            self._app.dues.give_credit(command)
        else:
            self._app.dues.reserve_credit(command)

    @needs(Permission.MONEY)
    def _open_form(self, form: FormPanel, record: Callable[[Any], object]) -> None:
        self._split.open_form(form)
        form.closed.connect(self._leave_form)
        form.recorded.connect(lambda command: form.execute_command(self._context, command, record))

    def _leave_form(self) -> None:
        self.list.table.setFocus()
        self._split.leave_form()

    @needs(Permission.MONEY)
    def _withdraw_refund(self, refund_id: int) -> None:
        act(self._context, lambda _progress: self._app.dues.withdraw_refund(refund_id), owner=self)

    def offer_cancellation(self, payment_id: int, *, has_bounced: bool = False) -> None:
        """Select a payment and open the form that cancels it, or the one for a payment returned unpaid."""
        if not self.list.table.select_id(payment_id):
            return
        if has_bounced:
            self.bounce_current()
        else:
            self.cancel_current()

    def _on_current_changed(self, payment: PaymentRow | None) -> None:
        self._update_inspector(payment)
        if payment is not None:
            self._split.show_record()

    def _update_inspector(self, payment: PaymentRow | None) -> None:
        if payment is not None:
            self.inspector.show_row(self._get_payment(payment), self.column_context.currency)

    def _show_menu(self, position: QPoint, rows: Sequence[PaymentRow]) -> None:
        menu = self.list.table.create_context_menu(rows)
        payment = self._get_payment(rows[0])
        is_single = len(rows) == 1
        party_id = payment.party_id if is_single else None

        if any(self._get_payment(row).is_received for row in rows):
            menu.addAction(_("Send the payment receipt"), self.write_receipts)
        if is_single:
            if payment.can_be_edited:
                menu.addAction(_("Edit the payment…"), self.edit_current)
            self._add_other_actions(menu.add_group(_("Other actions")), payment)
        if party_id is not None:
            menu.addAction(_("Open the member"), lambda: self._context.go_to(MemberRoute(party_id)))
        menu.popup(position)

    def _show_other_actions(self, position: QPoint) -> None:
        if (payment := self._get_single_payment()) is not None:
            menu = PlainMenu(self)
            menu.setAttribute(Qt.WidgetAttribute.WA_DeleteOnClose)
            self._add_other_actions(menu, payment)
            menu.popup(position)

    def _add_other_actions(self, menu: PlainMenu, payment: PaymentRow) -> None:
        if payment.slip_id is not None:
            print_slip = partial(print_deposit_slip, self._context, self, payment.slip_id, payment.deposit_slip)
            menu.addAction(_("Print its slip"), print_slip)
        if payment.cancelled_on is not None:
            return

        refund_ids = [refund.id for refund in payment.refunds if not refund.is_direct]
        line = self.list.table.current_row()
        if line is not None and line.refunded_payment_id is not None:
            refund_ids = [id_ for id_ in refund_ids if id_ == line.id]
        if refund_ids:
            menu.addAction(_("Remove the refund"), partial(self._withdraw_refund, refund_ids[-1]))
        if payment.is_received and payment.method in (PaymentMethod.CHEQUE, PaymentMethod.DEBIT):
            menu.addAction(_("Returned unpaid…"), self.bounce_current)
        menu.addAction(_("Cancel the payment…"), self.cancel_current)

    def _update_totals(self) -> None:
        rows = self.list.table.selected_rows()
        if len(rows) > 1:
            count_text = ngettext("{count} payment selected", "{count} payments selected", _count_payments(rows))
        else:
            rows = self.list.model.shown_rows()
            count = _count_payments(rows)
            count_text = ngettext("{count} payment", "{count} payments", count)
            if self.list.get_total_if_filtered():
                total = _count_payments(self.list.model.rows)
                count_text = ngettext("{count} payment of {total}", "{count} payments of {total}", count, total=total)
        if refund_count := len(rows) - _count_payments(rows):
            count_text = join_details(count_text, ngettext("{count} refund", "{count} refunds", refund_count))
        self.list.footer.set_texts(count_text, self._format_received_total(rows))

    def _format_received_total(self, rows: Sequence[PaymentRow]) -> str:
        received = sum((line.listed_amount for line in rows), start=ZERO)
        return _("received {amount}", amount=format_money(received, self.column_context.currency))


def _count_payments(lines: Sequence[PaymentRow]) -> int:
    return sum(line.refunded_payment_id is None for line in lines)
