"""Remove the duplicates that a merge creates: roll lines, contacts, registrations and mandates."""

from __future__ import annotations

from collections.abc import Callable, Collection, Hashable, Iterator
from datetime import date
from typing import TypeVar

from sqlalchemy import select

from secretariat.core.i18n import _
from secretariat.core.locale_formatting import format_short_date
from secretariat.db.model_base import Record
from secretariat.db.partial_revert import get_row_values, iter_referencing_rows
from secretariat.db.unit_of_work import WriteUnit
from secretariat.features.committees.models import Mandate
from secretariat.features.committees.rules import get_mandate_end
from secretariat.features.events.models import Registration
from secretariat.features.events.rules import EXPECTED, RegistrationState
from secretariat.features.meetings.models import Attendance, RollLine
from secretariat.features.meetings.rules import MERGED, AttendanceStatus
from secretariat.features.members.models import Consent, Contact, ContactRole, Membership, Party
from secretariat.features.members.mutations.edit_member import end_role
from secretariat.features.members.rules import ContactRoleKind
from secretariat.features.merge.queries.meetings_protected_from_merge import belongs_to_final_meeting
from secretariat.features.merge.queries.merge_preview import build_party_filter

R = TypeVar("R", bound=Record)


def merge_roll_lines(unit: WriteUnit, kept: Party, absorbed_id: int, membership: Membership | None, on: date) -> None:
    """Leave a merged member one voting line on the frozen roll of each upcoming meeting.

    The other line stays, without a vote and with the reason.
    """
    session = unit.session
    correction = _("Records merged on {date}: {name}", date=format_short_date(on), name=kept.name)
    for line in session.query(RollLine).filter_by(party_id=absorbed_id).all():
        if belongs_to_final_meeting(session, RollLine.__tablename__, get_row_values(line)):
            continue
        kept_line = session.query(RollLine).filter_by(roll_id=line.roll_id, party_id=kept.id).first()
        if kept_line is None:
            line.party_id = kept.id
            line.membership_id = membership.id if membership and line.membership_id else None
        else:
            if line.may_vote and not kept_line.may_vote:  # the dues were paid under the other record
                kept_line.may_vote, kept_line.votes, kept_line.reasons, kept_line.correction = (
                    True,
                    line.votes,
                    line.reasons,
                    correction,
                )
            line.may_vote, line.votes, line.reasons = False, 0, [[MERGED, {"name": kept.name}]]
        line.correction = correction
        session.flush()


def deduplicate_moved_rows(unit: WriteUnit, kept_id: int, moved: Collection[Record], on: date) -> None:
    """Combine each row that a merge ``moved`` with the kept record's equivalent row, if any."""

    def iter_duplicates(kind: type[R], key: Callable[[R], Hashable]) -> Iterator[tuple[R, R]]:
        """Yield (existing row, moved row) pairs with the same key, skipping rows without a key."""
        rows = unit.session.scalars(select(kind).where(build_party_filter(kind, kept_id)).order_by(kind.id)).all()
        existing_by_key = {key(row): row for row in rows if row not in moved}
        for row in rows:
            if row in moved and key(row) and (existing := existing_by_key.pop(key(row), None)) is not None:
                yield existing, row
                unit.session.flush()

    for contacts in iter_duplicates(
        Contact, lambda row: (row.until or on) >= on and (row.organisation_id, row.person_id)
    ):
        _join_contacts(unit, *contacts, on)
    _keep_one_representative(unit, kept_id, moved, on)
    _apply_later_opt_outs(unit, kept_id)
    for registrations in iter_duplicates(Registration, _get_registration_key):
        _join_registrations(unit, *registrations)
    for kept_row, moved_row in iter_duplicates(Attendance, lambda row: row.meeting_id):
        attending = (AttendanceStatus.PRESENT, AttendanceStatus.REMOTE)
        unit.delete(kept_row if moved_row.presence in attending and kept_row.presence not in attending else moved_row)
    for mandates in iter_duplicates(Mandate, lambda row: _get_end_date(row) >= on and (row.body_id, row.person_id)):
        for mandate, other in (mandates, mandates[::-1]):
            is_within = mandate.starts_on <= other.starts_on and _get_end_date(other) <= _get_end_date(mandate)
            if is_within and mandate.function is other.function and not _is_referenced(unit, other):
                unit.delete(other)
                break


