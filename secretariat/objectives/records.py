"""The tables of what an assembly set out to do: objectives, and the actions that serve them."""

from datetime import date

from sqlalchemy import ForeignKey, Text
from sqlalchemy.orm import Mapped, mapped_column

from secretariat.meetings.decisions.rules import DecisionState, Horizon
from secretariat.store.base import Record
from secretariat.store.types import Word


class Objective(Record):
    """An aim, with the assembly that voted it; ``voted_on`` is for one whose assembly is not in the file."""

    __tablename__ = "objective"

    title: Mapped[str]
    details: Mapped[str] = mapped_column(Text, default="")
    meeting_id: Mapped[int | None] = mapped_column(ForeignKey("meeting.id"), default=None, index=True)
    resolution_id: Mapped[int | None] = mapped_column(ForeignKey("resolution.id"), default=None, index=True)
    voted_on: Mapped[date | None] = mapped_column(default=None)


class Action(Record):
    """Something that the association does, for an objective or for none; a name is all that it needs.

    ``responsible`` names who is in charge when ``person_id`` is not a known one; ``standing`` says where it stands,
    as of ``noted_on``.
    """

    __tablename__ = "action"

    name: Mapped[str]
    objective_id: Mapped[int | None] = mapped_column(ForeignKey("objective.id"), default=None, index=True)
    horizon: Mapped[Horizon] = mapped_column(Word(Horizon), default=Horizon.SHORT)
    person_id: Mapped[int | None] = mapped_column(ForeignKey("party.id"), default=None, index=True)
    responsible: Mapped[str] = mapped_column(default="")
    due_on: Mapped[date | None] = mapped_column(default=None)
    state: Mapped[DecisionState] = mapped_column(Word(DecisionState), default=DecisionState.TO_DO)
    closed_on: Mapped[date | None] = mapped_column(default=None)
    standing: Mapped[str] = mapped_column(Text, default="")
    noted_on: Mapped[date | None] = mapped_column(default=None)
