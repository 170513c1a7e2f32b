"""Query members, their contacts, categories and domains of competence."""

from __future__ import annotations

from collections import defaultdict
from collections.abc import Iterable, Iterator, Sequence
from dataclasses import fields
from datetime import date
from typing import Any

from sqlalchemy import BigInteger, Select, bindparam, cast, func, select
from sqlalchemy.orm import Session

from secretariat.core.errors import NotFoundError
from secretariat.core.field_copying import copy_fields
from secretariat.core.i18n import N_
from secretariat.core.signed_qr_codes import list_candidate_member_numbers
from secretariat.core.text_normalization import name_key_from_normalized, normalize, sort_name
from secretariat.db.statement_cache import alias
from secretariat.features.members.models import (
    Category,
    College,
    CompetenceDomain,
    Consent,
    Contact,
    ContactRole,
    Headcount,
    Membership,
    MembershipState,
    Party,
    PartyAddress,
    PartyDomain,
    PartyMerge,
    PartyName,
)
from secretariat.features.members.queries.dues_options import (
    load_current_discounts,
    load_taken_activities,
)
from secretariat.features.members.queries.households import load_guardian, load_housemates, load_wards
from secretariat.features.members.rows import (
    AddressRow,
    CategoryRow,
    CollegeRow,
    ConsentRow,
    ContactRow,
    CurrentMembershipRow,
    DomainRow,
    MemberDetail,
    MemberHeadcountRow,
    MembershipRow,
    SimilarRow,
    StateRow,
)
from secretariat.features.members.rules.age import is_adult
from secretariat.features.members.rules.field_definitions import PERSON_FACTS
from secretariat.features.members.rules.members import ContactRoleKind, PartyKind, State

_MIN_SIMILARITY = 88
_MIN_SIMILARITY_OTHER_POSTCODE = 95
_EXACT_MATCH_SCORE = 100
_MIN_COMPARED_NAME_LENGTH = 3
_MAX_SIMILAR_MEMBERS = 5
_MAX_ROTATIONS = 5
_MAX_SEQUENTIAL_DIGITS = 9
_ROLE_ORDER = {role: rank for rank, role in enumerate(ContactRoleKind)}


def load_categories(session: Session) -> tuple[CategoryRow, ...]:
    """Load all member categories in display order, with their membership counts."""
    used = func.count(Membership.id)
    query = (
        select(Category, used)
        .join(Membership, Membership.category_id == Category.id, isouter=True)
        .group_by(Category.id)
        .order_by(Category.position, Category.id)
    )
    return tuple(
        CategoryRow(
            id=row.id,
            version=row.version,
            name=row.name,
            position=row.position,
            is_voting=row.is_voting,
            is_honorary=row.is_honorary,
            votes=row.votes,
            is_per_household=row.is_per_household,
            used_count=count,
        )
        for row, count in session.execute(query)
    )


def load_colleges(session: Session) -> tuple[CollegeRow, ...]:
    """Load all colleges in display order, with their membership counts."""
    query = (
        select(College, func.count(Membership.id))
        .join(Membership, Membership.college_id == College.id, isouter=True)
        .group_by(College.id)
        .order_by(College.position, College.id)
    )
    return tuple(
        CollegeRow(
            id=row.id, version=row.version, name=row.name, position=row.position, weight=row.weight, used_count=count
        )
        for row, count in session.execute(query)
    )


def load_domains(session: Session) -> tuple[DomainRow, ...]:
    """Load all domains of competence in alphabetical order, with their usage counts."""
    query = (
        select(CompetenceDomain.id, CompetenceDomain.name, func.count(PartyDomain.id))
        .join(PartyDomain, PartyDomain.domain_id == CompetenceDomain.id, isouter=True)
        .group_by(CompetenceDomain.id, CompetenceDomain.name, CompetenceDomain.folded_name)
        .order_by(CompetenceDomain.folded_name)
    )
    return tuple(DomainRow(id=id_, name=name, used_count=count) for id_, name, count in session.execute(query))


