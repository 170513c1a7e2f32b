"""Define the read-only rows of projects, reviews and opinions."""

from __future__ import annotations

from dataclasses import dataclass
from datetime import date
from decimal import Decimal
from fractions import Fraction

from secretariat.features.meetings.rules.states import ENDED_MEETING_STATES, MeetingState
from secretariat.features.meetings.rules.vote_enums import ResolutionState
from secretariat.features.meetings.voting.rules.result_snapshots import VoteFigures
from secretariat.features.projects.rules import (
    FINAL_PROGRESS_STATES,
    LABEL_OPINIONS,
    RAPPORTEUR_COUNT,
    Opinion,
    ProjectDeadlines,
    ProjectLeadTimes,
    ProjectProgress,
    ProjectStage,
    ProjectStopReason,
    ScoringGrid,
    next_follow_up,
)


@dataclass(frozen=True, slots=True, kw_only=True)
class LabelRulesRow:
    """Hold the labelling rules in force; ``version`` is None for the defaults."""

    grid: ScoringGrid
    delays: ProjectLeadTimes
    members_only: bool = True
    version: int | None = None


@dataclass(frozen=True, slots=True, kw_only=True)
class ReviewRow:
    """Hold one reviewer's review; ``marks`` is empty until they are given."""

    id: int
    version: int
    person_id: int
    name: str
    marks: tuple[int, ...]
    comment: str


@dataclass(frozen=True, slots=True, kw_only=True)
class OpinionRow:
    """Hold an opinion submitted to a committee and the outcome of its vote.

    ``reference`` identifies its letter in the outbox; ``is_amended`` means that the resolution differs from the
    submitted text. ``recused`` holds (name, reason) pairs. ``notified_on`` is set once the letter in ``mailing_id`` is
    sent.
    """

    id: int
    version: int
    project_id: int
    title: str
    carrier_id: int
    carrier: str
    meeting_id: int
    meeting: str
    meeting_state: MeetingState
    body: str
    given_on: date
    resolution_id: int
    reference: str
    state: ResolutionState
    figures: VoteFigures | None
    recused: tuple[tuple[str, str], ...]
    opinion: Opinion | None
    reasons: str
    advice: str
    voted_text: str
    is_amended: bool
    number: str | None
    issued_on: date | None
    mailing_id: int | None
    notified_on: date | None

    @property
    def is_written(self) -> bool:
        """Return whether the notification letter has been created."""
        return self.mailing_id is not None

    @property
    def is_voted(self) -> bool:
        return self.state is ResolutionState.ADOPTED

    @property
    def is_given(self) -> bool:
        """Return whether the committee adopted a known opinion with no unreconciled amendment."""
        return self.is_voted and self.opinion is not None and not self.is_amended

    @property
    def is_label(self) -> bool:
        """Return whether the adopted opinion awards the label."""
        return self.is_given and self.opinion in LABEL_OPINIONS

    @property
    def is_complete(self) -> bool:
        """Return whether the opinion is adopted and has all the texts that its notification needs."""
        return self.is_given and bool(self.reasons) and (self.opinion is not Opinion.RESERVES or bool(self.advice))

    @property
    def is_awaited(self) -> bool:
        """Return whether the meeting can still adopt this opinion, or replace it after a rejection."""
        return self.meeting_state not in ENDED_MEETING_STATES and self.state in (
            ResolutionState.PENDING,
            ResolutionState.OPEN,
            ResolutionState.REJECTED,
        )


@dataclass(frozen=True, slots=True, kw_only=True)
class FollowUpRow:
    """Hold one progress report on a project."""

    id: int
    version: int
    noted_on: date
    advance: ProjectProgress
    jobs: int | None
    text: str


@dataclass(frozen=True, slots=True, kw_only=True)
class ExaminedProjectRow:
    """Hold the outcome of a project for the activity report."""

    project_id: int
    title: str
    carrier_id: int
    carrier: str
    given_on: date
    is_label: bool


@dataclass(frozen=True, slots=True, kw_only=True)
class AidRow:
    """Hold the funding of a labelled project as declared by its carrier; ``id`` is the project's."""

    id: int
    title: str
    carrier: str
    aid_on: date
    aid: Decimal


