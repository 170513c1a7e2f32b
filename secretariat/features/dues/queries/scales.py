"""Load the dues scales with their lines, reductions and years of use."""

from __future__ import annotations

from sqlalchemy import Select, func, select
from sqlalchemy.orm import Session

from secretariat.features.association.queries import load_currency, load_season_calendar
from secretariat.features.dues.models import Campaign, Due, Scale, ScaleLine, ScaleReduction
from secretariat.features.dues.rows.scales import CategoryChoice, ScaleDetail, ScaleRow
from secretariat.features.dues.rules.reductions import Reduction
from secretariat.features.dues.rules.scale_brackets import ScaleLineRow
from secretariat.features.dues.rules.settlement import DuesOrigin
from secretariat.features.ledger.models import (
    Receivable,
    Transaction,
)
from secretariat.features.ledger.rules.invoice_tax import Taxation
from secretariat.features.members.models import Category, Membership
from secretariat.features.members.rules.members import State


def has_amounts(session: Session) -> bool:
    """Return whether any scale line, receivable or transaction exists, which prevents changing the currency."""
    queries = (select(ScaleLine.id), select(Receivable.id), select(Transaction.id))
    return any(session.scalar(query.limit(1)) is not None for query in queries)


def load_scale_lines(session: Session, scale_id: int | None = None) -> dict[int, tuple[ScaleLineRow, ...]]:
    """Load the lines of dues scales by scale id, sorted by category and bracket."""
    query = (
        select(ScaleLine, Category.name)
        .join(Category, Category.id == ScaleLine.category_id)
        .order_by(Category.position, Category.id, ScaleLine.from_headcount)
    )
    if scale_id is not None:
        query = query.where(ScaleLine.scale_id == scale_id)

    lines: dict[int, list[ScaleLineRow]] = {}
    for line, category in session.execute(query):
        lines.setdefault(line.scale_id, []).append(
            ScaleLineRow(
                category_id=line.category_id,
                category=category,
                from_headcount=line.from_headcount,
                to_headcount=line.to_headcount,
                amount=line.amount,
                is_never_reduced=line.is_never_reduced,
            )
        )
    return {key: tuple(group) for key, group in lines.items()}


def load_scale_reductions(session: Session) -> dict[int, tuple[Reduction, ...]]:
    """Load the reduction rules by scale id, in order of entry."""
    reductions: dict[int, tuple[Reduction, ...]] = {}
    for rule in session.scalars(select(ScaleReduction).order_by(ScaleReduction.id)):
        reduction = Reduction(
            kind=rule.kind, parameter=rule.parameter, percent=rule.percent, is_applied=rule.is_applied
        )
        reductions[rule.scale_id] = (*reductions.get(rule.scale_id, ()), reduction)
    return reductions


def load_scale_rows(session: Session) -> tuple[ScaleRow, ...]:
    """Load all dues scales, newest first, in four SQL statements."""
    lines = load_scale_lines(session)
    rules = load_scale_reductions(session)

    years: dict[int, list[int]] = {}
    uses = select(Campaign.scale_id, Campaign.year).where(Campaign.origin != DuesOrigin.UNCALLED)
    for scale_id, year in session.execute(uses.order_by(Campaign.year)):
        years.setdefault(scale_id, []).append(year)

    return tuple(
        ScaleRow(
            id=scale.id,
            version=scale.version,
            name=scale.name,
            effective_on=scale.effective_on,
            prorata=scale.prorata,
            lines=lines.get(scale.id, ()),
            years=tuple(years.get(scale.id, ())),
            reductions=rules.get(scale.id, ()),
            late_percent=scale.late_percent,
            late_from=scale.late_from,
            family_discount=scale.family_discount,
            taxation=scale.taxation,
            measure=scale.measure,
        )
        for scale in session.scalars(select(Scale).order_by(Scale.effective_on.desc(), Scale.id.desc()))
    )


def load_scale_detail(session: Session) -> ScaleDetail:
    """Load all dues scales, and the member categories with their counts of active members."""
    active = (
        select(func.count(Membership.id))
        .where(Membership.category_id == Category.id, Membership.state == State.ACTIVE)
        .scalar_subquery()
    )
    categories = session.execute(
        select(Category.id, Category.name, Category.is_honorary, active).order_by(Category.position, Category.id)
    )

    kind, month = load_season_calendar(session)
    return ScaleDetail(
        year_kind=kind,
        year_start_month=month,
        scales=load_scale_rows(session),
        categories=tuple(
            CategoryChoice(id=id_, name=name, is_honorary=is_honorary, member_count=count)
            for id_, name, is_honorary, count in categories
        ),
        currency=load_currency(session).code,
    )


def load_season_taxations(session: Session) -> dict[int, Taxation]:
    """Load by starting year the tax of the seasons whose prices were typed before tax."""
    query = select(Campaign.year, Scale.taxation).join_from(Campaign, Scale)
    return {year: taxation for year, taxation in session.execute(query) if taxation}


def select_taxed_dues() -> Select[int, Taxation | None]:
    """Select the id and the tax of the dues whose prices were typed before tax."""
    query = select(Due.id, Scale.taxation).join_from(Due, Campaign, Campaign.id == Due.campaign_id)
    return query.join(Scale, Scale.id == Campaign.scale_id).where(Scale.taxation.is_not(None))
