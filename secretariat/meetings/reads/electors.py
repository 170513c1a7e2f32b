"""The electoral roll from the tables: who is a member on a day, who represents whom, what bars a vote."""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from dataclasses import replace
from datetime import date
from typing import Any

from sqlalchemy import select
from sqlalchemy.orm import Session

from secretariat.association.rules import ASSEMBLIES, Statutes
from secretariat.base.dates import add_months
from secretariat.base.i18n import N_
from secretariat.dues.reads import standings
from secretariat.dues.rules import StandingResult
from secretariat.meetings import reads
from secretariat.meetings.reads.convened import stays_until
from secretariat.meetings.reads.ruling import list_vote_statutes
from secretariat.meetings.reads.seats import seats_at
from secretariat.meetings.records import Attendance, Meeting, RollLine
from secretariat.meetings.rows import RollSheet
from secretariat.meetings.rules import Presence, Reason, RollEntry, Voter, electoral_roll, quorum_figures, reference_day
from secretariat.members.reads.readers import contacts, name_of
from secretariat.members.records import Category, College, Membership, MembershipState, Party, PartyMerge
from secretariat.members.rules import PartyKind, Role, State


def roll_sheet(session: Session, meeting: Meeting, statutes: Statutes, today: date) -> RollSheet:
    """The frozen roll, or the forecast of this moment; of a board, those who sit on the day of the meeting."""
    reference_on = reference_day(
        statutes, held_on=meeting.held_on, convened_on=meeting.convened_on, fixed_on=meeting.roll_on, today=today
    )
    frozen = reads.roll_record(session, meeting.id)
    if frozen is None and meeting.kind not in ASSEMBLIES:
        reference_on = meeting.held_on
        entries = _seats(session, meeting)
    elif frozen is None:
        found = voters(session, reference_on, statutes.requires_up_to_date, held_on=meeting.held_on)
        entries = _entries(session, meeting, found, reference_on, statutes)
    else:
        reference_on = frozen.reference_on
        entries = frozen_entries(session, frozen.id)
    quorums = [quorum_figures(entries, statutes)]
    if meeting.quorum_counts_voters_only:
        quorums = [replace(quorums[0], non_voter_ids=frozenset())]
    elif quorums[0].without_vote_count:
        quorums += [quorum_figures(entries, rules) for rules in list_vote_statutes(session, meeting)]
    return RollSheet(
        meeting_id=meeting.id,
        reference_on=reference_on,
        frozen_at=None if frozen is None else frozen.frozen_at,
        entries=entries,
        quorum=quorums[0],
        non_voter_ids=frozenset(party_id for quorum in quorums for party_id in quorum.non_voter_ids),
        non_voting_giver_ids=frozenset(
            party_id for quorum in quorums if quorum.counts_represented for party_id in quorum.non_voter_ids
        ),
    )


def newcomers(session: Session, meeting: Meeting, statutes: Statutes, today: date) -> tuple[RollEntry, ...]:
    """The members of today whom the frozen roll of an assembly lacks, judged like the others on its reference day."""
    frozen = reads.roll_record(session, meeting.id)
    if frozen is None or meeting.kind not in ASSEMBLIES:
        return ()
    known = set(session.scalars(select(RollLine.party_id).where(RollLine.roll_id == frozen.id)))
    found = {
        voter.party_id: voter
        for day in (today, frozen.reference_on)
        for voter in voters(session, day, statutes.requires_up_to_date, held_on=meeting.held_on)
        if voter.party_id not in known
    }
    return _entries(session, meeting, list(found.values()), frozen.reference_on, statutes)


def _entries(
    session: Session, meeting: Meeting, found: Sequence[Voter], reference_on: date, statutes: Statutes
) -> tuple[RollEntry, ...]:
    if statutes.one_vote_each:
        found = [each if each.votes <= 1 else replace(each, votes=1) for each in found]
    return electoral_roll(
        found,
        reference_on=reference_on,
        requires_up_to_date=statutes.requires_up_to_date,
        seniority_months=statutes.voting_seniority_months,
        admissions_by_board=statutes.admissions_by_board,
        organisations_vote=statutes.organisations_vote,
        attended=_attended(session, meeting.held_on) if statutes.requires_attendance else None,
    )


def _attended(session: Session, held_on: date) -> frozenset[int] | None:
    """Who came to an assembly in the year before a day; None where the file knows of no such attendance at all."""
    query = select(Attendance.party_id).join(Meeting, Meeting.id == Attendance.meeting_id)
    query = query.where(
        Meeting.kind.in_(ASSEMBLIES),
        Meeting.held_on >= add_months(held_on, -12),
        Meeting.held_on < held_on,
        Attendance.presence.in_((Presence.PRESENT, Presence.REMOTE)),
    )
    kept = select(PartyMerge.kept_id).where(PartyMerge.absorbed_id.in_(query))
    return frozenset(filter(None, session.scalars(query.union(kept)))) or None


