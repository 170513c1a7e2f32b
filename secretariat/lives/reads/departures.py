"""What a person has through an organisation, on the day of leaving it for another."""

from __future__ import annotations

from collections.abc import Iterator
from datetime import date, time
from zoneinfo import ZoneInfo

from sqlalchemy import ColumnElement, func, select
from sqlalchemy.orm import Session

from secretariat.association.reads import time_zone
from secretariat.association.rules import ASSEMBLIES, MeetingKind
from secretariat.base.errors import NotFound
from secretariat.base.formats import full_day_month, money
from secretariat.base.i18n import N_, _
from secretariat.base.text import bare
from secretariat.bodies.records import Body, Mandate
from secretariat.bodies.rules import GROUPS, JOINING_LABELS
from secretariat.bodies.rules.titles import printed_title
from secretariat.dues.reads.scales import currency_of
from secretariat.events.records import Event, Registration, RegistrationPayment
from secretariat.events.rules import EXPECTED, EventState, RegistrationState, instant
from secretariat.lives.reads import card_of
from secretariat.lives.reads.meetings import TO_COME
from secretariat.lives.rows import Belonging, Colleague, Departure, Namesake
from secretariat.mailing.records import Message
from secretariat.meetings.reads.convocations import convocations
from secretariat.meetings.records import Meeting
from secretariat.members import reads as members
from secretariat.members.records import Contact, Membership, Party
from secretariat.members.rules import PartyKind, Role, State
from secretariat.store.statements import alias
from secretariat.store.types import Cents


def departure(session: Session, contact_id: int, on: date, today: date, joins_id: int | None = None) -> Departure:
    """What is to be settled when a contact ends the day before ``on``, and the person joins that party.

    Raises ``NotFound``.
    """
    contact = session.get(Contact, contact_id)
    if contact is None:
        raise NotFound(N_("This record no longer exists: it was deleted elsewhere."))
    firm = members.member(session, contact.organisation_id, max(on, today))
    own = next(each for each in firm.contacts if each.id == contact_id)
    others = (each for each in firm.contacts if each.person_id != own.person_id and each.is_present(max(on, today)))
    colleagues = [Colleague(id=each.id, name=each.name, is_alternate=Role.ALTERNATE in each.roles) for each in others]
    assembly = next_meeting(session, max(on, today), Meeting.kind.in_(ASSEMBLIES))
    sent = convocations(assembly.id if assembly else 0, Message.id).where(Message.party_id == firm.id)
    joins = members.present_memberships(Membership.state).where(Membership.party_id == joins_id)
    is_member = joins_id is None or session.scalar(joins) is State.ACTIVE
    held = mandates(session, on, Mandate.person_id == own.person_id, Mandate.organisation_id == firm.id)
    return Departure(
        contact_id=contact_id,
        version=contact.version,
        name=own.name,
        function=own.function,
        leaves=card_of(firm),
        is_representative=Role.REPRESENTATIVE in own.roles,
        colleagues=tuple(sorted(colleagues, key=lambda each: not each.is_alternate)),
        assembly=assembly.title if assembly else "",
        is_convened=session.scalar(sent.where(Message.sent_on.is_not(None)).limit(1)) is not None,
        registrations=tuple(_registrations(session, contact, firm.name, max(on, today))),
        clubs=tuple(_club(*each, is_member=is_member) for each in held if each[1].kind in GROUPS),
        seats=tuple(_seat(session, *each, firm.name, today) for each in held if each[1].kind not in GROUPS),
    )


def namesakes(session: Session, name: str, but_id: int, on: date) -> tuple[Namesake, ...]:
    """The present contacts of other organisations than one who are called so."""
    firm = alias(Party, "firm")
    query = (
        select(Contact.id, Party.name, firm.name)
        .join(Party, Party.id == Contact.person_id)
        .join(firm, firm.id == Contact.organisation_id)
        .where(Party.kind == PartyKind.PERSON, Party.folded_name == name, Contact.organisation_id != but_id)
        .where(Contact.until.is_(None), Contact.since.is_(None) | (Contact.since <= on))
    )
    found = session.execute(query.order_by(Contact.id)) if bare(name) else ()
    return tuple(Namesake(contact_id=id_, name=called, organisation=where) for id_, called, where in found)


