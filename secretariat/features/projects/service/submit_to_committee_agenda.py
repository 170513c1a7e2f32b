"""Submit projects to a committee, as agenda items and resolutions of an ordinary meeting."""

from __future__ import annotations

from datetime import date

from sqlalchemy import select

from secretariat.core.errors import UserError, ValidationError
from secretariat.core.i18n import N_, _
from secretariat.core.locale_formatting import format_date
from secretariat.db.unit_of_work import WriteUnit
from secretariat.features.association.base_service import BaseService, query_method
from secretariat.features.association.queries import load_association_detail
from secretariat.features.association.rules import MeetingKind
from secretariat.features.committees.models import Committee
from secretariat.features.committees.rules import JOINABLE_KINDS, CommitteeKind
from secretariat.features.meetings.commands import SaveMeeting
from secretariat.features.meetings.models import Meeting, MeetingAgendaItem
from secretariat.features.meetings.queries import load_agenda_records
from secretariat.features.meetings.rules import Ballot
from secretariat.features.meetings.service import add_meeting
from secretariat.features.meetings.service.agenda_and_documents import (
    check_agenda_not_fixed,
    insert_agenda_item,
    renumber_agenda_items,
)
from secretariat.features.meetings.service.base_and_state_checks import check_meeting_editable
from secretariat.features.meetings.voting.models import Recusal, Resolution
from secretariat.features.meetings.voting.queries import load_recusal_rows, load_resolutions
from secretariat.features.meetings.voting.rules.enums import ResolutionState
from secretariat.features.meetings.voting.service.resolution_setup import add_resolution, delete_votes
from secretariat.features.projects import text as projects_text
from secretariat.features.projects.commands import ScheduleProjectReview, WriteOpinion
from secretariat.features.projects.models import Examination
from secretariat.features.projects.queries import interest_conflicts_and_meetings, load_projects
from secretariat.features.projects.rows import OpinionRow, ProjectRow
from secretariat.features.projects.rules import format_label_number
from secretariat.features.projects.service.loading_and_resolution_sync import (
    ProjectStageError,
    check_project_undecided,
    format_project_agenda_title,
    lock_active_project,
    sync_project_resolution,
)


