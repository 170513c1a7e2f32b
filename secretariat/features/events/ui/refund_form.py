"""Show the form that records the refund of a place."""

from __future__ import annotations

from PySide6.QtCore import QSize

from secretariat.core import locale_formatting
from secretariat.core.date_parsing import DateTense
from secretariat.core.i18n import _, pgettext
from secretariat.core.money import get_currency
from secretariat.features.dues.text.payment_phrases import PAYMENT_METHOD_LABELS
from secretariat.features.events.commands.tickets import (
    RefundTicket,
)
from secretariat.features.events.rows.events import EventDetail, RegistrationRow
from secretariat.features.events.rules.tickets import ZERO
from secretariat.features.ledger.rules.kinds import PaymentMethod
from secretariat.ui.dialogs.form import FormDialog
from secretariat.ui.page_base import Page
from secretariat.ui.widgets.combo_field import ComboField
from secretariat.ui.widgets.date_time_fields import DateEdit
from secretariat.ui.widgets.validated_form_grid import FormWidget
from secretariat.ui.widgets.value_edits import MoneyEdit

_PAYMENT_METHODS = (PaymentMethod.CASH, PaymentMethod.CHEQUE, PaymentMethod.CARD, PaymentMethod.TRANSFER)


def open_ticket_refund_form(page: Page, detail: EventDetail, row: RegistrationRow) -> None:
    """Open the form that records the refund of a place, prefilled with what was overpaid."""
    context = page.context
    form = FormWidget()
    form.add(
        "amount",
        _("Amount"),
        MoneyEdit(currency=get_currency(detail.currency)),
        4,
        value=max(ZERO, -row.left) or None,
        required=True,
    )
    means = [(None, _("To choose")), *((method, _(PAYMENT_METHOD_LABELS[method])) for method in _PAYMENT_METHODS)]
    method = ComboField(means)
    form.add("method", _("Means of payment"), method, 4, missing=_("Choose the payment method."))
    form.add(
        "paid_on", _("Date"), DateEdit(DateTense.PAST, today=context.today), 4, value=context.today(), required=True
    )

    price, paid = (locale_formatting.format_money(amount, detail.currency) for amount in (row.price, row.paid))
    balance_text = _("price {price}, paid {paid}", price=price, paid=paid)
    FormDialog(
        page,
        form,
        title=_("Refund to {name}", name=row.debtor_name),
        subtitle=f"{detail.row.title} · {row.name} · {balance_text}",
        verb=pgettext("place", "Note the refund"),
        make=lambda values: RefundTicket(registration_id=row.id, paid=row.paid, **values),
        send=context.opened.tickets.refund,
        size=QSize(640, 300),
        draft_name=f"place-refund:{row.id}",
    ).begin()
