"""Work out, without writing, the dues that the members of an imported list will have for one season."""

from collections.abc import Hashable, Iterable, Mapping, Sequence
from dataclasses import replace
from decimal import Decimal
from functools import partial

import msgspec

from secretariat.core.errors import UserError
from secretariat.core.structs import Struct
from secretariat.features.dues.importing.understanding.known_dues import KnownDues
from secretariat.features.dues.queries.due_states import DueState, compute_new_total
from secretariat.features.dues.queries.season_prices import SeasonPrices
from secretariat.features.dues.rules.listed_amounts import (
    PriceFunction,
    fit_to_amount,
    fit_to_own_amounts,
    remove_discounts,
)
from secretariat.features.dues.rules.pricing import Enrollee, put_holder_first
from secretariat.features.ledger.rules.kinds import ZERO
from secretariat.features.member_import.hookspecs import ListedMember, NewPrices
from secretariat.features.member_import.member_refs import is_saved_ref, is_unsaved_ref
from secretariat.features.member_import.rows import RateAnswer
from secretariat.features.members.rules.age import AGE_OF_MAJORITY, is_younger_than
from secretariat.features.members.rules.members import State
from secretariat.features.members.rules.sizes import SizeMeasure


class ListedDue(Struct, eq=False):
    """Hold one due as an import would leave it.

    The ``party_id`` of each member is a reference (see ``member_refs``). A new rate or activity has a negative id.

    Attributes:
        states: The dues that its members have now.
        is_edited: The list changes the rate, activities, discount or household of one of them, or adds one.
        has_known_edit: It does so for somebody who is already in the file.
        total: What it will amount to; None, with a ``problem``, if it has no price.
        listed_price: The price that the list imposes by its amounts.
        is_listed_in_full: The list gives the amount before the line's own discount.
    """

    members: list[Enrollee] = msgspec.field(default_factory=list)
    states: list[DueState] = msgspec.field(default_factory=list)
    is_edited: bool = False
    has_known_edit: bool = False
    total: Decimal | None = None
    problem: str = ""
    listed_price: Decimal | None = None
    is_listed_in_full: bool = False

    @property
    def refs(self) -> list[int]:
        return [member.party_id for member in self.members]

    @property
    def before(self) -> Decimal:
        return sum((state.total for state in self.states), ZERO)

    @property
    def settled(self) -> Decimal:
        """Return what is marked as settled before the import, which is part of neither ``before`` nor ``total``."""
        return sum((state.settled for state in self.states), ZERO)

    @property
    def needs_approval(self) -> bool:
        return self.total != self.before and any(state.is_protected for state in self.states)

    @property
    def only_adds_new_members(self) -> bool:
        """Return whether the list leaves what was charged as it is, and adds new people at the usual prices."""
        is_one_due = len(self.states) == 1 and any(map(is_unsaved_ref, self.refs))
        return is_one_due and not self.has_known_edit and self.listed_price is None


def _build_provisional_id(index: int) -> int:
    """Return an id for a rate, an activity or a household that the import will create. No stored one is negative."""
    return -1 - index


def _is_same_but_for_household(member: Enrollee, before: Enrollee) -> bool:
    return replace(member, household_id=before.household_id) == before


def compute_price(prices: SeasonPrices, state: DueState | None, members: Sequence[Enrollee]) -> Decimal:
    """Return the price of members, holder first; their due keeps the price of its rate if that does not change."""
    if state is not None and state.due.category_id == members[0].category_id:
        return prices.plan_due(members, charged=state.due).owed
    return prices.plan_due(members).owed


