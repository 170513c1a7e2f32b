"""Find who asked for no more news by e-mail."""

from __future__ import annotations

from datetime import date

from sqlalchemy import select
from sqlalchemy.orm import Session

from secretariat.features.mail.queries.pending_messages import build_changed_since_mailing
from secretariat.features.members.models import Consent
from secretariat.features.members.queries.consents import load_consent_states
from secretariat.features.members.queries.family_directory import FamilyDirectory
from secretariat.features.members.rules.members import Purpose

SECOND_PARENT_PURPOSE = "Lettre d’information (second parent)"
"""Purpose under which a child's record stores that the second parent unsubscribed. It is shown as a typed one is."""


def load_unsubscribed_ids(session: Session, on: date) -> set[int]:
    """Load the ids of the parties who unsubscribed, and of the spouses and children who use their addresses."""
    party_ids = {
        party_id for party_id, agrees in load_consent_states(session, Purpose.NEWSLETTER).items() if not agrees
    }
    if party_ids:
        party_ids |= FamilyDirectory(session, on).find_mailbox_borrowers(party_ids)
    return party_ids


def load_unsubscribed_since_mailing(session: Session, mailing_id: int, purpose: str) -> set[int]:
    """Load the ids of the parties who refused a purpose after a mailing was queued, and still refuse it."""
    is_new = build_changed_since_mailing(mailing_id, Consent)
    agreeing = (
        select(Consent.party_id).where(Consent.purpose == purpose, Consent.withdrawn_on.is_(None)).correlate(None)
    )
    query = select(Consent.party_id).where(Consent.purpose == purpose, Consent.party_id.not_in(agreeing), is_new)
    return set(session.scalars(query))
