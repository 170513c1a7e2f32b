"""Read the lines of HelloAsso's list of members, beside the orders that are already stored.

See docs/design/imports.md#online-orders.
"""

from collections import defaultdict
from collections.abc import Collection, Iterable, Sequence
from datetime import date
from itertools import chain

from secretariat.core.i18n import _
from secretariat.features.dues.importing.understanding.dues_entries import ParsedDuesEntry
from secretariat.features.dues.importing.understanding.known_dues import KnownOrders
from secretariat.features.dues.importing.understanding.list_context import ListImportContext
from secretariat.features.dues.models import OrderItem
from secretariat.features.dues.queries.online_orders import (
    OnlineOrder,
    UnlinkedPayment,
)
from secretariat.features.ledger.rules.kinds import PaymentMethod
from secretariat.features.member_import.hookspecs import ListedMember
from secretariat.features.member_import.member_refs import pick_representative_ref
from secretariat.features.member_import.order_columns import OrderColumns
from secretariat.features.members.fields.cell_parsers import parse_cancelled_status
from secretariat.formats.statements import bank_keywords
from secretariat.importing.left_out import LeftOutAmount


class OrderListLines:
    """Hold the lines of a list of orders, and what is stored of these orders.

    Attributes:
        rows: The cells of the lines, by reference of their order.
        stored: The stored state of each order of the list; that of a new one is empty.
        misplaced: By reference, the stored items that may move to the season that the user named. Their lines are
            read like new ones, but bring no money.
    """

    def __init__(
        self, context: ListImportContext, known: KnownOrders, columns: OrderColumns, *, may_change_season: bool
    ) -> None:
        self._context = context
        self.known = known
        self.columns = columns
        self.rows: dict[str, list[Sequence[str]]] = defaultdict(list)
        for row in context.source.table.rows:
            if reference := columns.get_cell(row.cells, "order"):
                self.rows[reference].append(row.cells)

        self.stored = {reference: known.orders.get(reference) or OnlineOrder(reference) for reference in self.rows}
        self.misplaced: dict[str, list[OrderItem]] = {}
        if may_change_season:
            self._find_misplaced_orders()

    def get_reference(self, line: ListedMember) -> str:
        return self.columns.get_cell(line.cells, "order")

    def read_entry(self, cells: Sequence[str]) -> ParsedDuesEntry | None:
        """Return the payment on a line, or None if its reference, status, date, amount or method is not understood."""
        columns = self.columns
        status = columns.get_cell(cells, "status")
        is_offline = bank_keywords.is_offline(status)
        is_status_understood = not status or is_offline or bank_keywords.is_booked_status(status)
        if not (columns.get_cell(cells, "order") and is_status_understood):
            return None

        amount = columns.read_total(cells)
        if amount is None or amount != round(amount, self._context.currency.decimals):
            return None

        method = columns.get_cell(cells, "method")
        if not amount or not (is_offline or "method" in columns.positions):
            method = "en ligne"
        return self._context.dues_columns.parse_order(
            columns.get_cell(cells, "day"), method, columns.get_cell(cells, "rate"), amount
        )

    def is_known(self, reference: str, member: ListedMember) -> bool:
        """Return whether a line was imported before, even if it was then taken for somebody else's."""
        if any(item.party_id == member.ref for item in self.misplaced.get(reference, ())):
            return False
        if any(item.party_id in (member.ref, *member.couple) for item in self.stored[reference].items):
            return True
        return 0 < self.count_valid_lines(reference) <= self.count_known_lines(reference)

    def is_new_money(self, member: ListedMember) -> bool:
        """Return whether a line's order is neither matched with a statement line nor stored for another season."""
        reference = self.get_reference(member)
        return not (self.stored[reference].matches or reference in self.misplaced)

    def may_be_renewal(self, member: ListedMember, entry: ParsedDuesEntry) -> bool:
        """Return whether a member who has paid the season orders again near its end, and no season was named."""
        due = self._context.ledger.dues.get((member.ref, entry.year))
        if self._context.answers.year is not None or due is None or due.received < due.amount:
            return False
        return bool(self._context.list_season_choices())

    def count_known_lines(self, reference: str) -> int:
        return sum(item.year is not None and not item.is_refunded for item in self.stored[reference].items)

    def count_valid_lines(self, reference: str) -> int:
        columns = self.columns
        return sum(
            not (columns.is_gift_line(cells) or parse_cancelled_status(columns.get_cell(cells, "status")))
            for cells in self.rows[reference]
        )

    def list_gifts(self, without: Collection[str]) -> list[LeftOutAmount]:
        """List the gifts of the orders that stand, apart from those with the references in ``without``."""
        columns = self.columns
        gifts = {}
        for row in self._context.source.table.rows:
            reference = columns.get_cell(row.cells, "order")
            if reference in without or parse_cancelled_status(columns.get_cell(row.cells, "status")):
                continue

            if columns.is_gift_line(row.cells):
                gifts[reference, row.line] = LeftOutAmount(row.line, _("Gift"), columns.read_total(row.cells))
            elif reference:  # the column of the gift is the order's, so several lines may repeat it
                gift = LeftOutAmount(row.line, _("Gift"), columns.read_amount(row.cells, "gift"))
                gifts.setdefault((reference, 0), gift)
        return [gift for gift in gifts.values() if gift.amount != 0]

    def list_season_items(self) -> list[OrderItem]:
        """List the stored items of the season, without those that are refunded here or in this list."""
        items = []
        for order in self.known.orders.values():
            rows = self.rows.get(order.reference, ())
            refunded = self.select_refunded(rows)
            amounts = {self.columns.read_total(cells) for cells in rows if cells not in refunded}
            for item in order.items:
                is_refunded = item.is_refunded or (refunded and item.amount not in amounts)
                if item.year == self._context.year and not is_refunded:
                    items.append(item)
        return items

    def select_refunded(self, rows: Iterable[Sequence[str]]) -> list[Sequence[str]]:
        """Return the rows whose status says that they were refunded."""
        return [cells for cells in rows if bank_keywords.is_refunded(self.columns.get_cell(cells, "status"))]

    def _find_misplaced_orders(self) -> None:
        """Find the known orders of another season, if the whole list can be for the one that the user named."""
        year = self._context.year
        for cells in chain.from_iterable(self.rows.values()):
            entry = self.read_entry(cells)
            if entry and (entry.year != year or (entry.paid_on or date.min) > self._context.period.ends_on):
                return

        placed = {(item.party_id, item.rate) for item in self.list_season_items()}
        for reference, order in self.stored.items():
            items = [item for item in order.items if item.year not in (None, year)]
            is_renewed = any((item.party_id, item.rate) in placed for item in items)
            if items and not (is_renewed or reference in self.known.unmovable):
                self.misplaced[reference] = items


def is_couple_partner(line: ListedMember) -> bool:
    """Return whether a line is that of the person of a couple who does not stand for their order.

    Both carry the order's one amount, so only one may count. The choice is arbitrary, but the same for both lines.
    """
    if not line.couple:
        return False
    return line.ref != pick_representative_ref(line.couple)


def is_same_money(recorded: UnlinkedPayment, entry: ParsedDuesEntry) -> bool:
    """Return whether a payment that is linked with no order seems to be that of a line."""
    payment = recorded.payment
    is_same_method = payment.method in (entry.method, PaymentMethod.UNKNOWN)
    is_same_amount = entry.amount in (recorded.amount, payment.amount)

    if entry.method is PaymentMethod.CARD and not is_same_method:
        return False
    if payment.paid_on == entry.paid_on:
        return is_same_method or is_same_amount
    if recorded.year != entry.year or payment.cancelled_on is not None:
        return False
    if entry.method is PaymentMethod.CARD:
        return is_same_amount
    # The treasurer, who received this money herself, knows better than the site how and when it was paid.
    return is_same_method or is_same_amount
