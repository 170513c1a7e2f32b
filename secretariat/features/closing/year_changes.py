"""Change the dates of the financial years (docs/design/money.md#financial-years)."""

from __future__ import annotations

from sqlalchemy import select

from secretariat.core.errors import UserError
from secretariat.core.i18n import N_, _
from secretariat.db.unit_of_work import WriteUnit
from secretariat.db.version_conflicts import check_value_unchanged
from secretariat.features.association.hookspecs import FINANCIAL_YEAR_CHANGES
from secretariat.features.association.queries import (
    load_association,
    load_financial_years,
)
from secretariat.features.association.rules.financial_years import FinancialYears
from secretariat.features.closing.commands import SetClosingDate
from secretariat.features.closing.rules.closing_dates import move_closing
from secretariat.features.ledger.models import Budget, TreasurerComment


def change_closing_date(unit: WriteUnit, command: SetClosingDate) -> None:
    """Store the new financial years and let what depends on them follow. The commit refuses to move a locked one.

    Raises ``StaleRecordError`` if the years changed since they were displayed, and ``UserError`` if the transition does
    not start when a year does.
    """
    before = load_financial_years(unit.session)
    check_value_unchanged(command.over, before)
    if command.transition and before.find_start(command.transition.first_on) != command.transition.first_on:
        raise UserError(N_("Choose the first new closing date."))

    after = move_closing(before, command.month, command.transition)
    if after == before:
        return
    load_association(unit.session).set_financial_years(after)
    unit.session.flush()

    if unit.session.scalar(select(Budget.id).limit(1)):
        unit.notices.append(_("Budgets keep their amounts. Check them in the financial report."))
    _move_notes_of_removed_years(unit, before, after)
    for follow in FINANCIAL_YEAR_CHANGES.all():
        follow(unit)


def _move_notes_of_removed_years(unit: WriteUnit, before: FinancialYears, after: FinancialYears) -> None:
    """Give the budget and the comment of a year that disappears to the one in which it ended, if that has none."""
    tables: tuple[list[Budget] | list[TreasurerComment], ...] = (
        list(unit.session.scalars(select(Budget))),
        list(unit.session.scalars(select(TreasurerComment))),
    )
    for rows in tables:
        for key in sorted({row.year for row in rows}):
            old = before.get(key)
            has_disappeared = old.key == key and after.get(key).key != key
            if not has_disappeared:
                continue

            new = after.find(old.ends_on)
            if any(row.year == new.key for row in rows):
                unit.notices.append(_("The budget or comment of {year} is no longer shown.", year=old.label))
                continue
            for row in rows:
                if row.year == key:
                    row.year = new.key
