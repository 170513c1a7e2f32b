"""Define the validated commands for labelled projects."""

from __future__ import annotations

from dataclasses import dataclass, fields
from datetime import date, time
from decimal import Decimal

from secretariat.core.field_validation import FieldValidator
from secretariat.core.i18n import N_
from secretariat.core.text_normalization import collapse_spaces, normalize
from secretariat.features.committees.rows import CommitteePersonChoice
from secretariat.features.projects.rules import (
    MAX_CRITERIA,
    MAX_MARK,
    Opinion,
    ProjectLeadTimes,
    ProjectProgress,
    ProjectStopReason,
)

THRESHOLD_FIELDS = ("labelled_from", "reserves_from", "adjourned_from")
_AMOUNT_NOT_POSITIVE = N_("Type an amount above zero, or leave the field empty.")
_MAX_JOBS = 99_999
_MAX_LEAD_DAYS = 120


@dataclass(frozen=True, slots=True, kw_only=True)
class SaveProject:
    """Add a project or update ``project_id``; ``partners`` are names of members or outsiders.

    A new project may resubmit ``follows_id``, which is then ended if it was adjourned. ``granted_on`` notes a label
    that was already given, which needs no committee.
    """

    title: str
    carrier_id: int | None
    call_title: str = ""
    closes_on: date | None = None
    granted_on: date | None = None
    partners: tuple[str, ...] = ()
    summary: str = ""
    budget: Decimal | None = None
    asked: Decimal | None = None
    received_on: date | None = None
    follows_id: int | None = None
    project_id: int | None = None
    version: int | None = None

    def __post_init__(self) -> None:
        check = FieldValidator(self)
        check.collapse_spaces("title", "call_title")
        check.require("title", N_("Give the project a title."))
        check.require("carrier_id", N_("Choose the member who leads the project."))

        for name, amount in (("budget", self.budget), ("asked", self.asked)):
            if amount is not None and amount <= 0:
                check.add_error(name, _AMOUNT_NOT_POSITIVE)
        if self.budget is not None and self.asked is not None and self.asked > self.budget:
            check.add_error("asked", N_("The aid requested exceeds the project’s budget. Check both amounts."))

        check.check_years()
        check.finish()


@dataclass(frozen=True, slots=True, kw_only=True)
class NameRapporteurs:
    """Appoint a project's two reviewers; a reviewer who stays keeps the marks already given."""

    project_id: int
    first_id: int | None
    second_id: int | None
    over: frozenset[int | None] | None = None  # the reviewers that the form started from

    def __post_init__(self) -> None:
        check = FieldValidator(self)
        for name in ("first_id", "second_id"):
            check.require(name, N_("Choose a person: a project has two rapporteurs."))
        if self.first_id == self.second_id:
            check.add_error("second_id", N_("This is the first rapporteur: choose another person."))
        check.finish()


@dataclass(frozen=True, slots=True, kw_only=True)
class SaveReviewScores:
    """Record a reviewer's marks in criterion order; errors are keyed ``mark_0``, ``mark_1``…"""

    review_id: int
    marks: tuple[int | None, ...]
    comment: str = ""
    version: int | None = None

    def __post_init__(self) -> None:
        check = FieldValidator(self)
        for rank, mark in enumerate(self.marks):
            if mark is None or not 0 <= mark <= MAX_MARK:
                check.add_error(f"mark_{rank}", N_("Enter a whole score from 0 to 5."))
        check.finish()


@dataclass(frozen=True, slots=True, kw_only=True)
class ScheduleProjectReview:
    """Put a project on a meeting's agenda; without ``meeting_id``, create the committee meeting.

    ``members`` take their seats on the committee: people of the list, or the full names of outsiders.
    """

    project_id: int
    meeting_id: int | None = None
    body_id: int | None = None
    held_on: date | None = None
    starts: time | None = None
    members: tuple[CommitteePersonChoice | str, ...] = ()

    def __post_init__(self) -> None:
        check = FieldValidator(self)
        if self.meeting_id is None:
            check.require("held_on", N_("Enter the date of the meeting."))
            check.require("starts", N_("Enter the start time of the meeting."))

        for member in self.members:
            if isinstance(member, str) and len(member.split()) < 2:
                message = N_("Choose “{name}” in the list, or type the first name and the family name.")
                check.add_error("members", message, name=member)

        check.check_years()
        check.finish()


