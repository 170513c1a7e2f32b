"""Read and write the shares of expenses that are charged to funded actions."""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from decimal import Decimal

from sqlalchemy import select

from secretariat.core.i18n import N_
from secretariat.core.text_normalization import name_key
from secretariat.db.unit_of_work import ReadUnit, WriteUnit
from secretariat.features.grants.checks import build_field_error
from secretariat.features.grants.models import ExpenseShare
from secretariat.features.grants.mutations import get_or_create_action
from secretariat.features.grants.rows import GrantRow
from secretariat.features.ledger.models import Transaction


def load_claims(unit: ReadUnit, row: GrantRow) -> dict[int, Decimal]:
    """Load the percentage charged to a grant's action times the transaction's amount, by expense id."""
    query = (
        select(Transaction.id, Transaction.amount, ExpenseShare.percent)
        .join(ExpenseShare, ExpenseShare.expense_id == Transaction.id)
        .where(ExpenseShare.action_id == row.action_id, ExpenseShare.year.between(row.year_from, row.year_to))
    )
    return {id_: abs(amount) * percent for id_, amount, percent in unit.session.execute(query)}


def resolve_shares(unit: WriteUnit, row: GrantRow, shares: Sequence[tuple[str, int]]) -> dict[int, int]:
    """Return percentages by action id. Raises ``ValidationError`` if the grant's action has none."""
    percents = {}
    for name, percent in shares:
        is_grant_action = name_key(name) == name_key(row.action)
        action_id = row.action_id if is_grant_action else get_or_create_action(unit, name).id
        percents[action_id] = percent

    if row.action_id not in percents:
        raise build_field_error("shares", N_("Enter the share of “{action}”."), action=row.action)
    return percents


def set_shares(unit: WriteUnit, expense_id: int, year: int, percents: Mapping[int, int], *, replaces: bool) -> None:
    """Save shares by action id. All shares of an expense have one year, so ``year`` applies only if it has none yet."""
    shares = unit.session.scalars(select(ExpenseShare).filter_by(expense_id=expense_id)).all()
    existing = {share.action_id: share for share in shares}
    year = shares[0].year if shares else year

    for action_id, percent in percents.items():
        share = existing.pop(action_id, None) or ExpenseShare(expense_id=expense_id, action_id=action_id, year=year)
        share.percent = percent
        unit.add(share)
    if replaces:
        for share in existing.values():
            unit.delete(share)
