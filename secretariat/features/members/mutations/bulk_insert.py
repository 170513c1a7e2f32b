"""Insert any number of complete members with few SQL statements, as one journaled step."""

from __future__ import annotations

from collections.abc import Sequence
from dataclasses import MISSING, fields
from datetime import date
from functools import cache
from itertools import compress
from typing import Any

from secretariat.core.i18n import N_
from secretariat.core.text_normalization import build_firm_key, normalize, sort_name_from_normalized
from secretariat.db.unit_of_work import WriteUnit
from secretariat.features.members.commands import NewMemberData
from secretariat.features.members.models import (
    SIZE_MODELS,
    Activity,
    Category,
    Consent,
    Contact,
    ContactRole,
    MemberActivity,
    MemberDiscount,
    Membership,
    MembershipState,
    Party,
    PartyAddress,
    PartyDomain,
    PartyName,
)
from secretariat.features.members.mutations.company_groups import set_parents_by_name
from secretariat.features.members.mutations.custom_fields import declare_custom_fields
from secretariat.features.members.mutations.domains import get_or_create_domain_ids
from secretariat.features.members.mutations.dues_options import build_discount_values, check_discount
from secretariat.features.members.mutations.find_or_create_persons import ContactPersonResolver, build_contact_values
from secretariat.features.members.mutations.member_numbers import assign_member_numbers
from secretariat.features.members.queries.company_groups import load_outside_groups
from secretariat.features.members.rules.discounts import Discount
from secretariat.features.members.rules.errors import NoCategoryError, TwoRepresentativesError
from secretariat.features.members.rules.field_definitions import PARTY_FACTS
from secretariat.features.members.rules.members import (
    ENDED,
    ContactRoleKind,
    PartyKind,
    State,
    build_party_sort_key,
    find_departement_or_province,
    format_party_name,
)

# Journal messages for a member or prospect created through the form. An import recognises these entries by their
# stored English, which is therefore a file format.
ADDED_BY_HAND = N_("Member {name} added")
PROSPECT_ADDED = N_("Prospect {name} added")

# Default value of each field of a new member.
DEFAULTS: dict[str, Any] = {
    field.name: field.default_factory() if field.default_factory is not MISSING else field.default
    for field in fields(NewMemberData)
}

Row = dict[str, Any]
Columns = dict[str, list[Any]]


def insert_members(unit: WriteUnit, members: Sequence[NewMemberData], today: date) -> list[int]:
    """Insert new members and return their party ids in the same order.

    ``today`` is the default date of headcounts, roles and states. Raises ``UserError`` if a number is taken, a category
    is unknown or a member has two representatives.
    """
    if not members:
        return []
    columns = {name: [getattr(member, name) for member in members] for name in DEFAULTS}
    return _insert_members(unit, columns | {"number": assign_member_numbers(unit, columns["number"])}, today)


def make_person_member(unit: WriteUnit, person: Party, member: NewMemberData, today: date) -> int:
    """Give a known person a first membership, and return her party id. Fields left empty keep their values."""
    columns = {name: [getattr(member, name)] for name in DEFAULTS}
    columns["number"] = assign_member_numbers(unit, columns["number"])
    return _insert_members(unit, columns | {"party_id": [person.id]}, today)[0]


def insert_member_columns(unit: WriteUnit, columns: Columns, today: date) -> list[int]:
    """Insert members given as columns named after the ``NewMemberData`` fields, and return their party ids.

    ``category_id`` and ``number`` (from :func:`assign_member_numbers`) are required; other fields have defaults.
    ``folded_name`` and ``match_key`` (the name key) may be supplied if already computed. A member with a ``party_id``
    keeps that record, whose fields are replaced unless the new ones are empty.
    """
    count = len(columns["category_id"])
    if not count:
        return []

    declare_custom_fields(unit, (name for extra in columns.get("extra", ()) for name in extra))

    # Fields with the same default share one list.
    default_lists = {id(default): [default] * count for default in DEFAULTS.values()}
    default_columns = {name: default_lists[id(default)] for name, default in DEFAULTS.items()}
    return _insert_members(unit, default_columns | columns, today)


def _insert_members(unit: WriteUnit, columns: Columns, today: date) -> list[int]:
    _check_categories(unit, columns)
    party_columns = _build_party_columns(columns)

    # A guardian or a group that joins keeps its record, and so its children or its subsidiaries.
    known_ids = {position: id_ for position, id_ in enumerate(columns.get("party_id", ())) if id_ is not None}
    known_ids |= _find_joining_groups(unit, party_columns)
    for position, party_id in known_ids.items():
        _fill_party(unit, unit.get(Party, party_id), party_columns, position)
    if known_ids:
        is_new = [position not in known_ids for position in range(len(columns["number"]))]
        party_columns = {name: list(compress(values, is_new)) for name, values in party_columns.items()}

    # The new members and their new contacts are all parties: one range of ids serves both, members first.
    count = len(party_columns["name"])
    persons = ContactPersonResolver(unit, [contact for contacts in columns["contacts"] for contact in contacts])
    party_ids = unit.allocate_ids(Party, count + persons.count)
    persons.assign_ids(party_ids[count:])
    if count:
        unit.insert_by_column(Party, {"id": party_ids[:count], **party_columns})
    unit.insert_rows(Party, persons.build_rows())

    member_ids = party_ids[:count]
    for position, party_id in sorted(known_ids.items()):
        member_ids.insert(position, party_id)
    _insert_member_details(unit, member_ids, columns, persons, today)
    set_parents_by_name(unit, zip(member_ids, columns["parent_name"], strict=True))
    return member_ids


