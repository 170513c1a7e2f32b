"""Reading members, their contacts, categories and tags."""

from __future__ import annotations

from collections import defaultdict
from collections.abc import Iterable, Iterator, Sequence
from dataclasses import fields
from datetime import date
from typing import Any

from sqlalchemy import BigInteger, Select, bindparam, cast, func, select
from sqlalchemy.orm import Session

from secretariat.association.rules.codes import member_numbers
from secretariat.base.errors import NotFound
from secretariat.base.fields import made_from
from secretariat.base.i18n import N_
from secretariat.base.text import bare_folded, fold, sort_name
from secretariat.members.records import (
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
from secretariat.members.rows import (
    AddressRow,
    CategoryRow,
    CollegeRow,
    ConsentRow,
    ContactRow,
    DomainRow,
    HeadcountRow,
    MemberDetail,
    MembershipRow,
    SimilarRow,
    StateRow,
)
from secretariat.members.rules import Role, State
from secretariat.members.rules.facts import PERSON_FACTS
from secretariat.store.statements import alias

_SIMILAR_FROM = 88
_SIMILAR_ELSEWHERE_FROM = 95
_COUNT_LENGTH = 9
_ROLE_ORDER = {role: rank for rank, role in enumerate(Role)}


def categories(session: Session) -> tuple[CategoryRow, ...]:
    """Every category in its order."""
    used = func.count(Membership.id)
    query = (
        select(Category, used)
        .join(Membership, Membership.category_id == Category.id, isouter=True)
        .group_by(Category.id)
        .order_by(Category.position, Category.id)
    )
    names = [each.name for each in fields(CategoryRow) if each.name != "used_count"]
    return tuple(
        CategoryRow(**{name: getattr(row, name) for name in names}, used_count=count)
        for row, count in session.execute(query)
    )


def colleges(session: Session) -> tuple[CollegeRow, ...]:
    """Every college in its order."""
    query = (
        select(College, func.count(Membership.id))
        .join(Membership, Membership.college_id == College.id, isouter=True)
        .group_by(College.id)
        .order_by(College.position, College.id)
    )
    return tuple(made_from(CollegeRow, row, used_count=count) for row, count in session.execute(query))


def domains(session: Session) -> tuple[DomainRow, ...]:
    """Every domain of competence in alphabetical order."""
    query = (
        select(CompetenceDomain.id, CompetenceDomain.name, func.count(PartyDomain.id))
        .join(PartyDomain, PartyDomain.domain_id == CompetenceDomain.id, isouter=True)
        .group_by(CompetenceDomain.id, CompetenceDomain.name, CompetenceDomain.folded_name)
        .order_by(CompetenceDomain.folded_name)
    )
    return tuple(DomainRow(id=id_, name=name, used_count=count) for id_, name, count in session.execute(query))


def absorbed() -> Select[Any]:
    """A SELECT of the ids of the records that another has absorbed: no list and no search shows them."""
    return select(PartyMerge.__table__.c.absorbed_id).correlate(None)


def survivor(session: Session, party_id: int) -> int:
    """The record that an id leads to: the one that absorbed it, else itself."""
    return session.scalar(select(PartyMerge.kept_id).where(PartyMerge.absorbed_id == party_id)) or party_id


_ABSORBED = select(PartyMerge.__table__.c.id).where(PartyMerge.__table__.c.absorbed_id == bindparam("id"))


def is_absorbed(session: Session, party_ids: Iterable[int]) -> bool:
    """Whether another record absorbed one of these few; quick enough to be asked before each e-mail."""
    return any(session.connection().execute(_ABSORBED, {"id": each}).first() for each in party_ids)


def with_absorbed(session: Session, party_id: int) -> list[int]:
    """A party and the records that it absorbed, which the meetings that were held go on naming."""
    return [party_id, *session.scalars(select(PartyMerge.absorbed_id).where(PartyMerge.kept_id == party_id))]


def former_numbers(session: Session) -> dict[str, str]:
    """The number that each number of an absorbed record leads to: cards and lists go on bearing it."""
    kept = alias(Membership, "kept")
    query = select(Membership.number, kept.number).select_from(PartyMerge).order_by(kept.id)
    query = query.join(Membership, Membership.party_id == PartyMerge.absorbed_id)
    return dict(session.execute(query.join(kept, kept.party_id == PartyMerge.kept_id)).all())


def former_names(session: Session, party_id: int | None = None) -> dict[int, tuple[str, ...]]:
    """What parties were called before, or one of them, by id, the oldest name first."""
    query = select(PartyName.party_id, PartyName.name).order_by(PartyName.id)
    found: dict[int, tuple[str, ...]] = {}
    for id_, name in session.execute(query if party_id is None else query.where(PartyName.party_id == party_id)):
        found[id_] = (*found.get(id_, ()), name)
    return found


def present_memberships(*columns: Any) -> Select[Any]:
    """The latest membership of each party, those absorbed apart: a SELECT of the columns asked for, to be refined."""
    # Plain columns keep a SELECT of plain columns out of the mapper, at half the time for long lists.
    table = Membership.__table__.c
    latest = select(func.max(table.id)).group_by(table.party_id).having(table.party_id.not_in(absorbed()))
    return select(*columns).where(table.id.in_(latest))


def joined(on: date, *columns: Any) -> Select[Any]:
    """Those who had joined by a day and are not put away."""
    return (
        present_memberships(*columns)
        .join(Party, Party.id == Membership.party_id)
        .where(Party.is_archived.is_(False), Membership.joined_on.is_(None) | (Membership.joined_on <= on))
    )


def member_count(session: Session, on: date) -> int:
    """How many have an active membership, not put away."""
    return session.scalar(joined(on, func.count(Membership.id)).where(Membership.state == State.ACTIVE)) or 0


def member(session: Session, party_id: int, on: date) -> MemberDetail:
    """Everything of one member; roles as they are on a day. Raises ``NotFound``."""
    parent = alias(Party, "parent")
    found = session.execute(
        select(Party, parent.name).join(parent, parent.id == Party.parent_id, isouter=True).where(Party.id == party_id)
    ).first()
    if found is None:
        raise NotFound(N_("This record no longer exists: it was deleted elsewhere."))
    party, parent_name = found
    values = {each.name: getattr(party, each.name) for each in fields(MemberDetail) if hasattr(party, each.name)}
    tags = (
        select(CompetenceDomain.name)
        .join(PartyDomain, PartyDomain.domain_id == CompetenceDomain.id)
        .where(PartyDomain.party_id == party_id)
        .order_by(CompetenceDomain.folded_name)
    )
    return MemberDetail(
        **values,
        parent=parent_name or "",
        memberships=memberships(session, party_id),
        contacts=contacts(session, on, organisation_ids=[party_id]),
        represents=contacts(session, on, person_ids=[party_id]),
        addresses=_rows(session, PartyAddress, AddressRow, party_id, PartyAddress.kind),
        headcounts=_rows(session, Headcount, HeadcountRow, party_id, Headcount.counted_on.desc()),
        domains=tuple(session.scalars(tags)),
        former_names=former_names(session, party_id).get(party_id, ()),
        consents=_rows(session, Consent, ConsentRow, party_id, Consent.given_on.desc()),
    )


def contact_numbered(session: Session, party_id: int, number: str) -> Any | None:
    """The present contact of a member whose card bears this number, ``0042-02``; nothing for the member's own."""
    if len(member_numbers(number)) == 1 or party_numbered(session, number) is not None:
        return None
    ranked = ranked_contacts(session, party_id)
    return next((each for rank, each in ranked if rank == int(number[-2:]) and each.until is None), None)


def party_numbered(session: Session, *numbers: str) -> int | None:
    """Who has the first of these member numbers that somebody has, the latest membership first; zeros in front may be
    left out."""
    for number in numbers:
        has_number = Membership.number == number
        if number.strip("0").isdecimal():
            has_number = func.ltrim(Membership.number, "0") == number.lstrip("0")
        query = select(Membership.party_id).where(has_number).order_by(Membership.number == number, Membership.id)
        found = session.scalars(query).all()
        if found:
            return survivor(session, found[-1])
    return None


def latest_numbers(session: Session) -> Sequence[str]:
    """The member numbers given last: the next one is written like them."""
    return session.scalars(select(Membership.number).order_by(Membership.id.desc()).limit(50)).all()


def following_number(session: Session, counted: int, supplied: Iterable[str] = ()) -> int:
    """The next member number: after the last one ``counted``, those that members have and those ``supplied`` now.

    Numbers from outside never move the counter, so that undoing an import gives them back; long ones, such as those
    of a federation, are no count.
    """
    number = Membership.number
    is_count = (number != "") & (func.length(number) <= _COUNT_LENGTH) & (func.ltrim(number, "0123456789") == "")
    held = session.scalar(select(func.max(cast(number, BigInteger))).where(is_count)) or 0
    given = (int(each) for each in supplied if each.isdecimal() and len(each) <= _COUNT_LENGTH)
    return max(counted if counted < 10**_COUNT_LENGTH else 1, held + 1, max(given, default=0) + 1)


def memberships(session: Session, party_id: int) -> tuple[MembershipRow, ...]:
    """The periods of a party with their states, latest first."""
    states: dict[int, list[StateRow]] = defaultdict(list)
    for row in session.scalars(
        select(MembershipState)
        .join(Membership, Membership.id == MembershipState.membership_id)
        .where(Membership.party_id == party_id)
        .order_by(MembershipState.since.desc(), MembershipState.id.desc())
    ):
        states[row.membership_id].append(made_from(StateRow, row))
    query = (
        select(Membership, Category.name, College.name)
        .join(Category, Category.id == Membership.category_id)
        .join(College, College.id == Membership.college_id, isouter=True)
        .where(Membership.party_id == party_id)
        .order_by(Membership.id.desc())
    )
    return tuple(
        made_from(MembershipRow, row, category=category, college=college or "", states=tuple(states[row.id]))
        for row, category, college in session.execute(query)
    )


def contacts(
    session: Session,
    on: date,
    *,
    organisation_ids: Sequence[int] | None = None,
    person_ids: Sequence[int] | None = None,
) -> tuple[ContactRow, ...]:
    """Contacts of organisations, or of persons, with the roles they hold on a day; the representative first.

    At most 30 000 ids; none of the two means everybody.
    """
    person = alias(Party, "person")
    query = select(Contact, person).join(person, person.id == Contact.person_id)
    held = select(ContactRole.contact_id, ContactRole.role).where(
        ContactRole.until.is_(None) | (ContactRole.until >= on),
        ContactRole.since.is_(None) | (ContactRole.since <= on),
    )
    if organisation_ids is not None:
        query = query.where(Contact.organisation_id.in_(organisation_ids))
        held = held.join(Contact, Contact.id == ContactRole.contact_id).where(
            Contact.organisation_id.in_(organisation_ids)
        )
    if person_ids is not None:
        query = query.where(Contact.person_id.in_(person_ids))
        held = held.join(Contact, Contact.id == ContactRole.contact_id).where(Contact.person_id.in_(person_ids))
    roles: dict[int, list[Role]] = defaultdict(list)
    for contact_id, role in session.execute(held):
        roles[contact_id].append(role)
    rows = [
        ContactRow(
            id=contact.id,
            version=contact.version,
            organisation_id=contact.organisation_id,
            person_id=contact.person_id,
            name=someone.name,
            function=contact.function,
            **_person_facts(contact, someone),
            roles=tuple(sorted(roles[contact.id], key=_ROLE_ORDER.__getitem__)),
            position=contact.position,
            since=contact.since,
            until=contact.until,
        )
        for contact, someone in session.execute(query)
    ]
    last = len(_ROLE_ORDER)
    rows.sort(
        key=lambda row: (
            row.organisation_id,
            _ROLE_ORDER[row.roles[0]] if row.roles else last,
            row.position,
            row.id,
        )
    )
    return tuple(rows)


def _person_facts(contact: Contact, someone: Party) -> dict[str, Any]:
    """The person; an e-mail or a telephone that is used in the organisation comes before its own."""
    facts: dict[str, Any] = {name: getattr(someone, name) for name in PERSON_FACTS}
    return facts | {name: text for name in ("email", "phone") if (text := getattr(contact, name))}


def ranked_contacts(session: Session, organisation_id: int | None = None) -> Iterator[tuple[int, Any]]:
    """The contacts of every organisation, or of one, past ones too: the rank that their cards carry, which stays when
    others leave, and the contact (``id``, ``organisation_id``, ``person_id``, ``until``, ``name``)."""
    columns = (Contact.id, Contact.organisation_id, Contact.person_id, Contact.until, Party.name)
    query = select(*columns).join(Party, Party.id == Contact.person_id)
    if organisation_id is not None:
        query = query.where(Contact.organisation_id == organisation_id)
    ranks: dict[int, int] = defaultdict(int)
    for contact in session.execute(query.order_by(Contact.organisation_id, Contact.id)):
        ranks[contact.organisation_id] += 1
        yield ranks[contact.organisation_id], contact


def similar(
    session: Session, *, name: str, postcode: str = "", siret: str = "", email: str = "", except_id: int | None = None
) -> tuple[SimilarRow, ...]:
    """Members that may be the one being typed, best first, five at most.

    The same SIRET or e-mail tells; otherwise the folded names must be close, closer still when the postcodes differ.
    """
    from rapidfuzz import fuzz, process

    query = present_memberships(
        Party.id, Membership.number, Party.name, Party.sort_key, Party.postcode, Party.city, Party.siret, Party.email
    ).join(Party, Party.id == Membership.party_id)
    rows = [row for row in session.execute(query) if row.id != except_id]
    found: dict[int, int] = {}
    for index, row in enumerate(rows):
        if (siret and row.siret == siret) or (email and row.email.lower() == email.lower()):
            found[index] = 100
    wanted = _plain(sort_name(name))
    if len(wanted) >= 3:
        together = [bare_folded(row.sort_key) for row in rows]
        for typed, choices, scorer in (
            (wanted, [_plain(row.sort_key) for row in rows], fuzz.token_sort_ratio),
            *((each, together, fuzz.ratio) for each in _turned(wanted)),
        ):
            for _choice, score, index in process.extract(
                typed, choices, scorer=scorer, limit=20, score_cutoff=_SIMILAR_FROM
            ):
                is_near = not postcode or not rows[index].postcode or rows[index].postcode == postcode
                if is_near or score >= _SIMILAR_ELSEWHERE_FROM:
                    found[index] = max(found.get(index, 0), int(score))
    best = sorted(found.items(), key=lambda item: (-item[1], rows[item[0]].name))[:5]
    return tuple(
        SimilarRow(
            party_id=rows[index].id,
            number=rows[index].number,
            name=rows[index].name,
            postcode=rows[index].postcode,
            city=rows[index].city,
            score=score,
        )
        for index, score in best
    )


def _plain(name: str) -> str:
    """A folded name without its punctuation: « Tramontane I.A. » is compared as « tramontane ia »."""
    return " ".join(fold(name).replace(".", "").replace("'", " ").replace("-", " ").split())


def _turned(name: str) -> set[str]:
    """A name without its spaces, from each of its words on: « yannlegoff », « legoffyann », « goffyannle »."""
    parts = name.split()
    return {"".join(parts[at:] + parts[:at]) for at in range(min(len(parts), 5))}


def _rows(session: Session, record: type[Any], kind: type[Any], party_id: int, order: Any) -> tuple[Any, ...]:
    query = select(record).where(record.party_id == party_id).order_by(order)
    names = [each.name for each in fields(kind)]
    return tuple(kind(**{name: getattr(row, name) for name in names}) for row in session.scalars(query))
