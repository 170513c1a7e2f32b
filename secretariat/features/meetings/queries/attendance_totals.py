"""Load what is needed to enter and check the totals of a signed attendance sheet."""

from __future__ import annotations

from datetime import date

from sqlalchemy.orm import Session

from secretariat.core.i18n import N_
from secretariat.features.association.rules import ASSEMBLIES, MajorityBase, QuorumBase, Statutes
from secretariat.features.meetings.models.meetings import Attendance, Meeting
from secretariat.features.meetings.queries.applicable_statutes import list_vote_statutes
from secretariat.features.meetings.queries.attendance_list import load_attendance_list
from secretariat.features.meetings.queries.electoral_roll import load_roll_detail
from secretariat.features.meetings.queries.meeting_detail import load_meeting_detail
from secretariat.features.meetings.queries.meetings import (
    load_attendance_records,
    load_meeting_statutes,
    load_resolutions,
)
from secretariat.features.meetings.queries.online_voters import has_online_votes
from secretariat.features.meetings.rows import TotalsFormData
from secretariat.features.meetings.rules.attendance_totals import TotalsRequirements
from secretariat.features.meetings.rules.states import ATTENDING_OR_REPRESENTED, MeetingState


def load_totals_form(session: Session, meeting: Meeting, today: date) -> TotalsFormData:
    """Load the initial values of the form of totals, and what decides which fields it shows."""
    opening = load_attendance_list(session, meeting, today).at_vote(None)
    return TotalsFormData(
        saved=meeting.totals,
        ticked_count=len(opening.all_present),
        shows_remote=load_meeting_detail(session, meeting, today).shows_remote,
        required=load_totals_requirements(session, meeting, today),
    )


def load_totals_requirements(session: Session, meeting: Meeting, today: date) -> TotalsRequirements:
    """Load what the roll, and the rules of the opening and of every vote, require of a meeting's totals."""
    statutes = load_meeting_statutes(session, meeting)
    roll = load_roll_detail(session, meeting, statutes, today)
    votes = sorted((entry.votes for entry in roll.entries if entry.may_vote), reverse=True)

    all_rules = [statutes, *list_vote_statutes(session, meeting)]
    quorums = [rules for rules in all_rules if rules.sets_quorum]
    vote_quorums = [rules for rules in quorums if rules.quorum_base is QuorumBase.VOTES]
    has_quorum_of_present_votes = any(not rules.quorum_counts_represented for rules in vote_quorums)
    has_quorum_of_present = any(not rules.quorum_counts_represented for rules in quorums)
    bases = {rules.majority_base for rules in all_rules}
    bases.update(resolution.base for resolution in load_resolutions(session, meeting.id))

    is_everybody_capped = statutes.president_is_capped and statutes.proxies_members_only
    return TotalsRequirements(
        obstacle=_find_obstacle(session, meeting, statutes, today),
        roll_members=len(votes) + len(roll.non_voter_ids),
        roll_votes=tuple(votes),
        needs_members=bool(quorums) or MajorityBase.ROLL in bases,
        needs_member_votes=bool(vote_quorums) or MajorityBase.ROLL in bases,
        needs_proxy_votes=has_quorum_of_present_votes or MajorityBase.PRESENT in bases,
        counts_present_apart=has_quorum_of_present or MajorityBase.PRESENT in bases or not statutes.proxies_allowed,
        allows_proxies=statutes.proxies_allowed,
        max_proxies=statutes.max_proxies if is_everybody_capped else None,
    )


def _find_obstacle(session: Session, meeting: Meeting, statutes: Statutes, today: date) -> str:
    """Return why the meeting cannot have totals, as an untranslated message, or "" if it can."""
    if meeting.kind not in ASSEMBLIES:
        return N_("Only a general assembly can have totals. Tick the names of those present.")
    if meeting.held_on > today or meeting.state is MeetingState.CANCELLED:
        return N_("This assembly has not taken place. Check its date.")
    if statutes.votes_by_college:
        return N_("Votes are counted by college. Tick the names of those present.")
    if has_online_votes(session, meeting.id):
        return N_("Some members voted online or by post. Tick the names, so that nobody is counted twice.")
    return ""


def load_ticked_members(session: Session, meeting: Meeting, today: date) -> list[Attendance]:
    """Load the members marked as present or represented. Guests and apologies may stand beside totals."""
    records = load_attendance_records(session, meeting.id)
    rows = [row for row in records if row.party_id and row.presence in ATTENDING_OR_REPRESENTED]
    if not rows:
        return []

    roll = load_roll_detail(session, meeting, load_meeting_statutes(session, meeting), today)
    member_ids = {entry.party_id for entry in roll.entries}
    return [row for row in rows if row.party_id in member_ids]
