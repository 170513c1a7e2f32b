"""What the files of voting tools are held against, and what they brought."""

from __future__ import annotations

from collections import Counter
from collections.abc import Iterable, Iterator, Sequence
from datetime import date, datetime
from zoneinfo import ZoneInfo

from sqlalchemy import func, select
from sqlalchemy.orm import InstrumentedAttribute, Session

from secretariat.association.rules.codes import token_code
from secretariat.base.fields import made_from
from secretariat.base.i18n import N_
from secretariat.meetings import reads as meeting_reads
from secretariat.meetings.reads.electors import roll_sheet
from secretariat.meetings.reads.recipients import recipients
from secretariat.meetings.records import Meeting
from secretariat.meetings.rules.subjects import Subject
from secretariat.meetings.sitting import reads as sitting_reads
from secretariat.meetings.sitting.rows import SittingSheet
from secretariat.meetings.voting import reads
from secretariat.meetings.voting.reads import elections as election_reads
from secretariat.meetings.voting.records import Election, ElectionRound, OnlineBox, OnlineVote, Resolution
from secretariat.meetings.voting.rules.elections import seats_left
from secretariat.meetings.voting.rules.electorate import electorate_of
from secretariat.meetings.voting.rules.online.people import People
from secretariat.meetings.voting.rules.online.polls import OVER, Ground, Poll, Reached, Seats, Taken, poll_key
from secretariat.meetings.voting.rules.online.telling import ballots_sentence, late_sentence, online_sentence
from secretariat.meetings.voting.rules.words import (
    CountedAs,
    ElectionKind,
    ResolutionState,
    RoundState,
    VoteMethod,
    Way,
)
from secretariat.members.reads import contacts
from secretariat.members.records import Party
from secretariat.store.statements import records_with

RULED = "ruled|"  # begins the keys of a file's meanings that are about its votes, not about its layout
_TOKEN_LENGTH = 15  # that of LimeSurvey's own


def online_votes(session: Session, meeting_id: int) -> list[OnlineVote]:
    """The files that were taken for a meeting, from the first."""
    return records_with(session, OnlineVote.meeting_id, meeting_id, OnlineVote.id)


def online_sentences(session: Session, meeting: Meeting, closed_at: datetime | None) -> tuple[str, ...]:
    """What the minutes say of each file that named voters, for a sitting that was closed at that instant."""
    zone = ZoneInfo(meeting.time_zone)
    files = [each for each in online_votes(session, meeting.id) if each.voter_count]
    about = [tuple(_title(session, box) for box in boxes_of(session, each.id)) for each in files]
    are_alike = len(set(about)) < 2
    return tuple(
        online_sentence(
            made_from(Taken, each, polls=frozenset(), waiting={}),
            meeting.held_on,
            zone,
            closed_at,
            () if are_alike else titles,
        )
        for each, titles in zip(files, about, strict=True)
    )


def _title(session: Session, box: OnlineBox) -> str:
    if box.election_id is not None:
        return session.get_one(Election, box.election_id).title
    return session.get_one(Resolution, box.resolution_id).title


def round_sentences(
    session: Session, meeting: Meeting, round_: ElectionRound, closed_at: datetime | None
) -> tuple[str, ...]:
    """What the minutes say of the ballots of a round that came in files, and that they came after the sitting."""
    ballots, last = Counter[CountedAs](), None
    for box, way in election_boxes(session, round_.election_id, round_.number):
        if box.voters:  # else the file holds the count of the room
            ballots[way] += sum(votes for _party_id, votes, _by in box.voters)
            last = session.get_one(OnlineVote, box.online_vote_id).taken_at
    said = [ballots_sentence(count, way) for way, count in ballots.items()]
    if last is not None and closed_at is not None and last >= closed_at:
        said.append(late_sentence(last, ZoneInfo(meeting.time_zone)))
    return tuple(said)


def voted_after(session: Session, meeting_id: int, at: datetime | None) -> frozenset[int]:
    """Those whose first vote came in a file that was taken in after an instant."""
    later, sooner = set[int](), set[int]()
    for file in online_votes(session, meeting_id) if at is not None else ():
        own = later if at is not None and file.taken_at > at else sooner
        own.update(each[0] for box in boxes_of(session, file.id) for each in box.voters)
    return frozenset(later - sooner)


