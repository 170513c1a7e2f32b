"""Elections from the tables: candidates with what the statutes would say against them, rounds with their votes."""

from __future__ import annotations

from collections import Counter
from collections.abc import Iterable, Mapping, Sequence
from dataclasses import replace
from datetime import date, timedelta

from sqlalchemy import func, select
from sqlalchemy.orm import Session

from secretariat.association import reads as association_reads
from secretariat.association.rules import ASSEMBLIES, MeetingKind, ReferenceDay, Statutes
from secretariat.base.dates import add_months
from secretariat.base.fields import made_from
from secretariat.base.formats import short_date
from secretariat.base.i18n import N_
from secretariat.bodies.reads import mandates_of_body
from secretariat.bodies.reads import sitting as seats_of
from secretariat.bodies.records import Body, Mandate
from secretariat.bodies.rules import last_day, overlap
from secretariat.dues.reads import standings
from secretariat.meetings import reads as meeting_reads
from secretariat.meetings.records import Meeting
from secretariat.meetings.rows import ElectionAnnounced
from secretariat.meetings.rules import Reason, reference_day
from secretariat.meetings.voting.records import (
    BallotMark,
    Candidate,
    CandidateVotes,
    Election,
    ElectionRound,
    OnlineBox,
)
from secretariat.meetings.voting.rows import CandidateRow, ElectionRow, RoundRow
from secretariat.meetings.voting.rules.elections import Contender, RoundCount, heads_of_lists, keeps_seat, seats_left
from secretariat.meetings.voting.rules.online.totals import round_count
from secretariat.meetings.voting.rules.round_figures import RoundFigures
from secretariat.meetings.voting.rules.words import ElectionKind, RoundState
from secretariat.members.records import Membership, Party
from secretariat.members.rules import Gender, State, gender_of
from secretariat.store.statements import records_with

_OUTGOING_MONTHS = 6  # a mandate that ends so soon ends nearer to this yearly assembly than to the next
_GAP_DAYS = 62
"""Two mandates follow one another when the next one starts within two months: assemblies are not held to the day."""


def election_rows(session: Session, meeting_id: int, today: date) -> tuple[ElectionRow, ...]:
    """The elections of a meeting in the order they were added."""
    query = select(Election).where(Election.meeting_id == meeting_id).order_by(Election.id)
    return tuple(election_row(session, each, today) for each in session.scalars(query))


def election_row(session: Session, election: Election, today: date) -> ElectionRow:
    """One election, whole."""
    meeting = session.get_one(Meeting, election.meeting_id)
    candidates = candidate_records(session, election.id)
    rounds = round_rows(session, election.id)
    body = session.get_one(Body, election.body_id)
    return made_from(
        ElectionRow,
        election,
        body=body.name,
        ends_on=mandates_end(election, meeting, body),
        term_months=None if election.mandate_ends_on else body.term_months,
        candidates=candidate_rows(session, meeting, election, candidates, today),
        round_rows=rounds,
        vacant=seats_left(election.seats, candidates),
        needs_next=needs_next(election, candidates, rounds),
    )


def mandates_end(election: Election, meeting: Meeting, body: Body) -> date | None:
    """The day given with an election, or else that of its meeting and the term of the body."""
    return election.mandate_ends_on or (add_months(meeting.held_on, body.term_months) if body.term_months else None)


def needs_next(election: Election, candidates: Sequence[Candidate], rounds: Sequence[RoundRow]) -> bool:
    """Whether a round is still to be held: none was, or seats are left for another one and somebody stands."""
    if not rounds:
        return election.kind is not ElectionKind.TOGETHER
    last = rounds[-1]
    is_over = election.is_closed or last.number >= election.rounds
    if is_over or last.state is RoundState.OPEN or not standing(candidates):
        return False
    is_list = election.kind is ElectionKind.LIST
    return not any(map(keeps_seat, candidates)) if is_list else seats_left(election.seats, candidates) > 0


def candidate_records(session: Session, election_id: int) -> list[Candidate]:
    order = Candidate.list_name, Candidate.position, Candidate.name
    return records_with(session, Candidate.election_id, election_id, *order)


