"""Read what each line of a list of orders buys: a rate, activities, or nothing new.

See docs/design/imports.md#online-orders.
"""

from collections.abc import Collection, Mapping, Sequence
from datetime import date

from secretariat.core.i18n import _, screen_language
from secretariat.core.locale_formatting import format_list
from secretariat.core.questions import ActionQuestion, chooses_alternative
from secretariat.core.text_normalization import name_key
from secretariat.features.dues.importing.understanding.dues_entries import ParsedDuesEntry
from secretariat.features.dues.importing.understanding.list_context import ListImportContext
from secretariat.features.dues.importing.understanding.order_lines import (
    OrderListLines,
    is_couple_partner,
    is_same_money,
)
from secretariat.features.dues.importing.understanding.ordered_enrolments import SeasonPurchases
from secretariat.features.dues.importing.understanding.purchase_matching import PurchaseMatcher
from secretariat.features.dues.models import OrderItem
from secretariat.features.dues.rules.purchases import Purchase, PurchaseKind, contradicts, is_deposit_or_balance
from secretariat.features.ledger.rules.kinds import ZERO
from secretariat.features.member_import.hookspecs import ListedMember, OrderedChoice
from secretariat.features.member_import.rate_keys import build_rate_key
from secretariat.features.member_import.rate_matching import RateMatcher

_NOBODY_REF = 0  # for an item without a party; no line of a list has this reference


