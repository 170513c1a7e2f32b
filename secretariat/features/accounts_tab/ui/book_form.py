"""Provide the base of the forms of the page « Opérations »."""

from __future__ import annotations

from collections.abc import Callable, Mapping, Sequence
from datetime import date
from decimal import Decimal
from pathlib import Path
from typing import Any

from PySide6.QtCore import QSize

from secretariat.core.date_parsing import DateTense
from secretariat.core.i18n import _
from secretariat.core.name_matching import NameChoice
from secretariat.core.structs import Struct
from secretariat.features.accounts_tab.transaction_rows import BookChoices, BookOverview
from secretariat.features.ledger.commands import (
    SaveFinanceCategory,
)
from secretariat.features.ledger.rows.book import ReceivableRow, TransactionFilter
from secretariat.features.ledger.rules.kinds import CategoryKind
from secretariat.features.ledger.rules.result_parts import ResultPart
from secretariat.features.ledger.ui.shared.pickers import AccountComboBox, CategoryComboBox, PartComboBox
from secretariat.features.ledger.ui.shared.price_fields import PriceEdit, PriceTaxField
from secretariat.features.members.rows import PayerRow
from secretariat.features.members.ui.shared.member_choices import describe_payer
from secretariat.ui.dialogs.base import ModalDialog
from secretariat.ui.dialogs.form import open_record_dialog
from secretariat.ui.kit.file_button import FileButton
from secretariat.ui.page_base import Page
from secretariat.ui.widgets.name_picker import NamePicker, Outsiders
from secretariat.ui.widgets.validated_form_grid import FormWidget

_NEW_CATEGORY = -1  # the value of the last line of a list of categories, which adds one


class FormSetting(Struct, frozen=True, kw_only=True):
    """Hold what a form offers and starts from. ``labels`` maps earlier labels to their category ids."""

    page: Page
    book: BookOverview
    choices: BookChoices
    on: date
    defaults: TransactionFilter
    labels: Mapping[str, int]


def _list_counterparties(
    payers: Sequence[PayerRow], owed: Sequence[ReceivableRow], contacts: Sequence[NameChoice[int]]
) -> list[NameChoice[Any]]:
    """List members, contacts and debtors. The value is a party id, or the name of a debtor who has no record."""
    choices: dict[int | str, NameChoice[Any]] = {
        payer.party_id: describe_payer(payer)._replace(label=payer.name) for payer in payers
    }
    if contacts:
        # A contact's name must lead to the person, not to the organisation.
        choices = {party_id: choice._replace(aliases=()) for party_id, choice in choices.items()}

    for contact in contacts:
        choices.setdefault(contact.value, contact)
    for debt in owed:
        if debt.name:
            value = debt.party_id or debt.name
            choices.setdefault(value, NameChoice(value, debt.name))
    return list(choices.values())


def _check_counterparty(person: int | str) -> tuple[str, str] | None:
    """Say that a name was not recognised, since a misspelt member would go unnoticed."""
    if isinstance(person, str):
        return "help", _("This name is not a member’s. It is kept as you typed it.")
    return None


