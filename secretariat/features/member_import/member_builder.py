"""Build one member from the values of an imported line: kind, name, contacts, addresses and phones."""

from __future__ import annotations

import re
from collections.abc import Iterable, Mapping
from contextlib import suppress
from dataclasses import dataclass
from datetime import date
from typing import Any

from secretariat.core.errors import UserError
from secretariat.core.i18n import _
from secretariat.core.identifier_validation import check_phone, check_siret, parse_mainland_phone
from secretariat.core.locale_formatting import format_siret as siret_text
from secretariat.core.name_recognition import is_civility, is_organisation_name, is_person_name
from secretariat.core.postcode_lookup import Territory, normalize_town_name
from secretariat.core.text_normalization import name_key, normalize
from secretariat.features.member_import.address_parsing import (
    FRENCH_COUNTRY_CODES,
    is_normalized_postcode,
    normalize_draft_address,
)
from secretariat.features.member_import.couples import WHOLE_NAME_KEYS
from secretariat.features.member_import.imported_line_draft import NO_NAMES, MemberImportDraft
from secretariat.features.members.commands import NewAddress, NewContact
from secretariat.features.members.fields.enum_parsing import infer_state_from_remark, is_accounts_function
from secretariat.features.members.fields.importable_fields import BY_KEY
from secretariat.features.members.rules.field_definitions import ADDRESS_FACTS, CONTACT_DETAIL, list_fields_tagged
from secretariat.features.members.rules.members import (
    AddressKind,
    ContactRoleKind,
    Gender,
    PartyKind,
    State,
    adapt_state_to_kind,
    read_sex_field,
)
from secretariat.features.members.rules.name_parsing import (
    UNKNOWN_ORDER,
    FullName,
    NameOrder,
    is_personal_email,
    is_split_doubtful,
    is_titled_person_name,
    split_full_name,
)
from secretariat.importing.cells import is_building, is_street

_SEVERAL_PHONES = re.compile(r":::|[;|\n]| / | ou |(?<=\d\d)\s?[,/-] ?(?=0\d(?:\W?\d\d){4}$)")
_DIALLED = re.compile(r"\+?\d[\d\s./()-]{4,}\d")
_NAME_WITH_REMARK = re.compile(r"(?P<name>.{1,80}?) ?\((?P<remark>.+)\)")
_SIREN_LENGTH = 9
_NIC_LENGTH = 5
MOBILE_PREFIXES = ("+336", "+337")
_WITHOUT_LEADING_ZERO = re.compile(r"[1-9](?: ?\d){8}")  # a spreadsheet read it as a number
_FRENCH_MOBILE = re.compile(r"0[67](?:\W?\d\d){4}$")
CONTACT_DETAIL_KEYS = list_fields_tagged(CONTACT_DETAIL)
_INDIVIDUAL_MARKERS = frozenset(
    (
        "a titre individuel",
        "a titre personnel",
        "independant",
        "independante",
        "individuel",
        "individuelle",
        "particulier",
        "personne physique",
        "retraite",
        "retraitee",
    )
)
_PERSON_ONLY_KEYS = ("born_on", "nationality")
_PERSON_KEYS = frozenset((*FullName._fields, *_PERSON_ONLY_KEYS, "profession", *WHOLE_NAME_KEYS))


