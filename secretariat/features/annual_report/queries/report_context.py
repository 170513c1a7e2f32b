"""Cache what all the figures of a report need: its members, their dates and their areas."""

from __future__ import annotations

from collections.abc import Sequence
from datetime import date, datetime
from functools import cached_property
from operator import attrgetter
from typing import Any

from sqlalchemy import select
from sqlalchemy.orm import Session

from secretariat.core.i18n import _
from secretariat.core.postcode_lookup import departement_name
from secretariat.features.annual_report.models import TypedFigure
from secretariat.features.annual_report.queries.counted_records import MembershipDates, load_membership_dates
from secretariat.features.annual_report.queries.covered_areas import load_covered_departements
from secretariat.features.annual_report.rules import FigureSourceLine, SourceLineKind
from secretariat.features.association.queries import load_enabled_features, load_member_kind
from secretariat.features.ledger.rules.periods import DAY, AccountingPeriod
from secretariat.features.members.models import Party
from secretariat.features.members.queries.consents import load_publication_withdrawals
from secretariat.features.members.queries.former_places import FormerPlace, load_former_places
from secretariat.features.members.queries.membership_history_completeness import load_member_coverage
from secretariat.features.members.queries.season_members import load_common_season, load_members_on, load_season_members
from secretariat.features.members.rules.members import PartyKind, State, is_sole_trader
from secretariat.features.members.season_rows import SeasonMember

# The codes that stand for an area where a party has no département in the territory.
OUTSIDE = "outside"

UNKNOWN = "unknown"

GUESTS = "guests"


