"""Provide the writes shared by grant actions: create funders and actions, and keep the ledger up to date."""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from datetime import date
from decimal import Decimal
from itertools import pairwise

from sqlalchemy import select

from secretariat.core.errors import UserError, ValidationError
from secretariat.core.i18n import N_, _
from secretariat.core.locale_formatting import format_short_date
from secretariat.core.money import check_amount, round_half_up
from secretariat.core.text_normalization import name_key
from secretariat.db.unit_of_work import WriteUnit
from secretariat.features.association.queries import load_financial_years, load_first_unlocked_date, load_today
from secretariat.features.grants.models import ActionBudget, Funder, Grant
from secretariat.features.grants.queries import book
from secretariat.features.grants.queries.grants import (
    IS_FUNDABLE,
    load_grant_currency,
    load_grants,
)
from secretariat.features.grants.rows import GrantRow
from secretariat.features.grants.rules import ZERO, AidType, GrantStepKind, compute_grant_period
from secretariat.features.ledger.commands import SaveTransaction, SplitDraft
from secretariat.features.ledger.duplicates import check_not_duplicate_payment
from secretariat.features.ledger.models import GrantReceivable, ReceivableAdjustment, Split, Transaction
from secretariat.features.ledger.mutations import add_receivable, replace_splits
from secretariat.features.ledger.queries.accounts import load_category_id
from secretariat.features.ledger.queries.receivable_balances import load_amount_and_paid
from secretariat.features.ledger.rules.kinds import AdjustmentKind, CategoryKey, PaymentMethod
from secretariat.features.ledger.service import record_transaction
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


def set_award(unit: WriteUnit, row: GrantRow, granted: Decimal | None) -> None:
    """Make the funder owe ``granted`` in the ledger, in equal parts over the grant's years; nothing for aid in kind.

    ``row`` gives the grant's current funder, years and decision. A receivable of a locked period is corrected by an
    adjustment on the first open day, on which a new one that would fall in such a period is called too.
    """
    session = unit.session
    is_in_kind = row.aid is AidType.IN_KIND
    unit.get(Grant, row.id).granted_in_kind = granted if is_in_kind else None
    total = ZERO if is_in_kind else granted or ZERO
    open_on = load_first_unlocked_date(session)
    decided_on = row.step(GrantStepKind.DECISION).done_on or row.today
    if total != row.granted:
        give_up(unit, row, ZERO, decided_on)

    receivables = _load_receivables(unit, row)
    if total:
        _add_missing_receivables(unit, row, receivables, decided_on, open_on)
    amounts = _share_among_years(unit, row, total, receivables)

    is_corrected = False
    for year, (receivable, amount) in enumerate(zip(receivables, amounts, strict=True), row.year_from):
        changes = session.scalars(select(ReceivableAdjustment).filter_by(receivable_id=receivable.id)).all()
        difference = amount - receivable.amount - sum(change.amount for change in changes if not change.is_automatic)
        if receivable.called_on < open_on:
            _adjust(unit, receivable, difference, open_on)
            is_corrected = is_corrected or bool(difference)
        elif amount or changes or session.scalar(select(Split.id).filter_by(receivable_id=receivable.id)):
            receivable.amount += difference
            _describe_receivable(receivable, row, min(year, row.year_to), max(decided_on, open_on))
        else:
            unit.delete(receivable)

    if is_corrected:
        message = N_("The decision is in a locked period, so the change of amount is dated {date}.")
        add_notice(unit, _(message, date=format_short_date(open_on)))


def _count_years(row: GrantRow) -> int:
    return row.year_to - row.year_from + 1


def _add_missing_receivables(
    unit: WriteUnit, row: GrantRow, receivables: list[GrantReceivable], decided_on: date, open_on: date
) -> None:
    """Create empty receivables, and append them, until there is one for each year of a grant."""
    while len(receivables) < _count_years(row):
        category_id = load_category_id(unit.session, CategoryKey.GRANTS)
        new = GrantReceivable(
            grant_id=row.id, finance_category_id=category_id, amount=ZERO, called_on=max(decided_on, open_on)
        )
        receivables.append(add_receivable(unit, new, "SUB"))
        if decided_on < open_on and len(receivables) == 1:
            message = N_("The accounts are locked on that date, so the grant is recorded on {date}.")
            add_notice(unit, _(message, date=format_short_date(open_on)))


def _share_among_years(
    unit: WriteUnit, row: GrantRow, total: Decimal, receivables: list[GrantReceivable]
) -> list[Decimal]:
    """Share a total equally among the grant's years, then raise each receivable to what was already paid on it."""
    # Rounding running totals loses no cent.
    count = _count_years(row)
    running = [round_half_up(total * min(index, count) / count, row.currency) for index in range(len(receivables) + 1)]

    balances = [load_amount_and_paid(unit.session, receivable.id) for receivable in receivables]
    return _cover_payments([after - before for before, after in pairwise(running)], [paid for _owed, paid in balances])


def _describe_receivable(receivable: GrantReceivable, row: GrantRow, year: int, called_on: date) -> None:
    period = compute_grant_period(row.financial_years, year, year)
    receivable.counterparty = row.funder
    receivable.description = f"{row.action} {period.label}"
    receivable.called_on = called_on
    receivable.starts_on = period.starts_on
    receivable.ends_on = period.ends_on
    receivable.due_on = max(called_on, row.report_due_on)


def follow_financial_years(unit: WriteUnit) -> None:
    """Move the grants' receivables to the new dates of their financial years, outside locked periods."""
    rows = load_grants(unit.session, load_today(unit))
    for row in rows:
        if row.granted:
            set_award(unit, row, row.granted)
    if rows:
        add_notice(unit, _("Grants follow the new financial years. Check their years and deadlines."))


