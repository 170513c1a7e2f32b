"""Build the hints shown under the fields of the payment form."""

from __future__ import annotations

from collections.abc import Mapping
from decimal import Decimal
from typing import Literal, NamedTuple

from secretariat.core.i18n import _
from secretariat.core.locale_formatting import format_list, format_money, join_details
from secretariat.features.dues.rows.payment_entry import PayerAccount
from secretariat.features.dues.rules.settlement import Charge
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

    if excess := entry.compute_excess(cache):
        amount = format_money(excess, cache.currency)
        if entry.is_excess_kept(cache):
            return FieldHint(state="ok", text=_("{amount} as credit").format(amount=amount))
        return FieldHint(state="warning", text=_("{amount} too much").format(amount=amount))

    left = _compute_left_to_pay(account, split.parts)
    is_expected_amount = entry.own_amount == account.expected_amount
    if left > 0 and not is_expected_amount:
        return FieldHint(state="warning", text=_("Left: {amount}", amount=format_money(left, cache.currency)))
    if split.rest:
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
            left += debt.balance - parts[debt.id]
        elif debt.is_due and concerns_all_dues:
            left += debt.balance
    return left


def get_payer_hint(entry: PaymentEntry, cache: PayerCache) -> FieldHint:
    """Return the hint naming what is paid or, for other income, a debt that it may really be the payment of."""
    if entry.is_whole:
        return _get_debt_warning(entry, cache)

    parts = entry.split_own_amount(cache).parts
    has_debt_list = entry.ticked is not None
    has_held_cheque = entry.ticked is not None and any(due.held for due in entry.ticked.dues)
    is_income_only = entry.category_id is not None and not parts
    if is_income_only:
        return _get_payer_name_hint(entry, cache)
    if has_debt_list and not has_held_cheque:  # the list already names what is paid
        return _get_payer_name_hint(entry, cache)
    return get_member_hint(cache, entry.payer, parts)


def _get_payer_name_hint(entry: PaymentEntry, cache: PayerCache) -> FieldHint:
    """Name who pays for the member: the name entered, or else the guardian."""
    name = entry.payer_name or cache.get_account(entry.payer).guardian
    if not name:
        return _NO_HINT
    return FieldHint(state="help", text=_("Payer: {name}", name=name))


def _get_debt_warning(entry: PaymentEntry, cache: PayerCache) -> FieldHint:
    """Warn of the first debt that an entry of other income may really be the payment of."""
    if entry.payer:
        accounts = [cache.get_account(entry.payer)]
    else:
        accounts = list((cache.accounts or {}).values())

    for account in accounts:
        for debt in account.dues:
            if _may_be_payment_of(entry, debt):
                amount = format_money(debt.balance, cache.currency)
                name = join_details(format_account_debts(account, {debt.id}), account.name)
                text = _("A payment of {amount} is expected: {name}", amount=amount, name=name)
                if entry.payer:
                    text = _("{debt}. If this is that payment, untick “The whole amount”.", debt=text)
                return FieldHint(state="warning", text=text)
    return _NO_HINT


def _may_be_payment_of(entry: PaymentEntry, debt: Charge) -> bool:
    """Match any existing debt of a named payer or, if none is named, a place or sale of the same amount."""
    if not debt.is_stored:
        return False
    if entry.payer:
        return True
    return debt.balance == entry.amount and not debt.is_due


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


def get_member_hint(cache: PayerCache, member: PayerChoice | None, parts: Mapping[int, Decimal]) -> FieldHint:
    """Return the hint naming the debts to be paid, such as « Cotisation 2027 : sera réglée ».

    ``parts`` are the payment's amounts by debt id. Without any, the hint names the debts expected to be paid.
    """
    if member is None:
        return _NO_HINT

    account = cache.get_account(member)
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
    if sum(parts.values()) == owed:
        return FieldHint(state="ok", text=_("Dues {year}: will be settled", year=years))
    return FieldHint(state="ok", text=_("Dues {year}: {amount}", year=years, amount=amount))
