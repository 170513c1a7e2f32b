"""Keep a name typed over a rate or an activity out of the other seasons, unless the user wants it there too."""

from collections.abc import Mapping, Sequence
from dataclasses import replace

from sqlalchemy import ColumnElement, Select, select
from sqlalchemy.orm import Session

from secretariat.core.i18n import _, screen_language
from secretariat.core.questions import ActionQuestion, chooses_alternative
from secretariat.core.text_normalization import normalize
from secretariat.db.unit_of_work import WriteUnit
from secretariat.features.dues.models import Enrolment, EnrolmentActivity
from secretariat.features.dues.queries.season_periods import load_season
from secretariat.features.dues.rules.rates import PricedActivity, Rate
from secretariat.features.dues.service.class_schedules import copy_schedule
from secretariat.features.dues.service.record_following import mark_followed
from secretariat.features.members.models import Activity, Category, Membership
from secretariat.features.members.queries.dues_options import load_rate_names
from secretariat.features.members.queries.members import select_current_memberships
from secretariat.features.members.rules.members import ENDED


def resolve_activity_name(unit: WriteUnit, typed: PricedActivity, year: int, *, is_past: bool) -> PricedActivity:
    """Return the activity to save for the season that starts in ``year``: the typed one, or a new one in its place.

    The user is asked if a new name would show in other seasons. With ``is_past``, later seasons are among those.
    """
    if typed.activity_id is None:
        return typed
    session = unit.session
    former = unit.get(Activity, typed.activity_id)
    if normalize(typed.name) == normalize(former.name):
        return typed

    enrolments = select(Enrolment.id).join(EnrolmentActivity).where(EnrolmentActivity.activity_id == former.id)
    is_edited = _build_season_condition(year, is_past=is_past)
    if not _has_rows(session, enrolments.where(~is_edited)):
        return typed

    is_replaceable = not _has_rows(session, enrolments.where(is_edited))
    if _ask_to_rename_everywhere(session, former.name, typed.name, year, is_replaceable=is_replaceable):
        return typed
    if not is_replaceable:
        return replace(typed, name=former.name)

    activity = unit.add(Activity(name=typed.name, position=former.position))
    copy_schedule(unit, former.id, activity.id, year)
    return replace(typed, activity_id=activity.id)


@screen_language()
def ask_about_namesakes(
    unit: WriteUnit, activities: Sequence[PricedActivity], ids_by_name: Mapping[str, int], year: int
) -> dict[int, int]:
    """Offer to merge each activity that is given the name of another, and return the others' ids by the merged ones'.

    ``ids_by_name`` is by normalized name.
    """
    typed_names = {activity.activity_id: normalize(activity.name) for activity in activities}
    kept_ids = {}
    for activity_id, name in typed_names.items():
        namesake_id = ids_by_name.get(name, activity_id)
        if activity_id is None or namesake_id is None or namesake_id == activity_id:
            continue
        if typed_names.get(namesake_id, name) != name:
            continue  # the namesake is renamed too

        absorbed = unit.get(Activity, activity_id).name
        kept = unit.get(Activity, namesake_id).name
        question = ActionQuestion(
            title=_("Merge “{absorbed}” into “{kept}”?", absorbed=absorbed, kept=kept),
            text=_(
                "This name already exists. From {season} on, the members of “{absorbed}” would take “{kept}”, and "
                "their dues would stay the same.",
                season=load_season(unit.session, year).label,
                absorbed=absorbed,
                kept=kept,
            ),
            proposed=_("Choose another name"),
            alternative=_("Merge"),
            highlights_alternative=True,
        )
        if chooses_alternative(question):
            kept_ids[activity_id] = namesake_id
    return kept_ids


def resolve_rate_name(unit: WriteUnit, typed: Rate, year: int, *, is_past: bool) -> Rate:
    """Return the rate to save for a season, as :func:`resolve_activity_name` does for an activity."""
    name = " ".join(typed.name.split())
    if typed.category_id is None or not name:
        return typed
    session = unit.session
    former = unit.get(Category, typed.category_id)
    if normalize(name) == normalize(former.name):
        return typed

    enrolments = select(Enrolment.id).where(Enrolment.category_id == former.id)
    is_edited = _build_season_condition(year, is_past=is_past)
    if not _has_rows(session, enrolments.where(~is_edited)):
        return typed

    is_name_taken = normalize(name) in map(normalize, load_rate_names(session).values())
    is_replaceable = not is_name_taken and not _has_rows(session, enrolments.where(is_edited))
    if _ask_to_rename_everywhere(session, former.name, name, year, is_replaceable=is_replaceable):
        return typed
    if not is_replaceable:
        return replace(typed, name=former.name)

    category = Category(
        name=name,
        position=former.position,
        is_voting=former.is_voting,
        is_honorary=former.is_honorary,
        votes=former.votes,
        is_per_household=typed.is_per_household,
    )
    unit.add(category)
    if not is_past:
        _move_records(unit, former.id, category.id)
    return replace(typed, category_id=category.id)


def _move_records(unit: WriteUnit, former_id: int, category_id: int) -> None:
    """Give the current members of a rate another one for their renewal. Their enrolments do not change."""
    holders = select_current_memberships(Membership.id).where(
        Membership.category_id == former_id, Membership.state.not_in(ENDED)
    )
    for membership in unit.session.scalars(select(Membership).where(Membership.id.in_(holders.correlate(None)))).all():
        membership.category_id = category_id
    mark_followed(unit)


def _build_season_condition(year: int, *, is_past: bool) -> ColumnElement[bool]:
    """Build the condition that an enrolment is for a season whose prices are being saved."""
    if is_past:
        return Enrolment.year == year
    return Enrolment.year >= year


def _has_rows(session: Session, query: Select[int]) -> bool:
    return session.scalar(query.limit(1)) is not None


@screen_language()
def _ask_to_rename_everywhere(session: Session, former: str, name: str, year: int, *, is_replaceable: bool) -> bool:
    season = load_season(session, year).label
    warning = _(
        "“{former}” was used in other seasons. If you rename it everywhere, their certificates, reminders and reports "
        "will say “{name}”.",
        former=former,
        name=name,
    )

    if is_replaceable:
        advice = _("Otherwise, “{name}” takes its place in {season}, also for renewals.", name=name, season=season)
        proposed = _("Replace in {season}", season=season)
    else:
        advice = _("To change only {season}, add a line and move the members to it.", season=season)
        proposed = _("Keep the former name")

    question = ActionQuestion(
        title=_("Rename “{former}” in the other seasons too?", former=former),
        text=f"{warning}\n{advice}",
        proposed=proposed,
        alternative=_("Rename everywhere"),
    )
    return chooses_alternative(question)
