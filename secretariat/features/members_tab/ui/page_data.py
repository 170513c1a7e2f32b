"""Load the data of the members page and editor, outside the GUI thread."""

from __future__ import annotations

from collections.abc import Mapping
from dataclasses import dataclass, field, replace
from datetime import date

from secretariat.application import Application
from secretariat.core.clock import read_system_date
from secretariat.core.errors import UserError
from secretariat.core.i18n import _
from secretariat.core.locale_formatting import format_money, format_short_date
from secretariat.core.member_kind import MemberKind
from secretariat.features.association.rows import AssociationDetail
from secretariat.features.association.rules import Territory
from secretariat.features.association.rules.enums import MembershipYearKind
from secretariat.features.association.rules.statutory_dates import MembershipPeriod, compute_membership_period
from secretariat.features.dues.rows.enrolment_form import EnrolmentDraft
from secretariat.features.dues.rows.scales import ScaleRow
from secretariat.features.dues.rules.scale_brackets import find_scale_line, format_bracket
from secretariat.features.members.rows import (
    CategoryRow,
    CollegeRow,
    CompanyGroup,
    DomainRow,
    MemberDetail,
    SavedListRow,
)
from secretariat.features.members.rules.company_groups import GroupNameIndex
from secretariat.features.members.rules.extra_fields import PROGRAM_FIELDS, ExtraField
from secretariat.features.members.rules.members import PartyKind
from secretariat.features.members_tab.member_filter_fields import load_date_fields
from secretariat.features.members_tab.rows import MemberRow
from secretariat.hookspecs.members_tab import MemberDateField


@dataclass(frozen=True, slots=True, kw_only=True)
class MemberPageSettings:
    """Hold the association settings that member screens need. ``season`` is the one on screen."""

    member_kind: MemberKind = MemberKind.BOTH
    currency: str = "EUR"
    territory: Territory = Territory.METROPOLE
    season: MembershipPeriod
    today: date
    time_zone: str = "Europe/Paris"
    categories: tuple[CategoryRow, ...] = ()
    colleges: tuple[CollegeRow, ...] = ()
    domains: tuple[DomainRow, ...] = ()
    activities: Mapping[int, str] = field(default_factory=dict)  # names by id, without those that have ended
    has_discounts: bool = False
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


@dataclass(frozen=True, slots=True, kw_only=True)
class MembersPageData:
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
    period = app.association.period(today if year is None else date(year, 12, 31))
    return MemberPageSettings(
        member_kind=association.member_kind,
        currency=association.currency,
        territory=association.territory,
        season=period,
        today=today,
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
    """Load the names by id of the activities of a season and of the next, which a record also prepares."""
    activities = (*app.overview.activities(year), *app.overview.activities(year + 1))
    return {activity.activity_id: activity.name for activity in activities if activity.activity_id is not None}


@dataclass(frozen=True, slots=True, kw_only=True)
class MemberEditorData:
    """Hold the data of the member editor.

    ``detail`` is None for a new member, who would get ``next_number``. ``scale`` is the dues scale in force, or a later
    one for which dues were already called.
    """

    setting: MemberPageSettings
    kind: PartyKind = PartyKind.ORGANISATION
    detail: MemberDetail | None = None
    next_number: str = ""
    scale: ScaleRow | None = None
    enrolment: EnrolmentDraft | None = None  # of a new member
    category_id: int | None = None  # of a known member, in the season on screen
    outside_groups: tuple[CompanyGroup, ...] = ()
    group_names: GroupNameIndex = field(default_factory=GroupNameIndex, compare=False)
    is_prospect: bool = False  # typed during a phone call: the caller's fields come first

    @property
    def is_new(self) -> bool:
        return self.detail is None

    @property
    def draft_name(self) -> str:
        """Return the name under which the editor's unsaved input is kept."""
        return f"member:new:{self.kind.value}" if self.detail is None else f"member:{self.detail.id}"


def load_member_editor_data(
    app: Application, party_id: int | None, kind: PartyKind = PartyKind.ORGANISATION, year: int | None = None
) -> MemberEditorData:
    """Load the editor's data for a member, or for a new one of ``kind`` if ``party_id`` is None.

    ``year`` is the starting year of the season on screen. Do not call from the GUI thread.
    Raises ``NotFoundError`` for an unknown member.
    """
    setting = load_member_page_settings(app, app.association.detail())
    detail = None if party_id is None else app.members.member(party_id)
    scales = sorted(app.dues.scale_detail().scales, key=lambda scale: scale.effective_on)
    in_force = [scale for scale in scales if scale.effective_on <= setting.today or scale.years]

    enrolment = app.dues.enrolment_draft([] if party_id is None else [party_id], year)
    choice = enrolment.seasons[enrolment.year].choices.get(party_id or 0)

    kind = kind if detail is None else detail.kind
    is_company = kind is PartyKind.ORGANISATION
    return MemberEditorData(
        setting=setting,
        kind=kind,
        detail=detail,
        next_number=app.members.next_number() if detail is None else "",
        scale=in_force[-1] if in_force else None,
        enrolment=enrolment if detail is None else None,
        category_id=choice.category_id if choice else None,
        outside_groups=app.members.outside_groups() if is_company else (),
        group_names=app.members.group_names() if is_company else GroupNameIndex(),
    )


def format_dues_hint(data: MemberEditorData, category_id: int | None, headcount: int | None) -> str:
    """Format the dues for a category and a headcount, or return "" if the scale gives no amount.

    Example: « Tranche 26 à 50 : 900,00 € ».
    """
    category = next((candidate for candidate in data.setting.categories if candidate.id == category_id), None)
    if data.scale is None or category is None or category.is_honorary:
        return ""

    lines = [line for line in data.scale.lines if line.category_id == category.id]
    try:
        scale_line = find_scale_line(lines, headcount, category.name)
    except UserError:
        return ""

    amount = format_money(scale_line.amount, data.setting.currency)
    if scale_line.is_flat:
        return _("Dues: {amount}", amount=amount)
    if scale_line.to_headcount is not None:
        return _(
            "Bracket {low} to {high}: {amount}",
            low=scale_line.from_headcount,
            high=scale_line.to_headcount,
            amount=amount,
        )
    return _("Bracket {bracket}: {amount}", bracket=format_bracket(scale_line.bracket), amount=amount)
