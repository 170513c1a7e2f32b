"""Guess the officers from the members' custom fields."""

from __future__ import annotations

import re

from sqlalchemy import select
from sqlalchemy.orm import Session

from secretariat.core.text_normalization import normalize
from secretariat.features.committees.queries.mandates import get_office_rank
from secretariat.features.committees.rules import MandateFunction, guess_office
from secretariat.features.members.models import Membership, Party
from secretariat.features.members.rules.members import PartyKind, State

# The names of the custom fields that may hold an office. Others are not read: « Secrétaire » may be a profession.
_OFFICE_FIELD = re.compile(r"bureau|fonction|role|poste|responsab|mandat|statut|qualite|titre|conseil|\bca\b|office")

_PLAIN_MEMBER_VALUES = ("membre", "oui", "x", "true")


def propose_officers(session: Session) -> tuple[tuple[MandateFunction, int], ...]:
    """Find the members whose custom field, such as « Bureau », names an office: ``(office, person id)`` pairs by rank.

    Only the field that names the most different offices is read. A field on the bureau also gives its plain members.
    """
    query = (
        select(Party.id, Party.extra)
        .join(Membership, Membership.party_id == Party.id)
        .where(Party.kind == PartyKind.PERSON, Membership.state == State.ACTIVE)
        .order_by(Party.sort_key, Party.id)
    )

    by_field: dict[str, list[tuple[MandateFunction, int]]] = {}
    for person_id, extra in session.execute(query):
        for name, value in extra.items():
            if office := _guess_field_office(name, value):
                by_field.setdefault(name, []).append((office, person_id))

    officers = max(by_field.values(), key=lambda pairs: len({office for office, _id in pairs}), default=[])
    return tuple(sorted(officers, key=get_office_rank))


def _guess_field_office(name: str, value: object) -> MandateFunction | None:
    """Return the office that a custom field's value names, or None."""
    if not _OFFICE_FIELD.search(normalize(name)):
        return None

    office = guess_office(str(value))
    if office is None and "bureau" in normalize(name) and normalize(str(value)) in _PLAIN_MEMBER_VALUES:
        return MandateFunction.MEMBER
    return office
