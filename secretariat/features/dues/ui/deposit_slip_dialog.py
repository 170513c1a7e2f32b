"""Ask for the date on which cheques are deposited, and for the bank of their slip if there are several."""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from datetime import date, timedelta
from typing import Any, NamedTuple

from PySide6.QtCore import QSize, Signal
from PySide6.QtWidgets import QWidget

from secretariat.core.date_parsing import DateTense
from secretariat.core.errors import UserError, ValidationError
from secretariat.core.i18n import N_, _, ngettext, pgettext
from secretariat.core.locale_formatting import format_money, format_short_date
from secretariat.features.dues.rows.deposits import DepositSlipRow, PaymentBatchLine
from secretariat.features.dues.ui.payment_batch_summary import sum_batch_lines
from secretariat.ui.context import UiContext
from secretariat.ui.dialogs.base import ModalDialog
from secretariat.ui.widgets.basic_controls import fill_layout, label
from secretariat.ui.widgets.combo_field import ComboField
from secretariat.ui.widgets.date_time_fields import DateEdit
from secretariat.ui.widgets.form_frame import FormFrame
from secretariat.ui.widgets.validated_form_grid import FormWidget

_LONGEST_USUAL_WAIT = timedelta(days=60)  # older cheques were probably deposited long before they were entered


class _SlipRequest(NamedTuple):
    payment_ids: tuple[int, ...]
    account_id: int | None
    deposited_on: date


def _get_depositable_date(cheque: PaymentBatchLine) -> date:
    """Return the first day on which a cheque can be deposited."""
    return cheque.deposit_from or cheque.paid_on


class DepositSlipDialog(ModalDialog, FormFrame):
    """Make a slip of those cheques that were in hand on the chosen date; ``created`` carries its row.

    Without ``with_slip``, they are only recorded as deposited on that date.
    """

    help_page = "remise-cheques"
    created = Signal(object)

    def __init__(
        self,
        parent: QWidget,
        context: UiContext,
        cheques: Sequence[PaymentBatchLine],
        banks: Sequence[tuple[int, str]],
        currency_code: str,
        *,
        with_slip: bool = True,
    ) -> None:
        super().__init__(parent, _("Cheque deposit"), size=QSize(520, 300))
        self._context = context
        self._cheques = cheques
        self._currency_code = currency_code

        self.deposited_on = DateEdit(DateTense.PAST, context.today(), today=context.today)
        last_on = max(map(_get_depositable_date, cheques), default=context.today())
        hint = ""
        if context.today() - last_on > _LONGEST_USUAL_WAIT:
            self.deposited_on.requires_year = True
            self.deposited_on.set_value(None)
            hint = _("The last cheque is dated {date}.", date=format_short_date(last_on))

        self.bank = ComboField(banks)
        self.attach_form(FormWidget(), self._read, self._create if with_slip else self._mark_deposited)
        self.summary = label(wrap=True)
        self.form.add("deposited_on", _("Date of the deposit"), self.deposited_on, 6, required=True, help=hint)
        if len(banks) > 1:
            self.form.add("account_id", _("Bank"), self.bank, 6)
        fill_layout(self.body, self.form, self.summary, self.problems, None)
        verb = _("Make the slip") if with_slip else pgettext("payment", "Record")
        self.save_button = self.add_form_buttons(verb, on=self.submit, is_default=True)

        self.form.changed.connect(self._update_summary)
        self._update_summary()
        self.form.focus("deposited_on")

    def _list_cheques(self) -> list[PaymentBatchLine]:
        day = self.deposited_on.value() or date.max
        return [cheque for cheque in self._cheques if _get_depositable_date(cheque) <= day]

    def _update_summary(self) -> None:
        cheques = self._list_cheques()
        total = format_money(sum_batch_lines(cheques), self._currency_code)
        lines = [
            ngettext("{count} cheque, in all {total}", "{count} cheques, in all {total}", len(cheques), total=total)
        ]
        if later := len(self._cheques) - len(cheques):
            lines.append(
                ngettext(
                    "{count} cheque received later will wait for the next slip.",
                    "{count} cheques received later will wait for the next slip.",
                    later,
                )
            )
        self.summary.setText("\n".join(lines))

    def _create(self, request: _SlipRequest) -> None:
        dues = self._context.opened.dues
        self.execute_command(self._context, request, lambda chosen: dues.create_deposit_slip(*chosen), self._on_created)

    def _mark_deposited(self, request: _SlipRequest) -> None:
        dues = self._context.opened.dues
        self.execute_command(
            self._context,
            request,
            lambda chosen: dues.mark_cheques_deposited(chosen.payment_ids, chosen.deposited_on),
            lambda _result: self.accept(),
        )

    def _read(self, values: Mapping[str, Any]) -> _SlipRequest:
        if not (cheques := self._list_cheques()):
            first = min(map(_get_depositable_date, self._cheques))
            error = UserError(
                N_("The first cheque is dated {date}. Enter a date between then and today."),
                date=format_short_date(first),
            )
            raise ValidationError({"deposited_on": error})
        return _SlipRequest(tuple(cheque.id for cheque in cheques), values.get("account_id"), values["deposited_on"])

    def _on_created(self, deposit_slip: DepositSlipRow) -> None:
        self.accept()
        self.created.emit(deposit_slip)
