"""Build the forms of the page « Opérations »: income and expenses, transfers, and what is owed."""

from __future__ import annotations

from collections.abc import Callable, Mapping, Sequence
from dataclasses import dataclass, replace
from datetime import date
from decimal import Decimal
from pathlib import Path
from typing import Any, NamedTuple

from PySide6.QtCore import QSize
from PySide6.QtWidgets import QLineEdit

from secretariat.core.date_parsing import DateTense
from secretariat.core.errors import UserError, ValidationError
from secretariat.core.i18n import N_, _, pgettext
from secretariat.core.locale_formatting import format_money, join_details
from secretariat.core.name_matching import NameChoice
from secretariat.core.text_normalization import name_key
from secretariat.features.accounts_tab.transaction_rows import BookChoices, BookOverview
from secretariat.features.ledger.commands import (
    RecordRefund,
    SaveFinanceCategory,
    SaveReceivable,
    SaveTransaction,
    SplitDraft,
    WaiveClaim,
)
from secretariat.features.ledger.rows.book import ReceivableRow, TransactionFilter, TransactionRow
from secretariat.features.ledger.rules.kinds import ZERO, AccountKind, CategoryKind, PaymentMethod, ReceivableKind
from secretariat.features.ledger.ui.shared.pickers import AccountComboBox, CategoryComboBox
from secretariat.features.members.rows import PayerRow
from secretariat.features.members.ui.shared.member_choices import describe_payer
from secretariat.ui.dialogs.base import ModalDialog
from secretariat.ui.dialogs.form import open_record_dialog
from secretariat.ui.kit.file_button import FileButton
from secretariat.ui.page_base import Page
from secretariat.ui.widgets.basic_controls import button, label, row, wrap_layout
from secretariat.ui.widgets.labelled_search_combo_fields import ComboField
from secretariat.ui.widgets.name_picker import NamePicker, Outsiders
from secretariat.ui.widgets.validated_form_grid import FormWidget
from secretariat.ui.widgets.value_edits import MoneyEdit

_NEW_CATEGORY = -1  # the value of the last line of a list of categories, which adds one
_EXTRA_CATEGORY_COUNT = 5
_METHODS = {AccountKind.CHEQUES: PaymentMethod.CHEQUE, AccountKind.CASH: PaymentMethod.CASH}


class _ExtraKeys(NamedTuple):
    """Hold the keys of the two fields of a further category."""

    category: str
    amount: str


@dataclass(frozen=True, slots=True, kw_only=True)
class FormSetting:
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
        self.setting = setting
        self.book = setting.book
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

    def add_amount(self, key: str, label: str, amount: Decimal | None, span: int, *, is_main: bool = True) -> None:
        """Add an amount; the main one is required and above zero."""
        self.add(key, label, MoneyEdit(amount, currency=self.book.currency), span, required=is_main)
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

    def add_event(self, event_id: int | None) -> None:
        self.add_choice("event_id", _("Event"), event_id, [(None, ""), *self.setting.choices.events])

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


