"""Load the polls, voters and earlier imports that a meeting's vote files are matched with."""

from __future__ import annotations

from collections.abc import Iterator, Mapping, Sequence
from datetime import date, datetime

from sqlalchemy import select
from sqlalchemy.orm import Session

from secretariat.core.field_copying import copy_fields
from secretariat.core.i18n import N_
from secretariat.core.signed_qr_codes import compute_code_signature
from secretariat.db.statement_cache import load_records_by
from secretariat.features.evoting.rules.import_context import VoteImportContext, VoterContact
from secretariat.features.evoting.rules.polls import VOTE_OVER_REASON, ElectionRoundSetup, Poll
from secretariat.features.evoting.rules.voter_lookup import VoterLookup
from secretariat.features.meetings.models.meetings import Meeting
from secretariat.features.meetings.models.voting import Election, OnlineBox, OnlineVote
from secretariat.features.meetings.queries import live_meeting as live_meeting_queries
from secretariat.features.meetings.queries.advance_voters import (
    add_advance_voters,
    load_imported_boxes,
    load_vote_imports,
)
from secretariat.features.meetings.queries.convocation_recipients import load_convocation_recipients
from secretariat.features.meetings.queries.electoral_roll import load_roll_detail
from secretariat.features.meetings.queries.meetings import load_agenda_records, load_meeting_statutes
from secretariat.features.meetings.rows import LiveMeetingDetail
from secretariat.features.meetings.rules.agenda_subjects import AgendaSubject
from secretariat.features.meetings.rules.presence import Elector
from secretariat.features.meetings.rules.vote_enums import (
    ElectionKind,
    ResolutionState,
    RoundState,
    VoteChannel,
    VoteProcedure,
)
from secretariat.features.meetings.voting.queries import elections as election_queries
from secretariat.features.meetings.voting.queries.advance_vote_issues import RULING_KEY_PREFIX
from secretariat.features.meetings.voting.queries.import_descriptions import build_import_summary
from secretariat.features.meetings.voting.queries.imported_ballots import (
    get_box_poll_key,
    load_round_ballot_boxes,
    map_givers_to_holders,
)
from secretariat.features.meetings.voting.queries.resolutions import (
    load_ballot_marks,
    load_counting_rules,
    load_counts,
    load_named_votes,
    load_resolution_rows,
)
from secretariat.features.meetings.voting.rules.election_winners import count_vacant_seats
from secretariat.features.meetings.voting.rules.electorate import build_electorate
from secretariat.features.meetings.voting.rules.imported_ballots import VoteImportSummary
from secretariat.features.members.models import Party
from secretariat.features.members.queries.contacts import load_contacts
from secretariat.features.members.queries.former_identities import load_former_identities

_TOKEN_LENGTH = 15  # Same length as LimeSurvey's own tokens.


def load_vote_import_context(session: Session, meeting: Meeting, *, now: datetime, today: date) -> VoteImportContext:
    """Load the polls, voter identifiers and earlier imports needed to import a meeting's e-voting file."""
    live_meeting = add_advance_voters(
        session, live_meeting_queries.load_live_meeting_detail(session, meeting, now=now, today=today)
    )
    roll = load_roll_detail(session, meeting, live_meeting.statutes, today)
    elector_ids = {elector.party_id for elector in live_meeting.electors}
    voter_contacts = {
        row.id: copy_fields(VoterContact, row, token=_derive_voter_token(live_meeting, row.id))
        for row in load_convocation_recipients(session, meeting, roll, today=today, with_candidates=False)
        if row.id in elector_ids
    }
    people = _load_voter_lookup(session, live_meeting.electors, voter_contacts, today)

    polls = (
        *_iter_resolution_polls(session, meeting, live_meeting),
        *_iter_election_polls(session, meeting, live_meeting),
    )
    remembered, elsewhere = _load_import_history(session, meeting.id)
    imports = tuple(_load_import_summary(session, file, polls) for file in load_vote_imports(session, meeting.id))

    return VoteImportContext(
        live_meeting=live_meeting,
        polls=polls,
        people=people,
        contacts=voter_contacts,
        imports=imports,
        remembered=remembered,
        elsewhere=elsewhere,
        is_past=meeting.held_on < today,
    )


