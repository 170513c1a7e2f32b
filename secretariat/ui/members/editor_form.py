"""The form of a member: every field of domain 7.6 in its section, for an organisation or a person."""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from functools import partial
from typing import Any

from PySide6.QtWidgets import QCheckBox, QLineEdit, QPlainTextEdit, QWidget

from secretariat.base import formats
from secretariat.base.dates import Tense
from secretariat.base.geography import check_postcode
from secretariat.base.i18n import _
from secretariat.base.identifiers import (
    check_ape,
    check_email,
    check_iban,
    check_phone,
    check_ridet,
    check_siret,
)
from secretariat.base.text import squeeze
from secretariat.members.rules import (
    AGREEMENTS,
    CHANNEL_LABELS,
    STATE_LABELS,
    AddressKind,
    Channel,
    PartyKind,
    Purpose,
    State,
)
from secretariat.members.rules.extra import PROGRAM_FIELDS, ExtraField, ExtraKind
from secretariat.members.transfer.fields import ADDRESS, BY_KEY, IDENTITY, MEMBERSHIP, REACH
from secretariat.ui.members.controls import (
    CodeEdit,
    MemberField,
    UsualWordField,
    extra_control,
    headcount_edit,
    legal_form_field,
)
from secretariat.ui.members.setting import EditorData
from secretariat.ui.widgets.dates import DateEdit
from secretariat.ui.widgets.fields import ComboField
from secretariat.ui.widgets.form import Form, judged
from secretariat.ui.widgets.tags import TagsEdit

CIVILITIES = ("Mme", "M.")


