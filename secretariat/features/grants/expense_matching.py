"""Find the lines of a table of expenses in the ledger, and record those that are not there."""

from __future__ import annotations

import re
from collections.abc import Sequence
from datetime import date
from hashlib import sha256

from sqlalchemy import select

from secretariat.core.errors import UserError, ValidationError
from secretariat.core.i18n import N_, _
from secretariat.core.locale_formatting import format_money, format_short_date
from secretariat.core.text_normalization import name_key
from secretariat.db.unit_of_work import WriteUnit
from secretariat.features.association.queries import load_first_unlocked_date
from secretariat.features.grants.expense_import import ImportedExpense
from secretariat.features.grants.mutations import add_notice
from secretariat.features.grants.payments import check_changeable
from secretariat.features.grants.queries.book import load_costs
from secretariat.features.grants.rows import GrantExpenseRow, GrantRow
from secretariat.features.grants.rules import ZERO, compute_grant_period
from secretariat.features.ledger.commands import SaveTransaction, SplitDraft
from secretariat.features.ledger.models import FinanceCategory, Transaction
from secretariat.features.ledger.mutations import replace_splits
from secretariat.features.ledger.queries.accounts import load_category_id
from secretariat.features.ledger.recording import record_transaction
from secretariat.features.ledger.rules.kinds import CategoryKey, CategoryKind

_SAME_EXPENSE_DAYS = 45  # between the date of a bill and its payment
_CLASS_LENGTH = len("60")
_NUMBER_LENGTH = 6
_KEY_PREFIX = "expense:"  # of the idempotency key of a transaction that a table added


def get_or_create_category(unit: WriteUnit, line: ImportedExpense) -> int | None:
    """Return the id of the category closest to a line's account number, or None if it has no such number.

    A class of accounts without any category, such as 68, gets one named after the line.
    """
    if not (match := re.match(r"6\d{1,11}", line.ledger_number, re.ASCII)):
        return None
    number = match.group().ljust(_NUMBER_LENGTH, "0")

    def count_common_digits(category: FinanceCategory) -> int:
        return max(size for size in range(len(number) + 1) if category.ledger_number.startswith(number[:size]))

    def rank(category: FinanceCategory) -> tuple[int, bool, int]:
        return count_common_digits(category), category.key is not CategoryKey.BAD_DEBTS, -category.id

    categories = unit.session.scalars(select(FinanceCategory).filter_by(kind=CategoryKind.EXPENSE)).all()
    closest = max(categories, key=rank)
    if count_common_digits(closest) >= _CLASS_LENGTH:
        return closest.id
    return unit.add(FinanceCategory(name=line.label, kind=CategoryKind.EXPENSE, ledger_number=number)).id


