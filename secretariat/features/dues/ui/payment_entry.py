"""Work out from the values of the payment form what they pay, and the command to send."""

from __future__ import annotations

from collections.abc import Mapping
from dataclasses import replace
from datetime import date
from decimal import Decimal
from pathlib import Path
from uuid import uuid4

import msgspec

from secretariat.core.i18n import _
from secretariat.core.structs import Struct
from secretariat.features.dues.commands import Cheque, RecordPayment
from secretariat.features.dues.rows.deposits import PaymentBatchLine
from secretariat.features.dues.rows.payment_entry import PayerAccount
from secretariat.features.dues.rows.payments import OpenDue
from secretariat.features.dues.rules.family_offers import compute_savings
from secretariat.features.dues.rules.family_totals import split_family_total
from secretariat.features.dues.rules.settlement import Charge, PaymentSplit, apply_allocations, split_payment
from secretariat.features.dues.ui.payer_cache import PayerCache, PayerChoice
from secretariat.features.ledger.rules.kinds import ZERO, PaymentMethod
from secretariat.features.ledger.rules.result_parts import GENERAL_RUNNING, ResultPart


class TickedDebts(Struct, frozen=True, kw_only=True):
    """Hold the debts that the user ticked; ``first_ids`` are paid first, and ``owed`` is all the payer's dues."""

    dues: tuple[OpenDue, ...]
    first_ids: tuple[int, ...]
    owed: Decimal

    @property
    def is_free_renewal(self) -> bool:
        """Return whether somebody is to be renewed with nothing to pay, as on a free rate or with enough credit."""
        return any(due.enrollees for due in self.dues) and not any(due.uncovered for due in self.dues)

    def restrict(self, account: PayerAccount) -> PayerAccount:
        """Return a payer's account with these debts in place of its own."""
        return replace(
            account,
            dues=tuple(charge for charge in self._list_uncovered() if charge.payable > 0),
            owed=self.owed,
            expected={due.charge.id: due.expected for due in self.dues if due.expected},
            labels={due.charge.id: due.label for due in self.dues},
        )

    def split(self, amount: Decimal) -> PaymentSplit:
        """Split an amount among the debts, oldest first. What held cheques cover takes only what is left."""
        uncovered = split_payment(amount, self._list_uncovered(), first_ids=self.first_ids)
        debts = apply_allocations((due.charge for due in self.dues), uncovered.parts)
        covered = split_payment(uncovered.rest, debts, first_ids=self.first_ids)
        debt_ids = dict.fromkeys((*uncovered.parts, *covered.parts))
        parts = {id_: uncovered.parts.get(id_, ZERO) + covered.parts.get(id_, ZERO) for id_ in debt_ids}
        return PaymentSplit(parts=parts, rest=covered.rest)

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

    def find_covered_year(self, parts: Mapping[int, Decimal]) -> int | None:
        """Return the starting year of the payer's ticked season, if an advance leaves the payment nothing to pay."""
        years = [due.charge.year for due in self.dues if due.enrollees and not due.debtor]
        return min(years) if years and not parts else None

    def _list_uncovered(self) -> tuple[Charge, ...]:
        return apply_allocations((due.charge for due in self.dues), {due.charge.id: due.held for due in self.dues})


