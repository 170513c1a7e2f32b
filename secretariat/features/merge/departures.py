"""Preview and record a contact's change of employer or death.

History stays with the former organisation, and board seats are left to the board.
"""

from __future__ import annotations

from collections.abc import Iterator
from dataclasses import replace
from datetime import date, time, timedelta
from typing import NamedTuple
from zoneinfo import ZoneInfo

from sqlalchemy import ColumnElement, func, select
from sqlalchemy.orm import Session

from secretariat.core.errors import NotFoundError, UserError, ValidationError
from secretariat.core.i18n import N_, _
from secretariat.core.locale_formatting import format_day_month, format_money, format_short_date
from secretariat.core.text_normalization import name_key
from secretariat.db.column_types import Cents
from secretariat.db.statement_cache import alias
from secretariat.db.unit_of_work import WriteUnit
from secretariat.features.association.queries import load_currency, load_time_zone
from secretariat.features.association.rules import ASSEMBLIES, MeetingKind
from secretariat.features.association.rules.statutes_in_force import SINCE_ALWAYS
from secretariat.features.committees.models import Committee, Mandate
from secretariat.features.committees.new_mandates import copy_mandate
from secretariat.features.committees.queries.mandates import load_unended_mandate_ids
from secretariat.features.committees.rules import JOINABLE_KINDS, JOINING_LABELS, format_mandate_title
from secretariat.features.events.models import Event, Registration
from secretariat.features.events.rules.events import EXPECTED, EventState, RegistrationState, local_time_to_utc
from secretariat.features.events.service.registrations import promote_waiting
from secretariat.features.ledger.models import Split
from secretariat.features.ledger.queries.conditions import is_booked, select_splits
from secretariat.features.mail.models import Message
from secretariat.features.mail.stale_mail import DEATH_RECORDED
from secretariat.features.meetings.models.meetings import Meeting, MeetingAgendaItem, RollLine
from secretariat.features.meetings.queries.convocation_send_log import select_current_convocations
from secretariat.features.meetings.queries.meetings import load_roll_record
from secretariat.features.meetings.service.agenda_items import insert_agenda_item
from secretariat.features.members.models import Consent, Contact, Membership, Party
from secretariat.features.members.mutations.contacts import end_contact, set_roles
from secretariat.features.members.mutations.membership_states import change_membership_state
from secretariat.features.members.queries.contacts import load_contacts
from secretariat.features.members.queries.member_detail import load_member_detail
from secretariat.features.members.queries.members import select_current_memberships
from secretariat.features.members.queries.merges import resolve_merged_party_id
from secretariat.features.members.rules.members import ENDED, ContactRoleKind, PartyKind, State
from secretariat.features.merge.commands import BecomeContact, ChangeFirm, RecordDeath
from secretariat.features.merge.policies import UPCOMING_STATES
from secretariat.features.merge.queries import build_record_card
from secretariat.features.merge.rows import Colleague, ContactAffiliation, DepartureImpact, Namesake
from secretariat.features.merge.rules import ContactChangeError
from secretariat.features.tasks.models import Task
from secretariat.features.tasks.mutations import flag_tasks_of_deceased

_MAX_TASK_LENGTH = 200


class UpcomingRegistration(NamedTuple):
    """Hold a registration, its event's title and date, and the amount paid as a text, empty if nothing was paid."""

    registration: Registration
    title: str
    paid: str


