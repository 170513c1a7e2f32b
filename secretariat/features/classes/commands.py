"""Define the request that saves a class's schedule."""

from dataclasses import replace
from datetime import date

from secretariat.core.field_validation import MAX_NAME_LENGTH, FieldValidator
from secretariat.core.i18n import N_
from secretariat.core.structs import Struct, set_frozen_field
from secretariat.core.text_normalization import collapse_spaces
from secretariat.features.dues.rules.classes import Schedule, Slot, sort_slots

MAX_CAPACITY = 999
_TOO_LONG = N_("Shorten this name to {most} characters.")


class SaveSchedule(Struct, frozen=True, kw_only=True):
    """A request to replace a class's schedule in the season that starts in ``year``. Raises ``ValidationError``.

    ``over`` is the schedule that the user started from: what she left as it was keeps a colleague's change.
    """

    activity_id: int
    year: int
    slots: tuple[Slot, ...] = ()
    starts_on: date | None = None
    ends_on: date | None = None
    teacher: str = ""
    capacity: int | None = None
    over: Schedule | None = None

    def __post_init__(self) -> None:
        check = FieldValidator(self)
        check.collapse_all_spaces()
        check.check_years()
        check.check_range("capacity", 1, MAX_CAPACITY)
        if len(self.teacher) > MAX_NAME_LENGTH:
            check.add_error("teacher", _TOO_LONG, most=MAX_NAME_LENGTH)
        if self.starts_on and self.ends_on and self.ends_on < self.starts_on:
            check.add_error("ends_on", N_("The last day is before the first. Check both dates."))

        slots = [replace(slot, place=collapse_spaces(slot.place)) for slot in self.slots]
        set_frozen_field(self, "slots", sort_slots(dict.fromkeys(slots)))
        for slot in slots:
            _check_slot(check, slot)
        check.finish()

    @property
    def schedule(self) -> Schedule:
        return Schedule(
            slots=self.slots,
            starts_on=self.starts_on,
            ends_on=self.ends_on,
            teacher=self.teacher,
            capacity=self.capacity,
        )


def _check_slot(check: FieldValidator, slot: Slot) -> None:
    if slot.weekday not in range(7):
        check.add_error("slots", N_("Choose the day of each lesson."))
    if slot.ends is not None and slot.starts is None:
        check.add_error("slots", N_("A lesson has an end but no start. Enter the time at which it starts."))
    elif slot.ends is not None and slot.starts is not None and slot.ends <= slot.starts:
        check.add_error("slots", N_("A lesson ends before it starts. Check its times."))
    if len(slot.place) > MAX_NAME_LENGTH:
        check.add_error("slots", _TOO_LONG, most=MAX_NAME_LENGTH)
