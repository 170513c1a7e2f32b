"""Work out what new prices change of a due that is partly agreed, by going through its changes again.

See docs/design/money.md#enrolments.
"""

from collections.abc import Collection, Mapping, Sequence
from dataclasses import replace
from datetime import date
from decimal import Decimal
from functools import partial
from itertools import combinations

from secretariat.features.dues.models import OrderItem
from secretariat.features.dues.queries.due_stages import DueStage
from secretariat.features.dues.queries.due_states import DueState
from secretariat.features.dues.queries.season_prices import SeasonPrices
from secretariat.features.dues.rules.listed_amounts import fit_to_amount
from secretariat.features.dues.rules.pricing import Enrollee
from secretariat.features.dues.rules.shares import ShareKey
from secretariat.features.ledger.rules.kinds import ZERO
from secretariat.features.members.rules.discounts import Discount

_MAX_UNORDERED = 4  # activities that a due may have beside its orders; it bounds the search


class AgreedReplay:
    """Price each stage of a due with the ``former`` prices and the new ones, and keep what was agreed.

    Args:
        typed_on: The day of a total that was typed, and stays.
        orders: The orders whose amounts stay. Without any, ``keeps_list`` keeps what a list asked at first.
        lasting_discounts: By party id, the discounts with which members are enrolled every season.

    Attributes:
        changes: By day, how much more the due asks on that day.
        fitted: By party id, the members with the discount or the surcharge that gives what was ordered or listed.
        offset: The part of the change of its price that the due does not follow.
        stopped_changes: How much more it keeps for the activities that stopped once it was set by hand.
    """

    def __init__(
        self,
        state: DueState,
        stages: Sequence[DueStage],
        former: SeasonPrices,
        prices: SeasonPrices,
        *,
        typed_on: date | None,
        orders: Sequence[OrderItem],
        keeps_list: bool,
        lasting_discounts: Mapping[int, Discount],
    ) -> None:
        self._state = state
        self._stages = list(stages)
        self._former = former
        self._prices = prices
        self._orders = orders
        self._lasting_discounts = lasting_discounts
        self.changes: dict[date, Decimal] = {}
        self.fitted: dict[int, Enrollee] = {}
        self.offset = ZERO
        self.stopped_changes: dict[ShareKey, Decimal] = {}

        self._fitted_rank = 0 if keeps_list else None
        if orders:
            self._fitted_rank = self._place_orders()
        self._replay(None if typed_on is None else self._find_typed_rank(typed_on))

    @property
    def change(self) -> Decimal:
        """Return how much more the due asks in the end."""
        return self.changes[self._stages[-1].day]

    def refit(self, member: Enrollee) -> Enrollee:
        """Give a member what keeps her order or her listed amount. A discount that she was given since stays."""
        if self._fitted_rank is None or (fitted := self.fitted.get(member.party_id)) is None:
            return member

        (agreed,) = (other for other in self._stages[self._fitted_rank].members if other.party_id == member.party_id)
        return replace(
            member,
            discount=fitted.discount if member.discount == agreed.discount else member.discount,
            surcharge=fitted.surcharge,
            family_reduction=fitted.family_reduction,
            is_family_reduction_fixed=True,
        )

    def _replay(self, typed_rank: int | None) -> None:
        by_hand_on = min(map(self._state.find_typed_day, self._state.list_typed_lines()), default=date.max)
        gap = ZERO
        for rank, stage in enumerate(self._stages):
            if rank == self._fitted_rank:
                self._fit(rank)
            former_gap = gap
            gap = self._price_stage(rank, self._prices) - self._price_stage(rank, self._former)

            if rank == typed_rank:
                self.offset = gap
            elif stage.stopped and stage.day >= by_hand_on:
                self.offset += gap - former_gap  # an amount set by hand stays when an activity is erased
                if len(stage.stopped) == 1:
                    (key,) = stage.stopped
                    self.stopped_changes[key] = self.stopped_changes.get(key, ZERO) + former_gap - gap
            self.changes[stage.day] = gap - self.offset

    def _find_last_rank(self, day: date) -> int:
        return max((rank for rank, stage in enumerate(self._stages) if stage.day <= day), default=0)

    def _place_orders(self) -> int:
        """Return the rank of the last order's stage. Add one if that order changed no choice, but only the amount."""
        day = max(order.ordered_on for order in self._orders)
        rank = self._find_last_rank(day)
        if self._stages[rank].day >= day or all(order.has_enrolled for order in self._orders):
            return rank
        self._stages.insert(rank + 1, replace(self._stages[rank], day=day, stopped=()))
        return rank + 1

    def _find_typed_rank(self, day: date) -> int:
        """Return the rank of the stage whose total was typed on a day, before the changes that followed on that day."""
        typed_id = max(line.id for line in self._state.list_typed_lines() if self._state.find_typed_day(line) == day)
        later = [line for line in self._state.list_followed_lines() if line.noted_on == day and line.id > typed_id]
        eve_rank = max((rank for rank, stage in enumerate(self._stages) if stage.day < day), default=0)
        rank = max(self._find_last_rank(day) - len(later), eve_rank)

        # A newcomer's amount is typed in her form, before the relatives who come with her are added.
        is_newcomer = (self._stages[0].members[0].joined_on or date.min) >= day
        while is_newcomer and not self._stages[rank].is_own:
            rank -= 1
        return rank

    def _price_stage(self, rank: int, prices: SeasonPrices) -> Decimal:
        stage = self._stages[rank]
        members: Sequence[Enrollee] = stage.members
        if self._fitted_rank is not None and rank < self._fitted_rank:
            members = [_unfit(member) for member in members]
        elif prices is self._prices:
            members = [self.refit(member) for member in members]
        return _price(prices, self._charge(prices, members, stage.relatives))

    def _charge(self, prices: SeasonPrices, members: Sequence[Enrollee], others: Sequence[Enrollee]) -> list[Enrollee]:
        """Give some members the prices of their activities and the family discount, from one list of prices."""
        family = [member.reprice_activities(partial(self._price_activity, prices)) for member in (*members, *others)]
        reductions = prices.compute_family_reductions(family, {})

        charged = family[: len(members)]
        for index, member in enumerate(charged):
            if member.party_id in reductions and not member.is_family_reduction_fixed:
                charged[index] = replace(member, family_reduction=reductions[member.party_id].amount)
        return charged

    def _price_activity(self, prices: SeasonPrices, activity_id: int, charged: Decimal) -> Decimal:
        listed = self._former.activities.get(activity_id, ZERO)
        if prices.activities.get(activity_id, listed) != listed:
            return prices.activities[activity_id]
        return charged or listed

    def _fit(self, rank: int) -> None:
        """Find the discounts with which the new prices give what was ordered, plus the rest at those prices."""
        stage = self._stages[rank]
        amount = self._price_stage(rank, self._former) + self.offset

        # The import kept on top of the orders what was added by hand, and the activities that they do not name.
        if self._orders:
            by_hand = sum((line.amount for line in self._state.list_manual_lines() if line.noted_on < stage.day), ZERO)
            ordered = sum((order.amount for order in self._orders), ZERO)
            rest = self._price_stage(rank, self._former) + min(by_hand, ZERO) - ordered
            keys = self._find_unordered(rank, rest)
            amount += self._price_unordered(rank, self._prices, keys) - self._price_unordered(rank, self._former, keys)
            amount += max(by_hand - self.offset, ZERO) - max(by_hand, ZERO)

        members = self._charge(self._prices, self._list_unfitted(rank), stage.relatives)
        fitted = fit_to_amount(members, max(amount, ZERO), partial(_price, self._prices), self._prices.currency)
        self.fitted = {member.party_id: member for member in fitted}

    def _list_unfitted(self, rank: int) -> list[Enrollee]:
        """List the members of a stage with the discounts that they had until then."""
        earlier = {member.party_id: member.discount for member in self._stages[rank - 1].members} if rank else {}
        return [
            replace(_unfit(member), discount=earlier.get(member.party_id, self._lasting_discounts.get(member.party_id)))
            for member in self._stages[rank].members
        ]

    def _find_unordered(self, rank: int, amount: Decimal) -> Collection[ShareKey]:
        """Return the activities whose price is what a stage asks beyond its orders, which do not store theirs."""
        if amount <= 0:
            return ()

        keys = [
            ShareKey(member.party_id, id_) for member in self._stages[rank].members for id_ in member.charged_activities
        ]
        earlier = self._stages[rank - 1].members if rank else ()
        earlier_keys = {ShareKey(member.party_id, id_) for member in earlier for id_ in member.charged_activities}
        keys.sort(key=lambda key: key not in earlier_keys)

        choices = (chosen for count in range(_MAX_UNORDERED + 1) for chosen in combinations(keys, count))
        return min(choices, key=lambda chosen: abs(self._price_unordered(rank, self._former, chosen) - amount))

    def _price_unordered(self, rank: int, prices: SeasonPrices, keys: Collection[ShareKey]) -> Decimal:
        members = self._charge(prices, self._list_unfitted(rank), self._stages[rank].relatives)
        if rank:
            # An order finds the family discount that she had until then.
            stage = self._stages[rank - 1]
            earlier = self._charge(prices, [_unfit(member) for member in stage.members], stage.relatives)
            reductions = {member.party_id: member.family_reduction for member in earlier}
            members = [
                replace(member, family_reduction=reductions.get(member.party_id, member.family_reduction))
                for member in members
            ]

        with_keys = [_keep_activities(member, keys) for member in members]
        return _price(prices, with_keys) - _price(prices, [_keep_activities(member, ()) for member in members])


def _price(prices: SeasonPrices, members: Sequence[Enrollee]) -> Decimal:
    return prices.plan_due(members).owed


def _unfit(member: Enrollee) -> Enrollee:
    """Return a member without what only an order or a list gives."""
    return replace(member, surcharge=ZERO, is_family_reduction_fixed=False)


def _keep_activities(member: Enrollee, keys: Collection[ShareKey]) -> Enrollee:
    kept = {id_: price for id_, price in member.activities.items() if ShareKey(member.party_id, id_) in keys}
    changes = tuple(change for change in member.changes if ShareKey(member.party_id, change.activity_id) in keys)
    return replace(member, activities=kept, changes=changes)