def select_absorbed_ids() -> Select[Any]:
    """Build a SELECT of the ids of parties merged into another one, which lists and searches hide."""
    return select(PartyMerge.__table__.c.absorbed_id).correlate(None)


def resolve_merged_party_id(session: Session, party_id: int) -> int:
    """Return the id of the party into which this one was merged, or else its own id."""
    return session.scalar(select(PartyMerge.kept_id).where(PartyMerge.absorbed_id == party_id)) or party_id


_ABSORBED = select(PartyMerge.__table__.c.id).where(PartyMerge.__table__.c.absorbed_id == bindparam("id"))


def is_absorbed(session: Session, party_ids: Iterable[int]) -> bool:
    """Return whether any of a few parties was merged into another. Fast enough to call before each e-mail."""
    return any(session.connection().execute(_ABSORBED, {"id": party_id}).first() for party_id in party_ids)


def load_ids_with_absorbed(session: Session, party_id: int) -> list[int]:
    """Return a party's id and the ids of the parties merged into it, which past meetings still reference."""
    return [party_id, *session.scalars(select(PartyMerge.absorbed_id).where(PartyMerge.kept_id == party_id))]


def load_former_numbers(session: Session) -> dict[str, str]:
    """Map the member number of each merged party to the surviving party's number.

    Cards and imported lists still carry the old numbers.
    """
    kept = alias(Membership, "kept")
    query = select(Membership.number, kept.number).select_from(PartyMerge).order_by(kept.id)
    query = query.join(Membership, Membership.party_id == PartyMerge.absorbed_id)
    return dict(session.execute(query.join(kept, kept.party_id == PartyMerge.kept_id)).all())


def load_former_names(session: Session, party_id: int | None = None) -> dict[int, tuple[str, ...]]:
    """Load the former names of all parties, or of one, by party id and oldest first."""
    query = select(PartyName.party_id, PartyName.name).order_by(PartyName.id)
    if party_id is not None:
        query = query.where(PartyName.party_id == party_id)

    names: dict[int, tuple[str, ...]] = {}
    for id_, name in session.execute(query):
        names[id_] = (*names.get(id_, ()), name)
    return names


def select_current_memberships(*columns: Any) -> Select[Any]:
    """Build a SELECT of the given columns over each party's latest membership, without merged parties."""
    # Table columns keep the SELECT out of the ORM mapper, which halves the time for long lists.
    table = Membership.__table__.c
    latest = select(func.max(table.id)).group_by(table.party_id).having(table.party_id.not_in(select_absorbed_ids()))
    # "+ 0" keeps the list out of index searches: in a join, SQLite would try all its ids for each row.
    return select(*columns).where((table.id + 0).in_(latest))


def select_joined_members(on: date, *columns: Any) -> Select[Any]:
    """Build a SELECT of the given columns over the unarchived members who had joined by a date."""
    return (
        select_current_memberships(*columns)
        .join(Party, Party.id == Membership.party_id)
        .where(Party.is_archived.is_(False), Membership.joined_on.is_(None) | (Membership.joined_on <= on))
    )


def load_current_memberships(session: Session) -> tuple[CurrentMembershipRow, ...]:
    """Load the latest membership of each unarchived member, sorted by name."""
    query = (
        select_current_memberships(Membership.party_id, Membership.number, Membership.state, Membership.joined_on)
        .join(Party, Party.id == Membership.party_id)
        .where(Party.is_archived.is_(False))
        .order_by(Party.sort_key, Party.id)
    )
    return tuple(CurrentMembershipRow(**row._asdict()) for row in session.execute(query))


def load_active_member_ids(session: Session) -> tuple[int, ...]:
    """Load the party ids of the active, unarchived members, sorted by name."""
    active = select(Membership.party_id).where(Membership.state == State.ACTIVE)
    query = select(Party.id).where(Party.id.in_(active), Party.is_archived.is_(False))
    return tuple(session.scalars(query.order_by(Party.sort_key, Party.id)))


def count_active_members(session: Session, on: date) -> int:
    """Count the active, unarchived members who had joined by a date."""
    query = select_joined_members(on, func.count(Membership.id)).where(Membership.state == State.ACTIVE)
    return session.scalar(query) or 0


