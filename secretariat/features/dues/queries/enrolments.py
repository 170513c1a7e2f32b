"""Load members and enrolments as enrollees, and build the SQL conditions on who is enrolled."""

from dataclasses import replace
from datetime import date
from decimal import Decimal

from sqlalchemy import ColumnElement, Date, bindparam, exists, func, select
from sqlalchemy.orm import Session

from secretariat.db.remembered_reads import read_once
from secretariat.db.statement_cache import Query, alias, cache_statement
from secretariat.features.dues.models import ActivityChange, Campaign, Due, Enrolment, EnrolmentActivity
from secretariat.features.dues.rules.class_changes import ClassChange
from secretariat.features.dues.rules.pricing import Enrollee
from secretariat.features.dues.rules.settlement import DuesOrigin
from secretariat.features.ledger.models import ReceivableAdjustment
from secretariat.features.ledger.rules.kinds import AdjustmentKind
from secretariat.features.members.models import SIZE_MODELS, HouseholdMember, Membership, Party
from secretariat.features.members.queries.merges import select_absorbed_ids
from secretariat.features.members.rules.age import AGE_OF_MAJORITY, is_younger_than
from secretariat.features.members.rules.members import State
from secretariat.features.members.rules.sizes import SizeMeasure

CURRENT_STATES = (State.ACTIVE, State.SUSPENDED)


def is_not_enrolled(year: int, *, with_cancelled: bool = False) -> ColumnElement[bool]:
    """Build the SQL condition that a membership's party has no enrolment for the season that starts in ``year``.

    With ``with_cancelled``, an enrolment whose due was cancelled counts as none.
    """
    enrolled = exists().where(Enrolment.party_id == Membership.party_id, Enrolment.year == year)
    if with_cancelled:
        enrolled = enrolled.where(~exists().where(Due.id == Enrolment.due_id, Due.cancelled_on.is_not(None)))
    return ~enrolled


@read_once(Enrolment)
def load_later_joiner_ids(session: Session, year: int, called_by: date | None = None) -> frozenset[int]:
    """Load the party ids of those who joined for a season starting after ``year``, and so have nothing to renew.

    With ``called_by``, ignore the later seasons whose dues were called only after that date.
    """
    query = select(Enrolment.party_id).group_by(Enrolment.party_id).having(func.min(Enrolment.year) > year)
    if called_by is not None:
        was_called = func.coalesce(Due.called_on, called_by) <= called_by
        query = query.outerjoin(Due, Due.id == Enrolment.due_id).where((Enrolment.year <= year) | was_called)
    return frozenset(session.scalars(query))


def joins_later_season(day: date) -> ColumnElement[bool]:
    """Build the SQL condition that a club's membership was taken for a season that starts after a date."""
    enrolled = exists().where(Enrolment.party_id == Membership.party_id, Enrolment.year == Campaign.year)
    joined_on = func.coalesce(Membership.joined_on, day)
    # Having no enrolment says nothing of a season whose dues the file does not hold, nor of an older member.
    joined_that_season = exists().where(
        Campaign.starts_on <= day, Campaign.ends_on >= day, Campaign.starts_on <= joined_on
    )
    return (
        enrolled.where(Campaign.starts_on > day, Campaign.origin == DuesOrigin.AUTOMATIC)
        & ~enrolled.where(Campaign.starts_on <= day)
        & ((joined_on > day) | joined_that_season)
    )


def select_withdrawn_ids(*conditions: ColumnElement[bool], on: ColumnElement[date] | None = None) -> Query:
    """Select the ids of the enrolments of those who left without paying anything, and whose whole due was given up.

    They count as they stood on a day, or else at the end of their season. ``conditions`` filter the enrolments.
    """
    day = Due.ends_on if on is None else on
    is_written_off = exists().where(ReceivableAdjustment.receivable_id == Due.id, ReceivableAdjustment.is_for_departure)
    changes = select(func.sum(ReceivableAdjustment.amount)).where(
        ReceivableAdjustment.receivable_id == Due.id,
        ReceivableAdjustment.kind != AdjustmentKind.SETTLED,
        ReceivableAdjustment.noted_on <= day,
    )
    is_member = exists().where(
        Membership.party_id == Enrolment.party_id,
        func.coalesce(Membership.joined_on, day) <= day,
        Membership.left_on.is_(None) | (Membership.left_on > day),
    )
    # The conditions get a query of their own, since they may have subqueries on dues.
    chosen_ids = select(Enrolment.id).where(*conditions).correlate(None)
    query = select(Enrolment.id).join(Due, Due.id == Enrolment.due_id).where(Enrolment.id.in_(chosen_ids))
    is_given_up = is_written_off & (Due.amount == -changes.scalar_subquery())
    return query.where(is_given_up, ~is_member.correlate(Enrolment, Due))


