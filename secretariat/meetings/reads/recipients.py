"""Who is convened to a meeting, by which channel and at which address."""

from __future__ import annotations

from collections.abc import Iterable, Sequence
from dataclasses import replace
from datetime import date
from zoneinfo import ZoneInfo

from sqlalchemy import not_, select
from sqlalchemy.orm import Session

from secretariat.association.reads import association_sheet
from secretariat.association.rules import ASSEMBLIES
from secretariat.base.addresses import country_of
from secretariat.base.fields import made_from
from secretariat.base.formats import short_date
from secretariat.base.i18n import N_
from secretariat.mailing.records import Mailing, Message
from secretariat.mailing.rows import Addressee
from secretariat.meetings.reads import statutes_of
from secretariat.meetings.reads.convened import CONVENED_STATES, stays_until
from secretariat.meetings.reads.convocations import convocations
from secretariat.meetings.reads.seats import seats_at
from secretariat.meetings.records import Meeting
from secretariat.meetings.rows import RecipientRow, RollSheet
from secretariat.meetings.rules import Reason, RollEntry
from secretariat.members.reads.reaching import Mailboxes
from secretariat.members.reads.readers import ContactInfo, contacts, reader_of
from secretariat.members.records import Membership, Party, PartyAddress
from secretariat.members.rules import AddressKind, Channel, PartyKind, State


def recipients(
    session: Session, meeting: Meeting, roll: RollSheet, *, today: date, with_candidates: bool
) -> tuple[RecipientRow, ...]:
    """Who is convened, in the order of names: every member (candidates when asked), or who sits in the body."""
    query = convocations(meeting.id, Message.party_id, Mailing.created_at, Message.sent_on)
    zone = ZoneInfo(meeting.time_zone)
    made: dict[int, date] = {}
    sent: dict[int, date] = {}
    for party_id, issued_at, sent_on in session.execute(query.order_by(Mailing.created_at)):
        made[party_id] = issued_at.astimezone(zone).date()
        if sent_on is not None:
            sent[party_id] = sent_on
    people, mailboxes = contacts(session, today), Mailboxes(session, today)
    postal = {
        address.party_id: address
        for address in session.scalars(select(PartyAddress).where(PartyAddress.kind == AddressKind.POSTAL))
    }
    entries = {entry.party_id: entry for entry in roll.entries}
    home = country_of(association_sheet(session).address)
    rows = [
        _recipient(
            party,
            number=number,
            entry=entries.get(party.id),
            counts_without_vote=party.id in roll.non_voter_ids,
            email=(
                mailboxes.of_organisation(party.id, party.email)
                if party.kind is PartyKind.ORGANISATION
                else mailboxes.of_person(party.id, party.email, organisation.id if organisation else None)
            ),
            people=people.get(organisation.id if organisation else party.id, ()),
            postal=postal.get(organisation.id if organisation else party.id),
            organisation=organisation,
            home=home,
            is_candidate=is_candidate,
            made_on=made.get(party.id),
            sent_on=sent.get(party.id),
        )
        for party, number, is_candidate, organisation in _convened(session, meeting, roll, with_candidates)
    ]
    if not statutes_of(session, meeting).notice_by_email:
        rows = [replace(row, channel=Channel.PAPER) if row.channel is Channel.EMAIL else row for row in rows]
    return tuple(sorted(rows, key=lambda row: (row.sort_key, row.number, row.id)))


def leaving(session: Session, meeting: Meeting) -> tuple[Addressee, ...]:
    """The members of today who will have left by the day of an assembly, in the order of names, with the reason."""
    if meeting.kind not in ASSEMBLIES:
        return ()
    query = (
        select(Party.id, Party.name, Party.sort_key, Membership.number, Membership.left_on)
        .join(Membership, Membership.party_id == Party.id)
        .where(Membership.state.in_(CONVENED_STATES), not_(stays_until(meeting.held_on)))
        .order_by(Party.sort_key, Party.id)
    )
    return tuple(
        Addressee(
            party_id=party_id,
            name=name,
            sort_key=sort_key,
            number=number,
            may_be_included=False,
            aside=(N_("leaves the association on {date}"), {"date": short_date(left_on)}),
        )
        for party_id, name, sort_key, number, left_on in session.execute(query)
        if left_on is not None
    )


def _convened(
    session: Session, meeting: Meeting, roll: RollSheet, with_candidates: bool
) -> Iterable[tuple[Party, str, bool, Party | None]]:
    if meeting.kind not in ASSEMBLIES:
        seats = {seat.person_id: seat.organisation_id for seat in seats_at(session, meeting)}
        parties = {
            party.id: party
            for party in session.scalars(
                select(Party).where(Party.id.in_({*seats, *(each for each in seats.values() if each)}))
            )
        }
        return [
            (parties[person_id], "", False, parties[organisation_id] if organisation_id else None)
            for person_id, organisation_id in seats.items()
        ]
    states = (*CONVENED_STATES, State.CANDIDATE) if with_candidates else CONVENED_STATES
    query = select(Party, Membership.number, Membership.state).join(Membership, Membership.party_id == Party.id)
    on_roll = {entry.party_id for entry in roll.entries}
    # Some hundreds at a time: whole records of thousands of members take more room than what is made of them.
    found = session.execute(
        query.where(Membership.state.in_(states), stays_until(meeting.held_on)), execution_options={"yield_per": 500}
    )
    return (
        (party, number, state is State.CANDIDATE, None)
        for party, number, state in found
        if roll.frozen_at is None or party.id in on_roll or state is State.CANDIDATE
    )


def _recipient(
    party: Party,
    *,
    number: str,
    entry: RollEntry | None,
    counts_without_vote: bool,
    email: str,
    people: Sequence[ContactInfo],
    postal: PartyAddress | None,
    organisation: Party | None,
    is_candidate: bool,
    made_on: date | None,
    sent_on: date | None,
    home: str,
) -> RecipientRow:
    reader = reader_of(
        party, number=number, email=email, people=people, postal=postal, home=home, organisation=organisation
    )
    if is_candidate:
        reasons: tuple[Reason, ...] = ((N_("candidate, not yet a member"), {}),)
    else:
        reasons = entry.reasons if entry else ((N_("not on the roll"), {}),)
    return made_from(
        RecipientRow,
        reader,
        id=party.id,
        votes=entry.votes if entry else 0,
        may_vote=entry is not None and entry.may_vote,
        reasons=reasons,
        counts_without_vote=counts_without_vote,
        is_candidate=is_candidate,
        made_on=made_on,
        sent_on=sent_on,
        organisation_id=party.id if reader.is_organisation else organisation.id if organisation else None,
        organisation=(party if reader.is_organisation else organisation or party).name,
    )
