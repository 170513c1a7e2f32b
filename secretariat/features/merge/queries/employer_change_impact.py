"""List the roles and registrations that a contact holds through the organisation being left."""

from __future__ import annotations

from collections.abc import Iterator
from datetime import date, time
from zoneinfo import ZoneInfo

from sqlalchemy import ColumnElement, func, select
from sqlalchemy.orm import Session

from secretariat.core.errors import NotFoundError
from secretariat.core.i18n import N_, _
from secretariat.core.locale_formatting import format_day_month, format_money
from secretariat.core.text_normalization import name_key
from secretariat.db.column_types import Cents
from secretariat.db.statement_cache import alias
from secretariat.features.association.queries import load_time_zone
from secretariat.features.association.rules import ASSEMBLIES, MeetingKind
from secretariat.features.committees.models import Committee, Mandate
from secretariat.features.committees.rules import JOINABLE_KINDS, JOINING_LABELS
from secretariat.features.committees.rules.officer_titles import format_mandate_title
from secretariat.features.dues.queries.scales import load_currency
from secretariat.features.events.models import Event, Registration, RegistrationPayment
from secretariat.features.events.rules import EXPECTED, EventState, RegistrationState, local_time_to_utc
from secretariat.features.mail.models import Message
from secretariat.features.meetings.models import Meeting
from secretariat.features.meetings.queries.convocation_send_log import select_current_convocations
from secretariat.features.members import queries as members
from secretariat.features.members.models import Contact, Membership, Party
from secretariat.features.members.rules import ContactRoleKind, PartyKind, State
from secretariat.features.merge.queries import build_record_card
from secretariat.features.merge.queries.meetings_protected_from_merge import UPCOMING_STATES
from secretariat.features.merge.rows import Colleague, ContactAffiliation, DepartureImpact, Namesake


def load_departure_impact(
    session: Session, contact_id: int, on: date, today: date, joins_id: int | None = None
) -> DepartureImpact:
    """Load the registrations, clubs and seats affected when a contact leaves an organisation.

    The contact ends the day before ``on``; ``joins_id`` is the new organisation. Raises ``NotFoundError``.
    """
    contact = session.get(Contact, contact_id)
    if contact is None:
        raise NotFoundError(N_("This record no longer exists: it was deleted elsewhere."))
    firm = members.load_member_detail(session, contact.organisation_id, max(on, today))
    departing = next(row for row in firm.contacts if row.id == contact_id)
    others = (row for row in firm.contacts if row.person_id != departing.person_id and row.is_present(max(on, today)))
    colleagues = [
        Colleague(id=row.id, name=row.name, is_alternate=ContactRoleKind.ALTERNATE in row.roles) for row in others
    ]
    assembly = find_next_meeting(session, max(on, today), Meeting.kind.in_(ASSEMBLIES))
    sent = select_current_convocations(assembly.id if assembly else 0, Message.id).where(Message.party_id == firm.id)
    joins = members.select_current_memberships(Membership.state).where(Membership.party_id == joins_id)
    is_member = joins_id is None or session.scalar(joins) is State.ACTIVE
    current_mandates = load_current_mandates(
        session, on, Mandate.person_id == departing.person_id, Mandate.organisation_id == firm.id
    )
    return DepartureImpact(
        contact_id=contact_id,
        version=contact.version,
        name=departing.name,
        function=departing.function,
        former_firm=build_record_card(firm),
        is_representative=ContactRoleKind.REPRESENTATIVE in departing.roles,
        colleagues=tuple(sorted(colleagues, key=lambda colleague: not colleague.is_alternate)),
        assembly=assembly.title if assembly else "",
        is_convened=session.scalar(sent.where(Message.sent_on.is_not(None)).limit(1)) is not None,
        registrations=tuple(_iter_registration_affiliations(session, contact, firm.name, max(on, today))),
        clubs=tuple(
            _build_club_affiliation(*pair, is_member=is_member)
            for pair in current_mandates
            if pair[1].kind in JOINABLE_KINDS
        ),
        seats=tuple(
            _build_seat_affiliation(session, *pair, firm.name, today)
            for pair in current_mandates
            if pair[1].kind not in JOINABLE_KINDS
        ),
    )


