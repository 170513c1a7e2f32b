"""Move dues and their season when joining dates, or the month in which seasons start, change."""

from sqlalchemy import exists, select

from secretariat.db.statement_cache import load_records_by
from secretariat.db.unit_of_work import WriteUnit
from secretariat.features.association.queries import (
    load_first_unlocked_date,
    load_today,
)
from secretariat.features.dues.models import ActivityPrice, Campaign, Enrolment
from secretariat.features.dues.queries.due_states import DueState
from secretariat.features.dues.queries.season_periods import load_period
from secretariat.features.dues.queries.season_prices import SeasonPrices
from secretariat.features.dues.rules.settlement import DuesOrigin
from secretariat.features.dues.service.change_approval import keep_protected
from secretariat.features.dues.service.repricing import Repricing


def move_due_dates(unit: WriteUnit, prices: SeasonPrices, state: DueState) -> None:
    """Give an unlocked automatic due the dates that its members and its season now call for."""
    due = state.due
    open_on = load_first_unlocked_date(unit.session)
    if due.origin is DuesOrigin.AUTOMATIC and due.called_on >= open_on:
        planned = prices.plan_due(state.enrollees, charged=due)
        due.starts_on = planned.starts_on
        due.ends_on = planned.ends_on
        due.called_on = due.due_on = max(planned.due_on, open_on)
        if state.settled:
            first_on = min(line.noted_on for line in state.lines)
            for line in state.lines:
                if line.noted_on == first_on:
                    line.noted_on = min(first_on, due.called_on)


def follow_season_dates(unit: WriteUnit) -> None:
    """Move a club's running season, with its enrolments, after the month in which seasons start was changed."""
    session = unit.session
    today = load_today(unit)
    season = load_period(session, today)
    open_on = load_first_unlocked_date(session)
    is_running = (Campaign.origin == DuesOrigin.AUTOMATIC, Campaign.starts_on <= today, Campaign.ends_on >= today)
    campaign = session.scalar(select(Campaign).where(*is_running).order_by(Campaign.year.desc()))
    if campaign is None or campaign.called_on < open_on:
        return

    if campaign.year != season.year:
        is_taken = exists().where(Campaign.year == season.year) | exists().where(Enrolment.year == season.year)
        if session.scalar(select(is_taken)):
            return
        for enrolment in load_records_by(session, Enrolment.year, campaign.year):
            enrolment.year = season.year
        if not load_records_by(session, ActivityPrice.year, season.year):
            for price in load_records_by(session, ActivityPrice.year, campaign.year):
                price.year = season.year

    for name, value in Campaign.column_values(season).items():
        setattr(campaign, name, value)
    campaign.called_on = campaign.due_on = max(season.starts_on, open_on)

    repricing = Repricing(unit, season.year, is_mistake=True)
    for party_id in repricing.members:
        if state := repricing.find_state(party_id):
            move_due_dates(unit, repricing.prices, state)
            repricing.recompute(party_id)
    repricing.apply(keep_protected)
