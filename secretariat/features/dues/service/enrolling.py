"""Enrol members for a season. Calls, renewals, payments, imports and new records all come here.

See docs/design/money.md#enrolments.
"""

from collections.abc import Collection, Mapping, Sequence
from dataclasses import replace
from decimal import Decimal

from sqlalchemy import select
from sqlalchemy.orm import Session

from secretariat.core.errors import UserError
from secretariat.core.i18n import N_, _
from secretariat.core.locale_formatting import format_short_date
from secretariat.core.progress import Progress
from secretariat.db.unit_of_work import WriteUnit
from secretariat.features.dues.models import Due, Enrolment, EnrolmentActivity, Scale
from secretariat.features.dues.queries.due_states import DueState, load_due_states
from secretariat.features.dues.queries.enrolment_plan import plan_enrolments
from secretariat.features.dues.queries.joining_dates import may_have_joined_earlier
from secretariat.features.dues.queries.season_periods import load_period
from secretariat.features.dues.rows.enrolment_plans import EnrolmentPlan, PlannedDue, SeasonTerms
from secretariat.features.dues.rules.enrolment_edits import EnrolmentEdit
from secretariat.features.dues.rules.pricing import Enrollee
from secretariat.features.dues.rules.settlement import DuesOrigin
from secretariat.features.dues.service.due_changes import (
    build_enrolment_values,
    change_price,
    delete_enrolment,
    insert_dues,
    lock_due_creation,
    set_holder,
    use_credits,
)
from secretariat.features.dues.service.repricing import Repricing
from secretariat.features.dues.service.stored_shares import add_shares
from secretariat.features.members.models import Membership


def enrol(
    unit: WriteUnit,
    terms: SeasonTerms,
    party_ids: Collection[int] | None = None,
    *,
    with_household: bool = True,
    with_cancelled: bool = False,
    edits: Mapping[int, EnrolmentEdit] | None = None,
    is_from_payment: bool = False,
    ordered_ids: Collection[int] = (),
    is_announced: bool = True,
    paid_amounts: Mapping[int, Decimal] | None = None,
    progress: Progress | None = None,
) -> EnrolmentPlan:
    """Enrol members from their records, pay their dues from their credit, and return what was done.

    Those who are enrolled already, or are not active members, are skipped. A member whose rate has no price is left
    out, except in a club, where her due comes with the price. The first options are those of ``plan_enrolments``.

    Args:
        is_from_payment: End the enrolment if its payment is later cancelled as a mistake.
        ordered_ids: The members whose online order keeps them enrolled, whatever becomes of the payment.
        is_announced: Whether the user knows the amounts. If not, those who join their household's due leave it as it
            is and come without their activities, for the caller to add with a ``Repricing``.
        paid_amounts: By party id, an amount that tells the bracket of a member whose headcount is not known.
    """
    lock_due_creation(unit)
    plan = plan_enrolments(
        unit.session, terms, party_ids, with_household=with_household, with_cancelled=with_cancelled, edits=edits
    )
    inferred = [plan.by_price[key] for key in (paid_amounts or {}).items() if key in plan.by_price]
    plan = replace(plan, dues=(*plan.dues, *inferred))

    new_dues = [due for due in plan.dues if due.due_id is None]
    by_id = dict(zip(insert_dues(unit, terms, new_dues, progress), new_dues, strict=True))
    for due in plan.dues:
        if due.due_id is not None:
            state = load_due_states(unit.session, terms.today, Due.id == due.due_id)[due.due_id]
            by_id[due.due_id] = _join_household_due(unit, terms, state, due, is_announced=is_announced)

    members = [member for due in (*by_id.values(), *plan.free) for member in due.enrollees]
    if terms.origin is DuesOrigin.AUTOMATIC:
        members += plan.unpriced
    if with_cancelled:
        _delete_cancelled_enrolments(unit, terms.year, {member.party_id for member in members})
    due_ids = {party_id: due_id for due_id, due in by_id.items() for party_id in due.party_ids}
    payer_ids = {member.party_id for member in members}.difference(ordered_ids) if is_from_payment else set()
    _insert_enrolments(unit, terms.year, members, due_ids, payer_ids)

    use_credits(unit, {due_id: due.party_ids for due_id, due in by_id.items()})
    if terms.is_past_club_season and members:
        _move_joining_dates_back(unit, terms)
    _follow_relatives(unit, terms, members)
    return plan


