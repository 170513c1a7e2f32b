"""Provide the writes shared by grant actions: create funders, copy cost shares, link bank lines."""

from __future__ import annotations

import re
from collections.abc import Collection
from datetime import date
from decimal import Decimal

from sqlalchemy import select

from secretariat.core.errors import DuplicatePaymentError, UserError, ValidationError
from secretariat.core.i18n import N_
from secretariat.core.locale_formatting import format_money, format_short_date
from secretariat.core.money import check_amount
from secretariat.core.text_normalization import is_named_in, name_key, normalize
from secretariat.db.unit_of_work import WriteUnit
from secretariat.features.grants import queries
from secretariat.features.grants.models import Expense, ExpenseShare, Funder, Grant, GrantStep
from secretariat.features.grants.rows import GrantBankLine, GrantRow, GrantStepRow
from secretariat.features.grants.rules import GrantStepKind
from secretariat.features.tasks.models import Task
from secretariat.features.tasks.rules import TaskTerm

_SAME_PAYMENT_DAYS = 15  # largest gap between a payment entered by hand and its bank line
_AMBIGUOUS_PAYMENT_DAYS = 120  # may be the same payment, dated by its notice, or the next: the user decides
_FUNDER_TYPE_PATTERNS = tuple(
    re.compile(rf"\b(?:{pattern})\b")
    for pattern in (
        "region(?:ale?)?",
        "departement(?:ale?)?|dept|conseil general",
        "ville|mairie|commune",
        "agglo(?:meration)?|metropole|communaute",
        "etat|prefecture|ministere",
        "fondation",
        "caf",
    )
)


def get_or_create_funder(unit: WriteUnit, name: str) -> Funder:
    """Return the funder with this name, compared loosely; create it if missing."""
    funders = unit.session.scalars(select(Funder).order_by(Funder.id)).all()
    namesakes = (funder for funder in funders if name_key(funder.name) == name_key(name))
    return next(namesakes, None) or unit.add(Funder(name=name))


def get_or_create_action(unit: WriteUnit, name: str) -> Task:
    """Return the task that stands for the funded action with this name, compared loosely; create it if missing."""
    tasks = unit.session.scalars(select(Task).where(queries.IS_FUNDABLE).order_by(Task.id)).all()
    namesakes = (task for task in tasks if name_key(task.text) == name_key(name))
    return next(namesakes, None) or unit.add(Task(text=name, term=TaskTerm.SHORT, author=unit.actor))


def check_amounts(unit: WriteUnit, command: object, *fields: str) -> None:
    """Raise ``ValidationError`` if a field's amount is not valid in the association's currency."""
    for field in fields:
        try:
            check_amount(getattr(command, field) or Decimal(0), queries.load_grant_currency(unit.session))
        except UserError as error:
            raise ValidationError({field: error}) from error


def copy_expense_shares(unit: WriteUnit, grant: Grant, year_before: int) -> int:
    """Copy the expenses of a grant's action from ``year_before`` to the grant's first year.

    Copies their shares and planned amounts, and returns the number of expenses copied.
    """
    session, count = unit.session, 0
    existing = {
        name_key(expense.label): expense for expense in session.scalars(select(Expense).filter_by(year=grant.year_from))
    }
    action_expenses = select(Expense).join(ExpenseShare).where(ExpenseShare.action_id == grant.action_id)
    for old in session.scalars(action_expenses.where(Expense.year == year_before).order_by(Expense.id)).all():
        shares = session.scalars(select(ExpenseShare).filter_by(expense_id=old.id).order_by(ExpenseShare.id)).all()
        if (new := existing.get(name_key(old.label))) is None:
            new = unit.add(Expense(label=old.label, nature=old.nature, year=grant.year_from, paid=Decimal(0)))
        elif session.scalar(select(ExpenseShare.id).filter_by(expense_id=new.id, action_id=grant.action_id)):
            continue
        else:
            shares = [share for share in shares if share.action_id == grant.action_id]
        for share in shares:
            unit.add(
                ExpenseShare(expense_id=new.id, action_id=share.action_id, percent=share.percent, planned=share.planned)
            )
        count += 1
    return count


def check_not_duplicate_instalment(row: GrantRow, new: GrantStepRow) -> None:
    """Raise ``UserError`` if the same amount was received around the same date.

    Two different bank lines always count as two payments.
    """
    received = [
        (instalment, instalment.done_on)
        for instalment in row.instalments
        if instalment.done_on and instalment.amount == new.amount
    ]
    if not new.done_on or not new.amount or any(instalment.id == new.id for instalment, _on in received):
        return
    for instalment, received_on in received:
        days = _AMBIGUOUS_PAYMENT_DAYS if new.line_id else _SAME_PAYMENT_DAYS
        if not (instalment.line_id and new.line_id) and abs((received_on - new.done_on).days) <= days:
            raise DuplicatePaymentError(
                N_("{amount} from {name} are noted already, received on {date}."),
                amount=format_money(new.amount, row.currency),
                name=row.funder,
                date=format_short_date(received_on),
            )


def link_bank_lines_to_grants(
    unit: WriteUnit, line_ids: Collection[int], today: date
) -> list[tuple[GrantBankLine, GrantRow]]:
    """Link unassigned grant bank lines to the instalment of the same amount, if only one grant fits.

    Returns the (bank line, grant) pairs that were linked.
    """
    linked = []
    for line in (
        candidate for candidate in queries.load_unlinked_grant_lines(unit.session) if candidate.id in line_ids
    ):
        rows = queries.load_grants(unit.session, today)
        payers = _find_possible_funders(line.text, {row.funder for row in rows})
        matches = [
            (row, step) for row in rows if row.funder in payers and (step := _find_matching_instalment(row, line))
        ]
        if len(matches) == 1:
            row, step = matches[0]
            record = unit.get(GrantStep, step.id) if step.id else GrantStep(subsidy_id=row.id, kind=step.kind)
            record.amount, record.line_id = line.amount, line.id
            unit.add(record)
            linked.append((line, row))
    return linked


def _find_possible_funders(text: str, funders: set[str]) -> set[str]:
    """Return the funders named in a bank label, else those of the type that it names, else all."""
    if named_funders := {funder for funder in funders if is_named_in(funder, text)}:
        return named_funders
    patterns = [pattern for pattern in _FUNDER_TYPE_PATTERNS if pattern.search(normalize(text))]
    return {
        funder for funder in funders if not patterns or any(pattern.search(normalize(funder)) for pattern in patterns)
    }


def _find_matching_instalment(row: GrantRow, line: GrantBankLine) -> GrantStepRow | None:
    if line.on < (row.step(GrantStepKind.DECISION).done_on or date.max):
        return None
    same_amount = [step for step in row.instalments if step.amount == line.amount and step.line_id is None]
    entered = [
        step for step in same_amount if step.done_on and abs((step.done_on - line.on).days) <= _SAME_PAYMENT_DAYS
    ]
    if not entered and any(
        step.done_on and abs((step.done_on - line.on).days) <= _AMBIGUOUS_PAYMENT_DAYS for step in same_amount
    ):
        return None
    awaited = sorted(
        (step for step in same_amount if not step.done_on and row.awaited),
        key=lambda step: (step.kind is GrantStepKind.BALANCE, step.due_on or date.max),
    )
    balance = [row.step(GrantStepKind.BALANCE)] if row.awaited == line.amount else []
    return next(iter((*entered, *awaited, *balance)), None)
