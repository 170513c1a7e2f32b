"""Convert member records to form values, and form values to service commands."""

from __future__ import annotations

from collections.abc import Mapping
from datetime import date
from typing import Any

from secretariat.core.errors import ValidationError
from secretariat.core.i18n import _, for_document
from secretariat.features.dues.rules.enrolment_edits import EnrolmentEdit
from secretariat.features.members.commands import (
    AddMember,
    EditMember,
    GuardianDetails,
    NewAddress,
    NewConsent,
    NewContact,
    NewGuardian,
    SetHeadcount,
)
from secretariat.features.members.rules.discounts import Discount
from secretariat.features.members.rules.extra_fields import ExtraKind, convert_extra_to_cell
from secretariat.features.members.rules.field_definitions import ADDRESS_FACTS, MEMBERSHIP_FACTS, PARTY_FACTS
from secretariat.features.members.rules.members import (
    DEFAULT_CONSENT_TEXTS,
    AddressKind,
    ContactRoleKind,
    PartyKind,
    Purpose,
)
from secretariat.features.members.rules.name_parsing import split_relative_name
from secretariat.features.members.rules.sizes import SizeMeasure
from secretariat.features.members.season_rows import SeasonChoice
from secretariat.features.members_tab.ui.editor_data import MemberEditorData

_ENROLMENT_FIELDS = ("season_year", "amount", *SeasonChoice._fields)
_CHILD_ROW_FIELDS = ("domains", "former_names")
# Fields that the form shows exactly as stored; the others need a conversion.
_PLAIN_FIELDS = frozenset((*PARTY_FACTS, *MEMBERSHIP_FACTS, *_CHILD_ROW_FIELDS)) - {
    "departement",
    "extra",
    *_ENROLMENT_FIELDS,
}
_EXTRA_PREFIX = "extra."
_ADDRESS_KINDS = (AddressKind.POSTAL, AddressKind.BILLING)


def build_member_form_values(data: MemberEditorData) -> dict[str, Any]:
    """Return the form values of an existing member, by field key."""
    detail = data.detail
    assert detail is not None
    membership = detail.membership

    values: dict[str, Any] = {name: getattr(detail, name) for name in _PLAIN_FIELDS if hasattr(detail, name)}
    if membership is not None:
        values |= {name: getattr(membership, name) for name in MEMBERSHIP_FACTS if name in _PLAIN_FIELDS}
    values["country"] = "" if detail.country in ("", "FR") else detail.country
    values["departement"] = detail.departement if detail.is_departement_manual else ""

    values["housemate_id"] = detail.first_housemate.party_id if detail.first_housemate else None
    values["guardian"] = detail.guardian.party_id if detail.guardian else None
    values["joins_guardian_family"] = detail.guardian is None
    values["guardian_email"] = detail.guardian.email if detail.guardian else ""
    values["guardian_phone"] = detail.guardian.phone if detail.guardian else ""

    for measure in SizeMeasure:
        latest = detail.get_latest_size(measure)
        values[measure.value] = latest.count if latest else None
        values[measure.date_key] = latest.counted_on if latest else None

    for field in data.setting.extra_fields:
        is_date = field.kind is ExtraKind.DATE
        stored = detail.extra.get(field.name, None if is_date else "")
        values[f"{_EXTRA_PREFIX}{field.name}"] = convert_extra_to_cell(stored) if is_date else stored

    address_by_kind = {address.kind: address for address in detail.addresses}
    for kind in _ADDRESS_KINDS:
        for part in ADDRESS_FACTS:
            value = getattr(address_by_kind[kind], part) if kind in address_by_kind else ""
            values[f"{kind.value}_{part}"] = "" if part == "country" and value == "FR" else value
    return values


def build_new_member_values(data: MemberEditorData, name: str = "") -> dict[str, Any]:
    """Return the initial form values of a new member. ``name`` is split into first and last name at its last space."""
    first, _space, last = name.rpartition(" ")
    values: dict[str, Any] = {
        "name": name,
        "first_name": first,
        "last_name": last,
        "headcount_on": data.setting.today,
        "turnover_on": data.setting.today,
        "joined_on": data.setting.today,
        "joins_guardian_family": True,
    }
    if data.is_prospect and data.setting.categories:  # it owes nothing, so its category need not delay a call
        values["category_id"] = data.setting.categories[0].id
    return values


