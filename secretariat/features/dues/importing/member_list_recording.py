"""Record the payments and the exemptions of an imported member list, once its members are enrolled."""

from __future__ import annotations

from collections.abc import Iterable, Mapping, Sequence
from dataclasses import replace
from datetime import date
from decimal import Decimal
from uuid import uuid4

from secretariat.core.errors import UserError
from secretariat.core.i18n import _
from secretariat.db.unit_of_work import WriteUnit
from secretariat.features.dues.commands import RecordPayment
from secretariat.features.dues.importing.member_list_ledger import load_listed_ledger
from secretariat.features.dues.importing.understanding.claims import (
    ListedAccount,
    ListedClaim,
    build_payment_key,
    merge_payment_parts,
    sum_account_dues,
)
from secretariat.features.dues.importing.understanding.dues_entries import ParsedDuesEntry
from secretariat.features.dues.importing.understanding.list_context import ListImportContext
from secretariat.features.dues.importing.understanding.payment_comparison import (
    list_new_amounts,
)
from secretariat.features.dues.models import DATED_OPERATION_SUFFIX, GIFT_OPERATION_MARK, LIST_OPERATION_PREFIX, Due
from secretariat.features.dues.queries.open_charges import CalledDueTotals
from secretariat.features.dues.service.bulk_payments import insert_payments
from secretariat.features.dues.service.collection import waive_due
from secretariat.features.ledger.named_means import get_means_account_id
from secretariat.features.ledger.rules.kinds import ZERO, CategoryKey, PaymentMethod
from secretariat.features.member_import.member_refs import resolve_ref