@dataclass(frozen=True, slots=True, kw_only=True)
class ImportColumnSummary:
    """Summarize which fields a file's columns hold, so that absent ones are not looked for on each line."""

    has_siren: bool
    has_kind: bool
    has_postcode: bool
    has_country: bool
    has_end: bool
    has_order: bool
    has_order_day: bool
    phones: tuple[str, ...]
    has_people: bool
    has_addresses: bool
    role_keys: frozenset[str]
    name_orders: Mapping[str, NameOrder]
    ending: State
    has_contact_details: bool
    is_mixed: bool = False
    """Whether the only name column holds both persons and organisations."""
    has_only_persons: bool = False

    @classmethod
    def from_keys(
        cls, keys: Iterable[str], name_orders: Mapping[str, NameOrder], ending: State = State.RESIGNED
    ) -> ImportColumnSummary:
        """Summarize the mapped field keys. ``name_orders`` holds the order of each column of whole names."""
        key_set = frozenset(keys)
        return cls(
            has_siren=bool(key_set & {"siren", "nic"}),
            has_kind="kind" in key_set,
            has_postcode="postcode" in key_set,
            has_country="country" in key_set,
            has_end="left_on" in key_set,
            has_order="order_status" in key_set,
            has_order_day="ordered_on" in key_set,
            phones=tuple(key for key in ("phone", "mobile") if key in key_set or "phone" in key_set),
            has_people=any(key.startswith("contact.") or key in _PERSON_KEYS for key in key_set),
            has_addresses=any(key.startswith(("postal.", "billing.")) for key in key_set),
            role_keys=frozenset(key for key in key_set if key.endswith(".roles")),
            name_orders=name_orders,
            ending=ending,
            has_contact_details=has_contact_detail_columns(key_set),
        )


def has_contact_detail_columns(keys: Iterable[str]) -> bool:
    """Return whether a list has columns for contacts' e-mails or phones, separate from the organisation's."""
    return any(key.startswith("contact.") and key.endswith(CONTACT_DETAIL_KEYS) for key in keys)


def _assign_name(draft: MemberImportDraft, columns: ImportColumnSummary) -> None:
    """Set a draft's name and kind, and the state implied by a remark beside the name."""
    values = draft.values
    if columns.is_mixed and "siret" not in values and is_person_name(values.get("name", "")):
        values["kind"] = PartyKind.PERSON
        draft.add_warning(_("Imported as a person. If it is an organisation, you can convert its record."))
        _resolve_kind_and_name(draft, columns)
        return

    has_only_organisations = not (columns.has_people or columns.has_kind or columns.has_only_persons)
    if has_only_organisations and "name" in values and not is_titled_person_name(values["name"]):
        draft.name = values["name"]
        return

    remark = _clean_family_names(draft)
    _resolve_kind_and_name(draft, columns)
    if remark and draft.kind is PartyKind.PERSON:
        _apply_remark(draft, remark)


def _apply_remark(draft: MemberImportDraft, remark: str) -> None:
    """Give a new member the state that a remark such as « décédé » implies, with a warning."""
    state_label = draft.set_inferred_state(infer_state_from_remark(remark))
    if state_label:
        draft.add_warning(
            _("The list says “{remark}”, so a new member gets the status “{state}”.", remark=remark, state=state_label)
        )


def assemble_member_draft(
    draft: MemberImportDraft, territory: Territory, today: date, columns: ImportColumnSummary
) -> None:
    """Convert a draft's raw values in place into the fields of a new member, and set its name.

    The name keys are computed later by ``assign_name_keys``.
    """
    values = draft.values
    if columns.has_order or columns.has_order_day:
        _apply_order(draft)
    if columns.has_siren:
        _combine_siren_and_nic(draft)

    _assign_name(draft, columns)
    if "extra" in values:
        _infer_civility(draft)

    _normalize_address_and_phones(draft, territory, columns)
    if columns.has_people:
        _build_contacts(draft, territory, columns)
    if columns.has_addresses:
        _build_addresses(draft, territory)

    if columns.has_end and (left_on := values.get("left_on")):
        _apply_departure(draft, left_on, today, columns.ending)
    if state := values.get("state"):
        values["state"] = adapt_state_to_kind(draft.kind, state)

    if draft.note_lines:
        notes = "\n".join(draft.note_lines)
        values["notes"] = f"{values['notes']}\n{notes}" if values.get("notes") else notes
    if draft.name in NO_NAMES and not draft.reasons:
        draft.reject(_("This line has no name. Add it in your list."))
        draft.may_be_member = bool(values.get("contacts"))


