"""Lock financial years during a history, and check that their figures never move afterwards.

See docs/design/money.md#locks.
"""

from collections.abc import Callable, Sequence
from dataclasses import dataclass
from datetime import date, timedelta
from random import Random

import pytest

from secretariat.core.errors import UserError
from secretariat.features.association.rules.financial_years import FinancialYear
from secretariat.features.closing.commands import UnlockAccounts
from secretariat.features.ledger.rules.errors import PartlyRefundedError
from secretariat.features.ledger.rules.periods import AccountingPeriod
from tests.helpers.histories.facts import Fact
from tests.helpers.histories.figures import Figures, list_differences, read_parts, read_year
from tests.helpers.histories.treasurer import FIRST_DAY, LAST_DAY, Treasurer

_DAY = timedelta(days=1)


@dataclass(frozen=True)
class Lock(Fact):
    """Lock the financial year that ends on ``until``, and remember its figures."""

    until: date

    def enter(self, treasurer: Treasurer) -> None:
        year = treasurer.app.association.financial_years().find(self.until)
        treasurer.locked_figures[year] = _read_accounts(treasurer, year)
        treasurer.app.closing.lock(self.until)


def lock_when_complete(treasurer: Treasurer, facts: Sequence[Fact]) -> list[Fact]:
    """Add to some facts the lock of each year, as soon as no fact is left that bears one of its dates."""
    steps = list(facts)
    for until in _list_closing_days(treasurer):
        last_rank = max(rank for rank, step in enumerate(steps) if step.first_day <= until or isinstance(step, Lock))
        steps.insert(last_rank + 1, Lock(max(until + _DAY, steps[last_rank].day), until))
    return steps


def lock_too_early(random: Random, treasurer: Treasurer, facts: Sequence[Fact]) -> list[Fact]:
    """Add to some facts the lock of each year on the day after its end, perhaps before its last facts are entered."""
    steps = list(facts)
    for until in _list_closing_days(treasurer):
        rank = sum(step.day <= until for step in steps)
        for _attempt in range(random.randint(0, 3)):
            if rank > 1 and not isinstance(steps[rank - 1], Lock):
                rank -= 1
        steps.insert(rank, Lock(until + _DAY, until))
    return steps


def unlock_if_told(treasurer: Treasurer, action: Callable[[], None]) -> None:
    """Perform an action. If its refusal says to unlock the accounts, do so for the time of that action."""
    try:
        action()
    except UserError as error:
        # A locked payment cannot be replaced while it has a refund, which is usually locked too.
        has_locked_refund = isinstance(error, PartlyRefundedError) and treasurer.locked_figures
        offers_later_date = "ou déverrouillez-les" in str(error)
        if offers_later_date or ("verrouillez" not in str(error).lower() and not has_locked_refund):
            raise

        treasurer.note(f"unlocks: {error}")
        check_locked_years(treasurer)
        treasurer.app.closing.unlock(UnlockAccounts(first_on=FIRST_DAY, reason="Correction"))
        try:
            action()
        finally:
            for year in list(treasurer.locked_figures):
                Lock(treasurer.app.today, year.ends_on).enter(treasurer)


def check_locked_years(treasurer: Treasurer) -> None:
    for year, figures in treasurer.locked_figures.items():
        if differences := list_differences(figures, _read_accounts(treasurer, year)):
            pytest.fail("\n".join((f"the locked year {year.label} has moved", *differences)), pytrace=False)


def _list_closing_days(treasurer: Treasurer) -> list[date]:
    years = treasurer.app.association.financial_years().list_between(FIRST_DAY, LAST_DAY)
    return sorted(year.ends_on for year in years if year.ends_on <= LAST_DAY)


def _read_accounts(treasurer: Treasurer, year: FinancialYear) -> Figures:
    """Read a year's figures, each line of its journal, and its last day's debts. A merge may rename their debtors."""
    figures = read_year(treasurer.app, year) | read_parts(treasurer.app, year)
    accounts = treasurer.app.closing.accounts(AccountingPeriod.from_year(year))
    figures |= {f"debt {debt.reference}": debt.balance for debt in accounts.owed}

    for entry in accounts.entries:
        for rank, line in enumerate(entry.lines):
            label = f"entry {entry.piece} of {entry.on}, line {rank}, account {line.account}, party {line.party_id}"
            figures[label] = figures.get(label, 0) + line.amount
    return figures
