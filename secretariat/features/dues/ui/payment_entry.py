"""Work out from the values of the payment form what they pay, the hints to show and the command to send."""

from __future__ import annotations

from collections.abc import Mapping
from dataclasses import dataclass, field, replace
from datetime import date
from decimal import Decimal
from pathlib import Path
from uuid import uuid4

from secretariat.core.i18n import _
from secretariat.core.locale_formatting import format_list, format_money, join_details
from secretariat.features.dues.commands import Cheque, RecordPayment
from secretariat.features.dues.rows.deposits import PaymentBatchLine
from secretariat.features.dues.rows.payment_entry import PayerAccount
from secretariat.features.dues.rows.payments import OpenDue
from secretariat.features.dues.rules.settlement import Charge, PaymentSplit, apply_allocations, split_payment
from secretariat.features.dues.ui.payer_field import (
    PayerCache,
    PayerChoice,
    format_account_debts,
    format_no_dues_reason,
)
from secretariat.features.ledger.rules.kinds import ZERO, PaymentMethod

FieldHint = tuple[str, str]
"""The (state, text) shown under a field."""


@dataclass(frozen=True, slots=True, kw_only=True)
class TickedDebts:
    """Hold the debts that the user ticked; ``first_ids`` are paid first, and ``owed`` is all the payer's dues."""

    dues: tuple[OpenDue, ...]
    first_ids: tuple[int, ...]
    owed: Decimal

    def restrict(self, account: PayerAccount) -> PayerAccount:
        """Return a payer's account with these debts in place of its own."""
        return replace(
            account,
            dues=tuple(charge for charge in self._list_uncovered() if charge.balance > 0),
            owed=self.owed,
            expected={due.charge.id: due.expected for due in self.dues if due.expected},
            labels={due.charge.id: due.label for due in self.dues},
        )

    def split(self, amount: Decimal) -> PaymentSplit:
        """Split an amount among the debts, oldest first, if possible around held cheques."""
        candidates = (self._list_uncovered(), [due.charge for due in self.dues])
        splits = [split_payment(amount, debts, first_ids=self.first_ids) for debts in candidates]
        return min(splits, key=lambda split: split.rest)

    def compute_renewals(self, parts: Mapping[int, Decimal]) -> dict[int, tuple[int, ...]]:
        """Return whom a payment enrols, by the season's starting year.

        These are the members whom it pays for and, with them, those who have nothing to pay.
        """
        dues = [due for due in self.dues if due.enrollees]
        renewals: dict[int, tuple[int, ...]] = {due.charge.year: () for due in dues if due.charge.id in parts}
        for due in dues:
            if due.charge.year in renewals and (due.charge.id in parts or not due.charge.balance):
                renewals[due.charge.year] += tuple(due.enrollees)
        return renewals

    def _list_uncovered(self) -> tuple[Charge, ...]:
        return apply_allocations((due.charge for due in self.dues), {due.charge.id: due.held for due in self.dues})


