"""Build the member form for an organisation or a person."""

from __future__ import annotations

from collections.abc import Callable, Collection, Mapping, Sequence
from datetime import date
from functools import partial

from PySide6.QtCore import Qt
from PySide6.QtWidgets import QCheckBox, QLineEdit, QWidget

from secretariat.core import locale_formatting
from secretariat.core.date_parsing import DateTense
from secretariat.core.email_validation import check_email
from secretariat.core.i18n import _, pgettext
from secretariat.core.identifier_validation import check_ape, check_iban, check_ridet, check_siret
from secretariat.core.name_matching import NameChoice
from secretariat.core.postcode_lookup import check_postcode
from secretariat.core.text_normalization import collapse_spaces
from secretariat.features.dues.ui.shared.enrolment_fields import NewMemberFields
from secretariat.features.members.fields.importable_fields import ADDRESS, BY_KEY, IDENTITY, MEMBERSHIP, REACH
from secretariat.features.members.rules.company_groups import means_no_group
from secretariat.features.members.rules.extra_fields import SECOND_EMAIL, SPONSOR, ExtraField, ExtraKind
from secretariat.features.members.rules.members import (
    CHANNEL_LABELS,
    DEFAULT_CONSENT_TEXTS,
    STATE_LABELS,
    AddressKind,
    Channel,
    PartyKind,
    Purpose,
    State,
    get_category_title,
)
from secretariat.features.members.rules.sizes import SizeMeasure
from secretariat.features.members.text import format_image_answer
from secretariat.features.members.ui.shared.consents import list_unused_purposes
from secretariat.features.members.ui.shared.field_widgets import (
    FormattedCodeEdit,
    OpenChoiceField,
    build_extra_field_widget,
    build_legal_form_field,
    build_phone_edit,
    build_size_edit,
)
from secretariat.features.members_tab.member_display_status import is_state_offered
from secretariat.features.members_tab.rows import MemberRow
from secretariat.features.members_tab.ui.editor_data import MemberEditorData
from secretariat.features.members_tab.ui.family_fields import FamilyFields
from secretariat.ui.widgets.basic_controls import button, row, wrap_layout
from secretariat.ui.widgets.combo_field import ComboField
from secretariat.ui.widgets.date_time_fields import DateEdit
from secretariat.ui.widgets.name_picker import NamePicker, Outsiders
from secretariat.ui.widgets.tags_edit import TagsEdit
from secretariat.ui.widgets.validated_form_grid import COLUMNS, FormWidget, make_field_validator

CIVILITIES = ("Mme", "M.")
_MAIN_ADDRESS_PREFIX = ""


