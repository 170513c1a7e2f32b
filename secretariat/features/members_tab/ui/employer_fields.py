"""Provide the form fields that choose a person's new organisation and describe the position there."""

from __future__ import annotations

from secretariat.core.date_parsing import DateTense
from secretariat.core.email_validation import check_email
from secretariat.core.i18n import N_, _
from secretariat.core.locale_formatting import join_details
from secretariat.features.members.rules.members import PartyKind
from secretariat.features.members.ui.shared.field_widgets import FormattedCodeEdit
from secretariat.features.members_tab.ui.name_choices import describe_member
from secretariat.features.members_tab.ui.page_base import BaseMembersPage
from secretariat.ui.widgets.basic_controls import Avatar, LayoutItem, row, wrap_layout
from secretariat.ui.widgets.date_time_fields import DateEdit
from secretariat.ui.widgets.layout_containers import Panel
from secretariat.ui.widgets.name_picker import NamePicker
from secretariat.ui.widgets.validated_form_grid import FormWidget


def add_new_employer_fields(
    page: BaseMembersPage, form: FormWidget, title: str, *before: LayoutItem, excluded_id: int = 0
) -> None:
    """Add the fields for the new organisation, start date, function and e-mail.

    The ``before`` items are placed to the left of the organisation's card.
    """
    firms = {row.id: row for row in page.model.rows if row.kind is PartyKind.ORGANISATION and row.id != excluded_id}

    def describe_firm(id_: int) -> tuple[str, str]:
        return "ok", join_details(_("No. {number}", number=firms[id_].number), firms[id_].city)

    unknown = N_("No record has this name. Choose an organisation from the list, or add it as a prospect first.")
    field = NamePicker(map(describe_member, firms.values()), unknown=unknown)
    card = Panel("soft", margins=(14, 6, 14, 6))
    avatar = Avatar("?", 36, square=True)
    form.add_widget(wrap_layout(row(*before, (card, 1))))

    form_field = form.add(
        "organisation_id",
        title,
        field,
        check=describe_firm,
        help=_("Type the beginning of its name"),
        missing=_("Choose the organisation."),
    )
    card.add(row(avatar, (form_field, 1), spacing=12))

    def show_firm(id_: int | None) -> None:
        avatar.set_name(firms[id_].name if id_ else "?")
        state, text = describe_firm(id_) if id_ else ("", "")
        form_field.set_state(state, text)

    field.textChanged.connect(lambda: show_firm(field.known_value()))

    form.add("since", _("From"), DateEdit(DateTense.EITHER, today=lambda: page.setting.today), 3, required=True)
    form.add_text("function", _("Position"), span=4)
    form.add("email", _("New e-mail"), FormattedCodeEdit(check_email), 5)