def _load_voter_lookup(
    session: Session, electors: Sequence[Elector], voter_contacts: Mapping[int, VoterContact], today: date
) -> VoterLookup:
    """Index the electors by their present and former numbers, names and e-mails, and by their contacts' e-mails."""
    elector_ids = {elector.party_id for elector in electors}
    party_emails = session.execute(select(Party.id, Party.email).where(Party.email != ""))
    former = load_former_identities(session)
    contacts = [contact for contact in load_contacts(session, today) if contact.organisation_id in elector_ids]

    identifiers = [(party_id, email) for party_id, email in party_emails if party_id in elector_ids]
    for party_id, voter in voter_contacts.items():
        identifiers += [(party_id, voter.token), (party_id, voter.email)]

    names = []
    former_texts: list[tuple[int, str]] = []
    for elector in electors:
        party_id = elector.party_id
        identifiers.append((party_id, elector.number))
        names += [(party_id, elector.name), (party_id, elector.representative)]
        for texts_by_party in (former.names, former.emails, former.numbers):
            former_texts += [(party_id, text) for text in texts_by_party.get(party_id, ())]

    for contact in contacts:
        identifiers.append((contact.organisation_id, contact.email))
        former_texts += [(contact.organisation_id, email) for email in former.emails.get(contact.person_id, ())]

    return VoterLookup(identifiers=identifiers, names=names, former=former_texts)


def _load_import_history(session: Session, meeting_id: int) -> tuple[dict[str, dict[str, str]], dict[str, str]]:
    """Load the user's last mappings by file layout, and the titles of other meetings by digest of their files."""
    meanings_by_layout = {}
    titles_by_digest = {}
    query = select(OnlineVote, Meeting.title).join(Meeting, Meeting.id == OnlineVote.meeting_id)
    for file, title in session.execute(query.order_by(OnlineVote.id)):
        is_same_meeting = file.meeting_id == meeting_id
        if file.layout:
            # A column ignored for another meeting may still matter for this one.
            meanings_by_layout[file.layout] = {
                key: meaning
                for key, meaning in file.meanings.items()
                if (meaning or is_same_meeting) and not key.startswith(RULING_KEY_PREFIX)
            }
        if not is_same_meeting:
            titles_by_digest[file.digest] = title
    return meanings_by_layout, titles_by_digest


def _derive_voter_token(live_meeting: LiveMeetingDetail, party_id: int) -> str:
    """Derive a voter's token from the association's key, so it is unguessable and need not be stored."""
    signature = compute_code_signature(live_meeting.codes.key, f"VOTE|{live_meeting.meeting.reference}|{party_id}")
    return signature[:_TOKEN_LENGTH]