class TransactionForm(BookForm):
    """Enter or correct an expense, or correct an income.

    The amount first settles the chosen receivable, then the further categories; the first category takes the rest.
    Splits that the form cannot show, such as a second receivable, are kept as they are.
    """

    def __init__(
        self, setting: FormSetting, kind: CategoryKind, edited: TransactionRow | None, settled: ReceivableRow | None
    ) -> None:
        super().__init__(setting.page.context, f"{kind}:{settled.id}" if settled else kind, edited)
        self.prepare(setting)
        self._edited = edited
        self._sign = 1 if kind is CategoryKind.INCOME else -1

        splits = edited.splits if edited else ()
        self._parts = [split for split in splits if split.receivable_id is None and split.account_id is None]
        others = [split for split in splits if split not in self._parts]
        self._owed = {owed.id: owed for owed in self.book.owed if owed.balance * self._sign > 0}
        if edited and others and others[0].receivable_kind not in (None, ReceivableKind.CREDIT):
            settled = self._reopen_receivable(edited, others.pop(0).receivable_id)
        self._kept = [SplitDraft(split.amount, split.receivable_id, None, split.account_id) for split in others]

        self._extra_count = max(len(self._parts) - 1, 0)
        self._is_expanded = bool(self._extra_count or (edited and (edited.note or edited.name)))
        self._add_main_fields(kind, settled)
        self._add_other_fields(kind)
        self.changed.connect(self._suggest_category)
        self.update_fields()

    def _reopen_receivable(self, edited: TransactionRow, receivable_id: int | None) -> ReceivableRow:
        """Offer the receivable that the edited transaction settles, as it would be without that transaction."""
        split = next(split for split in edited.splits if split.receivable_id == receivable_id)
        assert split.receivable_id is not None
        assert split.receivable_kind is not None

        amount = split.amount
        still_open = self._owed.get(split.receivable_id)
        if still_open and not self._parts:
            amount += still_open.balance

        reopened = ReceivableRow(
            id=split.receivable_id,
            version=0,
            kind=split.receivable_kind,
            reference=split.reference,
            description=split.destination,
            party_id=edited.party_id,
            name=edited.name,
            category_id=split.category_id,
            category=split.destination,
            event_id=split.event_id,
            grant_id=split.grant_id,
            called_on=edited.booked_on,
            due_on=edited.booked_on,
            is_cancelled=False,
            amount=amount,
            paid=ZERO,
        )
        self._owed[split.receivable_id] = reopened
        return reopened

    def _add_main_fields(self, kind: CategoryKind, settled: ReceivableRow | None) -> None:
        edited = self._edited
        defaults = self.setting.defaults
        self._person_source = edited or settled

        self.add_past_date("paid_on", edited.booked_on if edited else self.setting.on)
        if edited:
            amount = abs(edited.amount)
        elif settled:
            amount = abs(settled.balance)
        else:
            amount = None
        self.add_amount("amount", _("Amount"), amount, 6)
        if kind is CategoryKind.INCOME:
            self._add_person(_("Received from"))

        self._offers = ComboField(self._list_offers([settled] if settled else []))
        self._offers.set_value(settled.id if settled else None)
        self.add("receivable_id", _("Amount owed that it pays"), self._offers)

        source = self._person_source
        description = source.description if source and source.description != source.name else ""
        self.add_text("description", pgettext("book", "Label"), description, suggestions=self.setting.labels)
        self.add_category("category_id", _("Category"), kind, self._choose_first_category_id(kind))

        picker = self.add_account("account_id", _("Account"), edited.account_id if edited else defaults.account_id)
        cheques = self.book.find_account(AccountKind.CHEQUES)
        if kind is CategoryKind.INCOME and cheques is not None and picker.findData(cheques.id) < 0:
            picker.addItem(cheques.name, cheques.id)
        self.add_text("cheque_number", _("Cheque number"), edited.cheque_number if edited else "")

    def _choose_first_category_id(self, kind: CategoryKind) -> int | None:
        """Return the edited transaction's first category, or else that of the list's filter if it is of this kind."""
        if self._parts:
            return self._parts[0].category_id
        default_id = self.setting.defaults.category_id
        is_of_kind = any(category.id == default_id and category.kind is kind for category in self.book.categories)
        return default_id if is_of_kind else None

    def _add_person(self, label: str) -> None:
        source = self._person_source
        if source:
            self.add_person(label, source.party_id, source.name)
        else:
            self.add_person(label, self.setting.defaults.party_id, "")

    def _add_other_fields(self, kind: CategoryKind) -> None:
        edited = self._edited
        self._extra_keys = []
        for index in range(1, max(len(self._parts), 1 + _EXTRA_CATEGORY_COUNT)):
            part = self._parts[index] if index < len(self._parts) else None
            keys = _ExtraKeys(f"category_{index}", f"amount_{index}")
            self.add_category(keys.category, _("Other category"), kind, part.category_id if part else None, 7)
            self.add_amount(keys.amount, _("Of which"), part.amount * self._sign if part else None, 5, is_main=False)
            self._extra_keys.append(keys)

        # The following fields are behind the link “More options”.
        first_optional = len(self.fields)
        if kind is CategoryKind.EXPENSE:
            self._add_person(_("Paid to"))
        self._event_id = self._parts[0].event_id if self._parts else self.setting.defaults.event_id
        self.add_event(self._event_id)
        self.add_text("note", _("Note"), edited.note if edited else "")
        self.add_receipt(edited.receipt_name if edited else "")
        self._optional_keys = list(self.fields)[first_optional:]

        event = None if self._event_id is None else dict(self.setting.choices.events).get(self._event_id)
        self.event_text = label(_("Event: {title}", title=event) if event else "", "small", wrap=True)
        self.add_widget(self.event_text)
        self.more = button(_("More options"), "link", on=self._expand)
        self.split_button = button(_("Split between several categories"), "link", on=self.add_split)
        self.add_widget(wrap_layout(row(self.more, self.split_button, None)))

    def _expand(self) -> None:
        self._is_expanded = True
        self.update_fields()
        self.focus(next(key for key in self._optional_keys if self.fields[key].isVisible()))

    def add_split(self) -> None:
        self._is_expanded = True
        self._extra_count += 1
        self.update_fields()
        self.focus(self._extra_keys[self._extra_count - 1].category)

    def restore_draft(self, draft: Mapping[str, Any]) -> None:
        if (owed := self._owed.get(draft.get("receivable_id") or 0)) is not None:
            self._offers.set_options(self._list_offers([owed]))
        elif draft.get("receivable_id"):  # it was settled meanwhile
            draft = {**draft, "receivable_id": None}

        self._is_expanded |= any(key in draft for key in self._optional_keys)
        for count, keys in enumerate(self._extra_keys, start=1):
            if any(key in draft for key in keys):
                self._extra_count = max(self._extra_count, count)
                self._is_expanded = True
        super().restore_draft(draft)

    def _list_offers(self, owed: Sequence[ReceivableRow]) -> list[tuple[int | None, str]]:
        def describe(debt: ReceivableRow) -> str:
            amount = format_money(abs(debt.balance), self.book.currency)
            return join_details(amount, debt.label, debt.name, debt.reference if debt.description else "")

        return [(None, _("Another choice")), *((debt.id, describe(debt)) for debt in owed)]

    def _find_offers(self) -> list[ReceivableRow]:
        """List what the named person owes or is owed; without a name, what has exactly the amount, dues apart."""
        party_id = self.party_id
        name = name_key(self.other_name)
        amount = self.value("amount")

        def is_offered(owed: ReceivableRow) -> bool:
            if party_id is not None:
                return owed.party_id == party_id
            if name:
                return owed.party_id is None and name_key(owed.name) == name
            return abs(owed.balance) == amount and owed.kind not in (ReceivableKind.DUE, ReceivableKind.TICKET)

        chosen_id = self._offers.value()
        return [owed for owed in self._owed.values() if owed.id == chosen_id or is_offered(owed)]

    def _compute_amounts(self) -> tuple[Decimal, Decimal]:
        """Return the part of the amount that settles the chosen receivable, and the part left for categories."""
        amount = (self.value("amount") or ZERO) - self._sign * sum((split.amount for split in self._kept), ZERO)
        if (owed := self._owed.get(self._offers.value())) is None:
            return ZERO, amount
        settled = amount if owed.kind is ReceivableKind.VAT else min(amount, abs(owed.balance))
        return settled, amount - settled

    def _get_account_kind(self) -> AccountKind | None:
        return next((account.kind for account in self.book.accounts if account.id == self.value("account_id")), None)

    def update_fields(self) -> None:
        self._update_offers()
        has_category = self._update_category()

        is_cheque = self._get_account_kind() is AccountKind.CHEQUES
        self.show_field("cheque_number", is_cheque)
        self.set_required("party_id", is_cheque, _("Enter the name on the cheque, for the deposit slip."))

        # A further category and its amount each require the other.
        for index, (category_key, amount_key) in enumerate(self._extra_keys):
            for key, other_key in ((category_key, amount_key), (amount_key, category_key)):
                self.show_field(key, index < self._extra_count)
                self.set_required(key, self.value(other_key) is not None)

        for key in self._optional_keys:
            self.show_field(key, self._is_expanded and (key != "event_id" or has_category))
        self.event_text.setVisible(bool(self.event_text.text()) and has_category and not self._is_expanded)
        self.more.setVisible(not self._is_expanded)
        self.split_button.setVisible(self._is_expanded and self._extra_count < len(self._extra_keys))

    def _update_offers(self) -> None:
        """Offer the receivables that the input may settle, with a warning while none of them is chosen."""
        offers = self._find_offers()
        self._offers.set_options(self._list_offers(offers))
        self.show_field("receivable_id", bool(offers))

        if offers and self._offers.value() is None:
            amount = format_money(abs(sum((owed.balance for owed in offers), ZERO)), self.book.currency)
            message = _("{amount} are still owed. If this is the payment, choose it in the list.", amount=amount)
            self.fields["receivable_id"].set_state("warning", message)
        else:
            self.fields["receivable_id"].set_state("")

    def _update_category(self) -> bool:
        """Show the first category unless receivables take the whole amount, and return whether it is shown."""
        is_settling = self._offers.value() is not None
        _settled, rest = self._compute_amounts()
        has_category = bool(rest) or not (is_settling or self._kept)
        self.show_field("category_id", has_category)
        self.set_required("category_id", has_category, _("Choose a category."))

        rest -= sum((self.value(keys.amount) or ZERO for keys in self._extra_keys), ZERO)
        title = _("Category of the remaining {amount}", amount=format_money(rest, self.book.currency))
        self.fields["category_id"].title.setText(title if rest != (self.value("amount") or ZERO) else _("Category"))
        return has_category

    def _suggest_category(self, key: str) -> None:
        picker = self.get_control("category_id", CategoryComboBox)
        category_id = self.setting.labels.get(self.value("description"))
        if key == "description" and picker.value() is None and category_id and picker.findData(category_id) >= 0:
            picker.set_value(category_id)

    def _build_splits(self) -> tuple[SplitDraft, ...]:
        settled, rest = self._compute_amounts()
        extras = [(self.value(category), self.value(amount)) for category, amount in self._extra_keys]
        extras = [(category_id, amount) for category_id, amount in extras if amount]
        first = rest - sum((amount for _category_id, amount in extras), ZERO)
        was_negative = bool(self._parts) and self._parts[0].amount * self._sign < 0  # the fee of a payout, for example
        if first < 0 and not was_negative:
            raise ValidationError({"amount": UserError(N_("The parts add up to more than the amount."))})

        # Unless the user chose another event, each category keeps its own.
        event_id = self.value("event_id")
        events = {part.category_id: part.event_id for part in self._parts} if event_id == self._event_id else {}
        splits = [SplitDraft(settled * self._sign, self._offers.value()), *self._kept]
        for category_id, amount in ((self.value("category_id"), first), *extras):
            part_event_id = events.get(category_id, event_id)
            splits.append(SplitDraft(amount * self._sign, category_id=category_id, event_id=part_event_id))
        return tuple(split for split in splits if split.amount)

    def build_command(self) -> SaveTransaction:
        """Build the command; a settlement without a name is from, or to, the person of its receivable."""
        edited = self._edited
        party_id = self.party_id
        payer = self.other_name
        owed = self._owed.get(self._offers.value())
        if owed is not None and not (party_id or payer):
            party_id = owed.party_id
            payer = "" if owed.party_id else owed.name

        description = self.value("description")
        if not description and owed and not edited:
            description = owed.description

        if edited is not None and edited.account_id == self.value("account_id"):
            method = edited.method
            bank = edited.bank
        else:
            method = _METHODS.get(self._get_account_kind() or AccountKind.BANK, PaymentMethod.UNKNOWN)
            bank = ""

        return SaveTransaction(
            id=self.record_id,
            version=self.version,
            paid_on=self.value("paid_on"),
            splits=self._build_splits(),
            account_id=self.value("account_id"),
            description=description,
            party_id=party_id,
            payer=payer,
            method=method,
            cheque_number=self.value("cheque_number") if method is PaymentMethod.CHEQUE else "",
            bank=bank,
            note=self.value("note"),
        )