class ExpenseMatcher:
    """Turn the lines of one table into transactions, so that nothing is in the ledger twice.

    Creating an instance adds the categories that the lines need. ``replaced`` describes the amounts that were changed.
    """

    def __init__(
        self, unit: WriteUnit, row: GrantRow, lines: Sequence[ImportedExpense], account_id: int | None
    ) -> None:
        self._unit = unit
        self._row = row
        self._account_id = account_id
        self.replaced: list[str] = []
        self._has_lock_notice = False

        charged, others = load_costs(unit.session, row)
        self._free = [*charged, *others]  # the expenses that no line stands for yet
        self._categories = {line: get_or_create_category(unit, line) for line in lines}
        self._earlier = {line: self._load_earlier_entry(line) for line in lines}
        of_tables = select(Transaction.id).where(Transaction.operation.startswith(_KEY_PREFIX))
        self._table_ids = set(unit.session.scalars(of_tables))
        self._sundry_id = load_category_id(unit.session, CategoryKey.OTHER_EXPENSES)

        self._matches: dict[ImportedExpense, list[GrantExpenseRow]] = {}
        self._match_lines(lines)

    def _match_lines(self, lines: Sequence[ImportedExpense]) -> None:
        """Give each line the expenses that it stands for, trying the surest evidence first."""
        for line, earlier in self._earlier.items():
            self._take(line, [cost for cost in self._free if earlier and cost.id == earlier.id])

        for find in (self._find_by_label, self._find_by_amount, self._find_by_category):
            for line in lines:
                if not self._matches[line]:
                    self._take(line, find(line))

    def get_matches(self, line: ImportedExpense) -> list[GrantExpenseRow]:
        """Return the expenses of the ledger that a line stands for."""
        return self._matches[line]

    def get_category_id(self, line: ImportedExpense) -> int:
        """Return the category of a line: that of its transactions, else of its account number, else sundry expenses."""
        booked = [category_id for cost in self._matches[line] for category_id in cost.parts]
        category_id = booked[0] if booked else self._categories[line]
        return category_id or self._sundry_id

    def record(self, line: ImportedExpense) -> list[int]:
        """Return the ids of a line's transactions, after adding one or updating what an earlier table added.

        Raises ``UserError`` if the line may include expenses that the ledger already has, or cannot be recorded.
        """
        matches = self._matches[line]
        earlier = self._earlier[line]
        split = SplitDraft(-(line.paid or ZERO), category_id=self.get_category_id(line))
        if line.paid and not matches:
            self._check_not_in_ledger(line)
            transaction = self._add_transaction(line, split)
            transaction.operation = None if earlier else _build_key(line)
            return [transaction.id]

        if line.paid and earlier and line.paid != matches[0].paid:
            self._check_not_in_ledger(line)
            self._replace_amount(earlier, matches[0], split)
        return [cost.id for cost in matches]

    def _replace_amount(self, transaction: Transaction, cost: GrantExpenseRow, split: SplitDraft) -> None:
        check_changeable(self._unit, transaction, is_shared=len(cost.parts) > 1 or transaction.amount != -cost.paid)

        old = format_money(cost.paid, self._row.currency)
        new = format_money(-split.amount, self._row.currency)
        self.replaced.append(_("{label} (paid: {old} → {new})", label=cost.label, old=old, new=new))

        transaction.amount = split.amount
        replace_splits(self._unit, transaction, [split])

    def _add_transaction(self, line: ImportedExpense, split: SplitDraft) -> Transaction:
        """Record a line on its date, or else on the day of its year nearest to today; never in a locked period."""
        period = compute_grant_period(self._row.financial_years, line.year, line.year)
        open_on = load_first_unlocked_date(self._unit.session)
        on = line.on or max(period.starts_on, min(period.ends_on, self._row.today))
        if on < open_on and not self._has_lock_notice:
            self._has_lock_notice = True
            message = N_("The accounts of that year are locked, so the new expenses are dated {date}.")
            add_notice(self._unit, _(message, date=format_short_date(open_on)))

        command = SaveTransaction(
            paid_on=max(on, open_on), splits=(split,), account_id=self._account_id, description=line.label
        )
        try:
            return record_transaction(self._unit, command)
        except ValidationError as error:
            raise UserError(N_("“{label}”: {why}"), label=line.label, why=str(error)) from error

    def _load_earlier_entry(self, line: ImportedExpense) -> Transaction | None:
        """Load what an earlier table recorded under a line's label and year."""
        return self._unit.session.scalar(select(Transaction).filter_by(operation=_build_key(line)))

    def _take(self, line: ImportedExpense, costs: list[GrantExpenseRow]) -> None:
        self._matches[line] = costs
        self._free = [cost for cost in self._free if cost not in costs]

    def _list_candidates(self, line: ImportedExpense) -> list[GrantExpenseRow]:
        """List the free expenses near a line's date, else those of its year."""

        def is_candidate(cost: GrantExpenseRow) -> bool:
            if line.on and cost.on:
                return abs((cost.on - line.on).days) <= _SAME_EXPENSE_DAYS
            return cost.year == line.year and (bool(cost.shares) or (cost.on or date.min) <= self._row.closed_on)

        return [cost for cost in self._free if is_candidate(cost)]

    def _list_namesakes(self, line: ImportedExpense) -> list[GrantExpenseRow]:
        return [cost for cost in self._list_candidates(line) if name_key(cost.label) == name_key(line.label)]

    def _list_of_category(self, line: ImportedExpense) -> list[GrantExpenseRow]:
        return [
            cost
            for cost in self._list_candidates(line)
            if self._categories[line] in cost.parts and cost.id not in self._table_ids
        ]

    def _list_of_amount(self, line: ImportedExpense) -> list[GrantExpenseRow]:
        """List the expenses of a line's amount, except those that a table added under another label."""
        return [
            cost for cost in self._list_candidates(line) if cost.paid == line.paid and cost.id not in self._table_ids
        ]

    def _find_by_label(self, line: ImportedExpense) -> list[GrantExpenseRow]:
        namesakes = self._list_namesakes(line)
        return namesakes if line.paid in (None, sum(cost.paid for cost in namesakes)) else []

    def _find_by_amount(self, line: ImportedExpense) -> list[GrantExpenseRow]:
        """Find the only expense of a line's amount that has its date, or else its category, or else may be of any."""
        equal = self._list_of_amount(line)
        category_id = self._categories[line]
        choices = (
            [cost for cost in equal if line.on and cost.on == line.on],
            [cost for cost in equal if category_id in cost.parts],
            [cost for cost in equal if category_id is None or self._sundry_id in cost.parts],
        )
        return next((costs for costs in choices if len(costs) == 1), [])

    def _find_by_category(self, line: ImportedExpense) -> list[GrantExpenseRow]:
        costs = self._list_of_category(line)
        return costs if sum(cost.paid for cost in costs) == line.paid else []

    def _check_not_in_ledger(self, line: ImportedExpense) -> None:
        """Raise ``UserError`` if a free expense has a line's amount or label, or may be part of an undated total."""
        doubtful = self._list_of_amount(line) + self._list_namesakes(line)
        if line.on is None:
            doubtful += (cost for cost in self._list_of_category(line) if cost.on and cost.paid < (line.paid or 0))
        if doubtful:
            raise UserError(
                N_(
                    "“{label}” may already be in the accounts as “{other}” ({amount}). To avoid a duplicate, remove "
                    "its row and use “Choose expenses”."
                ),
                label=line.label,
                other=doubtful[0].label,
                amount=format_money(doubtful[0].paid, self._row.currency),
            )


def _build_key(line: ImportedExpense) -> str:
    """Build the idempotency key by which a later table recognises the transaction that a line added."""
    digest = sha256(f"{name_key(line.label)} {line.on}".encode()).hexdigest()
    return f"{_KEY_PREFIX}{line.year}:{digest[:24]}"
