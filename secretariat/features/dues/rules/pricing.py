"""Compute the price of enrolments: rate plus activities, then the best reduction, then late joining."""

from collections.abc import Callable, Collection, Iterable, Mapping, Sequence
from dataclasses import dataclass, field, replace
from datetime import date
from decimal import Decimal
from fractions import Fraction
from typing import Self

from secretariat.core.date_arithmetic import add_months
from secretariat.core.money import Currency, round_half_up
from secretariat.core.structs import Struct
from secretariat.features.dues.rules.class_changes import (
    ClassChange,
    compute_lowered_cost,
    find_stops,
    find_substitute_ids,
)
from secretariat.features.dues.rules.reductions import apply_discount
from secretariat.features.dues.rules.settlement import Prorata
from secretariat.features.dues.rules.shares import DueShare, ShareKey, ShareKind, build_shares, round_to_total
from secretariat.features.ledger.rules.kinds import ZERO
from secretariat.features.members.rules.discounts import Discount
from secretariat.features.members.rules.sizes import SizeMeasure

_DIVISION_PRECISION = Decimal("1e-12")


@dataclass(frozen=True, slots=True, kw_only=True)
class Enrollee:
    """Hold a member with her rate, activities and discount for one season; ``activities`` gives prices by id.

    Attributes:
        changes: The classes that she stopped, changed to or resumed, oldest first. ``activities`` has no stopped one.
        former_household_id: The family that she left during the season, which still counts for the family discount.
        family_reduction: The sum that the family discount takes off her price, before late joining.
        has_withdrawn: She left during the season without paying anything, and her whole due was given up.
        is_family_reduction_fixed: That sum comes from a list or an order, and does not follow her family.
        family_rank: Her rank among her family's enrolments, from 1. Only a plan gives it.
    """

    party_id: int
    membership_id: int
    category_id: int
    number: str = ""
    name: str = ""
    household_id: int | None = None
    is_minor: bool = False
    has_left: bool = False
    joined_on: date | None = None
    headcount: int | None = None
    turnover: int | None = None
    activities: Mapping[int, Decimal] = field(default_factory=dict)
    changes: tuple[ClassChange, ...] = ()
    discount: Discount | None = None
    surcharge: Decimal = ZERO
    born_on: date | None = None
    enrolled_on: date | None = None
    left_on: date | None = None
    has_withdrawn: bool = False
    former_household_id: int | None = None
    family_reduction: Decimal = ZERO
    is_family_reduction_fixed: bool = False
    family_rank: int = field(default=1, compare=False)

    def get_size(self, measure: SizeMeasure) -> int | None:
        return measure.pick(self.headcount, self.turnover)

    def resize(self, measure: SizeMeasure, size: int | None) -> Self:
        """Return the enrollee with another headcount or turnover."""
        return replace(self, turnover=size) if measure is SizeMeasure.TURNOVER else replace(self, headcount=size)

    @property
    def household_ids(self) -> frozenset[int]:
        """Return the families in which she counts for the family discount."""
        return frozenset(id_ for id_ in (self.household_id, self.former_household_id) if id_ is not None)

    @property
    def charged_activities(self) -> Mapping[int, Decimal]:
        """Return by id the prices of the activities that she takes or has stopped."""
        if not self.changes:
            return self.activities
        return {**{id_: stop.price for id_, stop in find_stops(self.changes).items()}, **self.activities}

    @property
    def base_activities(self) -> Mapping[int, Decimal]:
        """Return the charged activities on which discounts are computed. A stop or a change of class alters none."""
        if not self.changes:
            return self.activities
        substitute_ids = find_substitute_ids(self.changes)
        return {id_: price for id_, price in self.charged_activities.items() if id_ not in substitute_ids}

    def add_changes(self, added: Sequence[ClassChange]) -> Self:
        """Return her once she has stopped or started some classes."""
        activities = {**self.activities, **{change.activity_id: change.price for change in added}}
        stopped_ids = find_stops(added).keys()
        return replace(
            self,
            activities={id_: price for id_, price in activities.items() if id_ not in stopped_ids},
            changes=tuple(sorted((*self.changes, *added), key=lambda change: change.changed_on)),
        )

    def reprice_activities(self, find_price: Callable[[int, Decimal], Decimal]) -> Self:
        """Return her with other prices, for stopped classes too. ``find_price`` takes an activity's id and price."""
        return replace(
            self,
            activities={id_: find_price(id_, price) for id_, price in self.activities.items()},
            changes=tuple(replace(one, price=find_price(one.activity_id, one.price)) for one in self.changes),
        )


