"""Analyse an assembly's voters: their groups, recent admissions and proxies."""

from __future__ import annotations

from collections import defaultdict
from collections.abc import Collection, Mapping
from datetime import date, datetime, timedelta

from sqlalchemy import select
from sqlalchemy.orm import Session

from secretariat.features.meetings.models.meetings import Meeting
from secretariat.features.meetings.queries.live_meeting import load_live_meeting_detail
from secretariat.features.meetings.rows import LiveMeetingDetail
from secretariat.features.meetings.rules.presence import PresenceSnapshot, count_quorum
from secretariat.features.meetings.rules.proxies import ProxyStatus
from secretariat.features.members.models import Membership, Party
from secretariat.features.members.queries.season_members import load_members_on
from secretariat.features.related_members.models import RelatedMembersSettings
from secretariat.features.related_members.rows import RelatedVotersReport, ReportedProxyHolder, VoterGroupWeight
from secretariat.features.related_members.rules import (
    MemberRelationKind,
    RelatedMemberGroup,
    RelatedMembersLimits,
    find_controlled_voters,
    find_shared_facts,
    group_related_members,
    reaches_percent,
)
from secretariat.features.related_members.voter_facts import load_voter_facts

_VALID_PROXY_STATES = (ProxyStatus.COUNTS, ProxyStatus.EXPECTED, ProxyStatus.SUSPENDED)

_EXCESS_PROXY_STATES = (ProxyStatus.TO_REASSIGN, ProxyStatus.UNUSED)


def find_report_settings(session: Session) -> RelatedMembersSettings | None:
    """Return the record of the thresholds, or None while the association has the defaults."""
    return session.scalars(select(RelatedMembersSettings).order_by(RelatedMembersSettings.id)).first()


def load_report_limits(session: Session) -> RelatedMembersLimits:
    """Load the association's thresholds for the related members report, or the defaults."""
    row = find_report_settings(session)
    if row is None:
        return RelatedMembersLimits()
    return RelatedMembersLimits(
        group_percent=row.group_percent,
        newcomers_percent=row.newcomers_percent,
        days=row.days,
        sponsored=row.sponsored,
        proxies=row.proxies,
    )


def load_related_voters(session: Session, meeting: Meeting, now: datetime, today: date) -> RelatedVotersReport:
    """Analyse an assembly's voters for related groups, recent admissions and concentrated proxies.

    For a closed assembly, the attendance at its closing is used.
    """
    detail = load_live_meeting_detail(session, meeting, now=now, today=today)
    thresholds = load_report_limits(session)
    presence = detail.snapshot()
    is_in_room = detail.opened_at is not None
    voters = presence.electors
    holder_by_voter = _map_voters_to_holders(presence, is_in_room=is_in_room)
    votes = sum(voters[voter_id].votes for voter_id in holder_by_voter)

    parties = {party.id: party for party in session.scalars(select(Party))}
    facts = load_voter_facts(session, parties, voters, min(today, meeting.held_on))
    groups, weak = group_related_members(find_shared_facts(facts))

    weights = [
        _weigh_group(
            group, detail, presence, holder_by_voter, total_votes=votes, limit_percent=thresholds.group_percent
        )
        for group in groups
    ]
    # Once the meeting is open, the groups that reach no threshold are only counted.
    reported = [weight for weight in weights if not is_in_room or weight.is_over_limit or weight.makes_quorum]

    since = meeting.held_on - timedelta(days=thresholds.days)
    newcomers = _load_recent_admissions(session, voters, since, meeting.held_on)
    sponsors = find_shared_facts(
        fact for fact in facts if fact.kind is MemberRelationKind.SPONSOR and fact.party_id in newcomers
    )

    return RelatedVotersReport(
        title=meeting.title,
        held_on=meeting.held_on,
        today=today,
        statutes=detail.statutes,
        limits=thresholds,
        names={id_: party.name for id_, party in parties.items()},
        is_in_room=is_in_room,
        voters=len(voters),
        votes=votes,
        groups=tuple(sorted(reported, key=lambda weight: -weight.votes)),
        smaller_groups=len(weights) - len(reported),
        weak_links=tuple(link for link in weak if link.kind is not MemberRelationKind.SPONSOR),
        newcomers=newcomers,
        is_surge=reaches_percent(len(newcomers), len(voters), thresholds.newcomers_percent),
        sponsors=tuple(link for link in sponsors if len(link.party_ids) >= thresholds.sponsored),
        holders=_find_proxy_holders(presence, thresholds.proxies),
    )


