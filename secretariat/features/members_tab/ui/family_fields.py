"""Provide the household and guardian fields of the member form, and the dialog for a guardian who is no member."""

from __future__ import annotations

from collections.abc import Sequence
from typing import TYPE_CHECKING

from PySide6.QtCore import QObject, QSize
from PySide6.QtWidgets import QLineEdit

from secretariat.core.i18n import _
from secretariat.core.identifier_validation import check_email
from secretariat.core.name_matching import NameChoice
from secretariat.features.members.commands import EditMember
from secretariat.features.members.rows import MemberDetail
from secretariat.features.members.rules.age import is_minor
from secretariat.features.members.rules.field_definitions import LOCATION_FACTS
from secretariat.features.members.rules.members import PartyKind
from secretariat.features.members.ui.shared.field_widgets import FormattedCodeEdit, build_phone_edit
from secretariat.features.members_tab.rows import MemberRow
from secretariat.features.members_tab.ui.name_choices import describe_member
from secretariat.features.members_tab.ui.page_data import MemberEditorData
from secretariat.ui.dialogs.form import FormDialog
from secretariat.ui.widgets.basic_controls import set_shown
from secretariat.ui.widgets.name_picker import NamePicker, Outsiders
from secretariat.ui.widgets.validated_form_grid import FormWidget, set_control_value

if TYPE_CHECKING:
    from secretariat.features.members_tab.ui.page_base import BaseMembersPage

_NEW_GUARDIAN_KEYS = ("guardian_email", "guardian_phone")


class HouseholdAndGuardianFields(QObject):
    """Add a person's household and guardian fields to the member form, and show those that apply."""

    def __init__(self, form: FormWidget, data: MemberEditorData, members: Sequence[MemberRow]) -> None:
        super().__init__(form)
        self._form = form
        self._data = data
        self._proposed_guardian_id: int | None = None
        detail = data.detail
        own_id = detail.id if detail else None
        self._persons = {row.id: row for row in members if row.kind is PartyKind.PERSON and row.id != own_id}
        choices = {id_: describe_member(row) for id_, row in self._persons.items()}
        housemate = NamePicker(choices.values(), hint=_("Name of a member"))
        for row in members:
            if row.guardian_id is not None and row.guardian_id != own_id:
                choices.setdefault(row.guardian_id, NameChoice(row.guardian_id, row.guardian))
        guardian = NamePicker(choices.values(), Outsiders.ADDED, hint=_("First name and family name"))
        if detail is not None and detail.household:
            housemate.add_choice(NameChoice(detail.household[0].party_id, detail.household[0].name))
        if detail is not None and detail.guardian is not None:
            guardian.add_choice(NameChoice(detail.guardian.party_id, detail.guardian.name))
        housemate.setClearButtonEnabled(True)
        form.add("housemate_id", _("Same household as…"), housemate, 8, check=self._describe_household)
        form.add("guardian", _("Legal guardian"), guardian, 5, check=self._describe_guardian)
        form.add("guardian_email", _("Guardian’s e-mail"), FormattedCodeEdit(check_email), 4)
        form.add("guardian_phone", _("Guardian’s phone"), build_phone_edit(data.setting.territory), 3)
        for key in ("guardian", *_NEW_GUARDIAN_KEYS):
            form.fields[key].hide()
        housemate.textChanged.connect(self._on_housemate_changed)
        self._housemate = housemate
        guardian.textChanged.connect(self.refresh)
        form.changed.connect(self._on_form_changed)

    def _on_form_changed(self, key: str) -> None:
        if key == "born_on":
            self._propose_guardian()
        self.refresh()

    def _propose_guardian(self) -> None:
        """Fill a minor's empty guardian field with the housemate, or with that housemate's own guardian."""
        form = self._form
        today = self._data.setting.today
        control = form.fields["guardian"].control
        housemate = self._persons.get(form.value("housemate_id"))
        assert isinstance(control, NamePicker)
        if control.text() and (control.value() is None or control.value() != self._proposed_guardian_id):
            return
        guardian_id = None
        if housemate is not None and is_minor(form.value("born_on"), today):
            is_child = is_minor(housemate.get_other("born_on") or None, today)
            guardian_id = housemate.guardian_id or (None if is_child else housemate.id)
        self._proposed_guardian_id = guardian_id
        control.set_value(guardian_id)

    def refresh(self) -> None:
        """Show the guardian field for a minor, and the e-mail and phone fields for a guardian who is new."""
        form = self._form
        guardian = form.fields["guardian"]
        is_new_guardian = isinstance(form.value("guardian"), str)
        assert isinstance(guardian.control, QLineEdit)
        is_typed = bool(guardian.control.text().strip())
        is_needed = is_minor(form.value("born_on"), self._data.setting.today)
        set_shown(guardian, is_needed or is_typed or guardian.control.hasFocus())
        for key in _NEW_GUARDIAN_KEYS:
            set_shown(form.fields[key], is_new_guardian)
        if is_needed and not is_typed:
            guardian.set_state("help", _("This member is a minor. Enter the adult who receives the mail."))
        elif form.value("guardian") is not None:
            form.validate("guardian")
        if form.value("housemate_id") is not None:
            form.validate("housemate_id")

    def _on_housemate_changed(self) -> None:
        """Propose the housemate's address and, for a minor, a guardian, where none is typed."""
        form = self._form
        field = form.fields["housemate_id"]
        housemate = self._persons.get(form.value("housemate_id"))
        field.set_state("")
        # A name that is still being typed may yet become somebody else's.
        is_whole = self._housemate.text() in self._housemate.choices
        if housemate is None or not is_whole or not field.control.hasFocus():
            return
        form.validate("housemate_id")
        self._propose_guardian()
        if not any(form.value(key) for key in LOCATION_FACTS):
            address = {
                "street": housemate.get_other("street"),
                "building": housemate.get_other("building"),
                "locality": housemate.get_other("locality"),
                "country": housemate.get_other("country"),
                "postcode": housemate.postcode,
                "city": housemate.city,
            }
            for key, value in address.items():
                if not form.value(key) and (key, value) != ("country", "FR"):
                    set_control_value(form.fields[key].control, value)

    def _describe_household(self, housemate_id: int) -> tuple[str, str] | None:
        """Name the whole household if it has more persons than the chosen one."""
        housemate = self._persons.get(housemate_id)
        detail = self._data.detail
        stored_names = {person.party_id: person.name for person in detail.household} if detail else {}
        if housemate_id in stored_names:
            names = ", ".join(stored_names.values()) if len(stored_names) > 1 else ""
        else:
            names = housemate.household if housemate else ""
        return ("help", _("In this household: {names}", names=names)) if names else None

    def _describe_guardian(self, guardian: int | str) -> tuple[str, str] | None:
        return ("help", _("This person will not be counted as a member.")) if isinstance(guardian, str) else None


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
