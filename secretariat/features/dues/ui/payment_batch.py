"""Show the « Saisir des paiements » screen: enter payments in a fast batch and print the deposit slip."""

from __future__ import annotations

from collections.abc import Sequence
from functools import partial
from typing import NamedTuple

from PySide6.QtCore import QPoint, Qt, Signal
from PySide6.QtGui import QKeyEvent, QResizeEvent
from PySide6.QtWidgets import QAbstractItemView, QMenu, QWidget

from secretariat.core.errors import UserError
from secretariat.core.i18n import N_, _, ngettext, pgettext
from secretariat.core.locale_formatting import format_money
from secretariat.core.roles import Permission
from secretariat.features.dues.commands import CorrectPayment, RecordPayment
from secretariat.features.dues.rows.deposits import DepositSlipRow, PaymentBatchDetail, PaymentBatchLine
from secretariat.features.dues.ui.column_context import DuesColumnContext
from secretariat.features.dues.ui.deposit_slip_dialog import DepositSlipDialog
from secretariat.features.dues.ui.deposit_slip_printing import print_deposit_slip
from secretariat.features.dues.ui.payment_batch_columns import batch_columns, number_batch_lines
from secretariat.features.dues.ui.payment_batch_summary import PaymentBatchSummary, sum_batch_lines
from secretariat.features.dues.ui.payment_entry import PaymentEntry, build_correction_entry, can_correct_in_row
from secretariat.features.dues.ui.payment_form import PaymentForm
from secretariat.features.ledger.rules.kinds import PaymentMethod
from secretariat.ui.actions import act
from secretariat.ui.context import UiContext
from secretariat.ui.live_query import LiveQuery
from secretariat.ui.permissions import needs, restrict
from secretariat.ui.widgets.ampersand_safe_controls import PlainMenu
from secretariat.ui.widgets.basic_controls import column, divider_line, icon_button, label, make_stack, row, wrap_layout
from secretariat.ui.widgets.date_time_fields import DateEdit
from secretariat.ui.widgets.empty_state import EmptyState
from secretariat.ui.widgets.layout_containers import CardPanel, Panel, make_centred_panel
from secretariat.ui.widgets.list_footer import StatusFooter
from secretariat.ui.widgets.list_panel_splitter import NARROW
from secretariat.ui.widgets.table_model import RowTableModel
from secretariat.ui.widgets.table_view import RowTableView


class _DeferredEntry(NamedTuple):
    """Hold an entry that was refused, or set aside for a correction, until the entry row is empty again."""

    entry: PaymentEntry
    error: UserError | None