class PaymentEntry(Struct, frozen=True, kw_only=True):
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
    has_typed_shares: bool = False
    kept_until: date | None = None
    keeps_credit: bool = False
    category_id: int | None = None
    is_whole: bool = False
    description: str = ""
    receipt_path: Path | None = None
    part: ResultPart = GENERAL_RUNNING
    cheques: tuple[Cheque, ...] = ()
    ticked: TickedDebts | None = None
    account_id: int | None = None
    operation: str = msgspec.field(default_factory=lambda: uuid4().hex)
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
        if self.ticked is None:
            return self.get_member_account(cache, self.payer)
        return self.ticked.restrict(cache.get_account(self.payer))

    def get_member_account(self, cache: PayerCache, member: PayerChoice | None) -> PayerAccount:
        """Return a member's account, with the family discount that renewing her with the others paid for gives."""
        members = [member, self.payer, *(other for other, _part in self.others)]
        dues = [due for other in members for due in cache.get_account(other).dues]
        savings = compute_savings({due.id: due.family_offer for due in dues})
        return cache.get_account(member).deduct_savings(savings)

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

    def is_family_total(self, cache: PayerCache) -> bool:
        """Return whether the amount exactly covers relatives who are not paid for yet, whom saving will ask about."""
        accounts = cache.accounts or {}
        if self.party_id is None or self.party_id not in accounts or not self.compute_excess(cache):
            return False

        family_ids = [id_ for id_ in (self.party_id, *accounts[self.party_id].housemate_ids) if id_ in accounts]
        charges = {id_: tuple(dict.fromkeys((*accounts[id_].dues, *accounts[id_].renewals))) for id_ in family_ids}
        return bool(split_family_total(self.amount or ZERO, self.party_id, charges))

    def is_excess_kept(self, cache: PayerCache) -> bool:
        """Return whether the excess becomes a credit.

        The user must choose this if the excess may be a typo, a gift or another member's dues.
        """
        excess = self.compute_excess(cache)
        if self.keeps_credit or self.is_family_total(cache):
            return True
        if not excess or self.list_owing_housemates(cache) or _is_likely_typo(self.own_amount, excess):
            return False
        return all(account.remaining != excess for account in (cache.accounts or {}).values())

    def needs_excess_confirmed(self, cache: PayerCache) -> bool:
        """Return whether to ask before keeping the excess. Beside a list of debts to tick, only a typo is feared."""
        excess = self.compute_excess(cache)
        if not excess or self.is_excess_kept(cache):
            return False

        # Saving asks whether the excess pays what the family owes.
        family_debt = sum((expected for _member, expected in self.list_owing_housemates(cache)), ZERO)
        return self.ticked is None or _is_likely_typo(self.own_amount, excess - family_debt)

    def list_unpaid_others(self, cache: PayerCache) -> list[Charge]:
        """List the payer's places, sales and dues of earlier seasons to which nothing of this payment goes."""
        if not self.amount or self.is_whole or self.ticked is not None:
            return []

        parts = self.split_own_amount(cache).parts
        debts = self.get_account(cache).dues
        paid_years = {debt.year for debt in debts if debt.is_due and debt.id in parts}
        unpaid = [debt for debt in debts if debt.id not in parts and not debt.is_only_marked]
        return [debt for debt in unpaid if not debt.is_due or any(debt.year < year for year in paid_years)]

    def list_owing_housemates(self, cache: PayerCache) -> list[tuple[PayerChoice, Decimal]]:
        """List the payer's housemates who are not paid for yet, with what is expected; a shared due counts once."""
        payer_account = self.get_account(cache)
        accounts = (payer_account, *(cache.get_account(member) for member, _part in self.others))
        seen_ids = {due.id for account in accounts for due in account.dues}

        owing = []
        for party_id in payer_account.housemate_ids:
            account = (cache.accounts or {}).get(party_id)
            if account is None or all(due.is_only_marked for due in account.dues):
                continue
            if account.expected_amount and seen_ids.isdisjoint(account.expected):
                seen_ids.update(account.expected)
                owing.append((cache.build_choice(party_id, account.name), account.expected_amount))

        together = replace(self, others=(*self.others, *owing))
        return [(member, together.get_member_account(cache, member).expected_amount) for member, _expected in owing]

    def build_command(self, cache: PayerCache, *, is_another: bool) -> RecordPayment:
        """Build the command that records the payment; the date must be set. Raises ``ValidationError``."""
        assert self.paid_on is not None
        parts = dict(self.split_own_amount(cache).parts)
        for member, part in self.others:
            for due_id, share in split_account_amount(self.get_member_account(cache, member), part).parts.items():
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
            has_typed_shares=self.has_typed_shares,
            renewals=self.ticked.compute_renewals(parts) if self.ticked else None,
            year=self.ticked.find_covered_year(parts) if self.ticked else None,
            cheques=self.cheques,
            description=self.description,
            event_id=self.part.event_id,
            activity_id=self.part.activity_id,
            receipt_path=self.receipt_path,
            keep_credit=self.is_excess_kept(cache),
            rest_category=self.category_id,
            account_id=self.account_id,
            owed=None if self.is_whole else self.get_account(cache).owed,
            is_another=is_another,
        )

    def find_payer_problem(self) -> str:
        """Return why a payer must be named, or an empty string; other income needs one only on a cheque."""
        if self.payer is not None:
            return ""
        if not self.is_whole:
            return _("Choose the member who paid.")
        return _("Enter the name on the cheque, for the deposit slip.") if self.method is PaymentMethod.CHEQUE else ""


def can_correct_in_row(line: PaymentBatchLine) -> bool:
    """Return whether the row can hold a payment, which it cannot with several categories, a class or an event."""
    incomes = [share for share in line.shares if share.category_id]
    return len(incomes) < 2 and not any(share.event_id or share.activity_id for share in incomes)


def build_correction_entry(line: PaymentBatchLine, cache: PayerCache) -> PaymentEntry:
    """Convert a recorded batch payment back into an entry, so that it can be corrected."""
    others: dict[PayerChoice, Decimal] = {}
    payer_debts: list[tuple[int, bool]] = []  # (receivable id, is a due)
    for share in line.shares:
        if not share.receivable_id:
            continue
        if share.party_id in (line.party_id, None):
            payer_debts.append((share.receivable_id, share.part.is_due))
        else:
            other = cache.build_choice(share.party_id, share.name)
            others[other] = others.get(other, ZERO) + share.part.amount

    category_id = next((share.category_id for share in line.shares if share.category_id), None)
    # A place or a sale comes first, or a due that was paid in part would take its share.
    paid_ids = [id_ for id_, is_due in payer_debts if not is_due] or [id_ for id_, _is_due in payer_debts]
    return PaymentEntry(
        method=line.method,
        paid_on=line.paid_on,
        payer=replace(cache.build_choice(line.party_id, line.name), debt_ids=tuple(paid_ids[:1])),
        payer_name=line.payer_name if line.guardian_id is None else "",
        amount=line.amount,
        number=line.cheque_number,
        bank=line.bank,
        reference=line.reference,
        others=tuple(others.items()),
        kept_until=line.kept_until,
        keeps_credit=bool(line.credit),
        category_id=category_id,
        is_whole=category_id is not None and not payer_debts,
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
