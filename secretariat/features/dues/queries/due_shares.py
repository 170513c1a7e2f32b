"""Load the lines of dues: the rate, each person's activities, and whatever else makes up the amount."""

from collections import defaultdict
from collections.abc import Collection, Sequence
from dataclasses import replace
from datetime import date
from decimal import Decimal

import msgspec
from sqlalchemy import exists, func, select
from sqlalchemy.orm import Session

from secretariat.core.structs import Struct
from secretariat.db.column_types import Cents
from secretariat.db.id_chunks import chunk_ids
from secretariat.features.association.queries import load_currency
from secretariat.features.dues.models import (
    ActivityChange,
    Campaign,
    Due,
    Enrolment,
    EnrolmentActivity,
    Scale,
    StoredShare,
)
from secretariat.features.dues.queries.balance_sql import is_due_active
from secretariat.features.dues.queries.enrolments import load_enrollees_by_due
from secretariat.features.dues.queries.rates import get_late_joining
from secretariat.features.dues.rules.pricing import Enrollee, LateJoining, PriceFormula
from secretariat.features.dues.rules.shares import (
    DueShare,
    ShareKey,
    ShareKind,
    build_shares,
    list_priced_amounts,
    round_to_total,
)
from secretariat.features.ledger.models import ReceivableAdjustment
from secretariat.features.ledger.rules.kinds import LATEST, ZERO, AdjustmentKind
from secretariat.features.members.models import Membership


class _DueParts(Struct, kw_only=True):
    """Hold what makes up a due's total. ``price`` is the part that follows from its enrolments."""

    holder_id: int
    total: Decimal
    price: Decimal
    tax: Decimal = ZERO
    entry_fee: Decimal = ZERO
    settlement: Decimal = ZERO  # negative
    priced: list[tuple[ShareKey, Decimal]] = msgspec.field(default_factory=list)
    by_hand: list[tuple[ShareKey, Decimal]] = msgspec.field(default_factory=list)


def load_due_shares(session: Session, due_ids: Collection[int]) -> dict[int, tuple[DueShare, ...]]:
    """Load the lines of dues by due id, rate first. They add up to each due's latest amount, cancelled or not."""
    shares = {}
    for chunk in chunk_ids(due_ids):
        for due_id, parts in _load_parts(session, chunk).items():
            shares[due_id] = _list_shares(parts)
    return shares


def load_activity_totals(session: Session, year: int, on: date) -> dict[int, Decimal]:
    """Load by activity id what a season's dues ask for it, without the dues cancelled by a date.

    ``year`` is the season's starting year.
    """
    dues = select(Due.id).join(Campaign, Campaign.id == Due.campaign_id).where(Campaign.year == year, is_due_active(on))
    has_rows = exists().where(StoredShare.due_id == Due.id).correlate(Due)
    is_set_by_hand = has_rows.where(StoredShare.is_by_hand)

    # Most dues are as they were priced, and the database can add them up.
    sums = (
        select(StoredShare.activity_id, func.sum(StoredShare.amount, type_=Cents))
        .where(StoredShare.due_id.in_(dues.where(~is_set_by_hand)))
        .group_by(StoredShare.activity_id)
    )
    totals = {activity_id: total for activity_id, total in session.execute(sums) if activity_id is not None}

    # The others are split one by one: those changed by hand, and those with activities but no stored lines.
    has_activities = exists().where(Enrolment.due_id == Due.id, EnrolmentActivity.enrolment_id == Enrolment.id)
    other_ids = session.scalars(dues.where(is_set_by_hand | (~has_rows & has_activities))).all()
    for shares in load_due_shares(session, other_ids).values():
        for share in shares:
            if share.activity_id is not None:
                totals[share.activity_id] = totals.get(share.activity_id, ZERO) + share.amount
    return totals


def load_priced_amounts(session: Session, due_id: int) -> list[tuple[ShareKey, Decimal]]:
    """Load what a due charges for its rate and its activities, before any change made by hand."""
    return _load_parts(session, [due_id])[due_id].priced


def _list_shares(parts: _DueParts) -> tuple[DueShare, ...]:
    net = parts.total - parts.tax - parts.entry_fee - parts.settlement
    shares = build_shares(parts.holder_id, parts.priced + parts.by_hand, net)

    if parts.by_hand:
        # No line costs less than nothing, and a stopped activity stays only while something is charged for it.
        taken = {key for key, _amount in parts.priced}
        charged = [
            (key, max(amount, ZERO)) for key, amount in list_priced_amounts(shares) if amount > 0 or key in taken
        ]
        shares = build_shares(parts.holder_id, charged, net)

    others = {ShareKind.ENTRY_FEE: parts.entry_fee, ShareKind.TAX: parts.tax, ShareKind.SETTLED: parts.settlement}
    for kind, amount in others.items():
        if amount:
            shares += (DueShare(party_id=parts.holder_id, kind=kind, amount=amount),)
    return shares