def _weigh_group(
    group: RelatedMemberGroup,
    detail: LiveMeetingDetail,
    presence: PresenceSnapshot,
    holder_by_voter: Mapping[int, int],
    *,
    total_votes: int,
    limit_percent: int,
) -> VoterGroupWeight:
    """Count the votes and proxies that a group's members cast, and compare them with the limit and the quorum."""
    controlled_ids = find_controlled_voters(group.party_ids, holder_by_voter)
    group_votes = sum(presence.electors[voter_id].votes for voter_id in controlled_ids)
    is_in_room = detail.opened_at is not None
    return VoterGroupWeight(
        group=group,
        proxies=sum(holder_by_voter[voter_id] != voter_id for voter_id in controlled_ids),
        votes=group_votes,
        is_over_limit=reaches_percent(group_votes, total_votes, limit_percent),
        makes_quorum=is_in_room and _is_needed_for_quorum(detail, presence, controlled_ids),
    )


def _map_voters_to_holders(presence: PresenceSnapshot, *, is_in_room: bool) -> dict[int, int]:
    """Map each voter who takes part to who casts the votes. Before the meeting opens, everybody is expected."""
    if is_in_room:
        return {voter_id: voter_id for voter_id in presence.present} | dict(presence.represented)

    holder_by_voter = {voter_id: voter_id for voter_id in presence.electors}
    for proxy in presence.evaluated_proxies:
        if proxy.standing in _VALID_PROXY_STATES and proxy.holder_id and proxy.giver_id in presence.electors:
            holder_by_voter[proxy.giver_id] = proxy.holder_id
    return holder_by_voter


def _is_needed_for_quorum(detail: LiveMeetingDetail, presence: PresenceSnapshot, voter_ids: Collection[int]) -> bool:
    """Return whether the quorum is reached, but would not be without some voters."""
    roll = detail.with_roll_at(presence.at)
    votes = {elector.party_id: elector.votes for elector in roll.electors if elector.party_id in voter_ids}
    weight = count_quorum(roll.figures, votes, {**presence.present, **presence.guests}, presence.represented).counted
    quorum = presence.quorum
    return quorum.threshold is not None and quorum.counted - weight < quorum.threshold <= quorum.counted


def _find_proxy_holders(presence: PresenceSnapshot, threshold: int) -> tuple[ReportedProxyHolder, ...]:
    """Return who holds at least ``threshold`` proxies or more than the statutes allow, the most proxies first."""
    proxies_by_holder = defaultdict(list)
    for proxy in presence.evaluated_proxies:
        if proxy.holder_id is not None and proxy.standing in (*_VALID_PROXY_STATES, *_EXCESS_PROXY_STATES):
            proxies_by_holder[proxy.holder_id].append(proxy)

    holders = []
    for holder_id, proxies in proxies_by_holder.items():
        excess_count = sum(proxy.standing in _EXCESS_PROXY_STATES for proxy in proxies)
        if len(proxies) >= threshold or excess_count:
            givers = tuple(proxy.giver_id for proxy in proxies)
            holders.append(ReportedProxyHolder(party_id=holder_id, givers=givers, beyond=excess_count))
    return tuple(sorted(holders, key=lambda holder: -len(holder.givers)))


def _load_recent_admissions(session: Session, voters: Collection[int], since: date, held_on: date) -> dict[int, date]:
    """Load the date of admission of each voter admitted on or after ``since``, by party id, earliest first.

    Only the membership held on ``held_on`` counts. Without a date of admission, its date of joining is used.
    """
    membership_ids = {member.membership_id for member in load_members_on(session, held_on, list(voters)).values()}
    query = select(Membership.id, Membership.party_id, Membership.admitted_on, Membership.joined_on)

    admissions = {}
    for membership in session.execute(query):
        admitted_on = membership.admitted_on or membership.joined_on
        if membership.id in membership_ids and admitted_on is not None and admitted_on >= since:
            admissions[membership.party_id] = admitted_on

    return {party_id: admissions[party_id] for party_id in sorted(admissions, key=admissions.__getitem__)}