def load_member_detail(session: Session, party_id: int, on: date) -> MemberDetail:
    """Load a member's full record, with contact roles as of a date. Raises ``NotFoundError`` if it is gone."""
    parent = alias(Party, "parent")
    row = session.execute(
        select(Party, parent.name).join(parent, parent.id == Party.parent_id, isouter=True).where(Party.id == party_id)
    ).first()
    if row is None:
        raise NotFoundError(N_("This record no longer exists: it was deleted elsewhere."))

    party, parent_name = row
    values = {field.name: getattr(party, field.name) for field in fields(MemberDetail) if hasattr(party, field.name)}
    domain_names = (
        select(CompetenceDomain.name)
        .join(PartyDomain, PartyDomain.domain_id == CompetenceDomain.id)
        .where(PartyDomain.party_id == party_id)
        .order_by(CompetenceDomain.folded_name)
    )
    is_person = party.kind is PartyKind.PERSON
    activities = load_taken_activities(session, party_id).get(party_id, {})

    return MemberDetail(
        **values,
        parent=parent_name or "",
        memberships=load_memberships(session, party_id),
        contacts=load_contacts(session, on, organisation_ids=[party_id]),
        represents=load_contacts(session, on, person_ids=[party_id]),
        addresses=_load_child_rows(session, PartyAddress, AddressRow, party_id, PartyAddress.kind),
        headcounts=_load_child_rows(session, Headcount, MemberHeadcountRow, party_id, Headcount.counted_on.desc()),
        domains=tuple(session.scalars(domain_names)),
        former_names=load_former_names(session, party_id).get(party_id, ()),
        consents=_load_child_rows(session, Consent, ConsentRow, party_id, Consent.given_on.desc()),
        household=load_housemates(session, party_id, on) if is_person else (),
        guardian=load_guardian(session, party_id, on) if is_person and not is_adult(party.born_on, on) else None,
        wards=load_wards(session, party_id, on) if is_person else (),
        activity_ids=tuple(activities),
        activities=tuple(activities.values()),
        discount=load_current_discounts(session, on, party_id).get(party_id),
    )


def find_contact_by_card_number(session: Session, party_id: int, number: str) -> Any | None:
    """Return the member's current contact with a card number such as ``0042-02``.

    Return None for the member's own number or if no contact matches.
    """
    if len(list_candidate_member_numbers(number)) == 1 or find_party_by_number(session, number) is not None:
        return None

    card_rank = int(number[-2:])
    for rank, contact in iter_ranked_contacts(session, party_id):
        if rank == card_rank and contact.until is None:
            return contact
    return None


def find_party_by_number(session: Session, *numbers: str) -> int | None:
    """Return the party id for the first of these member numbers that is in use, or None.

    Leading zeros are optional. An exact match wins, then the latest membership; merges are followed.
    """
    for number in numbers:
        has_number = Membership.number == number
        if number.strip("0").isdecimal():
            has_number = func.ltrim(Membership.number, "0") == number.lstrip("0")
        query = select(Membership.party_id).where(has_number).order_by(Membership.number == number, Membership.id)
        party_ids = session.scalars(query).all()
        if party_ids:
            return resolve_merged_party_id(session, party_ids[-1])
    return None


def load_latest_numbers(session: Session) -> Sequence[str]:
    """Load the last 50 member numbers assigned, whose zero padding the next number copies."""
    return session.scalars(select(Membership.number).order_by(Membership.id.desc()).limit(50)).all()


def compute_next_member_number(session: Session, counter_value: int, supplied: Iterable[str] = ()) -> int:
    """Return the next member number: at least ``counter_value``, and above all stored and ``supplied`` ones.

    Imported numbers never advance the counter, so that undoing an import frees them. Long numbers, such as a
    federation's, are ignored.
    """
    number = Membership.number
    is_sequential = (
        (number != "") & (func.length(number) <= _MAX_SEQUENTIAL_DIGITS) & (func.ltrim(number, "0123456789") == "")
    )
    highest = session.scalar(select(func.max(cast(number, BigInteger))).where(is_sequential)) or 0

    supplied_numbers = (int(text) for text in supplied if text.isdecimal() and len(text) <= _MAX_SEQUENTIAL_DIGITS)
    return max(
        counter_value if counter_value < 10**_MAX_SEQUENTIAL_DIGITS else 1,
        highest + 1,
        max(supplied_numbers, default=0) + 1,
    )


