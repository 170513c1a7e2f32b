"""Load the headcounts from which a season's dues are priced (COT-2)."""

from collections.abc import Collection

from sqlalchemy import func, select
from sqlalchemy.orm import Session

from secretariat.features.dues.models import Campaign, Due, Enrolment
from secretariat.features.dues.queries.enrolments import select_headcount_on
from secretariat.features.dues.rows.enrolment_plans import CallHeadcount, SeasonTerms
from secretariat.features.members.models import Party
from secretariat.features.members.queries.season_members import narrow_to_parties


def load_call_headcounts(session: Session, terms: SeasonTerms, party_ids: Collection[int]) -> dict[int, CallHeadcount]:
    """Load by party id the headcount that each member's due was called with, or would be called with now.

    A due keeps its headcount whatever the record says later. A member in a free bracket has no due, and keeps the
    headcount of the day of the season's call.
    """
    called_on = func.coalesce(Due.called_on, Campaign.called_on, terms.priced_on)
    query = (
        select(Party.id, called_on, func.coalesce(Due.headcount, select_headcount_on(called_on)))
        .outerjoin(Enrolment, (Enrolment.party_id == Party.id) & (Enrolment.year == terms.year))
        .outerjoin(Due, (Due.id == Enrolment.due_id) & Due.cancelled_on.is_(None))
        .outerjoin(Campaign, (Campaign.year == Enrolment.year) & Enrolment.due_id.is_(None))
        .where(narrow_to_parties(Party.id, party_ids))
    )
    return {
        party_id: CallHeadcount(count=count, counted_on=min(day, terms.today))
        for party_id, day, count in session.execute(query)
    }