@dataclass(frozen=True, slots=True, kw_only=True)
class PaymentEntry:
    """Hold the values of the payment form; ``others`` are the other members paid for, each with an amount.

    What the payer does not owe goes to ``category_id``, if set; with ``is_whole``, none of the payer's debts is paid.
    Without ``ticked``, the amount decides which of the payer's debts are paid.
    """

    method: PaymentMethod
    paid_on: date | None
    payer: PayerChoice | None = None
    payer_name: str = ""
    amount: Decimal | None = None
    number: str = ""
    bank: str = ""
    reference: str = ""
    others: tuple[tuple[PayerChoice, Decimal], ...] = ()
    kept_until: date | None = None
    keeps_credit: bool = False
    category_id: int | None = None
    is_whole: bool = False
    description: str = ""
    receipt_path: Path | None = None
    event_id: int | None = None
    cheques: tuple[Cheque, ...] = ()
    ticked: TickedDebts | None = None
    account_id: int | None = None
    operation: str = field(default_factory=lambda: uuid4().hex)
    corrected: PaymentBatchLine | None = None

    @property
    def party_id(self) -> int | None:
        return self.payer.party_id if self.payer is not None else None

    @property
    def own_amount(self) -> Decimal:
        """Return the amount left for the payer after the other members' parts."""
        return (self.amount or ZERO) - sum((part for _member, part in self.others), ZERO)

    def get_account(self, cache: PayerCache) -> PayerAccount:
        """Return the payer's account, limited to the ticked debts if there is a list to tick."""
        account = cache.get_account(self.payer)
        return account if self.ticked is None else self.ticked.restrict(account)

    def suggest_amount(self, cache: PayerCache) -> Decimal:
        """Return what the payer is expected to pay, with the other members' parts."""
        account = self.get_account(cache)
        for_payer = account.expected_amount
        if self.is_whole:
            for_payer = ZERO
        elif self.ticked is None and self.payer is not None and self.payer.debt_ids:
            for_payer = sum((due.balance for due in account.dues if due.id in self.payer.debt_ids), ZERO)
        return sum((part for _member, part in self.others), for_payer)

    def split_own_amount(self, cache: PayerCache) -> PaymentSplit:
        """Split the payer's part among the payer's debts."""
        account = self.get_account(cache)
        amount = max(self.own_amount, ZERO)
        if self.is_whole:
            return PaymentSplit(parts={}, rest=amount)
        if self.ticked is not None:
            return self.ticked.split(amount)
        if self.payer is not None and self.payer.debt_ids:
            return split_payment(amount, account.dues, first_ids=self.payer.debt_ids)
        return split_account_amount(account, amount)

    def compute_excess(self, cache: PayerCache) -> Decimal:
        """Return the amount that goes to no debt and no category; zero for an unknown payer, who is matched later."""
        if self.is_whole:
            return ZERO
        is_known = self.party_id is not None or self.get_account(cache).dues
        return self.split_own_amount(cache).rest if is_known and self.category_id is None else ZERO

    def is_excess_kept(self, cache: PayerCache) -> bool:
        """Return whether the excess becomes a credit.

        The user must choose this if the excess may be a typo, a gift or another member's dues.
        """
        excess = self.compute_excess(cache)
        if self.keeps_credit:
            return True
        if not excess or self.list_owing_housemates(cache) or _is_likely_typo(self.own_amount, excess):
            return False
        return all(account.remaining != excess for account in (cache.accounts or {}).values())

    def needs_excess_confirmed(self, cache: PayerCache) -> bool:
        """Return whether to ask before keeping the excess. Beside a list of debts to tick, only a typo is feared."""
        excess = self.compute_excess(cache)
        if not excess or self.is_excess_kept(cache):
            return False
        return self.ticked is None or _is_likely_typo(self.own_amount, excess)

    def list_unpaid_others(self, cache: PayerCache) -> list[Charge]:
        """List the payer's places, sales and dues of earlier seasons to which nothing of this payment goes."""
        if not self.amount or self.is_whole or self.ticked is not None:
            return []

        parts = self.split_own_amount(cache).parts
        debts = self.get_account(cache).dues
        paid_year = max((debt.year for debt in debts if debt.is_due and debt.id in parts), default=0)
        return [debt for debt in debts if debt.id not in parts and (not debt.is_due or debt.year < paid_year)]

    def list_owing_housemates(self, cache: PayerCache) -> list[tuple[PayerChoice, Decimal]]:
        """List the payer's housemates who are not paid for yet, with what is expected; a shared due counts once."""
        payer_account = self.get_account(cache)
        accounts = (payer_account, *(cache.get_account(member) for member, _part in self.others))
        seen_ids = {due.id for account in accounts for due in account.dues}

        owing = []
        for party_id in payer_account.housemate_ids:
            account = (cache.accounts or {}).get(party_id)
            if account is not None and account.expected_amount and seen_ids.isdisjoint(account.expected):
                seen_ids.update(account.expected)
                owing.append((cache.build_choice(party_id, account.name), account.expected_amount))
        return owing

    def build_command(self, cache: PayerCache, *, is_another: bool) -> RecordPayment:
        """Build the command that records the payment; the date must be set. Raises ``ValidationError``."""
        assert self.paid_on is not None
        parts = dict(self.split_own_amount(cache).parts)
        for member, part in self.others:
            for due_id, share in split_account_amount(cache.get_account(member), part).parts.items():
                parts[due_id] = parts.get(due_id, ZERO) + share

        is_cheque = self.method is PaymentMethod.CHEQUE
        is_chosen = self.ticked or self.others or (self.payer and self.payer.debt_ids)
        return RecordPayment(
            party_id=self.party_id,
            payer=self.payer.name if self.payer and self.party_id is None else "",
            payer_name=self.payer_name,
            operation=self.operation,
            paid_on=self.paid_on,
            amount=self.amount or ZERO,
            method=self.method,
            cheque_number="".join(self.number.split()) if is_cheque else "",
            bank=self.bank if is_cheque else "",
            reference=self.reference if not is_cheque or self.corrected else "",
            deposit_from=self.kept_until if is_cheque else None,
            allocation=parts,
            is_allocation_proposed=not is_chosen,
            renewals=self.ticked.compute_renewals(parts) if self.ticked else None,
            cheques=self.cheques,
            description=self.description,
            event_id=self.event_id,
            receipt_path=self.receipt_path,
            keep_credit=self.is_excess_kept(cache),
            rest_category=self.category_id,
            account_id=self.account_id,
            owed=None if self.is_whole else self.get_account(cache).owed,
            is_another=is_another,
        )

    def get_amount_hint(self, cache: PayerCache) -> FieldHint:
        """Return the hint comparing the amount with the dues, such as « Reste 300,00 € »."""
        account = self.get_account(cache)
        split = self.split_own_amount(cache)
        if self.is_whole:
            return "", ""
        if not self.amount or not (self.party_id or account.dues) or (self.category_id and not split.parts):
            return "", ""

        if excess := self.compute_excess(cache):
            amount = format_money(excess, cache.currency)
            if self.is_excess_kept(cache):
                return "ok", _("{amount} as credit").format(amount=amount)
            return "warning", _("{amount} too much").format(amount=amount)

        # A payment for a place says nothing of the dues, and the reverse.
        is_for_dues = not split.parts or any(due.is_due for due in account.dues if due.id in split.parts)
        concerned = (due for due in account.dues if due.id in split.parts or (due.is_due and is_for_dues))
        left = sum((due.balance - split.parts.get(due.id, ZERO) for due in concerned), ZERO)
        if left <= 0 or self.own_amount == account.expected_amount:
            return "ok", "" if split.rest else _("What is owed")
        return "warning", _("Left: {amount}", amount=format_money(left, cache.currency))

    def get_payer_hint(self, cache: PayerCache) -> FieldHint:
        """Return the hint naming what is paid or, for other income, a debt that it may really be the payment of."""
        if self.is_whole:
            return self._get_debt_warning(cache)
        parts = self.split_own_amount(cache).parts
        is_listed = self.ticked is not None and not any(due.held for due in self.ticked.dues)
        if is_listed or (self.category_id is not None and not parts):
            name = self.payer_name or cache.get_account(self.payer).guardian
            return ("help", _("Payer: {name}", name=name)) if name else ("", "")
        return get_member_hint(cache, self.payer, parts)

    def _get_debt_warning(self, cache: PayerCache) -> FieldHint:
        accounts = [cache.get_account(self.payer)] if self.payer else list((cache.accounts or {}).values())
        for account in accounts:
            for debt in account.dues:
                if debt.is_stored and (self.payer or (debt.balance == self.amount and not debt.is_due)):
                    amount = format_money(debt.balance, cache.currency)
                    name = join_details(format_account_debts(account, {debt.id}), account.name)
                    return "warning", _("A payment of {amount} is expected: {name}", amount=amount, name=name)
        return "", ""

    def find_payer_problem(self) -> str:
        """Return why a payer must be named, or an empty string; other income needs one only on a cheque."""
        if self.payer is not None:
            return ""
        if not self.is_whole:
            return _("Choose the member who paid.")
        return _("Enter the name on the cheque, for the deposit slip.") if self.method is PaymentMethod.CHEQUE else ""

    def get_income_hint(self, cache: PayerCache) -> FieldHint:
        """Return the amount that goes to the category, unless it is the whole payment."""
        rest = self.split_own_amount(cache).rest
        if self.is_whole:
            return "", ""
        return "ok" if rest else "", format_money(rest, cache.currency)

    def get_bank_hint(self, cache: PayerCache) -> FieldHint:
        """Return a hint if the bank is that of the payer's last cheque."""
        account = self.get_account(cache)
        return ("ok", _("Same as last time")) if self.bank and self.bank == account.bank else ("", "")


