"""Define the figures of the financial report."""

from __future__ import annotations

from decimal import Decimal

from secretariat.core.structs import Struct
from secretariat.features.association.rules.financial_years import FinancialYear
from secretariat.features.ledger.rules.kinds import ZERO, AccountingBasis, BudgetSource, CategoryKey, CategoryKind
from secretariat.features.ledger.rules.periods import AccountingPeriod
from secretariat.features.ledger.rules.result_parts import ResultPart


class CategoryFigures(Struct, frozen=True, kw_only=True):
    """Hold a category's total for the year and the one before, and its budgets. Expenses are positive too."""

    id: int
    name: str
    key: CategoryKey | None
    kind: CategoryKind
    is_hidden: bool
    amount: Decimal
    previous: Decimal
    previous_budget: Decimal | None
    budget: Decimal | None
    next_budget: Decimal | None

    @property
    def is_used(self) -> bool:
        return any((self.amount, self.previous, self.budget, self.next_budget))


class AccountFigures(Struct, frozen=True, kw_only=True):
    id: int
    name: str
    opening: Decimal
    closing: Decimal


class PartFigures(Struct, frozen=True, kw_only=True):
    """The income and the expenses of a class, an event or the general running, whose name is empty."""

    part: ResultPart
    name: str
    income: Decimal
    expenses: Decimal

    @property
    def result(self) -> Decimal:
        return self.income - self.expenses


class SupplementFigures(Struct, frozen=True, kw_only=True):
    """How many of a supplement were taken in a year, and the money collected for it."""

    name: str
    count: int
    collected: Decimal


class ResultBreakdown(Struct, frozen=True, kw_only=True):
    """The parts that add up to a year's result, and its supplements. With ``is_stored``, they date from its lock."""

    parts: tuple[PartFigures, ...]
    supplements: tuple[SupplementFigures, ...]
    is_stored: bool = False


class FinancialPosition(Struct, frozen=True, kw_only=True):
    """The balances of the entries at the end of a day. Each is positive on its usual side.

    ``reserves`` are the accounts' opening balances plus the results of earlier years. On the cash basis, unpaid debts
    make no entry, so ``receivables`` and ``payables`` are zero.
    """

    cash: Decimal
    receivables: Decimal
    prepaid: Decimal
    reserves: Decimal
    result: Decimal
    payables: Decimal
    vat: Decimal
    credits: Decimal
    advance_dues: Decimal  # paid before their season
    deferred: Decimal  # the other income that belongs to a later period

    @property
    def assets(self) -> Decimal:
        return self.cash + self.receivables + self.prepaid

    @property
    def received_ahead(self) -> Decimal:
        return self.credits + self.advance_dues + self.deferred

    @property
    def liabilities(self) -> Decimal:
        """Return the total of the reserves, the result and the debts, which equals the assets."""
        return self.reserves + self.result + self.payables + self.vat + self.received_ahead


class FinancialReport(Struct, frozen=True, kw_only=True):
    """Hold the report of one financial year; ``period`` stops today while the year runs.

    ``opening`` is the position on the day before the period, and ``closing`` on its last day. ``owed`` and ``to_pay``
    are the unpaid debts of that last day, on either basis.
    """

    financial_year: FinancialYear
    previous_year: FinancialYear
    next_year: FinancialYear
    period: AccountingPeriod
    previous_period: AccountingPeriod
    basis: AccountingBasis
    previous_basis: AccountingBasis
    comment: str
    currency: str
    categories: tuple[CategoryFigures, ...]
    accounts: tuple[AccountFigures, ...]
    owed: Decimal
    held_cheques: Decimal  # the part of ``owed`` that cheques kept for later cover
    to_pay: Decimal
    has_tax: bool  # some was booked in this year or in the one before
    opening: FinancialPosition
    closing: FinancialPosition
    breakdown: ResultBreakdown

    @property
    def year(self) -> int:
        """Return the key of the financial year."""
        return self.financial_year.key

    @property
    def credits(self) -> Decimal:
        return self.closing.credits

    @property
    def vat(self) -> Decimal:
        return self.closing.vat

    @property
    def advance_dues(self) -> Decimal:
        return self.closing.advance_dues

    @property
    def deferred(self) -> Decimal:
        return self.closing.deferred

    @property
    def income(self) -> Decimal:
        return sum((row.amount for row in self.categories if row.kind is CategoryKind.INCOME), ZERO)

    @property
    def expenses(self) -> Decimal:
        return sum((row.amount for row in self.categories if row.kind is CategoryKind.EXPENSE), ZERO)

    @property
    def result(self) -> Decimal:
        return self.income - self.expenses

    def propose_budget(self, source: BudgetSource, *, is_next: bool) -> dict[int, Decimal]:
        """Return by category id what this year's budget, or next year's, takes from the year before it."""
        amounts = {}
        for row in self.categories:
            if source is BudgetSource.BUDGET:
                amount = row.budget if is_next else row.previous_budget
            else:
                amount = row.amount if is_next else row.previous
            # A category whose refunds exceed its spending plans nothing.
            if amount is not None and amount > 0 and not row.is_hidden:
                amounts[row.id] = amount
        return amounts
