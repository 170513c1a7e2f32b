"""Let dues follow a change of prices."""

from collections.abc import Iterator, Sequence
from contextlib import contextmanager
from decimal import Decimal
from functools import partial

from sqlalchemy import select

from secretariat.core.i18n import _
from secretariat.core.questions import ActionQuestion, chooses_alternative
from secretariat.db.unit_of_work import WriteUnit
from secretariat.features.association.queries import load_first_unlocked_date, load_today
from secretariat.features.dues.models import Campaign, Due, Enrolment, Scale
from secretariat.features.dues.queries.due_states import select_received
from secretariat.features.dues.queries.season_periods import load_period
from secretariat.features.dues.queries.season_prices import SeasonPrices, load_season_terms
from secretariat.features.dues.service.agreed_amounts import complete_replay, settle_agreed_amounts
from secretariat.features.dues.service.change_approval import DuesChange, format_changes
from secretariat.features.dues.service.later_payments import resplit_payments
from secretariat.features.dues.service.price_backdating import (
    backdate_offsetting_changes,
    backdate_price_change,
)
from secretariat.features.dues.service.record_following import list_open_years
from secretariat.features.dues.service.repricing import Repricing
from secretariat.features.ledger.models import Payment, Split, Transaction
from secretariat.features.ledger.queries.conditions import original_payment_id, select_splits


@contextmanager
def following_prices(unit: WriteUnit, named_year: int | None = None) -> Iterator[None]:
    """Reprice the dues whose prices the block changes. The user is asked about those that are protected.

    A season that is over follows only if it starts in ``named_year``.
    """
    session = unit.session
    today = load_today(unit)
    years = list_open_years(session, today)
    past_year = None
    if named_year is not None and named_year < load_period(session, today).year:
        past_year = named_year
        years = sorted({past_year, *years})

    before = [SeasonPrices(session, load_season_terms(session, today, year)) for year in years]
    yield
    session.flush()
    for former in before:
        _follow_season(unit, former, is_past=former.terms.year == past_year)


def _follow_taxation(unit: WriteUnit, campaign: Campaign) -> None:
    """Give the tax of a season's scale to its dues, except those that were called or paid in a locked period."""
    taxation = unit.get(Scale, campaign.scale_id).taxation
    open_on = load_first_unlocked_date(unit.session)
    paid_when_locked = select_splits(Split.id).where(Split.receivable_id == Due.id, Transaction.booked_on < open_on)
    query = select(Due).where(Due.campaign_id == campaign.id, Due.taxation.is_distinct_from(taxation))
    for due in unit.session.scalars(query.where(Due.called_on >= open_on, ~paid_when_locked.exists())).all():
        due.taxation = taxation


def _follow_season(unit: WriteUnit, former: SeasonPrices, *, is_past: bool) -> None:
    terms = load_season_terms(unit.session, former.terms.today, former.terms.year)
    prices = SeasonPrices(unit.session, terms)
    campaign = unit.session.scalar(select(Campaign).where(Campaign.year == terms.year))
    if campaign is not None and terms.scale_id is not None:
        campaign.scale_id = terms.scale_id
        campaign.prorata = terms.prorata
        _follow_taxation(unit, campaign)

    repriced_ids = {id_ for id_ in prices.lines if _list_amounts(prices, id_) != _list_amounts(former, id_)}
    if prices.measure is not former.measure:
        repriced_ids |= prices.bracket_rate_ids
    activities = dict(prices.activities.items() - former.activities.items())
    has_new_rules = (prices.late_joining, prices.reductions) != (former.late_joining, former.reductions)
    regrouped_ids = prices.household_rate_ids ^ former.household_rate_ids
    has_new_never_reduced = prices.never_reduced != former.never_reduced
    has_new_family_discount = prices.family_discount != former.family_discount
    if not any(
        (repriced_ids, activities, has_new_rules, regrouped_ids, has_new_never_reduced, has_new_family_discount)
    ):
        return

    repricing = Repricing(unit, terms.year, is_mistake=True)
    for party_id, member in list(repricing.members.items()):
        state = repricing.find_state(party_id)
        if not is_past and (prices.is_over_for(member) or (member.has_left and state is None)):
            continue

        if not is_past and state is not None and all(other.has_left for other in state.enrollees):
            state.is_called = True  # so that a leaver's due changes only on request
        if member.category_id in repriced_ids or (has_new_rules and state is not None):
            repricing.recompute(party_id, with_new_rate=True)
        for activity_id in (None, *member.charged_activities):
            if prices.never_reduced.covers(member, activity_id) != former.never_reduced.covers(member, activity_id):
                repricing.recompute(party_id)
        if member.category_id in regrouped_ids:
            repricing.regroup(party_id)
        repricing.edit(member.reprice_activities(activities.get))
        if has_new_family_discount:
            repricing.reset_family_reduction(party_id)

    _apply_new_prices(unit, repricing, former, prices, may_backdate=not regrouped_ids)

    # A payment that was exactly an older debt may now be exactly the renewal, which comes first.
    payers = select(Payment.party_id).where(Payment.is_split_automatic, Payment.paid_on >= terms.starts_on)
    payer_ids = {party_id for party_id in unit.session.scalars(payers) if party_id}
    if unenrolled_ids := payer_ids - repricing.members.keys():
        resplit_payments(unit, unenrolled_ids, terms.starts_on)


