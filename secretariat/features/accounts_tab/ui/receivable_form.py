"""Enter an amount to receive or to pay."""

from __future__ import annotations

from PySide6.QtWidgets import QLineEdit

from secretariat.core.date_parsing import DateTense
from secretariat.core.i18n import _, pgettext
from secretariat.features.accounts_tab.ui.book_form import BookForm, FormSetting
from secretariat.features.ledger.commands import (
    SaveReceivable,
)
from secretariat.features.ledger.rows.book import ReceivableRow
from secretariat.features.ledger.rules.kinds import CategoryKind
from secretariat.features.ledger.rules.result_parts import GENERAL_RUNNING
from secretariat.features.ledger.ui.shared.price_fields import PriceTaxField
from secretariat.ui.widgets.basic_controls import button, row, wrap_layout


class ReceivableForm(BookForm):
    """Enter or correct a sale or a promise (income), or a bill or an expense claim (expense)."""

    def __init__(self, setting: FormSetting, kind: CategoryKind, edited: ReceivableRow | None) -> None:
        super().__init__(setting.page.context, f"receivable:{kind}", edited)
        self.prepare(setting)
        self._sign = 1 if kind is CategoryKind.INCOME else -1  # what the association owes is negative
        self._is_expanded = False

        taxation = edited.taxation if edited else None
        self.add_past_date("called_on", edited.called_on if edited else setting.on)
        taxes = None
        if kind is CategoryKind.INCOME and ("invoices" in setting.page.context.features or taxation):
            taxes = PriceTaxField(self.book.currency)
            self.add("taxation", _("Tax"), taxes, value=taxation)
        span = 6 if taxes is None else 12
        self.add_amount("amount", _("Amount"), abs(edited.amount) if edited else None, span, taxes=taxes)

        label = _("Owed by") if kind is CategoryKind.INCOME else _("Owed to")
        contacts = setting.choices.contacts if kind is CategoryKind.EXPENSE else ()
        party_id = edited.party_id if edited else None
        self.add_person(label, party_id, edited.name if edited else "", required=True, contacts=contacts)
        self.set_required("party_id", True, _("Enter a name."))

        self.add_text("description", pgettext("book", "Label"), edited.description if edited else "", required=True)
        self.add_category("category_id", _("Category"), kind, edited.category_id if edited else None)
        self.set_required("category_id", True, _("Choose a category."))
        self.add_receipt(edited.receipt_name if edited else "")
        self.show_field("receipt", kind is CategoryKind.EXPENSE)

        first_optional = len(self.fields)
        due_on = edited.due_on if edited and edited.due_on != edited.called_on else None
        self.add_date("due_on", _("Payment deadline"), due_on, tense=DateTense.COMING)
        self.add_part(edited.part if edited else GENERAL_RUNNING)
        if kind is CategoryKind.EXPENSE:
            self.add_grant(edited.grant_id if edited else None)
        self._optional_keys = list(self.fields)[first_optional:]
        self.more = button(_("More options"), "link", on=self._expand)
        self.add_widget(wrap_layout(row(self.more, None)))
        self.update_fields()

    def _expand(self) -> None:
        self._is_expanded = True
        self.update_fields()
        self.focus("due_on")

    def update_fields(self) -> None:
        if self.get_control("due_on", QLineEdit).text() or self.part_picker.value() or self.grant_id:
            self._is_expanded = True
        if self._is_expanded:
            self.more.hide()
        for key in self._optional_keys:
            self.show_field(key, self._is_expanded)

    def build_command(self) -> SaveReceivable:
        return SaveReceivable(
            id=self.record_id,
            version=self.version,
            called_on=self.value("called_on"),
            due_on=self.value("due_on"),
            amount=self.value("amount") * self._sign,
            taxation=self.values().get("taxation"),
            category_id=self.value("category_id"),
            description=self.value("description"),
            party_id=self.party_id,
            counterparty=self.other_name,
            event_id=self.part_picker.part.event_id,
            activity_id=self.part_picker.part.activity_id,
            grant_id=self.grant_id,
        )