def find_namesake_contacts(session: Session, name: str, excluded_id: int, on: date) -> tuple[Namesake, ...]:
    """Return the current contacts with this name in organisations other than ``excluded_id``."""
    firm = alias(Party, "firm")
    query = (
        select(Contact.id, Party.name, firm.name)
        .join(Party, Party.id == Contact.person_id)
        .join(firm, firm.id == Contact.organisation_id)
        .where(Party.kind == PartyKind.PERSON, Party.folded_name == name, Contact.organisation_id != excluded_id)
        .where(Contact.until.is_(None), Contact.since.is_(None) | (Contact.since <= on))
    )
    rows = session.execute(query.order_by(Contact.id)) if name_key(name) else ()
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
    last = func.coalesce(Mandate.ended_on, Mandate.planned_end_on)
    query = (
        select(Mandate, Committee)
        .join(Committee, Committee.id == Mandate.body_id)
        .order_by(Committee.position, Mandate.id)
    )
    return [
        (mandate, body) for mandate, body in session.execute(query.where(*conditions, last.is_(None) | (last >= on)))
    ]


def iter_upcoming_registrations(
    session: Session, on: date, *conditions: ColumnElement[bool]
) -> Iterator[tuple[Registration, str, str]]:
    """Yield (registration, event title and date, amount paid as text) for events from ``on``.

    The amount is empty if nothing was paid.
    """
    zone = load_time_zone(session)
    paid = select(func.sum(RegistrationPayment.amount, type_=Cents))
    paid = paid.where(RegistrationPayment.registration_id == Registration.id)
    query = (
        select(Registration, Event, paid.scalar_subquery())
        .join(Event, Event.id == Registration.event_id)
        .where(Registration.state.in_((*EXPECTED, RegistrationState.WAITING)), Event.state != EventState.CANCELLED)
        .where(Event.starts_at >= local_time_to_utc(on, time(), zone), *conditions)
    )
    for row, event, amount in session.execute(query.order_by(Event.starts_at)):
        day = format_day_month(event.starts_at.astimezone(ZoneInfo(zone)).date())
        yield (
            row,
            f"{event.title}, {day}",
            format_money(amount, load_currency(session)) if amount and amount > 0 else "",
        )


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
        detail = (
            _("{amount} paid by {name}", amount=paid, name=firm)
            if paid
            else _("Registered on {date}", date=registered_on)
        )
        yield ContactAffiliation(id=row.id, title=title, detail=detail, follows=not paid)


def _build_club_affiliation(mandate: Mandate, body: Committee, *, is_member: bool) -> ContactAffiliation:
    joining = _(JOINING_LABELS[body.is_by_admission])
    return ContactAffiliation(
        id=mandate.id,
        title=_("{body}, since {year}", body=body.name, year=mandate.starts_on.year),
        detail=joining if is_member else _("Ends that day: the new organisation is not a member"),
        follows=is_member and not body.is_by_admission,
        is_open=is_member,
    )


def _build_seat_affiliation(
    session: Session, mandate: Mandate, body: Committee, firm: str, today: date
) -> ContactAffiliation:
    title, board = format_seat_title(session, mandate, body), find_next_board_meeting(session, today)
    if (end := mandate.ended_on or mandate.planned_end_on) is not None:
        title = _("{mandate}, until {year}", mandate=title, year=end.year)
    if board is None:
        detail = _("The board decides: a task reminds you of it")
    else:
        detail = _("The board decides: added to its agenda of {date}", date=format_day_month(board.held_on))
    return ContactAffiliation(
        id=mandate.id,
        title=_("{mandate}, in the name of {name}", mandate=title, name=firm),
        detail=detail,
        is_open=False,
    )
