"""Define the commands for committees, mandates, declarations and volunteer hours."""

from __future__ import annotations

from dataclasses import dataclass
from datetime import date
from decimal import Decimal

from secretariat.core.errors import UserError, ValidationError
from secretariat.core.field_copying_and_validation import FieldValidator
from secretariat.core.i18n import N_
from secretariat.features.committees.rules import CommitteeKind, MandateFunction, MandateOrigin, SignaturePower

_MAX_MINUTES = 2000 * 60


@dataclass(frozen=True, slots=True, kw_only=True)
class SaveCommittee:
    """Add a committee, or update the one with ``body_id``. ``is_by_admission`` means joining needs approval."""

    name: str
    kind: CommitteeKind
    seats: int | None = None
    position: int = 0
    min_seats: int | None = None
    term_months: int | None = None
    lots: int | None = None
    is_by_admission: bool = False
    body_id: int | None = None
    version: int | None = None

    def __post_init__(self) -> None:
        check = FieldValidator(self)
        if not self.name.strip():
            check.add_error("name", N_("Give the body a name."))
        if self.seats is not None and self.seats < 1:
            check.add_error("seats", N_("A body has at least one seat; leave the field empty when there is no limit."))
        if self.min_seats is not None and not 0 < self.min_seats <= (self.seats or self.min_seats):
            check.add_error("min_seats", N_("The fewest persons are at least one, and no more than the seats."))
        if self.term_months is not None and not 0 < self.term_months <= 240:
            check.add_error("term_months", N_("Type a number of months between 1 and 240, or leave the field empty."))
        if self.lots is not None and not 2 <= self.lots <= 12:
            check.add_error(
                "lots", N_("Seats are renewed in 2 to 12 lots; leave the field empty when all end at once.")
            )
        check.finish()


@dataclass(frozen=True, slots=True, kw_only=True)
class SaveMandate:
    """Add a mandate, or update the one with ``mandate_id``; ``title`` may be empty.

    Without ``planned_end_on``, a new mandate lasts the committee's term, and a co-option ends with the mandate that it
    replaces (``replaces_id``).
    """

    body_id: int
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
    mandate_id: int | None = None
    version: int | None = None

    def __post_init__(self) -> None:
        check = FieldValidator(self)
        if self.person_id is None:
            check.add_error("person_id", N_("Choose the person who sits."))
        if self.starts_on is None:
            check.add_error("starts_on", N_("Give the day on which the mandate starts."))
        else:
            for name in ("planned_end_on", "ended_on"):
                end = getattr(self, name)
                if end is not None and end < self.starts_on:
                    check.add_error(name, N_("The mandate would end before it starts: check the two dates."))
        check.finish()


@dataclass(frozen=True, slots=True, kw_only=True)
class EndMandate:
    """Record the actual end date of a mandate and the reason, such as a resignation."""

    mandate_id: int
    ended_on: date
    reason: str = ""
    version: int | None = None


@dataclass(frozen=True, slots=True, kw_only=True)
class RecordDeclaration:
    """Record when a change of officers was declared to the prefecture; ``declared_on`` None clears it."""

    changed_on: date
    declared_on: date | None
    receipt: str = ""

    def __post_init__(self) -> None:
        if self.declared_on is not None and self.declared_on < self.changed_on:
            raise ValidationError(
                {"declared_on": UserError(N_("A change is declared after it took place: check the date."))}
            )


@dataclass(frozen=True, slots=True, kw_only=True)
class SaveHours:
    """Add volunteer hours for a committee, an event or a task, or update the entry with ``hours_id``."""

    person_id: int | None
    given_on: date | None
    minutes: int | None
    organisation_id: int | None = None
    body_id: int | None = None
    event_id: int | None = None
    task: str = ""
    hours_id: int | None = None
    version: int | None = None

    def __post_init__(self) -> None:
        check = FieldValidator(self)
        if self.person_id is None:
            check.add_error("person_id", N_("Choose the person who gave the time."))
        if self.given_on is None:
            check.add_error("given_on", N_("Give the day."))
        if self.minutes is None or not 0 < self.minutes <= _MAX_MINUTES:
            check.add_error("minutes", N_("Type a duration, for example 2 h 30 or 1,5."))
        if self.body_id is None and self.event_id is None and not self.task.strip():
            check.add_error("task", N_("Say what the time was given to: a body, an event or a task."))
        check.finish()


@dataclass(frozen=True, slots=True, kw_only=True)
class SetHourRate:
    """Set the value of a volunteer hour from a date on; without ``amount``, delete that date's rate."""

    since: date | None
    amount: Decimal | None

    def __post_init__(self) -> None:
        check = FieldValidator(self)
        check.require("since", N_("Give the day."))
        check.check_years()
        if self.amount is not None and self.amount <= 0:
            check.add_error("amount", N_("An hour is worth more than nothing: type its amount."))
        check.finish()
