"""Format the pupils and the dates of a class."""

from secretariat.core.i18n import _, ngettext
from secretariat.core.locale_formatting import format_date
from secretariat.features.classes.rows import ClassRow
from secretariat.features.dues.rows.class_places import WaitingRow
from secretariat.features.dues.rules.classes import Schedule


def format_waiting_pupil(wait: WaitingRow) -> str:
    """Format a name after its rank on a waiting list."""
    return f"{wait.rank}. {wait.name}"


def format_places_taken(row: ClassRow) -> str:
    """Format a class's number of pupils, as « 12 sur 15 » if its places are limited."""
    if row.schedule.capacity is None:
        return str(len(row.pupils))
    return _("{taken} of {places}", taken=len(row.pupils), places=row.schedule.capacity)


def format_pupil_count(count: int) -> str:
    return ngettext("{count} pupil", "{count} pupils", count)


def format_class_dates(schedule: Schedule) -> str:
    """Format a class's first and last days; empty if it has neither."""
    if schedule.starts_on and schedule.ends_on:
        return _("From {first} to {last}", first=format_date(schedule.starts_on), last=format_date(schedule.ends_on))
    if schedule.starts_on:
        return _("Starts on {date}", date=format_date(schedule.starts_on))
    return _("Ends on {date}", date=format_date(schedule.ends_on)) if schedule.ends_on else ""
