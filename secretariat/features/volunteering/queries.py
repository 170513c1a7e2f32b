"""Query volunteer hours, their value, and those that attendance at meetings and events suggests (NET-53)."""

from __future__ import annotations

from collections import Counter, defaultdict
from collections.abc import Iterable, Iterator, Mapping, Sequence
from dataclasses import replace
from datetime import date, datetime, time, timedelta
from decimal import Decimal
from itertools import groupby
from zoneinfo import ZoneInfo

from sqlalchemy import select
from sqlalchemy.orm import Session

from secretariat.core.date_parsing import compute_end_datetime
from secretariat.core.money import Currency
from secretariat.core.text_normalization import search_key
from secretariat.db.statement_cache import alias
from secretariat.features.association.queries import (
    load_currency,
    load_financial_years,
    load_time_zone,
    load_year_starting_in,
)
from secretariat.features.association.rules import ASSEMBLIES, MembershipPeriod
from secretariat.features.closing.rows import VolunteerPeriodRow
from secretariat.features.committees.models import Committee
from secretariat.features.committees.queries.mandates import load_mandate_rows
from secretariat.features.committees.rows import MandateRow
from secretariat.features.committees.rules import CommitteeKind, MandateFunction
from secretariat.features.events.models import Event, Registration
from secretariat.features.events.rules.events import NOT_COUNTED, RegistrationState
from secretariat.features.meetings.models.meetings import Attendance, Meeting
from secretariat.features.meetings.rules.states import AttendanceStatus, MeetingState
from secretariat.features.members.models import Party, PartyMerge
from secretariat.features.volunteering.models import HourRate, VolunteerHours
from secretariat.features.volunteering.rows import (
    AnnualVolunteerHours,
    HoursRow,
    MemberVolunteerTotal,
    VolunteerOccasion,
)
from secretariat.features.volunteering.rules import (
    VolunteerRate,
    build_rate_history,
    compute_time_value,
    find_rate_on,
    round_to_quarter_hour,
    sum_volunteer_hours,
)

_MAX_DURATION = timedelta(hours=12)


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
    for entry in sorted(entries, key=lambda entry: (entry.body_id or 0, not entry.event_id, entry.id)):
        rate = find_rate_on(rates, entry.given_on)
        values[entry.id] = compute_time_value(entry.minutes, rate, currency, minutes_by_rate[rate])
        minutes_by_rate[rate] += entry.minutes
    return values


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


def load_unrecorded_occasions(
    session: Session, year: int, now: datetime, durations: Mapping[int, timedelta]
) -> tuple[VolunteerOccasion, ...]:
    """Load the meetings and events of the season that starts in ``year`` whose hours are not recorded, earliest first.

    Hours count for attendees of committee meetings and committee events, and for leaders at club events; not for
    assemblies or guests. People who already have an entry are skipped, and so is an occasion already recorded from its
    attendance. ``durations`` gives the actual length by meeting id; the default is the planned length.
    """
    period = load_year_starting_in(session, year)
    query = select(VolunteerHours).where(VolunteerHours.given_on.between(period.starts_on, period.ends_on))
    entries_by_occasion = defaultdict(list)
    for entry in session.scalars(query):
        entries_by_occasion[entry.event_id or (entry.body_id, entry.given_on)].append(entry)

    mandates = defaultdict(list)
    for mandate in load_mandate_rows(session, period.ends_on):
        mandates[mandate.body_id, mandate.person_id].append(mandate)

    unrecorded = []
    for occasion in (
        *_iter_meeting_occasions(session, period, mandates, durations),
        *_iter_event_occasions(session, period, now, mandates),
    ):
        entries = entries_by_occasion[occasion.event_id or (occasion.body_id, occasion.on)]
        recorded_ids = {entry.person_id for entry in entries}
        people = tuple(
            (person_id, member_id) for person_id, member_id in occasion.people if person_id not in recorded_ids
        )
        if people and not any(entry.is_from_presence for entry in entries):
            unrecorded.append(replace(occasion, people=people))
    return tuple(sorted(unrecorded, key=lambda occasion: (occasion.on, occasion.key)))


