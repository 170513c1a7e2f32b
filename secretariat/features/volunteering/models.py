"""Define the tables of volunteer hours and hourly rates."""

from datetime import date
from decimal import Decimal

from sqlalchemy import ForeignKey, UniqueConstraint, false
from sqlalchemy.orm import Mapped, mapped_column

from secretariat.db.column_types import Cents
from secretariat.db.model_base import Record
from secretariat.features.members.models import FOLLOWS_MERGE


class VolunteerHours(Record):
    """Store the minutes that a person volunteered for a committee, an event or a task."""

    __tablename__ = "hours_given"

    person_id: Mapped[int] = mapped_column(ForeignKey("party.id"), index=True, info=FOLLOWS_MERGE)
    organisation_id: Mapped[int | None] = mapped_column(
        ForeignKey("party.id"), default=None, index=True, info=FOLLOWS_MERGE
    )
    body_id: Mapped[int | None] = mapped_column(ForeignKey("body.id"), default=None, index=True)
    event_id: Mapped[int | None] = mapped_column(ForeignKey("event.id"), default=None, index=True)
    given_on: Mapped[date] = mapped_column(index=True)
    minutes: Mapped[int]
    task: Mapped[str] = mapped_column(default="")
    is_from_presence: Mapped[bool] = mapped_column(default=False, server_default=false())


class HourRate(Record):
    """Store the value of a volunteer hour from a date on (NET-52)."""

    __tablename__ = "hour_rate"
    __extra__ = (UniqueConstraint("since"),)

    since: Mapped[date]
    amount: Mapped[Decimal] = mapped_column(Cents)
