"""Tell the user what an action did to the persons linked to a member: contacts, guardians and representatives."""

from __future__ import annotations

from collections.abc import Iterator

from sqlalchemy import select

from secretariat.core.i18n import _, ngettext
from secretariat.db.unit_of_work import WriteUnit
from secretariat.features.members.models import Contact, ContactRole, Guardianship, Membership, Party
from secretariat.features.members.queries.households import load_guardian
from secretariat.features.members.rules.age import is_minor
from secretariat.features.members.rules.members import ContactRoleKind


def build_members_notices(unit: WriteUnit) -> Iterator[str]:
    """Yield notices about persons deleted with a member, and those left without a guardian or a representative."""
    yield from _iter_linked_person_notices(unit)
    yield from _iter_lost_guardian_notices(unit)
    yield from _iter_lost_representative_notices(unit)


def _iter_linked_person_notices(unit: WriteUnit) -> Iterator[str]:
    deleted_member_ids = {change.before["party_id"] for change in unit.find_deleted_rows(Membership)}
    count = sum(change.first_id not in deleted_member_ids for change in unit.find_deleted_rows(Party))
    if deleted_member_ids and count:
        yield ngettext(
            "{count} person linked only to this record is also deleted.",
            "{count} people linked only to this record are also deleted.",
            count,
        )


def _iter_lost_guardian_notices(unit: WriteUnit) -> Iterator[str]:
    for change in unit.find_deleted_rows(Guardianship):
        child = unit.session.get(Party, change.before["minor_id"])
        if child is None or child.is_archived or not is_minor(child.born_on, unit.now.date()):
            continue
        if load_guardian(unit.session, child.id, unit.now.date()) is None:
            yield _("{name} has no legal guardian any more.", name=child.name)


def _find_former_representative_ids(unit: WriteUnit) -> set[int]:
    """Return the ids of the contacts whose role of representative this action ended or deleted."""
    contact_ids = set()
    for role_id in unit.find_changed_rows(ContactRole, "until"):
        role = unit.get(ContactRole, role_id)
        if role.until is not None and role.role == ContactRoleKind.REPRESENTATIVE:
            contact_ids.add(role.contact_id)

    for change in unit.find_deleted_rows(ContactRole):
        if change.before["role"] == ContactRoleKind.REPRESENTATIVE:
            contact_ids.add(change.before["contact_id"])
    return contact_ids


def _iter_lost_representative_notices(unit: WriteUnit) -> Iterator[str]:
    contact_ids = _find_former_representative_ids(unit)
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
