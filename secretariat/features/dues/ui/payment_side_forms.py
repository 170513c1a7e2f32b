"""Build the side forms that cancel a payment, or say what it pays and what becomes of its credit."""

from __future__ import annotations

from collections.abc import Mapping
from datetime import date
from functools import partial
from typing import Any

from PySide6.QtCore import Signal

from secretariat.core.date_parsing import DateTense
from secretariat.core.i18n import _, for_document, pgettext
from secretariat.core.locale_formatting import format_money, join_details
from secretariat.core.money import get_currency
from secretariat.features.dues.commands import (
    CancelPayment,
    GiveCredit,
    RefundCredit,
    ReserveCredit,
    SharePayment,
)
from secretariat.features.dues.rows.payment_shares import PaymentSharesDraft
from secretariat.features.dues.rows.payments import PaymentRow
from secretariat.features.dues.text.payment_phrases import (
    PAYMENT_METHOD_LABELS,
    format_payment_reversal,
    format_share_name,
)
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
_PAY_DEBTS = "pay"
_REFUND = "refund"
_GIVE = "give"
_KEEP_FOR_REFUND = "keep"
_FIELDS_BY_USE = {_REFUND: ("amount", "refunded_on", "method"), _GIVE: ("amount", "given_on")}

CreditCommand = RefundCredit | GiveCredit | ReserveCredit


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


def build_credit_form(
    payment: PaymentRow, seasons: Mapping[int, str], currency_code: str, today: date, drafts: FormDrafts
) -> FormPanel:
    """Build the form that uses, refunds, gives or keeps a payment's credit, and makes a ``CreditCommand``.

    ``seasons`` gives the labels of the seasons for which it may be kept, by starting year.
    """
    uses = _list_credit_uses(payment, seasons)
    form = FormWidget()
    form.add_choice("use", _("Use of the credit"), uses[0][0], uses)
    if payment.is_reserved:
        form.set_values({"use": str(payment.reserved_year or _KEEP_FOR_REFUND)})

    amount = MoneyEdit(payment.credit, currency=get_currency(currency_code))
    form.add("amount", pgettext("payment", "Amount"), amount, required=True)
    form.add("refunded_on", _("Refunded on"), DateEdit(DateTense.PAST, today, today=lambda: today), required=True)
    methods = (PaymentMethod.TRANSFER, PaymentMethod.CHEQUE, PaymentMethod.CARD, PaymentMethod.CASH)
    form.add("method", _("Refunded by"), ComboField([(method, _(PAYMENT_METHOD_LABELS[method])) for method in methods]))
    given_on = payment.paid_on if payment.paid_on.year == today.year else today
    form.add("given_on", _("Date of the gift"), DateEdit(DateTense.PAST, given_on, today=lambda: today), required=True)

    def show_fields_of_use() -> None:
        shown_keys = _FIELDS_BY_USE.get(form.value("use"), ())
        for key in form.fields.keys() - {"use"}:
            form.fields[key].setVisible(key in shown_keys)
            form.set_required(key, key in shown_keys)

    form.get_control("use", ComboField).currentIndexChanged.connect(show_fields_of_use)
    show_fields_of_use()

    if payment.credit:
        hint = _("Credit left: {amount}.", amount=format_money(payment.credit, currency_code))
    else:
        hint = _("This credit is used up. If you keep it for something else, the dues that it paid are owed again.")

    return FormPanel(
        form,
        partial(_build_credit_command, payment),
        title=pgettext("payment", "Credit"),
        subtitle=join_details(payment.name, payment.number),
        hint=hint,
        verb=_("Save"),
        drafts=drafts,
        draft_name=f"payment-credit:{payment.id}",
    )


def _list_credit_uses(payment: PaymentRow, seasons: Mapping[int, str]) -> list[tuple[str, str]]:
    """List the (key, label) of what a credit can do. Only a payer who has a record has debts and seasons."""
    returns = [(_REFUND, _("Refund the credit")), (_GIVE, _("Turn the credit into a gift"))] if payment.credit else []
    if payment.party_id is None:
        return returns

    return [
        (_PAY_DEBTS, _("Pay what is owed")),
        *returns,
        (_KEEP_FOR_REFUND, _("Keep for a refund")),
        *((str(year), _("Keep for {year}", year=label)) for year, label in seasons.items()),
    ]


def _build_credit_command(payment: PaymentRow, values: Mapping[str, Any]) -> CreditCommand:
    use = values["use"]
    if use == _REFUND:
        return RefundCredit(
            id=payment.id,
            version=payment.version,
            amount=values["amount"],
            refunded_on=values["refunded_on"],
            method=values["method"],
        )
    if use == _GIVE:
        return GiveCredit(id=payment.id, version=payment.version, amount=values["amount"], given_on=values["given_on"])

    year = int(use) if use.isdigit() else None
    return ReserveCredit(id=payment.id, version=payment.version, year=year, is_to_refund=use == _KEEP_FOR_REFUND)


def build_shares_form(draft: PaymentSharesDraft, drafts: FormDrafts) -> FormPanel:
    """Build the form in which the user types what a payment pays on each debt."""
    form = FormWidget()
    for share in draft.shares:
        name = format_share_name(share.debtor, share.label, is_due=share.is_due)
        amount = MoneyEdit(share.amount or None, currency=get_currency(draft.currency))
        form.add(
            share.field, name, amount, help=_("At most {amount}", amount=format_money(share.limit, draft.currency))
        )

    def build_command(values: Mapping[str, Any]) -> SharePayment:
        shares = {share.debt_id: values[share.field] or ZERO for share in draft.shares}
        return SharePayment(id=draft.id, version=draft.version, shares=shares)

    hint = _(
        "Allocate {amount}. The rest is a credit, which pays this member’s unpaid dues.",
        amount=format_money(draft.available, draft.currency),
    )
    return FormPanel(
        form,
        build_command,
        title=_("Allocation of the payment"),
        subtitle=draft.number,
        hint=hint if draft.shares else _("There is nothing left to pay."),
        verb=_("Save"),
        drafts=drafts,
        draft_name=f"payment-shares:{draft.id}",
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
    day_field = form.add(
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
    day_field.hide()
    reversal.value_changed.connect(lambda key: day_field.setVisible(key != _MISTAKE))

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
