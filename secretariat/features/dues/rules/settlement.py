"""Define what a member is charged, how a payment settles it, and the dues status that results."""

from __future__ import annotations

import enum
from collections.abc import Collection, Iterable, Mapping, Sequence
from dataclasses import replace
from datetime import date, timedelta
from decimal import Decimal
from typing import Self

from secretariat.core.errors import UserError
from secretariat.core.i18n import N_
from secretariat.core.money import Currency, round_half_up
from secretariat.core.structs import Struct
from secretariat.features.dues.rules.family_offers import FamilyOffer
from secretariat.features.ledger.rules.kinds import ZERO

MIN_PAYMENT_TERM = timedelta(days=30)
"""Minimum time allowed to pay a call for dues."""

Reason = tuple[str, Mapping[str, object]]
"""An ``N_`` message and the values of its placeholders."""


class Prorata(enum.StrEnum):
    """List the ways to reduce the dues of a member who joins during the year."""

    NONE = "none"
    MONTH = "month"
    QUARTER = "quarter"
    DAY = "day"
    FROM_DATE = "from_date"  # a fixed percentage off from a date of the season


class DuesOrigin(enum.StrEnum):
    """List the ways in which a due, or the campaign that holds it, comes to exist (docs/design/money.md#enrolments)."""

    CALL = "call"
    AUTOMATIC = "automatic"  # owed without a call, in an association of persons
    UNCALLED = "payment"  # enrolled outside a call, where dues are called; such a campaign is not listed


class DuesStatus(enum.StrEnum):
    """Payment status of a member's dues on a date; computed, never stored."""

    UP_TO_DATE = "up_to_date"
    CHEQUES_HELD = "cheques_held"  # cheques kept for later cover all that is left
    PARTLY = "partly"  # paid in part, the rest not yet past its due date
    DUE = "due"  # called, not yet past its due date
    LATE = "late"
    NOT_CALLED = "not_called"
    TO_RENEW = "to_renew"  # a current member who is not enrolled, which is no debt
    NEXT_SEASON = "next_season"  # joined for a season that has not started
    EXEMPT = "exempt"  # honorary, or nothing to pay

    @property
    def is_up_to_date(self) -> bool:
        """Return whether nothing is overdue; dues called but not yet payable do not count (AG-12)."""
        return self is not DuesStatus.LATE


class OverAllocationError(UserError):
    """Raised when an allocation exceeds the balance of a due or the amount received."""


class ExpectedDueId(int):
    """Identify a due that will exist only once its member is enrolled.

    It is an ``int`` that no stored debt has, so that both kinds share the same sorts, mappings and SQL filters. Drafts
    of the payment form store that number, so it must not change. Recognise it by its type, never by its value.
    """

    __slots__ = ()
    _YEAR_FACTOR = 10_000

    @classmethod
    def for_enrolment(cls, party_id: int, year: int) -> Self:
        """Return the id of a member's due for the season that starts in ``year``."""
        return cls(-(party_id * cls._YEAR_FACTOR + year))

    @property
    def party_id(self) -> int:
        return -self // self._YEAR_FACTOR

    @property
    def year(self) -> int:
        """Return the starting year of the due's season."""
        return -self % self._YEAR_FACTOR


class Charge(Struct, frozen=True, kw_only=True):
    """Hold an uncancelled due, or another debt such as a place or a sale, with the amount paid so far."""

    id: int
    year: int  # the season's starting year
    amount: Decimal
    called_on: date
    due_on: date
    starts_on: date
    ends_on: date
    paid: Decimal = ZERO
    label: str = ""  # of the year, « 2026-2027 », or what another debt is for
    held: Decimal = ZERO  # what cheques kept for later will pay; loaded for statuses only
    was_settled: bool = False  # before the import; loaded for statuses only
    is_due: bool = True
    mark: Decimal = ZERO  # settled before the import: it is not owed, but a payment may replace it
    family_offer: FamilyOffer | None = None  # of an expected due

    def lower(self, saving: Decimal) -> Charge:
        """Return the charge with a sum off its amount. What is paid on it never exceeds that amount."""
        amount = max(self.amount - saving, ZERO)
        return replace(self, amount=amount, paid=min(self.paid, amount)) if saving else self

    @property
    def is_expected(self) -> bool:
        """Return whether the due does not exist yet, and would be created by paying it."""
        return isinstance(self.id, ExpectedDueId)

    @property
    def is_stored(self) -> bool:
        return not self.is_expected

    @property
    def year_label(self) -> str:
        return format_year_label(self.year, self.label)

    @property
    def balance(self) -> Decimal:
        return self.amount - self.paid

    @property
    def payable(self) -> Decimal:
        """Return the most that a payment can put on the debt."""
        return self.balance + self.mark

    @property
    def is_only_marked(self) -> bool:
        """Return whether nothing is owed, and the due can be paid only because it was settled before the import."""
        return self.mark > 0 and self.balance <= 0