def _follow_relatives(unit: WriteUnit, terms: SeasonTerms, members: Sequence[Enrollee]) -> None:
    """Reprice the relatives whom new enrollees may rank before: those who were enrolled on the same day or later."""
    scale = unit.session.get(Scale, terms.scale_id) if terms.scale_id else None
    new_ids = {member.party_id for member in members if member.household_ids}
    if scale is not None and scale.family_discount is not None and new_ids:
        repricing = Repricing(unit, terms.year, new_ids, is_mistake=True)
        repricing.follow_family(repricing.list_ids_ranked_from(new_ids) - new_ids)


def _join_household_due(
    unit: WriteUnit, terms: SeasonTerms, state: DueState, due: PlannedDue, *, is_announced: bool
) -> PlannedDue:
    """Add planned enrollees to their household's existing due, and return the plan with which to enrol them."""
    unit.touch(state.due)
    if not is_announced:
        return replace(due, enrollees=tuple(replace(member, activities={}) for member in due.enrollees))

    add_shares(unit, state.due.id, due.shares)
    set_holder(unit, state.due, due.holder)
    change_price(unit, state, due.owed, terms.renewed_on or terms.called_on)
    return due


def _insert_enrolments(
    unit: WriteUnit, year: int, members: Sequence[Enrollee], due_ids: Mapping[int, int], payer_ids: Collection[int]
) -> None:
    """Insert the enrolments of members with their activities; ``due_ids`` is by party id.

    Those of ``payer_ids`` exist only through a payment.
    """
    rows = []
    for member in members:
        values = build_enrolment_values(member, due_ids.get(member.party_id))
        rows.append(values | {"year": year, "is_from_payment": member.party_id in payer_ids})
    enrolment_ids = unit.insert_rows(Enrolment, rows)

    activities = [
        {"enrolment_id": enrolment_id, "activity_id": activity_id, "amount": amount}
        for enrolment_id, member in zip(enrolment_ids, members, strict=True)
        for activity_id, amount in member.activities.items()
    ]
    unit.insert_rows(EnrolmentActivity, activities)


def _move_joining_dates_back(unit: WriteUnit, terms: SeasonTerms) -> None:
    """Move back to a past season's first day the joining dates of its enrollees that are after that season."""
    enrolled_ids = select(Enrolment.party_id).where(Enrolment.year == terms.year)
    query = select(Membership).where(
        Membership.party_id.in_(enrolled_ids), may_have_joined_earlier(unit.session, terms)
    )
    memberships = unit.session.scalars(query).all()
    for membership in memberships:
        membership.joined_on = terms.starts_on

    notice = _(
        "Joining dates that were after {season} are moved back to {day}.",
        season=terms.label,
        day=format_short_date(terms.starts_on),
    )
    if memberships and notice not in unit.notices:
        unit.notices.append(notice)


def check_can_enrol(session: Session, terms: SeasonTerms) -> None:
    """Raise ``UserError`` if a season that the user named is closed, or comes after the next one."""
    if terms.is_closed:
        raise UserError(N_("The year {year} is closed. Its dues can no longer be requested."), year=terms.label)
    if terms.year > load_period(session, terms.today).year + 1:
        raise UserError(N_("The {year} season is too far ahead. Choose this season or the next."), year=terms.label)


def _delete_cancelled_enrolments(unit: WriteUnit, year: int, party_ids: Collection[int]) -> None:
    cancelled = select(Enrolment).join(Due).where(Enrolment.year == year, Due.cancelled_on.is_not(None))
    for enrolment in unit.session.scalars(cancelled).all():
        if enrolment.party_id in party_ids:
            delete_enrolment(unit, enrolment)
