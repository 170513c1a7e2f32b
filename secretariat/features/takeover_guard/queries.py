"""Load the alerts about an assembly's voters and candidates. They are never stored (NET-64).

See docs/design/meetings.md#related-voters.
"""

from __future__ import annotations

from collections import Counter, defaultdict
from collections.abc import Collection, Iterator, Mapping, Sequence
from datetime import date, timedelta

from sqlalchemy import or_, select
from sqlalchemy.orm import Session

from secretariat.features.association.rules import ASSEMBLIES
from secretariat.features.meetings.models.meetings import Meeting
from secretariat.features.meetings.models.voting import Candidate, Election
from secretariat.features.meetings.queries.attendance_at_vote import load_attendance_at_vote
from secretariat.features.meetings.rules.presence import PresenceSnapshot
from secretariat.features.meetings.rules.proxies import MOOT_STATUSES
from secretariat.features.members.models import Contact, Membership, Party
from secretariat.features.members.queries.season_members import load_members_on
from secretariat.features.takeover_guard import text
from secretariat.features.takeover_guard.rules import (
    MIN_WATCHED_PROXIES,
    NEWCOMER_DAYS,
    group_related_members,
    is_large_share,
)
from secretariat.features.takeover_guard.voter_facts import load_voter_facts

_NamedGroups = Sequence[tuple[str, frozenset[int]]]


def load_assembly_alerts(session: Session, meeting_id: int, candidate_ids: Sequence[int | None] | None) -> list[str]:
    """Load the alerts about an assembly's voters and its stored candidates, or else only about ``candidate_ids``.

    A candidate is given by the id of her organisation, or else her own; None if she is in no record.
    """
    meeting = session.get(Meeting, meeting_id)
    if meeting is None or meeting.kind not in ASSEMBLIES:
        return []

    attendance = load_attendance_at_vote(session, meeting, None)
    elections = _load_candidate_ids(session, meeting_id) if candidate_ids is None else [candidate_ids]
    employer_ids = _load_employer_ids(session, meeting.held_on)
    candidates = [[{id_, *employer_ids[id_]} if id_ else set() for id_ in ids] for ids in elections]

    names: dict[object, str] = {row.id: row.name for row in session.execute(select(Party.id, Party.name))}
    party_ids = set(attendance.electors).union(*(ids for election in candidates for ids in election))
    related = group_related_members(load_voter_facts(session, party_ids, meeting.held_on))
    groups = [(text.format_group_name(group, names), group.party_ids) for group in related]

    alerts = [alert for election in candidates for alert in _iter_candidate_alerts(election, groups)]
    if candidate_ids is None:
        casters = _map_voters_to_casters(attendance)
        alerts += _iter_vote_alerts(attendance, casters, groups, names)
        newcomer_count = _count_newcomers(session, casters, meeting.held_on)
        if is_large_share(newcomer_count, len(casters)):
            alerts.append(text.format_newcomers(newcomer_count, len(casters)))
    return alerts


def _load_candidate_ids(session: Session, meeting_id: int) -> list[Sequence[int | None]]:
    """Load the candidates of each election."""
    ids_by_election = defaultdict(list)
    query = select(Candidate).join(Election).where(Election.meeting_id == meeting_id).order_by(Election.id)
    for candidate in session.scalars(query):
        ids_by_election[candidate.election_id].append(candidate.organisation_id or candidate.person_id)
    return list(ids_by_election.values())


def _load_employer_ids(session: Session, on: date) -> defaultdict[int, set[int]]:
    """Load the organisations of which each person is a contact on a date."""
    query = select(Contact.person_id, Contact.organisation_id).where(
        or_(Contact.since.is_(None), Contact.since <= on), or_(Contact.until.is_(None), Contact.until >= on)
    )
    employer_ids = defaultdict(set)
    for person_id, organisation_id in session.execute(query):
        employer_ids[person_id].add(organisation_id)
    return employer_ids


def _iter_candidate_alerts(candidates: Sequence[set[int]], groups: _NamedGroups) -> Iterator[str]:
    for name, group_ids in groups:
        count = sum(not group_ids.isdisjoint(party_ids) for party_ids in candidates)
        if count > 1:
            yield text.format_group_candidates(name, count, len(candidates))


def _map_voters_to_casters(attendance: PresenceSnapshot) -> dict[int, int]:
    """Map each voter who takes part to who casts the votes. Until somebody is ticked, everybody is expected."""
    if attendance.present:
        return {voter_id: voter_id for voter_id in attendance.present} | dict(attendance.represented)

    holder_ids = {
        proxy.giver_id: proxy.holder_id
        for proxy in attendance.evaluated_proxies
        if proxy.holder_id and proxy.standing not in MOOT_STATUSES
    }
    return {voter_id: holder_ids.get(voter_id, voter_id) for voter_id in attendance.electors}


def _iter_vote_alerts(
    attendance: PresenceSnapshot, casters: Mapping[int, int], groups: _NamedGroups, names: Mapping[object, str]
) -> Iterator[str]:
    """Yield the groups, then the other holders of several proxies, who cast a large share of the votes."""
    votes: Counter[int] = Counter()
    for voter_id, caster_id in casters.items():
        votes[caster_id] += attendance.electors[voter_id].votes
    total = votes.total()
    proxy_counts = Counter(caster_id for voter_id, caster_id in casters.items() if caster_id != voter_id)

    for name, party_ids in groups:
        group_votes = sum(votes[party_id] for party_id in party_ids)
        has_several_voters = sum(caster_id in party_ids for caster_id in casters.values()) > 1
        if has_several_voters and is_large_share(group_votes, total):
            yield text.format_group_votes(name, group_votes, total)

    grouped_ids = set[int]().union(*(party_ids for _name, party_ids in groups))
    for holder_id, count in proxy_counts.most_common():
        if holder_id not in grouped_ids and count >= MIN_WATCHED_PROXIES and is_large_share(votes[holder_id], total):
            yield text.format_holder_votes(names[holder_id], votes[holder_id], total)


def _count_newcomers(session: Session, voter_ids: Collection[int], held_on: date) -> int:
    """Count the voters admitted shortly before an assembly. Without a date of admission, that of joining counts."""
    since = held_on - timedelta(days=NEWCOMER_DAYS)
    membership_ids = {member.membership_id for member in load_members_on(session, held_on, list(voter_ids)).values()}
    rows = session.execute(select(Membership.id, Membership.admitted_on, Membership.joined_on))
    return sum(row.id in membership_ids and (row.admitted_on or row.joined_on or date.min) >= since for row in rows)