def _join_contacts(unit: WriteUnit, kept: Contact, duplicate: Contact, on: date) -> None:
    """Merge two contacts into one with the roles of both."""
    roles = unit.session.query(ContactRole).order_by(ContactRole.id)
    current_roles = {
        kept_role.role for kept_role in roles.filter_by(contact_id=kept.id) if (kept_role.until or on) >= on
    }
    for role in roles.filter_by(contact_id=duplicate.id).all():
        if role.role in current_roles:
            unit.delete(role)
        else:
            role.contact_id = kept.id
    for column in (Contact.function, Contact.email, Contact.phone):
        setattr(kept, column.key, getattr(kept, column.key) or getattr(duplicate, column.key))
        unit.session.flush()
    unit.delete(duplicate)


def _keep_one_representative(unit: WriteUnit, kept_id: int, moved: Collection[Record], on: date) -> None:
    """Keep the kept record's representative and make the other one an alternate."""
    query = select(ContactRole, Contact).join(Contact, Contact.id == ContactRole.contact_id)
    query = query.where(Contact.organisation_id == kept_id, ContactRole.until.is_(None)).order_by(ContactRole.id)
    current_roles = unit.session.execute(query).all()
    alternates = {contact.id for role, contact in current_roles if role.role is ContactRoleKind.ALTERNATE}
    representatives = [
        (role, contact) for role, contact in current_roles if role.role is ContactRoleKind.REPRESENTATIVE
    ]
    moved_role_ids = {change.first_id for change in unit.row_changes if change.table == ContactRole.__tablename__}
    for role, contact in sorted(representatives, key=lambda pair: pair[1] in moved or pair[0].id in moved_role_ids)[1:]:
        end_role(unit, role, on)
        if contact.id not in alternates:
            unit.add(ContactRole(contact_id=contact.id, role=ContactRoleKind.ALTERNATE, since=on))


def _apply_later_opt_outs(unit: WriteUnit, kept_id: int) -> None:
    """Withdraw a consent if the other record holds a later withdrawal for the same purpose."""
    consents = unit.session.query(Consent).filter_by(party_id=kept_id).order_by(Consent.id).all()
    for active in (consent for consent in consents if consent.withdrawn_on is None):
        opt_out_dates = (
            consent.withdrawn_on for consent in consents if consent.purpose == active.purpose and consent.withdrawn_on
        )
        active.withdrawn_on = min((day for day in opt_out_dates if day > active.given_on), default=None)
    unit.session.flush()


def _get_registration_key(row: Registration) -> Hashable:
    return row.state is not RegistrationState.CANCELLED and (row.event_id, row.person_id or row.folded_name)


def _join_registrations(unit: WriteUnit, *both: Registration) -> None:
    """Keep the paid or signed registration, with the more advanced state, and cancel the other."""

    def progress(row: Registration) -> tuple[bool, bool]:
        return row.state is RegistrationState.PRESENT, row.state in EXPECTED

    staying, other = sorted(both, key=lambda row: (_is_referenced(unit, row), progress(row)), reverse=True)
    if progress(other) > progress(staying):
        staying.state, staying.arrived_at = other.state, other.arrived_at
    other.state, other.arrived_at = RegistrationState.CANCELLED, None


def _get_end_date(mandate: Mandate) -> date:
    return get_mandate_end(mandate.planned_end_on, mandate.ended_on) or date.max


def _is_referenced(unit: WriteUnit, row: Record) -> bool:
    return any(iter_referencing_rows(unit.session, row.__tablename__, row.id))
