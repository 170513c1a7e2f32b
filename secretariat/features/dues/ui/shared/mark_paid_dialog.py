"""Record that members paid what they owe, asking only for the payment method and the date."""

from __future__ import annotations

from collections.abc import Collection, Sequence
from datetime import date

from PySide6.QtCore import QSize
from PySide6.QtWidgets import QWidget

from secretariat.core.date_parsing_and_holidays import DateTense
from secretariat.core.errors import UserError
from secretariat.core.i18n import _, ngettext, pgettext
from secretariat.core.locale_formatting import format_list, format_money
from secretariat.core.roles import Permission
from secretariat.core.routes import NewPaymentRoute
from secretariat.features.dues.rows import PaymentDraft
from secretariat.features.dues.ui.payment_entry_panel import PaymentMethodSelector
from secretariat.features.finance.rules import ZERO, PaymentMethod
from secretariat.ui.actions import act, submit_form_command
from secretariat.ui.context import UiContext
from secretariat.ui.dialogs.base import ModalDialog
from secretariat.ui.permissions import needs
from secretariat.ui.widgets.basic_controls import button, fill_layout, set_shown
from secretariat.ui.widgets.date_time_fields import DateEdit
from secretariat.ui.widgets.form_to_command import build_command_from_form, show_field_errors
from secretariat.ui.widgets.notice_and_footer_bars import ResultStrip
from secretariat.ui.widgets.validated_form_grid import FormWidget

_MAX_NAMES = 4


@needs(Permission.MONEY)
def ask_and_mark_paid(parent: QWidget, context: UiContext, party_ids: Collection[int], year: int | None = None) -> None:
    """Open « A payé » for those of the members who owe something, or say that none does."""
    dues, ids = context.opened.dues, tuple(party_ids)

    def open_dialog(drafts: Sequence[PaymentDraft]) -> None:
        if debtors := [draft for draft in drafts if any(due.charge.balance > due.held for due in draft.dues)]:
            MarkPaidDialog(parent, context, debtors).open()
        elif drafts:
            text = ngettext("This member has nothing to pay.", "These members have nothing to pay.", len(drafts))
            context.notify(text, kind="refused")

    act(context, lambda _progress: [dues.payment_draft(id_, year) for id_ in ids], on_done=open_dialog, owner=parent)


class MarkPaidDialog(ModalDialog):
    """Ask how and when some members paid, then record one payment for each member or household."""

    def __init__(self, parent: QWidget, context: UiContext, debtors: Sequence[PaymentDraft]) -> None:
        balances = {due.charge.id: max(due.charge.balance - due.held, ZERO) for draft in debtors for due in draft.dues}
        total = format_money(sum(balances.values(), ZERO), debtors[0].currency)
        super().__init__(parent, _("Payment of {amount}", amount=total), _format_names(debtors), size=QSize(520, 300))
        self._context, self._party_ids = context, tuple(draft.party_id for draft in debtors)
        self.method = PaymentMethodSelector()
        self.method.set_value(PaymentMethod.CHEQUE if context.member_kind.has_persons else PaymentMethod.TRANSFER)
        self.paid_on = DateEdit(DateTense.PAST, context.today(), today=context.today)
        self.form = FormWidget()
        self.form.add("method", pgettext("payment", "Means"), self.method)
        self.form.add("paid_on", _("Received on"), self.paid_on, 6, missing=_("Enter the date it was received."))
        self.form.submitted.connect(self.submit)
        self.strip = ResultStrip("bad")
        self.strip.set_result("bad", "")
        fill_layout(self.body, self.form, self.strip, None)
        self.other_amount = button(_("Another amount…"), "link", on=self._open_payment_form)
        self.footer.insertWidget(0, self.other_amount)
        set_shown(self.other_amount, len(debtors) == 1)
        self.add_button(_("Cancel"), on=self.reject)
        self.save_button = self.add_button(_("Save"), "primary", icon="check", on=self.submit, is_default=True)
        self.save_button.setFocus()

    def submit(self) -> None:
        """Record the payments and close, or show why they were refused."""
        dues, party_ids = self._context.opened.dues, self._party_ids
        answer: tuple[PaymentMethod, date] | None = build_command_from_form(
            self.form, lambda values: (values["method"], values["paid_on"]), on_refused=self._show_error
        )
        if answer is not None:
            submit_form_command(
                self._context,
                self.form,
                answer,
                lambda method_and_date: dues.mark_paid(party_ids, *method_and_date),
                on_done=lambda _result: self.accept(),
                on_refused=self._show_error,
                owner=self,
            )

    def _show_error(self, error: UserError) -> None:
        if not show_field_errors(self.form, error):
            self.strip.set_result("bad", str(error))

    def _open_payment_form(self) -> None:
        self.reject()
        self._context.go_to(NewPaymentRoute(self._party_ids[0]))


def _format_names(debtors: Sequence[PaymentDraft]) -> str:
    if len(debtors) > _MAX_NAMES:
        return ngettext("{count} member", "{count} members", len(debtors))
    return format_list([draft.name for draft in debtors])