def candidate_rows(
    session: Session, meeting: Meeting, election: Election, candidates: Iterable[Candidate], today: date
) -> tuple[CandidateRow, ...]:
    """The candidates of one election; the warnings are of today, gone once the election is closed."""
    known = tuple(candidates)
    warnings = {} if election.is_closed else candidate_warnings(session, meeting, election, known, today)
    people = select(Party.id, Party.civility).where(Party.id.in_([each.person_id or 0 for each in known]))
    genders = {row.id: gender_of(row.civility) for row in session.execute(people)}
    return tuple(
        made_from(
            CandidateRow, each, warnings=warnings.get(each.id, ()), gender=genders.get(each.person_id, Gender.NONE)
        )
        for each in known
    )


def round_records(session: Session, election_id: int) -> list[ElectionRound]:
    return records_with(session, ElectionRound.election_id, election_id, ElectionRound.number)


def round_rows(session: Session, election_id: int) -> tuple[RoundRow, ...]:
    """The rounds in order, with the votes of each candidate."""
    rows = []
    for each in round_records(session, election_id):
        marks = select(func.count(), func.coalesce(func.sum(BallotMark.votes), 0)).where(BallotMark.round_id == each.id)
        voted_count, voted_votes = session.execute(marks).one()
        counted = votes_records(session, each.id)
        rows.append(
            made_from(
                RoundRow,
                each,
                votes={row.candidate_id: row.votes for row in counted},
                against={row.candidate_id: row.against for row in counted if row.against},
                online=online_count(session, each),
                voted_count=voted_count,
                voted_votes=voted_votes,
                figures=RoundFigures.from_json(each.figures) if each.figures else None,
            )
        )
    return tuple(rows)


def online_count(session: Session, round_: ElectionRound) -> RoundCount:
    """What was cast online or by post for a round."""
    query = select(OnlineBox.counts).filter_by(election_id=round_.election_id, number=round_.number)
    return cast_count(session, round_.election_id, session.scalars(query))


def cast_count(session: Session, election_id: int, boxes: Iterable[Mapping[str, Mapping[str, int]]]) -> RoundCount:
    """The counts of online boxes together; the votes of a list go to whoever heads it now."""
    count = round_count(sum((Counter(each.get("", {})) for each in boxes), Counter()))
    if not count.votes or session.get_one(Election, election_id).kind is not ElectionKind.LIST:
        return count
    candidates = candidate_records(session, election_id)
    heads = {each.list_name: each.id for each in heads_of_lists(standing(candidates))}
    votes: Counter[int] = Counter()
    for each in candidates:
        if each.id in count.votes:
            votes[heads.get(each.list_name, each.id)] += count.votes[each.id]
    return replace(count, votes=dict(votes))


def votes_records(session: Session, round_id: int) -> list[CandidateVotes]:
    return records_with(session, CandidateVotes.round_id, round_id, CandidateVotes.candidate_id)


def open_round_record(session: Session, meeting_id: int) -> ElectionRound | None:
    """The round that is open at a meeting, of any election."""
    query = select(ElectionRound).join(Election, Election.id == ElectionRound.election_id)
    query = query.where(Election.meeting_id == meeting_id, ElectionRound.state == RoundState.OPEN)
    return session.scalar(query.limit(1))


def standing(candidates: Iterable[Candidate]) -> tuple[Contender, ...]:
    """Those who may receive votes now: not elected, not withdrawn."""
    return tuple(
        made_from(Contender, each) for each in candidates if each.elected_in is None and each.withdrawn_at is None
    )


def candidate_warnings(
    session: Session, meeting: Meeting, election: Election, candidates: Iterable[Candidate], today: date
) -> dict[int, tuple[Reason, ...]]:
    """What the statutes would say against each candidate, by candidate: shown, and decided by those who chair."""
    statutes = meeting_reads.statutes_of(session, meeting)
    board_statutes = association_reads.statutes_on(session, MeetingKind.BOARD, meeting.held_on)
    running = [candidate for candidate in candidates if candidate.withdrawn_at is None]
    members = {candidate.id: candidate.organisation_id or candidate.person_id for candidate in running}
    party_ids = [party_id for party_id in members.values() if party_id is not None]
    membership_warnings = _check_memberships(session, statutes, party_ids, meeting.held_on, today)
    seat_holder_ids = taken_seats(session, election.body_id, meeting.held_on)
    groups = _groups(session, [*party_ids, *seat_holder_ids])
    seated = seated_already(session, meeting, election)
    due_on = meeting.candidacies_due_on
    if due_on is None and meeting.kind in ASSEMBLIES:
        due_on = meeting.held_on - timedelta(days=statutes.candidacies_before(meeting.held_on))
    warnings: dict[int, tuple[Reason, ...]] = {}
    for candidate in running:
        reasons = [seated[candidate.person_id]] if candidate.person_id in seated else []
        if due_on is not None and candidate.received_on is not None and candidate.received_on > due_on:
            reasons.append((_LATE, {"date": short_date(due_on)}))
        if members[candidate.id] in membership_warnings:
            reasons += membership_warnings[members[candidate.id]]
        else:
            reasons.append((_NOT_A_MEMBER, {}))
        reasons += _check_age_and_mandates(session, statutes, candidate.person_id, election.body_id, meeting.held_on)
        if candidate.organisation_id is not None:
            other_ids = [*seat_holder_ids, *(other.organisation_id for other in running if other is not candidate)]
            reasons += _check_seat_limits(board_statutes, candidate.organisation_id, other_ids, groups)
        warnings[candidate.id] = tuple(reasons)
    return warnings