class TransferForm(BookForm):
    """Enter or correct a movement between two accounts of the association."""

    def __init__(self, setting: FormSetting, edited: TransactionRow | None) -> None:
        super().__init__(setting.page.context, "transfer", edited)
        self.prepare(setting)
        self._edited = edited

        source_id, target_id = self._choose_accounts()
        self.add_past_date("paid_on", edited.booked_on if edited else setting.on)
        self.add_amount("amount", _("Amount"), abs(edited.amount) if edited else None, 6)
        self.add_account("source_id", _("From the account"), source_id)
        self.add_account("account_id", _("To the account"), target_id)
        self.add_text("description", pgettext("book", "Label"), edited.description if edited else "")

    def _choose_accounts(self) -> tuple[int | None, int | None]:
        """Return the ids of the source and target accounts that the form starts with."""
        if self._edited is not None:
            return self._edited.transfer_account_ids

        source_id = self.setting.defaults.account_id
        if not source_id:
            cash = self.book.find_account(AccountKind.CASH)
            source_id = cash.id if cash else None
        usable = [row for row in self.book.accounts if not row.is_closed and row.kind is not AccountKind.CHEQUES]
        return source_id, next((account.id for account in usable if account.id != source_id), None)

    def build_command(self) -> SaveTransaction:
        edited = self._edited
        account_id = self.value("source_id")
        other_id = self.value("account_id")
        amount = -self.value("amount")
        if edited is not None and edited.amount > 0:  # it stays on the account whose statement confirmed it
            account_id, other_id = other_id, account_id
            amount = -amount

        command = SaveTransaction(
            id=self.record_id,
            version=self.version,
            paid_on=self.value("paid_on"),
            splits=(SplitDraft(amount, account_id=other_id),),
            account_id=account_id,
            description=self.value("description"),
        )
        return replace(command, note=edited.note, method=edited.method) if edited else command


