"""Manage the expenses of grants and their allocation between actions."""

from __future__ import annotations

from decimal import Decimal
from pathlib import Path

from sqlalchemy import select

from secretariat.core.errors import UserError, ValidationError
from secretariat.core.i18n import N_, _
from secretariat.core.locale_formatting import format_money
from secretariat.core.progress import Progress
from secretariat.core.text_normalization import name_key
from secretariat.db.unit_of_work import WriteUnit
from secretariat.features.grants.commands import SaveGrantExpense
from secretariat.features.grants.models import Expense, ExpenseShare, Grant, GrantFile
from secretariat.features.grants.mutations import (
    check_amounts,
    copy_expense_shares,
    get_or_create_action,
)
from secretariat.features.grants.rules import ExpenseCategory
from secretariat.features.grants.service.base_service import GrantServiceBase

_MAX_LISTED = 3


class ExpenseActions(GrantServiceBase):
    """Manage expenses. Each is recorded once for all actions, so that double claims can be detected."""

    def save_expense(self, command: SaveGrantExpense) -> int:
        """Create or update an expense with all its shares, and return its id.

        Raises ``ValidationError`` or ``GrantSettledError``.
        """
        with (
            self._store.write(N_("Expense “{label}” recorded"), label=command.label) as unit,
            self._protect_reported_shares(unit, command.subsidy_id),
        ):
            row, session = self._load_editable_row(unit, command.subsidy_id), unit.session
            check_amounts(unit, command, "paid", "planned")
            if not row.year_from <= command.year <= row.year_to:
                raise ValidationError(
                    {"year": UserError(N_("This subsidy is for {years}: choose that."), years=row.years)}
                )
            for id_, label in session.execute(select(Expense.id, Expense.label).filter_by(year=command.year)).all():
                if id_ != command.id and name_key(label) == name_key(command.label):
                    message = N_("“{label}” is there already for this year: give this action a share of that expense.")
                    raise ValidationError({"label": UserError(message, label=label)})
            percents = {
                row.action_id
                if name_key(name) == name_key(row.action)
                else get_or_create_action(unit, name).id: percent
                for name, percent in command.shares
            }
            if row.action_id not in percents:
                raise ValidationError({"shares": UserError(N_("Give “{action}” its share."), action=row.action)})
            expense = unit.save(Expense, command.id, command, paid=command.paid or Decimal(0))
            existing_shares = {
                existing.action_id: existing
                for existing in session.scalars(select(ExpenseShare).filter_by(expense_id=expense.id))
            }
            for action_id, percent in percents.items():
                share = existing_shares.pop(action_id, None) or ExpenseShare(expense_id=expense.id, action_id=action_id)
                share.percent = percent
                if action_id == row.action_id:
                    share.planned = command.planned
                unit.add(share)
            for share in existing_shares.values():
                unit.delete(share)
            if command.id is not None:
                unit.touch(expense)
            return expense.id

    def import_expenses(self, subsidy_id: int, file: Path, progress: Progress | None = None) -> int:
        """Import all or none of the expenses in a spreadsheet, and return their number.

        An existing expense keeps its shares and takes the new amounts, which the notice lists. The grant's action gets
        the unallocated percentage; an expense fully allocated to others is unchanged. Raises ``UserError`` or
        ``InfrastructureError``, and can be cancelled.
        """
        from secretariat.features.grants.expense_import import parse_expense_table
        from secretariat.formats.sandboxed_readers import open_table

        table = open_table(file, progress=progress)
        with (
            self._store.write(N_("Expenses taken from “{file}”: check their shares"), file=file.name) as unit,
            self._protect_reported_shares(unit, subsidy_id),
        ):
            row, session = self._load_editable_row(unit, subsidy_id), unit.session
            lines = parse_expense_table(table.headers, [table_row.cells for table_row in table.rows], row, table.title)
            existing = {(name_key(record.label), record.year): record for record in session.scalars(select(Expense))}
            fully_allocated, replaced = [], []
            for line in lines:
                new = Expense(
                    label=line.label, year=line.year, nature=line.nature or ExpenseCategory.OTHER, paid=Decimal(0)
                )
                expense = existing.get((name_key(line.label), line.year)) or unit.add(new)
                shares = session.scalars(select(ExpenseShare).filter_by(expense_id=expense.id)).all()
                own = next((share for share in shares if share.action_id == row.action_id), None)
                if own is None and (free := 100 - sum(share.percent for share in shares)) > 0:
                    own = unit.add(ExpenseShare(expense_id=expense.id, action_id=row.action_id, percent=free))
                if own is None:
                    fully_allocated.append(expense.label)
                    continue
                for message, old, amount in (
                    (N_("{label} (paid: {old} → {new})"), expense.paid, line.paid),
                    (N_("{label} (planned: {old} → {new})"), own.planned, line.planned),
                ):
                    if old and amount not in (None, old):
                        replaced.append(
                            _(
                                message,
                                label=expense.label,
                                old=format_money(old, row.currency),
                                new=format_money(amount, row.currency),
                            )
                        )
                expense.paid = expense.paid if line.paid is None else line.paid
                own.planned = own.planned if line.planned is None else line.planned
            _label_import(unit, file, fully_allocated, replaced)
            return len(lines)

    def remove_expense(self, subsidy_id: int, expense_id: int) -> None:
        """Remove an expense from a grant's action, and delete it if no other action has a share."""
        with self._store.write("") as unit, self._protect_reported_shares(unit, subsidy_id):
            row, expense = self._load_editable_row(unit, subsidy_id), unit.get(Expense, expense_id)
            unit.label(N_("Expense “{label}” taken off “{title}”"), label=expense.label, title=row.title)
            shares = unit.session.scalars(select(ExpenseShare).filter_by(expense_id=expense.id)).all()
            is_last = all(expense_share.action_id == row.action_id for expense_share in shares)
            for file in unit.session.scalars(select(GrantFile).filter_by(expense_id=expense.id)).all():
                if is_last or file.subsidy_id == row.id:
                    file.expense_id = None
            for share in (expense_share for expense_share in shares if expense_share.action_id == row.action_id):
                unit.delete(share)
            (unit.delete if is_last else unit.touch)(expense)

    def copy_last_year_expenses(self, subsidy_id: int) -> None:
        """Copy last year's expenses to a grant, with their shares and budget but nothing paid.

        Raises ``UserError`` if there is none to copy.
        """
        with self._store.write(N_("Expenses of the year before taken over")) as unit:
            row = self._load_editable_row(unit, subsidy_id)
            if not copy_expense_shares(unit, unit.get(Grant, row.id), row.year_from - 1):
                raise UserError(N_("There is no expense of the year before left to take over."))


def _label_import(unit: WriteUnit, file: Path, fully_allocated: list[str], replaced: list[str]) -> None:
    """Label an import with the amounts replaced and the expenses skipped.

    Raises ``UserError`` if the import changed nothing.
    """
    unit.session.flush()
    labels, amounts = (
        ", ".join(names[:_MAX_LISTED]) + "…" * (len(names) > _MAX_LISTED) for names in (fully_allocated, replaced)
    )
    if replaced and fully_allocated:
        message = N_("Amounts replaced ({count}): {amounts}. Left out, as other actions have them in full: {labels}")
        unit.label(message, count=len(replaced), amounts=amounts, labels=labels)
    elif replaced:
        unit.label(N_("Expenses taken, amounts replaced ({count}): {amounts}"), count=len(replaced), amounts=amounts)
    elif fully_allocated and unit.row_changes:
        unit.label(N_("Expenses taken, but for what other actions have in full: {labels}"), labels=labels)
    elif fully_allocated:
        raise UserError(N_("Other actions have all of {labels}: take a share by “+ Expense”."), labels=labels)
    elif not unit.row_changes:
        raise UserError(N_("The expenses of “{file}” are there already: nothing was changed."), file=file.name)
