"""Load rates: the simple view of a scale, with one amount for each category."""

from __future__ import annotations

from datetime import date

from sqlalchemy import select
from sqlalchemy.orm import Session

from secretariat.features.dues.models import Scale, ScaleLine
from secretariat.features.dues.rules.rates import Rate
from secretariat.features.members.models import Category


def find_scale_in_force(session: Session, on: date) -> Scale | None:
    """Return the latest scale that took effect on or before a date, or None."""
    query = select(Scale).where(Scale.effective_on <= on).order_by(Scale.effective_on.desc(), Scale.id.desc())
    return session.scalar(query.limit(1))


def load_rates(session: Session, on: date) -> tuple[Rate, ...]:
    """Load the rates in force on a date, in display order. Categories with headcount brackets are left out."""
    scale = find_scale_in_force(session, on)
    if scale is None:
        return ()
    query = (
        select(Category, ScaleLine.amount)
        .join(ScaleLine, ScaleLine.category_id == Category.id)
        .where(ScaleLine.scale_id == scale.id, ScaleLine.from_headcount == 0, ScaleLine.to_headcount.is_(None))
        .order_by(Category.position, Category.id)
    )
    return tuple(
        Rate(name=category.name, amount=amount, is_per_household=category.is_per_household, category_id=category.id)
        for category, amount in session.execute(query)
    )
