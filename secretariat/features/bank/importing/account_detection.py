"""Infer the account of a file without an account number from its balances, lines and layout."""

from __future__ import annotations

import enum
from collections import Counter
from collections.abc import Sequence
from datetime import date, timedelta
from decimal import Decimal

from sqlalchemy import func, select
from sqlalchemy.orm import Session

from secretariat.features.accounting.models import BankAccount, BankLine, BankStatement
from secretariat.formats.statements.statement_types import StatementLine, StatementSection


class AccountFit(enum.IntEnum):
    """Rank how well a file fits a bank account."""

    DOUBTED = 0
    """The balance does not follow, no line of the same dates is shared, or the layout is new."""
    USUAL = 1
    """The layout matches earlier files, and there is no other evidence."""
    SHARED = 2
    """Some of the file's lines are already in the account."""
    FOLLOWING = 3
    """The file's balance agrees with the account's."""


def compute_account_fit(
    session: Session,
    account: BankAccount,
    section: StatementSection,
    lines: Sequence[StatementLine],
    layout: str | None,
) -> AccountFit:
    """Rate how well a section of a statement file fits an account.

    Args:
        lines: The first lines of the section.
        layout: The file's layout, or None if the user already assigned that layout to this account.
    """
    statements = session.scalars(select(BankStatement).filter_by(account_id=account.id)).all()
    in_account = BankLine.account_id == account.id
    days = BankLine.booked_on.between(section.first_on or date.max, section.last_on or date.min)
    counted = select(BankLine.booked_on, BankLine.amount, func.count()).group_by(BankLine.booked_on, BankLine.amount)
    stored_counts = Counter(
        {(day, _to_cents(amount)): count for day, amount, count in session.execute(counted.where(in_account, days))}
    )
    shared = (stored_counts & Counter((line.booked_on, line.amount) for line in lines)).total()
    follows = _does_balance_agree(session, account, statements, section)
    if follows or shared > 1 or (shared and follows is None):
        return AccountFit.FOLLOWING if follows else AccountFit.SHARED
    is_contradictory = len(lines) == section.count and (
        any(
            section.first_on and section.last_on and section.first_on < day < section.last_on
            for day, _amount in stored_counts
        )
        or any(statement.first_on < line.booked_on < statement.last_on for statement in statements for line in lines)
    )
    is_usual = layout is None or any(statement.layout == layout for statement in statements)
    return AccountFit.USUAL if is_usual and follows is None and not is_contradictory else AccountFit.DOUBTED


def _does_balance_agree(
    session: Session, account: BankAccount, statements: Sequence[BankStatement], section: StatementSection
) -> bool | None:
    """Return whether a balance in the file equals the account's on that date; None if either has none."""
    closed = [
        (statement.closing_on or statement.last_on, _to_cents(statement.closing))
        for statement in statements
        if statement.closing is not None
    ]
    if section.closing is None or section.first_on is None or section.last_on is None or not closed:
        return None
    opening = section.closing - section.total if section.opening is None else section.opening
    if opening in (closing for _day, closing in closed):
        return True
    by_day = select(BankLine.booked_on, func.sum(BankLine.amount)).where(BankLine.account_id == account.id)
    sums = [(day, _to_cents(amount)) for day, amount in session.execute(by_day.group_by(BankLine.booked_on))]

    def compute_initial_balance(on: date, balance: int) -> int:
        return balance - sum(amount for day, amount in sums if day <= on)

    closing_on = section.closing_on or section.last_on
    starts = {
        compute_initial_balance(section.first_on - timedelta(days=1), opening),
        compute_initial_balance(closing_on, section.closing),
    }
    return any(compute_initial_balance(*dated_balance) in starts for dated_balance in closed)


def _to_cents(amount: Decimal) -> int:
    return int(amount.scaleb(2))