class MemberForm(FormWidget):
    """Hold the member's input fields, keyed like the fields of the command.

    Addresses use the prefixes ``postal_`` and ``billing_``, representatives ``rep_`` and ``alt_``.
    A person's form shows the everyday fields, and the others under « Plus ».
    """

    def __init__(
        self,
        data: MemberEditorData,
        names: Sequence[NameChoice[int]],
        features: Collection[str],
        *,
        members: Sequence[MemberRow] = (),
        extras: Mapping[str, QWidget] | None = None,
        parent: QWidget | None = None,
    ) -> None:
        """Build the form.

        Args:
            names: The members whom the name pickers offer.
            members: The listed members, from whom a housemate or a guardian is chosen.
            extras: Widgets to insert, by section key.
        """
        super().__init__(parent=parent)
        self.data = data
        self._unused_purposes = list_unused_purposes(features, data.setting.member_kind)
        if "newsletter" not in features:  # a new member gets news and invitations without being asked
            self._unused_purposes += (Purpose.NEWSLETTER,)
        self._extras = dict(extras or {})
        self._names = names
        self._territory = data.setting.territory.value
        self._has_organisations = data.setting.member_kind.has_organisations
        self._relatives: FamilyFields | None = None
        self._rare_widgets: list[QWidget] = []
        self.enrolment = None if data.enrolment is None else NewMemberFields(self, data.enrolment)
        is_person = data.kind is PartyKind.PERSON
        self._has_prospect_section = data.is_prospect and not is_person

        self._add_extra_widget("kinds")
        if is_person:
            self._add_everyday_person_fields(members)
            self._add_rare_person_fields()
        else:
            self._add_organisation_fields(names)

    def show_relevant_fields(self) -> None:
        """Show the guardian fields if they apply, and the fields under « Plus » if a draft changed one of them."""
        if self._relatives is not None:
            self._relatives.refresh()
        if any(self.fields.get(key) in self._rare_widgets for key in self.build_draft()):
            self.show_more()

    def show_more(self) -> None:
        """Replace the « Plus » button of a person's form with the fields that it stands for."""
        rare_widgets = self._rare_widgets
        self._rare_widgets = []
        for widget in rare_widgets:
            widget.show()
        if rare_widgets:
            self._more_row.hide()
        if self._relatives is not None:
            self._relatives.show_own_details()

    def focus(self, key: str) -> None:
        """Focus a field, after showing it if it is hidden."""
        if self.fields[key] in self._rare_widgets:
            self.show_more()
        self.fields[key].show()
        super().focus(key)

    def focus_first_empty(self) -> None:
        """Focus the name, as other forms do, and so that « Plus » stays closed."""
        if self.data.kind is PartyKind.PERSON:
            self.focus("first_name")
        else:
            self.focus("name")

    # Sections

    def _add_organisation_fields(self, names: Sequence[NameChoice[int]]) -> None:
        if self._has_prospect_section:
            self._add_prospect_section()
        self._add_organisation_section(names)
        self._add_contact_details_section()  # near the top: these fields are corrected most often
        self._add_main_address_section()
        self._add_contacts_section()
        self._add_membership_section()
        if self.data.setting.custom_fields:
            self.add_section(_("Custom fields"))
            self._add_extra_fields(self.data.setting.custom_fields)
        self._add_other_address_sections()
        self._add_notes_and_consents()

    def _add_prospect_section(self) -> None:
        """Add the few fields that can be filled in after a prospect's first phone call."""
        self.add_section(_("Requester"), rule=False)
        self.add_text("name", _("Legal name"), span=8, required=True)
        self.add("phone", _("Phone"), self._build_phone_edit(), 4)
        self._add_contact_fields("rep_", _("Direct line"))
        self.add_paragraphs("notes", _("Notes"), span=12)

    def _add_organisation_section(self, names: Sequence[NameChoice[int]]) -> None:
        data = self.data
        self.add_section(_("Identity"), rule=self._has_prospect_section)
        if not self._has_prospect_section:
            self.add_text("name", _("Legal name"), span=9, required=True)
        self.add("legal_form", _("Legal form"), build_legal_form_field(), 3)
        if self._territory == "caledonie":
            self.add("ridet", "RIDET", FormattedCodeEdit(check_ridet, locale_formatting.format_ridet), 6)
        else:
            self.add("siret", "SIRET", FormattedCodeEdit(check_siret, locale_formatting.format_siret), 6)
        self.add("ape", _("APE code"), FormattedCodeEdit(check_ape, locale_formatting.format_ape), 6)
        self._add_size_fields(SizeMeasure.HEADCOUNT, data.setting.today)
        self._add_college_field(4)
        self._add_size_fields(SizeMeasure.TURNOVER, data.setting.today)
        self._add_declared_fields(IDENTITY)

        groups = [NameChoice(group.id, group.name) for group in data.outside_groups]
        parent = NamePicker([*groups, *names], Outsiders.AS_TYPED)
        if data.detail is not None and data.detail.parent_id is not None:
            parent.add_choice(NameChoice(data.detail.parent_id, data.detail.parent))
        self.add("parent_id", _("Parent group"), parent, 8, check=self._describe_typed_group)

    def _describe_typed_group(self, parent: int | str) -> tuple[str, str] | None:
        """Return the hint that says what will be recorded for a name that was not chosen from the list."""
        if not isinstance(parent, str) or means_no_group(parent):
            return None
        if name := self.data.group_names.find(parent):
            return "ok", name
        return "help", _("“{name}” will be recorded as a new group, without being a member.", name=parent)

    def _add_everyday_person_fields(self, members: Sequence[MemberRow]) -> None:
        setting = self.data.setting
        self.add("civility", _("Mr/Ms"), OpenChoiceField(CIVILITIES), 2)
        self.add_text("first_name", _("First name"), span=3)
        self.add_text("last_name", _("Family name"), span=4, required=True)
        self.add("born_on", BY_KEY["born_on"].label, DateEdit(DateTense.ORIGIN, today=lambda: setting.today), 3)
        if setting.member_kind.has_persons:
            self._relatives = FamilyFields(self, self.data, members)
            self._relatives.add_guardian_fields()

        self.add("phone", _("Phone"), self._build_phone_edit(), 3)
        self.add("mobile", _("Mobile"), self._build_phone_edit(), 3)
        self.add("email", _("E-mail"), FormattedCodeEdit(check_email), 6)
        self._add_street_and_town(_MAIN_ADDRESS_PREFIX)

        if self.enrolment is not None:
            self.enrolment.add_season()
        self._add_category_field(4)
        if self._relatives is not None:
            self._relatives.add_housemate_field()
        if self.enrolment is not None:
            self.enrolment.add_activities()
            if setting.has_discounts:
                self.enrolment.add_discount()
            self.enrolment.add_amount(4)

        self._next_line()
        self._add_extra_fields(setting.custom_fields, span=3)

    def _add_rare_person_fields(self) -> None:
        self.more = button(
            pgettext("form", "More"), "link", icon="down", compact=True, on=lambda: self.focus("building")
        )
        self._more_row = wrap_layout(row(self.more, None))
        self.add_widget(self._more_row)

        everyday_widgets = set(self._list_child_widgets())
        if self.enrolment is not None and "discount" not in self.fields:
            self.enrolment.add_discount()
        self.add_section(_("Other details"))
        self._add_address_details(_MAIN_ADDRESS_PREFIX)
        self._add_departement_field()
        self._add_declared_fields(IDENTITY)
        self._add_channel_and_iban()
        if self._has_organisations:
            self.add_text("website", _("Website"), span=6)
            self._add_college_field(6)
        self._add_membership_section()
        self._add_other_address_sections()
        self._add_notes_and_consents()

        # Every widget that was added after the « Plus » button starts hidden.
        self._rare_widgets = [widget for widget in self._list_child_widgets() if widget not in everyday_widgets]
        for widget in self._rare_widgets:
            widget.hide()

    def _list_child_widgets(self) -> list[QWidget]:
        return list(self.findChildren(QWidget, options=Qt.FindChildOption.FindDirectChildrenOnly))

    def _add_declared_fields(self, group: str) -> None:
        """Add the declared fields of a group that need no special layout, three per line."""
        for field in BY_KEY.values():
            if field.group == group and field.form is self.data.kind and field.key not in self.fields:
                control: QWidget
                if field.tense is not None:
                    control = DateEdit(field.tense, today=lambda: self.data.setting.today)
                elif field.read is collapse_spaces:
                    control = QLineEdit()
                else:
                    control = FormattedCodeEdit(field.read, field.write)
                self.add(field.key, field.label, control, 4)

    def _add_size_fields(self, measure: SizeMeasure, today: date) -> None:
        span = measure.pick(4, 6)
        self.add(measure.value, _(measure.label), build_size_edit(measure), span)
        self.add(measure.date_key, measure.date_label, DateEdit(DateTense.PAST, today=lambda: today), span)

    def _add_college_field(self, span: int) -> None:
        options = [(None, "—"), *((college.id, college.name) for college in self.data.setting.colleges)]
        self.add("college_id", _("College"), ComboField(options), span)

    def _add_main_address_section(self) -> None:
        self.add_section(_("Registered office address"))
        self._add_street_and_town(_MAIN_ADDRESS_PREFIX)
        self._add_address_details(_MAIN_ADDRESS_PREFIX)
        self._add_departement_field()

    def _add_departement_field(self) -> None:
        departement = QLineEdit()
        departement.setPlaceholderText(_("From the postcode"))
        self.add("departement", self.data.setting.territory.area_title, departement, 4)
        self._add_declared_fields(ADDRESS)

    def _add_contacts_section(self) -> None:
        if not self.data.is_new:
            self._add_extra_widget("contacts")
            return
        if not self._has_prospect_section:
            self.add_section(_("Main representative"))
            self._add_contact_fields("rep_")
        self.add_section(_("Alternate"))
        self._add_contact_fields("alt_")

    def _add_contact_fields(self, prefix: str, phone_title: str = "") -> None:
        self.add(f"{prefix}civility", _("Mr/Ms"), OpenChoiceField(CIVILITIES), 2)
        self.add(f"{prefix}first_name", _("First name"), QLineEdit(), 3)
        self.add(f"{prefix}last_name", _("Family name"), QLineEdit(), 3)
        self.add(f"{prefix}email", _("E-mail"), FormattedCodeEdit(check_email), 4)
        self.add(f"{prefix}phone", phone_title or _("Phone"), self._build_phone_edit(), 4)
        self.add(f"{prefix}function", _("Position"), QLineEdit(), 8)

    def _add_membership_section(self) -> None:
        data = self.data
        self.add_section(_("Membership period"))
        self.add_text(
            "number",
            _("Number"),
            span=3,
            required=not data.is_new,
            help=_("Default: {number}", number=data.next_number) if data.is_new else "",
        )
        if data.kind is PartyKind.ORGANISATION:
            self._add_category_field(5)
        if data.is_new:
            states = (State.ACTIVE, State.CANDIDATE, State.PROSPECT)
            options = [
                (state, _(STATE_LABELS[state])) for state in states if is_state_offered(state, data.setting.member_kind)
            ]
            self.add("state", _("State"), ComboField(options), 4)

        self.add("joined_on", _("Member since"), DateEdit(DateTense.ENTRY, today=lambda: data.setting.today), 4)
        self.add_text("admitted_by", _("Admitted by"), span=8, help=_("For example: board meeting of 12 March"))
        self.add("admitted_on", _("Admitted on"), DateEdit(DateTense.ORIGIN, today=lambda: data.setting.today), 4)
        self._add_declared_fields(MEMBERSHIP)

        if data.kind is PartyKind.ORGANISATION and self.enrolment is not None:
            self.enrolment.add_season()
            self.enrolment.add_activities()
            self.enrolment.add_discount()
            self.enrolment.add_amount(4)

        self._add_extra_fields([SPONSOR])
        if not data.is_new:
            self.add("former_names", _("Formerly called"), TagsEdit(name=_("Formerly called")), 12)
        self._add_extra_widget("states")

        if self._has_organisations:
            self.add_section(_("Areas of expertise"))
            domain_names = [domain.name for domain in data.setting.domains]
            self.add("domains", _("Expertise"), TagsEdit(suggestions=domain_names, name=_("Expertise")), 12)

    def _add_category_field(self, span: int) -> None:
        """Add a new member's rate or, in its place, the button that opens a known member's enrolment."""
        if self.enrolment is None:
            self._add_extra_widget("enrolment", span)
            return

        setting = self.data.setting
        if setting.categories:
            help_text = ""
        elif self._has_organisations:
            help_text = _("First add a category in Settings › Categories and colleges.")
        else:
            help_text = _("Add a rate in the Dues tab first.")
        self.enrolment.add_rate(
            get_category_title(setting.member_kind), span, help_text, is_category=self._has_organisations
        )

    def _add_extra_fields(self, fields: Sequence[ExtraField], span: int | None = None) -> None:
        """Add inputs for extra fields, which have no database column. Without a ``span``, texts get a long one."""
        for field in fields:
            control = build_extra_field_widget(field, self._names, lambda: self.data.setting.today)
            default_span = 8 if field.kind in (ExtraKind.TEXT, ExtraKind.MEMBER) else 4
            self.add(f"extra.{field.name}", field.title, control, span or default_span)

    def _add_contact_details_section(self) -> None:
        self.add_section(_("Contact details"))
        self.add("email", _("E-mail"), FormattedCodeEdit(check_email), 6)
        self.add_text("website", _("Website"), span=6)
        if not self._has_prospect_section:
            self.add("phone", _("Phone"), self._build_phone_edit(), 4)
        self.add("mobile", _("Mobile"), self._build_phone_edit(), 4)
        self._add_channel_and_iban()

    def _add_channel_and_iban(self) -> None:
        channels = [(channel, _(CHANNEL_LABELS[channel])) for channel in Channel]
        self.add("channel", _("Contact method"), ComboField(channels), 4)
        self.add("iban", "IBAN", FormattedCodeEdit(check_iban, locale_formatting.format_iban), 8)
        self.add(f"extra.{SECOND_EMAIL.name}", SECOND_EMAIL.title, FormattedCodeEdit(check_email), 6)
        self._add_declared_fields(REACH)

    def _add_other_address_sections(self) -> None:
        for kind, title in (
            (AddressKind.POSTAL, _("Postal address, if different")),
            (AddressKind.BILLING, _("Billing address, if different")),
        ):
            if kind is AddressKind.BILLING and not self._has_organisations:
                continue
            self.add_section(title)
            prefix = f"{kind.value}_"
            self.add(f"{prefix}name", _("Addressee"), QLineEdit(), 6)
            self.add(f"{prefix}attention", _("For the attention of"), QLineEdit(), 6)
            self._add_street_and_town(prefix)
            self._add_address_details(prefix)

    def _add_notes_and_consents(self) -> None:
        if not self._has_prospect_section:
            self.add_section(_("Notes"))
            self.add_paragraphs("notes", _("Notes"), span=12)

        self.add_section(_("Consents"))
        if self.data.is_new:
            purposes = {Purpose.NEWSLETTER: _("Newsletter"), Purpose.PUBLICATION: _("Publication")}
            for purpose, title in purposes.items():
                if purpose not in self._unused_purposes:
                    self.add(purpose, title, QCheckBox(_(DEFAULT_CONSENT_TEXTS[purpose])), 12)
            if self.data.kind is PartyKind.PERSON:
                answers = [(answer, format_image_answer(answer)) for answer in (None, True, False)]
                self.add(Purpose.IMAGE, _(Purpose.IMAGE.label), ComboField(answers), 6)
        else:
            self._add_extra_widget("consents")

    # Helpers

    def _add_street_and_town(self, prefix: str) -> None:
        self.add(f"{prefix}street", _("Address"), QLineEdit(), 6)
        self.add(f"{prefix}postcode", _("Postcode"), QLineEdit(), 2, check=self._build_postcode_check(prefix))
        self.add(f"{prefix}city", _("Town"), QLineEdit(), 4)

    def _add_address_details(self, prefix: str) -> None:
        self.add(f"{prefix}building", _("Building"), QLineEdit(), 4)
        self.add(f"{prefix}locality", _("P.O. box or locality"), QLineEdit(), 4)
        self.add(f"{prefix}country", _("Country"), QLineEdit(), 4)

    def _build_postcode_check(self, prefix: str) -> Callable[[str], tuple[str, str] | None]:
        validate = make_field_validator(partial(check_postcode, territory=self._territory))

        def check(text: str) -> tuple[str, str] | None:
            is_abroad = str(self.value(f"{prefix}country") or "FR").upper() not in ("FR", "NC")
            return None if is_abroad else validate(text)

        return check

    def _build_phone_edit(self) -> FormattedCodeEdit:
        return build_phone_edit(self.data.setting.territory)

    def _add_extra_widget(self, key: str, span: int = COLUMNS) -> None:
        widget = self._extras.get(key)
        if widget is not None:
            self.add_widget(widget, span)
