"""Provide the household and guardian fields of the member form."""

from __future__ import annotations

from collections.abc import Sequence

from PySide6.QtCore import QObject
from PySide6.QtWidgets import QCheckBox, QLineEdit

from secretariat.core.email_validation import check_email
from secretariat.core.i18n import _
from secretariat.core.name_matching import NameChoice
from secretariat.core.text_normalization import name_key
from secretariat.features.members.rules.age import is_minor
from secretariat.features.members.rules.extra_fields import SECOND_EMAIL
from secretariat.features.members.rules.field_definitions import LOCATION_FACTS
from secretariat.features.members.rules.members import PartyKind
from secretariat.features.members.ui.shared.field_widgets import FormattedCodeEdit, build_phone_edit
from secretariat.features.members_tab.rows import MemberRow
from secretariat.features.members_tab.ui.editor_data import MemberEditorData
from secretariat.features.members_tab.ui.name_choices import describe_member
from secretariat.ui.widgets.basic_controls import set_shown
from secretariat.ui.widgets.control_values import set_control_value
from secretariat.ui.widgets.name_picker import NamePicker, Outsiders
from secretariat.ui.widgets.validated_form_grid import FormWidget

_GUARDIAN_DETAIL_KEYS = ("guardian_email", "guardian_phone")
_SECOND_EMAIL_KEY = f"extra.{SECOND_EMAIL.name}"


def _is_changed_by_user(picker: NamePicker[int], proposed_id: int | None) -> bool:
    """Return whether a picker holds a text other than the name that was proposed in it."""
    return bool(picker.text()) and (picker.value() is None or picker.value() != proposed_id)


def _holds_full_name(picker: NamePicker[int]) -> bool:
    """Return whether a picker holds a whole name. One that is still being typed may yet become somebody else's."""
    return picker.text() in picker.choices


