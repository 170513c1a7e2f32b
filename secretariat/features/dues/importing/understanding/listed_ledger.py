"""Hold the recorded dues and payments with which an imported list is compared."""

from __future__ import annotations

from collections import defaultdict
from collections.abc import Collection, Iterable, Mapping
from datetime import date
from decimal import Decimal
from typing import NamedTuple

import msgspec

from secretariat.core.structs import Struct
from secretariat.features.association.rules import MembershipPeriod
from secretariat.features.dues.importing.understanding.recorded_payments import (
    CorrectedPayment,
    RecordedGift,
    RecordedPayment,
)
from secretariat.features.dues.queries.open_charges import CalledDueTotals
from secretariat.features.ledger.rules.kinds import ZERO


class TypedCredit(NamedTuple):
    """Hold what is left of the credit of one typed payment."""

    payment_id: int
    paid_on: date
    amount: Decimal


class ListedLedger(Struct, kw_only=True):
    """Hold what members owe for a season, and how much of it has ever been recorded.

    Every ``year`` is the starting year of a season. A payment is either imported from a list, or typed.

    Attributes:
        dues: The uncancelled dues by (party id, year), also for those who share a household's due.
        payment_dates: The (party id, day) of every member's payments, and of the planned deposit of her cheques.
        payment_years: By payment id, the season that it was imported for, or the earliest that it pays.
        gifts: The gifts by party id, cancelled or not.
        imported_payments: By (party id, year).
        corrections: Likewise, under the member that the list named and under the present one.
        paid_by_day: The amounts by (party id, day), then by year.
        typed_credits: By party id. The other typed amounts are by due id.
        imported_credits: What is left of the credit of imported payments, by payment id.
        lowered_by_due: What was taken off each due since it was asked.
        whole_amounts: By id, the whole amount of each payment of which ``typed_payments`` has a part.
    """

    years: Mapping[int, MembershipPeriod]
    dues: Mapping[tuple[int, int], CalledDueTotals]
    typed_by_due: Mapping[int | None, Decimal]
    typed_credits: Mapping[int, list[TypedCredit]]
    imported_credits: Mapping[int, Decimal]
    lowered_by_due: Mapping[int, Decimal]
    payment_dates: set[tuple[int, date]] = msgspec.field(default_factory=set)
    payment_years: dict[int, int] = msgspec.field(default_factory=dict)
    gifts: dict[int, list[RecordedGift]] = msgspec.field(default_factory=lambda: defaultdict(list))
    imported_payments: dict[tuple[int, int], list[RecordedPayment]] = msgspec.field(
        default_factory=lambda: defaultdict(list)
    )
    corrections: dict[tuple[int, int], list[CorrectedPayment]] = msgspec.field(default_factory=dict)
    paid_by_day: Mapping[tuple[int, date], Mapping[int, Decimal]] = msgspec.field(default_factory=dict)
    typed_payments: dict[int, list[RecordedPayment]] = msgspec.field(default_factory=lambda: defaultdict(list))
    whole_amounts: dict[int, Decimal] = msgspec.field(default_factory=dict)
    excess_by_due: dict[int, Decimal] = msgspec.field(default_factory=lambda: defaultdict(Decimal))

    def get_paid_by_year(self, party_id: int, day: date) -> Mapping[int, Decimal]:
        """Return by year what was imported for a member on a day or, failing that, what was typed for her due."""
        return self.paid_by_day.get((party_id, day), {})

    def has_payment_on(self, party_id: int, day: date) -> bool:
        """Return whether a member or the payer of her due paid on a day, or one of her cheques is planned for it."""
        return (party_id, day) in self.payment_dates or (party_id, day) in self.paid_by_day

    def list_dues(self, party_ids: Iterable[int], year: int) -> list[CalledDueTotals]:
        """Return the distinct dues of some members for a year."""
        dues = (self.dues.get((party_id, year)) for party_id in party_ids)
        return list({due.id: due for due in dues if due is not None}.values())

    def sum_imported(self, party_ids: Iterable[int], year: int) -> Decimal:
        return sum((payment.amount for payment in self.list_imported(party_ids, year)), ZERO)

    def list_imported(self, party_ids: Iterable[int], year: int) -> list[RecordedPayment]:
        return [payment for party_id in sorted(party_ids) for payment in self.imported_payments[party_id, year]]

    def list_corrections(self, party_ids: Iterable[int], year: int) -> list[CorrectedPayment]:
        """Return the corrected payments that lists gave for some members, or that are now theirs."""
        corrections = (one for party_id in sorted(party_ids) for one in self.corrections.get((party_id, year), ()))
        return list(dict.fromkeys(corrections))

    def find_larger_import(self, party_ids: Collection[int], year: int, listed: Decimal) -> RecordedPayment | None:
        """Return an imported payment above a ``listed`` total, unless its excess was refunded or went elsewhere."""
        payments = self.list_imported(party_ids, year)
        kept = [due.received for due in self.list_dues(party_ids, year)]
        kept += [self.imported_credits.get(payment.id, ZERO) for payment in payments]
        return next((payment for payment in payments if listed < payment.amount <= sum(kept, ZERO)), None)

    def list_payments(self, party_ids: Collection[int], year: int) -> list[RecordedPayment]:
        """Return the payments that were imported or typed for a year's dues."""
        return self.list_imported(party_ids, year) + self.list_typed(party_ids, year)

    def list_typed(self, party_ids: Iterable[int], year: int) -> list[RecordedPayment]:
        """Return the payments that were typed for a year's dues."""
        return [payment for due in self.list_dues(party_ids, year) for payment in self.typed_payments[due.id]]

    def list_compared_ids(self, party_ids: Collection[int], year: int) -> list[int]:
        """Return the ids of the payments that :meth:`sum_recorded` counts."""
        ids = [payment.id for payment in self.list_payments(party_ids, year)]
        return ids + [credit.payment_id for credit in self._list_credits(party_ids, year)]

    def _list_credits(self, party_ids: Iterable[int], year: int) -> list[TypedCredit]:
        period = self.years[year]
        credits = (credit for party_id in party_ids for credit in self.typed_credits.get(party_id, ()))
        return [
            credit
            for credit in credits
            if period.starts_on <= credit.paid_on <= period.ends_on or self.payment_years.get(credit.payment_id) == year
        ]

    def sum_paid_before_lowering(self, party_ids: Collection[int], year: int) -> Decimal:
        """Return the most that typed payments can have given to a year's dues before these were lowered."""
        dues = self.list_dues(party_ids, year)
        if any(due.received < due.amount for due in dues):
            return ZERO

        prices = (due.amount + self.lowered_by_due[due.id] for due in dues if due.id in self.lowered_by_due)
        typed_ids = {payment.id for payment in self.list_typed(party_ids, year)}
        return min(sum(prices, ZERO), sum((self.whole_amounts[payment_id] for payment_id in typed_ids), ZERO))

    def list_imported_ids(self, years: Collection[int]) -> list[int]:
        """Return the ids of the payments that lists brought for some years."""
        by_debtor = self.imported_payments.items()
        return [payment.id for (_party_id, year), payments in by_debtor if year in years for payment in payments]

    def sum_earlier_excess(self, party_ids: Iterable[int], year: int) -> Decimal:
        """Return what a year's dues got from payments that were typed for an earlier year."""
        return sum((self.excess_by_due[due.id] for due in self.list_dues(party_ids, year)), ZERO)

    def sum_recorded(self, party_ids: Collection[int], year: int) -> Decimal:
        """Return the money recorded for a year's dues, with its excess. Cancelled payments count as recorded."""
        typed = [self.typed_by_due.get(due.id, ZERO) for due in self.list_dues(party_ids, year)]
        typed += [credit.amount for credit in self._list_credits(party_ids, year)]
        return sum(typed, self.sum_imported(party_ids, year))
