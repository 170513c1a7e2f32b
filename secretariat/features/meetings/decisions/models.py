"""Define the table of meeting decisions."""

from datetime import date

from sqlalchemy import ForeignKey, Text, UniqueConstraint
from sqlalchemy.orm import Mapped, mapped_column

from secretariat.core.i18n import N_
from secretariat.db.column_types import EnumType
from secretariat.db.model_base import Record
from secretariat.features.meetings.decisions.rules import DecisionHorizon, DecisionState
from secretariat.features.members.models import FOLLOWS_MERGE


class MeetingDecision(Record):
    """Store an action item decided by a meeting. Its reference is never reused (CA-7)."""

    __tablename__ = "decision"
    __label__ = N_("Decisions")
    __extra__ = (UniqueConstraint("reference"),)

    reference: Mapped[str]
    meeting_id: Mapped[int] = mapped_column(ForeignKey("meeting.id"), index=True)
    resolution_id: Mapped[int | None] = mapped_column(ForeignKey("resolution.id"), default=None, index=True)
    body_id: Mapped[int | None] = mapped_column(ForeignKey("body.id"), default=None, index=True)
    text: Mapped[str] = mapped_column(Text)
    person_id: Mapped[int | None] = mapped_column(ForeignKey("party.id"), default=None, index=True, info=FOLLOWS_MERGE)
    responsible: Mapped[str] = mapped_column(default="")
    due_on: Mapped[date | None] = mapped_column(default=None, index=True)
    state: Mapped[DecisionState] = mapped_column(EnumType(DecisionState), default=DecisionState.TO_DO)
    horizon: Mapped[DecisionHorizon] = mapped_column(EnumType(DecisionHorizon), default=DecisionHorizon.SHORT)
    closed_on: Mapped[date | None] = mapped_column(default=None)
    outcome: Mapped[str] = mapped_column(Text, default="")
