"""Save the persons and families of a list in the caller's write unit, by the same functions as the forms."""

from __future__ import annotations

from collections.abc import Iterable, Mapping, Sequence
from datetime import date
from operator import itemgetter
from typing import Any

from secretariat.core.i18n import _, ngettext
from secretariat.core.locale_formatting import format_first_few_names
from secretariat.core.progress import Progress
from secretariat.core.text_normalization import group_key
from secretariat.db.unit_of_work import WriteUnit
from secretariat.features.association.rules import Territory
from secretariat.features.member_import.import_groups import ImportGroupIds
from secretariat.features.member_import.member_refs import resolve_ref
from secretariat.features.member_import.understanding.contact_builder import has_email_of_contact, list_contacts
from secretariat.features.member_import.understanding.imported_line_draft import MemberImportDraft
from secretariat.features.member_import.understanding.member_update import MemberImportUpdate
from secretariat.features.member_import.understanding.plain_lines import FamilyLines, PersonLines
from secretariat.features.members.commands import EditMember, NewAddress, NewConsent, NewContact
from secretariat.features.members.models import Consent, Contact, Party
from secretariat.features.members.mutations.bulk_insert import DEFAULTS, insert_member_columns
from secretariat.features.members.mutations.company_groups import set_parents_by_name
from secretariat.features.members.mutations.consent_withdrawal import withdraw_party_consent
from secretariat.features.members.mutations.contacts import set_roles
from secretariat.features.members.mutations.custom_fields import declare_custom_fields
from secretariat.features.members.mutations.edit_member import edit_parties, set_size
from secretariat.features.members.mutations.find_or_create_persons import (
    build_contact_values,
    build_person,
    build_person_key,
    build_person_values,
    find_existing_persons,
)
from secretariat.features.members.mutations.guardians import set_guardians
from secretariat.features.members.mutations.households import group_into_households, load_persons, remove_from_household
from secretariat.features.members.mutations.member_numbers import assign_member_numbers
from secretariat.features.members.mutations.membership_states import change_membership_state
from secretariat.features.members.mutations.party_names import update_party_names
from secretariat.features.members.queries.members import load_parties_with_membership
from secretariat.features.members.rules.field_definitions import ADDRESS_FACTS, MEMBERSHIP_FACTS, PARTY_FACTS
from secretariat.features.members.rules.members import ENDED, AddressKind
from secretariat.features.members.rules.sizes import SizeMeasure

_MEMBERS_PER_STEP = 5_000  # inserted between two updates of the progress
_EDITABLE_FIELDS = frozenset((*PARTY_FACTS, *MEMBERSHIP_FACTS, "domains"))


def save_person_lines(
    unit: WriteUnit, lines: PersonLines, territory: Territory, today: date, progress: Progress
) -> dict[int, int]:
    """Save the members, their consents and their families, and return the party ids of the new members by reference.

    Raises ``OperationCancelledError`` if the user cancels.
    """
    for field in lines.new_fields:
        declare_custom_fields(unit, [field.name], field.kind, field.validity)

    drafts = list(lines.new_members.values())
    values = [*(draft.values for draft in drafts), *(update.values for update in lines.updates)]
    groups = ImportGroupIds.get_or_create(unit, values)
    joining_ids = lines.families.joining_ids if lines.families else {}
    ids = _insert_members(unit, drafts, list(map(joining_ids.get, lines.new_members)), groups, today, progress)
    new_ids = dict(zip(lines.new_members, ids, strict=True))

    edits = []
    for done, update in enumerate(lines.updates):
        progress.update(done, len(lines.updates), _("Updating the members"))
        if edit := _build_edit(update, groups, territory):
            edits.append(edit)
    edit_parties(unit, edits)
    _save_sizes_and_contacts(unit, lines.updates, today)
    _change_states(unit, lines.updates, today)
    ids += [update.member.party_id for update in lines.updates]
    set_parents_by_name(unit, ((id_, written.get("parent", "")) for id_, written in zip(ids, values, strict=True)))

    _save_consents(unit, [(resolve_ref(ref, new_ids), consent) for ref, consent in lines.consents])
    if lines.families:
        _save_families(unit, lines.families, new_ids)
    return new_ids


