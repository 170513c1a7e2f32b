"""Time given without pay, as rows and per member."""

from __future__ import annotations

from collections import Counter
from datetime import date
from itertools import groupby

from sqlalchemy import select
from sqlalchemy.orm import Session

from secretariat.base.fields import made_from
from secretariat.base.text import search_key
from secretariat.bodies.records import Body, HourRate, HoursGiven
from secretariat.bodies.rows import HoursRow, HoursSum, HoursYear
from secretariat.bodies.rules.worth import Rate, rate_on, rates_of, total, worth_of
from secretariat.books.rows import Volunteered
from secretariat.dues.reads.scales import currency_of
from secretariat.events.records import Event
from secretariat.members.records import Party
from secretariat.store.statements import alias


def hours_rows(session: Session, year: int) -> tuple[HoursRow, ...]:
    """The entries of a calendar year, latest first."""
    return hours_between(session, date(year, 1, 1), date(year, 12, 31))


def hours_between(session: Session, first_on: date, last_on: date) -> tuple[HoursRow, ...]:
    """The entries of a period, both days included, latest first, each with its worth."""
    rates, currency = hour_rates(session), currency_of(session)
    person, organisation = alias(Party, "person"), alias(Party, "organisation")
    query = (
        select(HoursGiven, person.name, organisation.name, Body.name, Event.title)
        .join(person, person.id == HoursGiven.person_id)
        .outerjoin(organisation, organisation.id == HoursGiven.organisation_id)
        .outerjoin(Body, Body.id == HoursGiven.body_id)
        .outerjoin(Event, Event.id == HoursGiven.event_id)
        .where(HoursGiven.given_on.between(first_on, last_on))
        .order_by(HoursGiven.given_on.desc(), HoursGiven.id.desc())
    )
    found, so_far, worth = session.execute(query).all(), Counter[Rate | None](), {}
    # Purpose by purpose, as the annex lists them: the cents that rounding moves stay within each.
    for row, *_names in sorted(found, key=lambda each: (each[0].body_id or 0, not each[0].event_id, each[0].id)):
        rate = rate_on(rates, row.given_on)
        worth[row.id] = worth_of(row.minutes, rate, currency, so_far[rate])
        so_far[rate] += row.minutes
    return tuple(
        made_from(
            HoursRow,
            row,
            person=name,
            organisation=member or "",
            body=body or "",
            event=event or "",
            search_key=search_key(name, member or "", body or "", event or "", row.task),
            rate=rate_on(rates, row.given_on),
            worth=worth[row.id],
        )
        for row, name, member, body, event in found
    )


def hours_sums(session: Session, year: int) -> tuple[HoursSum, ...]:
    """Per member, the organisation where the person gave time for one, most first; sums are exact minutes."""
    return hours_year(session, year).sums


def hours_year(session: Session, year: int) -> HoursYear:
    """The entries of a calendar year with their sums by member."""
    entries, sums = hours_rows(session, year), Counter[int]()
    for row in entries:
        sums[row.organisation_id or row.person_id] += row.minutes
    names = select(Party.id, Party.name, Party.sort_key).where(Party.id.in_(sums))
    found = [
        HoursSum(party_id=row.id, name=row.name, sort_key=row.sort_key, minutes=sums[row.id])
        for row in (session.execute(names) if sums else ())
    ]
    found.sort(key=lambda each: (-each.minutes, each.sort_key))
    return HoursYear(
        year=year, currency=currency_of(session).code, entries=entries, sums=tuple(found), rates=hour_rates(session)
    )


def hour_rates(session: Session) -> tuple[Rate, ...]:
    """What an hour is worth from which day on, the earliest first."""
    own = (Rate(row.since, row.amount, is_own=True) for row in session.scalars(select(HourRate)))
    return rates_of(own, currency_of(session))


def volunteered(session: Session, first_on: date, last_on: date) -> tuple[Volunteered, ...]:
    """The time of a period rate by rate, for the accounts."""
    found = []
    for rate, lines in groupby(reversed(hours_between(session, first_on, last_on)), lambda each: each.rate):
        entries = list(lines)
        whole = total(entries)
        found.append(
            Volunteered(
                first_on=entries[0].given_on,
                last_on=entries[-1].given_on,
                minutes=whole.minutes,
                rate=rate.amount if rate else None,
                worth=whole.worth if rate else None,
            )
        )
    return tuple(found)
