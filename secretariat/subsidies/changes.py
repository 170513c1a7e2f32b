"""Changes that several actions make: names that become rows, the key of last year, grants that find their step."""

from __future__ import annotations

import re
from collections.abc import Collection
from datetime import date
from decimal import Decimal
from typing import TypeVar

from sqlalchemy import select

from secretariat.base.errors import Invalid, Refusal, SamePayment
from secretariat.base.formats import money, short_date
from secretariat.base.i18n import N_
from secretariat.base.money import check_amount
from secretariat.base.text import bare, fold, is_named_in
from secretariat.objectives.records import Action
from secretariat.store.units import WriteUnit
from secretariat.subsidies import reads
from secretariat.subsidies.records import Expense, ExpenseShare, Funder, Subsidy, SubsidyStep
from secretariat.subsidies.rows import GrantLine, StepRow, SubsidyRow
from secretariat.subsidies.rules import StepKind

Named = TypeVar("Named", Funder, Action)
_SAME_DAYS = 15  # between a payment that was typed and its line
_DOUBT_DAYS = 120  # the line may be that payment, typed with the day of its notice, or the next one: she says which
_BODIES = tuple(
    re.compile(rf"\b(?:{each})\b")
    for each in (
        "region(?:ale?)?",
        "departement(?:ale?)?|dept|conseil general",
        "ville|mairie|commune",
        "agglo(?:meration)?|metropole|communaute",
        "etat|prefecture|ministere",
        "fondation",
        "caf",
    )
)


def named(unit: WriteUnit, kind: type[Named], name: str) -> Named:
    """The funder or the action of a name, however it is spelt; a new one where there is none."""
    known = unit.session.scalars(select(kind).order_by(kind.id)).all()
    return next((each for each in known if bare(each.name) == bare(name)), None) or unit.add(kind(name=name))


def check_amounts(unit: WriteUnit, command: object, *fields: str) -> None:
    """Raise ``Invalid`` for an amount that cannot be in the association's currency."""
    for field in fields:
        try:
            check_amount(getattr(command, field) or Decimal(0), reads.currency_of(unit.session))
        except Refusal as refusal:
            raise Invalid({field: refusal}) from refusal


def carry_key(unit: WriteUnit, subsidy: Subsidy, year_before: int) -> int:
    """Give its first year the expenses that its action shared in another, with their key and budget; how many."""
    session, count = unit.session, 0
    there = {bare(each.label): each for each in session.scalars(select(Expense).filter_by(year=subsidy.year_from))}
    theirs = select(Expense).join(ExpenseShare).where(ExpenseShare.action_id == subsidy.action_id)
    for old in session.scalars(theirs.where(Expense.year == year_before).order_by(Expense.id)).all():
        shares = session.scalars(select(ExpenseShare).filter_by(expense_id=old.id).order_by(ExpenseShare.id)).all()
        if (new := there.get(bare(old.label))) is None:
            new = unit.add(Expense(label=old.label, nature=old.nature, year=subsidy.year_from, paid=Decimal(0)))
        elif session.scalar(select(ExpenseShare.id).filter_by(expense_id=new.id, action_id=subsidy.action_id)):
            continue
        else:
            shares = [each for each in shares if each.action_id == subsidy.action_id]
        for each in shares:
            unit.add(
                ExpenseShare(expense_id=new.id, action_id=each.action_id, percent=each.percent, planned=each.planned)
            )
        count += 1
    return count


def refuse_same(row: SubsidyRow, new: StepRow) -> None:
    """Raise ``SamePayment`` where as much came about that day; two lines of the bank are two payments."""
    came = [(each, each.done_on) for each in row.instalments if each.done_on and each.amount == new.amount]
    if not new.done_on or not new.amount or any(each.id == new.id for each, _on in came):
        return
    for each, on in came:
        days = _DOUBT_DAYS if new.line_id else _SAME_DAYS
        if not (each.line_id and new.line_id) and abs((on - new.done_on).days) <= days:
            raise SamePayment(
                N_("{amount} from {name} are noted already, received on {date}."),
                amount=money(new.amount, row.currency),
                name=row.funder,
                date=short_date(on),
            )


def tie_grants(unit: WriteUnit, line_ids: Collection[int], today: date) -> list[tuple[GrantLine, SubsidyRow]]:
    """Tie each of these lines that is a loose grant to the one payment of that very amount, where there is only one."""
    tied = []
    for line in (each for each in reads.loose_lines(unit.session) if each.id in line_ids):
        rows = reads.subsidies(unit.session, today)
        payers = _may_pay(line.text, {row.funder for row in rows})
        fitting = [(row, step) for row in rows if row.funder in payers and (step := _paid_by(row, line))]
        if len(fitting) == 1:
            row, step = fitting[0]
            record = unit.get(SubsidyStep, step.id) if step.id else SubsidyStep(subsidy_id=row.id, kind=step.kind)
            record.amount, record.line_id = line.amount, line.id
            unit.add(record)
            tied.append((line, row))
    return tied


def _may_pay(text: str, funders: set[str]) -> set[str]:
    """The funders that a line names; else those of the kind of body that it names; all where it names none."""
    if told := {each for each in funders if is_named_in(each, text)}:
        return told
    bodies = [body for body in _BODIES if body.search(fold(text))]
    return {each for each in funders if not bodies or any(body.search(fold(each)) for body in bodies)}


def _paid_by(row: SubsidyRow, line: GrantLine) -> StepRow | None:
    if line.on < (row.step(StepKind.DECISION).done_on or date.max):
        return None
    same = [each for each in row.instalments if each.amount == line.amount and each.line_id is None]
    typed = [each for each in same if each.done_on and abs((each.done_on - line.on).days) <= _SAME_DAYS]
    if not typed and any(each.done_on and abs((each.done_on - line.on).days) <= _DOUBT_DAYS for each in same):
        return None
    awaited = sorted(
        (each for each in same if not each.done_on and row.awaited),
        key=lambda each: (each.kind is StepKind.BALANCE, each.due_on or date.max),
    )
    rest = [row.step(StepKind.BALANCE)] if row.awaited == line.amount else []
    return next(iter((*typed, *awaited, *rest)), None)
