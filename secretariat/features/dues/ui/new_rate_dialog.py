"""Add a rate to a scale in a dialog."""

from __future__ import annotations

from PySide6.QtCore import QSize, Signal
from PySide6.QtWidgets import QWidget

from secretariat.core.i18n import _
from secretariat.core.money import get_currency
from secretariat.features.dues.rules.rates import Rate
from secretariat.features.dues.rules.scale_brackets import ScaleLineRow
from secretariat.features.ledger.rules.invoice_tax import Taxation
from secretariat.features.ledger.ui.shared.price_fields import PriceEdit
from secretariat.ui.context import UiContext
from secretariat.ui.dialogs.base import ModalDialog
from secretariat.ui.widgets.basic_controls import (
    fill_layout,
)
from secretariat.ui.widgets.combo_field import ComboField
from secretariat.ui.widgets.form_frame import FormFrame
from secretariat.ui.widgets.validated_form_grid import FormWidget


class NewRateDialog(ModalDialog, FormFrame):
    """Create a category with one amount. Without ``scale_id``, the caller must keep the line that ``added`` carries."""

    help_page = "tarifs"
    added = Signal(object)

    def __init__(
        self, parent: QWidget, context: UiContext, currency: str, scale_id: int | None, taxation: Taxation | None
    ) -> None:
        super().__init__(parent, _("Add a rate"), size=QSize(520, 300))
        self._context = context
        self._scale_id = scale_id

        self.attach_form(FormWidget(), lambda values: Rate(**values), self._add)
        self.form.add_text("name", _("Name of the rate"), missing=_("Give this rate a name."))
        amount = PriceEdit(currency=get_currency(currency))
        amount.set_taxation(taxation)
        self.form.add("amount", _("Amount"), amount, 6, missing=_("Enter the amount, or 0 if this rate is free."))
        if context.member_kind.has_persons:
            payer = ComboField([(False, _("per person")), (True, _("per household"))])
            self.form.add("is_per_household", _("Per person or per household"), payer, 6)

        fill_layout(self.body, self.form, self.problems, None)
        self.add_form_buttons(_("Add"), on=self.submit, is_default=True)
        self.enable_draft(context.drafts, "new-rate", self.form)
        self.form.focus("name")

    def _add(self, rate: Rate) -> None:
        dues = self._context.opened.dues

        def on_added(category_id: int) -> None:
            self.added.emit(ScaleLineRow(category_id=category_id, category=rate.name, amount=rate.amount))
            self.accept()

        self.execute_command(self._context, rate, lambda new_rate: dues.add_rate(new_rate, self._scale_id), on_added)