def _cover_payments(amounts: list[Decimal], paid: list[Decimal]) -> list[Decimal]:
    """Raise each year's amount to what was paid on it, and take as much off the last years."""
    total = sum(amounts, ZERO)
    amounts = [max(pair) for pair in zip(amounts, paid, strict=True)]
    for index in reversed(range(len(amounts))):
        amounts[index] = max(paid[index], amounts[index] - (sum(amounts, ZERO) - total))
    return amounts


def give_up(unit: WriteUnit, row: GrantRow, amount: Decimal, on: date) -> None:
    """Make ``amount`` the part of a grant that is no longer awaited, from a date or from the first open day."""
    session = unit.session
    receivables = _load_receivables(unit, row)
    open_on = load_first_unlocked_date(session)
    if amount == book.load_awards(session).get(row.id, book.GrantAward()).given_up:
        return

    # The last years are given up first. What was given up in a locked period stays, and is made up for.
    for receivable in reversed(receivables):
        changes = session.scalars(
            select(ReceivableAdjustment).filter_by(receivable_id=receivable.id, is_automatic=True)
        )
        locked = ZERO
        for change in changes.all():
            if change.noted_on < open_on:
                locked += change.amount
            else:
                unit.delete(change)

        owed, paid = load_amount_and_paid(session, receivable.id)
        part = max(ZERO, min(amount, owed - locked - paid))
        _adjust(unit, receivable, -part - locked, max(on, open_on, receivable.called_on), is_automatic=True)
        amount -= part


def _adjust(unit: WriteUnit, receivable: GrantReceivable, by: Decimal, on: date, *, is_automatic: bool = False) -> None:
    if by:
        kind = AdjustmentKind.REDUCTION if is_automatic and by < 0 else AdjustmentKind.COMPLEMENT
        unit.add(
            ReceivableAdjustment(
                receivable_id=receivable.id, kind=kind, amount=by, noted_on=on, is_automatic=is_automatic
            )
        )
        unit.touch(receivable)


def _load_receivables(unit: WriteUnit, row: GrantRow) -> list[GrantReceivable]:
    return list(unit.session.scalars(select(GrantReceivable).filter_by(grant_id=row.id).order_by(GrantReceivable.id)))


def record_grant_payment(
    unit: WriteUnit,
    row: GrantRow,
    transaction_id: int | None,
    account_id: int | None,
    amount: Decimal,
    on: date,
    *,
    is_another: bool,
) -> int:
    """Make a new or existing transaction pay a grant, oldest year first, and return its id.

    Raises ``UserError`` for a change to a transaction that holds something else too, or was seen on a statement.
    """
    receivables = _load_receivables(unit, row)
    existing = None if transaction_id is None else unit.get(Transaction, transaction_id)

    # The payment replaces what already pays this grant, or else the income in the category of grants.
    splits = unit.session.scalars(select(Split).filter_by(transaction_id=transaction_id or 0)).all()
    grant_splits = [split for split in splits if split.receivable_id in {receivable.id for receivable in receivables}]
    replaced = grant_splits or [split for split in splits if split.category_id == receivables[0].finance_category_id]
    drafts = [
        SplitDraft(split.amount, split.receivable_id, split.category_id, split.account_id, split.event_id)
        for split in splits
        if split not in replaced
    ]
    is_shared = bool(drafts)
    drafts += _allocate_payment(unit, amount, receivables, grant_splits)

    if existing is None:
        new = SaveTransaction(
            paid_on=on,
            splits=tuple(drafts),
            account_id=account_id,
            description=row.title,
            payer=row.funder,
            is_another=is_another,
        )
        return record_transaction(unit, new).id

    if not grant_splits:
        share = Transaction(id=existing.id, amount=amount, paid_on=on)
        check_not_duplicate_payment(unit, share, [receivables[0].id], is_another=is_another)

    # A transaction without an account is not given one.
    if not existing.account_id or not account_id:
        account_id = existing.account_id
    if (amount, on, account_id) != (sum(split.amount for split in replaced), existing.booked_on, existing.account_id):
        check_changeable(unit, existing, is_shared=is_shared)
        existing.amount = amount
        existing.paid_on = on
        existing.booked_on = on
        existing.account_id = account_id
    replace_splits(unit, existing, drafts)
    return existing.id


def _allocate_payment(
    unit: WriteUnit, amount: Decimal, receivables: Sequence[GrantReceivable], replaced_splits: Sequence[Split]
) -> list[SplitDraft]:
    """Split an amount among receivables in order, as if the replaced splits had not paid them."""
    drafts = []
    left = amount
    for receivable in receivables:
        owed, paid = load_amount_and_paid(unit.session, receivable.id)
        freed = sum(split.amount for split in replaced_splits if split.receivable_id == receivable.id)
        part = min(left, owed - paid + freed)
        if part > 0:
            drafts.append(SplitDraft(part, receivable.id))
            left -= part
    return drafts


def check_changeable(unit: WriteUnit, transaction: Transaction, *, is_shared: bool) -> None:
    """Raise ``UserError`` unless a transaction is simple enough to be changed from a grant."""
    is_followed = unit.session.scalar(select(Transaction.id).filter_by(payment_id=transaction.id).limit(1))
    is_cheque = transaction.number and transaction.method is PaymentMethod.CHEQUE
    if is_shared or is_followed or is_cheque or transaction.is_cleared or transaction.payment_id:
        raise UserError(N_("This transaction is cleared, numbered or split. Edit it in “Accounts”, “Transactions”."))
