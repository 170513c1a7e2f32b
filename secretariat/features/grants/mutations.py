"""Provide the writes shared by grant actions: create funders, copy cost shares, link bank lines."""

from __future__ import annotations

from decimal import Decimal

from sqlalchemy import select

from secretariat.core.errors import DuplicatePaymentError, UserError, ValidationError
from secretariat.core.i18n import N_
from secretariat.core.locale_formatting import format_money, format_short_date
from secretariat.core.money import check_amount
from secretariat.core.text_normalization import name_key
from secretariat.db.unit_of_work import WriteUnit
from secretariat.features.grants import queries
from secretariat.features.grants.models import Expense, ExpenseShare, Funder, Grant
from secretariat.features.grants.rows import GrantRow, GrantStepRow
from secretariat.features.tasks.models import Task
from secretariat.features.tasks.rules import TaskTerm

_SAME_PAYMENT_DAYS = 15  # largest gap between a payment entered by hand and its bank line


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
        days = _SAME_PAYMENT_DAYS
        if not (instalment.line_id and new.line_id) and abs((received_on - new.done_on).days) <= days:
            raise DuplicatePaymentError(
                N_("{amount} from {name} are noted already, received on {date}."),
                amount=format_money(new.amount, row.currency),
                name=row.funder,
                date=format_short_date(received_on),
            )