class DuesStatusResult(Struct, frozen=True, kw_only=True):
    """Hold a member's dues status on a date, with the reason.

    ``year`` is the starting year of the deciding due's season. ``called`` and ``paid`` concern the current season;
    ``balance`` covers all those that have begun. ``reason`` is an ``N_`` message and its raw values. ``renewal`` is
    the amount expected from a current member who is not enrolled, or from her household; she may also be late for an
    earlier season.
    """

    standing: DuesStatus
    year: int | None
    called: Decimal
    paid: Decimal
    balance: Decimal
    reason: Reason
    renewal: Decimal | None = None
    is_to_renew: bool = False  # false for a new member who awaits her first call, though an amount is expected
    has_missed_renewal: bool = False  # an amount is expected and the last day to pay has passed
    coming_year: str = ""  # the label of a year called in advance, if no other due decides the status
    held: Decimal = ZERO  # the part of ``balance`` that cheques kept for later cover

    @property
    def unpaid(self) -> Decimal:
        return self.balance - self.held

    @property
    def is_up_to_date(self) -> bool:
        """Return whether the member meets statutes that require paid dues."""
        return self.standing.is_up_to_date and not self.has_missed_renewal


class PaymentSplit(Struct, frozen=True, kw_only=True):
    """Hold the split of a payment: ``parts`` by due id, and the ``rest`` kept as credit."""

    parts: Mapping[int, Decimal]
    rest: Decimal

    @property
    def shares(self) -> tuple[tuple[int | None, Decimal], ...]:
        """Return the non-zero (due id, amount) pairs of the payment; the id is None for credit."""
        return tuple((due_id, part) for due_id, part in (*self.parts.items(), (None, self.rest)) if part)


def compute_vat(net: Decimal, rate: Decimal, currency: Currency) -> Decimal:
    """Compute the rounded tax on a net amount; ``rate`` is a percentage."""
    return round_half_up(net * rate / 100, currency)


def split_payment(
    amount: Decimal,
    dues: Iterable[Charge],
    chosen: Mapping[int, Decimal] | None = None,
    first_ids: Collection[int] = (),
) -> PaymentSplit:
    """Split an amount among open dues: as ``chosen`` (amounts by due id), or else ``first_ids``, then the oldest.

    Other debts come after the dues, but any debt whose balance equals the amount has priority. Marks come last. Raises
    ``OverAllocationError`` if a chosen part exceeds what is payable, or their sum exceeds the amount.
    """
    # An invoice postpones the due date of a place or a sale, so that order would depend on when a payment is entered.
    ordered = sorted(dues, key=lambda due: (not due.is_due, due.due_on if due.is_due else due.called_on, due.id))
    open_dues = {due.id: due for due in ordered if due.payable > 0}
    if chosen is None:
        return _split_in_order(amount, open_dues.values(), first_ids)
    return _split_as_chosen(amount, open_dues, chosen)


def _split_in_order(amount: Decimal, open_dues: Collection[Charge], first_ids: Collection[int]) -> PaymentSplit:
    # The sort is stable, so ties keep the given order.
    ordered = sorted(open_dues, key=lambda due: (due.id not in first_ids, due.balance != amount))
    limits = [(due.id, due.payable) for due in ordered if _is_mark_meant(amount, due, open_dues, first_ids)]
    limits += [(due.id, due.balance) for due in ordered]
    limits += [(due.id, due.payable) for due in ordered]

    parts: dict[int, Decimal] = {}
    remaining = amount
    for due_id, limit in limits:
        if (part := min(remaining, limit - parts.get(due_id, ZERO))) > 0:
            parts[due_id] = parts.get(due_id, ZERO) + part
            remaining -= part
    return PaymentSplit(parts=parts, rest=remaining)


def _is_mark_meant(amount: Decimal, due: Charge, debts: Collection[Charge], first_ids: Collection[int]) -> bool:
    """Return whether a due's mark comes before the open debts.

    It does if it was chosen, or if it equals an amount that is more than those debts, none of which is a renewal.
    """
    if due.is_only_marked and due.id in first_ids:
        return True
    if due.mark != amount or any(debt.is_due and debt.year > due.year for debt in debts):
        return False
    return sum(debt.balance for debt in debts) < amount


def _split_as_chosen(amount: Decimal, open_dues: Mapping[int, Charge], chosen: Mapping[int, Decimal]) -> PaymentSplit:
    parts: dict[int, Decimal] = {}
    for due_id, part in chosen.items():
        if part <= 0:
            continue
        if due_id not in open_dues or part > open_dues[due_id].payable:
            raise OverAllocationError(N_("One of the chosen dues has just been paid or changed. Check the amounts."))
        parts[due_id] = part

    rest = amount - sum(parts.values(), ZERO)
    if rest < 0:
        raise OverAllocationError(N_("The allocated total exceeds the payment. Lower one of the amounts."))
    return PaymentSplit(parts=parts, rest=rest)