def _apply_order(draft: MemberImportDraft) -> None:
    """Reject the line of an order that is not paid, and take the order's date as a missing joining date."""
    values = draft.values
    is_unpaid = values.pop("order_status", "")
    if is_unpaid:
        draft.reject(_("The order is cancelled, refunded or not paid yet. If its payment was recorded, cancel it."))

    ordered_on = values.pop("ordered_on", None)
    if ordered_on and "joined_on" not in values:
        values["joined_on"] = ordered_on
        draft.is_ordered = True


def _normalize_address_and_phones(draft: MemberImportDraft, territory: Territory, columns: ImportColumnSummary) -> None:
    """Normalize the main address, then the phones, whose form depends on its country."""
    values = draft.values
    if columns.has_country or not is_normalized_postcode(values.get("postcode", ""), territory):
        normalize_draft_address(draft, "", territory, finds_postcode=not columns.has_postcode)
    if "building" in values and is_street(values["building"]) and _is_address_complement(values.get("street", "")):
        values["building"], values["street"] = values["street"], values["building"]
    if city := values.get("city"):
        values["city"] = normalize_town_name(city, values.get("postcode", ""))

    is_french = values.get("country", "") in FRENCH_COUNTRY_CODES
    for key in columns.phones:
        if is_french and (plain := parse_mainland_phone(values.get(key, ""))):
            values[key] = plain
        elif key in values:
            _normalize_phone(draft, values, key, territory)


def _is_address_complement(text: str) -> bool:
    """Return whether an address line is a complement such as « Résidence Les Pins » or « chez M. Roy »."""
    return bool(is_building(text) or text.lower().startswith("chez ")) and not is_street(text)


def _apply_departure(draft: MemberImportDraft, left_on: date, today: date, ending: State) -> None:
    joined = draft.values.get("joined_on")
    if joined and left_on < joined:
        draft.reject(_("The leaving date is before the joining date. Check both dates."))
    if left_on <= today and "state" not in draft.values:
        draft.values["state"] = ending
        draft.is_state_inferred = True


def _combine_siren_and_nic(draft: MemberImportDraft) -> None:
    values = draft.values
    siren = values.pop("siren", "")
    nic = values.pop("nic", "")
    if "siret" in values or not siren:
        return

    digits = "".join(filter(str.isdecimal, siren)).zfill(_SIREN_LENGTH)
    number = "".join(filter(str.isdecimal, nic))
    if number:
        try:
            values["siret"] = check_siret(digits + number.zfill(_NIC_LENGTH))
        except UserError as error:
            draft.report_invalid_cell("siren", f"{siren} {nic}", error)
    else:
        if digits.strip("0"):
            values["siren"] = digits  # not a member field; only used to distinguish namesakes
        draft.keep_in_notes("siren", siren)


def _infer_civility(draft: MemberImportDraft) -> None:
    """Give a person without a civility that of her « Sexe » cell, which is also kept as it was written."""
    if draft.kind is not PartyKind.PERSON or draft.values.get("civility"):
        return
    if (gender := read_sex_field(draft.values["extra"])) is not None:
        draft.values["civility"] = "Mme" if gender is Gender.WOMAN else "M."


def _clean_family_names(draft: MemberImportDraft) -> str:
    """Move a civility (« Mme PETIT ») to its field and a remark (« FABRE (décédé) ») to the notes.

    Return the remark, or an empty string.
    """
    values = draft.values
    remark = ""
    for prefix in ("contact.1.", ""):
        first_name = values.get(f"{prefix}first_name", "")
        if first_name.startswith("M") and _are_civilities(first_name):
            values.setdefault(f"{prefix}civility", first_name)
            values[f"{prefix}first_name"] = ""

        key = f"{prefix}last_name"
        name = values.get(key)
        if not name or not (values.get(f"{prefix}first_name") or values.get("name")):
            continue

        if name.endswith(")") and (match := _NAME_WITH_REMARK.fullmatch(name)):
            draft.keep_in_notes(key, name)
            name = match["name"]
            remark = match["remark"]

        first, _space, rest = name.partition(" ")
        if rest and is_civility(first) and not _names_couple(rest):
            name = rest
            values.setdefault(f"{prefix}civility", first)
        values[key] = name
    return remark


