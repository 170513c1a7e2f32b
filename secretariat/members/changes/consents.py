"""A consent that is taken back, whoever learns of it: an answer to the letter, a call, a request."""

from __future__ import annotations

from datetime import date

from secretariat.members.records import Consent
from secretariat.store.units import WriteUnit


def end_consent(unit: WriteUnit, party_id: int, purpose: str, on: date, words: str) -> None:
    """End what was agreed to; who was never asked has his refusal kept, with its words."""
    asked = unit.session.query(Consent).filter_by(party_id=party_id, purpose=purpose).all()
    for consent in (each for each in asked if each.withdrawn_on is None):
        consent.withdrawn_on = max(on, consent.given_on)
    if not asked:
        unit.add(Consent(party_id=party_id, purpose=purpose, wording=words, given_on=on, withdrawn_on=on))
