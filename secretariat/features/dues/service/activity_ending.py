"""Stop offering activities from a season on, and give their pupils, waiting lists and events to others.

See docs/design/money.md#merging-and-replacing-classes.
"""

from collections.abc import Mapping, Sequence
from dataclasses import replace
from datetime import date
from decimal import Decimal
from functools import partial

from sqlalchemy import ColumnElement, select
from sqlalchemy.orm import Session

from secretariat.core.errors import UserError
from secretariat.core.i18n import N_, _, ngettext, screen_language
from secretariat.core.locale_formatting import format_list
from secretariat.core.questions import ChoiceQuestion, ask_choices
from secretariat.core.roles import Permission
from secretariat.db.statement_cache import load_records_by
from secretariat.db.unit_of_work import WriteUnit
from secretariat.features.association.queries import load_today
from secretariat.features.dues.hookspecs import ACTIVITY_SUCCESSIONS
from secretariat.features.dues.models import (
    ActivityChange,
    ActivityPrice,
    ActivitySuccession,
    Enrolment,
    EnrolmentActivity,
    StoredShare,
    WaitingPupil,
)
from secretariat.features.dues.queries.season_periods import load_season
from secretariat.features.dues.service.change_approval import ask_to_change_amounts
from secretariat.features.dues.service.class_schedules import delete_schedules
from secretariat.features.dues.service.record_following import mark_followed
from secretariat.features.dues.service.repricing import Repricing
from secretariat.features.dues.service.waiting_pupils import end_wait
from secretariat.features.ledger.models import Receivable, Split
from secretariat.features.ledger.mutations import move_class_money
from secretariat.features.members.models import Activity, FormerChoice, MemberActivity
from secretariat.features.members.queries.season_members import load_season_members


def set_activity_price(
    unit: WriteUnit, activity_id: int, year: int, amount: Decimal | None, *, is_never_reduced: bool = False
) -> None:
    """Price an activity from the season that starts in ``year``. Without an amount, that season does not offer it."""
    price = unit.session.scalar(select(ActivityPrice).filter_by(activity_id=activity_id, year=year))
    price = price or ActivityPrice(activity_id=activity_id, year=year)
    price.amount = amount
    price.is_never_reduced = is_never_reduced
    unit.add(price)


def check_not_taken(session: Session, activity: Activity, of_seasons: ColumnElement[bool]) -> None:
    """Raise ``UserError`` if an activity is in one of the enrolments that match a condition."""
    taken = select(EnrolmentActivity.id).join(Enrolment).where(EnrolmentActivity.activity_id == activity.id)
    if session.scalar(taken.where(of_seasons).limit(1)):
        raise UserError(N_("Some members take “{name}”. Remove it from their enrolments first."), name=activity.name)


def remove_activities(unit: WriteUnit, removed: Sequence[Activity], offered: Sequence[Activity], year: int) -> None:
    """Take activities off the list of the season that starts in ``year``, and ask what their pupils take instead.

    Raises ``UserError`` if nobody can be asked, or if the season has begun and members are enrolled for one.
    """
    session = unit.session
    season = load_season(session, year)
    if season.starts_on <= load_today(unit):
        for activity in removed:
            check_not_taken(session, activity, Enrolment.year >= year)

    members = [member for member in load_season_members(session, year).values() if member.is_member]
    counts = {activity: sum(activity.id in member.activity_ids for member in members) for activity in removed}
    successors = _ask_for_successors({one: count for one, count in counts.items() if count}, offered, season.label)
    _replace_in_enrolments(unit, successors, year)
    for activity in removed:
        end_activity(unit, activity, year, successors.get(activity))


@screen_language()
def _ask_for_successors(
    counts: Mapping[Activity, int], offered: Sequence[Activity], season: str
) -> dict[Activity, Activity | None]:
    """Ask what replaces each activity, given with its number of pupils. Raises ``UserError`` if nobody can be asked."""
    if not counts:
        return {}

    options = {one: [other for other in offered if other.is_supplement == one.is_supplement] for one in counts}
    fields = []
    for activity, count in counts.items():
        text = ngettext(
            "{count} member takes “{name}”. Which activity replaces it?",
            "{count} members take “{name}”. Which activity replaces it?",
            count,
            name=activity.name,
        )
        fields.append((text, tuple(other.name for other in options[activity])))

    question = ChoiceQuestion(
        title=_("Activities removed in {season}", season=season),
        text=_("Renewals will propose the activity that you choose, at its price."),
        fields=tuple(fields),
        no_choice=_("No activity"),
    )
    choices = ask_choices(question)
    if choices is None:
        names = format_list([activity.name for activity in counts])
        raise UserError(N_("Members take {names}. Choose what they take instead."), names=names)
    return {one: None if rank is None else options[one][rank] for one, rank in zip(counts, choices, strict=True)}