def election_boxes(session: Session, election_id: int, number: int) -> list[tuple[OnlineBox, CountedAs]]:
    """What came for one round of an election, and by which channel."""
    query = select(OnlineBox, OnlineVote.counted_as).join(OnlineVote, OnlineVote.id == OnlineBox.online_vote_id)
    query = query.where(OnlineBox.election_id == election_id, OnlineBox.number == number)
    return [(box, way) for box, way in session.execute(query.order_by(OnlineBox.id))]


def has_ballots(session: Session, owner: InstrumentedAttribute[int | None], id_: int) -> bool:
    """Whether a file brought voters and their counts to a resolution or an election, which ``owner`` tells."""
    return any(box.counts and box.voters for box in records_with(session, owner, id_, OnlineBox.id))


def votes_before(session: Session, resolution_id: int, number: int, at: datetime) -> int:
    """The votes of one round of a resolution that came in files whose last answer is older than an instant."""
    query = select(OnlineBox.voters).join(OnlineVote, OnlineVote.id == OnlineBox.online_vote_id)
    query = query.where(OnlineBox.resolution_id == resolution_id, OnlineBox.number == number)
    lists = session.scalars(query.where(func.coalesce(OnlineVote.last_at, OnlineVote.taken_at) < at))
    return sum(votes for voters in lists for _party_id, votes, _by in voters)


def carried_in(boxes: Iterable[OnlineBox]) -> dict[int, int]:
    """The givers whose votes are in boxes, and the holders who cast them."""
    return {party_id: by for box in boxes for party_id, _votes, by in box.voters if party_id != by}


def ground_of(session: Session, meeting: Meeting, *, now: datetime, today: date) -> Ground:
    """The votes of a meeting, its voters by all that may name them, and the files that were taken."""
    sitting = reads.with_advance(session, sitting_reads.sitting_sheet(session, meeting, now=now, today=today))
    roll = roll_sheet(session, meeting, sitting.statutes, today)
    ids = {each.party_id for each in sitting.electors}
    reached = {
        row.id: made_from(Reached, row, token=_token(sitting, row.id))
        for row in recipients(session, meeting, roll, today=today, with_candidates=False)
        if row.id in ids
    }
    own = session.execute(select(Party.id, Party.email).where(Party.email != ""))
    people = People(
        signs=[
            *((each.party_id, each.number) for each in sitting.electors),
            *((party_id, each.token) for party_id, each in reached.items()),
            *((party_id, each.email) for party_id, each in reached.items()),
            *((party_id, email) for party_id, email in own if party_id in ids),
            *((each.organisation_id, each.email) for each in contacts(session, today) if each.organisation_id in ids),
        ],
        names=[(each.party_id, text) for each in sitting.electors for text in (each.name, each.representative)],
    )
    polls = (*_resolutions(session, meeting, sitting), *_elections(session, meeting, sitting))
    remembered: dict[str, dict[str, str]] = {}
    elsewhere = {}
    query = select(OnlineVote, Meeting.title).join(Meeting, Meeting.id == OnlineVote.meeting_id)
    for file, title in session.execute(query.order_by(OnlineVote.id)):
        is_ours = file.meeting_id == meeting.id
        if file.layout:
            # That a column held nothing for another meeting says nothing of this one.
            remembered[file.layout] = {
                key: said for key, said in file.meanings.items() if (said or is_ours) and not key.startswith(RULED)
            }
        if not is_ours:
            elsewhere[file.digest] = title
    return Ground(
        sitting=sitting,
        polls=polls,
        people=people,
        reached=reached,
        taken=tuple(_taken(session, each, polls) for each in online_votes(session, meeting.id)),
        remembered=remembered,
        elsewhere=elsewhere,
        is_past=meeting.held_on < today,
    )


def _token(sitting: SittingSheet, party_id: int) -> str:
    """Nobody can guess it without the association's key, and it need not be kept."""
    return token_code(sitting.codes.key, f"VOTE|{sitting.meeting.reference}|{party_id}")[:_TOKEN_LENGTH]


