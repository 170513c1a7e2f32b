"""Give renewals the date and the classes that a payment would have given if it had been right.

See docs/design/money.md#enrolments.
"""

from collections.abc import Collection, Mapping, Sequence
from dataclasses import replace
from datetime import date

from sqlalchemy import select

from secretariat.core.i18n import _, screen_language
from secretariat.core.questions import ActionQuestion, chooses_alternative
from secretariat.db.statement_cache import load_records_by
from secretariat.db.unit_of_work import WriteUnit
from secretariat.features.association.queries import load_first_unlocked_date
from secretariat.features.dues.models import Enrolment, EnrolmentActivity, OrderItem
from secretariat.features.dues.queries.due_states import DueState
from secretariat.features.dues.queries.rates import load_successors
from secretariat.features.dues.queries.season_periods import load_season
from secretariat.features.dues.rules.settlement import DuesOrigin
from secretariat.features.dues.service.change_approval import accept_changes
from secretariat.features.dues.service.choice_backdating import backdating_choices
from secretariat.features.dues.service.later_seasons import offer_activity
from secretariat.features.dues.service.payment_resplitting import load_original_splits
from secretariat.features.dues.service.price_backdating import (
    compute_family_price,
    has_one_price,
    load_enrollees_on,
    shift_amount,
)
from secretariat.features.dues.service.record_following import mark_followed
from secretariat.features.dues.service.renewal_dates import follow_payment_date
from secretariat.features.dues.service.repricing import Repricing
from secretariat.features.ledger.models import Payment
from secretariat.features.ledger.rules.kinds import ZERO
from secretariat.features.ledger.rules.periods import DAY
from secretariat.features.members.models import Activity, FormerChoice, HouseholdMember, Party
from secretariat.features.members.mutations.dues_options import set_activities
from secretariat.features.members.queries.dues_options import load_discounts, load_member_activity_ids
from secretariat.features.members.season_rows import SeasonChoice, follow_successors

RenewalDates = Mapping[tuple[int, int], date]
"""The dates of enrolments, by party id and by the season's starting year."""


def load_renewal_dates(unit: WriteUnit, party_ids: Collection[int | None]) -> RenewalDates:
    """Load the dates of the enrolments of some members and of their households."""
    households = select(HouseholdMember.household_id).where(HouseholdMember.party_id.in_(party_ids))
    housemates = select(HouseholdMember.party_id).where(HouseholdMember.household_id.in_(households))
    query = select(Enrolment).where(Enrolment.party_id.in_({*party_ids, *unit.session.scalars(housemates)}))
    return {(row.party_id, row.year): row.enrolled_on or date.min for row in unit.session.scalars(query)}


def follow_last_season(unit: WriteUnit, before: RenewalDates, after: RenewalDates) -> None:
    """Let the renewals that a correction made, moved or ended copy last season's classes as of their new date.

    An enrolment that a user has saved keeps the classes that her form showed. Orders do not store their options, so
    each change to an enrolment that was ordered is asked.
    """
    for party_id, year in sorted(before.keys() | after.keys()):
        former_on = before.get((party_id, year), date.max)
        on = after.get((party_id, year), date.max)
        if on == former_on or (party_id, year - 1) not in after or (party_id, year + 1) in after:
            continue

        orders = load_records_by(unit.session, OrderItem.party_id, party_id)
        successors = load_successors(unit.session, year)
        copied_ids = follow_successors(_load_copied_ids(unit, party_id, year, former_on, orders), successors)
        right_ids = follow_successors(_load_copied_ids(unit, party_id, year, on, orders), successors)
        added_ids = right_ids - copied_ids
        removed_ids = copied_ids - right_ids

        enrolment = unit.session.scalar(select(Enrolment).filter_by(party_id=party_id, year=year))
        if enrolment is not None and not enrolment.is_from_payment:
            if all(item.year != year for item in orders):
                continue
            taken_ids = _load_activity_ids(unit, party_id, year, date.max)
            added_ids = _ask_about_activities(unit, enrolment, added_ids - taken_ids, is_taken=False)
            removed_ids = _ask_about_activities(unit, enrolment, removed_ids & taken_ids, is_taken=True)
        if not (added_ids or removed_ids):
            continue

        recorded_ids = follow_successors(load_member_activity_ids(unit.session).get(party_id, ()), successors)
        set_activities(unit, party_id, (recorded_ids | added_ids) - removed_ids)
        if enrolment is not None:
            _correct_activities(unit, enrolment, added_ids, removed_ids)
        mark_followed(unit)

        # On time, a class added to last season would have been offered for this one.
        for activity_id in sorted(removed_ids) if enrolment is not None and on < former_on else ():
            offer_activity(unit, unit.get(Activity, activity_id), [party_id], year, on)
        mark_followed(unit)


