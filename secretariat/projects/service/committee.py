"""A project before its committee: an item and a resolution of an ordinary meeting, which votes as on any other."""

from __future__ import annotations

from datetime import date

from sqlalchemy import select

from secretariat.association.actions import Actions, reading
from secretariat.association.reads import association_sheet
from secretariat.association.rules import MeetingKind
from secretariat.base.errors import Invalid, Refusal
from secretariat.base.formats import date_text
from secretariat.base.i18n import N_, _
from secretariat.bodies.records import Body
from secretariat.bodies.rules import GROUPS, BodyKind
from secretariat.meetings.commands import SaveMeeting
from secretariat.meetings.reads import agenda_records
from secretariat.meetings.records import AgendaItem, Meeting
from secretariat.meetings.rules import Ballot
from secretariat.meetings.service import add_meeting
from secretariat.meetings.service.agenda import add_item, number_items, refuse_other_agenda
from secretariat.meetings.service.base import refuse_ended
from secretariat.meetings.voting.reads import recusal_rows, resolution_records
from secretariat.meetings.voting.records import Recusal, Resolution
from secretariat.meetings.voting.rules.words import ResolutionState
from secretariat.meetings.voting.service.resolutions import add_resolution, drop_votes
from secretariat.projects import phrases
from secretariat.projects.commands import Schedule, WriteOpinion
from secretariat.projects.reads import project_rows, ties
from secretariat.projects.records import Examination
from secretariat.projects.rows import OpinionRow, ProjectRow
from secretariat.projects.rules import label_number
from secretariat.projects.service.base import ProjectStep, follow_file, in_hand, item_title, refuse_decided
from secretariat.store.units import WriteUnit


class CommitteeActions(Actions):
    """Actions that tie a project to a meeting."""

    sittings = reading(ties.sittings)
    last_committee = reading(ties.last_committee)

    def schedule(self, command: Schedule) -> int:
        """Put a project on an agenda with its resolution; those tied to it step aside. The id of the meeting.

        Without a body, a new meeting is one of a labelling committee, which is made where there is none.
        """
        with self._store.write("") as unit:
            _project, row = in_hand(unit, command.project_id, N_("Project “{title}” put on the agenda"))
            refuse_decided(row)
            if row.admitted_on is None:
                raise ProjectStep(N_("Say first whether the file of “{title}” is admissible."), title=row.title)
            if row.current is not None and row.current.is_awaited:
                raise ProjectStep(N_("“{title}” is on an agenda: take it off first."), title=row.title)
            meeting = _meeting(unit, command)
            if meeting.held_on > row.closes_on:
                said = Refusal(
                    N_(
                        "The call closes on {date}, before this meeting: choose an earlier one, or correct the closing"
                        " day."
                    ),
                    date=date_text(row.closes_on),
                )
                raise Invalid({"meeting_id" if command.meeting_id else "held_on": said})
            _put(unit, row, meeting)
            follow_file(unit, row.id)
            return meeting.id

    def unschedule(self, project_id: int) -> None:
        """Take a project off its agenda; once the meeting has voted on anything its resolution stays, as withdrawn."""
        with self._store.write("") as unit:
            _project, row = in_hand(unit, project_id, N_("Project “{title}” taken off the agenda"))
            current = _awaited(row)
            if current.state is not ResolutionState.PENDING:
                raise ProjectStep(
                    N_("The committee has voted on “{title}”: put another opinion to it."), title=row.title
                )
            meeting, vote = unit.get(Meeting, current.meeting_id), unit.get(Resolution, current.resolution_id)
            refuse_ended(meeting)
            still = (ResolutionState.PENDING, ResolutionState.WITHDRAWN)
            is_begun = any(each.state not in still for each in resolution_records(unit.session, meeting.id))
            if is_begun or vote.agenda_item_id is None or meeting.first_meeting_id is not None:
                vote.state = ResolutionState.WITHDRAWN
                return
            item = unit.get(AgendaItem, vote.agenda_item_id)
            unit.delete(unit.get(Examination, current.id))
            drop_votes(unit, meeting.id, item.id)
            unit.delete(item)
            number_items(agenda_records(unit.session, meeting.id))

    def write_opinion(self, command: WriteOpinion) -> None:
        """Write the opinion that is put to the vote, or another after one that was rejected.

        One that was adopted gets the reasons or the advice that it lacks, until it is notified; which opinion it was is
        said here only where its resolution does not tell.
        """
        with self._store.write("") as unit:
            _project, row = in_hand(unit, command.project_id, N_("Opinion on “{title}” written"))
            current = row.current if row.current is not None and row.current.is_voted else _awaited(row)
            reasons, advice = command.reasons.strip(), command.advice.strip()
            put = unit.load(Examination, current.id, command.version)
            if current.is_voted:
                _refuse_other(current, command)
                put.text = current.voted_text
            else:
                meeting = unit.get(Meeting, current.meeting_id)
                refuse_ended(meeting)
                if current.state is ResolutionState.REJECTED:
                    put = _put(unit, row, meeting)
                    for each in recusal_rows(unit.session, current.resolution_id):
                        unit.add(Recusal(resolution_id=put.resolution_id, party_id=each.party_id, reason=each.reason))
                text = phrases.resolution_text(row, command.opinion, reasons, advice)
                put.text = unit.get(Resolution, put.resolution_id).text = text
            put.opinion, put.reasons, put.advice = command.opinion, reasons, advice
            follow_file(unit, row.id)

    def issue(self, meeting_id: int) -> tuple[str, ...]:
        """Number the attestations of the projects that a meeting labelled, in the order of its votes; the numbers.

        None is used again, not even once this is undone (NET-36). Raises ``ProjectStep`` when there is none to give.
        """
        with self._store.write("") as unit:
            unit.session.execute(select(Meeting.id).where(Meeting.id == meeting_id).with_for_update())
            every = project_rows(unit.session)
            waiting = [each.label for each in every if each.label and each.awaits_number(meeting_id)]
            if not waiting:
                raise ProjectStep(N_("No project of this meeting waits for its attestation."))
            today, numbers = self._today(unit), []
            for each in sorted(waiting, key=lambda each: unit.get(Resolution, each.resolution_id).number):
                numbers.append(_attest(unit, each, today))
            if len(numbers) == 1:
                unit.label(N_("Attestation {number} issued"), number=numbers[0])
            else:
                unit.label(N_("Attestations {first} to {last} issued"), first=numbers[0], last=numbers[-1])
            return tuple(numbers)


