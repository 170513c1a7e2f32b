"""Put a project before a committee: its meeting, its members, and the resolution to vote on."""

from __future__ import annotations

from collections.abc import Sequence
from datetime import date

from sqlalchemy import select

from secretariat.core.errors import UserError, ValidationError
from secretariat.core.i18n import N_, _
from secretariat.db.unit_of_work import WriteUnit
from secretariat.features.association.queries import load_association_detail
from secretariat.features.association.rules import MeetingKind
from secretariat.features.committees.models import Committee
from secretariat.features.committees.mutations import add_person_by_name
from secretariat.features.committees.new_mandates import build_mandate
from secretariat.features.committees.rows import CommitteePersonChoice
from secretariat.features.committees.rules import JOINABLE_KINDS, CommitteeKind
from secretariat.features.meetings.commands import SaveMeeting
from secretariat.features.meetings.models.meetings import Meeting, MeetingAgendaItem
from secretariat.features.meetings.models.voting import Recusal
from secretariat.features.meetings.queries.meetings import load_agenda_records, load_resolutions
from secretariat.features.meetings.queries.members_to_convene import load_meeting_mandates
from secretariat.features.meetings.rules.states import Ballot
from secretariat.features.meetings.rules.vote_enums import ResolutionState
from secretariat.features.meetings.service.agenda_items import insert_agenda_item
from secretariat.features.meetings.service.meetings import add_meeting
from secretariat.features.meetings.service_base import check_agenda_not_fixed, check_meeting_editable
from secretariat.features.meetings.voting.queries.resolutions import load_recusal_rows
from secretariat.features.meetings.voting.service.resolution_records import add_resolution
from secretariat.features.members.models import Party
from secretariat.features.projects.commands import ScheduleProjectReview
from secretariat.features.projects.models import Examination
from secretariat.features.projects.queries import load_open_committee_meetings
from secretariat.features.projects.resolutions import format_project_agenda_title
from secretariat.features.projects.rows import ProjectRow
from secretariat.features.projects.stages import ProjectStageError


def copy_recusals(unit: WriteUnit, source_id: int, target_id: int) -> None:
    """Give the resolution ``target_id`` the recusals of the resolution ``source_id``."""
    for recusal in load_recusal_rows(unit.session, source_id):
        unit.add(Recusal(resolution_id=target_id, party_id=recusal.party_id, reason=recusal.reason))


def seat_members(unit: WriteUnit, meeting: Meeting, members: Sequence[CommitteePersonChoice | str], on: date) -> None:
    """Give a seat on a meeting's committee to each person who has none; a name adds a person to the directory."""
    seated_ids = {seat.person_id for seat in load_meeting_mandates(unit.session, meeting)} if members else set()
    for member in members:
        if isinstance(member, str):
            person_id = add_person_by_name(unit, member).id
            organisation_id = None
        else:
            person_id = unit.get(Party, member.person_id).id
            organisation_id = member.organisation_id
        if person_id not in seated_ids:
            seated_ids.add(person_id)
            mandate = build_mandate(
                body_id=meeting.body_id, person_id=person_id, organisation_id=organisation_id, starts_on=on
            )
            unit.add(mandate)


def get_or_create_review_meeting(unit: WriteUnit, command: ScheduleProjectReview) -> Meeting:
    """Return the chosen meeting, or create one for the chosen committee or else for the labelling committee.

    Raises ``ProjectStageError`` if that committee cannot examine projects, and ``UserError`` if the meeting can no
    longer change or would duplicate another.
    """
    if command.meeting_id is not None:
        meeting = unit.get(Meeting, command.meeting_id)
        check_meeting_editable(meeting)
        _check_may_examine(unit.get(Committee, meeting.body_id))
        return meeting

    if command.body_id is not None:
        body = unit.get(Committee, command.body_id)
    else:
        name = _("Labelling committee")
        existing = unit.session.scalar(select(Committee).where(Committee.name == name))
        body = existing or unit.add(Committee(kind=CommitteeKind.COMMITTEE, name=name, is_by_admission=True))
    _check_may_examine(body)
    return _create_meeting(unit, body, command)


def _check_may_examine(body: Committee) -> None:
    if body.kind not in JOINABLE_KINDS:
        raise ProjectStageError(
            N_("Projects are examined by a commission or a committee: choose one of their meetings.")
        )


def _create_meeting(unit: WriteUnit, body: Committee, command: ScheduleProjectReview) -> Meeting:
    """Create a committee's meeting at its last venue or the head office, unless it already meets at that time."""
    for planned in load_open_committee_meetings(unit.session):
        is_same_day = planned.body_id == body.id and planned.held_on == command.held_on
        if is_same_day and unit.get(Meeting, planned.id).starts == command.starts:
            error = UserError(
                N_("“{title}” already meets at that time. Choose that meeting above, or another date."),
                title=planned.title,
            )
            raise ValidationError({"held_on": error})

    last = unit.session.scalar(select(Meeting).where(Meeting.body_id == body.id).order_by(Meeting.id.desc()).limit(1))
    venue = last or load_association_detail(unit.session)
    meeting_command = SaveMeeting(
        kind=MeetingKind.COMMISSION,
        held_on=command.held_on,
        starts=command.starts,
        room=last.room if last else "",
        street=venue.street,
        postcode=venue.postcode,
        city=venue.city,
    )
    return add_meeting(unit, meeting_command, title=body.name, body_id=body.id)


def add_examination(unit: WriteUnit, row: ProjectRow, meeting: Meeting) -> Examination:
    """Add an examination, reusing the agenda item and resolution that a reconvened meeting has."""
    about = f"project:{row.id}"
    item = next((item for item in load_agenda_records(unit.session, meeting.id) if item.about == about), None)
    if item is None:
        check_agenda_not_fixed(meeting)
        item = MeetingAgendaItem(title=format_project_agenda_title(row), ballot=Ballot.OPEN, about=about)
        insert_agenda_item(unit, meeting, item)

    votes = [vote for vote in load_resolutions(unit.session, meeting.id) if vote.agenda_item_id == item.id]
    pending = next((vote for vote in votes if vote.state is ResolutionState.PENDING), None)
    vote = pending or add_resolution(unit, meeting, item.id, item.title)
    examination = Examination(project_id=row.id, resolution_id=vote.id, text=vote.text)

    # Reuse the opinion drafted for a vote that never took place.
    last = row.opinions[-1] if row.opinions else None
    if last is not None and not last.figures:
        examination.opinion = last.opinion
        examination.reasons = last.reasons
        examination.advice = last.advice
    return unit.add(examination)