def _load_parts(session: Session, due_ids: Sequence[int]) -> dict[int, _DueParts]:
    dues = session.execute(select(Due.id, Due.party_id, Due.amount).where(Due.id.in_(due_ids)))
    by_due = {due.id: _DueParts(holder_id=due.party_id, total=due.amount, price=due.amount) for due in dues}

    for change in session.scalars(select(ReceivableAdjustment).where(ReceivableAdjustment.receivable_id.in_(by_due))):
        parts = by_due[change.receivable_id]
        parts.total += change.amount
        if change.kind is AdjustmentKind.VAT:
            parts.tax += change.amount
        elif change.kind is AdjustmentKind.ENTRY_FEE:
            parts.entry_fee += change.amount
        elif change.kind is AdjustmentKind.SETTLED:
            parts.settlement += change.amount
        elif change.is_automatic:
            parts.price += change.amount

    stored = select(StoredShare.__table__).where(StoredShare.due_id.in_(by_due)).order_by(StoredShare.id)
    for row in session.execute(stored):
        parts = by_due[row.due_id]
        amounts = parts.by_hand if row.is_by_hand else parts.priced
        amounts.append((ShareKey(row.party_id or parts.holder_id, row.activity_id), row.amount))

    if unsplit := {due_id: parts for due_id, parts in by_due.items() if not parts.priced}:
        _split_from_enrolments(session, unsplit)
    return by_due


def _split_from_enrolments(session: Session, by_due: dict[int, _DueParts]) -> None:
    """Fill in the dues without stored lines: those that are only a rate, and those whose lines an unmerge removed."""
    for parts in by_due.values():
        parts.priced = [(ShareKey(parts.holder_id), parts.price)]

    has_activities = exists().where(EnrolmentActivity.enrolment_id == Enrolment.id)
    has_changes = exists().where(ActivityChange.enrolment_id == Enrolment.id)
    is_more_than_rate = has_activities | has_changes | (Enrolment.surcharge != ZERO)
    split_ids = set(session.scalars(select(Enrolment.due_id).where(Enrolment.due_id.in_(by_due), is_more_than_rate)))
    if not split_ids:
        return

    is_split = Due.id.in_(split_ids)
    currency = load_currency(session)
    enrollees = load_enrollees_by_due(session, LATEST, is_split)
    joining_dates = _load_joining_dates(session, enrollees.keys())

    dues = select(Due, Campaign.prorata, Scale).select_from(Due).join(Campaign).join(Scale).where(is_split)
    for due, prorata, scale in session.execute(dues):
        dates = joining_dates[due.id]
        members = [replace(member, joined_on=dates.get(member.party_id)) for member in enrollees.get(due.id, ())]
        rule = replace(get_late_joining(scale), prorata=prorata)
        formula = PriceFormula(late_joining=rule, starts_on=due.starts_on, ends_on=due.ends_on, currency=currency)
        by_due[due.id].priced = _spread_price(due, by_due[due.id].price, members, formula)


def _load_joining_dates(session: Session, due_ids: Collection[int]) -> dict[int | None, dict[int, date | None]]:
    """Load by due and party id when the enrollees joined, ignoring readmissions after the due's season."""
    query = (
        select(Enrolment.due_id, Enrolment.party_id, func.max(Membership.joined_on))
        .join(Due, Due.id == Enrolment.due_id)
        .join(Membership, Membership.party_id == Enrolment.party_id)
        .where(Due.id.in_(due_ids), Membership.joined_on <= Due.ends_on)
        .group_by(Enrolment.due_id, Enrolment.party_id)
    )
    dates: dict[int | None, dict[int, date | None]] = defaultdict(dict)
    for due_id, party_id, joined_on in session.execute(query):
        dates[due_id][party_id] = joined_on
    return dates


def _spread_price(
    due: Due, price: Decimal, members: Sequence[Enrollee], formula: PriceFormula
) -> list[tuple[ShareKey, Decimal]]:
    """Spread a due's price in proportion to the prices and discounts that its enrolments recorded."""
    if formula.compute(due.full_amount, members, due.reduction_percent) != price:
        # The season's rule for late joining is not the one with which this due was priced.
        formula = replace(formula, late_joining=LateJoining())
    exact = formula.compute_exact_lines(due.full_amount, members, due.reduction_percent)
    exact_total = sum(exact.values(), ZERO)
    if not exact_total:
        return [(key, ZERO) for key in exact]

    total = price - sum(member.surcharge for member in members)
    scaled = {key: amount * total / exact_total for key, amount in exact.items()}
    return list(round_to_total(scaled, total, formula.currency).items())
