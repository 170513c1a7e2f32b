"""What two records each had, and one has once: a line on a roll, a contact, a place at an event, a seat."""

from __future__ import annotations

from collections.abc import Callable, Collection, Hashable, Iterator
from datetime import date
from typing import TypeVar

from sqlalchemy import select

from secretariat.base.formats import short_date
from secretariat.base.i18n import _
from secretariat.bodies.records import Mandate
from secretariat.bodies.rules import last_day
from secretariat.events.records import Registration
from secretariat.events.rules import EXPECTED, RegistrationState
from secretariat.lives.reads.following import names
from secretariat.lives.reads.meetings import is_of_held
from secretariat.meetings.records import Attendance, RollLine
from secretariat.meetings.rules import MERGED, Presence
from secretariat.members.changes.editing import end_role
from secretariat.members.records import Consent, Contact, ContactRole, Membership, Party
from secretariat.members.rules import Role
from secretariat.store.base import Record
from secretariat.store.reverting import naming, values_of
from secretariat.store.units import WriteUnit

R = TypeVar("R", bound=Record)


def correct_rolls(unit: WriteUnit, kept: Party, absorbed_id: int, membership: Membership | None, on: date) -> None:
    """On the frozen roll of a meeting to come one line keeps the vote; the other stays, and says why it has none."""
    session = unit.session
    said = _("Records merged on {date}: {name}", date=short_date(on), name=kept.name)
    for line in session.query(RollLine).filter_by(party_id=absorbed_id).all():
        if is_of_held(session, RollLine.__tablename__, values_of(line)):
            continue
        ours = session.query(RollLine).filter_by(roll_id=line.roll_id, party_id=kept.id).first()
        if ours is None:
            line.party_id = kept.id
            line.membership_id = membership.id if membership and line.membership_id else None
        else:
            if line.may_vote and not ours.may_vote:  # the dues were paid under the other record
                ours.may_vote, ours.votes, ours.reasons, ours.correction = True, line.votes, line.reasons, said
            line.may_vote, line.votes, line.reasons = False, 0, [[MERGED, {"name": kept.name}]]
        line.correction = said
        session.flush()


def count_once(unit: WriteUnit, kept_id: int, moved: Collection[Record], on: date) -> None:
    """Where a row that ``moved`` says what another one of the kept record says, make one of them."""

    def twice(kind: type[R], key: Callable[[R], Hashable]) -> Iterator[tuple[R, R]]:
        """A row that was there, and one that came with the same key; rows without a key are left alone."""
        rows = unit.session.scalars(select(kind).where(names(kind, kept_id)).order_by(kind.id)).all()
        there = {key(row): row for row in rows if row not in moved}
        for row in rows:
            if row in moved and key(row) and (ours := there.pop(key(row), None)) is not None:
                yield ours, row
                unit.session.flush()

    for contacts in twice(Contact, lambda row: (row.until or on) >= on and (row.organisation_id, row.person_id)):
        _join_contacts(unit, *contacts, on)
    _one_representative(unit, kept_id, moved, on)
    _last_word(unit, kept_id)
    for places in twice(Registration, _place):
        _join_registrations(unit, *places)
    for ours, theirs in twice(Attendance, lambda row: row.meeting_id):
        came = (Presence.PRESENT, Presence.REMOTE)
        unit.delete(ours if theirs.presence in came and ours.presence not in came else theirs)
    for seats in twice(Mandate, lambda row: _end(row) >= on and (row.body_id, row.person_id)):
        for one, other in (seats, seats[::-1]):
            is_within = one.starts_on <= other.starts_on and _end(other) <= _end(one)
            if is_within and one.function is other.function and not _is_named(unit, other):
                unit.delete(other)
                break


def _join_contacts(unit: WriteUnit, ours: Contact, theirs: Contact, on: date) -> None:
    """One contact with the roles of both."""
    roles = unit.session.query(ContactRole).order_by(ContactRole.id)
    held = {each.role for each in roles.filter_by(contact_id=ours.id) if (each.until or on) >= on}
    for role in roles.filter_by(contact_id=theirs.id).all():
        if role.role in held:
            unit.delete(role)
        else:
            role.contact_id = ours.id
    for column in (Contact.function, Contact.email, Contact.phone):
        setattr(ours, column.key, getattr(ours, column.key) or getattr(theirs, column.key))
        unit.session.flush()
    unit.delete(theirs)


def _one_representative(unit: WriteUnit, kept_id: int, moved: Collection[Record], on: date) -> None:
    """Who represented the kept record goes on; who represented the other is its alternate from now on."""
    query = select(ContactRole, Contact).join(Contact, Contact.id == ContactRole.contact_id)
    query = query.where(Contact.organisation_id == kept_id, ContactRole.until.is_(None)).order_by(ContactRole.id)
    held = unit.session.execute(query).all()
    alternates = {contact.id for role, contact in held if role.role is Role.ALTERNATE}
    heads = [(role, contact) for role, contact in held if role.role is Role.REPRESENTATIVE]
    came = {each.first_id for each in unit.images if each.table == ContactRole.__tablename__}
    for role, contact in sorted(heads, key=lambda each: each[1] in moved or each[0].id in came)[1:]:
        end_role(unit, role, on)
        if contact.id not in alternates:
            unit.add(ContactRole(contact_id=contact.id, role=Role.ALTERNATE, since=on))


def _last_word(unit: WriteUnit, kept_id: int) -> None:
    """Who said no under one record after saying yes under the other has said no."""
    consents = unit.session.query(Consent).filter_by(party_id=kept_id).order_by(Consent.id).all()
    for given in (each for each in consents if each.withdrawn_on is None):
        refusals = (each.withdrawn_on for each in consents if each.purpose == given.purpose and each.withdrawn_on)
        given.withdrawn_on = min((day for day in refusals if day > given.given_on), default=None)
    unit.session.flush()


def _place(row: Registration) -> Hashable:
    return row.state is not RegistrationState.CANCELLED and (row.event_id, row.person_id or row.folded_name)


def _join_registrations(unit: WriteUnit, *both: Registration) -> None:
    """The one that was paid or signed for stays, as far as either got; the other is cancelled."""

    def progress(row: Registration) -> tuple[bool, bool]:
        return row.state is RegistrationState.PRESENT, row.state in EXPECTED

    staying, other = sorted(both, key=lambda row: (_is_named(unit, row), progress(row)), reverse=True)
    if progress(other) > progress(staying):
        staying.state, staying.arrived_at = other.state, other.arrived_at
    other.state, other.arrived_at = RegistrationState.CANCELLED, None


def _end(mandate: Mandate) -> date:
    return last_day(mandate.planned_end_on, mandate.ended_on) or date.max


def _is_named(unit: WriteUnit, row: Record) -> bool:
    return any(naming(unit.session, row.__tablename__, row.id))
