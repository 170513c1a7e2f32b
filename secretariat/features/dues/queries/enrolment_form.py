"""Load what the form of an enrolment starts from."""

from collections.abc import Collection, Sequence
from dataclasses import replace
from datetime import date

from sqlalchemy import select
from sqlalchemy.orm import Session

from secretariat.features.association.queries import has_automatic_dues, has_rolling_seasons, load_currency
from secretariat.features.dues.models import Due, Enrolment
from secretariat.features.dues.queries.call_headcounts import load_call_headcounts
from secretariat.features.dues.queries.class_places import load_waiting_newcomer_ids
from secretariat.features.dues.queries.classes import load_stop_days
from secretariat.features.dues.queries.enrolment_plan import plan_enrolments
from secretariat.features.dues.queries.enrolments import load_enrollees
from secretariat.features.dues.queries.household_dues import load_related_ids
from secretariat.features.dues.queries.renewal_choices import load_renewal_choices
from secretariat.features.dues.queries.season_periods import (
    find_open_next_season,
    load_first_year,
    load_period,
    load_season,
)
from secretariat.features.dues.queries.season_prices import SeasonPrices, load_season_terms
from secretariat.features.dues.rows.enrolment_form import EnrolmentDraft, SeasonOffer
from secretariat.features.dues.rules.class_changes import find_stops
from secretariat.features.dues.rules.pricing import Enrollee
from secretariat.features.members.models import Category, Party
from secretariat.features.members.queries.dues_options import load_activity_names
from secretariat.features.members.queries.season_members import narrow_to_parties
from secretariat.features.members.season_rows import SeasonChoice

_PAST_SEASON_COUNT = 2


def load_enrolment_draft(
    session: Session, today: date, party_ids: Sequence[int], year: int | None, *, is_year_chosen: bool = False
) -> EnrolmentDraft:
    """Load the form of some members, or of a new one, for the season that starts in ``year``; by default this one."""
    running_year = load_period(session, today).year
    previous_year = running_year - 1
    next_year = running_year + 1

    year = year or running_year
    years = _list_years(session, today, year)
    if not (party_ids or is_year_chosen) and not can_choose_first_season(session):
        year = running_year
        years = [year]
    seasons = {offered: _load_form_offer(session, today, party_ids, offered) for offered in years}

    # With rolling years, a member's own year may have begun in the previous season.
    previous = seasons.get(previous_year)
    is_undecided = year == running_year and not is_year_chosen
    if is_undecided and previous is not None and not previous.is_over and len(party_ids) == 1:
        year = previous_year
        is_undecided = False

    rates = select(Category.id, Category.name).order_by(Category.position, Category.id)
    names = (
        select(Party.id, Party.name).where(narrow_to_parties(Party.id, party_ids)).order_by(Party.sort_key, Party.id)
    )
    wanted_ids = set(party_ids)
    return EnrolmentDraft(
        names={party_id: name for party_id, name in session.execute(names) if party_id in wanted_ids},
        seasons=seasons,
        year=year,
        asks_season=is_undecided and next_year in seasons,
        rate_names=dict(session.execute(rates).all()),
        activity_names=load_activity_names(session),
        currency=load_currency(session).code,
        today=today,
    )


def load_renewal_draft(session: Session, today: date, party_ids: Sequence[int], year: int | None) -> EnrolmentDraft:
    """Load the form that renews some members, who are ticked, and offers their families.

    Without ``party_ids``, it lists all who have no enrolment and ticks nobody. ``year`` is the season's starting year,
    by default that of the latest open one.
    """
    year = year or (find_open_next_season(session, today) or load_period(session, today)).year
    if party_ids:
        listed_ids = load_related_ids(session, year, party_ids)
    else:
        listed_ids = plan_enrolments(session, load_season_terms(session, today, year)).party_ids

    draft = load_enrolment_draft(session, today, sorted(listed_ids), year, is_year_chosen=True)
    return replace(draft, renewed_ids=frozenset(party_ids))


