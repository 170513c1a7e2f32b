"""Joining members with their dues in a constant number of statements, fast enough for a hundred thousand of them."""

from __future__ import annotations

from collections import Counter, defaultdict
from collections.abc import Iterable, Sequence
from datetime import date
from functools import cache, lru_cache
from typing import Any

from sqlalchemy import null, select, union_all
from sqlalchemy.orm import Session

from secretariat.base.collector import collector_paused
from secretariat.base.i18n import _
from secretariat.base.text import bare_folded, fold, search_key, town_key
from secretariat.directory.rows import OTHER_FACTS, DepartementCount, DirectoryCounts, MemberRow
from secretariat.directory.rules import STATUS_LABELS, status_of
from secretariat.dues.reads import standings
from secretariat.dues.rules import Standing
from secretariat.members.reads import joined, present_memberships
from secretariat.members.reads.reaching import Mailboxes
from secretariat.members.records import (
    Category,
    College,
    CompetenceDomain,
    Contact,
    ContactRole,
    Headcount,
    Membership,
    Party,
    PartyDomain,
    PartyMerge,
    PartyName,
)
from secretariat.members.rules import PartyKind, Role, State
from secretariat.members.rules.extra import extra_text

_BLOCK = 1_000


def member_rows(session: Session, on: date, *, archived: bool = False) -> tuple[MemberRow, ...]:
    """Every member as of a day, by name; those put away only when asked for."""
    with collector_paused():
        return tuple(_member_rows(session, on, archived))


def joined_since(session: Session, party_ids: Iterable[int]) -> dict[int, tuple[date | None, str]]:
    """Since when each of these members is one, and in which category."""
    query = present_memberships(Membership.party_id, Membership.joined_on, Category.name).join(Category)
    found = {party_id: (joined_on, category) for party_id, joined_on, category in session.execute(query)}
    return {party_id: found[party_id] for party_id in party_ids}