class OrderPurchaseReader:
    """Implement ``ListedOrders``, and keep the purchases that :meth:`read_choices` finds.

    Attributes:
        purchases: The known and the new purchases of the list's season.
        by_position: The purchase of each new line.
        known_items: The stored item of each purchase that was imported before.
        duplicate_positions: The lines that seem to order the same thing again.
    """

    def __init__(self, context: ListImportContext, order_lines: OrderListLines) -> None:
        self._context = context
        self._lines = order_lines
        self._known = order_lines.known
        self.purchases = SeasonPurchases(later_refs=set(self._known.later_ids))
        self.by_position: dict[int, Purchase] = {}
        self.known_items: dict[Purchase, OrderItem] = {}
        self.duplicate_positions: set[int] = set()
        self._paid_at_desk: dict[int, Purchase] = {}  # by party id

    def is_erased(self, name: str, cells: Sequence[str]) -> bool:
        # The erased name is kept nowhere, so her line is the one that names none of the order's other members.
        others = self._known.surviving_names.get(self._lines.columns.get_cell(cells, "order"))
        return others is not None and name_key(name) not in (name_key(other) for other in others)

    def read_choices(
        self, lines: Sequence[ListedMember], rates: RateMatcher, activities: RateMatcher | None
    ) -> dict[int, OrderedChoice]:
        purchases = self.purchases
        self._read_known_purchases(rates)
        new = {}
        for line in lines:
            reference = self._lines.get_reference(line)
            if not (reference and self._lines.is_known(reference, line)):
                new[line.position] = self._read_purchase(line, rates, activities)

        may_create = self._context.source.may_set_amounts
        matcher = PurchaseMatcher(
            rates, activities, self._context.known.rate_amounts, new.values(), may_create=may_create
        )
        enrolled = self._known.enrolled_activities
        self._settle_paid_memberships(lines, rates, enrolled)
        for ref, new_purchases in purchases.new.items():
            matcher.match(new_purchases, purchases.known[ref], enrolled.get(ref, []))

        choices = {}
        for line in lines:
            purchase = new.get(line.position)
            if purchase is None:
                choices[line.position] = OrderedChoice()
            else:
                choices[line.position] = self._build_choice(line, purchase, rates)
        return choices

    def find_earlier_joining(self, party_id: int) -> date | None:
        """Return the date of a member's first new order if it may replace her later joining date; else None."""
        first_on = min((purchase.ordered_on for purchase in self.purchases.new.get(party_id, ())), default=date.max)
        return first_on if first_on < self._known.joining_dates.get(party_id, date.min) else None

    def find_reordering_ids(self) -> set[int]:
        """Return the members who ordered classes last season, and are enrolled at most by paying a new order."""
        return {id_ for id_, paid_ids in self._known.former_pupils.items() if paid_ids <= self.purchases.payment_ids}

    def _read_known_purchases(self, rates: RateMatcher) -> None:
        purchases = self.purchases
        for item in self._lines.list_season_items():
            ref = item.party_id or _NOBODY_REF
            purchase = Purchase(
                listed_rate=item.rate,
                name=rates.find_name(item.rate) or item.rate or self._known.enrolled_rates.get(ref, ""),
                ordered_on=item.ordered_on,
                price=item.amount if item.price is None else item.price,
                total=item.amount,
                kind=PurchaseKind.ACTIVITY if item.is_activity else PurchaseKind.RATE,
            )
            purchases.known[ref].append(purchase)
            self.known_items[purchase] = item
            if item.is_full_price:
                purchases.full_price_keys.add(build_rate_key(item.rate))

    def _read_purchase(self, line: ListedMember, rates: RateMatcher, activities: RateMatcher | None) -> Purchase:
        """Read a new line and, if it sets a due of the list's season, file it under its member."""
        columns = self._lines.columns
        entry = self._lines.read_entry(line.cells)
        rate = line.values.get("category", "")
        purchase = Purchase(
            listed_rate=rate or columns.get_cell(line.cells, "rate"),
            name=rates.find_name(rate) or rate,
            ordered_on=(entry.paid_on if entry else None) or self._context.today,
            price=columns.read_amount(line.cells, "price") or ZERO,
            total=columns.read_total(line.cells) or ZERO,
        )

        if activities is not None:
            options = columns.read_options(line.cells).items()
            purchase.options = {
                activities.resolve(name, asks=True, price=price): price or ZERO for name, price in options
            }
            purchase.declined = frozenset(activities.find_name(name) or name for name in columns.option_names)
        self.by_position[line.position] = purchase

        if entry is not None and entry.year == self._context.year and not is_couple_partner(line):
            self._file_purchase(line, entry, purchase)
        return purchase

    def _file_purchase(self, line: ListedMember, entry: ParsedDuesEntry, purchase: Purchase) -> None:
        if self._lines.is_new_money(line) and self._lines.may_be_renewal(line, entry):
            return
        purchases = self.purchases
        purchases.new[line.ref].append(purchase)

        # A due whose payment was typed may have been corrected by hand since.
        recorded = [
            paid for paid in self._known.unlinked.get(line.ref, ()) if paid.payment.reference not in self._known.orders
        ]
        if self._lines.is_new_money(line) and any(is_same_money(paid, entry) for paid in recorded):
            return
        if self._context.source.records_payments:
            purchases.payment_ids.update(
                payment.id for payment in self._lines.stored[self._lines.get_reference(line)].payments
            )
            if self._context.is_club:
                purchases.trusted_refs.add(line.ref)

        # A membership that was paid at the desk counts like an earlier order.
        rate = self._known.enrolled_rates.get(line.ref, "")
        price = self._context.known.rate_amounts.get(rate)
        typed = sum(paid.amount for paid in recorded if paid.year == entry.year and paid.payment.cancelled_on is None)
        if price and typed >= price and not purchases.known[line.ref]:
            known = Purchase(listed_rate="", name=rate, ordered_on=date.min, price=price, total=price)
            purchases.known[line.ref].append(known)
            self._paid_at_desk[line.ref] = known

    def _settle_paid_memberships(
        self, lines: Sequence[ListedMember], rates: RateMatcher, enrolled: Mapping[int, Collection[str]]
    ) -> None:
        """Ask whether orders replace the memberships paid at the desk that they contradict, or add to them."""
        names = {}
        for line in lines:
            paid = self._paid_at_desk.get(line.ref)
            purchase = self.by_position.get(line.position)
            if paid is None or purchase is None or purchase not in self.purchases.new[line.ref]:
                continue
            is_known_rate = rates.find_name(purchase.listed_rate) in rates.names
            if is_known_rate and contradicts(purchase, paid, enrolled.get(line.ref, ())):
                names[line.ref] = line.name

        if names and _ask_to_follow_orders(list(names.values()), self._context.period.label):
            for ref in names:
                self.purchases.known[ref].remove(self._paid_at_desk[ref])

    def _build_choice(self, line: ListedMember, purchase: Purchase, rates: RateMatcher) -> OrderedChoice:
        member_purchases = [*self.purchases.known[line.ref], *self.purchases.new[line.ref]]
        is_duplicate = purchase.kind is PurchaseKind.REPEAT and not is_deposit_or_balance(purchase.listed_rate)
        if is_duplicate and any(other is not purchase and other.price == purchase.price for other in member_purchases):
            self.duplicate_positions.add(line.position)

        is_rate = purchase.kind is PurchaseKind.RATE
        if line.ref in self.purchases.later_refs:
            if is_rate and purchase.name:
                purchase.name = rates.resolve(purchase.listed_rate, asks=self._context.is_club, price=purchase.price)
            return OrderedChoice(is_duplicate=is_duplicate)

        if self.purchases.new[line.ref] and purchase not in member_purchases:
            return OrderedChoice()  # her order of another season
        return OrderedChoice(
            sets_rate=is_rate,
            activities=frozenset(purchase.activities),
            declined=purchase.declined,
            is_duplicate=is_duplicate,
        )


@screen_language()
def _ask_to_follow_orders(names: Sequence[str], season: str) -> bool:
    """Ask whether the orders of some members who have paid a season replace their enrolments."""
    question = ActionQuestion(
        title=_("Do these orders replace an enrolment?"),
        text=_(
            "A payment for {season} is already recorded for {names}, but the order gives another rate, price or choice "
            "of activities. Does it replace the enrolment, or is it a further purchase?",
            season=season,
            names=format_list(names),
        ),
        proposed=_("Keep the enrolment"),
        alternative=_("Follow the order"),
        has_default=False,
    )
    return chooses_alternative(question)