def can_choose_first_season(session: Session) -> bool:
    """Return whether the user chooses a new member's season. If not, the calls or her joining date decide."""
    is_rolling = has_rolling_seasons(session)
    return has_automatic_dues(session) and not is_rolling


def _list_years(session: Session, today: date, shown_year: int) -> list[int]:
    """List the seasons to offer: the one shown, the running one, the last past ones, and the next if it is open."""
    running = load_period(session, today)
    first_year = max(load_first_year(session, running), running.year - _PAST_SEASON_COUNT)
    years = {shown_year, running.year, *range(first_year, running.year)}
    if find_open_next_season(session, today) is not None:
        next_year = running.year + 1
        years.add(next_year)
    return sorted(years)


def _load_form_offer(session: Session, today: date, party_ids: Collection[int], year: int) -> SeasonOffer:
    """Load a season's offer without its stopped classes. A former pupil keeps hers, to cancel a mistaken stop."""
    offer = load_season_offer(session, today, party_ids, year)
    own_ids = set(offer.stopped_on).union(*(choice.activity_ids for choice in offer.choices.values()))
    hidden_ids = load_stop_days(session, today, year).keys() - own_ids
    prices = {id_: price for id_, price in offer.activity_prices.items() if id_ not in hidden_ids}
    return replace(offer, activity_prices=prices)


def load_season_offer(session: Session, today: date, party_ids: Collection[int], year: int) -> SeasonOffer:
    """Load the activities of the season that starts in ``year``, with what some members take or would renew with."""
    terms = load_season_terms(session, today, year)
    prices = SeasonPrices(session, terms)
    enrolled = _load_enrolled(session, today, party_ids, year)
    renewals = load_renewal_choices(session, year, party_ids)

    activity_prices = dict(prices.activities)
    choices = {party_id: renewals[party_id] for party_id in party_ids if party_id in renewals}
    for member in enrolled:
        discount = member.discount
        if discount is not None and discount != renewals[member.party_id].discount:
            discount = replace(discount, year=year)  # only a lasting discount is on the record too
        choices[member.party_id] = SeasonChoice(member.category_id, frozenset(member.activities), discount)
        activity_prices.update(member.charged_activities)

    enrollable_ids: set[int] = set()
    if len(enrolled) < len(party_ids):
        plan = plan_enrolments(session, terms, party_ids, with_household=False, with_cancelled=True)
        enrollable_ids = plan.party_ids
        if today <= terms.ends_on and not terms.is_closed:
            enrollable_ids |= load_waiting_newcomer_ids(session, party_ids)

    headcount = None
    if len(choices) == 1 and prices.bracket_rate_ids:
        (headcount,) = load_call_headcounts(session, terms, prices.measure, choices).values()

    stops = find_stops(enrolled[0].changes) if enrolled and len(choices) == 1 else {}
    return SeasonOffer(
        period=load_season(session, year),
        activity_prices=activity_prices,
        choices=choices,
        enrolled_ids=frozenset(member.party_id for member in enrolled),
        enrollable_ids=frozenset(enrollable_ids),
        awaits_call=terms.last_day_to_pay is None,
        is_over=terms.ends_on < today and all(map(prices.is_over_for, enrolled)),
        bracket_rate_ids=prices.bracket_rate_ids,
        measure=prices.measure,
        headcount=headcount,
        stopped_on={activity_id: stop.changed_on for activity_id, stop in stops.items()},
    )


def _load_enrolled(session: Session, today: date, party_ids: Collection[int], year: int) -> list[Enrollee]:
    is_cancelled = select(Due.id).where(Due.id == Enrolment.due_id, Due.cancelled_on.is_not(None)).exists()
    conditions = (Enrolment.year == year, narrow_to_parties(Enrolment.party_id, party_ids), ~is_cancelled)
    wanted_ids = set(party_ids)
    return [member for member in load_enrollees(session, today, *conditions).values() if member.party_id in wanted_ids]
