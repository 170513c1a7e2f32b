"""Edit one part of a bank line."""

from __future__ import annotations

from collections.abc import Iterator, Sequence
from contextlib import contextmanager
from decimal import Decimal

from PySide6.QtWidgets import QWidget

from secretariat.core.errors import UserError
from secretariat.core.i18n import N_, _
from secretariat.core.locale_formatting import format_short_date
from secretariat.features.bank.rows import MatchChoices, ReconciliationLineRow
from secretariat.features.bank.rules.matching_types import Counterpart
from secretariat.features.bank.rules.proposals import (
    BankLineShare,
    MatchKind,
    build_category_share,
)
from secretariat.features.bank.text.amounts import format_bank_amount, get_input_currency
from secretariat.features.bank.text.matches import (
    format_share_title,
    format_shares_summary,
)
from secretariat.features.ledger.rules.kinds import CategoryKey
from secretariat.features.ledger.rules.result_parts import GENERAL_RUNNING
from secretariat.features.ledger.ui.shared.pickers import PartComboBox
from secretariat.features.members.rows import PayerRow
from secretariat.features.members.ui.shared.member_choices import build_payer_picker, describe_payer
from secretariat.ui.widgets.basic_controls import (
    icon_button,
    make_placeholder_edit,
    row,
    with_accessible_name,
)
from secretariat.ui.widgets.combo_field import ComboField
from secretariat.ui.widgets.value_edits import MoneyEdit


def list_line_counterparts(choices: MatchChoices, line: ReconciliationLineRow) -> list[tuple[Counterpart, str]]:
    """List the categories of a line's own side, the other accounts, then the other categories, each with its label."""
    amount = line.line.amount

    def rank(item: Counterpart) -> int:
        is_account = item.is_income is None
        if is_account:
            return 1
        is_own_side = item.is_income == (amount > 0)
        return 0 if is_own_side else 2

    offered = [
        item for item in choices.counterparts if item.account_id != line.account_id and item.can_be_chosen(amount)
    ]
    return [(item, format_share_title(build_category_share(amount, item))) for item in sorted(offered, key=rank)]


# The values of the « Nature » field. Any other value is an index in the list of categories and accounts.
_DUES = "dues"


_OWED = "owed"


_TYPED = "typed"