def load_departure_impact(
    session: Session, contact_id: int, on: date, today: date, joins_id: int | None = None
) -> DepartureImpact:
    """Load the registrations, clubs and seats affected when a contact leaves an organisation.

    The contact ends the day before ``on``; ``joins_id`` is the new organisation. Raises ``NotFoundError``.
    """
    contact = session.get(Contact, contact_id)
    if contact is None:
        raise NotFoundError(N_("This record no longer exists: it was deleted elsewhere."))

    reference_day = max(on, today)
    firm = load_member_detail(session, contact.organisation_id, reference_day)
    departing = next(row for row in firm.contacts if row.id == contact_id)
    colleagues = [
        Colleague(id=row.id, name=row.name, is_alternate=ContactRoleKind.ALTERNATE in row.roles)
        for row in firm.contacts
        if row.person_id != departing.person_id and row.is_present(reference_day)
    ]

    assembly = find_next_meeting(session, reference_day, Meeting.kind.in_(ASSEMBLIES))
    sent_convocations = select_current_convocations(assembly.id if assembly else 0, Message.id).where(
        Message.party_id == firm.id, Message.sent_on.is_not(None)
    )

    new_firm_state = select_current_memberships(Membership.state).where(Membership.party_id == joins_id)
    is_member = joins_id is None or session.scalar(new_firm_state) is State.ACTIVE
    current_mandates = load_current_mandates(
        session, on, Mandate.person_id == departing.person_id, Mandate.organisation_id == firm.id
    )

    return DepartureImpact(
        contact_id=contact_id,
        version=contact.version,
        name=departing.name,
        function=departing.function,
        former_firm=build_record_card(firm),
        has_firm_left=firm.membership is not None and firm.membership.state in ENDED,
        is_representative=ContactRoleKind.REPRESENTATIVE in departing.roles,
        colleagues=tuple(sorted(colleagues, key=lambda colleague: not colleague.is_alternate)),
        assembly=assembly.title if assembly else "",
        is_convened=session.scalar(sent_convocations.limit(1)) is not None,
        registrations=tuple(_iter_registration_affiliations(session, contact, firm.name, reference_day)),
        clubs=tuple(
            _build_club_affiliation(mandate, body, is_member=is_member)
            for mandate, body in current_mandates
            if body.kind in JOINABLE_KINDS
        ),
        seats=tuple(
            _build_seat_affiliation(session, mandate, body, firm.name, today)
            for mandate, body in current_mandates
            if body.kind not in JOINABLE_KINDS
        ),
    )


def find_namesake_contacts(session: Session, name: str, excluded_id: int, on: date) -> tuple[Namesake, ...]:
    """Return the current contacts with this name in organisations other than ``excluded_id``."""
    if not name_key(name):
        return ()

    firm = alias(Party, "firm")
    query = (
        select(Contact.id, Party.name, firm.name)
        .join(Party, Party.id == Contact.person_id)
        .join(firm, firm.id == Contact.organisation_id)
        .where(Party.kind == PartyKind.PERSON, Party.folded_name == name, Contact.organisation_id != excluded_id)
        .where(Contact.until.is_(None), Contact.since.is_(None) | (Contact.since <= on))
    )
    rows = session.execute(query.order_by(Contact.id))
    return tuple(Namesake(contact_id=id_, name=full_name, organisation=firm_name) for id_, full_name, firm_name in rows)


def find_next_meeting(session: Session, on: date, *conditions: ColumnElement[bool]) -> Meeting | None:
    """Return the first upcoming meeting on or after a date that meets the conditions, or None."""
    query = select(Meeting).where(Meeting.state.in_(UPCOMING_STATES), Meeting.held_on >= on, *conditions)
    return session.scalars(query.order_by(Meeting.held_on, Meeting.id)).first()


def find_next_board_meeting(session: Session, today: date) -> Meeting | None:
    """Return the next board meeting whose agenda can still be extended, or None."""
    return find_next_meeting(session, today, Meeting.kind == MeetingKind.BOARD, Meeting.first_meeting_id.is_(None))


def load_current_mandates(
    session: Session, on: date, *conditions: ColumnElement[bool]
) -> list[tuple[Mandate, Committee]]:
    """Load (mandate, committee) pairs that meet the conditions and have not ended before ``on``."""
    is_current = Mandate.id.in_(load_unended_mandate_ids(session, on))
    query = (
        select(Mandate, Committee)
        .join(Committee, Committee.id == Mandate.body_id)
        .order_by(Committee.position, Mandate.id)
    )
    return [(mandate, body) for mandate, body in session.execute(query.where(*conditions, is_current))]


