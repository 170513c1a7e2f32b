"""The search over everything: members, persons, events and meetings by a few words."""

from __future__ import annotations

from dataclasses import replace
from typing import Any
from zoneinfo import ZoneInfo

from sqlalchemy import ColumnElement, and_, func, or_, select
from sqlalchemy.orm import Session

from secretariat.association.reads import time_zone
from secretariat.base.formats import short_date
from secretariat.base.i18n import _
from secretariat.base.near import near_names
from secretariat.base.text import bare_folded, fold, search_key, search_words, town_key
from secretariat.directory.places import MeetingStep, OneEvent, OneMeeting, OneMember
from secretariat.directory.rows import Found, SearchRow
from secretariat.events.records import Event
from secretariat.meetings.records import Meeting
from secretariat.meetings.writing.reads.written import passage, writings
from secretariat.members.reads import former_names, present_memberships
from secretariat.members.records import Contact, Membership, Party
from secretariat.members.rules import PartyKind
from secretariat.store.statements import alias

EACH = 8


def search(session: Session, text: str) -> tuple[SearchRow, ...]:
    """What holds every word of the text, eight of each sort at most; nothing for an empty text.

    A member is also found by number, SIRET, telephone, e-mail or city, a person by telephone or
    e-mail, a meeting by every word written for it. Where nothing is found, the members and persons whose name is near.
    """
    wanted = search_words(text)
    if not wanted:
        return ()
    found = (
        *_members(session, wanted),
        *_persons(session, wanted),
        *_events(session, wanted),
        *_meetings(session, wanted),
        *_written(session, wanted),
    )
    return found or _near(session, text)


def _near(session: Session, text: str) -> tuple[SearchRow, ...]:
    names = near_names(text, session.scalars(select(Party.name).where(Party.is_archived.is_(False)).order_by(Party.id)))
    found = (row for name in names for find in (_members, _persons) for row in find(session, search_words(name)))
    return tuple(replace(row, is_near=True) for row in dict.fromkeys(found) if row.title in names)


def _holds(column: Any, word: str) -> ColumnElement[bool]:
    held: ColumnElement[bool] = column.contains(word, autoescape=True)
    return held


def _calls(wanted: tuple[str, ...], *columns: Any) -> list[ColumnElement[bool]]:
    """Whether one of these telephones (« +33549000000 ») is the one typed, by its last figures at least."""
    digits = "".join(wanted).lstrip("0")
    return [_holds(column, digits) for column in columns] if digits.isdecimal() and len(digits) >= 6 else []


def _members(session: Session, wanted: tuple[str, ...]) -> list[SearchRow]:
    digits = "".join(wanted)
    towns = [(town, bare_folded(town_key(fold(town)))) for town in session.scalars(select(Party.city).distinct())]
    former = [(id_, search_key(*names)) for id_, names in former_names(session).items()]
    number = func.ltrim(func.replace(func.lower(Membership.number), "-", ""), "0")
    by_words = and_(
        *(
            or_(
                _holds(Party.folded_name, word),
                _holds(Party.email, word),
                number == word.lstrip("0"),
                Party.city.in_([town for town, known in towns if word in known]),
                Party.id.in_([id_ for id_, known in former if word in known]),
            )
            for word in wanted
        )
    )
    query = (
        present_memberships(Party.id, Party.name, Party.city, Membership.number)
        .join(Party, Party.id == Membership.party_id)
        .where(
            or_(by_words, Party.siret == digits, Party.ridet == digits, *_calls(wanted, Party.phone, Party.mobile)),
            Party.is_archived.is_(False),
        )
        .order_by(Party.sort_key, Party.id)
        .limit(EACH)
    )
    return [
        SearchRow(
            found=Found.MEMBER,
            place=OneMember(id_),
            title=name,
            subtitle=" · ".join(part for part in (_("No. {number}", number=number), city) if part),
        )
        for id_, name, city, number in session.execute(query)
    ]


def _persons(session: Session, wanted: tuple[str, ...]) -> list[SearchRow]:
    organisation = alias(Party, "organisation")
    by_words = and_(*(or_(_holds(Party.folded_name, word), _holds(Party.email, word)) for word in wanted))
    query = (
        select(Party.id, Party.name, organisation.id, organisation.name, Contact.function)
        .join(Contact, Contact.person_id == Party.id)
        .join(organisation, organisation.id == Contact.organisation_id)
        .where(
            Party.kind == PartyKind.PERSON,
            Contact.until.is_(None),
            or_(by_words, *_calls(wanted, Party.phone, Party.mobile, Contact.phone)),
        )
        .order_by(Party.sort_key, Party.id, organisation.sort_key)
        .limit(EACH)
    )
    return [
        SearchRow(
            found=Found.PERSON,
            place=OneMember(member_id),
            title=name,
            subtitle=" · ".join(part for part in (function, company) if part),
        )
        for id_, name, member_id, company, function in session.execute(query)
    ]


def _events(session: Session, wanted: tuple[str, ...]) -> list[SearchRow]:
    zone = ZoneInfo(time_zone(session))
    query = select(Event.id, Event.title, Event.starts_at, Event.place).order_by(Event.starts_at.desc(), Event.id)
    return [
        SearchRow(
            found=Found.EVENT,
            place=OneEvent(id_),
            title=title,
            subtitle=" · ".join(part for part in (short_date(starts_at.astimezone(zone).date()), place) if part),
        )
        for id_, title, starts_at, place in session.execute(query)
        if _all_in(wanted, title, place)
    ][:EACH]


def _meetings(session: Session, wanted: tuple[str, ...]) -> list[SearchRow]:
    query = select(Meeting.id, Meeting.title, Meeting.held_on, Meeting.reference, Meeting.city).order_by(
        Meeting.held_on.desc(), Meeting.id
    )
    return [
        SearchRow(
            found=Found.MEETING,
            place=OneMeeting(id_),
            title=title,
            subtitle=f"{short_date(held_on)} · {reference}",
        )
        for id_, title, held_on, reference, city in session.execute(query)
        if _all_in(wanted, title, reference, city)
    ][:EACH]


def _written(session: Session, wanted: tuple[str, ...]) -> list[SearchRow]:
    """Decisions and votes, then the other texts, each sentence once; one of nothing but the words typed comes first."""
    if sum(map(len, wanted)) < 3:
        return []
    found: dict[Found, dict[str, SearchRow]] = {Found.DECISION: {}, Found.PASSAGE: {}}
    for each in writings(session):
        kind = Found.DECISION if each.decision_id or each.outcome else Found.PASSAGE
        if (said := passage(wanted, each.text)) and said not in found[kind]:
            step = MeetingStep.DECISIONS if each.decision_id else MeetingStep.MINUTES
            place = OneMeeting(each.meeting_id, step, each.decision_id)
            subtitle = " · ".join(filter(None, (each.outcome, short_date(each.held_on), each.reference)))
            found[kind][said] = SearchRow(found=kind, place=place, title=said, subtitle=subtitle)
    return [
        row
        for rows in found.values()
        for row in sorted(rows.values(), key=lambda row: search_words(row.title) != wanted)[:EACH]
    ]


def _all_in(wanted: tuple[str, ...], *texts: str) -> bool:
    held = search_key(*texts)
    return all(word in held for word in wanted)