def load_members(session: Session, on: date, *conditions: ColumnElement[bool]) -> list[Enrollee]:
    """Load members by name, with the rate on their records, and without activities or discount.

    ``conditions`` filter each party and its latest membership. Ages and sizes are those of the date ``on``.
    """
    members = []
    for row in session.execute(_select_members().where(*conditions), {"on": on}):
        party_id, membership_id, category_id, number, name, household_id, born_on, has_left, joined_on = row[:9]
        left_on, headcount, turnover = row[9:]
        member = Enrollee(
            party_id=party_id,
            membership_id=membership_id,
            category_id=category_id,
            number=number,
            name=name,
            household_id=household_id,
            is_minor=is_younger_than(AGE_OF_MAJORITY, born_on, on),
            has_left=bool(has_left),
            joined_on=joined_on,
            headcount=headcount,
            turnover=turnover,
            born_on=born_on,
            left_on=left_on,
        )
        members.append(member)
    return members


@cache_statement
def _select_members() -> Query:
    on = bindparam("on", type_=Date)
    # Unlike ``select_current_memberships``, this does not read every membership to load one payer.
    later = alias(Membership, "later")
    is_latest = ~exists().where(later.party_id == Membership.party_id, later.id > Membership.id)
    return (
        select(
            Party.id,
            Membership.id,
            Membership.category_id,
            Membership.number,
            Party.name,
            HouseholdMember.household_id,
            Party.born_on,
            Party.is_archived | Membership.state.not_in(CURRENT_STATES),
            Membership.joined_on,
            Membership.left_on,
            select_size_on(SizeMeasure.HEADCOUNT, on),
            select_size_on(SizeMeasure.TURNOVER, on),
        )
        .select_from(Membership)
        .join(Party, Party.id == Membership.party_id)
        .outerjoin(HouseholdMember, HouseholdMember.party_id == Party.id)
        .where(is_latest, Party.id.not_in(select_absorbed_ids()))
        .order_by(Party.sort_key, Membership.id)
    )


def load_enrollees(session: Session, on: date, *conditions: ColumnElement[bool]) -> dict[Enrolment, Enrollee]:
    """Load the enrolments that match conditions, each with its member as she is enrolled, oldest first."""
    enrolments = session.scalars(select(Enrolment).where(*conditions).order_by(Enrolment.id)).all()
    if not enrolments:
        return {}

    party_ids = select(Enrolment.party_id).where(*conditions).correlate(None)
    members = {member.party_id: member for member in load_members(session, on, Party.id.in_(party_ids))}

    activities: dict[int, dict[int, Decimal]] = {}
    for link in session.scalars(select(EnrolmentActivity).join(Enrolment).where(*conditions)):
        activities.setdefault(link.enrolment_id, {})[link.activity_id] = link.amount

    changes: dict[int, tuple[ClassChange, ...]] = {}
    changed = select(ActivityChange).join(Enrolment).where(*conditions)
    for row in session.scalars(changed.order_by(ActivityChange.changed_on, ActivityChange.id)):
        changes[row.enrolment_id] = (*changes.get(row.enrolment_id, ()), row.change)

    has_leavers = any(member.left_on for member in members.values())
    withdrawn_ids = set(session.scalars(select_withdrawn_ids(*conditions))) if has_leavers else set()

    return {
        enrolment: replace(
            members[enrolment.party_id],
            category_id=enrolment.category_id,
            activities=activities.get(enrolment.id, {}),
            changes=changes.get(enrolment.id, ()),
            discount=enrolment.discount,
            surcharge=enrolment.surcharge,
            enrolled_on=enrolment.enrolled_on,
            has_withdrawn=enrolment.id in withdrawn_ids,
            former_household_id=enrolment.former_household_id,
            family_reduction=enrolment.family_reduction,
            is_family_reduction_fixed=enrolment.is_family_reduction_fixed,
        )
        for enrolment in enrolments
        if enrolment.party_id in members
    }


def load_enrollees_by_due(
    session: Session, on: date, *conditions: ColumnElement[bool]
) -> dict[int, tuple[Enrollee, ...]]:
    """Load by due id the enrollees of the dues that match conditions, holder first."""
    holder_ids = dict(session.execute(select(Due.id, Due.party_id).where(*conditions)).all())
    of_dues = Enrolment.due_id.in_(select(Due.id).where(*conditions).correlate(None))

    by_due: dict[int, tuple[Enrollee, ...]] = {}
    for enrolment, member in load_enrollees(session, on, of_dues).items():
        assert enrolment.due_id is not None
        others = by_due.get(enrolment.due_id, ())
        is_holder = holder_ids[enrolment.due_id] == member.party_id
        by_due[enrolment.due_id] = (member, *others) if is_holder else (*others, member)
    return by_due


def select_size_on(measure: SizeMeasure, day: date | ColumnElement[date]) -> ColumnElement[int]:
    """Build the SQL expression for a party's latest size on or before a date, or else the first later one."""
    model = SIZE_MODELS[measure]
    counts = select(model.count).where(model.party_id == Party.id).limit(1).correlate_except(model)
    latest = counts.where(model.counted_on <= day).order_by(model.counted_on.desc())
    first = counts.order_by(model.counted_on)
    return func.coalesce(latest.scalar_subquery(), first.scalar_subquery())
