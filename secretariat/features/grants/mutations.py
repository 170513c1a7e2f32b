"""Provide the small writes that the actions on grants share: funders, funded actions, budgets and notices."""

from __future__ import annotations

from collections.abc import Mapping
from decimal import Decimal

from sqlalchemy import select

from secretariat.core.errors import UserError, ValidationError
from secretariat.core.money import check_amount
from secretariat.core.text_normalization import name_key
from secretariat.db.unit_of_work import WriteUnit
from secretariat.features.association.queries import load_financial_years
from secretariat.features.grants.commands import SaveGrant
from secretariat.features.grants.models import ActionBudget, Funder, Grant
from secretariat.features.grants.queries.grants import IS_FUNDABLE, load_grant_currency
from secretariat.features.tasks.models import Task
from secretariat.features.tasks.rules.tasks import TaskTerm


def get_or_create_funder(unit: WriteUnit, name: str) -> Funder:
    """Return the funder with this name, compared loosely; create it if missing."""
    funders = unit.session.scalars(select(Funder).order_by(Funder.id)).all()
    namesakes = (funder for funder in funders if name_key(funder.name) == name_key(name))
    return next(namesakes, None) or unit.add(Funder(name=name))


def get_or_create_action(unit: WriteUnit, name: str) -> Task:
    """Return the task that stands for the funded action with this name, compared loosely; create it if missing."""
    tasks = unit.session.scalars(select(Task).where(IS_FUNDABLE).order_by(Task.id)).all()
    namesakes = (task for task in tasks if name_key(task.text) == name_key(name))
    return next(namesakes, None) or unit.add(Task(text=name, term=TaskTerm.SHORT, author=unit.actor))


def check_amounts(unit: WriteUnit, command: object, *fields: str) -> None:
    """Raise ``ValidationError`` if a field's amount is not valid in the association's currency."""
    for field in fields:
        try:
            check_amount(getattr(command, field) or Decimal(0), load_grant_currency(unit.session))
        except UserError as error:
            raise ValidationError({field: error}) from error


def add_notice(unit: WriteUnit, text: str) -> None:
    """Show a sentence to the user once the action is saved."""
    unit.session.info.setdefault("grant_notices", []).append(text)


def set_budget(unit: WriteUnit, action_id: int, year: int, amounts: Mapping[int, Decimal | None]) -> None:
    """Set an action's budget for a financial year, by category id; an empty amount removes the line."""
    for category_id, amount in amounts.items():
        key = {"action_id": action_id, "year": year, "category_id": category_id}
        budget = unit.session.scalar(select(ActionBudget).filter_by(**key))
        if amount:
            budget = budget or ActionBudget(**key)
            budget.amount = amount
            unit.add(budget)
        elif budget is not None:
            unit.delete(budget)


def copy_budget(unit: WriteUnit, grant: Grant) -> bool:
    """Copy the previous year's budget of a grant's action to the categories that have none; return whether any was."""
    query = select(ActionBudget.category_id, ActionBudget.amount).filter_by(action_id=grant.action_id)
    years = load_financial_years(unit.session)
    previous = years.find_previous(years.get(grant.year_from)).starts_on.year

    previous_amounts = dict(unit.session.execute(query.filter_by(year=previous)).all())
    amounts = dict(unit.session.execute(query.filter_by(year=grant.year_from)).all())
    set_budget(unit, grant.action_id, grant.year_from, previous_amounts | amounts)
    return bool(previous_amounts.keys() - amounts.keys())


def save_grant_record(unit: WriteUnit, command: SaveGrant) -> Grant:
    """Create or update the record of a grant, with its funder and its action if they are new."""
    funder = get_or_create_funder(unit, command.funder)
    action = get_or_create_action(unit, command.action)

    grant = Grant() if command.id is None else unit.edit(Grant, command.id, command.version)
    grant.funder_id = funder.id
    grant.action_id = action.id
    grant.aid = command.aid
    grant.year_from = command.year_from
    grant.year_to = command.year_to or command.year_from
    grant.asked = command.asked
    return unit.add(grant)
