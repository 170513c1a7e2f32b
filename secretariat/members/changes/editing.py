"""Edit one member: its names, its addresses, its domains, its headcount and the roles of its people."""

from __future__ import annotations

from collections.abc import Sequence
from dataclasses import fields
from datetime import date, timedelta
from typing import Any

from secretariat.base.errors import NotFound
from secretariat.base.fields import KEPT, Kept
from secretariat.base.i18n import N_
from secretariat.base.text import fold
from secretariat.members.changes.insertion import check_number, domain_ids
from secretariat.members.changes.names import call, renamed, set_former_names
from secretariat.members.commands import EditMember, NewAddress
from secretariat.members.records import Contact, ContactRole, Headcount, Membership, Party, PartyAddress, PartyDomain
from secretariat.members.rules import Role, division
from secretariat.members.rules.facts import MEMBERSHIP_FACTS, PARTY_FACTS
from secretariat.store.units import WriteUnit


def present_membership(unit: WriteUnit, party_id: int) -> Membership:
    """The latest period of a party. Raises ``NotFound``."""
    found = unit.session.query(Membership).filter_by(party_id=party_id).order_by(Membership.id.desc()).first()
    if found is None:
        raise NotFound(N_("This person or organisation is not a member."))
    return found


def edit_party(unit: WriteUnit, command: EditMember) -> Party:
    """Apply an edit; the names, the sort key and the département follow."""
    party = unit.edit(Party, command.party_id, command.version)
    given = {name: getattr(command, name) for name in (*PARTY_FACTS, *MEMBERSHIP_FACTS)}
    given = {name: value for name, value in given.items() if value is not KEPT}
    # The membership first: what is read after a change would write the record in two halves.
    if given.keys() & {*MEMBERSHIP_FACTS}:
        present = present_membership(unit, command.party_id)
        membership = unit.edit(Membership, present.id, command.membership_version)
        if given.get("number", membership.number) != membership.number:
            check_number(unit, given["number"], party.id)
        for name in given.keys() & {*MEMBERSHIP_FACTS}:
            setattr(membership, name, given[name])
    before = party.name
    for name in given.keys() - {*MEMBERSHIP_FACTS}:
        setattr(party, name, dict(given[name]) if name == "extra" else given[name])
    call(party)
    set_division(party, command.departement)
    if not isinstance(command.domains, Kept):
        set_domains(unit, party.id, command.domains)
    if not isinstance(command.addresses, Kept):
        set_addresses(unit, party.id, command.addresses)
    if not isinstance(command.former_names, Kept):
        set_former_names(unit, party, command.former_names)
    renamed(unit, party, before)  # last: it reads, which writes the record
    return party


def set_division(party: Party, typed: str | Kept = KEPT) -> None:
    """Recompute the département from the address, unless it was set by hand (DEP-1)."""
    computed = division(party.postcode, party.city, party.country)
    if typed is not KEPT:
        party.departement = str(typed) or computed
        party.is_departement_manual = bool(typed) and typed != computed
    elif not party.is_departement_manual:
        party.departement = computed


def set_domains(unit: WriteUnit, party_id: int, names: Sequence[str]) -> None:
    """Make a party's domains the ones named; unknown ones are created."""
    wanted = set()
    ids = domain_ids(unit, names)
    for name in names:
        if name.strip():
            wanted.add(ids[fold(name)])
    rows = unit.session.query(PartyDomain).filter_by(party_id=party_id).all()
    for row in rows:
        if row.domain_id not in wanted:
            unit.delete(row)
    for domain_id in sorted(wanted - {row.domain_id for row in rows}):
        unit.add(PartyDomain(party_id=party_id, domain_id=domain_id))


def set_addresses(unit: WriteUnit, party_id: int, addresses: Sequence[NewAddress]) -> None:
    """Make a party's other addresses the ones given; an empty one takes it away."""
    known = {row.kind: row for row in unit.session.query(PartyAddress).filter_by(party_id=party_id)}
    given = {address.kind: address for address in addresses if address.street or address.city or address.name}
    for kind, row in known.items():
        if kind not in given:
            unit.delete(row)
    for kind, address in given.items():
        values: dict[str, Any] = {each.name: getattr(address, each.name) for each in fields(address)}
        if kind in known:
            for name, value in values.items():
                setattr(known[kind], name, value)
        else:
            unit.add(PartyAddress(party_id=party_id, **values))


def set_headcount(unit: WriteUnit, party_id: int, count: int, counted_on: date) -> None:
    """Record a headcount; the same day again is corrected."""
    row = unit.session.query(Headcount).filter_by(party_id=party_id, counted_on=counted_on).first()
    if row is None:
        unit.add(Headcount(party_id=party_id, counted_on=counted_on, count=count))
    else:
        row.count = count


def set_roles(unit: WriteUnit, contact: Contact, roles: Sequence[Role], since: date) -> None:
    """Make the roles of a contact the ones given from a day on; a new representative ends the one before."""
    present = {row.role: row for row in _present_roles(unit, [contact.id], since)}
    for role, row in present.items():
        if role not in roles:
            end_role(unit, row, since)
    for role in dict.fromkeys(roles):
        if role in present:
            continue
        if role is Role.REPRESENTATIVE:
            siblings = [
                row.id for row in unit.session.query(Contact.id).filter_by(organisation_id=contact.organisation_id)
            ]
            for other in _present_roles(unit, siblings, since):
                if other.role is Role.REPRESENTATIVE:
                    end_role(unit, other, since)
        unit.add(ContactRole(contact_id=contact.id, role=role, since=since))


def end_role(unit: WriteUnit, row: ContactRole, on: date) -> None:
    """Let a role end the day before; one that had not begun by then never was."""
    if row.since is not None and row.since >= on:
        unit.delete(row)
    else:
        row.until = on - timedelta(days=1)


def end_contact(unit: WriteUnit, contact: Contact, on: date) -> None:
    """Let a contact and its roles end the day before; one that had not begun by then is erased."""
    for row in unit.session.query(ContactRole).filter_by(contact_id=contact.id).all():
        if contact.since is not None and contact.since >= on:
            unit.delete(row)
        elif row.until is None or row.until >= on:
            end_role(unit, row, on)
    if contact.since is not None and contact.since >= on:
        unit.delete(contact)
    else:
        contact.until = on - timedelta(days=1)


def _present_roles(unit: WriteUnit, contact_ids: Sequence[int], on: date) -> list[ContactRole]:
    rows = unit.session.query(ContactRole).filter(ContactRole.contact_id.in_(contact_ids)).all()
    return [row for row in rows if row.until is None or row.until >= on]
