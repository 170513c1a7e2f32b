"""Reading subsidies: the list, their money, their dates."""

from __future__ import annotations

from collections import defaultdict
from dataclasses import replace
from datetime import date

from sqlalchemy import func, select
from sqlalchemy.orm import Session

from secretariat.association.reads import association_row
from secretariat.association.rules import Period, membership_period
from secretariat.bank.records import BankLine, BankMatch
from secretariat.bank.rules.kinds import Heading
from secretariat.base.fields import made_from
from secretariat.base.money import Currency, currency
from secretariat.base.text import fold
from secretariat.objectives.records import Action
from secretariat.subsidies.records import Expense, Funder, Subsidy, SubsidyStep
from secretariat.subsidies.rows import Deadline, GrantLine, Overview, ReceivedRow, StepRow, SubsidyRow, YearTotal, total
from secretariat.subsidies.rules import AHEAD_DAYS, Standing, figures


def currency_of(session: Session) -> Currency:
    """That of the association."""
    return currency(association_row(session).currency)


def year_holding(session: Session, day: date) -> Period:
    """The financial year of a day."""
    association = association_row(session)
    return membership_period(association.year_kind, association.year_start_month, day)


def financial_year(session: Session, year: int) -> Period:
    """The one that begins in a calendar year."""
    return year_holding(session, date(year, 12, 31))


def grant_lines(session: Session) -> dict[int, GrantLine]:
    """What came in and was classed as a grant, by line, the oldest first."""
    query = (
        select(BankLine.id, BankLine.booked_on, BankLine.text, BankMatch.amount)
        .join(BankMatch)
        .where(BankMatch.heading == Heading.GRANT, BankMatch.amount > 0)
        .order_by(BankLine.booked_on, BankLine.id)
    )
    found: dict[int, GrantLine] = {}
    for id_, on, text, amount in session.execute(query):
        found[id_] = GrantLine(id=id_, on=on, text=text, amount=amount + (found[id_].amount if id_ in found else 0))
    return found


def subsidies(session: Session, today: date) -> tuple[SubsidyRow, ...]:
    """All of them: those to render, those that run, those that are over; the latest years of these first."""
    query = select(Subsidy, Funder.name, Action.name).select_from(Subsidy).join(Funder).join(Action)
    if not (found := session.execute(query).all()):
        return ()
    steps, money = _steps(session), currency_of(session)
    rows = []
    for subsidy, funder, action in found:
        first, last = (financial_year(session, year) for year in (subsidy.year_from, subsidy.year_to))
        rows.append(
            made_from(
                SubsidyRow,
                subsidy,
                funder=funder,
                action=action,
                closed_on=last.ends_on,
                currency=money,
                today=today,
                years=first.label if first == last else f"{first.year}-{last.ends_on.year}",
                steps=tuple(steps[subsidy.id]),
                needs_convention=False,
            )
        )
    return tuple(sorted((replace(row, needs_convention=_needs_convention(row, rows)) for row in rows), key=_rank))


def _steps(session: Session) -> dict[int, list[StepRow]]:
    records = session.scalars(select(SubsidyStep).order_by(SubsidyStep.id)).all()
    lines = grant_lines(session) if any(each.line_id for each in records) else {}
    steps = defaultdict(list)
    for step in records:
        line = lines.get(step.line_id or 0)
        told = {"done_on": line.on, "amount": line.amount} if line else {"line_id": None}
        steps[step.subsidy_id].append(made_from(StepRow, step, **told))
    return steps


def _needs_convention(row: SubsidyRow, rows: list[SubsidyRow]) -> bool:
    theirs = [
        each
        for each in rows
        if each.funder_id == row.funder_id and each.aid.is_counted and (each.granted or each is row)
    ]
    most = figures.threshold(figures.CONVENTION, row.currency)
    years = range(row.year_from, row.year_to + 1)
    return row.aid.is_counted and any(total(each.part_in(year, year) for each in theirs) > most for year in years)


def _rank(row: SubsidyRow) -> tuple[int, int, int]:
    if row.is_over:
        return 2, -row.year_to, row.id
    is_to_render = row.standing is Standing.TO_RENDER
    return (0, row.report_due_on.toordinal(), row.id) if is_to_render else (1, row.year_from, row.id)


def deadlines(session: Session, today: date, days: int = AHEAD_DAYS) -> tuple[Deadline, ...]:
    """What is late or due within so many days, the earliest first."""
    found = (each for row in subsidies(session, today) for each in row.deadlines if each.days_left <= days)
    return tuple(sorted(found, key=lambda each: each.due_on))


def received_in(session: Session, first_on: date, last_on: date) -> tuple[ReceivedRow, ...]:
    """The instalments that came between two days, both included, the oldest first."""
    return _received(subsidies(session, last_on), first_on, last_on)


def _received(rows: tuple[SubsidyRow, ...], first_on: date, last_on: date) -> tuple[ReceivedRow, ...]:
    found = (
        made_from(ReceivedRow, row, id=each.id, subsidy_id=row.id, on=each.done_on, amount=each.amount)
        for row in rows
        for each in row.instalments
        if each.done_on and first_on <= each.done_on <= last_on
    )
    return tuple(sorted(found, key=lambda each: (each.on, each.id)))


def year_total(session: Session, rows: tuple[SubsidyRow, ...], year: int) -> YearTotal:
    """The public money of a financial year, counted from payments; its budget is that of the expenses typed."""
    period, money = financial_year(session, year), currency_of(session)
    received = total(each.amount for each in _received(rows, period.starts_on, period.ends_on) if each.aid.is_counted)
    budget = max(received, session.scalar(select(func.sum(Expense.paid)).where(Expense.year == year)) or 0)
    return YearTotal(
        year=year,
        label=period.label,
        received=received,
        loose=total(each.amount for each in loose_lines(session) if period.starts_on <= each.on <= period.ends_on),
        needs_auditor=received > figures.threshold(figures.AUDITOR, money),
        tells_salaries=received > figures.threshold(figures.SALARIES, money)
        and budget > figures.threshold(figures.SALARIES_BUDGET, money),
    )


def loose_lines(session: Session) -> tuple[GrantLine, ...]:
    """The grants of the bank that no step names."""
    tied = set(session.scalars(select(SubsidyStep.line_id)))
    return tuple(line for line in grant_lines(session).values() if line.id not in tied)


def overview(session: Session, today: date) -> Overview:
    """The list and what stands around it."""
    rows, year = subsidies(session, today), year_holding(session, today).year
    return Overview(
        rows=rows,
        totals=tuple(year_total(session, rows, each) for each in (year - 1, year)),
        loose=loose_lines(session),
        funders=tuple(sorted({row.funder for row in rows}, key=fold)),
        actions=tuple(sorted(set(session.scalars(select(Action.name))), key=fold)),
        year=year,
        currency=currency_of(session),
    )
