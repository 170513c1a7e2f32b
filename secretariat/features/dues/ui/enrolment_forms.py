"""Open the dialogs that change one season's enrolment, and the discount of several members."""

from __future__ import annotations

from collections.abc import Sequence
from typing import Any

from PySide6.QtCore import QSize

from secretariat.core.i18n import _, ngettext
from secretariat.core.money import get_currency
from secretariat.features.dues.commands import ChangeEnrolment
from secretariat.features.dues.rows.season_list import SeasonList, SeasonMemberRow
from secretariat.features.members.commands import BulkChange
from secretariat.features.members.ui.shared.dues_option_fields import ActivitiesField, DiscountField
from secretariat.ui.dialogs.form import FormDialog
from secretariat.ui.page_base import Page
from secretariat.ui.widgets.labelled_search_combo_fields import ComboField
from secretariat.ui.widgets.validated_form_grid import FormWidget


def open_enrolment_dialog(page: Page, season: SeasonList, member: SeasonMemberRow) -> None:
    """Open the dialog that changes a member's rate, activities and discount for one season."""
    form = FormWidget()
    form.add("category_id", _("Rate"), ComboField(list(season.rate_names.items())), 6)
    initial: dict[str, Any] = {"category_id": member.category_id, "discount": member.discount}
    if season.activity_names:
        form.add("activity_ids", _("Activities"), ActivitiesField(season.activity_names))
        initial["activity_ids"] = member.activity_ids
    discount = DiscountField(season.period, get_currency(season.currency))
    discount.duration.hide()
    form.add("discount", _("Discount"), discount)

    def build_command(values: dict[str, Any]) -> ChangeEnrolment:
        return ChangeEnrolment(
            party_id=member.id,
            year=season.year,
            category_id=values["category_id"],
            activity_ids=frozenset(values.get("activity_ids", ())),
            discount=discount.checked_value(),
        )

    FormDialog(
        page,
        form,
        title=_("Enrolment of {name}", name=member.name),
        subtitle=_("This changes {year} only. For later seasons, change the member’s record.", year=season.label),
        verb=_("Save"),
        make=build_command,
        send=page.context.opened.dues.change_enrolment,
        draft_name=f"enrolment:{season.year}:{member.id}",
    ).begin(initial)


def open_discount_dialog(page: Page, season: SeasonList, members: Sequence[SeasonMemberRow]) -> None:
    """Open the dialog that writes one discount on the records of members."""
    party_ids = tuple(member.id for member in members)
    form = FormWidget()
    discount = DiscountField(season.period, get_currency(season.currency))
    discount.duration.set_value(season.year)
    has_discount = any(member.discount for member in members)
    form.add("discount", _("Discount"), discount, help=_("Leave empty to remove the discount.") if has_discount else "")
    FormDialog(
        page,
        form,
        title=ngettext("Discount for {name}", "Discount for {count} members", len(members), name=members[0].name),
        verb=_("Save"),
        size=QSize(680, 280),
        make=lambda _values: BulkChange(party_ids=party_ids, discount=discount.checked_value()),
        send=page.context.opened.members.bulk_change,
        draft_name=f"season-discount:{season.year}:{hash(party_ids)}",
    ).begin({})
