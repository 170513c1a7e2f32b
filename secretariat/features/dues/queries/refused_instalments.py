"""Find what to ask from those who pay an online order in instalments, after one was refused (decision 080)."""

from collections.abc import Sequence
from dataclasses import replace
from datetime import date
from decimal import Decimal

from sqlalchemy import select
from sqlalchemy.orm import Session

from secretariat.features.dues.models import OrderItem
from secretariat.features.dues.rows.dues import DueRow
from secretariat.features.ledger.bank_models import BankLine, RefusedPayment
from secretariat.features.ledger.rules.kinds import ZERO
from secretariat.formats.statements.order_texts import parse_campaign_type


def apply_refused_instalments(session: Session, on: date, dues: Sequence[DueRow]) -> list[DueRow]:
    """Return all the unpaid dues, changed so that a refused instalment is overdue and those to come are not."""
    by_id = {due.id: due for due in dues}
    awaited = [due for due in dues if due.awaited_online_until]
    if not awaited:
        return list(dues)

    refusals: dict[str, list[RefusedPayment]] = {}
    for refusal in session.scalars(select(RefusedPayment).where(RefusedPayment.refused_on <= on)):
        refusals.setdefault(refusal.reference, []).append(refusal)

    references = select(RefusedPayment.reference)
    is_awaited = OrderItem.awaited_until.is_not(None) & ~OrderItem.is_refunded
    items = session.scalars(select(OrderItem).where(OrderItem.reference.in_(references), is_awaited)).all()
    lines = session.scalars(select(BankLine).where(BankLine.reference.in_(references), BankLine.booked_on <= on)).all()

    for reference, refused in refusals.items():
        order_items = [item for item in items if item.reference == reference]
        order_lines = [line for line in lines if line.reference == reference]
        to_come = _sum_to_come(order_items, order_lines, refused, on)
        refused_on = max(refusal.refused_on for refusal in refused)

        for due in reversed(awaited):
            if not any(item.year == due.year and item.party_id in due.party_ids for item in order_items):
                continue
            later = min(to_come, due.unpaid)
            to_come -= later
            by_id[due.id] = replace(
                due,
                overdue=min(due.overdue, due.unpaid - later),
                awaited_online_until=None,
                refused_on=refused_on if due.unpaid > later else None,
            )
    return list(by_id.values())


def _sum_to_come(
    items: Sequence[OrderItem], lines: Sequence[BankLine], refused: Sequence[RefusedPayment], on: date
) -> Decimal:
    """Return the part of an order that HelloAsso has not tried to collect yet, as long as it is expected to."""
    ordered = sum((item.amount for item in items if item.awaited_until and on <= item.awaited_until), ZERO)
    tried = sum((refusal.amount for refusal in refused), ZERO)
    for line in lines:
        _campaign_type, gift = parse_campaign_type(line.text)
        tried += line.amount - gift
    return max(ordered - tried, ZERO)
