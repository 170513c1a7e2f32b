"""Rate how well a bank file that names no account fits each account."""

from __future__ import annotations

import enum
from collections import Counter
from collections.abc import Sequence
from datetime import date, timedelta

from sqlalchemy import func, select
from sqlalchemy.orm import Session

from secretariat.features.bank.rules.cents import to_cents
from secretariat.features.ledger.bank_models import BankLine, BankStatement
from secretariat.features.ledger.models import Account
from secretariat.formats.statements.statement_types import (
    StatementLine,
    StatementSection,
)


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
    account: Account,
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
    stored_counts = _count_stored_lines(session, account, section)
    shared_count = (stored_counts & Counter((line.booked_on, line.amount) for line in lines)).total()

    balance_agrees = _does_balance_agree(session, account, statements, section)
    if balance_agrees:
        return AccountFit.FOLLOWING

    # One shared line is enough only if no balance says otherwise.
    if shared_count > 1 or (shared_count and balance_agrees is None):
        return AccountFit.SHARED
    if balance_agrees is False:
        return AccountFit.DOUBTED

    has_all_lines = len(lines) == section.count
    if has_all_lines and _do_dates_overlap(section, lines, statements, [day for day, _amount in stored_counts]):
        return AccountFit.DOUBTED

    is_usual_layout = layout is None or any(statement.layout == layout for statement in statements)
    return AccountFit.USUAL if is_usual_layout else AccountFit.DOUBTED


def _count_stored_lines(session: Session, account: Account, section: StatementSection) -> Counter[tuple[date, int]]:
    """Count an account's lines within the dates of a section, by ``(date, amount in cents)``."""
    in_period = BankLine.booked_on.between(section.first_on or date.max, section.last_on or date.min)
    query = (
        select(BankLine.booked_on, BankLine.amount, func.count())
        .where(BankLine.account_id == account.id, in_period)
        .group_by(BankLine.booked_on, BankLine.amount)
    )
    return Counter({(day, to_cents(amount)): count for day, amount, count in session.execute(query)})


def _do_dates_overlap(
    section: StatementSection,
    lines: Sequence[StatementLine],
    statements: Sequence[BankStatement],
    stored_days: Sequence[date],
) -> bool:
    """Return whether a stored line is strictly within a section's dates, or a new line within a statement's."""
    if section.first_on and section.last_on and any(section.first_on < day < section.last_on for day in stored_days):
        return True
    return any(statement.first_on < line.booked_on < statement.last_on for statement in statements for line in lines)


def _does_balance_agree(
    session: Session, account: Account, statements: Sequence[BankStatement], section: StatementSection
) -> bool | None:
    """Return whether a balance in the file equals the account's on that date; None if either has none."""
    closed = [
        (statement.closing_on or statement.last_on, to_cents(statement.closing))
        for statement in statements
        if statement.closing is not None
    ]
    if section.closing is None or section.first_on is None or section.last_on is None or not closed:
        return None

    opening = section.closing - section.total if section.opening is None else section.opening
    if opening in (closing for _day, closing in closed):
        return True

    # Balances of different dates agree if they lead back to the same balance before the account's first line.
    by_day = select(BankLine.booked_on, func.sum(BankLine.amount)).where(BankLine.account_id == account.id)
    sums = [(day, to_cents(amount)) for day, amount in session.execute(by_day.group_by(BankLine.booked_on))]

    def compute_initial_balance(on: date, balance: int) -> int:
        return balance - sum(amount for day, amount in sums if day <= on)

    closing_on = section.closing_on or section.last_on
    starts = {
        compute_initial_balance(section.first_on - timedelta(days=1), opening),
        compute_initial_balance(closing_on, section.closing),
    }
    return any(compute_initial_balance(*dated_balance) in starts for dated_balance in closed)
