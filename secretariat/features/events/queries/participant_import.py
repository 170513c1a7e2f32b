"""Load the directory and the event data that an imported participant list is compared with."""

from __future__ import annotations

from collections import defaultdict
from collections.abc import Collection, Iterable, Mapping, Sequence
from dataclasses import replace
from datetime import date, datetime, timedelta
from typing import Any, NamedTuple

from sqlalchemy import and_, func, select
from sqlalchemy.orm import Session

from secretariat.core.text_normalization import name_key
from secretariat.features.dues.models import OrderItem
from secretariat.features.events.models import Event, Registration
from secretariat.features.events.queries.registrations import load_registration_rows
from secretariat.features.events.queries.tickets import load_price_categories
from secretariat.features.events.rows.events import RegistrationRow
from secretariat.features.events.rows.participant_import import EventTotals
from secretariat.features.events.rules.events import OCCUPYING_STATES, RegistrationState
from secretariat.features.events.rules.participant_import.directory_index import (
    DirectoryIndex,
    IndexedFirm,
    IndexedPerson,
)
from secretariat.features.events.rules.participant_import.match_types import (
    ParticipantCandidate,
    ParticipantCandidateKind,
    ParticipantMatch,
    ParticipantMatchReason,
)
from secretariat.features.events.rules.participant_import.plan_types import (
    ParticipantImportContext,
    PlannedRegistration,
)
from secretariat.features.events.rules.participant_import.table_parser import (
    ParticipantTableContext,
)
from secretariat.features.events.rules.tickets import ZERO, ParticipantPriceCategory
from secretariat.features.ledger.rules.kinds import PaymentMethod
from secretariat.features.members.models import Contact, Membership, Party
from secretariat.features.members.queries.former_identities import load_former_identities
from secretariat.features.members.queries.members import select_current_memberships
from secretariat.features.members.rules.extra_fields import SECOND_EMAIL
from secretariat.features.members.rules.members import Gender, PartyKind, infer_gender

_VISIT_HISTORY = timedelta(days=365)


class _OtherIdentities(NamedTuple):
    """Hold the further names, e-mail addresses and member numbers by which a list may refer to a party."""

    former_names: tuple[str, ...]
    emails: tuple[str, ...]
    numbers: tuple[str, ...]


def load_directory_index(session: Session) -> DirectoryIndex:
    """Load all unarchived persons and organisations, with each person's current organisations."""
    former = load_former_identities(session)
    numbers: dict[int, str] = dict(
        session.execute(select_current_memberships(Membership.party_id, Membership.number)).all()
    )

    def get_other_identities(party_id: int, extra: Mapping[str, Any]) -> _OtherIdentities:
        emails = (extra.get(SECOND_EMAIL.name), *former.emails.get(party_id, ()))
        all_numbers = (numbers.get(party_id, ""), *former.numbers.get(party_id, ()))
        return _OtherIdentities(former.names.get(party_id, ()), tuple(filter(None, emails)), all_numbers)

    not_archived = Party.is_archived.is_(False)
    firms_query = select(Party.id, Party.name, Party.short_name, Party.email, Party.website, Party.extra).where(
        not_archived, Party.kind == PartyKind.ORGANISATION
    )
    firms = {}
    for id_, name, short_name, email, website, extra in session.execute(firms_query):
        other = get_other_identities(id_, extra)
        firms[id_] = IndexedFirm(
            id_,
            name,
            short_name=short_name,
            email=email,
            former_names=other.former_names,
            other_emails=other.emails,
            numbers=other.numbers,
            website=website,
        )

    people_query = (
        select(Party.id, Party.name, Party.email, Party.civility, Party.extra)
        .add_columns(Contact.organisation_id, Contact.function, Contact.email)
        .outerjoin(Contact, and_(Contact.person_id == Party.id, Contact.until.is_(None)))
        .where(not_archived, Party.kind == PartyKind.PERSON)
        .order_by(Party.id, Contact.id)
    )
    people = []
    for id_, name, personal_email, civility, extra, firm_id, function, work_email in session.execute(people_query):
        other = get_other_identities(id_, extra)
        person = IndexedPerson(
            id_,
            name,
            emails=tuple(filter(None, (work_email, personal_email))),
            is_feminine=infer_gender(civility) is Gender.WOMAN,
            former_names=other.former_names,
            other_emails=other.emails,
            numbers=other.numbers,
        )
        if firm := firms.get(firm_id):
            person = person._replace(organisation_id=firm.id, organisation_name=firm.name, function=function)
        people.append(person)

    return DirectoryIndex(people, firms.values())


def load_participant_import_context(
    session: Session, event: Event, matches: Sequence[ParticipantMatch], known: ParticipantTableContext
) -> ParticipantImportContext:
    """Load as plain values the event's places and orders, and the rates of the people whom a list may name."""
    visits = _load_visit_counts(session, known.now)
    context = ParticipantImportContext(
        lines=[_sort_namesakes_by_visits(match, visits) for match in matches],
        registrations=_load_registration_snapshots(session, event.id),
        prices=known.prices,
        decimals=known.currency.decimals,
        is_over=known.now >= event.ends_at,
        today=known.now.date(),
        visits=visits,
    )
    return replace(context, price_categories=_load_candidate_price_categories(session, event, context))


def load_event_totals(session: Session, event_id: int) -> EventTotals:
    rows = load_registration_rows(session, event_id)
    return EventTotals(
        places=sum(row.state in OCCUPYING_STATES for row in rows),
        asked=sum((row.price for row in rows if row.is_charged), ZERO),
        received=sum((row.paid + row.held for row in rows), ZERO),
    )