def _apply_new_prices(
    unit: WriteUnit, repricing: Repricing, former: SeasonPrices, prices: SeasonPrices, *, may_backdate: bool
) -> None:
    """Save the repriced dues, after asking about the protected ones, and date the corrections that they get."""
    states = {}
    for party_id in repricing.members:
        if (state := repricing.find_state(party_id)) is not None:
            states[state.due.id] = state
    line_counts = {due_id: len(state.lines) for due_id, state in states.items()}

    # Another family discount may end on the same total, after other amounts on the way.
    same_total_ids = set[int]()
    if prices.family_discount != former.family_discount:
        same_total_ids = {party_id for party_id, member in repricing.members.items() if member.household_ids}
        for change in repricing.list_changes():
            if change.before != change.after:
                same_total_ids -= change.party_ids

    replays = settle_agreed_amounts(unit, repricing, former)
    with _keeping_payment_links(unit, prices.terms.year):
        refused = repricing.apply(partial(_ask_about_prices, prices.terms.label))
    refused_ids = {party_id for change in refused for party_id in change.party_ids}

    for due_id, state in states.items():
        if due_id in replays:
            if may_backdate and state.due.party_id not in refused_ids:
                complete_replay(unit, state, replays[due_id])
        elif may_backdate and len(state.lines) > line_counts[due_id]:
            backdate_price_change(unit, state, repricing.list_relatives(state), former, prices)
        elif may_backdate and state.lines and state.due.party_id in same_total_ids and not state.is_set_by_hand:
            backdate_offsetting_changes(unit, state, repricing.list_relatives(state), former, prices)


@contextmanager
def _keeping_payment_links(unit: WriteUnit, year: int) -> Iterator[None]:
    """Keep the enrolments that a payment made and pays tied to it, since a change of prices does not confirm them."""
    linked_ids = set(unit.session.scalars(select(Enrolment.id).filter_by(year=year, is_from_payment=True)))
    yield

    paying = select_received(Split.receivable_id).where(
        Split.receivable_id == Enrolment.due_id, original_payment_id() == Enrolment.payment_id
    )
    for enrolment in unit.session.scalars(select(Enrolment).filter_by(year=year).where(paying.exists())):
        if enrolment.id in linked_ids:
            enrolment.is_from_payment = True


def _list_amounts(prices: SeasonPrices, category_id: int) -> list[tuple[str, Decimal]]:
    return [(line.bracket, line.amount) for line in prices.lines.get(category_id, ())]


def _ask_about_prices(season: str, changes: Sequence[DuesChange]) -> bool:
    question = ActionQuestion(
        title=_("Apply the new prices to these dues too?"),
        text=format_changes(changes, season),
        proposed=_("Keep their amounts"),
        alternative=_("Apply the new prices"),
    )
    return chooses_alternative(question)
