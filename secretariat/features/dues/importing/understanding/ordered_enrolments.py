"""Give a season's enrolments the rates, activities and amounts that were ordered online.

See docs/design/imports.md#online-orders.
"""

from collections import defaultdict
from collections.abc import Mapping, Sequence
from dataclasses import replace
from datetime import date
from decimal import Decimal

import msgspec

from secretariat.core.i18n import _
from secretariat.core.structs import Struct
from secretariat.features.dues.importing.understanding.known_dues import KnownDues
from secretariat.features.dues.importing.understanding.listed_enrolments import ListedEnrolments
from secretariat.features.dues.importing.understanding.listed_season import ListedDue, ListedSeason, compute_price
from secretariat.features.dues.rules.pricing import Enrollee
from secretariat.features.dues.rules.purchases import Purchase, PurchaseKind, is_free_price
from secretariat.features.ledger.models import ReceivableAdjustment
from secretariat.features.ledger.rules.kinds import ZERO, AdjustmentKind
from secretariat.features.member_import.hookspecs import ListedMember, NewPrices
from secretariat.features.member_import.rate_keys import build_rate_key
from secretariat.features.member_import.rows import DepositQuestion, ImportAnswers


class SeasonPurchases(Struct):
    """Hold by a member's reference what she ordered for one season: in this list (``new``), and before (``known``).

    Attributes:
        trusted_refs: Those whose due follows their order even if it was called or paid.
        later_refs: Those who are enrolled for a later season, which is the one that their record describes.
        reordering_refs: Those who ordered classes for an earlier season, and have chosen none for this one.
        full_price_keys: The keys of the rates that an earlier import was told are no deposits.
        payment_ids: The payments that the list of payments has made for the new orders.
    """

    new: dict[int, list[Purchase]] = msgspec.field(default_factory=lambda: defaultdict(list))
    known: dict[int, list[Purchase]] = msgspec.field(default_factory=lambda: defaultdict(list))
    trusted_refs: set[int] = msgspec.field(default_factory=set)
    later_refs: set[int] = msgspec.field(default_factory=set)
    reordering_refs: set[int] = msgspec.field(default_factory=set)
    full_price_keys: set[str] = msgspec.field(default_factory=set)
    payment_ids: set[int] = msgspec.field(default_factory=set)

    def list_new(self, due: ListedDue) -> list[Purchase]:
        return [purchase for ref in due.refs for purchase in self.new.get(ref, ())]

    def list_known(self, due: ListedDue) -> list[Purchase]:
        return [purchase for ref in due.refs for purchase in self.known.get(ref, ())]


class OrderedSeason(ListedSeason):
    """Apply orders to the enrolments of a season, whatever the members' records hold by now."""

    def __init__(
        self,
        known: KnownDues,
        year: int,
        lines: Mapping[int, ListedMember],
        new_prices: NewPrices,
        purchases: SeasonPurchases,
        joining_dates: Mapping[int, date],
    ) -> None:
        self._joining_dates = joining_dates  # those that the orders move back
        self._purchases = purchases
        super().__init__(known, year, lines, new_prices)

    def _apply_line(self, member: Enrollee, line: ListedMember) -> Enrollee:
        purchases = self._purchases.new.get(line.ref)
        if not purchases:
            return super()._apply_line(member, line)

        if line.ref in self._joining_dates and line.ref not in self.enrolled:
            member = replace(member, joined_on=self._joining_dates[line.ref])

        activities = dict(member.activities) if line.ref in self.enrolled else {}
        member = super()._apply_line(member, line)
        if line.ref not in self.enrolled and line.ref not in self._purchases.later_refs:
            activities = dict(member.activities)
        if line.ref in self._purchases.reordering_refs:
            activities = {}  # last season's classes are owed only if she orders them again

        declined_ids = {self.activity_ids.get(name) for purchase in purchases for name in purchase.declined}
        activities = {id_: price for id_, price in activities.items() if id_ not in declined_ids}
        for purchase in purchases:
            if purchase.kind is PurchaseKind.RATE and purchase.name:
                member = replace(member, category_id=self._find_or_assume_rate_id(purchase.name))
            activities |= self._price_named_activities(purchase.activities)
        return replace(member, activities=activities)


