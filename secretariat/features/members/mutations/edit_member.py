"""Edit one member: names, addresses, domains of competence, headcount and contact roles."""

from __future__ import annotations

from collections.abc import Sequence
from dataclasses import fields
from datetime import date, timedelta
from typing import Any

from sqlalchemy import or_

from secretariat.core.errors import NotFoundError
from secretariat.core.field_copying import UNCHANGED, Unchanged
from secretariat.core.i18n import N_, _
from secretariat.core.questions import ActionQuestion, chooses_alternative
from secretariat.core.text_normalization import is_named_in, name_key, normalize, tidy_name_case
from secretariat.db.unit_of_work import WriteUnit
from secretariat.features.association.queries import load_today
from secretariat.features.members.commands import EditMember, NewAddress
from secretariat.features.members.models import (
    Contact,
    ContactRole,
    CustomField,
    Headcount,
    Membership,
    Party,
    PartyAddress,
    PartyDomain,
    PartyName,
)
from secretariat.features.members.mutations.bulk_insert import check_number, get_or_create_domain_ids
from secretariat.features.members.mutations.company_groups import find_or_add_parents
from secretariat.features.members.mutations.custom_fields import declare_custom_fields
from secretariat.features.members.mutations.dues_options import set_activities, set_discount
from secretariat.features.members.mutations.households import unlink_person
from secretariat.features.members.queries.addressees import load_contact_emails
from secretariat.features.members.rules.errors import InUseError
from secretariat.features.members.rules.extra_fields import ExtraKind
from secretariat.features.members.rules.field_definitions import MEMBERSHIP_FACTS, PARTY_FACTS
from secretariat.features.members.rules.members import (
    ContactRoleKind,
    PartyKind,
    build_party_sort_key,
    find_departement_or_province,
    format_party_name,
)
from secretariat.features.members.rules.name_parsing import is_general_email, split_full_name

_TYPO_MIN_SIMILARITY = 85


def update_party_names(party: Party) -> None:
    """Recompute a party's display name, name key and sort key from its kind and name parts."""
    party.name = format_party_name(party.kind, party.name, party.first_name, party.last_name)
    party.folded_name = name_key(party.name)
    party.sort_key = build_party_sort_key(party.kind, party.name, party.first_name, party.last_name)


def tidy_person_name(unit: WriteUnit, party: Party) -> None:
    """Correct the case of a person's name. That of an organisation is kept, since it may be an acronym."""
    if party.kind is PartyKind.PERSON:
        old_name = party.name
        party.first_name = tidy_name_case(party.first_name)
        party.last_name = tidy_name_case(party.last_name)
        update_party_names(party)
        if party.name != old_name:
            record_rename(unit, party, old_name)


def record_rename(unit: WriteUnit, party: Party, old_name: str) -> None:
    """Keep a party's old name as a former name, and update the custom fields that refer to the party.

    Users still search for old names and imported lists still use them. A mere spelling fix adds no former name.
    """
    old_key = name_key(old_name)
    new_key = name_key(party.name)
    if old_key != new_key:
        from rapidfuzz import fuzz

        today = load_today(unit)
        names = [row.name for row in _load_former_name_rows(unit, party)]
        is_spelling_fix = fuzz.ratio(old_key, new_key) >= _TYPO_MIN_SIMILARITY
        if not is_spelling_fix:
            names.append(old_name)
        set_former_names(unit, party, names, today)

    update_name_references(unit, old_name, party.name)


def set_former_names(unit: WriteUnit, party: Party, names: Sequence[str], until: date | None = None) -> None:
    """Replace a party's former names, ignoring its current name. New entries end on ``until``."""
    # The list is read backwards, so that the first spelling of a name wins.
    wanted = {name_key(name): name for name in reversed(names) if name_key(name) not in ("", name_key(party.name))}

    for row in _load_former_name_rows(unit, party):
        if wanted.pop(name_key(row.name), None) is None:
            unit.delete(row)
    for name in reversed(wanted.values()):
        unit.add(PartyName(party_id=party.id, name=name, until=until))


def _load_former_name_rows(unit: WriteUnit, party: Party) -> list[PartyName]:
    return unit.session.query(PartyName).filter_by(party_id=party.id).order_by(PartyName.id).all()


def update_name_references(unit: WriteUnit, old_name: str, new_name: str) -> None:
    """Replace a member's old name with the new one in all custom fields that refer to a member."""
    if old_name == new_name:
        return
    names = [row.name for row in unit.session.query(CustomField.name).filter_by(kind=ExtraKind.MEMBER)]
    if not names:
        return

    for party in unit.session.query(Party).filter(Party.extra != {}):
        if changed := {name: new_name for name in names if party.extra.get(name) == old_name}:
            party.extra = party.extra | changed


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
        changes["parent_id"] = find_or_add_parents(unit, [(party.id, command.parent_name)]).get(party.id)
    declare_custom_fields(unit, changes.get("extra", ()))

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


