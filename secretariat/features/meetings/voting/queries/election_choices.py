"""Load what the election dialog proposes."""

from __future__ import annotations

from collections import Counter
from collections.abc import Sequence
from datetime import date

from sqlalchemy import select
from sqlalchemy.orm import Session

from secretariat.core.i18n import _
from secretariat.core.text_normalization import name_key
from secretariat.db.statement_cache import load_records_by
from secretariat.features.association.rules import ASSEMBLIES, MeetingKind
from secretariat.features.association.rules.statutes_in_force import SINCE_ALWAYS
from secretariat.features.committees.board_rules import Seat
from secretariat.features.committees.models import Committee
from secretariat.features.committees.queries.mandates import has_mandates, load_mandate_rows
from secretariat.features.committees.queries.person_choices import load_person_choices
from secretariat.features.committees.rows import CommitteePersonChoice
from secretariat.features.committees.rules import GOVERNING_KINDS, CommitteeKind
from secretariat.features.meetings.models.meetings import Attendance, Meeting, MeetingAgendaItem
from secretariat.features.meetings.models.voting import Election
from secretariat.features.meetings.queries.meetings import load_meeting_statutes, load_minutes_record
from secretariat.features.meetings.rules.agenda_titles import (
    is_board_election_title,
    is_office_election_title,
    mentions_board,
)
from secretariat.features.meetings.rules.states import ATTENDING_STATUSES
from secretariat.features.meetings.rules.vote_enums import ElectionKind
from secretariat.features.meetings.rules.vote_keys import build_election_key
from secretariat.features.meetings.voting.choices import ElectableCommittee, ElectionChoices, Substitute
from secretariat.features.meetings.voting.queries import elections as election_queries
from secretariat.features.meetings.voting.queries.sitting_members import load_sitting_members
from secretariat.features.meetings.voting.queries.typed_elections import load_election_command
from secretariat.features.meetings.voting.queries.vote_choices import load_vote_context
from secretariat.features.meetings.voting.rows import SittingMember
from secretariat.features.members.models import Party
from secretariat.features.members.rules.members import PartyKind
from secretariat.features.members.rules.name_parsing import split_full_name


def load_election_choices(
    session: Session, meeting_id: int, item_id: int | None, election_id: int | None, today: date, heading: str
) -> ElectionChoices:
    """Load what the dialog needs to type up an election, or to correct the one with ``election_id``.

    ``heading`` is the one above a new election in the minutes.
    """
    meeting = session.get_one(Meeting, meeting_id)
    record = session.get_one(Election, election_id) if election_id else None
    item_id = record.agenda_item_id if record else item_id
    title = session.get_one(MeetingAgendaItem, item_id).title if item_id else ""

    query = select(Committee).where(Committee.kind != CommitteeKind.ASSEMBLY).order_by(Committee.position, Committee.id)
    committees = list(session.scalars(query))
    for kind in GOVERNING_KINDS - {committee.kind for committee in committees}:
        committees.append(Committee(kind=kind, name=_(kind.label), includes_officers=True))

    # Each sort is stable and takes priority over those before it.
    likeliest = guess_elected_kind(session, meeting, item_id, title or heading)
    committees.sort(key=lambda committee: (committee.kind is not likeliest, committee.kind not in GOVERNING_KINDS))
    if meeting.kind is MeetingKind.COMMISSION:
        committees.sort(key=lambda committee: committee.id != meeting.committee_id)
    election = election_queries.load_election_row(session, record, today) if record else None
    typed = None
    if record is not None and not record.is_blank:
        typed = load_election_command(session, record)
        committees.sort(key=lambda committee: committee.id != record.committee_id)

    statutes = load_meeting_statutes(session, meeting)
    candidate_ids = [row.person_id for row in election.candidates if row.person_id] if election else []
    mandates = load_mandate_rows(session, meeting.held_on)
    dated_ids = {row.committee_id for row in mandates if SINCE_ALWAYS < row.starts_on < meeting.held_on}

    # The bureau is chosen from the board, so those in office are offered first.
    people = load_person_choices(session, meeting.held_on, candidate_ids)
    sitting_ids = {row.person_id for row in mandates if row.is_sitting and row.committee_kind in GOVERNING_KINDS}
    return ElectionChoices(
        context=load_vote_context(session, meeting, build_election_key(election_id) if election_id else None, today),
        item_id=item_id,
        title=election.title if election else title,
        is_assembly=meeting.kind in ASSEMBLIES,
        is_bureau_elected_by_board=_propose_bureau_voters(session, meeting),
        usual_kind=ElectionKind.APPROVAL if statutes.candidates_approved else ElectionKind.SEVERAL,
        election=election,
        typed=typed,
        committees=tuple(
            ElectableCommittee(
                key=committee.id or committee.kind,
                kind=committee.kind,
                name=committee.name,
                has_history=committee.id in dated_ids,
                members=_load_outgoing_members(session, committee, meeting.held_on),
            )
            for committee in committees
        ),
        people=tuple(sorted(people, key=lambda person: person.person_id not in sitting_ids)),
        substitutes=_load_substitutes(session, meeting_id, people),
    )


