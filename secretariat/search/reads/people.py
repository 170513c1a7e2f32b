"""Members, their contacts and the guests of events, with all that somebody may know them by."""

from __future__ import annotations

from collections import defaultdict
from collections.abc import Iterator
from datetime import date, datetime
from typing import Any
from zoneinfo import ZoneInfo

from sqlalchemy import select
from sqlalchemy.orm import Session

from secretariat.association.reads import time_zone
from secretariat.base.formats import day_month
from secretariat.base.i18n import _, pgettext
from secretariat.base.text import fold, town_key
from secretariat.directory.places import OneEvent, OneMember
from secretariat.events.records import Event, Registration
from secretariat.events.rules import RegistrationState
from secretariat.members.reads import present_memberships
from secretariat.members.records import CompetenceDomain, Contact, Membership, Party, PartyDomain, PartyMerge, PartyName
from secretariat.members.rules import ENDED, State
from secretariat.search.rows import Passage, Source
from secretariat.search.rules import Group, Standing


def joined(*parts: str | None) -> str:
    """The parts of a second line."""
    return " · ".join(filter(None, parts))


def parties(session: Session, _now: datetime, today: date) -> Iterator[Passage]:
    """Each member, then each contact of one, in the order of names; those of a record that was merged into another
    lead to that one."""
    party = Party.__table__.c
    columns = select(
        party.id,
        party.name,
        party.short_name,
        party.city,
        party.postcode,
        party.siret,
        party.ridet,
        party.email,
        party.phone,
        party.mobile,
        party.is_archived,
    )
    known = {row.id: row for row in session.execute(columns.order_by(party.sort_key, party.id))}
    ranks = {id_: rank for rank, id_ in enumerate(known)}
    names: defaultdict[int, list[str]] = defaultdict(list)
    for party_id, name in session.execute(select(PartyName.party_id, PartyName.name).order_by(PartyName.id)):
        names[party_id].append(name)
    numbers: defaultdict[int, list[str]] = defaultdict(list)
    merged = select(PartyMerge.kept_id, Membership.number).where(Membership.party_id == PartyMerge.absorbed_id)
    for party_id, number in session.execute(merged):
        numbers[party_id].append(number)
    absorbed: defaultdict[int, list[Any]] = defaultdict(list)  # it still rings from the numbers that were not kept
    for party_id, absorbed_id in session.execute(select(PartyMerge.kept_id, PartyMerge.absorbed_id)):
        absorbed[party_id] += filter(None, [known.get(absorbed_id)])
    domains: defaultdict[int, list[str]] = defaultdict(list)
    for party_id, name in session.execute(select(PartyDomain.party_id, CompetenceDomain.name).join(CompetenceDomain)):
        domains[party_id].append(name)
    members: dict[int, tuple[str, Standing]] = {}
    held = session.execute(present_memberships(Membership.party_id, Membership.number, Membership.state)).all()
    towns = {city: town_key(fold(city)) for city in {row.city for row in known.values()}}
    about = _("member number")
    for party_id, number, state in sorted(held, key=lambda each: ranks[each[0]]):
        row = known[party_id]
        standing = Standing.PUT_AWAY if row.is_archived else Standing.FORMER if state in ENDED else Standing.PRESENT
        said = _("No. {number}", number=number) if number else ""
        members[party_id] = said, standing
        is_now = _("Record put away") if row.is_archived else "" if state is State.ACTIVE else _(state.label)
        detail = joined(said, row.city, is_now)
        rows = (row, *absorbed.get(party_id, ()))
        codes = (number, *numbers.get(party_id, ()), *(code for each in rows for code in (each.siret, each.ridet)))
        phones = dict(phone for each in rows for phone in _phones(each))
        emails = "".join(f" {each.email}" for each in rows[1:] if each.email)
        yield Passage(
            Group.PEOPLE,
            OneMember(party_id),
            Source(row.name, detail),
            row.name,
            detail=detail,
            names=tuple(names.get(party_id, ())),
            codes=tuple(dict.fromkeys(filter(None, codes))),
            text=joined(*sorted(domains.get(party_id, ()))),
            facts=f"{row.short_name} {towns[row.city]} {row.postcode}{emails}",
            about=about,
            phones=tuple(phones.items()),
            email=row.email,
            standing=standing,
        )
    contact = Contact.__table__.c
    ties = select(
        contact.organisation_id,
        contact.person_id,
        contact.function,
        contact.email,
        contact.phone,
        contact.since,
        contact.until,
    )
    for firm_id, person_id, function, email, phone, since, until in sorted(
        session.execute(ties), key=lambda each: (ranks[each[1]], ranks[each[0]])
    ):
        if firm_id not in members:
            continue
        row, firm, (number, standing) = known[person_id], known[firm_id], members[firm_id]
        has_left = until is not None and until < today
        is_coming = since is not None and since > today
        when = _("former contact") if has_left else until and _("until {day}", day=day_month(until, today))
        when = _("from {day} on", day=day_month(since, today)) if is_coming else when
        detail = joined(function, firm.name, when)
        yield Passage(
            Group.PEOPLE,
            OneMember(firm_id, person_id),
            Source(row.name, joined(detail, number)),
            row.name,
            detail=detail,
            names=tuple(names.get(person_id, ())),
            facts=f"{function} {row.email if email else ''}",
            about=f"{firm.name} {towns[firm.city]} contact",
            phones=_phones(row, phone),
            email=email or row.email,
            standing=max(standing, Standing.FORMER) if has_left or is_coming else standing,
        )


def _phones(row: Any, at_work: str = "") -> tuple[tuple[str, str], ...]:
    found: dict[str, str] = {}
    for number in (row.mobile, at_work, row.phone):
        if number:
            is_mobile = number == row.mobile or number.startswith(("+336", "+337"))
            found[number] = pgettext("phone", "mobile") if is_mobile else pgettext("phone", "landline")
    return tuple(found.items())


def guests(session: Session, _now: datetime, _today: date) -> Iterator[Passage]:
    """Who is known only from the list of an event, at the latest one."""
    zone = ZoneInfo(time_zone(session))
    query = (
        select(
            Registration.name,
            Registration.organisation_name,
            Registration.email,
            Event.id,
            Event.title,
            Event.starts_at,
            Registration.id,
        )
        .join(Event, Event.id == Registration.event_id)
        .where(Registration.person_id.is_(None), Registration.state != RegistrationState.CANCELLED)
        .order_by(Event.starts_at, Registration.id)
    )
    latest = {row[:3]: row for row in session.execute(query)}
    for name, firm, email, event_id, title, starts_at, id_ in latest.values():
        detail = joined(firm, _("on the list of “{title}”", title=title))
        yield Passage(
            Group.PEOPLE,
            OneEvent(event_id, id_),
            Source(name, detail),
            name,
            detail=detail,
            about=firm,
            email=email,
            day=starts_at.astimezone(zone).date(),
            standing=Standing.FORMER,
        )
