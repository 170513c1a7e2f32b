"""Whom a campaign would call and for how much, and whom it cannot call and why."""

from __future__ import annotations

from collections.abc import Mapping
from dataclasses import dataclass, field
from datetime import date
from decimal import Decimal
from typing import Any

from sqlalchemy import ColumnElement, case, select
from sqlalchemy.orm import Session

from secretariat.association.records import Association
from secretariat.association.rules import YearKind, membership_period
from secretariat.base.errors import Refusal
from secretariat.base.fields import made_from
from secretariat.dues.reads.reductions import circumstances
from secretariat.dues.reads.scales import currency_of, scale_lines, scale_reductions
from secretariat.dues.reads.standings import is_uncalled
from secretariat.dues.rows import CampaignPreview, Figure, LeftOut
from secretariat.dues.rules import ZERO, Prorata, prorated
from secretariat.dues.rules.reductions import less, strongest
from secretariat.dues.rules.scales import MissingHeadcount, ScaleLineRow, by_category, line_for
from secretariat.members.records import Category, Headcount, Membership, Party
from secretariat.members.rules import State


@dataclass(frozen=True, slots=True, kw_only=True)
class Terms:
    """What a call is computed from."""

    starts_on: date
    ends_on: date
    called_on: date
    due_on: date
    scale_id: int
    prorata: Prorata
    campaign_id: int | None = None  # members it has called already are passed over


@dataclass(frozen=True, slots=True, kw_only=True)
class PlannedDue:
    """One due that a call would raise: of its ``amount``, the rule of that name has something ``taken_off``."""

    party_id: int
    membership_id: int
    category_id: int
    category: str
    headcount: int | None
    bracket: str
    full_amount: Decimal
    amount: Decimal
    starts_on: date
    ends_on: date
    due_on: date
    reduction: str = ""
    reduction_percent: int | None = None
    taken_off: Decimal = ZERO

    @property
    def owed(self) -> Decimal:
        return self.amount - self.taken_off


@dataclass(frozen=True, slots=True, kw_only=True)
class Plan:
    """The dues to raise in the order of the members' names, and the members left out with the reason.

    ``by_price`` are the dues of those who are called later and lack a headcount, by party and the price of a bracket.
    """

    dues: tuple[PlannedDue, ...]
    left_out: tuple[LeftOut, ...]
    exempt_count: int
    currency: str
    by_price: Mapping[tuple[int, Decimal], PlannedDue] = field(default_factory=dict)

    def preview(self) -> CampaignPreview:
        by_name: dict[str, tuple[Decimal, int]] = {}
        for due in self.dues:
            amount, count = by_name.get(due.category, (ZERO, 0))
            by_name[due.category] = (amount + due.owed, count + 1)
        taken_off = [due.taken_off for due in self.dues if due.taken_off]
        return made_from(
            CampaignPreview,
            self,
            count=len(self.dues),
            total=sum((due.owed for due in self.dues), ZERO),
            reductions=Figure(amount=sum(taken_off, ZERO), count=len(taken_off)),
            reduced_count=sum(due.amount < due.full_amount for due in self.dues),
            by_category={name: Figure(amount=amount, count=count) for name, (amount, count) in by_name.items()},
        )


def plan_calls(session: Session, terms: Terms) -> Plan:
    """Work out a call for the active members; nothing is written. Six statements, more with reductions."""
    lines = by_category(scale_lines(session, terms.scale_id).get(terms.scale_id, ()))
    currency = currency_of(session)
    is_rolling = session.scalar(select(Association.year_kind)) is YearKind.ROLLING
    rules = [rule for rule in scale_reductions(session).get(terms.scale_id, ()) if rule.is_applied]
    known = circumstances(session) if rules else {}

    def planned(member: tuple[Any, ...], line: ScaleLineRow) -> PlannedDue:
        membership_id, party_id, _number, joined_on, category_id, _name, category, _is_honorary, headcount = member
        starts_on, ends_on, prorata = terms.starts_on, terms.ends_on, terms.prorata
        if is_rolling and joined_on is not None:
            period = membership_period(YearKind.ROLLING, 1, terms.ends_on, joined_on)
            starts_on, ends_on, prorata = period.starts_on, period.ends_on, Prorata.NONE
        amount = owed = prorated(line.amount, prorata, joined_on, starts_on, ends_on, currency)
        if rule := rules and strongest(rules, known[party_id], starts_on, line.amount):
            owed = prorated(less(line.amount, rule.percent), prorata, joined_on, starts_on, ends_on, currency)
        return PlannedDue(
            party_id=party_id,
            membership_id=membership_id,
            category_id=category_id,
            category=category,
            headcount=headcount,
            bracket=line.bracket,
            full_amount=line.amount,
            amount=amount,
            starts_on=starts_on,
            ends_on=ends_on,
            due_on=max(terms.due_on, starts_on),
            reduction=rule.name if rule else "",
            reduction_percent=rule.percent if rule else None,
            taken_off=amount - owed,
        )

    dues: list[PlannedDue] = []
    left_out: list[LeftOut] = []
    by_price: dict[tuple[int, Decimal], PlannedDue] = {}
    exempt_count = 0
    for member in _members(session, terms):
        membership_id, party_id, number, _joined_on, category_id, name, category, is_honorary, headcount = member
        try:
            line = None if is_honorary else line_for(lines.get(category_id, ()), headcount, category)
        except Refusal as problem:
            left_out.append(
                LeftOut(party_id=party_id, membership_id=membership_id, number=number, name=name, problem=problem)
            )
            if isinstance(problem, MissingHeadcount) and terms.campaign_id is not None:
                each = [planned(member, line) for line in reversed(lines[category_id]) if line.amount]
                by_price |= {(party_id, due.owed): due for due in each}
                by_price |= {(party_id, due.full_amount): due for due in each}  # a form knows no prorata
            continue
        if line is None or line.amount == 0:
            exempt_count += 1
        else:
            dues.append(planned(member, line))
    return Plan(
        dues=tuple(dues), left_out=tuple(left_out), exempt_count=exempt_count, currency=currency.code, by_price=by_price
    )


def headcount_on(day: date) -> ColumnElement[int]:
    """The headcount of a membership on a day; one entered since is better than none."""
    counted = Headcount.counted_on
    return (
        select(Headcount.count)
        .where(Headcount.party_id == Membership.party_id)
        .order_by(
            case((counted <= day, 0), else_=1),
            case((counted <= day, counted), else_=None).desc(),
            counted,
        )
        .limit(1)
        .correlate(Membership)
        .scalar_subquery()
    )


def _members(session: Session, terms: Terms) -> list[tuple[Any, ...]]:
    query = (
        select(
            Membership.id,
            Membership.party_id,
            Membership.number,
            Membership.joined_on,
            Membership.category_id,
            Party.name,
            Category.name,
            Category.is_honorary,
            headcount_on(terms.called_on),
        )
        .join(Party, Party.id == Membership.party_id)
        .join(Category, Category.id == Membership.category_id)
        .where(
            Membership.state == State.ACTIVE,
            Party.is_archived.is_(False),
            (Membership.joined_on.is_(None)) | (Membership.joined_on <= min(terms.called_on, terms.ends_on)),
            (Membership.left_on.is_(None)) | (Membership.left_on > terms.starts_on),
        )
        .order_by(Party.sort_key, Membership.id)
    )
    if terms.campaign_id is not None:
        query = query.where(is_uncalled(terms.campaign_id))
    return [tuple(row) for row in session.execute(query)]