def build_add_member_command(data: MemberEditorData, values: Mapping[str, Any]) -> AddMember:
    """Build the command that creates a member from the form values.

    Raises ``ValidationError`` with errors keyed by form field.
    """
    contacts = _build_new_contacts(values)
    addresses = tuple(address for address in _build_addresses(values) if not address.is_empty)
    today = data.setting.today
    consents = _build_consents(values, today)

    plain_values = {name: values[name] for name in (*_PLAIN_FIELDS, *_ENROLMENT_FIELDS) if name in values}
    plain_values["country"] = plain_values.get("country") or "FR"
    plain_values |= _build_parent_values(values)
    size_values: dict[str, Any] = {}
    for measure in SizeMeasure:
        if values.get(measure) is not None:
            size_values |= {measure.value: values[measure], measure.date_key: values[measure.date_key] or today}

    try:
        return AddMember(
            kind=data.kind,
            territory=data.setting.territory,
            departement=values.get("departement", ""),
            state=values["state"],
            contacts=tuple(contacts.values()),
            addresses=addresses,
            consents=consents,
            extra=_merge_extra_values({}, values),
            housemate_id=values.get("housemate_id"),
            guardian=_build_guardian(data, values),
            joins_guardian_family=values.get("joins_guardian_family", True),
            guardian_details=_build_guardian_details(data, values),
            **plain_values,
            **size_values,
        )
    except ValidationError as validation_error:
        address_kinds = [address.kind for address in addresses]
        raise _map_errors_to_form_keys(validation_error, list(contacts), address_kinds) from None


def _build_new_contacts(values: Mapping[str, Any]) -> dict[str, NewContact]:
    """Build the representative and the alternate whose fields are filled in, by the prefix of their form keys."""
    contacts = {}
    for prefix, role in (("rep_", ContactRoleKind.REPRESENTATIVE), ("alt_", ContactRoleKind.ALTERNATE)):
        parts = {key.removeprefix(prefix): value for key, value in values.items() if key.startswith(prefix)}
        if any(value for key, value in parts.items() if key != "civility"):
            contacts[prefix] = NewContact(**parts, roles=(role,), since=values.get("joined_on"))
    return contacts


def _build_consents(values: Mapping[str, Any], today: date) -> tuple[NewConsent, ...]:
    """Build the consents given. Refused image rights are a consent that is withdrawn on the same day."""
    consents = [
        NewConsent(purpose=purpose, given_on=today, wording=for_document(_(consent_text)))
        for purpose, consent_text in DEFAULT_CONSENT_TEXTS.items()
        if values.get(purpose)
    ]
    if values.get(Purpose.IMAGE) is False:
        consents.append(NewConsent(purpose=Purpose.IMAGE, given_on=today, withdrawn_on=today))
    return tuple(consents)


def _build_parent_values(values: Mapping[str, Any]) -> dict[str, Any]:
    """Return a command's arguments for the group, which the form gives as a party id or a typed name."""
    parent = values.get("parent_id")
    if isinstance(parent, str):
        return {"parent_id": None, "parent_name": parent}
    return {"parent_id": parent}


def build_quoted_member(data: MemberEditorData, values: Mapping[str, Any], year: int, edit: EnrolmentEdit) -> AddMember:
    """Build a new member from only what the price depends on, so that an unfinished form has a total.

    ``year`` is the starting year of the season to price.
    """
    guardian = values.get("guardian")
    return AddMember(
        kind=data.kind,
        name=_("New member"),
        last_name=_("New member"),
        state=values["state"],
        born_on=values.get("born_on"),
        founded_on=values.get("founded_on"),
        joined_on=values["joined_on"],
        **_build_parent_values(values),
        housemate_id=values.get("housemate_id"),
        guardian=guardian if isinstance(guardian, int) else None,  # a new guardian brings no relatives
        joins_guardian_family=values.get("joins_guardian_family", True),
        headcount=values.get("headcount"),
        headcount_on=values.get("headcount_on") or data.setting.today,
        turnover=values.get("turnover"),
        turnover_on=values.get("turnover_on") or data.setting.today,
        season_year=year,
        category_id=values["category_id"],
        activity_ids=tuple(sorted(edit.added_ids)),
        discount=edit.discount if isinstance(edit.discount, Discount) else None,
        amount=values["amount"],
    )


