"""Keep a grant's receivables in the ledger equal to what the funder awarded, less what was given up."""

from __future__ import annotations

from collections.abc import Iterator
from contextlib import contextmanager
from datetime import date
from decimal import Decimal
from itertools import pairwise

from sqlalchemy import select

from secretariat.core.i18n import _
from secretariat.core.locale_formatting import format_short_date
from secretariat.core.money import round_half_up
from secretariat.db.unit_of_work import WriteUnit
from secretariat.features.association.queries import load_financial_years, load_first_unlocked_date, load_today
from secretariat.features.grants.queries import load_grants
from secretariat.features.grants.rows import GrantRow
from secretariat.features.grants.rules import compute_grant_period, format_grant_title
from secretariat.features.ledger.models import GrantReceivable, ReceivableAdjustment, Split
from secretariat.features.ledger.mutations import add_receivable
from secretariat.features.ledger.queries.accounts import load_category_id
from secretariat.features.ledger.queries.receivable_balances import BalanceSql, load_amount_and_paid
from secretariat.features.ledger.rules.kinds import LATEST, ZERO, AdjustmentKind, CategoryKey


def load_grant_receivables(unit: WriteUnit, grant_id: int) -> list[GrantReceivable]:
    """Load a grant's receivables, that of its first year first."""
    query = select(GrantReceivable).filter_by(grant_id=grant_id).order_by(GrantReceivable.id)
    return list(unit.session.scalars(query))


def set_award(unit: WriteUnit, row: GrantRow, total: Decimal) -> None:
    """Make the funder owe ``total`` in the ledger, in equal parts over the grant's years.

    ``row`` gives the grant's current funder, years and decision. A receivable of a locked period is corrected by an
    adjustment on the first open day, on which a new one that would fall in such a period is called too.
    """
    session = unit.session
    open_on = load_first_unlocked_date(session)
    decided_on = row.decided_on or load_today(unit)
    called_on = max(decided_on, open_on)

    receivables = load_grant_receivables(unit, row.id)
    if total and not receivables and decided_on < open_on:
        day = format_short_date(open_on)
        unit.notices.append(_("The accounts are locked on that date, so the grant is recorded on {date}.", date=day))
    while total and len(receivables) < _count_years(row):
        receivables.append(_add_empty_receivable(unit, row, called_on))

    is_corrected = False
    with keep_given_up(unit, row):
        amounts = _share_among_years(unit, row, total, receivables)
        for year, (receivable, amount) in enumerate(zip(receivables, amounts, strict=True), row.year_from):
            changes = session.scalars(select(ReceivableAdjustment).filter_by(receivable_id=receivable.id)).all()
            corrections = sum(change.amount for change in changes if _is_correction(change))
            difference = amount - receivable.amount - corrections

            if receivable.called_on < open_on:
                _adjust(unit, receivable, difference, open_on)
                is_corrected = is_corrected or bool(difference)
            elif amount or changes or session.scalar(select(Split.id).filter_by(receivable_id=receivable.id)):
                receivable.amount += difference
                _describe_receivable(unit, receivable, row, min(year, row.year_to), called_on)
            else:
                unit.delete(receivable)

    if is_corrected:
        day = format_short_date(open_on)
        unit.notices.append(_("The decision is in a locked period, so the change of amount is dated {date}.", date=day))


def _is_correction(change: ReceivableAdjustment) -> bool:
    return not change.is_automatic and change.kind is not AdjustmentKind.SETTLED


def _count_years(row: GrantRow) -> int:
    return row.year_to - row.year_from + 1


def _add_empty_receivable(unit: WriteUnit, row: GrantRow, called_on: date) -> GrantReceivable:
    category_id = load_category_id(unit.session, CategoryKey.GRANTS)
    receivable = GrantReceivable(grant_id=row.id, finance_category_id=category_id, amount=ZERO, called_on=called_on)
    return add_receivable(unit, receivable, "SUB")


def _share_among_years(
    unit: WriteUnit, row: GrantRow, total: Decimal, receivables: list[GrantReceivable]
) -> list[Decimal]:
    """Share a total equally among the grant's years, but give no receivable less than what was paid on it."""
    # Rounding running totals loses no cent.
    count = _count_years(row)
    running = [round_half_up(total * min(index, count) / count, row.currency) for index in range(len(receivables) + 1)]
    equal_parts = [after - before for before, after in pairwise(running)]

    balances = BalanceSql(GrantReceivable, LATEST, GrantReceivable.grant_id == row.id)
    paid_parts = unit.session.scalars(
        balances.select(balances.paid + balances.settled).order_by(GrantReceivable.id)
    ).all()
    amounts = [max(pair) for pair in zip(equal_parts, paid_parts, strict=True)]

    # What a year gains in this way comes off the last years.
    for index in reversed(range(len(amounts))):
        excess = sum(amounts, ZERO) - total
        amounts[index] = max(paid_parts[index], amounts[index] - excess)
    return amounts


def _describe_receivable(
    unit: WriteUnit, receivable: GrantReceivable, row: GrantRow, year: int, called_on: date
) -> None:
    period = compute_grant_period(load_financial_years(unit.session), year, year)
    receivable.counterparty = row.funder
    receivable.description = format_grant_title(row.purpose, period)
    receivable.called_on = called_on
    receivable.starts_on = period.starts_on
    receivable.ends_on = period.ends_on
    receivable.due_on = max(called_on, row.report_deadline)


def follow_financial_years(unit: WriteUnit) -> None:
    """Move the grants' receivables to the new dates of their financial years, outside locked periods."""
    rows = load_grants(unit.session)
    for row in rows:
        if row.granted and row.is_owed:
            set_award(unit, row, row.granted)
    if rows:
        unit.notices.append(_("Grants follow the new financial years. Check their years and deadlines."))


@contextmanager
def keep_given_up(unit: WriteUnit, row: GrantRow) -> Iterator[None]:
    """Let a block change what is granted or paid. What was given up then stays so, as far as it is still unpaid."""
    if row.given_up_on is None:
        yield
        return

    set_given_up(unit, row.id, ZERO, row.given_up_on)
    yield
    set_given_up(unit, row.id, row.given_up, row.given_up_on)


def set_given_up(unit: WriteUnit, grant_id: int, amount: Decimal, on: date) -> None:
    """Make ``amount``, or at most what is unpaid, no longer awaited from a date or from the first open day."""
    session = unit.session
    open_on = load_first_unlocked_date(session)

    # The last years are given up first. What was given up in a locked period stays, and is made up for.
    for receivable in reversed(load_grant_receivables(unit, grant_id)):
        changes = select(ReceivableAdjustment).filter_by(receivable_id=receivable.id, is_automatic=True)
        locked = ZERO
        for change in session.scalars(changes).all():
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
