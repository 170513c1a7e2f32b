"""Provide the dialog that makes a member a contact of an organisation."""

from __future__ import annotations

from PySide6.QtCore import QSize

from secretariat.core.i18n import _
from secretariat.features.members_tab.rows import MemberRow
from secretariat.features.members_tab.ui.employer_fields import add_new_employer_fields
from secretariat.features.members_tab.ui.page_base import BaseMembersPage
from secretariat.features.merge.commands import BecomeContact
from secretariat.ui.dialogs.form import FormDialog
from secretariat.ui.widgets.validated_form_grid import FormWidget


def open_become_contact_dialog(
    page: BaseMembersPage, person: MemberRow, organisation_id: int | None = None
) -> FormDialog:
    """Open the dialog that makes an existing person a contact of an organisation."""
    form = FormWidget()
    add_new_employer_fields(page, form, _("Organisation"))
    if not person.has_left:
        form.add_checkbox("resigns", _("Membership period"), text=_("The personal membership ends on that day"))

    dialog = FormDialog(
        page,
        form,
        title=_("{name} becomes a contact", name=person.name),
        verb=_("Add the contact"),
        subtitle=_("The record and its history are kept."),
        size=QSize(720, 430),
        make=lambda values: BecomeContact(person_id=person.id, **values),
        send=page.app.merge.become_contact,
        draft_name=f"becoming:{person.id}",
    )
    dialog.begin({"since": page.setting.today, "organisation_id": organisation_id})
    return dialog
