"""Save the activities of a season with their prices, within a unit of work."""

from collections.abc import Iterable, Mapping, Sequence
from dataclasses import replace
from decimal import Decimal

from sqlalchemy import ColumnElement, func, select
from sqlalchemy.orm import Session

from secretariat.core.errors import UserError, ValidationError
from secretariat.core.i18n import N_
from secretariat.core.money import check_amount
from secretariat.core.text_normalization import normalize
from secretariat.db.statement_cache import load_records_by
from secretariat.db.unit_of_work import WriteUnit
from secretariat.features.association.queries import load_currency
from secretariat.features.association.rules import MembershipPeriod
from secretariat.features.dues.models import ActivityPrice, Enrolment, EnrolmentActivity, StoredShare
from secretariat.features.dues.queries.rates import load_activity_prices, load_never_reduced
from secretariat.features.dues.rules.rate_validation import build_taken_activity_error, find_activity_errors
from secretariat.features.dues.rules.rates import PricedActivity
from secretariat.features.dues.service.class_schedules import delete_schedules
from secretariat.features.dues.service.renaming import resolve_activity_name
from secretariat.features.members.models import Activity, MemberActivity
from secretariat.features.members.queries.dues_options import load_activity_names


def write_activities(
    unit: WriteUnit, activities: Sequence[PricedActivity], year: int, unchanged_from: MembershipPeriod | None = None
) -> None:
    """Make ``activities`` the whole list of the season that starts in ``year``; earlier seasons keep their prices.

    One without ``activity_id`` takes the activity of its name, or a new one. Raises ``ValidationError`` with keys such
    as ``activities.2`` (third activity), or ``UserError`` if members are enrolled for one that is left out.
    From the later season ``unchanged_from`` on, nothing changes. The user is asked before a name changes in
    other seasons.
    """
    session = unit.session
    ids_by_name = {normalize(name): activity_id for activity_id, name in load_activity_names(session).items()}
    activities = [replace(activity, name=" ".join(activity.name.split())) for activity in activities]
    _check_activities(session, activities, ids_by_name)
    activities = [resolve_activity_name(unit, item, year, is_past=unchanged_from is not None) for item in activities]

    if unchanged_from is not None:
        _pin_prices(unit, load_activity_names(session), unchanged_from.year)

    former_prices = load_activity_prices(session, year)
    position = session.scalar(select(func.max(Activity.position))) or 0
    listed_ids = {activity.activity_id for activity in activities}
    for activity in activities:
        activity_id = activity.activity_id
        if activity_id is not None:
            unit.get(Activity, activity_id).name = activity.name
        else:
            activity_id = ids_by_name.get(normalize(activity.name))
        if activity_id is None:
            position += 1
            activity_id = unit.add(Activity(name=activity.name, position=position)).id
            if unchanged_from is not None:
                _set_price(unit, activity_id, unchanged_from.year, None)
        unit.get(Activity, activity_id).is_supplement = activity.is_supplement
        listed_ids.add(activity_id)
        _set_price(unit, activity_id, year, activity.amount, is_never_reduced=activity.is_never_reduced)

    for activity_id in sorted(former_prices.keys() - listed_ids):
        removed = unit.get(Activity, activity_id)
        if unchanged_from is None:
            _end_activity(unit, removed, year)
        else:
            _check_not_taken(session, removed, Enrolment.year == year)
            _set_price(unit, removed.id, year, None)


def _pin_prices(unit: WriteUnit, activity_ids: Iterable[int], year: int) -> None:
    """Give a season its own copy of the prices that it takes from earlier ones."""
    prices = load_activity_prices(unit.session, year)
    never_reduced_ids = load_never_reduced(unit.session, year).activity_ids
    priced_ids = {price.activity_id for price in load_records_by(unit.session, ActivityPrice.year, year)}
    for activity_id in activity_ids:
        if activity_id not in priced_ids:
            _set_price(
                unit, activity_id, year, prices.get(activity_id), is_never_reduced=activity_id in never_reduced_ids
            )


def _check_not_taken(session: Session, activity: Activity, of_seasons: ColumnElement[bool]) -> None:
    taken = select(EnrolmentActivity.id).join(Enrolment).where(EnrolmentActivity.activity_id == activity.id)
    if session.scalar(taken.where(of_seasons).limit(1)):
        raise UserError(N_("Some members take “{name}”. Remove it from their enrolments first."), name=activity.name)


def _check_activities(session: Session, activities: Sequence[PricedActivity], ids_by_name: Mapping[str, int]) -> None:
    currency = load_currency(session)
    listed_ids = {activity.activity_id for activity in activities}
    errors = {f"activities.{index}": error for index, error in find_activity_errors(activities).items()}

    for index, activity in enumerate(activities):
        namesake_id = ids_by_name.get(normalize(activity.name), activity.activity_id)
        # A new activity may take over its namesake, unless that one is also in the list.
        is_new = activity.activity_id is None
        is_taken = namesake_id != activity.activity_id and (not is_new or namesake_id in listed_ids)
        try:
            if is_taken:
                raise build_taken_activity_error(activity.name)
            check_amount(activity.amount, currency)
        except UserError as error:
            errors.setdefault(f"activities.{index}", error)

    if errors:
        raise ValidationError(errors)


def _set_price(
    unit: WriteUnit, activity_id: int, year: int, amount: Decimal | None, *, is_never_reduced: bool = False
) -> None:
    price = unit.session.scalar(select(ActivityPrice).filter_by(activity_id=activity_id, year=year))
    price = price or ActivityPrice(activity_id=activity_id, year=year)
    price.amount = amount
    price.is_never_reduced = is_never_reduced
    unit.add(price)


def _end_activity(unit: WriteUnit, activity: Activity, year: int) -> None:
    """Stop offering an activity from a season on, and delete it if no earlier season offered it."""
    session = unit.session
    _check_not_taken(session, activity, Enrolment.year >= year)
    prices = load_records_by(session, ActivityPrice.activity_id, activity.id)

    for price in prices:
        if price.year >= year:
            unit.delete(price)

    # A due may still charge for an activity that was stopped.
    is_charged = bool(load_records_by(session, StoredShare.activity_id, activity.id))
    if is_charged or any(price.year < year for price in prices):
        _set_price(unit, activity.id, year, None)
        return

    for link in load_records_by(session, MemberActivity.activity_id, activity.id):
        unit.delete(link)
    delete_schedules(unit, activity.id)
    message = N_("Some events are meant for “{name}”. Choose another activity in these events first.")
    unit.delete(activity, while_used=UserError(message, name=activity.name))
