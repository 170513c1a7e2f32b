"""Settle who stays and who leaves among the people whose term is due at an election that does not renew it."""

from __future__ import annotations

from sqlalchemy import select
from sqlalchemy.orm import Session

from secretariat.core.i18n import _, ngettext
from secretariat.core.locale_formatting import format_date, format_list
from secretariat.core.questions import ActionQuestion, chooses_alternative
from secretariat.features.association.rules import ASSEMBLIES
from secretariat.features.committees.models import Committee
from secretariat.features.committees.rules import CommitteeKind, expand_presidency
from secretariat.features.committees.terms import is_general_renewal
from secretariat.features.meetings.models.meetings import Meeting
from secretariat.features.meetings.models.voting import Election
from secretariat.features.meetings.rules.states import MeetingState
from secretariat.features.meetings.voting.queries.elections import load_candidates, load_leaving_ids, load_winner_ids
from secretariat.features.meetings.voting.queries.sitting_members import load_sitting_members
from secretariat.features.meetings.voting.rows import SittingMember
from secretariat.features.meetings.voting.rules.election_winners import keeps_seat
from secretariat.features.members.queries.merges import resolve_merged_party_id


def settle_unrenewed_terms(session: Session, meeting: Meeting, election: Election) -> None:
    """Ask about the due terms that nothing settles, and store the answer in ``leaving_ids`` or ``staying_ids``.

    Call it inside ``reapply_elections``, once the winners are known.
    """
    unsettled = load_unsettled_members(session, meeting, election)
    if not unsettled:
        return

    body = session.get_one(Committee, election.body_id)
    due_count = sum(member.is_due for member in load_sitting_members(session, body, meeting.held_on))
    is_renewal = is_general_renewal(len(load_winner_ids(session, election)), due_count)

    # A board that fills one office between two assemblies is not deciding about the others.
    must_ask = is_renewal or meeting.kind in ASSEMBLIES
    if not must_ask and body.kind is CommitteeKind.BUREAU:
        unsettled = [member for member in unsettled if not is_replaced(session, election, member)]

    person_ids = [member.person_id for member in unsettled]
    if must_ask and _ask_whether_leaving(meeting, body, unsettled, is_likely=is_renewal):
        election.leaving_ids = [*(election.leaving_ids or ()), *person_ids]
    else:
        election.staying_ids = [*(election.staying_ids or ()), *person_ids]


def load_unsettled_members(session: Session, meeting: Meeting, election: Election) -> list[SittingMember]:
    """Load those whose term is due, and whom no election of that day re-elects, keeps or lets go.

    Returns nobody if there is no winner, or while another election to that committee is still to be held that day.
    """
    named_ids = load_winner_ids(session, election)
    if not named_ids:
        return []

    for other in _load_elections_of_day(session, meeting):
        if other.body_id != election.body_id:
            continue
        if other is not election and not other.is_closed:
            return []
        named_ids.update(other.staying_ids or ())

    settled_ids = {resolve_merged_party_id(session, person_id) for person_id in named_ids}
    settled_ids |= load_departed_ids(session, meeting, election)
    members = load_sitting_members(session, session.get_one(Committee, election.body_id), meeting.held_on)
    return [member for member in members if member.is_due and member.person_id not in settled_ids]


def is_replaced(session: Session, election: Election, member: SittingMember) -> bool:
    """Return whether an election fills all the offices that a person held."""
    winners = filter(keeps_seat, load_candidates(session, election.id))
    filled = expand_presidency({office for winner in winners for office in winner.offices})
    return bool(member.offices) and filled.issuperset(member.offices)


def load_departed_ids(session: Session, meeting: Meeting, election: Election) -> set[int]:
    """Load the ids of the people who leave an election's committee, or the board, at any election of that day."""
    departed_ids = set()
    for other in _load_elections_of_day(session, meeting):
        if other.body_id == election.body_id or session.get_one(Committee, other.body_id).kind is CommitteeKind.BOARD:
            for person_id in load_leaving_ids(session, other):
                departed_ids.add(resolve_merged_party_id(session, person_id))
    return departed_ids


def _load_elections_of_day(session: Session, meeting: Meeting) -> list[Election]:
    query = select(Election).join(Meeting, Meeting.id == Election.meeting_id)
    return list(
        session.scalars(query.where(Meeting.held_on == meeting.held_on, Meeting.state != MeetingState.CANCELLED))
    )


def _ask_whether_leaving(meeting: Meeting, body: Committee, members: list[SittingMember], *, is_likely: bool) -> bool:
    count = len(members)
    leave = ngettext("End this mandate", "End these mandates", count)
    stay = _("Keep in office")

    question = ActionQuestion(
        title=ngettext("Does this person stay in office?", "Do these people stay in office?", count),
        text=ngettext(
            "{names}: the mandate in “{body}” is due for renewal, and the election of {date} does not renew it.",
            "{names}: the mandates in “{body}” are due for renewal, and the election of {date} does not renew them.",
            count,
            names=format_list([member.name for member in members]),
            body=body.name,
            date=format_date(meeting.held_on),
        ),
        proposed=leave if is_likely else stay,
        alternative=stay if is_likely else leave,
    )
    if chooses_alternative(question):
        return not is_likely
    return is_likely