def _find_joining_groups(unit: WriteUnit, party_columns: Columns) -> dict[int, int]:
    """Return the party ids of the new members that were known only as a group, by position."""
    if PartyKind.ORGANISATION not in party_columns["kind"]:
        return {}

    ids_by_key = {build_firm_key(group.name): group.id for group in load_outside_groups(unit.session)}
    group_ids = {}
    for position, (kind, name) in enumerate(zip(party_columns["kind"], party_columns["name"], strict=True)):
        if not ids_by_key:
            break
        if kind is PartyKind.ORGANISATION and (key := build_firm_key(name)) in ids_by_key:
            group_ids[position] = ids_by_key.pop(key)
    return group_ids


def _fill_party(unit: WriteUnit, party: Party, party_columns: Columns, position: int) -> None:
    """Copy a new member's values, except the empty ones, to the record that it already has."""
    for name, values in party_columns.items():
        if values[position]:
            setattr(party, name, values[position])
    if party.parent_id == party.id:
        party.parent_id = None
    unit.session.flush()


def _insert_member_details(
    unit: WriteUnit, member_ids: list[int], columns: Columns, persons: ContactPersonResolver, today: date
) -> None:
    """Insert the memberships of parties, and all else that belongs to them."""
    _insert_child_rows(unit, PartyAddress, member_ids, columns["addresses"])
    _insert_sizes(unit, member_ids, columns, today)
    if any(columns["domains"]):
        _insert_domains(unit, member_ids, columns["domains"])

    _insert_memberships(unit, member_ids, columns, today)
    _insert_activities(unit, member_ids, columns["activity_ids"])
    _insert_discounts(unit, member_ids, columns["discount"])

    if any(columns["contacts"]):
        _insert_contacts(unit, member_ids, columns, persons, today)
    _insert_child_rows(unit, Consent, member_ids, columns["consents"])
    if any(columns["former_names"]):
        pairs = zip(member_ids, columns["former_names"], strict=True)
        unit.insert_rows(PartyName, [{"party_id": id_, "name": name} for id_, names in pairs for name in names])


def _check_categories(unit: WriteUnit, columns: Columns) -> None:
    existing = {row.id for row in unit.session.query(Category.id)}
    if not set(columns["category_id"]) <= existing:
        raise NoCategoryError(N_("Choose the member’s category. Add one first when the list is empty."))


def _build_party_columns(columns: Columns) -> Columns:
    """Build the columns of the party table, with the names, keys and départements that are derived from the fields."""
    party_columns = {name: columns[name] for name in ("kind", *PARTY_FACTS)}
    kinds = columns["kind"]
    firsts = columns["first_name"]
    lasts = columns["last_name"]
    names = columns["name"]

    has_persons = PartyKind.PERSON in kinds
    if has_persons:
        names = [format_party_name(*name_parts) for name_parts in zip(kinds, names, firsts, lasts, strict=True)]
    folded = columns.get("folded_name") or [normalize(name) for name in names]
    if has_persons:
        sort_keys = [build_party_sort_key(*name_parts) for name_parts in zip(kinds, names, firsts, lasts, strict=True)]
    else:
        sort_keys = list(map(sort_name_from_normalized, names, folded))

    find_departement = cache(find_departement_or_province)  # many members share a town
    computed = list(map(find_departement, columns["postcode"], columns["city"], columns["country"]))
    supplied = columns["departement"]

    return party_columns | {
        "name": names,
        "sort_key": sort_keys,
        "folded_name": columns.get("match_key") or folded,
        "departement": [typed or derived for typed, derived in zip(supplied, computed, strict=True)],
        "is_departement_manual": [
            bool(typed) and typed != derived for typed, derived in zip(supplied, computed, strict=True)
        ],
        "extra": list(map(dict, columns["extra"])),
    }


def _insert_child_rows(
    unit: WriteUnit, kind: type[PartyAddress | Consent], member_ids: Sequence[int], parts: Sequence[Sequence[object]]
) -> None:
    """Insert the additional addresses or the consents of members. ``parts`` holds those of each member."""
    if any(parts):
        pairs = zip(member_ids, parts, strict=True)
        unit.insert_rows(
            kind, [kind.column_values(part) | {"party_id": id_} for id_, member_parts in pairs for part in member_parts]
        )


def _insert_activities(unit: WriteUnit, member_ids: Sequence[int], activity_ids: Sequence[tuple[int, ...]]) -> None:
    if not any(activity_ids):
        return
    rows = [
        {"party_id": party_id, "activity_id": activity_id}
        for party_id, taken in zip(member_ids, activity_ids, strict=True)
        for activity_id in sorted(set(taken))
    ]

    for activity_id in {row["activity_id"] for row in rows}:
        unit.get(Activity, activity_id)  # it may have been deleted while the form was open
    unit.insert_rows(MemberActivity, rows)


