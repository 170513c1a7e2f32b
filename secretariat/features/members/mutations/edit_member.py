"""Apply an edit to members: the record, its membership, its addresses and its headcount."""

from __future__ import annotations

from collections.abc import Iterable, Mapping, Sequence
from dataclasses import fields
from datetime import date
from itertools import chain
from typing import Any

from sqlalchemy import or_

from secretariat.core.errors import NotFoundError
from secretariat.core.field_copying import UNCHANGED, Unchanged
from secretariat.core.i18n import N_
from secretariat.db.statement_cache import load_record_groups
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
from secretariat.features.members.queries.households import load_children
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
    return _load_latest_memberships(unit, [party_id])[party_id]


def _load_latest_memberships(unit: WriteUnit, party_ids: Sequence[int]) -> dict[int, Membership]:
    periods = load_record_groups(unit.session, Membership.party_id, party_ids)
    if not all(periods.values()):
        raise NotFoundError(N_("This person or organisation is not a member."))
    return {party_id: memberships[-1] for party_id, memberships in periods.items()}


def edit_parties(unit: WriteUnit, commands: Sequence[EditMember]) -> list[Party]:
    """Apply edits to distinct members, recompute their display names, sort keys and départements, and return them.

    Raises ``UserError`` if a new member number is taken or a discount is invalid.
    """
    parties = unit.get_all(Party, [command.party_id for command in commands])
    for command in commands:
        unit.edit(Party, command.party_id, command.version)

    memberships = _load_latest_memberships(
        unit, [one.party_id for one in commands if _list_changes(one, MEMBERSHIP_FACTS)]
    )
    children = load_children(unit.session, [one.party_id for one in commands if _list_changes(one, CONTACT_FACTS)])
    extras = (_list_changes(command, ["extra"]).get("extra", ()) for command in commands)
    declare_custom_fields(unit, chain(*extras))

    with unit.batch():
        for command in commands:
            party = parties[command.party_id]
            drop_details_copied_from(unit, party, children[party.id])
            # Edit the membership first: a query after the party has changed would flush the party in two updates.
            if party.id in memberships:
                _edit_membership(unit, memberships[party.id], command)
            _edit_party(unit, party, command)
    return list(parties.values())


def _list_changes(command: EditMember, names: Iterable[str]) -> dict[str, Any]:
    """Return by name those of some fields that an edit changes."""
    return {name: value for name in names if (value := getattr(command, name)) is not UNCHANGED}


def _edit_party(unit: WriteUnit, party: Party, command: EditMember) -> None:
    changes = _list_changes(command, PARTY_FACTS)
    if command.parent_name:
        changes["parent_id"] = get_or_create_parents(unit, [(party.id, command.parent_name)]).get(party.id)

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


def _edit_membership(unit: WriteUnit, membership: Membership, command: EditMember) -> None:
    unit.edit(Membership, membership.id, command.membership_version)
    changes = _list_changes(command, MEMBERSHIP_FACTS)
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
    unit.defer(_replace_addresses, party_id, addresses)


def _replace_addresses(unit: WriteUnit, by_party: Mapping[int, Sequence[NewAddress]]) -> None:
    emptied: list[PartyAddress] = []
    added = []
    for party_id, rows in load_record_groups(unit.session, PartyAddress.party_id, by_party).items():
        existing = {row.kind: row for row in rows}
        new_addresses = {address.kind: address for address in by_party[party_id] if not address.is_empty}
        emptied += (row for kind, row in existing.items() if kind not in new_addresses)

        for kind, address in new_addresses.items():
            values: dict[str, Any] = {field.name: getattr(address, field.name) for field in fields(address)}
            if kind in existing:
                for name, value in values.items():
                    setattr(existing[kind], name, value)
            else:
                added.append(PartyAddress(party_id=party_id, **values))
    unit.delete(*emptied)
    unit.add_all(added)


def set_size(unit: WriteUnit, party_id: int, measure: SizeMeasure, count: int, counted_on: date) -> None:
    """Record a party's headcount or turnover on a date, replacing any figure for the same date."""
    unit.defer(_replace_sizes, (party_id, measure, counted_on), count)


def _replace_sizes(unit: WriteUnit, counts: Mapping[tuple[int, SizeMeasure, date], int]) -> None:
    for measure, model in SIZE_MODELS.items():
        measured = {(party_id, day): count for (party_id, kind, day), count in counts.items() if kind is measure}
        stored = load_record_groups(unit.session, model.party_id, [party_id for party_id, _day in measured])
        for (party_id, day), count in measured.items():
            if row := next((row for row in stored[party_id] if row.counted_on == day), None):
                row.count = count
            else:
                unit.add_later(model(party_id=party_id, counted_on=day, count=count))
