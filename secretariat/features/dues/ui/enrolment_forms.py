"""Open the dialog that changes one season's enrolment."""

from __future__ import annotations

from typing import Any

from secretariat.core.i18n import _
from secretariat.core.money import get_currency
from secretariat.features.dues.commands import ChangeEnrolment
from secretariat.features.dues.rows.season_list import SeasonList, SeasonMemberRow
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
