"""Build one member from the values of an imported line, step by step."""

from __future__ import annotations

from datetime import date

from secretariat.core.errors import UserError
from secretariat.core.i18n import _
from secretariat.core.identifier_validation import check_siret
from secretariat.core.phone_validation import parse_mainland_phone
from secretariat.core.postcode_lookup import Territory, normalize_town_name
from secretariat.features.member_import.understanding.address_parsing import (
    FRENCH_COUNTRY_CODES,
    is_normalized_postcode,
    normalize_draft_address,
)
from secretariat.features.member_import.understanding.column_summary import ImportColumnSummary
from secretariat.features.member_import.understanding.contact_builder import assemble_contacts
from secretariat.features.member_import.understanding.imported_line_draft import NO_NAMES, MemberImportDraft
from secretariat.features.member_import.understanding.line_names import assign_name
from secretariat.features.member_import.understanding.phone_cells import normalize_phone
from secretariat.features.members.commands import NewAddress
from secretariat.features.members.rules.field_definitions import ADDRESS_FACTS
from secretariat.features.members.rules.members import (
    AddressKind,
    Gender,
    PartyKind,
    State,
    adapt_state_to_kind,
    read_sex_field,
)
from secretariat.importing.cells import is_building, is_street

_SIREN_LENGTH = 9
_NIC_LENGTH = 5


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

    assign_name(draft, columns)
    if "extra" in values:
        _infer_civility(draft)

    _normalize_address_and_phones(draft, territory, columns)
    if columns.has_people:
        assemble_contacts(draft, territory, columns)
    if draft.kind is PartyKind.PERSON and "billing_email" in values:  # only organisations have contacts
        draft.keep_in_notes("billing_email", values.pop("billing_email"))
    if columns.has_addresses:
        _assemble_addresses(draft, territory)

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
            normalize_phone(draft, values, key, territory)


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


def _assemble_addresses(draft: MemberImportDraft, territory: Territory) -> None:
    """Replace the ``postal.…`` and ``billing.…`` values of a draft by its ``addresses``."""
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
