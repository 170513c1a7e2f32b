"""Load the data of the members page and the settings that member screens share, outside the GUI thread."""

from __future__ import annotations

from collections.abc import Mapping
from dataclasses import replace
from datetime import date

import msgspec

from secretariat.application import Application
from secretariat.core.clock import read_system_date
from secretariat.core.i18n import _
from secretariat.core.locale_formatting import format_short_date
from secretariat.core.member_kind import MemberKind
from secretariat.core.structs import Struct
from secretariat.features.association.rows import AssociationDetail
from secretariat.features.association.rules import Territory
from secretariat.features.association.rules.enums import MembershipYearKind
from secretariat.features.association.rules.statutory_dates import MembershipPeriod, compute_membership_period
from secretariat.features.members.rows import (
    CategoryRow,
    CollegeRow,
    DomainRow,
    SavedListRow,
)
from secretariat.features.members.rules.extra_fields import PROGRAM_FIELDS, ExtraField
from secretariat.features.members_tab.member_filter_fields import load_date_fields
from secretariat.features.members_tab.rows import MemberRow
from secretariat.hookspecs.members_tab import MemberDateField


class MemberPageSettings(Struct, frozen=True, kw_only=True):
    """Hold the association settings that member screens need. ``season`` is the one on screen."""

    member_kind: MemberKind = MemberKind.BOTH
    currency: str = "EUR"
    territory: Territory = Territory.METROPOLE
    season: MembershipPeriod
    today: date
    recounted_on: date | None = None  # proposed for a known member's new headcount, instead of today
    time_zone: str = "Europe/Paris"
    categories: tuple[CategoryRow, ...] = ()
    colleges: tuple[CollegeRow, ...] = ()
    domains: tuple[DomainRow, ...] = ()
    activities: Mapping[int, str] = msgspec.field(default_factory=dict)  # names by id, without those that have ended
    has_discounts: bool = False
    has_one_rate: bool = False  # among the listed members
    extra_fields: tuple[ExtraField, ...] = PROGRAM_FIELDS
    lists: tuple[SavedListRow, ...] = ()
    date_fields: tuple[MemberDateField, ...] = ()  # loaded for the list only

    @property
    def is_season_running(self) -> bool:
        return self.season.starts_on <= self.today <= self.season.ends_on

    def format_listed_day(self) -> str:
        """Say for which day another season's statuses and amounts are given; empty for the running season."""
        if self.is_season_running:
            return ""
        day = self.season.ends_on if self.season.ends_on < self.today else self.season.starts_on
        return _("Situation on {date}", date=format_short_date(day))

    @property
    def custom_fields(self) -> tuple[ExtraField, ...]:
        """Return the extra fields that the association added."""
        return self.extra_fields[len(PROGRAM_FIELDS) :]


class MembersPageData(Struct, frozen=True, kw_only=True):
    """Hold the data of the members page. ``survivors`` maps the ids of merged records to the kept ones."""

    rows: tuple[MemberRow, ...]
    setting: MemberPageSettings
    survivors: dict[int, int]
    season_labels: dict[int, str]


def build_default_page_settings(member_kind: MemberKind = MemberKind.BOTH) -> MemberPageSettings:
    """Return placeholder settings, used until the members page has loaded."""
    today = read_system_date()
    season = compute_membership_period(MembershipYearKind.CIVIL, 1, today)
    return MemberPageSettings(member_kind=member_kind, season=season, today=today)


def load_members_page(app: Application, *, archived: bool = False, year: int | None = None) -> MembersPageData:
    """Load the current or archived members and the page settings. Do not call from the GUI thread.

    ``year`` is the starting year of the season to list, by default the running one. First applies the scheduled state
    changes that have come due, which is a write that cannot be undone.
    """
    app.members.apply_scheduled_states()  # the window may have been open since yesterday

    association = app.association.detail()
    rows = app.overview.rows(archived=archived, year=year)
    setting = replace(
        load_member_page_settings(app, association, year),
        date_fields=load_date_fields(app),
        has_discounts=any(row.discount for row in rows),
        has_one_rate=len({row.category for row in rows if row.category}) == 1,
    )
    labels = app.overview.season_labels(setting.today) | {setting.season.year: setting.season.label}
    return MembersPageData(rows=rows, setting=setting, survivors=app.members.survivors(), season_labels=labels)


def load_member_page_settings(
    app: Application, association: AssociationDetail, year: int | None = None
) -> MemberPageSettings:
    """Load the association settings that member screens need. Do not call from the GUI thread.

    ``year`` is the starting year of the season on screen, by default the running one.
    """
    today = app.clock.today(association.time_zone)
    # The season that starts in a year, whatever its first month, contains that year's last day.
    period = app.association.period(today if year is None else date(year, 12, 31))
    return MemberPageSettings(
        member_kind=association.member_kind,
        currency=association.currency,
        territory=association.territory,
        season=period,
        today=today,
        recounted_on=app.overview.default_headcount_date() if association.member_kind.has_organisations else None,
        time_zone=association.time_zone,
        categories=app.members.categories(),
        colleges=app.members.colleges(),
        domains=app.members.domains(),
        activities=_load_offered_activities(app, period.year),
        has_discounts=app.members.has_discounts(),
        extra_fields=app.members.extra_fields(period.starts_on),
        lists=app.members.saved_lists(),
    )


def _load_offered_activities(app: Application, year: int) -> dict[int, str]:
    """Load the names by id of the classes of a season and of the next, which a record also prepares."""
    next_year = year + 1
    activities = (*app.overview.activities(year), *app.overview.activities(next_year))
    return {item.activity_id: item.name for item in activities if item.activity_id and not item.is_supplement}
