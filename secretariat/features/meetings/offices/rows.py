"""Define the read-only data of elections to offices."""

from __future__ import annotations

from dataclasses import dataclass

from secretariat.features.committees.rows import CommitteePersonChoice
from secretariat.features.committees.rules import MandateFunction


@dataclass(frozen=True, slots=True, kw_only=True)
class ElectedOfficerRow:
    """Describe an elected person, with the offices won in order of rank."""

    person_id: int
    name: str
    civility: str
    offices: tuple[MandateFunction, ...]
    is_newcomer: bool


@dataclass(frozen=True, slots=True, kw_only=True)
class OfficeElectionRow:
    """Describe an election to offices; ``elected_by`` names the body that voted, with its article."""

    id: int
    version: int
    agenda_item_id: int | None
    elected_by: str
    officers: tuple[ElectedOfficerRow, ...]
    is_by_board: bool
    is_unanimous: bool
    for_count: int | None
    against_count: int | None
    abstention_count: int | None
    is_accepted: bool
    leaving_ids: frozenset[int] = frozenset()


@dataclass(frozen=True, slots=True, kw_only=True)
class OfficeElectionChoices:
    """Hold what the form of an election to offices proposes.

    ``people`` start with those ``just_elected`` to a seat, then those in office. ``undated_offices`` are the
    ``(office, person id)`` pairs entered as held since always.
    """

    is_assembly: bool
    elections: tuple[OfficeElectionRow, ...]
    people: tuple[CommitteePersonChoice, ...]
    just_elected: tuple[str, ...]
    undated_offices: frozenset[tuple[MandateFunction, int]]
    plain_members: tuple[tuple[int, str], ...] = ()  # (person id, name) in the bureau before the meeting
