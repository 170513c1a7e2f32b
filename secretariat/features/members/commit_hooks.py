"""Report the side effects of an action on members' contacts, and detect departures for commit hooks."""

from __future__ import annotations

from collections.abc import Iterator
from dataclasses import dataclass
from datetime import date

from sqlalchemy import select

from secretariat.core.i18n import _, ngettext
from secretariat.db.unit_of_work import WriteUnit
from secretariat.features.members.models import Contact, ContactRole, Guardianship, Membership, MembershipState, Party
from secretariat.features.members.queries.households import load_guardian
from secretariat.features.members.rules.age import is_minor
from secretariat.features.members.rules.members import ENDED, ContactRoleKind, State


def build_members_notices(unit: WriteUnit) -> Iterator[str]:
    """Yield notices about persons deleted with a member, and those left without a guardian or a representative."""
    deleted_member_ids = {change.before["party_id"] for change in unit.find_deleted_rows(Membership)}
    count = sum(change.first_id not in deleted_member_ids for change in unit.find_deleted_rows(Party))
    if deleted_member_ids and count:
        yield ngettext(
            "{count} person linked only to this record is also deleted.",
            "{count} people linked only to this record are also deleted.",
            count,
        )
    for change in unit.find_deleted_rows(Guardianship):
        child = unit.session.get(Party, change.before["minor_id"])
        if child is None or child.is_archived or not is_minor(child.born_on, unit.now.date()):
            continue
        if load_guardian(unit.session, child.id, unit.now.date()) is None:
            yield _("{name} has no legal guardian any more.", name=child.name)
    changed_roles = [unit.get(ContactRole, id_) for id_ in unit.find_changed_rows(ContactRole, "until")]
    ended = [(role.role, role.contact_id) for role in changed_roles if role.until is not None]
    ended += [(change.before["role"], change.before["contact_id"]) for change in unit.find_deleted_rows(ContactRole)]
    contact_ids = {contact_id for role, contact_id in ended if role == ContactRoleKind.REPRESENTATIVE}
    if not contact_ids:
        return
    affected = select(Contact.organisation_id).where(Contact.id.in_(contact_ids))
    represented = (
        select(Contact.organisation_id)
        .join(ContactRole, ContactRole.contact_id == Contact.id)
        .where(ContactRole.role == ContactRoleKind.REPRESENTATIVE, ContactRole.until.is_(None))
    )
    unrepresented = select(Party.name).where(Party.id.in_(affected), Party.id.not_in(represented))
    for name in unit.session.scalars(unrepresented.order_by(Party.sort_key, Party.id)):
        yield _("{name} has no representative any more.", name=name)


@dataclass(frozen=True, slots=True, kw_only=True)
class MemberDepartures:
    """Hold the members and contacts who leave from a date on. Contacts are ``(person id, organisation id)``."""

    on: date
    members: frozenset[int]
    contacts: frozenset[tuple[int, int]]


def find_departures(unit: WriteUnit, *extra_states: State) -> MemberDepartures | None:
    """Return the members and contacts that this unit of work ends, now or later, or None if there are none.

    ``extra_states`` are further states that count as leaving.
    """
    states = [
        unit.get(MembershipState, id_)
        for id_, (_before, after) in unit.find_changed_rows(MembershipState, "state").items()
        if after["state"] in ENDED.union(extra_states)
    ]
    ended = unit.find_changed_rows(Contact, "until")
    ended_contacts = [unit.get(Contact, id_) for id_, (_before, after) in ended.items() if after["until"]]
    dates = [state.since for state in states] + [
        contact.until for contact in ended_contacts if contact.until is not None
    ]
    if not dates:
        return None
    return MemberDepartures(
        on=min(dates),
        members=frozenset(unit.get(Membership, state.membership_id).party_id for state in states),
        contacts=frozenset((contact.person_id, contact.organisation_id) for contact in ended_contacts),
    )
