"""Charge an imported table of expenses to a grant's action, and tell the user what was replaced or skipped."""

from __future__ import annotations

from collections.abc import Iterator, Mapping, Sequence
from decimal import Decimal
from pathlib import Path

from secretariat.core.errors import UserError
from secretariat.core.i18n import N_, _
from secretariat.core.locale_formatting import format_money
from secretariat.db.unit_of_work import WriteUnit
from secretariat.features.grants.expense_import import ImportedExpense
from secretariat.features.grants.expense_matching import ExpenseMatcher
from secretariat.features.grants.expense_shares import set_shares
from secretariat.features.grants.mutations import set_budget
from secretariat.features.grants.queries import book
from secretariat.features.grants.rows import GrantExpenseRow, GrantRow
from secretariat.features.grants.rules import ZERO

_MAX_LISTED = 3


def charge_imported_expenses(
    unit: WriteUnit, row: GrantRow, lines: Sequence[ImportedExpense], account_id: int | None, file: Path
) -> None:
    """Record the lines of ``file`` in the ledger, charge them to a grant's action, set its budget and label the import.

    Raises ``UserError`` if a line cannot be recorded, or if nothing changes.
    """
    matcher = ExpenseMatcher(unit, row, lines, account_id)

    fully_allocated = []
    budgets: dict[tuple[int, int], Decimal] = {}  # by (year, category id)
    for line in lines:
        percents = {cost.id: _get_free_percent(cost) for cost in matcher.get_matches(line)}
        if percents and not any(percents.values()):
            fully_allocated.append(line.label)
            continue

        for expense_id in matcher.record(line):
            if percent := percents.get(expense_id, 100):
                set_shares(unit, expense_id, line.year, {row.action_id: percent}, replaces=False)
        if line.planned is not None:
            key = line.year, matcher.get_category_id(line)
            budgets[key] = budgets.get(key, ZERO) + line.planned

    replaced = [*matcher.replaced, *_iter_replaced_budgets(unit, row, budgets)]
    for (year, category_id), amount in budgets.items():
        set_budget(unit, row.action_id, year, {category_id: amount})
    _label_import(unit, file, fully_allocated, replaced)


def _get_free_percent(cost: GrantExpenseRow) -> int:
    """Return the share of the grant's action, else the percentage that no action has."""
    return cost.action_share.percent or max(0, 100 - sum(share.percent for share in cost.shares))


def _iter_replaced_budgets(unit: WriteUnit, row: GrantRow, budgets: Mapping[tuple[int, int], Decimal]) -> Iterator[str]:
    for line in book.load_statement_lines(unit.session, row, ()):
        for year, amount in line.budgets.items():
            old = format_money(amount, row.currency)
            new = format_money(budgets.get((year, line.id), amount), row.currency)
            if old != new:
                yield _("{label} (planned: {old} → {new})", label=line.label, old=old, new=new)


def _format_short_list(names: list[str]) -> str:
    listed = ", ".join(names[:_MAX_LISTED])
    return f"{listed}…" if len(names) > _MAX_LISTED else listed


def _label_import(unit: WriteUnit, file: Path, fully_allocated: list[str], replaced: list[str]) -> None:
    """Label an import with the amounts replaced and the expenses skipped.

    Raises ``UserError`` if the import changed nothing.
    """
    unit.session.flush()
    labels = _format_short_list(fully_allocated)
    amounts = _format_short_list(replaced)

    if replaced and fully_allocated:
        message = N_("Amounts replaced ({count}): {amounts}. Skipped, as fully charged to other actions: {labels}")
        unit.label(message, count=len(replaced), amounts=amounts, labels=labels)
    elif replaced:
        unit.label(N_("Expenses imported, amounts replaced ({count}): {amounts}"), count=len(replaced), amounts=amounts)
    elif fully_allocated and unit.row_changes:
        unit.label(N_("Expenses imported, except those fully charged to other actions: {labels}"), labels=labels)
    elif fully_allocated:
        raise UserError(
            N_("Already fully charged to other actions: {labels}. Use “Choose expenses” to split them."), labels=labels
        )
    elif not unit.row_changes:
        raise UserError(N_("The expenses in “{file}” were already imported. Nothing was changed."), file=file.name)
