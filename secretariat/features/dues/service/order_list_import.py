"""Preview the orders in HelloAsso's list of members, and hand the new ones to ``OrderRecorder`` (decision 080)."""

from collections import defaultdict
from collections.abc import Collection, Iterable, Mapping, Sequence
from dataclasses import replace
from datetime import date
from decimal import Decimal
from functools import cached_property

from sqlalchemy import func, select
from sqlalchemy.orm import Session

from secretariat.core.i18n import _, ngettext, pgettext
from secretariat.core.locale_formatting import format_list, format_money, format_short_date
from secretariat.core.member_kind import MemberKind
from secretariat.core.text_normalization import name_key
from secretariat.db.unit_of_work import WriteUnit
from secretariat.features.association.queries import load_currency, load_member_kind
from secretariat.features.association.rules import MembershipPeriod
from secretariat.features.dues.importing.payment_columns import DuesColumns, ParsedDuesEntry
from secretariat.features.dues.models import Enrolment, EnrolmentActivity, OrderItem
from secretariat.features.dues.queries.joining_dates import may_have_joined_earlier
from secretariat.features.dues.queries.online_orders import (
    OnlineOrder,
    UnlinkedPayment,
    load_orders,
    load_unlinked_payments,
)
from secretariat.features.dues.queries.rates import load_season
from secretariat.features.dues.queries.season_prices import load_season_terms
from secretariat.features.dues.rows.enrolment_plans import SeasonTerms
from secretariat.features.dues.rules.purchases import Purchase, PurchaseKind, is_deposit_or_balance
from secretariat.features.dues.service.member_list_dues import ListedSeason
from secretariat.features.dues.service.member_list_enrolments import ListedEnrolments
from secretariat.features.dues.service.member_list_payment_import import DuesPaymentImporter, ListedClaim
from secretariat.features.dues.service.online_orders import OrderRecorder, is_imported_payment
from secretariat.features.dues.service.order_enrolments import OrderedEnrolments, OrderedSeason, SeasonPurchases
from secretariat.features.dues.service.order_purchases import PurchaseMatcher
from secretariat.features.dues.service.order_seasons import list_late_seasons, move_to_season, pass_on_rates
from secretariat.features.dues.service.promotion_codes import withdraw_promotion_codes
from secretariat.features.ledger.models import Refund
from secretariat.features.ledger.rules.kinds import ZERO, PaymentMethod
from secretariat.features.member_import.club_columns import build_rate_key
from secretariat.features.member_import.hookspecs import ListedDuesSource, ListedMember, ListedOrders, OrderedChoice
from secretariat.features.member_import.order_columns import OrderColumns
from secretariat.features.member_import.rate_matching import RateMatcher
from secretariat.features.member_import.rows import ListedPaymentsSummary, ListedSeasonSummary
from secretariat.features.members.fields.cell_parsers import parse_cancelled_status
from secretariat.features.members.models import Activity, Category, Erasure, Membership, Party
from secretariat.features.members.rules.members import State
from secretariat.formats.statements import bank_keywords


