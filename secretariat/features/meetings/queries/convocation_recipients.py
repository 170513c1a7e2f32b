"""Load the recipients of a convocation, with their channel and address."""

from __future__ import annotations

from collections.abc import Iterable, Mapping
from dataclasses import replace
from datetime import date
from typing import NamedTuple
from zoneinfo import ZoneInfo

from sqlalchemy import select
from sqlalchemy.orm import Session

from secretariat.core.i18n import N_, Reason
from secretariat.core.locale_formatting import format_short_date
from secretariat.features.association.rules import ASSEMBLIES
from secretariat.features.committees.queries.committee_readers import load_departure_reasons
from secretariat.features.mail.models import Mailing, Message
from secretariat.features.mail.rows import Addressee
from secretariat.features.meetings.models.meetings import Meeting
from secretariat.features.meetings.queries.convocation_send_log import select_current_convocations
from secretariat.features.meetings.queries.meetings import load_attendance_records, load_meeting_statutes
from secretariat.features.meetings.queries.members_to_convene import load_meeting_mandates
from secretariat.features.meetings.rows import RecipientRow, RollDetail
from secretariat.features.meetings.rules.electoral_roll import RollEntry, is_too_young_to_vote
from secretariat.features.members.models import Membership, Party
from secretariat.features.members.queries.addressees import AddressBook
from secretariat.features.members.queries.assembly_members import CONVENED_STATES
from secretariat.features.members.queries.member_emails import find_first_usable_email
from secretariat.features.members.queries.readers import ReaderKind, load_readers
from secretariat.features.members.queries.season_members import load_members_on
from secretariat.features.members.rows import MemberAddressee
from secretariat.features.members.rules.members import Channel, State


class _ConvenedParty(NamedTuple):
    party: Party
    number: str = ""
    is_candidate: bool = False
    organisation: Party | None = None  # the one for which a committee member holds the mandate
    departure: Reason | None = None


def load_convocation_recipients(
    session: Session, meeting: Meeting, roll: RollDetail, *, today: date, with_candidates: bool
) -> tuple[RecipientRow, ...]:
    """Load the members of the assembly or committee to convene, sorted by name.

    ``with_candidates`` adds the applicants for membership.
    """
    query = select_current_convocations(meeting.id, Message.party_id, Mailing.created_at, Message.sent_on)
    zone = ZoneInfo(meeting.time_zone)
    issued: dict[int, date] = {}
    sent: dict[int, date] = {}
    for party_id, issued_at, sent_on in session.execute(query.order_by(Mailing.created_at)):
        issued[party_id] = issued_at.astimezone(zone).date()
        if sent_on is not None:
            sent[party_id] = sent_on

    book = AddressBook(session, today)
    entries = {entry.party_id: entry for entry in roll.entries}
    parties = _iter_convened_parties(session, meeting, roll, with_candidates)
    rows = [
        _build_recipient(
            _address_minor_voter(book.find_reader(party, number=number, employer=organisation), party, entries),
            entry=entries.get(party.id),
            counts_without_vote=party.id in roll.non_voter_ids,
            organisation=organisation,
            is_candidate=is_candidate,
            departure=departure,
            issued_on=issued.get(party.id),
            sent_on=sent.get(party.id),
        )
        for party, number, is_candidate, organisation, departure in parties
    ]

    if not load_meeting_statutes(session, meeting).notice_by_email:
        rows = [replace(row, channel=Channel.PAPER) if row.channel is Channel.EMAIL else row for row in rows]
    return tuple(sorted(rows, key=lambda row: (row.sort_key, row.number, row.id)))


def _address_minor_voter(reader: MemberAddressee, party: Party, entries: Mapping[int, RollEntry]) -> MemberAddressee:
    """Address a minor as an adult if she is old enough to vote herself and has an e-mail address of her own."""
    family = reader.family
    entry = entries.get(party.id)
    if family is None or not family.children or entry is None:
        return reader

    email = find_first_usable_email((party.email,))
    if entry.has_guardian or is_too_young_to_vote(entry.reasons) or email.casefold() in ("", reader.email.casefold()):
        return reader

    family = replace(family, adults=family.members, mailbox_owner_id=None, second_parent_email="")
    return replace(reader, family=family, email=email, address_lines=family.address_lines)


