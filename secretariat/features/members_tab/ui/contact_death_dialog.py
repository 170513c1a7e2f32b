"""Provide the dialog that records the death of a contact."""

from __future__ import annotations

from collections.abc import Callable
from functools import partial
from typing import Any

from secretariat.core.date_parsing import DateTense
from secretariat.core.i18n import _
from secretariat.core.roles import Permission
from secretariat.features.members_tab.ui.contact_handover import (
    HANDOVER_KEY,
    ContactHandoverCard,
    compute_handover_dialog_size,
    start_handover_dialog,
)
from secretariat.features.members_tab.ui.page_base import BaseMembersPage
from secretariat.features.merge.commands import RecordDeath
from secretariat.features.merge.rows import DepartureImpact
from secretariat.ui.actions import act
from secretariat.ui.dialogs.form import FormDialog
from secretariat.ui.permissions import needs
from secretariat.ui.widgets.date_time_fields import DateEdit
from secretariat.ui.widgets.validated_form_grid import FormWidget


@needs(Permission.SECRETARIAT)
def open_death_dialog(page: BaseMembersPage, contact_id: int, then: Callable[[], Any] | None = None) -> None:
    """Open the dialog that records the death of a contact and hands over the contact's roles."""
    service = page.app.merge
    act(
        page.context,
        lambda _progress: service.preview_death(contact_id),
        owner=page,
        on_done=lambda departure: _show_death_dialog(page, departure, then),
    )


def _show_death_dialog(page: BaseMembersPage, departure: DepartureImpact, then: Callable[[], Any] | None) -> None:
    form = FormWidget()
    handover = ContactHandoverCard(is_death=True)
    form.add(
        "died_on", _("Date of death"), DateEdit(DateTense.PAST, today=lambda: page.setting.today), 4, required=True
    )
    form.add(HANDOVER_KEY, _("To decide for {name}", name=departure.former_firm.name), handover)
    handover.set_departure(departure)

    def build_command(values: dict[str, Any]) -> RecordDeath:
        return RecordDeath(
            contact_id=departure.contact_id,
            version=(handover.departure or departure).version,
            died_on=values["died_on"],
            successor_id=values[HANDOVER_KEY]["successor_id"],
        )

    dialog = FormDialog(
        page,
        form,
        title=_("Death of {person}", person=departure.name),
        verb=_("Record the death"),
        subtitle=_("The history is kept. The membership of {name} does not change.", name=departure.former_firm.name),
        size=compute_handover_dialog_size(780, 270, handover),
        make=build_command,
        send=page.app.merge.record_death,
        then=then,
        draft_name=f"death:{departure.contact_id}",
    )

    load_departure = partial(page.app.merge.preview_death, departure.contact_id)
    start_handover_dialog(page, dialog, handover, {"died_on": page.setting.today}, load_departure, "died_on")