class ListedPaymentWriter:
    """Compare a list again with the dues as they are now, and write what is new.

    Args:
        new_ids: The party ids of the members just created, by reference.
        reasons: Why some members got no due, by party id.

    Attributes:
        unrecorded: Why some lines could not be recorded, by position.
        credit: What the payments leave beyond the dues.
        has_locked_dates: Whether a payment was moved out of the locked period.
        amounts: What was recorded of each payment, by (position, entry).
    """

    def __init__(
        self,
        unit: WriteUnit,
        context: ListImportContext,
        new_ids: Mapping[int, int],
        reasons: Mapping[int, str],
        file_name: str,
    ) -> None:
        self._unit = unit
        self._context = context
        self._new_ids = new_ids
        self._reasons = reasons
        self._file_name = file_name
        self._ledger = load_listed_ledger(unit.session, context.years)
        self._balances = {due.id: max(due.amount + due.mark - due.received, ZERO) for due in self._ledger.dues.values()}
        self.unrecorded: dict[int, str] = {}
        self.credit = ZERO
        self.has_locked_dates = False
        self.amounts: dict[tuple[int, ParsedDuesEntry], Decimal] = {}

    def waive_dues(self, exemptions: Iterable[ListedClaim]) -> None:
        """Waive the dues of those whom the list exempts."""
        for member, entry in exemptions:
            party_id = resolve_ref(member.ref, self._new_ids)
            due = self._ledger.dues.get((party_id, entry.year))
            if due is None:
                self.unrecorded[member.position] = self._reasons.get(party_id, "")
                continue

            try:
                reason = _("Exempt according to the list “{file}”", file=self._file_name)
                waive_due(self._unit, self._unit.get(Due, due.id), reason)
            except UserError as error:  # the due was invoiced
                self.unrecorded[member.position] = str(error)

    def record_payments(
        self,
        accounts: Iterable[ListedAccount],
        gifts: Iterable[tuple[ListedClaim, Decimal]],
        dates: Mapping[int, date],
        *,
        keeps_unpriced: bool,
    ) -> int:
        """Record the new payments and return their number. A gift is part of the payment that it came with.

        Args:
            dates: The date of those for which the list gives none, by starting year of their season.
            keeps_unpriced: Whether the payment of members without a due is recorded, as a credit.
        """
        commands = []
        gifts_left = {build_payment_key(claim): (claim, amount) for claim, amount in merge_payment_parts(gifts)}
        for account in accounts:
            party_ids = [resolve_ref(ref, self._new_ids) for ref in sorted(account.refs)]
            if dues := self._ledger.list_dues(party_ids, account.year):
                account.price = sum_account_dues([due.amount for due in dues], is_household=account.is_household)
            elif not keeps_unpriced:
                reason = self._reasons.get(party_ids[0], "")
                self.unrecorded |= {claim.member.position: reason for claim in account.claims}
                continue

            amounts = list_new_amounts(self._context, account, party_ids, self._ledger)
            self.amounts |= {(claim.member.position, claim.entry): amount for claim, amount in amounts}
            for claim, amount in merge_payment_parts(amounts):
                allocation = self._allocate(account, party_ids, claim, amount)
                gift = ZERO
                # What a payment leaves over is either all credit or all gift.
                if sum(allocation.values(), ZERO) == amount and build_payment_key(claim) in gifts_left:
                    _claim, gift = gifts_left.pop(build_payment_key(claim))
                commands.append(self._build_command(claim, amount, gift, allocation, dates[account.year]))

        for claim, gift in gifts_left.values():
            if claim.entry.amount != ZERO:  # the number is that of the payment of the dues
                claim = claim._replace(entry=replace(claim.entry, cheque_number=""))
            commands.append(self._build_command(claim, ZERO, gift, {}, dates[claim.entry.year]))

        return len(insert_payments(self._unit, commands, self._context.today)) if commands else 0

    def _allocate(
        self, account: ListedAccount, party_ids: Sequence[int], claim: ListedClaim, amount: Decimal
    ) -> dict[int, Decimal]:
        """Take a payment off the balances of its dues, and return what it pays by due id."""
        payer_id = resolve_ref(claim.member.ref, self._new_ids)
        debtor_ids = [payer_id] if account.is_household else [payer_id, *party_ids]
        allocation = _take_from_balances(amount, self._ledger.list_dues(debtor_ids, account.year), self._balances)
        self.credit += amount - sum(allocation.values(), ZERO)
        return allocation

    def _build_command(
        self, claim: ListedClaim, amount: Decimal, gift: Decimal, allocation: Mapping[int, Decimal], paid_on: date
    ) -> RecordPayment:
        """Return the command of a payment of dues and a gift, after adding its means if that is new."""
        entry = claim.entry
        paid_on = min(entry.received_on or paid_on, self._context.today)
        self.has_locked_dates |= paid_on < self._context.known.open_on
        means_id = get_means_account_id(self._unit, entry.other_means, may_add=entry.is_in_voucher_column)
        return RecordPayment(
            party_id=resolve_ref(claim.member.ref, self._new_ids),
            operation=_build_operation_key(entry, has_gift=bool(gift)),
            paid_on=max(paid_on, self._context.known.open_on),
            deposit_from=entry.planned_on if entry.is_held else None,
            amount=amount + gift,
            method=PaymentMethod.VOUCHER if means_id else entry.method,
            account_id=means_id,
            cheque_number=entry.cheque_number,
            payer_name=entry.payer,
            reference=entry.reference,
            note=_("From the list “{file}”", file=self._file_name),
            allocation=allocation,
            keep_credit=not gift,
            rest_category=CategoryKey.GIFTS if gift else None,
        )


def _take_from_balances(
    amount: Decimal, dues: Iterable[CalledDueTotals], balances: dict[int, Decimal]
) -> dict[int, Decimal]:
    """Return by due id what an amount pays on dues, in their order, and deduct it from ``balances``."""
    allocation = {}
    rest = amount
    for due in dues:
        if part := min(rest, balances[due.id]):
            allocation[due.id] = part
            balances[due.id] -= part
            rest -= part
    return allocation


def _build_operation_key(entry: ParsedDuesEntry, *, has_gift: bool) -> str:
    """Build the unique key that marks a payment as imported for a season, and says whether the list dated it."""
    suffix = DATED_OPERATION_SUFFIX if entry.paid_on else ""
    mark = GIFT_OPERATION_MARK if has_gift else ""
    return f"{LIST_OPERATION_PREFIX}{entry.year}:{uuid4().hex}{mark}{suffix}"