class HouseholdAndGuardianFields(QObject):
    """Add a person's household and guardian fields to the member form, and show those that apply."""

    def __init__(self, form: FormWidget, data: MemberEditorData, members: Sequence[MemberRow]) -> None:
        super().__init__(form)
        self._form = form
        self._data = data
        self._proposed_guardian_id: int | None = None
        self._proposed_housemate_id: int | None = None
        self._proposed_address: dict[str, str] = {}  # by field, as the form holds it
        self._offered_second_email = ""
        # What the e-mail and phone fields held for each guardian; None stands for a new one.
        self._typed_details: dict[int | None, list[str]] = {}
        self._shown_guardian_id: int | None = None

        detail = data.detail
        own_id = detail.id if detail else None
        self._persons = {row.id: row for row in members if row.kind is PartyKind.PERSON and row.id != own_id}
        wards = (row for row in self._persons.values() if row.guardian_id is not None)
        self._wards = sorted(wards, key=lambda row: row.has_left)

        choices = {id_: describe_member(row) for id_, row in self._persons.items()}
        housemate = NamePicker(choices.values(), hint=_("Name of a member"))
        for row in members:
            if row.guardian_id is not None and row.guardian_id != own_id:
                choices.setdefault(row.guardian_id, NameChoice(row.guardian_id, row.guardian))
        guardian = NamePicker(choices.values(), Outsiders.ADDED, hint=_("First name and family name"))
        if detail is not None and detail.first_housemate is not None:
            housemate.add_choice(NameChoice(detail.first_housemate.party_id, detail.first_housemate.name))
        if detail is not None and detail.guardian is not None:
            guardian.add_choice(NameChoice(detail.guardian.party_id, detail.guardian.name))

        housemate.setClearButtonEnabled(True)
        form.add("housemate_id", _("Same family as…"), housemate, 8, check=self._describe_household)
        form.add("guardian", _("Legal guardian"), guardian, 5, check=self._describe_guardian)
        form.add("guardian_email", _("Guardian’s e-mail"), FormattedCodeEdit(check_email), 4)
        form.add("guardian_phone", _("Guardian’s phone"), build_phone_edit(data.setting.territory), 3)
        for key in ("guardian", *_GUARDIAN_DETAIL_KEYS):
            form.fields[key].hide()

        self._second_parent_box = QCheckBox()
        form.add_widget(self._second_parent_box)
        self._second_parent_box.hide()
        self._second_parent_box.toggled.connect(self._on_second_parent_toggled)

        housemate.textChanged.connect(self._on_housemate_changed)
        self._housemate = housemate
        self._guardian = guardian
        guardian.textChanged.connect(self._show_guardian_details)
        guardian.textChanged.connect(self.refresh)
        form.changed.connect(self._on_form_changed)

    def _on_form_changed(self, key: str) -> None:
        if key == "born_on":
            self._propose_guardian()
        elif key == "guardian":
            self._show_guardian_details()
            self._propose_guardian_household()
        elif key in ("first_name", "last_name") and self._data.is_new and not self._guardian.text():
            self._propose_children_household()
        self.refresh()

    def _list_wards(self, guardian_id: int | None) -> list[MemberRow]:
        """List a guardian's other children, current members first."""
        return [row for row in self._wards if row.guardian_id == guardian_id]

    def _show_guardian_details(self) -> None:
        """Show the e-mail address and phone of the guardian who is now named, so that nobody gets another's."""
        guardian_id = self._guardian.known_value()
        if guardian_id == self._shown_guardian_id:
            return

        controls = [self._form.fields[key].control for key in _GUARDIAN_DETAIL_KEYS]
        self._typed_details[self._shown_guardian_id] = [self._form.value(key) for key in _GUARDIAN_DETAIL_KEYS]
        self._shown_guardian_id = guardian_id
        details = self._typed_details.get(guardian_id) or self._get_stored_details(guardian_id)
        for control, text in zip(controls, details, strict=True):
            set_control_value(control, text)

    def _get_stored_details(self, guardian_id: int | None) -> list[str]:
        """Return a guardian's e-mail address and phone, as the list of members knows them."""
        if guardian_id is not None and (member := self._persons.get(guardian_id)):
            return [member.own_email, member.get_other("mobile") or member.phone]
        if wards := self._list_wards(guardian_id):
            return [wards[0].guardian_email, wards[0].parent_phone]
        return ["", ""]

    def _propose_guardian_household(self) -> None:
        """Propose the household of the guardian's other children, or else the guardian's own."""
        guardian_id = self._guardian.known_value()
        relatives = self._list_wards(guardian_id)
        if guardian_id is not None and guardian_id in self._persons:
            relatives.append(self._persons[guardian_id])
        relative = min(relatives, key=lambda row: row.has_left, default=None)
        self._propose_housemate(relative)

        if relative is not None and _holds_full_name(self._guardian) and self._housemate.value() == relative.id:
            self._propose_address(relative)

    def _propose_children_household(self) -> None:
        """Propose her children's household to a guardian who joins."""
        name = name_key(self._form.value("first_name") + self._form.value("last_name"))
        wards = (row for row in self._wards if row.guardian_id not in self._persons)
        self._propose_housemate(next((row for row in wards if name_key(row.guardian) == name), None))

    def _propose_housemate(self, relative: MemberRow | None) -> None:
        """Fill the household field or take back the last proposal, unless the user has changed that field."""
        relative_id = relative.id if relative else None
        is_typed = _is_changed_by_user(self._housemate, self._proposed_housemate_id)
        if not is_typed and relative_id != self._proposed_housemate_id:
            self._take_back_address()
            self._proposed_housemate_id = relative_id
            self._housemate.set_value(relative_id)

    def _offer_second_parent(self) -> None:
        """Offer the second e-mail address of the guardian's other children, unticked: a half-brother has another."""
        siblings = self._list_wards(self._guardian.known_value())
        sibling = next((row for row in siblings if row.extra.get(SECOND_EMAIL.name)), None)
        address = sibling.extra[SECOND_EMAIL.name] if sibling else ""
        box = self._second_parent_box
        if address != self._offered_second_email:
            box.setChecked(False)  # takes back the address that was accepted with another guardian
            self._offered_second_email = address

        current = self._form.value(_SECOND_EMAIL_KEY)
        is_accepted = bool(address) and current == address
        if not is_accepted:
            box.setChecked(False)
        if sibling is not None:
            text = _("Send a copy to {address}, as for {name}", address=address, name=sibling.name)
            box.setText(text.replace("&", "&&"))
        set_shown(box, sibling is not None and (box.isChecked() or not current))

    def _on_second_parent_toggled(self, is_ticked: bool) -> None:
        """Fill in the offered address, or take it back unless the user has typed another."""
        field = self._form.fields[_SECOND_EMAIL_KEY]
        if is_ticked:
            set_control_value(field.control, self._offered_second_email)
            field.show()
        elif self._form.value(_SECOND_EMAIL_KEY) == self._offered_second_email:
            set_control_value(field.control, "")

    def _propose_guardian(self) -> None:
        """Fill a minor's empty guardian field with the housemate, or with that housemate's own guardian."""
        form = self._form
        today = self._data.setting.today
        control = form.fields["guardian"].control
        housemate = self._persons.get(form.value("housemate_id"))
        assert isinstance(control, NamePicker)
        if _is_changed_by_user(control, self._proposed_guardian_id):
            return

        guardian_id = None
        if housemate is not None and is_minor(form.value("born_on"), today):
            is_child = is_minor(housemate.get_other("born_on") or None, today)
            guardian_id = housemate.guardian_id or (None if is_child else housemate.id)
        self._proposed_guardian_id = guardian_id
        control.set_value(guardian_id)

    def refresh(self) -> None:
        """Show the guardian field for a minor, and the e-mail and phone fields once a guardian is named."""
        form = self._form
        guardian = form.fields["guardian"]
        assert isinstance(guardian.control, QLineEdit)
        is_typed = bool(guardian.control.text().strip())
        is_needed = is_minor(form.value("born_on"), self._data.setting.today)
        set_shown(guardian, is_needed or is_typed or guardian.control.hasFocus())
        for key in _GUARDIAN_DETAIL_KEYS:
            set_shown(form.fields[key], form.value("guardian") is not None)
        self._offer_second_parent()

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

        if housemate is None or not _holds_full_name(self._housemate) or not field.control.hasFocus():
            return

        form.validate("housemate_id")
        self._propose_guardian()
        self._propose_address(housemate)

    def _propose_address(self, housemate: MemberRow) -> None:
        """Copy the housemate's address into the form, unless an address is being typed."""
        form = self._form
        self._take_back_address()
        if any(form.value(key) for key in LOCATION_FACTS):
            return

        address = {
            "street": housemate.get_other("street"),
            "building": housemate.get_other("building"),
            "locality": housemate.get_other("locality"),
            "country": housemate.get_other("country"),
            "postcode": housemate.postcode,
            "city": housemate.city,
        }
        if address["country"] == "FR":
            del address["country"]  # the form shows France as an empty field
        for key, value in address.items():
            if not form.value(key):
                set_control_value(form.fields[key].control, value)
                self._proposed_address[key] = form.value(key)

    def _take_back_address(self) -> None:
        """Clear the address that was proposed for another household, unless the user has changed it."""
        form = self._form
        if all(form.value(key) == value for key, value in self._proposed_address.items()):
            for key in self._proposed_address:
                set_control_value(form.fields[key].control, "")
        self._proposed_address = {}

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
