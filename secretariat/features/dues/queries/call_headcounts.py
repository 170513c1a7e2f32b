"""Load the headcounts or turnovers from which a season's dues are priced (COT-2)."""

from collections.abc import Collection
from datetime import date, timedelta

from sqlalchemy import func, select
from sqlalchemy.orm import Session

from secretariat.features.dues.models import Campaign, Due, Enrolment
from secretariat.features.dues.queries.enrolments import select_size_on
from secretariat.features.dues.rows.enrolment_plans import CallHeadcount, SeasonTerms
from secretariat.features.dues.rules.settlement import DuesOrigin
from secretariat.features.members.models import Party
from secretariat.features.members.queries.season_members import narrow_to_parties
from secretariat.features.members.rules.sizes import SizeMeasure

# For a month after a call, the letter asks for the headcount of that call. Its answers may take two weeks more.
_ASKED_FOR = timedelta(days=30)
_ANSWERED_FOR = _ASKED_FOR + timedelta(days=15)


def load_call_headcounts(
    session: Session, terms: SeasonTerms, measure: SizeMeasure, party_ids: Collection[int]
) -> dict[int, CallHeadcount]:
    """Load by party id the size that each member's due was called with, or would be called with now.

    A due keeps its headcount whatever the record says later. A member in a free bracket has no due, and keeps the
    headcount of the day of the season's call.
    """
    called_on = func.coalesce(Due.called_on, Campaign.called_on, terms.priced_on)
    size = func.coalesce(measure.pick(Due.headcount, Due.turnover), select_size_on(measure, called_on))
    query = (
        select(Party.id, called_on, size)
        .outerjoin(Enrolment, (Enrolment.party_id == Party.id) & (Enrolment.year == terms.year))
        .outerjoin(Due, (Due.id == Enrolment.due_id) & Due.cancelled_on.is_(None))
        .outerjoin(Campaign, (Campaign.year == Enrolment.year) & Enrolment.due_id.is_(None))
        .where(narrow_to_parties(Party.id, party_ids))
    )
    return {
        party_id: CallHeadcount(count=count, counted_on=min(day, terms.today))
        for party_id, day, count in session.execute(query)
    }


def find_recent_call(session: Session, today: date, max_age: timedelta = _ASKED_FOR) -> Campaign | None:
    """Return the call that was just made, if there is one: headcounts are still asked as of its date."""
    is_recent = Campaign.called_on.between(today - max_age, today)
    query = select(Campaign).where(Campaign.origin == DuesOrigin.CALL, is_recent).order_by(Campaign.year.desc())
    return session.scalars(query).first()


def load_default_headcount_date(session: Session, today: date) -> date:
    """Load the date to propose for a known member's new headcount: that of a recent call, or else today."""
    call = find_recent_call(session, today, _ANSWERED_FOR)
    return today if call is None else call.called_on