def _names_couple(text: str) -> bool:
    """Return whether the text after a civility has a second one among its last words, as in « et Mme PETIT »."""
    last_words = text.split()[-2:]
    return is_civility(last_words[0])


def _are_civilities(text: str) -> bool:
    """Return whether a text consists only of several civilities, e.g. « M. et Mme »."""
    return " " in text and all(is_civility(word) or word in ("et", "ou", "&") for word in text.split())


def _resolve_kind_and_name(draft: MemberImportDraft, columns: ImportColumnSummary) -> None:
    """Make the draft a person, or an organisation with a first contact, by its kind column or else its names."""
    values = draft.values
    kind = values.pop("kind", None)
    if columns.has_only_persons:
        kind = PartyKind.PERSON
    _split_whole_names(draft, columns, kind)

    name = values.get("name", "")
    first = values.get("first_name", "")
    last = values.get("last_name", "")
    if kind is None and name and (first or last) and _is_full_name(name, first, last):
        kind = PartyKind.PERSON if first else PartyKind.ORGANISATION
        if not first:  # the last name only repeats the name of the organisation
            del values["last_name"]
            last = ""
    if kind is None and not (name or first or values.get("civility")) and _is_firm(last, values):
        name = values.pop("last_name")
        last = ""

    draft.kind = _guess_party_kind(values, name, first, last) if kind is None else kind
    if draft.kind is PartyKind.PERSON:
        _fill_person_names(draft, name, first, last, columns.name_orders.get("name", UNKNOWN_ORDER))
    else:
        _fill_organisation_names(draft, name, first, last)


def _split_whole_names(draft: MemberImportDraft, columns: ImportColumnSummary, kind: PartyKind | None) -> None:
    """Replace the full-name fields of a draft by an organisation's name, or by the parts of a person's name."""
    values = draft.values
    for key in WHOLE_NAME_KEYS:
        full_name = values.pop(key, "")
        if full_name and not values.get("name") and kind is not PartyKind.PERSON and is_organisation_name(full_name):
            values["name"] = full_name
        elif full_name and name_key(full_name) != name_key(values.get("name", "")):
            _fill_name_parts(draft, full_name, values, columns.name_orders[key], values.get("name", ""))


def _is_full_name(name: str, first: str, last: str) -> bool:
    """Return whether ``name`` consists of the first and the last name, in either order."""
    return name_key(name) in (name_key(first + last), name_key(last + first))


def _guess_party_kind(values: dict[str, Any], name: str, first: str, last: str) -> PartyKind:
    """Guess whether a line is a person or an organisation from its organisation name, first name and last name."""
    if last and normalize(name) in _INDIVIDUAL_MARKERS:
        return PartyKind.PERSON
    if not (first or last or "siret" in values) and is_titled_person_name(name):
        return PartyKind.ORGANISATION if any(key.startswith("contact.") for key in values) else PartyKind.PERSON
    return PartyKind.ORGANISATION if name or not (first or last) else PartyKind.PERSON


def _fill_person_names(draft: MemberImportDraft, name: str, first: str, last: str, order: NameOrder) -> None:
    """Set the names of a person; keep an organisation name and a function as extra fields."""
    values = draft.values
    values.pop("name", None)
    if not (first or last):
        _fill_name_parts(draft, name, values, order)
        first = values.get("first_name", "")
        last = values.get("last_name", "")
        name = ""
    elif not last:
        last = first
        first = ""

    values["first_name"] = first
    values["last_name"] = last
    draft.name = f"{first} {last}".strip()
    if name and not _is_full_name(name, first, last):
        values.setdefault("extra", {})[BY_KEY["name"].label] = name
    if function := values.pop("function", ""):
        values.setdefault("extra", {})[BY_KEY["function"].label] = function