class ProjectCommitteeActions(BaseService):
    """Schedule projects, write their opinions and number their certificates."""

    open_meetings = query_method(interest_conflicts_and_meetings.load_open_committee_meetings)
    last_committee = query_method(interest_conflicts_and_meetings.find_last_committee_id)

    def schedule(self, command: ScheduleProjectReview) -> int:
        """Put a project and its resolution on an agenda, with recusals; return the meeting id.

        A new meeting without ``body_id`` belongs to the labelling committee, which is created if missing.
        """
        with self._store.write("") as unit:
            _project, row = lock_active_project(unit, command.project_id, N_("Project “{title}” put on the agenda"))
            check_project_undecided(row)
            if row.admitted_on is None:
                raise ProjectStageError(N_("Say first whether the file of “{title}” is admissible."), title=row.title)
            if row.current_opinion is not None and row.current_opinion.is_awaited:
                raise ProjectStageError(N_("“{title}” is on an agenda: take it off first."), title=row.title)
            meeting = _get_or_create_meeting(unit, command)
            if meeting.held_on > row.closes_on:
                error = UserError(
                    N_(
                        "The call closes on {date}, before this meeting: choose an earlier one, or correct the closing"
                        " day."
                    ),
                    date=format_date(row.closes_on),
                )
                raise ValidationError({"meeting_id" if command.meeting_id else "held_on": error})
            _add_examination(unit, row, meeting)
            sync_project_resolution(unit, row.id)
            return meeting.id

    def unschedule(self, project_id: int) -> None:
        """Take a project off its agenda; once voting has begun, its resolution stays as withdrawn."""
        with self._store.write("") as unit:
            _project, row = lock_active_project(unit, project_id, N_("Project “{title}” taken off the agenda"))
            current = _require_awaited_opinion(row)
            if current.state is not ResolutionState.PENDING:
                raise ProjectStageError(
                    N_("The committee has voted on “{title}”: put another opinion to it."), title=row.title
                )
            meeting, vote = unit.get(Meeting, current.meeting_id), unit.get(Resolution, current.resolution_id)
            check_meeting_editable(meeting)
            unvoted_states = (ResolutionState.PENDING, ResolutionState.WITHDRAWN)
            is_begun = any(
                resolution.state not in unvoted_states for resolution in load_resolutions(unit.session, meeting.id)
            )
            if is_begun or vote.agenda_item_id is None or meeting.first_meeting_id is not None:
                vote.state = ResolutionState.WITHDRAWN
                return
            item = unit.get(MeetingAgendaItem, vote.agenda_item_id)
            unit.delete(unit.get(Examination, current.id))
            delete_votes(unit, meeting.id, item.id)
            unit.delete(item)
            renumber_agenda_items(load_agenda_records(unit.session, meeting.id))

    def write_opinion(self, command: WriteOpinion) -> None:
        """Write the opinion to put to the vote, or a new one after a rejection.

        Until it is notified, an adopted opinion can get its missing reasons or advice; its verdict can be set only if
        the resolution leaves it unclear.
        """
        with self._store.write("") as unit:
            _project, row = lock_active_project(unit, command.project_id, N_("Opinion on “{title}” written"))
            current = (
                row.current_opinion
                if row.current_opinion is not None and row.current_opinion.is_voted
                else _require_awaited_opinion(row)
            )
            reasons, advice = command.reasons.strip(), command.advice.strip()
            examination = unit.load(Examination, current.id, command.version)
            if current.is_voted:
                _check_matches_vote(current, command)
                examination.text = current.voted_text
            else:
                meeting = unit.get(Meeting, current.meeting_id)
                check_meeting_editable(meeting)
                if current.state is ResolutionState.REJECTED:
                    examination = _add_examination(unit, row, meeting)
                    for recusal in load_recusal_rows(unit.session, current.resolution_id):
                        unit.add(
                            Recusal(
                                resolution_id=examination.resolution_id,
                                party_id=recusal.party_id,
                                reason=recusal.reason,
                            )
                        )
                text = projects_text.format_opinion_resolution(row, command.opinion, reasons, advice)
                examination.text = unit.get(Resolution, examination.resolution_id).text = text
            examination.opinion, examination.reasons, examination.advice = command.opinion, reasons, advice
            sync_project_resolution(unit, row.id)

    def issue_attestations(self, meeting_id: int) -> tuple[str, ...]:
        """Assign numbers to the certificates of the labels that a meeting awarded, in voting order.

        Returns the numbers, which are never reused, even after undo (NET-36). Raises ``ProjectStageError`` if there is
        none to issue.
        """
        with self._store.write("") as unit:
            unit.session.execute(select(Meeting.id).where(Meeting.id == meeting_id).with_for_update())
            projects = load_projects(unit.session)
            unnumbered = [project.label for project in projects if project.label and project.awaits_number(meeting_id)]
            if not unnumbered:
                raise ProjectStageError(N_("No project of this meeting waits for its attestation."))
            today, numbers = self._today(unit), []
            for opinion in sorted(unnumbered, key=lambda label: unit.get(Resolution, label.resolution_id).number):
                numbers.append(_assign_label_number(unit, opinion, today))
            if len(numbers) == 1:
                unit.label(N_("Attestation {number} issued"), number=numbers[0])
            else:
                unit.label(N_("Attestations {first} to {last} issued"), first=numbers[0], last=numbers[-1])
            return tuple(numbers)


