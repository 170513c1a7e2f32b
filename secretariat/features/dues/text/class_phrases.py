"""Format the schedule of a class."""

from collections.abc import Iterable

from secretariat.core.locale_formatting import format_time_range, format_weekday_number, join_details, join_texts
from secretariat.features.dues.rules.classes import Slot


def format_slot(slot: Slot) -> str:
    """Format a weekly lesson, such as « mercredi 14 h – 15 h 30, Dojo »."""
    hours = format_time_range(slot.starts, slot.ends) if slot.starts else ""
    return join_texts(join_texts(format_weekday_number(slot.weekday), hours), slot.place, separator=", ")


def format_slots(slots: Iterable[Slot]) -> str:
    """Format a class's weekly lessons on one line; empty if it has none."""
    return join_details(*map(format_slot, slots))
