"""Find what is wrong in the fields and lines of the payment form."""

from __future__ import annotations

from collections.abc import Iterator, Sequence
from datetime import date

from PySide6.QtWidgets import QLineEdit

from secretariat.core.errors import UserError
from secretariat.core.i18n import N_, _
from secretariat.core.locale_formatting import format_money
from secretariat.features.dues.rules.settlement import PaymentSplit, apply_allocations
from secretariat.features.dues.ui.payer_cache import PayerCache
from secretariat.features.dues.ui.payment_entry import PaymentEntry
from secretariat.features.dues.ui.payment_form_cheques import ChequeLine
from secretariat.features.dues.ui.payment_form_lines import (
    DeferredDepositLine,
    OtherIncomeLine,
    OtherMemberLine,
)
from secretariat.features.ledger.rules.kinds import ZERO
from secretariat.ui.widgets.date_time_fields import DateEdit
from secretariat.ui.widgets.field_row import FieldRow
from secretariat.ui.widgets.value_edits import MoneyEdit

FieldCheck = tuple[FieldRow, str]
"""A field and what is wrong with it; the text is empty if it is valid."""


def check_cheque_lines(lines: Sequence[ChequeLine]) -> Iterator[FieldCheck]:
    """Check the amount, the number and any deposit date of each cheque."""
    for line in lines:
        yield line.amount_field, get_field_error(line.amount, N_("Enter the amount."))
        yield line.number_field, get_cheque_number_error(line.number)
        if line.day.text().strip():
            yield line.day_field, get_field_error(line.day, N_("Enter a date after the reception."))


def check_other_members(
    lines: Sequence[OtherMemberLine], entry: PaymentEntry, split: PaymentSplit, cache: PayerCache
) -> Iterator[FieldCheck]:
    """Check that each line names a different member, and pays no more than she owes after the payer's ``split``."""
    seen_ids = {entry.party_id}
    for other in lines:
        if other.is_blank:
            continue
        party_id = other.name.party_id
        if party_id is None or party_id in seen_ids:
            yield other.name_field, _("Choose another member in the list.")
        seen_ids.add(party_id)

        yield other.part_field, get_field_error(other.part, N_("Enter the amount."))
        debts = apply_allocations(entry.get_member_account(cache, other.name.choice).dues, split.parts)
        owed = sum((debt.balance for debt in debts), ZERO)
        if (other.part.value() or ZERO) > owed:
            yield other.part_field, _("This member owes only {amount}.", amount=format_money(owed, cache.currency))


def check_income_line(line: OtherIncomeLine, entry: PaymentEntry, split: PaymentSplit) -> Iterator[FieldCheck]:
    """Check that what is left over has a category, and that a category has something left over."""
    if not line.isHidden() and entry.category_id is None and split.rest:
        yield line.field, _("Choose a category.")
    elif entry.category_id is not None and not split.rest:
        if entry.ticked is None:
            yield line.field, _("Nothing is left for this category. Raise the amount, or remove this line.")
        else:
            yield line.field, _("Nothing is left for this category. Raise the amount, or untick what is not paid.")


def check_deposit_date(line: DeferredDepositLine, received_on: date) -> Iterator[FieldCheck]:
    """Check that a held cheque has a date after its reception."""
    yield line.field, get_field_error(line.day, N_("Enter the agreed date, or remove this line."))
    kept_until = line.day.value()
    if kept_until is not None and kept_until <= received_on:
        yield line.field, _("Enter a date after the reception.")


def get_cheque_number_error(control: QLineEdit) -> str:
    """Return the error text of a cheque number, or an empty string; spaces are allowed."""
    digits = "".join(control.text().split())
    return _("Enter digits only.") if digits and not digits.isdecimal() else ""


def get_field_error(control: MoneyEdit | DateEdit, missing: str) -> str:
    """Return the error text of a date or amount field, or an empty string; amounts must be positive."""
    try:
        value = control.checked_value()
    except UserError as error:
        return str(error)
    return "" if isinstance(value, date) or (value is not None and value > 0) else _(missing)