def _assign_label_number(unit: WriteUnit, opinion: OpinionRow, today: date) -> str:
    examination, year = unit.get(Examination, opinion.id), opinion.given_on.year
    number = format_label_number(year, unit.take_number(f"label-{year}"))
    examination.number, examination.issued_on = number, today
    return number


def _require_awaited_opinion(row: ProjectRow) -> OpinionRow:
    current = row.current_opinion
    if current is None or not current.is_awaited:
        raise ProjectStageError(N_("“{title}” is on no agenda: choose its committee first."), title=row.title)
    if current.state is ResolutionState.OPEN:
        raise ProjectStageError(N_("The vote on “{title}” is open: proclaim its result first."), title=row.title)
    return current


def _check_matches_vote(adopted: OpinionRow, command: WriteOpinion) -> None:
    if adopted.is_given and adopted.is_written:
        raise ProjectStageError(N_("The opinion on “{title}” was notified: it no longer changes."), title=adopted.title)
    if adopted.is_given and command.opinion is not adopted.opinion:
        error = UserError(
            N_("The committee voted “{opinion}”: only another vote changes that."),
            opinion=_(adopted.opinion.label) if adopted.opinion else "",
        )
        raise ValidationError({"opinion": error})
    voted = projects_text.get_adopted_parts(adopted)
    if changed_keys := [key for key, text in voted.items() if getattr(command, key).split() != text.split()]:
        raise ValidationError(
            dict.fromkeys(changed_keys, UserError(N_("The committee voted this text: it no longer changes.")))
        )


def _get_or_create_meeting(unit: WriteUnit, command: ScheduleProjectReview) -> Meeting:
    """Return the chosen meeting, or create one at the committee's last venue or the head office."""
    if command.meeting_id is not None:
        meeting = unit.get(Meeting, command.meeting_id)
        check_meeting_editable(meeting)
        body = unit.get(Committee, meeting.body_id)
    elif command.body_id is not None:
        body = unit.get(Committee, command.body_id)
    else:
        name = _("Labelling committee")
        existing = unit.session.scalar(select(Committee).where(Committee.name == name))
        body = existing or unit.add(Committee(kind=CommitteeKind.COMMITTEE, name=name, is_by_admission=True))
    if body.kind not in JOINABLE_KINDS:
        raise ProjectStageError(
            N_("Projects are examined by a commission or a committee: choose one of their meetings.")
        )
    if command.meeting_id is not None:
        return meeting
    for planned in interest_conflicts_and_meetings.load_open_committee_meetings(unit.session):
        if (planned.body_id, planned.held_on) == (body.id, command.held_on) and (
            unit.get(Meeting, planned.id).starts == command.starts
        ):
            error = UserError(
                N_("“{title}” sits at that hour already: choose this meeting above, or another day."),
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


def _add_examination(unit: WriteUnit, row: ProjectRow, meeting: Meeting) -> Examination:
    """Add an examination, reusing the agenda item and resolution that a reconvened meeting has."""
    about = f"project:{row.id}"
    item = next(
        (agenda_item for agenda_item in load_agenda_records(unit.session, meeting.id) if agenda_item.about == about),
        None,
    )
    if item is None:
        check_agenda_not_fixed(meeting)
        item = MeetingAgendaItem(title=format_project_agenda_title(row), ballot=Ballot.OPEN, about=about)
        insert_agenda_item(unit, meeting, item)
    votes = (
        resolution for resolution in load_resolutions(unit.session, meeting.id) if resolution.agenda_item_id == item.id
    )
    vote = next((resolution for resolution in votes if resolution.state is ResolutionState.PENDING), None)
    vote = vote or add_resolution(unit, meeting, item.id, item.title)
    examination = Examination(project_id=row.id, resolution_id=vote.id, text=vote.text)
    # reuse the opinion drafted for a vote that never took place
    if row.opinions and not (last := row.opinions[-1]).figures:
        examination.opinion, examination.reasons, examination.advice = last.opinion, last.reasons, last.advice
    return unit.add(examination)