def next_meeting(session: Session, on: date, *which: ColumnElement[bool]) -> Meeting | None:
    """The first meeting of a sort that is still to come from a day on."""
    query = select(Meeting).where(Meeting.state.in_(TO_COME), Meeting.held_on >= on, *which)
    return session.scalars(query.order_by(Meeting.held_on, Meeting.id)).first()


def next_board(session: Session, today: date) -> Meeting | None:
    """The next meeting of the board whose agenda may still get an item."""
    return next_meeting(session, today, Meeting.kind == MeetingKind.BOARD, Meeting.first_meeting_id.is_(None))


def mandates(session: Session, on: date, *which: ColumnElement[bool]) -> list[tuple[Mandate, Body]]:
    """The mandates of a sort that are held on a day, or later."""
    last = func.coalesce(Mandate.ended_on, Mandate.planned_end_on)
    query = select(Mandate, Body).join(Body, Body.id == Mandate.body_id).order_by(Body.position, Mandate.id)
    return [(mandate, body) for mandate, body in session.execute(query.where(*which, last.is_(None) | (last >= on)))]


def places(session: Session, on: date, *which: ColumnElement[bool]) -> Iterator[tuple[Registration, str, str]]:
    """The registrations of a sort for events from a day on: each with its event and day, and what was paid, if any."""
    zone = time_zone(session)
    paid = select(func.sum(RegistrationPayment.amount, type_=Cents))
    paid = paid.where(RegistrationPayment.registration_id == Registration.id)
    query = (
        select(Registration, Event, paid.scalar_subquery())
        .join(Event, Event.id == Registration.event_id)
        .where(Registration.state.in_((*EXPECTED, RegistrationState.WAITING)), Event.state != EventState.CANCELLED)
        .where(Event.starts_at >= instant(on, time(), zone), *which)
    )
    for row, event, amount in session.execute(query.order_by(Event.starts_at)):
        day = full_day_month(event.starts_at.astimezone(ZoneInfo(zone)).date())
        yield row, f"{event.title}, {day}", money(amount, currency_of(session)) if amount and amount > 0 else ""


def seat_title(session: Session, mandate: Mandate, body: Body) -> str:
    """« Trésorière · Bureau »."""
    civility = session.get_one(Party, mandate.person_id).civility
    return f"{printed_title(mandate.function, mandate.title, civility, body.kind)} · {body.name}"


def _registrations(session: Session, contact: Contact, firm: str, on: date) -> Iterator[Belonging]:
    own = Registration.person_id == contact.person_id, Registration.organisation_id == contact.organisation_id
    for row, title, paid in places(session, on, *own):
        typed = full_day_month(row.registered_at.astimezone(ZoneInfo(time_zone(session))).date())
        detail = _("{amount} paid by {name}", amount=paid, name=firm) if paid else _("Registered on {date}", date=typed)
        yield Belonging(id=row.id, title=title, detail=detail, follows=not paid)


def _club(mandate: Mandate, body: Body, *, is_member: bool) -> Belonging:
    joining = _(JOINING_LABELS[body.is_by_admission])
    return Belonging(
        id=mandate.id,
        title=_("{body}, since {year}", body=body.name, year=mandate.starts_on.year),
        detail=joining if is_member else _("Ends that day: the new organisation is not a member"),
        follows=is_member and not body.is_by_admission,
        is_open=is_member,
    )


def _seat(session: Session, mandate: Mandate, body: Body, firm: str, today: date) -> Belonging:
    what, board = seat_title(session, mandate, body), next_board(session, today)
    if (end := mandate.ended_on or mandate.planned_end_on) is not None:
        what = _("{mandate}, until {year}", mandate=what, year=end.year)
    if board is None:
        detail = _("The board decides: a task reminds you of it")
    else:
        detail = _("The board decides: added to its agenda of {date}", date=full_day_month(board.held_on))
    return Belonging(
        id=mandate.id,
        title=_("{mandate}, in the name of {name}", mandate=what, name=firm),
        detail=detail,
        is_open=False,
    )
