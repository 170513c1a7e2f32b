"""Define the tables of resolutions, votes and elections."""

from datetime import date, datetime
from typing import Any

from sqlalchemy import ForeignKey, Text, UniqueConstraint, false
from sqlalchemy.orm import Mapped, mapped_column, relationship

from secretariat.core.i18n import N_
from secretariat.db.column_types import EnumType, Json, UtcDateTime
from secretariat.db.model_base import Record
from secretariat.features.association.rules import MajorityBase, TieBreak
from secretariat.features.committees.rules import MandateFunction
from secretariat.features.meetings.models.meetings import MeetingAgendaItem
from secretariat.features.meetings.rules.agenda_subjects import AgendaSubject
from secretariat.features.meetings.rules.attendance_totals import AttendanceTotals
from secretariat.features.meetings.rules.states import AssemblyPart
from secretariat.features.meetings.rules.vote_enums import (
    ElectionKind,
    ResolutionState,
    VoteChannel,
    VoteProcedure,
)
from secretariat.features.meetings.rules.vote_keys import build_election_key, build_vote_key


class Resolution(Record):
    """Store a text put to the vote, its majority rule and, in ``figures``, its proclaimed result.

    ``fraction`` is exact (« 2/3 »). ``number`` continues across both parts of a mixed assembly (AG-33).
    """

    __tablename__ = "resolution"
    __label__ = N_("Resolutions")

    meeting_id: Mapped[int] = mapped_column(ForeignKey("meeting.id"), index=True)
    agenda_item_id: Mapped[int | None] = mapped_column(ForeignKey("meeting_agenda_item.id"), default=None, index=True)
    number: Mapped[int]
    part: Mapped[AssemblyPart] = mapped_column(EnumType(AssemblyPart), default=AssemblyPart.ORDINARY)
    title: Mapped[str]
    own_text: Mapped[str] = mapped_column("text", Text, default="")
    has_item_text: Mapped[bool] = mapped_column(default=False, server_default=false())
    method: Mapped[VoteProcedure] = mapped_column(EnumType(VoteProcedure), default=VoteProcedure.SHOW_OF_HANDS)
    base: Mapped[MajorityBase] = mapped_column(EnumType(MajorityBase), default=MajorityBase.EXPRESSED)
    fraction: Mapped[str] = mapped_column(default="1/2")
    is_strict: Mapped[bool] = mapped_column(default=True)
    has_casting_vote: Mapped[bool] = mapped_column(default=False)
    article: Mapped[str] = mapped_column(default="")
    is_late: Mapped[bool] = mapped_column(default=False)  # Added after the convocations were sent (AG-10).
    state: Mapped[ResolutionState] = mapped_column(EnumType(ResolutionState), default=ResolutionState.PENDING)
    figures: Mapped[dict[str, Any] | None] = mapped_column(Json, default=None)
    explanation: Mapped[str] = mapped_column(Text, default="")
    # A serialised ``StatedResult`` if the result was typed up after the meeting.
    stated: Mapped[dict[str, Any] | None] = mapped_column(Json, default=None)
    # The answer given when the text suggested another subject: ``OTHER`` keeps the item's. None if nobody was asked.
    own_subject: Mapped[AgendaSubject | None] = mapped_column(EnumType(AgendaSubject), default=None)

    attendance_totals: Mapped[dict[str, Any] | None] = mapped_column(Json, default=None)  # see ``totals``
    # With totals, which name no holder: the votes of the proxies held by those who take no part.
    recused_proxy_votes: Mapped[int] = mapped_column(default=0, server_default="0")

    item: Mapped[MeetingAgendaItem | None] = relationship(lazy="joined", viewonly=True)

    @property
    def totals(self) -> AttendanceTotals | None:
        """Return the attendance at this vote, if it differs from the totals of the meeting."""
        return AttendanceTotals(**self.attendance_totals) if self.attendance_totals else None

    @property
    def subject(self) -> AgendaSubject:
        """Return the subject that sets the majority, the quorum and what is declared."""
        if self.own_subject is not None and self.own_subject is not AgendaSubject.OTHER:
            return self.own_subject
        return self.item.subject if self.item else AgendaSubject.OTHER

    @property
    def text(self) -> str:
        """Return the text put to the vote: that of the agenda item, until another one is assigned."""
        if self.has_item_text and self.item is not None:
            return self.item.details
        return self.own_text

    @text.setter
    def text(self, text: str) -> None:
        if text != self.text:
            self.own_text = text
            self.has_item_text = False