def _check_memberships(
    session: Session, statutes: Statutes, party_ids: Sequence[int], held_on: date, today: date
) -> dict[int | None, list[Reason]]:
    """Return the warnings about seniority and unpaid dues by party id; parties that are not members have no entry."""
    paid_by = held_on
    if statutes.reference_day is ReferenceDay.MONTH_BEFORE:
        paid_by = reference_day(statutes, held_on=held_on, convened_on=None, fixed_on=None, today=today)
    dues_statuses = standings(session, min(today, paid_by), party_ids) if party_ids else {}
    months = statutes.standing_seniority_months
    warnings: dict[int | None, list[Reason]] = {}
    for party_id, since in joined_on(session, party_ids).items():
        reasons: list[Reason] = []
        if months and (since is None or add_months(since, months) > held_on):
            reasons.append(_too_recent(since, months, statutes.articles.get("standing_seniority_months", "")))
        dues_status = dues_statuses.get(party_id)
        if statutes.candidates_up_to_date and dues_status is not None and not dues_status.is_up_to_date:
            reasons.append((_UNPAID, {}))
        warnings[party_id] = reasons
    return warnings


def _check_age_and_mandates(
    session: Session, statutes: Statutes, person_id: int | None, body_id: int, held_on: date
) -> list[Reason]:
    """Return warnings if a person is too young to stand, or has reached the limit of successive mandates."""
    reasons: list[Reason] = []
    person = session.get(Party, person_id) if statutes.standing_age and person_id else None
    if person and person.born_on and add_months(person.born_on, 12 * statutes.standing_age) > held_on:
        reasons.append((_TOO_YOUNG, {"age": statutes.standing_age}))
    limit = statutes.max_successive_mandates
    if limit is not None and person_id is not None:
        mandate_count = successive_mandates(session, body_id, person_id, held_on)
        if mandate_count >= limit:
            reasons.append((_TOO_MANY_MANDATES, {"held": mandate_count, "limit": limit}))
    return reasons


def _check_seat_limits(
    statutes: Statutes, organisation_id: int, other_ids: Sequence[int | None], groups: Mapping[int, int]
) -> list[Reason]:
    """Return warnings if an organisation, or its group, could get more seats than the statutes allow.

    Args:
        other_ids: The organisation of every seat that stays taken and of every other candidate.
        groups: The head of the group, by organisation id.
    """
    reasons: list[Reason] = []
    limit = statutes.seats_per_organisation
    if limit is not None and other_ids.count(organisation_id) >= limit:
        reasons.append((_SEATS_PER_ORGANISATION, {"limit": limit}))
    group_id = groups.get(organisation_id, organisation_id)
    group_seats = sum(groups.get(other_id, other_id) == group_id for other_id in other_ids if other_id is not None)
    if statutes.seats_per_group is not None and group_seats >= statutes.seats_per_group:
        reasons.append((_SEATS_PER_GROUP, {"limit": statutes.seats_per_group}))
    return reasons


def is_outgoing(mandate: Mandate, day: date) -> bool:
    """Assemblies do not fall on the same day each year: who is elected again ends such a mandate at this one."""
    end, is_running = mandate.planned_end_on, mandate.ended_on is None and mandate.starts_on < day
    return is_running and end is not None and day < end <= add_months(day, _OUTGOING_MONTHS)


def seated_already(session: Session, meeting: Meeting, election: Election) -> dict[int | None, Reason]:
    """By person, the mandate that keeps an election from giving another (CA-1), and what to do about it."""
    day = meeting.held_on
    return {
        each.person_id: (_SITS if each.starts_on < day else _BEGINS, {"date": short_date(each.starts_on)})
        for each in mandates_of_body(session, election.body_id)
        if not is_outgoing(each, day)
        and overlap((each.starts_on, last_day(each.planned_end_on, each.ended_on)), (day, election.mandate_ends_on))
    }