def _attest(unit: WriteUnit, opinion: OpinionRow, today: date) -> str:
    put, year = unit.get(Examination, opinion.id), opinion.given_on.year
    number = label_number(year, unit.take_number(f"label-{year}"))
    put.number, put.issued_on = number, today
    return number


def _awaited(row: ProjectRow) -> OpinionRow:
    current = row.current
    if current is None or not current.is_awaited:
        raise ProjectStep(N_("“{title}” is on no agenda: choose its committee first."), title=row.title)
    if current.state is ResolutionState.OPEN:
        raise ProjectStep(N_("The vote on “{title}” is open: proclaim its result first."), title=row.title)
    return current


def _refuse_other(given: OpinionRow, command: WriteOpinion) -> None:
    if given.is_given and given.is_written:
        raise ProjectStep(N_("The opinion on “{title}” was notified: it no longer changes."), title=given.title)
    if given.is_given and command.opinion is not given.opinion:
        said = Refusal(
            N_("The committee voted “{opinion}”: only another vote changes that."),
            opinion=_(given.opinion.label) if given.opinion else "",
        )
        raise Invalid({"opinion": said})
    voted = phrases.settled_parts(given)
    if other := [key for key, text in voted.items() if getattr(command, key).split() != text.split()]:
        raise Invalid(dict.fromkeys(other, Refusal(N_("The committee voted this text: it no longer changes."))))


def _meeting(unit: WriteUnit, command: Schedule) -> Meeting:
    """The one that was chosen, or a new one, where its body last met or else at the seat."""
    if command.meeting_id is not None:
        meeting = unit.get(Meeting, command.meeting_id)
        refuse_ended(meeting)
        body = unit.get(Body, meeting.body_id)
    elif command.body_id is not None:
        body = unit.get(Body, command.body_id)
    else:
        name = _("Labelling committee")
        known = unit.session.scalar(select(Body).where(Body.name == name))
        body = known or unit.add(Body(kind=BodyKind.COMMITTEE, name=name, is_by_admission=True))
    if body.kind not in GROUPS:
        raise ProjectStep(N_("Projects are examined by a commission or a committee: choose one of their meetings."))
    if command.meeting_id is not None:
        return meeting
    for each in ties.sittings(unit.session):
        if (each.body_id, each.held_on) == (body.id, command.held_on) and (
            unit.get(Meeting, each.id).starts == command.starts
        ):
            said = Refusal(
                N_("“{title}” sits at that hour already: choose this meeting above, or another day."), title=each.title
            )
            raise Invalid({"held_on": said})
    last = unit.session.scalar(select(Meeting).where(Meeting.body_id == body.id).order_by(Meeting.id.desc()).limit(1))
    where = last or association_sheet(unit.session)
    asked = SaveMeeting(
        kind=MeetingKind.COMMISSION,
        held_on=command.held_on,
        starts=command.starts,
        room=last.room if last else "",
        street=where.street,
        postcode=where.postcode,
        city=where.city,
    )
    return add_meeting(unit, asked, title=body.name, body_id=body.id)


def _put(unit: WriteUnit, row: ProjectRow, meeting: Meeting) -> Examination:
    """An examination with its resolution; a second meeting has the item already, and the resolution too."""
    about = f"project:{row.id}"
    item = next((each for each in agenda_records(unit.session, meeting.id) if each.about == about), None)
    if item is None:
        refuse_other_agenda(meeting)
        item = AgendaItem(title=item_title(row), ballot=Ballot.OPEN, about=about)
        add_item(unit, meeting, item)
    votes = (each for each in resolution_records(unit.session, meeting.id) if each.agenda_item_id == item.id)
    vote = next((each for each in votes if each.state is ResolutionState.PENDING), None)
    vote = vote or add_resolution(unit, meeting, item.id, item.title)
    put = Examination(project_id=row.id, resolution_id=vote.id, text=vote.text)
    if row.opinions and not (last := row.opinions[-1]).figures:  # what was written for a vote that never came
        put.opinion, put.reasons, put.advice = last.opinion, last.reasons, last.advice
    return unit.add(put)
