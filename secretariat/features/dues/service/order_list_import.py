"""Preview the orders in HelloAsso's list of members, and hand the new ones to ``OrderRecorder`` (decision 080)."""

from collections import defaultdict
from collections.abc import Collection, Iterable, Mapping, Sequence
from dataclasses import replace
from datetime import date
from decimal import Decimal
from functools import cached_property

from sqlalchemy.orm import Session

from secretariat.core.i18n import _, ngettext, pgettext
from secretariat.core.locale_formatting import format_list, format_money, format_short_date
from secretariat.db.unit_of_work import WriteUnit
from secretariat.features.dues.importing.payment_columns import ParsedDuesEntry
from secretariat.features.dues.models import OrderItem
from secretariat.features.dues.queries.online_orders import (
    OnlineOrder,
    UnlinkedPayment,
    load_orders,
    load_unlinked_payments,
)
from secretariat.features.dues.service.member_list_payment_import import DuesPaymentImporter, ListedClaim
from secretariat.features.dues.service.online_orders import OrderRecorder
from secretariat.features.ledger.rules.kinds import ZERO, PaymentMethod
from secretariat.features.member_import.hookspecs import ListedDuesSource, ListedMember
from secretariat.features.member_import.order_columns import OrderColumns
from secretariat.features.member_import.rows import ListedPaymentsSummary, ListedSeasonSummary
from secretariat.features.members.fields.cell_parsers import parse_cancelled_status
from secretariat.formats.statements import bank_keywords


class OrderListImporter(DuesPaymentImporter):
    """Import a member list whose payments are known by the reference of their order, not by each year's total."""

    def __init__(self, session: Session, source: ListedDuesSource, columns: OrderColumns) -> None:
        # A promotion code holds for one season.
        super().__init__(session, replace(source, answers=replace(source.answers, has_lasting_discounts=False)))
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

    @cached_property
    def columns(self) -> frozenset[int]:
        return self._order_columns.money_positions

    @property
    def has_order_changes(self) -> bool:
        return bool(self._source.records_payments and (self._listed or self._refunded_item_ids))

    @property
    def _tells_of_payments(self) -> bool:
        return True

    @property
    def _keeps_unpriced_payments(self) -> bool:
        return True

    def is_known_order(self, party_id: int, cells: Sequence[str]) -> bool:
        order = self._stored.get(self._order_columns.get_cell(cells, "order"))
        return order is not None and any(item.party_id == party_id for item in order.items)

    def read_price(self, cells: Sequence[str]) -> Decimal | None:
        return self._order_columns.read_total(cells)

    def _is_for_season(self, line: ListedMember, amount: Decimal) -> bool:
        """Return whether a line sets its member's due. Only a code does: a lower rate may be a mere deposit."""
        reference = self._order_columns.get_cell(line.cells, "order")
        if not any(self._order_columns.read_amount(cells, "promo") for cells in self._rows.get(reference, ())):
            return False
        entry = self._read_entry(line.cells)
        if entry is None or entry.year != self._period.year or self._is_known(reference, line):
            return False
        return not self._may_be_renewal(line, entry)

    def _list_renewing_refs(self) -> Collection[int]:
        """Leave out the orders of earlier seasons, which an export may hold too."""
        return self._renewing_refs

    def _read_entry(self, cells: Sequence[str]) -> ParsedDuesEntry | None:
        """Return the payment on a line, or None if its reference, status, date, amount or method is not understood."""
        columns = self._order_columns
        status = columns.get_cell(cells, "status")
        is_offline = bank_keywords.is_offline(status)
        if not columns.get_cell(cells, "order") or (status and not (is_offline or bank_keywords.is_booked(status))):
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
        if any(item.party_id in (member.ref, *member.couple) for item in self._stored[reference].items):
            return True
        return 0 < self._count_valid_lines(reference) <= self._count_known_lines(reference)

    def _count_known_lines(self, reference: str) -> int:
        return sum(not (item.is_gift or item.is_refunded) for item in self._stored[reference].items)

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
        return not self._stored[self._order_columns.get_cell(member.cells, "order")].matches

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
            item = self._add_item(reference, entry, member.ref)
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
        else:
            self._add_claim(member, entry)
            self._add_item(reference, entry, member.ref)
            if not (is_new_money or self._stored[reference].waiting_lines):
                self._known_count += 1
            elif entry.amount:
                label = pgettext("column", "Dues {year}", year=self._years[entry.year].label)
                dues = self._ledger.list_dues([member.ref], entry.year)
                self._new.append((ListedClaim(member, entry), entry.amount))
                self._payments[member.position].append(self._describe_payment(label, entry, entry.amount, dues))
        used += self.columns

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
        staying_ids = {member.ref for member in members}
        stored = self._stored[reference].items
        is_whole = len(refunded) == len(rows) >= sum(not item.is_gift for item in stored)
        total = ZERO
        for item in sorted(stored, key=lambda item: not item.is_refunded):
            if (item.is_gift, item.amount) in amounts and item.party_id not in staying_ids:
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

    def summarize(self) -> ListedPaymentsSummary:
        references = {self._order_columns.get_cell(claim.member.cells, "order") for claim, _amount in self._new}
        return replace(super().summarize(), count=len(references), has_order_changes=self.has_order_changes)

    def summarize_season(self) -> ListedSeasonSummary:
        return replace(super().summarize_season(), lowered_count=0)

    def record(self, unit: WriteUnit, new_ids: Mapping[int, int], file_name: str, paid_on: date) -> dict[int, str]:
        self._enrol(unit, new_ids, paid_on)
        self._retire_default_rate(unit)
        if not self.has_order_changes:
            return {}
        for order in self._listed.values():
            for item in order.items:
                if item.party_id is not None:
                    item.party_id = new_ids.get(item.party_id, item.party_id)
        recorder = OrderRecorder(unit)
        orders = sorted(self._listed.values(), key=lambda order: order.ordered_on)
        recorder.record_members_list(orders, self._refunded_item_ids)
        self.recorded = recorder.payment_count
        self.notes += recorder.notes + recorder.advice
        return {}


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