def _fill_organisation_names(draft: MemberImportDraft, name: str, first: str, last: str) -> None:
    """Set the name of an organisation, and move the personal fields of the line to its first contact."""
    values = draft.values
    if not name and (first or last):
        name = f"{first} {last}".strip()
    elif not name and "siret" in values:
        name = _("Establishment {siret}", siret=siret_text(values["siret"]))
    values["name"] = draft.name = name
    keys = FullName._fields + _PERSON_ONLY_KEYS if first or last else FullName._fields
    for key in keys:
        if value := values.pop(key, ""):
            values.setdefault(f"contact.1.{key}", value)
    if profession := values.pop("profession", ""):
        _assign_profession(values, profession)


def _is_firm(name: str, values: dict[str, Any]) -> bool:
    """Return whether a lone value under « Nom » is an organisation, by its words or a SIRET or VAT number."""
    is_registered = ("vat_number" in values or "siret" in values) and not is_person_name(name)
    return " " in name and (is_organisation_name(name) or is_registered)


def _fill_name_parts(
    draft: MemberImportDraft, full_name: str, values: dict[str, Any], order: NameOrder, organisation: str = ""
) -> None:
    """Split a full name into the fields of ``values`` that are still empty, and warn if the split is doubtful."""
    name = split_full_name(full_name, order, organisation=organisation)
    if not values.get("last_name") and is_split_doubtful(full_name, name):
        draft.add_warning(
            _(
                "“{first}” is read as the first name and “{last}” as the family name. If not, correct the record.",
                first=name.first_name,
                last=name.last_name,
            )
        )

    for part, value in name._asdict().items():
        if value and not values.get(part):
            values[part] = value


def _assign_profession(values: dict[str, Any], profession: str) -> None:
    """Use the profession on an organisation's line as its first contact's profession and function.

    Without a contact, keep it as extra information.
    """
    if any(key.startswith("contact.1.") and key.endswith("name") and value for key, value in values.items()):
        values.setdefault("contact.1.profession", profession)
        values.setdefault("contact.1.function", profession)
    else:
        values.setdefault("extra", {})[BY_KEY["profession"].label] = profession


def _normalize_phone(
    draft: MemberImportDraft, fields: dict[str, Any], key: str, territory: Territory, prefix: str = ""
) -> None:
    """Convert a cell's first phone number to international form.

    A mobile number after it fills the mobile field; anything else goes to the notes.
    """
    for typed in filter(None, map(str.strip, _SEVERAL_PHONES.split(fields.pop(key)))):
        try:
            number = _parse_phone(typed, territory, draft.values)
        except UserError as error:
            draft.report_invalid_cell(prefix + key, typed, error)
            continue

        if key not in fields:
            fields[key] = number
        elif number.startswith(MOBILE_PREFIXES):
            fields.setdefault("mobile", number)

        has_extra_text = any(map(str.isalpha, typed)) or sum(map(str.isdecimal, typed)) > len(number) + 3
        if number not in (fields[key], fields.get("mobile")) or has_extra_text:
            draft.keep_in_notes(prefix + key, typed)


def _parse_phone(typed: str, territory: Territory, values: dict[str, Any]) -> str:
    """Extract the number from a text such as « 05 46 00 00 01 (juin-sept.) », French or of the member's country.

    Raises ``UserError`` if there is no valid number.
    """
    if not _FRENCH_MOBILE.match(typed) and (foreign := _parse_foreign_phone(typed, values.get("country", ""))):
        return foreign

    try:
        return check_phone(typed, territory, values.get("postcode", ""))
    except UserError:
        if _WITHOUT_LEADING_ZERO.fullmatch(typed) and values.get("country", "") in ("", *FRENCH_COUNTRY_CODES):
            with suppress(UserError):
                return check_phone(f"0{typed}", territory, values.get("postcode", ""))
        inside = _DIALLED.search(typed)
        if inside is None or inside.group() == typed:
            raise
        return _parse_phone(inside.group(), territory, values)


def _parse_foreign_phone(typed: str, country: str) -> str:
    if len(country) != 2 or country in FRENCH_COUNTRY_CODES:
        return ""

    import phonenumbers

    try:
        parsed = phonenumbers.parse(typed, country)
    except phonenumbers.NumberParseException:
        return ""
    if not phonenumbers.is_valid_number(parsed):
        return ""
    return str(phonenumbers.format_number(parsed, phonenumbers.PhoneNumberFormat.E164))