@dataclass(frozen=True, slots=True, kw_only=True)
class ProjectRow:
    """Hold a whole project; ``opinions`` and ``follow_ups`` are oldest first, ``days`` its deadlines.

    A project without a closing date has no deadlines.
    ``has_news_request`` is set once the due request for news is written; ``asked_on`` is the date it was sent.
    """

    id: int
    version: int
    title: str
    summary: str
    carrier_id: int
    carrier: str
    partners: tuple[str, ...]
    call_title: str
    closes_on: date | None
    granted_on: date | None
    budget: Decimal | None
    asked: Decimal | None
    received_on: date
    admitted_on: date | None
    grid: ScoringGrid
    reviews: tuple[ReviewRow, ...]
    opinions: tuple[OpinionRow, ...]
    follow_ups: tuple[FollowUpRow, ...]
    aid: Decimal | None
    aid_on: date | None
    stop: ProjectStopReason | None
    stopped_on: date | None
    stop_reason: str
    days: ProjectDeadlines | None
    has_news_request: bool = False
    asked_on: date | None = None

    @property
    def mark_sets(self) -> tuple[tuple[int, ...], ...]:
        """Return one tuple of marks per reviewer who has given them."""
        return tuple(review.marks for review in self.reviews if review.marks)

    @property
    def note(self) -> Fraction | None:
        """Return the mean score out of 5, or None until both reviewers have given their marks."""
        return self.grid.compute_mean_score(self.mark_sets) if len(self.mark_sets) >= RAPPORTEUR_COUNT else None

    @property
    def proposal(self) -> Opinion | None:
        """Return the opinion that the mean score suggests, or None without a score."""
        score = self.note
        return None if score is None else self.grid.suggest_opinion(score)

    @property
    def current_opinion(self) -> OpinionRow | None:
        """Return the latest opinion that was adopted or still awaits its vote, or None."""
        return next((opinion for opinion in reversed(self.opinions) if opinion.is_voted or opinion.is_awaited), None)

    @property
    def label(self) -> OpinionRow | None:
        """Return the opinion that awarded the label, even if since withdrawn, or None."""
        opinion = self.current_opinion
        return opinion if opinion is not None and opinion.is_label else None

    @property
    def labelled_on(self) -> date | None:
        """Return the date of the label, whether it was voted here or only noted, or None."""
        return self.label.given_on if self.label is not None else self.granted_on

    @property
    def stage(self) -> ProjectStage:
        """Derive the workflow stage from the project's admission, score, opinion and follow-ups."""
        opinion = self.current_opinion
        if self.stop is not None:
            return ProjectStage.CLOSED

        is_finished = bool(self.follow_ups) and self.follow_ups[-1].advance in FINAL_PROGRESS_STATES
        if self.granted_on is not None:
            return ProjectStage.CLOSED if is_finished else ProjectStage.FOLLOWED

        if opinion is None:
            if self.admitted_on is None:
                return ProjectStage.RECEIVED
            return ProjectStage.REVIEW if self.note is None else ProjectStage.READY

        if not opinion.is_voted:
            return ProjectStage.SCHEDULED
        if not (opinion.is_given and opinion.notified_on):
            return ProjectStage.TO_NOTIFY
        if opinion.opinion is Opinion.ADJOURNED:
            return ProjectStage.READY
        return ProjectStage.CLOSED if is_finished or not opinion.is_label else ProjectStage.FOLLOWED

    @property
    def is_settled(self) -> bool:
        """Return whether a vote, open or adopted, fixes the application. A notified adjournment frees it again."""
        opinion = self.current_opinion
        if opinion is None or opinion.state not in (ResolutionState.OPEN, ResolutionState.ADOPTED):
            return False
        return not (opinion.opinion is Opinion.ADJOURNED and opinion.is_written)

    @property
    def adjournment(self) -> OpinionRow | None:
        """Return the notified opinion that adjourned the project while it awaits resubmission."""
        return self.current_opinion if self.stage is ProjectStage.READY else None

    @property
    def follow_up_on(self) -> date | None:
        """Return the date when the next progress report is due, or None."""
        if self.stage is not ProjectStage.FOLLOWED or self.labelled_on is None:
            return None
        return next_follow_up(self.follow_ups[-1].noted_on if self.follow_ups else self.labelled_on)

    @property
    def news_reference(self) -> str:
        """Return the outbox reference of the next request for news; empty without a label."""
        if self.labelled_on is None:
            return ""
        number = self.label.number if self.label is not None else f"LAB-P{self.id}"
        return f"{number}-{len(self.follow_ups) + 1}"

    def awaits_number(self, meeting_id: int) -> bool:
        """Return whether this meeting awarded a complete label that has no certificate number yet."""
        label = self.label if self.stop is None else None
        return label is not None and label.meeting_id == meeting_id and label.is_complete and not label.number

    @property
    def due_on(self) -> date | None:
        """Return the deadline of the project's current stage, or None."""
        stage = self.stage
        opinion = self.current_opinion
        if stage is ProjectStage.SCHEDULED and opinion is not None:
            awaits_marks = self.note is None
            if awaits_marks and self.days is not None:
                return self.days.review_on
            return opinion.given_on
        if stage is ProjectStage.FOLLOWED or self.days is None:
            return self.follow_up_on

        return {
            ProjectStage.RECEIVED: self.days.file_on,
            ProjectStage.REVIEW: self.days.review_on,
            ProjectStage.READY: self.days.committee_on,
            ProjectStage.TO_NOTIFY: self.closes_on,
        }.get(stage)


@dataclass(frozen=True, slots=True, kw_only=True)
class CommitteeMeetingChoice:
    """Identify a committee meeting that has not ended."""

    id: int
    title: str
    body_id: int
    held_on: date
