"""What the actions on subsidies share."""

from __future__ import annotations

from secretariat.association.actions import Actions
from secretariat.base.errors import Refusal
from secretariat.base.i18n import N_
from secretariat.store.units import ReadUnit
from secretariat.subsidies.reads import subsidies
from secretariat.subsidies.reads.sheets import row_of
from secretariat.subsidies.rows import SubsidyRow
from secretariat.subsidies.rules import Standing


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