class BankShareEditor(QWidget):
    """Edit one part of a bank line; the amount is entered without a sign."""

    def __init__(
        self, share: BankLineShare, line: ReconciliationLineRow, payers: Sequence[PayerRow], choices: MatchChoices
    ) -> None:
        super().__init__()
        self._initial_share = share
        self._sign = 1 if line.line.amount > 0 else -1

        # Dues have their own choice, which asks for the member.
        offered = list_line_counterparts(choices, line)
        self._counterparts = [(item, text) for item, text in offered if item.key is not CategoryKey.DUES]
        if share.counterpart and not share.transaction_id and share.counterpart not in dict(self._counterparts):
            self._counterparts.append((share.counterpart, share.counterpart.name))

        records = [(record, day) for record, day in choices.records if record.amount * self._sign > 0]
        self._records = [record for record, _day in records]
        self._record_options: dict[object, list[tuple[int | None, str]]] = {
            kind: [(None, _("Choose…"))] for kind in (_OWED, _TYPED)
        }
        for index, (record, day) in enumerate(records):
            amount = format_bank_amount(abs(record.amount), line.currency)
            text = f"{format_shares_summary([record])} · {amount} · {format_short_date(day)}"
            self._record_options[_OWED if record.receivable_id else _TYPED].append((index, text))

        self.kind = with_accessible_name(ComboField(self._list_kinds()), _("Nature"), width=190)
        self.record = with_accessible_name(ComboField(), _("Related item"))
        has_classes = any(part.activity_id for part, _name in choices.parts)
        self.part_field = PartComboBox(choices.parts, _("No class or event") if has_classes else _("No event"))
        self.part_field.setAccessibleName(self.part_field.title)
        self.member = with_accessible_name(build_payer_picker(), _("Member"))
        self.description = make_placeholder_edit(_("Short description"))
        self.member.set_choices(map(describe_payer, payers))
        self.member.set_value(share.party_id)
        self.amount = with_accessible_name(
            MoneyEdit(abs(share.amount) or None, currency=get_input_currency(line.currency)), _("Amount"), width=120
        )
        self.remove = icon_button("x", _("Remove this part"))

        stretched = (self.member, self.record, self.description, self.part_field)
        self.fields = (self.kind, *stretched, self.amount, self.remove)
        self.setLayout(row(self.kind, *((field, 1) for field in stretched), self.amount, self.remove))

        self._show_share(share)
        self.kind.currentIndexChanged.connect(lambda _index: self._update_visible_fields())
        self.record.activated.connect(lambda _index: self._take_record_amount())

    def _list_kinds(self) -> list[tuple[object, str]]:
        """List the choices of the « Nature » field, without the kinds of which there is no record."""
        kinds: list[tuple[object, str]] = []
        if self._sign > 0:
            kinds.append((_DUES, _("Payment of dues")))
        if any(record.receivable_id for record in self._records):
            kinds.append((_OWED, _("Place, invoice or subsidy") if self._sign > 0 else _("Bill or expense claim")))
        if any(not record.receivable_id for record in self._records):
            kinds.append((_TYPED, _("Already entered")))
        return [*kinds, *enumerate(text for _item, text in self._counterparts)]

    def _show_share(self, share: BankLineShare) -> None:
        ids = [(record.receivable_id, record.transaction_id) for record in self._records]
        is_record = (share.receivable_id, share.transaction_id) in ids
        if is_record or (share.kind is MatchKind.PAYMENT and share.label):
            self.kind.set_value(_TYPED if share.transaction_id else _OWED)
        elif share.counterpart is not None and not share.transaction_id:
            self.kind.set_value([item for item, _text in self._counterparts].index(share.counterpart))
            self.description.setText(share.label)
            self.part_field.part = share.part

        self._update_visible_fields()
        if is_record:
            self.record.set_value(ids.index((share.receivable_id, share.transaction_id)))

    def _get_counterpart(self) -> Counterpart | None:
        index = self.kind.value()
        if not isinstance(index, int):
            return None
        counterpart, _text = self._counterparts[index]
        return counterpart

    def _update_visible_fields(self) -> None:
        kind = self.kind.value()
        counterpart = self._get_counterpart()
        is_gift = counterpart is not None and counterpart.key is CategoryKey.GIFTS and self._sign > 0

        self.record.set_options(self._record_options.get(kind, ()))
        self.record.setVisible(kind in self._record_options)
        self.member.setVisible(kind == _DUES or is_gift)
        self.description.setVisible(counterpart is not None and not is_gift)
        has_parts = self.part_field.count() > 1
        self.part_field.setVisible(has_parts and not is_gift and bool(counterpart and counterpart.category_id))

    def _take_record_amount(self) -> None:
        """Take the chosen record's amount, unless a smaller one is typed for a receivable."""
        if (index := self.record.value()) is None:
            return

        record = self._records[index]
        amount = abs(record.amount)
        typed = self.amount.value()
        if typed and record.receivable_id:
            amount = min(amount, typed)
        self.amount.set_value(amount)

    def read_share(self) -> BankLineShare | None:
        """Return the entered share, or None without an amount.

        For an invalid field, focuses the field and raises ``UserError``.
        """
        with _focus_on_error(self.amount):
            amount = self.amount.checked_value()
        if not amount:
            return None

        if self.kind.value() in self._record_options:
            with _focus_on_error(self.record):
                return self._read_record_share(amount)

        with _focus_on_error(self.member):
            if (counterpart := self._get_counterpart()) is not None:
                return self._read_category_share(amount, counterpart)
            return self._read_dues_share(amount)

    def _read_member(self) -> tuple[int | None, str]:
        """Return the id and name of the chosen member; ``(None, "")`` if the field is hidden or empty."""
        if self.member.isHidden() or not self.member.checked_value():
            return None, ""
        party_id = self.member.known_value()
        name, _separator, _details = self.member.text().partition(" · ")  # the field shows details after the name
        return party_id, name if party_id else ""

    def _read_record_share(self, amount: Decimal) -> BankLineShare:
        index: int | None = self.record.value()
        if index is None:
            raise UserError(N_("Choose the amount owed or the transaction for this part."))
        return self._records[index]._replace(amount=amount * self._sign)

    def _read_category_share(self, amount: Decimal, counterpart: Counterpart) -> BankLineShare:
        party_id, name = self._read_member()
        if self._initial_share.counterpart and self.member.isHidden():
            party_id = self._initial_share.party_id
            name = self._initial_share.name

        share = build_category_share(amount * self._sign, counterpart, self.description.text())
        part = GENERAL_RUNNING if self.part_field.isHidden() else self.part_field.part
        return share._replace(party_id=party_id, name=name, part=part)

    def _read_dues_share(self, amount: Decimal) -> BankLineShare:
        party_id, name = self._read_member()
        if party_id is None:
            raise UserError(N_("Choose the member who paid."))

        # The proposed share keeps its due as long as the member is the same and the amount has not grown.
        initial = self._initial_share
        is_dues = initial.kind is MatchKind.PAYMENT and not initial.label
        if is_dues and party_id == initial.party_id and amount <= initial.amount:
            return initial._replace(amount=amount)
        return BankLineShare(MatchKind.PAYMENT, amount, party_id, name=name)


@contextmanager
def _focus_on_error(field: QWidget) -> Iterator[None]:
    try:
        yield
    except UserError:
        field.setFocus()
        raise
