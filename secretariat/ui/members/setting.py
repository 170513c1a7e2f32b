"""What the members’ screens read away from the window: the rows, one record, and what the words around depend on."""

from __future__ import annotations

from dataclasses import dataclass
from datetime import date

from secretariat.application import Application
from secretariat.association.rows import AssociationSheet
from secretariat.association.rules import Territory
from secretariat.base.errors import Refusal
from secretariat.base.formats import money
from secretariat.base.i18n import _
from secretariat.directory.rows import MemberRow
from secretariat.dues.rows import ScaleRow
from secretariat.dues.rules.scales import bracket_text, line_for
from secretariat.members.rows import CategoryRow, CollegeRow, DomainRow, MemberDetail, SavedListRow
from secretariat.members.rules import PartyKind
from secretariat.members.rules.extra import PROGRAM_FIELDS, ExtraField


@dataclass(frozen=True, slots=True, kw_only=True)
class Setting:
    """The association around its members; ``year`` is the membership year of today."""

    currency: str = "EUR"
    territory: Territory = Territory.METROPOLE
    year: int
    year_label: str
    today: date
    time_zone: str = "Europe/Paris"
    categories: tuple[CategoryRow, ...] = ()
    colleges: tuple[CollegeRow, ...] = ()
    domains: tuple[DomainRow, ...] = ()
    extra_fields: tuple[ExtraField, ...] = PROGRAM_FIELDS
    lists: tuple[SavedListRow, ...] = ()


@dataclass(frozen=True, slots=True, kw_only=True)
class PageData:
    """One reading of the whole page."""

    rows: tuple[MemberRow, ...]
    setting: Setting
    survivors: dict[int, int]


def first_setting() -> Setting:
    """What stands before the first reading."""
    today = date.today()
    return Setting(year=today.year, year_label=str(today.year), today=today)


def read_page(app: Application, *, archived: bool = False) -> PageData:
    """Everything the page shows, or the records put away; to be called away from the GUI thread."""
    app.members.begin_day()  # the window may have been open since yesterday
    sheet = app.association.sheet()
    rows = app.directory.rows(archived=archived)
    return PageData(rows=rows, setting=read_setting(app, sheet), survivors=app.members.survivors())


def read_setting(app: Application, sheet: AssociationSheet) -> Setting:
    """The association around its members; to be called away from the GUI thread."""
    today = app.clock.today(sheet.time_zone)
    period = app.association.period(today)
    return Setting(
        currency=sheet.currency,
        territory=sheet.territory,
        year=period.year,
        year_label=period.label,
        today=today,
        time_zone=sheet.time_zone,
        categories=app.members.categories(),
        colleges=app.members.colleges(),
        domains=app.members.domains(),
        extra_fields=app.members.extra_fields(),
        lists=app.members.saved_lists(),
    )


@dataclass(frozen=True, slots=True, kw_only=True)
class EditorData:
    """``detail`` is nothing for a new member, who would get ``next_number``; ``scale`` is the one in force, or a
    later one that was called already."""

    setting: Setting
    kind: PartyKind = PartyKind.ORGANISATION
    detail: MemberDetail | None = None
    next_number: str = ""
    scale: ScaleRow | None = None
    is_prospect: bool = False  # somebody is on the telephone: what he says comes first

    @property
    def is_new(self) -> bool:
        return self.detail is None

    @property
    def draft_name(self) -> str:
        """The name under which what was typed is kept."""
        return f"member:new:{self.kind.value}" if self.detail is None else f"member:{self.detail.id}"


def read_editor(app: Application, party_id: int | None, kind: PartyKind = PartyKind.ORGANISATION) -> EditorData:
    """To be called away from the GUI thread. Raises ``NotFound``."""
    setting = read_setting(app, app.association.sheet())
    detail = None if party_id is None else app.members.member(party_id)
    scales = sorted(app.dues.scale_sheet().scales, key=lambda scale: scale.effective_on)
    in_force = [scale for scale in scales if scale.effective_on <= setting.today or scale.years]
    return EditorData(
        setting=setting,
        kind=kind if detail is None else detail.kind,
        detail=detail,
        next_number=app.members.next_number() if detail is None else "",
        scale=in_force[-1] if in_force else None,
    )


def dues_sentence(data: EditorData, category_id: int | None, headcount: int | None) -> str:
    """« Tranche 26 à 50 : 900,00 € », or nothing when the scale does not tell."""
    category = next((each for each in data.setting.categories if each.id == category_id), None)
    if data.scale is None or category is None or category.is_honorary:
        return ""
    lines = [line for line in data.scale.lines if line.category_id == category.id]
    try:
        found = line_for(lines, headcount, category.name)
    except Refusal:
        return ""
    amount = money(found.amount, data.setting.currency)
    if found.is_flat:
        return _("Dues: {amount}", amount=amount)
    if found.to_headcount is not None:
        return _("Bracket {low} to {high}: {amount}", low=found.from_headcount, high=found.to_headcount, amount=amount)
    return _("Bracket {bracket}: {amount}", bracket=bracket_text(found.bracket), amount=amount)
