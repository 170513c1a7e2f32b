"""Load the state of parties' consents."""

from datetime import date

from sqlalchemy import func, select
from sqlalchemy.orm import Session

from secretariat.features.members.commands import NewConsent
from secretariat.features.members.models import Consent
from secretariat.features.members.rules.members import Purpose


def load_publication_withdrawals(session: Session) -> dict[int, date]:
    """Map party ids to the date when they refused or withdrew, and did not renew, consent to publication.

    A withdrawal covers everything that the party had signed by then.
    """
    query = select(Consent.party_id, func.max(Consent.withdrawn_on)).where(Consent.purpose == Purpose.PUBLICATION.value)
    rows = session.execute(query.group_by(Consent.party_id).having(func.count() == func.count(Consent.withdrawn_on)))
    return {party_id: day for party_id, day in rows if day is not None}


def load_consent_states(session: Session, purpose: str) -> dict[int, bool]:
    """Return whether each party currently consents to a purpose, by id. Parties never asked are absent."""
    states: dict[int, bool] = {}
    query = select(Consent.party_id, Consent.withdrawn_on).where(Consent.purpose == purpose)
    for party_id, withdrawn_on in session.execute(query):
        states[party_id] = states.get(party_id, False) or withdrawn_on is None
    return states


def load_consents(session: Session) -> dict[int, list[NewConsent]]:
    """Load the consents and refusals of each party that has any, oldest first, by party id."""
    consents: dict[int, list[NewConsent]] = {}
    for row in session.execute(select(Consent.__table__).order_by(Consent.id)):
        consent = NewConsent(
            purpose=row.purpose,
            given_on=row.given_on,
            wording=row.wording,
            withdrawn_on=row.withdrawn_on,
            is_undated=row.is_undated,
        )
        consents.setdefault(row.party_id, []).append(consent)
    return consents