def set_domains(unit: WriteUnit, party_id: int, names: Sequence[str]) -> None:
    """Replace a party's domains of competence with the named ones, creating unknown domains."""
    ids = get_or_create_domain_ids(unit, names)
    wanted = {ids[normalize(name)] for name in names if name.strip()}

    rows = unit.session.query(PartyDomain).filter_by(party_id=party_id).all()
    for row in rows:
        if row.domain_id not in wanted:
            unit.delete(row)
    for domain_id in sorted(wanted - {row.domain_id for row in rows}):
        unit.add(PartyDomain(party_id=party_id, domain_id=domain_id))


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


def set_headcount(unit: WriteUnit, party_id: int, count: int, counted_on: date) -> None:
    """Record a party's headcount on a date, replacing any count for the same date."""
    row = unit.session.query(Headcount).filter_by(party_id=party_id, counted_on=counted_on).first()
    if row is None:
        unit.add(Headcount(party_id=party_id, counted_on=counted_on, count=count))
    else:
        row.count = count


def set_roles(unit: WriteUnit, contact: Contact, roles: Sequence[ContactRoleKind], since: date) -> None:
    """Replace a contact's roles from a date on. A new representative ends the previous one's role."""
    present = {row.role: row for row in _load_current_roles(unit, [contact.id], since)}
    for role, row in present.items():
        if role not in roles:
            end_role(unit, row, since)

    for role in dict.fromkeys(roles):
        if role in present:
            continue
        if role is ContactRoleKind.REPRESENTATIVE:
            _end_representative_role(unit, contact.organisation_id, since)
        unit.add(ContactRole(contact_id=contact.id, role=role, since=since))


def _end_representative_role(unit: WriteUnit, organisation_id: int, on: date) -> None:
    contact_ids = [row.id for row in unit.session.query(Contact.id).filter_by(organisation_id=organisation_id)]
    for row in _load_current_roles(unit, contact_ids, on):
        if row.role is ContactRoleKind.REPRESENTATIVE:
            end_role(unit, row, on)


def end_role(unit: WriteUnit, row: ContactRole, on: date) -> None:
    """End a contact role on the day before ``on``, or delete it if it had not begun by then."""
    if row.since is not None and row.since >= on:
        unit.delete(row)
    else:
        row.until = on - timedelta(days=1)


def end_contact(unit: WriteUnit, contact: Contact, on: date) -> None:
    """End a contact and its roles on the day before ``on``, or delete them if they had not begun by then."""
    _remove_from_addresses(unit, contact, on)

    has_begun = contact.since is None or contact.since < on
    for row in unit.session.query(ContactRole).filter_by(contact_id=contact.id).all():
        if not has_begun:
            unit.delete(row)
        elif row.until is None or row.until >= on:
            end_role(unit, row, on)

    if not has_begun:
        unit.delete(contact)
    else:
        contact.until = on - timedelta(days=1)


def _remove_from_addresses(unit: WriteUnit, contact: Contact, on: date) -> None:
    """Take a leaving contact's name and e-mail address off the organisation's record, where lists often repeat them."""
    firm = unit.get(Party, contact.organisation_id)
    person = unit.get(Party, contact.person_id)
    for address in unit.session.query(PartyAddress).filter_by(party_id=firm.id).all():
        if is_named_in(person.name, address.attention):
            address.attention = ""

    email = firm.email.casefold()
    if not email or email not in (contact.email.casefold(), person.email.casefold()) or is_general_email(email):
        return
    contact_emails = load_contact_emails(unit.session, firm.id, on)
    other_emails = [other for person_id, other in contact_emails.items() if person_id != person.id]
    if email in other_emails:
        return

    # The user is asked only if the organisation would be left without any e-mail address.
    question = ActionQuestion(
        title=_("Stop writing to {address}?", address=firm.email),
        text=_(
            "{name} has no other e-mail address. Without it, mail will go by post until you add a contact.",
            name=firm.name,
        ),
        proposed=_("Stop using this address"),
        alternative=_("Keep this address"),
    )
    if any(other_emails) or not chooses_alternative(question):
        firm.email = ""


def _load_current_roles(unit: WriteUnit, contact_ids: Sequence[int], on: date) -> list[ContactRole]:
    rows = unit.session.query(ContactRole).filter(ContactRole.contact_id.in_(contact_ids)).all()
    return [row for row in rows if row.until is None or row.until >= on]
