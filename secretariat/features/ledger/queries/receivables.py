"""Load receivables of any kind with their balances."""

from __future__ import annotations

from collections.abc import Sequence
from dataclasses import replace
from datetime import date
from decimal import Decimal

from sqlalchemy import ColumnElement
from sqlalchemy.orm import Session

from secretariat.core.locale_formatting import format_year_containing
from secretariat.features.association.queries import load_year_starting_in
from secretariat.features.ledger.hookspecs import DUE_DATES
from secretariat.features.ledger.models import Receivable
from secretariat.features.ledger.queries.accounts import load_category_rows
from secretariat.features.ledger.queries.invoices import build_due_date
from secretariat.features.ledger.queries.receivable_balances import BalanceSql
from secretariat.features.ledger.rows.book import ReceivableFilter, ReceivableRow
from secretariat.features.ledger.rules.kinds import LATEST, CategoryKind, ReceivableKind
from secretariat.features.members.models import Party
from secretariat.features.members.rules.members import PartyKind

_ANY_YEAR = 2000  # the seasons start in the same month every year


def load_receivable_rows(session: Session, chosen: ReceivableFilter) -> tuple[ReceivableRow, ...]:
    """Load the receivables that match a filter, in the order of their first due dates."""
    on = chosen.on or LATEST
    balances = BalanceSql(Receivable, on, *_build_conditions(chosen))
    due_date = build_due_date(on).label("pay_by")
    query = (
        balances.select(Receivable, Party.name, Party.kind, balances.amount, balances.paid, balances.held, due_date)
        .outerjoin(Party, Party.id == Receivable.party_id)
        .where(Receivable.called_on <= on, Receivable.kind.not_in((ReceivableKind.CREDIT, ReceivableKind.VAT)))
        .order_by(due_date, Receivable.id)
    )
    if chosen.is_open:
        query = query.where(balances.balance != 0)
    if chosen.side is CategoryKind.INCOME:
        query = query.where(balances.balance > 0, balances.amount > 0)
    elif chosen.side is CategoryKind.EXPENSE:
        query = query.where(balances.balance < 0, balances.amount < 0)

    first_month = load_year_starting_in(session, _ANY_YEAR).starts_on.month
    categories = {category.id: category.name for category in load_category_rows(session)}
    rows = tuple(
        ReceivableRow(
            id=receivable.id,
            version=receivable.version,
            kind=receivable.kind,
            reference=receivable.reference,
            description=receivable.description,
            party_id=receivable.party_id,
            name=name or receivable.counterparty,
            category_id=receivable.finance_category_id,
            category=categories.get(receivable.finance_category_id, ""),
            event_id=receivable.event_id,
            activity_id=receivable.activity_id,
            grant_id=receivable.grant_id,
            called_on=receivable.called_on,
            due_on=due_on,
            is_cancelled=receivable.cancelled_on is not None and receivable.cancelled_on <= on,
            amount=amount,
            paid=paid,
            receipt_name=receivable.receipt_name,
            held=held,
            taxation=receivable.taxation,
            is_person=party_kind is PartyKind.PERSON,
            year=_format_season(receivable, first_month),
        )
        for receivable, name, party_kind, amount, paid, held, due_on in session.execute(query)
    )
    return _add_due_dates(session, on, rows)


def _add_due_dates(session: Session, on: date, rows: Sequence[ReceivableRow]) -> tuple[ReceivableRow, ...]:
    """Give the unpaid dues the dates of their instalments and rises."""
    dues = [row for row in rows if row.kind is ReceivableKind.DUE and row.balance > 0]
    parts: dict[int, dict[date, Decimal]] = {}
    for split_balances in DUE_DATES.all():
        parts |= split_balances(session, on, dues)

    return tuple(
        replace(row, due_on=min(parts[row.id]), parts=tuple(parts[row.id].items())) if row.id in parts else row
        for row in rows
    )


def _format_season(receivable: Receivable, first_month: int) -> str:
    """Return the label of a due's season, or an empty string for another kind of receivable."""
    return format_year_containing(receivable.starts_on, first_month) if receivable.kind is ReceivableKind.DUE else ""


def load_unsettled_rows(session: Session, on: date) -> list[ReceivableRow]:
    """Load what others still owe on a date (positive balances) and the bills still to pay, but no overpayment."""
    rows = load_receivable_rows(session, ReceivableFilter(on=on))
    return [row for row in rows if row.balance * row.amount > 0]  # an overpaid balance has the opposite sign


def _build_conditions(chosen: ReceivableFilter) -> list[ColumnElement[bool]]:
    conditions: list[ColumnElement[bool]] = []
    if chosen.party_id is not None:
        conditions.append(Receivable.party_id == chosen.party_id)
    if chosen.event_id is not None:
        conditions.append(Receivable.event_id == chosen.event_id)
    if chosen.grant_id is not None:
        conditions.append(Receivable.grant_id == chosen.grant_id)
    if chosen.kinds is not None:
        conditions.append(Receivable.kind.in_(chosen.kinds))
    if chosen.ids is not None:
        conditions.append(Receivable.id.in_(chosen.ids))
    return conditions