def get_member_hint(cache: PayerCache, member: PayerChoice | None, parts: Mapping[int, Decimal]) -> FieldHint:
    """Return the hint naming the debts that amounts by id pay, such as « Cotisation 2027 : sera réglée »."""
    if member is None:
        return "", ""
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


def can_correct_in_row(line: PaymentBatchLine) -> bool:
    """Return whether the row can hold a payment, which it cannot with several categories or with an event."""
    incomes = [share for share in line.shares if share.category_id]
    return len(incomes) < 2 and not any(share.event_id for share in incomes)


def build_correction_entry(line: PaymentBatchLine, cache: PayerCache) -> PaymentEntry:
    """Convert a recorded batch payment back into an entry, so that it can be corrected."""
    others: dict[PayerChoice, Decimal] = {}
    payer_shares = []
    for share in line.shares:
        if not share.receivable_id:
            continue
        if share.party_id in (line.party_id, None):
            payer_shares.append(share)
        else:
            other = cache.build_choice(share.party_id, share.name)
            others[other] = others.get(other, ZERO) + share.part.amount

    category_id = next((share.category_id for share in line.shares if share.category_id), None)
    # A place or a sale comes first, or a due that was paid in part would take its share.
    paid_ids = tuple(
        share.receivable_id or 0 for share in sorted(payer_shares, key=lambda share: share.part.is_due)[:1]
    )
    return PaymentEntry(
        method=line.method,
        paid_on=line.paid_on,
        payer=replace(cache.build_choice(line.party_id, line.name), debt_ids=paid_ids),
        payer_name=line.payer_name if line.guardian_id is None else "",
        amount=line.amount,
        number=line.cheque_number,
        bank=line.bank,
        reference=line.reference,
        others=tuple(others.items()),
        kept_until=line.kept_until,
        keeps_credit=bool(line.credit),
        category_id=category_id,
        is_whole=category_id is not None and not payer_shares,
        description=line.description,
        account_id=None if line.method is PaymentMethod.CHEQUE else line.account_id,
        corrected=line,
    )


def split_account_amount(account: PayerAccount, amount: Decimal) -> PaymentSplit:
    """Split an amount as expected, or else to a debt of exactly that amount, or else to the expected dues first."""
    if amount == account.expected_amount:
        return split_payment(amount, account.dues, account.expected)
    exact_ids = {debt.id for debt in account.dues if debt.balance == amount}
    first_ids = (exact_ids & account.expected.keys()) or exact_ids or account.expected
    return split_payment(amount, account.dues, first_ids=first_ids)


def _is_likely_typo(amount: Decimal, excess: Decimal) -> bool:
    """Return whether a payment is more than twice what is owed, as when 400 is typed for 40."""
    return excess * 2 > amount
