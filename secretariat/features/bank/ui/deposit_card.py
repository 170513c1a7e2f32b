"""Let the user tick the recorded cheques and slips that a bank deposit holds."""

from __future__ import annotations

from collections.abc import Collection, Sequence
from decimal import Decimal

from PySide6.QtCore import Signal

from secretariat.core.i18n import _
from secretariat.core.locale_formatting import format_short_date
from secretariat.features.bank.rows import ReconciliationLineRow
from secretariat.features.bank.rules.deposit_contents import DepositItem
from secretariat.features.bank.rules.proposals import BankLineShare
from secretariat.features.bank.text.amounts import format_bank_amount
from secretariat.features.bank.text.matches import format_shares_summary, format_slip_gap
from secretariat.features.bank.ui.tick_table import BankTickTable
from secretariat.ui import theme
from secretariat.ui.widgets.basic_controls import button, label, row
from secretariat.ui.widgets.layout_containers import CardPanel
from secretariat.ui.widgets.table_column import TableColumn, checkbox_column
from secretariat.ui.widgets.table_model import RowTableModel

_ROW_HEIGHT = 30
_MAX_VISIBLE_ROWS = 7


class DepositCard(CardPanel):
    """List what a deposit may hold, with the difference between the ticked items and the line.

    ``submitted`` and ``split_requested`` carry the ticked shares, and ``slip_requested`` the number of a slip.
    """

    submitted = Signal(object)
    split_requested = Signal(object)
    slip_requested = Signal(str)

    def __init__(self, line: ReconciliationLineRow, ticked: Collection[BankLineShare]) -> None:
        super().__init__(spacing=6, margins=(16, 12, 16, 12))
        self._line = line
        self._ticked_ids = {share.transaction_id for share in ticked}
        self.title = label(_("Tick the cheques of this deposit"), "strong", wrap=True)
        self.add(self.title)
        if slip := line.deposit.close_slip:
            self._show_close_slip(slip)

        model = RowTableModel(self._build_columns(), parent=self)
        model.replace(line.deposit.items)
        self.table = BankTickTable(model, self._is_ticked, row_height=_ROW_HEIGHT, name=_("Cheques"), lead=0)
        row_count = min(len(line.deposit.items), _MAX_VISIBLE_ROWS)
        header_height = self.table.horizontalHeader().sizeHint().height()
        self.table.setFixedHeight(header_height + theme.current().px(_ROW_HEIGHT) * row_count + 2)
        self.table.ticked.connect(self._on_ticked)

        self.total = label("", "strong")
        self.split = button(_("Split the rest"), "link", on=lambda: self.split_requested.emit(self.list_shares()))
        self.match = button(_("Match"), "primary", icon="link", on=lambda: self.submitted.emit(self.list_shares()))
        self.table.submitted.connect(self.match.click)
        self.redating = label(
            _("A ticked cheque is dated after this deposit. It will take the deposit's date."), "small", wrap=True
        )
        self.add(self.table, self.redating, row(self.total, None, self.split, self.match))
        self._show_total()

    def _show_close_slip(self, slip: DepositItem) -> None:
        self._ticked_ids.add(slip.id)
        self.title.setText(format_slip_gap(self._line, slip))

        cheques = " · ".join(f"{cheque.name} {self._format(cheque.amount)}" for cheque in slip.cheques)
        advice = label(_("One of its cheques may be mistyped. Correct its amount, then come back."), "small", wrap=True)
        link = button(_("See the cheques"), "link", on=lambda: self.slip_requested.emit(slip.share.number))
        self.add(label(cheques, "small", wrap=True), row((advice, 1), link))

    def _build_columns(self) -> tuple[TableColumn, ...]:
        return (
            checkbox_column(self._is_ticked),
            TableColumn(
                key="name", title=lambda: _("Cheque"), text=lambda item: format_shares_summary([item.share]), stretch=1
            ),
            TableColumn(
                key="day",
                title=lambda: _("Date"),
                text=lambda item: format_short_date(item.day),
                value=lambda item: item.day,
            ),
            TableColumn(
                key="amount",
                title=lambda: _("Amount"),
                text=lambda item: self._format(item.share.amount),
                value=lambda item: item.share.amount,
                align="right",
            ),
        )

    def _is_ticked(self, item: DepositItem) -> bool:
        return item.id in self._ticked_ids

    def list_shares(self) -> tuple[BankLineShare, ...]:
        """List the shares of the ticked items."""
        return tuple(item.share for item in self._line.deposit.items if self._is_ticked(item))

    def _on_ticked(self, items: Sequence[DepositItem], is_ticked: bool) -> None:
        ids = {item.id for item in items}
        self._ticked_ids = self._ticked_ids | ids if is_ticked else self._ticked_ids - ids
        self._show_total()

    def _show_total(self) -> None:
        total = sum((share.amount for share in self.list_shares()), Decimal(0))
        amount = self._line.line.amount
        self.total.setText(_("{total} ticked out of {amount}", total=self._format(total), amount=self._format(amount)))
        theme.set_prop(self.total, tone="ok" if total == amount else "warn")
        self.match.setEnabled(total == amount)
        self.split.setVisible(0 < total < amount)

        ticked = filter(self._is_ticked, self._line.deposit.items)
        self.redating.setVisible(any(item.day > (self._line.counts_on or self._line.line.booked_on) for item in ticked))

    def _format(self, amount: Decimal) -> str:
        return format_bank_amount(amount, self._line.currency)
