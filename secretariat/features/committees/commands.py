"""Define the commands for committees, mandates and declarations."""

from __future__ import annotations

from datetime import date

from secretariat.core.errors import UserError, ValidationError
from secretariat.core.field_validation import FieldValidator
from secretariat.core.i18n import N_
from secretariat.core.structs import Struct
from secretariat.core.text_normalization import name_key
from secretariat.features.committees.board_rules import BoardLine
from secretariat.features.committees.rules import CommitteeKind, MandateFunction, MandateOrigin, SignaturePower

_MAX_TERM_MONTHS = 240
_MIN_LOTS = 2
_MAX_LOTS = 12


class SaveCommittee(Struct, frozen=True, kw_only=True):
    """Add a committee, or update the one with ``committee_id``. ``is_by_admission`` means joining needs approval."""

    name: str
    kind: CommitteeKind
    seats: int | None = None
    position: int = 0
    min_seats: int | None = None
    term_months: int | None = None
    lots: int | None = None
    is_by_admission: bool = False
    includes_officers: bool = True
    committee_id: int | None = None
    version: int | None = None

    def __post_init__(self) -> None:
        check = FieldValidator(self)
        if not self.name.strip():
            check.add_error("name", N_("Enter a name for the committee."))

        if self.seats is not None and self.seats < 1:
            check.add_error("seats", N_("Enter at least one seat, or leave the field empty for no limit."))
        if self.min_seats is not None and not 0 < self.min_seats <= (self.seats or self.min_seats):
            check.add_error("min_seats", N_("The minimum must be between 1 and the number of seats."))

        if self.term_months is not None and not 0 < self.term_months <= _MAX_TERM_MONTHS:
            check.add_error("term_months", N_("Type a number of months between 1 and 240, or leave the field empty."))
        if self.lots is not None and not _MIN_LOTS <= self.lots <= _MAX_LOTS:
            check.add_error(
                "lots", N_("Enter a number from 2 to 12, or leave the field empty if all mandates end together.")
            )

        check.finish()


class SaveMandate(Struct, frozen=True, kw_only=True):
    """Add a mandate, or update the one with ``mandate_id``; ``title`` may be empty.

    Without ``planned_end_on``, a new mandate lasts the committee's term, and a co-option ends with the mandate that it
    replaces (``replaces_id``).
    """

    committee_id: int
    person_id: int | None
    starts_on: date | None
    organisation_id: int | None = None
    function: MandateFunction = MandateFunction.MEMBER
    title: str = ""
    planned_end_on: date | None = None
    ended_on: date | None = None
    origin: MandateOrigin = MandateOrigin.ELECTED
    lot: int | None = None
    replaces_id: int | None = None
    end_reason: str = ""
    signature: SignaturePower | None = None
    new_person: str = ""  # without ``person_id``, the full name of somebody to add without a membership
    mandate_id: int | None = None
    version: int | None = None

    def __post_init__(self) -> None:
        check = FieldValidator(self)
        if self.person_id is None and not self.new_person.strip():
            check.add_error("person_id", N_("Choose the person who holds this mandate."))

        if self.starts_on is None:
            check.add_error("starts_on", N_("Enter the start date of the mandate."))
        else:
            for name, end in (("planned_end_on", self.planned_end_on), ("ended_on", self.ended_on)):
                if end is not None and end < self.starts_on:
                    check.add_error(name, N_("The mandate ends before it starts. Check both dates."))

        check.finish()


class SaveBoard(Struct, frozen=True, kw_only=True):
    """The lines that change on a date, in the board and the bureau or else in a commission.

    Without ``changed_on``, they describe those who were already in office, and nothing is to declare. The holder of an
    office that a line takes is replaced, unless her own line is given too.
    """

    lines: tuple[BoardLine, ...]
    changed_on: date | None = None
    commission_id: int | None = None

    def __post_init__(self) -> None:
        people = {name_key(line.person) if isinstance(line.person, str) else line.person for line in self.lines}
        if not people:
            raise UserError(N_("Nothing has changed. Type a name, or change a line."))
        if len(people) < len(self.lines):
            raise UserError(N_("The same person is listed twice. Remove one of the two lines."))


class EndMandate(Struct, frozen=True, kw_only=True):
    """Record the actual end date of a mandate and the reason, such as a resignation."""

    mandate_id: int
    ended_on: date
    reason: str = ""
    version: int | None = None


class RecordDeclaration(Struct, frozen=True, kw_only=True):
    """Record when a change of officers was declared to the prefecture; ``declared_on`` None clears it."""

    changed_on: date
    declared_on: date | None
    receipt: str = ""

    def __post_init__(self) -> None:
        if self.declared_on is not None and self.declared_on < self.changed_on:
            raise ValidationError(
                {"declared_on": UserError(N_("The declaration is dated before the change. Check the date."))}
            )