def build_edit_member_command(data: MemberEditorData, values: Mapping[str, Any]) -> EditMember:
    """Build the command that saves the form values which differ from the stored member.

    Raises ``ValidationError`` with errors keyed by form field.
    """
    detail = data.detail
    assert detail is not None
    before = build_member_form_values(data)
    values = {**before, **values}  # the fields that the form leaves out keep their values

    changed = {name: values[name] for name in _PLAIN_FIELDS if name in values and values[name] != before.get(name)}
    if "parent_id" in changed:
        changed |= _build_parent_values(values)
    if "country" in changed:
        changed["country"] = changed["country"] or "FR"
    if values.get("departement", "") != before["departement"]:
        changed["departement"] = values["departement"]

    if values["housemate_id"] != before["housemate_id"]:
        changed["housemate_id"] = values["housemate_id"]
    if any(values[key] != before[key] for key in ("guardian", "joins_guardian_family")):
        changed["guardian"] = _build_guardian(data, values)
        changed["joins_guardian_family"] = values["joins_guardian_family"]
    if guardian_details := _build_guardian_details(data, values):
        changed["guardian_details"] = guardian_details

    extra = _merge_extra_values(detail.extra, values)
    if extra != detail.extra:
        changed["extra"] = extra
    parts = [f"{kind.value}_{part}" for kind in _ADDRESS_KINDS for part in ADDRESS_FACTS]
    if any(values.get(part) != before[part] for part in parts):
        changed["addresses"] = _build_addresses(values)

    changes_membership = not changed.keys().isdisjoint(MEMBERSHIP_FACTS)
    version = detail.membership.version if detail.membership is not None and changes_membership else None
    try:
        return EditMember(
            party_id=detail.id,
            version=detail.version,
            membership_version=version,
            territory=data.setting.territory,
            **changed,
        )
    except ValidationError as validation_error:
        raise _map_errors_to_form_keys(validation_error, [], list(_ADDRESS_KINDS)) from None


def build_size_commands(data: MemberEditorData, values: Mapping[str, Any]) -> list[SetHeadcount]:
    """Build the commands that record the headcount and the turnover of a known organisation, if they were changed."""
    detail = data.detail
    if detail is None or detail.kind is PartyKind.PERSON:
        return []

    commands = []
    for measure in SizeMeasure:
        count = values.get(measure)
        day = values.get(measure.date_key) or data.setting.today
        latest = detail.get_latest_size(measure)
        if count is not None and (latest is None or (latest.count, latest.counted_on) != (count, day)):
            commands.append(SetHeadcount(party_id=detail.id, measure=measure, count=count, counted_on=day))
    return commands


def _build_guardian(data: MemberEditorData, values: Mapping[str, Any]) -> int | NewGuardian | None:
    """Return the chosen guardian's party id, a new person if the field holds an unknown name, or None."""
    guardian: int | str | None = values.get("guardian")
    if not isinstance(guardian, str):
        return guardian
    civility, first_name, last_name, _function = split_relative_name(guardian, values.get("last_name", ""))
    return NewGuardian(
        civility=civility,
        first_name=first_name,
        last_name=last_name or guardian,
        email=values["guardian_email"],
        phone=values["guardian_phone"],
        territory=data.setting.territory,
    )


def _build_guardian_details(data: MemberEditorData, values: Mapping[str, Any]) -> GuardianDetails | None:
    """Return the e-mail address and phone to save for a guardian who is already known, or None."""
    guardian_id = values.get("guardian")
    if not isinstance(guardian_id, int):
        return None

    typed = {"email": values["guardian_email"], "phone": values["guardian_phone"]}
    stored = data.detail.guardian if data.detail else None
    if stored is not None and stored.party_id == guardian_id:
        version = stored.version
        changed = {name: text for name, text in typed.items() if text != getattr(stored, name)}
    else:
        version = None
        changed = {name: text for name, text in typed.items() if text}

    if not changed:
        return None
    return GuardianDetails(party_id=guardian_id, version=version, territory=data.setting.territory, **changed)


def _build_addresses(values: Mapping[str, Any]) -> tuple[NewAddress, ...]:
    addresses = []
    for kind in _ADDRESS_KINDS:
        parts = {part: values.get(f"{kind.value}_{part}", "") for part in ADDRESS_FACTS}
        parts["country"] = parts["country"] or "FR"
        addresses.append(NewAddress(kind=kind, **parts))
    return tuple(addresses)


def _merge_extra_values(before: Mapping[str, Any], values: Mapping[str, Any]) -> dict[str, Any]:
    """Return the extra field values to store. Values that the form does not show are kept."""
    typed = {key.removeprefix(_EXTRA_PREFIX): value for key, value in values.items() if key.startswith(_EXTRA_PREFIX)}

    merged = {name: value for name, value in before.items() if name not in typed}
    for name, value in typed.items():
        if value is not None and value != "":
            merged[name] = value.isoformat() if isinstance(value, date) else value
    return merged


def _map_errors_to_form_keys(
    validation_error: ValidationError, contact_prefixes: list[str], address_kinds: list[AddressKind]
) -> ValidationError:
    """Rename nested error keys to form keys, for example ``contacts.0.email`` to ``rep_email``."""
    errors = {}
    for key, error in validation_error.errors.items():
        part, _dot, rest = key.partition(".")
        if part in ("contacts", "addresses") and rest:
            index, _dot, name = rest.partition(".")
            prefix = contact_prefixes[int(index)] if part == "contacts" else f"{address_kinds[int(index)].value}_"
            errors[prefix + name] = error
        else:
            errors[key] = error
    return ValidationError(errors)
