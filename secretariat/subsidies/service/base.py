"""What the actions on subsidies share."""

from __future__ import annotations

from collections.abc import Iterator
from contextlib import contextmanager
from decimal import Decimal

from sqlalchemy import select

from secretariat.association.actions import Actions
from secretariat.base.errors import Refusal
from secretariat.base.i18n import N_
from secretariat.store.units import ReadUnit
from secretariat.subsidies.reads import subsidies
from secretariat.subsidies.reads.sheets import row_of
from secretariat.subsidies.records import Expense, ExpenseShare
from secretariat.subsidies.rows import SubsidyRow
from secretariat.subsidies.rules import Standing, StepKind


class Settled(Refusal):
    """The account was rendered and the money came: the subsidy is only read."""


class SubsidyActions(Actions):
    """Finds the subsidy that an action is about."""

    def _row(self, unit: ReadUnit, subsidy_id: int) -> SubsidyRow:
        return row_of(subsidies(unit.session, self._today(unit)), subsidy_id)

    def _open_row(self, unit: ReadUnit, subsidy_id: int) -> SubsidyRow:
        if (row := self._row(unit, subsidy_id)).standing is Standing.SETTLED:
            raise Settled(N_("This subsidy is settled. To change it, first remove the day of its final account."))
        return row

    @contextmanager
    def _keeping_accounts(self, unit: ReadUnit, subsidy_id: int) -> Iterator[None]:
        """Raises ``Settled`` where what is done inside takes from the account that another subsidy has rendered."""
        rendered = [
            each
            for each in subsidies(unit.session, self._today(unit))
            if each.id != subsidy_id and each.step(StepKind.REPORT).done_on
        ]
        told = [(row, _claims(unit, row)) for row in rendered]
        yield
        for row, before in told:
            after = _claims(unit, row)
            if any(after.get(id_, 0) < claim for id_, claim in before.items()):
                raise Settled(
                    N_(
                        "The account of “{title}” was sent to {funder} with this share of the expense. To lower it, "
                        "first remove the day of that final account."
                    ),
                    title=row.title,
                    funder=row.funder,
                )


def _claims(unit: ReadUnit, row: SubsidyRow) -> dict[int, Decimal]:
    """By expense, what the action of a subsidy keeps of it, not rounded."""
    query = (
        select(Expense.id, Expense.paid, ExpenseShare.percent)
        .join(ExpenseShare)
        .where(ExpenseShare.action_id == row.action_id, Expense.year.between(row.year_from, row.year_to))
    )
    return {id_: paid * percent / 100 for id_, paid, percent in unit.session.execute(query)}
