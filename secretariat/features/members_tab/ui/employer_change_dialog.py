"""Provide the dialog that moves a contact to another organisation."""

from __future__ import annotations

from collections.abc import Callable, Mapping
from functools import partial
from typing import Any

from secretariat.core.i18n import _, pgettext
from secretariat.core.roles import Permission
from secretariat.features.members_tab.ui.contact_handover import (
    HANDOVER_KEY,
    ContactHandoverCard,
    compute_handover_dialog_size,
    start_handover_dialog,
)
from secretariat.features.members_tab.ui.employer_fields import add_new_employer_fields
from secretariat.features.members_tab.ui.page_base import BaseMembersPage
from secretariat.features.merge.commands import ChangeFirm
from secretariat.features.merge.rows import DepartureImpact
from secretariat.ui.actions import act
from secretariat.ui.dialogs.form import FormDialog
from secretariat.ui.permissions import needs
from secretariat.ui.widgets.basic_controls import Avatar, ThemedIcon, column, label, row
from secretariat.ui.widgets.elided_label import ElidedLabel
from secretariat.ui.widgets.layout_containers import Panel
from secretariat.ui.widgets.validated_form_grid import FormWidget


@needs(Permission.SECRETARIAT)
def open_employer_change_dialog(
    page: BaseMembersPage,
    contact_id: int,
    initial_values: Mapping[str, Any] | None = None,
    then: Callable[[], Any] | None = None,
) -> None:
    """Open the dialog that moves a contact to another organisation, prefilled with ``initial_values``."""
    service = page.app.merge
    act(
        page.context,
        lambda _progress: service.preview_departure(contact_id),
        owner=page,
        on_done=lambda departure: _show_employer_change_dialog(page, departure, initial_values or {}, then),
    )


def _show_employer_change_dialog(
    page: BaseMembersPage, departure: DepartureImpact, initial_values: Mapping[str, Any], then: Callable[[], Any] | None
) -> None:
    form = FormWidget()
    handover = ContactHandoverCard()
    former_employer = departure.former_firm
    former_card = _build_former_employer_card(departure)
    add_new_employer_fields(
        page, form, pgettext("firm", "Joins"), (former_card, 1), ThemedIcon("right"), excluded_id=former_employer.id
    )
    form.add(HANDOVER_KEY, _("To decide for {name}", name=former_employer.name), handover)
    handover.set_departure(departure)

    def build_command(values: dict[str, Any]) -> ChangeFirm:
        handover_values = values.pop(HANDOVER_KEY)
        latest = handover.departure or departure
        return ChangeFirm(contact_id=departure.contact_id, version=latest.version, **values, **handover_values)

    dialog = FormDialog(
        page,
        form,
        title=_("{name} changes employer", name=departure.name),
        verb=_("Change employer"),
        subtitle=_("Past attendance still counts for {name}.", name=former_employer.name),
        size=compute_handover_dialog_size(880, 364, handover),
        make=build_command,
        send=page.app.merge.change_firm,
        then=then,
        draft_name=f"firm:{departure.contact_id}",
    )

    load_departure = partial(page.app.merge.preview_departure, departure.contact_id)
    values = {"since": page.setting.today, **initial_values}
    start_handover_dialog(page, dialog, handover, values, load_departure, "since", "organisation_id")
    if form.value("organisation_id"):
        form.validate("organisation_id")


def _build_former_employer_card(departure: DepartureImpact) -> Panel:
    employer = departure.former_firm
    card = Panel("soft", margins=(14, 8, 14, 8))
    labels = column(
        label(pgettext("firm", "Leaves"), "small"),
        ElidedLabel(employer.name, "strong"),
        ElidedLabel(employer.detail, "small"),
        spacing=0,
    )
    card.add(row(Avatar(employer.name, 36, square=True), (column(None, labels, None, spacing=0), 1), spacing=12))
    return card
