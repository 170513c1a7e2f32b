"""Build the side forms that cancel a payment, or refund, reserve or give its credit."""

from __future__ import annotations

from collections.abc import Mapping
from datetime import date
from functools import partial
from typing import Any

from PySide6.QtCore import Signal

from secretariat.core.date_parsing import DateTense
from secretariat.core.i18n import _, for_document, pgettext
from secretariat.core.locale_formatting import format_money
from secretariat.core.money import get_currency
from secretariat.features.dues.commands import (
    CancelPayment,
    GiveCredit,
    RefundCredit,
    ReserveCredit,
)
from secretariat.features.dues.rows.payments import PaymentRow
from secretariat.features.dues.text.payment_phrases import PAYMENT_METHOD_LABELS, format_payment_reversal
from secretariat.features.ledger.rules.kinds import ZERO, PaymentMethod, PaymentReversal
from secretariat.ui.form_drafts import FormDrafts
from secretariat.ui.widgets.combo_field import ComboField
from secretariat.ui.widgets.date_time_fields import DateEdit
from secretariat.ui.widgets.form_panel import FormPanel
from secretariat.ui.widgets.segmented_control import SegmentedControl
from secretariat.ui.widgets.validated_form_grid import FormWidget
from secretariat.ui.widgets.value_edits import MoneyEdit

_MISTAKE = "mistake"  # the choice, beside those of ``PaymentReversal``, for a payment entered by mistake

# The uses of a credit, beside the seasons, whose key is their starting year.
_FOR_ANY_DUE = "any"
_FOR_REFUND = "refund"


class _ReversalSelector(SegmentedControl):
    """Choose why a payment is cancelled: mistake, bounced or refunded."""

    value_changed = Signal(object)

    def __init__(self) -> None:
        options = [
            (_MISTAKE, pgettext("payment", "Mistake")),
            *((ending, format_payment_reversal(ending)) for ending in PaymentReversal),
        ]
        super().__init__(options, name=_("What happened"), stretch=True)
        self.chosen.connect(lambda key: self.value_changed.emit(key))

    def value(self) -> str:
        return self.current()

    def set_value(self, key: str | None) -> None:
        self.choose(key or _MISTAKE)
        self.value_changed.emit(self.current())


def build_refund_form(payment: PaymentRow, currency_code: str, today: date, drafts: FormDrafts) -> FormPanel:
    """Build the form that records a refund of a payment's credit."""
    form = FormWidget()
    form.add(
        "amount",
        pgettext("payment", "Amount"),
        MoneyEdit(payment.credit, currency=get_currency(currency_code)),
        6,
        required=True,
    )
    form.add("refunded_on", _("Refunded on"), DateEdit(DateTense.PAST, today, today=lambda: today), 6, required=True)
    methods = (PaymentMethod.TRANSFER, PaymentMethod.CHEQUE, PaymentMethod.CARD, PaymentMethod.CASH)
    form.add(
        "method",
        pgettext("payment", "Method"),
        ComboField([(method, _(PAYMENT_METHOD_LABELS[method])) for method in methods]),
    )

    sentence = _(
        "{name} has a credit of {credit} on payment {number}. Enter the amount refunded. The dues stay paid.",
        name=payment.name,
        credit=format_money(payment.credit, currency_code),
        number=payment.number,
    )

    make = partial(RefundCredit, id=payment.id, version=payment.version)
    return FormPanel(
        form,
        lambda values: make(**values),
        title=_("Refund the credit"),
        hint=sentence,
        verb=_("Record the refund"),
        drafts=drafts,
        draft_name=f"payment-refunded:{payment.id}",
    )


def build_reservation_form(payment: PaymentRow, seasons: Mapping[int, str], drafts: FormDrafts) -> FormPanel:
    """Build the form that says what a payment's credit is for; ``seasons`` gives labels by starting year."""
    years_by_key = {str(year): year for year in seasons}
    choices = [(_FOR_ANY_DUE, _("Pay any unpaid dues")), (_FOR_REFUND, _("Keep for a refund"))]
    choices += [(key, _("Keep for {year}", year=seasons[year])) for key, year in years_by_key.items()]

    if not payment.is_reserved:
        chosen = _FOR_ANY_DUE
    elif payment.reserved_year is None:
        chosen = _FOR_REFUND
    else:
        chosen = str(payment.reserved_year)

    form = FormWidget()
    form.add_choice("use", _("Use of the credit"), chosen, choices)

    def build_command(values: Mapping[str, Any]) -> ReserveCredit:
        use = values["use"]
        return ReserveCredit(
            id=payment.id, version=payment.version, year=years_by_key.get(use), is_to_refund=use == _FOR_REFUND
        )

    return FormPanel(
        form,
        build_command,
        title=_("Reserve the credit"),
        hint=_("If this credit has already paid other dues, reserving it makes them owed again."),
        verb=_("Save"),
        drafts=drafts,
        draft_name=f"payment-reserved:{payment.id}",
    )