def _replace_in_enrolments(unit: WriteUnit, successors: Mapping[Activity, Activity | None], year: int) -> None:
    """Give the successors to those who have already renewed for a season to come, as if they had renewed today."""
    successor_ids = {activity.id: successor and successor.id for activity, successor in successors.items()}
    takers = select(Enrolment.party_id).join(EnrolmentActivity).where(EnrolmentActivity.activity_id.in_(successor_ids))
    party_ids = set(unit.session.scalars(takers.where(Enrolment.year == year)))
    if not party_ids:
        return

    repricing = Repricing(unit, year, party_ids, is_mistake=True)
    for party_id in sorted(party_ids & repricing.members.keys()):
        member = repricing.members[party_id]
        added_ids = [new_id for id_ in member.activities if (new_id := successor_ids.get(id_))]
        kept = {id_: price for id_, price in member.activities.items() if id_ not in successor_ids}
        repricing.edit(replace(member, activities=repricing.prices.price_activities(added_ids) | kept))
    repricing.apply(partial(ask_to_change_amounts, repricing.terms.label, is_likely=True))


def end_activity(unit: WriteUnit, activity: Activity, year: int, successor: Activity | None) -> None:
    """Stop offering an activity from a season on, and delete it if nothing earlier needs it. Raises ``UserError``."""
    session = unit.session
    check_not_taken(session, activity, Enrolment.year >= year)
    unit.require_permission(Permission.MONEY)  # and no other, although events follow
    _move_waiting_pupils(unit, activity, year, successor)
    if successor is not None:
        for follow in ACTIVITY_SUCCESSIONS.all():
            follow(unit, activity.id, successor.id, load_season(session, year).starts_on)

    prices = load_records_by(session, ActivityPrice.activity_id, activity.id)
    is_new = all(price.year >= year for price in prices)
    if successor is not None:
        move_class_money(unit, activity.id, successor.id, date.min if is_new else load_season(session, year).starts_on)
    for row in (*prices, *load_records_by(session, ActivitySuccession.activity_id, activity.id)):
        if row.year >= year:
            unit.delete(row)

    # A due may still charge for an activity that was stopped, and the book may name it.
    keys = (StoredShare.activity_id, ActivityChange.activity_id, Split.activity_id, Receivable.activity_id)
    if is_new and not any(load_records_by(session, key, activity.id) for key in keys):
        _delete_activity(unit, activity, successor)
        return

    set_activity_price(unit, activity.id, year, None)
    if successor is not None:
        unit.add(ActivitySuccession(activity_id=activity.id, year=year, successor_id=successor.id))


def _move_waiting_pupils(unit: WriteUnit, activity: Activity, year: int, successor: Activity | None) -> None:
    """Put on the successor's waiting list, at their rank, those who do not take it. The others wait no longer."""
    session = unit.session
    successor_id = successor.id if successor else None
    takers = select(Enrolment.party_id, Enrolment.year).join(EnrolmentActivity)
    taking = set(session.execute(takers.where(EnrolmentActivity.activity_id == successor_id)).all())
    query = select(WaitingPupil).where(WaitingPupil.activity_id.in_((activity.id, successor_id or activity.id)))

    moved = {}
    for waiting in session.scalars(query.where(WaitingPupil.year >= year).order_by(WaitingPupil.since)).all():
        key = (waiting.party_id, waiting.year)
        if successor is None:
            end_wait(unit, waiting)
        elif key in taking or key in moved:
            unit.delete(waiting)
        else:
            moved[key] = waiting
    for waiting in moved.values():
        waiting.activity_id = successor_id or activity.id


def _delete_activity(unit: WriteUnit, activity: Activity, successor: Activity | None) -> None:
    session = unit.session
    holder_ids = set()
    if successor is not None:
        holder_ids = {link.party_id for link in load_records_by(session, MemberActivity.activity_id, successor.id)}
        rename_in_former_choices(unit, activity.id, successor.id, FormerChoice.year.is_(None))
    for link in load_records_by(session, MemberActivity.activity_id, activity.id):
        if successor is None or link.party_id in holder_ids:
            unit.delete(link)
        else:
            link.activity_id = successor.id

    for succession in load_records_by(session, ActivitySuccession.successor_id, activity.id):
        if successor is None or succession.activity_id == successor.id:
            unit.delete(succession)
        else:
            succession.successor_id = successor.id

    delete_schedules(unit, activity.id)
    mark_followed(unit)
    message = N_("Some events are meant for “{name}”. Choose another activity in these events first.")
    unit.delete(activity, while_used=UserError(message, name=activity.name))


def rename_in_former_choices(unit: WriteUnit, former_id: int, activity_id: int, condition: ColumnElement[bool]) -> None:
    """Put one activity in place of another in the former choices that match a condition."""
    for former in unit.session.scalars(select(FormerChoice).where(condition)).all():
        if former_id in former.activity_ids:
            former.activity_ids = sorted({activity_id, *former.activity_ids} - {former_id})
