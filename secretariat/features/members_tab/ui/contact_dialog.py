"""Provide the dialog that adds or edits a contact person of an organisation."""

from __future__ import annotations

from collections.abc import Callable, Sequence
from typing import TYPE_CHECKING, Any

from PySide6.QtCore import QSize, Signal
from PySide6.QtWidgets import QCheckBox, QWidget

from secretariat.core.date_parsing import DateTense
from secretariat.core.email_validation import check_email
from secretariat.core.errors import ValidationError
from secretariat.core.i18n import _
from secretariat.features.members.commands import AddContact, EditContact, NewContact
from secretariat.features.members.rows import ContactRow
from secretariat.features.members.rules.members import ROLE_LABELS, ContactRoleKind
from secretariat.features.members.ui.shared.field_widgets import FormattedCodeEdit, OpenChoiceField, build_phone_edit
from secretariat.features.members_tab.ui.editor_form import CIVILITIES
from secretariat.features.members_tab.ui.page_base import BaseMembersPage
from secretariat.features.privacy.routes import PersonalDataRoute
from secretariat.ui.actions import act
from secretariat.ui.debounce import make_debounce_timer
from secretariat.ui.dialogs.form import FormDialog
from secretariat.ui.widgets.basic_controls import button
from secretariat.ui.widgets.date_time_fields import DateEdit
from secretariat.ui.widgets.flow_layout import FlowLayout
from secretariat.ui.widgets.validated_form_grid import FormWidget

if TYPE_CHECKING:
    from secretariat.features.merge.rows import Namesake

_NAMESAKE_MS = 350


class ContactRolesEdit(QWidget):
    """Edit the roles of a contact, with one checkbox per role."""

    value_changed = Signal(object)

    def __init__(self, parent: QWidget | None = None) -> None:
        super().__init__(parent)
        flow = FlowLayout(self, 16)
        self._boxes: dict[ContactRoleKind, QCheckBox] = {}
        for role in ContactRoleKind:
            box = QCheckBox(_(ROLE_LABELS[role]))
            box.toggled.connect(lambda _checked: self.value_changed.emit(self.value()))
            self._boxes[role] = box
            flow.addWidget(box)

        self.setFocusProxy(next(iter(self._boxes.values())))
        self.setMinimumHeight(56)

    def value(self) -> tuple[ContactRoleKind, ...]:
        return tuple(role for role, box in self._boxes.items() if box.isChecked())

    def set_value(self, roles: Sequence[ContactRoleKind]) -> None:
        """Tick the given roles and untick the others."""
        for role, box in self._boxes.items():
            box.setChecked(role in (roles or ()))


def open_contact_dialog(
    page: BaseMembersPage,
    organisation_id: int,
    organisation: str,
    contact: ContactRow | None,
    *,
    then: Callable[[], object] | None = None,
) -> FormDialog:
    """Open the dialog that edits ``contact``, or adds a contact to the organisation if it is None."""
    app = page.app
    territory = page.setting.territory

    form = FormWidget()
    form.add("civility", _("Mr/Ms"), OpenChoiceField(CIVILITIES), 2)
    form.add_text("first_name", _("First name"), span=4)
    form.add_text("last_name", _("Family name"), span=6, required=True)
    form.add_text("function", _("Position"), span=6)
    form.add("email", _("E-mail"), FormattedCodeEdit(check_email), 6)
    form.add("phone", _("Phone"), build_phone_edit(territory), 6)
    form.add("mobile", _("Mobile"), build_phone_edit(territory), 6)
    form.add("roles", _("Roles"), ContactRolesEdit(), 12)

    form.add_section(_("Details required from officers"))
    form.add("born_on", _("Born on"), DateEdit(DateTense.ORIGIN, today=lambda: page.setting.today), 4)
    form.add_text("profession", _("Profession"), span=4)
    form.add_text("nationality", _("Nationality"), span=4)
    form.add_text("street", _("Domicile"), span=6)
    form.add_text("postcode", _("Postcode"), span=2)
    form.add_text("city", _("Town"), span=4)

    def build_command(values: dict[str, Any]) -> AddContact | EditContact:
        if contact is not None:
            changed = {key: value for key, value in values.items() if value != getattr(contact, key)}
            return EditContact(contact_id=contact.id, version=contact.version, territory=territory, **changed)
        try:
            return AddContact(organisation_id=organisation_id, contact=NewContact(**values), territory=territory)
        except ValidationError as validation_error:
            raise ValidationError(
                {key.removeprefix("contact."): error for key, error in validation_error.errors.items()}
            ) from None

    dialog = FormDialog(
        page,
        form,
        subtitle=organisation,
        size=QSize(720 if contact is None else 850, 600),
        title=_("New contact") if contact is None else contact.name,
        verb=_("Add the contact") if contact is None else _("Save"),
        make=build_command,
        send=app.members.add_contact if contact is None else app.members.edit_contact,
        then=then,
        draft_name=f"contact:new:{organisation_id}" if contact is None else f"contact:{contact.id}",
    )

    if contact is None:
        _watch_namesakes(page, dialog, organisation_id, then)
        dialog.begin({})
        if not form.value("first_name"):
            form.focus("first_name")
    else:
        _add_contact_buttons(page, dialog, contact, then)
        dialog.begin({key: getattr(contact, key) for key in form.fields})
    return dialog