def build_gift_form(payment: PaymentRow, currency_code: str, today: date, drafts: FormDrafts) -> FormPanel:
    """Build the form that turns a payment's credit into a gift, dated today if the payment is of an earlier year."""
    form = FormWidget()
    day = payment.paid_on if payment.paid_on.year == today.year else today
    amount = MoneyEdit(payment.credit, currency=get_currency(currency_code))
    form.add("amount", pgettext("payment", "Amount"), amount, 6, required=True)
    form.add("given_on", _("Date of the gift"), DateEdit(DateTense.PAST, day, today=lambda: today), 6, required=True)

    make = partial(GiveCredit, id=payment.id, version=payment.version)
    return FormPanel(
        form,
        lambda values: make(**values),
        title=_("Turn the credit into a gift"),
        hint=_("This amount becomes a gift from {name}. It will pay no dues.", name=payment.name),
        verb=_("Record the gift"),
        drafts=drafts,
        draft_name=f"payment-given:{payment.id}",
    )


def build_bounce_form(payment: PaymentRow, currency_code: str, today: date, drafts: FormDrafts) -> FormPanel:
    """Build the form that records a payment returned unpaid, with the bank's fee."""
    form = FormWidget()
    form.add("ended_on", _("Unpaid on"), DateEdit(DateTense.PAST, today, today=lambda: today), 6, required=True)
    form.add("fee", _("Bank fees"), MoneyEdit(currency=get_currency(currency_code)), 6, help=_("Optional"))

    sentence = _(
        "Payment {number} from {name} ({amount}) will be cancelled. The amount will be owed again.",
        number=payment.number,
        amount=format_money(payment.amount, currency_code),
        name=payment.name,
    )

    def build_command(values: Mapping[str, Any]) -> CancelPayment:
        return CancelPayment(
            id=payment.id,
            version=payment.version,
            reason=for_document(format_payment_reversal(PaymentReversal.BOUNCED)),
            ending=PaymentReversal.BOUNCED,
            ended_on=values["ended_on"],
            fee=values["fee"] or ZERO,
        )

    return FormPanel(
        form,
        build_command,
        title=_("Returned unpaid"),
        hint=sentence,
        verb=_("Save"),
        drafts=drafts,
        draft_name=f"payment-bounced:{payment.id}",
    )


def build_cancel_payment_form(
    payment: PaymentRow, currency_code: str, today: date, drafts: FormDrafts, *, has_bank: bool
) -> FormPanel:
    """Build the form that cancels a payment, such as a bounced cheque or a duplicate."""
    form = FormWidget()
    form.add_text("reason", pgettext("dues", "Reason"), required=True, help=_("For example: insufficient funds."))
    reversal = _ReversalSelector()
    day = DateEdit(DateTense.PAST, today, today=lambda: today)

    if has_bank:
        help_text = _(
            "A payment entered by mistake is removed from the accounts, except in locked periods. Its bank line, "
            "if any, is unmatched."
        )
    else:
        help_text = _("A payment entered by mistake is removed from the accounts, except in locked periods.")
    form.add("ending", _("What happened"), reversal, help=help_text)
    form.add(
        "ended_on",
        _("Since"),
        day,
        required=True,
        help=_("Enter the date given by the bank. The payment counts as received until then."),
    )

    fee_field = form.add("fee", _("Bank fees"), MoneyEdit(currency=get_currency(currency_code)), 6, help=_("Optional"))
    fee_field.hide()
    reversal.value_changed.connect(lambda key: fee_field.setVisible(key == PaymentReversal.BOUNCED))
    day.setEnabled(False)
    reversal.value_changed.connect(lambda key: day.setEnabled(key != _MISTAKE))

    sentence = _(
        "Payment {number} from {name} ({amount}) will be cancelled. Its dues will be owed again.",
        number=payment.number,
        amount=format_money(payment.amount, currency_code),
        name=payment.name,
    )
    sentence += " " + _("To correct an amount, a date or a name, choose “Edit the payment” instead.")

    def build_command(values: Mapping[str, Any]) -> CancelPayment:
        ending = None if values["ending"] == _MISTAKE else PaymentReversal(values["ending"])
        fee = values["fee"] if ending is PaymentReversal.BOUNCED else None
        return CancelPayment(
            id=payment.id,
            version=payment.version,
            reason=values["reason"],
            ended_on=values["ended_on"] if ending else None,
            ending=ending,
            fee=fee or ZERO,
        )

    return FormPanel(
        form,
        build_command,
        title=_("Cancel the payment"),
        hint=sentence,
        verb=_("Cancel the payment"),
        drafts=drafts,
        draft_name=f"payment-cancelled:{payment.id}",
    )
