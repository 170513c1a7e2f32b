"""Offer to add an activity to the seasons that were renewed before it was entered."""

from collections.abc import Collection
from dataclasses import replace
from datetime import date

from sqlalchemy import select

from secretariat.core.i18n import _, screen_language
from secretariat.core.locale_formatting import format_list, format_money
from secretariat.core.questions import ActionQuestion, chooses_alternative
from secretariat.db.unit_of_work import WriteUnit
from secretariat.features.dues.models import Enrolment, EnrolmentActivity
from secretariat.features.dues.queries.rates import load_successors
from secretariat.features.dues.rows.enrolment_form import SeasonOffer
from secretariat.features.dues.service.change_approval import accept_changes
from secretariat.features.dues.service.repricing import Repricing
from secretariat.features.members.models import Activity
from secretariat.features.members.mutations.dues_options import set_activities
from secretariat.features.members.queries.dues_options import load_member_activity_ids


def offer_added_activities(unit: WriteUnit, offer: SeasonOffer, on: date) -> None:
    """Ask, for each activity added on a date since ``offer`` was loaded, whether the later enrolments have it too."""
    year = offer.period.year
    query = select(EnrolmentActivity.activity_id, Enrolment.party_id).join(Enrolment)
    query = query.where(Enrolment.year == year, Enrolment.party_id.in_(offer.enrolled_ids))

    added: dict[int, set[int]] = {}
    for activity_id, party_id in unit.session.execute(query):
        if activity_id not in offer.choices[party_id].activity_ids:
            added.setdefault(activity_id, set()).add(party_id)

    for activity_id, party_ids in sorted(added.items()):
        offer_activity(unit, unit.get(Activity, activity_id), party_ids, year + 1, on)


def offer_activity(unit: WriteUnit, activity: Activity, party_ids: Collection[int], year: int, on: date) -> None:
    """Offer an activity for the season that starts in ``year``. If it is taken, go on to the next, then the record."""
    activity = unit.get(Activity, load_successors(unit.session, year).get(activity.id, activity.id))
    repricing = Repricing(unit, year, party_ids, on=on)
    price = repricing.prices.price_activities([activity.id])
    members = [member for id_, member in repricing.members.items() if id_ in party_ids]
    members = [member for member in members if activity.id not in member.charged_activities]
    if not members or not price or repricing.terms.is_closed:
        return
    if not _ask_to_add(repricing, activity, [member.name for member in members]):
        return

    for member in members:
        repricing.change(replace(member, activities={**member.activities, **price}))
    repricing.apply(accept_changes, needs_treasurer=True)

    taker_ids = {member.party_id for member in members}
    offer_activity(unit, activity, taker_ids, year + 1, on)

    recorded_ids = load_member_activity_ids(unit.session)
    for party_id in taker_ids.difference(unit.session.scalars(select(Enrolment.party_id).where(Enrolment.year > year))):
        set_activities(unit, party_id, {activity.id, *recorded_ids.get(party_id, ())})


@screen_language()
def _ask_to_add(repricing: Repricing, activity: Activity, names: list[str]) -> bool:
    season = repricing.terms.label
    question = ActionQuestion(
        title=_("Add “{activity}” for {season} too?", activity=activity.name, season=season),
        text=_(
            "The {season} enrolment of {names} does not include this activity, which costs {amount}.",
            season=season,
            names=format_list(names),
            amount=format_money(repricing.prices.activities[activity.id], repricing.prices.currency),
        ),
        proposed=_("Do not add it"),
        alternative=_("Add it for {season}", season=season),
    )
    return chooses_alternative(question)
