"""Query the declarations of officers that are due to the prefecture, and what each covers (AG-38)."""

from __future__ import annotations

from dataclasses import replace
from datetime import date, timedelta

from sqlalchemy import select
from sqlalchemy.orm import Session

from secretariat.db.statement_cache import find_record_by
from secretariat.features.association.rules import Territory
from secretariat.features.committees.models import Declaration
from secretariat.features.committees.queries.officers import load_officer_change_dates, load_officers_change
from secretariat.features.committees.rows import DeclarationRow, OfficerRow, OfficersDiff
from secretariat.features.committees.rules import compute_declaration_deadline


def find_previous_declared_day(session: Session, day: date) -> date:
    """Find the date of the last declared change before ``day``, or ``date.min``."""
    query = select(Declaration.changed_on).where(Declaration.changed_on < day, Declaration.declared_on.is_not(None))
    return max(session.scalars(query), default=date.min)


def load_days_to_declare(session: Session, on: date, today: date) -> list[date]:
    """Load the dates of the changes of officers that a declaration for ``on`` covers, oldest first.

    Recording that declaration does not change the result.
    """
    declared_until = find_previous_declared_day(session, on)
    days = sorted(day for day in load_officer_change_dates(session, today) if declared_until < day < on)
    if not load_officers_change(session, on - timedelta(days=1), on).is_empty:
        days.append(on)
    return days


def load_change_to_declare(session: Session, on: date, today: date) -> OfficersDiff:
    """Load, as one change, all the changes of officers that a declaration for ``on`` covers."""
    days = load_days_to_declare(session, on, today) or [on]
    changes = [load_officers_change(session, day - timedelta(days=1), days[-1]) for day in days]
    if len(changes) == 1:
        return changes[0]

    # Somebody may have both arrived and left since the first change.
    outgoing: dict[int, OfficerRow] = {}
    for change in changes:
        outgoing.update((officer.person_id, officer) for officer in change.outgoing)
    return replace(changes[0], outgoing=tuple(outgoing.values()), first_changed_on=days[0])


def load_declarations(session: Session, territory: Territory, on: date) -> tuple[DeclarationRow, ...]:
    """Load the declared and undeclared changes of officers, latest first.

    A declaration also covers all earlier changes.
    """
    records = {row.changed_on: row for row in session.scalars(select(Declaration))}
    declared = [row.changed_on for row in records.values() if row.declared_on is not None]
    covered_until = max(declared, default=date.min)
    days = {day for day in load_officer_change_dates(session, on) if day > covered_until} | set(records)

    rows = []
    for day in sorted(days, reverse=True):
        deadline = compute_declaration_deadline(day, territory)
        row = records.get(day)
        rows.append(
            DeclarationRow(
                changed_on=day,
                deadline=deadline,
                days_left=(deadline.rolled - on).days,
                declared_on=row.declared_on if row else None,
                receipt=row.receipt if row else "",
            )
        )
    return tuple(rows)


def find_declaration(session: Session, changed_on: date) -> Declaration | None:
    return find_record_by(session, Declaration.changed_on, changed_on)