def frozen_entries(session: Session, roll_id: int) -> tuple[RollEntry, ...]:
    """The lines of a frozen roll, in the order of names."""
    # Plain columns: it is read at each moment of a sitting.
    query = select(
        RollLine.membership_id,
        RollLine.party_id,
        RollLine.number,
        RollLine.name,
        RollLine.sort_key,
        RollLine.representative,
        RollLine.college,
        RollLine.votes,
        RollLine.may_vote,
        RollLine.reasons,
    ).where(RollLine.roll_id == roll_id)
    lines = sorted(session.execute(query), key=lambda line: (line.sort_key, line.number))
    return tuple(
        RollEntry(
            membership_id=membership_id or 0,
            party_id=party_id,
            number=number,
            name=name,
            sort_key=sort_key,
            representative=representative,
            college=college,
            votes=votes,
            may_vote=may_vote,
            reasons=tuple((message, values) for message, values in reasons),
        )
        for membership_id, party_id, number, name, sort_key, representative, college, votes, may_vote, reasons in lines
    )


def voters(session: Session, on: date, asks_dues: bool, *, held_on: date) -> list[Voter]:
    """The members of the assembly as they are on a day, with what they owe when the statutes ask for it.

    Who has left by the day of the meeting is not among them.
    """
    # Plain columns: an assembly of ten thousand members is read each time its roll is forecast.
    query = (
        select(
            Membership.id,
            Membership.party_id,
            Membership.number,
            Membership.state,
            Membership.state_since,
            Membership.joined_on,
            Party.name,
            Party.sort_key,
            Category.name,
            Category.is_voting,
            Category.votes,
            College.name,
            Membership.admitted_on,
            Membership.admitted_by,
            Party.kind,
        )
        .join(Party, Party.id == Membership.party_id)
        .join(Category, Category.id == Membership.category_id)
        .outerjoin(College, College.id == Membership.college_id)
        .where(stays_until(max(on, held_on)))
    )
    earlier = _earlier_states(session, on)
    found = standings(session, on) if asks_dues else {}
    people = contacts(session, on)
    rows: list[Voter] = []
    for (
        membership_id,
        party_id,
        number,
        present_state,
        state_since,
        joined_on,
        name,
        sort_key,
        category,
        is_voting,
        votes,
        college,
        admitted_on,
        admitted_by,
        kind,
    ) in session.execute(query):
        is_later = state_since is not None and state_since > on
        state = earlier.get(membership_id, present_state) if is_later else present_state
        if state not in (State.ACTIVE, State.SUSPENDED):
            continue
        rows.append(
            Voter(
                membership_id=membership_id,
                party_id=party_id,
                number=number,
                name=name,
                sort_key=sort_key,
                category=category,
                is_voting_category=is_voting,
                votes=votes,
                representative=name_of(people.get(party_id, ()), Role.REPRESENTATIVE),
                college=college or "",
                joined_on=joined_on,
                is_suspended=state is State.SUSPENDED,
                unpaid=_unpaid(found.get(party_id)),
                # Members of before the rule carry the organ that admitted them, often without a day.
                is_admission_decided=admitted_on <= on if admitted_on is not None else bool(admitted_by),
                is_organisation=kind is PartyKind.ORGANISATION,
            )
        )
    return rows


def joined_days(session: Session) -> dict[int, date]:
    """Since when each party is a member, those of the present periods."""
    query = select(Membership.party_id, Membership.joined_on).where(Membership.joined_on.is_not(None))
    return {row.party_id: row.joined_on for row in session.execute(query.order_by(Membership.id))}


def college_weights(session: Session) -> dict[str, str]:
    """The exact share of each college that has one, by its name (« 3/5 »; AG-28)."""
    query = select(College.name, College.weight).where(College.weight != "").order_by(College.position, College.id)
    return {row.name: row.weight for row in session.execute(query)}


def _earlier_states(session: Session, on: date) -> dict[int, State]:
    """The state that each membership had on a day, for those whose present one began later."""
    query = (
        select(MembershipState.membership_id, MembershipState.state)
        .join(Membership, Membership.id == MembershipState.membership_id)
        .where(Membership.state_since > on, MembershipState.since <= on)
        .order_by(MembershipState.since, MembershipState.id)
    )
    return {row[0]: row[1] for row in session.execute(query)}


def _unpaid(standing: StandingResult | None) -> Reason | None:
    """Why dues stand in the way, in plain values that a frozen roll can keep."""
    if standing is None or standing.is_up_to_date:
        return None
    message, values = standing.reason
    if all(isinstance(value, str) for value in values.values()):
        return message, dict(values)
    return N_("{year} dues partly paid"), {"year": str(standing.year)}


def _seats(session: Session, meeting: Meeting) -> tuple[RollEntry, ...]:
    return tuple(
        RollEntry(
            membership_id=0,
            party_id=seat.person_id,
            number="",
            name=seat.person,
            sort_key=seat.sort_key,
            representative=seat.organisation,
            college=seat.title,
            votes=1,
            may_vote=True,
        )
        for seat in seats_at(session, meeting)
    )


def plain_reasons(reasons: Sequence[tuple[str, Mapping[str, Any]]]) -> list[list[Any]]:
    """Reasons as a frozen roll keeps them."""
    return [[message, dict(values)] for message, values in reasons]