class OrderedEnrolments(ListedEnrolments):
    """Make each due come to what was ordered, plus what the orders do not mention."""

    def __init__(self, season: ListedSeason, purchases: SeasonPurchases, answers: ImportAnswers) -> None:
        self.purchases = purchases
        self._full_prices = {build_rate_key(rate): answer for rate, answer in answers.full_prices.items()}
        self.activity_amounts: dict[Purchase, Decimal] = {}
        self.codes: dict[ListedDue, list[ReceivableAdjustment]] = defaultdict(list)
        self.questions: dict[str, DepositQuestion] = {}
        super().__init__(season, {}, answers)

    def _plan(self, due: ListedDue) -> None:
        if self._can_price(due):
            self._set_aside_codes(due)
            self.season.impose_amount(due, self._price_orders(due))
        super()._plan(due)

    def _drops_classes(self, due: ListedDue, *, is_amount_explained: bool) -> bool:
        return False  # an order says what is owed

    def _set_aside_codes(self, due: ListedDue) -> None:
        """Leave out the discounts that the payments of these orders brought, since this list says whose they are."""
        payment_ids = self.purchases.payment_ids
        for state in due.states:
            codes = [line for line in state.lines if line.payment_id in payment_ids and not line.is_replacement]
            state.lines = [line for line in state.lines if line not in codes]
            due.total = (due.total or ZERO) - sum(line.amount for line in codes)
            self.codes[due] += codes

    def _get_current_total(self, due: ListedDue) -> Decimal:
        return due.before + sum(line.amount for line in self.codes[due])

    def _can_price(self, due: ListedDue) -> bool:
        if due.total is None or due.problem or any(state.tax for state in due.states):
            return False
        # The amount of a couple, or of a household that is only proposed, is not that of any one of them.
        lines = [self.season.lines[ref] for ref in due.refs if self.purchases.new.get(ref)]
        return bool(lines) and all(line.rate_sharers | line.couple <= set(due.refs) for line in lines)

    def _is_approved(self, due: ListedDue) -> bool:
        is_trusted = not self.purchases.trusted_refs.isdisjoint(due.refs)
        return super()._is_approved(due) or (is_trusted and not any(state.is_invoiced for state in due.states))

    def get_change_date(self, due: ListedDue) -> date | None:
        return min((purchase.ordered_on for purchase in self.purchases.list_new(due)), default=None)

    def _price(self, due: ListedDue, members: Sequence[Enrollee]) -> Decimal:
        return compute_price(self.season.prices, next(iter(due.states), None), members)

    def _price_orders(self, due: ListedDue) -> Decimal:
        """Return what a due must come to. Its members' activities take the prices of their orders meanwhile."""
        new = self.purchases.list_new(due)
        known = self.purchases.list_known(due)
        counted = [purchase for purchase in new if purchase.kind is not PurchaseKind.REPEAT]

        # A form may sell the rate and the activities under one name, at their total.
        is_only_rate = len(counted) == 1 and not known and counted[0].kind is PurchaseKind.RATE
        if is_only_rate and counted[0].price + sum(counted[0].options.values()) == (due.total or ZERO) + due.settled:
            return counted[0].total

        amount = self._compute_unmentioned(due) + self._compute_rate(due)
        for index, member in enumerate(due.members):
            for purchase in self.purchases.new.get(member.party_id, ()):
                if purchase.kind is PurchaseKind.ACTIVITY:
                    amount += self._price_activity(due, index, purchase)
                elif purchase.kind is PurchaseKind.RATE:
                    amount += purchase.total - purchase.price
                else:
                    amount += sum(purchase.options.values())
        return amount

    def _is_rate_new(self, due: ListedDue) -> bool:
        """Return whether the list brings the first order of a due's rate."""
        rates = [purchase for purchase in self.purchases.list_new(due) if purchase.kind is PurchaseKind.RATE]
        was_ordered = any(purchase.kind is PurchaseKind.RATE for purchase in self.purchases.list_known(due))
        return bool(rates) and not was_ordered

    def _compute_unmentioned(self, due: ListedDue) -> Decimal:
        """Return what a due asks apart from the new orders."""
        if any(purchase.displaced for purchase in self.purchases.list_new(due)):
            return due.before + due.settled

        members = []
        for member in due.members:
            purchases = self.purchases.new.get(member.party_id, ())
            ids = {self.season.activity_ids.get(name) for purchase in purchases for name in purchase.activities}
            others = {id_: price for id_, price in member.activities.items() if id_ not in ids}
            members.append(replace(member, activities=others))

        by_hand = sum((state.total + state.settled - state.price for state in due.states), ZERO)
        if not self._is_rate_new(due):
            return self._price(due, members) + by_hand

        rate = self._price(due, [replace(member, activities={}, changes=()) for member in members])
        return self._price(due, members) - rate + max(by_hand, ZERO)

    def _compute_rate(self, due: ListedDue) -> Decimal:
        """Return what the new orders make owed for the rate, before their promotion codes."""
        rates = [purchase for purchase in self.purchases.list_new(due) if purchase.kind is PurchaseKind.RATE]
        if not rates:
            return ZERO

        ordered = sum((purchase.price for purchase in rates), ZERO)
        usual = self._price(due, [replace(member, activities={}, changes=(), surcharge=ZERO) for member in due.members])
        if self._is_rate_new(due):
            waived = sum(line.amount for state in due.states for line in state.lines if _is_waiver(line))
            return self._choose_amount(rates[0], ordered, usual + waived)

        # A housemate has ordered the household's rate, perhaps in part.
        before = sum(other.price for other in self.purchases.list_known(due) if other.kind is PurchaseKind.RATE)
        return max(ordered - max(usual - before, ZERO), ZERO)

    def _price_activity(self, due: ListedDue, index: int, purchase: Purchase) -> Decimal:
        """Give the activity of a due's member the price of its order, and return what that line makes owed."""
        member = due.members[index]
        activity_id = self.season.activity_ids.get(purchase.name)
        amount = purchase.total

        if activity_id is not None and activity_id in member.activities:
            # The discount that an earlier order left is not one on this class.
            priced_member = replace(member, discount=None) if self.purchases.list_known(due) else member
            alone = replace(priced_member, activities={activity_id: member.activities[activity_id]}, changes=())
            usual = self._price(due, [alone]) - self._price(due, [replace(alone, activities={})])
            amount += self._choose_amount(purchase, purchase.price, usual) - purchase.price

            price = max(amount - sum(purchase.options.values()), ZERO)
            if price != usual:
                due.members[index] = replace(member, activities={**member.activities, activity_id: price})

        self.activity_amounts[purchase] = amount
        return amount

    def _choose_amount(self, purchase: Purchase, ordered: Decimal, usual: Decimal) -> Decimal:
        """Return the amount ordered, or the usual one if that was only a deposit; add the question to ``questions``."""
        key = build_rate_key(purchase.listed_rate)
        if ordered >= usual or key in self.purchases.full_price_keys:
            return ordered

        is_free = is_free_price(purchase.listed_rate) or is_free_price(purchase.name)
        is_full_price = self._full_prices.get(key, is_free or None)
        text = _(
            "{name}: {after} instead of {before}",
            name=purchase.listed_rate or _("Rate"),
            after=self._format(ordered),
            before=self._format(usual),
        )
        question = DepositQuestion(rate=purchase.listed_rate, text=text, is_full_price=is_full_price)
        self.questions.setdefault(key, question)
        return ordered if is_full_price else usual


def _is_waiver(line: ReceivableAdjustment) -> bool:
    return line.amount < 0 and not (line.is_automatic or line.payment_id or line.kind is AdjustmentKind.SETTLED)