class LateJoining(Struct, frozen=True):
    """Hold the rule for those who join during a season.

    ``percent`` and ``first_on`` serve ``Prorata.FROM_DATE``. Only the day and the month of ``first_on`` count.
    """

    prorata: Prorata = Prorata.NONE
    percent: int | None = None
    first_on: date | None = None

    def compute_share(self, joined_on: date | None, starts_on: date, ends_on: date) -> Fraction:
        """Return the part of a season's price that a member pays, given its first and last days.

        Months and quarters are counted from the start of the season, not of the calendar year.
        """
        if self.prorata is Prorata.NONE or joined_on is None or joined_on <= starts_on:
            return Fraction(1)
        if joined_on > ends_on:
            return Fraction(0)

        months_elapsed = (joined_on.year - starts_on.year) * 12 + joined_on.month - starts_on.month
        if self.prorata is Prorata.MONTH:
            return Fraction(12 - months_elapsed, 12)
        if self.prorata is Prorata.QUARTER:
            return Fraction(4 - months_elapsed // 3, 4)
        if self.prorata is Prorata.DAY:
            return Fraction((ends_on - joined_on).days + 1, (ends_on - starts_on).days + 1)

        first_on = self.find_first_date(starts_on)
        if first_on is None or joined_on < first_on:
            return Fraction(1)
        return Fraction(100 - (self.percent or 0), 100)

    def find_first_date(self, starts_on: date) -> date | None:
        """Return the anniversary of ``first_on`` in the season that starts on a date, or None without one."""
        if self.first_on is None:
            return None
        years = starts_on.year - self.first_on.year
        if (self.first_on.month, self.first_on.day) < (starts_on.month, starts_on.day):
            years += 1
        return add_months(self.first_on, 12 * years)


class NeverReduced(Struct, frozen=True, kw_only=True):
    """Hold the rates and the activities of a season that discounts and late joining leave whole."""

    category_ids: frozenset[int] = frozenset()
    activity_ids: frozenset[int] = frozenset()

    def covers(self, member: Enrollee, activity_id: int | None) -> bool:
        """Return whether an activity, or the member's rate if it is None, is never reduced."""
        if activity_id is None:
            return member.category_id in self.category_ids
        return activity_id in self.activity_ids


ALL_REDUCIBLE = NeverReduced()


class PriceFormula(Struct, frozen=True, kw_only=True):
    """Hold what a price depends on besides the members: the period paid for, its rule and the currency."""

    late_joining: LateJoining
    starts_on: date
    ends_on: date
    currency: Currency
    never_reduced: NeverReduced = ALL_REDUCIBLE
    household_rate_ids: Collection[int] = ()  # the family discount leaves these rates whole

    def compute(self, rate: Decimal, enrollees: Sequence[Enrollee], reduction_percent: int | None = None) -> Decimal:
        """Return the amount of one due, rounded once, half up, to the cent or franc.

        The first enrollee holds the due, so her discount applies to the rate. ``reduction_percent`` is the scale's.
        """
        total = sum(self.compute_exact_lines(rate, enrollees, reduction_percent).values(), ZERO)
        total += sum(member.surcharge for member in enrollees)
        # Thirds that add up to half a cent must not fall just short of it.
        return round_half_up(total.quantize(_DIVISION_PRECISION), self.currency)

    def split(
        self, total: Decimal, rate: Decimal, enrollees: Sequence[Enrollee], reduction_percent: int | None = None
    ) -> tuple[DueShare, ...]:
        """Split into lines the total that :meth:`compute` gave for the same arguments."""
        holder_id = enrollees[0].party_id
        if not any(member.activities or member.changes or member.surcharge for member in enrollees):
            return (DueShare(party_id=holder_id, kind=ShareKind.RATE, amount=total),)

        exact = self.compute_exact_lines(rate, enrollees, reduction_percent)
        surcharge = sum(member.surcharge for member in enrollees)
        return build_shares(holder_id, round_to_total(exact, total - surcharge, self.currency).items(), total)

    def compute_exact_lines(
        self, rate: Decimal, enrollees: Sequence[Enrollee], reduction_percent: int | None = None
    ) -> dict[ShareKey, Decimal]:
        """Return the amounts of the rate and the activities. A sum off is spread in proportion to prices.

        They are unrounded, unless a class was stopped or changed.
        """
        parts = [
            self.late_joining.compute_share(member.joined_on, self.starts_on, self.ends_on) for member in enrollees
        ]
        lines: dict[ShareKey, Decimal] = {}
        for member, member_part in zip(enrollees, parts, strict=True):
            # A household owes its rate from the day on which its first member joined.
            holder_rate = rate if member is enrollees[0] else None
            lines.update(self._compute_member_lines(member, holder_rate, max(parts), member_part, reduction_percent))
        if any(member.changes for member in enrollees):
            return self._apply_changes(lines, enrollees)
        return lines

    def _apply_changes(
        self, exact: Mapping[ShareKey, Decimal], enrollees: Sequence[Enrollee]
    ) -> dict[ShareKey, Decimal]:
        """Lower the lines of changed classes. All are first rounded as before, so that no other moves by a cent."""
        substitutes = {
            ShareKey(member.party_id, id_) for member in enrollees for id_ in find_substitute_ids(member.changes)
        }
        base = {key: amount for key, amount in exact.items() if key not in substitutes}
        base_total = round_half_up(sum(base.values(), ZERO).quantize(_DIVISION_PRECISION), self.currency)
        lines = {key: round_half_up(amount, self.currency) for key, amount in exact.items()}
        lines |= round_to_total(base, base_total, self.currency)

        for member in enrollees:
            stopped_ids = find_stops(member.changes).keys()
            for activity_id in member.charged_activities:
                is_taken = activity_id in member.activities
                if is_taken and activity_id in stopped_ids:
                    continue  # a list that is being previewed gives it back to her

                key = ShareKey(member.party_id, activity_id)
                changes = [change for change in member.changes if change.activity_id == activity_id]
                lines[key] = compute_lowered_cost(lines[key], changes, self.currency)
                if not is_taken and not lines[key]:
                    del lines[key]
        return lines

    def _compute_member_lines(
        self,
        member: Enrollee,
        rate: Decimal | None,
        rate_part: Fraction,
        activity_part: Fraction,
        reduction_percent: int | None,
    ) -> dict[ShareKey, Decimal]:
        """Return the unrounded amounts of one member's activities, and of the ``rate`` if she holds the due.

        ``rate_part`` and ``activity_part`` are what late joining leaves to pay of each.
        """
        prices: dict[int | None, Decimal] = {} if rate is None else {None: rate}  # by activity id; None for the rate
        prices.update(sorted(member.base_activities.items()))
        reducible = {id_: price for id_, price in prices.items() if not self.never_reduced.covers(member, id_)}

        full = sum(reducible.values(), ZERO)
        reduced = apply_discount(full, reduction_percent)
        if member.discount is not None:
            reduced = min(reduced, member.discount.deduct_from(full))

        if member.family_reduction > full - reduced:
            if member.category_id in self.household_rate_ids:
                reducible.pop(None, None)
            full = sum(reducible.values(), ZERO)
            reduced = max(full - member.family_reduction, ZERO)

        lines = {}
        for activity_id, price in prices.items():
            amount = price
            if full and activity_id in reducible:
                part = rate_part if activity_id is None else activity_part
                amount = price * reduced * part.numerator / (full * part.denominator)
            lines[ShareKey(member.party_id, activity_id)] = amount

        for activity_id in sorted(member.charged_activities.keys() - prices.keys()):
            amount = member.charged_activities[activity_id]
            if not self.never_reduced.covers(member, activity_id):
                amount = _reduce_substitute(amount, full, reduced, member.discount, reduction_percent)
                amount = amount * activity_part.numerator / activity_part.denominator
            lines[ShareKey(member.party_id, activity_id)] = amount
        return lines


def _reduce_substitute(
    price: Decimal, full: Decimal, reduced: Decimal, discount: Discount | None, reduction_percent: int | None
) -> Decimal:
    """Return the price of a class taken in place of another, with the discount that took ``full`` to ``reduced``."""
    # A sum off counts in the same proportion as on the class that was left, but never for more than itself.
    amounts = [price - (full - reduced) * min(price, full) / full] if full else []
    amounts.append(apply_discount(price, reduction_percent))
    if discount is not None and discount.percent is not None:
        amounts.append(discount.deduct_from(price))
    return min(amounts)


def put_holder_first(enrollees: Iterable[Enrollee], holder_id: int | None = None) -> tuple[Enrollee, ...]:
    """Sort those who share a due. Its holder is the current member who enrolled first, then the eldest.

    ``holder_id`` names the holder of an existing due, who stays unless she has left.
    """

    def rank(member: Enrollee) -> tuple[bool, bool, date, date, int]:
        enrolled_on = member.enrolled_on or date.min
        born_on = member.born_on or date.min
        return member.has_left, member.party_id != holder_id, enrolled_on, born_on, member.membership_id

    return tuple(sorted(enrollees, key=rank))
