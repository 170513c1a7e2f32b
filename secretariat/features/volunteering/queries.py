"""Query volunteer hours, their value and the hourly rates."""

from __future__ import annotations

from collections import Counter
from collections.abc import Iterable, Sequence
from datetime import date
from decimal import Decimal
from itertools import groupby

from sqlalchemy import select
from sqlalchemy.orm import Session

from secretariat.core.money import Currency
from secretariat.core.text_normalization import search_key
from secretariat.db.statement_cache import alias
from secretariat.features.association.queries import load_currency, load_financial_years, load_year_starting_in
from secretariat.features.association.rules import MembershipPeriod
from secretariat.features.closing.rows import VolunteerPeriodRow
from secretariat.features.committees.models import Committee
from secretariat.features.events.models import Event
from secretariat.features.members.models import Party
from secretariat.features.volunteering.models import HourRate, VolunteerHours
from secretariat.features.volunteering.rows import AnnualVolunteerHours, HoursRow, MemberVolunteerTotal
from secretariat.features.volunteering.rules import (
    VolunteerRate,
    build_rate_history,
    compute_time_value,
    find_rate_on,
    sum_volunteer_hours,
)


def load_hours_rows(session: Session, year: int) -> tuple[HoursRow, ...]:
    """Load the volunteer hours entries of the season that starts in ``year``, latest first."""
    period = load_year_starting_in(session, year)
    return load_hours_between(session, period.starts_on, period.ends_on)


def load_hours_between(session: Session, first_on: date, last_on: date) -> tuple[HoursRow, ...]:
    """Load the volunteer hours entries between two inclusive dates with their value, latest first."""
    rates = load_hourly_rates(session)
    currency = load_currency(session)
    person = alias(Party, "person")
    organisation = alias(Party, "organisation")
    query = (
        select(VolunteerHours, person.name, organisation.name, Committee.name, Event.title)
        .join(person, person.id == VolunteerHours.person_id)
        .outerjoin(organisation, organisation.id == VolunteerHours.organisation_id)
        .outerjoin(Committee, Committee.id == VolunteerHours.body_id)
        .outerjoin(Event, Event.id == VolunteerHours.event_id)
        .where(VolunteerHours.given_on.between(first_on, last_on))
        .order_by(VolunteerHours.given_on.desc(), VolunteerHours.id.desc())
    )
    records = session.execute(query).all()
    worth = _compute_values([row for row, *_names in records], rates, currency)

    return tuple(
        HoursRow(
            id=row.id,
            version=row.version,
            given_on=row.given_on,
            person_id=row.person_id,
            person=name,
            organisation_id=row.organisation_id,
            organisation=member or "",
            body_id=row.body_id,
            body=body or "",
            event_id=row.event_id,
            event=event or "",
            task=row.task,
            minutes=row.minutes,
            search_key=search_key(name, member or "", body or "", event or "", row.task),
            rate=find_rate_on(rates, row.given_on),
            worth=worth[row.id],
        )
        for row, name, member, body, event in records
    )


def _compute_values(
    entries: Iterable[VolunteerHours], rates: Sequence[VolunteerRate], currency: Currency
) -> dict[int, Decimal | None]:
    """Return the value of each entry by id; None where no rate applies."""
    minutes_by_rate = Counter[VolunteerRate | None]()
    values = {}
    # Group by purpose, like the annex, so that rounding differences stay within each purpose.
    for entry in sorted(entries, key=_rank_by_purpose):
        rate = find_rate_on(rates, entry.given_on)
        values[entry.id] = compute_time_value(entry.minutes, rate, currency, minutes_by_rate[rate])
        minutes_by_rate[rate] += entry.minutes
    return values


def _rank_by_purpose(entry: VolunteerHours) -> tuple[int, bool, int]:
    """Return a sort key: the entries without a committee first, then by committee; in each, those of events first."""
    return entry.body_id or 0, not entry.event_id, entry.id


def load_hours_year(session: Session, year: int) -> AnnualVolunteerHours:
    """Load the hours of the season that starts in ``year``, with the totals per member and the hourly rates."""
    return load_period_hours(session, load_year_starting_in(session, year))


def load_period_hours(session: Session, period: MembershipPeriod) -> AnnualVolunteerHours:
    """Load any period's volunteer hours with the totals per member and the hourly rates."""
    entries = load_hours_between(session, period.starts_on, period.ends_on)
    sums = Counter[int]()
    for row in entries:
        sums[row.organisation_id or row.person_id] += row.minutes

    names = select(Party.id, Party.name, Party.sort_key).where(Party.id.in_(sums))
    member_totals = []
    if sums:
        member_totals = [
            MemberVolunteerTotal(party_id=row.id, name=row.name, sort_key=row.sort_key, minutes=sums[row.id])
            for row in session.execute(names)
        ]
    member_totals.sort(key=lambda member_total: (-member_total.minutes, member_total.sort_key))

    return AnnualVolunteerHours(
        period=period,
        financial_years=load_financial_years(session),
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