def load_memberships(session: Session, party_id: int) -> tuple[MembershipRow, ...]:
    """Load a party's membership periods with their state history, latest first."""
    history = (
        select(MembershipState)
        .join(Membership, Membership.id == MembershipState.membership_id)
        .where(Membership.party_id == party_id)
        .order_by(MembershipState.since.desc(), MembershipState.id.desc())
    )
    states: dict[int, list[StateRow]] = defaultdict(list)
    for row in session.scalars(history):
        states[row.membership_id].append(copy_fields(StateRow, row))

    query = (
        select(Membership, Category.name, College.name)
        .join(Category, Category.id == Membership.category_id)
        .join(College, College.id == Membership.college_id, isouter=True)
        .where(Membership.party_id == party_id)
        .order_by(Membership.id.desc())
    )
    return tuple(
        copy_fields(MembershipRow, row, category=category, college=college or "", states=tuple(states[row.id]))
        for row, category, college in session.execute(query)
    )


def load_contacts(
    session: Session,
    on: date,
    *,
    organisation_ids: Sequence[int] | None = None,
    person_ids: Sequence[int] | None = None,
) -> tuple[ContactRow, ...]:
    """Load the contacts of organisations, or of persons, with their roles on a date, representative first.

    Pass at most 30 000 ids. Without either filter, all contacts are loaded.
    """
    person = alias(Party, "person")
    query = select(Contact, person).join(person, person.id == Contact.person_id)
    role_query = select(ContactRole.contact_id, ContactRole.role).where(
        ContactRole.until.is_(None) | (ContactRole.until >= on),
        ContactRole.since.is_(None) | (ContactRole.since <= on),
    )

    if organisation_ids is not None:
        query = query.where(Contact.organisation_id.in_(organisation_ids))
        role_query = role_query.join(Contact, Contact.id == ContactRole.contact_id).where(
            Contact.organisation_id.in_(organisation_ids)
        )
    if person_ids is not None:
        query = query.where(Contact.person_id.in_(person_ids))
        role_query = role_query.join(Contact, Contact.id == ContactRole.contact_id).where(
            Contact.person_id.in_(person_ids)
        )

    roles: dict[int, list[ContactRoleKind]] = defaultdict(list)
    for contact_id, role in session.execute(role_query):
        roles[contact_id].append(role)

    rows = [
        ContactRow(
            id=contact.id,
            version=contact.version,
            organisation_id=contact.organisation_id,
            person_id=contact.person_id,
            name=party.name,
            function=contact.function,
            **_merge_person_fields(contact, party),
            roles=tuple(sorted(roles[contact.id], key=_ROLE_ORDER.__getitem__)),
            position=contact.position,
            since=contact.since,
            until=contact.until,
        )
        for contact, party in session.execute(query)
    ]
    return tuple(sorted(rows, key=_get_contact_sort_key))


def _get_contact_sort_key(row: ContactRow) -> tuple[int, ...]:
    role_rank = _ROLE_ORDER[row.roles[0]] if row.roles else len(_ROLE_ORDER)
    return row.organisation_id, role_rank, row.position, row.id


def _merge_person_fields(contact: Contact, party: Party) -> dict[str, Any]:
    """Return a person's fields, preferring the e-mail and phone used in the organisation."""
    facts: dict[str, Any] = {name: getattr(party, name) for name in PERSON_FACTS}
    facts["email"] = contact.email or party.email
    facts["phone"] = contact.phone or party.phone
    return facts