def _load_substitutes(
    session: Session, meeting_id: int, people: Sequence[CommitteePersonChoice]
) -> tuple[Substitute, ...]:
    """Load those who came for exactly one organisation, and are not among ``people``."""
    query = (
        select(Attendance.organisation, Party.id, Party.name)
        .join(Party, Party.id == Attendance.party_id)
        .where(Attendance.meeting_id == meeting_id, Attendance.presence.in_(ATTENDING_STATUSES))
        .where(Party.kind == PartyKind.ORGANISATION, Attendance.organisation != "")
    )
    known_keys = {name_key(person.name) for person in people}
    substitutes = []
    for name, organisation_id, organisation in session.execute(query):
        parts = split_full_name(name)  # A civility may have been typed with the name.
        if known_keys.isdisjoint((name_key(name), name_key(f"{parts.first_name} {parts.last_name}"))):
            substitutes.append(Substitute(name=name, organisation_id=organisation_id, organisation=organisation))

    counts = Counter(name_key(row.name) for row in substitutes)
    return tuple(row for row in substitutes if counts[name_key(row.name)] == 1)


def _load_outgoing_members(session: Session, committee: Committee, day: date) -> tuple[SittingMember, ...]:
    """Load who sits on the board, or in the bureau once the board is elected; nobody for a commission."""
    if committee.kind not in GOVERNING_KINDS:
        return ()

    gone_ids: set[int] = set()
    for election in election_queries.load_elections_of_day(session, day):
        if committee.kind is CommitteeKind.BUREAU and election.committee_id != committee.id:
            outcomes = election_queries.load_seat_outcomes(election)
            gone_ids.update(row.person_id for row in outcomes if row.former.seat & ~row.line.seat & Seat.BUREAU)
    return tuple(row for row in load_sitting_members(session, committee, day) if row.person_id not in gone_ids)


def _load_board_ids(session: Session) -> set[int]:
    return set(session.scalars(select(Committee.id).where(Committee.kind == CommitteeKind.BOARD)))


def _has_board(session: Session) -> bool:
    return any(has_mandates(session, board_id) for board_id in _load_board_ids(session))


def guess_elected_kind(session: Session, meeting: Meeting, item_id: int | None, title: str) -> CommitteeKind:
    """Guess from an agenda item's title and the meeting's other elections whether it elects the board or the bureau."""
    board_ids = _load_board_ids(session)
    earlier = load_records_by(session, Election.meeting_id, meeting.id)
    board_item_ids = {row.agenda_item_id for row in earlier if row.is_closed and row.committee_id in board_ids}
    if item_id in board_item_ids or (board_item_ids and not is_board_election_title(title)):
        return CommitteeKind.BUREAU  # The bureau follows the board.

    elects_board = is_board_election_title(title) or (_has_board(session) and not is_office_election_title(title))
    return CommitteeKind.BOARD if elects_board and meeting.kind in ASSEMBLIES else CommitteeKind.BUREAU


def _propose_bureau_voters(session: Session, meeting: Meeting) -> bool | None:
    """Return whether the board elected the bureau at the last assembly; None if it may have, but nothing tells."""
    query = (
        select(Election.is_by_board)
        .join(Meeting, Meeting.id == Election.meeting_id)
        .join(Committee, Committee.id == Election.committee_id)
        .where(Election.is_closed, Committee.kind == CommitteeKind.BUREAU)
        .where(Meeting.kind.in_(ASSEMBLIES), Meeting.held_on <= meeting.held_on)
        .order_by(Meeting.held_on.desc(), Election.id.desc())
    )
    was_by_board = session.scalar(query.limit(1))
    if was_by_board is not None:
        return was_by_board

    # In a new file, only the minutes may tell that there is a board.
    minutes = load_minutes_record(session, meeting.id)
    is_mentioned = minutes is not None and mentions_board(minutes.body or "")
    return None if is_mentioned or _has_board(session) else False