def iter_upcoming_registrations(
    session: Session, on: date, *conditions: ColumnElement[bool]
) -> Iterator[UpcomingRegistration]:
    """Yield the expected or waiting registrations that meet the conditions, for events from ``on``."""
    zone = load_time_zone(session)
    paid = select_splits(func.sum(Split.amount, type_=Cents))
    paid = paid.where(Split.receivable_id == Registration.receivable_id, is_booked())
    query = (
        select(Registration, Event, paid.scalar_subquery())
        .join(Event, Event.id == Registration.event_id)
        .where(Registration.state.in_((*EXPECTED, RegistrationState.WAITING)), Event.state != EventState.CANCELLED)
        .where(Event.starts_at >= local_time_to_utc(on, time(), zone), *conditions)
    )

    for registration, event, amount in session.execute(query.order_by(Event.starts_at)):
        day = format_day_month(event.starts_at.astimezone(ZoneInfo(zone)).date())
        paid_text = format_money(amount, load_currency(session)) if amount and amount > 0 else ""
        yield UpcomingRegistration(registration, f"{event.title}, {day}", paid_text)


def format_seat_title(session: Session, mandate: Mandate, body: Committee) -> str:
    """Format a mandate's function and committee, such as « Trésorière · Bureau »."""
    civility = session.get_one(Party, mandate.person_id).civility
    return f"{format_mandate_title(mandate.function, mandate.title, civility, body.kind)} · {body.name}"


def _iter_registration_affiliations(
    session: Session, contact: Contact, firm: str, on: date
) -> Iterator[ContactAffiliation]:
    conditions = Registration.person_id == contact.person_id, Registration.organisation_id == contact.organisation_id
    for row, title, paid in iter_upcoming_registrations(session, on, *conditions):
        registered_on = format_day_month(row.registered_at.astimezone(ZoneInfo(load_time_zone(session))).date())
        if paid:
            detail = _("{amount} paid by {name}", amount=paid, name=firm)
        else:
            detail = _("Registered on {date}", date=registered_on)
        yield ContactAffiliation(id=row.id, title=title, detail=detail, follows=not paid)


def _build_club_affiliation(mandate: Mandate, body: Committee, *, is_member: bool) -> ContactAffiliation:
    title = body.name
    if mandate.starts_on != SINCE_ALWAYS:
        title = _("{body}, since {year}", body=body.name, year=mandate.starts_on.year)

    joining = _(JOINING_LABELS[body.is_by_admission])
    return ContactAffiliation(
        id=mandate.id,
        title=title,
        detail=joining if is_member else _("Ends on that date, because the new employer is not a member"),
        follows=is_member and not body.is_by_admission,
        is_open=is_member,
    )


def _build_seat_affiliation(
    session: Session, mandate: Mandate, body: Committee, firm: str, today: date
) -> ContactAffiliation:
    title = format_seat_title(session, mandate, body)
    board = find_next_board_meeting(session, today)
    if (end := mandate.ended_on or mandate.planned_end_on) is not None:
        title = _("{mandate}, until {year}", mandate=title, year=end.year)

    if board is None:
        detail = _("The board must decide. A task will remind you")
    else:
        detail = _("The board will decide. This is added to its agenda of {date}", date=format_day_month(board.held_on))
    return ContactAffiliation(
        id=mandate.id,
        title=_("{mandate}, in the name of {name}", mandate=title, name=firm),
        detail=detail,
        is_open=False,
    )


def load_death_impact(session: Session, contact_id: int, on: date, today: date) -> DepartureImpact:
    """Load the registrations, mandates and other roles that a contact's death on ``on`` would end.

    Only the successor is left to choose. Raises ``NotFoundError``.
    """
    impact = load_departure_impact(session, contact_id, on, today)
    person_id = session.get_one(Contact, contact_id).person_id
    current_mandates = load_current_mandates(session, on, Mandate.person_id == person_id)

    ends = _("Ends on that date")
    if (board := find_next_board_meeting(session, today)) is None:
        vacant = _("Ends on that date. A task will remind you of the vacant seat")
    else:
        vacant = _(
            "Ends on that date. The vacant seat is added to the board’s agenda of {date}",
            date=format_day_month(board.held_on),
        )

    others = []
    for contact in load_person_contacts(session, person_id, on):
        if contact.id != contact_id:
            organisation = session.get_one(Party, contact.organisation_id)
            others.append(_build_fixed_affiliation(contact.id, _("Contact of {name}", name=organisation.name), ends))
    if membership := find_personal_membership(session, person_id):
        others.append(_build_fixed_affiliation(membership.id, _("Individual member"), ends))

    return replace(
        impact,
        registrations=tuple(_iter_cancelled_registrations(session, person_id, today)),
        clubs=tuple(
            _build_fixed_affiliation(mandate.id, body.name, ends)
            for mandate, body in current_mandates
            if body.kind in JOINABLE_KINDS
        ),
        seats=tuple(
            _build_fixed_affiliation(mandate.id, format_seat_title(session, mandate, body), vacant)
            for mandate, body in current_mandates
            if body.kind not in JOINABLE_KINDS
        ),
        others=tuple(others),
    )