def _insert_discounts(unit: WriteUnit, member_ids: Sequence[int], discounts: Sequence[Discount | None]) -> None:
    for discount in set(filter(None, discounts)):
        check_discount(unit.session, discount)
    if any(discounts):
        pairs = zip(member_ids, discounts, strict=True)
        unit.insert_rows(MemberDiscount, [build_discount_values(id_, discount) for id_, discount in pairs if discount])


def _insert_sizes(unit: WriteUnit, member_ids: Sequence[int], columns: Columns, today: date) -> None:
    for measure, model in SIZE_MODELS.items():
        counted = [count is not None for count in columns[measure.value]]
        if party_ids := list(compress(member_ids, counted)):
            counts = list(compress(columns[measure.value], counted))
            days = [on or today for on in compress(columns[measure.date_key], counted)]
            ids = unit.allocate_ids(model, len(party_ids))
            unit.insert_by_column(model, {"id": ids, "party_id": party_ids, "counted_on": days, "count": counts})


def _insert_memberships(unit: WriteUnit, member_ids: list[int], columns: Columns, today: date) -> None:
    states = columns["state"]
    joined = columns["joined_on"]
    left = columns["left_on"]
    ended = [state in ENDED for state in states]

    # The state dates from the departure or from the joining, unless it has its own date.
    since = [
        state_since or (left_on if has_ended else joined_on) or today
        for state_since, has_ended, joined_on, left_on in zip(columns["state_since"], ended, joined, left, strict=True)
    ]
    leaving_dates = [
        left_on or (state_since if has_ended else None)
        for left_on, has_ended, state_since in zip(left, ended, since, strict=True)
    ]

    ids = unit.allocate_ids(Membership, len(member_ids))
    unit.insert_by_column(
        Membership,
        {
            "id": ids,
            "party_id": member_ids,
            "number": columns["number"],
            "category_id": columns["category_id"],
            "college_id": columns["college_id"],
            "joined_on": joined,
            "left_on": leaving_dates,
            "admitted_by": columns["admitted_by"],
            "admitted_on": columns["admitted_on"],
            "state": states,
            "state_since": since,
        },
    )
    _insert_membership_states(unit, ids, columns, ended, since)


def _insert_membership_states(
    unit: WriteUnit, membership_ids: list[int], columns: Columns, ended: list[bool], since: list[date]
) -> None:
    """Insert the current state of each membership, preceded by an active state for the members who have left."""
    joined = columns["joined_on"]
    deciders = columns["admitted_by"]
    leavers = [index for index, has_ended in enumerate(ended) if has_ended and joined[index]]
    # Who admitted a member did not decide the departure.
    current_deciders = ["" if has_ended else decider for has_ended, decider in zip(ended, deciders, strict=True)]

    unit.insert_by_column(
        MembershipState,
        {
            "id": unit.allocate_ids(MembershipState, len(leavers) + len(membership_ids)),
            "membership_id": [membership_ids[index] for index in leavers] + membership_ids,
            "state": [State.ACTIVE] * len(leavers) + columns["state"],
            "since": [joined[index] for index in leavers] + since,
            "decided_by": [deciders[index] for index in leavers] + current_deciders,
        },
    )


def _insert_domains(unit: WriteUnit, member_ids: Sequence[int], domains: Sequence[tuple[str, ...]]) -> None:
    ids = get_or_create_domain_ids(unit, (name for names in domains for name in names))

    rows: list[Row] = []
    for party_id, names in zip(member_ids, domains, strict=True):
        if names:
            domain_ids = {ids[normalize(name)] for name in names if name.strip()}
            rows += [{"party_id": party_id, "domain_id": domain_id} for domain_id in sorted(domain_ids)]
    unit.insert_rows(PartyDomain, rows)


def _insert_contacts(
    unit: WriteUnit, member_ids: Sequence[int], columns: Columns, persons: ContactPersonResolver, today: date
) -> None:
    contacts: list[Row] = []
    roles: list[tuple[int, Row]] = []  # each with the index of its contact, which has no id yet
    for id_, name, joined_on, member_contacts in zip(
        member_ids, columns["name"], columns["joined_on"], columns["contacts"], strict=True
    ):
        if sum(ContactRoleKind.REPRESENTATIVE in contact.roles for contact in member_contacts) > 1:
            raise TwoRepresentativesError(
                N_("“{name}” can have only one representative. Make the other person the alternate."), name=name
            )

        for position, contact in enumerate(member_contacts):
            # The day of entry is not a contact's start, but a future member is written to before it joins.
            since = contact.since or (joined_on and min(joined_on, today))
            roles += [(len(contacts), {"role": role, "since": since}) for role in contact.roles]
            contacts.append(build_contact_values(id_, persons.get_person_id(contact), contact, position, since))

    contact_ids = unit.insert_rows(Contact, contacts)
    unit.insert_rows(ContactRole, [{"contact_id": contact_ids[index], **row} for index, row in roles])
