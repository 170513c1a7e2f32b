"""The tables of labelled projects: who carries them, their marks, what a committee said, what became of them."""

from datetime import date
from decimal import Decimal
from typing import Any

from sqlalchemy import ForeignKey, Text, UniqueConstraint
from sqlalchemy.orm import Mapped, mapped_column

from secretariat.projects.rules import Advance, Opinion, Stop
from secretariat.store.base import ANNOUNCED, Record
from secretariat.store.types import Cents, Identifier, Json, Word


class LabelRules(Record):
    """How this association labels; without a row the usual grid and delays hold."""

    __tablename__ = "label_rules"

    grid: Mapped[dict[str, Any]] = mapped_column(Json)
    committee_days: Mapped[int]
    review_days: Mapped[int]
    file_days: Mapped[int]
    members_only: Mapped[bool]


class Project(Record):
    """A project that asks for the label for one call (NET-30); what is announced stands on its attestation.

    ``grid`` is a copy of the one that its first marks were given on; ``aid`` what its funder notified on ``aid_on``.
    """

    __tablename__ = "project"

    title: Mapped[str] = mapped_column(info=ANNOUNCED)
    summary: Mapped[str] = mapped_column(Text, default="")
    carrier_id: Mapped[int] = mapped_column(ForeignKey("party.id"), index=True, info=ANNOUNCED)
    call_title: Mapped[str] = mapped_column(info=ANNOUNCED)
    closes_on: Mapped[date] = mapped_column(info=ANNOUNCED)
    budget: Mapped[Decimal | None] = mapped_column(Cents, default=None)
    asked: Mapped[Decimal | None] = mapped_column(Cents, default=None)
    received_on: Mapped[date]
    admitted_on: Mapped[date | None] = mapped_column(default=None)
    grid: Mapped[dict[str, Any] | None] = mapped_column(Json, default=None)
    aid: Mapped[Decimal | None] = mapped_column(Cents, default=None)
    aid_on: Mapped[date | None] = mapped_column(default=None)
    stop: Mapped[Stop | None] = mapped_column(Word(Stop), default=None)
    stopped_on: Mapped[date | None] = mapped_column(default=None)
    stop_reason: Mapped[str] = mapped_column(Text, default="")


class ProjectPartner(Record):
    """Who carries a project with its carrier: a record of the file, or any ``name``."""

    __tablename__ = "project_partner"
    __extra__ = (UniqueConstraint("project_id", "party_id"),)

    project_id: Mapped[int] = mapped_column(ForeignKey("project.id"), index=True)
    party_id: Mapped[int | None] = mapped_column(ForeignKey("party.id"), default=None, index=True)
    name: Mapped[str] = mapped_column(default="")


class Review(Record):
    """A rapporteur of a project, with one mark for each criterion once they are given."""

    __tablename__ = "project_review"

    project_id: Mapped[int] = mapped_column(ForeignKey("project.id"), index=True)
    person_id: Mapped[int] = mapped_column(ForeignKey("party.id"), index=True)
    marks: Mapped[list[Any] | None] = mapped_column(Json, default=None)
    comment: Mapped[str] = mapped_column(Text, default="")


class Examination(Record):
    """An opinion that is put to a committee, as ``text``; it is the committee's once its resolution is adopted.

    It counts as long as that resolution exists: the meeting stays free to drop it (decision 062).
    """

    __tablename__ = "project_examination"
    __extra__ = (UniqueConstraint("number"),)

    project_id: Mapped[int] = mapped_column(ForeignKey("project.id"), index=True)
    resolution_id: Mapped[int] = mapped_column(Identifier, index=True)
    opinion: Mapped[Opinion | None] = mapped_column(Word(Opinion), default=None)
    reasons: Mapped[str] = mapped_column(Text, default="")
    advice: Mapped[str] = mapped_column(Text, default="")
    text: Mapped[str] = mapped_column(Text, default="")
    number: Mapped[str | None] = mapped_column(default=None)
    issued_on: Mapped[date | None] = mapped_column(default=None)


class FollowUp(Record):
    """The news of a labelled project on a day; ``jobs`` are those created so far."""

    __tablename__ = "project_follow_up"

    project_id: Mapped[int] = mapped_column(ForeignKey("project.id"), index=True)
    noted_on: Mapped[date]
    advance: Mapped[Advance] = mapped_column(Word(Advance))
    jobs: Mapped[int | None] = mapped_column(default=None)
    text: Mapped[str] = mapped_column(Text, default="")