def load_person_contacts(session: Session, person_id: int, on: date) -> list[Contact]:
    """Load a person's contact records, in all organisations, that are current on a date or later."""
    query = select(Contact).where(Contact.person_id == person_id, Contact.until.is_(None) | (Contact.until >= on))
    return list(session.scalars(query.order_by(Contact.id)))


def find_personal_membership(session: Session, person_id: int) -> Membership | None:
    """Return a person's own membership, or None if there is none or it has ended."""
    query = select(Membership).where(Membership.party_id == person_id, Membership.state.not_in(ENDED))
    return session.scalars(query.order_by(Membership.id.desc())).first()


def _iter_cancelled_registrations(session: Session, person_id: int, today: date) -> Iterator[ContactAffiliation]:
    for row, title, paid in iter_upcoming_registrations(session, today, Registration.person_id == person_id):
        paid_detail = _(
            "The registration is cancelled. The home page will remind you of the {amount} paid", amount=paid
        )
        yield _build_fixed_affiliation(row.id, title, paid_detail if paid else _("The registration is cancelled"))


def _build_fixed_affiliation(id_: int, title: str, detail: str) -> ContactAffiliation:
    return ContactAffiliation(id=id_, title=title, detail=detail, is_open=False)


def add_person_as_contact(unit: WriteUnit, person: Party, command: ChangeFirm | BecomeContact) -> Party:
    """Make a person a contact of an organisation and return it. Raises ``ValidationError``."""
    firm = unit.get(Party, resolve_merged_party_id(unit.session, command.organisation_id))
    contacts = unit.session.query(Contact).filter_by(organisation_id=firm.id).all()

    if firm.kind is not PartyKind.ORGANISATION:
        raise _build_field_error("organisation_id", N_("“{name}” is a person: choose an organisation."), name=firm.name)
    if any(contact.person_id == person.id and (contact.until or date.max) >= command.since for contact in contacts):
        message = N_("{person} is a contact of {name} already.")
        raise _build_field_error("organisation_id", message, person=person.name, name=firm.name)

    values = Contact.column_values(command) | {
        "organisation_id": firm.id,
        "person_id": person.id,
        "position": len(contacts),
    }
    unit.add(Contact(**values))
    return firm


def _check_firm_change(unit: WriteUnit, contact: Contact, person: Party, since: date, today: date) -> None:
    """Refuse a move of a contact who has left, who is already due to move, or who arrived after ``since``."""
    if contact.until is not None and contact.until < since:
        raise ContactChangeError(
            N_("{person} left on {date} already."), person=person.name, date=format_short_date(contact.until)
        )

    if contact.until is not None and contact.until >= today:
        next_day = contact.until + timedelta(days=1)
        planned = unit.session.query(Contact).filter_by(person_id=person.id, since=next_day).first()
        if planned is not None:
            raise ContactChangeError(
                N_("{person} is already due to join {name} on {date}. First remove the contact from that record."),
                person=person.name,
                name=unit.get(Party, planned.organisation_id).name,
                date=format_short_date(next_day),
            )

    if contact.since is not None and since < contact.since:
        raise _build_field_error(
            "since",
            N_("{person} has only been a contact there since {date}. Choose a later date."),
            person=person.name,
            date=format_short_date(contact.since),
        )


