"""Provide the base class and the shared checks of the grant actions."""

from __future__ import annotations

from collections.abc import Iterator
from contextlib import contextmanager
from decimal import Decimal

from sqlalchemy import select

from secretariat.core.errors import UserError
from secretariat.core.i18n import N_
from secretariat.db.unit_of_work import ReadUnit
from secretariat.features.association.base_service import BaseService
from secretariat.features.grants.models import Expense, ExpenseShare
from secretariat.features.grants.queries import load_grants
from secretariat.features.grants.queries.grant_details import get_grant_row
from secretariat.features.grants.rows import GrantRow
from secretariat.features.grants.rules import GrantStatus, GrantStepKind


class GrantSettledError(UserError):
    """Raised on changing a grant whose financial report was sent and whose payments were received."""


class GrantServiceBase(BaseService):
    """Provide the grant lookups shared by all grant actions."""

    def _load_row(self, unit: ReadUnit, subsidy_id: int) -> GrantRow:
        return get_grant_row(load_grants(unit.session, self._today(unit)), subsidy_id)

    def _load_editable_row(self, unit: ReadUnit, subsidy_id: int) -> GrantRow:
        if (row := self._load_row(unit, subsidy_id)).standing is GrantStatus.SETTLED:
            raise GrantSettledError(
                N_("This subsidy is settled. To change it, first remove the day of its final account.")
            )
        return row

    @contextmanager
    def _protect_reported_shares(self, unit: ReadUnit, subsidy_id: int) -> Iterator[None]:
        """Raise ``GrantSettledError`` if the block lowers an expense share that another grant has reported."""
        reported = [
            other
            for other in load_grants(unit.session, self._today(unit))
            if other.id != subsidy_id and other.step(GrantStepKind.REPORT).done_on
        ]
        claims_before = [(row, _load_claims(unit, row)) for row in reported]
        yield
        for row, before in claims_before:
            after = _load_claims(unit, row)
            if any(after.get(id_, 0) < claim for id_, claim in before.items()):
                raise GrantSettledError(
                    N_(
                        "The account of “{title}” was sent to {funder} with this share of the expense. To lower it, "
                        "first remove the day of that final account."
                    ),
                    title=row.title,
                    funder=row.funder,
                )


def _load_claims(unit: ReadUnit, row: GrantRow) -> dict[int, Decimal]:
    """Load the unrounded amount charged to a grant's action, by expense id."""
    query = (
        select(Expense.id, Expense.paid, ExpenseShare.percent)
        .join(ExpenseShare)
        .where(ExpenseShare.action_id == row.action_id, Expense.year.between(row.year_from, row.year_to))
    )
    return {id_: paid * percent / 100 for id_, paid, percent in unit.session.execute(query)}