def _load_copied_ids(
    unit: WriteUnit, party_id: int, year: int, day: date, orders: Sequence[OrderItem]
) -> frozenset[int]:
    """Load the activities of last season that a renewal made on a day starts from."""
    is_by_order = any(item.year == year and item.ordered_on == day for item in orders)
    if is_by_order and any(item.year == year - 1 and item.has_class for item in orders):
        return frozenset()  # classes that were ordered are owed only if they are ordered again
    return _load_activity_ids(unit, party_id, year - 1, day)


@screen_language()
def _ask_about_activities(
    unit: WriteUnit, enrolment: Enrolment, activity_ids: Collection[int], *, is_taken: bool
) -> frozenset[int]:
    """Ask whether to remove each activity from an enrolment, or to add it, and return those that the user chose."""
    chosen = set()
    for activity_id in sorted(activity_ids):
        question = ActionQuestion(
            title=_("Activities of the enrolment"),
            text=_(
                "Does {name} take “{activity}” in {season}? The wrong payment may have changed the activities that "
                "were carried over from the season before.",
                name=unit.get(Party, enrolment.party_id).name,
                activity=unit.get(Activity, activity_id).name,
                season=load_season(unit.session, enrolment.year).label,
            ),
            proposed=_("Keep the activity") if is_taken else _("Do not add it"),
            alternative=_("Remove the activity") if is_taken else _("Add the activity"),
            has_default=False,
        )
        if chooses_alternative(question):
            chosen.add(activity_id)
    return frozenset(chosen)


def _load_activity_ids(unit: WriteUnit, party_id: int, year: int, day: date) -> frozenset[int]:
    """Load the activities that a member's enrolment for a season held on a day."""
    query = select(FormerChoice).filter_by(party_id=party_id, year=year).where(FormerChoice.changed_on > day)
    if former := unit.session.scalar(query.order_by(FormerChoice.changed_on, FormerChoice.id).limit(1)):
        return former.choice.activity_ids

    taken = select(EnrolmentActivity.activity_id).join(Enrolment).filter_by(party_id=party_id, year=year)
    return frozenset(unit.session.scalars(taken))


def _correct_activities(
    unit: WriteUnit, enrolment: Enrolment, added_ids: frozenset[int], removed_ids: frozenset[int]
) -> None:
    repricing = Repricing(unit, enrolment.year, [enrolment.party_id], on=enrolment.enrolled_on, is_mistake=True)
    if (member := repricing.members.get(enrolment.party_id)) is None:
        return

    kept = {id_: price for id_, price in member.activities.items() if id_ not in removed_ids}
    activities = repricing.prices.price_activities(added_ids) | kept
    choice = SeasonChoice(member.category_id, frozenset(activities), member.discount)
    sharers = load_records_by(unit.session, Enrolment.due_id, enrolment.due_id) if enrolment.due_id else [enrolment]
    linked = [sharer for sharer in sharers if sharer.is_from_payment]

    with backdating_choices(unit, repricing, {member.party_id: choice}, None):
        repricing.edit(replace(member, activities=activities))
        repricing.apply(accept_changes)
    for sharer in linked:
        sharer.is_from_payment = True