def _resolutions(session: Session, meeting: Meeting, sitting: SittingSheet) -> Iterator[Poll]:
    moment = sitting.moment()
    agenda = meeting_reads.agenda_records(session, meeting.id)
    to_elect = {item.id for item in agenda if item.subject is Subject.ELECTION}
    for row in reads.resolution_rows(session, meeting.id):
        is_barred = sitting.statutes.advance_for_elections_only and row.election_id is None
        bar = N_("the statutes let only elections be voted this way") if is_barred else ""
        recused = frozenset(each.party_id for each in row.recused)
        cast = {party_id: each.counted_as for party_id, each in reads.named_votes(session, row.id).items()}
        marks = reads.ballot_marks(session, resolution_id=row.id)
        cast |= {party_id: each.counted_as for party_id, each in marks.items()}
        boxes = records_with(session, OnlineBox.resolution_id, row.id, OnlineBox.id) if cast else []
        is_bare = row.stage.way is Way.FOR_AGAINST and not (row.election_id or row.text.strip() or cast)
        if is_bare and row.agenda_item_id in to_elect and row.state is ResolutionState.PENDING:
            bar = N_("enter its candidates first, or the text to be voted")
        yield Poll(
            id=row.id,
            title=row.title,
            number=row.number,
            round=row.stage.number,
            stage=row.stage,
            scales=reads.scales_of(session, meeting, row.rule, electorate_of(moment, recused)),
            is_secret=row.method is VoteMethod.SECRET,
            bar=bar if row.state in (ResolutionState.PENDING, ResolutionState.OPEN) else OVER,
            is_running=row.state is ResolutionState.OPEN,
            is_online_only=row.method is VoteMethod.ELECTRONIC,
            recused=recused,
            cast=cast,
            carried=frozenset(carried_in(box for box in boxes if box.number == row.stage.number)),
            counted=reads.counts(session, row.id),
        )


def _elections(session: Session, meeting: Meeting, sitting: SittingSheet) -> Iterator[Poll]:
    statutes = meeting_reads.statutes_of(session, meeting)
    for election in records_with(session, Election.meeting_id, meeting.id, Election.id):
        if election.kind is ElectionKind.TOGETHER:
            continue
        candidates = election_reads.candidate_records(session, election.id)
        rounds = election_reads.round_rows(session, election.id)
        is_running = bool(rounds) and rounds[-1].state is RoundState.OPEN
        number = len(rounds) + (not is_running)
        contenders = election_reads.standing(candidates)
        is_due = bool(contenders) and not election.is_closed and election_reads.needs_next(election, candidates, rounds)
        boxes = election_boxes(session, election.id, number)
        cast = {each[0]: way for box, way in boxes for each in box.voters}
        if is_running:
            marks = reads.ballot_marks(session, round_id=rounds[-1].id)
            cast |= {party_id: mark.counted_as for party_id, mark in marks.items()}
        yield Poll(
            id=election.id,
            title=election.title,
            round=number,
            seats=made_from(
                Seats,
                election,
                seats=seats_left(election.seats, candidates),
                is_first_absolute=statutes.first_round_is_absolute,
                contenders=contenders,
                organisations={each.id: each.organisation for each in candidates},
            ),
            is_secret=election.is_secret,
            bar="" if is_running or is_due else OVER if election.is_closed or rounds else N_("nobody stands yet"),
            is_running=is_running,
            cast=cast,
            carried=frozenset(carried_in(box for box, _way in boxes)),
        )


def key_of(box: OnlineBox) -> str:
    """The key of the poll of a box."""
    return poll_key(box.election_id or box.resolution_id or 0, is_election=box.election_id is not None)


def boxes_of(session: Session, online_vote_id: int) -> list[OnlineBox]:
    return records_with(session, OnlineBox.online_vote_id, online_vote_id, OnlineBox.id)


def _taken(session: Session, file: OnlineVote, polls: Sequence[Poll]) -> Taken:
    rounds = {poll.key: poll.round for poll in polls if poll.is_open}
    boxes = [box for box in boxes_of(session, file.id) if rounds.get(key_of(box)) == box.number]
    waiting = {party_id: by for box in boxes if not box.counts for party_id, _votes, by in box.voters}
    return made_from(Taken, file, polls=frozenset(map(key_of, boxes)), waiting=waiting)
