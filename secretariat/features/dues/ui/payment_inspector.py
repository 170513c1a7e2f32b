"""Show one payment beside the list, with the actions that apply to it."""

from __future__ import annotations

from PySide6.QtCore import QPoint, Signal
from PySide6.QtWidgets import QWidget

from secretariat.core.i18n import _, pgettext
from secretariat.core.locale_formatting import format_money, format_short_date
from secretariat.core.roles import Permission
from secretariat.features.dues.rows.payments import PaymentRow
from secretariat.features.dues.text.payment_phrases import format_means, format_share_name
from secretariat.features.dues.ui.payment_columns import (
    describe_payment_reversals,
    format_payment_status,
    get_payment_status_style,
)
from secretariat.ui.kit.side_panel_form import SIDE_PANEL_WIDTH
from secretariat.ui.widgets.basic_controls import (
    Pill,
    button,
    label,
    row,
)
from secretariat.ui.widgets.inspector_panel import SidePanel
from secretariat.ui.widgets.layout_containers import Panel


class PaymentInspector(SidePanel):
    """Show one payment with its buttons; ``menu_requested`` carries the screen position for its other actions."""

    receipt_requested = Signal()
    edit_requested = Signal()
    shares_requested = Signal()
    credit_requested = Signal()
    menu_requested = Signal(QPoint)
    member_requested = Signal(int)

    def __init__(self, parent: QWidget | None = None) -> None:
        super().__init__(SIDE_PANEL_WIDTH, parent=parent)
        self._row: PaymentRow | None = None
        self.title = label("", "sub")
        self.set_head(4, self.title, None)

        self.pill = Pill()
        self.amount = label("", "fig")
        self.name = button("", "link", on=self._open_member)
        self.lines = label("", "", wrap=True)

        self.receipt = button(
            _("Send the payment receipt"), icon="mail", on=self.receipt_requested.emit, needs=Permission.MONEY
        )
        self.edit = button(_("Edit the payment…"), icon="edit", on=self.edit_requested.emit, needs=Permission.MONEY)
        self.shares = button(
            _("Change the allocation…"), icon="list", on=self.shares_requested.emit, needs=Permission.MONEY
        )
        self.credit = button(
            pgettext("payment", "Credit…"), icon="euro", on=self.credit_requested.emit, needs=Permission.MONEY
        )
        self.more = button(_("Other actions"), "quiet", icon="down", on=self._open_menu)

        body = Panel("surface", margins=(16, 4, 16, 14), spacing=10)
        body.add(row(self.amount, None, self.pill), row(self.name, None), self.lines)
        body.add(*(row(widget, None) for widget in (self.receipt, self.edit, self.shares, self.credit, self.more)))
        self.add_section(body, rule=False)
        self.body.add(None)

    def show_row(self, payment: PaymentRow, currency_code: str) -> None:
        """Show a payment's details and the buttons that apply to it."""
        self._row = payment
        self.title.setText(payment.number)
        self.pill.set_state(format_payment_status(payment), *get_payment_status_style(payment))
        self.amount.setText(format_money(payment.amount, currency_code))
        self.name.setText(f"{payment.name} · {payment.member_number}".strip(" ·"))
        self.lines.setText("\n".join(_describe_payment(payment, currency_code)))
        self.name.setEnabled(payment.party_id is not None)

        has_record = payment.party_id is not None
        self.receipt.setVisible(payment.is_received and (has_record or bool(payment.parts)))
        self.edit.setVisible(payment.can_be_edited)
        pays_debts = any(part.reference for part in payment.parts)
        self.shares.setVisible(payment.cancelled_on is None and (pays_debts or bool(payment.credit and has_record)))
        self.credit.setVisible(payment.is_received and (bool(payment.credit) or (payment.had_credit and has_record)))
        self.more.setVisible(payment.cancelled_on is None or payment.slip_id is not None)

    def _open_member(self) -> None:
        if self._row is not None and self._row.party_id is not None:
            self.member_requested.emit(self._row.party_id)

    def _open_menu(self) -> None:
        self.menu_requested.emit(self.more.mapToGlobal(QPoint(0, self.more.height() + 2)))


def _describe_payment(payment: PaymentRow, currency_code: str) -> list[str]:
    """Return the lines that say how a payment was made, what it paid, and what became of it."""
    means = format_means(payment.method, payment.means_name)
    lines = [_("Received on {day}, {means}", day=format_short_date(payment.received_on), means=means)]
    if payment.payer_name:
        lines.append(_("Payer: {name}", name=payment.payer_name))
    if payment.cheque_number or payment.bank:
        lines.append(_("Cheque no. {number} {bank}", number=payment.cheque_number, bank=payment.bank).strip())
    if payment.reference:
        lines.append(_("Reference: {reference}", reference=payment.reference))
    if payment.kept_until:
        lines.append(_("To deposit from {day}", day=format_short_date(payment.kept_until)))
    if payment.deposit_slip:
        lines.append(_("Deposited with slip {number}", number=payment.deposit_slip))

    is_shared = any(part.debtor not in ("", payment.name) for part in payment.parts)
    for part in payment.parts:
        name = format_share_name(part.debtor if is_shared else "", part.label, is_due=part.is_due)
        lines.append(_("{name}: {value}", name=name, value=format_money(part.amount, currency_code)))
    if payment.credit:
        lines.append(_("Credit: {amount}.", amount=format_money(payment.credit, currency_code)))
    if payment.credit and payment.is_reserved:
        lines.append(_("It is reserved for a season.") if payment.reserved_year else _("It is to be refunded."))

    if payment.note:
        lines.append(payment.note)
    return [*lines, *describe_payment_reversals(payment, currency_code)]
