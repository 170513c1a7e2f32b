"""Define the table of meeting decisions."""

from datetime import date

from sqlalchemy import ForeignKey, Text, UniqueConstraint
from sqlalchemy.orm import Mapped, mapped_column

from secretariat.core.i18n import N_
from secretariat.db.column_types import EnumType
from secretariat.db.model_base import Record
from secretariat.features.meetings.rules.agenda_subjects import AgendaSubject
from secretariat.features.members.models import FOLLOWS_MERGE


class MeetingDecision(Record):
    """Store a decision as the minutes print it. Its reference is never reused (CA-7).

    ``responsible`` and ``due_on`` are what the meeting decided; its task may be reassigned or postponed later.
    """

    __tablename__ = "meeting_decision"
    __serial_number__ = "'decision-' || reference"
    __label__ = N_("Decisions")
    __extra__ = (UniqueConstraint("reference"),)

    reference: Mapped[str]
    meeting_id: Mapped[int] = mapped_column(ForeignKey("meeting.id"), index=True)
    resolution_id: Mapped[int | None] = mapped_column(ForeignKey("resolution.id"), default=None, index=True)
    committee_id: Mapped[int | None] = mapped_column(ForeignKey("committee.id"), default=None, index=True)
    text: Mapped[str] = mapped_column(Text)
    person_id: Mapped[int | None] = mapped_column(ForeignKey("party.id"), default=None, index=True, info=FOLLOWS_MERGE)
    responsible: Mapped[str] = mapped_column(default="")
    due_on: Mapped[date | None] = mapped_column(default=None, index=True)
    # What the user answered when the minutes were finished, if the text spoke of something to declare.
    subject: Mapped[AgendaSubject] = mapped_column(
        EnumType(AgendaSubject), default=AgendaSubject.OTHER, server_default="other"
    )
