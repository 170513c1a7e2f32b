"""Withdraw a consent, whether asked for in a reply to the newsletter, a call or a request."""

from __future__ import annotations

from collections.abc import Mapping
from datetime import date

from secretariat.db.statement_cache import load_record_groups
from secretariat.db.unit_of_work import WriteUnit
from secretariat.features.members.models import Consent


def withdraw_party_consent(unit: WriteUnit, party_id: int, purpose: str, on: date, text: str) -> None:
    """Withdraw a party's consents for a purpose on the given date.

    If the party has no consent record for that purpose, record an opt-out with ``text``.
    """
    unit.defer(_withdraw_consents, (party_id, purpose), (on, text))


def _withdraw_consents(unit: WriteUnit, withdrawals: Mapping[tuple[int, str], tuple[date, str]]) -> None:
    stored = load_record_groups(unit.session, Consent.party_id, [party_id for party_id, _purpose in withdrawals])
    for (party_id, purpose), (on, text) in withdrawals.items():
        consents = [consent for consent in stored[party_id] if consent.purpose == purpose]
        for consent in consents:
            if consent.withdrawn_on is None:
                consent.withdrawn_on = max(on, consent.given_on)
        if not consents:
            unit.add_later(Consent(party_id=party_id, purpose=purpose, wording=text, given_on=on, withdrawn_on=on))