def _iter_resolution_polls(session: Session, meeting: Meeting, live_meeting: LiveMeetingDetail) -> Iterator[Poll]:
    snapshot = live_meeting.snapshot()
    agenda = load_agenda_records(session, meeting.id)
    election_item_ids = {item.id for item in agenda if item.subject is AgendaSubject.ELECTION}

    for row in load_resolution_rows(session, meeting.id):
        recused = frozenset(recusal.party_id for recusal in row.recused)
        cast = {party_id: vote.counted_as for party_id, vote in load_named_votes(session, row.id).items()}
        marks = load_ballot_marks(session, resolution_id=row.id)
        cast |= {party_id: mark.counted_as for party_id, mark in marks.items()}
        boxes = load_records_by(session, OnlineBox.resolution_id, row.id, OnlineBox.id) if cast else []

        is_empty = not (row.election_id or row.text.strip() or cast)
        if row.state not in (ResolutionState.PENDING, ResolutionState.OPEN):
            blocked_reason = VOTE_OVER_REASON
        elif is_empty and row.agenda_item_id in election_item_ids and row.state is ResolutionState.PENDING:
            blocked_reason = N_("enter its candidates first, or the text to be voted")
        elif live_meeting.statutes.advance_for_elections_only and row.election_id is None:
            blocked_reason = N_("the statutes only allow this for elections")
        else:
            blocked_reason = ""

        yield Poll(
            id=row.id,
            title=row.title,
            number=row.number,
            scales=load_counting_rules(session, meeting, row.rule, build_electorate(snapshot, recused)),
            is_secret=row.method is VoteProcedure.SECRET,
            blocked_reason=blocked_reason,
            is_running=row.state is ResolutionState.OPEN,
            is_online_only=row.method is VoteProcedure.ELECTRONIC,
            recused=recused,
            cast=cast,
            carried=frozenset(map_givers_to_holders(boxes)),
            counted=load_counts(session, row.id),
        )


def _iter_election_polls(session: Session, meeting: Meeting, live_meeting: LiveMeetingDetail) -> Iterator[Poll]:
    statutes = load_meeting_statutes(session, meeting)
    elections: list[Election] = load_records_by(session, Election.meeting_id, meeting.id, Election.id)
    for election in elections:
        if election.kind is not ElectionKind.TOGETHER:
            yield _load_election_poll(session, election, is_first_absolute=statutes.first_round_is_absolute)


def _load_election_poll(session: Session, election: Election, *, is_first_absolute: bool) -> Poll:
    """Load the poll of an election's open round, or else of its next round."""
    candidates = election_queries.load_candidates(session, election.id)
    rounds = election_queries.load_round_rows(session, election.id)
    open_round = rounds[-1] if rounds and rounds[-1].state is RoundState.OPEN else None
    number = len(rounds) + 1 if open_round is None else len(rounds)
    contenders = election_queries.list_contenders(candidates)
    is_due = (
        bool(contenders)
        and not election.is_closed
        and election_queries.needs_another_round(election, candidates, rounds)
    )

    boxes = load_round_ballot_boxes(session, election.id, number)
    cast: dict[int, VoteChannel] = {}
    for box, channel in boxes:
        cast |= {party_id: channel for party_id, *_details in box.voters}
    if open_round is not None:
        marks = load_ballot_marks(session, round_id=open_round.id)
        cast |= {party_id: mark.counted_as for party_id, mark in marks.items()}

    if open_round is not None or is_due:
        blocked_reason = ""
    elif election.is_closed or rounds:
        blocked_reason = VOTE_OVER_REASON
    else:
        blocked_reason = N_("no candidates yet")

    return Poll(
        id=election.id,
        title=election.title,
        round=number,
        seats=ElectionRoundSetup(
            kind=election.kind,
            seats=count_vacant_seats(election.seats, candidates),
            rounds=election.rounds,
            is_first_absolute=is_first_absolute,
            tie_break=election.tie_break,
            contenders=contenders,
            organisations={candidate.id: candidate.organisation for candidate in candidates},
        ),
        is_secret=election.is_secret,
        blocked_reason=blocked_reason,
        is_running=open_round is not None,
        cast=cast,
        carried=frozenset(map_givers_to_holders(box for box, _channel in boxes)),
    )


def _load_import_summary(session: Session, file: OnlineVote, polls: Sequence[Poll]) -> VoteImportSummary:
    rounds = {poll.key: poll.round for poll in polls if poll.is_open}
    boxes = [box for box in load_imported_boxes(session, file.id) if rounds.get(get_box_poll_key(box)) == box.number]

    waiting = {}
    for box in boxes:
        if not box.counts:
            waiting.update({party_id: voter_id for party_id, _votes, voter_id in box.voters})
    return build_import_summary(file, polls=frozenset(map(get_box_poll_key, boxes)), waiting=waiting)
