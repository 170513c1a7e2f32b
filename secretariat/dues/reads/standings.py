"""Where members stand with dues on a day, for one of them or for all at once."""

from __future__ import annotations

from collections.abc import Collection
from dataclasses import fields
from datetime import date
from typing import Any

from sqlalchemy import ColumnElement, Select, and_, case, exists, func, or_, select
from sqlalchemy.orm import Session

from secretariat.dues.reads.ledger import Ledger, plans, stands
from secretariat.dues.records import Campaign, Due, Instalment, Scale, ScaleLine
from secretariat.dues.rules import Charge, StandingResult, standing_of
from secretariat.dues.rules.instalments import next_term
from secretariat.members.records import Category, Membership
from secretariat.members.rules import ENDED
from secretariat.store.statements import Query, built_once

_OF_CHARGE = [each.name for each in fields(Charge)]


def standings(session: Session, on: date, party_ids: Collection[int] | None = None) -> dict[int, StandingResult]:
    """Where members stand on a day, by party id: those asked for, or every party that has a membership.

    Four statements whatever the number of members; equal situations share one result.
    """
    parties = _parties(session, party_ids, exempt_category_ids(session, on))
    dues = _deciding_dues(session, on, party_ids)
    settled = _settled_years(session, on, party_ids) if len(dues) < len(parties) else {}
    cache: dict[Any, StandingResult] = {}
    results: dict[int, StandingResult] = {}
    for party_id, is_exempt in parties:
        found = dues.get(party_id, ())
        key = (is_exempt, None if found else settled.get(party_id), *found)
        result = cache.get(key)
        if result is None:
            charges = [Charge(**dict(zip(_OF_CHARGE, (at, *values), strict=True))) for at, values in enumerate(found)]
            result = standing_of(charges, on, is_exempt=is_exempt, settled_year=settled.get(party_id))
            cache[key] = result
        results[party_id] = result
    return results


def exempt_category_ids(session: Session, on: date) -> frozenset[int]:
    """The categories that owe nothing on a day: honorary, or at zero throughout the scale in force."""
    return frozenset(session.scalars(_exempt_categories(on)))


def is_uncalled(campaign_id: int) -> ColumnElement[bool]:
    """Whether a campaign has yet to call a member: who left and came back in the same year owes it once."""
    called = select(Due.party_id).where(Due.campaign_id == campaign_id, stands())
    looked_at = select(Due.membership_id).where(Due.campaign_id == campaign_id)
    return Membership.party_id.not_in(called) & Membership.id.not_in(looked_at)


def _deciding_dues(session: Session, on: date, party_ids: Collection[int] | None) -> dict[int, tuple[Any, ...]]:
    """By party, the values of the dues called until the day that still owe something then, or whose year runs."""
    query = _all_deciding(on) if party_ids is None else _deciding(on, Due.party_id.in_(party_ids))
    rows = session.execute(query).all()
    agreed = plans(session, on) if rows and rows[0][-1] else {}
    found: dict[int, tuple[Any, ...]] = {}
    for party_id, due_id, *values, _has_plans in rows:
        if due_id in agreed:
            _year, amount, _called_on, due_on, _starts_on, _ends_on, paid = values
            values[3] = next_term(agreed[due_id], amount - paid, due_on)
        found[party_id] = (*found.get(party_id, ()), tuple(values))
    return found


def _settled_years(session: Session, on: date, party_ids: Collection[int] | None) -> dict[int, int]:
    """The last year called from each party until the day."""
    query = (
        select(Due.party_id, func.max(Campaign.year))
        .join(Campaign, Campaign.id == Due.campaign_id)
        .where(stands(on), Due.called_on <= on)
        .group_by(Due.party_id)
    )
    if party_ids is not None:
        query = query.where(Due.party_id.in_(party_ids))
    return dict(session.execute(query).all())


def _parties(session: Session, party_ids: Collection[int] | None, exempt: frozenset[int]) -> list[tuple[int, bool]]:
    """Party ids with whether their running membership owes nothing."""
    owes = case(
        (Membership.state.in_(ENDED), 0),
        (Membership.category_id.in_(exempt), 1),
        else_=0,
    )
    query = select(Membership.party_id, func.max(owes)).group_by(Membership.party_id)
    if party_ids is not None:
        query = query.where(Membership.party_id.in_(party_ids))
        found = {party_id: bool(free) for party_id, free in session.execute(query)}
        return [(party_id, found.get(party_id, False)) for party_id in party_ids]
    return [(party_id, bool(free)) for party_id, free in session.execute(query)]


@built_once
def _exempt_categories(on: date) -> Query:
    in_force = (
        select(Scale.id)
        .where(Scale.effective_on <= on)
        .order_by(Scale.effective_on.desc(), Scale.id.desc())
        .limit(1)
        .scalar_subquery()
    )
    free = (
        select(ScaleLine.category_id)
        .where(ScaleLine.scale_id == in_force)
        .group_by(ScaleLine.category_id)
        .having(func.max(ScaleLine.amount) == 0)
    )
    return select(Category.id).where(or_(Category.is_honorary, Category.id.in_(free)))


def _deciding(on: date, *which: ColumnElement[bool]) -> Select[Any]:
    ledger = Ledger(on, *which)
    return (
        ledger.dues(
            Due.party_id,
            Due.id,
            Campaign.year,
            ledger.amount,
            Due.called_on,
            Due.due_on,
            Due.starts_on,
            Due.ends_on,
            ledger.paid,
            exists(select(Instalment.id)),
        )
        .where(
            stands(on),
            Due.called_on <= on,
            or_(ledger.amount > ledger.paid, and_(Due.starts_on <= on, Due.ends_on >= on)),
        )
        .order_by(Due.due_on, Due.id)
    )


_all_deciding = built_once(_deciding)
