"""Query volunteer hours, their value and their totals per member."""

from __future__ import annotations

from collections import Counter
from datetime import date
from itertools import groupby

from sqlalchemy import select
from sqlalchemy.orm import Session

from secretariat.core.field_copying_and_validation import copy_fields
from secretariat.core.text_normalization import search_key
from secretariat.db.statement_cache import alias
from secretariat.features.accounting.rows import VolunteerPeriodRow
from secretariat.features.committees.models import Committee, HourRate, VolunteerHours
from secretariat.features.committees.rows import AnnualVolunteerHours, HoursRow, MemberVolunteerTotal
from secretariat.features.committees.rules.volunteer_valuation import (
    VolunteerRate,
    build_rate_history,
    compute_time_value,
    find_rate_on,
    sum_volunteer_hours,
)
from secretariat.features.dues.queries.scales import load_currency
from secretariat.features.events.models import Event
from secretariat.features.members.models import Party


def load_hours_rows(session: Session, year: int) -> tuple[HoursRow, ...]:
    """Load the volunteer hours entries of a calendar year, latest first."""
    return load_hours_between(session, date(year, 1, 1), date(year, 12, 31))


def load_hours_between(session: Session, first_on: date, last_on: date) -> tuple[HoursRow, ...]:
    """Load the volunteer hours entries between two inclusive dates with their value, latest first."""
    rates, currency = load_hourly_rates(session), load_currency(session)
    person, organisation = alias(Party, "person"), alias(Party, "organisation")
    query = (
        select(VolunteerHours, person.name, organisation.name, Committee.name, Event.title)
        .join(person, person.id == VolunteerHours.person_id)
        .outerjoin(organisation, organisation.id == VolunteerHours.organisation_id)
        .outerjoin(Committee, Committee.id == VolunteerHours.body_id)
        .outerjoin(Event, Event.id == VolunteerHours.event_id)
        .where(VolunteerHours.given_on.between(first_on, last_on))
        .order_by(VolunteerHours.given_on.desc(), VolunteerHours.id.desc())
    )
    records, minutes_by_rate, worth = session.execute(query).all(), Counter[VolunteerRate | None](), {}
    # Group by purpose, like the annex, so that rounding differences stay within each purpose.
    for row, *_names in sorted(
        records, key=lambda record: (record[0].body_id or 0, not record[0].event_id, record[0].id)
    ):
        rate = find_rate_on(rates, row.given_on)
        worth[row.id] = compute_time_value(row.minutes, rate, currency, minutes_by_rate[rate])
        minutes_by_rate[rate] += row.minutes
    return tuple(
        copy_fields(
            HoursRow,
            row,
            person=name,
            organisation=member or "",
            body=body or "",
            event=event or "",
            search_key=search_key(name, member or "", body or "", event or "", row.task),
            rate=find_rate_on(rates, row.given_on),
            worth=worth[row.id],
        )
        for row, name, member, body, event in records
    )


def load_hours_by_member(session: Session, year: int) -> tuple[MemberVolunteerTotal, ...]:
    """Load a year's volunteer minutes per member, highest first.

    Time given on behalf of an organisation counts for the organisation.
    """
    return load_hours_year(session, year).sums


def load_hours_year(session: Session, year: int) -> AnnualVolunteerHours:
    """Load a calendar year's volunteer hours with the totals per member and the hourly rates."""
    entries, sums = load_hours_rows(session, year), Counter[int]()
    for row in entries:
        sums[row.organisation_id or row.person_id] += row.minutes
    names = select(Party.id, Party.name, Party.sort_key).where(Party.id.in_(sums))
    member_totals = [
        MemberVolunteerTotal(party_id=row.id, name=row.name, sort_key=row.sort_key, minutes=sums[row.id])
        for row in (session.execute(names) if sums else ())
    ]
    member_totals.sort(key=lambda member_total: (-member_total.minutes, member_total.sort_key))
    return AnnualVolunteerHours(
        year=year,
        currency=load_currency(session).code,
        entries=entries,
        sums=tuple(member_totals),
        rates=load_hourly_rates(session),
    )


def load_hourly_rates(session: Session) -> tuple[VolunteerRate, ...]:
    """Load the rates used to value volunteer hours, earliest first."""
    own = (VolunteerRate(row.since, row.amount, is_own=True) for row in session.scalars(select(HourRate)))
    return build_rate_history(own, load_currency(session))


def load_hours_by_rate(session: Session, first_on: date, last_on: date) -> tuple[VolunteerPeriodRow, ...]:
    """Load a period's volunteer time and value for each hourly rate, for the accounts."""
    periods = []
    for rate, lines in groupby(reversed(load_hours_between(session, first_on, last_on)), lambda entry: entry.rate):
        entries = list(lines)
        totals = sum_volunteer_hours(entries)
        periods.append(
            VolunteerPeriodRow(
                first_on=entries[0].given_on,
                last_on=entries[-1].given_on,
                minutes=totals.minutes,
                rate=rate.amount if rate else None,
                worth=totals.worth if rate else None,
            )
        )
    return tuple(periods)