def _save_consents(unit: WriteUnit, consents: Sequence[tuple[int, NewConsent]]) -> None:
    given = [(party_id, consent) for party_id, consent in consents if consent.withdrawn_on is None]
    unit.add_all([Consent(party_id=party_id, **Consent.column_values(consent)) for party_id, consent in given])
    with unit.batch():
        for party_id, consent in consents:
            if consent.withdrawn_on:
                withdraw_party_consent(unit, party_id, consent.purpose, consent.withdrawn_on, consent.wording)


def _save_families(unit: WriteUnit, families: FamilyLines, member_ids: Mapping[int, int]) -> None:
    """Save the households and the guardians. ``member_ids`` gives the party ids of the new members."""
    new_ids = dict(zip(families.new_guardians, unit.allocate_ids(Party, len(families.new_guardians)), strict=True))
    unit.insert_rows(Party, [build_person_values(new_ids[ref], new) for ref, new in families.new_guardians.items()])
    ids = {**member_ids, **new_ids}
    guardian_ids = {
        resolve_ref(line.child_ref, ids): resolve_ref(line.guardian_ref, ids) for line in families.guardians
    }

    guardians = load_persons(unit, {*families.guardian_details, *guardian_ids.values()})
    with unit.batch():
        for party_id, details in families.guardian_details.items():
            for key, value in details.items():
                setattr(guardians[party_id], key, value)
        for line in families.guardians:
            guardian = guardians[resolve_ref(line.guardian_ref, ids)]
            guardian.email = guardian.email or line.email
            if not guardian.mobile and guardian.phone != line.mobile:
                guardian.mobile = line.mobile

    for party_id in sorted(families.leaving_ids):
        remove_from_household(unit, party_id)
    # A guardian who joins is in her household twice, as a record and as a line.
    households = ({resolve_ref(ref, ids) for ref in household} for household in families.households)
    group_into_households(unit, [household for household in households if len(household) > 1])
    set_guardians(unit, guardian_ids)


def _insert_members(
    unit: WriteUnit,
    drafts: Sequence[MemberImportDraft],
    known_ids: Sequence[int | None],
    groups: ImportGroupIds,
    today: date,
    progress: Progress,
) -> list[int]:
    """Insert the drafted members and return their ids in the same order.

    ``known_ids`` gives the party id of each one who has a record already.
    """
    ids: list[int] = []
    numbers = assign_member_numbers(unit, [draft.values.get("number", "") for draft in drafts])
    for start in range(0, len(drafts), _MEMBERS_PER_STEP):
        progress.update(start, len(drafts), _("Saving the members"))
        part = slice(start, start + _MEMBERS_PER_STEP)
        columns = _build_column_values(drafts[part], groups)
        ids += insert_member_columns(
            unit, columns | {"number": numbers[part], "party_id": list(known_ids[part])}, today
        )
    progress.update(len(drafts), len(drafts), _("Saving the members"))
    return ids


def _build_column_values(drafts: Sequence[MemberImportDraft], groups: ImportGroupIds) -> dict[str, list[Any]]:
    """Return the values of new members as one list for each database column."""
    lines = [draft.values for draft in drafts]
    present_keys = set[str]().union(*lines)

    columns: dict[str, list[Any]] = {}
    for name in present_keys & DEFAULTS.keys():
        try:
            columns[name] = list(map(itemgetter(name), lines))
        except KeyError:  # some lines lack the field
            columns[name] = [values.get(name, DEFAULTS[name]) for values in lines]

    if {"contacts", "email"} <= present_keys:
        columns["email"] = ["" if has_email_of_contact(values) else values.get("email", "") for values in lines]
    if "billing_email" in present_keys:
        columns["contacts"] = list(map(list_contacts, lines))

    columns["kind"] = [draft.kind for draft in drafts]
    columns["folded_name"] = [draft.folded_name for draft in drafts]
    columns["match_key"] = [draft.match_key for draft in drafts]

    columns["category_id"] = [groups.default_category] * len(lines)
    if "category" in present_keys:
        columns["category_id"] = [
            groups.categories[group_key(values["category"])] if values.get("category") else groups.default_category
            for values in lines
        ]
    if "college" in present_keys:
        columns["college_id"] = [
            groups.colleges[group_key(values["college"])] if values.get("college") else None for values in lines
        ]
    return columns


