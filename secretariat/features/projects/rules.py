"""Define the stages, opinions and deadlines of labelled projects, and score them on the grid."""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from dataclasses import dataclass
from datetime import date, timedelta
from decimal import Decimal
from fractions import Fraction
from math import floor
from typing import Any

from secretariat.core.date_arithmetic import add_months
from secretariat.core.i18n import N_, TextChoices, _
from secretariat.core.working_days import previous_working_day

RAPPORTEUR_COUNT = 2
MAX_MARK = 5
DISPUTE_GAP = 2
"""Difference between the reviewers' marks from which a criterion must be discussed."""
MAX_CRITERIA = 8
_DEFAULT_CRITERIA = (
    (N_("Innovation"), 25),
    (N_("Market and jobs"), 20),
    (N_("Partnership"), 20),
    (N_("Feasibility and budget"), 15),
    (N_("Local roots"), 10),
    (N_("Responsible digital"), 10),
)


@dataclass(frozen=True, slots=True, kw_only=True)
class ScoringGrid:
    """Hold (name, weight) ``criteria`` and the minimum scores of the three best opinions.

    ``floors`` are in hundredths of a point.
    """

    criteria: tuple[tuple[str, int], ...]
    floors: tuple[int, ...] = (350, 300, 200)

    def compute_score(self, marks: Sequence[int]) -> Fraction:
        """Return one reviewer's weighted score out of 5, given one mark per criterion."""
        weights = [weight for _name, weight in self.criteria]
        return Fraction(sum(weight * mark for weight, mark in zip(weights, marks, strict=True)), sum(weights))

    def compute_mean_score(self, mark_sets: Sequence[Sequence[int]]) -> Fraction:
        """Return the mean score of one or more reviewers."""
        return sum(map(self.compute_score, mark_sets), Fraction()) / len(mark_sets)

    def suggest_opinion(self, score: Fraction) -> Opinion:
        """Return the best opinion whose threshold the score reaches."""
        # The opinions go from best to worst, and the last one has no threshold.
        for opinion, threshold in zip(Opinion, self.floors, strict=False):
            if score * 100 >= threshold:
                return opinion
        return Opinion.REFUSED

    def to_json(self) -> dict[str, Any]:
        return {"criteria": [list(criterion) for criterion in self.criteria], "floors": list(self.floors)}

    @classmethod
    def from_json(cls, plain: Mapping[str, Any] | None) -> ScoringGrid:
        """Build a grid from its JSON form, or the default grid from None."""
        if plain is None:
            return cls(criteria=tuple((_(name), weight) for name, weight in _DEFAULT_CRITERIA))
        return cls(criteria=tuple((name, weight) for name, weight in plain["criteria"]), floors=tuple(plain["floors"]))


def find_disputed_criteria(mark_sets: Sequence[Sequence[int]]) -> tuple[int, ...]:
    """Return the indexes of the criteria whose marks differ by ``DISPUTE_GAP`` or more."""
    return tuple(
        rank for rank, marks in enumerate(zip(*mark_sets, strict=True)) if max(marks) - min(marks) >= DISPUTE_GAP
    )


def truncate_score(score: Fraction) -> Decimal:
    """Truncate a score to two decimals, so that 3.495 never appears to reach a threshold of 3.50."""
    return Decimal(floor(score * 100)).scaleb(-2)


class Opinion(TextChoices):
    """List the committee's verdicts on a project, from best to worst."""

    LABELLED = "labelled", N_("Labelled")
    RESERVES = "reserves", N_("Labelled with reservations")
    ADJOURNED = "adjourned", N_("Adjourned")
    REFUSED = "refused", N_("Label refused")


LABEL_OPINIONS = frozenset({Opinion.LABELLED, Opinion.RESERVES})


class ProjectStopReason(TextChoices):
    """List the reasons, other than the committee's opinion, for which a project ends."""

    INADMISSIBLE = "inadmissible", N_("Not admissible")
    GIVEN_UP = "given_up", N_("Withdrawn by its leader")
    WITHDRAWN = "withdrawn", N_("Label withdrawn")
    SUPERSEDED = "superseded", N_("Presented again")


class ProjectProgress(TextChoices):
    """List the states of progress of a labelled project, as reported by its carrier."""

    AWAITING = "awaiting", N_("Awaiting the funder’s answer")
    RUNNING = "running", N_("Under way")
    FINISHED = "finished", N_("Project completed")
    UNFUNDED = "unfunded", N_("Not funded")
    ABANDONED = "abandoned", N_("Abandoned")


FINAL_PROGRESS_STATES = frozenset({ProjectProgress.FINISHED, ProjectProgress.UNFUNDED, ProjectProgress.ABANDONED})


class ProjectStage(TextChoices):
    """List the stages of a project's workflow (NET-32), which are derived and never stored."""

    RECEIVED = "received", N_("Application to check")
    REVIEW = "review", N_("Under review")
    READY = "ready", N_("To submit to the committee")
    SCHEDULED = "scheduled", N_("On the agenda")
    TO_NOTIFY = "to_notify", N_("Opinion to send")
    FOLLOWED = "followed", N_("Followed up")
    CLOSED = "closed", N_("Project closed")


# The stages of an admitted project that awaits the committee's vote, and may still be scored.
UNJUDGED_STAGES = (ProjectStage.REVIEW, ProjectStage.READY, ProjectStage.SCHEDULED)


@dataclass(frozen=True, slots=True, kw_only=True)
class ProjectLeadTimes:
    """Hold lead times in calendar days: committee before closing; marks and file before committee."""

    committee_days: int = 10
    review_days: int = 7
    file_days: int = 21


@dataclass(frozen=True, slots=True, kw_only=True)
class ProjectDeadlines:
    """Hold the deadlines for the committee meeting, the reviewers' marks and the complete file."""

    committee_on: date
    review_on: date
    file_on: date


def compute_project_deadlines(
    closes_on: date, delays: ProjectLeadTimes, territory: str = "metropole", held_on: date | None = None
) -> ProjectDeadlines:
    """Count deadlines back from the call's closing date, each moved to a working day (NET-31).

    Given the meeting date ``held_on``, the review and file deadlines count back from it.
    """

    def count_back(day: date, days: int) -> date:
        return previous_working_day(day - timedelta(days=days), territory)  # type: ignore[arg-type]

    committee_on = count_back(closes_on, delays.committee_days)
    start = held_on or committee_on
    return ProjectDeadlines(
        committee_on=committee_on,
        review_on=count_back(start, delays.review_days),
        file_on=count_back(start, delays.file_days),
    )


def format_label_number(year: int, rank: int) -> str:
    """Format the number of a label's certificate within a calendar year, such as ``LAB-2027-004`` (NET-36)."""
    return f"LAB-{year:04d}-{rank:03d}"


def next_follow_up(since: date) -> date:
    """Return the date of the next progress report: a year after the opinion or the last report."""
    return add_months(since, 12)