@dataclass(frozen=True, slots=True, kw_only=True)
class WriteOpinion:
    """Set the opinion put to the vote; ``advice`` holds the reservations or suggested improvements."""

    project_id: int
    opinion: Opinion | None
    reasons: str
    advice: str = ""
    version: int | None = None

    def __post_init__(self) -> None:
        check = FieldValidator(self)
        check.require("opinion", N_("Choose the opinion."))
        check.require("reasons", N_("Enter the reasons. They will be sent to the project leader."))
        if self.opinion is Opinion.RESERVES:
            check.require("advice", N_("Enter the committee’s reservations."))
        check.finish()


@dataclass(frozen=True, slots=True, kw_only=True)
class StopProject:
    """End a project for a reason other than the committee's opinion; ``on`` defaults to today."""

    project_id: int
    stop: ProjectStopReason
    reason: str
    on: date | None = None

    def __post_init__(self) -> None:
        check = FieldValidator(self)
        check.parse_choice("stop", ProjectStopReason)
        check.require("reason", N_("Enter the reason for stopping the project."))
        check.check_years()
        check.finish()


@dataclass(frozen=True, slots=True, kw_only=True)
class SaveFollowUp:
    """Add a progress report or correct ``follow_up_id``; ``aid`` is the total funding notified."""

    project_id: int
    noted_on: date | None
    advance: ProjectProgress
    jobs: int | None = None
    text: str = ""
    aid: Decimal | None = None
    aid_on: date | None = None
    follow_up_id: int | None = None
    version: int | None = None
    # the aid and its date that the form started from
    over: tuple[Decimal | None, date | None] | None = None

    def __post_init__(self) -> None:
        check = FieldValidator(self)
        check.require("noted_on", N_("Enter the date of this update."))
        check.parse_choice("advance", ProjectProgress)
        check.check_range("jobs", 0, _MAX_JOBS)

        if self.aid is not None:
            check.require("aid_on", N_("Enter the date the funder notified the aid."))
            if self.aid <= 0:
                check.add_error("aid", _AMOUNT_NOT_POSITIVE)
        elif self.aid_on is not None:
            check.add_error("aid", N_("Enter the amount of the aid, or clear its date."))

        check.check_years()
        check.finish()


@dataclass(frozen=True, slots=True, kw_only=True)
class SaveLabelRules:
    """Save the scoring criteria, the thresholds out of 5 and the lead times.

    Criterion errors are keyed ``name_0``, ``weight_0``… Criteria with neither name nor weight are ignored.
    """

    criteria: tuple[tuple[str, int | None], ...]
    labelled_from: Decimal | None
    reserves_from: Decimal | None
    adjourned_from: Decimal | None
    committee_days: int | None
    review_days: int | None
    file_days: int | None
    members_only: bool = True
    version: int | None = None

    def __post_init__(self) -> None:
        check = FieldValidator(self)
        self._check_criteria(check)
        self._check_thresholds(check)
        for field in fields(ProjectLeadTimes):
            check.check_range(field.name, 0, _MAX_LEAD_DAYS, is_required=True)
        check.finish()

    def _check_criteria(self, check: FieldValidator) -> None:
        seen = set[str]()
        for rank, (name, weight) in enumerate(self.criteria):
            key = normalize(collapse_spaces(name))
            if not key:
                if weight is not None:
                    check.add_error(f"name_{rank}", N_("Name the criterion, or clear its weight."))
                continue

            if weight is None or weight <= 0:
                check.add_error(f"weight_{rank}", N_("Give the criterion a weight above zero."))
            if key in seen:
                check.add_error(f"name_{rank}", N_("This criterion appears twice. Keep only one."))
            seen.add(key)

        if not 1 <= len(seen) <= MAX_CRITERIA:
            check.add_error("name_0", N_("A grid has one to {most} criteria."), most=MAX_CRITERIA)

    def _check_thresholds(self, check: FieldValidator) -> None:
        """Check that each threshold has at most two decimals and does not exceed the previous one."""
        upper_bound = Decimal(MAX_MARK)
        for name in THRESHOLD_FIELDS:
            threshold = getattr(self, name)
            if threshold is None or not 0 <= threshold <= upper_bound or _has_over_two_decimals(threshold):
                check.add_error(name, N_("Enter a score from 0 to 5, no higher than the previous one."))
            else:
                upper_bound = threshold


def _has_over_two_decimals(number: Decimal) -> bool:
    return number * 100 % 1 != 0
