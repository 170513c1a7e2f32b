"""Search the directory for the people and organisations to register for an event."""

from __future__ import annotations

from dataclasses import replace
from datetime import date
from typing import Any

from sqlalchemy import Select, and_, or_, select
from sqlalchemy.orm import Session, aliased

from secretariat.core.fuzzy import find_similar_names
from secretariat.core.name_comparison import starts_name_words
from secretariat.core.text_normalization import name_key, parse_search_terms
from secretariat.features.events.rows.events import (
    ParticipantSuggestion,
)
from secretariat.features.members.models import Contact, Membership, Party, PartyName
from secretariat.features.members.queries.search_details import load_search_details
from secretariat.features.members.rules.members import PartyKind, State

_ORGANISATION = aliased(Party)

_MAX_RANKED = 500  # persons read before the best matches are put first

_NAME_COLUMNS = (Party.id, Party.name, Party.email)


def find_member_organisation_id(session: Session, name: str) -> int | None:
    """Find the active member organisation with this normalised name, or else this former name.

    Returns None unless exactly one matches.
    """
    query = _select_member_organisations(Party.id).where(Party.folded_name == name)
    party_ids = set(session.scalars(query.limit(2)))
    if not party_ids:
        former = _select_member_organisations(Party.id, PartyName.name).join(PartyName, PartyName.party_id == Party.id)
        party_ids = {id_ for id_, former_name in session.execute(former) if name_key(former_name) == name_key(name)}
    return party_ids.pop() if len(party_ids) == 1 else None


def search_participants(session: Session, text: str, limit: int) -> tuple[ParticipantSuggestion, ...]:
    """Search the directory for persons whose name or organisation contains every word of the text.

    Persons are sorted by name and followed by matching member organisations that have no contact. Matches at the start
    of a word come before all others.
    """
    choices = [*_search_persons(session, text, _MAX_RANKED), *_search_contactless_organisations(session, text, limit)]
    choices.sort(key=lambda choice: not starts_name_words(text, choice.name, choice.organisation_name))
    return tuple(choices[:limit])


def search_participants_by_details(
    session: Session, on: date, text: str, limit: int
) -> tuple[ParticipantSuggestion, ...]:
    """Search the members who are persons by name and by the rest of their record, such as an activity."""
    details = load_search_details(session, on)
    terms = parse_search_terms(text)
    persons = session.execute(_select_persons().with_only_columns(Party.id, Party.folded_name))

    ids = []
    for party_id, name in persons:
        person_details = details.get(party_id, "")
        if all(term in name or term in person_details for term in terms):
            ids.append(party_id)
    return _load_person_choices(session, _select_persons().where(Party.id.in_(ids[:limit])))


def fuzzy_search_participants(session: Session, text: str, limit: int) -> tuple[ParticipantSuggestion, ...]:
    """Search the directory for the persons and organisations whose names are closest to a mistyped one."""
    all_names = session.scalars(select(Party.name).where(Party.is_archived.is_(False)).order_by(Party.id))
    names = find_similar_names(text, all_names)

    choices: list[ParticipantSuggestion] = []
    for name in names:
        for choice in search_participants(session, name, limit):
            if choice not in choices and (choice.name in names or choice.organisation_name in names):
                choices.append(choice)
    return tuple(replace(choice, is_near=True) for choice in choices[:limit])


def _select_member_organisations(*columns: Any) -> Select[Any]:
    return (
        select(*columns)
        .join(Membership, Membership.party_id == Party.id)
        .where(Party.kind == PartyKind.ORGANISATION, Party.is_archived.is_(False), Membership.state == State.ACTIVE)
    )


def _search_contactless_organisations(session: Session, text: str, limit: int) -> tuple[ParticipantSuggestion, ...]:
    has_people = select(Contact.id).where(Contact.organisation_id == Party.id, Contact.until.is_(None)).exists()
    query = _select_member_organisations(*_NAME_COLUMNS).where(~has_people)
    for word in parse_search_terms(text):
        query = query.where(Party.folded_name.contains(word, autoescape=True))
    return _load_organisation_choices(session, query.order_by(Party.folded_name, Party.id).limit(limit))


def _load_organisation_choices(session: Session, query: Select[Any]) -> tuple[ParticipantSuggestion, ...]:
    return tuple(
        ParticipantSuggestion(
            person_id=None, name=row.name, organisation_id=row.id, organisation_name="", email=row.email
        )
        for row in session.execute(query)
    )


def _search_persons(session: Session, text: str, limit: int) -> tuple[ParticipantSuggestion, ...]:
    query = _select_persons().limit(limit)
    for word in parse_search_terms(text):
        query = query.where(
            or_(
                Party.folded_name.contains(word, autoescape=True),
                _ORGANISATION.folded_name.contains(word, autoescape=True),
            )
        )
    return _load_person_choices(session, query)


def _select_persons() -> Select[Any]:
    columns: list[Any] = [
        Party.id,
        Party.name,
        Contact.organisation_id,
        _ORGANISATION.name.label("organisation_name"),
        Contact.email,
        Party.email.label("own_email"),
    ]
    return (
        select(*columns)
        .outerjoin(Contact, and_(Contact.person_id == Party.id, Contact.until.is_(None)))
        .outerjoin(_ORGANISATION, _ORGANISATION.id == Contact.organisation_id)
        .where(Party.kind == PartyKind.PERSON, Party.is_archived.is_(False))
        .order_by(Party.folded_name, Party.id, Contact.id)
    )


def _load_person_choices(session: Session, query: Select[Any]) -> tuple[ParticipantSuggestion, ...]:
    return tuple(
        ParticipantSuggestion(
            person_id=row.id,
            name=row.name,
            organisation_id=row.organisation_id,
            organisation_name=row.organisation_name or "",
            email=row.email or row.own_email,
        )
        for row in session.execute(query)
    )
