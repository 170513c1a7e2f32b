"""Lines of cost, and how actions share them."""

from __future__ import annotations

from decimal import Decimal
from pathlib import Path

from sqlalchemy import select

from secretariat.base.errors import Invalid, Refusal
from secretariat.base.formats import money
from secretariat.base.i18n import N_, _
from secretariat.base.progress import Progress
from secretariat.base.text import bare
from secretariat.objectives.records import Action
from secretariat.store.units import WriteUnit
from secretariat.subsidies.changes import carry_key, check_amounts, named
from secretariat.subsidies.commands import SaveExpense
from secretariat.subsidies.records import Expense, ExpenseShare, Subsidy, SubsidyFile
from secretariat.subsidies.rules import Nature
from secretariat.subsidies.service.base import SubsidyActions

_MOST_NAMED = 3


class ExpenseActions(SubsidyActions):
    """An expense is said once for all actions: that is how a euro asked twice is found."""

    def save_expense(self, command: SaveExpense) -> int:
        """Add or change an expense with all its shares; its id. Raises ``Invalid``, ``Settled``."""
        with (
            self._store.write(N_("Expense “{label}” recorded"), label=command.label) as unit,
            self._keeping_accounts(unit, command.subsidy_id),
        ):
            row, session = self._open_row(unit, command.subsidy_id), unit.session
            check_amounts(unit, command, "paid", "planned")
            if not row.year_from <= command.year <= row.year_to:
                raise Invalid({"year": Refusal(N_("This subsidy is for {years}: choose that."), years=row.years)})
            for id_, label in session.execute(select(Expense.id, Expense.label).filter_by(year=command.year)).all():
                if id_ != command.id and bare(label) == bare(command.label):
                    said = N_("“{label}” is there already for this year: give this action a share of that expense.")
                    raise Invalid({"label": Refusal(said, label=label)})
            wanted = {
                row.action_id if bare(name) == bare(row.action) else named(unit, Action, name).id: percent
                for name, percent in command.shares
            }
            if row.action_id not in wanted:
                raise Invalid({"shares": Refusal(N_("Give “{action}” its share."), action=row.action)})
            expense = unit.save(Expense, command.id, command, paid=command.paid or Decimal(0))
            held = {
                each.action_id: each for each in session.scalars(select(ExpenseShare).filter_by(expense_id=expense.id))
            }
            for action_id, percent in wanted.items():
                share = held.pop(action_id, None) or ExpenseShare(expense_id=expense.id, action_id=action_id)
                share.percent = percent
                if action_id == row.action_id:
                    share.planned = command.planned
                unit.add(share)
            for share in held.values():
                unit.delete(share)
            if command.id is not None:
                unit.touch(expense)
            return expense.id

    def import_expenses(self, subsidy_id: int, file: Path, progress: Progress | None = None) -> int:
        """Take the expenses of a table, all or none; how many. Raises ``Refusal``, ``EnvironmentFault``, ``Cancelled``.

        A known one keeps its shares and takes the amounts, which is told; this action gets of each what no other one
        has, and one of which it gets nothing stays as it is.
        """
        from secretariat.interchange.foreign import open_table
        from secretariat.subsidies.transfer import listed_expenses

        table = open_table(file, progress=progress)
        with (
            self._store.write(N_("Expenses taken from “{file}”: check their shares"), file=file.name) as unit,
            self._keeping_accounts(unit, subsidy_id),
        ):
            row, session = self._open_row(unit, subsidy_id), unit.session
            lines = listed_expenses(table.headers, [each.cells for each in table.rows], row, table.title)
            known = {(bare(each.label), each.year): each for each in session.scalars(select(Expense))}
            taken, replaced = [], []
            for line in lines:
                new = Expense(label=line.label, year=line.year, nature=line.nature or Nature.OTHER, paid=Decimal(0))
                expense = known.get((bare(line.label), line.year)) or unit.add(new)
                shares = session.scalars(select(ExpenseShare).filter_by(expense_id=expense.id)).all()
                own = next((each for each in shares if each.action_id == row.action_id), None)
                if own is None and (free := 100 - sum(each.percent for each in shares)) > 0:
                    own = unit.add(ExpenseShare(expense_id=expense.id, action_id=row.action_id, percent=free))
                if own is None:
                    taken.append(expense.label)
                    continue
                for said, old, amount in (
                    (N_("{label} (paid: {old} → {new})"), expense.paid, line.paid),
                    (N_("{label} (planned: {old} → {new})"), own.planned, line.planned),
                ):
                    if old and amount not in (None, old):
                        replaced.append(
                            _(said, label=expense.label, old=money(old, row.currency), new=money(amount, row.currency))
                        )
                expense.paid = expense.paid if line.paid is None else line.paid
                own.planned = own.planned if line.planned is None else line.planned
            _tell(unit, file, taken, replaced)
            return len(lines)

    def remove_expense(self, subsidy_id: int, expense_id: int) -> None:
        """Take an expense off the action of a subsidy; it stays as long as another one has a share of it."""
        with self._store.write("") as unit, self._keeping_accounts(unit, subsidy_id):
            row, expense = self._open_row(unit, subsidy_id), unit.get(Expense, expense_id)
            unit.label(N_("Expense “{label}” taken off “{title}”"), label=expense.label, title=row.title)
            shares = unit.session.scalars(select(ExpenseShare).filter_by(expense_id=expense.id)).all()
            is_last = all(each.action_id == row.action_id for each in shares)
            for file in unit.session.scalars(select(SubsidyFile).filter_by(expense_id=expense.id)).all():
                if is_last or file.subsidy_id == row.id:
                    file.expense_id = None
            for share in (each for each in shares if each.action_id == row.action_id):
                unit.delete(share)
            (unit.delete if is_last else unit.touch)(expense)

    def carry_key(self, subsidy_id: int) -> None:
        """Take over the expenses of the year before with their key and budget, nothing paid yet. Raises ``Refusal``."""
        with self._store.write(N_("Expenses of the year before taken over")) as unit:
            row = self._open_row(unit, subsidy_id)
            if not carry_key(unit, unit.get(Subsidy, row.id), row.year_from - 1):
                raise Refusal(N_("There is no expense of the year before left to take over."))


def _tell(unit: WriteUnit, file: Path, taken: list[str], replaced: list[str]) -> None:
    """An import names what it ``replaced``, and what others have ``taken``; one that changes nothing is refused."""
    unit.session.flush()
    labels, amounts = (", ".join(each[:_MOST_NAMED]) + "…" * (len(each) > _MOST_NAMED) for each in (taken, replaced))
    if replaced and taken:
        said = N_("Amounts replaced ({count}): {amounts}. Left out, as other actions have them in full: {labels}")
        unit.label(said, count=len(replaced), amounts=amounts, labels=labels)
    elif replaced:
        unit.label(N_("Expenses taken, amounts replaced ({count}): {amounts}"), count=len(replaced), amounts=amounts)
    elif taken and unit.images:
        unit.label(N_("Expenses taken, but for what other actions have in full: {labels}"), labels=labels)
    elif taken:
        raise Refusal(N_("Other actions have all of {labels}: take a share by “+ Expense”."), labels=labels)
    elif not unit.images:
        raise Refusal(N_("The expenses of “{file}” are there already: nothing was changed."), file=file.name)
