"""Keep a grant's receivables in the ledger equal to what the funder awarded, less what was given up."""

from __future__ import annotations

from datetime import date
from decimal import Decimal
from itertools import pairwise

from sqlalchemy import select

from secretariat.core.i18n import N_, _
from secretariat.core.locale_formatting import format_short_date
from secretariat.core.money import round_half_up
from secretariat.db.unit_of_work import WriteUnit
from secretariat.features.association.queries import load_first_unlocked_date, load_today
from secretariat.features.grants.models import Grant
from secretariat.features.grants.mutations import add_notice
from secretariat.features.grants.queries import book
from secretariat.features.grants.queries.grants import load_grants
from secretariat.features.grants.rows import GrantRow
from secretariat.features.grants.rules import ZERO, AidType, GrantStepKind, compute_grant_period
from secretariat.features.ledger.models import GrantReceivable, ReceivableAdjustment, Split
from secretariat.features.ledger.mutations import add_receivable
from secretariat.features.ledger.queries.accounts import load_category_id
from secretariat.features.ledger.queries.receivable_balances import load_amount_and_paid
from secretariat.features.ledger.rules.kinds import AdjustmentKind, CategoryKey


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

    receivables = load_grant_receivables(unit, row)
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
    receivables = load_grant_receivables(unit, row)
    open_on = load_first_unlocked_date(session)
    award = book.load_awards(session).get(row.id, book.GrantAward())
    if amount == award.given_up:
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


def load_grant_receivables(unit: WriteUnit, row: GrantRow) -> list[GrantReceivable]:
    return list(unit.session.scalars(select(GrantReceivable).filter_by(grant_id=row.id).order_by(GrantReceivable.id)))
