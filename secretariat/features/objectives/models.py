"""Define the tables of objectives and their actions."""

from datetime import date

from sqlalchemy import ForeignKey, Text
from sqlalchemy.orm import Mapped, mapped_column

from secretariat.db.column_types import EnumType
from secretariat.db.model_base import Record
from secretariat.features.meetings.decisions.rules import DecisionHorizon, DecisionState


class Objective(Record):
    """Store an objective and the assembly that voted it, or ``voted_on`` if that is not on file."""

    __tablename__ = "objective"

    title: Mapped[str]
    details: Mapped[str] = mapped_column(Text, default="")
    meeting_id: Mapped[int | None] = mapped_column(ForeignKey("meeting.id"), default=None, index=True)
    resolution_id: Mapped[int | None] = mapped_column(ForeignKey("resolution.id"), default=None, index=True)
    voted_on: Mapped[date | None] = mapped_column(default=None)


class Action(Record):
    """Store an activity of the association, optionally for an objective; only the name is required.

    ``responsible`` names the person in charge when there is no ``person_id``; ``standing`` is a progress note dated
    ``noted_on``.
    """

    __tablename__ = "action"

    name: Mapped[str]
    objective_id: Mapped[int | None] = mapped_column(ForeignKey("objective.id"), default=None, index=True)
    horizon: Mapped[DecisionHorizon] = mapped_column(EnumType(DecisionHorizon), default=DecisionHorizon.SHORT)
    person_id: Mapped[int | None] = mapped_column(ForeignKey("party.id"), default=None, index=True)
    responsible: Mapped[str] = mapped_column(default="")
    due_on: Mapped[date | None] = mapped_column(default=None)
    state: Mapped[DecisionState] = mapped_column(EnumType(DecisionState), default=DecisionState.TO_DO)
    closed_on: Mapped[date | None] = mapped_column(default=None)
    standing: Mapped[str] = mapped_column(Text, default="")
    noted_on: Mapped[date | None] = mapped_column(default=None)
