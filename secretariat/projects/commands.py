"""What users ask of labelled projects."""

from __future__ import annotations

from dataclasses import dataclass, fields
from datetime import date, time
from decimal import Decimal

from secretariat.base.fields import FieldCheck
from secretariat.base.i18n import N_
from secretariat.base.text import fold, squeeze
from secretariat.projects.rules import Advance, Delays, Opinion, Stop
from secretariat.projects.rules.grid import MOST_CRITERIA, TOP

FLOORS = ("labelled_from", "reserves_from", "adjourned_from")
_NEGATIVE = N_("Type an amount above zero, or leave the field empty.")


@dataclass(frozen=True, slots=True, kw_only=True)
class SaveProject:
    """Add a project, or change the one with ``project_id``; ``partners`` are names, of members or of anybody.

    A new one may present again that of ``follows_id``, which ends if it was adjourned.
    """

    title: str
    carrier_id: int | None
    call_title: str
    closes_on: date | None
    partners: tuple[str, ...] = ()
    summary: str = ""
    budget: Decimal | None = None
    asked: Decimal | None = None
    received_on: date | None = None
    follows_id: int | None = None
    project_id: int | None = None
    version: int | None = None

    def __post_init__(self) -> None:
        check = FieldCheck(self)
        check.squeeze("title", "call_title")
        check.require("title", N_("Give the project a title."))
        check.require("carrier_id", N_("Choose the member who carries the project."))
        check.require("call_title", N_("Name the call that the project answers: the label is given for that one."))
        check.require("closes_on", N_("Give the day on which the funder closes the call."))
        for name in ("budget", "asked"):
            if (amount := getattr(self, name)) is not None and amount <= 0:
                check.refuse(name, _NEGATIVE)
        if self.budget is not None and self.asked is not None and self.asked > self.budget:
            check.refuse("asked", N_("More is asked than the project costs: check the two amounts."))
        check.years()
        check.finish()


@dataclass(frozen=True, slots=True, kw_only=True)
class NameRapporteurs:
    """The two persons who read a project; one who stays keeps the marks given."""

    project_id: int
    first_id: int | None
    second_id: int | None
    over: frozenset[int | None] | None = None  # those who were shown

    def __post_init__(self) -> None:
        check = FieldCheck(self)
        for name in ("first_id", "second_id"):
            check.require(name, N_("Choose a person: a project has two rapporteurs."))
        if self.first_id == self.second_id:
            check.refuse("second_id", N_("This is the first rapporteur: choose another person."))
        check.finish()


@dataclass(frozen=True, slots=True, kw_only=True)
class GiveMarks:
    """The marks of one rapporteur in the order of the criteria; a wrong one is refused under ``mark_0``, ``mark_1``…"""

    review_id: int
    marks: tuple[int | None, ...]
    comment: str = ""
    version: int | None = None

    def __post_init__(self) -> None:
        check = FieldCheck(self)
        for rank, mark in enumerate(self.marks):
            if mark is None or not 0 <= mark <= TOP:
                check.refuse(f"mark_{rank}", N_("Type a mark from 0 to 5."))
        check.finish()


@dataclass(frozen=True, slots=True, kw_only=True)
class Schedule:
    """Put a project on the agenda of a meeting; without ``meeting_id`` of a new one of a body, on a day at an hour."""

    project_id: int
    meeting_id: int | None = None
    body_id: int | None = None
    held_on: date | None = None
    starts: time | None = None

    def __post_init__(self) -> None:
        check = FieldCheck(self)
        if self.meeting_id is None:
            check.require("held_on", N_("Give the day of the meeting."))
            check.require("starts", N_("Give the hour at which the meeting starts."))
        check.years()
        check.finish()


@dataclass(frozen=True, slots=True, kw_only=True)
class WriteOpinion:
    """The opinion that is put to the vote, or was; ``advice`` holds the reserves, or what to improve."""

    project_id: int
    opinion: Opinion | None
    reasons: str
    advice: str = ""
    version: int | None = None

    def __post_init__(self) -> None:
        check = FieldCheck(self)
        check.require("opinion", N_("Choose the opinion."))
        check.require("reasons", N_("Write the reasons: the carrier reads them in the notification."))
        if self.opinion is Opinion.RESERVES:
            check.require("advice", N_("Write the reserves."))
        check.finish()


@dataclass(frozen=True, slots=True, kw_only=True)
class StopProject:
    """End a project that no opinion ends, on a day (today)."""

    project_id: int
    stop: Stop
    reason: str
    on: date | None = None

    def __post_init__(self) -> None:
        check = FieldCheck(self)
        check.word("stop", Stop)
        check.require("reason", N_("Say why the project goes no further."))
        check.years()
        check.finish()


@dataclass(frozen=True, slots=True, kw_only=True)
class SaveFollowUp:
    """News of a labelled project, or those of ``follow_up_id`` corrected; ``aid`` is all that its funder notified."""

    project_id: int
    noted_on: date | None
    advance: Advance
    jobs: int | None = None
    text: str = ""
    aid: Decimal | None = None
    aid_on: date | None = None
    follow_up_id: int | None = None
    version: int | None = None
    over: tuple[Decimal | None, date | None] | None = None  # the aid and its day, as they were shown

    def __post_init__(self) -> None:
        check = FieldCheck(self)
        check.require("noted_on", N_("Give the day of the news."))
        check.word("advance", Advance)
        check.between("jobs", 0, 99_999)
        if self.aid is not None:
            check.require("aid_on", N_("Give the day on which the funder notified the aid: it counts in that year."))
            if self.aid <= 0:
                check.refuse("aid", _NEGATIVE)
        elif self.aid_on is not None:
            check.refuse("aid", N_("Type the amount of the aid, or empty its day."))
        check.years()
        check.finish()


@dataclass(frozen=True, slots=True, kw_only=True)
class SaveRules:
    """The grid, its floors out of 5, and the delays; a criterion is refused under ``name_0``, ``weight_0``…

    Lines of ``criteria`` with neither name nor weight are left out.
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
        check, seen = FieldCheck(self), set[str]()
        for rank, (name, weight) in enumerate(self.criteria):
            key = fold(squeeze(name))
            if key and not (weight and weight > 0):
                check.refuse(f"weight_{rank}", N_("Give the criterion a weight above zero."))
            if weight is not None and not key:
                check.refuse(f"name_{rank}", N_("Name the criterion, or empty its weight."))
            if key in seen:
                check.refuse(f"name_{rank}", N_("This criterion stands there twice: keep one."))
            seen |= {key} - {""}
        if not 1 <= len(seen) <= MOST_CRITERIA:
            check.refuse("name_0", N_("A grid has one to {most} criteria."), most=MOST_CRITERIA)
        above = Decimal(TOP)
        for name in FLOORS:
            least = getattr(self, name)
            if least is None or not 0 <= least <= above or least * 100 % 1:
                check.refuse(name, N_("Type a note from 0 to 5, no higher than the one before it."))
            else:
                above = least
        for each in fields(Delays):
            check.between(each.name, 0, 120, is_required=True)
        check.finish()
