"""Build the hints shown under the fields of the payment form."""

from __future__ import annotations

from collections.abc import Mapping
from decimal import Decimal
from typing import Literal, NamedTuple

from secretariat.core.i18n import _
from secretariat.core.locale_formatting import format_list, format_money
from secretariat.features.dues.rows.payment_entry import PayerAccount
from secretariat.features.dues.ui.payer_cache import (
    PayerCache,
    PayerChoice,
    format_account_debts,
    format_no_dues_reason,
)
from secretariat.features.dues.ui.payment_entry import PaymentEntry
from secretariat.features.ledger.rules.kinds import ZERO


class FieldHint(NamedTuple):
    """Hold the message shown under a field, as ``set_state`` takes it."""

    state: Literal["", "ok", "warning", "help"]
    text: str


_NO_HINT = FieldHint(state="", text="")


def get_amount_hint(entry: PaymentEntry, cache: PayerCache) -> FieldHint:
    """Return the hint comparing the amount with the dues, such as « Reste 300,00 € »."""
    account = entry.get_account(cache)
    split = entry.split_own_amount(cache)
    has_debtor = entry.party_id or account.dues
    is_income_only = entry.is_whole or (entry.category_id and not split.parts)
    if not entry.amount or not has_debtor or is_income_only:
        return _NO_HINT

    if entry.is_family_total(cache):
        return FieldHint(state="ok", text=_("Family’s total"))
    if excess := entry.compute_excess(cache):
        amount = format_money(excess, cache.currency)
        if entry.is_excess_kept(cache):
            return FieldHint(state="ok", text=_("{amount} as credit").format(amount=amount))
        return FieldHint(state="warning", text=_("{amount} too much").format(amount=amount))

    left = _compute_left_to_pay(account, split.parts)
    is_expected_amount = entry.own_amount == account.expected_amount
    if left > 0 and not is_expected_amount:
        return FieldHint(state="warning", text=_("Left: {amount}", amount=format_money(left, cache.currency)))
    if split.rest or any(debt.mark for debt in account.dues if debt.id in split.parts):
        return FieldHint(state="ok", text="")
    return FieldHint(state="ok", text=_("What is owed"))


def _compute_left_to_pay(account: PayerAccount, parts: Mapping[int, Decimal]) -> Decimal:
    """Compute what a payment leaves of the debts that it concerns; ``parts`` are its amounts by debt id.

    It concerns the debts that it pays. Unless these are only places or sales, it also concerns all the dues.
    """
    pays_dues = any(debt.is_due for debt in account.dues if debt.id in parts)
    concerns_all_dues = pays_dues or not parts

    left = ZERO
    for debt in account.dues:
        if debt.id in parts:
            left += max(debt.balance - parts[debt.id], ZERO)
        elif debt.is_due and concerns_all_dues:
            left += debt.balance
    return left


def get_payer_hint(entry: PaymentEntry, cache: PayerCache) -> FieldHint:
    """Return the hint naming what is paid, unless a list of debts already does."""
    parts = entry.split_own_amount(cache).parts
    is_income_only = entry.is_whole or (entry.category_id is not None and not parts)
    is_listed = entry.ticked is not None and not any(due.held for due in entry.ticked.dues)
    if is_income_only or is_listed:
        return _NO_HINT
    return get_member_hint(entry, cache, entry.payer, parts)


def get_income_hint(entry: PaymentEntry, cache: PayerCache) -> FieldHint:
    """Return the amount that goes to the category, unless it is the whole payment."""
    if entry.is_whole:
        return _NO_HINT

    rest = entry.split_own_amount(cache).rest
    amount = format_money(rest, cache.currency)
    if rest:
        return FieldHint(state="ok", text=amount)
    return FieldHint(state="", text=amount)


def get_bank_hint(entry: PaymentEntry, cache: PayerCache) -> FieldHint:
    """Return a hint if the bank is that of the payer's last cheque."""
    account = entry.get_account(cache)
    if entry.bank and entry.bank == account.bank:
        return FieldHint(state="ok", text=_("Same as last time"))
    return _NO_HINT


def get_member_hint(
    entry: PaymentEntry, cache: PayerCache, member: PayerChoice | None, parts: Mapping[int, Decimal]
) -> FieldHint:
    """Return the hint naming the debts to be paid, such as « Cotisation 2027 : sera réglée ».

    ``parts`` are the payment's amounts by debt id. Without any, the hint names the debts expected to be paid.
    """
    if member is None:
        return _NO_HINT

    account = entry.get_member_account(cache, member)
    if not account.dues:
        if member.party_id is None:
            return FieldHint(state="warning", text=_("Member to identify later"))
        return FieldHint(state="warning", text=format_no_dues_reason(account))

    debt_ids = parts.keys() or account.expected.keys()
    debts_to_pay = [debt for debt in account.dues if debt.id in debt_ids]
    owed = sum((debt.balance for debt in debts_to_pay), ZERO)
    amount = format_money(owed, cache.currency)
    if not all(debt.is_due for debt in debts_to_pay):
        names = format_account_debts(account, {debt.id for debt in debts_to_pay})
        return FieldHint(state="ok", text=_("{name}: {amount}", name=names, amount=amount))

    years = format_list(list(dict.fromkeys(account.labels[debt.id] for debt in debts_to_pay)))
    if mark := sum((debt.mark for debt in debts_to_pay if debt.is_only_marked), ZERO):
        text = _("Settled before the import: {amount}", amount=format_money(mark, cache.currency))
        return FieldHint(state="ok", text=text)
    if sum(parts.values()) == owed:
        return FieldHint(state="ok", text=_("Dues {year}: will be settled", year=years))
    return FieldHint(state="ok", text=_("Dues {year}: {amount}", year=years, amount=amount))