def _load_candidate_price_categories(
    session: Session, event: Event, context: ParticipantImportContext
) -> dict[tuple[int | None, date], ParticipantPriceCategory]:
    """Load by (party id, order date) the price category of each member whom a line may refer to."""
    ids_by_date: defaultdict[date, set[int | None]] = defaultdict(set)
    for match in context.lines:
        for candidate in match.choices:
            ids_by_date[context.get_order_date(match.line)] |= {candidate.person_id, candidate.organisation_id}

    categories: dict[tuple[int | None, date], ParticipantPriceCategory] = {}
    for day, ids in ids_by_date.items():
        for party_id, category in load_price_categories(session, event, ids, day, context.prices).items():
            categories[party_id, day] = category
    return categories


def _load_visit_counts(session: Session, now: datetime) -> dict[int | None, int]:
    """Count by person id the events attended in the last twelve months."""
    query = (
        select(Registration.person_id, func.count())
        .join(Event)
        .where(Registration.state == RegistrationState.PRESENT, Event.starts_at >= now - _VISIT_HISTORY)
        .where(Registration.person_id.is_not(None))
        .group_by(Registration.person_id)
    )
    return dict(session.execute(query).all())


def find_event_with_same_tickets(session: Session, event_id: int, context: ParticipantImportContext) -> str:
    """Return the title of another event that already has one of the list's new tickets, or an empty string.

    Both the ticket number and the name must match.
    """
    known_tickets = {registration.ticket for registration in context.registrations}
    lines = [match.line for match in context.lines]
    new_tickets = {
        (line.ticket, name_key(line.name)) for line in lines if line.ticket and line.ticket not in known_tickets
    }
    if not new_tickets:
        return ""

    query = (
        select(Registration.ticket, Registration.folded_name, Event.title)
        .join(Event)
        .where(Event.id != event_id, Registration.ticket != "", Registration.state != RegistrationState.CANCELLED)
    )
    for ticket, name, title in session.execute(query).all():
        if (ticket, name) in new_tickets:
            return str(title)
    return ""


def _sort_namesakes_by_visits(match: ParticipantMatch, visits: Mapping[int | None, int]) -> ParticipantMatch:
    if match.reason is not ParticipantMatchReason.NAMESAKES:
        return match
    return match._replace(
        choices=tuple(sorted(match.choices, key=lambda candidate: -visits.get(candidate.person_id, 0)))
    )


def _load_registration_snapshots(session: Session, event_id: int) -> list[PlannedRegistration]:
    query = (
        select(Registration, OrderItem.ticket)
        .outerjoin(OrderItem, OrderItem.receivable_id == Registration.receivable_id)
        .where(Registration.event_id == event_id)
    )
    stored = {}
    tickets: dict[int, list[str]] = defaultdict(list)
    for registration, ticket in session.execute(query):
        stored[registration.id] = registration
        if ticket:
            tickets[registration.id].append(ticket)

    rows = load_registration_rows(session, event_id)
    held_tickets = {row.ticket for row in rows} - {""}
    return [_build_registration_snapshot(row, stored[row.id], tickets[row.id], held_tickets) for row in rows]


def _build_registration_snapshot(
    row: RegistrationRow, stored: Registration, ordered_tickets: Iterable[str], held_tickets: Collection[str]
) -> PlannedRegistration:
    # The ticket of a known order brings no money again, even if its payment was refunded or has not come yet.
    by_ticket = dict.fromkeys(ordered_tickets, ZERO)
    at_bank = ZERO
    by_hand = []
    for payment in row.payments:
        # A ticket site's statement may have been imported first: its lines are those of the registration's ticket.
        is_from_statement = payment.is_online and not (payment.ticket or payment.is_editable)
        # A cheque for several places bears the ticket of the first.
        is_of_row = not payment.is_online and payment.ticket in held_tickets
        ticket = row.ticket if is_from_statement or is_of_row else payment.ticket
        if ticket:
            by_ticket[ticket] = by_ticket.get(ticket, ZERO) + payment.amount
        elif is_from_statement:
            at_bank += payment.amount
        elif payment.is_editable or payment.method is not PaymentMethod.CARD:  # else a card terminal took it
            by_hand.append(payment)

    candidate = ParticipantCandidate(
        ParticipantCandidateKind.KNOWN if row.person_id else ParticipantCandidateKind.GUEST,
        row.name,
        row.person_id,
        row.organisation_id,
        row.organisation_name,
        is_feminine=row.is_feminine,
    )
    return PlannedRegistration(
        key=row.id,
        id=row.id,
        participant=candidate,
        email=row.email,
        state=row.state,
        price=row.price,
        price_source=stored.price_source,
        listed_state=stored.listed_state,
        listed_at=stored.listed_at,
        is_erased=bool(stored.ticket) and not stored.folded_name,  # erasure empties the name key, and keeps the ticket
        paid=row.paid + row.held,
        at_bank=at_bank,
        by_ticket=by_ticket,
        ticket=row.ticket,
        ticket_type=row.ticket_type,
        options=dict(row.options),
        note=row.note,
        channel=row.channel,
        registered_on=row.registered_at.date(),
        by_hand=tuple(by_hand),
        refunds=tuple(payment for payment in row.payments if payment.amount < ZERO),
        first_paid_on=min((payment.on for payment in row.payments if payment.amount > ZERO), default=None),
    )
