"""Find what HelloAsso is still to collect from those who pay an online order in instalments.

See docs/design/imports.md#online-orders.
"""

from collections import defaultdict
from datetime import date
from decimal import Decimal

from sqlalchemy import select
from sqlalchemy.orm import Session

from secretariat.features.dues.models import Due, Enrolment, OrderItem
from secretariat.features.dues.queries.balance_sql import DuesBalanceSql
from secretariat.features.dues.rules.due_schedules import OnlineInstalments, compute_awaited_until
from secretariat.features.ledger.bank_models import BankLine, RefusedPayment
from secretariat.features.ledger.rules.kinds import ZERO
from secretariat.formats.statements.order_texts import parse_campaign_type


def load_online_instalments(session: Session, on: date) -> dict[int, OnlineInstalments]:
    """Load by due id what was left to HelloAsso to collect on a date, and when an instalment was last refused."""
    is_awaited = OrderItem.awaited_until.is_not(None) & ~OrderItem.is_refunded
    is_running = (OrderItem.awaited_until >= on) | OrderItem.reference.in_(select(RefusedPayment.reference))
    references = select(OrderItem.reference).where(is_awaited, is_running).correlate(None)
    is_enrolled = (Enrolment.party_id == OrderItem.party_id) & (Enrolment.year == OrderItem.year)
    query = select(OrderItem, Enrolment.due_id).outerjoin(Enrolment, is_enrolled)
    query = query.where(OrderItem.reference.in_(references), ~OrderItem.is_refunded)

    items = session.execute(query.order_by(OrderItem.id)).all()
    if not items:
        return {}

    orders: dict[str, _Order] = defaultdict(_Order)
    for item, due_id in items:
        orders[item.reference].add_item(item, due_id)
    for line in session.scalars(select(BankLine).where(BankLine.reference.in_(references), BankLine.booked_on <= on)):
        orders[line.reference].lines.append(line)
    for refusal in session.scalars(select(RefusedPayment).where(RefusedPayment.refused_on <= on)):
        orders[refusal.reference].refusals.append(refusal)

    ledger = DuesBalanceSql(on, Due.id.in_({due_id for _item, due_id in items if due_id}))
    balances = session.execute(ledger.select(Due.id, ledger.balance, ledger.held))
    unpaid = {due_id: max(balance - held, ZERO) for due_id, balance, held in balances}

    instalments: dict[int, OnlineInstalments] = {}
    for order in orders.values():
        if not order.lines and on < order.ordered_on:
            continue

        to_come = order.sum_to_come(on)
        refused_on = max((refusal.refused_on for refusal in order.refusals), default=None)
        for due_id, ordered in reversed(order.amounts_by_due.items()):
            part = min(to_come, ordered, unpaid[due_id])
            to_come -= part
            unpaid[due_id] -= part

            known = instalments.get(due_id, OnlineInstalments())  # a class may have its own order
            instalments[due_id] = OnlineInstalments(
                to_come=known.to_come + part,
                until=max(known.until, order.awaited_until),
                refused_on=(refused_on or known.refused_on) if unpaid[due_id] else None,
            )
    return instalments


class _Order:
    """Hold what an order is for, with the instalments that were received or refused by some date."""

    def __init__(self) -> None:
        self.total = ZERO  # without its gift
        self.gift = ZERO
        self.ordered_on = date.min
        self.amounts_by_due: dict[int, Decimal] = defaultdict(Decimal)
        self.lines: list[BankLine] = []
        self.refusals: list[RefusedPayment] = []

    def add_item(self, item: OrderItem, due_id: int | None) -> None:
        self.ordered_on = item.ordered_on
        if item.is_gift:
            self.gift += item.amount
        else:
            self.total += item.amount
        if due_id is not None:
            self.amounts_by_due[due_id] += item.amount

    @property
    def awaited_until(self) -> date:
        return compute_awaited_until(max((line.booked_on for line in self.lines), default=self.ordered_on))

    def sum_to_come(self, on: date) -> Decimal:
        """Return what HelloAsso has not tried to collect yet, as long as it is expected to."""
        if on > self.awaited_until:
            return ZERO

        gift = sum((parse_campaign_type(line.text)[1] for line in self.lines), ZERO) or self.gift
        received = sum((line.amount for line in self.lines), ZERO) - gift if self.lines else ZERO
        refused = sum((refusal.amount for refusal in self.refusals), ZERO)
        return max(self.total - received - refused, ZERO)
