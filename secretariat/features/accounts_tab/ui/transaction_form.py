"""Enter an expense or an income, with its categories and the receivable that it settles."""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from decimal import Decimal
from typing import Any, NamedTuple

from secretariat.core.errors import UserError, ValidationError
from secretariat.core.i18n import N_, _, pgettext
from secretariat.core.locale_formatting import format_money, join_details
from secretariat.core.text_normalization import name_key
from secretariat.features.accounts_tab.ui.book_form import BookForm, FormSetting
from secretariat.features.ledger.commands import (
    SaveTransaction,
    SplitDraft,
)
from secretariat.features.ledger.rows.book import ReceivableRow, TransactionRow
from secretariat.features.ledger.rules.kinds import ZERO, AccountKind, CategoryKind, PaymentMethod, ReceivableKind
from secretariat.features.ledger.rules.result_parts import ResultPart
from secretariat.features.ledger.ui.shared.pickers import CategoryComboBox
from secretariat.ui.widgets.basic_controls import button, label, row, wrap_layout
from secretariat.ui.widgets.combo_field import ComboField

_EXTRA_CATEGORY_COUNT = 5
_METHODS = {AccountKind.CHEQUES: PaymentMethod.CHEQUE, AccountKind.CASH: PaymentMethod.CASH}


class _ExtraKeys(NamedTuple):
    """Hold the keys of the two fields of a further category."""

    category: str
    amount: str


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
        self._sign = 1 if kind is CategoryKind.INCOME else -1  # from a typed amount to that of a split

        splits = edited.splits if edited else ()
        self._category_splits = [split for split in splits if split.receivable_id is None and split.account_id is None]
        others = [split for split in splits if split not in self._category_splits]
        payable = (*self.book.owed, *self.book.requested_later)
        self._owed = {owed.id: owed for owed in payable if owed.balance * self._sign > 0}
        # Only the first of these splits is shown, and only if it settles a receivable that is no credit.
        if edited and others and others[0].receivable_kind not in (None, ReceivableKind.CREDIT):
            settled = self._reopen_receivable(edited, others.pop(0).receivable_id)
        self._hidden_splits = [
            SplitDraft(split.amount, split.receivable_id, None, split.account_id) for split in others
        ]

        self._extra_count = max(len(self._category_splits) - 1, 0)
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
        if still_open and not self._category_splits:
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

        self._receivable_picker = ComboField(self._list_offers([settled] if settled else []))
        self._receivable_picker.set_value(settled.id if settled else None)
        self.add("receivable_id", _("Amount owed that it pays"), self._receivable_picker)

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
        if self._category_splits:
            return self._category_splits[0].category_id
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
        for index in range(1, max(len(self._category_splits), 1 + _EXTRA_CATEGORY_COUNT)):
            part = self._category_splits[index] if index < len(self._category_splits) else None
            keys = _ExtraKeys(f"category_{index}", f"amount_{index}")
            self.add_category(keys.category, _("Other category"), kind, part.category_id if part else None, 7)
            self.add_amount(keys.amount, _("Of which"), part.amount * self._sign if part else None, 5, is_main=False)
            self._extra_keys.append(keys)

        # The following fields are behind the link “More options”.
        first_optional = len(self.fields)
        if kind is CategoryKind.EXPENSE:
            self._add_person(_("Paid to"))
        defaults = self.setting.defaults
        self._part = defaults.part or ResultPart(event_id=defaults.event_id)
        if self._category_splits:
            self._part = self._category_splits[0].part
        self.add_part(self._part)
        if kind is CategoryKind.EXPENSE:
            self.add_grant(edited.grant_id if edited else defaults.charged_grant_id)
        self.add_text("note", _("Note"), edited.note if edited else "")
        self.add_receipt(edited.receipt_name if edited else "")
        self._optional_keys = list(self.fields)[first_optional:]

        # What the form starts with is said while its field is hidden.
        part_name = dict(self.setting.choices.parts).get(self._part)
        grant_name = dict(self.setting.choices.grants).get(self.grant_id or 0)
        texts = []
        if part_name:
            is_event = self._part.event_id is not None
            texts.append(_("Event: {title}", title=part_name) if is_event else _("Class: {name}", name=part_name))
        if grant_name:
            texts.append(_("Grant: {name}", name=grant_name))
        self.event_text = label("\n".join(texts), "small", wrap=True)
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
        receivable_id = draft.get("receivable_id")
        if receivable_id in self._owed:
            self._receivable_picker.set_options(self._list_offers([self._owed[receivable_id]]))
        elif receivable_id:  # it was settled meanwhile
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

        chosen_id = self._receivable_picker.value()
        return [owed for owed in self._owed.values() if owed.id == chosen_id or is_offered(owed)]

    def _compute_amounts(self) -> tuple[Decimal, Decimal]:
        """Return the part of the amount that settles the chosen receivable, and the part left for categories."""
        amount = (self.value("amount") or ZERO) - self._sign * sum(
            (split.amount for split in self._hidden_splits), ZERO
        )
        if (owed := self._owed.get(self._receivable_picker.value())) is None:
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
            self.show_field(key, self._is_expanded and (key not in ("part", "grant_id") or has_category))
        self.event_text.setVisible(bool(self.event_text.text()) and has_category and not self._is_expanded)
        self.more.setVisible(not self._is_expanded)
        self.split_button.setVisible(self._is_expanded and self._extra_count < len(self._extra_keys))

    def _update_offers(self) -> None:
        """Offer the receivables that the input may settle, with a warning while none of them is chosen."""
        offers = self._find_offers()
        self._receivable_picker.set_options(self._list_offers(offers))
        self.show_field("receivable_id", bool(offers))

        if offers and self._receivable_picker.value() is None:
            amount = format_money(abs(sum((owed.balance for owed in offers), ZERO)), self.book.currency)
            message = _("{amount} are still owed. If this is the payment, choose it in the list.", amount=amount)
            self.fields["receivable_id"].set_state("warning", message)
        else:
            self.fields["receivable_id"].set_state("")

    def _update_category(self) -> bool:
        """Show the first category unless receivables take the whole amount, and return whether it is shown."""
        is_settling = self._receivable_picker.value() is not None
        _settled, rest = self._compute_amounts()
        has_category = bool(rest) or not (is_settling or self._hidden_splits)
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
        was_negative = (
            bool(self._category_splits) and self._category_splits[0].amount * self._sign < 0
        )  # the fee of a payout, for example
        if first < 0 and not was_negative:
            raise ValidationError({"amount": UserError(N_("The parts add up to more than the amount."))})

        # Unless the user chose another class or event, each category keeps its own.
        chosen = self.part_picker.part
        parts = {split.category_id: split.part for split in self._category_splits} if chosen == self._part else {}
        splits = [SplitDraft(settled * self._sign, self._receivable_picker.value()), *self._hidden_splits]
        for category_id, amount in ((self.value("category_id"), first), *extras):
            part = parts.get(category_id, chosen)
            split = SplitDraft(amount * self._sign, category_id=category_id)
            splits.append(split._replace(event_id=part.event_id, activity_id=part.activity_id))
        return tuple(split for split in splits if split.amount)

    def build_command(self) -> SaveTransaction:
        """Build the command; a settlement without a name is from, or to, the person of its receivable."""
        edited = self._edited
        party_id = self.party_id
        payer = self.other_name
        owed = self._owed.get(self._receivable_picker.value())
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
            account_kind = self._get_account_kind() or AccountKind.BANK
            method = _METHODS.get(account_kind, PaymentMethod.UNKNOWN)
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
            grant_id=self.grant_id,
        )
