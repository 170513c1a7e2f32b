"""Define the read-only data of committees, mandates and officers."""

from __future__ import annotations

import enum
from collections.abc import Mapping
from dataclasses import dataclass, field
from datetime import date
from typing import Any

from secretariat.core.i18n import _
from secretariat.core.structs import Struct
from secretariat.features.committees.board_rules import BoardLine
from secretariat.features.committees.rules import (
    CommitteeKind,
    DeclarationDeadline,
    MandateFunction,
    MandateOrigin,
    SignaturePower,
)


class CommitteeRow(Struct, frozen=True, kw_only=True):
    """Describe a committee; ``sitting_count`` is the number in office and ``term_months`` a mandate's length."""

    id: int
    version: int
    kind: CommitteeKind
    name: str
    seats: int | None
    position: int
    sitting_count: int
    min_seats: int | None = None
    term_months: int | None = None
    lots: int | None = None
    is_by_admission: bool = False
    includes_officers: bool = True


class HolderDeparture(Struct, frozen=True, kw_only=True):
    """Hold the death or the exclusion that no mandate of its holder outlasts."""

    on: date
    is_death: bool

    @property
    def reason(self) -> str:
        return _("Death") if self.is_death else _("Exclusion")


class MandateRow(Struct, frozen=True, kw_only=True):
    """Describe a mandate; ``title`` is as printed and ``given_title`` as entered.

    ``in_office_until`` is the last day in office, None if open-ended. It may follow the planned end (CA-9); with
    ``awaits_renewal``, no renewal is known and it is only an upper bound. ``is_sitting`` means in office on ``as_of``.
    ``replaces`` names the seat's previous holder. A co-option is pending until ``ratified_on`` is set.

    ``ended_on`` and ``end_reason`` are as entered. ``departure`` is derived from the memberships, and caps
    ``in_office_until`` (CA-10).
    """

    id: int
    version: int
    committee_id: int
    committee: str
    person_id: int
    person: str
    sort_key: str
    organisation_id: int | None
    organisation: str
    function: MandateFunction
    title: str
    given_title: str
    starts_on: date
    planned_end_on: date | None
    ended_on: date | None
    origin: MandateOrigin
    lot: int | None
    as_of: date
    in_office_until: date | None
    awaits_renewal: bool = False
    confirmed_on: date | None = None
    committee_kind: CommitteeKind = CommitteeKind.BOARD
    replaces_id: int | None = None
    replaces: str = ""
    is_continuation: bool = False  # of the same person’s seat, after a change of office
    earlier_start: date | None = None  # of the mandates that it continues with the same title
    ratified_on: date | None = None
    end_reason: str = ""
    signature: SignaturePower | None = None
    departure: HolderDeparture | None = None

    @property
    def ending_departure(self) -> HolderDeparture | None:
        """Return the death or exclusion that ends the mandate; None if there is none, or if it was already over."""
        if self.departure is None or self.departure.on != self.in_office_until:
            return None
        return self.departure

    @property
    def reason_ended(self) -> str:
        """Return the reason to show: a death or an exclusion, otherwise the one entered."""
        return self.ending_departure.reason if self.ending_departure else self.end_reason

    @property
    def held_since(self) -> date:
        """Return the start to show. A mandate is split when its office becomes shared, but its holder stays."""
        return self.earlier_start or self.starts_on

    @property
    def last_on(self) -> date | None:
        """Return the end date to show: the actual one if it is known, otherwise the planned one."""
        return self.planned_end_on if self.awaits_renewal else self.in_office_until

    @property
    def is_sitting(self) -> bool:
        return self.is_in_office(self.as_of)

    @property
    def is_overdue(self) -> bool:
        """Return whether the holder is still in office on ``as_of``, although the term has run out."""
        return self.is_in_office_after(self.as_of) and (self.planned_end_on or date.max) < self.as_of

    def is_in_office(self, on: date) -> bool:
        """Return whether the mandate is held at some time of a date, its first and last dates included."""
        return self.starts_on <= on <= (self.in_office_until or date.max)

    def is_in_office_after(self, on: date) -> bool:
        """Return whether the mandate is held at the end of a date, which excludes its last date."""
        return self.is_in_office(on) and on != self.in_office_until


