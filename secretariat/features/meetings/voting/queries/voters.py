"""Load who may vote in one vote, with the rules that count it."""

from __future__ import annotations

from dataclasses import replace
from typing import NamedTuple

from sqlalchemy.orm import Session

from secretariat.core.name_comparison import is_same_name
from secretariat.features.meetings.models.meetings import Meeting
from secretariat.features.meetings.models.voting import Election, Resolution
from secretariat.features.meetings.queries.attendance_at_vote import load_attendance_at_vote
from secretariat.features.meetings.queries.meetings import load_meeting_statutes
from secretariat.features.meetings.queries.signatories import load_chair_name
from secretariat.features.meetings.queries.vote_order import get_vote_key
from secretariat.features.meetings.rules.vote_enums import VoteChannel
from secretariat.features.meetings.voting.queries.online_ballots import load_online_ballots
from secretariat.features.meetings.voting.queries.resolutions import load_recusal_rows
from secretariat.features.meetings.voting.rules.electorate import Electorate, build_electorate
from secretariat.features.meetings.voting.rules.for_against_majority import MajorityRule
from secretariat.features.meetings.voting.rules.imported_ballots import OnlineBallots
from secretariat.features.meetings.voting.rules.result_snapshots import QuorumSnapshot


class VoteVoters(NamedTuple):
    electorate: Electorate
    quorum: QuorumSnapshot
    online: OnlineBallots


def load_vote_voters(session: Session, meeting: Meeting, vote: Resolution | Election, number: int = 1) -> VoteVoters:
    """Load the voters of a resolution or of round ``number``: those attending or voting online, less the recused."""
    key = get_vote_key(vote)
    attendance = load_attendance_at_vote(session, meeting, key, number=number)
    online = load_online_ballots(session, key, number)

    recused_ids = [row.party_id for row in load_recusal_rows(session, vote.id)] if isinstance(vote, Resolution) else []
    channels = {party_id: voter.channel for party_id, voter in online.voters.items()}
    prevails = load_meeting_statutes(session, meeting).advance_vote_prevails
    electorate = build_electorate(attendance, recused_ids, channels, prevails)
    if recused_ids and isinstance(vote, Resolution):
        electorate = replace(electorate, recused_proxy_votes=vote.recused_proxy_votes)
    return VoteVoters(electorate, QuorumSnapshot.from_count(attendance.quorum), online)


def load_rule_for_voters(session: Session, meeting: Meeting, rule: MajorityRule, voters: Electorate) -> MajorityRule:
    """Return a majority rule without its casting vote if the chair is a voter who takes no part (CA-8)."""
    chair = load_chair_name(session, meeting) if rule.has_casting_vote and not voters.totals else ""
    if not chair:
        return rule

    channels = [
        voters.channels.get(party_id)
        for party_id, elector in voters.electors.items()
        if is_same_name(chair, elector.name) or is_same_name(chair, elector.person)
    ]
    takes_no_part = bool(channels) and set(channels) <= {None, VoteChannel.PROXY}
    return replace(rule, has_casting_vote=False) if takes_no_part else rule