def load_departing_members(session: Session, meeting: Meeting) -> tuple[Addressee, ...]:
    """Load, as excluded addressees, the current members who will have left by an assembly's date."""
    if meeting.kind not in ASSEMBLIES:
        return ()

    query = (
        select(Party.id, Party.name, Party.sort_key, Membership.number, Membership.left_on)
        .join(Membership, Membership.party_id == Party.id)
        .where(Membership.state.in_(CONVENED_STATES), Membership.left_on <= meeting.held_on)
        .order_by(Party.sort_key, Party.id)
    )
    return tuple(
        Addressee(
            party_id=party_id,
            name=name,
            sort_key=sort_key,
            number=number,
            may_be_included=False,
            exclusion_reason=(N_("leaves the association on {date}"), {"date": format_short_date(left_on)}),
        )
        for party_id, name, sort_key, number, left_on in session.execute(query)
        if left_on is not None
    )


def _iter_convened_parties(
    session: Session, meeting: Meeting, roll: RollDetail, with_candidates: bool
) -> Iterable[_ConvenedParty]:
    if meeting.kind in ASSEMBLIES:
        return _iter_assembly_members(session, meeting, roll, with_candidates)
    return _load_committee_members(session, meeting)


def _load_committee_members(session: Session, meeting: Meeting) -> list[_ConvenedParty]:
    """Load the holders of a mandate or, if there is none, the parties on the attendance list."""
    mandates = load_meeting_mandates(session, meeting)
    reasons = load_departure_reasons(session, mandates, meeting.held_on)
    departures = {mandate.person_id: reasons.get(mandate.id) for mandate in mandates}
    organisation_ids = {mandate.person_id: mandate.organisation_id for mandate in mandates}
    if not organisation_ids:
        attendance = load_attendance_records(session, meeting.id)
        organisation_ids = dict.fromkeys(row.party_id for row in attendance if row.party_id is not None)

    readers = load_readers(session, meeting.held_on, ReaderKind.ANYBODY, organisation_ids)
    party_ids = {*organisation_ids, *filter(None, organisation_ids.values())}
    parties = {party.id: party for party in session.scalars(select(Party).where(Party.id.in_(party_ids)))}
    return [
        _ConvenedParty(
            parties[person_id],
            organisation=parties[organisation_id] if organisation_id else None,
            departure=departures.get(person_id),
        )
        for person_id, organisation_id in organisation_ids.items()
        if person_id in readers.ids
    ]


def _iter_assembly_members(
    session: Session, meeting: Meeting, roll: RollDetail, with_candidates: bool
) -> Iterable[_ConvenedParty]:
    kind = ReaderKind.CONVENED_AND_CANDIDATES if with_candidates else ReaderKind.CONVENED
    members = load_members_on(session, meeting.held_on, load_readers(session, meeting.held_on, kind).ids)
    on_roll = {entry.party_id for entry in roll.entries}
    states = {
        member.membership_id: member.state
        for party_id, member in members.items()
        if roll.frozen_at is None or party_id in on_roll or member.state is State.CANDIDATE
    }

    # Fetch in chunks: thousands of full records take more memory than the rows built from them.
    query = select(Party, Membership.id, Membership.number).join(Membership, Membership.party_id == Party.id)
    return (
        _ConvenedParty(party, number, is_candidate=states[membership_id] is State.CANDIDATE)
        for party, membership_id, number in session.execute(query, execution_options={"yield_per": 500})
        if membership_id in states
    )


def _build_recipient(
    reader: MemberAddressee,
    *,
    entry: RollEntry | None,
    counts_without_vote: bool,
    organisation: Party | None,
    is_candidate: bool,
    departure: Reason | None,
    issued_on: date | None,
    sent_on: date | None,
) -> RecipientRow:
    employer_id = organisation.id if organisation else None
    if is_candidate:
        reasons: tuple[Reason, ...] = ((N_("candidate, not yet a member"), {}),)
    else:
        reasons = entry.reasons if entry else ((N_("not on the roll"), {}),)

    return RecipientRow(
        id=reader.party_id,
        number=reader.number,
        name=reader.name,
        sort_key=reader.sort_key,
        civility=reader.civility,
        first_name=reader.first_name,
        last_name=reader.last_name,
        is_organisation=reader.is_organisation,
        function=reader.function,
        representative=reader.representative,
        channel=reader.channel,
        email=reader.email,
        address=reader.address,
        address_lines=reader.address_lines,
        address_problem=reader.address_problem,
        votes=entry.votes if entry else 0,
        may_vote=entry is not None and entry.may_vote,
        reasons=reasons,
        counts_without_vote=counts_without_vote,
        is_signer=not (reader.is_organisation and entry and entry.representative != reader.representative),
        facts=reader.facts,
        family=reader.family,
        is_candidate=is_candidate,
        departure=departure,
        issued_on=issued_on,
        sent_on=sent_on,
        organisation_id=reader.party_id if reader.is_organisation else employer_id,
        organisation=organisation.name if organisation and not reader.is_organisation else reader.name,
    )
