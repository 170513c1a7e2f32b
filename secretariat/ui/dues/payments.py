"""The payments' part of the tab: all of them, with what each paid, and how to cancel one."""

from __future__ import annotations

from collections.abc import Callable, Sequence
from datetime import date
from decimal import Decimal
from functools import partial
from typing import Any

from PySide6.QtCore import QPoint, Signal
from PySide6.QtWidgets import QWidget

from secretariat.application import Application
from secretariat.base.formats import money, short_date
from secretariat.base.i18n import _, ngettext, pgettext
from secretariat.directory.places import Acknowledging, OneMember
from secretariat.dues.phrases import METHODS
from secretariat.dues.rows import PayerRow, PaymentRow
from secretariat.dues.rows.scales import ScaleSheet
from secretariat.dues.rules import ZERO, PaymentMethod
from secretariat.ui.act import act, send
from secretariat.ui.context import UiContext
from secretariat.ui.dues.columns import Setting, payment_columns, payment_fate, payment_look, payment_state
from secretariat.ui.dues.list import ListCard
from secretariat.ui.dues.payment import WIDTH
from secretariat.ui.dues.side import ListWithSide, SideForm, assign_form, cancel_payment_form, refund_form
from secretariat.ui.dues.slips import print_slip
from secretariat.ui.live import Live
from secretariat.ui.widgets.basics import Pill, button, column, fill, icon_button, label, named, row
from secretariat.ui.widgets.fields import ComboField
from secretariat.ui.widgets.panels import EmptyState, Panel, SidePanel
from secretariat.ui.widgets.plain import PlainMenu


class PaymentSheet(SidePanel):
    """One payment in words, with what may be done about it."""

    cancel_asked = Signal()
    assign_asked = Signal()
    receipt_asked = Signal()
    slip_asked = Signal()
    refund_asked = Signal()
    withdrawal_asked = Signal(int)
    member_asked = Signal(int)
    credit_asked = Signal(int)

    def __init__(self, parent: QWidget | None = None) -> None:
        super().__init__(WIDTH, parent=parent)
        self._row: PaymentRow | None = None
        self.title = label("", "sub")
        self.set_head(4, self.title, None)
        self.pill = Pill()
        self.amount = label("", "fig")
        self.name = button("", "link", on=self._open_member)
        self.lines = label("", "", wrap=True)
        self.cancel = button(_("Cancel the payment…"), "danger", icon="x", on=self.cancel_asked.emit)
        self.receipt = button(_("Write the receipt"), icon="mail", on=self.receipt_asked.emit)
        self.credit = button(_("Use the credit"), icon="check", on=self._use_credit)
        self.slip = button(_("Print its slip"), icon="printer", on=self.slip_asked.emit)
        self.assign = button(_("Change the member…"), icon="people", on=self.assign_asked.emit)
        self.refund = button(_("Refund the credit…"), icon="undo", on=self.refund_asked.emit)
        self.withdraw = button(_("Take the refund away"), "danger", icon="x", on=self._withdraw)
        body = Panel("surface", margins=(16, 4, 16, 14), spacing=10)
        self.recording = (self.assign, self.credit, self.refund, self.withdraw, self.cancel)
        body.add(row(self.amount, None, self.pill), row(self.name, None), self.lines)
        body.add(*(row(each, None) for each in (self.receipt, self.slip, *self.recording)))
        self.add_section(body, rule=False)
        self.body.add(None)

    def show_row(self, payment: PaymentRow, code: str) -> None:
        """Say one payment."""
        self._row = payment
        self.title.setText(payment.number)
        self.pill.set_state(payment_state(payment), *payment_look(payment))
        self.amount.setText(money(payment.amount, code))
        self.name.setText(f"{payment.name} · {payment.member_number}".strip(" ·"))
        said = [_("Received on {day}, {means}", day=short_date(payment.paid_on), means=_(METHODS[payment.method]))]
        if payment.cheque_number or payment.bank:
            said.append(_("Cheque n° {number} {bank}", number=payment.cheque_number, bank=payment.bank).strip())
        if payment.reference:
            said.append(_("Reference: {reference}", reference=payment.reference))
        if payment.kept_until:
            said.append(_("Kept until {day}, not received yet", day=short_date(payment.kept_until)))
        if payment.slip:
            said.append(_("Brought to the bank on the slip {number}", number=payment.slip))
        if payment.allocated_to:
            said.append(_("Allocated to {references}", references=payment.allocated_to))
        if payment.credit:
            said.append(_("Credit: {amount}.", amount=money(payment.credit, code)))
        if payment.note:
            said.append(payment.note)
        self.lines.setText("\n".join((*said, *payment_fate(payment, code))))
        self.name.setEnabled(payment.party_id is not None)
        self.slip.setVisible(payment.slip_id is not None)
        self.cancel.setVisible(payment.cancelled_on is None and not payment.refunds)
        self.assign.setVisible(not self.cancel.isHidden())
        self.refund.setVisible(bool(payment.credit) and payment.is_received)
        self.withdraw.setVisible(bool(payment.refunds))
        self.receipt.setVisible(payment.is_received and payment.party_id is not None)
        self.credit.setVisible(bool(payment.credit) and payment.is_received and payment.party_id is not None)

    def _open_member(self) -> None:
        if self._row is not None and self._row.party_id is not None:
            self.member_asked.emit(self._row.party_id)

    def _withdraw(self) -> None:
        if self._row is not None and self._row.refunds:
            self.withdrawal_asked.emit(self._row.refunds[-1].id)

    def _use_credit(self) -> None:
        if self._row is not None and self._row.party_id is not None:
            self.credit_asked.emit(self._row.party_id)