class ListedSeason:
    """Apply the lines of a list to a season's records and enrolments; ``dues`` is the result, by reference.

    ``lists_enrolments`` says that the lines are the season's enrolments, and not its payments.
    """

    def __init__(
        self,
        known: KnownDues,
        year: int,
        lines: Mapping[int, ListedMember],
        new_prices: NewPrices,
        *,
        lists_enrolments: bool = False,
    ) -> None:
        season = known.get_season(year)
        self.terms = season.prices.terms
        self.lines = lines
        self.prices = season.prices
        self.enrolled = season.enrolled
        self._states = season.states
        self._find_category = known.find_category
        self._is_priced_by_list = known.is_priced_by_list
        self.new_rate_ids: dict[str, int] = {}
        self.activity_ids = {name: id_ for id_, name in known.activity_names.items()}
        self._assume_prices(new_prices)

        self.dues: dict[int, ListedDue] = {}
        self._new_household_ids = {
            ref: _build_provisional_id(line.position) for line in lines.values() for ref in line.new_household
        }
        self._group({**season.members, **self._build_joiners(season.members, season.record_activity_ids)})
        if self.prices.family_discount is not None:
            self._plan_family_reductions()

        for due in self.list_dues(lines):
            # One line may stand for a household's new due, but not where each pupil has her own classes.
            if due.states or (lists_enrolments and any(member.activities for member in due.members)):
                due.members = [
                    member for member in due.members if member.party_id in lines or member.party_id in self.enrolled
                ]
            self._price(due)

    def list_dues(self, refs: Iterable[int]) -> list[ListedDue]:
        """Return the distinct dues of some members. Those who cannot be enrolled have none."""
        return list(dict.fromkeys(self.dues[ref] for ref in refs if ref in self.dues))

    def is_shared_by(self, due: ListedDue, refs: Iterable[int]) -> bool:
        """Return whether a due is that of all these members, or would be if they enrolled."""
        return all(self.dues.get(ref) is due for ref in refs)

    def _assume_prices(self, new_prices: NewPrices) -> None:
        """Add to ``prices`` the rates and activities that the import will create, under provisional ids."""
        for rate in new_prices.rates:
            category_id, _name = self._find_category(rate.name)
            if category_id and self._is_priced_by_list:  # known members already have this category
                self.new_rate_ids[rate.name] = category_id
            self._assume_rate(rate)
        for index, activity in enumerate(new_prices.activities):
            activity_id = self.activity_ids.setdefault(activity.name, _build_provisional_id(index))
            self.prices.activities[activity_id] = activity.amount or ZERO

    def _assume_rate(self, rate: RateAnswer) -> int:
        rate_id = self.new_rate_ids.setdefault(rate.name, _build_provisional_id(len(self.new_rate_ids)))
        self.prices.assume_rate(rate_id, rate.name, rate.amount, is_per_household=rate.is_per_household)
        return rate_id

    def _find_or_assume_rate_id(self, name: str) -> int:
        if name in self.new_rate_ids:
            return self.new_rate_ids[name]
        category_id, _name = self._find_category(name)
        return category_id or self._assume_rate(RateAnswer(name=name))

    def _build_joiners(
        self, members: Mapping[int, Enrollee], activity_ids: Mapping[int, set[int]]
    ) -> dict[int, Enrollee]:
        """Build by reference the members whom the list adds or makes active, with their records' ``activity_ids``."""
        joiners = {}
        last_id = max((member.membership_id for member in members.values()), default=0)
        for ref, line in self.lines.items():
            state = line.values.get("state", State.ACTIVE if is_unsaved_ref(ref) else None)
            joined_on = line.values.get("joined_on")
            if ref in members or state is not State.ACTIVE or self.terms.is_closed:
                continue
            if joined_on is None or joined_on <= self.terms.ends_on:
                joiners[ref] = Enrollee(
                    party_id=ref,
                    # Rank her after the stored members and in the list's order, for the choice of a due's holder.
                    membership_id=last_id + 1 + line.position,
                    category_id=self._find_or_assume_rate_id(line.former_rate),
                    activities=self.prices.price_activities(activity_ids.get(ref, ())),
                    name=line.name,
                    is_minor=is_younger_than(AGE_OF_MAJORITY, line.values.get("born_on"), self.terms.today),
                    joined_on=joined_on,
                    born_on=line.values.get("born_on"),
                    enrolled_on=self.terms.get_enrolment_date(joined_on),
                )
        return joiners

    def _price_named_activities(self, names: Iterable[str]) -> dict[int, Decimal]:
        """Return by id the prices of activities, without those that are unknown or not offered in the season."""
        return self.prices.price_activities(self.activity_ids[name] for name in names if name in self.activity_ids)

    def _apply_line(self, member: Enrollee, line: ListedMember) -> Enrollee:
        if rate := line.values.get("category"):
            member = replace(member, category_id=self._find_or_assume_rate_id(rate))
        for measure in SizeMeasure:
            if measure in line.values and member.party_id not in self.enrolled:
                member = member.resize(measure, line.values[measure])
        if line.activities is not None:
            prices = self._price_named_activities(line.activities)
            member = replace(member, activities={id_: member.activities.get(id_, prices[id_]) for id_ in prices})
        if line.discount is not None and line.discount.applies_to(self.terms.year):
            member = replace(member, discount=line.discount)
        return member

    def _group(self, stored: Mapping[int, Enrollee]) -> None:
        """Fill ``dues``. Those who share a due go on sharing it unless their rate or their household changes."""
        by_key: dict[Hashable, ListedDue] = {}
        for ref, before in stored.items():
            member = before
            if line := self.lines.get(ref):
                if ref not in self.enrolled and line.values.get("state", State.ACTIVE) is not State.ACTIVE:
                    continue
                member = self._apply_line(member, line)
            if ref in self._new_household_ids and member.category_id in self.prices.household_rate_ids:
                member = replace(member, household_id=self._new_household_ids[ref])

            state = self._states.get(ref)
            key = self.prices.get_sharing_key(member)
            if state is not None and key == self.prices.get_sharing_key(before):
                key = self.prices.get_sharing_key(state.enrollees[0])

            due = by_key.setdefault(key, ListedDue())
            due.members.append(member)
            if member != before or (line is not None and ref not in self.enrolled):
                due.is_edited = True
                is_own_change = ref not in self.enrolled or not _is_same_but_for_household(member, before)
                if is_saved_ref(ref) and is_own_change:
                    due.has_known_edit = True
            if state is not None and state not in due.states:
                due.states.append(state)
            self.dues[ref] = due

    def _plan_family_reductions(self) -> None:
        """Give the family discount to those whom the list enrols, unless it gives their family discounts of its own."""
        members = [
            replace(member, household_id=self._new_household_ids.get(member.party_id, member.household_id))
            for due in self.list_dues(self.dues)
            for member in due.members
            if member.party_id in self.lines or member.party_id in self.enrolled
        ]
        charged = {party_id: state.due for party_id, state in self._states.items()}
        reductions = self.prices.compute_family_reductions(members, charged)

        discounted_refs = {ref for ref, line in self.lines.items() if line.has_discount}
        stated_ids = {member.household_id for member in members if member.party_id in discounted_refs} - {None}
        for member in members:
            if member.party_id not in self.enrolled and member.party_id in reductions:
                is_stated = member.household_id in stated_ids
                amount = ZERO if is_stated else reductions[member.party_id].amount
                due = self.dues[member.party_id]
                index = due.refs.index(member.party_id)
                due.members[index] = replace(
                    due.members[index], family_reduction=amount, is_family_reduction_fixed=is_stated
                )

    def _price(self, due: ListedDue) -> None:
        holder_id = None
        has_joiners = not self.enrolled.keys() >= set(due.refs)
        if due.states and (due.states[0].is_protected or not has_joiners):
            holder_id = due.states[0].due.party_id
        due.members = list(put_holder_first(due.members, holder_id))
        if due.states:
            due.total = due.before
            if not due.is_edited:
                return

        try:
            self._update_total(due)
        except UserError as problem:
            due.problem = str(problem)

    def _build_price_function(self, due: ListedDue) -> PriceFunction:
        return partial(compute_price, self.prices, next(iter(due.states), None))

    def _update_total(self, due: ListedDue) -> None:
        due.total = self._build_price_function(due)(due.members)
        if due.states:
            due.total = compute_new_total(due.states[0], due.total - due.states[0].price, self.prices.currency)

    def reconcile_amounts(self, due: ListedDue, amounts: Mapping[int, Sequence[Decimal]]) -> Decimal | None:
        """Return what the list asks for a due, given its amounts by reference; None if the prices explain them.

        Sets the due's ``is_listed_in_full`` if they explain them only without the lines' own discounts.
        """
        listed = [amount for ref in due.refs for amount in amounts.get(ref, ())]
        total = due.total
        if total is None or due.problem or not listed:
            return None

        price = self._build_price_function(due)

        # A household's amount is either spread over its lines or repeated on each.
        readings = [sum(listed, ZERO)]
        if len(set(listed) - {ZERO}) == 1:
            readings.append(max(listed))

        # The prices explain the total with or without tax, and that of the listed members alone.
        explained = {total, price(due.members), *(total - state.tax for state in due.states)}
        present = [member for member in due.members if member.party_id in amounts]
        explained.add(sum((price([member]) for member in present), ZERO))
        if absent := [member for member in due.members if member.party_id not in amounts]:
            explained |= {price(present), total - price(absent)}
        if explained.intersection(readings):
            return None

        has_own_discount = any(self.lines[member.party_id].has_discount for member in present)
        if has_own_discount and price(remove_discounts(due.members)) in readings:
            due.is_listed_in_full = True
            return None
        return min(readings, key=lambda amount: abs(amount - total))

    def impose_amount(self, due: ListedDue, amount: Decimal, parts: Mapping[int, Decimal] | None = None) -> None:
        """Give a due's members the discount or the surcharge with which it comes to an amount, before any tax.

        ``parts`` gives by reference the amounts of their own lines, which show whose discount it is.
        """
        price = self._build_price_function(due)
        added_by_hand = sum((state.total + state.settled - state.tax - state.price for state in due.states), ZERO)
        due.listed_price = max(amount - added_by_hand, ZERO)
        if parts and sum(parts.values(), ZERO) == due.listed_price:
            due.members = fit_to_own_amounts(due.members, parts, price, self.prices.currency)
        due.members = fit_to_amount(due.members, due.listed_price, price, self.prices.currency)
        self._update_total(due)
