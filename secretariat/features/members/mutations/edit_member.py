"""Apply an edit to one member: the record, its membership, its addresses and its headcount."""

from __future__ import annotations

from collections.abc import Sequence
from dataclasses import fields
from datetime import date
from typing import Any

from sqlalchemy import or_

from secretariat.core.errors import NotFoundError
from secretariat.core.field_copying import UNCHANGED, Unchanged
from secretariat.core.i18n import N_
from secretariat.db.unit_of_work import WriteUnit
from secretariat.features.members.commands import EditMember, NewAddress
from secretariat.features.members.models import (
    SIZE_MODELS,
    Contact,
    Membership,
    Party,
    PartyAddress,
)
from secretariat.features.members.mutations.company_groups import get_or_create_parents
from secretariat.features.members.mutations.custom_fields import declare_custom_fields
from secretariat.features.members.mutations.domains import set_domains
from secretariat.features.members.mutations.dues_options import set_activities, set_discount
from secretariat.features.members.mutations.family_ties import unlink_person
from secretariat.features.members.mutations.guardians import drop_details_copied_from
from secretariat.features.members.mutations.member_numbers import check_number
from secretariat.features.members.mutations.party_names import (
    record_rename,
    set_former_names,
    update_name_references,
    update_party_names,
)
from secretariat.features.members.rules.errors import InUseError
from secretariat.features.members.rules.field_definitions import CONTACT_FACTS, MEMBERSHIP_FACTS, PARTY_FACTS
from secretariat.features.members.rules.members import (
    PartyKind,
    find_departement_or_province,
)
from secretariat.features.members.rules.name_parsing import split_full_name
from secretariat.features.members.rules.sizes import SizeMeasure


def toggle_party_kind(unit: WriteUnit, party: Party) -> None:
    """Convert an organisation to a person or the reverse.

    Raises ``InUseError`` if the party has contacts or is one.
    """
    contacts = unit.session.query(Contact).filter(
        or_(Contact.organisation_id == party.id, Contact.person_id == party.id)
    )
    if contacts.first() is not None:
        raise InUseError(
            N_("“{name}” has contacts or is a contact of an organisation. Remove these contacts first."),
            name=party.name,
        )

    if party.kind is PartyKind.PERSON:
        unlink_person(unit, party.id)
        party.kind = PartyKind.ORGANISATION
        party.civility = party.first_name = party.last_name = ""
    else:
        party.kind = PartyKind.PERSON
        party.civility, party.first_name, party.last_name, function = split_full_name(party.name)
        party.profession = party.profession or function

    old_name = party.name
    update_party_names(party)
    update_name_references(unit, old_name, party.name)


def load_latest_membership(unit: WriteUnit, party_id: int) -> Membership:
    """Load the latest membership period of a party. Raises ``NotFoundError`` if there is none."""
    membership = unit.session.query(Membership).filter_by(party_id=party_id).order_by(Membership.id.desc()).first()
    if membership is None:
        raise NotFoundError(N_("This person or organisation is not a member."))
    return membership


def edit_party(unit: WriteUnit, command: EditMember) -> Party:
    """Apply an edit to a member, and recompute its display name, sort key and département.

    Raises ``UserError`` if the new member number is taken or the discount is invalid.
    """
    party = unit.edit(Party, command.party_id, command.version)
    changes = {name: getattr(command, name) for name in (*PARTY_FACTS, *MEMBERSHIP_FACTS)}
    changes = {name: value for name, value in changes.items() if value is not UNCHANGED}
    if command.parent_name:
        changes["parent_id"] = get_or_create_parents(unit, [(party.id, command.parent_name)]).get(party.id)
    declare_custom_fields(unit, changes.get("extra", ()))
    if changes.keys() & CONTACT_FACTS:
        drop_details_copied_from(unit, party)

    # Edit the membership first: a query after the party has changed would flush the party in two updates.
    membership_changes = {name: changes.pop(name) for name in MEMBERSHIP_FACTS if name in changes}
    if membership_changes:
        _edit_membership(unit, command, membership_changes)

    previous_name = party.name
    for name, value in changes.items():
        setattr(party, name, dict(value) if name == "extra" else value)
    update_party_names(party)
    set_departement(party, command.departement)

    if not isinstance(command.domains, Unchanged):
        set_domains(unit, party.id, command.domains)
    if not isinstance(command.addresses, Unchanged):
        set_addresses(unit, party.id, command.addresses)
    if not isinstance(command.former_names, Unchanged):
        set_former_names(unit, party, command.former_names)
    record_rename(unit, party, previous_name)  # after all its fields, because its query flushes the party

    if not isinstance(command.activity_ids, Unchanged):
        set_activities(unit, party.id, command.activity_ids)
    if not isinstance(command.discount, Unchanged):
        set_discount(unit, party.id, command.discount)
    return party


def _edit_membership(unit: WriteUnit, command: EditMember, changes: dict[str, Any]) -> None:
    latest = load_latest_membership(unit, command.party_id)
    membership = unit.edit(Membership, latest.id, command.membership_version)
    if "number" in changes and changes["number"] != membership.number:
        check_number(unit, changes["number"], command.party_id)

    for name, value in changes.items():
        setattr(membership, name, value)


def set_departement(party: Party, typed: str | Unchanged = UNCHANGED) -> None:
    """Set the département to the typed one, or recompute it from the address unless set by hand (DEP-1)."""
    computed = find_departement_or_province(party.postcode, party.city, party.country)
    if typed is not UNCHANGED:
        party.departement = str(typed) or computed
        party.is_departement_manual = bool(typed) and typed != computed
    elif not party.is_departement_manual:
        party.departement = computed


def set_addresses(unit: WriteUnit, party_id: int, addresses: Sequence[NewAddress]) -> None:
    """Replace a party's additional addresses. An empty address deletes the one of its kind."""
    existing = {row.kind: row for row in unit.session.query(PartyAddress).filter_by(party_id=party_id)}
    new_addresses = {address.kind: address for address in addresses if not address.is_empty}
    for kind, row in existing.items():
        if kind not in new_addresses:
            unit.delete(row)

    for kind, address in new_addresses.items():
        values: dict[str, Any] = {field.name: getattr(address, field.name) for field in fields(address)}
        if kind in existing:
            for name, value in values.items():
                setattr(existing[kind], name, value)
        else:
            unit.add(PartyAddress(party_id=party_id, **values))


def set_size(unit: WriteUnit, party_id: int, measure: SizeMeasure, count: int, counted_on: date) -> None:
    """Record a party's headcount or turnover on a date, replacing any figure for the same date."""
    model = SIZE_MODELS[measure]
    row = unit.session.query(model).filter_by(party_id=party_id, counted_on=counted_on).first()
    if row is None:
        unit.add(model(party_id=party_id, counted_on=counted_on, count=count))
    else:
        row.count = count
