"""What screens and papers receive about projects."""

from __future__ import annotations

from dataclasses import dataclass
from datetime import date
from decimal import Decimal
from fractions import Fraction

from secretariat.meetings.rules import ENDINGS, MeetingState
from secretariat.meetings.voting.rules.figures import Figures
from secretariat.meetings.voting.rules.words import ResolutionState
from secretariat.projects.rules import LABELS, OVER, RAPPORTEURS, Advance, Days, Delays, Opinion, Stage, Stop
from secretariat.projects.rules import next_follow_up as _year_after
from secretariat.projects.rules.grid import Grid


@dataclass(frozen=True, slots=True, kw_only=True)
class RulesRow:
    """The rules in force; ``version`` is None while they are the usual ones."""

    grid: Grid
    delays: Delays
    members_only: bool = True
    version: int | None = None


@dataclass(frozen=True, slots=True, kw_only=True)
class ReviewRow:
    """One rapporteur; ``marks`` are empty until they are given."""

    id: int
    version: int
    person_id: int
    name: str
    marks: tuple[int, ...]
    comment: str


@dataclass(frozen=True, slots=True, kw_only=True)
class OpinionRow:
    """An opinion before a committee, and what became of its vote.

    ``reference`` names it among what was sent; it ``is_amended`` when the resolution no longer reads as it was written
    here. ``recused`` are names with reasons. Its letter, in ``mailing_id``, has a ``notified_on`` once it left.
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
    figures: Figures | None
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
        return self.mailing_id is not None

    @property
    def is_voted(self) -> bool:
        return self.state is ResolutionState.ADOPTED

    @property
    def is_given(self) -> bool:
        """Whether the committee adopted it, and it is known which opinion that was."""
        return self.is_voted and self.opinion is not None and not self.is_amended

    @property
    def is_label(self) -> bool:
        return self.is_given and self.opinion in LABELS

    @property
    def is_complete(self) -> bool:
        """Whether it has all that its notification says."""
        return self.is_given and bool(self.reasons) and (self.opinion is not Opinion.RESERVES or bool(self.advice))

    @property
    def is_awaited(self) -> bool:
        """Whether its meeting may still give an opinion: this one, or another in the place of one that it rejected."""
        return self.meeting_state not in ENDINGS and self.state in (
            ResolutionState.PENDING,
            ResolutionState.OPEN,
            ResolutionState.REJECTED,
        )


@dataclass(frozen=True, slots=True, kw_only=True)
class FollowUpRow:
    """The news of one day."""

    id: int
    version: int
    noted_on: date
    advance: Advance
    jobs: int | None
    text: str


@dataclass(frozen=True, slots=True, kw_only=True)
class AidRow:
    """What a funder notified to a labelled project, as its carrier declared it; ``id`` is the project's."""

    id: int
    title: str
    carrier: str
    aid_on: date
    aid: Decimal


@dataclass(frozen=True, slots=True, kw_only=True)
class ProjectRow:
    """All of one project; ``opinions`` and ``follow_ups`` from the oldest, ``days`` counted back from its closing.

    Its carrier ``is_asked`` for news once the request that is due was written, ``asked_on`` the day on which it left.
    """

    id: int
    version: int
    title: str
    summary: str
    carrier_id: int
    carrier: str
    partners: tuple[str, ...]
    call_title: str
    closes_on: date
    budget: Decimal | None
    asked: Decimal | None
    received_on: date
    admitted_on: date | None
    grid: Grid
    reviews: tuple[ReviewRow, ...]
    opinions: tuple[OpinionRow, ...]
    follow_ups: tuple[FollowUpRow, ...]
    aid: Decimal | None
    aid_on: date | None
    stop: Stop | None
    stopped_on: date | None
    stop_reason: str
    days: Days
    is_asked: bool = False
    asked_on: date | None = None

    @property
    def sheets(self) -> tuple[tuple[int, ...], ...]:
        """The marks of those rapporteurs who gave them."""
        return tuple(each.marks for each in self.reviews if each.marks)

    @property
    def note(self) -> Fraction | None:
        """Out of 5, once both rapporteurs gave their marks."""
        return self.grid.mean(self.sheets) if len(self.sheets) >= RAPPORTEURS else None

    @property
    def proposal(self) -> Opinion | None:
        return None if (note := self.note) is None else self.grid.proposal(note)

    @property
    def current(self) -> OpinionRow | None:
        """The latest opinion that was voted, or is still to be."""
        return next((each for each in reversed(self.opinions) if each.is_voted or each.is_awaited), None)

    @property
    def label(self) -> OpinionRow | None:
        """The opinion that gave the label, even if that was withdrawn since."""
        return current if (current := self.current) is not None and current.is_label else None

    @property
    def stage(self) -> Stage:
        current = self.current
        if self.stop is not None:
            return Stage.CLOSED
        if current is None:
            if self.admitted_on is None:
                return Stage.RECEIVED
            return Stage.REVIEW if self.note is None else Stage.READY
        if not current.is_voted:
            return Stage.SCHEDULED
        if not (current.is_given and current.notified_on):
            return Stage.TO_NOTIFY
        if current.opinion is Opinion.ADJOURNED:
            return Stage.READY
        is_over = not current.is_label or (self.follow_ups and self.follow_ups[-1].advance in OVER)
        return Stage.CLOSED if is_over else Stage.FOLLOWED

    @property
    def adjournment(self) -> OpinionRow | None:
        """The opinion that adjourned it, once notified, while it waits to come back."""
        return self.current if self.stage is Stage.READY else None

    @property
    def follow_up_on(self) -> date | None:
        """When news are next due."""
        if self.stage is not Stage.FOLLOWED or self.label is None:
            return None
        return _year_after(self.follow_ups[-1].noted_on if self.follow_ups else self.label.given_on)

    @property
    def news_reference(self) -> str:
        """What names the next request for news among what was sent."""
        return f"{self.label.number}-{len(self.follow_ups) + 1}" if self.label is not None else ""

    def awaits_number(self, meeting_id: int) -> bool:
        """Whether a meeting gave it a label that is complete and has no attestation yet."""
        label = self.label if self.stop is None else None
        return label is not None and label.meeting_id == meeting_id and label.is_complete and not label.number

    @property
    def due_on(self) -> date | None:
        """The last day for what it waits for."""
        stage, current = self.stage, self.current
        if stage is Stage.SCHEDULED and current is not None:
            return current.given_on if self.note is not None else self.days.review_on
        return {
            Stage.RECEIVED: self.days.file_on,
            Stage.REVIEW: self.days.review_on,
            Stage.READY: self.days.committee_on,
            Stage.TO_NOTIFY: self.closes_on,
            Stage.FOLLOWED: self.follow_up_on,
        }.get(stage)


@dataclass(frozen=True, slots=True, kw_only=True)
class SittingChoice:
    """A meeting of a commission or a committee that is not over."""

    id: int
    title: str
    body_id: int
    held_on: date
