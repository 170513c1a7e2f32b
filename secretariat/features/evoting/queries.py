"""Load the votes and the voters of a meeting for online voting."""

from __future__ import annotations

from collections import defaultdict
from collections.abc import Iterator, Mapping, Sequence
from datetime import date

from sqlalchemy import select
from sqlalchemy.orm import Session

from secretariat.core.i18n import _
from secretariat.features.association.rules import Statutes
from secretariat.features.evoting.rules.polls import OnlineVoting, Poll
from secretariat.features.evoting.rules.voter_lookup import VoterLookup
from secretariat.features.meetings.models.meetings import Meeting
from secretariat.features.meetings.models.voting import Candidate, Election, Recusal, Resolution
from secretariat.features.meetings.queries.attendance_at_vote import load_attendance_at_vote
from secretariat.features.meetings.queries.convocation_recipients import load_convocation_recipients
from secretariat.features.meetings.queries.electoral_roll import load_roll_detail
from secretariat.features.meetings.queries.meetings import load_meeting_statutes
from secretariat.features.meetings.queries.vote_order import load_vote_order
from secretariat.features.meetings.rules.electoral_roll import RollEntry
from secretariat.features.meetings.rules.online_voter import select_online_proxies
from secretariat.features.meetings.rules.vote_enums import ElectionKind, ResolutionState
from secretariat.features.meetings.rules.vote_keys import split_vote_key
from secretariat.features.meetings.voting.queries.elections import load_candidates, load_rounds
from secretariat.features.meetings.voting.queries.online_ballots import load_online_ballots
from secretariat.features.meetings.voting.queries.resolutions import load_meeting_college_weights
from secretariat.features.meetings.voting.rules.list_vote import ListVote
from secretariat.features.meetings.voting.rules.result_snapshots import NO_COLLEGE
from secretariat.features.members.models import Party
from secretariat.features.members.queries.contacts import load_contacts
from secretariat.features.members.queries.former_identities import load_former_identities


def load_online_voting(session: Session, meeting: Meeting, today: date) -> OnlineVoting:
    """Load what a file of online votes is read against."""
    statutes = load_meeting_statutes(session, meeting)
    roll = load_roll_detail(session, meeting, statutes, today)
    recipients = load_convocation_recipients(session, meeting, roll, today=today, with_candidates=False)
    return OnlineVoting(
        meeting_id=meeting.id,
        title=meeting.title,
        reference=meeting.reference,
        held_on=meeting.held_on,
        statutes=statutes,
        polls=tuple(_iter_polls(session, meeting, statutes)),
        electors=load_attendance_at_vote(session, meeting, None).electors,
        names={entry.party_id: entry.name for entry in roll.entries},
        lookup=_load_lookup(session, roll.entries, {row.id: row.email for row in recipients}, today),
    )


def _load_lookup(session: Session, entries: Sequence[RollEntry], emails: Mapping[int, str], today: date) -> VoterLookup:
    """Index the roll by present and former numbers, names and e-mails, and by the e-mails of contacts."""
    party_ids = {entry.party_id for entry in entries}
    identities = load_former_identities(session)
    current = [(id_, email) for id_, email in session.execute(select(Party.id, Party.email)) if id_ in party_ids]
    fallback: list[tuple[int, str]] = []

    for entry in entries:
        texts = (entry.number, entry.name, emails.get(entry.party_id, ""))
        current += [(entry.party_id, text) for text in texts]
        fallback.append((entry.party_id, entry.representative))  # A guardian who is a member stands for herself.
        for texts_by_party in (identities.names, identities.emails, identities.numbers):
            fallback += [(entry.party_id, text) for text in texts_by_party.get(entry.party_id, ())]

    for contact in load_contacts(session, today):
        if contact.organisation_id in party_ids:
            current.append((contact.organisation_id, contact.email))
            fallback += [(contact.organisation_id, email) for email in identities.emails.get(contact.person_id, ())]
    return VoterLookup(current, fallback)