class OrderListImporter(DuesPaymentImporter):
    """Import a member list whose payments are known by the reference of their order, not by each year's total."""

    def __init__(self, session: Session, source: ListedDuesSource, columns: OrderColumns) -> None:
        self._late_seasons = _list_late_seasons(session, source, columns)
        answers = replace(source.answers, has_lasting_discounts=False)  # a promotion code holds for one season
        if answers.year is None and self._late_seasons and self._late_seasons[0].ends_on < source.today:
            answers = replace(answers, year=self._late_seasons[0].year)
        super().__init__(session, replace(source, answers=answers))

        self._order_columns = columns
        self._amount_column = columns.positions["price"]
        self._rows: dict[str, list[Sequence[str]]] = defaultdict(list)
        for row in source.table.rows:
            if reference := columns.get_cell(row.cells, "order"):
                self._rows[reference].append(row.cells)
        stored = load_orders(session)
        self._stored = {reference: stored.get(reference) or OnlineOrder(reference) for reference in self._rows}
        known = [order for order in stored.values() if order.items or order.reference in self._rows]
        self._unlinked = load_unlinked_payments(session, known)
        self._claimed: dict[tuple[int, int], Decimal] = defaultdict(Decimal)  # by (payment id, member)
        self._listed: dict[str, OnlineOrder] = {}
        self._renewing_refs: set[int] = set()
        self._refunded_item_ids: set[int] = set()

        self._all_orders = stored
        self._purchases = SeasonPurchases()
        self._by_position: dict[int, Purchase] = {}
        self._known_items: dict[Purchase, OrderItem] = {}
        self._duplicate_positions: set[int] = set()
        self._ordered: OrderedEnrolments | None = None

        # The lines of an order that changes season are read like new ones, but bring no money.
        self._misplaced: dict[str, list[OrderItem]] = {}
        self._moved: dict[OrderItem, bool] = {}  # whether each enrols its member for the new season
        if source.answers.year is not None and source.records_payments:
            self._find_misplaced_orders()

    @cached_property
    def columns(self) -> frozenset[int]:
        return self._order_columns.money_positions

    @property
    def has_order_changes(self) -> bool:
        return bool(self._source.records_payments and (self._listed or self._refunded_item_ids or self._moved))

    @property
    def _tells_of_payments(self) -> bool:
        return True

    @property
    def _keeps_unpriced_payments(self) -> bool:
        return True

    @property
    def orders(self) -> ListedOrders:
        return self

    def _get_reference(self, line: ListedMember) -> str:
        return self._order_columns.get_cell(line.cells, "order")

    def is_erased(self, name: str, cells: Sequence[str]) -> bool:
        order = self._stored.get(self._order_columns.get_cell(cells, "order"))
        party_ids = {item.party_id for item in order.items if item.party_id} if order else set()
        if not party_ids or party_ids.isdisjoint(self._erased_ids):
            return False

        # The erased name is kept nowhere, so her line is the one that names none of the order's other members.
        others = self._session.scalars(select(Party.name).where(Party.id.in_(party_ids)))
        return name_key(name) not in map(name_key, others)

    @cached_property
    def _erased_ids(self) -> set[int | None]:
        return set(self._session.scalars(select(Erasure.party_id)))

    def _find_misplaced_orders(self) -> None:
        """Find the known orders of another season, if the whole list can be for the one that the user named."""
        year = self._period.year
        entries = filter(None, (self._read_entry(cells) for rows in self._rows.values() for cells in rows))
        if any(entry.year != year or (entry.paid_on or date.min) > self._period.ends_on for entry in entries):
            return

        refunded_ids = set(self._session.scalars(select(Refund.payment_id)))
        placed = {(item.party_id, item.rate) for item in self._list_season_items()}
        for reference, order in self._stored.items():
            items = [item for item in order.items if item.year not in (None, year)]
            is_refunded = any(payment.ending or payment.id in refunded_ids for payment in order.payments)
            is_typed = not all(is_imported_payment(order, payment) for payment in order.payments)
            is_renewed = any((item.party_id, item.rate) in placed for item in items)
            if items and not (is_refunded or is_typed or is_renewed):
                self._misplaced[reference] = items

    def _list_season_items(self) -> list[OrderItem]:
        """List the stored items of the season, without those that are refunded here or in this list."""
        columns = self._order_columns
        items = []
        for order in self._all_orders.values():
            rows = self._rows.get(order.reference, ())
            refunded = [cells for cells in rows if bank_keywords.is_refunded(columns.get_cell(cells, "status"))]
            amounts = {columns.read_total(cells) for cells in rows if cells not in refunded}
            for item in order.items:
                is_refunded = item.is_refunded or (refunded and item.amount not in amounts)
                if item.year == self._period.year and not is_refunded:
                    items.append(item)
        return items

    def read_choices(
        self, lines: Sequence[ListedMember], rates: RateMatcher, activities: RateMatcher | None
    ) -> dict[int, OrderedChoice]:
        purchases = self._purchases
        self._load_known_purchases(rates)
        new = {}
        for line in lines:
            if not (self._get_reference(line) and self._is_known(self._get_reference(line), line)):
                new[line.position] = self._read_purchase(line, rates, activities)

        may_create = self._source.may_set_amounts
        matcher = PurchaseMatcher(rates, activities, self.rate_amounts, new.values(), may_create=may_create)
        enrolled = self._load_enrolled_activities()
        for ref, own in purchases.new.items():
            matcher.match(own, purchases.known[ref], enrolled.get(ref, []))

        choices = {}
        for line in lines:
            purchase = new.get(line.position)
            if purchase is None:
                choices[line.position] = OrderedChoice()
            else:
                choices[line.position] = self._build_choice(line, purchase, rates)
        return choices

    def find_earlier_joining(self, party_id: int) -> date | None:
        first_on = min((purchase.ordered_on for purchase in self._purchases.new.get(party_id, ())), default=date.max)
        return first_on if first_on < self._ordered_joining_dates.get(party_id, date.min) else None

    @cached_property
    def _ordered_joining_dates(self) -> dict[int, date]:
        """Load by party id the joining dates of an order or of mere entry, for the members who have never left."""
        unbroken = select(Membership.party_id).group_by(Membership.party_id).having(func.count() == 1).correlate(None)
        query = select(Membership.party_id, OrderItem.ordered_on).join(
            OrderItem, OrderItem.party_id == Membership.party_id
        )
        query = query.where(Membership.joined_on == OrderItem.ordered_on, Membership.state == State.ACTIVE)
        dates = dict(self._session.execute(query.where(Membership.party_id.in_(unbroken))).all())

        if self._period.ends_on < self._today:
            terms = load_season_terms(self._session, self._today, self._period.year)
            entered = select(Membership.party_id, Membership.joined_on).where(
                Membership.state == State.ACTIVE, may_have_joined_earlier(self._session, terms)
            )
            dates |= {party_id: day for party_id, day in self._session.execute(entered) if day}
        return dates

    def _load_known_purchases(self, rates: RateMatcher) -> None:
        purchases = self._purchases
        if self._period.ends_on < self._today:
            later = select(Enrolment.party_id).where(Enrolment.year > self._period.year)
            purchases.later_refs.update(self._session.scalars(later))

        for item in self._list_season_items():
            ref = item.party_id or 0
            purchase = Purchase(
                listed_rate=item.rate,
                name=rates.find_name(item.rate) or item.rate or self._enrolled_rates.get(ref, ""),
                ordered_on=item.ordered_on,
                price=item.amount if item.price is None else item.price,
                total=item.amount,
                kind=PurchaseKind.ACTIVITY if item.is_activity else PurchaseKind.RATE,
            )
            purchases.known[ref].append(purchase)
            self._known_items[purchase] = item
            if item.is_full_price:
                purchases.full_price_keys.add(build_rate_key(item.rate))

    @cached_property
    def _enrolled_rates(self) -> dict[int, str]:
        """Load by party id the rate of those who are enrolled for the season."""
        query = select(Enrolment.party_id, Category.name).join(Category, Category.id == Enrolment.category_id)
        return dict(self._session.execute(query.where(Enrolment.year == self._period.year)).all())

    def _load_enrolled_activities(self) -> dict[int, list[str]]:
        """Load by party id the names of the activities that are taken in the season."""
        query = select(Enrolment.party_id, Activity.name).join_from(Enrolment, EnrolmentActivity).join(Activity)
        query = query.where(Enrolment.year == self._period.year).order_by(Activity.position, Activity.id)

        names: dict[int, list[str]] = {}
        for party_id, name in self._session.execute(query):
            names.setdefault(party_id, []).append(name)
        return names

    def _read_purchase(self, line: ListedMember, rates: RateMatcher, activities: RateMatcher | None) -> Purchase:
        """Read a new line and, if it sets a due of the list's season, file it under its member."""
        columns = self._order_columns
        entry = self._read_entry(line.cells)
        rate = line.values.get("category", "")
        purchase = Purchase(
            listed_rate=rate or columns.get_cell(line.cells, "rate"),
            name=rates.find_name(rate) or rate,
            ordered_on=(entry.paid_on if entry else None) or self._today,
            price=columns.read_amount(line.cells, "price") or ZERO,
            total=columns.read_total(line.cells) or ZERO,
        )
        if activities is not None:
            options = columns.read_options(line.cells).items()
            purchase.options = {
                activities.resolve(name, asks=True, price=price): price or ZERO for name, price in options
            }
            purchase.declined = frozenset(activities.find_name(name) or name for name in columns.option_names)
        self._by_position[line.position] = purchase

        is_partner = bool(line.couple) and line.ref != min(line.couple, key=abs)
        if entry is not None and entry.year == self._period.year and not is_partner:
            self._file_purchase(line, entry, purchase)
        return purchase

    def _file_purchase(self, line: ListedMember, entry: ParsedDuesEntry, purchase: Purchase) -> None:
        if self._is_new_money(line) and self._may_be_renewal(line, entry):
            return
        purchases = self._purchases
        purchases.new[line.ref].append(purchase)

        # A due whose payment was typed may have been corrected by hand since.
        recorded = [paid for paid in self._unlinked.get(line.ref, ()) if paid.payment.reference not in self._all_orders]
        if self._is_new_money(line) and any(_is_same_money(paid, entry) for paid in recorded):
            return
        if self._source.records_payments:
            purchases.payment_ids.update(payment.id for payment in self._stored[self._get_reference(line)].payments)
            if self._is_club:
                purchases.trusted_refs.add(line.ref)

        # A membership that was paid at the desk counts like an earlier order.
        rate = self._enrolled_rates.get(line.ref, "")
        price = self.rate_amounts.get(rate)
        typed = sum(paid.amount for paid in recorded if paid.year == entry.year and paid.payment.cancelled_on is None)
        if price and typed >= price and not purchases.known[line.ref]:
            known = Purchase(listed_rate="", name=rate, ordered_on=date.min, price=price, total=price)
            purchases.known[line.ref].append(known)

    def _build_choice(self, line: ListedMember, purchase: Purchase, rates: RateMatcher) -> OrderedChoice:
        own = [*self._purchases.known[line.ref], *self._purchases.new[line.ref]]
        is_duplicate = purchase.kind is PurchaseKind.REPEAT and not is_deposit_or_balance(purchase.listed_rate)
        if is_duplicate and any(other is not purchase and other.price == purchase.price for other in own):
            self._duplicate_positions.add(line.position)

        is_rate = purchase.kind is PurchaseKind.RATE
        if line.ref in self._purchases.later_refs:
            if is_rate and purchase.name:
                purchase.name = rates.resolve(purchase.listed_rate, asks=self._is_club, price=purchase.price)
            return OrderedChoice(is_duplicate=is_duplicate)

        if self._purchases.new[line.ref] and purchase not in own:
            return OrderedChoice()  # her order of another season
        return OrderedChoice(
            sets_rate=is_rate,
            activities=frozenset(purchase.activities),
            declined=purchase.declined,
            is_duplicate=is_duplicate,
        )

    def _build_season(self, terms: SeasonTerms, lines: Mapping[int, ListedMember]) -> ListedSeason:
        if terms.year != self._period.year or not self._source.may_set_amounts:
            return super()._build_season(terms, lines)

        lines = dict(lines)
        joining_dates = {}
        for ref, line in lines.items():
            if joined_on := self.find_earlier_joining(ref):
                joining_dates[ref] = joined_on
                lines[ref] = line._replace(values={**line.values, "state": State.ACTIVE, "joined_on": joined_on})
        self._purchases.reordering_refs = self._load_reordering_ids()
        return OrderedSeason(self._session, terms, lines, self._new_prices, self._purchases, joining_dates)

    def _load_reordering_ids(self) -> set[int]:
        """Load the members who ordered classes last season, and are enrolled at most by the payment of a new order."""
        has_class = OrderItem.is_activity | (OrderItem.amount > OrderItem.price)
        is_enrolled = (Enrolment.party_id == OrderItem.party_id) & (Enrolment.year == self._period.year)
        query = select(OrderItem.party_id, Enrolment).outerjoin(Enrolment, is_enrolled)

        party_ids = set()
        for party_id, enrolment in self._session.execute(
            query.where(OrderItem.year == self._period.year - 1, has_class)
        ):
            if enrolment is None or (enrolment.is_from_payment and enrolment.payment_id in self._purchases.payment_ids):
                party_ids.add(party_id or 0)
        return party_ids

    def _plan_enrolments(self, season: ListedSeason, amounts: Mapping[int, Sequence[Decimal]]) -> ListedEnrolments:
        if not self._source.may_set_amounts:
            return super()._plan_enrolments(season, amounts)
        self._ordered = OrderedEnrolments(season, self._purchases, self._answers)
        return self._ordered

    def read_price(self, cells: Sequence[str]) -> Decimal | None:
        return self._order_columns.read_total(cells)

    def _is_for_season(self, line: ListedMember, amount: Decimal) -> bool:
        """Return False, since a line is only a part of a due. ``OrderedEnrolments`` adds them up."""
        return False

    def _list_renewing_refs(self) -> Collection[int]:
        """Leave out the orders of earlier seasons, which an export may hold too."""
        return self._renewing_refs

    def _read_entry(self, cells: Sequence[str]) -> ParsedDuesEntry | None:
        """Return the payment on a line, or None if its reference, status, date, amount or method is not understood."""
        columns = self._order_columns
        status = columns.get_cell(cells, "status")
        is_offline = bank_keywords.is_offline(status)
        if not columns.get_cell(cells, "order") or (
            status and not (is_offline or bank_keywords.is_booked_status(status))
        ):
            return None
        amount = columns.read_total(cells)
        if amount is None or amount != round(amount, self._currency.decimals):
            return None
        method = columns.get_cell(cells, "method")
        if not amount or not (is_offline or "method" in columns.positions):
            method = "en ligne"
        return self._columns.parse_order(
            columns.get_cell(cells, "day"), method, columns.get_cell(cells, "rate"), amount
        )

    def _is_known(self, reference: str, member: ListedMember) -> bool:
        """Return whether a line was imported before, even if it was then taken for somebody else's."""
        if any(item.party_id == member.ref for item in self._misplaced.get(reference, ())):
            return False
        if any(item.party_id in (member.ref, *member.couple) for item in self._stored[reference].items):
            return True
        return 0 < self._count_valid_lines(reference) <= self._count_known_lines(reference)

    def _count_known_lines(self, reference: str) -> int:
        return sum(item.year is not None and not item.is_refunded for item in self._stored[reference].items)

    def _count_valid_lines(self, reference: str) -> int:
        columns = self._order_columns
        return sum(
            not (columns.is_gift_line(cells) or parse_cancelled_status(columns.get_cell(cells, "status")))
            for cells in self._rows[reference]
        )

    def _may_be_renewal(self, member: ListedMember, entry: ParsedDuesEntry) -> bool:
        """Return whether a member who has paid the season orders again near its end, and no season was named."""
        due = self._ledger.dues.get((member.ref, entry.year))
        if self._answers.year is not None or due is None or due.received < due.amount:
            return False
        return bool(self._list_season_choices())

    def _compare_payments(self, lines: Iterable[ListedMember]) -> None:
        members: dict[str, list[ListedMember]] = defaultdict(list)
        for member in lines:
            # Both people of a couple carry the line's one amount.
            if not member.couple or member.ref == min(member.couple, key=abs):
                members[self._order_columns.get_cell(member.cells, "order")].append(member)
        for reference, listed in members.items():
            for member in listed:
                self._compare_line(reference, member)
        for account in self._accounts.values():
            dues = self._ledger.list_dues(account.refs, account.year)
            amounts = (claim.entry.amount or ZERO for claim in account.claims if self._is_new_money(claim.member))
            self._warn_of_credit(account, dues, sum(amounts, ZERO))
        for reference in self._rows:
            self._compare_gift(reference, members[reference])
            self._compare_refunds(reference, members[reference])
        if self._source.records_payments is not False:
            self._add_notes(members)

    def _is_new_money(self, member: ListedMember) -> bool:
        reference = self._get_reference(member)
        return not (self._stored[reference].matches or reference in self._misplaced)

    def _compare_line(self, reference: str, member: ListedMember) -> None:
        used = self._used_columns[member.position]
        entry = self._read_entry(member.cells)
        if reference and self._is_known(reference, member):
            self._known_count += 1
            used += self.columns
            return
        if entry is None or entry.year == self._period.year:
            self._renewing_refs.update((member.ref, *member.couple))
        if entry is None:
            used.clear()
            warning = _(
                "The status, date, amount or means of payment of this order is not understood. Enter its payment."
            )
            self._leave_out(member, warning)
            return
        is_new_money = self._is_new_money(member)
        if is_new_money and (recorded := self._find_recorded(member, entry)):
            item = self._add_purchase(member, entry)
            item.year = recorded.year or entry.year
            item.payment_id = recorded.payment.id
            self._known_count += 1
        elif not self._can_take(member, entry.year):
            self._leave_out(member, _("This order is not imported, because its season is closed or has no dues."))
            return
        elif is_new_money and self._may_be_renewal(member, entry):
            self._leave_out(
                member, _("This season is already paid. Choose the season of the list to import this order.")
            )
            return
        elif any(item.party_id == member.ref for item in self._misplaced.get(reference, ())):
            self._plan_move(member, entry)
        else:
            self._add_claim(member, entry)
            self._add_purchase(member, entry)
            if member.position in self._duplicate_positions:
                warning = _("{name} seems to have ordered this twice. Check whether an order must be refunded.")
                self._warnings[member.position].append(warning.format(name=member.name))
            if not (is_new_money or self._stored[reference].waiting_lines):
                self._known_count += 1
            elif entry.amount:
                label = pgettext("column", "Dues {year}", year=self._years[entry.year].label)
                dues = self._ledger.list_dues([member.ref], entry.year)
                self._new.append((ListedClaim(member, entry), entry.amount))
                self._payments[member.position].append(self._describe_payment(label, entry, entry.amount, dues))
        used += self.columns

    def _plan_move(self, member: ListedMember, entry: ParsedDuesEntry) -> None:
        items = [item for item in self._misplaced[self._get_reference(member)] if item.party_id == member.ref]
        former = load_season(self._session, items[0].year or entry.year).label
        warnings = self._warnings[member.position]
        if member.ref not in self._get_season(entry.year).dues:
            warnings.append(_("This member cannot be enrolled for {season}.", season=self._period.label))
            return

        self._add_claim(member, entry)
        self._moved |= dict.fromkeys(items, self._is_enrolled_by_orders(member, entry.year))
        warning = _(
            "This order and its payment move from {former} to {season}.", former=former, season=self._period.label
        )
        warnings.append(warning)
        if not items[0].has_enrolled:
            warnings.append(_("The enrolment for {season} is kept. Check its amount.", season=former))

    def _is_enrolled_by_orders(self, member: ListedMember, year: int) -> bool:
        """Return whether a member would not be enrolled for a season without her orders."""
        if member.ref not in self._get_season(year).enrolled:
            return True
        items = (self._known_items.get(purchase) for purchase in self._purchases.known[member.ref])
        return any(item is not None and item.has_enrolled for item in items)

    def _add_purchase(self, member: ListedMember, entry: ParsedDuesEntry) -> OrderItem:
        purchase = self._by_position[member.position]
        item = self._add_item(self._get_reference(member), entry, member.ref)
        item.rate = purchase.listed_rate
        item.price = purchase.price
        item.is_activity = purchase.kind is PurchaseKind.ACTIVITY
        item.has_enrolled = bool(entry.year) and self._is_enrolled_by_orders(member, entry.year)

        if self._ordered and (question := self._ordered.questions.get(build_rate_key(purchase.listed_rate))):
            item.is_full_price = question.is_full_price
        return item

    def _find_recorded(self, member: ListedMember, entry: ParsedDuesEntry) -> UnlinkedPayment | None:
        """Return the payment of a line if it was typed, or imported without its reference, and warn if it differs."""
        for recorded in self._unlinked.get(member.ref, ()):
            payment = recorded.payment
            if self._claimed[payment.id, member.ref] >= payment.amount or not _is_same_money(recorded, entry):
                continue
            if payment.paid_on != entry.paid_on and self._may_be_renewal(member, entry):
                continue
            self._claimed[payment.id, member.ref] += entry.amount or ZERO
            if payment.paid_on != entry.paid_on or entry.amount not in (recorded.amount, payment.amount):
                warning = _(
                    "This order seems to be the payment of {amount} recorded on {day}. Nothing is added to it.",
                    amount=format_money(payment.amount, self._currency),
                    day=format_short_date(payment.paid_on),
                )
                self._warnings[member.position].append(warning)
            return recorded
        return None

    def _add_item(self, reference: str, entry: ParsedDuesEntry, ref: int | None) -> OrderItem:
        """Add the membership of the person with a reference to its order, or without one a gift."""
        cells = self._rows[reference][0]
        payer = " ".join(self._order_columns.get_cell(cells, key) for key in ("payer_first_name", "payer_last_name"))
        item = OrderItem(
            reference=reference,
            ordered_on=entry.paid_on,
            method=entry.method,
            party_id=ref,
            year=None if ref is None else entry.year,
            amount=entry.amount,
            is_refunded=False,
        )
        self._listed.setdefault(reference, OnlineOrder(reference, payer=payer.strip())).items.append(item)
        return item

    def _compare_gift(self, reference: str, members: Sequence[ListedMember]) -> None:
        columns = self._order_columns
        stored = self._stored[reference]
        is_left_out = bool(members) and not (stored.items or reference in self._listed)
        if is_left_out or any(item.is_gift for item in stored.items):
            return
        rows = [cells for cells in self._rows[reference] if self._read_entry(cells)]
        amounts = [columns.read_total(cells) for cells in rows if columns.is_gift_line(cells)]
        # The column of the gift is the order's, so several lines may repeat it.
        amounts = amounts or list({columns.read_amount(cells, "gift") for cells in rows})
        total = sum(filter(None, amounts), ZERO)
        if None in amounts:
            self.notes.append(_("The gift of order {order} is not understood. Enter it.", order=reference))
        elif total > 0 and (entry := self._read_entry(rows[0])) and entry.year:
            self._add_item(reference, replace(entry, amount=total), None)

    def _compare_refunds(self, reference: str, members: Sequence[ListedMember]) -> None:
        """Find the stored items of the refunded lines. Such lines are matched with nobody, so they go by amount."""
        columns = self._order_columns
        rows = self._rows[reference]
        refunded = [cells for cells in rows if bank_keywords.is_refunded(columns.get_cell(cells, "status"))]
        amounts = [(columns.is_gift_line(cells), columns.read_total(cells)) for cells in refunded]
        staying = [(member.ref, columns.read_total(member.cells)) for member in members]
        stored = self._stored[reference].items
        is_whole = len(refunded) == len(rows) >= sum(not item.is_gift for item in stored)
        total = ZERO
        for item in sorted(stored, key=lambda item: not item.is_refunded):
            if not item.is_refunded and item.party_id is not None and (item.party_id, item.amount) in staying:
                staying.remove((item.party_id, item.amount))
                continue
            if (item.is_gift, item.amount) in amounts:
                amounts.remove((item.is_gift, item.amount))
            elif not is_whole:
                continue
            if not item.is_refunded:
                self._refunded_item_ids.add(item.id)
                total += item.amount
        if total:
            amount = format_money(total, self._currency)
            self.notes.append(_("HelloAsso has refunded {amount} of order {order}.", amount=amount, order=reference))

    def _add_notes(self, members: Mapping[str, Sequence[ListedMember]]) -> None:
        columns = self._order_columns
        self._note_known_payments()
        if self._moved:
            note = _("Some orders move to {season}. If that is wrong, choose the other season.")
            self.notes.insert(0, note.format(season=self._period.label))
        elif self._period.ends_on < self._today:
            self.notes.append(_("These orders are imported for the {season} season.", season=self._period.label))
        if gifts := [item.amount for order in self._listed.values() for item in order.items if item.is_gift]:
            total = format_money(sum(gifts, ZERO), self._currency)
            self.notes.append(_("These orders also include {amount} of gifts.", amount=total))
        if titles := [f"«\u00a0{header}\u00a0»" for header in columns.unknown_amount_headers]:
            self.notes.append(_("The amounts in {columns} are not counted.", columns=format_list(titles)))
        incomplete = [
            reference
            for reference in self._rows
            if self._count_valid_lines(reference) > max(len(members[reference]), self._count_known_lines(reference))
        ]
        if incomplete:
            note = ngettext(
                "A line of order {orders} is not imported, nor is its payment.",
                "Some lines of orders {orders} are not imported, nor are their payments.",
                len(incomplete),
                orders=format_list(incomplete),
            )
            self.notes.append(note)

    def _pays_for_season(self, claim: ListedClaim) -> bool:
        purchase = self._by_position.get(claim.member.position)
        is_class = purchase is not None and purchase.kind is PurchaseKind.ACTIVITY
        return not is_class and super()._pays_for_season(claim)

    def summarize(self) -> ListedPaymentsSummary:
        references = {self._order_columns.get_cell(claim.member.cells, "order") for claim, _amount in self._new}
        return replace(super().summarize(), count=len(references), has_order_changes=self.has_order_changes)

    def summarize_season(self) -> ListedSeasonSummary:
        summary = replace(super().summarize_season(), lowered_count=0)
        if len(self._late_seasons) > 1 or (self._late_seasons and self._late_seasons[0].ends_on < self._today):
            choices = dict(sorted((season.year, season.label) for season in self._late_seasons))
            summary = replace(summary, choices=choices if len(choices) > 1 else {})
        if self._ordered:
            summary = replace(summary, deposit_questions=tuple(self._ordered.questions.values()))
        return summary

    def record(self, unit: WriteUnit, new_ids: Mapping[int, int], file_name: str, paid_on: date) -> dict[int, str]:
        if self._ordered:
            self._ordered.withdraw_codes(unit)
            self._ordered.date_back_dues(unit)
        self._enrol(unit, new_ids, paid_on)
        self._retire_default_rate(unit)
        if not self.has_order_changes:
            return {}

        if self._ordered:
            self._ordered.date_later_classes(unit, new_ids)
        for purchase, item in self._known_items.items():
            item.is_activity = purchase.kind is PurchaseKind.ACTIVITY
        for order in self._listed.values():
            for item in order.items:
                if item.party_id is not None:
                    item.party_id = new_ids.get(item.party_id, item.party_id)

        recorder = OrderRecorder(unit)
        move_to_season(unit, recorder, list(self._moved), self._period.year)
        for item, has_enrolled in self._moved.items():
            item.has_enrolled = has_enrolled

        orders = sorted(self._listed.values(), key=lambda order: order.ordered_on)
        recorder.record_members_list(orders, self._refunded_item_ids)
        withdraw_promotion_codes(unit)
        if self._ordered:
            older_ids = {ref for ref in self._purchases.later_refs if self.find_earlier_joining(ref)}
            pass_on_rates(unit, older_ids, self._period.year)
        self.recorded = recorder.payment_count
        self.notes += recorder.notes + recorder.advice
        return {}


def _list_late_seasons(session: Session, source: ListedDuesSource, columns: OrderColumns) -> list[MembershipPeriod]:
    if load_member_kind(session) is not MemberKind.PERSONS:
        return []
    parser = DuesColumns(source.table, source.keys, (), load_currency(session), source.today, None, None)
    days = (parser.parse_payment_date(columns.get_cell(row.cells, "day")) for row in source.table.rows)
    return list_late_seasons(session, source.today, list(filter(None, days)))


def _is_same_money(recorded: UnlinkedPayment, entry: ParsedDuesEntry) -> bool:
    payment = recorded.payment
    is_same_method = payment.method in (entry.method, PaymentMethod.UNKNOWN)
    is_same_amount = entry.amount in (recorded.amount, payment.amount)
    if payment.paid_on == entry.paid_on:
        return is_same_method or is_same_amount
    if recorded.year != entry.year or payment.cancelled_on is not None:
        return False
    if entry.method is PaymentMethod.CARD:
        return is_same_method and is_same_amount
    # The treasurer, who received this money herself, knows better than the site how and when it was paid.
    return is_same_method or is_same_amount
