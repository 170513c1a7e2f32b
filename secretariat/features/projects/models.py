"""Define the tables of projects and their partners."""

from datetime import date
from decimal import Decimal

from sqlalchemy import ForeignKey, Text, UniqueConstraint
from sqlalchemy.orm import Mapped, mapped_column

from secretariat.core.i18n import N_
from secretariat.db.column_types import Cents, EnumType
from secretariat.db.model_base import Record
from secretariat.db.personal_data import PersonalDataSpec, kept_column, pseudonym_column
from secretariat.features.members.models import FOLLOWS_MERGE
from secretariat.features.projects import FEATURE
from secretariat.features.projects.rules import ProjectState
from secretariat.hookspecs.people import PERSONAL_DATA


class Project(Record):
    """A project led by the party ``carrier_id``. ``granted_on`` is the date of its label, and ``summary`` its note."""

    __tablename__ = "project"
    __extra__ = (UniqueConstraint("label_number"),)

    title: Mapped[str]
    carrier_id: Mapped[int] = mapped_column(ForeignKey("party.id"), index=True, info=FOLLOWS_MERGE)
    budget: Mapped[Decimal | None] = mapped_column(Cents, default=None)
    state: Mapped[ProjectState] = mapped_column(EnumType(ProjectState), server_default="examined")
    granted_on: Mapped[date | None] = mapped_column(default=None)
    label_number: Mapped[str | None] = mapped_column(default=None)
    summary: Mapped[str] = mapped_column(Text, default="")


class ProjectPartner(Record):
    """A partner of a project: a party, or a free-text ``name``."""

    __tablename__ = "project_partner"
    __extra__ = (UniqueConstraint("project_id", "party_id"),)

    project_id: Mapped[int] = mapped_column(ForeignKey("project.id"), index=True)
    party_id: Mapped[int | None] = mapped_column(ForeignKey("party.id"), default=None, index=True, info=FOLLOWS_MERGE)
    name: Mapped[str] = mapped_column(default="")


PERSONAL_DATA_SPECS = (
    PersonalDataSpec(
        Project,
        N_("Labelled projects"),
        beside=(Project.carrier_id,),
        facts=(
            kept_column(Project.title, N_("Project")),
            kept_column(Project.granted_on, N_("Labelled on")),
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
)
PERSONAL_DATA.add(FEATURE, PERSONAL_DATA_SPECS)