def apply_allocations(dues: Iterable[Charge], parts: Mapping[int, Decimal]) -> tuple[Charge, ...]:
    """Return copies of the dues with ``parts`` (amounts by due id) added to their paid totals."""
    return tuple(replace(due, paid=due.paid + parts[due.id]) if due.id in parts else due for due in dues)


def compute_dues_status(
    dues: Iterable[Charge], on: date, *, is_exempt: bool = False, settled_year: int | str | None = None
) -> DuesStatusResult:
    """Compute a member's dues status on a date, from dues whose ``paid`` runs through that date.

    Settled dues of earlier seasons may be omitted; ``settled_year`` then names the last of those seasons, by its label
    or its starting year.
    """
    all_called = sorted((due for due in dues if due.called_on <= on), key=lambda due: (due.due_on, due.id))
    # A call for a future year decides the status only if it is the member's first.
    called = [due for due in all_called if due.starts_on <= on or due.due_on < on] or all_called

    # A held cheque is no income yet, but its payer has nothing more to do, and is not late.
    # See docs/design/money.md#cheques.
    held = {due.id: min(due.held, due.balance) for due in called if due.held and due.balance > 0}
    held_total = sum(held.values(), ZERO)
    unpaid = [due for due in apply_allocations(called, held) if due.balance > 0]
    owed = sum((due.balance for due in unpaid), ZERO)
    running = [due for due in called if due.starts_on <= on <= due.ends_on]

    def build_result(status: DuesStatus, reason: Reason, year: int | None = None) -> DuesStatusResult:
        return DuesStatusResult(
            standing=status,
            year=year,
            called=sum((due.amount for due in running), ZERO),
            paid=sum((due.paid for due in running), ZERO),
            balance=owed + held_total,
            held=held_total,
            reason=reason,
        )

    late = [due for due in unpaid if due.due_on < on]
    if late:
        return build_result(DuesStatus.LATE, _build_late_reason(late), late[0].year)

    if unpaid:
        first = next((due for due in unpaid if due.paid > 0), unpaid[0])
        if first.paid > 0:
            return build_result(DuesStatus.PARTLY, (N_("partly paid: {balance} left"), {"balance": owed}), first.year)
        return build_result(DuesStatus.DUE, (N_("due on {due_on}"), {"due_on": first.due_on}), first.year)

    if held:
        year = max(due.year for due in called if due.id in held)
        return build_result(DuesStatus.CHEQUES_HELD, (N_("deferred cheques"), {}), year)

    # Nothing is owed from here on.
    if running:
        due = running[-1]
        if due.amount == 0 and not due.was_settled:
            return build_result(DuesStatus.EXEMPT, (N_("exempt from dues"), {}), due.year)
        return build_result(DuesStatus.UP_TO_DATE, (N_("{year} dues paid"), {"year": due.year_label}), due.year)

    if is_exempt:
        return build_result(DuesStatus.EXEMPT, (N_("exempt from dues"), {}))
    last_season = called[-1].year_label if called else settled_year
    if last_season is not None:
        reason = (N_("dues paid for {year}, none requested since"), {"year": str(last_season)})
        return build_result(DuesStatus.NOT_CALLED, reason)
    return build_result(DuesStatus.NOT_CALLED, (N_("no dues requested"), {}))


def compute_single_due_status(
    amount: Decimal, paid: Decimal, due_on: date, on: date, held: Decimal = ZERO
) -> DuesStatus:
    """Compute the payment status of one due on a date."""
    if paid >= amount:
        return DuesStatus.UP_TO_DATE if amount > 0 else DuesStatus.EXEMPT
    if paid + held >= amount:
        return DuesStatus.CHEQUES_HELD
    if due_on < on:
        return DuesStatus.LATE
    return DuesStatus.PARTLY if paid + held > 0 else DuesStatus.DUE


def _build_late_reason(late: Sequence[Charge]) -> Reason:
    first = late[0]
    if len({due.year for due in late}) > 1:
        return N_("dues unpaid since {year}"), {"year": first.year_label}
    balance = sum((due.balance for due in late), ZERO)
    if first.paid > 0:
        return N_("{year} dues partly paid: {balance} left"), {"year": first.year_label, "balance": balance}
    return N_("{year} dues unpaid"), {"year": first.year_label}


def format_year_label(year: int, label: str | None) -> str:
    """Return the name of a season: its label if it has one, else its starting year."""
    return label or str(year)