def _member_rows(session: Session, on: date, archived: bool) -> list[MemberRow]:
    categories = dict(session.execute(select(Category.id, Category.name)).all())
    colleges = dict(session.execute(select(College.id, College.name)).all())
    counts = latest_headcounts(session, on)
    speakers = representatives(session, on)
    beside, extras = _searched_beside(session, on)
    mailboxes = Mailboxes(session, on)
    tags = domains_of(session)
    standing_of = standings(session, on)
    folded = cache(fold)
    town = cache(lambda city: town_key(fold(city)))
    status = cache(status_of)
    once = lru_cache(_BLOCK * 8, typed=True)(lambda value: value)  # towns, days and codes come again and again
    # Plain columns: mapped attributes would double the time of this statement.
    party, membership = Party.__table__.c, Membership.__table__.c
    status_words = {status: fold(_(label)) for status, label in STATUS_LABELS.items()}
    query = (
        present_memberships(
            party.id,
            party.version,
            party.kind,
            party.name,
            party.folded_name,
            party.sort_key,
            party.short_name,
            party.legal_form,
            party.city,
            party.postcode,
            party.departement,
            party.siret,
            party.ridet,
            party.email,
            party.phone,
            party.mobile,
            party.channel,
            membership.id,
            membership.number,
            membership.state,
            membership.category_id,
            membership.college_id,
            membership.joined_on,
            membership.left_on,
            *(party[name] for name in OTHER_FACTS),
        )
        .join(Party.__table__, party.id == membership.party_id)
        .where(party.is_archived.is_(archived))
        .order_by(party.sort_key, party.id)
    )
    rows: list[MemberRow] = []
    nobody = ("", "")
    no_extra: dict[str, Any] = {}
    no_tags: tuple[tuple[str, ...], str] = ((), "")
    for (
        id_,
        version,
        kind,
        name,
        folded_name,
        sort_key,
        short_name,
        legal_form,
        city,
        postcode,
        departement,
        siret,
        ridet,
        email,
        phone,
        mobile,
        channel,
        membership_id,
        number,
        state,
        category_id,
        college_id,
        joined_on,
        left_on,
        *others,
    ) in session.execute(query).yield_per(_BLOCK):  # all at once, they would leave holes in the memory
        result = standing_of[id_]
        word = status(state, result.standing)
        speaker, folded_speaker = speakers.pop(id_, nobody)
        written_to = (mailboxes.of_person if kind is PartyKind.PERSON else mailboxes.of_organisation)(id_, email)
        mails = email if written_to == email else f"{email}\n{written_to}"
        domains, folded_domains = tags.get(id_, no_tags)
        category = categories[category_id]
        college = colleges[college_id] if college_id is not None else ""
        headcount = counts.get(id_)
        # What search_key gives, for texts of which most are folded already.
        key = bare_folded(
            f"{number}\n{folded_name}\n{folded(short_name)}\n{folded(legal_form)}\n{folded_speaker}\n{town(city)}\n"
            f"{postcode}\n{folded(departement)}\n{status_words[word]}\n{folded(category)}\n{folded(college)}\n"
            f"{siret}\n{ridet}\n{mails.lower()}\n{_dialled(phone)}\n{_dialled(mobile)}\n{folded_domains}\n"
            f"{'' if headcount is None else headcount}\n{joined_on or ''}\n{beside.pop(id_, '')}"
        )
        rows.append(
            MemberRow(
                id=id_,
                version=version,
                membership_id=membership_id,
                number=number,
                kind=kind,
                name=name,
                sort_key=sort_key,
                short_name=short_name,
                legal_form=once(legal_form),
                representative=speaker,
                city=once(city),
                postcode=once(postcode),
                departement=once(departement),
                headcount=headcount,
                state=state,
                standing=result.standing,
                status=word,
                called=result.called,
                paid=result.paid,
                balance=result.balance,
                category_id=category_id,
                category=category,
                college_id=college_id,
                college=college,
                siret=siret,
                ridet=ridet,
                email=written_to,
                phone=phone,
                domains=domains,
                joined_on=once(joined_on),
                left_on=left_on,
                channel=channel,
                others=tuple(map(once, others)),
                extra=extras.get(id_, no_extra),
                search_key=key,
            )
        )
    return rows


def latest_headcounts(session: Session, on: date, party_ids: Sequence[int] | None = None) -> dict[int, int]:
    """The latest headcount known on a day, by party."""
    table = Headcount.__table__.c
    query = (
        select(table.party_id, table["count"]).where(table.counted_on <= on).order_by(table.party_id, table.counted_on)
    )
    if party_ids is not None:
        query = query.where(table.party_id.in_(party_ids))
    return dict(session.execute(query).all())


def representatives(session: Session, on: date) -> dict[int, tuple[str, str]]:
    """The representative on a day and its folded name, by organisation."""
    contact, role, person = Contact.__table__.c, ContactRole.__table__.c, Party.__table__.c
    query = (
        select(contact.organisation_id, person.name, person.folded_name)
        .join(ContactRole.__table__, role.contact_id == contact.id)
        .join(Party.__table__, person.id == contact.person_id)
        .where(
            role.role == Role.REPRESENTATIVE,
            role.since.is_(None) | (role.since <= on),
            role.until.is_(None) | (role.until >= on),
        )
        .order_by(role.id)
    )
    return {id_: (name, folded) for id_, name, folded in session.execute(query).yield_per(_BLOCK)}


