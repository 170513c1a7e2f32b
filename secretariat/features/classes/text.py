"""Format the pupils and the dates of a class."""

from secretariat.core.i18n import _, ngettext
from secretariat.core.locale_formatting import format_date, format_short_date
from secretariat.features.classes.rows import ClassRow, SeasonClasses
from secretariat.features.dues.rows.class_places import WaitingRow
from secretariat.features.dues.rules.classes import Schedule


def format_waiting_pupil(wait: WaitingRow) -> str:
    """Format a name after its rank on a waiting list."""
    return f"{wait.rank}. {wait.name}"


def format_places_taken(row: ClassRow) -> str:
    """Format a class's number of pupils, as « 12 sur 15 » if its places are limited."""
    if row.schedule.capacity is None or row.stopped_on:
        return str(len(row.pupils))
    return _("{taken} of {places}", taken=len(row.pupils), places=row.schedule.capacity)


def format_stop(row: ClassRow) -> str:
    """Say when a class was stopped; empty if it is running."""
    return _("Stopped on {date}", date=format_short_date(row.stopped_on)) if row.stopped_on else ""


def format_merged_excess(classes: SeasonClasses, absorbed_id: int, kept_id: int) -> str:
    """Say that two classes, once merged, would have more pupils than places; empty if they would not."""
    rows = [row for id_ in (kept_id, absorbed_id) for row in classes.rows if row.id == id_]
    places = next((row.schedule.capacity for row in rows if row.schedule.capacity is not None), None)
    enrolled = len({party_id for row in rows for party_id in row.pupils})
    expected = len({party_id for row in rows for party_id in (*row.pupils, *row.to_renew)})
    if places is None or expected <= places:
        return ""

    room = ngettext("{count} place", "{count} places", places)
    if enrolled > places:
        return _("The merged class will have {count} pupils for {places}.", count=enrolled, places=room)
    return _(
        "If everybody renews, the merged class will have {count} pupils for {places}.", count=expected, places=room
    )


def format_pupil_count(count: int) -> str:
    return ngettext("{count} pupil", "{count} pupils", count)


def format_class_dates(schedule: Schedule) -> str:
    """Format a class's first and last days; empty if it has neither."""
    if schedule.starts_on and schedule.ends_on:
        return _("From {first} to {last}", first=format_date(schedule.starts_on), last=format_date(schedule.ends_on))
    if schedule.starts_on:
        return _("Starts on {date}", date=format_date(schedule.starts_on))
    return _("Ends on {date}", date=format_date(schedule.ends_on)) if schedule.ends_on else ""
