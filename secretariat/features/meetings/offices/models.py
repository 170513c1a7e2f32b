"""Define the tables of elections to offices."""

from typing import Any

from sqlalchemy import ForeignKey
from sqlalchemy.orm import Mapped, mapped_column

from secretariat.core.i18n import N_
from secretariat.db.column_types import EnumType, Json
from secretariat.db.model_base import Record
from secretariat.features.committees.rules import MandateFunction


class OfficeElection(Record):
    """Store how a meeting filled offices. Counts that were not stated are None."""

    __tablename__ = "office_election"
    __label__ = N_("Election of officers")

    meeting_id: Mapped[int] = mapped_column(ForeignKey("meeting.id"), index=True)
    agenda_item_id: Mapped[int | None] = mapped_column(ForeignKey("agenda_item.id"), default=None, index=True)
    is_by_board: Mapped[bool] = mapped_column(default=False)  # the board voted during an assembly
    is_unanimous: Mapped[bool] = mapped_column(default=False)
    for_count: Mapped[int | None] = mapped_column(default=None)
    against_count: Mapped[int | None] = mapped_column(default=None)
    abstention_count: Mapped[int | None] = mapped_column(default=None)
    is_accepted: Mapped[bool] = mapped_column(default=False)
    # What it did to mandates and signatories, so that a correction can reverse it. It is not sealed.
    # Its key "leaving" lists the plain members who leave the bureau, and stays while the election is reversed.
    mandate_changes: Mapped[dict[str, Any] | None] = mapped_column(Json, default=None)

    @property
    def applied_changes(self) -> dict[str, Any] | None:
        return self.mandate_changes if self.mandate_changes and "day" in self.mandate_changes else None

    @property
    def leaving_ids(self) -> frozenset[int]:
        return frozenset((self.mandate_changes or {}).get("leaving", ()))


class ElectedOfficer(Record):
    """Store one office won by a person. ``is_newcomer`` overrules a mandate entered as held since always."""

    __tablename__ = "elected_officer"

    office_election_id: Mapped[int] = mapped_column(ForeignKey("office_election.id"), index=True)
    person_id: Mapped[int] = mapped_column(ForeignKey("party.id"), index=True)
    name: Mapped[str]
    function: Mapped[MandateFunction] = mapped_column(EnumType(MandateFunction))
    is_newcomer: Mapped[bool] = mapped_column(default=False)
