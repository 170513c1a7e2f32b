"""Provide the dialog that edits a guardian who is no member."""

from __future__ import annotations

from typing import TYPE_CHECKING

from PySide6.QtCore import QSize

from secretariat.core.email_validation import check_email
from secretariat.core.i18n import _
from secretariat.features.members.commands import EditMember
from secretariat.features.members.rows import MemberDetail
from secretariat.features.members.ui.shared.field_widgets import FormattedCodeEdit, build_phone_edit
from secretariat.ui.dialogs.form import FormDialog
from secretariat.ui.widgets.validated_form_grid import FormWidget

if TYPE_CHECKING:
    from secretariat.features.members_tab.ui.page_base import BaseMembersPage


def open_guardian_dialog(page: BaseMembersPage, guardian: MemberDetail) -> FormDialog:
    """Open the dialog that edits the name and contact details of a guardian who is no member."""
    form = FormWidget()
    territory = page.setting.territory
    form.add_text("first_name", _("First name"), span=6)
    form.add_text("last_name", _("Family name"), span=6, required=True)
    form.add("email", _("E-mail"), FormattedCodeEdit(check_email), 6)
    form.add("mobile" if guardian.mobile else "phone", _("Phone"), build_phone_edit(territory), 6)
    form.add_text("street", _("Address"), span=6)
    form.add_text("postcode", _("Postcode"), span=2)
    form.add_text("city", _("Town"), span=4)

    dialog = FormDialog(
        page,
        form,
        title=guardian.name,
        subtitle=_("This person is not a member."),
        verb=_("Save"),
        size=QSize(680, 420),
        make=lambda values: EditMember(party_id=guardian.id, version=guardian.version, territory=territory, **values),
        send=page.app.members.edit_member,
        draft_name=f"guardian:{guardian.id}",
    )

    dialog.begin({key: getattr(guardian, key) for key in form.fields})
    return dialog