def _add_contact_buttons(
    page: BaseMembersPage, dialog: FormDialog, contact: ContactRow, then: Callable[[], object] | None
) -> None:
    """Add the actions on an existing contact to the dialog's footer."""
    app = page.app

    def remove() -> None:
        act(
            page.context,
            lambda _progress: app.members.remove_contact(contact.id),
            on_done=dialog.finish,
            on_refused=dialog.show_error,
            owner=dialog,
        )

    def change_employer() -> None:
        dialog.reject()
        _open_employer_change(page, contact.id, {}, then)

    def record_death() -> None:
        from secretariat.features.members_tab.ui.contact_death_dialog import open_death_dialog

        dialog.reject()
        open_death_dialog(page, contact.id, then)

    def show_data() -> None:
        dialog.reject()
        page.context.go_to(PersonalDataRoute(contact.person_id))

    dialog.footer.insertWidget(0, button(_("Personal data…"), "quiet", icon="lock", on=show_data))
    dialog.footer.insertWidget(0, button(_("Remove the contact"), "quiet", icon="trash", on=remove))
    if contact.until is None:
        dialog.footer.insertWidget(1, button(_("Change employer…"), "quiet", on=change_employer))
        dialog.footer.insertWidget(2, button(_("Death…"), "quiet", on=record_death))


def _open_employer_change(
    page: BaseMembersPage, contact_id: int, initial_values: dict[str, Any], then: Callable[[], object] | None
) -> None:
    from secretariat.features.members_tab.ui.employer_change_dialog import open_employer_change_dialog

    open_employer_change_dialog(page, contact_id, initial_values, then)


def _watch_namesakes(
    page: BaseMembersPage, dialog: FormDialog, firm_id: int, then: Callable[[], object] | None
) -> None:
    """Warn when a new contact's name exists at another organisation, and offer a change of employer."""
    form = dialog.form
    namesake: Namesake | None = None

    def change_employer() -> None:
        assert namesake is not None  # the link is hidden otherwise
        contact_id = namesake.contact_id
        initial_values = {"organisation_id": firm_id, "function": form.value("function"), "email": form.value("email")}
        dialog.accept()  # discards the draft of the new contact
        _open_employer_change(page, contact_id, initial_values, then)

    def check_namesake(_value: object = None) -> tuple[str, str] | None:
        if namesake is None:
            return None
        return "warning", _("{name} is already a contact at {firm}.", name=namesake.name, firm=namesake.organisation)

    def show_namesakes(matches: Sequence[Namesake]) -> None:
        nonlocal namesake
        namesake = matches[0] if matches else None
        link.setVisible(namesake is not None)
        if field.state != "error":
            state, text = check_namesake() or ("", "")
            field.set_state(state, text)

    def find_namesakes() -> None:
        name = f"{form.value('first_name')} {form.value('last_name')}"
        app = page.app
        act(
            page.context,
            lambda _progress: app.merge.find_namesakes(name, firm_id),
            on_done=show_namesakes,
            owner=dialog,
        )

    field = form.fields["last_name"]
    link = button(_("Record a change of employer"), "link", compact=True, on=change_employer)
    link.hide()
    field.add_action(link)
    form.set_check("last_name", check_namesake)

    timer = make_debounce_timer(dialog, _NAMESAKE_MS, find_namesakes)

    def on_field_edited(key: str) -> None:
        if key in ("first_name", "last_name"):
            timer.start()

    form.changed.connect(on_field_edited)