class VoteCount(Record):
    """Store a resolution's counts for one college and channel; empty and ``all`` if not broken down."""

    __tablename__ = "vote_count"
    __extra__ = (UniqueConstraint("resolution_id", "college", "counted_as"),)

    resolution_id: Mapped[int] = mapped_column(ForeignKey("resolution.id"), index=True)
    college: Mapped[str] = mapped_column(default="")
    counted_as: Mapped[VoteChannel] = mapped_column(EnumType(VoteChannel), default=VoteChannel.ALL)
    for_count: Mapped[int] = mapped_column(default=0)
    against_count: Mapped[int] = mapped_column(default=0)
    abstention_count: Mapped[int] = mapped_column(default=0)
    blank_count: Mapped[int] = mapped_column(default=0)
    null_count: Mapped[int] = mapped_column(default=0)


class Recusal(Record):
    """Store that a voter takes no part in one resolution, with the reason (CA-8)."""

    __tablename__ = "recusal"
    __extra__ = (UniqueConstraint("resolution_id", "party_id"),)

    resolution_id: Mapped[int] = mapped_column(ForeignKey("resolution.id"), index=True)
    party_id: Mapped[int] = mapped_column(ForeignKey("party.id"), index=True)
    reason: Mapped[str] = mapped_column(default="")


class Election(Record):
    """Store an election that fills seats of a committee at a meeting (AG-27)."""

    __tablename__ = "election"
    __label__ = N_("Elections")

    meeting_id: Mapped[int] = mapped_column(ForeignKey("meeting.id"), index=True)
    agenda_item_id: Mapped[int | None] = mapped_column(ForeignKey("meeting_agenda_item.id"), default=None, index=True)
    committee_id: Mapped[int] = mapped_column(ForeignKey("committee.id"), index=True)
    title: Mapped[str]
    seats: Mapped[int]
    kind: Mapped[ElectionKind] = mapped_column(EnumType(ElectionKind), default=ElectionKind.SEVERAL)
    rounds: Mapped[int] = mapped_column(default=2)
    tie_break: Mapped[TieBreak] = mapped_column(EnumType(TieBreak), default=TieBreak.OLDEST)
    is_secret: Mapped[bool] = mapped_column(default=True)
    mandate_ends_on: Mapped[date | None] = mapped_column(default=None)
    lot: Mapped[int | None] = mapped_column(default=None)
    is_closed: Mapped[bool] = mapped_column(default=False)
    # A serialised ``StatedResult`` if the result was typed up after the meeting.
    stated: Mapped[dict[str, Any] | None] = mapped_column(Json, default=None)
    # One vote on the whole list, entered as a result. Counts that nobody stated are None.
    for_count: Mapped[int | None] = mapped_column(default=None)
    against_count: Mapped[int | None] = mapped_column(default=None)
    abstention_count: Mapped[int | None] = mapped_column(default=None)
    # The board voted during an assembly.
    is_by_board: Mapped[bool] = mapped_column(default=False, server_default=false())
    is_accepted: Mapped[bool] = mapped_column(default=False, server_default=false())
    ends_at_next_assembly: Mapped[bool] = mapped_column(default=False, server_default=false())
    # Answers about those in office: see ``ElectionResult``. ``leaving_ids`` is None if nobody was asked.
    leaving_ids: Mapped[list[int] | None] = mapped_column(Json, default=None)
    staying_ids: Mapped[list[int] | None] = mapped_column(Json, default=None)
    # What it did to offices, so that a correction can reverse it. It is not sealed.
    mandate_changes: Mapped[dict[str, Any] | None] = mapped_column(Json, default=None)
    attendance_totals: Mapped[dict[str, Any] | None] = mapped_column(Json, default=None)  # see ``totals``

    @property
    def is_blank(self) -> bool:
        """Return whether the agenda announces the election, but nothing was entered about it."""
        return not (self.is_closed or self.seats)

    @property
    def totals(self) -> AttendanceTotals | None:
        """Return the attendance at this vote, if it differs from the totals of the meeting."""
        return AttendanceTotals(**self.attendance_totals) if self.attendance_totals else None


