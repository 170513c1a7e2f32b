"""Preview the orders in HelloAsso's list of members, and hand the new ones to ``OrderRecorder``.

See docs/design/imports.md#online-orders.
"""

from collections import defaultdict
from collections.abc import Collection, Iterable, Mapping, Sequence
from dataclasses import replace
from datetime import date
from decimal import Decimal
from functools import cached_property

from secretariat.core.i18n import _, pgettext
from secretariat.core.locale_formatting import format_list, format_money, format_short_date
from secretariat.features.dues.importing.understanding.claims import ListedClaim
from secretariat.features.dues.importing.understanding.dues_entries import NO_SEASON, ParsedDuesEntry
from secretariat.features.dues.importing.understanding.duplicate_payments import explain_duplicates
from secretariat.features.dues.importing.understanding.known_dues import KnownOrders
from secretariat.features.dues.importing.understanding.list_context import ListImportContext
from secretariat.features.dues.importing.understanding.list_plan import DuesPlan, OrdersPlan
from secretariat.features.dues.importing.understanding.list_reader import DuesListReader
from secretariat.features.dues.importing.understanding.listed_enrolments import ListedEnrolments
from secretariat.features.dues.importing.understanding.listed_season import ListedSeason
from secretariat.features.dues.importing.understanding.order_lines import (
    OrderListLines,
    is_couple_partner,
    is_same_money,
)
from secretariat.features.dues.importing.understanding.ordered_enrolments import OrderedEnrolments, OrderedSeason
from secretariat.features.dues.importing.understanding.payment_comparison import describe_payment, warn_of_credit
from secretariat.features.dues.importing.understanding.purchase_reader import OrderPurchaseReader
from secretariat.features.dues.models import OrderItem
from secretariat.features.dues.queries.online_orders import OnlineOrder, UnlinkedPayment
from secretariat.features.dues.rules.purchases import PurchaseKind
from secretariat.features.ledger.rules.kinds import ZERO, PaymentMethod
from secretariat.features.member_import.hookspecs import ListedMember, ListedOrders
from secretariat.features.member_import.order_columns import OrderColumns
from secretariat.features.member_import.rate_keys import build_rate_key
from secretariat.features.member_import.rows import ListedPaymentsSummary, ListedSeasonSummary
from secretariat.features.members.fields.cell_parsers import parse_cancelled_status
from secretariat.features.members.rules.members import State
from secretariat.importing.left_out import LeftOutAmount


