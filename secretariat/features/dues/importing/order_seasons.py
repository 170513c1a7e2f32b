"""Handle orders that are imported after their season: find that season, and correct what was recorded since."""

from collections.abc import Collection, Sequence
from dataclasses import replace
from datetime import date

from sqlalchemy import select
from sqlalchemy.orm import Session

from secretariat.db.statement_cache import load_records_by
from secretariat.db.unit_of_work import WriteUnit
from secretariat.features.association.rules import MembershipPeriod
from secretariat.features.dues.importing.online_orders import OrderRecorder
from secretariat.features.dues.importing.understanding.column_years import EARLY_RENEWAL
from secretariat.features.dues.models import Enrolment, OrderItem
from secretariat.features.dues.queries.season_periods import load_period
from secretariat.features.dues.queries.season_prices import load_season_terms
from secretariat.features.dues.service.change_approval import accept_changes
from secretariat.features.dues.service.enrolment_upkeep import end_enrolments
from secretariat.features.dues.service.record_following import mark_followed
from secretariat.features.dues.service.repricing import Repricing
from secretariat.features.ledger.queries.receivable_balances import load_amount_and_paid
from secretariat.features.ledger.rules.kinds import ZERO
from secretariat.features.members.mutations.edit_member import load_latest_membership


def list_late_seasons(session: Session, today: date, days: Sequence[date]) -> list[MembershipPeriod]:
    """List the seasons that orders of some days may be for, likeliest first; none if one is of this season."""
    if not days:
        return []
    season = load_period(session, max(days))
    if season.ends_on >= today:
        return []

    # Orders that all date from the spring or the summer are more often renewals.
    seasons = [season]
    following = load_period(session, min(days) + EARLY_RENEWAL)
    if following.year > season.year:
        seasons.insert(0, following)
    return [season for season in seasons if _takes_orders(session, today, season.year)]


def _takes_orders(session: Session, today: date, year: int) -> bool:
    terms = load_season_terms(session, today, year)
    return terms.scale_id is not None and not terms.is_closed


def pass_on_rates(unit: WriteUnit, party_ids: Collection[int], year: int) -> None:
    """Copy members' rates from the season that starts in ``year`` to the next, where they got the default rate.

    That happened to those whom only the order of a class had enrolled for the next season.
    """
    if not party_ids:
        return
    session = unit.session
    next_year = year + 1
    items = session.scalars(select(OrderItem).where(OrderItem.year == next_year)).all()
    guessed_ids = {item.party_id for item in items if item.has_enrolled}
    guessed_ids -= {item.party_id for item in items if not item.is_activity}

    for party_id in sorted(id_ for id_ in party_ids if id_ in guessed_ids):
        by_year = {enrolment.year: enrolment for enrolment in load_records_by(session, Enrolment.party_id, party_id)}
        repricing = Repricing(unit, next_year, [party_id], is_mistake=True)
        if year not in by_year or party_id not in repricing.members:
            continue
        state = repricing.find_state(party_id)
        if state is None or state.lines or state.is_invoiced:
            continue  # somebody may have chosen her rate since

        repricing.edit(replace(repricing.members[party_id], category_id=by_year[year].category_id))
        repricing.apply(accept_changes)
        load_latest_membership(unit, party_id).category_id = by_year[max(by_year)].category_id
        mark_followed(unit)


def move_to_season(unit: WriteUnit, recorder: OrderRecorder, items: Sequence[OrderItem], year: int) -> None:
    """Move items and their money to the season that starts in ``year``, and end the enrolments that they made.

    Their members must be enrolled for that season already.
    """
    session = unit.session
    former_enrolments = {(item.party_id, item.year) for item in items if item.has_enrolled}
    for item in items:
        item.year = year
    recorder.follow_season(list(dict.fromkeys(item.reference for item in items)))

    ending = []
    for party_id, former_year in former_enrolments:
        enrolment = session.scalar(select(Enrolment).filter_by(party_id=party_id, year=former_year))
        is_ordered = session.scalar(select(OrderItem.id).filter_by(party_id=party_id, year=former_year))
        if enrolment is None or is_ordered:
            continue
        paid = ZERO
        if enrolment.due_id is not None:
            _amount, paid = load_amount_and_paid(session, enrolment.due_id)
        if not paid:
            ending.append(enrolment)
    end_enrolments(unit, ending)