class Candidate(Record):
    """Store a candidate standing alone, for an organisation or on a list. The dates break ties."""

    __tablename__ = "candidate"

    election_id: Mapped[int] = mapped_column(ForeignKey("election.id"), index=True)
    person_id: Mapped[int | None] = mapped_column(ForeignKey("party.id"), default=None, index=True)
    organisation_id: Mapped[int | None] = mapped_column(ForeignKey("party.id"), default=None, index=True)
    name: Mapped[str]
    organisation: Mapped[str] = mapped_column(default="")
    list_name: Mapped[str] = mapped_column(default="")
    position: Mapped[int] = mapped_column(default=0)
    born_on: Mapped[date | None] = mapped_column(default=None)
    joined_on: Mapped[date | None] = mapped_column(default=None)
    drawn_rank: Mapped[int | None] = mapped_column(default=None)
    withdrawn_at: Mapped[datetime | None] = mapped_column(UtcDateTime, default=None)
    elected_in: Mapped[int | None] = mapped_column(default=None)  # number of the round
    mandate_id: Mapped[int | None] = mapped_column(ForeignKey("mandate.id"), default=None)
    functions: Mapped[list[str] | None] = mapped_column(Json, default=None)
    title: Mapped[str] = mapped_column(default="", server_default="")  # of an office outside the usual ones
    replaces_offices: Mapped[bool] = mapped_column(default=False, server_default=false())
    is_reelected: Mapped[bool] = mapped_column(default=False, server_default=false())
    # Overrules a mandate entered as held since always.
    is_newcomer: Mapped[bool] = mapped_column(default=False, server_default=false())

    @property
    def offices(self) -> tuple[MandateFunction, ...]:
        return tuple(map(MandateFunction, self.functions or ()))


class ElectionRound(Record):
    """Store one round of an election with its ballot counts."""

    __tablename__ = "election_round"
    __extra__ = (UniqueConstraint("election_id", "number"),)

    election_id: Mapped[int] = mapped_column(ForeignKey("election.id"), index=True)
    number: Mapped[int]
    ballot_count: Mapped[int] = mapped_column(default=0)
    blank_count: Mapped[int] = mapped_column(default=0)
    null_count: Mapped[int] = mapped_column(default=0)
    figures: Mapped[dict[str, Any] | None] = mapped_column(Json, default=None)


class CandidateVotes(Record):
    """Store a candidate's votes in one round. ``against`` counts the no votes of an approval election."""

    __tablename__ = "candidate_votes"
    __extra__ = (UniqueConstraint("round_id", "candidate_id"),)

    round_id: Mapped[int] = mapped_column(ForeignKey("election_round.id"), index=True)
    candidate_id: Mapped[int] = mapped_column(ForeignKey("candidate.id"), index=True)
    votes: Mapped[int] = mapped_column(default=0)
    against: Mapped[int] = mapped_column(default=0, server_default="0")
    abstentions: Mapped[int] = mapped_column(default=0, server_default="0")


class OnlineVote(Record):
    """Store one import of online or postal votes. Only version 1.2.0 kept the file, which erasure can delete."""

    __tablename__ = "online_vote"

    meeting_id: Mapped[int] = mapped_column(ForeignKey("meeting.id"), index=True)
    counted_as: Mapped[VoteChannel] = mapped_column(EnumType(VoteChannel))
    file_name: Mapped[str]
    digest: Mapped[str] = mapped_column(default="")


class OnlineBox(Record):
    """Store the totals and voters imported for round ``number`` of a poll, with no link between them.

    ``counts`` holds votes by college and answer. ``voters`` holds ``[party id, votes, caster's id]``, ordered by id.
    """

    __tablename__ = "online_box"

    online_vote_id: Mapped[int] = mapped_column(ForeignKey("online_vote.id"), index=True)
    resolution_id: Mapped[int | None] = mapped_column(ForeignKey("resolution.id"), default=None, index=True)
    election_id: Mapped[int | None] = mapped_column(ForeignKey("election.id"), default=None, index=True)
    number: Mapped[int]
    counts: Mapped[dict[str, Any]] = mapped_column(Json)
    voters: Mapped[list[Any]] = mapped_column(Json)

    @property
    def vote_key(self) -> str:
        if self.election_id is not None:
            return build_election_key(self.election_id)
        assert self.resolution_id is not None
        return build_vote_key(self.resolution_id)
