"""Define the read-only data of volunteer hours."""

from __future__ import annotations

from dataclasses import dataclass
from datetime import date
from decimal import Decimal

from secretariat.features.association.rules import MembershipPeriod
from secretariat.features.association.rules.financial_years import FinancialYears
from secretariat.features.volunteering.rules import VolunteerRate


@dataclass(frozen=True, slots=True, kw_only=True)
class HoursRow:
    """Describe one entry of volunteer time for a committee, an event or a task.

    ``worth`` is its value at the ``rate`` of its date; both are None if no rate is known.
    """

    id: int
    version: int
    given_on: date
    person_id: int
    person: str
    organisation_id: int | None
    organisation: str
    body_id: int | None
    body: str
    event_id: int | None
    event: str
    task: str
    minutes: int
    search_key: str
    rate: VolunteerRate | None = None
    worth: Decimal | None = None


@dataclass(frozen=True, slots=True, kw_only=True)
class MemberVolunteerTotal:
    """Hold a year's volunteer minutes for one member: the organisation represented, otherwise the person."""

    party_id: int
    name: str
    sort_key: str
    minutes: int


@dataclass(frozen=True, slots=True, kw_only=True)
class AnnualVolunteerHours:
    """Hold the entries of a season or financial year (latest first), the totals per member and all known rates."""

    period: MembershipPeriod
    financial_years: FinancialYears
    currency: str
    entries: tuple[HoursRow, ...]
    sums: tuple[MemberVolunteerTotal, ...]
    rates: tuple[VolunteerRate, ...]


@dataclass(frozen=True, slots=True, kw_only=True)
class VolunteerOccasion:
    """Describe a meeting or event whose attendance can be recorded as volunteer hours.

    ``people`` holds ``(person id, organisation id)`` pairs. ``minutes`` is per person, 0 if unknown.
    """

    key: str
    title: str
    on: date
    body_id: int | None
    event_id: int | None
    minutes: int
    people: tuple[tuple[int, int | None], ...]

    @property
    def total_minutes(self) -> int:
        return self.minutes * len(self.people)