def bring_renewals_forward(unit: WriteUnit, payment: Payment) -> None:
    """Date from a corrected payment the renewal that it pays, if a user or an order had to make that one later."""
    if payment.paid_on < load_first_unlocked_date(unit.session) or payment.cancelled_on is not None:
        return

    due_ids = [split.receivable_id for split in load_original_splits(unit, payment) if split.receivable_id]
    query = select(Enrolment).where(Enrolment.due_id.in_(due_ids), Enrolment.party_id == payment.party_id)
    for enrolment in unit.session.scalars(query).all():
        repricing = Repricing(unit, enrolment.year, [enrolment.party_id], is_mistake=True)
        state = repricing.find_state(enrolment.party_id) if enrolment.party_id in repricing.members else None
        if state is not None and not state.is_invoiced and state.due.origin is not DuesOrigin.CALL:
            _bring_forward(unit, repricing, state, payment)


def _bring_forward(unit: WriteUnit, repricing: Repricing, state: DueState, payment: Payment) -> None:
    sharers = load_records_by(unit.session, Enrolment.due_id, state.due.id)
    party_ids = [sharer.party_id for sharer in sharers]
    last_season = select(Enrolment.party_id).where(Enrolment.year == repricing.terms.year - 1)
    renewing_ids = set(unit.session.scalars(last_season.where(Enrolment.party_id.in_(party_ids))))
    renewing_ids &= {member.party_id for member in state.enrollees if (member.joined_on or date.min) <= payment.paid_on}

    # Those whom the correction has just added to a later due are charged from the day of that due.
    due_on = state.due.renewed_on or state.due.called_on
    for row in sharers:
        if row.payment_id == payment.id and row.enrolled_on == payment.paid_on and due_on > payment.paid_on:
            row.enrolled_on = due_on

    late = [row for row in sharers if row.party_id in renewing_ids and (row.enrolled_on or date.min) > payment.paid_on]
    if payment.party_id not in {row.party_id for row in late}:
        return

    former_dates = {row.party_id: row.enrolled_on or payment.paid_on for row in late}
    first_on = min(former_dates.values())
    amount = sum((line.amount for line in state.lines if line.noted_on <= first_on), state.due.amount)
    is_whole_due = len(late) == len(sharers) and len(set(former_dates.values())) == 1

    follow_payment_date(unit, state.due, late, payment.paid_on)
    for enrolment in late:
        enrolment.payment_id = payment.id
        if not enrolment.is_from_payment:
            _keep_copied_choice(unit, repricing, enrolment, former_dates[enrolment.party_id])
    unit.session.flush()

    # What her form or her order added to the renewal counts from its own day.
    prices = repricing.prices
    if is_whole_due and not state.tax and has_one_price(prices, state.enrollees[0]):
        members = load_enrollees_on(unit, state.enrollees, prices.terms.year, first_on - DAY)
        relatives = load_enrollees_on(unit, repricing.list_relatives(state), prices.terms.year, first_on - DAY)
        members = [
            replace(member, surcharge=ZERO, is_family_reduction_fixed=False, enrolled_on=payment.paid_on)
            for member in members
        ]
        if members and (added := amount - compute_family_price(prices, members, relatives)):
            shift_amount(unit, state.due, -added, payment.paid_on)
            shift_amount(unit, state.due, added, first_on)


def _keep_copied_choice(unit: WriteUnit, repricing: Repricing, enrolment: Enrolment, saved_on: date) -> None:
    """Store that until the day on which it was saved, an enrolment held what a renewal copies."""
    member = repricing.members[enrolment.party_id]
    last = unit.session.scalars(select(Enrolment).filter_by(party_id=member.party_id, year=enrolment.year - 1)).one()
    last_ids = _load_activity_ids(unit, member.party_id, last.year, saved_on)
    copied_ids = follow_successors(last_ids, load_successors(unit.session, enrolment.year))
    discount = load_discounts(unit.session, member.party_id).get(member.party_id)
    lasting = discount if discount is not None and discount.year is None else None

    choice = SeasonChoice(last.category_id, frozenset(copied_ids & repricing.prices.activities.keys()), lasting)

    # The changes of one day are in the order of their ids, and this one came first.
    key = {"party_id": member.party_id, "year": enrolment.year, "changed_on": saved_on}
    for later in unit.session.scalars(select(FormerChoice).filter_by(**key).order_by(FormerChoice.id)).all():
        later.choice, choice = choice, later.choice
    unit.add(FormerChoice(membership_id=member.membership_id, choice=choice, **key))