class ReportContext:
    """Cache the data shared by all periods of one report."""

    def __init__(self, session: Session, now: datetime, *, counts_managers: bool = False) -> None:
        self.session = session
        self.now = now
        self.counts_managers = counts_managers
        self.features = load_enabled_features(session)
        self.member_kind = load_member_kind(session)
        self.coverage = load_member_coverage(session, now)
        self._first_month = load_common_season(session, now.date()).starts_on.month
        self._records_by_day: dict[date, dict[int, SeasonMember]] = {}
        self._former_places_by_day: dict[date, dict[int, FormerPlace]] = {}
        self._territory_by_day: dict[date, Sequence[str]] = {}
        self._enrolled_by_span: dict[AccountingPeriod, dict[int, SeasonMember] | None] = {}

    @cached_property
    def membership_dates(self) -> dict[int, MembershipDates]:
        """Return the dates of all memberships by id, sorted by member name."""
        return load_membership_dates(self.session)

    @cached_property
    def parties(self) -> dict[int, Any]:
        """Return each party's name, sort key, kind, legal form, and today's town and département, by id."""
        party = Party.__table__.c
        query = select(
            party.id, party.name, party.sort_key, party.kind, party.legal_form, party.city, party.departement
        )
        return {row.id: row for row in self.session.execute(query)}

    @cached_property
    def unpublished_ids(self) -> set[int]:
        """Return the ids of the parties who object to the publication of their name."""
        return set(load_publication_withdrawals(self.session))

    @cached_property
    def typed_figures(self) -> dict[tuple[int, str], int]:
        """Return the figures typed for earlier years, by (starting year, key)."""
        return {(row.year, row.key): row.value for row in self.session.scalars(select(TypedFigure))}

    def is_person(self, party_id: int) -> bool:
        """Return whether a party is a person or a sole trader."""
        party = self.parties[party_id]
        return party.kind is PartyKind.PERSON or is_sole_trader(party.legal_form)

    def knows_movements(self, span: AccountingPeriod) -> bool:
        """Return whether all arrivals and departures are known for the year that begins with ``span``."""
        return self.coverage.covers(*AccountingPeriod.from_months(span.first_on, 12))

    def knows_members(self, span: AccountingPeriod) -> bool:
        """Return whether the members of ``span`` are known."""
        if self.coverage.entered_on <= span.last_on or self.knows_movements(span) or self.enrolled(span):
            return True
        # A year ends with the members that the next one starts with.
        is_whole_year = span == AccountingPeriod.from_months(span.first_on, 12)
        return is_whole_year and self.knows_movements(AccountingPeriod.from_months(span.last_on + DAY, 12))

    def members(self, span: AccountingPeriod) -> dict[int, SeasonMember]:
        """Return by party id those enrolled in a club, or else the members of the last day; none if unknown."""
        if (enrolled := self.enrolled(span)) is not None:
            return enrolled
        return self.members_on(span.last_on) if self.knows_members(span) else {}

    def enrolled(self, span: AccountingPeriod) -> dict[int, SeasonMember] | None:
        """Return by party id those who had enrolled for a club's season by the end of ``span``, even if they left.

        Returns None if members may be organisations, or if nobody is enrolled for that season.
        """
        if self.member_kind.has_organisations:
            return None
        if span not in self._enrolled_by_span:
            self._enrolled_by_span[span] = self._load_enrolled(span)
        return self._enrolled_by_span[span]

    def _load_enrolled(self, span: AccountingPeriod) -> dict[int, SeasonMember] | None:
        season = AccountingPeriod.from_months(span.first_on, 12)
        if span == season:
            records = self._sort_by_name(load_season_members(self.session, span.first_on.year))
            return {id_: member for id_, member in records.items() if member.is_enrolled} or None

        if self.enrolled(season) is None:
            return None
        return {
            id_: member
            for id_, member in self.records_on(span.last_on).items()
            if member.is_enrolled and (member.joined_on or date.min) <= span.last_on
        }

    def records_on(self, day: date) -> dict[int, SeasonMember]:
        """Return by party id, in order of name, what everybody was on a day."""
        if day not in self._records_by_day:
            self._records_by_day[day] = self._sort_by_name(load_members_on(self.session, day))
        return self._records_by_day[day]

    def members_on(self, day: date) -> dict[int, SeasonMember]:
        """Return the active members of a day by party id; one without a joining date counts from the day of entry.

        The last day of a year still counts those who leave on it: they were members all year.
        """
        members = self._find_active(day)
        if self._is_year_end(day):
            leavers = {id_: member for id_, member in self._find_active(day - DAY).items() if member.left_on == day}
            members = self._sort_by_name(members | leavers)
        return members

    def _is_year_end(self, day: date) -> bool:
        next_day = day + DAY
        return (next_day.day, next_day.month) == (1, self._first_month)

    def _find_active(self, day: date) -> dict[int, SeasonMember]:
        members = {}
        for party_id, member in self.records_on(day).items():
            dates = self.membership_dates.get(member.membership_id)
            is_entered = dates is not None and (dates.joined_on or dates.entered_on) <= day
            if is_entered and member.is_member and member.state is State.ACTIVE:
                members[party_id] = member
        return members

    def _sort_by_name(self, members: dict[int, SeasonMember]) -> dict[int, SeasonMember]:
        return {id_: members[id_] for id_ in sorted(members, key=lambda id_: self.parties[id_].sort_key)}

    def list_movements(self, span: AccountingPeriod) -> tuple[list[FigureSourceLine], list[FigureSourceLine]]:
        """List by date the arrivals and the departures recorded in a period.

        A departure on the last day of a year counts in the next year, as in ``members_on``, unless the members are
        counted by their enrolments.
        """
        records = self.records_on(span.last_on)
        is_by_enrolment = self.enrolled(span) is not None
        joined = []
        left = []
        for party_id, joined_on, left_on, _entered_on in self.membership_dates.values():
            if left_on is None and records[party_id].is_archived:
                continue  # an arrival without a departure would not add up to the members at the end
            if joined_on and span.contains(joined_on):
                joined.append(self.build_member_line(party_id, on=joined_on))
            if left_on is None:
                continue

            is_deferred = not is_by_enrolment and self._is_year_end(left_on)
            if span.contains(left_on + DAY if is_deferred else left_on):
                left.append(self.build_member_line(party_id, on=left_on))

        return sorted(joined, key=attrgetter("on")), sorted(left, key=attrgetter("on"))

    def build_member_line(
        self, party_id: int, *, on: date | None = None, amount: int | None = None, whole: int | None = None
    ) -> FigureSourceLine:
        """Build a drill-down line that links to a member."""
        return FigureSourceLine(self.parties[party_id].name, SourceLineKind.MEMBER, party_id, on, amount, whole)

    def _get_former_place(self, party_id: int, day: date) -> FormerPlace | None:
        if day not in self._former_places_by_day:
            self._former_places_by_day[day] = load_former_places(self.session, day)
        return self._former_places_by_day[day].get(party_id)

    def get_town(self, party_id: int, day: date) -> str:
        """Return a party's town on a day, or an empty string."""
        former = self._get_former_place(party_id, day)
        town: str = former.city if former else self.parties[party_id].city
        return town

    def get_territory(self, day: date) -> Sequence[str]:
        """Return the codes of the départements that the association covered on a day."""
        if day not in self._territory_by_day:
            self._territory_by_day[day] = load_covered_departements(self.session, day)
        return self._territory_by_day[day]

    def get_member_area(self, party_id: int | None, day: date) -> str:
        """Return a member's département or province code on a day, ``OUTSIDE`` or ``UNKNOWN``; None is ``GUESTS``."""
        if party_id is None:
            return GUESTS

        former = self._get_former_place(party_id, day)
        code: str = former.departement if former else self.parties[party_id].departement
        if not code:
            return UNKNOWN
        territory = self.get_territory(day)
        if territory and code not in territory:
            return OUTSIDE
        return code


def format_area_name(area: str) -> str:
    """Return the display name of an area code: « Haute-Loire », « Hors territoire »."""
    names = {
        OUTSIDE: _("Outside the territory"),
        UNKNOWN: _("Location not specified"),
        GUESTS: _("Guests, not members"),
    }
    return names.get(area) or departement_name(area)