def change_firm(unit: WriteUnit, command: ChangeFirm, today: date) -> None:
    """Move a contact to another organisation, with the chosen registrations and clubs.

    Raises ``ValidationError``, ``ContactChangeError``, or a ``UserError`` for a stale record.
    """
    contact = unit.load(Contact, command.contact_id, command.version)
    person = unit.get(Party, contact.person_id)
    since = command.since
    _check_firm_change(unit, contact, person, since, today)

    impact = load_departure_impact(unit.session, contact.id, since, today, command.organisation_id)
    firm = add_person_as_contact(unit, person, command)
    unit.label(
        N_("{person} goes from {former} to {name}"), person=person.name, former=impact.former_firm.name, name=firm.name
    )
    if since > today:
        unit.label(
            N_("{person} will go from {former} to {name} on {day}"),
            person=person.name,
            former=impact.former_firm.name,
            name=firm.name,
            day=format_short_date(since),
        )

    if contact.email and person.email.lower() == contact.email.lower():
        # For a future move, clear it: mail then uses the address of the contact valid on each date.
        person.email = command.email if since <= today else ""
    end_contact(unit, contact, since)
    if impact.is_representative:
        replace_representative(unit, impact, command.successor_id, since, today)
    _hand_over_registrations(unit, impact, command, firm)

    for affiliation in impact.clubs:
        follows = affiliation.is_open and affiliation.id in command.clubs
        _leave_club(unit, unit.get(Mandate, affiliation.id), since, firm if follows else None)
    if impact.seats:
        title = _("Mandate of {person}, who leaves {name}", person=impact.name, name=impact.former_firm.name)
        refer_seats_to_board(unit, impact, title, since, today)


def _hand_over_registrations(unit: WriteUnit, impact: DepartureImpact, command: ChangeFirm, firm: Party) -> None:
    """Move the chosen registrations to the new organisation, and create a task for each of the others."""
    for affiliation in impact.registrations:
        if affiliation.id in command.registrations:
            registration = unit.get(Registration, affiliation.id)
            registration.organisation_id = firm.id
            registration.organisation_name = firm.name
            registration.email = command.email
        else:
            message = _("Ask who comes in place of {person}: {event}", person=impact.name, event=affiliation.title)
            add_departure_task(unit, impact, command.since, message)


def refer_seats_to_board(unit: WriteUnit, impact: DepartureImpact, title: str, since: date, today: date) -> None:
    """Put a departing person's seats on the next board agenda, or create a task if none is planned."""
    if (board := find_next_board_meeting(unit.session, today)) is None:
        add_departure_task(unit, impact, since, _("To put before the board: {subject}", subject=title))
    else:
        insert_agenda_item(
            unit, board, MeetingAgendaItem(title=title, details="\n".join(seat.title for seat in impact.seats))
        )


def replace_representative(
    unit: WriteUnit, impact: DepartureImpact, successor_id: int | None, since: date, today: date
) -> None:
    """Make the successor the organisation's representative, also on the next assembly's roll.

    Without a successor, a task is created instead, unless the organisation is no longer a member. Raises
    ``ContactChangeError`` if the successor is not a contact of the organisation.
    """
    firm = impact.former_firm
    successor = next((colleague for colleague in impact.colleagues if colleague.id == successor_id), None)
    if successor is not None:
        _make_representative(unit, firm.id, successor.id, since, today)
        if impact.is_convened:
            text = _("Send the convocation to {person}: {title}", person=successor.name, title=impact.assembly)
            add_departure_task(unit, impact, today, text)
    elif successor_id is not None:
        raise ContactChangeError(
            N_("This person is no longer a contact at {name}. Choose another one."), name=firm.name
        )
    elif not impact.has_firm_left:
        text = _("Seat to fill: ask who represents {name} after {person}", name=firm.name, person=impact.name)
        add_departure_task(unit, impact, since, text)

    assembly = find_next_meeting(unit.session, max(since, today), Meeting.kind.in_(ASSEMBLIES))
    roll = None if assembly is None else load_roll_record(unit.session, assembly.id)
    if roll is not None:
        for line in unit.session.query(RollLine).filter_by(roll_id=roll.id, party_id=firm.id):
            line.representative = successor.name if successor else ""
            line.correction = _("{person} left on {date}", person=impact.name, date=format_short_date(since))


def _make_representative(unit: WriteUnit, firm_id: int, contact_id: int, since: date, today: date) -> None:
    """Give a contact the role of representative, in place of that of alternate. Other roles are kept."""
    roles = [ContactRoleKind.REPRESENTATIVE]
    for contact in load_contacts(unit.session, max(since, today), organisation_ids=[firm_id]):
        if contact.id == contact_id:
            roles += [role for role in contact.roles if role is not ContactRoleKind.ALTERNATE]
    set_roles(unit, unit.get(Contact, contact_id), roles, since)