class MemberForm(Form):
    """Fields keyed by the command's names; ``postal_…``, ``billing_…``, ``rep_…`` and ``alt_…`` for the parts."""

    def __init__(
        self,
        data: EditorData,
        names: Mapping[int, str],
        *,
        extras: Mapping[str, QWidget] | None = None,
        parent: QWidget | None = None,
    ) -> None:
        """``names`` are the members by id; ``extras`` widgets to put after the section of their key."""
        super().__init__(parent)
        self.data = data
        self._extras, self._names = dict(extras or {}), names
        self._territory = data.setting.territory.value
        is_person = data.kind is PartyKind.PERSON
        self._extra("kinds")
        self._has_caller = data.is_prospect and not is_person
        if self._has_caller:
            self._caller()
        if is_person:
            self._person()
        else:
            self._organisation(names)
        self._reach()  # what is corrected most often is in sight
        self._seat()
        if not is_person:
            self._people()
        self._membership()
        self._other_addresses()
        self._rest()

    # Sections

    def _caller(self) -> None:
        """All that is known of a prospect after one call."""
        self.section(_("Who asks"), rule=False)
        self.add("name", _("Legal name"), QLineEdit(), 8, required=True)
        self.add("phone", _("Phone"), self._phone(), 4)
        self._contact("rep_", _("Direct line"))
        self.add("notes", _("Notes"), QPlainTextEdit(), 12)

    def _organisation(self, names: Mapping[int, str]) -> None:
        data = self.data
        self.section(_("Identity"), rule=self._has_caller)
        if not self._has_caller:
            self.add("name", _("Legal name"), QLineEdit(), 9, required=True)
        self.add("legal_form", _("Legal form"), legal_form_field(), 3)
        if self._territory == "caledonie":
            self.add("ridet", "RIDET", CodeEdit(check_ridet, formats.ridet), 6)
        else:
            self.add("siret", "SIRET", CodeEdit(check_siret, formats.siret), 6)
        self.add("ape", _("APE code"), CodeEdit(check_ape, formats.ape), 6)
        self.add("headcount", _("Headcount"), headcount_edit(), 4)
        self.add("headcount_on", _("Headcount on"), DateEdit(Tense.PAST, today=lambda: data.setting.today), 4)
        self._college(4)
        self._declared(IDENTITY)
        parent = MemberField(names, hint=_("Type the beginning of its name"))
        if data.detail is not None:
            parent.set_kept(data.detail.parent_id, data.detail.parent)
        self.add("parent_id", _("Parent group"), parent, 8)

    def _person(self) -> None:
        self.section(_("Identity"), rule=False)
        self.add("civility", _("Civility"), UsualWordField(CIVILITIES), 2)
        self.add("first_name", _("First name"), QLineEdit(), 4)
        self.add("last_name", _("Family name"), QLineEdit(), 6, required=True)
        self._declared(IDENTITY)
        self._college(6)

    def _declared(self, group: str) -> None:
        """The facts of a group that need no place of their own, three on a line."""
        for field in BY_KEY.values():
            if field.group == group and field.form is self.data.kind:
                control: QWidget = QLineEdit() if field.read is squeeze else CodeEdit(field.read, field.write)
                if field.tense is not None:
                    control = DateEdit(field.tense, today=lambda: self.data.setting.today)
                self.add(field.key, field.label, control, 4)

    def _college(self, span: int) -> None:
        options = [(None, "—"), *((each.id, each.name) for each in self.data.setting.colleges)]
        self.add("college_id", _("College"), ComboField(options), span)

    def _seat(self) -> None:
        person = self.data.kind is PartyKind.PERSON
        self.section(_("Address") if person else _("Address of the seat"))
        self._address("")
        departement = QLineEdit()
        departement.setPlaceholderText(_("From the postcode"))
        self.add("departement", _("Département"), departement, 4)
        self._declared(ADDRESS)

    def _people(self) -> None:
        if not self.data.is_new:
            self._extra("contacts")
            return
        if not self._has_caller:
            self.section(_("Titular representative"))
            self._contact("rep_")
        self.section(_("Alternate"))
        self._contact("alt_")

    def _contact(self, prefix: str, phone: str = "") -> None:
        self.add(f"{prefix}civility", _("Civility"), UsualWordField(CIVILITIES), 2)
        self.add(f"{prefix}first_name", _("First name"), QLineEdit(), 3)
        self.add(f"{prefix}last_name", _("Family name"), QLineEdit(), 3)
        self.add(f"{prefix}email", _("E-mail"), CodeEdit(check_email), 4)
        self.add(f"{prefix}phone", phone or _("Phone"), self._phone(), 4)
        self.add(f"{prefix}function", _("Function"), QLineEdit(), 8)

    def _membership(self) -> None:
        data = self.data
        self.section(_("Membership period"))
        self.add(
            "number",
            _("Number"),
            QLineEdit(),
            3,
            required=not data.is_new,
            help=_("Left empty: {number}", number=data.next_number) if data.is_new else "",
        )
        categories = [(each.id, each.name) for each in data.setting.categories]
        where = "" if categories else _("There is none yet: add one in the settings, under Categories and colleges.")
        self.add("category_id", _("Category"), ComboField(categories), 5, required=True, help=where)
        if data.is_new:
            states = (State.ACTIVE, State.CANDIDATE, State.PROSPECT)
            self.add("state", _("State"), ComboField([(each, _(STATE_LABELS[each])) for each in states]), 4)
        self.add("joined_on", _("Member since"), DateEdit(Tense.ENTRY, today=lambda: data.setting.today), 4)
        self.add("admitted_by", _("Admitted by"), QLineEdit(), 8, help=_("Board of 12 March, assembly…"))
        self.add("admitted_on", _("Admitted on"), DateEdit(Tense.ORIGIN, today=lambda: data.setting.today), 4)
        self._declared(MEMBERSHIP)
        self._beside(PROGRAM_FIELDS)
        if not data.is_new:
            self.add("former_names", _("Formerly called"), TagsEdit(name=_("Formerly called")), 12)
        self._extra("states")
        self.section(_("Domains of competence"))
        known = [each.name for each in data.setting.domains]
        self.add("domains", _("Domains"), TagsEdit(known=known, name=_("Domains")), 12)
        if own := data.setting.extra_fields[len(PROGRAM_FIELDS) :]:
            self.section(_("Fields of the association"))
            self._beside(own)

    def _beside(self, fields: Sequence[ExtraField]) -> None:
        """What the record keeps beside its columns; two short fields stand on one line."""
        for field in fields:
            control = extra_control(field, self._names, lambda: self.data.setting.today)
            is_long = field.kind in (ExtraKind.TEXT, ExtraKind.MEMBER)
            self.add(f"extra.{field.name}", field.title, control, 8 if is_long else 4)

    def _reach(self) -> None:
        self.section(_("Contact details"))
        self.add("email", _("E-mail"), CodeEdit(check_email), 6)
        self.add("website", _("Website"), QLineEdit(), 6)
        if not self._has_caller:
            self.add("phone", _("Phone"), self._phone(), 4)
        self.add("mobile", _("Mobile"), self._phone(), 4)
        channels = [(each, _(CHANNEL_LABELS[each])) for each in Channel]
        self.add("channel", _("Written to by"), ComboField(channels), 4)
        self.add("iban", "IBAN", CodeEdit(check_iban, formats.iban), 8)
        self._declared(REACH)

    def _other_addresses(self) -> None:
        for kind, title in (
            (AddressKind.POSTAL, _("Postal address, when it is another one")),
            (AddressKind.BILLING, _("Billing address, when it is another one")),
        ):
            self.section(title)
            prefix = f"{kind.value}_"
            self.add(f"{prefix}name", _("Addressee"), QLineEdit(), 6)
            self.add(f"{prefix}attention", _("For the attention of"), QLineEdit(), 6)
            self._address(prefix)

    def _rest(self) -> None:
        if not self._has_caller:
            self.section(_("Notes"))
            self.add("notes", _("Notes"), QPlainTextEdit(), 12)
        self.section(_("Consents"))
        if self.data.is_new:
            self.add(Purpose.NEWSLETTER, _("Newsletter"), QCheckBox(_(AGREEMENTS[Purpose.NEWSLETTER])), 12)
            self.add(Purpose.PUBLICATION, _("Publication"), QCheckBox(_(AGREEMENTS[Purpose.PUBLICATION])), 12)
        else:
            self._extra("consents")

    # Parts

    def _address(self, prefix: str) -> None:
        self.add(f"{prefix}street", _("Street"), QLineEdit(), 6)
        self.add(f"{prefix}postcode", _("Postcode"), QLineEdit(), 2, check=self._postcode_check(prefix))
        self.add(f"{prefix}city", _("City"), QLineEdit(), 4)
        self.add(f"{prefix}building", _("Building"), QLineEdit(), 4)
        self.add(f"{prefix}locality", _("P.O. box or locality"), QLineEdit(), 4)
        self.add(f"{prefix}country", _("Country"), QLineEdit(), 4)

    def _postcode_check(self, prefix: str) -> Any:
        def check(text: str) -> Any:
            is_abroad = str(self.value(f"{prefix}country") or "FR").upper() not in ("FR", "NC")
            return None if is_abroad else judged(partial(check_postcode, territory=territory))(text)

        territory = self.data.setting.territory.value
        return check

    def _phone(self) -> CodeEdit:
        territory = self.data.setting.territory
        return CodeEdit(lambda text: check_phone(text, territory.value), formats.phone)

    def _extra(self, key: str) -> None:
        widget = self._extras.get(key)
        if widget is not None:
            self.add_widget(widget)