class PaymentsView(QWidget):
    """Lists the payments, the latest first."""

    record_asked = Signal()
    print_asked = Signal()
    export_asked = Signal()

    def __init__(self, context: UiContext, parent: QWidget | None = None) -> None:
        super().__init__(parent)
        self._context = context
        self._app = context.opened
        self.setting = Setting()
        stands = [
            (str(method), _(METHODS[method]), lambda row, method=method: row.method is method and not row.cancelled_on)
            for method in PaymentMethod
        ]
        self.list = ListCard(
            payment_columns(self.setting),
            (
                ("all", pgettext("payments", "All"), lambda row: True),
                *stands,
                ("held", pgettext("payment", "To be banked"), lambda row: row.is_waiting or row.kept_until is not None),
                ("credit", pgettext("payments", "With credit"), lambda row: row.credit > 0),
                ("cancelled", pgettext("payments", "Cancelled"), lambda row: row.cancelled_on is not None),
            ),
            hint=_("Member, amount, day, cheque"),
            name=_("Payments"),
            nothing=_("No payment in this state"),
            many_chips=True,
        )
        self.year = named(ComboField(), _("Year of the payments"), width=168)
        self._rows: Sequence[PaymentRow] = ()
        self.sheet = PaymentSheet()
        self.live = Live(self, context, self._read, self._show)
        self._build()
        self._connect()

    def _build(self) -> None:
        empty = EmptyState("euro", _("No payment yet"), _("Cheques, transfers and cash are typed one after the other."))
        typing = partial(button, _("Type payments"), "primary", icon="plus", on=self.record_asked.emit)
        self.type, first = typing(), typing()
        empty.set_actions([first])
        for each in (self.type, first, *self.sheet.recording):
            each.setEnabled(not self._app.store.is_read_only)
        self.list.bar.insertWidget(1, self.year)
        fill(
            self.list.bar,
            icon_button("download", _("Export"), on=self.export_asked.emit),
            icon_button("printer", _("Print the list"), on=self.print_asked.emit),
            self.type,
        )
        self._split = ListWithSide(self.list, empty=empty, record=self.sheet)
        self.setLayout(column(self._split, spacing=0))

    def _connect(self) -> None:
        table = self.list.table
        table.current_changed.connect(self._show_row)
        self._split.follow(table)
        table.remove_asked.connect(lambda _rows: self.cancel_current())
        table.menu_asked.connect(self._show_menu)
        table.notes = lambda rows: self.list.notes(*self._of_year(), self._received(rows))
        self.year.activated.connect(lambda _at: self._show_rows())
        self.list.shown_changed.connect(self._say_totals)
        self.sheet.cancel_asked.connect(self.cancel_current)
        self.sheet.assign_asked.connect(self.assign_current)
        self.sheet.refund_asked.connect(self._refund_current)
        self.sheet.withdrawal_asked.connect(self._withdraw_refund)
        self.sheet.receipt_asked.connect(self.write_receipts)
        self.sheet.slip_asked.connect(self._print_slip)
        self.sheet.closed.connect(self._split.hide_panel)
        self.sheet.member_asked.connect(lambda party_id: self._context.go_to(OneMember(party_id)))
        self.sheet.credit_asked.connect(self._use_credit)

    def _read(self, app: Application) -> tuple[tuple[PaymentRow, ...], ScaleSheet, date]:
        return app.dues.payments(), app.dues.scale_sheet(), self._context.today()

    def _show(self, loaded: tuple[tuple[PaymentRow, ...], ScaleSheet, date]) -> None:
        rows, scale, today = loaded
        self.setting.currency, self.setting.today = scale.currency, today
        self._rows, years = rows, sorted({each.paid_on.year for each in rows}, reverse=True)
        self.year.set_options([(0, _("Every year")), *((year, _("Paid in {year}", year=year)) for year in years)])
        self.year.set_value(self.year.value() or 0)
        self.year.setVisible(len(years) > 1)
        self._show_rows()
        self._split.set_empty(not rows)

    def _show_rows(self) -> None:
        year = self.year.value()
        self.list.set_rows([each for each in self._rows if each.paid_on.year == year] if year else self._rows)
        self.list.hide_unused([*(str(method) for method in PaymentMethod), "held", "credit", "cancelled"])
        self._say_row(self.list.table.current_row())

    def _of_year(self) -> tuple[str, ...]:
        return (self.year.currentText(),) if self.year.value() else ()

    def show_all(self) -> None:
        """Every payment of every year."""
        self.list.clear_filters()
        if self.year.value():
            self.year.set_value(0)
            self._show_rows()

    def areas(self) -> list[QWidget]:
        """Where F6 goes."""
        return [self.list, self._split.side]

    def step_back(self) -> bool:
        """Échap: leave the form, empty the search, close the panel."""
        if self._split.form() is not None:
            self._leave_form()
        elif self.list.search.text():
            self.list.search.clear()
        elif self._split.is_panel_shown:
            self._split.hide_panel()
        else:
            return False
        return True

    def write_receipts(self) -> None:
        """Open the receipts of the chosen payments, to send or to print."""
        rows = self.list.table.selected_rows() or filter(None, [self.list.table.current_row()])
        if ids := tuple(row.id for row in rows if row.is_received):
            self._context.go_to(Acknowledging(ids))

    def _print_slip(self) -> None:
        if (payment := self.list.table.row_in_hand()) is not None and payment.slip_id is not None:
            print_slip(self._context, self, payment.slip_id, payment.slip)

    def cancel_current(self) -> None:
        """Ask for the reason, then cancel the chosen payment."""
        payment = self.list.table.row_in_hand()
        if payment is None or payment.cancelled_on is not None or not self.sheet.cancel.isEnabled():
            return
        form = cancel_payment_form(payment, self.setting.currency, self.setting.today, self._context.drafts)
        self._open(form, self._app.dues.cancel_payment)

    def assign_current(self) -> None:
        """Ask whose the chosen payment is."""
        payment = self.list.table.row_in_hand()
        if payment is None or self.sheet.assign.isHidden() or not self.sheet.assign.isEnabled():
            return

        def ask(payers: Sequence[PayerRow]) -> None:
            if (now := self.list.table.row_in_hand()) is not None and now.id == payment.id:
                form = assign_form(now, payers, self.setting.currency, self._context.drafts)
                self._open(form, self._app.dues.assign_payment)

        act(self._context, lambda _progress: self._app.dues.payers(), on_done=ask, owner=self)

    def _refund_current(self) -> None:
        if (payment := self.list.table.row_in_hand()) is not None:
            form = refund_form(payment, self.setting.currency, self.setting.today, self._context.drafts)
            self._open(form, self._app.dues.refund_credit)

    def _open(self, form: SideForm, record: Callable[[Any], object]) -> None:
        def sent(command: object) -> None:
            send(
                self._context,
                form.form,
                command,
                record,
                on_done=lambda _result: form.give_up(),
                on_refused=form.show_refusal,
                owner=form,
            )

        self._split.open_form(form)
        form.closed.connect(self._leave_form)
        form.recorded.connect(sent)

    def _leave_form(self) -> None:
        self.list.table.setFocus()
        self._split.leave_form()

    def _withdraw_refund(self, refund_id: int) -> None:
        act(self._context, lambda _progress: self._app.dues.withdraw_refund(refund_id), owner=self)

    def correct(self, payment_id: int) -> None:
        """Go to a payment, and offer to cancel it from today on."""
        if self.list.table.select_id(payment_id):
            self.cancel_current()

    def _use_credit(self, party_id: int) -> None:
        app = self._app

        def done(used: Decimal) -> None:
            if not used:
                self._context.notify(_("This member owes nothing now: the credit stays theirs."))

        act(self._context, lambda _progress: app.dues.use_credit(party_id), on_done=done, owner=self)

    def _show_row(self, payment: PaymentRow | None) -> None:
        self._say_row(payment)
        if payment is not None:
            self._split.show_record()

    def _say_row(self, payment: PaymentRow | None) -> None:
        if payment is not None:
            self.sheet.show_row(payment, self.setting.currency)

    def _show_menu(self, place: QPoint, _rows: object) -> None:
        payment = self.list.table.current_row()
        if payment is None:
            return
        menu, party_id = PlainMenu(self), payment.party_id
        if payment.is_received:
            menu.addAction(_("Write the receipt"), self.write_receipts)
        if payment.cancelled_on is None and self.sheet.cancel.isEnabled():
            if not payment.refunds:
                menu.addAction(_("Change the member…"), self.assign_current)
            menu.addAction(_("Cancel the payment…"), self.cancel_current)
        if party_id is not None:
            menu.addAction(_("Open the member"), lambda: self._context.go_to(OneMember(party_id)))
        menu.popup(place)

    def _say_totals(self) -> None:
        rows = self.list.table.selected_rows()
        if len(rows) < 2:
            rows, total = self.list.model.shown_rows(), self.list.left_out_of()
            said = (
                ngettext("{count} payment of {total}", "{count} payments of {total}", len(rows), total=total)
                if total
                else ngettext("{count} payment", "{count} payments", len(rows))
            )
        else:
            said = ngettext("{count} payment selected", "{count} payments selected", len(rows))
        self.list.footer.say(said, self._received(rows))

    def _received(self, rows: Sequence[PaymentRow]) -> str:
        received = sum((each.received for each in rows), start=ZERO)
        return _("received {amount}", amount=money(received, self.setting.currency))