class PaymentBatchView(QWidget):
    """Enter a batch of payments.

    Emits ``closed`` on leaving, and ``payment_requested`` with the number of a payment to show. The batch is the
    payments entered or added here; the database stores each payment, not the batch.
    """

    closed = Signal()
    payment_requested = Signal(str)

    def __init__(self, context: UiContext) -> None:
        super().__init__()
        self._context = context
        self._app = context.opened
        self.column_context = DuesColumnContext()

        self._detail: PaymentBatchDetail | None = None
        self._ids = set[int]()  # of all the payments of the batch
        self._added_ids = set[int]()  # of the cheques among them that were recorded earlier
        self._deferred: list[_DeferredEntry] = []
        self._pending_saves = 0
        self._is_print_pending = False
        self._is_creating_deposit = False

        self.row = PaymentForm(context, self)
        self.model = RowTableModel(batch_columns(self.column_context))
        self.table = RowTableView(self.model, row_height=48, name=_("Payments entered"))
        self.total = PaymentBatchSummary(self)

        self._build()
        self._connect()
        self.live = LiveQuery(self, context)
        self._load_batch()

    def _build(self) -> None:
        self.back = icon_button("back", _("Back to the payments"), on=self.closed.emit, key="Esc")
        head = row(
            self.back,
            label(_("Enter payments"), "title"),
            None,
            self.row.method,
            8,
            label(pgettext("pile", "Received on"), "small"),
            self.row.paid_on,
        )

        self.empty = EmptyState("cheque", "")
        self.footer = StatusFooter()
        self.footer.setFixedHeight(32)
        self.table.setSelectionMode(QAbstractItemView.SelectionMode.SingleSelection)
        self._empty_page = make_centred_panel(self.empty)
        self._lists = make_stack(self._empty_page, self.table)
        self._foot = wrap_layout(column(divider_line(), self.footer, spacing=0))
        self._lists.setMinimumHeight(48)

        card = CardPanel(margins=(1,), spacing=0)
        left = Panel("window", margins=(16, 12, 16, 12), spacing=12)
        card.add((self._lists, 1), self._foot)
        left.add(head, self.row, (card, 1))

        self._side = wrap_layout(row(divider_line(vertical=True), self.total.panel, spacing=0))
        self.setLayout(column((row((left, 1), self._side, spacing=0), 1), self.total.bar, spacing=0))
        self.total.bar.hide()
        restrict(Permission.MONEY, self.row, *self.findChildren(DateEdit), self.total.control_total_edit)

    def _connect(self) -> None:
        entry_row = self.row
        total = self.total
        entry_row.submitted.connect(self._record)
        entry_row.changed.connect(self._update_totals)
        entry_row.method.value_changed.connect(self._update_list)
        entry_row.list_requested.connect(self._go_to_list)
        entry_row.payment_requested.connect(self.payment_requested)

        self.table.activated_row.connect(self.edit_record)
        self.table.edit_requested.connect(self.edit_record)
        self.table.remove_requested.connect(lambda rows: self._remove_line(rows[0].line))
        self.table.menu_requested.connect(lambda position, rows: self.build_line_menu(rows[0].line).popup(position))

        total.changed.connect(self._update_totals)
        total.entered.connect(self.new_record)
        total.print_requested.connect(self.print_deposit_slip)
        total.add_waiting_requested.connect(self.add_waiting_cheques)
        total.more_requested.connect(lambda: self.build_more_menu().popup(total.more.mapToGlobal(QPoint())))
        total.reprint_requested.connect(self._print)
        total.undo_requested.connect(self._undo)
        total.payment_requested.connect(self.payment_requested)

    def resizeEvent(self, event: QResizeEvent) -> None:
        """Replace the side panel, footer and table header with a totals bar in a narrow window."""
        super().resizeEvent(event)
        is_narrow = self.width() < NARROW
        for part in (self._side, self._foot, self.table.horizontalHeader()):
            part.setVisible(not is_narrow)
        self.total.bar.setVisible(is_narrow)
        self.row.set_narrow(is_narrow)

    # Reading

    def _load_batch(self) -> None:
        ids = frozenset(self._ids)
        self.live.set_query(lambda app: app.dues.payment_batch(ids), self._show_detail)

    def _show_detail(self, detail: PaymentBatchDetail) -> None:
        if self._detail is not None and self._detail.on == self.row.paid_on.value():  # the window stayed open overnight
            self.row.paid_on.set_value(detail.on)
        self._detail = detail
        self.column_context.currency = detail.currency
        self.column_context.today = detail.on
        self._update_list()

    @property
    def is_cheques(self) -> bool:
        """Return whether the selected method is cheque, so that the batch leads to a deposit slip."""
        return self.row.method.value() is PaymentMethod.CHEQUE

    def lines(self) -> list[PaymentBatchLine]:
        """Return the batch's payments of the selected method, in order of entry."""
        if not self._detail:
            return []
        return [payment for payment in self._detail.lines if payment.method is self.row.method.value()]

    def _update_list(self) -> None:
        lines = self.lines()
        is_cheques = self.is_cheques
        has_grown = len(lines) > len(self.model.rows)
        had_focus = self.table.hasFocus()

        self.model.replace(number_batch_lines(lines))
        if has_grown:
            self.table.scrollToTop()
        if had_focus and not lines:
            self.new_record()

        if is_cheques:
            prompt = _("Type the start of the name on the first cheque")
            count = ngettext("{count} cheque", "{count} cheques", len(lines))
        else:
            prompt = _("Type the start of the first payer’s name")
            count = ngettext("{count} payment", "{count} payments", len(lines))
        self._lists.setCurrentWidget(self.table if lines else self._empty_page)
        self.empty.set_texts(self._context.find_lasting_refusal(Permission.MONEY) or prompt)

        keys = _("↓: go to the list · Del: delete the line · F2: edit it") if lines else ""
        self.footer.set_texts(count, format_money(sum_batch_lines(lines), self.column_context.currency), right=keys)
        self._update_totals()

    def _update_totals(self) -> None:
        self.empty.setVisible(self.row.is_blank)  # in a short window the entry row needs the space
        if self._detail is None:
            return

        entry = self.row.read_entry()
        lines = self.lines()
        pending = entry.amount if not self.row.is_blank and entry.corrected is None else None

        # The control total may leave out the cheques that were recorded earlier and added to the batch.
        entered_here = [payment for payment in lines if payment.id not in self._added_ids]
        counted = entered_here if sum_batch_lines(entered_here) == self.total.control_total() else lines
        self.total.show_batch(self._detail, lines, counted, pending, is_cheques=self.is_cheques)

    # Recording

    def _record(self, entry: PaymentEntry, command: RecordPayment) -> None:
        """Save a payment in the background while the next is typed; on failure it returns to the row."""
        dues = self._app.dues
        corrected = entry.corrected
        is_answered = False
        self.row.show_entry(PaymentEntry(method=entry.method, paid_on=entry.paid_on))

        def work(_progress: object) -> list[int]:
            if corrected is None:
                return dues.receive_payment(command)
            return [dues.correct_payment(CorrectPayment(id=corrected.id, version=corrected.version, payment=command))]

        def on_result(error: UserError | None) -> None:
            nonlocal is_answered
            is_answered = True
            if error is not None:
                self._defer_refused_entry(entry, error)

        def on_done(payment_ids: list[int]) -> None:
            on_result(None)
            self._deferred = [deferred for deferred in self._deferred if deferred.entry.operation != entry.operation]
            if self.row.read_entry().operation == entry.operation:  # the save was retried after a failure
                self.row.show_entry(PaymentEntry(method=entry.method, paid_on=None))
            self._ids.update(payment_ids)
            self._load_batch()

        def on_ended() -> None:
            if not is_answered:
                on_result(UserError(N_("This payment may not be recorded: record it again, it will not count twice.")))
            self._pending_saves -= 1
            self._restore_deferred()
            if self._is_print_pending and not self._pending_saves:
                self._is_print_pending = False
                self.print_deposit_slip()

        self._pending_saves += 1
        act(self._context, work, on_done=on_done, on_refused=on_result, owner=self).ended.connect(on_ended)
        self._restore_deferred()

    def _defer_refused_entry(self, entry: PaymentEntry, error: UserError) -> None:
        self._is_print_pending = False
        self._deferred.append(_DeferredEntry(entry, error))
        if not self.row.is_blank and entry.payer is not None:
            message = _("The payment from {name} was not recorded. It will be shown again after this one. {reason}")
            self._context.notify(message.format(name=entry.payer.name, reason=error), kind="warning")
        self.row.accounts_query.reload()

    def _restore_deferred(self) -> None:
        """Put a deferred entry back into the row once the row is empty."""
        if self.row.is_blank and self._deferred:
            entry, error = self._deferred.pop()
            self.row.show_entry(entry)
            if error is not None:
                self.row.show_error(error)
            if entry.payer is None:
                self._restore_deferred()

        corrected = self.row.read_entry().corrected
        self.row.exclude_payment(corrected.id if corrected else None)

    # User actions

    def new_record(self) -> None:
        """Focus the name field for the next payment, or first the date if it is empty."""
        self.row.focus(self.row.name if self.row.paid_on.text() else self.row.paid_on)

    def edit_record(self) -> None:
        """Load the selected payment, or the last one entered, into the entry row for correction (F2)."""
        selected = self.table.current_row() if self.table.hasFocus() else None
        chosen = selected or self.model.row_at(0)
        if chosen is not None:
            self._begin_correction(chosen.line)

    @needs(Permission.MONEY)
    def _begin_correction(self, line: PaymentBatchLine) -> None:
        if not can_correct_in_row(line):
            self._context.notify(_("Correct this payment in “Accounts”, where it was entered."), kind="refused")
        else:
            if self.row.read_entry().corrected is None:
                self._deferred.append(_DeferredEntry(self.row.read_entry(), None))
            self.row.show_entry(build_correction_entry(line, self.row.cache))
            self.row.exclude_payment(line.id)

    @needs(Permission.MONEY)
    def _remove_line(self, line: PaymentBatchLine) -> None:
        if line.id in self._added_ids:
            self._added_ids.discard(line.id)
            self._ids.discard(line.id)
            self._context.notify(
                _("The cheque from {name} is removed from this slip. It is still to be deposited.", name=line.name)
            )
            self._load_batch()
        else:
            act(self._context, lambda _progress: self._app.dues.withdraw_payment(line.id), owner=self)

    def add_waiting_cheques(self) -> None:
        """Add to the batch the cheques recorded earlier that await deposit."""
        if self._detail is not None:
            self.row.method.set_value(PaymentMethod.CHEQUE)
            self._added_ids.update(self._detail.waiting.ids)
            self._ids.update(self._added_ids)
            self.new_record()
            self._load_batch()

    def print_deposit_slip(self) -> None:
        """Create a deposit slip from the batch's cheques, except held ones, and preview it (Ctrl+P)."""
        if not self.row.is_blank:
            self.row.show_error(UserError(N_("Record this cheque first, or clear the name.")))
        elif self._pending_saves:
            self._is_print_pending = True
        else:
            self.live.call_when_loaded(self._make_deposit_slip)

    def _make_deposit_slip(self) -> None:
        lines = self.lines()
        cheques = [cheque for cheque in lines if cheque.kept_until is None]
        ids = [cheque.id for cheque in cheques]
        banks = self.row.cache.destinations.list_accounts(PaymentMethod.CHEQUE)
        if not ids:
            self._context.notify(_("Enter a cheque first, or add the pending cheques."), kind="refused")
            return
        if self._is_creating_deposit or not self._confirm_discrepancy():
            return

        def on_created(deposit_slip: DepositSlipRow) -> None:
            # Keep the ids of deposited cheques, so that they reappear if the slip is undone.
            self._ids -= {cheque.id for cheque in lines if cheque.kept_until}
            self.total.clear_control_total()
            self.new_record()
            self._load_batch()
            self._print(deposit_slip)

        def on_ended() -> None:
            self._is_creating_deposit = False

        self._is_creating_deposit = True
        if len(banks) > 1 or any(cheque.paid_on < self.column_context.today for cheque in cheques):
            dialog = DepositSlipDialog(self, self._context, cheques, banks, self.column_context.currency)
            dialog.created.connect(on_created)
            dialog.finished.connect(on_ended)
            dialog.open()
        else:  # there is neither a date nor a bank to choose
            job = act(
                self._context, lambda _progress: self._app.dues.create_deposit_slip(ids), on_done=on_created, owner=self
            )
            job.ended.connect(on_ended)

    def _confirm_discrepancy(self) -> bool:
        """Return whether to proceed, asking the user if the batch differs from the control total."""
        if not self.total.gap:
            return True
        message = _(
            "The payments entered differ from your control total by {gap}.",
            gap=format_money(self.total.gap, self.column_context.currency),
        )
        return self._context.ask(self, _("Make the slip anyway?"), message, verb=_("Make the slip"))

    def _print(self, deposit_slip: DepositSlipRow) -> None:
        print_deposit_slip(self._context, self, deposit_slip.id, deposit_slip.number)

    def _undo(self, deposit_slip: DepositSlipRow) -> None:
        act(self._context, lambda _progress: self._app.dues.undo_deposit_slip(deposit_slip.id), owner=self)

    @needs(Permission.MONEY)
    def _mark_deposited(self, cheques: Sequence[PaymentBatchLine]) -> None:
        DepositSlipDialog(self, self._context, cheques, (), self.column_context.currency, with_slip=False).open()

    def build_line_menu(self, line: PaymentBatchLine) -> QMenu:
        """Build the context menu for a payment of the batch."""
        menu = PlainMenu(self)
        cheques = [payment for payment in self.lines() if payment.kept_until is None]
        menu.addAction(_("Correct this line"), partial(self._begin_correction, line))
        menu.addAction(_("Remove this line"), partial(self._remove_line, line))
        if self.is_cheques and line.kept_until is None:
            menu.addAction(_("This cheque is already deposited"), partial(self._mark_deposited, [line]))
            if len(cheques) > 1:
                menu.addAction(_("All cheques are already deposited"), partial(self._mark_deposited, cheques))
        return menu

    def build_more_menu(self) -> QMenu:
        """Build the menu of the actions that do not fit in a narrow window."""
        menu = PlainMenu(self)
        menu.addAction(f"{self.row.other_member_link.text()}\tAlt+A", self.row.add_other_member, needs=Permission.MONEY)
        menu.addAction(f"{self.row.income_link.text()}\tAlt+D", self.row.add_income, needs=Permission.MONEY)
        menu.addAction(
            f"{self.row.defer_link.text()}\tAlt+P", self.row.defer_deposit, needs=Permission.MONEY
        ).setVisible(self.is_cheques)
        if not self.row.cheques_link.isHidden():
            menu.addAction(self.row.cheques_link.text(), self.row.add_cheque, needs=Permission.MONEY)
        self.total.fill_menu(menu)
        return menu

    def _go_to_list(self) -> None:
        if (first := self.model.row_at(0)) is not None:
            self.table.setFocus()
            self.table.select_id(first.id)

    def keyPressEvent(self, event: QKeyEvent) -> None:
        """Handle Escape here while a payment is being corrected or the table has the focus."""
        # Handle Escape here, or the window would use it to close the notice that is nearly always shown.
        if event.key() == Qt.Key.Key_Escape and (self.row.read_entry().corrected or self.table.hasFocus()):
            self.on_escape()
        else:
            super().keyPressEvent(event)

    def on_escape(self) -> None:
        """Cancel a correction, else return to the entry row, else leave the screen, keeping the input."""
        if self.row.read_entry().corrected is not None:
            self.row.show_entry(PaymentEntry(method=self.row.method.value(), paid_on=None))
            self._restore_deferred()
        elif self.table.hasFocus() and self._context.can_write(Permission.MONEY):
            self.new_record()
        else:
            self.closed.emit()

    def focus_areas(self) -> list[QWidget]:
        """Return the widgets that F6 cycles through."""
        return [self.row, self._lists, self._side if self._side.isVisible() else self.total.bar]
