"""Build the hints shown under the fields of the payment form."""

from __future__ import annotations

from collections.abc import Mapping
from decimal import Decimal

from secretariat.core.i18n import _
from secretariat.core.locale_formatting import format_list, format_money, join_details
from secretariat.features.dues.ui.payer_cache import (
    PayerCache,
    PayerChoice,
    format_account_debts,
    format_no_dues_reason,
)
from secretariat.features.dues.ui.payment_entry import PaymentEntry
from secretariat.features.ledger.rules.kinds import ZERO

FieldHint = tuple[str, str]
"""The (state, text) shown under a field."""

_NO_HINT: FieldHint = ("", "")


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
            return "ok", _("{amount} as credit").format(amount=amount)
        return "warning", _("{amount} too much").format(amount=amount)

    # A payment for a place says nothing of the dues, and the reverse.
    is_for_dues = not split.parts or any(due.is_due for due in account.dues if due.id in split.parts)
    concerned = (due for due in account.dues if due.id in split.parts or (due.is_due and is_for_dues))
    left = sum((due.balance - split.parts.get(due.id, ZERO) for due in concerned), ZERO)
    if left <= 0 or entry.own_amount == account.expected_amount:
        return "ok", "" if split.rest else _("What is owed")
    return "warning", _("Left: {amount}", amount=format_money(left, cache.currency))


def get_payer_hint(entry: PaymentEntry, cache: PayerCache) -> FieldHint:
    """Return the hint naming what is paid or, for other income, a debt that it may really be the payment of."""
    if entry.is_whole:
        return _get_debt_warning(entry, cache)

    parts = entry.split_own_amount(cache).parts
    is_listed = entry.ticked is not None and not any(due.held for due in entry.ticked.dues)
    if is_listed or (entry.category_id is not None and not parts):
        name = entry.payer_name or cache.get_account(entry.payer).guardian
        return ("help", _("Payer: {name}", name=name)) if name else _NO_HINT
    return get_member_hint(cache, entry.payer, parts)


def _get_debt_warning(entry: PaymentEntry, cache: PayerCache) -> FieldHint:
    """Warn of any debt of the payer or, if none is named, of anybody's place or sale of the same amount."""
    accounts = [cache.get_account(entry.payer)] if entry.payer else list((cache.accounts or {}).values())
    for account in accounts:
        for debt in account.dues:
            if debt.is_stored and (entry.payer or (debt.balance == entry.amount and not debt.is_due)):
                amount = format_money(debt.balance, cache.currency)
                name = join_details(format_account_debts(account, {debt.id}), account.name)
                return "warning", _("A payment of {amount} is expected: {name}", amount=amount, name=name)
    return _NO_HINT


def get_income_hint(entry: PaymentEntry, cache: PayerCache) -> FieldHint:
    """Return the amount that goes to the category, unless it is the whole payment."""
    if entry.is_whole:
        return _NO_HINT
    rest = entry.split_own_amount(cache).rest
    return "ok" if rest else "", format_money(rest, cache.currency)


def get_bank_hint(entry: PaymentEntry, cache: PayerCache) -> FieldHint:
    """Return a hint if the bank is that of the payer's last cheque."""
    account = entry.get_account(cache)
    return ("ok", _("Same as last time")) if entry.bank and entry.bank == account.bank else _NO_HINT


def get_member_hint(cache: PayerCache, member: PayerChoice | None, parts: Mapping[int, Decimal]) -> FieldHint:
    """Return the hint naming the debts that amounts by id pay, such as « Cotisation 2027 : sera réglée »."""
    if member is None:
        return _NO_HINT
    account = cache.get_account(member)
    if not account.dues:
        return "warning", _("Member to identify later") if member.party_id is None else format_no_dues_reason(account)

    paid = [due for due in account.dues if due.id in (parts or account.expected)]
    owed = sum((due.balance for due in paid), ZERO)
    amount = format_money(owed, cache.currency)
    if not all(due.is_due for due in paid):
        names = format_account_debts(account, {due.id for due in paid})
        return "ok", _("{name}: {amount}", name=names, amount=amount)

    years = format_list(list(dict.fromkeys(account.labels[due.id] for due in paid)))
    if sum(parts.values()) == owed:
        return "ok", _("Dues {year}: will be settled", year=years)
    return "ok", _("Dues {year}: {amount}", year=years, amount=amount)
