"""Save the activities of a season with their prices, within a unit of work."""

from collections.abc import Collection, Iterable, Mapping, Sequence
from dataclasses import replace

from sqlalchemy import func, select
from sqlalchemy.orm import Session

from secretariat.core.errors import UserError, ValidationError
from secretariat.core.money import check_amount
from secretariat.core.text_normalization import normalize
from secretariat.db.statement_cache import load_records_by
from secretariat.db.unit_of_work import WriteUnit
from secretariat.features.association.queries import load_currency
from secretariat.features.association.rules import MembershipPeriod
from secretariat.features.dues.models import ActivityPrice, Enrolment
from secretariat.features.dues.queries.rates import load_activity_prices, load_never_reduced
from secretariat.features.dues.rules.rate_validation import build_taken_activity_error, find_activity_errors
from secretariat.features.dues.rules.rates import PricedActivity
from secretariat.features.dues.service.activity_ending import (
    check_not_taken,
    end_activity,
    remove_activities,
    set_activity_price,
)
from secretariat.features.dues.service.activity_merging import merge_activities
from secretariat.features.dues.service.renaming import ask_about_namesakes, resolve_activity_name
from secretariat.features.members.models import Activity
from secretariat.features.members.queries.dues_options import load_activity_names


def write_activities(
    unit: WriteUnit, activities: Sequence[PricedActivity], year: int, unchanged_from: MembershipPeriod | None = None
) -> None:
    """Make ``activities`` the whole list of the season that starts in ``year``; earlier seasons keep their prices.

    One without ``activity_id`` takes the activity of its name, or a new one. Raises ``ValidationError`` with keys such
    as ``activities.2`` (third activity), or ``UserError`` if members are enrolled for one that is left out.
    From the later season ``unchanged_from`` on, nothing changes. The user is asked before a name changes in
    other seasons, whether to merge an activity that takes another's name, and what replaces one that is left out.
    """
    session = unit.session
    ids_by_name = {normalize(name): activity_id for activity_id, name in load_activity_names(session).items()}
    activities = [replace(activity, name=" ".join(activity.name.split())) for activity in activities]
    kept_ids = ask_about_namesakes(unit, activities, ids_by_name, year)
    _check_activities(session, activities, ids_by_name, kept_ids)

    typed = _drop_absorbed(activities, kept_ids)
    activities = [resolve_activity_name(unit, item, year, is_past=unchanged_from is not None) for item in typed]
    renamed = zip(typed, activities, strict=True)
    successor_ids = {old.activity_id: new.activity_id for old, new in renamed if old.activity_id != new.activity_id}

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
                set_activity_price(unit, activity_id, unchanged_from.year, None)
        unit.get(Activity, activity_id).is_supplement = activity.is_supplement
        listed_ids.add(activity_id)
        set_activity_price(unit, activity_id, year, activity.amount, is_never_reduced=activity.is_never_reduced)

    for absorbed_id, kept_id in kept_ids.items():
        merge_activities(unit, unit.get(Activity, absorbed_id), unit.get(Activity, kept_id), year)

    removed = [unit.get(Activity, id_) for id_ in sorted(former_prices.keys() - listed_ids - kept_ids.keys())]
    if unchanged_from is not None:
        for ended in removed:
            check_not_taken(session, ended, Enrolment.year == year)
            set_activity_price(unit, ended.id, year, None)
        return

    for ended in removed:
        if successor_id := successor_ids.get(ended.id):  # it was given another name for this season only
            end_activity(unit, ended, year, unit.get(Activity, successor_id))
    if removed := [ended for ended in removed if ended.id not in successor_ids]:
        offered = [unit.get(Activity, id_) for id_ in load_activity_names(session) if id_ in listed_ids]
        remove_activities(unit, removed, offered, year)


def _drop_absorbed(activities: Sequence[PricedActivity], kept_ids: Mapping[int, int]) -> list[PricedActivity]:
    """Leave out the lines that are merged into others. One whose namesake is not listed stands for that one."""
    listed_ids = {activity.activity_id for activity in activities}
    lines = []
    for activity in activities:
        kept_id = kept_ids.get(activity.activity_id or 0)
        if kept_id is None:
            lines.append(activity)
        elif kept_id not in listed_ids:
            lines.append(replace(activity, activity_id=kept_id))
            listed_ids.add(kept_id)
    return lines


def _pin_prices(unit: WriteUnit, activity_ids: Iterable[int], year: int) -> None:
    """Give a season its own copy of the prices that it takes from earlier ones."""
    prices = load_activity_prices(unit.session, year)
    never_reduced_ids = load_never_reduced(unit.session, year).activity_ids
    priced_ids = {price.activity_id for price in load_records_by(unit.session, ActivityPrice.year, year)}
    for activity_id in activity_ids:
        if activity_id not in priced_ids:
            set_activity_price(
                unit, activity_id, year, prices.get(activity_id), is_never_reduced=activity_id in never_reduced_ids
            )


def _check_activities(
    session: Session,
    activities: Sequence[PricedActivity],
    ids_by_name: Mapping[str, int],
    absorbed_ids: Collection[int],
) -> None:
    currency = load_currency(session)
    listed_ids = {activity.activity_id for activity in activities}
    indexes = [index for index, activity in enumerate(activities) if activity.activity_id not in absorbed_ids]
    errors_by_rank = find_activity_errors([activities[index] for index in indexes])
    errors = {f"activities.{indexes[rank]}": error for rank, error in errors_by_rank.items()}

    for index, activity in enumerate(activities):
        namesake_id = ids_by_name.get(normalize(activity.name), activity.activity_id)
        # A new activity may take over its namesake, unless that one is also in the list.
        is_new = activity.activity_id is None
        is_taken = namesake_id != activity.activity_id and (not is_new or namesake_id in listed_ids)
        try:
            if is_taken and activity.activity_id not in absorbed_ids:
                raise build_taken_activity_error(activity.name)
            check_amount(activity.amount, currency)
        except UserError as error:
            errors.setdefault(f"activities.{index}", error)

    if errors:
        raise ValidationError(errors)
