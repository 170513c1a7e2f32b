"""Group what the lines of an imported member list say was paid, and find the payments that they repeat."""

from __future__ import annotations

from collections import defaultdict
from collections.abc import Iterable, Sequence
from decimal import Decimal
from typing import NamedTuple

import msgspec

from secretariat.core.structs import Struct
from secretariat.features.dues.importing.understanding.dues_entries import ParsedDuesEntry
from secretariat.features.dues.importing.understanding.recorded_payments import has_other_origin
from secretariat.features.ledger.rules.kinds import ZERO
from secretariat.features.member_import.hookspecs import ListedMember
from secretariat.features.member_import.list_kinds import ListKind


class ListedClaim(NamedTuple):
    """Hold what one line says was paid."""

    member: ListedMember
    entry: ParsedDuesEntry


class ListedAccount(Struct):
    """Hold what a list says about one season's dues of a member, of a household, or of a couple on one line.

    ``price`` is what they will have been asked once the list is imported; None if that is not known.
    ``is_additional`` means that the claims add to the recorded payments of other days and cheques.
    """

    year: int  # the season's starting year
    refs: frozenset[int]
    is_household: bool
    price: Decimal | None = None
    claims: list[ListedClaim] = msgspec.field(default_factory=list)
    repeated: list[ListedClaim] = msgspec.field(default_factory=list)  # as in ``SortedClaims``
    is_additional: bool = False


def sum_account_dues(amounts: Sequence[Decimal], *, is_household: bool) -> Decimal:
    """Return the amount of an account's dues. A household that is not grouped yet has several, but owes one."""
    return max(amounts) if is_household else sum(amounts, ZERO)


def sum_claims(claims: Iterable[ListedClaim]) -> Decimal:
    return sum((claim.entry.amount or ZERO for claim in claims), ZERO)


def build_payment_key(claim: ListedClaim) -> tuple[object, ...]:
    """Return the same key for the parts of one payment."""
    member, entry = claim
    return (
        member.ref,
        entry.year,
        entry.paid_on,
        entry.means,
        entry.cheque_number,
        entry.part,
        entry.payer,
        entry.reference,
    )


def merge_payment_parts(parts: Iterable[tuple[ListedClaim, Decimal]]) -> list[tuple[ListedClaim, Decimal]]:
    """Add up the non-zero amounts that are parts of one payment, under the last of their claims."""
    claims = {}
    totals: dict[object, Decimal] = defaultdict(Decimal)
    for claim, amount in parts:
        if amount:
            key = build_payment_key(claim)
            claims[key] = claim
            totals[key] += amount
    return [(claim, totals[key]) for key, claim in claims.items()]


class SortedClaims(NamedTuple):
    """Hold the claims of an account, sorted by what they stand for."""

    distinct: list[ListedClaim]
    shared: list[ListedClaim]  # another line gives the same money for the household, or says how much « oui » was
    repeated: list[ListedClaim]  # nothing tells them from an earlier payment of their member


def sort_claims(account: ListedAccount, owed: Decimal | None, kind: ListKind) -> SortedClaims:
    """Find the claims that stand for distinct money.

    « oui » adds nothing to another claim. A member's amounts add up only if a means, a date, a cheque, a payer or a
    reference tells them apart or, in a list of payments, an amount. In a household, the amount of the rate counts
    once, unless the cheques differ.
    """
    has_amounts = any(claim.entry.amount for claim in account.claims)
    claims = SortedClaims([], [], [])
    for claim in account.claims:
        # The payments of one line are distinct.
        position = claim.member.position
        others = [other for other in claims.distinct if other.member.position != position or claim.entry.part is None]
        adds_nothing = not claim.entry.amount and (has_amounts or claims.distinct)

        if adds_nothing or (account.is_household and _repeats_household_rate(claim, others, owed)):
            claims.shared.append(claim)
        elif any(_repeats_member_payment(claim, other, kind) for other in others):
            claims.repeated.append(claim)
        else:
            claims.distinct.append(claim)
    return claims


def _repeats_member_payment(claim: ListedClaim, other: ListedClaim, kind: ListKind) -> bool:
    """Return whether nothing tells apart two claims of one member for the same activities."""
    if (claim.member.ref, claim.member.activity_columns) != (other.member.ref, other.member.activity_columns):
        return False

    entries = (claim.entry, other.entry)
    if len({entry.means for entry in entries} - {""}) > 1 or has_other_origin(*entries):
        return False
    if kind is not ListKind.PAYMENTS and not all(entry.paid_on or entry.cheque_number for entry in entries):
        return True
    return len({(entry.paid_on, entry.cheque_number, entry.amount) for entry in entries}) == 1


def _repeats_household_rate(claim: ListedClaim, others: Iterable[ListedClaim], owed: Decimal | None) -> bool:
    """Return whether a claim and another both pay all that is owed, without two different cheque numbers."""
    for other in others:
        cheque_numbers = {other.entry.cheque_number, claim.entry.cheque_number} - {""}
        if other.entry.amount == claim.entry.amount == owed and len(cheque_numbers) <= 1:
            return True
    return False