def _filter_in_office(mandates: list[MandateRow], on: date) -> list[MandateRow]:
    return [mandate for mandate in mandates if mandate.is_in_office(on)]


def _to_rounded_minutes(length: timedelta) -> int:
    """Round a duration to minutes; return 0 beyond 12 hours, since nights are not volunteer time."""
    return round_to_quarter_hour(length // timedelta(minutes=1)) if timedelta() < length <= _MAX_DURATION else 0


def _iter_meeting_occasions(
    session: Session,
    period: MembershipPeriod,
    mandates: dict[tuple[int, int], list[MandateRow]],
    durations: Mapping[int, timedelta],
) -> Iterator[VolunteerOccasion]:
    merged_into = {merge.absorbed_id: merge.kept_id for merge in session.scalars(select(PartyMerge))}
    query = (
        select(Meeting, Attendance.party_id)
        .join(Attendance, Attendance.meeting_id == Meeting.id)
        .where(
            Meeting.held_on.between(period.starts_on, period.ends_on),
            Meeting.kind.not_in(ASSEMBLIES),
            Meeting.state == MeetingState.CLOSED,
            Attendance.party_id.is_not(None),
            Attendance.presence.in_((AttendanceStatus.PRESENT, AttendanceStatus.REMOTE)),
        )
        .order_by(Attendance.id)
    )

    attendees: dict[Meeting, list[int]] = defaultdict(list)
    for meeting, person_id in session.execute(query):
        assert person_id is not None
        while person_id in merged_into:
            person_id = merged_into[person_id]
        attendees[meeting].append(person_id)

    for meeting, people in attendees.items():
        on = meeting.held_on
        planned = timedelta()
        if meeting.starts and meeting.ends:
            planned = compute_end_datetime(on, meeting.starts, meeting.ends) - datetime.combine(on, meeting.starts)

        mandates_by_person = {
            attendee_id: _filter_in_office(mandates[meeting.body_id, attendee_id], on) for attendee_id in people
        }
        yield VolunteerOccasion(
            key=f"meeting:{meeting.id}",
            title=meeting.title,
            on=on,
            body_id=meeting.body_id,
            event_id=None,
            minutes=_to_rounded_minutes(durations.get(meeting.id, planned)),
            people=tuple(
                (attendee_id, held[0].organisation_id if held else None)
                for attendee_id, held in mandates_by_person.items()
            ),
        )


def _iter_event_occasions(
    session: Session, period: MembershipPeriod, now: datetime, mandates: dict[tuple[int, int], list[MandateRow]]
) -> Iterator[VolunteerOccasion]:
    zone = ZoneInfo(load_time_zone(session))
    first = datetime.combine(period.starts_on, time(), zone)
    after = datetime.combine(period.ends_on + timedelta(days=1), time(), zone)
    query = (
        select(Event, Committee.kind, Registration.person_id, Registration.organisation_id)
        .join(Committee, Committee.id == Event.body_id)
        .join(Registration, Registration.event_id == Event.id)
        .where(
            Event.starts_at >= first,
            Event.starts_at < after,
            Event.ends_at <= now,
            Event.state.not_in(NOT_COUNTED),
            Registration.state == RegistrationState.PRESENT,
            Registration.person_id.is_not(None),
        )
        .order_by(Registration.id)
    )

    attendees: dict[Event, dict[int, int | None]] = defaultdict(dict)
    for event, kind, person_id, organisation_id in session.execute(query):
        assert event.body_id is not None
        assert person_id is not None
        held = _filter_in_office(mandates[event.body_id, person_id], event.starts_at.astimezone(zone).date())
        if kind is not CommitteeKind.CLUB or any(mandate.function is MandateFunction.LEADER for mandate in held):
            attendees[event][person_id] = organisation_id

    for event, people in attendees.items():
        yield VolunteerOccasion(
            key=f"event:{event.id}",
            title=event.title,
            on=event.starts_at.astimezone(zone).date(),
            body_id=event.body_id,
            event_id=event.id,
            minutes=_to_rounded_minutes(event.ends_at - event.starts_at),
            people=tuple(people.items()),
        )