def _leave_club(unit: WriteUnit, mandate: Mandate, since: date, follows_to: Party | None) -> None:
    """End a club mandate and renew it for ``follows_to``; past years stay with the former firm."""
    if mandate.starts_on >= since and follows_to is not None:
        mandate.organisation_id = follows_to.id
        return

    if follows_to is not None:
        unit.add(copy_mandate(mandate, follows_to.id, since))
    mandate.ended_on = max(since - timedelta(days=1), mandate.starts_on)
    mandate.end_reason = _("Changed organisation")


def add_departure_task(unit: WriteUnit, impact: DepartureImpact, on: date, text: str) -> None:
    """Create a task, due on ``on``, on the record of the organisation that a person leaves."""
    unit.add(Task(text=text[:_MAX_TASK_LENGTH], party_id=impact.former_firm.id, due_on=on, author=unit.actor))


def _build_field_error(field: str, message: str, **values: object) -> ValidationError:
    return ValidationError({field: UserError(message, **values)})


def _check_death_date(contact: Contact, name: str, died_on: date, today: date) -> None:
    if contact.until is not None and contact.until < today:
        raise ContactChangeError(
            N_("{person} left on {date} already."), person=name, date=format_short_date(contact.until)
        )
    if died_on > today:
        message = N_("{date} is in the future. Check the date of death.")
        raise _build_field_error("died_on", message, date=format_short_date(died_on))
    if contact.since is not None and died_on < contact.since <= today:
        message = N_("{person} has only been a contact there since {date}. Choose a later date.")
        raise _build_field_error("died_on", message, person=name, date=format_short_date(contact.since))


def _cancel_upcoming_registrations(unit: WriteUnit, impact: DepartureImpact, person_id: int, today: date) -> None:
    """Cancel a person's registrations, and create a task to tell each person who gets a freed place."""
    upcoming = list(iter_upcoming_registrations(unit.session, today, Registration.person_id == person_id))
    for registration, title, _paid in upcoming:
        event = unit.session.get_one(Event, registration.event_id, with_for_update=True)
        registration.state = RegistrationState.CANCELLED
        registration.arrived_at = None
        for promoted in promote_waiting(unit, event):
            text = _("Tell {person} that a place is free: {event}", person=promoted.name, event=title)
            add_departure_task(unit, impact, today, text)


def record_death(unit: WriteUnit, command: RecordDeath, today: date) -> None:
    """End a deceased person's contacts, registrations, mandates, consents and membership.

    Raises ``ValidationError`` for an impossible date, ``ContactChangeError`` if the contact has already left, and a
    ``UserError`` for a stale record or a wrong membership state.
    """
    session = unit.session
    contact = unit.load(Contact, command.contact_id, command.version)
    day = command.died_on
    impact = load_death_impact(session, contact.id, day, today)
    person_id = contact.person_id
    _check_death_date(contact, impact.name, day, today)

    unit.label(DEATH_RECORDED, person=impact.name)
    flag_tasks_of_deceased(unit, person_id)
    for person_contact in load_person_contacts(session, person_id, day):
        contact_impact = (
            impact if person_contact is contact else load_departure_impact(session, person_contact.id, day, today)
        )
        successor_id = command.successor_id if person_contact is contact else None
        end_contact(unit, person_contact, day)
        if contact_impact.is_representative:
            replace_representative(unit, contact_impact, successor_id, day, today)
    _cancel_upcoming_registrations(unit, impact, person_id, today)

    for affiliation in (*impact.clubs, *impact.seats):
        mandate = unit.get(Mandate, affiliation.id)
        mandate.ended_on = max(day, mandate.starts_on)
        mandate.end_reason = _("Death")
    if impact.seats:
        refer_seats_to_board(
            unit, impact, _("Vacant seat after the death of {person}", person=impact.name), today, today
        )

    for consent in session.query(Consent).filter_by(party_id=person_id, withdrawn_on=None).all():
        consent.withdrawn_on = max(day, consent.given_on)
    if (membership := find_personal_membership(session, person_id)) is not None:
        change_membership_state(unit, membership, State.DECEASED, day, "", "", today=today)
