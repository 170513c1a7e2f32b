"""What was voted, put right until the minutes are signed: its text, a vote that was forgotten, the end of mandates."""

from __future__ import annotations

from datetime import date

from secretariat.base.errors import Invalid, Refusal
from secretariat.base.i18n import N_
from secretariat.base.text import squeeze
from secretariat.bodies.records import Mandate
from secretariat.meetings.records import Meeting
from secretariat.meetings.rules import MeetingState
from secretariat.meetings.sitting import reads as sitting_reads
from secretariat.meetings.voting import reads
from secretariat.meetings.voting.reads import elections as election_reads
from secretariat.meetings.voting.records import Election, Resolution
from secretariat.meetings.voting.rules.electorate import ADVANCE
from secretariat.meetings.voting.rules.figures import Figures
from secretariat.meetings.voting.rules.words import ResolutionState
from secretariat.meetings.voting.service.base import NoQuorum, WrongInstant, WrongStep
from secretariat.meetings.voting.service.counts import replace_counts
from secretariat.meetings.voting.service.resolutions import add_resolution
from secretariat.meetings.writing.commands import CorrectVote, WriteResolution
from secretariat.meetings.writing.rules.entries import Told, key_of
from secretariat.meetings.writing.service.course import outside_sitting
from secretariat.meetings.writing.service.restating import figures_at, keep_result, refuse_uneven
from secretariat.meetings.writing.service.text import TextActions, draft_of
from secretariat.store.following import refuse_overtaken
from secretariat.store.units import WriteUnit

_UNDECIDED = (MeetingState.OPEN, MeetingState.QUORUM_FAILED, MeetingState.CANCELLED)


class VoteActions(TextActions):
    """Each raises ``MinutesLocked`` once the minutes are signed."""

    def write_resolution(self, command: WriteResolution) -> None:
        """Complete or correct the text of a resolution, voted or not; its figures stay."""
        with self._store.write("") as unit:
            resolution = unit.get(Resolution, command.resolution_id)
            meeting = draft_of(unit, resolution.meeting_id)
            unit.label(N_("Text of resolution {number} recorded"), number=resolution.number)
            refuse_overtaken(command.over, (resolution.text, resolution.presented_text, resolution.amended_by))
            resolution.text, resolution.presented_text = command.text.strip(), command.presented_text.strip()
            resolution.amended_by = squeeze(command.amended_by) if resolution.presented_text else ""
            self._told(unit, meeting)

    def correct_vote(self, command: CorrectVote) -> int:
        """Record a vote that was forgotten, or give one other counts or another hour; the id of its resolution.

        It is decided by its rule, with the voters of that hour. Raises ``WrongStep`` for a roll call, and for
        proposals or a list that were never voted; ``ResultStays`` where a list would no longer be elected or become so,
        or another round would be due; ``WrongMoment``, ``NoQuorum``, ``TooManyVotes``, ``ChairUndecided``.
        """
        with self._store.write("") as unit:
            meeting = draft_of(unit, command.meeting_id)
            _refuse_hour(unit, meeting, command)
            if command.resolution_id is None:
                resolution = add_resolution(unit, meeting, command.agenda_item_id, squeeze(command.title))
            else:
                resolution = unit.get(Resolution, command.resolution_id)
            kept = Figures.from_json(resolution.figures) if resolution.figures else None
            stage, named = reads.stage_of(resolution), reads.named_votes(unit.session, resolution.id).values()
            is_called = any(each.counted_as not in ADVANCE for each in named)
            if is_called or (kept is None and (stage.boxes or resolution.election_id)):
                raise WrongStep(N_("This vote is not one of plain counts: write its correction below it."))
            refuse_uneven(stage, command.counts)
            resolution.text = command.text.strip() or resolution.text
            replace_counts(unit, resolution.id, command.counts, keep=ADVANCE)
            figures = figures_at(unit, meeting, resolution, command.at, command.casting)
            if not figures.tally.total:
                raise WrongStep(N_("No vote is counted: type how many voted for and against."))
            quorum = figures.quorum
            if kept is None and quorum.threshold is not None and quorum.counted < quorum.threshold:
                raise NoQuorum(
                    N_(
                        "The quorum did not hold at that hour ({counted} of {threshold}): check the hour, or"
                        " who was there."
                    ),
                    counted=quorum.counted,
                    threshold=quorum.threshold,
                )
            keep_result(unit, resolution, figures)
            resolution.opened_at = min(resolution.opened_at or command.at, command.at)
            self._told(unit, meeting, key_of(Told.VOTE, resolution.id), command.spot)
            return resolution.id

    def confirm_not_put(self, resolution_id: int) -> None:
        """Say of a resolution that was left that it was indeed not put to the vote."""
        with self._store.write("") as unit:
            resolution = unit.get(Resolution, resolution_id)
            meeting = draft_of(unit, resolution.meeting_id)
            unit.label(N_("Resolution {number} not put to the vote"), number=resolution.number)
            if resolution.state is not ResolutionState.PENDING:
                raise WrongStep(N_("What became of resolution {number} is recorded already."), number=resolution.number)
            resolution.state = ResolutionState.NOT_PUT
            self._told(unit, meeting)

    def end_mandates(self, election_id: int, ends_on: date) -> None:
        """Say until when those elected sit: the minutes tell it, and their mandates follow."""
        with self._store.write("") as unit:
            election = unit.get(Election, election_id)
            meeting = draft_of(unit, election.meeting_id)
            unit.label(N_("End of the mandates of “{title}” recorded"), title=election.title)
            if ends_on <= meeting.held_on:
                raise Invalid(
                    {"ends_on": Refusal(N_("Mandates end after the meeting that gives them: give a later day."))}
                )
            election.mandate_ends_on = ends_on
            for candidate in election_reads.candidate_records(unit.session, election_id):
                if candidate.mandate_id is not None:
                    unit.get(Mandate, candidate.mandate_id).planned_end_on = ends_on
            self._told(unit, meeting)


def _refuse_hour(unit: WriteUnit, meeting: Meeting, command: CorrectVote) -> None:
    if meeting.state in _UNDECIDED:
        raise WrongStep(N_("A vote is added here only to a meeting that was held to its end."))
    sitting = sitting_reads.sitting_record(unit.session, meeting.id)
    if sitting is not None and sitting.opened_at is not None and sitting.closed_at is not None:
        if not sitting.opened_at <= command.at <= sitting.closed_at:
            raise outside_sitting(meeting, sitting.opened_at, sitting.closed_at)
    elif command.at > unit.now:
        raise WrongInstant(N_("“{title}” has not taken place yet: change its date first."), title=meeting.title)