def _save_sizes_and_contacts(unit: WriteUnit, changes: Sequence[MemberImportUpdate], today: date) -> None:
    contact_rows = [row for change in changes for row, _edits in change.contacts]
    contacts = unit.get_all(Contact, [row.id for row in contact_rows])
    persons = unit.get_all(Party, {row.person_id for row in contact_rows})
    with unit.batch():
        for change in changes:
            stored = change.member
            for measure in SizeMeasure:
                if measure in change.values:
                    set_size(unit, stored.party_id, measure, change.values[measure], change.values[measure.date_key])
            for contact in change.new_contacts:
                _add_contact(unit, stored.party_id, contact, len(stored.contacts), today)
            for row, edits in change.contacts:
                _edit_contact(unit, contacts[row.id], persons[row.person_id], edits, today)


def _build_edit(change: MemberImportUpdate, groups: ImportGroupIds, territory: Territory) -> EditMember | None:
    """Build the command that edits a member's record, or return None if the change leaves its fields alone.

    Raises ``ValidationError``.
    """
    stored = change.member
    values = change.values

    edited_values = {key: value for key, value in values.items() if key in _EDITABLE_FIELDS}
    if "category" in values:
        edited_values["category_id"] = groups.categories[group_key(values["category"])]
    if "college" in values:
        edited_values["college_id"] = groups.colleges[group_key(values["college"])]
    if "postcode" in edited_values:
        edited_values.setdefault("country", values.get("country") or stored.values.get("country") or "FR")
    if any(key.startswith(("postal.", "billing.")) for key in values):
        edited_values["addresses"] = tuple(_iter_addresses({**stored.values, **values}))

    if not edited_values:
        return None
    return EditMember(party_id=stored.party_id, version=stored.version, territory=territory, **edited_values)


def _change_states(unit: WriteUnit, updates: Iterable[MemberImportUpdate], today: date) -> None:
    values_by_party = {update.member.party_id: update.values for update in updates if "state" in update.values}
    leavers = []
    with unit.batch():
        for party, membership in load_parties_with_membership(unit, list(values_by_party)):
            values = values_by_party[party.id]
            change_membership_state(
                unit, membership, values["state"], values["state_since"], "", _("Import"), today=today
            )
            if values["state"] in ENDED:
                leavers.append(party.name)

    if leavers:
        names = format_first_few_names(leavers)
        notice = ngettext("Departure recorded: {names}.", "Departures recorded: {names}.", len(leavers), names=names)
        unit.notices.append(notice)


def _edit_contact(unit: WriteUnit, contact: Contact, person: Party, edits: Mapping[str, Any], today: date) -> None:
    """Write each edited field to the contact or to its person, whichever has it."""
    for key, value in edits.items():
        if key == "roles":
            set_roles(unit, contact, value, today)
        elif hasattr(Contact, key):
            setattr(contact, key, value)
        else:
            setattr(person, key, value)

    update_party_names(person)


def _iter_addresses(values: Mapping[str, Any]) -> Iterable[NewAddress]:
    for kind in AddressKind:
        address_values = {name: values.get(f"{kind.value}.{name}") or "" for name in ADDRESS_FACTS}
        address_values["country"] = address_values["country"] or "FR"
        if any(value for name, value in address_values.items() if name != "country"):
            yield NewAddress(kind=kind, **address_values)


def _add_contact(unit: WriteUnit, party_id: int, contact: NewContact, position: int, today: date) -> None:
    person_ids = find_existing_persons(unit, [contact])
    person_id = person_ids.get(build_person_key(contact)) if contact.email else None
    if person_id is None:
        person_id = unit.add(build_person(contact)).id

    added = unit.add(Contact(**build_contact_values(party_id, person_id, contact, position, contact.since or today)))
    set_roles(unit, added, contact.roles, contact.since or today)
