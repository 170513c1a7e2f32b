"""Put people on waiting lists and end their waits, within a unit of work (docs/design/members.md#waiting-lists)."""

from collections.abc import Collection, Iterable, Iterator, Mapping
from datetime import date

from sqlalchemy import exists, select

from secretariat.core.i18n import _, screen_language
from secretariat.core.questions import ActionQuestion, chooses_alternative
from secretariat.db.unit_of_work import WriteUnit
from secretariat.features.association.queries import load_today
from secretariat.features.dues.models import Due, Enrolment, EnrolmentActivity, WaitingPupil
from secretariat.features.dues.queries.class_places import (
    load_class_places,
    load_limited_class_ids,
    load_waiting_newcomer_ids,
    load_waiting_rows,
)
from secretariat.features.dues.queries.class_pupils import load_season_pupils
from secretariat.features.dues.queries.season_periods import load_period
from secretariat.features.dues.rows.enrolment_plans import SeasonTerms
from secretariat.features.dues.rules.enrolment_edits import EnrolmentEdit
from secretariat.features.dues.service.record_following import mark_followed
from secretariat.features.dues.text.place_phrases import format_overfull_class
from secretariat.features.members.models import Activity, Party
from secretariat.features.members.mutations.dues_options import set_activities
from secretariat.features.members.mutations.edit_member import load_latest_membership
from secretariat.features.members.mutations.membership_states import change_membership_state
from secretariat.features.members.queries.dues_options import load_taken_activities
from secretariat.features.members.rules.members import State


def add_waits(unit: WriteUnit, year: int, waits: Mapping[int, Collection[int]], since: date) -> None:
    """Put people on the lists of the season that starts in ``year``, and say their ranks.

    ``waits`` holds activity ids by party id. Somebody who waits already keeps her turn.
    """
    known = set(unit.session.execute(select(WaitingPupil.party_id, WaitingPupil.activity_id).filter_by(year=year)))
    for party_id, activity_ids in waits.items():
        for activity_id in sorted(activity_ids):
            if (party_id, activity_id) not in known:
                unit.add(WaitingPupil(party_id=party_id, activity_id=activity_id, year=year, since=since))

    for row in load_waiting_rows(unit.session, year):
        if row.activity_id in waits.get(row.party_id, ()):
            notice = _(
                "{name} is No. {rank} on the waiting list of “{activity}”.",
                name=row.name,
                rank=row.rank,
                activity=row.class_name,
            )
            unit.notices.append(notice)


def end_wait(unit: WriteUnit, wait: WaitingPupil) -> None:
    """Take somebody off a class's list. A newcomer who waits for nothing else is archived."""
    party = unit.get(Party, wait.party_id)
    _forget_choice(unit, wait)
    unit.delete(wait)

    others = select(WaitingPupil.id).where(WaitingPupil.party_id == party.id, WaitingPupil.year >= wait.year)
    if load_waiting_newcomer_ids(unit.session, [party.id]) and unit.session.scalar(others.limit(1)) is None:
        party.is_archived = True
        party.archived_on = load_today(unit)
        notice = _("The record is archived, since this person is not a member.")
        if notice not in unit.notices:
            unit.notices.append(notice)


def _forget_choice(unit: WriteUnit, wait: WaitingPupil) -> None:
    """Take the class off the record of somebody who only waited, or her renewal would propose it."""
    enrolments = select(Enrolment.id).where(Enrolment.party_id == wait.party_id, Enrolment.year >= wait.year)
    if unit.session.scalar(enrolments.limit(1)) is None:
        activity_ids = load_taken_activities(unit.session, wait.party_id).get(wait.party_id, {}).keys()
        set_activities(unit, wait.party_id, activity_ids - {wait.activity_id})
        mark_followed(unit)


@screen_language()
def offer_to_empty_lists(unit: WriteUnit, year: int, edits: Iterable[EnrolmentEdit]) -> None:
    """Ask whether anybody still waits for a class that some edits have left without pupils, since it may be closed."""
    removed_ids = {activity_id for edit in edits for activity_id in edit.removed_ids}
    query = select(WaitingPupil).where(WaitingPupil.year == year, WaitingPupil.activity_id.in_(removed_ids))
    waits = unit.session.scalars(query).all() if removed_ids else ()
    pupils = load_season_pupils(unit.session, load_today(unit), year) if waits else {}

    for activity_id in sorted({wait.activity_id for wait in waits}):
        if activity_id in pupils and pupils[activity_id].enrolled_ids:
            continue
        name = unit.get(Activity, activity_id).name
        question = ActionQuestion(
            title=_("Empty the waiting list of “{name}”?", name=name),
            text=_("“{name}” has no pupil left. If it is closed, nobody has a reason to wait.", name=name),
            proposed=_("Keep the list"),
            alternative=_("Empty the list"),
            has_default=False,
        )
        if chooses_alternative(question):
            for wait in waits:
                if wait.activity_id == activity_id:
                    end_wait(unit, wait)


def admit_waiting_newcomers(unit: WriteUnit, party_ids: Collection[int], terms: SeasonTerms, on: date) -> None:
    """Make members of those of the parties who only waited, for the caller to enrol them on a date."""
    newcomer_ids = load_waiting_newcomer_ids(unit.session, party_ids)
    if not newcomer_ids or terms.ends_on < on:
        return

    for party_id in sorted(newcomer_ids):
        membership = load_latest_membership(unit, party_id)
        change_membership_state(unit, membership, State.ACTIVE, on, "", "", today=terms.today)
        membership.joined_on = max(on, terms.starts_on)
    mark_followed(unit)


def end_served_waits(unit: WriteUnit) -> None:
    """Take off the lists those who are enrolled in the class for which they waited."""
    is_cancelled = exists().where(Due.id == Enrolment.due_id, Due.cancelled_on.is_not(None))
    query = (
        select(WaitingPupil)
        .join(Enrolment, (Enrolment.party_id == WaitingPupil.party_id) & (Enrolment.year == WaitingPupil.year))
        .join(EnrolmentActivity, EnrolmentActivity.enrolment_id == Enrolment.id)
        .where(EnrolmentActivity.activity_id == WaitingPupil.activity_id, ~is_cancelled)
    )
    for wait in unit.session.scalars(query).all():
        unit.delete(wait)


def iter_overfull_notices(unit: WriteUnit) -> Iterator[str]:
    """Yield a sentence for each class to which the action added pupils, and which has more of them than places."""
    session = unit.session
    added_ids = [
        change.first_id
        for change in unit.row_changes
        if change.table == EnrolmentActivity.__tablename__ and change.operation in ("insert", "block")
    ]
    if not added_ids:
        return

    # Ids are never reused, so the later rows are those of this action.
    query = select(Enrolment.year, EnrolmentActivity.activity_id).join(EnrolmentActivity).distinct()
    added = session.execute(query.where(EnrolmentActivity.id >= min(added_ids))).all()
    today = load_today(unit)
    running_year = load_period(session, today).year

    for year in sorted({year for year, _activity_id in added if year >= running_year}):
        activity_ids = {id_ for id_ in load_limited_class_ids(session, year) if (year, id_) in added}
        for places in load_class_places(session, today, year, activity_ids):
            if (places.free_count or 0) < 0:
                yield format_overfull_class(places)
