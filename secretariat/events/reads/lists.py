"""Reads what a list that comes in is compared with: the directory, and the event as it stands."""

from __future__ import annotations

from collections import defaultdict
from collections.abc import Mapping, Sequence
from dataclasses import replace
from datetime import date, datetime, timedelta
from decimal import Decimal
from itertools import accumulate
from zoneinfo import ZoneInfo

from sqlalchemy import and_, func, select
from sqlalchemy.orm import Session

from secretariat.base.money import currency
from secretariat.base.text import bare
from secretariat.events import reads
from secretariat.events.commands.tickets import TakeList
from secretariat.events.reads.tickets import footings, prices_of
from secretariat.events.records import Event, Registration
from secretariat.events.rows import RegistrationRow
from secretariat.events.rules import RegistrationState, gives_places
from secretariat.events.rules.lists.columns import held_in
from secretariat.events.rules.lists.known import Directory, Firm, Person
from secretariat.events.rules.lists.lines import ListLine
from secretariat.events.rules.lists.recognising import By, Recognised, Sort, Who, recognise
from secretariat.events.rules.lists.steps import Ground, Seat
from secretariat.events.rules.lists.tables import lines_of_table
from secretariat.events.rules.lists.texts import lines_of_text, table_of, with_ids
from secretariat.events.rules.tickets import ZERO, Footing, Prices, by_hand, paid_of
from secretariat.members.reads import former_names
from secretariat.members.records import Contact, Party
from secretariat.members.rules import Gender, PartyKind, gender_of

_YEAR = timedelta(days=365)


def directory(session: Session) -> Directory:
    """Everybody who is not put away, with the organisations that they speak for now."""
    kept = Party.is_archived.is_(False)
    named = select(Party.id, Party.name, Party.short_name, Party.email).where(kept)
    named, former = named.where(Party.kind == PartyKind.ORGANISATION), former_names(session)
    firms = {row.id: Firm(*row)._replace(former_names=former.get(row.id, ())) for row in session.execute(named)}
    query = (
        select(Party.id, Party.name, Party.email, Party.civility)
        .add_columns(Contact.organisation_id, Contact.function, Contact.email)
        .outerjoin(Contact, and_(Contact.person_id == Party.id, Contact.until.is_(None)))
        .where(kept, Party.kind == PartyKind.PERSON)
        .order_by(Party.id, Contact.id)
    )
    people = []
    for id_, name, own, civility, firm_id, function, email in session.execute(query):
        firm, emails = firms.get(firm_id), tuple(filter(None, (email, own)))
        person = Person(id_, name, emails=emails, is_feminine=gender_of(civility) is Gender.WOMAN)
        if firm is not None:
            person = person._replace(organisation_id=firm.id, organisation_name=firm.name, function=function)
        people.append(person)
    return Directory(people, firms.values())


def ground(session: Session, event: Event, command: TakeList, now: datetime) -> Ground:
    """The people of a list, looked for, beside the event as it stands. Raises ``WrongList``."""
    known, prices = directory(session), prices_of(session, event)
    found = recognise(_lines(session, event, prices, command, known), known)
    seats = [_seat(row) for row in reads.registration_rows(session, event.id)]
    read = Ground(
        lines=found,
        seats=seats,
        prices=prices,
        capacity=event.capacity,
        is_over=now >= event.ends_at,
        today=now.astimezone(ZoneInfo(event.time_zone)).date(),
        gives_places=gives_places(event.state, event.starts_at, now),
    )
    asked: defaultdict[date, set[int | None]] = defaultdict(set)
    for each in found:
        for who in each.choices:
            asked[read.day(each.line)] |= {who.person_id, who.organisation_id}
    stood: dict[tuple[int | None, date], Footing] = {
        (id_, day): footing
        for day, ids in asked.items()
        for id_, footing in footings(session, ids, day, prices).items()
    }
    came = (
        select(Registration.person_id, func.count())
        .join(Event)
        .where(Registration.state == RegistrationState.PRESENT, Event.starts_at >= now - _YEAR)
        .where(Registration.person_id.is_not(None))
        .group_by(Registration.person_id)
    )
    visits: dict[int | None, int] = dict(session.execute(came).all())
    return replace(read, lines=[_likeliest_first(each, visits) for each in found], footings=stood, visits=visits)


def taken_elsewhere(session: Session, event_id: int, found: Ground) -> str:
    """The title of another event where a ticket of a list that is new here stands under the same name; else ""."""
    here = {seat.ticket for seat in found.seats} | {""}
    new = {(each.line.ticket, bare(each.line.name)) for each in found.lines if each.line.ticket not in here}
    held = select(Registration.ticket, Registration.folded_name, Event.title).join(Event)
    held = held.where(Event.id != event_id, Registration.ticket != "")
    rows = session.execute(held.where(Registration.state != RegistrationState.CANCELLED)).all() if new else ()
    return next((title for ticket, name, title in rows if (ticket, name) in new), "")


def _likeliest_first(found: Recognised, visits: Mapping[int | None, int]) -> Recognised:
    if found.by is not By.NAMESAKES:
        return found
    return found._replace(choices=tuple(sorted(found.choices, key=lambda who: -visits.get(who.person_id, 0))))


def _lines(session: Session, event: Event, prices: Prices, command: TakeList, known: Directory) -> Sequence[ListLine]:
    money, file, text = currency(reads.zone_and_currency(session)[1]), command.file, command.text
    lines = lines_of_table(file.table, file.held, event.title, prices, money) if file else []
    if (cells := table_of(text)) is None:
        return lines + lines_of_text(text, known)
    ends = [0, *accumulate(len(line) + 1 for line in text.split("\n"))]
    copied = lines_of_table(cells, held_in(cells)[0], event.title, prices, money)
    return lines + with_ids([replace(each, span=(ends[each.number - 1], ends[each.number] - 1)) for each in copied])


def _seat(row: RegistrationRow) -> Seat:
    by_ticket: dict[str, Decimal] = {}
    for each in row.moneys:
        if each.ticket:
            by_ticket[each.ticket] = by_ticket.get(each.ticket, ZERO) + each.amount
    who = Who(
        Sort.KNOWN if row.person_id else Sort.GUEST,
        row.name,
        row.person_id,
        row.organisation_id,
        row.organisation_name,
        is_feminine=row.is_feminine,
    )
    return Seat(
        key=row.id,
        id=row.id,
        who=who,
        email=row.email,
        state=row.state,
        price=row.price,
        paid=row.paid,
        at_bank=row.paid - paid_of([each for each in row.moneys if not (each.is_at_bank and each.is_online)]),
        by_ticket=by_ticket,
        ticket=row.ticket,
        tariff=row.tariff,
        options=dict(row.options),
        note=row.note,
        channel=row.channel,
        registered_on=row.registered_at.date(),
        by_hand=by_hand(row.moneys),
        refunds=tuple(-each.amount for each in row.moneys if each.amount < ZERO),
    )