class BookForm(FormWidget):
    """Provide the fields that the forms of the book share; ``update_fields`` shows those that the input calls for."""

    def prepare(self, setting: FormSetting) -> None:
        """Keep the setting and follow changes. A subclass calls this before it adds any field."""
        self.setting = setting
        self.book = setting.book
        self._former_grant_id: int | None = None
        self._pickers: list[CategoryComboBox] = []
        self.changed.connect(self._on_changed)

    def _on_changed(self, _key: str) -> None:
        self.update_fields()

    def update_fields(self) -> None:
        """Show or hide fields after a change."""

    def restore_draft(self, draft: Mapping[str, Any]) -> None:
        super().restore_draft(draft)
        self.update_fields()

    def show_field(self, key: str, is_shown: bool) -> None:
        self.fields[key].setVisible(is_shown)
        if not is_shown:
            self.fields[key].set_state("")

    def add_past_date(self, key: str, day: date) -> None:
        """Add the required date that opens a form."""
        self.add_date(key, _("Date"), day, tense=DateTense.PAST, span=6, required=True)

    def add_amount(
        self,
        key: str,
        label: str,
        amount: Decimal | None,
        span: int,
        *,
        is_main: bool = True,
        taxes: PriceTaxField | None = None,
    ) -> None:
        """Add an amount; the main one is required and above zero."""
        edit = PriceEdit(amount, currency=self.book.currency)
        if taxes is not None:
            taxes.govern(edit.set_taxation)
        self.add(key, label, edit, span, required=is_main)
        if is_main:
            self.set_required(key, True, _("Enter the amount."))
            self.set_check(key, lambda value: None if value > 0 else ("error", _("Enter an amount above zero.")))

    def add_person(
        self,
        label: str,
        party_id: int | None,
        name: str,
        *,
        required: bool = False,
        contacts: Sequence[NameChoice[int]] = (),
    ) -> None:
        choices = _list_counterparties(self.setting.choices.payers, self.book.owed, contacts)
        picker = NamePicker(choices, Outsiders.AS_TYPED)
        if party_id is not None and name:
            picker.add_choice(NameChoice(party_id, name))
        picker.set_value(party_id or name)
        self.add("party_id", label, picker, required=required, check=_check_counterparty)

    @property
    def party_id(self) -> int | None:
        person = self.value("party_id")
        return person if isinstance(person, int) else None

    @property
    def other_name(self) -> str:
        """Return the name of a counterparty who is not in the directory, else an empty string."""
        person = self.value("party_id")
        return person if isinstance(person, str) else ""

    def add_account(self, key: str, label: str, account_id: int | None) -> AccountComboBox:
        picker = AccountComboBox()
        picker.set_accounts(self.book.accounts, account_id)
        self.add(key, label, picker)
        return picker

    def add_receipt(self, current_name: str) -> None:
        chooser = FileButton(self.setting.page.context, _("Attach a receipt"), current_name)
        self.add("receipt", _("Supporting document"), chooser)

    @property
    def receipt_path(self) -> Path | None:
        path = self.value("receipt")
        return Path(path) if path else None

    def add_part(self, part: ResultPart) -> None:
        """Add the choice of a class or an event."""
        self.part_picker = PartComboBox(self.setting.choices.parts)
        self.part_picker.part = part
        self.add("part", self.part_picker.title, self.part_picker)

    def add_grant(self, grant_id: int | None) -> None:
        """Add the choice of the grant that an expense is charged to, if there are grants."""
        self._former_grant_id = grant_id
        grants = dict(self.setting.choices.grants)
        if grants:
            chosen_id = grant_id if grant_id in grants else None
            self.add_choice("grant_id", _("Grant that pays for it"), chosen_id, [(None, ""), *grants.items()])

    @property
    def grant_id(self) -> int | None:
        """Return the chosen grant, or the former one while grants are switched off."""
        return self.value("grant_id") if "grant_id" in self.fields else self._former_grant_id

    def add_category(self, key: str, label: str, kind: CategoryKind, category_id: int | None, span: int = 12) -> None:
        """Add a choice of category whose last line adds a new one."""
        picker = CategoryComboBox()
        picker.set_categories(self.book.categories, kind, category_id)
        picker.addItem(_("+ New category…"), _NEW_CATEGORY)
        picker.activated.connect(lambda _index: self._on_category_chosen(key, kind))
        self._pickers.append(picker)
        self.add(key, label, picker, span, required=key == "category_id")

    def _on_category_chosen(self, key: str, kind: CategoryKind) -> None:
        picker = self.get_control(key, CategoryComboBox)
        if picker.value() != _NEW_CATEGORY:
            return
        picker.set_value(None)

        def choose(category_id: int, name: str) -> None:
            for other in self._pickers:
                other.insertItem(other.count() - 1, name, category_id)
            picker.set_value(category_id)
            self.validate(key)
            self.changed.emit(key)
            self.focus(key)

        ask_new_category(self.setting.page, kind, choose)


def ask_new_category(
    page: Page, kind: CategoryKind, then: Callable[[int, str], object], over: ModalDialog | None = None
) -> None:
    """Ask for the name of a category and add it; ``then`` receives its id and name."""
    form = FormWidget(page.context, f"new_category:{kind}", None)
    name = form.add_text("name", _("Name"), "", required=True)
    open_record_dialog(
        page,
        form,
        _("New category"),
        lambda: SaveFinanceCategory(name=name(), kind=kind),
        page.context.opened.ledger.save_category,
        size=QSize(480, 260),
        then=lambda category_id: then(category_id, name()),
        over=over,
    )