def _iter_polls(session: Session, meeting: Meeting, statutes: Statutes) -> Iterator[Poll]:
    colleges: tuple[str, ...] = (NO_COLLEGE,)
    if statutes.votes_by_college:
        colleges = tuple(sorted(load_meeting_college_weights(session, meeting)))

    for key in load_vote_order(session, meeting.id):
        resolution_id, election_id = split_vote_key(key)
        if election_id is not None:
            yield from _iter_election_polls(session, meeting, key, session.get_one(Election, election_id), colleges)
            continue

        resolution = session.get_one(Resolution, resolution_id)
        is_dropped = resolution.state in (ResolutionState.WITHDRAWN, ResolutionState.NOT_PUT)
        if not is_dropped and not statutes.advance_for_elections_only:
            yield Poll(
                vote_key=key,
                title=resolution.title,
                name=f"{resolution.number}. {resolution.title}",
                colleges=colleges,
                has_result=resolution.state is not ResolutionState.PENDING,
                has_figures=resolution.figures is not None,
                recused_ids=frozenset(session.scalars(select(Recusal.party_id).filter_by(resolution_id=resolution.id))),
                holders=select_online_proxies(load_attendance_at_vote(session, meeting, key)),
                imported=load_online_ballots(session, key),
            )


def _iter_election_polls(
    session: Session, meeting: Meeting, key: str, election: Election, colleges: tuple[str, ...]
) -> Iterator[Poll]:
    """Yield the first round, and the second once the first has left a seat to fill."""
    if election.is_by_board:
        return

    is_whole_list = election.kind is ElectionKind.TOGETHER
    running = [row for row in load_candidates(session, election.id) if row.withdrawn_at is None]
    holders = select_online_proxies(load_attendance_at_vote(session, meeting, key))
    round_count = len(load_rounds(session, election.id))
    has_list_figures = election.for_count is not None or bool(ListVote.from_json(election.stated).by_college)
    has_two_rounds = round_count > 0 and election.kind not in (ElectionKind.TOGETHER, ElectionKind.APPROVAL)

    seats = election.seats
    for number in (1, 2) if has_two_rounds else (1,):
        if not running or seats < 1:
            return
        yield Poll(
            vote_key=key,
            number=number,
            title=election.title,
            name=election.title if number == 1 else _("{title}, second round", title=election.title),
            kind=election.kind,
            seats=seats,
            candidates=_name_contenders(election.kind, running),
            colleges=colleges if is_whole_list else (NO_COLLEGE,),
            has_result=election.is_closed and number <= max(round_count, 1),
            has_figures=number <= round_count or has_list_figures,
            holders=holders,
            imported=load_online_ballots(session, key, number),
        )
        seats -= sum(row.elected_in == number for row in running)
        running = [row for row in running if row.elected_in != number]


def _name_contenders(kind: ElectionKind, running: Sequence[Candidate]) -> dict[int, str]:
    """Return the names among which voters choose, by candidate id. A list's votes go to its first candidate."""
    if kind is ElectionKind.TOGETHER:
        return {}
    if kind is not ElectionKind.LIST:
        return {row.id: row.name for row in running}

    head_ids: dict[str, int] = {}
    for row in running:
        head_ids.setdefault(row.list_name, row.id)
    return {candidate_id: name for name, candidate_id in head_ids.items()}


def load_voter_table(session: Session, meeting: Meeting, today: date) -> list[tuple[str | int, ...]]:
    """Load the voters to invite: number, name, first name, last name, e-mail, college, votes and proxies held.

    The giver of a proxy is left out, and her votes go to its holder.
    """
    attendance = load_attendance_at_vote(session, meeting, None)
    holders = select_online_proxies(attendance)
    givers_by_holder = defaultdict(list)
    for giver_id, holder_id in holders.items():
        givers_by_holder[holder_id].append(attendance.electors[giver_id])

    roll = load_roll_detail(session, meeting, load_meeting_statutes(session, meeting), today)
    recipients = load_convocation_recipients(session, meeting, roll, today=today, with_candidates=False)
    contacts = {row.id: (row.first_name, row.last_name, row.email) for row in recipients}

    rows: list[tuple[str | int, ...]] = []
    for elector in sorted(attendance.electors.values(), key=lambda elector: elector.sort_key):
        if elector.party_id in holders:
            continue
        givers = givers_by_holder[elector.party_id]
        votes = elector.votes + sum(giver.votes for giver in givers)
        contact = contacts.get(elector.party_id, ("", "", ""))
        giver_names = ", ".join(sorted(giver.name for giver in givers))
        rows.append((elector.number, elector.name, *contact, elector.college, votes, giver_names))
    return rows
