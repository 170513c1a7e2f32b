"""Define what the dialogs of votes and elections propose, and the preview of what they would save."""

from __future__ import annotations

from collections.abc import Mapping

from secretariat.core.structs import Struct
from secretariat.features.committees.board_rules import SeatOutcome
from secretariat.features.committees.rows import CommitteePersonChoice
from secretariat.features.committees.rules import CommitteeKind
from secretariat.features.meetings.rules.agenda_subjects import AgendaSubject
from secretariat.features.meetings.rules.attendance_totals import AttendanceTotals
from secretariat.features.meetings.rules.vote_enums import ElectionKind
from secretariat.features.meetings.voting.commands import RecordElection, RecordVote
from secretariat.features.meetings.voting.rows import ElectionRow, SittingMember
from secretariat.features.meetings.voting.rules.for_against_majority import MajorityRule


class VoteContext(Struct, frozen=True, kw_only=True):
    """Hold what the dialogs of votes and of elections both need to know about their meeting.

    Attributes:
        agenda: The id and title of each item.
        is_ahead: Whether the meeting's day is still to come, so that a vote can only be prepared.
        colleges: Empty unless votes are weighted.
        next_key: The following vote that has no result, if any.
    """

    meeting_id: int
    agenda: tuple[tuple[int, str], ...]
    is_ahead: bool
    is_past: bool
    colleges: tuple[str, ...]
    totals: AttendanceTotals | None
    next_key: str | None
    allows_online_votes: bool
    has_online_votes: bool  # in this vote


class VoteChoices(Struct, frozen=True, kw_only=True):
    """Hold a vote for or against as it was typed, or as it is proposed, and the voters who may be recused, by id."""

    context: VoteContext
    typed: RecordVote | None
    number: int | None
    subject: AgendaSubject  # ``OTHER`` unless it must be declared
    possible_subjects: tuple[AgendaSubject, ...]  # those to declare that the meeting can decide
    mentions_subject: bool
    item_texts: Mapping[int, str]  # of the agenda items that have no vote yet
    voters: Mapping[int, str]


class ElectableCommittee(Struct, frozen=True, kw_only=True):
    """Describe a committee to elect to; one that does not exist yet has its kind as ``key``."""

    key: int | CommitteeKind
    kind: CommitteeKind
    name: str
    members: tuple[SittingMember, ...]
    has_history: bool  # false: the outgoing members may never have been entered


class Substitute(Struct, frozen=True, kw_only=True):
    """A person who came to a meeting for an organisation, and who is not in the directory."""

    name: str
    organisation_id: int
    organisation: str


class ElectionChoices(Struct, frozen=True, kw_only=True):
    """Hold the election to correct, if any, as stored and as typed, and the committees, likeliest first."""

    context: VoteContext
    item_id: int | None
    title: str
    is_assembly: bool
    is_bureau_elected_by_board: bool | None  # as proposed; None if only the user knows
    usual_kind: ElectionKind
    election: ElectionRow | None
    typed: RecordElection | None
    committees: tuple[ElectableCommittee, ...]
    people: tuple[CommitteePersonChoice, ...]
    substitutes: tuple[Substitute, ...]


class ElectedBoard(Struct, frozen=True, kw_only=True):
    """The board that an election would leave. ``people`` include those whom it would add to the directory."""

    command: RecordElection  # with the answers to the questions that it raised
    outcomes: tuple[SeatOutcome, ...]
    organisations: Mapping[int, str]
    is_commission: bool
    people: tuple[CommitteePersonChoice, ...]


class VotePreview(Struct, frozen=True, kw_only=True):
    """Hold what a dialog would save, in sentences: who votes, the result, and what stands in its way.

    ``result`` is empty until the figures of the room are typed. ``is_carried`` if it adopts or elects.
    """

    voters: str = ""
    result: str = ""
    is_carried: bool = False
    warnings: tuple[str, ...] = ()
    rule: MajorityRule | None = None  # of a resolution
    is_tied: bool = False
    winners: frozenset[int | str] | None = None  # of a counted election, as in ``StatedCandidate.person``
