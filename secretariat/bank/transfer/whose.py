"""Which account a file is of when it does not say so: what it tells has to go on from what is known."""

from __future__ import annotations

import enum
from collections import Counter
from collections.abc import Sequence
from datetime import date, timedelta
from decimal import Decimal

from sqlalchemy import func, select
from sqlalchemy.orm import Session

from secretariat.bank.records import BankAccount, BankLine, BankStatement
from secretariat.interchange.statements.shapes import Section, StatementLine


class Fit(enum.IntEnum):
    """How a file goes with an account."""

    DOUBTED = 0
    """Its balance does not follow, it has none of the lines of the same days, or it looks like no earlier file."""
    USUAL = 1
    """It looks like earlier files, and nothing else is known."""
    SHARED = 2
    """Some of its lines are known there."""
    FOLLOWING = 3
    """Its balance is that of the account."""


def fit(
    session: Session, account: BankAccount, section: Section, lines: Sequence[StatementLine], layout: str | None
) -> Fit:
    """``lines`` are the first of the section; no ``layout`` is given where the user had named this account for it."""
    told = session.scalars(select(BankStatement).filter_by(account_id=account.id)).all()
    its = BankLine.account_id == account.id
    days = BankLine.booked_on.between(section.first_on or date.max, section.last_on or date.min)
    counted = select(BankLine.booked_on, BankLine.amount, func.count()).group_by(BankLine.booked_on, BankLine.amount)
    known = Counter({(day, _cents(amount)): count for day, amount, count in session.execute(counted.where(its, days))})
    shared = (known & Counter((each.booked_on, each.amount) for each in lines)).total()
    follows = _follows(session, account, told, section)
    if follows or shared > 1 or (shared and follows is None):
        return Fit.FOLLOWING if follows else Fit.SHARED
    is_apart = len(lines) == section.count and (
        any(section.first_on and section.last_on and section.first_on < day < section.last_on for day, _amount in known)
        or any(each.first_on < line.booked_on < each.last_on for each in told for line in lines)
    )
    is_usual = layout is None or any(each.layout == layout for each in told)
    return Fit.USUAL if is_usual and follows is None and not is_apart else Fit.DOUBTED


def _follows(session: Session, account: BankAccount, told: Sequence[BankStatement], section: Section) -> bool | None:
    """Whether a balance of the file is the one that the account had that day; nothing where one of them has none."""
    closed = [(each.closing_on or each.last_on, _cents(each.closing)) for each in told if each.closing is not None]
    if section.closing is None or section.first_on is None or section.last_on is None or not closed:
        return None
    opening = section.closing - section.total if section.opening is None else section.opening
    if opening in (each for _day, each in closed):
        return True
    by_day = select(BankLine.booked_on, func.sum(BankLine.amount)).where(BankLine.account_id == account.id)
    sums = [(day, _cents(amount)) for day, amount in session.execute(by_day.group_by(BankLine.booked_on))]

    def start(on: date, balance: int) -> int:
        return balance - sum(amount for day, amount in sums if day <= on)

    closing_on = section.closing_on or section.last_on
    starts = {start(section.first_on - timedelta(days=1), opening), start(closing_on, section.closing)}
    return any(start(*each) in starts for each in closed)


def _cents(amount: Decimal) -> int:
    return int(amount.scaleb(2))