def iter_ranked_contacts(session: Session, organisation_id: int | None = None) -> Iterator[tuple[int, Any]]:
    """Yield ``(rank, contact)`` for the current and past contacts of all organisations, or of one.

    The rank is printed on cards and does not change when others leave. A contact has ``id``, ``organisation_id``,
    ``person_id``, ``until`` and ``name``.
    """
    columns = (Contact.id, Contact.organisation_id, Contact.person_id, Contact.until, Party.name)
    query = select(*columns).join(Party, Party.id == Contact.person_id)
    if organisation_id is not None:
        query = query.where(Contact.organisation_id == organisation_id)

    ranks: dict[int, int] = defaultdict(int)
    for contact in session.execute(query.order_by(Contact.organisation_id, Contact.id)):
        ranks[contact.organisation_id] += 1
        yield ranks[contact.organisation_id], contact


def find_similar_members(
    session: Session, *, name: str, postcode: str = "", siret: str = "", email: str = "", except_id: int | None = None
) -> tuple[SimilarRow, ...]:
    """Return up to five existing members that may duplicate the one being entered, best match first.

    An equal SIRET or e-mail is a match. Otherwise the normalized names must be close, and closer still if the postcodes
    differ.
    """
    query = select_current_memberships(
        Party.id, Membership.number, Party.name, Party.sort_key, Party.postcode, Party.city, Party.siret, Party.email
    ).join(Party, Party.id == Membership.party_id)
    rows = [row for row in session.execute(query) if row.id != except_id]

    scores: dict[int, int] = {}  # by index in ``rows``
    for index, row in enumerate(rows):
        if (siret and row.siret == siret) or (email and row.email.lower() == email.lower()):
            scores[index] = _EXACT_MATCH_SCORE

    for index, score in _iter_close_names(name, [row.sort_key for row in rows]):
        is_near = not postcode or not rows[index].postcode or rows[index].postcode == postcode
        if is_near or score >= _MIN_SIMILARITY_OTHER_POSTCODE:
            scores[index] = max(scores.get(index, 0), int(score))

    best_indexes = sorted(scores, key=lambda index: (-scores[index], rows[index].name))[:_MAX_SIMILAR_MEMBERS]
    return tuple(
        SimilarRow(
            party_id=rows[index].id,
            number=rows[index].number,
            name=rows[index].name,
            postcode=rows[index].postcode,
            city=rows[index].city,
            score=scores[index],
        )
        for index in best_indexes
    )


def _iter_close_names(name: str, sort_keys: Sequence[str]) -> Iterator[tuple[int, float]]:
    """Yield (index, similarity out of 100) for the sort keys that resemble a name. An index may come several times."""
    from rapidfuzz import fuzz, process

    wanted = _strip_punctuation(sort_name(name))
    if len(wanted) < _MIN_COMPARED_NAME_LENGTH:
        return

    # Compare the words in any order, then without their spaces, so that « Le Goff » finds « Legoff ».
    searches = [(wanted, [_strip_punctuation(key) for key in sort_keys], fuzz.token_sort_ratio)]
    name_keys = [name_key_from_normalized(key) for key in sort_keys]
    searches += [(rotation, name_keys, fuzz.ratio) for rotation in _rotate_words(wanted)]

    for typed, choices, scorer in searches:
        matches = process.extract(typed, choices, scorer=scorer, limit=20, score_cutoff=_MIN_SIMILARITY)
        for _choice, score, index in matches:
            yield index, score


def _strip_punctuation(name: str) -> str:
    """Normalize a name and remove its punctuation: « Tramontane I.A. » becomes « tramontane ia »."""
    return " ".join(normalize(name).replace(".", "").replace("'", " ").replace("-", " ").split())


def _rotate_words(name: str) -> set[str]:
    """Return the word rotations of a name, without spaces: « yannlegoff », « legoffyann », « goffyannle »."""
    parts = name.split()
    return {"".join(parts[index:] + parts[:index]) for index in range(min(len(parts), _MAX_ROTATIONS))}


def _load_child_rows(
    session: Session, record: type[Any], kind: type[Any], party_id: int, order: Any
) -> tuple[Any, ...]:
    query = select(record).where(record.party_id == party_id).order_by(order)
    names = [field.name for field in fields(kind)]
    return tuple(kind(**{name: getattr(row, name) for name in names}) for row in session.scalars(query))
