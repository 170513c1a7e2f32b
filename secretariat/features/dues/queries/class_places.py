"""Load the places and the waiting lists of a season's classes (docs/design/members.md#waiting-lists)."""

from collections import Counter
from collections.abc import Collection
from datetime import date

from sqlalchemy import select
from sqlalchemy.orm import Session

from secretariat.features.dues.models import WaitingPupil
from secretariat.features.dues.queries.class_pupils import load_season_pupils
from secretariat.features.dues.queries.classes import load_schedules, load_stop_days
from secretariat.features.dues.queries.rates import load_activity_prices
from secretariat.features.dues.queries.season_periods import load_period
from secretariat.features.dues.rows.class_places import ClassPlaces, WaitingRow
from secretariat.features.dues.rules.classes import NO_PUPILS
from secretariat.features.members.models import Activity, Membership, Party
from secretariat.features.members.queries.dues_options import load_class_names
from secretariat.features.members.queries.members import select_current_memberships
from secretariat.features.members.queries.season_members import narrow_to_parties
from secretariat.features.members.rules.members import ENDED, State


def load_waiting_rows(session: Session, year: int) -> tuple[WaitingRow, ...]:
    """Load who waits in the season that starts in ``year``, class by class and in turn.

    Those who have left or are archived, and classes that are no longer offered, are left out. Their rows stay, so that
    correcting such a mistake gives everybody her turn back.
    """
    leaver_ids = select_current_memberships(Membership.party_id).where(Membership.state.in_(ENDED)).correlate(None)
    query = (
        select(WaitingPupil, Party.name, Activity.name)
        .join(Party, Party.id == WaitingPupil.party_id)
        .join(Activity, Activity.id == WaitingPupil.activity_id)
        .where(WaitingPupil.year == year, ~Party.is_archived, Party.id.not_in(leaver_ids), ~Activity.is_supplement)
        .order_by(Activity.position, Activity.id, WaitingPupil.since, WaitingPupil.id)
    )
    waits = session.execute(query).all()
    offered_ids = load_activity_prices(session, year).keys() if waits else ()

    rows = []
    counts: Counter[int] = Counter()
    for wait, name, class_name in waits:
        if wait.activity_id in offered_ids:
            counts[wait.activity_id] += 1
            row = WaitingRow(
                id=wait.id,
                party_id=wait.party_id,
                name=name,
                activity_id=wait.activity_id,
                class_name=class_name,
                year=year,
                since=wait.since,
                rank=counts[wait.activity_id],
            )
            rows.append(row)
    return tuple(rows)


def load_limited_class_ids(session: Session, year: int) -> set[int]:
    """Load the ids of the classes that have a number of places in the season that starts in ``year``."""
    return {id_ for id_, schedule in load_schedules(session, year).items() if schedule.capacity is not None}


def load_class_places(session: Session, today: date, year: int, activity_ids: Collection[int]) -> list[ClassPlaces]:
    """Load in display order the places of some classes, in the season that starts in ``year``."""
    if not activity_ids:
        return []

    schedules = load_schedules(session, year)
    pupils_by_class = load_season_pupils(session, today, year)
    waiting = load_waiting_rows(session, year)

    classes = []
    for activity_id, name in load_class_names(session).items():
        if activity_id in activity_ids:
            pupils = pupils_by_class.get(activity_id, NO_PUPILS)
            places = ClassPlaces(
                activity_id=activity_id,
                name=name,
                capacity=schedules[activity_id].capacity if activity_id in schedules else None,
                enrolled_count=len(pupils.enrolled_ids),
                to_renew_ids=pupils.to_renew_ids,
                waiting=tuple(row for row in waiting if row.activity_id == activity_id),
            )
            classes.append(places)
    return classes


def load_waiting_newcomer_ids(session: Session, party_ids: Collection[int]) -> set[int]:
    """Load the ids of those of the parties who are not members, because they only wait for a place."""
    query = (
        select_current_memberships(Membership.party_id)
        .join(Party, Party.id == Membership.party_id)
        .where(Membership.state == State.WAITING, ~Party.is_archived, narrow_to_parties(Party.id, party_ids))
    )
    return set(session.scalars(query)).intersection(party_ids)


def load_awaited_places(session: Session, today: date) -> list[ClassPlaces]:
    """Load the classes of this season and the next that have not ended, have a free place and are waited for."""
    years = session.scalars(select(WaitingPupil.year).distinct().order_by(WaitingPupil.year)).all()

    classes: list[ClassPlaces] = []
    for year in (year for year in years if year >= load_period(session, today).year):
        schedules = load_schedules(session, year)
        ended_ids = {id_ for id_, schedule in schedules.items() if (schedule.ends_on or today) < today}
        ended_ids.update(load_stop_days(session, today, year))
        activity_ids = {row.activity_id for row in load_waiting_rows(session, year)} - ended_ids
        classes += load_class_places(session, today, year, activity_ids)
    return [places for places in classes if places.has_free_place]