@dataclass(frozen=True, slots=True, kw_only=True)
class CommitteePersonChoice:
    """Describe a selectable person, acting personally or for an organisation."""

    person_id: int
    name: str
    organisation_id: int | None
    organisation: str
    search_key: str = field(compare=False)
    civility: str = field(default="", compare=False)
    details: str = field(default="", compare=False)  # the search key of the rest of a member's record


class BoardChoices(Struct, frozen=True, kw_only=True):
    """The people who may be added to a board, and those whom the members' records give as its first officers."""

    people: tuple[CommitteePersonChoice, ...]
    lines: tuple[BoardLine, ...]
    proposed: tuple[BoardLine, ...]
    organisations: Mapping[int, str]
    is_first_entry: bool
    includes_officers: bool


class CommitteeWarningKind(enum.StrEnum):
    NO_END = "no_end"
    OVER = "over"
    BEFORE_ASSEMBLY = "before_assembly"
    BELOW_MINIMUM = "below_minimum"
    ABOVE_SEATS = "above_seats"
    SUCCESSIVE = "successive"
    TO_RATIFY = "to_ratify"
    UNPAID = "unpaid"
    ORGANISATION = "organisation"
    GROUP = "group"
    SIGNATURE = "signature"
    ABSENCES = "absences"
    LEFT = "left"


class CommitteeWarning(Struct, frozen=True, kw_only=True):
    """Hold an ``N_`` message and values about a mandate, or about the committee if ``mandate_id`` is None."""

    kind: CommitteeWarningKind
    message: str
    values: Mapping[str, Any]
    mandate_id: int | None = None


class CommitteeDetail(Struct, frozen=True, kw_only=True):
    """Hold a committee's members and warnings on a date, and the seats to fill by ``assembly_on``.

    If no assembly is planned, ``assembly_on`` is one year ahead and ``has_assembly`` is false.
    """

    committee: CommitteeRow
    seats: tuple[MandateRow, ...]
    warnings: tuple[CommitteeWarning, ...]
    ending: tuple[MandateRow, ...]
    vacancy_count: int
    assembly_on: date
    has_assembly: bool

    @property
    def to_fill_count(self) -> int:
        """Return the number of seats that are vacant or expire by the next assembly."""
        return len(self.ending) + self.vacancy_count


class OfficerRow(Struct, frozen=True, kw_only=True):
    """Describe an officer with the details required by the prefecture (AG-38).

    ``functions`` are the printed titles; ``signature`` is the power to sign for the association (CA-2).
    """

    person_id: int
    civility: str
    last_name: str
    first_name: str
    sort_key: str
    born_on: date | None
    profession: str
    nationality: str
    domicile: str
    functions: tuple[str, ...]
    organisation: str
    signature: SignaturePower | None = None


class OfficersDiff(Struct, frozen=True, kw_only=True):
    """List the officers who left, joined, changed function or stayed between two dates."""

    changed_on: date
    outgoing: tuple[OfficerRow, ...]
    incoming: tuple[OfficerRow, ...]
    changed: tuple[OfficerRow, ...]
    unchanged: tuple[OfficerRow, ...]
    has_former_officers: bool = True  # false: they were never entered, so who left is unknown
    first_changed_on: date | None = None  # set if several changes are declared together

    @property
    def is_empty(self) -> bool:
        return not (self.outgoing or self.incoming or self.changed)


class DeclarationRow(Struct, frozen=True, kw_only=True):
    """Describe a change of officers with its deadline and, once made, its declaration."""

    changed_on: date
    deadline: DeclarationDeadline
    days_left: int
    declared_on: date | None
    receipt: str

    @property
    def is_late(self) -> bool:
        return self.declared_on is None and self.days_left < 0
