"""Withdraw a consent, whether asked for in a reply to the newsletter, a call or a request."""

from __future__ import annotations

from datetime import date

from secretariat.db.unit_of_work import WriteUnit
from secretariat.features.members.models import Consent


def withdraw_party_consent(unit: WriteUnit, party_id: int, purpose: str, on: date, text: str) -> None:
    """Withdraw a party's consents for a purpose on the given date.

    If the party has no consent record for that purpose, record an opt-out with ``text``.
    """
    consents = unit.session.query(Consent).filter_by(party_id=party_id, purpose=purpose).all()
    for consent in consents:
        if consent.withdrawn_on is None:
            consent.withdrawn_on = max(on, consent.given_on)
    if not consents:
        unit.add(Consent(party_id=party_id, purpose=purpose, wording=text, given_on=on, withdrawn_on=on))