def domains_of(session: Session) -> dict[int, tuple[tuple[str, ...], str]]:
    """The domains of each party in alphabetical order, and their folded text."""
    names = {
        id_: (name, folded)
        for id_, name, folded in session.execute(
            select(CompetenceDomain.id, CompetenceDomain.name, CompetenceDomain.folded_name)
        )
    }
    rank = {id_: place for place, id_ in enumerate(sorted(names, key=lambda id_: names[id_][1]))}
    found: dict[int, list[int]] = defaultdict(list)
    tag = PartyDomain.__table__.c
    for party_id, domain_id in session.execute(select(tag.party_id, tag.domain_id)).yield_per(_BLOCK):
        found[party_id].append(domain_id)

    @cache
    def written(ids: tuple[int, ...]) -> tuple[tuple[str, ...], str]:
        return tuple(names[id_][0] for id_ in ids), " ".join(names[id_][1] for id_ in ids)

    return {party_id: written(tuple(sorted(ids, key=rank.__getitem__))) for party_id, ids in found.items()}


def counts(session: Session, on: date) -> DirectoryCounts:
    """The key figures of a day, as the association publishes them."""
    found = session.execute(joined(on, Party.id, Party.departement, Membership.state)).all()
    active = [(id_, departement) for id_, departement, state in found if state is State.ACTIVE]
    headcounts = latest_headcounts(session, on)
    standing_of = standings(session, on)
    by_standing = Counter(standing_of[id_].standing for id_, _departement in active)
    return DirectoryCounts(
        members=len(active),
        jobs_represented=sum(headcounts.get(id_, 0) for id_, _departement in active),
        counted=sum(id_ in headcounts for id_, _departement in active),
        up_to_date=sum(count for standing, count in by_standing.items() if standing.is_up_to_date),
        late=by_standing[Standing.LATE],
        candidates=sum(state is State.CANDIDATE for _id, _departement, state in found),
        standings=dict(by_standing),
        departements=_by_departement(active, headcounts),
    )


def _by_departement(active: Iterable[tuple[int, str]], headcounts: dict[int, int]) -> tuple[DepartementCount, ...]:
    members: Counter[str] = Counter()
    jobs: Counter[str] = Counter()
    for id_, departement in active:
        if departement:
            members[departement] += 1
            jobs[departement] += headcounts.get(id_, 0)
    return tuple(DepartementCount(code=code, members=members[code], jobs=jobs[code]) for code in sorted(members))


def _searched_beside(session: Session, on: date) -> tuple[dict[int, str], dict[int, dict[str, Any]]]:
    """What finds a member although no column shows it: whoever may call from there, the notes, former names and
    numbers, what is kept beside the columns; and the latter by itself."""
    contact, person = Contact.__table__.c, Party.__table__.c
    callers = (
        select(
            contact.organisation_id,
            person.folded_name,
            person.email,
            person.phone,
            person.mobile,
            contact.email,
            contact.phone,
        )
        .join(Party.__table__, person.id == contact.person_id)
        .where(contact.until.is_(None) | (contact.until >= on))
    )
    found: dict[int, str] = {}
    extras: dict[int, dict[str, Any]] = {}
    for id_, name, email, phone, mobile, email_there, phone_there in session.execute(callers).yield_per(_BLOCK):
        ways = {email.lower(): None, email_there.lower(): None} | {
            _dialled(number): None for number in (phone, mobile, phone_there) if number
        }
        found[id_] = "\n".join((found.get(id_, ""), name, *ways))
    noted = select(person.id, person.notes, person.extra).where((person.notes != "") | (person.extra != {}))
    names = select(PartyName.party_id, PartyName.name, null())
    numbers = select(PartyMerge.kept_id, Membership.number, null()).where(Membership.party_id == PartyMerge.absorbed_id)
    for id_, text, extra in session.execute(union_all(noted, names, numbers)).yield_per(_BLOCK):
        found[id_] = f"{found.get(id_, '')}\n{search_key(text, *map(extra_text, (extra or {}).values()))}"
        if extra:
            extras[id_] = extra
    return found, extras


def _dialled(phone: str) -> str:
    """A telephone as it may be typed in a search: 0549000000 too for +33549000000."""
    return f"{phone}\n0{phone[3:]}" if phone.startswith("+33") else phone