_SITS = N_("already sits since {date}: first end that mandate under “Bodies”")
_BEGINS = N_("already has a mandate from {date}: first correct its dates or remove it under “Bodies”")
_LATE = N_("candidacy received after {date}")
_NOT_A_MEMBER = N_("not a member")
_TOO_RECENT = N_("member since {since}, may stand from {day} on: {months} months are needed{article}")
_SENIORITY_UNKNOWN = N_("nobody knows since when a member: {months} months are needed to stand{article}")
_TOO_YOUNG = N_("not yet {age} years old")
_UNPAID = N_("dues not paid")
_TOO_MANY_MANDATES = N_("{held} mandates in succession, {limit} at most")
_SEATS_PER_ORGANISATION = N_("seats of the same organisation: {limit} at most")
_SEATS_PER_GROUP = N_("seats of the same group of companies: {limit} at most")


# What no payment and no withdrawal of another candidate can mend before the vote.
_BARRING = frozenset((_LATE, _NOT_A_MEMBER, _TOO_RECENT, _SENIORITY_UNKNOWN, _TOO_YOUNG, _TOO_MANY_MANDATES))


def barring(reasons: Iterable[Reason]) -> tuple[Reason, ...]:
    """Those of the warnings that refuse a candidacy where the statutes say so."""
    return tuple(each for each in reasons if each[0] in _BARRING)


def personal(reasons: Iterable[Reason]) -> tuple[Reason, ...]:
    """Those of the warnings that still mean something once the seats are given."""
    return tuple(each for each in reasons if each[0] not in (_SITS, _BEGINS, _SEATS_PER_ORGANISATION, _SEATS_PER_GROUP))


def _too_recent(since: date | None, months: int, article: str) -> Reason:
    values = {"months": months, "article": f" ({article})" if article else ""}
    if since is None:
        return _SENIORITY_UNKNOWN, values
    return _TOO_RECENT, {
        "since": short_date(since),
        "day": short_date(add_months(since, months)),
        **values,
    }


def joined_on(session: Session, party_ids: Iterable[int]) -> dict[int, date | None]:
    """Since when each party is a member; who is none is left out."""
    query = select(Membership.party_id, Membership.joined_on).where(
        Membership.party_id.in_(tuple(party_ids)), Membership.state == State.ACTIVE
    )
    return {row.party_id: row.joined_on for row in session.execute(query.order_by(Membership.id))}


def successive_mandates(session: Session, body_id: int, person_id: int, on: date) -> int:
    """How many mandates of a person in a body follow one another up to a day."""
    query = select(Mandate).where(Mandate.body_id == body_id, Mandate.person_id == person_id, Mandate.starts_on < on)
    count, start = 0, on
    for mandate in session.scalars(query.order_by(Mandate.starts_on.desc())):
        end = last_day(mandate.planned_end_on, mandate.ended_on)
        if end is not None and (start - end).days > _GAP_DAYS:
            break
        count, start = count + 1, mandate.starts_on
    return count


def taken_seats(session: Session, body_id: int, held_on: date) -> list[int | None]:
    """The organisations that keep a seat in the body after the meeting."""
    return [
        seat.organisation_id
        for seat in seats_of(session, body_id, held_on)
        if (end := last_day(seat.planned_end_on, seat.ended_on)) is None or end > held_on
    ]


def _groups(session: Session, party_ids: Iterable[int | None]) -> dict[int, int]:
    """The head of the group that each organisation belongs to, itself when it belongs to none."""
    wanted = tuple({party_id for party_id in party_ids if party_id is not None})
    query = select(Party.id, Party.parent_id).where(Party.id.in_(wanted))
    return {row.id: row.parent_id or row.id for row in session.execute(query)}


def announced(session: Session, meeting_id: int) -> tuple[ElectionAnnounced, ...]:
    """The elections to be held at a meeting, as its convocation tells them."""
    return tuple(
        ElectionAnnounced(
            title=election.title,
            seats=election.seats,
            candidates=tuple(
                f"{each.name} ({each.organisation})" if each.organisation else each.name
                for each in candidate_records(session, election.id)
                if each.withdrawn_at is None
            ),
        )
        for election in records_with(session, Election.meeting_id, meeting_id, Election.id)
        if not election.is_closed
    )
