"""Load what a dues scale would ask of today's members."""

from dataclasses import replace
from datetime import date

from sqlalchemy.orm import Session

from secretariat.core.errors import UserError
from secretariat.features.dues.commands import SimulateScale
from secretariat.features.dues.queries.enrolment_plan import group_by_due
from secretariat.features.dues.queries.enrolments import load_members
from secretariat.features.dues.queries.family_reductions import Companions, FamilyPlanner
from secretariat.features.dues.queries.season_periods import load_period
from secretariat.features.dues.queries.season_prices import SeasonPrices, load_season_terms
from secretariat.features.dues.rows.scales import ExpectedTotal
from secretariat.features.dues.rules.pricing import put_holder_first
from secretariat.features.dues.rules.settlement import Prorata
from secretariat.features.ledger.rules.kinds import ZERO
from secretariat.features.members.models import Membership, Party
from secretariat.features.members.rules.members import State


def load_expected_total(session: Session, draft: SimulateScale, today: date) -> ExpectedTotal:
    """Price a whole year of the active members with an unsaved scale, as a call would."""
    year = load_period(session, max(draft.effective_on, today)).year
    terms = replace(load_season_terms(session, today, year), prorata=Prorata.NONE)
    prices = SeasonPrices(session, terms, draft)
    members = load_members(session, today, Membership.state == State.ACTIVE, ~Party.is_archived)
    groups = group_by_due(session, prices, members)
    families = FamilyPlanner(session, prices, members)

    amounts = []
    unpriced_count = 0
    for group in families.add_reductions(groups, Companions.CHOSEN).values():
        try:
            due = prices.plan_due(put_holder_first(group))
        except UserError:
            unpriced_count += 1
            continue
        if not due.is_free:
            amounts.append(due.owed)

    return ExpectedTotal(
        amount=sum(amounts, ZERO),
        count=len(amounts),
        unpriced_count=unpriced_count,
        measure=prices.measure,
        currency=prices.currency.code,
    )
