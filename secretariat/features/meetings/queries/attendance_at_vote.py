"""Load the voters, proxies and quorum of one vote from the attendance list."""

from __future__ import annotations

from dataclasses import replace

from sqlalchemy import select
from sqlalchemy.orm import Session

from secretariat.features.association.rules import PARAMETERS, MeetingKind, StatuteRuleGroup, Statutes
from secretariat.features.meetings.models.meetings import Meeting
from secretariat.features.meetings.models.voting import Election, Recusal, Resolution
from secretariat.features.meetings.queries.applicable_statutes import load_statutes_for_subject
from secretariat.features.meetings.queries.attendance_list import load_attendance_list
from secretariat.features.meetings.queries.electoral_roll import load_roll_detail
from secretariat.features.meetings.queries.meetings import load_meeting_statutes
from secretariat.features.meetings.queries.online_voters import load_online_voters
from secretariat.features.meetings.rules.online_voter import select_quorum_voters
from secretariat.features.meetings.rules.presence import PresenceSnapshot
from secretariat.features.meetings.rules.quorum import compute_quorum_figures
from secretariat.features.meetings.rules.vote_keys import split_vote_key

_QUORUM_RULE_NAMES = tuple(parameter.name for parameter in PARAMETERS if parameter.group is StatuteRuleGroup.QUORUM)


def load_attendance_at_vote(
    session: Session, meeting: Meeting, key: str | None, *, number: int = 1
) -> PresenceSnapshot:
    """Load who attends or is represented at a vote, with the quorum that it requires (AG-22). None is the opening.

    ``number`` is the round of an election, whose online voters may count in its quorum.
    """
    if key is None:
        return load_attendance_list(session, meeting, meeting.held_on).at_vote(None)

    resolution_id, election_id = split_vote_key(key)
    vote = session.get_one(Resolution, resolution_id) if resolution_id else session.get_one(Election, election_id)
    statutes = _load_vote_statutes(session, meeting, vote)
    roll = load_roll_detail(session, meeting, statutes, meeting.held_on)
    attendance = load_attendance_list(session, meeting, meeting.held_on, statutes=statutes, roll=roll)
    if attendance.totals is not None and vote.totals is not None:
        totals = replace(vote.totals, members=attendance.totals.members, member_votes=attendance.totals.member_votes)
        attendance = replace(attendance, totals=totals)

    online_ids = select_quorum_voters(load_online_voters(session, key, number), statutes)
    snapshot = attendance.at_vote(key, online_ids)
    recused_ids = _load_recused_from_quorum(session, meeting, vote)
    if not recused_ids:
        return snapshot

    remaining = compute_quorum_figures((entry for entry in roll.entries if entry.party_id not in recused_ids), statutes)
    without_recused = replace(
        attendance,
        electors={party_id: row for party_id, row in attendance.electors.items() if party_id not in recused_ids},
        figures=replace(roll.quorum, base=remaining.base, threshold=remaining.threshold),
        context=replace(attendance.context, voter_ids=set(attendance.context.voter_ids) - recused_ids),
    )
    return replace(snapshot, quorum=without_recused.at_vote(key, online_ids).quorum)


def _load_vote_statutes(session: Session, meeting: Meeting, vote: Resolution | Election) -> Statutes:
    """Load a meeting's rules, with the quorum that the part or the subject of a resolution requires."""
    statutes = load_meeting_statutes(session, meeting)
    if isinstance(vote, Election):
        return statutes

    own_rules = load_statutes_for_subject(session, meeting, vote.part, vote.subject)
    return replace(statutes, **{name: getattr(own_rules, name) for name in _QUORUM_RULE_NAMES})


def _load_recused_from_quorum(session: Session, meeting: Meeting, vote: Resolution | Election) -> frozenset[int]:
    """Load the members of a commission who withdrew from a vote: they leave its quorum's base and count (NET-35)."""
    if meeting.kind is not MeetingKind.COMMISSION or isinstance(vote, Election):
        return frozenset()

    # Whoever withdraws from one vote of an agenda item leaves the room for all of them.
    concerned = Resolution.agenda_item_id == vote.agenda_item_id if vote.agenda_item_id else Resolution.id == vote.id
    query = select(Recusal.party_id).join(Resolution, Resolution.id == Recusal.resolution_id).where(concerned)
    return frozenset(session.scalars(query))
