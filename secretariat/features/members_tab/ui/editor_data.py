"""Load the data of the member editor, and format the dues that its scale gives."""

from __future__ import annotations

from dataclasses import dataclass, field
from datetime import date

from secretariat.application import Application
from secretariat.core.errors import UserError
from secretariat.core.i18n import _
from secretariat.core.locale_formatting import format_money, format_number, format_short_date
from secretariat.features.dues.rows.enrolment_form import EnrolmentDraft, SeasonOffer
from secretariat.features.dues.rows.scales import ScaleRow
from secretariat.features.dues.rules.scale_brackets import find_scale_line, format_bracket
from secretariat.features.members.rows import (
    CompanyGroup,
    MemberDetail,
)
from secretariat.features.members.rules.company_groups import GroupNameIndex
from secretariat.features.members.rules.members import PartyKind
from secretariat.features.members.rules.sizes import SizeMeasure
from secretariat.features.members_tab.ui.page_data import MemberPageSettings, load_member_page_settings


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
    called_season: SeasonOffer | None = None  # that season, if a bracket has already priced the member's due
    outside_groups: tuple[CompanyGroup, ...] = ()
    group_names: GroupNameIndex = field(default_factory=GroupNameIndex, compare=False)
    is_prospect: bool = False  # typed during a phone call: the caller's fields come first

    @property
    def is_new(self) -> bool:
        return self.detail is None

    @property
    def measure(self) -> SizeMeasure:
        """Return the measure that the member's dues go by."""
        if self.called_season is not None:
            return self.called_season.measure
        return self.scale.measure if self.scale else SizeMeasure.HEADCOUNT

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
    offer = enrolment.seasons[enrolment.year]
    choice = None if party_id is None else offer.choices.get(party_id)
    is_called = choice is not None and party_id in offer.enrolled_ids and choice.category_id in offer.bracket_rate_ids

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
        called_season=offer if is_called else None,
        outside_groups=app.members.outside_groups() if is_company else (),
        group_names=app.members.group_names() if is_company else GroupNameIndex(),
    )


def format_dues_hint(
    data: MemberEditorData, category_id: int | None, headcount: int | None, counted_on: date | None = None
) -> str:
    """Format the dues for a category and a size, or return "" if the scale gives no amount.

    Example: « Tranche 26 à 50 : 900,00 € ». A due that exists may keep its amount, so its hint only says whether
    a figure of that date (by default today) counts for it.
    """
    season = data.called_season
    if season is not None and season.headcount is not None:
        called_on = season.headcount.counted_on
        values = {"year": season.period.label, "date": format_short_date(called_on)}
        values["measure"] = data.measure.pick(_("the headcount"), _("the turnover"))
        if (counted_on or data.setting.today) > called_on:
            return _("No effect on the {year} due, which uses {measure} of {date}.", **values)
        return _("The {year} due uses {measure} of {date}.", **values)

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
            low=format_number(scale_line.from_headcount),
            high=format_number(scale_line.to_headcount),
            amount=amount,
        )
    return _("Bracket {bracket}: {amount}", bracket=format_bracket(scale_line.bracket), amount=amount)