class OrderListReader(DuesListReader):
    """The reader of a member list whose payments are known by their order's reference, not by each year's total."""

    def __init__(
        self, context: ListImportContext, known: KnownOrders, columns: OrderColumns, *, is_season_named: bool
    ) -> None:
        super().__init__(context)
        self._known = known
        may_change_season = is_season_named and bool(context.source.records_payments)
        self._order_lines = OrderListLines(context, known, columns, may_change_season=may_change_season)
        self._reader = OrderPurchaseReader(self.context, self._order_lines)

        # What ``compare`` works out, for the loader to write.
        self._ordered_enrolments: OrderedEnrolments | None = None
        self._new_orders: dict[str, OnlineOrder] = {}  # with their new items, by reference
        self._claimed: dict[tuple[int, int], Decimal] = defaultdict(Decimal)  # by (payment id, member)
        self._renewing_refs: set[int] = set()
        self._refunded_item_ids: set[int] = set()
        self._moved: dict[OrderItem, bool] = {}  # whether each enrols its member for the new season

    @cached_property
    def columns(self) -> frozenset[int]:
        return self._order_lines.columns.money_positions

    @property
    def has_order_changes(self) -> bool:
        return bool(
            self.context.source.records_payments and (self._new_orders or self._refunded_item_ids or self._moved)
        )

    @property
    def _lists_payments(self) -> bool:
        return True

    @property
    def _may_renew_everybody(self) -> bool:
        return False  # each order enrols its own members

    @property
    def _keeps_unpriced_payments(self) -> bool:
        return True

    @property
    def orders(self) -> ListedOrders:
        return self._reader

    def _is_likeliest_season_over(self, today: date) -> bool:
        return bool(self._known.late_seasons) and self._known.late_seasons[0].ends_on < today

    def _build_season(self, year: int, lines: Mapping[int, ListedMember]) -> ListedSeason:
        if year != self.context.year or not self.context.source.may_set_amounts:
            return super()._build_season(year, lines)

        lines = dict(lines)
        joining_dates = {}
        for ref, line in lines.items():
            if joined_on := self._reader.find_earlier_joining(ref):
                joining_dates[ref] = joined_on
                lines[ref] = line._replace(values={**line.values, "state": State.ACTIVE, "joined_on": joined_on})

        self._reader.purchases.reordering_refs = self._reader.find_reordering_ids()
        return OrderedSeason(self.context.known, year, lines, self._new_prices, self._reader.purchases, joining_dates)

    def _plan_enrolments(self, season: ListedSeason, amounts: Mapping[int, Sequence[Decimal]]) -> ListedEnrolments:
        if not self.context.source.may_set_amounts:
            return super()._plan_enrolments(season, amounts)
        self._ordered_enrolments = OrderedEnrolments(season, self._reader.purchases, self.context.answers)
        return self._ordered_enrolments

    def read_price(self, cells: Sequence[str]) -> Decimal | None:
        return self._order_lines.columns.read_total(cells)

    def _is_for_season(self, line: ListedMember, amount: Decimal) -> bool:
        """Return False, since a line is only a part of a due. ``OrderedEnrolments`` adds them up."""
        return False

    def _list_renewing_refs(self) -> Collection[int]:
        """Leave out the orders of earlier seasons, which an export may hold too."""
        return self._renewing_refs

    def _compare_payments(self, lines: Iterable[ListedMember]) -> None:
        members: dict[str, list[ListedMember]] = defaultdict(list)
        for member in lines:
            if not is_couple_partner(member):
                members[self._order_lines.get_reference(member)].append(member)
        duplicates = self._explain_duplicates(members)
        for reference, listed in members.items():
            for member in listed:
                self._compare_line(reference, member, duplicates.get(member.position, ""))

        for account in self.findings.accounts.values():
            dues = self.context.ledger.list_dues(account.refs, account.year)
            amounts = (
                claim.entry.amount or ZERO for claim in account.claims if self._order_lines.is_new_money(claim.member)
            )
            warn_of_credit(self.context, self.findings, account, dues, sum(amounts, ZERO))

        for reference in self._order_lines.rows:
            self._compare_gift(reference, members[reference])
            self._compare_refunds(reference, members[reference])
        if self.context.source.records_payments is not False:
            self._add_notes()

    def _explain_duplicates(self, members: Mapping[str, Sequence[ListedMember]]) -> dict[int, str]:
        """Return by position a warning for the lines of new orders that may be money recorded outside the dues."""
        lines = self._order_lines
        payments = []
        for reference, listed in members.items():
            for member in listed:
                entry = lines.read_entry(member.cells)
                if entry and entry.amount and lines.is_new_money(member) and not lines.is_known(reference, member):
                    payments.append((ListedClaim(member, entry), entry.amount))

        # Those of other orders are other money, and those of dues are recognised as the line's own payment.
        excluded_ids = [payment.id for order in self._known.orders.values() for payment in order.payments]
        excluded_ids += [paid.payment.id for unlinked in self._known.unlinked.values() for paid in unlinked]
        explained = explain_duplicates(self.context, payments, excluded_ids)
        return {claim.member.position: warning for claim, warning in explained}

    def _compare_line(self, reference: str, member: ListedMember, duplicate_warning: str) -> None:
        used = self.findings.used_columns[member.position]
        entry = self._order_lines.read_entry(member.cells)
        if reference and self._order_lines.is_known(reference, member):
            self.findings.known_count += 1
            used += self.columns
            return

        claim = self._expect_order_line(member)
        warnings = self.findings.warnings[member.position]
        if entry is None or entry.year == self.context.year:
            self._renewing_refs.update((member.ref, *member.couple))
        if entry is None:
            used.clear()
            warnings.append(
                _("The status, date, amount or means of payment of this order is not understood. Enter its payment.")
            )
            return

        is_new_money = self._order_lines.is_new_money(member)
        recorded = self._claim_recorded_payment(member, entry) if is_new_money else None
        if recorded:
            item = self._add_purchase(member, entry)
            item.year = recorded.year or entry.year
            item.payment_id = recorded.payment.id
            self.findings.known_count += 1
            same = (paid for paid in self._known.unlinked[member.ref] if is_same_money(paid, entry))
            self.findings.account_for(claim, sum((paid.payment.amount for paid in same), ZERO))
        elif duplicate_warning:
            warnings.append(duplicate_warning)
            return
        elif not self._can_take(member, entry.year):
            warnings.append(_("This order is not imported, because its season is closed or has no dues."))
            return
        elif is_new_money and self._order_lines.may_be_renewal(member, entry):
            warnings.append(_("This season is already paid. Choose the season of the list to import this order."))
            return
        elif any(item.party_id == member.ref for item in self._order_lines.misplaced.get(reference, ())):
            self._plan_move(member, entry)
            self.findings.account_for(claim)
        else:
            self._plan_new_line(reference, member, entry, is_new_money=is_new_money)
            self.findings.account_for(claim)
        used += self.columns

    def _expect_order_line(self, line: ListedMember, shared_reason: str = "") -> ListedClaim:
        """Note the amount of a line, whether or not its other cells are understood, and return its claim."""
        claim = ListedClaim(line, ParsedDuesEntry(columns=(), year=self.context.year, is_paid=True))
        amount = self._order_lines.columns.read_total(line.cells)
        if amount != ZERO:
            self.findings.expect(claim, amount, shared_reason)
        return claim

    def _expect_skipped_line(self, line: ListedMember) -> None:
        columns = self._order_lines.columns
        reference = self._order_lines.get_reference(line)
        if columns.is_gift_line(line.cells) or self._order_lines.select_refunded([line.cells]):
            return
        if parse_cancelled_status(columns.get_cell(line.cells, "status")):
            self._expect_order_line(line, _("Cancelled or unpaid orders are not recorded."))
        elif not (reference and self._order_lines.is_known(reference, line)):
            self._expect_order_line(line)

    def list_left_out(self, skipped: Iterable[ListedMember]) -> list[LeftOutAmount]:
        left_out = super().list_left_out(skipped)
        orders = (*self._order_lines.stored.values(), *self._new_orders.values())
        with_gift = {order.reference for order in orders if any(item.is_gift for item in order.items)}
        return left_out + self._order_lines.list_gifts(without=with_gift)

    def _plan_new_line(
        self, reference: str, member: ListedMember, entry: ParsedDuesEntry, *, is_new_money: bool
    ) -> None:
        self._add_claim(member, entry)
        self._add_purchase(member, entry)
        if member.position in self._reader.duplicate_positions:
            warning = _("{name} seems to have ordered this twice. Check whether an order must be refunded.")
            self.findings.warnings[member.position].append(warning.format(name=member.name))

        if not (is_new_money or self._order_lines.stored[reference].waiting_lines):
            self.findings.known_count += 1
        elif entry.amount and not self._awaits_payments_list(reference, entry):
            label = pgettext("column", "Dues {year}", year=self.context.years[entry.year].label)
            dues = self.context.ledger.list_dues([member.ref], entry.year)
            self.findings.new_payments.append((ListedClaim(member, entry), entry.amount))
            self.findings.differences[member.position].append(
                describe_payment(self.context, label, entry, entry.amount, dues)
            )

    def _awaits_payments_list(self, reference: str, entry: ParsedDuesEntry) -> bool:
        expects_instalments = self.context.answers.payments.expects_instalments(self._known.has_instalments)
        is_unlisted = entry.method is PaymentMethod.CARD and not self._order_lines.stored[reference].lines
        return is_unlisted and bool(self.context.source.records_payments) and expects_instalments

    def _plan_move(self, member: ListedMember, entry: ParsedDuesEntry) -> None:
        reference = self._order_lines.get_reference(member)
        items = [item for item in self._order_lines.misplaced[reference] if item.party_id == member.ref]
        former = self.context.find_season(items[0].year or entry.year).label
        warnings = self.findings.warnings[member.position]
        if member.ref not in self._get_season(entry.year).dues:
            warnings.append(_("This member cannot be enrolled for {season}.", season=self.context.period.label))
            return

        self._add_claim(member, entry)
        self._moved |= dict.fromkeys(items, self._is_enrolled_by_orders(member, entry.year))
        warning = _(
            "This order and its payment move from {former} to {season}.",
            former=former,
            season=self.context.period.label,
        )
        warnings.append(warning)
        if not items[0].has_enrolled:
            warnings.append(_("The enrolment for {season} is kept. Check its amount.", season=former))

    def _is_enrolled_by_orders(self, member: ListedMember, year: int) -> bool:
        """Return whether a member would not be enrolled for a season without her orders."""
        if member.ref not in self._get_season(year).enrolled:
            return True
        items = (self._reader.known_items.get(purchase) for purchase in self._reader.purchases.known[member.ref])
        return any(item is not None and item.has_enrolled for item in items)

    def _add_purchase(self, member: ListedMember, entry: ParsedDuesEntry) -> OrderItem:
        purchase = self._reader.by_position[member.position]
        item = self._add_item(self._order_lines.get_reference(member), entry, member.ref)
        item.rate = purchase.listed_rate
        item.price = purchase.price
        item.is_activity = purchase.kind is PurchaseKind.ACTIVITY
        item.has_enrolled = entry.year != NO_SEASON and self._is_enrolled_by_orders(member, entry.year)

        if self._ordered_enrolments:
            question = self._ordered_enrolments.questions.get(build_rate_key(purchase.listed_rate))
            if question:
                item.is_full_price = bool(question.is_full_price)
        return item

    def _claim_recorded_payment(self, member: ListedMember, entry: ParsedDuesEntry) -> UnlinkedPayment | None:
        """Count a line against its payment if that was typed, or imported without its reference, and return it.

        Warns if the two differ.
        """
        for recorded in self._known.unlinked.get(member.ref, ()):
            payment = recorded.payment
            if self._claimed[payment.id, member.ref] >= payment.amount or not is_same_money(recorded, entry):
                continue
            if payment.paid_on != entry.paid_on and self._order_lines.may_be_renewal(member, entry):
                continue

            self._claimed[payment.id, member.ref] += entry.amount or ZERO
            if payment.paid_on != entry.paid_on or entry.amount not in (recorded.amount, payment.amount):
                warning = _(
                    "This order seems to be the payment of {amount} recorded on {day}. Nothing is added to it.",
                    amount=format_money(payment.amount, self.context.currency),
                    day=format_short_date(payment.paid_on),
                )
                self.findings.warnings[member.position].append(warning)
            return recorded
        return None

    def _add_item(self, reference: str, entry: ParsedDuesEntry, ref: int | None) -> OrderItem:
        """Add the membership of the person with a reference to its order, or without one a gift."""
        cells = self._order_lines.rows[reference][0]
        payer = " ".join(
            self._order_lines.columns.get_cell(cells, key) for key in ("payer_first_name", "payer_last_name")
        )
        item = OrderItem(
            reference=reference,
            ordered_on=entry.paid_on,
            method=entry.method,
            party_id=ref,
            year=None if ref is None else entry.year,
            amount=entry.amount,
            is_refunded=False,
        )
        self._new_orders.setdefault(reference, OnlineOrder(reference, payer=payer.strip())).items.append(item)
        return item

    def _compare_gift(self, reference: str, members: Sequence[ListedMember]) -> None:
        columns = self._order_lines.columns
        stored = self._order_lines.stored[reference]
        is_left_out = bool(members) and not (stored.items or reference in self._new_orders)
        if is_left_out or any(item.is_gift for item in stored.items):
            return

        rows = [cells for cells in self._order_lines.rows[reference] if self._order_lines.read_entry(cells)]
        amounts = [columns.read_total(cells) for cells in rows if columns.is_gift_line(cells)]
        # The column of the gift is the order's, so several lines may repeat it.
        amounts = amounts or list({columns.read_amount(cells, "gift") for cells in rows})
        total = sum((amount for amount in amounts if amount), ZERO)

        if None in amounts:
            self.notes.append(_("The gift of order {order} is not understood. Enter it.", order=reference))
        elif total > 0:
            entry = self._order_lines.read_entry(rows[0])
            if entry and entry.year != NO_SEASON:
                self._add_item(reference, replace(entry, amount=total), None)

    def _compare_refunds(self, reference: str, members: Sequence[ListedMember]) -> None:
        """Find the stored items of the refunded lines. Such lines are matched with nobody, so they go by amount."""
        columns = self._order_lines.columns
        rows = self._order_lines.rows[reference]
        refunded = self._order_lines.select_refunded(rows)
        amounts = [(columns.is_gift_line(cells), columns.read_total(cells)) for cells in refunded]
        staying = [(member.ref, columns.read_total(member.cells)) for member in members]
        stored = self._order_lines.stored[reference].items
        purchase_count = sum(not item.is_gift for item in stored)
        is_fully_refunded = len(refunded) == len(rows) and len(rows) >= purchase_count

        total = ZERO
        for item in sorted(stored, key=lambda item: not item.is_refunded):
            if not item.is_refunded and item.party_id is not None and (item.party_id, item.amount) in staying:
                staying.remove((item.party_id, item.amount))
                continue
            if (item.is_gift, item.amount) in amounts:
                amounts.remove((item.is_gift, item.amount))
            elif not is_fully_refunded:
                continue
            if not item.is_refunded:
                self._refunded_item_ids.add(item.id)
                total += item.amount

        if total:
            amount = format_money(total, self.context.currency)
            self.notes.append(_("HelloAsso has refunded {amount} of order {order}.", amount=amount, order=reference))

    def _add_notes(self) -> None:
        columns = self._order_lines.columns
        self._note_known_payments()
        if self._moved:
            note = _("Some orders move to {season}. If that is wrong, choose the other season.")
            self.notes.insert(0, note.format(season=self.context.period.label))
        elif self.context.is_season_over:
            self.notes.append(_("These orders are imported for the {season} season.", season=self.context.period.label))

        if gifts := [item.amount for order in self._new_orders.values() for item in order.items if item.is_gift]:
            total = format_money(sum(gifts, ZERO), self.context.currency)
            self.notes.append(_("These orders also include {amount} of gifts.", amount=total))
        if titles := [f"«\u00a0{self.context.headers[index]}\u00a0»" for index in columns.unknown_amount_positions]:
            self.notes.append(_("The amounts in {columns} are not counted.", columns=format_list(titles)))

    def summarize(self) -> ListedPaymentsSummary:
        references = {self._order_lines.get_reference(claim.member) for claim, _amount in self.findings.new_payments}
        return replace(super().summarize(), count=len(references), has_order_changes=self.has_order_changes)

    def summarize_season(self) -> ListedSeasonSummary:
        summary = super().summarize_season()
        if len(self._known.late_seasons) > 1 or self._is_likeliest_season_over(self.context.today):
            choices = dict(sorted((season.year, season.label) for season in self._known.late_seasons))
            summary = replace(summary, choices=choices if len(choices) > 1 else {})
        if self._ordered_enrolments:
            questions = tuple(self._ordered_enrolments.questions.values())
            # An order is read only once, so no later import could lower its due.
            summary = replace(summary, deposit_questions=questions, lowering_needs_answer=True)
        return summary

    def build_plan(self) -> DuesPlan:
        known = self._reader.known_items
        later_refs = self._reader.purchases.later_refs
        orders = OrdersPlan(
            enrolments=self._ordered_enrolments,
            has_changes=self.has_order_changes,
            new_orders=sorted(self._new_orders.values(), key=lambda order: order.ordered_on),
            known_items={item: purchase.kind is PurchaseKind.ACTIVITY for purchase, item in known.items()},
            moved_items=self._moved,
            refunded_item_ids=self._refunded_item_ids,
            valid_references=list(filter(self._order_lines.count_valid_lines, self._order_lines.rows)),
            earlier_joiner_ids={ref for ref in later_refs if self._reader.find_earlier_joining(ref)},
        )
        return replace(super().build_plan(), orders=orders)
