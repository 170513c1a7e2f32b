"""Define the tables of labelled projects, partners, reviews, opinions and follow-ups."""

from datetime import date
from decimal import Decimal
from typing import Any

from sqlalchemy import ForeignKey, Text, UniqueConstraint
from sqlalchemy.orm import Mapped, mapped_column

from secretariat.core.i18n import N_
from secretariat.db.column_types import Cents, EnumType, Identifier, Json
from secretariat.db.model_base import ANNOUNCED, Record
from secretariat.db.personal_data import PersonalDataSpec, kept_column, ownerless_tables, pseudonym_column
from secretariat.features.members.models import FOLLOWS_MERGE
from secretariat.features.projects import FEATURE
from secretariat.features.projects.rules import Opinion, ProjectProgress, ProjectStopReason
from secretariat.hookspecs.people import PERSONAL_DATA


class LabelRules(Record):
    """Store the association's labelling rules; without a row, the defaults apply."""

    __tablename__ = "label_rules"

    grid: Mapped[dict[str, Any]] = mapped_column(Json)
    committee_days: Mapped[int]
    review_days: Mapped[int]
    file_days: Mapped[int]
    members_only: Mapped[bool]


class Project(Record):
    """Store a project applying for the label, for one call or for none (NET-30).

    Columns marked as announced appear on its certificate. ``grid`` is a copy of the grid used for its first marks;
    ``aid`` is the funding notified on ``aid_on``. ``granted_on`` dates a label given without a meeting here.
    """

    __tablename__ = "project"

    title: Mapped[str] = mapped_column(info=ANNOUNCED)
    summary: Mapped[str] = mapped_column(Text, default="")
    carrier_id: Mapped[int] = mapped_column(ForeignKey("party.id"), index=True, info=ANNOUNCED | FOLLOWS_MERGE)
    call_title: Mapped[str] = mapped_column(info=ANNOUNCED)
    closes_on: Mapped[date | None] = mapped_column(info=ANNOUNCED)
    budget: Mapped[Decimal | None] = mapped_column(Cents, default=None)
    asked: Mapped[Decimal | None] = mapped_column(Cents, default=None)
    received_on: Mapped[date]
    admitted_on: Mapped[date | None] = mapped_column(default=None)
    granted_on: Mapped[date | None] = mapped_column(default=None)
    grid: Mapped[dict[str, Any] | None] = mapped_column(Json, default=None)
    aid: Mapped[Decimal | None] = mapped_column(Cents, default=None)
    aid_on: Mapped[date | None] = mapped_column(default=None)
    stop: Mapped[ProjectStopReason | None] = mapped_column(EnumType(ProjectStopReason), default=None)
    stopped_on: Mapped[date | None] = mapped_column(default=None)
    stop_reason: Mapped[str] = mapped_column(Text, default="")


class ProjectPartner(Record):
    """Store a partner of a project: a party, or a free-text ``name``."""

    __tablename__ = "project_partner"
    __extra__ = (UniqueConstraint("project_id", "party_id"),)

    project_id: Mapped[int] = mapped_column(ForeignKey("project.id"), index=True)
    party_id: Mapped[int | None] = mapped_column(ForeignKey("party.id"), default=None, index=True, info=FOLLOWS_MERGE)
    name: Mapped[str] = mapped_column(default="")


class Review(Record):
    """Store a project's reviewer and, once given, one mark per criterion."""

    __tablename__ = "project_review"

    project_id: Mapped[int] = mapped_column(ForeignKey("project.id"), index=True)
    person_id: Mapped[int] = mapped_column(ForeignKey("party.id"), index=True, info=FOLLOWS_MERGE)
    marks: Mapped[list[Any] | None] = mapped_column(Json, default=None)
    comment: Mapped[str] = mapped_column(Text, default="")


class Examination(Record):
    """Store an opinion submitted as ``text``; it is the committee's once its resolution is adopted.

    It counts only while the resolution exists: the meeting remains free to delete that (decision 062).
    """

    __tablename__ = "project_examination"
    __extra__ = (UniqueConstraint("number"),)

    project_id: Mapped[int] = mapped_column(ForeignKey("project.id"), index=True)
    resolution_id: Mapped[int] = mapped_column(Identifier, index=True)
    opinion: Mapped[Opinion | None] = mapped_column(EnumType(Opinion), default=None)
    reasons: Mapped[str] = mapped_column(Text, default="")
    advice: Mapped[str] = mapped_column(Text, default="")
    text: Mapped[str] = mapped_column(Text, default="")
    number: Mapped[str | None] = mapped_column(default=None)
    issued_on: Mapped[date | None] = mapped_column(default=None)


class FollowUp(Record):
    """Store a dated progress report on a labelled project; ``jobs`` is the total created so far."""

    __tablename__ = "project_follow_up"

    project_id: Mapped[int] = mapped_column(ForeignKey("project.id"), index=True)
    noted_on: Mapped[date]
    advance: Mapped[ProjectProgress] = mapped_column(EnumType(ProjectProgress))
    jobs: Mapped[int | None] = mapped_column(default=None)
    text: Mapped[str] = mapped_column(Text, default="")


PERSONAL_DATA_SPECS = (
    PersonalDataSpec(
        Project,
        N_("Labelled projects"),
        beside=(Project.carrier_id,),
        facts=(
            kept_column(Project.received_on, N_("Day")),
            kept_column(Project.title, N_("Project")),
        ),
    ),
    PersonalDataSpec(
        ProjectPartner,
        N_("Partners of projects"),
        (
            kept_column(Project.title, N_("Project")),
            pseudonym_column(ProjectPartner.name),
        ),
        whose=(ProjectPartner.party_id,),
        known_by=(ProjectPartner.name,),
    ),
    PersonalDataSpec(
        Review,
        N_("Projects reviewed as rapporteur"),
        (
            kept_column(Project.title, N_("Project")),
            kept_column(Review.marks),
            kept_column(Review.comment),
        ),
        whose=(Review.person_id,),
    ),
    *ownerless_tables(N_("Labelled projects"), LabelRules, Examination, FollowUp),
)
PERSONAL_DATA.add(FEATURE, PERSONAL_DATA_SPECS)
