"""Accounts, statements and lines as they are shown."""

from __future__ import annotations

from collections.abc import Iterator
from datetime import date

from sqlalchemy import func, select
from sqlalchemy.orm import Session

from secretariat.bank.records import BankAccount, BankLayout, BankLine, BankStatement
from secretariat.bank.rows import AccountFinding, AccountRow, LineRow, StatementRow
from secretariat.bank.rules import Finding, contradictions, findings
from secretariat.bank.rules.known import Movement
from secretariat.base.fields import made_from


def accounts(session: Session) -> tuple[AccountRow, ...]:
    """The accounts in the order in which they came."""
    counted = select(BankLine.account_id, func.count(), func.max(BankLine.booked_on)).group_by(BankLine.account_id)
    lines = {account_id: (count, last) for account_id, count, last in session.execute(counted)}
    told = select(BankStatement).where(BankStatement.closing.is_not(None))
    latest = {each.account_id: each for each in session.scalars(told.order_by(BankStatement.last_on, BankStatement.id))}
    rows = []
    for account in session.scalars(select(BankAccount).order_by(BankAccount.id)):
        (count, last_on), closed = lines.get(account.id, (0, None)), latest.get(account.id)
        rows.append(
            made_from(
                AccountRow,
                account,
                line_count=count,
                last_on=last_on,
                balance=closed.closing if closed else None,
                balance_on=(closed.closing_on or closed.last_on) if closed else None,
            )
        )
    return tuple(rows)


def statements(session: Session, account_id: int) -> tuple[StatementRow, ...]:
    """What the files told of an account, in the order of their periods."""
    query = select(BankStatement).where(BankStatement.account_id == account_id)
    found = session.scalars(query.order_by(BankStatement.first_on, BankStatement.id))
    return tuple(made_from(StatementRow, each) for each in found)


def lines(session: Session, account_id: int | None = None, year: int | None = None) -> tuple[LineRow, ...]:
    """The movements in the order of their days, of one account or year if it is given."""
    query = select(BankLine, BankAccount.name, BankAccount.currency)
    query = query.join(BankAccount, BankAccount.id == BankLine.account_id).order_by(BankLine.booked_on, BankLine.id)
    if account_id is not None:
        query = query.where(BankLine.account_id == account_id)
    if year is not None:
        query = query.where(BankLine.booked_on.between(date(year, 1, 1), date(year, 12, 31)))
    found = session.execute(query)
    return tuple(made_from(LineRow, line, account=name, currency=currency) for line, name, currency in found)


def missing(session: Session) -> Iterator[AccountFinding]:
    """What no file told, account by account; what HelloAsso holds has no balance that could prove it."""
    for account in accounts(session):
        if not account.is_online:
            by_day = select(BankLine.booked_on, func.sum(BankLine.amount)).where(BankLine.account_id == account.id)
            sums = {row[0]: row[1] for row in session.execute(by_day.group_by(BankLine.booked_on))}
            told = statements(session, account.id)
            yield from (AccountFinding(account=account, finding=each) for each in findings(told, sums))
            yield from (_disagreeing(session, account, each) for each in contradictions(told, sums))


def shared_ids(statement: BankStatement) -> set[int]:
    """The lines of a file that earlier ones had brought."""
    return {id_ for first, last in (statement.shared or {}).get("runs", ()) for id_ in range(first, last + 1)}


def _disagreeing(session: Session, account: AccountRow, finding: Finding) -> AccountFinding:
    """The latest line that one file has, and another of the same days has not; that file is named first."""
    within = (BankStatement.first_on >= finding.first_on, BankStatement.last_on <= finding.last_on)
    query = select(BankStatement).where(BankStatement.account_id == account.id, *within)
    files = {each.id: each for each in session.scalars(query)}
    held = {id_: shared_ids(each) for id_, each in files.items()}
    lines = select(BankLine.statement_id, BankLine.id, BankLine.booked_on, BankLine.amount, BankLine.text)
    lines = lines.where(BankLine.statement_id.in_(files))
    for own, id_, day, amount, text in session.execute(lines.order_by(BankLine.id.desc())):
        line = Movement(id_, day, amount, text)
        for other in files.values():
            if other.id != own and other.first_on <= line.booked_on <= other.last_on and line.id not in held[other.id]:
                names = (files[own].file_name, other.file_name)
                return AccountFinding(account=account, finding=finding, files=names, line=line)
    return AccountFinding(account=account, finding=finding)


def answers(session: Session) -> dict[str, dict[str, str]]:
    """What was answered for each layout."""
    return {each.layout: each.answers for each in session.scalars(select(BankLayout))}