class ReceivableForm(BookForm):
    """Enter or correct a sale or a promise (income), or a bill or an expense claim (expense)."""

    def __init__(self, setting: FormSetting, kind: CategoryKind, edited: ReceivableRow | None) -> None:
        super().__init__(setting.page.context, f"receivable:{kind}", edited)
        self.prepare(setting)
        self._sign = 1 if kind is CategoryKind.INCOME else -1

        self.add_past_date("called_on", edited.called_on if edited else setting.on)
        self.add_amount("amount", _("Amount"), abs(edited.amount) if edited else None, 6)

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

        due_on = edited.due_on if edited and edited.due_on != edited.called_on else None
        self.add_date("due_on", _("Payment deadline"), due_on, tense=DateTense.COMING)
        self.add_event(edited.event_id if edited else None)
        self.more = button(_("More options"), "link", on=self._expand)
        self.add_widget(wrap_layout(row(self.more, None)))
        self.update_fields()

    def _expand(self) -> None:
        self.more.hide()
        self.update_fields()
        self.focus("due_on")

    def update_fields(self) -> None:
        if self.get_control("due_on", QLineEdit).text() or self.value("event_id"):
            self.more.hide()
        for key in ("due_on", "event_id"):
            self.show_field(key, self.more.isHidden())

    def build_command(self) -> SaveReceivable:
        return SaveReceivable(
            id=self.record_id,
            version=self.version,
            called_on=self.value("called_on"),
            due_on=self.value("due_on"),
            amount=self.value("amount") * self._sign,
            category_id=self.value("category_id"),
            description=self.value("description"),
            party_id=self.party_id,
            counterparty=self.other_name,
            event_id=self.value("event_id"),
        )


