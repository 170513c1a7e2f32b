"""Define the read-only data about resolutions, votes and elections used by screens and documents."""

from __future__ import annotations

from collections.abc import Mapping
from datetime import date, datetime

from secretariat.core.i18n import Reason
from secretariat.core.structs import Struct
from secretariat.features.association.rules import TieBreak
from secretariat.features.committees.rules import MandateFunction
from secretariat.features.meetings.rules.states import AssemblyPart
from secretariat.features.meetings.rules.vote_enums import (
    ElectionKind,
    ResolutionState,
    VoteProcedure,
)
from secretariat.features.meetings.voting.rules.for_against_majority import MajorityRule
from secretariat.features.meetings.voting.rules.result_snapshots import (
    RoundFigures,
    VoteFigures,
)
from secretariat.features.members.rules.members import Gender


class RecusalRow(Struct, frozen=True, kw_only=True):
    """Hold a voter recused from one vote, with the reason (CA-8)."""

    party_id: int
    name: str
    reason: str


class ResolutionRow(Struct, frozen=True, kw_only=True):
    """Hold a resolution with its rule; ``figures`` is None until it is counted.

    ``is_late`` means that it was not on the agenda sent (AG-10). ``explanation`` gives the reason for voting on it
    anyway, or for withdrawing or skipping it.
    """

    id: int
    version: int
    meeting_id: int
    agenda_item_id: int | None
    number: int
    part: AssemblyPart
    title: str
    text: str
    method: VoteProcedure
    rule: MajorityRule
    is_late: bool
    state: ResolutionState
    figures: VoteFigures | None
    explanation: str
    recused: tuple[RecusalRow, ...]


class RoundRow(Struct, frozen=True, kw_only=True):
    """Hold an election round with its votes by candidate id, online votes included."""

    number: int
    ballot_count: int
    votes: Mapping[int, int]
    figures: RoundFigures | None


class CandidateRow(Struct, frozen=True, kw_only=True):
    """Hold a candidate with the current eligibility ``warnings``."""

    id: int
    version: int
    person_id: int | None
    organisation_id: int | None
    name: str
    organisation: str
    list_name: str
    position: int
    born_on: date | None
    joined_on: date | None
    withdrawn_at: datetime | None
    elected_in: int | None
    mandate_id: int | None
    warnings: tuple[Reason, ...]
    gender: Gender
    offices: tuple[MandateFunction, ...] = ()
    title: str = ""
    replaces_offices: bool = False
    is_newcomer: bool = False
    is_reelected: bool = False


class ElectionRow(Struct, frozen=True, kw_only=True):
    """Hold an election with its rounds and its ``candidates``, ordered by list and name.

    ``is_closed`` once it has a result. Its mandates run until ``ends_on``, if they have an end.
    """

    id: int
    version: int
    meeting_id: int
    agenda_item_id: int | None
    committee_id: int
    committee: str
    title: str
    seats: int
    kind: ElectionKind
    tie_break: TieBreak
    is_secret: bool
    is_closed: bool
    candidates: tuple[CandidateRow, ...]
    round_rows: tuple[RoundRow, ...]
    ends_on: date | None

    @property
    def active_candidates(self) -> tuple[CandidateRow, ...]:
        """Return the candidates that have not withdrawn."""
        return tuple(candidate for candidate in self.candidates if candidate.withdrawn_at is None)


class SittingMember(Struct, frozen=True, kw_only=True):
    """Describe a person in office before a meeting. ``title`` is empty for a plain member."""

    person_id: int
    organisation_id: int | None
    name: str
    offices: tuple[MandateFunction, ...]
    title: str
    is_undated: bool  # entered as in office since always, perhaps after the meeting
    is_due: bool  # has a term of her own in this committee, which has run out or soon will
    is_open_ended: bool  # has an elective mandate without an end date
    has_own_seat: bool  # false if she sits only through an office entered on another committee
    has_departed: bool  # has left the association, or the organisation that she represents