def _build_contacts(draft: MemberImportDraft, territory: Territory, columns: ImportColumnSummary) -> None:
    """Replace the ``contact.N.…`` values of a draft by its ``contacts``."""
    values = draft.values
    if not any(key.startswith("contact.") for key in values):
        return

    people: dict[int, dict[str, Any]] = {}
    for key in tuple(values):
        if key.startswith("contact."):
            _contact, rank, name = key.split(".")
            people.setdefault(int(rank), {})[name] = values.pop(key)

    contacts = []
    for number, fields in sorted(people.items()):
        prefix = f"contact.{number}."
        _normalize_contact_fields(draft, fields, prefix, territory, columns)
        if not any(map(str.isalpha, fields["last_name"])):
            _keep_nameless_contact(draft, fields, prefix)
            continue

        if draft.kind is PartyKind.PERSON:  # a parent or emergency contact, not a representative
            if email := fields.pop("email", ""):
                draft.keep_in_notes(f"{prefix}email", email)
            draft.keep_in_notes(f"{prefix}name", " ".join(str(value) for value in fields.values() if value))
            continue

        if f"{prefix}roles" not in columns.role_keys:
            if number == 1:
                fields["roles"] = (ContactRoleKind.REPRESENTATIVE,)
            if is_accounts_function(fields.get("function", "")):
                fields["roles"] = (*fields.get("roles", ()), ContactRoleKind.INVOICING)
        if not columns.has_contact_details:
            _give_personal_details(values, fields, is_only_contact=len(people) == 1)
        contacts.append(NewContact(**fields))

    if contacts:
        values["contacts"] = tuple(contacts)


def _normalize_contact_fields(
    draft: MemberImportDraft, fields: dict[str, Any], prefix: str, territory: Territory, columns: ImportColumnSummary
) -> None:
    """Split a contact's whole name, take a lone first name as the family name, and convert the phones."""
    if "name" in fields:
        _fill_name_parts(draft, fields.pop("name"), fields, columns.name_orders[f"{prefix}name"], draft.name)
    if not fields.get("last_name"):
        fields["last_name"] = fields.pop("first_name", "")
    for key in ("phone", "mobile"):
        if fields.get(key):
            _normalize_phone(draft, fields, key, territory, prefix)


def _keep_nameless_contact(draft: MemberImportDraft, fields: Mapping[str, Any], prefix: str) -> None:
    """Give the member the e-mail and phones of a contact without a name if it has none, and note the rest."""
    values = draft.values
    for key, value in fields.items():
        if value and key in CONTACT_DETAIL_KEYS and not values.get(key):
            values[key] = value
        elif value and value != values.get(key):
            draft.keep_in_notes(f"{prefix}{key}", str(value))


def _give_personal_details(values: dict[str, Any], contact: dict[str, Any], *, is_only_contact: bool) -> None:
    """Give a contact the mobile number and the personal e-mail of an organisation's line.

    The organisation keeps the e-mail and its « Téléphone », since it may have no other.
    """
    if is_personal_email(values.get("email", ""), contact.get("first_name", ""), contact["last_name"]):
        contact["email"] = values["email"]
    if is_only_contact and values.get("mobile"):
        contact["mobile"] = values.pop("mobile")
    elif is_only_contact and values.get("phone", "").startswith(MOBILE_PREFIXES):
        contact["mobile"] = values["phone"]


def _build_addresses(draft: MemberImportDraft, territory: Territory) -> None:
    values = draft.values
    addresses = []
    for kind in AddressKind:
        prefix = f"{kind.value}."
        normalize_draft_address(draft, prefix, territory)
        fields = {name: values.pop(f"{prefix}{name}") for name in ADDRESS_FACTS if f"{prefix}{name}" in values}
        if fields:
            addresses.append(NewAddress(kind=kind, **fields))
    if addresses:
        values["addresses"] = tuple(addresses)
