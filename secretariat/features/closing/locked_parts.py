"""Store the result by class or event of the years that are locked, since a due's lines can still change."""

from datetime import date

from sqlalchemy import select

from secretariat.db.unit_of_work import WriteUnit
from secretariat.features.ledger.models import LockedPart
from secretariat.features.ledger.queries.entries import load_entries, load_period_basis
from secretariat.features.ledger.queries.financial_report import load_book_years
from secretariat.features.ledger.queries.result_parts import load_result_breakdown
from secretariat.features.ledger.rules.periods import AccountingPeriod


def store_locked_parts(unit: WriteUnit, until: date) -> None:
    """Store the parts and the supplements of each financial year that ends by a date and has none stored yet."""
    session = unit.session
    stored_ends = set(session.scalars(select(LockedPart.ends_on)))
    for year in load_book_years(session, until):
        if year.ends_on > until or year.ends_on in stored_ends:
            continue

        basis = load_period_basis(session, year.ends_on)
        entries = load_entries(session, basis, year.ends_on, first_on=year.starts_on, with_history=True)
        breakdown = load_result_breakdown(session, AccountingPeriod.from_year(year), basis, entries)
        for row in breakdown.parts:
            unit.add(
                LockedPart(
                    ends_on=year.ends_on,
                    event_id=row.part.event_id,
                    activity_id=row.part.activity_id,
                    name=row.name,
                    income=row.income,
                    expenses=row.expenses,
                )
            )
        for one in breakdown.supplements:
            unit.add(LockedPart(ends_on=year.ends_on, name=one.name, income=one.collected, supplement_count=one.count))


def delete_unlocked_parts(unit: WriteUnit, first_on: date) -> None:
    """Delete the stored parts of the years that are open again from a date on."""
    for row in unit.session.scalars(select(LockedPart).where(LockedPart.ends_on >= first_on)).all():
        unit.delete(row)