class RefundForm(BookForm):
    """Enter the refund of an expense, a gift or another income, which stays in its category."""

    def __init__(self, setting: FormSetting, original: TransactionRow) -> None:
        super().__init__(setting.page.context, "transaction_refund", original)
        self.prepare(setting)
        self._original_id = original.id

        parts = original.refundable_splits
        self.add_past_date("refunded_on", setting.page.context.today())
        self.add_amount("amount", _("Amount"), abs(parts[0].amount) if len(parts) == 1 else None, 6)
        categories = {part.category_id: part.destination for part in parts}
        self.add_choice("category_id", _("Category"), parts[0].category_id, list(categories.items()))

        picker = self.add_account("account_id", _("Account"), None)
        if picker.findData(original.account_id) >= 0 and original.method is not PaymentMethod.VOUCHER:
            picker.set_value(original.account_id)
        self._cheques = self.book.find_account(AccountKind.CHEQUES)
        if original.amount < 0 and self._cheques is not None:
            picker.addItem(self._cheques.name, self._cheques.id)
        self.add_text("cheque_number", _("Cheque number"), "")
        self.update_fields()

    def update_fields(self) -> None:
        self.show_field("cheque_number", self._cheques is not None and self.value("account_id") == self._cheques.id)

    def build_command(self) -> RecordRefund:
        return RecordRefund(transaction_id=self._original_id, **{key: self.value(key) for key in self.fields})


class ClaimWaiverForm(FormWidget):
    """Enter the date on which a volunteer gave up an expense claim, which decides the year of the gift."""

    def __init__(self, page: Page, claim: ReceivableRow) -> None:
        super().__init__(page.context, "claim_waiver", claim)
        self._claim = claim
        self._date = self.add_date("paid_on", _("Date"), page.context.today(), required=True, tense=DateTense.PAST)

    def build_command(self) -> WaiveClaim:
        return WaiveClaim(id=self._claim.id, version=self._claim.version, paid_on=self._date())
