"""Load rates: the simple view of a scale, with one amount for each category."""

from __future__ import annotations

from datetime import date

from sqlalchemy import select
from sqlalchemy.orm import Session

from secretariat.features.association.models import Association
from secretariat.features.association.rules import MembershipPeriod, MembershipYearKind, compute_membership_period
from secretariat.features.dues.models import Campaign, Scale, ScaleLine
from secretariat.features.dues.rules.rates import Rate
from secretariat.features.members.models import Category


def find_scale_in_force(session: Session, on: date) -> Scale | None:
    """Return the latest scale that took effect on or before a date, or None."""
    query = select(Scale).where(Scale.effective_on <= on).order_by(Scale.effective_on.desc(), Scale.id.desc())
    return session.scalar(query.limit(1))


def load_period(session: Session, on: date) -> MembershipPeriod:
    """Load the association's year that contains a date; the calendar year if there is no association yet."""
    year = session.execute(select(Association.year_kind, Association.year_start_month)).first()
    kind, month = year or (MembershipYearKind.CIVIL, 1)
    return compute_membership_period(kind, month, on)


def find_year_scale(session: Session, period: MembershipPeriod) -> Scale | None:
    """Return the scale that prices a year, or None.

    That is the one in force on its first day, or a later one used by its campaign, or else the year's first.
    """
    used_from = session.scalar(select(Scale.effective_on).join(Campaign).where(Campaign.year == period.year))
    first = select(Scale).where(Scale.effective_on <= period.ends_on).order_by(Scale.effective_on, Scale.id.desc())
    return find_scale_in_force(session, max(period.starts_on, used_from or date.min)) or session.scalar(first.limit(1))


def load_rates(session: Session, on: date) -> tuple[Rate, ...]:
    """Load the rates of the year that contains a date, in display order, without those that have brackets."""
    scale = find_year_scale(session, load_period(session, on))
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
